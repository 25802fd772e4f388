"""Challenges for the choreography: one lost message, and the order goes wrong."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "for-nothing",
        "Paid, but never shipped",
        "",
        "stuck_unseen",
        {Fault.DROP: 1},
        Level.EASY,
        "Drop one message, so that the customer has paid, but no parcel is shipped and no service "
        "has anything left to do.",
    ),
    Challenge(
        "paid-twice",
        "Redelivery repeats a step",
        "redelivery=1",
        "at_most_once",
        {Fault.DROP: 1},
        Level.MIDDLING,
        "Every sender repeats its messages until they are acknowledged. Drop one message, so that "
        "the customer is charged twice or receives two parcels.",
    ),
)
