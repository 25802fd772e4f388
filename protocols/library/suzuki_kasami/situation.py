"""Suzuki-Kasami: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Message, NetworkView, Problem, situation, try_this
from protocols.services.critical_section import OUTSIDE, WAITING
from protocols.services.entry_situation import entry_situation, loss_in_words, requester_and_next

from .rules import Peer, Request, Token

if TYPE_CHECKING:
    from . import SuzukiKasami

NO_MOVE = "The latest request moves no token."


@situation
def how_things_stand(protocol: SuzukiKasami, view: NetworkView) -> str | Problem | None:
    """A node needs only the node that has the token, or to which the token is on its way."""
    places = _nodes_with_token(view)
    if not places:
        final = "The algorithm cannot create a new token, not even at a restart."
        return Problem("Stuck", f"The token is lost. {_how_it_was_lost(view)} {final}")
    return entry_situation(view, Peer, lambda _: places[:1], _request_never_served)


def _nodes_with_token(view: NetworkView) -> list[str]:
    holders = [one.id for one in view.up(Peer) if one.token]
    return holders + [one.receiver for one in view.in_flight(Token)]


def _how_it_was_lost(view: NetworkView) -> str:
    for _, receiver, _, cause in view.lost(Token)[-1:]:
        way = "" if cause.startswith("arrived while") else f" on its way to Node {receiver}"
        return f"It {cause}{way}."
    crashed = [one.title for one in view.each(Peer) if one.id in view.faulty]
    return f"{crashed[0] if len(crashed) == 1 else 'A node'} crashed with it."


def _request_never_served(view: NetworkView, me: Peer) -> str:
    """An idle holder sends the token only when a request arrives."""
    holders = [one for one in view.up(Peer) if one.token]
    may_move = bool(view.in_flight(Message))
    if me.section != WAITING or may_move or any(one.section != OUTSIDE for one in holders):
        return ""
    holder, number = holders[0], me.requested[me.index]
    if lost := loss_in_words(view, Request, me.id, holder.id, number=number):
        return f"{lost}, and {holder.title} keeps the token"
    if number <= holder.served[me.index]:
        return f"it uses request number {number} again, which {holder.title} counts as served"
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


@try_this("A partition holds back the token", "situation=Waiting", "situation~holds back")
def token_is_held(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    channel = _next_token(view)
    return [f"hold:{channel}@1"] if channel else NO_MOVE


@try_this("The token is lost", "situation=Stuck", "situation~It was dropped on its way")
def token_is_lost(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    channel = _next_token(view)
    return [f"drop:{channel}.Token"] if channel else NO_MOVE


@try_this("A node crashes with the token", "situation=Stuck", "situation~crashed with it")
def holder_crashes(protocol: SuzukiKasami, view: NetworkView) -> list[str] | str:
    holders = [one.id for one in view.up(Peer) if one.token]
    return [f"crash:{holders[0]}@1"] if holders else "No node had the token at the latest request."
