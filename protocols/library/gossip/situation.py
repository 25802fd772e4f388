"""Gossip: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    Prompt,
    View,
    WayOut,
    quantity,
    situation,
    try_this,
)

from .._shared.common.subjects import field_of_each
from .._shared.texts.shortened_lists import named_or_counted
from .display import invented_versions
from .narration import named
from .rules import (
    ANTI_ENTROPY,
    BY_HAND,
    OPTIMAL,
    PULL,
    RANDOM,
    TELEPHONE,
    Peer,
    Person,
    fewest_calls,
)
from .versions import age, is_invented

if TYPE_CHECKING:
    from . import Gossip

GO_ON: Final = WayOut("Use endless rounds", parameters="endless=1")
COMPARE: Final = WayOut("Use anti-entropy", parameters=f"mode={ANTI_ENTROPY}")
NAMED_MAX: Final = 3  # nodes; a sentence only counts more
Member = Person | Peer


@situation
def how_things_stand(protocol: Gossip, view: NetworkView) -> str | Problem:
    """How far the news has spread, or why it spreads no further."""
    members: list[Member] = [*view.each(Person), *view.each(Peer)]
    everything = {item for one in members for item in one.known}
    live = [one for one in members if one.id not in view.down]
    lacking = [one for one in live if one.known != everything]
    if not live:
        return protocol.result_of(view)
    if invented := invented_versions(view):
        misled = (
            peer
            for peer in view.each(Peer)
            if peer.holds and is_invented(peer.holds, peer.known, protocol.n)
        )
        sides = field_of_each(misled, "holds")
        return Problem("Inconsistent", invented, kind="invented version", subjects=sides)
    if not lacking:
        return protocol.result_of(view) + _score(protocol, view)
    if protocol.mode == TELEPHONE and protocol.schedule != RANDOM:
        stated = _after_schedule(protocol, view, members, lacking) or _calling(live, lacking)
        is_users_turn = isinstance(stated, str) and is_puzzle(view)
        return Prompt(str(stated), request="call") if is_users_turn else stated
    if protocol.mode == TELEPHONE and "operator" in view.down:
        return view.blocked("nobody makes a call", "operator", []) or ""
    if protocol.mode != TELEPHONE and view.idle:
        return Problem("Stuck", f"The last round is over, and {_lack(lacking)} news.", GO_ON)
    if protocol.mode == PULL and any(one.known for one in lacking):
        return Problem("Stuck", "A peer that knows a version never asks for a newer one.", COMPARE)
    if problem := _out_of_reach(protocol, view, members, lacking):
        return problem
    if protocol.mode == TELEPHONE:
        return _calling(live, lacking)
    newest = max((item for one in lacking for item in everything - one.known), key=age)
    count = sum(newest in one.known for one in live)
    peers = "live peers" if view.down else "peers"
    version = named([newest])
    return f"{version[0].upper()}{version[1:]} has reached {count} of {len(live)} {peers}."


def _calls_made(view: View) -> int:
    return sum(person.calls for person in view.each(Person))


def is_puzzle(view: View) -> bool:
    """Whether the calls are left to the user."""
    return any(person.schedule() == BY_HAND for person in view.each(Person))


def puzzle_progress(protocol: Gossip, view: View, lacking: list[Member]) -> str:
    """The goal of the calls by hand, and how far the user has come."""
    made, goal = _calls_made(view), quantity(fewest_calls(protocol.n), "call")
    if made == 0:
        task = f"Tell all {protocol.n} people every secret in {goal}."
        return f"{task} Select a caller, then whom to call."
    return f"After {quantity(made, 'call')}, {_lack(lacking)} a secret. The goal is {goal} in all."


def _score(protocol: Gossip, view: NetworkView) -> str:
    """A further sentence that compares the calls by hand with the best schedule; else empty."""
    made, goal = _calls_made(view), fewest_calls(protocol.n)
    # A duplicated Call gets a second Reply, so fewer calls than the goal can be enough.
    if not is_puzzle(view) or view.down or made <= goal:
        return ""
    return f" The best schedule needs only {quantity(goal, 'call')}."


def _calling(live: list[Member], lacking: list[Member]) -> str:
    informed = len(live) - len(lacking)
    return f"So far, {informed} of {len(live)} people know every secret."


def _names(nodes: list[Member]) -> str:
    plural = "people" if isinstance(nodes[0], Person) else "peers"
    return f"{len(nodes)} {plural}" if len(nodes) > NAMED_MAX else named_or_counted(nodes)


def _lack(nodes: list[Member]) -> str:
    return f"{_names(nodes)} {'lack' if nodes[1:] else 'lacks'}"


def _after_schedule(
    protocol: Gossip, view: NetworkView, people: list[Member], lacking: list[Member]
) -> str | Problem | None:
    """Nobody repeats a scheduled call, so only further calls help."""
    if not view.idle:
        return None
    if view.in_flight(Message):
        return Problem(
            "Waiting",
            f"A call does not arrive, so {_lack(lacking)} a secret.",
            view.repair(heal=True),
        )
    if short := [one for one in view.lies(Message) if one.fate == "delivered"]:
        # No way out of its own: a further call to that person may tell as little.
        told = f"{view.name_of(short[-1].sender)} told only its own secret in a call"
        said = f"No call is planned, and {_lack(lacking)} a secret. {told}."
        return Problem("Waiting" if is_puzzle(view) else "Stuck", said)
    repair = view.repair(people, heal=True)
    if is_puzzle(view):
        said = puzzle_progress(protocol, view, lacking)
        return Problem("Waiting", said, repair) if repair else said
    calls = [call for one in people for call in _missing_calls(one, people)]
    label = "Repair and call" if repair else "Make the missing calls"
    way_out = WayOut(label, (*(repair.do if repair else ()), *calls))
    said = f"The schedule has ended and repeats no call, so {_lack(lacking)} a secret."
    return Problem("Stuck", said, way_out)


def _missing_calls(caller: Member, people: list[Member]) -> list[str]:
    """Requests for few calls that tell the caller every secret."""
    known, calls = set(caller.known), []
    for callee in sorted(people, key=lambda one: -len(one.known - caller.known)):
        if callee.known - known:
            known |= callee.known
            calls.append(f"request:{caller.id}:call:to={callee.id}")
    return calls


def _out_of_reach(
    protocol: Gossip, view: NetworkView, members: list[Member], lacking: list[Member]
) -> Problem | None:
    """The problem if no chain of contacts can bring some secret or version to a live node."""
    if not (view.down or view.partitioned):
        return None
    can_tell = view.connected if protocol.mode == PULL else view.reaches
    missing = {item for one in members for other in lacking for item in one.known - other.known}
    for item in sorted(missing, key=age, reverse=True):
        holders = [one for one in members if item in one.known]
        reached, apart = list(holders), [one for one in lacking if item not in one.known]
        for teller in reached:  # the list grows
            reached += [one for one in apart if can_tell(teller, one)]
            apart = [one for one in apart if not can_tell(teller, one)]
        if apart and (view.partitioned or not _is_on_its_way(view, item)):
            holder = min(holders, key=lambda one: one.id in view.down)
            said = f"{named([item])} cannot reach {_names(apart)}"
            problem = view.blocked(said, holder, apart, kind=(item, *(one.id for one in apart)))
            if problem is None or protocol.mode == TELEPHONE:
                return problem
            # No write waits: a peer accepts it alone.
            sides = field_of_each((holder, *apart), "known")
            if age(item)[0] == 1:  # its writer starts with it, so no step has changed `known`
                sides = (holder.id, *sides[1:])
            return problem._replace(word="Inconsistent", subjects=sides)
    return None


def _is_on_its_way(view: NetworkView, item: str) -> bool:
    """The first field of a message has its secrets or versions."""
    sent = (one.message for one in view.in_flight(Message) if one.receiver not in view.down)
    return any(isinstance(message[1], frozenset) and item in message[1] for message in sent)


def _start_over(protocol: Gossip, view: NetworkView, plan: str) -> list[str] | str:
    if not protocol.offers_puzzle:
        return "The puzzle needs scheduled telephone calls, and “Offer the puzzle”."
    if view.down:
        return "A person is down."
    return [f"request:{person}:start_over:plan={plan}" for person in protocol.people]


@try_this(
    "Make the calls yourself", "situation=plain", "situation~Select a caller", when="now",
    saved="Each person starts over with one secret. In a call, both people share every secret that "
    "they know.",
)  # fmt: skip
def start_puzzle(protocol: Gossip, view: NetworkView) -> list[str] | str:
    return _start_over(protocol, view, BY_HAND)


@try_this("A call is lost", "situation=Stuck", "situation~repeats no call", when="start")
def call_is_lost(protocol: Gossip, view: NetworkView) -> list[str] | str:
    """Person 0 calls Person 1 in both fixed schedules."""
    if protocol.mode != TELEPHONE or protocol.schedule not in protocol.turns:
        return "No fixed schedule is in use."
    return ["drop:0~1.Call"]


@try_this(
    "Show a best solution", "situation=plain", "fewest_calls", when="now",
    saved="Each person started over with one secret and followed a schedule with the fewest calls.",
)  # fmt: skip
def best_solution(protocol: Gossip, view: NetworkView) -> list[str] | str:
    if not is_puzzle(view):
        return "Press “Make the calls yourself” first."
    return _start_over(protocol, view, OPTIMAL)
