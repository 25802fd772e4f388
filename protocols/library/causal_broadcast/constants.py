"""Causal broadcast: constants that several of its files use."""

from __future__ import annotations


def _author(line: str) -> str:
    return line.partition(":")[0]
