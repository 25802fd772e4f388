"""Causal broadcast: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, situation, try_this

from .display import result_of
from .lines import author_of, text_of
from .narration import first_missing, quoted
from .rules import BUTTON_WORDS, Peer, Post

if TYPE_CHECKING:
    from . import CausalBroadcast

SLOW_TICKS = 12  # by which “Try this” delays a broadcast
NO_REPAIR = "The protocol sends nothing again."


@situation
def how_things_stand(protocol: CausalBroadcast, view: NetworkView) -> str | Problem:
    live = view.up(Peer)
    if not live:
        return Problem("Waiting", "No node can broadcast.")
    if problem := _never_delivered(view, live):
        return problem
    for one in live:
        if one.buffer and view.idle and not view.in_flight(Post):
            held = f"{one.title} holds back {quoted(next(iter(one.buffer)))} forever"
            return Problem("Stuck", f"{held}, although no broadcast is on its way.")
    if view.partitioned and (view.idle or not view.in_flight(Post)):
        if problem := _behind_partition(view):
            return problem
        for one in live:
            if problem := view.blocked("broadcasts cannot reach every node", one, live):
                return problem
    return _progress(protocol, view)


def _behind_partition(view: NetworkView) -> Problem | None:
    """A node waits for a broadcast that a partition delays, even if its sender is down."""
    for sender, receiver, post, _ in view.in_flight(Post):
        me, at = view.get(receiver, Peer), view.get(sender, Peer).index
        for line, stamp in me.buffer.items():
            if me.vector[at] < post.stamp[at] <= stamp[at] and not view.reaches(sender, me):
                held = f"{me.title} holds back {quoted(line)}, which depends on “{post.text}”."
                return Problem("Waiting", held, view.repair(heal=True))
    for sender, receiver, post, _ in view.in_flight(Post) if view.idle else ():
        if receiver not in view.down:
            said = f"{view.name_of(receiver)} waits for “{post.text}” from {view.name_of(sender)}."
            return Problem("Waiting", said, view.repair(heal=True))
    return None


def _progress(protocol: CausalBroadcast, view: NetworkView) -> str:
    for one in view.up(Peer):
        if line := next((line for line in one.buffer if not one.can_deliver(line)), ""):
            missing = first_missing(one, line)
            return f"{one.title} holds back {quoted(line)} until {missing} arrives."
    if flights := view.in_flight(Post):
        newest = flights[-1]
        sender = view.name_of(newest.sender)
        return f"The broadcast “{newest.message.text}” of {sender} has not reached every node yet."
    return result_of(protocol, view)


def _never_delivered(view: NetworkView, live: list[Peer]) -> Problem | None:
    """Stuck if a node holds a broadcast back for one that never comes; until then, Lost."""
    if not (view.faulty or view.lost(Post)):
        return None
    gaps = [(one, author) for one in live for author in view.each(Peer)]
    gaps = [(one, author) for one, author in gaps if _first_gap(view, one, author)]
    for one, author in gaps:
        number = _first_gap(view, one, author)
        for line, stamp in one.buffer.items():
            if stamp[author.index] >= number:
                said = (
                    f"{one.title} holds back {quoted(line)} forever: it lacks broadcast {number} "
                )
                said += f"of {author.title}."
                return Problem("Stuck", f"{said} {NO_REPAIR}")
    for author in live:
        own = [line for line in author.delivered if author_of(line) == author.id]
        for one in live if author.id in view.faulty and own else ():
            if own[-1] not in one.delivered and one.vector[author.index] >= len(own):
                ignores = f"{one.title} ignores {quoted(own[-1])} as a copy"
                cause = f"{author.title} counts its broadcasts from 1 again"
                return Problem("Stuck", f"{ignores}, because {cause}.", kind="reused number")
    for one, author in gaps:
        lacks = f"{one.title} lacks broadcast {_first_gap(view, one, author)} of {author.title}"
        return Problem("Lost", f"{lacks} forever. {NO_REPAIR}")
    return None


def _first_gap(view: NetworkView, me: Peer, author: Peer) -> int:
    """The number of the author's first broadcast that can no longer reach this node, or 0."""
    at = author.index
    coming = {stamp[at] for line, stamp in me.buffer.items() if author_of(line) == author.id}
    flights = (one for one in view.in_flight(Post) if one[:2] == (author.id, me.id))
    coming |= {one.message.stamp[at] for one in flights}
    stamps = (stamp for one in view.each(Peer) for stamp in (one.vector, *one.buffer.values()))
    made = range(me.vector[at] + 1, max(stamp[at] for stamp in stamps) + 1)
    return next((number for number in made if number not in coming), 0)


def _post_and_answer(view: NetworkView) -> tuple[str, str] | str:
    """The channel of the latest broadcast to one node, and a broadcast of a third node after it."""
    others = [one.id for one in view.up(Peer) if one.id != view.requested]
    if not view.requested or len(others) < 2:
        return "This needs a broadcast and three running nodes."
    used = [text_of(line).split()[0] for line in view.get(view.requested, Peer).delivered]
    word = min(BUTTON_WORDS, key=used[-len(BUTTON_WORDS) + 1 :].count)  # so that the two differ
    return f"{view.requested}~{others[-1]}", f"request:{others[0]}:write:text={word}@3"


@try_this("A partition delays a broadcast", "situation=Waiting", "held_back")
def broadcast_is_held(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"hold:{found[0]}@0", found[1]]


@try_this("A broadcast is lost, and another follows", "situation=Stuck", "held_back")
def broadcast_is_lost(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"drop:{found[0]}.Post", found[1]]


@try_this(
    "A later broadcast overtakes a slow one",
    "situation=plain",
    "held_back",
    "situation~holds back",
    "situation~Every node has delivered",
    saved="A broadcast arrived before one that it depends on. Its vector timestamp showed the "
    "gap, so the node held it back.",
)
def broadcast_is_slow(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"delay:{found[0]}.Post:{SLOW_TICKS}", found[1]]
