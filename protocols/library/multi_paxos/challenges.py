"""Challenges for Multi-Paxos: slots that are chosen out of order."""

from protocols.kernel import Challenge, Level

CHALLENGES = (
    Challenge(
        "hole",
        "Make replicas execute in different orders",
        "mutation=skips-holes&do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6",
        "same_order",
        {},
        Level.EASY,
        "In this run, replicas execute chosen commands without waiting for earlier slots. Make two "
        "replicas execute the same commands in different orders.",
    ),
)
