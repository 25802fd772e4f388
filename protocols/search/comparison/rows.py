"""Finds the rows of the table: each package of the library with a `table_row.py` has one."""

from __future__ import annotations

from functools import cache
from importlib import import_module
from importlib.util import find_spec

from protocols import catalogue, get, own_slugs
from protocols.kernel.authoring.fault import Fault, Timing
from protocols.library._shared.common.table_rows import Row


def rows() -> dict[str, Row]:
    """By slug, from the fewest tolerated faults to the most, and else as in the catalogue.

    An own protocol has no row, and neither has the library's protocol that it replaces.
    """
    found = {slug: row for slug in catalogue() if slug not in own_slugs() and (row := _row(slug))}
    return dict(sorted(found.items(), key=lambda item: group_of(*item)))


def group_of(slug: str, row: Row) -> tuple[bool, bool]:
    """The same for protocols with the same assumptions about faults and timing."""
    return row.fault == Fault.TRAITOR, get(slug).timing == Timing.SYNCHRONOUS


@cache
def _row(slug: str) -> Row | None:
    package = import_module(get(slug).__module__)
    if not hasattr(package, "__path__") or not find_spec(".table_row", package.__name__):
        return None
    row: Row = import_module(".table_row", package.__name__).ROW
    return row
