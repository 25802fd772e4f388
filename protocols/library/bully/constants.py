"""Bully election: constants that several of its files use."""

AN_OK = "waits-for-ok"
A_COORDINATOR = "waits-for-coordinator"
AWAITED = {AN_OK: "an Ok", A_COORDINATOR: "a Coordinator message"}
