"""Chandy-Lamport: constants that several of its files use."""

LATE = 4  # ticks by which the deliberate bug delays the Markers
TOTAL = "Total in the snapshot"
