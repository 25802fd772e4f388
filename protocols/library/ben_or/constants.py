"""Ben-Or: the values that nodes vote for, and the kinds of faults of the two variants."""

ZERO, ONE, UNSURE = "0", "1", "unsure"
CRASHES, LIES = "crashes", "lies"
