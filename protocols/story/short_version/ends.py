"""The two ends of a short version: where its faults act, and the steps that are in conflict."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.story.facts.faults import RunFault, Setting
from protocols.story.short_version.dependencies import Dependencies, Link

LIES_MAX: Final = 4
"""of one traitor"""
LOSSES_MAX: Final = 2
"""of the messages that the network has lost at random"""
FAR: Final = Link(float("inf"))


class Harm(NamedTuple):
    """The `sides` of a conflict, and the event of its violation if it has one."""

    sides: tuple[int, ...]
    violation: int | None


def harm_of(graph: Dependencies, violated: str) -> Harm:
    """Finds the harm with which the window ends. `violated` names its property, or is empty."""
    window, events = graph.window, graph.events
    last, violation = window.stop - 1, _violation(graph, violated)
    sides: list[int | None] = []
    marked: list[int] = []
    if violation is None:
        subjects = window.beside(last).get("situation", {}).get("subjects", ())
        sides += [graph.last_change(*subject.split(".", 1)) for subject in subjects]
    else:
        last, news = violation, window.beside(violation)
        marked = list(dict.fromkeys(mark["seq"] for mark in news.get("marks", ())))
        if len(marked) < 2:
            nodes = {events[seq].node for seq in marked}
            between = [graph.named[name] for name in news["between"] if name in graph.named]
            # A node that has not acted in this instance is no side of its conflict.
            others = sorted(seq for seq in between if events[seq].at >= graph.instance_tick)
            others = [seq for seq in others if events[seq].node not in nodes]
            sides += others[-1:] if marked else others
    found = {seq for seq in sides if seq is not None and events[seq].kind != "node-started"}
    found.update(marked)
    if len(marked) == len(found) == 1 and (discard := graph.last_discard(marked[0])) is not None:
        found.add(discard)
    is_by_crash = violation is not None and _follows_crash(graph, violation)
    if (
        len(found) < 2
        and not is_by_crash
        and all(events[seq].at != events[last].at for seq in found)
    ):
        changes = [seq for seq in graph.steps if seq <= last and events[seq].state]
        found.update(seq for seq in changes[-1:] if events[seq].at == events[last].at)
    return Harm(tuple(sorted(found)), violation)


def _follows_crash(graph: Dependencies, violation: int) -> bool:
    last_step = max((step for step in graph.steps if step < violation), default=violation)
    return any(graph.events[seq].kind == "node-crashed" for seq in range(last_step, violation))


def _violation(graph: Dependencies, name: str) -> int | None:
    for seq in reversed(range(graph.window.start, graph.window.stop)):
        event = graph.events[seq]
        if event.kind == "property-violated" and dict(event.more)["property"] == name:
            return seq
    return None


def where_it_acts(
    graph: Dependencies, scenario: Scenario, fault: RunFault, to_harm: Mapping[int, Link]
) -> list[int]:
    """Finds the events that show a fault: its messages, or else its onset. A bug has none."""
    if isinstance(fault, Setting):
        return _random_losses(graph, to_harm) if fault.key == "loss" else []
    match fault.parts[0]:
        case do.Traitor(node):
            return _lies(graph, node, to_harm) or [fault.onset.event]
        case do.Drop(name) | do.Delay(name) | do.Deliver(name):
            return [graph.messages[name]] if name in graph.messages else []
        case do.Copy(name):
            return [seq for copy, seq in graph.messages.items() if copy.startswith(f"{name}*")]
        case do.Lag():
            return _slowed(graph, scenario, to_harm)
        case _:
            return [fault.onset.event]


def _distance(graph: Dependencies, message: int, to_harm: Mapping[int, Link]) -> float:
    return to_harm.get(graph.receiving_step.get(message, -1), FAR).distance


def _lies(graph: Dependencies, node: str, to_harm: Mapping[int, Link]) -> list[int]:
    """Finds the different lies that are nearest to the harm, and the first withheld message."""
    events = graph.events
    lies = [seq for seq in graph.messages.values() if events[seq].honest]
    lies = [seq for seq in lies if events[seq].sender == node]
    different: dict[tuple[str, str | None], int] = {}
    for lie in sorted(lies, key=lambda seq: _distance(graph, seq, to_harm)):
        if graph.receiving_step.get(lie) in to_harm:
            different.setdefault((graph.look(lie)["label"], events[lie].receiver), lie)
    withheld = [seq for seq in lies if events[seq].body is None]
    return sorted([*list(different.values())[:LIES_MAX], *withheld[:1]]) or lies[:1]


def _random_losses(graph: Dependencies, to_harm: Mapping[int, Link]) -> list[int]:
    """Finds the last lost messages, if possible of steps on which the harm depends."""
    lost = [message for message, end in graph.end.items() if graph.events[end].by == "loss"]
    related = [message for message in lost if graph.sending_step.get(message) in to_harm]
    return (related or lost)[-LOSSES_MAX:]


def _slowed(graph: Dependencies, scenario: Scenario, to_harm: Mapping[int, Link]) -> list[int]:
    """Finds the message that is nearest to the harm among those that took longer than usual."""
    events, slow = graph.events, []
    for message, end in graph.end.items():
        if events[end].at - events[message].at > scenario.network.hi:
            slow.append(message)
    return sorted(slow, key=lambda message: _distance(graph, message, to_harm))[:1]
