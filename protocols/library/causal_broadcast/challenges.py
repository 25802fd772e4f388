"""Challenges for causal broadcast: an answer arrives before its question."""

from protocols.kernel import Challenge, Fault, Level

TALK = "&do=request:0:write:text=ill@0&do=request:1:write:text=hooray@4"

CHALLENGES = (
    Challenge(
        "held-back",
        "Make a node hold back a broadcast",
        f"n=3{TALK}",
        "held_back",
        {},
        Level.EASY,
        "Node 0 writes “ill”, and Node 1 answers “hooray”. Let “hooray” reach Node 2 before “ill”.",
    ),
    Challenge(
        "heartless",
        "Break causal order when only FIFO is checked",
        f"n=3&mutation=fifo-only{TALK}",
        "causal_order",
        {},
        Level.EASY,
        "With a deliberate bug, a node keeps only messages from the same sender in order. Let a "
        "node deliver “hooray” before “ill”.",
    ),
    Challenge(
        "order",
        "Can delays and a loss break causal order?",
        f"n=3{TALK}",
        "causal_order",
        {Fault.DROP: 1},
        Level.MIDDLING,
        "Vector timestamps make an early answer wait. Delay any messages and drop one message: "
        "can a node still deliver “hooray” before “ill”?",
        asks=True,
    ),
)
