"""What the page draws of one measured run: its nodes, the counted messages and their phases.

Times are message delays since the first counted tick. static/js/compare/costs/ makes the positions.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import groupby
from typing import Any, NamedTuple

from playground.features.pages.prebuilt import prebuilt
from protocols import Run, header
from protocols.kernel.common.event_kinds import ARRIVALS
from protocols.search.comparison.costs import Cost, measure


class Arrow(NamedTuple):
    """A counted message. The page gets it as a list."""

    sender: str
    receiver: str
    sent: int
    arrives: int
    kind: str


@prebuilt
def drawing(slug: str, f: int, workload: str) -> dict[str, Any] | None:
    """None if the protocol has no such run, because it replaces no leader."""
    cost = measure(slug, f, workload)
    if cost is None:
        return None
    run = Run(cost.scenario).finish()
    arrows = list(_arrows(cost))
    phases = [run.beside(number)["arrow"].get("phase") for number in cost.counted]
    reached = [node for tick, node in cost.reached if tick == cost.last_tick]
    titles = {node["id"]: node["title"] for node in header(cost.scenario)["nodes"]}
    return {
        "link": cost.link,
        "size": len(cost.nodes),
        "delays": cost.delays,
        "messages": cost.messages,
        "nodes": [{"id": one, "title": titles[one]} for one in _drawn_nodes(cost, reached)],
        "crashed": cost.crashed,
        "reached": reached,
        "ending": _ending_at_client(run, cost, titles),
        "arrows": arrows,
        "phases": _phases(arrows, [phase["name"] if phase else "" for phase in phases]),
    }


def _drawn_nodes(cost: Cost, reached: list[str]) -> list[str]:
    """Nakamoto's shop sends no counted message, but the commit happens there."""
    return list(dict.fromkeys([*cost.nodes, *reached]))


def _ending_at_client(run: Run, cost: Cost, titles: dict[str, str]) -> str:
    """A client does not commit, so the words at its lifeline say what it does. Else ""."""
    node = cost.events[cost.last_event].node or ""
    marks = run.beside(cost.last_event).get("marks")
    return f"{titles[node]} {marks[0]['label']}." if marks and node not in cost.nodes else ""


def _arrows(cost: Cost) -> Iterator[Arrow]:
    ends = {event.message: event.at for event in cost.events if event.kind in ARRIVALS}
    for number in cost.counted:
        event = cost.events[number]
        # A message to the crashed node may be dropped at once, and the run may end before another.
        arrives = max(ends.get(event.message, 0), event.at + 1)
        sent, arrives = event.at - cost.first_tick, arrives - cost.first_tick
        kind = event.body.kind if event.body else ""
        yield Arrow(event.sender or "", event.receiver or "", sent, arrives, kind)


def _phases(arrows: list[Arrow], names: list[str]) -> list[dict[str, Any]]:
    """A tick has the name of its first phase or else of its first message; equal names merge.

    A tick without a phase also takes that of a later message of its kind, as Zab's first votes do.
    """
    of_tick: dict[int, str] = {}
    of_kind = {arrow.kind: name for arrow, name in zip(arrows, names, strict=True) if name}
    for arrow, name in zip(arrows, names, strict=True):
        of_tick[arrow.sent] = of_tick.get(arrow.sent) or name

    def name_of(arrow: Arrow) -> str:
        first = next(one for one in arrows if one.sent == arrow.sent)
        return of_tick[arrow.sent] or of_kind.get(first.kind, first.kind)

    return [_phase(name, list(group)) for name, group in groupby(arrows, name_of)]


def _phase(name: str, arrows: list[Arrow]) -> dict[str, Any]:
    return {
        "name": name,
        "from": arrows[0].sent,
        "to": arrows[-1].sent + 1,
        "counts": list(Counter(arrow.kind for arrow in arrows).items()),
    }
