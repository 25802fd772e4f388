"""Challenges for Suzuki-Kasami: what happens if the token is lost or duplicated."""

from protocols.kernel import Challenge, Fault, Level

BOTH = "n=2&do=request:0:want@0&do=request:1:want@0"

CHALLENGES = (
    Challenge(
        "no-token",
        "Keep the token from a waiting node",
        BOTH,
        "everyone_enters",
        {Fault.DROP: 1},
        Level.EASY,
        "Only the node with the token may enter. Drop one message so that a node waits forever.",
    ),
    Challenge(
        "two-tokens",
        "Create a second token with one duplicate",
        BOTH,
        "one_token",
        {Fault.DUPLICATE: 1},
        Level.MIDDLING,
        "You may duplicate one message. Choose the message and the arrival of its copy so that two "
        "nodes have a token at the same time.",
    ),
)
