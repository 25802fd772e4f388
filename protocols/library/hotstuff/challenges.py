"""Challenges for HotStuff: three certified blocks in consecutive views, all in time."""

from protocols.kernel import Challenge, Level

CHALLENGES = (
    Challenge(
        "nothing-done",
        "Stop all commits without a crash or a loss",
        "",
        "progress",
        {},
        Level.MIDDLING,
        "Replicas execute a block after three consecutive views have succeeded. Prevent every "
        "replica from executing a block, without a crash and without a lost message.",
    ),
)
