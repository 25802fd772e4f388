"""A challenge for gossip: the best schedule has no call to spare."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "one-call",
        "Drop one message so that a secret is missed",
        "n=4",
        "everybody",
        {Fault.DROP: 1},
        Level.EASY,
        "Four calls tell four people every secret. Drop one message so that at least one person "
        "misses a secret.",
    ),
)
