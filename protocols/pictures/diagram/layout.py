"""Gives each node an x and each event a y, in px.

Each tick lies below the one before, and the events of a node keep their order. A note moves down
until its place is free, a caption has its own row, and the titles of bands have their own column,
so these texts cannot overlap.
"""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import dataclass, field
from itertools import accumulate, groupby
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.common.twins import identity, is_second_copy, second_copy
from protocols.kernel.simulation.event import Event
from protocols.pictures.content.cut_links import listed_links
from protocols.pictures.content.event_labels import SEPARATOR, Note
from protocols.pictures.content.phase_bands import Band
from protocols.pictures.content.story import StoryLine
from protocols.pictures.content.timeline import Timeline
from protocols.pictures.content.twins import side_words, twins_among
from protocols.pictures.content.walls import lifelines_before, wall_gaps
from protocols.story.facts.folds import Fold
from protocols.views.graphics.shapes import LINE_HEIGHT_PX, TEXT_PX, Box
from protocols.views.graphics.text_width import text_width, wrap

MARGIN_PX: Final = 20
AXIS_PX: Final = 82  # has room for the number of a moment and the largest tick
NUMBER_PX: Final = 18  # the diameter of a moment's number
FOLD_PX: Final = 22
WORDLESS_FOLD_PX: Final = 5
CUT_LINK_PX: Final = 12  # the height of each link below the caption of a partial partition
LANES_MIN_PX: Final = 680
LANES_PREFERRED_MAX_PX: Final = 1500
GAP_MIN_PX: Final = 96
COPIES_GAP_MAX_PX: Final = 112  # between the two lifelines of a twin
WITHHELD_DESCENT_PX: Final = 16  # for each message that a twin withholds in one step
GAP_PREFERRED_PX: Final = (150, 250)
LABEL_PX: Final = 11.5
CELL_HEIGHT_PX: Final = 19
BROKEN_PADDING_PX: Final = 6  # around a cell, for the mark of a violation or a ring
DOT_PX: Final = 10
BUG_NUMBER_PX: Final = 15  # the diameter of the number in the note of a bug
BAND_TITLE_MAX_PX: Final = 124
BAND_INDENT_PX: Final = 7  # of its title
FIRST_LIFELINE_PX: Final = 30  # at least, from the titles of the bands
NOTE_PX: Final = 11
NOTE_LINE_PX: Final = 14
NOTE_PREFERRED_MAX_PX: Final = 150  # wider notes hide too much of the arrows
NOTE_ROOM_MIN_PX: Final = 104  # even if the lifelines are closer
SIDE_ROOM_MIN_PX: Final = 64
NOTE_LINES_MAX: Final = 3
EVENT_STEP_PX: Final = 7
QUIET_STEP_PX: Final = 2
# An arrow descends further if more labels and arrows begin in its tick.
DESCENT_PX: Final = (18, 150)
DESCENT_PER_LABEL_PX: Final = 6
DESCENT_PER_ARROW_PX: Final = 2
DESCENT_PER_LIE_PX: Final = 22  # for the second line of its label


class Lanes(NamedTuple):
    """The x of each lifeline, their distance, and the width of the picture.

    The titles of bands stand between the axis and `left`.
    """

    x: dict[str, float]
    gap: int
    width: int
    left: float

    def walls(self, partition: Event) -> list[float]:
        """The x of the lines between the groups of a partition; none if it is partial."""
        return [self.wall(gap) for gap in wall_gaps(partition, self.x)]

    def wall(self, gap: int) -> float:
        """The x of a wall in that gap."""
        return [*self.x.values()][lifelines_before(gap, self.x)] - self.gap / 2

    def room(self, node: str) -> int:
        """The distance to the nearest lifeline. The copies of a twin stand closer together."""
        is_twin = second_copy(identity(node)) in self.x
        return min(self.gap, COPIES_GAP_MAX_PX) if is_twin else self.gap


class PlacedNote(NamedTuple):
    """The `box` for the lines of a note, and that of its cell. Neither has colours."""

    box: Box
    lines: list[str]
    note: Note
    cell: Box | None = None


class PlacedBand(NamedTuple):
    """A band with the lines of its name and of its detail."""

    band: Band
    top: float
    bottom: float
    name: list[str]
    detail: list[str]


class PlacedTitle(NamedTuple):
    """The label of an exchange, in the column of the bands' titles."""

    hue: int | None
    top: float
    name: list[str]
    detail: list[str]


class PlacedCaption(NamedTuple):
    """The lines of the caption of the event `number`, around the height `y`."""

    y: float
    lines: list[str]
    number: int


@dataclass(slots=True)
class Layout:
    """The heights of each event (`y`), of its main note (`note_y`) and of each tick's start.

    `withheld` has the start and the end of a twin's message, by its event, receiver and label.
    """

    lanes: Lanes
    top: float
    bottom: float = 0
    y: dict[int, float] = field(default_factory=dict)
    note_y: dict[int, float] = field(default_factory=dict)
    ticks: dict[int, float] = field(default_factory=dict)
    notes: list[PlacedNote] = field(default_factory=list)
    captions: list[PlacedCaption] = field(default_factory=list)
    bands: list[PlacedBand] = field(default_factory=list)
    exchanges: list[PlacedTitle] = field(default_factory=list)
    withheld: dict[tuple[int, str, str], tuple[float, float]] = field(default_factory=dict)
    folds: list[tuple[Fold, float]] = field(default_factory=list)
    moments: list[tuple[StoryLine, float]] = field(default_factory=list)

    def span(self, start: int, end: int | None) -> tuple[float, float]:
        """The heights of two events; the edges of the diagram for events outside it."""
        return self.y.get(start, self.top), self.bottom if end is None else self.y[end]


def place_lanes(timeline: Timeline) -> Lanes:
    """Leaves room between the lifelines for nine in ten labels, unless there are many nodes."""
    nodes = timeline.lifelines
    labels = [(one.label, one.look.weight == "request") for one in timeline.arrows if one.label]
    widths = sorted(text_width(label, LABEL_PX, bold) for label, bold in labels) or [0]
    wanted = max(round(widths[len(widths) * 9 // 10]) + 44, GAP_PREFERRED_PX[0])
    gap = min(wanted, GAP_PREFERRED_PX[1], LANES_PREFERRED_MAX_PX // len(nodes))
    gap = max(gap, GAP_MIN_PX, LANES_MIN_PX // len(nodes))
    return lanes_with_gap(timeline, gap, band_titles_width(timeline, BAND_TITLE_MAX_PX))


def band_titles_width(timeline: Timeline, most: float) -> float:
    """The width of the column for the titles of the bands. It exceeds `most` only for a word."""
    texts = {(one.name, TEXT_PX, True) for one in timeline.bands}
    texts |= {(one.detail, NOTE_PX, False) for one in timeline.bands}
    for one in (one for labels in timeline.margin.values() for one in labels):
        texts |= {(one.text, TEXT_PX, True), (one.detail, NOTE_PX, False)}
    lines = [min(text_width(*one), most) for one in texts]
    words = [text_width(word, size, bold) for text, size, bold in texts for word in text.split()]
    return min(max([*lines, *words]), BAND_TITLE_MAX_PX) + BAND_INDENT_PX + 1 if texts else 0


def lanes_with_gap(timeline: Timeline, gap: int, titles_width: float) -> Lanes:
    """The lifelines at that distance, after the axis and the titles of the bands."""
    nodes, left = timeline.lifelines, AXIS_PX + titles_width
    first = max(AXIS_PX + gap / 2, left + FIRST_LIFELINE_PX if titles_width else 0)
    if next(iter(nodes)) in twins_among(nodes):  # its notes must not move towards the second copy
        first = left + gap / 2
    steps = [min(gap, COPIES_GAP_MAX_PX) if is_second_copy(node) else gap for node in nodes]
    xs = dict(zip(nodes, accumulate(steps[1:], initial=first), strict=True))
    return Lanes(xs, gap, ceil(max(xs.values()) + gap / 2) + MARGIN_PX, left)


def place_events(
    timeline: Timeline, lanes: Lanes, top: float, stretch: float = 0, *, is_compact: bool = False
) -> Layout:
    """Places the events from the height `top` downwards, with `stretch` more between two ticks.

    A compact layout has flat arrows, which arrive close together.
    """
    rows = _Rows(timeline, Layout(lanes, top), stretch, is_compact=is_compact)
    rows.add_sides([number for number in timeline.sides if number not in timeline.shown])
    for node, notes in timeline.initial.items():
        rows.add_notes(node, notes)
    for number in timeline.captions:
        if number < timeline.shown.start:
            rows.add_caption(number)
    for tick, numbers in groupby(timeline.shown, lambda number: timeline.run.events[number].at):
        of_tick = list(numbers)
        if fold := timeline.story.fold_at(of_tick[0]):
            rows.add_fold(fold, of_tick)
        else:
            rows.add_tick(tick, of_tick)
    rows.add_awaited()
    in_flight = [rows.earliest_end(one.sent) for one in timeline.arrows if one.end is None]
    rows.layout.bottom = max([rows.lowest() + 12, rows.margin_bottom, *in_flight])
    rows.add_moments()
    rows.finish_bands()
    return rows.layout


class _Rows:
    """Fills a layout from the top."""

    def __init__(
        self, timeline: Timeline, layout: Layout, stretch: float, *, is_compact: bool
    ) -> None:
        self.layout = layout
        self.margin_bottom = layout.top  # of the last title beside the lifelines
        self._stretch = stretch
        self._descent_max = DESCENT_PX[0] if is_compact else DESCENT_PX[1]
        self._arrival_step = QUIET_STEP_PX if is_compact else EVENT_STEP_PX
        self._bands = deque(timeline.bands)  # those that have not begun yet
        self._taken: list[Box] = []  # by the notes of the current tick
        self._without_row: deque[tuple[Note, str]] = deque()  # with their events' nodes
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
        first_lies = {arrow.lie_key: arrow for arrow in reversed(timeline.arrows) if arrow.instead}
        for lie in first_lies.values():
            self._descents[lie.sent_at] += DESCENT_PER_LIE_PX

    def lowest(self) -> float:
        return max(self._free.values())

    def earliest_end(self, sent: int) -> float:
        descent = min(DESCENT_PX[0] + self._descents[self._events[sent].at], self._descent_max)
        return self.layout.y.get(sent, self.layout.top) + descent

    def add_tick(self, tick: int, numbers: list[int]) -> None:
        ends = [self.earliest_end(self._arrivals[n].sent) for n in numbers if n in self._arrivals]
        if self._bands and self._bands[0].start < tick:
            self._begin_band(self.lowest() + 2 if self.layout.folds else self.layout.top + 2)
        ending = [one for one in self.layout.bands[-1:] if one.band.end == tick]
        ends += [one.bottom - 2 for one in ending]
        top = max(self.lowest() + 8, self._next_tick, *ends)
        top = self.layout.ticks[tick] = top + (self._stretch if self.layout.ticks else 0)
        self._next_tick = top + LINE_HEIGHT_PX
        self._free = dict.fromkeys(self._free, top)
        self._last, self._taken = {}, []
        turns = [number for number in numbers if number in self._timeline.sides]
        for number in numbers:
            if number in self._timeline.captions:
                self._add_own_rows()
                self.add_caption(number)
            if number in turns[:1]:
                self.add_sides(turns)
            node = self._events[number].node
            if self._timeline.story.omits(number):  # a bar or a wall may begin or end here
                self.layout.y.setdefault(number, self._free[node] if node else self.lowest())
            elif node is not None and number not in turns:
                self._add_event(number, node)
        self._divide_bands(tick, numbers, is_end=bool(ending))
        self._add_exchanges(tick)
        self._add_own_rows()

    def _add_exchanges(self, tick: int) -> None:
        for text, detail, arrows in self._timeline.margin.get(tick, ()):
            top = max(min(self.layout.y[one.sent] for one in arrows), self.margin_bottom)
            hue, *others = {one.look.hue for one in arrows}
            lines = self._add_title(text, detail, top)
            self.layout.exchanges.append(PlacedTitle(None if others else hue, top, *lines))
            self._next_tick = self.margin_bottom

    def _add_title(self, name: str, detail: str, top: float) -> tuple[list[str], list[str]]:
        room = max(self.layout.lanes.left - AXIS_PX - BAND_INDENT_PX, TEXT_PX)
        lines = wrap(name, room, TEXT_PX, True, 5), wrap(detail, room, NOTE_PX, lines_max=3)
        self.margin_bottom = top + sum(map(len, lines)) * NOTE_LINE_PX + 10
        return lines

    def add_fold(self, fold: Fold, numbers: list[int]) -> None:
        """Arrows end at the top of its band, and begin at its bottom."""
        layout, height = self.layout, fold_height(fold)
        if not layout.folds or layout.folds[-1][0] != fold:
            inside = (one for one in self._arrivals.values() if one.end and one.sent < fold.start)
            ends = [self.earliest_end(one.sent) for one in inside if (one.end or 0) >= fold.start]
            titles = [one.bottom + 4 for one in layout.bands[-1:]]
            top = max(self.lowest() + 12, self._next_tick - 4, *ends, *titles)
            top += self._stretch / 2 if layout.ticks else 0
            layout.folds.append((fold, top + height / 2))
            self._free = dict.fromkeys(self._free, top + height)
            self._next_tick, self._last = top + height + 14, {}
        for number in numbers:
            side = 1 if number in self._sends else -1
            layout.y[number] = layout.folds[-1][1] + side * height / 2

    def add_awaited(self) -> None:
        """Adds a last row that says whom the waiting nodes have counted."""
        if awaited := self._timeline.story.explanations.awaited:
            self._free, self._last = dict.fromkeys(self._free, self.lowest() + 6), {}
            for node, note in awaited.items():
                self.add_notes(node, [note])

    def add_moments(self) -> None:
        """A number stands at its event, or below the number before it; once for each tick."""
        layout, y = self.layout, self.layout.top - NUMBER_PX / 2
        placed: set[tuple[int, int]] = set()
        for moment in self._timeline.story.numbered:
            key = moment.number, self._events[moment.seq].at
            if moment.seq in self._timeline.shown and key not in placed:
                placed.add(key)
                at = layout.note_y.get(moment.seq) or layout.y.get(moment.seq)
                y = max(at or layout.ticks.get(self._events[moment.seq].at, y), y + NUMBER_PX + 2)
                layout.moments.append((moment, y))
                layout.bottom = max(layout.bottom, y + NUMBER_PX / 2)

    def _divide_bands(self, tick: int, numbers: list[int], *, is_end: bool) -> None:
        """A band ends below the arrivals of its last tick, and begins at its first message."""
        layout, top = self.layout, self.layout.ticks[tick]
        sends = [layout.y[n] for n in numbers if n in self._sends and self._sends[n].look.phase]
        begins = self._bands and self._bands[0].start == tick
        start = min(sends, default=top) + 1
        if is_end:
            end = max((layout.y[n] for n in numbers if n in self._arrivals), default=top) + 6
            bottom = min(end, start - 3) if begins else end
            layout.bands[-1] = layout.bands[-1]._replace(bottom=bottom)
        if begins:
            self._begin_band(start)

    def _begin_band(self, top: float) -> None:
        """Until it ends, the band is as high as its title."""
        band = self._bands.popleft()
        lines = self._add_title(band.name, band.detail, top)
        self.layout.bands.append(PlacedBand(band, top, self.margin_bottom, *lines))

    def finish_bands(self) -> None:
        """The last band goes on to the bottom if its messages are still in flight."""
        layout = self.layout
        if layout.bands and layout.bands[-1].band.end not in layout.ticks:
            layout.bottom = max(layout.bottom, layout.bands[-1].bottom)
            layout.bands[-1] = layout.bands[-1]._replace(bottom=layout.bottom)

    def add_caption(self, number: int) -> None:
        room = self.layout.lanes.width - self.layout.lanes.left - 3 * MARGIN_PX
        lines = wrap(self._timeline.captions[number], room, TEXT_PX, bold=True, lines_max=3)
        half = len(lines) * LINE_HEIGHT_PX / 2 + 10
        y = self.layout.y[number] = self.lowest() + half - (0 if self._last else 6)
        self.layout.captions.append(PlacedCaption(y, lines, number))
        groups = dict(self._events[number].more).get("groups")
        links = len(listed_links(groups, self.layout.lanes.x)) if groups else 0
        self._free = dict.fromkeys(self._free, y + half + links * CUT_LINK_PX)
        self._last = {}

    def add_sides(self, numbers: list[int]) -> None:
        """A row that says whom the copies of twins talk to after these events."""
        timeline, top, room = self._timeline, self.lowest(), _side_room(self.layout.lanes)
        for number in numbers:
            for copy, partners in timeline.sides[number].items():
                full, short = side_words(timeline.run, partners)
                fits = len(_side_lines(full, room)) <= NOTE_LINES_MAX
                self._free[copy], self._last[copy] = top, ""
                self.add_notes(copy, [Note(full if fits else short, "side")])
        self.layout.y |= {number: top for number in numbers if number in timeline.shown}
        self._free, self._last = dict.fromkeys(self._free, self.lowest()), {}

    def add_notes(self, node: str, notes: list[Note], towards: float = 0) -> list[PlacedNote]:
        """`towards` leads from the node to the sender of the message that has just arrived."""
        start = len(self.layout.notes)
        for note in notes:
            if not (note.words or note.cell):
                continue
            placed = _placed_at_zero(note, node, self.layout.lanes, towards)
            boxes = [one for one in (placed.box, placed.cell) if one and one.width]
            half = max(one.height for one in boxes) / 2
            above = {"note": -2, "arrival": 5}.get(self._last.get(node, ""), 3)
            y = self._free[node] + above + half
            if placed.cell and (placed.box.x - placed.cell.x) * towards > 0:
                y -= 2  # the words stay below the head of the arrow
            elif note.cell and self._last.get(node) == "arrival":
                y -= 5 + min(half, DOT_PX / 2)  # the arrow points at the mark that it causes
            while any(_touch(one._replace(y=y), other) for one in boxes for other in self._taken):
                y += 2
            cell = placed.cell and placed.cell._replace(y=y)
            self.layout.notes.append(placed._replace(box=placed.box._replace(y=y), cell=cell))
            self._taken += [one._replace(y=y) for one in boxes]
            self._free[node], self._last[node] = y + half + 4, "note"
        return self.layout.notes[start:]

    def _add_event(self, number: int, node: str) -> None:
        last = self._last.get(node, "")
        if arrow := self._arrivals.get(number):
            step = (self._arrival_step if arrow.label else QUIET_STEP_PX) if last else 0
            self._free[node] = max(self._free[node] + step, self.earliest_end(arrow.sent))
            self._last[node] = "arrival"
            if arrow.fate == "partition":  # or the arrows of a broadcast would coincide at the wall
                self._free[node] = max(self._free[node], self._free_at_wall.get(arrow.sender, 0))
                self._free_at_wall[arrow.sender] = self._free[node] + EVENT_STEP_PX + 2
        elif arrow := self._sends.get(number):
            # The arrows of a broadcast begin at one point and share a label.
            is_apart = arrow.lie or arrow.copy or arrow.fate == "withheld" or not arrow.label
            sending = self._last[node] = f"send {arrow.label if is_apart else arrow.look.label}"
            if last != sending and (last.startswith("send") or arrow.fate == "withheld"):
                self._free[node] += LINE_HEIGHT_PX
            elif last == "arrival":
                self._free[node] += 4
        self.layout.y[number] = self._free[node]
        if arrow and arrow.end == number and arrow.fate in ("you", "loss"):
            self._free[node] += LINE_HEIGHT_PX  # keeps the next arrow off the cross
        xs = self.layout.lanes.x
        towards = xs[arrow.sender] - xs[node] if arrow else 0
        notes = self._timeline.notes.get(number, [])
        if placed := self.add_notes(node, [one for one in notes if not one.has_own_row], towards):
            self.layout.note_y[number] = max(placed, key=lambda one: is_bold(one.note.kind)).box.y
        if self._events[number].withheld:
            self._add_withheld(number, node)
        self._without_row += [(one, node) for one in notes if one.has_own_row]

    def _add_own_rows(self) -> None:
        """They wait for the end of their tick, or a row would part a request from its reply."""
        while self._without_row:
            self._add_own_row(*self._without_row.popleft())

    def _add_own_row(self, note: Note, node: str) -> None:
        """A row of its own, with the words between the lifeline of its event and the one before."""
        lanes = self.layout.lanes
        room = lanes.width - lanes.left - 3 * MARGIN_PX
        lines = wrap(note.text, room, NOTE_PX, True, NOTE_LINES_MAX)
        width = max((text_width(line, NOTE_PX, True) for line in lines), default=0) + 16
        height = len(lines) * NOTE_LINE_PX + 5
        x, y = lanes.x[node] - lanes.gap / 2, self.lowest() + height / 2 + 6
        box = Box(_within(x, width, lanes), y, width, height, "", radius=9)
        self.layout.notes.append(PlacedNote(box, lines, note))
        self._free, self._last = dict.fromkeys(self._free, y + height / 2 + 6), {}

    def _add_withheld(self, number: int, node: str) -> None:
        """The farthest receiver comes first, so that the lines do not coincide."""
        xs, top = self.layout.lanes.x, self._free[node] + 4
        arrows = [one for one in self._timeline.withheld if one.sent == number]
        for one in sorted(arrows, key=lambda one: -abs(xs[one.receiver] - xs[node])):
            self._free[node] += WITHHELD_DESCENT_PX if one.label else EVENT_STEP_PX
            self.layout.withheld[number, one.receiver, one.label] = top, self._free[node] + 8


def _placed_at_zero(note: Note, node: str, lanes: Lanes, towards: float) -> PlacedNote:
    """A note stands on the lifeline. The label of a cell stands beside it, if possible left.

    That of a second copy stands right, because between the copies it could belong to either.
    So does one whose message comes from the left, unless a second copy stands there.
    """
    x, bold, cell = lanes.x[node], is_bold(note.kind), None
    room: float = (
        _side_room(lanes) if note.kind == "side" else max(lanes.room(node) - 18, NOTE_ROOM_MIN_PX)
    )
    if note.cell:
        words = min(text_width(note.cell.text, NOTE_PX, True), room)
        size = (words + 14, CELL_HEIGHT_PX) if note.cell.text else (DOT_PX, DOT_PX)
        padding = cell_padding(note)
        cell = Box(x, 0, size[0] + padding, size[1] + padding, "")
        cell = cell._replace(x=_within(x, cell.width, lanes))
        room = max(room - cell.width / 2, NOTE_ROOM_MIN_PX)
    lines = (
        _side_lines(note.text, room) if note.kind == "side" else _note_lines(note.words, room, bold)
    )
    width = max((text_width(line, NOTE_PX, bold) + 12 for line in lines), default=0)
    if note.fault:
        width += BUG_NUMBER_PX
    if cell and lines:
        width -= 6
        reach = (cell.width + width) / 2 + 2
        prefers_right = is_second_copy(node) or (towards < 0 and second_copy(node) not in lanes.x)
        is_right = prefers_right and cell.x + reach + width / 2 <= lanes.width - 2
        is_left = not is_right and cell.x - reach - width / 2 >= lanes.left
        x = cell.x - reach if is_left else cell.x + reach
    box = Box(_within(x, width, lanes), 0, width, len(lines) * NOTE_LINE_PX + 3, "")
    return PlacedNote(box, lines, note, cell)


def fold_height(fold: Fold) -> int:
    """Gives the height of its band, which is thin if it has no words."""
    return FOLD_PX if fold.words else WORDLESS_FOLD_PX


def cell_padding(note: Note) -> int:
    """Gives what the frame of a violation, or a ring, adds to the width and height of a cell."""
    return 2 * BROKEN_PADDING_PX if note.has_ring or (note.cell and note.cell.broken) else 0


def _side_room(lanes: Lanes) -> float:
    """Less than for other notes, so that those of two copies fit side by side."""
    return max(min(lanes.gap, COPIES_GAP_MAX_PX) - 14, SIDE_ROOM_MIN_PX)


def _side_lines(text: str, width: float) -> list[str]:
    """Lines of about equal length, so that the number of a node does not stand alone."""
    lines = wrap(text, width, NOTE_PX)
    while True:
        widest = max(text_width(line, NOTE_PX) for line in lines)
        narrower = wrap(text, widest - 1, NOTE_PX)
        if len(narrower) > len(lines) or " ".join(narrower) != text:
            return lines
        lines = narrower


def _within(x: float, width: float, lanes: Lanes) -> float:
    return min(max(x, lanes.left + width / 2), lanes.width - width / 2 - 2)


def _touch(one: Box, other: Box) -> bool:
    across = abs(one.x - other.x) < (one.width + other.width) / 2 + 1
    return across and abs(one.y - other.y) < (one.height + other.height) / 2 + 1


def _note_lines(text: str, width: float, bold: bool) -> list[str]:
    """A note that is too wide breaks between its parts first."""
    if text_width(text, NOTE_PX, bold) <= min(width, NOTE_PREFERRED_MAX_PX):
        return [text] if text else []
    parts = text.split(SEPARATOR, maxsplit=1)
    return [line for part in parts for line in wrap(part, width, NOTE_PX, bold, NOTE_LINES_MAX)]


def is_bold(kind: str) -> bool:
    """Whether notes of this kind are set in bold."""
    return kind not in ("action", "field", "muted", "side", "quorum", "remark")
