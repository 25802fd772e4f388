"""Challenges for two-phase commit: a crash can block participants, but cannot break agreement."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "in-doubt",
        "Block a participant with one crash",
        "n=2",
        "everybody_learns",
        {Fault.CRASH: 1},
        Level.EASY,
        "Without faults, both participants commit. Crash one node at the right moment, so that a "
        "live participant never learns the decision.",
    ),
    Challenge(
        "half-committed",
        "Can one crash break agreement?",
        "n=2",
        "agreement",
        {Fault.CRASH: 1},
        Level.MIDDLING,
        "One crash can block the participants. Can one crash also make one node commit and "
        "another node abort?",
        asks=True,
    ),
    Challenge(
        "impatience",
        "Break agreement when sites in doubt abort",
        "n=2&mutation=doubt-aborts",
        "agreement",
        {},
        Level.MIDDLING,
        "In this run, a participant that waits too long for the decision aborts alone. Make two "
        "nodes decide differently without any crash or lost message.",
    ),
    Challenge(
        "told-first",
        "Break agreement when the decision is logged late",
        "n=2&mutation=tells-first",
        "agreement",
        {Fault.CRASH: 1, Fault.RECOVER: 1},
        Level.HARD,
        "In this run, the coordinator sends its decision before logging it. Make two nodes decide "
        "differently with one crash and one restart.",
    ),
)
