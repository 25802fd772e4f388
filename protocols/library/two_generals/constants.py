"""Two generals: constants that several of its files use."""

ATTACK = "attack"
HOLD = "hold"
CHAIN = "chain"
RANDOM = "random"
DECISION = "At dawn"  # the row of the view that shows the decisions
