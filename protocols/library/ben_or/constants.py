"""Ben-Or: constants that several of its files use."""

ZERO, ONE, UNSURE = "0", "1", "unsure"
CRASHES, LIES = "crashes", "lies"
