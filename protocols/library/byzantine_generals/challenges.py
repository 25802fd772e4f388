"""Challenges for Byzantine generals: how many traitors are too many."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "of-three",
        "One traitor among three generals",
        "n=3&m=1",
        "ic2",
        {Fault.TRAITOR: 1},
        Level.EASY,
        "The loyal commander orders an attack. Make one lieutenant a traitor, so that the other "
        "lieutenant disobeys the commander.",
    ),
    Challenge(
        "of-four",
        "One traitor among four generals",
        "n=4&m=1",
        "ic1",
        {Fault.TRAITOR: 1},
        Level.MIDDLING,
        "Can one traitor among four generals make two loyal lieutenants decide differently? You "
        "can write every lie yourself with “Edit what it sends”.",
        asks=True,
    ),
    Challenge(
        "liar-and-loss",
        "One traitor and one lost message",
        "n=4&m=1",
        "ic2",
        {Fault.TRAITOR: 1, Fault.DROP: 1},
        Level.MIDDLING,
        "Four generals tolerate one traitor. Make one lieutenant a traitor and drop one message, "
        "so that a loyal lieutenant disobeys the loyal commander.",
    ),
    Challenge(
        "two-of-four",
        "Two traitors among four generals",
        "n=4&m=1",
        "ic1",
        {Fault.TRAITOR: 2},
        Level.HARD,
        "Make two of the four generals traitors, so that two loyal lieutenants make different "
        "decisions.",
    ),
)
