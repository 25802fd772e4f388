"""Adds a remark to a situation, which has room for two short sentences."""

from __future__ import annotations

from protocols.services.leader_situation import as_far_as_fits


def with_remark(said: str, *remarks: str) -> str:
    """The first sentence of `said` and the first remark that fits; without one, its second."""
    first, stop, rest = said.partition(". ")
    return as_far_as_fits(first + stop.strip(), *map(str.strip, remarks), rest)
