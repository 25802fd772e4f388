"""CRDTs: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, View, lie_of

from .constants import IN, NO_REPLICA
from .rules import Entries, GCounter, ORSet, Replica, State

INFLATION: Final = 100
INVENTED_ITEM: Final = "beer"  # no request adds it


def _own_gossip(me: Replica, _view: View) -> list[str]:
    return [f"request:{me.id}:gossip"]


def _with_invented_update(message: State, entries: Entries) -> State:
    """It counts as seen, so replicas with and without it do not have the same updates."""
    return message.but(entries=entries, seen=dict(message.seen) | {NO_REPLICA: 1})


@lie_of(GCounter, State, needs=_own_gossip)
def inflated_count(lie: Lie) -> Message:
    """Reports another replica's count 100 too high."""
    message = lie.message
    assert isinstance(message, State)
    entries, other = dict(message.entries), lie.node.others[0]
    count = entries.get(other, 0)
    if count >= INFLATION:  # the false count has come back in a merge
        return message
    return _with_invented_update(message, entries | {other: count + INFLATION})


@lie_of(ORSet, State, needs=_own_gossip)
def invented_item(lie: Lie) -> Message:
    """Claims that another replica has added beer."""
    message = lie.message
    assert isinstance(message, State)
    tag = f"{INVENTED_ITEM} {lie.node.others[0]}0"
    return _with_invented_update(message, {tag: IN} | dict(message.entries))
