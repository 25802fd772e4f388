"""Challenges for elections in a ring: which lost messages prevent an election."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "nobody",
        "Stop the election with one dropped message",
        "n=3",
        "known",
        {Fault.DROP: 1},
        Level.EASY,
        "Most numbers are discarded on their way round the ring. Drop one message, so that some "
        "node never learns a leader.",
    ),
    Challenge(
        "two",
        "Can drops and duplicates elect two leaders?",
        "n=4",
        "one_leader",
        {Fault.DROP: 2, Fault.DUPLICATE: 2},
        Level.MIDDLING,
        "One dropped message can prevent an election. Can two dropped and two duplicated messages "
        "make the ring elect two leaders?",
        asks=True,
    ),
)
