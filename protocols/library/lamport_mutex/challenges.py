"""Challenges for Lamport's mutual exclusion: which properties of the channels it depends on."""

from protocols.kernel import Challenge, Fault, Level

BOTH = "&do=request:0:want@0&do=request:1:want@0"

CHALLENGES = (
    Challenge(
        "overtaking",
        "Let two nodes enter by reordering messages",
        f"n=2&fifo=0{BOTH}",
        "mutual_exclusion",
        {},
        Level.MIDDLING,
        "No message is lost, but a message can overtake an earlier one. Delay messages so that "
        "both nodes are in the critical section at the same time.",
    ),
    Challenge(
        "one-loss",
        "Let two nodes enter by dropping one message",
        f"n=2{BOTH}",
        "mutual_exclusion",
        {Fault.DROP: 1},
        Level.MIDDLING,
        "Messages arrive in the order in which they were sent. Drop one message so that both nodes "
        "are in the critical section at the same time.",
    ),
    Challenge(
        "late",
        "Can delays alone let two nodes enter?",
        f"n=2{BOTH}",
        "mutual_exclusion",
        {},
        Level.MIDDLING,
        "Messages arrive in order, and no message is lost. You may delay messages as long as you "
        "like. Can both nodes be in the critical section at the same time?",
        asks=True,
    ),
)
