"""Challenges for three-phase commit: which faults can break agreement."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "crashes",
        "Can two crashes break agreement?",
        "n=2",
        "agreement",
        {Fault.CRASH: 2},
        Level.MIDDLING,
        "After a crash of the coordinator, the participants decide without it. Can two crashes "
        "make two nodes decide differently?",
        asks=True,
    ),
    Challenge(
        "timers-alone",
        "Break agreement when sites decide by timeout",
        "n=2&mutation=timers-alone",
        "agreement",
        {Fault.CRASH: 1},
        Level.MIDDLING,
        "In this run, each participant decides alone after a timeout. Crash one node at the right "
        "moment, so that two nodes decide differently.",
    ),
    Challenge(
        "crash-and-loss",
        "Break agreement with a crash and a lost message",
        "n=2",
        "agreement",
        {Fault.CRASH: 1, Fault.DROP: 1},
        Level.HARD,
        "Three-phase commit treats a silent node as crashed. Make two nodes decide differently "
        "with one crash and one dropped message.",
    ),
)
