"""Chooses the state view and the ticks that summarize a run in a storyboard."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import Any, Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.event_kinds import FAULTS, SENT_OR_WITHHELD
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.kernel.scenario.intervention import Choose, Delay, Deliver, Fire, Say
from protocols.kernel.simulation.event import Event, sides_of
from protocols.pictures.content.selection import is_violation
from protocols.pictures.content.story import StoryLine
from protocols.pictures.options import PANELS_MAX
from protocols.run import Run
from protocols.views.default_view import views_of

PANELS_USUAL: Final = 4
"""more panels make the text small, so only the stops of the story add some"""
FAULT_PANELS_MAX: Final = 3
"""of a run with faults in more ticks, only the one that led to the outcome is sure of a panel"""
WAIT_MIN_TICKS: Final = 3


@dataclass(slots=True)
class ViewHistory:
    """`writes` are the numbers of the events that change a cell or are a decisive moment.

    `broken`: a violation marks a cell. `stopped` says why the view is not drawn to the end.
    """

    id: str
    writes: list[int] = field(default_factory=list)
    broken: bool = False
    stopped: str = ""


def view_histories(
    protocol: Protocol, events: Sequence[Event], annotations: Iterable[dict[str, Any]]
) -> list[ViewHistory]:
    """The views that appear in the first events of a run, for which `Run.beside` is given.

    Views with a violation come first, then those that change, in the order of their declaration.
    """
    found: dict[str, ViewHistory] = {}
    for number, beside in enumerate(annotations):
        for name, change in beside.get("views", {}).items():
            view = found.setdefault(name, ViewHistory(name))
            if "stopped" in change:
                view.stopped = change["stopped"]["sentence"]
            elif events[number].kind == "property-violated":
                view.broken = True
            elif number and ("written" in change or _marks_a_cell(beside)):
                view.writes.append(number)
    declared = [one.name for one in views_of(type(protocol))]
    traitors = {event.node for event in events if event.kind == "node-turned"}

    def rank(view: ViewHistory) -> tuple[int, ...]:
        name, _, node = view.id.partition(":")
        return not view.broken, not view.writes, declared.index(name), identity(node) in traitors

    return sorted(found.values(), key=rank) or [ViewHistory(declared[0])]


def _marks_a_cell(beside: dict[str, Any]) -> bool:
    """A mark without text is a step of the diagram, which the view need not show."""
    return any(mark["text"] for mark in beside.get("marks", ()))


def storyboard_ticks(
    run: Run, view: ViewHistory, selected: range, stops: Sequence[StoryLine]
) -> list[int]:
    """One to PANELS_MAX ticks of the selected events, which must not be empty.

    First come the outcome, the first violation, the faults and the stops with a note.
    Then come the other stops, and then the changes of the view and the waits. Among these,
    the picture that stays the same for longest wins. A pause counts more if many changes lie
    between it and the nearest chosen tick, so the panels spread over the run. A run that is not
    live ends with its last violation.
    """
    events, is_live = run.events, run.scenario.live
    violations = [number for number in selected if is_violation(run, events[number])]
    if violations and not is_live:
        selected = range(selected.start, violations[-1] + 1)

    def ticks(numbers: Iterable[int]) -> list[int]:
        return sorted({events[number].at for number in numbers if number in selected})

    moments = [one for one in stops if one.seq in selected]
    # Unlike the moments, these have a traitor's first lie, and no timers that only set the scene.
    faults, broken = ticks(fault_events(run, selected.stop)), ticks(violations)
    latest = (number for number in reversed(selected) if "situation" in run.beside(number))
    changes = ticks([*view.writes, *waits(run, selected.stop), *islice(latest, 1)])
    changed = set(changes)
    with_notes = [one.tick for one in moments if one.note or one.sort == "added"]
    told = {*faults, *broken, *with_notes}
    told |= {_shown_at(one, moments, changed) for one in moments if one.sort != "fault"}
    listed = sorted({*changes, *told}) or [events[selected[-1]].at]
    if len(faults) > FAULT_PANELS_MAX:
        onset = broken[0] if broken else _onset_of_problem(run, selected)
        faults = [max((one for one in faults if one <= onset), default=faults[0])]
    sure = dict.fromkeys([listed[-1], *broken[:1], *faults, *with_notes])
    chosen = [listed.index(tick) for tick in sure][:PANELS_MAX]
    count = min(max(PANELS_USUAL, len({*told, *sure})), PANELS_MAX, len(listed))

    def rank(place: int) -> tuple[int, ...]:
        tick, distance = listed[place], min(abs(place - other) for other in (-1, *chosen))
        after = bisect_right(changes, tick)
        pause = (changes[after] if after < len(changes) else listed[-1]) - tick
        return distance > 0, tick in told, tick in changed, pause * distance, tick

    while len(chosen) < count:
        chosen.append(max(range(len(listed) - 1), key=rank))
    return sorted(listed[place] for place in chosen)


def _shown_at(moment: StoryLine, moments: Sequence[StoryLine], changes: Container[int]) -> int:
    """The panel of a request waits for the changes that follow it without a pause."""
    tick, taken = moment.tick, {one.tick for one in moments if one.sort != "fault"}
    while moment.sort == "request" and tick + 1 in changes and tick + 1 not in taken:
        tick += 1
    return tick


def _onset_of_problem(run: Run, selected: range) -> int:
    """The tick since which the situation is a problem; the last tick if all is well."""
    onset = run.events[selected[-1]].at
    for number in reversed(selected):
        if situation := run.beside(number).get("situation"):
            if not situation["word"]:
                break
            onset = run.events[number].at
    return onset


def fault_events(run: Run, count: int) -> list[int]:
    """The numbers of the faults among the first `count` events.

    A delayed message counts where it is sent. A strategy counts with its first lie, and random
    loss with its first message. Moved timers and chosen outcomes count only if there is no fault.
    """
    do = run.scenario.do
    named = {one.copy for one in do if isinstance(one, Delay | Deliver)}
    named |= {one.message for one in do if isinstance(one, Say)}
    moved = {one.timer for one in do if isinstance(one, Fire)}
    moved |= {one.coin for one in do if isinstance(one, Choose)}
    faults: list[int] = []
    steered: list[int] = []
    lies: dict[str | None, int] = {}
    turns: dict[str | None, int] = {}
    losses: list[int] = []
    for number, event in enumerate(run.events[:count]):
        is_send = event.kind in SENT_OR_WITHHELD
        if event.kind in FAULTS and is_second_copy(event.node or "") and not event.message:
            continue  # the first copy has the same fault
        if sides_of(event):
            faults.append(number)
        elif event.kind == "node-turned":
            turns[event.node] = number
        elif event.kind in FAULTS or event.by == "you" or (is_send and event.message in named):
            faults.append(number)
        elif event.by == "loss":
            losses.append(number)
        elif event.kind in ("timer-fired", "coin-tossed") and not moved.isdisjoint(
            value for key, value in event.more if key in ("timer", "coin")
        ):
            steered.append(number)
        if is_send and event.honest is not None:
            lies.setdefault(event.sender, number)
    return sorted({*faults, *(turns | lies).values(), *losses[:1]}) or steered


def waits(run: Run, count: int) -> dict[int, int]:
    """The messages to which a waiting node only sets a timer, for which the whole run then waits.

    The result has the ticks of each wait, by the number of the message's delivery.
    """
    events = run.events
    found: dict[int, int] = {}
    begun: dict[str, int] = {}  # by timer
    step = None  # the latest delivery, if it began a waiting status and nothing was sent since
    for number, event in enumerate(events[:count]):
        if event.kind == "message-delivered":
            status = run.beside(number).get("status")
            step = number if status and status["lasts"] == "waiting" else None
        elif event.kind == "message-sent" and step is not None and event.cause == events[step].name:
            begun, step = {timer: one for timer, one in begun.items() if one != step}, None
        elif event.kind == "timer-set" and step is not None and event.cause == events[step].name:
            begun[dict(event.more)["timer"]] = step
        elif event.kind == "timer-fired" and event.at - events[number - 1].at >= WAIT_MIN_TICKS:
            start = begun.get(dict(event.more)["timer"])
            if start is not None:
                found[start] = event.at - events[start].at
    return found
