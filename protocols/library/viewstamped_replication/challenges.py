"""Challenges for Viewstamped Replication: view changes, and the paper's state transfer."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "two-primaries",
        "Get two primaries at the same time",
        "n=3&do=request:c1:submit:operation=a@0",
        "two_primaries",
        {},
        Level.MIDDLING,
        "Make R1 start view 1 while R0 still acts as the primary of view 0. You need no crash and "
        "no lost message: choose when timeouts fire and when messages arrive.",
    ),
    Challenge(
        "lost-in-transfer",
        "Lose a committed operation in a state transfer",
        "n=3&mutation=cuts-before-transfer&start=missed-view",
        "durability",
        {Fault.DROP: 3},
        Level.HARD,
        "Operation x is committed, but R2 does not know that, and only R1 knows that view 1 has "
        "started. In this run, a backup shortens its log before a state transfer. Make a new view "
        "start without operation x, by dropping messages and choosing when timeouts fire.",
    ),
)
