"""Two generals: what a general can wish and decide, and the two variants."""

ATTACK = "attack"
HOLD = "hold"
CHAIN = "chain"
RANDOM = "random"
