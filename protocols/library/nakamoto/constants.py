"""Nakamoto consensus: constants that several of its files use."""

from __future__ import annotations

from collections.abc import Sequence

ATTACKER, SHOP = "x", "shop"


def _discarded(old: list[str], new: Sequence[str]) -> list[str]:
    """The blocks of the old chain from the first one in which the new chain differs."""
    pairs = zip(old, new, strict=False)
    return old[next((i for i, (one, two) in enumerate(pairs) if one != two), len(old)) :]
