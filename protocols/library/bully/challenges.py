"""Challenges for the bully election: which faults can leave two leaders."""

from protocols.kernel import Challenge, Fault, Level

SUSPECTS = "n=3&do=request:2:elect@1"

CHALLENGES = (
    Challenge(
        "two-leaders",
        "Cause two leaders with one dropped message",
        SUSPECTS,
        "one_leader",
        {Fault.DROP: 1},
        Level.EASY,
        "Node 2 suspects a crash of the leader and holds an election. Drop one message, so that "
        "two nodes lead when the election has ended.",
    ),
    Challenge(
        "crashes",
        "Can crashes alone cause two leaders?",
        SUSPECTS,
        "one_leader",
        {Fault.CRASH: 2, Fault.RECOVER: 1},
        Level.MIDDLING,
        "One dropped message can leave two leaders. Can two crashes and one restart leave two "
        "leaders as well?",
        asks=True,
    ),
)
