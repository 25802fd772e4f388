"""Finds the events that show a fault and its first effect, for a note on that fault."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Final

from protocols.kernel.common.names import name_parts
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.simulation.event import Event, honest_name
from protocols.story.short_version.dependencies import Dependencies
from protocols.story.words.account import Line

LOUDER_TICKS: Final = 8
"""If a fault first meets a heartbeat, a message that it meets in so many more ticks says more."""
CHANGES_MAX: Final = 6
"""of the alike faults in one line of the account"""
RESULTS: Final = ("outcome", "problem", "violation")


def fault_and_effect(graph: Dependencies, line: Line, lines: Sequence[Line]) -> frozenset[int]:
    """`line` is one of the account's `lines`, or a moment. The window must begin before it."""
    if line.sort not in ("fault", "timing"):
        return frozenset([line.seq, *_with_end(graph, graph.sends[line.seq][:1])])
    changes = [parse_intervention(text) for text in line.changes[:CHANGES_MAX]]
    # A line also has the repair of its fault, and a twin's later changes of sides.
    begun = [one for one in changes if _is_moved(one) or getattr(one, "at", 0) <= line.tick]
    met = [seq for one in begun for seq in _met_by(graph, one, line.seq)]
    if not changes:
        met += _first(graph, 0, lambda send, by: by in ("loss", "late") or _is_copy(send))
    if not any(_shows_effect(graph, seq) for seq in met):
        met += _result_of(line, lines, graph.window.stop)
    last = max(met, default=line.seq)
    if graph.events[last].kind == "timer-fired":  # it says little without its message
        met += _with_end(graph, graph.sends[last][:1])
    is_from_start = not changes or (line.tick == 0 and isinstance(changes[0], do.Traitor))
    has_own_event = not (is_from_start or line.sort == "timing")
    return frozenset([*met, line.seq] if has_own_event or not met else met)


def _is_moved(change: do.Intervention) -> bool:
    return isinstance(change, do.Fire | do.FireRunning | do.Deliver)


def _is_copy(send: Event) -> bool:
    return send.kind == "message-duplicated"


def _met_by(graph: Dependencies, change: do.Intervention, since: int) -> list[int]:
    def first(fits: Callable[[Event, str | None], bool]) -> list[int]:
        return _first(graph, since, fits)

    match change:
        case do.Drop(name) | do.Delay(name) | do.Deliver(name) | do.Say(name):
            return _named(graph, name)
        case do.Copy(name):
            copies = first(lambda send, _: (send.message or "").startswith(f"{name}*"))
            return _named(graph, name) + copies
        case do.Crash(node, _, after) | do.PowerLoss(node, _, after):
            lost = first(lambda send, by: send.receiver == node and by == "crash")
            return _named(graph, after) + lost
        case do.Pause(node):
            return first(lambda send, _: send.receiver == node)
        case do.Cut() | do.Hold() | do.Lag():
            return first(lambda send, by: _is_hindered(change, send, by))
        case do.Traitor(node):
            return first(lambda send, _: send.sender == node and send.honest is not None)
        case do.Recover(node) | do.Wipe(node) if graph.events[since].kind == "node-recovered":
            tick = graph.events[since].at
            return first(lambda send, _: send.sender == node and send.at >= tick)
        case _:
            later = range(since, graph.window.stop)
            return [seq for seq in later if _is_affected(change, graph.events[seq])][:1]


def _is_hindered(change: do.Cut | do.Hold | do.Lag, send: Event, by: str | None) -> bool:
    sides = {node: side for side, group in enumerate(change.groups) for node in group}
    here, there = sides.get(send.sender or ""), sides.get(send.receiver or "")
    if here is None or there is None or here == there or (change.oneway and here > there):
        return False
    if isinstance(change, do.Lag):
        return change.kind in ("", send.body.kind if send.body else "")
    return isinstance(change, do.Hold) or by == "partition"


def _is_affected(change: do.Intervention, event: Event) -> bool:
    timer = name_parts(dict(event.more)["timer"]).kind if event.kind == "timer-fired" else None
    match change:
        case do.Twin():
            return bool(event.withheld)
        case do.Fire(name):
            return timer == name_parts(name).kind and name.startswith(f"{event.node}.")
        case do.FireRunning(node, name):
            return event.node == node and timer == name
        case do.Clock(node):
            return event.node == node and timer is not None
        case _:
            return False


def _named(graph: Dependencies, name: str) -> list[int]:
    events = graph.events
    sends = graph.messages.values()
    return _with_end(
        graph, [s for s in sends if name in (events[s].message, honest_name(events[s]))]
    )


def _first(graph: Dependencies, since: int, fits: Callable[[Event, str | None], bool]) -> list[int]:
    """Finds the first fitting message that has not ended before an event, with its end.

    `fits` gets its send, and what has dropped it.
    """
    fitting = [
        send
        for send in graph.messages.values()
        if graph.end.get(send, since) >= since and fits(graph.events[send], _dropper(graph, send))
    ]
    latest = graph.events[fitting[0]].at + LOUDER_TICKS if fitting else 0
    loud = [one for one in fitting if graph.events[one].at <= latest and not graph.is_quiet(one)]
    return _with_end(graph, (loud or fitting)[:1])


def _dropper(graph: Dependencies, send: int) -> str | None:
    return graph.events[graph.end[send]].by if send in graph.end else None


def _with_end(graph: Dependencies, sends: Sequence[int]) -> list[int]:
    return [*sends, *(graph.end[send] for send in sends if send in graph.end)]


def _shows_effect(graph: Dependencies, seq: int) -> bool:
    """A dropped message is the fault itself, and one heartbeat more or less shows nothing."""
    send = graph.messages.get(graph.events[seq].message or "")
    return send is None or not (graph.is_quiet(send) or _dropper(graph, send) == "you")


def _result_of(line: Line, lines: Sequence[Line], stop: int) -> Iterator[int]:
    """Gives what the account tells next, unless a later fault may have caused that."""
    for one in sorted(lines, key=lambda one: one.seq):
        if line.changes and one.sort == "fault" and one.tick > line.tick:
            return
        if line.seq < one.seq < stop and one.sort in RESULTS:
            yield one.seq
            return
