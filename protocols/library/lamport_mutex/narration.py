"""Lamport's mutual exclusion: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed

from .._shared.mutex.critical_section import precedence

if TYPE_CHECKING:
    from .rules import Peer, Request

REQUEST = "Lamport 1978, rule 1: add a new request to the queue and send it to every other node"
ACK = "Lamport 1978, rule 2: add a received request to the queue and acknowledge it"
SPARE = "Lamport 1978, rule 2, footnote: a later message that was sent already is enough"
RELEASE = "Lamport 1978, rules 3 and 4: remove a finished request from the queue of every node"
ENTER = (
    "Lamport 1978, rule 5: enter when first in the queue and every other node has sent a later "
    "timestamp"
)


def why_request(me: Peer, stamp: int) -> Explanation:
    why = f"{me.title} wants to enter, and its clock gives the request timestamp {stamp}"
    return Explanation(why, REQUEST)


def why_skip_ack(me: Peer, requester: str) -> Explanation:
    name = me.name_of(requester)
    sent = f"{me.title} has sent {name} a message with timestamp {me.told.get(requester, 0)}"
    narration = f"{me.title} does not need to acknowledge {name}'s request."
    return Explanation(f"{sent}, which is later than this request", SPARE, narration)


def why_ack(me: Peer, requester: str, request: Request) -> Explanation:
    which = f"the request of {me.name_of(requester)} (timestamp {request.stamp})"
    return Explanation(f"{which} is now in the queue of {me.title}", ACK)


def why_release(me: Peer, stamp: int) -> Explanation:
    why = f"{me.title} has left, so its request (timestamp {stamp}) is finished"
    return Explanation(why, RELEASE)


def why_wait_for_timestamps(me: Peer, silent: tuple[str, ...]) -> Explanation:
    names = listed([me.name_of(one) for one in silent], "or")
    why = f"{me.title} cannot enter yet: an earlier request may still arrive from {names}"
    return Explanation(why, ENTER)


def why_wait_for_release(me: Peer, request: tuple[int, str]) -> Explanation:
    stamp, node = me.queue[0]
    order = precedence((stamp, me.name_of(node)), (request[0], me.title))
    return Explanation(f"{me.title} cannot enter yet: {order}", ENTER)


def why_enter(me: Peer, request: tuple[int, str]) -> Explanation:
    first = f"the request of {me.title} (timestamp {request[0]}) is first in its queue"
    if me.mutated("no-waiting") and me.silent_since(request):
        return Explanation(f"{first}, and {me.title} does not wait for acknowledgements")
    why = f"{first}, and every other node has sent a message with a later timestamp"
    return Explanation(why, ENTER)
