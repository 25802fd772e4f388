"""A challenge for SWIM: a member that does not answer is not always dead."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "held-for-dead",
        "Get a live member declared dead",
        "",
        "accuracy",
        {Fault.DROP: 2},
        Level.HARD,
        "All members stay alive. Drop two messages so that a live member is declared dead before "
        "it can refute the suspicion.",
    ),
)
