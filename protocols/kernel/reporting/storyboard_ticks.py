"""Chooses the state view and the ticks that summarize a run, for storyboards and the scrubber."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.simulation.event import Event
from protocols.kernel.views.default_view import views_of

PANELS_MAX: Final = 6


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
            elif number and ("written" in change or "marks" in beside):
                view.writes.append(number)
    declared = [one.name for one in views_of(type(protocol))]
    traitors = {event.node for event in events if event.kind == "node-turned"}

    def rank(view: ViewHistory) -> tuple[int, ...]:
        name, _, node = view.id.partition(":")
        return not view.broken, not view.writes, declared.index(name), node in traitors

    return sorted(found.values(), key=rank) or [ViewHistory(declared[0])]


def storyboard_ticks(events: Sequence[Event], view: ViewHistory, first: int = 0) -> list[int]:
    """One to PANELS_MAX ticks from `first` on: the violations, or else the last change of the view,
    and the earlier changes after which the view stays the same for longest.

    A pause counts more if many changes lie between it and the nearest chosen tick. Otherwise a
    steady run would show only its end.
    """
    violations = {one.at for one in events if one.kind == "property-violated" and one.at >= first}
    end = max(violations, default=events[-1].at)
    changes = {events[number].at for number in view.writes}
    listed = sorted(tick for tick in changes | violations if first <= tick <= end) or [end]
    chosen = [len(listed) - 1]

    def rank(place: int) -> tuple[int, ...]:
        tick, distance = listed[place], min(abs(place - other) for other in (-1, *chosen))
        return distance > 0, tick in violations, (listed[place + 1] - tick) * distance, tick

    while len(chosen) < min(PANELS_MAX, len(listed)):
        chosen.append(max(range(len(listed) - 1), key=rank))
    return sorted(listed[place] for place in chosen)
