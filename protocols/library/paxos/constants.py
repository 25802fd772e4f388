"""Paxos: constants that several of its files use."""

REFUSED, DONE = "refused", "done"
