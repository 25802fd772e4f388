"""Durability for servers that keep their updates only in memory: one copy must remain."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from protocols.kernel import View, Violation
from protocols.services.client_updates import CONFIRMED, column_of, value_of


def lost_everywhere(
    view: View, told: Mapping[Any, Sequence[str]], logs: Mapping[str, Sequence[str]]
) -> Violation | None:
    """`told` has the updates that each client knows to be done; `logs` is by the server's id."""
    if (view.traitors - view.down).intersection(logs):
        return None  # the second copy of a twin may have them
    stored = {update for log in logs.values() for update in log}
    for client, updates in told.items():
        if lost := [one for one in updates if one not in stored]:
            said = f"{client.title} was told that update {value_of(lost[0])} is done, but no "
            said += "server has it any more: it was only in memory."
            cells = {(CONFIRMED, column_of(lost[0])): "client was told"}
            return Violation(said, f"{client.id}.result", cells=cells)
    return None
