"""Challenges for a payment gateway: make a customer pay twice."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "charged-twice",
        "Charged twice without a lost message",
        "keys=0",
        "charged_once",
        {},
        Level.MIDDLING,
        "This gateway works without idempotency keys, so it takes a repeated request for a new "
        "payment. Make the client pay twice without dropping a message.",
    ),
    Challenge(
        "second-provider",
        "Both providers charge the card",
        "attempts=1&failover=naive",
        "charged_once",
        {Fault.DROP: 1},
        Level.EASY,
        "This gateway uses idempotency keys, but it turns to P2 as soon as P1 does not answer. "
        "Drop one message so that both providers charge the card.",
    ),
)
