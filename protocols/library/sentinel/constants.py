"""Redis Sentinel: constants that several of its files use."""

from __future__ import annotations


def value_of(write: str) -> str:
    """A write reads b@r1.2: its value, the master that accepted it, and its number there."""
    return write.partition("@")[0]
