"""A small diagram of how a run begins, for the front page: nodes, messages and crashes."""

from __future__ import annotations

from itertools import pairwise
from math import atan2, degrees
from typing import Any, Final, NamedTuple

from protocols import Event, Run, header

WIDTH_PX: Final = 340
HEIGHT_PX: Final = 250
LEFT_PX: Final = 56
RIGHT_PX: Final = 44
TOP_PX: Final = 46
ROW_PX: Final = 80
LETTER_PX: Final = 7
HEAD_PADDING_PX: Final = 16
DROPPED_GAP_PX: Final = 22
"""how far before its receiver the arrow of a dropped message ends"""
TICKS_SHOWN: Final = 3
ARRIVALS: Final = ("message-delivered", "message-dropped")


class Point(NamedTuple):
    """A position in the diagram, in pixels."""

    x: int
    y: int


def miniature(run: Run) -> dict[str, Any]:
    """What `catalogue-miniature.html` draws: the ticks of the first messages that arrive."""
    nodes = header(run.scenario)["nodes"]
    spacing = (WIDTH_PX - LEFT_PX - RIGHT_PX) // max(len(nodes) - 1, 1)
    xs = {node["id"]: LEFT_PX + spacing * place for place, node in enumerate(nodes)}
    titles = _fitting({node["id"]: node["title"] for node in nodes}, spacing)
    flights = _flights(run.events)
    ticks = list(dict.fromkeys(event.at for flight in flights for event in flight))[:TICKS_SHOWN]
    ys = {tick: TOP_PX + ROW_PX * row for row, tick in enumerate(sorted(ticks))}
    crashes = {e.node: ys[e.at] for e in run.events if e.kind == "node-crashed" and e.at in ys}

    def arrow(sent: Event, arrived: Event) -> dict[str, Any]:
        start = Point(xs[sent.sender], ys[sent.at])
        end = Point(xs[sent.receiver], ys[arrived.at])
        line = _line(start, end, spacing, dropped=arrived.kind == "message-dropped")
        look: dict[str, Any] = run.beside(run.events.index(sent))["arrow"]
        return line | look | ({"label": "", "hue": None} if look["weight"] == "quiet" else {})

    arrows = [arrow(*flight) for flight in flights if all(e.at in ys for e in flight)]
    # The longest arrow of a broadcast has most room for the label that all share.
    by_length = sorted(arrows, key=lambda one: abs(one["end"].x - one["start"].x))
    labelled = {(one["start"], one["label"]): one for one in by_length}.values()
    return {
        "width": WIDTH_PX,
        "height": HEIGHT_PX,
        "lanes": [_lane(titles[node], x, crashes.get(node)) for node, x in xs.items()],
        "arrows": [one if one in labelled else one | {"label": ""} for one in arrows],
    }


def _flights(events: list[Event]) -> list[tuple[Event, Event]]:
    """The messages between two nodes in the order of their arrival: sent, and arrived."""
    sends = {e.message: e for e in events if e.kind == "message-sent" and e.sender != e.receiver}
    return [(sends[e.message], e) for e in events if e.kind in ARRIVALS and e.message in sends]


def _fitting(titles: dict[str, str], spacing: int) -> dict[str, str]:
    """The titles, or their initials if two neighbouring heads would overlap."""
    letters = max((len(a + b) / 2 for a, b in pairwise(titles.values())), default=0)
    if letters * LETTER_PX + HEAD_PADDING_PX <= spacing:
        return titles
    return {node: "".join(word[0] for word in title.split()) for node, title in titles.items()}


def _lane(title: str, x: int, crash_y: int | None) -> dict[str, Any]:
    width = len(title) * LETTER_PX + HEAD_PADDING_PX
    return {"title": title, "x": x, "left": x - width // 2, "width": width, "crash_y": crash_y}


def _line(start: Point, end: Point, spacing: int, *, dropped: bool) -> dict[str, Any]:
    """The label stands near the right end, where arrows from and to the first node are apart."""
    left, right = sorted((start, end))
    return {
        "start": start,
        "end": _towards(end, start, DROPPED_GAP_PX) if dropped else end,
        "angle": _angle(start, end),
        "label_at": _towards(right, left, spacing // 2),
        "label_angle": _angle(left, right),
        "dropped": dropped,
    }


def _towards(start: Point, end: Point, across_px: int) -> Point:
    share = across_px / abs(end.x - start.x)
    return Point(*(round(a + (b - a) * share) for a, b in zip(start, end, strict=True)))


def _angle(start: Point, end: Point) -> int:
    return round(degrees(atan2(end.y - start.y, end.x - start.x)))
