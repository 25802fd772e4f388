"""ABD register: constants that several of its files use."""

from __future__ import annotations

Stamp = tuple[int, str]
FIRST: Stamp = (0, "c0")
