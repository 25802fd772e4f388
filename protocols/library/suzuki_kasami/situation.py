"""Suzuki-Kasami: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Message, NetworkView, Problem, WayOut, situation, try_this

from .._shared.mutex.critical_section import OUTSIDE, WAITING
from .._shared.mutex.entry_situation import entry_situation, requester_and_next
from .rules import Peer, Token

if TYPE_CHECKING:
    from . import SuzukiKasami

NO_MOVE = "The latest request moves no token."


@situation
def how_things_stand(protocol: SuzukiKasami, view: NetworkView) -> str | Problem | None:
    """A node needs only the node that has the token, or to which the token is on its way."""
    places = _nodes_with_token(view)
    if not places:
        said = "The token is lost, and the algorithm cannot create a new one."
        return Problem("Stuck", said, kind="token lost")
    return _until_next_request(protocol, view) or entry_situation(
        view, Peer, lambda _: places[:1], _request_never_served
    )


def _nodes_with_token(view: NetworkView) -> list[str]:
    holders = [one.id for one in view.up(Peer) if one.token]
    return holders + [one.receiver for one in view.in_flight(Token)]


def _idle_holder(view: NetworkView) -> Peer | None:
    """It sends the token only when a request arrives, and none is on its way."""
    holders = [one for one in view.up(Peer) if one.token]
    may_move = view.in_flight(Message) or any(one.section != OUTSIDE for one in holders)
    return None if may_move else holders[0]


def _until_next_request(protocol: SuzukiKasami, view: NetworkView) -> Problem | None:
    """A node that knows an open request passes the token on after its own next entry."""
    waiting = [one for one in view.up(Peer) if one.section == WAITING]
    holder = _idle_holder(view) if waiting else None
    if holder is None or any(map(protocol.mutated, protocol.mutations)):
        return None
    me = waiting[0]
    for one in view.up(Peer):
        is_open = one.requested[me.index] == holder.served[me.index] + 1
        is_ready = one.section == OUTSIDE and one.id not in view.faulty
        if is_open and is_ready and view.connected(one, holder) and view.reaches(one, me):
            until = f"{me.title} waits until another node asks for the token"
            why = f"{holder.title} keeps it, but {one.title} knows the request"
            ask = WayOut(f"Let {one.title} ask", (f"request:{one.id}:want",))
            return Problem("Stuck", f"{until}: {why}.", ask, f"unheard {me.id}")
    return None


def _request_never_served(view: NetworkView, me: Peer) -> str:
    holder = _idle_holder(view)
    if holder is None:
        return ""
    number = me.requested[me.index]
    if me.section != WAITING:
        is_reused = max(number + 1, holder.requested[me.index]) <= holder.served[me.index]
        forgot = f"{me.title} lost its request number in a crash, and would reuse an old one"
        return forgot if is_reused and me.id in view.faulty and not me.token else ""
    if number <= holder.served[me.index]:
        return f"{holder.title} keeps the token and counts request number {number} as served"
    if number > holder.requested[me.index]:
        return f"{holder.title} keeps the token and does not know the request"
    return f"{holder.title} keeps the token and does not look for open requests"


def _next_token(view: NetworkView) -> str:
    """The channel of the next Token, or empty. An idle holder serves an earlier request first."""
    node, _ = requester_and_next(view)
    senders = _nodes_with_token(view)
    others = [one.id for one in view.up(Peer) if one.section == WAITING and one.id != node]
    if not senders or node in senders:
        return ""
    if others and not view.in_flight(Token) and view.get(senders[0], Peer).section == OUTSIDE:
        node = others[0]
    return f"{senders[0]}~{node}"


@try_this("A partition holds back the token", "situation=Waiting", "situation~not been delivered")
def token_is_held(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    channel = _next_token(view)
    return [f"hold:{channel}@1"] if channel else NO_MOVE


@try_this("The token is lost", "situation=Stuck", "situation~token is lost")
def token_is_lost(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    channel = _next_token(view)
    return [f"drop:{channel}.Token"] if channel else NO_MOVE


@try_this("A node crashes with the token", "situation=Stuck", "situation~token is lost")
def holder_crashes(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    holders = [one.id for one in view.up(Peer) if one.token]
    return [f"crash:{holders[0]}@1"] if holders else "No node had the token at the latest request."
