"""PBFT: constants that several of its files use."""

from __future__ import annotations

NULL = "null"  # fills a sequence number for which no replica can have executed an operation
PREPARE, COMMIT = "prepare", "commit"


def named(op: str) -> str:
    return "a null request" if op == NULL else f"operation {op}"
