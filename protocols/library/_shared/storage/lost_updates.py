"""Durability for servers that keep their updates only in memory: one copy must remain."""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from typing import Any, Final

from protocols.kernel import Recorder, View, Violation

from .client_updates import CONFIRMED, column_of, value_of

ASKED: Final = "asked"  # the record of a server that asks for a state transfer


def may_still_arrive(
    view: View, transfer: Hashable, receiver: Recorder[Any], asks_max: int
) -> bool:
    """Whether a state transfer, which its sender records as `transfer`, is sent and not overdue.

    A property sees neither messages nor ticks, so the receiver's repeated requests measure the
    time. It makes at most `asks_max` of them during the longest tolerated delay.
    """
    servers = view.each(type(receiver))
    sent = [at for one in servers for at, entry in one.records if entry == transfer]
    if not sent:
        return False
    last_sent = max(sent)
    return [entry for at, entry in receiver.records if at > last_sent].count(ASKED) <= asks_max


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
