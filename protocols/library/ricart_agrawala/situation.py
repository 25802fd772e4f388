"""Ricart-Agrawala: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation, try_this
from protocols.services.critical_section import WAITING
from protocols.services.entry_situation import (
    entry_situation,
    is_on_its_way,
    loss_in_words,
    requester_and_next,
)

from .rules import Peer, Reply, Request

if TYPE_CHECKING:
    from . import RicartAgrawala


@situation
def how_things_stand(protocol: RicartAgrawala, view: NetworkView) -> str | Problem | None:
    return entry_situation(view, Peer, _asked_nodes, _reply_that_never_comes)


def _asked_nodes(me: Peer) -> tuple[str, ...]:
    return me.missing_permissions() if me.protocol.keep else me.others


def _reply_that_never_comes(view: NetworkView, me: Peer) -> str:
    """A reply can come while it or its request is on its way, or while it is postponed."""
    for node in me.missing_permissions() if me.section == WAITING else ():
        other = view.get(node, Peer)
        request, reply = (Request, me.id, node), (Reply, node, me.id)
        if other.deferred.get(me.id) == me.stamp or any(
            is_on_its_way(view, *one, stamp=me.stamp) for one in (request, reply)
        ):
            continue
        lost = [loss_in_words(view, *one, stamp=me.stamp) for one in (reply, request)]
        if any(lost):
            return lost[0] or lost[1]
        if me.id in view.faulty and (me.id in other.deferred or node not in view.faulty):
            return f"{other.title} answers only its request from before the crash"
        return f"{other.title} crashed and forgot the reply that it had postponed"
    return ""


@try_this("A partition holds back a reply", "situation=Waiting", "situation~holds back")
def reply_is_held(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    node, other = requester_and_next(view)
    return [f"hold:{other}~{node}@1"]


@try_this("A node crashes before it replies", "situation=Stuck", "situation~arrived while")
def node_crashes(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    _, other = requester_and_next(view)
    return [f"crash:{other}@1"]


@try_this("A reply is lost", "situation=Stuck", "situation~the Reply from")
def reply_is_lost(protocol: RicartAgrawala, view: NetworkView) -> list[str]:
    node, other = requester_and_next(view)
    return [f"drop:{other}~{node}.Reply"]
