"""Maekawa: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation, try_this

from .._shared.mutex.critical_section import OUTSIDE, WAITING
from .._shared.mutex.entry_lies import without_past_entries
from .._shared.mutex.entry_situation import entry_situation, is_on_its_way, requester_and_next
from .rules import Locked, Peer, Release, Request, Yield

if TYPE_CHECKING:
    from . import Maekawa


@situation
def how_things_stand(protocol: Maekawa, view: NetworkView) -> str | Problem | None:
    stated = entry_situation(view, Peer, lambda me: me.quorum, _lock_that_never_comes)
    return without_past_entries(protocol, view, stated)


def _lock_that_never_comes(view: NetworkView, me: Peer) -> str:
    for node in me.quorum:
        if node in me.locks or is_on_its_way(view, Locked, node, me.id):
            continue
        if view.may_lie(node) and is_on_its_way(view, Request, me.id, node):
            continue  # it may grant its lock a second time
        owner = view.get(node, Peer)
        if cause := _unknown_request(view, me, owner) or _lock_without_holder(view, owner):
            return cause
    return ""


def _unknown_request(view: NetworkView, me: Peer, owner: Peer) -> str:
    known = [request[1] for request in (owner.lent, *owner.queue) if request]
    if me.section != WAITING or me.id in known or is_on_its_way(view, Request, me.id, owner.id):
        return ""
    return f"{owner.title} does not know the request, and nothing is resent"


def _lock_without_holder(view: NetworkView, owner: Peer) -> str:
    """The owner has granted its lock to a node that will never give it back."""
    if owner.lent is None:
        return ""
    _, node = owner.lent
    holder = view.get(node, Peer)
    grant, returns = (Locked, owner.id, node), [(kind, node, owner.id) for kind in (Release, Yield)]
    if owner.id in holder.locks or any(is_on_its_way(view, *one) for one in (grant, *returns)):
        return ""
    if holder.section == WAITING and any(one[:2] == grant[1:] for one in view.lost(Locked)):
        return f"{owner.title} has granted its lock to {holder.title}, but the grant never arrived"
    if any(one[:2] == (node, owner.id) for one in view.lost(Release)):
        return f"{owner.title} stays locked, because the Release from {holder.title} never arrived"
    fate = "has crashed" if node in view.faulty else "has given the lock up"
    return f"{owner.title} stays locked for {holder.title}, which {fate}"


@try_this("A partition holds back a lock", "situation=Waiting", "situation~not been delivered")
def lock_is_held(protocol: Maekawa, view: NetworkView) -> list[str]:
    """The next node is in the quorum for every size."""
    node, member = requester_and_next(view)
    return [f"hold:{member}~{node}@1"]


@try_this(
    "A member of the quorum crashes", "situation=Stuck", "situation~does not know the request"
)
def member_crashes(protocol: Maekawa, view: NetworkView) -> list[str]:
    _, member = requester_and_next(view)
    return [f"crash:{member}@1"]


@try_this(
    "A node outside the quorum crashes", "everyone_enters", "situation=plain",
    "situation~would need a node",
    saved="A node crashed. No request needed its lock, because a node asks only its own quorum.",
)  # fmt: skip
def outsider_crashes(protocol: Maekawa, view: NetworkView) -> list[str] | str:
    needed = {node for one in view.up(Peer) if one.section != OUTSIDE for node in one.quorum}
    outsiders = [one.id for one in view.up(Peer) if one.id not in needed]
    return [f"crash:{outsiders[0]}@1"] if outsiders else "A request needs each of the nodes."
