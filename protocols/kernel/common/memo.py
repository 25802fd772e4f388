"""A function of one argument whose results are kept: `memo[argument]`.

A result that is known costs one look-up in a dict, without a function call.
"""

from __future__ import annotations

from collections.abc import Callable


class Memo[K, V](dict[K, V]):
    """The results known so far, and the function that computes the others."""

    __slots__ = ("work_out",)

    def __init__(self, work_out: Callable[[K], V]) -> None:
        super().__init__()
        self.work_out = work_out

    def __missing__(self, key: K) -> V:
        """Computes a result and keeps it."""
        found = self[key] = self.work_out(key)
        return found
