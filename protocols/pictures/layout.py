"""Gives each node an x and each event a y, in px.

Each tick lies below the one before, and the events of a node keep their order. A note has its own
part of a lifeline and a caption its own row, so these texts cannot overlap.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from typing import Final, NamedTuple

from protocols.kernel.graphics.shapes import LINE_HEIGHT_PX, TEXT_PX
from protocols.kernel.graphics.text_width import text_width, wrap
from protocols.kernel.simulation.event import Event
from protocols.pictures.cut_links import is_partial
from protocols.pictures.event_labels import SEPARATOR, Note
from protocols.pictures.timeline import Timeline

MARGIN_PX: Final = 20
AXIS_PX: Final = 56  # has room for the largest tick
LANES_MIN_PX: Final = 680
LANES_PREFERRED_MAX_PX: Final = 1500
GAP_MIN_PX: Final = 96
GAP_PREFERRED_PX: Final = (150, 250)
LABEL_PX: Final = 11.5
CELL_PADDING_PX: Final = 14  # around the text of a cell, with room for the mark of a violation
NOTE_PX: Final = 11
NOTE_LINE_PX: Final = 14
NOTE_PREFERRED_MAX_PX: Final = 150  # wider notes hide too much of the arrows
NOTE_LINES_MAX: Final = 3
EVENT_STEP_PX: Final = 7
QUIET_STEP_PX: Final = 2
# An arrow descends further if more labels and arrows begin in its tick.
DESCENT_PX: Final = (18, 150)
DESCENT_PER_LABEL_PX: Final = 6
DESCENT_PER_ARROW_PX: Final = 2


class Lanes(NamedTuple):
    """The x of each lifeline, their distance, and the width of the picture."""

    x: dict[str, float]
    gap: int
    width: int

    def walls(self, partition: Event) -> list[float]:
        """The x of the lines between the groups of a partition; none if it is partial."""
        groups = dict(partition.more)["groups"]
        if is_partial(groups, self.x):
            return []
        sides = sorted((self.x[node], side) for side, group in enumerate(groups) for node in group)
        return [x + self.gap / 2 for (x, side), (_, other) in pairwise(sides) if side != other]


class PlacedNote(NamedTuple):
    """The lines of a note, around its centre."""

    x: float
    y: float
    lines: list[str]
    note: Note


class PlacedCaption(NamedTuple):
    """The lines of the caption of the event `number`, around the height `y`."""

    y: float
    lines: list[str]
    number: int


@dataclass(slots=True)
class Layout:
    """The heights of each event (`y`), of its main note (`note_y`) and of each tick's start."""

    lanes: Lanes
    top: float
    bottom: float = 0
    y: dict[int, float] = field(default_factory=dict)
    note_y: dict[int, float] = field(default_factory=dict)
    ticks: dict[int, float] = field(default_factory=dict)
    notes: list[PlacedNote] = field(default_factory=list)
    captions: list[PlacedCaption] = field(default_factory=list)

    def span(self, start: int, end: int | None) -> tuple[float, float]:
        """The heights of two events; the edges of the diagram for events outside it."""
        return self.y.get(start, self.top), self.bottom if end is None else self.y[end]


def place_lanes(timeline: Timeline) -> Lanes:
    """Leaves room between the lifelines for nine in ten labels, unless there are many nodes."""
    nodes = timeline.run.scenario.protocol.places
    labels = [(one.label, one.look.weight == "request") for one in timeline.arrows if one.label]
    widths = sorted(text_width(label, LABEL_PX, bold) for label, bold in labels) or [0]
    wanted = max(round(widths[len(widths) * 9 // 10]) + 44, GAP_PREFERRED_PX[0])
    gap = min(wanted, GAP_PREFERRED_PX[1], LANES_PREFERRED_MAX_PX // len(nodes))
    gap = max(gap, GAP_MIN_PX, LANES_MIN_PX // len(nodes))
    xs = {node: AXIS_PX + gap * (index + 0.5) for index, node in enumerate(nodes)}
    return Lanes(xs, gap, AXIS_PX + gap * len(nodes) + MARGIN_PX)


def place_events(timeline: Timeline, lanes: Lanes, top: float) -> Layout:
    """Places the events from the height `top` downwards."""
    rows = _Rows(timeline, Layout(lanes, top))
    for node, notes in timeline.initial.items():
        rows.add_notes(node, notes)
    for number in timeline.captions:
        if number < timeline.shown.start:
            rows.add_caption(number)
    for tick, numbers in groupby(timeline.shown, lambda number: timeline.run.events[number].at):
        rows.add_tick(tick, list(numbers))
    in_flight = [rows.earliest_end(one.sent) for one in timeline.arrows if one.end is None]
    rows.layout.bottom = max([rows.lowest() + 12, *in_flight])
    return rows.layout


class _Rows:
    """Fills a layout from the top."""

    def __init__(self, timeline: Timeline, layout: Layout) -> None:
        self.layout = layout
        self._timeline = timeline
        self._events = timeline.run.events
        self._free = dict.fromkeys(layout.lanes.x, layout.top)  # the next height on each lifeline
        self._last: dict[str, str] = {}  # for each node: "arrival", "note" or the label it sent
        self._free_at_wall: dict[str, float] = {}
        self._next_tick = layout.top + 10
        self._sends = {one.sent: one for one in timeline.arrows}
        self._arrivals = {one.end: one for one in timeline.arrows if one.end != one.sent}
        self._descents: Counter[int] = Counter()
        labels = Counter((self._events[n].at, a.sender, a.label) for n, a in self._sends.items())
        for (tick, _, label), arrows in labels.items():
            if label:
                self._descents[tick] += DESCENT_PER_LABEL_PX + DESCENT_PER_ARROW_PX * arrows

    def lowest(self) -> float:
        return max(self._free.values())

    def earliest_end(self, sent: int) -> float:
        descent = min(DESCENT_PX[0] + self._descents[self._events[sent].at], DESCENT_PX[1])
        return self.layout.y.get(sent, self.layout.top) + descent

    def add_tick(self, tick: int, numbers: list[int]) -> None:
        ends = [self.earliest_end(self._arrivals[n].sent) for n in numbers if n in self._arrivals]
        top = self.layout.ticks[tick] = max(self.lowest() + 8, self._next_tick, *ends)
        self._next_tick = top + LINE_HEIGHT_PX
        self._free = dict.fromkeys(self._free, top)
        self._last = {}
        for number in numbers:
            if number in self._timeline.captions:
                self.add_caption(number)
            if (node := self._events[number].node) is not None:
                self._add_event(number, node)

    def add_caption(self, number: int) -> None:
        room = self.layout.lanes.width - AXIS_PX - 3 * MARGIN_PX
        lines = wrap(self._timeline.captions[number], room, TEXT_PX, bold=True, lines_max=3)
        half = len(lines) * LINE_HEIGHT_PX / 2 + 10
        y = self.layout.y[number] = self.lowest() + half - (0 if self._last else 6)
        self.layout.captions.append(PlacedCaption(y, lines, number))
        self._free = dict.fromkeys(self._free, y + half)
        self._last = {}

    def add_notes(self, node: str, notes: list[Note]) -> None:
        lanes = self.layout.lanes
        for note in notes:
            lines = _note_lines(note.text, lanes.gap - 18, is_bold(note.kind))
            height = len(lines) * NOTE_LINE_PX + (CELL_PADDING_PX if note.cell else 3)
            top = self._free[node] + (-2 if self._last.get(node) == "note" else 5)
            self.layout.notes.append(PlacedNote(lanes.x[node], top + height / 2, lines, note))
            self._free[node], self._last[node] = top + height + 4, "note"

    def _add_event(self, number: int, node: str) -> None:
        last = self._last.get(node, "")
        if arrow := self._arrivals.get(number):
            step = (EVENT_STEP_PX if arrow.label else QUIET_STEP_PX) if last else 0
            self._free[node] = max(self._free[node] + step, self.earliest_end(arrow.sent))
            self._last[node] = "arrival"
            if arrow.fate == "partition":  # or the arrows of a broadcast would coincide at the wall
                self._free[node] = max(self._free[node], self._free_at_wall.get(arrow.sender, 0))
                self._free_at_wall[arrow.sender] = self._free[node] + EVENT_STEP_PX + 2
        elif arrow := self._sends.get(number):
            # The arrows of a broadcast begin at one point and share a label.
            sending = self._last[node] = f"send {arrow.label}"
            if last != sending and (last.startswith("send") or arrow.fate == "withheld"):
                self._free[node] += LINE_HEIGHT_PX
            elif last == "arrival":
                self._free[node] += 4
        self.layout.y[number] = self._free[node]
        if arrow and arrow.end == number and arrow.fate in ("you", "loss"):
            self._free[node] += LINE_HEIGHT_PX  # keeps the next arrow off the cross
        if notes := self._timeline.notes.get(number):
            self.add_notes(node, notes)
            placed = self.layout.notes[-len(notes) :]
            self.layout.note_y[number] = max(placed, key=lambda one: is_bold(one.note.kind)).y


def _note_lines(text: str, width: float, bold: bool) -> list[str]:
    """A note that is too wide breaks between its parts first."""
    if text_width(text, NOTE_PX, bold) <= min(width, NOTE_PREFERRED_MAX_PX):
        return [text]
    parts = text.split(SEPARATOR, maxsplit=1)
    return [line for part in parts for line in wrap(part, width, NOTE_PX, bold, NOTE_LINES_MAX)]


def is_bold(kind: str) -> bool:
    """Whether notes of this kind are set in bold."""
    return kind not in ("action", "field", "muted")
