"""The situation of a mutual exclusion protocol that never sends a message twice."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, TypeVar

from protocols.kernel import Message, NetworkView, Problem
from protocols.services.critical_section import OUTSIDE, WAITING, Requester, unfinished_requests
from protocols.services.shortened_lists import named_or_counted, nodes_with_verb

_R = TypeVar("_R", bound=Requester[Any])


def entry_situation(
    view: NetworkView,
    role: type[_R],
    needs: Callable[[_R], Iterable[str]],
    obstacle: Callable[[NetworkView, _R], str],
) -> str | Problem | None:
    """`needs(node)` gives the nodes that the node must reach in order to enter.

    `obstacle(view, node)` is a clause that says why the node cannot enter even after all restarts
    and a healed network, or is empty. For an idle node it is about its next request.
    """
    nodes, live = list(view.each(role)), view.up(role)
    waiting = [one for one in live if one.section == WAITING]
    for one in waiting:
        if cause := obstacle(view, one):
            said = f"{one.title} waits forever, because {cause}."
            return Problem("Stuck", said + _no_repair(view))
    if waiting and view.idle:
        return _at_rest(view, waiting)
    if any(one.section != OUTSIDE for one in live):
        paused = [one for one in live if one.id in view.paused]
        pause = f" {nodes_with_verb(paused, 'is', 'are')} paused." if paused else ""
        return unfinished_requests(live) + pause
    for one in live:
        if cause := obstacle(view, one):
            return Problem("Inconsistent", f"{one.title} cannot enter any more, because {cause}.")
    return _out_of_reach(view, live or nodes, needs) or str(nodes[0].protocol.result_of(view))


def _no_repair(view: NetworkView) -> str:
    """Why the user cannot repair a crash or a loss; it follows the sentence with the cause."""
    if view.faulty:
        return " The algorithm tolerates no such fault: a restart resends nothing."
    return " The algorithm tolerates no loss: it resends nothing." if view.lost(Message) else ""


def _at_rest(view: NetworkView, waiting: list[_R]) -> Problem | None:
    """Nodes wait although nothing moves. None leaves mixed faults to the kernel's trial runs."""
    who, lost = nodes_with_verb(waiting, "waits", "wait"), view.lost(Message)
    if held := view.in_flight(Message):
        ids = {one.id for one in waiting}
        first = next((one for one in held if not ids.isdisjoint(one[:2])), held[0])
        said = f"{who}, because the partition holds back {_named(view, *first[:3])}."
        return None if lost or view.faulty else Problem("Waiting", said, view.repair(heal=True))
    if lost:
        cause = f"{_named(view, *lost[-1][:3])} {lost[-1].cause}"
        return Problem("Stuck", f"{who} forever, because {cause}.")
    if crashed := [one for one in view.nodes.values() if one.id in view.faulty]:
        forgot = f"{named_or_counted(crashed)} crashed and forgot earlier requests"
        return Problem("Stuck", f"{who} forever, because {forgot}.")
    waits = {one.id: found for one in waiting if (found := one.waits_for())}
    for node, one in waits.items():
        if waits.keys().isdisjoint(one.of):
            return Problem("Stuck", f"{view.name_of(node)} waits forever for {one.what}.")
    return Problem("Stuck", f"{who} for each other in a deadlock.")


def _named(view: NetworkView, sender: str, receiver: str, message: Message) -> str:
    return f"the {message.kind} from {view.name_of(sender)} to {view.name_of(receiver)}"


def _out_of_reach(
    view: NetworkView, nodes: list[_R], needs: Callable[[_R], Iterable[str]]
) -> Problem | None:
    """One cause, with all nodes that it keeps out."""
    problems = {one: view.blocked("", one, needs(one)) for one in nodes}
    first = next(filter(None, problems.values()), None)
    if first is None:
        return None
    alike = [one for one in nodes if problems[one] == first]
    who = "no node can" if len(alike) == len(nodes) else f"{named_or_counted(alike)} cannot"
    return view.blocked(f"{who} enter", alike[0], needs(alike[0]))


def loss_in_words(
    view: NetworkView, kind: type[Message], sender: str, receiver: str, **fields: object
) -> str:
    """“the Reply from Node 1 to Node 2 was dropped”, if the latest such message that did not
    arrive has these fields; otherwise empty.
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
