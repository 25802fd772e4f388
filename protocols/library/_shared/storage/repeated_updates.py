"""At-most-once execution for servers that keep a list of the updates that they have applied."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from protocols.kernel import Node, Violation

from .client_updates import column_of, update_in_words


def applied_twice(servers: Iterable[Node[Any]], field: str) -> Violation | None:
    """About the first server that has an update twice in its list with the name `field`."""
    for one in servers:
        updates = getattr(one, field)
        if len(set(updates)) < len(updates):
            twice = next(update for update in updates if updates.count(update) > 1)
            said = f"{one.title} has applied {update_in_words(twice, one.name_of)} twice."
            cells = {(one.id, column_of(twice)): "applied it twice"}
            return Violation(said, f"{one.id}.{field}", cells=cells)
    return None
