"""Draws all of a diagram except its messages: axis, lifelines, bars, notes and captions."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, Final

from protocols.kernel.common.event_kinds import PARTITIONS
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.pictures.content.cut_links import listed_links
from protocols.pictures.content.event_labels import former_liars
from protocols.pictures.content.timeline import Period, Timeline
from protocols.pictures.content.twins import TWIN_STATUS, twins_among
from protocols.pictures.diagram.arrow_styles import CIRCLE, CROSS, TRIANGLE
from protocols.pictures.diagram.layout import (
    AXIS_PX,
    BAND_INDENT_PX,
    BUG_NUMBER_PX,
    CUT_LINK_PX,
    MARGIN_PX,
    NOTE_LINE_PX,
    NOTE_PX,
    Lanes,
    Layout,
    cell_padding,
    is_bold,
)
from protocols.pictures.diagram.story_shapes import draw_number
from protocols.pictures.themes import Theme
from protocols.pictures.view_picture import painted
from protocols.views.graphics.shapes import LINE_HEIGHT_PX, TEXT_PX, Box, Line, Shape, Symbol, Text
from protocols.views.graphics.text_width import text_width, wrap
from protocols.views.layout.parts import Group, cell_shapes, centred, stacked

TITLE_PX: Final = 13
TITLE_LINE_PX: Final = 17
LINK_BELOW_CAPTION_PX: Final = 20
WALL_PX: Final = 2.4
RING_PX: Final = 2.2
FACT_OVERHANG_PX: Final = 16  # beyond the outer lifelines
ONE_WAY_STEP_PX: Final = 44
BAR_ORDER: Final = ("cut", "held", "traitor", "twin", "waiting", "holding", "paused", "down")


def draw_titles(timeline: Timeline, lanes: Lanes, y: float, theme: Theme) -> Iterator[Shape]:
    """The names of the axis and of the nodes."""
    yield Text(AXIS_PX - 14, y, "tick", theme.muted, anchor="end", size=NOTE_PX)
    titles = list(_node_titles(timeline, lanes, y, theme))
    yield from (*titles, *draw_twin_heads(titles, lanes, theme))


def draw_twin_heads(titles: list[Text], lanes: Lanes, theme: Theme) -> Iterator[Shape]:
    """One frame around the `titles` of both copies of each twin, with a line below them."""
    for node in twins_among(lanes.x):
        x, width = lanes.x[node] + lanes.room(node) / 2, 2 * lanes.room(node) - 2
        ys = [one.y for one in titles if abs(one.x - x) < lanes.room(node)]
        lines = wrap(TWIN_STATUS, width - 8, NOTE_PX, bold=True)
        like = Text(x, max(ys) + NOTE_LINE_PX + 1, "", theme.traitor, True, size=NOTE_PX)
        top, bottom = min(ys) - 12, like.y + len(lines) * NOTE_LINE_PX - 3
        yield Box(x, (top + bottom) / 2, width, bottom - top, "none", theme.traitor, dashes="4 3")
        yield from stacked(lines, like, NOTE_LINE_PX)


def _node_titles(timeline: Timeline, lanes: Lanes, y: float, theme: Theme) -> Iterator[Text]:
    for node, place in timeline.lifelines.items():
        lines = wrap(place.seat.title, lanes.room(node) - 8, TITLE_PX, bold=True, lines_max=2)
        like = Text(lanes.x[node], y, "", theme.text, True, size=TITLE_PX)
        yield from stacked(lines, like, TITLE_LINE_PX)


def draw_axis(layout: Layout, theme: Theme) -> Iterator[Shape]:
    """The number of each tick that has an event, and a line along the height that it takes."""
    ends = sorted([*layout.ticks.values(), *(y - 6 for _, y in layout.folds), layout.bottom])
    for tick, y in layout.ticks.items():
        end = ends[min(bisect_right(ends, y), len(ends) - 1)]
        right = max(AXIS_PX - 14, text_width(str(tick), NOTE_PX) + 2)
        yield Text(right, y, str(tick), theme.muted, anchor="end", size=NOTE_PX)
        yield Line(right + 4, y, AXIS_PX - 4, y, theme.lane, 1)
        yield Line(AXIS_PX - 4, y, AXIS_PX - 4, end - 5, theme.lane, 1)


def draw_bar(
    kind: str, x: float, top: float, bottom: float, theme: Theme, hue: int | None = None
) -> list[Line]:
    """The bar for a `Period.kind`. Bars differ in shape too, so that they work without colour."""
    strokes: dict[str, list[tuple[str, float, str]]] = {
        "waiting": [(theme.hue(hue), 8, ""), (theme.panel, 5.6, "")],
        "holding": [(theme.hue(hue), 7, "")],
        "traitor": [(theme.traitor, 2.5, "")],
        "twin": [(theme.panel, 2.5, ""), (theme.traitor, 2.5, "4 4")],
        "paused": [(theme.muted, 12, "4 6")],
        "down": [(theme.panel, 9, ""), (theme.lane, 10, "1.5 3")],
        "cut": [(theme.text, WALL_PX, "9 5")],
        "held": [(theme.text, WALL_PX, "3 2")],
    }
    return [Line(x, top, x, bottom, *stroke) for stroke in strokes[kind]]


def draw_periods(timeline: Timeline, layout: Layout, theme: Theme) -> Iterator[Shape]:
    """The bars on the lifelines, the walls of partitions, and the links that are cut."""
    for period in sorted(timeline.periods, key=lambda one: BAR_ORDER.index(one.kind)):
        if period.node is None:
            yield from _draw_partition(period, timeline, layout, theme)
            continue
        top, bottom = layout.span(period.start, period.end)
        top = layout.note_y.get(period.start, top)
        if period.end is not None:
            bottom = layout.note_y.get(period.end, bottom)
        hue = period.status["hue"] if period.status else None
        if top <= bottom:
            yield from draw_bar(period.kind, layout.lanes.x[period.node], top, bottom, theme, hue)
        if period.kind == "twin" and is_second_copy(period.node) and period.start in layout.y:
            x, x2 = (layout.lanes.x[one] for one in (identity(period.node), period.node))
            yield Line(x, top, x2, top, theme.traitor, 2.5, "4 4")


def _draw_partition(
    period: Period, timeline: Timeline, layout: Layout, theme: Theme
) -> Iterator[Shape]:
    """A one-way wall has arrowheads on the side whose messages it stops."""
    event, lanes = timeline.run.events[period.start], layout.lanes
    more, (top, bottom) = dict(event.more), layout.span(period.start, period.end)
    for x in lanes.walls(event):
        yield from draw_bar(period.kind, x, top, bottom, theme)
        before = max((node for node in lanes.x if lanes.x[node] < x), key=lanes.x.__getitem__)
        side, angle = (-1, 0) if identity(before) in more["groups"][0] else (1, 180)
        heads = range(int(top) + 24, int(bottom) - 4, ONE_WAY_STEP_PX) if more["oneway"] else ()
        for head_y in heads:
            yield Symbol(x + side * WALL_PX, head_y, TRIANGLE, theme.text, theme.text, angle)
    for row, ends in enumerate(listed_links(more["groups"], lanes.x)):
        x, x2 = (lanes.x[node] for node in ends)
        y = top + LINK_BELOW_CAPTION_PX + row * CUT_LINK_PX
        yield Line(x, y, x2, y, theme.text, 2, "8 5")
        if more["oneway"]:
            yield Symbol(x2, y, TRIANGLE, theme.text, theme.text, 0 if x < x2 else 180)
        yield Symbol(x2 + (lanes.gap if x2 < x else -lanes.gap) / 2, y, CROSS, theme.text, width=2)


def _note_colours(kind: str, hue: int | None, theme: Theme) -> tuple[str, str, str]:
    """The colours of the text, the background and the border."""
    ink = theme.text if hue is None else theme.hues[hue]
    return {
        "action": (theme.muted, theme.panel, ""),
        "field": (theme.text, theme.band, theme.line),
        "muted": (theme.muted, theme.panel, ""),
        "status": (theme.text, theme.band, theme.lane),
        "down": (theme.text, theme.panel, theme.muted),
        "moment": (ink, theme.panel, ""),
        "broken": (theme.bad, theme.panel, ""),
        "traitor": (theme.panel, theme.traitor, theme.traitor),
        "side": (theme.traitor, theme.panel, theme.traitor),
        "remark": (theme.muted, theme.panel, theme.line),
        "quorum": (theme.text, theme.panel, theme.edge),
        "bug": (theme.bad, theme.panel, theme.bad),
    }[kind]


def draw_notes(layout: Layout, theme: Theme) -> Iterator[Shape]:
    """The notes and marks on the lifelines, and the facts across them."""
    for box, lines, note, place in layout.notes:
        colour, fill, border = _note_colours(note.kind, note.hue, theme)
        if note.is_fact:
            xs, fill, border = layout.lanes.x.values(), theme.panel, colour
            left, right = min(xs) - FACT_OVERHANG_PX, max(xs) + FACT_OVERHANG_PX
            yield Line(left, box.y, right, box.y, colour, 1.5, "6 4")
        if lines:
            yield box._replace(fill=fill, stroke=border)
            like = Text(box.x, box.y, "", colour, is_bold(note.kind), size=NOTE_PX)
            if note.fault:
                x = box.x - (box.width - BUG_NUMBER_PX) / 2 + 1
                yield from draw_number(note.fault, x, box.y, BUG_NUMBER_PX, theme)
                like = like._replace(x=box.x + BUG_NUMBER_PX / 2)
            yield from centred(lines, like, NOTE_LINE_PX)
        if note.cell and place:
            if note.has_ring:
                ring = place._replace(width=place.width - RING_PX, height=place.height - RING_PX)
                yield ring._replace(
                    fill=theme.panel, stroke=theme.amber, radius=10, stroke_width=RING_PX
                )
            padding = cell_padding(note)
            width, height = place.width - padding, place.height - padding
            shapes = cell_shapes(note.cell, width, height, NOTE_PX, 4 if note.cell.text else 5)
            cell = Group(-width / 2, -height / 2, shapes)
            yield from painted({"cell": cell}, theme, place.x, place.y)


def draw_backdrop(timeline: Timeline, layout: Layout, theme: Theme) -> Iterator[Shape]:
    """The areas of partitions and of the bands, and the lifelines."""
    width = layout.lanes.width - AXIS_PX - MARGIN_PX / 2
    for period in (one for one in timeline.periods if one.node is None):
        top, bottom = layout.span(period.start, period.end)
        if walls := layout.lanes.walls(timeline.run.events[period.start]):
            for start, end in pairwise([AXIS_PX - 10, *walls, AXIS_PX + width + 10]):
                middle = (start + end) / 2, (top + bottom) / 2
                yield Box(*middle, end - start - 20, bottom - top, theme.hover, radius=8)
    for _, top, bottom, *_ in layout.bands:
        yield Box(AXIS_PX + width / 2, (top + bottom) / 2, width, bottom - top, theme.raised)
    for node, x in layout.lanes.x.items():
        if not is_second_copy(node):  # its bar is its lifeline
            yield Line(x, layout.top, x, layout.bottom, theme.lane)


def draw_band_titles(layout: Layout, theme: Theme) -> Iterator[Text]:
    """The name and the detail of each phase and exchange."""
    bands = [(one.band.hue, one.top, one.name, one.detail) for one in layout.bands]
    for hue, top, name, detail in (*bands, *layout.exchanges):
        ink = theme.text if hue is None else theme.hues[hue]
        like = Text(AXIS_PX + BAND_INDENT_PX, top + 11, "", ink, True, "start")
        yield from stacked(name, like, NOTE_LINE_PX)
        y = like.y + len(name) * NOTE_LINE_PX
        like = like._replace(y=y, fill=theme.muted, bold=False, size=NOTE_PX)
        yield from stacked(detail, like, NOTE_LINE_PX)


def draw_captions(timeline: Timeline, layout: Layout, theme: Theme) -> Iterator[Shape]:
    """A line across the diagram with its text, for rounds, the network and violations."""
    left, right = layout.lanes.left, layout.lanes.width - MARGIN_PX
    for y, lines, number in layout.captions:
        kind = timeline.run.events[number].kind
        width = max(text_width(line, TEXT_PX, bold=True) for line in lines) + 14
        box = Box(left + width / 2, y, width, len(lines) * LINE_HEIGHT_PX + 5, theme.panel)
        if kind == "property-violated":
            xs = [layout.lanes.x[node] for node in _nodes_in_violation(timeline, number)]
            box = box._replace(x=_clear_of(xs, width, left, right), fill=theme.bad)
            colour = theme.panel
            ends = [box.x, *(xs or (left, right))]
            yield Line(min(ends), y, max(ends), y, theme.bad, 2)
            yield from (Symbol(x, y, CIRCLE, theme.bad, theme.panel, width=2) for x in xs)
        elif kind in PARTITIONS:
            walls = layout.lanes.walls(timeline.run.events[number]) or [box.x]
            x = max(min(walls[0], right - width / 2), box.x)
            box, colour = box._replace(x=x, stroke=theme.text), theme.text
        else:
            colour = theme.muted
            yield Line(left, y, right, y, theme.line if kind == "round-started" else colour, 1)
        yield box
        yield from centred(lines, Text(box.x, y, "", colour, bold=True), LINE_HEIGHT_PX)


def _nodes_in_violation(timeline: Timeline, number: int) -> list[str]:
    names = set(timeline.run.beside(number)["between"])
    events = timeline.run.events[:number]
    return sorted({one.node for one in events if one.node and one.state and one.name in names})


def _clear_of(xs: list[float], width: float, left: float, right: float) -> float:
    """The centre of a box that covers none of the `xs`, or else the middle of the diagram."""
    for start, end in [*pairwise([*sorted(xs), right]), (left, min(xs, default=right))]:
        if end - start >= width + 12:
            return (start + end) / 2
    return (left + right) / 2


def final_state(timeline: Timeline, node: str, theme: Theme) -> tuple[str, str, str]:
    """The status after the last event, its colour, and its reason or what the node waits for."""
    faults = {one.kind for one in timeline.periods if one.node == node and one.end is None}
    status, waits = timeline.statuses.get(node), timeline.waits.get(node)
    if fault := next((one for one in ("down", "paused", "traitor") if one in faults), ""):
        if fault != "traitor":
            return fault, theme.muted, ""
        own = _status_words(status) if timeline.run.machine.lies[identity(node)] else ""
        if node in former_liars(timeline.run, timeline.shown.stop):
            return FAULT_WORDS["truthful"].past, theme.traitor, own or "still faulty"
        return fault, theme.traitor, own
    reason = f"waits for {waits}" if waits else ""
    if not status:
        return "", theme.text, reason
    name = _status_words(status)
    colour = theme.text if status["hue"] is None else theme.hues[status["hue"]]
    if "twin" in faults:  # or its decision would look like that of an honest node
        colour = theme.traitor
    return name, colour, status["reason"] if status["lasts"] else reason


def _status_words(status: dict[str, Any] | None) -> str:
    return ", ".join(filter(None, (status["name"], status["detail"]))) if status else ""


def draw_final_states(timeline: Timeline, layout: Layout, theme: Theme) -> Iterator[Text]:
    """The `final_state` of each node, below its lifeline."""
    for node, x in layout.lanes.x.items():
        name, colour, reason = final_state(timeline, node, theme)
        y = layout.bottom + 2
        for text, fill, bold in ((name, colour, True), (reason, theme.muted, False)):
            for line in wrap(text, layout.lanes.room(node) - 12, NOTE_PX, bold, lines_max=4):
                y += NOTE_LINE_PX
                yield Text(x, y, line, fill, bold, size=NOTE_PX)
