"""The situation of a mutual exclusion protocol that never sends a message twice."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from protocols.kernel import Message, NetworkView, Problem, as_far_as_fits

from ..texts.shortened_lists import named_or_counted, nodes_with_verb
from .critical_section import (
    INSIDE,
    OUTSIDE,
    WAITING,
    Requester,
    unfinished_requests,
)


def entry_situation[R: Requester[Any]](
    view: NetworkView,
    role: type[R],
    needs: Callable[[R], Iterable[str]],
    obstacle: Callable[[NetworkView, R], str],
) -> str | Problem | None:
    """`needs(node)` gives the nodes that the node must reach in order to enter.

    `obstacle(view, node)` is a clause that says why the node cannot enter even after all restarts
    and a healed network, or is empty. For an idle node it is about its next request.
    """
    nodes, live = list(view.each(role)), view.up(role)
    waiting = [one for one in live if one.section == WAITING]
    if found := _kept_out(view, waiting, obstacle):
        if cycle := _deadlocked(view, [one for one in waiting if not obstacle(view, one)]):
            return _deadlock(cycle)
        why, alike, others = found
        nor = f"Nor can {others}." if others else ""
        kind = tuple(f"{one.id} {clause}" for one in waiting if (clause := obstacle(view, one)))
        return Problem("Stuck", as_far_as_fits(f"{alike} cannot enter: {why}.", nor), kind=kind)
    if waiting and (view.idle or _is_held_up_by_pauses(view)):
        return _at_rest(view, waiting)
    if any(one.section != OUTSIDE for one in live):
        paused = [one for one in live if one.id in view.paused]
        pause = f"{nodes_with_verb(paused, 'is', 'are')} paused." if paused else ""
        return as_far_as_fits(unfinished_requests(live), pause)
    if found := _kept_out(view, live, obstacle):
        return f"A new request could block: {found[0]}."
    running = [one for one in live if one.id not in view.paused]
    apart = [one for one in running if view.blocked("", one, needs(one))]
    if not apart:
        return str(nodes[0].protocol.result_of(view))
    who = "each node" if apart == running else named_or_counted(apart)
    return f"No node waits. To enter, {who} would need a node that cannot answer."


def _kept_out[R: Requester[Any]](
    view: NetworkView, nodes: list[R], obstacle: Callable[[NetworkView, R], str]
) -> tuple[str, str, str] | None:
    """The obstacle of the first node that has one, the nodes with it, and those with another."""
    found = {one: clause for one in nodes if (clause := obstacle(view, one))}
    if not found:
        return None
    first = next(iter(found.values()))
    alike = [one for one in found if found[one] == first]
    others = [one for one in found if one not in alike]
    return first, named_or_counted(alike), named_or_counted(others) if others else ""


def _is_held_up_by_pauses(view: NetworkView) -> bool:
    """Whether only paused nodes could act. After other faults, their end might not be enough."""
    if not view.paused or view.faulty or view.partitioned or view.lost(Message):
        return False
    if any(map(view.timers, view.nodes.keys() - view.paused)):
        return False
    return all(one.receiver in view.paused for one in view.in_flight(Message))


def _at_rest[R: Requester[Any]](view: NetworkView, waiting: list[R]) -> Problem | None:
    """Nodes wait although nothing moves. None leaves mixed faults to the kernel's trial runs."""
    who = nodes_with_verb(waiting, "waits", "wait")
    for one in view.up(Requester):
        if one.section == INSIDE:
            stays = f"{one.title} stays in the critical section"
            return Problem("Waiting", f"{who}, because {stays}.", kind=stays)
    if held := view.in_flight(Message):
        ids = {one.id for one in waiting}
        first = next((one for one in held if not ids.isdisjoint(one[:2])), held[0])
        said = f"{who}: {_named(view, *first[:3])} has not been delivered."
        is_mixed = view.idle and (view.lost(Message) or view.faulty)
        return None if is_mixed else Problem("Waiting", said, kind=f"held {sorted(first[:2])}")
    waits = {one.id: found for one in waiting if (found := one.waits_for())}
    for node, awaited in waits.items():
        if waits.keys().isdisjoint(awaited.of):
            said = f"{view.name_of(node)} waits for {awaited.what}, but no message is on its way."
            return Problem("Stuck", said, kind=f"no message to {node}")
    return _deadlock(waiting)


def _deadlocked[R: Requester[Any]](view: NetworkView, nodes: list[R]) -> list[R]:
    """At rest, those of the nodes that wait for one of them that can never enter."""
    if not view.idle or view.in_flight(Message):
        return []
    ids = {one.id for one in nodes}
    left = [one for one in nodes if (found := one.waits_for()) and ids.intersection(found.of)]
    return nodes if left == nodes else _deadlocked(view, left)


def _deadlock[R: Requester[Any]](nodes: list[R]) -> Problem:
    said = f"{nodes_with_verb(nodes, 'waits', 'wait')} for each other in a deadlock."
    return Problem("Stuck", said, kind="deadlock")


def _named(view: NetworkView, sender: str, receiver: str, message: Message) -> str:
    return f"the {message.kind} message from {view.name_of(sender)} to {view.name_of(receiver)}"


def loss_in_words(
    view: NetworkView, kind: type[Message], sender: str, receiver: str, **fields: object
) -> str:
    """“the Reply from Node 1 to Node 2 was dropped”, if the latest such message that did not
    arrive has these fields; otherwise empty. Only packages in stored links call it.
    """
    for one in view.lost(kind):
        if one[:2] == (sender, receiver) and _has(one.message, fields):
            if view.name_of(receiver) in one.cause:
                return f"the {kind.kind} from {view.name_of(sender)} {one.cause}"
            return f"{_named(view, *one[:3])} {one.cause}"
    return ""


def is_on_its_way(
    view: NetworkView, kind: type[Message], sender: str, receiver: str, **fields: object
) -> bool:
    """Whether such a message, with these fields, is in flight or held back."""
    flights = view.in_flight(kind)
    return any(one[:2] == (sender, receiver) and _has(one.message, fields) for one in flights)


def _has(message: Message, fields: dict[str, object]) -> bool:
    return all(getattr(message, name) == value for name, value in fields.items())


def requester_and_next(view: NetworkView) -> tuple[str, str]:
    """The node that made the latest request, or else the first node; and the node after it."""
    ids = list(view.nodes)
    node = view.requested or ids[0]
    return node, ids[(ids.index(node) + 1) % len(ids)]
