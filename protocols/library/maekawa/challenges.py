"""Challenges for Maekawa: locks that are lost, never given back, or granted twice."""

from protocols.kernel import Challenge, Fault, Level

THREE = "&do=request:0:want@0&do=request:1:want@0&do=request:2:want@0"

CHALLENGES = (
    Challenge(
        "lost-lock",
        "Block a node with one dropped message",
        THREE[1:],
        "everyone_enters",
        {Fault.DROP: 1},
        Level.EASY,
        "Each of three nodes needs two locks, and all three nodes enter. Drop one message so that "
        "a node waits forever.",
    ),
    Challenge(
        "crossing",
        "Cause a deadlock by delaying messages",
        "mutation=never-inquires&do=request:0:want@0&do=request:1:want@9&do=request:2:want@18",
        "everyone_enters",
        {},
        Level.MIDDLING,
        "In this version, no node asks for a lock back. All three nodes enter, because they "
        "request one after the other. Delay messages so that a node waits forever.",
    ),
    Challenge(
        "one-lock-twice",
        "Can a duplicate let two nodes enter?",
        THREE[1:],
        "mutual_exclusion",
        {Fault.DUPLICATE: 1},
        Level.HARD,
        "You may duplicate one message and delay the copy as long as you like. Can two nodes then "
        "be in the critical section at the same time?",
        asks=True,
    ),
)
