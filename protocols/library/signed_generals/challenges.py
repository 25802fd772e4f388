"""Challenges for signed generals: what a traitor can do although he cannot forge signatures."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "of-three",
        "One traitor among three, with signatures",
        "n=3&m=1",
        "ic1",
        {Fault.TRAITOR: 1},
        Level.MIDDLING,
        "Without signatures, three generals do not tolerate a traitor. With signed orders, can one "
        "traitor still make two loyal lieutenants decide differently?",
        asks=True,
    ),
    Challenge(
        "hidden-order",
        "Hide a signed order from one lieutenant",
        "n=3&m=1",
        "ic1",
        {Fault.TRAITOR: 1, Fault.DROP: 1},
        Level.MIDDLING,
        "The commander signs two different orders, but the lieutenants show each other their "
        "orders. Drop one message, so that the two lieutenants decide differently.",
    ),
    Challenge(
        "conspiracy",
        "Divide the lieutenants with two traitors",
        "n=4&m=1",
        "ic1",
        {Fault.TRAITOR: 2},
        Level.HARD,
        "One round of relaying is enough against one traitor. Make two generals traitors, so that "
        "the two loyal lieutenants decide differently.",
    ),
)
