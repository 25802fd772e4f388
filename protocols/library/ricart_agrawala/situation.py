"""Ricart-Agrawala: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation, try_this

from .._shared.mutex.critical_section import WAITING
from .._shared.mutex.entry_lies import without_past_entries
from .._shared.mutex.entry_situation import entry_situation, is_on_its_way, requester_and_next
from .._shared.texts.shortened_lists import nodes_with_verb
from .rules import Peer, Reply, Request

if TYPE_CHECKING:
    from . import RicartAgrawala


@situation
def how_things_stand(protocol: RicartAgrawala, view: NetworkView) -> str | Problem | None:
    stated = entry_situation(view, Peer, _asked_nodes, _reply_that_never_comes)
    return without_past_entries(protocol, view, stated)


def _asked_nodes(me: Peer) -> tuple[str, ...]:
    return me.missing_permissions() if me.protocol.keep else me.others


def _reply_that_never_comes(view: NetworkView, me: Peer) -> str:
    """A reply can come while it or its request is on its way, or while it is postponed."""
    silent = []
    for node in me.missing_permissions() if me.section == WAITING else ():
        other = view.get(node, Peer)
        request, reply = (Request, me.id, node), (Reply, node, me.id)
        if other.deferred.get(me.id) == me.stamp or any(
            is_on_its_way(view, *one, stamp=me.stamp) for one in (request, reply)
        ):
            continue
        silent.append(other)
    if not silent:
        return ""
    replies = f"{'replies' if silent[1:] else 'reply'} of {nodes_with_verb(silent, 'is', 'are')}"
    return f"the {replies} missing, and nothing is resent"


@try_this("A partition holds back a reply", "situation=Waiting", "situation~not been delivered")
def reply_is_held(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    node, other = requester_and_next(view)
    return [f"hold:{other}~{node}@1"]


@try_this("A node crashes before it replies", "situation=Stuck", "situation~the reply of")
def node_crashes(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    _, other = requester_and_next(view)
    return [f"crash:{other}@1"]


@try_this("A reply is lost", "situation=Stuck", "situation~the reply of")
def reply_is_lost(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    node, other = requester_and_next(view)
    return [f"drop:{other}~{node}.Reply"]
