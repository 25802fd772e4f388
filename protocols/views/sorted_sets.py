"""A node's fields as a view reads them, with sets that have the same order in every process."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from protocols.kernel.common.values import order, thaw


def _keeping_order(operation: Callable[..., Any]) -> Any:
    def method(*sets: Any) -> Any:
        result = operation(*sets)
        return result if result is NotImplemented else SortedSet(result)

    return method


class SortedSet(set[Any]):
    """A set that is iterated and printed in sorted order, as are the sets computed from it."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        """In the order of `order`."""
        return iter(sorted(super().__iter__(), key=order))

    def __repr__(self) -> str:
        """As for a plain set."""
        return f"{{{', '.join(map(repr, self))}}}" if self else "set()"

    __or__ = __ror__ = _keeping_order(set.__or__)
    __and__ = __rand__ = _keeping_order(set.__and__)
    __xor__ = __rxor__ = _keeping_order(set.__xor__)
    __sub__, __rsub__ = _keeping_order(set.__sub__), _keeping_order(vars(set)["__rsub__"])
    copy, union = _keeping_order(set.copy), _keeping_order(set.union)
    intersection, difference = _keeping_order(set.intersection), _keeping_order(set.difference)
    symmetric_difference = _keeping_order(set.symmetric_difference)


def thaw_sorted(value: Any) -> Any:
    """As `thaw`, but each set becomes a SortedSet."""
    return thaw(value, SortedSet)
