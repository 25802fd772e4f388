"""Signed generals: constants that several of its files use."""

Chain = tuple[str, ...]
"""The generals who signed an order, in the order of their signatures; the commander is first."""
