"""Challenges for the ABD register: why must a reader write the value back?"""

from protocols.kernel import Challenge, Level

CHALLENGES = (
    Challenge(
        "no-write-back",
        "Read a value that no majority has",
        "mutation=no-write-back&do=request:c1:write:value=a@0&do=request:c2:read@4",
        "held",
        {},
        Level.MIDDLING,
        "C2 returns the newest answer without a write-back. Let the read of C2 end with a value "
        "that only one of three servers has.",
    ),
)
