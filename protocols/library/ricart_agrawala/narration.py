"""Ricart-Agrawala: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed, quantity

from .._shared.mutex.critical_section import INSIDE, OUTSIDE, precedence

if TYPE_CHECKING:
    from .rules import Peer, Request

PAPER = "Ricart, Agrawala 1981"
ASK = f"{PAPER}: send a request with a timestamp to every other node"
REPLY = (
    f"{PAPER}: reply immediately, unless in the critical section or waiting with an earlier request"
)
LEAVE = f"{PAPER}: on leaving the critical section, send all postponed replies"
ENTER = f"{PAPER}: enter when every other node has replied"
KEEP = "Carvalho, Roucairol 1983: a permission is valid until the node that gave it sends a request"


def why_request(me: Peer) -> Explanation:
    why = f"{me.title} wants to enter and needs the permission of every other node"
    return Explanation(why, ASK)


def why_defer(me: Peer, requester: str, request: Request) -> Explanation:
    narration = f"{_receives_request(me, requester)} and postpones its reply."
    if me.section == INSIDE:
        return Explanation(f"{me.title} is in the critical section", REPLY, narration)
    return Explanation(_comparison(me, requester, request), REPLY, narration)


def why_reply(me: Peer, requester: str, request: Request) -> Explanation:
    narration = f"{_receives_request(me, requester)} and replies."
    if me.section == OUTSIDE:
        return Explanation(f"{me.title} has not requested the critical section", REPLY, narration)
    return Explanation(_comparison(me, requester, request), REPLY, narration)


def why_receive_permission(me: Peer, sender: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives the permission of {me.name_of(sender)}.")


def why_count_permissions(me: Peer) -> str:
    return f"{me.title} has {len(me.permissions)} of {quantity(len(me.others), 'permission')}"


def why_release(me: Peer) -> Explanation:
    if names := [me.name_of(one) for one in me.others if one in me.deferred]:
        return Explanation(f"{me.title} still owes a reply to {listed(names)}", LEAVE)
    return Explanation(f"{me.title} has not postponed any reply", LEAVE)


def why_reply_on_exit(me: Peer) -> Explanation:
    return Explanation(f"{me.title} has left the critical section", LEAVE)


def why_request_again(me: Peer, requester: str) -> Explanation:
    name = me.name_of(requester)
    why = f"{me.title} has replied to {name} and needs a new permission from {name}"
    return Explanation(why, KEEP)


def _receives_request(me: Peer, requester: str) -> str:
    return f"{me.title} receives the request of {me.name_of(requester)}"


def _comparison(me: Peer, requester: str, request: Request) -> str:
    """Which request goes first and why; with a deliberate bug, what is compared instead."""
    name, stamp = me.name_of(requester), request.stamp
    is_first = me.goes_before(requester, request)
    if me.mutated("compares-clock"):
        clock = f"its clock ({me.clock}), not the timestamp of its request ({me.stamp})"
        winner = me.title if is_first else name
        return f"{me.title} compares {clock}, with timestamp {stamp}, so {winner} goes first"
    if me.mutated("no-tie-break") and me.stamp == stamp:
        return f"both requests have timestamp {stamp}, and {me.title} prefers its own request"
    own, other = (me.stamp, me.title), (stamp, name)
    return precedence(own, other) if is_first else precedence(other, own)
