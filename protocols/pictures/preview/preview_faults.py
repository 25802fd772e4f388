"""Chooses what the preview of a run with faults shows: the nodes at its end, and the faults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Final, NamedTuple

from protocols.kernel.common.event_kinds import PARTITIONS
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.kernel.scenario.intervention import Delay, Deliver, Lag
from protocols.kernel.simulation.event import Event, channel_of
from protocols.pictures.content.cut_links import is_partial, listed_links
from protocols.pictures.content.event_labels import former_liars, hardware_note
from protocols.pictures.content.timeline import read_timeline
from protocols.pictures.content.twins import lifelines_until, partners_at, side_words
from protocols.pictures.content.walls import separates
from protocols.pictures.preview.preview_summary import violators
from protocols.run import Run

NODES_MAX: Final = 7
FAULTY_LINKS_MAX: Final = 3
PLAIN_LINKS_MAX: Final = 4
STOPS: Final = ("down", "paused")
NODE_FAULTS: Final = {
    "node-crashed": "down",
    "node-recovered": "restarted",
    "node-paused": "paused",
    "node-resumed": "was paused",
}


class MapNode(NamedTuple):
    """`fault` is such as “down”. `look` is violates, traitor, stopped, holds or plain."""

    id: str
    title: str
    fault: str
    status: str
    look: str
    hue: int | None


class MapLink(NamedTuple):
    """A message or a link. `fault` is such as “dropped”, and empty for a usual message."""

    sender: str
    receiver: str
    fault: str = ""
    arrives: bool = True
    hue: int | None = None
    both_ways: bool = False


class FaultMap(NamedTuple):
    """The nodes on each side of the wall, or on one side if `wall`, its name, is empty."""

    sides: list[list[MapNode]]
    links: list[MapLink]
    wall: str
    healed: bool


def fault_map(run: Run) -> FaultMap:
    """At most NODES_MAX nodes: those that faults and violations concern, then those that differ."""
    places, events = run.finish().scenario.protocol.places, run.events
    cuts = [n for n, one in enumerate(events) if one.kind in PARTITIONS]
    complete = [n for n in cuts if not is_partial(dict(events[n].more)["groups"], places)]
    heal = max((n for n, one in enumerate(events) if one.kind == "network-healed"), default=-1)
    partition = events[complete[-1]] if complete else None
    groups = dict(partition.more)["groups"] if partition else [tuple(places)]
    faulty = [*_cut_links(run, cuts, heal), *_faulty_messages(run)]
    faulty = list({frozenset(one[:2]): one for one in reversed(faulty)}.values())[::-1]
    faulty = faulty[:FAULTY_LINKS_MAX]
    nodes = _by_relevance(list(_nodes(run)), {node for one in faulty for node in one[:2]})
    first_of_side = (next(one for one in nodes if identity(one.id) in group) for group in groups)
    shown = list({one.id: one for one in (*first_of_side, *nodes)}.values())[:NODES_MAX]
    shown.sort(key=lambda one: (places[one.id].number, one.id))
    sides = [
        side for group in groups if (side := [one for one in shown if identity(one.id) in group])
    ]
    sides.sort(key=lambda side: places[side[0].id].number)
    healed = bool(complete) and complete[-1] < heal
    links = [*faulty, *_latest_messages(run, nodes, faulty, None if healed else partition)]
    ids = {one.id for one in shown}
    links = [one for one in links if ids.issuperset(one[:2])]
    return FaultMap(sides, links, _wall_name(partition, healed=healed), healed)


def _wall_name(partition: Event | None, *, healed: bool) -> str:
    if partition is None:
        return ""
    name = "One-way partition" if dict(partition.more)["oneway"] else "Partition"
    return f"{name}, healed" if healed else name


def _by_relevance(nodes: list[MapNode], linked: set[str]) -> list[MapNode]:
    frequency = Counter(one.status for one in nodes)

    def rank(one: MapNode) -> tuple[int, ...]:
        is_concerned = bool(one.fault) or one.look == "violates" or one.id in linked
        return not is_concerned, one.look != "holds", not one.status, frequency[one.status]

    return sorted(nodes, key=rank)


def _nodes(run: Run) -> Iterator[MapNode]:
    """A node without a status has the words of its latest labelled step."""
    count = len(run.events)
    timeline = read_timeline(run, range(count, count))
    violating = violators(run)
    marks = (mark for number in range(count) for mark in run.beside(number).get("marks", ()))
    steps = {run.events[one["seq"]].node: one["label"] for one in marks if one["label"]}
    faults = _node_faults(run)
    partners = partners_at(run, count)
    for node, place in lifelines_until(run, count).items():
        status, fault = timeline.statuses.get(node), faults.get(node, "")
        words = ", ".join(filter(None, (status["name"], status["detail"]))) if status else ""
        if not words and (waits := timeline.waits.get(node)):
            words = f"waits for {waits}"
        words, look = words or steps.get(node, ""), "plain"
        if node in partners:
            stops = (one.kind for one in timeline.periods if one.node == node and one.kind in STOPS)
            fault, look = f"traitor, copy {2 if is_second_copy(node) else 1}", "traitor"
            words = next(stops, side_words(run, partners[node])[1])
        elif fault in (*STOPS, "traitor"):
            keeps_status = fault == "traitor" and run.machine.lies[node]
            words, look = words if keeps_status else "", "stopped" if fault in STOPS else "traitor"
        elif node in violating:
            words = words if words.startswith(violating[node]) else violating[node]
            look = "violates"
        elif status and status["lasts"] == "holding":
            look = "holds"
        hue = status["hue"] if status else None
        yield MapNode(node, place.seat.title, fault, words, look, hue)


def _node_faults(run: Run) -> dict[str | None, str]:
    """The latest fault of each node. A traitor remains one until it stops lying."""
    faults: dict[str | None, str] = {}
    for event in run.events:
        if event.kind == "clock-changed" and (note := hardware_note(event)):
            faults.setdefault(event.node, note.text)
        elif event.kind == "node-recovered" and hardware_note(event):
            faults[event.node] = "lost its disk"
        elif event.kind in NODE_FAULTS:
            faults[event.node] = NODE_FAULTS[event.kind]
        elif event.kind == "node-turned" and faults.get(event.node) not in STOPS:
            faults[event.node] = FAULT_WORDS["truthful"].past
    turned = {one.node for one in run.events if one.kind == "node-turned"}
    return faults | dict.fromkeys(turned - former_liars(run, len(run.events)), "traitor")


def _cut_links(run: Run, cuts: list[int], heal: int) -> Iterator[MapLink]:
    """The links of partial partitions, the latest first."""
    for number in reversed(cuts):
        more, lasts = dict(run.events[number].more), number > heal
        for ends in listed_links(more["groups"], run.scenario.protocol.places):
            word = "cut" if lasts else "was cut"
            yield MapLink(*ends, word, arrives=not lasts, both_ways=not more["oneway"])


def _faulty_messages(run: Run) -> list[MapLink]:
    """What the user did to messages, the latest first; then slow links, lies and random losses."""
    do = run.scenario.do
    delayed = {one.copy for one in do if isinstance(one, Delay | Deliver)}
    chosen: list[MapLink] = []
    others: list[MapLink] = []
    for event in reversed(run.events):
        ends = event.sender or "", event.receiver or ""
        if ends[0] == ends[1]:
            continue
        if event.by == "you":
            chosen.append(MapLink(*ends, "dropped", arrives=False))
        elif event.kind == "message-duplicated":
            chosen.append(MapLink(*ends, "duplicated"))
        elif event.kind == "message-sent" and event.message in delayed:
            chosen.append(MapLink(*ends, "delayed"))
        elif event.kind == "message-withheld":
            others.append(MapLink(*ends, "withheld", arrives=False))
        elif event.kind == "message-sent" and event.honest is not None:
            others.append(MapLink(*ends, "lie"))
        elif event.by == "loss":
            others.append(MapLink(*ends, "lost", arrives=False))
    lags = (one for one in do if isinstance(one, Lag))
    slow = [MapLink(o.groups[0][0], o.groups[1][0], "slow", both_ways=not o.oneway) for o in lags]
    return [*chosen, *slow, *others]


def _latest_messages(
    run: Run, nodes: list[MapNode], faulty: list[MapLink], wall: Event | None
) -> list[MapLink]:
    """The latest messages of twins, else of leaders, else of all; and one that a fault stops."""
    partners = partners_at(run, len(run.events))
    senders = set(partners) or {one.id for one in nodes if one.look == "holds"}
    stopped = {one.id for one in nodes if one.look == "stopped"}
    stopped |= {one.id for one in nodes if one.id in partners and one.status in STOPS}
    hues = {one.id: one.hue for one in nodes}
    taken = {frozenset(one[:2]) for one in faulty}
    plain: list[MapLink] = []
    blocked: list[MapLink] = []
    for event in reversed(run.events):
        ends = event.sender or "", event.receiver or ""
        if ends[0] == ends[1] or frozenset(ends) in taken or ends[0] in stopped:
            continue
        if ends[0] in partners and ends[1] not in partners[ends[0]]:  # sent before it had this side
            continue
        if ends[1] in stopped or (wall and separates(wall, *channel_of(event))):
            if event.by == ("crash" if ends[1] in stopped else "partition") and not blocked:
                blocked.append(MapLink(*ends, arrives=False, hue=hues[ends[0]]))
        elif event.kind == "message-delivered" and (ends[0] in senders or not senders):
            plain.append(MapLink(*ends, hue=hues[ends[0]] if senders else None))
            taken.add(frozenset(ends))
    if partners:  # each copy gets one arrow
        return [*blocked, *{one.sender: one for one in reversed(plain)}.values()]
    return [*blocked, *plain[: max(PLAIN_LINKS_MAX - 2 * len(faulty), 0)]]
