"""Challenges for Ricart-Agrawala: missing replies and wrongly compared requests."""

from protocols.kernel import Challenge, Fault, Level

BOTH = "&do=request:0:want@0&do=request:1:want@0"

CHALLENGES = (
    Challenge(
        "shut-out",
        "Block a node with one dropped message",
        f"n=2{BOTH}",
        "everyone_enters",
        {Fault.DROP: 1},
        Level.EASY,
        "Both nodes enter one after the other. Drop one message so that a node waits forever.",
    ),
    Challenge(
        "both-inside",
        "Can dropped messages let two nodes enter?",
        f"n=2{BOTH}",
        "mutual_exclusion",
        {Fault.DROP: 2},
        Level.MIDDLING,
        "A dropped message can make a node wait forever. Can two dropped messages also let both "
        "nodes into the critical section at the same time?",
        asks=True,
    ),
    Challenge(
        "wrong-time",
        "Let two nodes enter with a well-timed request",
        f"n=2&mutation=compares-clock{BOTH}",
        "mutual_exclusion",
        {},
        Level.HARD,
        "This version compares the current clock instead of the timestamp of the request. Let a "
        "node request the critical section at the right tick, so that both nodes are inside at the "
        "same time.",
    ),
)
