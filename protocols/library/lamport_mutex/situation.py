"""Lamport's mutual exclusion: how things stand at the playhead, and the faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Message, NetworkView, Problem, situation, try_this

from .._shared.mutex.critical_section import WAITING
from .._shared.mutex.entry_lies import without_past_entries
from .._shared.mutex.entry_situation import entry_situation, is_on_its_way, requester_and_next
from .rules import Peer, Release

if TYPE_CHECKING:
    from . import LamportMutex


@situation
def how_things_stand(protocol: LamportMutex, view: NetworkView) -> str | Problem | None:
    stated = entry_situation(view, Peer, lambda me: me.others, _obstacle)
    return without_past_entries(protocol, view, stated)


def _obstacle(view: NetworkView, me: Peer) -> str:
    return _request_never_released(view, me) or _timestamp_that_never_comes(view, me)


def _request_never_released(view: NetworkView, me: Peer) -> str:
    """An earlier request in its queue that the requesting node no longer has."""
    for stamp, node in me.queue:
        if node == me.id:
            break
        other = view.get(node, Peer)
        if (stamp, node) in other.queue or is_on_its_way(view, Release, node, me.id, request=stamp):
            continue
        return f"an old request of {other.title} stays in the queue without a Release"
    return ""


def _timestamp_that_never_comes(view: NetworkView, me: Peer) -> str:
    """Any later message replaces a lost Ack, so only silence on both channels is final."""
    if me.section != WAITING:
        return ""
    for node in me.awaited():
        other = view.get(node, Peer)
        talking = any({me.id, node} == {*one[:2]} for one in view.in_flight(Message))
        may_release = other.place() and (view.in_flight(Message) or not view.idle)
        if not (talking or may_release):
            return f"a later timestamp from {other.title} is missing, and nothing is resent"
    return ""


@try_this("A partition holds back an Ack", "situation=Waiting", "situation~not been delivered")
def ack_is_held(protocol: LamportMutex, view: NetworkView) -> list[str]:
    node, other = requester_and_next(view)
    return [f"hold:{other}~{node}@1"]


@try_this("A node crashes before it acknowledges", "situation=Stuck", "situation~later timestamp")
def node_crashes(protocol: LamportMutex, view: NetworkView) -> list[str]:
    _, other = requester_and_next(view)
    return [f"crash:{other}@1"]


@try_this("A release is lost", "situation=Stuck", "situation~without a Release")
def release_is_lost(protocol: LamportMutex, view: NetworkView) -> list[str]:
    """The other node asks after every node has had the time for one entry."""
    node, other = requester_and_next(view)
    return [
        f"drop:{node}~{other}.Release",
        f"request:{other}:want@{protocol.n * (protocol.cs + 1)}",
    ]
