"""Token ring: constants that several of its files use."""

ACCEPTED, REJECTED = "accepted", "rejected"
