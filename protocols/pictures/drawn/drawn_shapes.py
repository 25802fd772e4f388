"""The shapes of a diagram that the user has drawn. Lengths are in px.

static/js/own-diagram/ draws the same figure on the page, where it adapts to the window.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from math import atan, atan2, cos, degrees, sin
from typing import Final

from protocols.exams.diagram.shapes import Figure, FigureEvent, FigureMessage
from protocols.pictures.themes import Theme
from protocols.views.graphics.shapes import Box, Line, Shape, Symbol, Text
from protocols.views.graphics.text_width import text_width, wrap

ROW: Final = 44
HEADS: Final = 40
RADIUS: Final = 13
LANE_MIN: Final = 200
LABEL_GAP: Final = 22
LABEL_SIZE: Final = 13
LABEL_LINE: Final = 15
LABEL_WIDTH: Final = 150
"""A longer label of an event is wrapped."""
TITLE_SIZE: Final = 15
CONCURRENT_HUE: Final = 2
IN_TRANSIT_HUE: Final = 1
UNRECEIVED_GAP: Final = 32
"""A message that is never received ends so far before its receiver."""
HEAD: Final = "M0 0L-10 4L-10 -4Z"
CROSS: Final = "M-5 -5L5 5M-5 5L5 -5"
Point = tuple[float, float]


@dataclass(frozen=True, slots=True)
class Grid:
    """The places of lifelines and rows, from the top left of the diagram."""

    lane: float
    width: float
    height: float

    def point(self, process: int, row: float) -> Point:
        """Where a row meets a lifeline."""
        return (process + 0.5) * self.lane, HEADS + row * ROW


def grid_of(figure: Figure, width_min: float) -> Grid:
    """The lanes are so wide that the clocks and labels of two neighbours fit between them."""
    clocks = (f"{one['lamport']}  {one['vector']}" for one in figure["events"])
    lines = (line for one in figure["events"] for line in _event_lines(one))
    widest = max((text_width(one, LABEL_SIZE, bold=True) for one in (*clocks, *lines)), default=0)
    labels = (
        text_width(one["text"], LABEL_SIZE) + 2 * UNRECEIVED_GAP + 16 for one in figure["messages"]
    )
    heads = (_head_width(one) + 8 for one in figure["processes"])
    count = len(figure["processes"])
    lane = max(LANE_MIN, 2 * (widest + LABEL_GAP) + 8, width_min / count, *labels, *heads)
    last_row = max((one["row"] for one in figure["events"]), default=2)
    return Grid(lane, lane * count, HEADS + (last_row + 1.3) * ROW)


def event_words(event: FigureEvent) -> str:
    """What stands beside an event besides its clocks: its label, and whether it is a crash."""
    kind = event["kind"] if event["kind"] in ("crash", "restart") else ""
    return ": ".join(filter(None, (kind, event["text"])))


def _event_lines(event: FigureEvent) -> list[str]:
    return wrap(event_words(event), LABEL_WIDTH, LABEL_SIZE)


def _head_width(title: str) -> float:
    return max(96, text_width(title, TITLE_SIZE, bold=True) + 20)


def draw_lifelines(figure: Figure, grid: Grid, theme: Theme) -> Iterator[Shape]:
    """The processes with their titles."""
    for process, title in enumerate(figure["processes"]):
        x, y = grid.point(process, 0)
        yield Line(x, y, x, grid.height, theme.lane, 2)
        yield Box(x, y - 16, _head_width(title), 32, theme.raised, theme.line, radius=8)
        yield Text(x, y - 16, title, theme.text, bold=True, size=TITLE_SIZE)


def draw_events(figure: Figure, grid: Grid, theme: Theme) -> Iterator[Shape]:
    """The cut, the messages and the events with their clocks."""
    yield from _downtimes(figure, grid, theme)
    yield from _cut(figure, grid, theme)
    for message in figure["messages"]:
        yield from _message(figure, message, grid, theme)
    for index, event in enumerate(figure["events"]):
        point = grid.point(event["process"], event["row"])
        yield from draw_event(event, point, theme)
        yield from _beside(event, point, theme, is_left=_has_clocks_left(figure, index))


def draw_event(event: FigureEvent, point: Point, theme: Theme) -> Iterator[Shape]:
    """A circle with the letter. A concurrent event is dashed, so that it also shows in print."""
    fill, stroke, ink, dashes = theme.panel, theme.muted, theme.text, ""
    if event["kind"] == "crash":
        stroke = ink = theme.bad
    if event["order"] == "selected":
        fill, stroke, ink = theme.accent, theme.accent, theme.panel
    elif event["order"] == "concurrent":
        fill, dashes = theme.washes[CONCURRENT_HUE], "4 2"
        stroke = ink = theme.hue(CONCURRENT_HUE)
    corner = 3 if event["kind"] in ("crash", "restart") else RADIUS
    yield Box(*point, 2 * RADIUS, 2 * RADIUS, fill, stroke, 0, corner, 1.8, dashes)
    yield Text(*point, event["letter"], ink, bold=True, size=14)


def _downtimes(figure: Figure, grid: Grid, theme: Theme) -> Iterator[Shape]:
    """A lifeline is dotted from a crash to the process's next event, which is its restart."""
    for crash in (one for one in figure["events"] if one["kind"] == "crash"):
        x, top = grid.point(crash["process"], crash["row"])
        own = (grid.point(one["process"], one["row"]) for one in figure["events"])
        bottom = min((y for other, y in own if other == x and y > top), default=grid.height)
        yield Line(x, top, x, bottom, theme.panel, 4)
        yield Line(x, top, x, bottom, theme.bad, 2, "2 5")


def _cut(figure: Figure, grid: Grid, theme: Theme) -> Iterator[Shape]:
    points = [grid.point(*one) for one in enumerate(figure["cut_rows"])]
    if not points:
        return
    for start, end in pairwise([(0, points[0][1]), *points, (grid.width, points[-1][1])]):
        upper, lower = sorted((start, end), key=lambda point: point[1])
        yield Line(*upper, *lower, theme.text, 1.8, "7 5")
    yield Text(4, points[0][1] - 9, "cut", theme.text, anchor="start")


def _message(figure: Figure, message: FigureMessage, grid: Grid, theme: Theme) -> Iterator[Shape]:
    send, receiver = figure["events"][message["send"]], message["receiver"]
    (x, y), end = grid.point(send["process"], send["row"]), grid.point(receiver, message["end_row"])
    colours = {"": theme.muted, "orphan": theme.warn, "in transit": theme.hue(IN_TRANSIT_HUE)}
    colour, width = colours[message["crossing"]], 2.8 if message["crossing"] else 1.6
    is_received = message["receipt"] is not None
    across, down = end[0] - x, end[1] - y
    control = (across / 2, down / 2 + 2 * message["bend"] * ROW)
    angle = atan2(down - control[1], across - control[0])

    def before_end(gap: float) -> Point:
        return across - gap * cos(angle), down - gap * sin(angle)

    shaft = before_end(RADIUS + 10 if is_received else UNRECEIVED_GAP)
    tip = before_end(RADIUS + 3) if is_received else shaft
    path = f"M0 0Q{control[0]:.1f} {control[1]:.1f} {shaft[0]:.1f} {shaft[1]:.1f}"
    yield Symbol(x, y, path, colour, width=width)
    if is_received:
        yield Symbol(x + tip[0], y + tip[1], HEAD, colour, colour, degrees(angle))
    else:
        yield Symbol(x + tip[0], y + tip[1], CROSS, colour, width=2)
    if message["text"]:
        # In the first lane that the message crosses, where no lifeline is in the way.
        share, sag = 0.5 / abs(receiver - send["process"]), 4 * message["bend"] * ROW
        slope = atan((down + sag * (1 - 2 * share)) / across)
        middle = (
            x + share * across + 10 * sin(slope),
            y + share * (down + sag * (1 - share)) - 10 * cos(slope),
        )
        yield Text(*middle, message["text"], theme.text, size=LABEL_SIZE, angle=degrees(slope))


def _has_clocks_left(figure: Figure, index: int) -> bool:
    """The clocks stand on the side that the event's arrow leaves free."""
    process = figure["events"][index]["process"]
    for message in figure["messages"]:
        if index == message["send"]:
            return message["receiver"] > process
        if index == message["receipt"]:
            return figure["events"][message["send"]]["process"] > process
    return process == 0


def _beside(event: FigureEvent, point: Point, theme: Theme, *, is_left: bool) -> Iterator[Shape]:
    """The clocks, and below them the label."""
    lines, has_clocks = _event_lines(event), bool(event["lamport"] or event["vector"])
    top = point[1] - max(len(lines) + has_clocks - 1, 0) * LABEL_LINE / 2
    yield from _clocks(event, (point[0], top), theme, is_left=is_left)
    x, anchor = (point[0] - LABEL_GAP, "end") if is_left else (point[0] + LABEL_GAP, "start")
    for row, line in enumerate(lines, has_clocks):
        yield Text(x, top + row * LABEL_LINE, line, theme.text, False, anchor, LABEL_SIZE)


def _clocks(event: FigureEvent, point: Point, theme: Theme, *, is_left: bool) -> Iterator[Shape]:
    lamport, vector = event["lamport"], event["vector"]
    indent = text_width(f"{lamport}  ", LABEL_SIZE, bold=True) if lamport else 0
    width = indent + text_width(vector, LABEL_SIZE)
    x, y = point[0] + (-LABEL_GAP - width if is_left else LABEL_GAP), point[1]
    if width:
        yield Box(x + width / 2, y, width + 4, LABEL_SIZE + 3, theme.panel)
    if lamport:
        yield Text(x, y, lamport, theme.text, True, "start", LABEL_SIZE)
    if vector:
        yield Text(x + indent, y, vector, theme.muted, False, "start", LABEL_SIZE)
