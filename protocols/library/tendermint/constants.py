"""Tendermint: constants that several of its files use."""

from __future__ import annotations

BAD, NIL = "bad", "nil"
PROPOSE, PREVOTE, PRECOMMIT, OVER = "propose", "prevote", "precommit", "over"
DECIDED = "Decided"  # the row of the view that shows the decisions


def named(value: str) -> str:
    return value if value == NIL else f"value {value}"
