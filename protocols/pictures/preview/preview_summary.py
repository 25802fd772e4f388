"""Chooses what a link preview shows of a run: a few nodes, and messages that led to the result."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from protocols.kernel.common.event_kinds import ARRIVALS, SENDS
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.twins import identity, second_copy
from protocols.kernel.simulation.event import Event
from protocols.pictures.content.event_labels import former_liars
from protocols.pictures.content.selection import is_violation
from protocols.pictures.content.twins import TWIN_STATUS, lifelines_until
from protocols.run import Run

NODES_MAX: Final = 5
ARROWS_MAX: Final = 3
FAULTY_ARROWS_MAX: Final = 2  # of those that are chosen first


@dataclass(frozen=True, slots=True)
class PreviewNode:
    """A node when the property is violated, or else at the end of the run."""

    id: str
    title: str
    status: str
    violates: bool
    traitor: bool
    down: bool


@dataclass(frozen=True, slots=True)
class PreviewArrow:
    """A message. `start` and `end` are the numbers of its events."""

    sender: str
    receiver: str
    start: int
    end: int
    arrives: bool
    dishonest: bool
    hue: int | None = None


@dataclass(frozen=True, slots=True)
class Summary:
    """The nodes in the order of their lifelines, and arrows between them."""

    nodes: tuple[PreviewNode, ...]
    arrows: tuple[PreviewArrow, ...]


def summarize(run: Run) -> Summary:
    """At most NODES_MAX nodes and ARROWS_MAX messages from the causal past of the result.

    Both copies of a twin count as one node.
    """
    places = run.finish().scenario.protocol.places
    moment, violation = _violation(run)
    lifelines = lifelines_until(run, moment)
    copies = [one for one in lifelines if second_copy(identity(one)) in lifelines]
    events = run.events[:moment]
    traitors, down = _faulty(events)
    faults = dict.fromkeys(traitors, "traitor")
    faults |= dict.fromkeys(former_liars(run, moment), FAULT_WORDS["truthful"].past)
    faults |= dict.fromkeys(copies, TWIN_STATUS) | dict.fromkeys(down, "down")
    statuses = _statuses(run, moment) | faults
    outcomes = violation or {
        event.node: number
        for number, event in enumerate(events)
        if event.node is not None and event.state and event.node not in faults
    }
    # The node whose status is rarest comes first: the leader, or the one that disagrees.
    frequency = Counter(statuses.values())
    subjects = sorted(outcomes, key=lambda node: (frequency[statuses[node]], -outcomes[node]))
    first = map(identity, (*subjects[: NODES_MAX if violation else 1], *copies))
    shown = set(list(dict.fromkeys(first))[:NODES_MAX])
    arrows: list[PreviewArrow] = []
    for arrow in _by_relevance(events, {node: outcomes[node] for node in subjects}, copies):
        needed = shown | {identity(arrow.sender), identity(arrow.receiver)}
        is_new = not any(_coincide(arrow, other) for other in arrows)
        if len(arrows) < ARROWS_MAX and is_new and len(needed) <= NODES_MAX:
            arrows.append(arrow)
            shown = needed
    if len(places) <= NODES_MAX or not violation:
        others = [node for node in dict.fromkeys([*subjects, *places]) if node not in shown]
        shown.update(others[: NODES_MAX - len(shown)])
    nodes = tuple(
        PreviewNode(
            node,
            place.seat.title,
            statuses[node],
            violates=node in violation,
            traitor=identity(node) in traitors,
            down=node in down,
        )
        for node, place in lifelines.items()
        if identity(node) in shown
    )
    return Summary(nodes, tuple(_with_hue(one, run) for one in arrows))


def violators(run: Run) -> dict[str, str]:
    """The nodes of the violation that the result names, each with its status at that time."""
    moment, nodes = _violation(run)
    return {node: status for node, status in _statuses(run, moment).items() if node in nodes}


def _with_hue(arrow: PreviewArrow, run: Run) -> PreviewArrow:
    look = run.beside(arrow.start)["arrow"]
    return arrow if look["weight"] == "quiet" else replace(arrow, hue=look["hue"])


def _coincide(one: PreviewArrow, other: PreviewArrow) -> bool:
    """Whether they are one message, or would both end in a cross before the same receiver."""
    return one == other or (one.receiver == other.receiver and not (one.arrives or other.arrives))


def _statuses(run: Run, moment: int) -> dict[str, str]:
    """Each node's status after the first `moment` events."""
    statuses = dict.fromkeys(lifelines_until(run, moment), "")
    for number, event in enumerate(run.events[:moment]):
        if event.node is not None and "status" in (beside := run.beside(number)):
            statuses[event.node] = beside["status"]["name"] if beside["status"] else ""
    return statuses


def _faulty(events: Sequence[Event]) -> tuple[set[str], set[str]]:
    """The traitors, and the nodes that are down after these events."""
    traitors = {one.node for one in events if one.node and one.kind == "node-turned"}
    last = {one.node: one.kind for one in events if one.kind in ("node-crashed", "node-recovered")}
    return traitors, {node for node, kind in last.items() if node and kind == "node-crashed"}


def _violation(run: Run) -> tuple[int, dict[str, int]]:
    """The number of the violation that the result names, and the decisive event of each of its
    nodes. Without a violation: the end of the run, and no node.
    """
    report = run.report()
    for one in report["properties"]:
        if one["status"] != "violated" or not is_violation(run, run.events[one["seq"]]):
            continue
        if report["result"]["text"].startswith(one["reason"]):
            names = run.beside(one["seq"])["between"]
            # Liveness is violated by what a node never received, up to the end of the run.
            return one["seq"], {
                event.node: number if one["type"] == "safety" else one["seq"]
                for number, event in enumerate(run.events[: one["seq"]])
                if event.node is not None and event.name in names
            }
    return len(run.events), {}


def _by_relevance(
    events: Sequence[Event], outcomes: dict[str, int], copies: list[str]
) -> Iterator[PreviewArrow]:
    """Drops and lies, a message from each copy of a twin, the chain of messages that ends at the
    first node, and then the others.
    """
    if not outcomes:
        return
    past = [one for one in _causal_past(events, outcomes) if one.sender != one.receiver]
    node, before = next(iter(outcomes.items()))
    faulty = [one for one in past if one.dishonest or not one.arrives]
    faulty.sort(key=lambda one: (events[one.end].by != "you", one.receiver != node))
    yield from faulty[:FAULTY_ARROWS_MAX]
    for copy in copies:
        yield from [one for one in past if one.sender == copy and one.receiver in outcomes][:1]
    for one in past:
        if one.arrives and not one.dishonest and one.receiver == node and one.end <= before:
            yield one
            node, before = one.sender, one.start
    yield from past


def _causal_past(events: Sequence[Event], outcomes: dict[str, int]) -> Iterator[PreviewArrow]:
    """The messages that happened before these events, or would have if they had arrived.

    The latest comes first.
    """
    starts = {event.message: number for number, event in enumerate(events) if event.kind in SENDS}
    frontier = dict(outcomes)
    for number, event in reversed(list(enumerate(events))):
        sender, receiver = event.sender or "", event.receiver or ""
        ends = event.kind in ARRIVALS or event.kind == "message-withheld"
        if ends and number <= frontier.get(receiver, -1):
            start, arrives = starts[event.message], event.kind == "message-delivered"
            if arrives:
                frontier[sender] = max(frontier.get(sender, -1), start)
            dishonest = events[start].honest is not None
            yield PreviewArrow(sender, receiver, start, number, arrives, dishonest)
