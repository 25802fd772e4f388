"""Draws the legend: what the colours, hairlines, faults and bars of a picture mean."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from protocols.graphics.shapes import Line, Shape, Text
from protocols.graphics.text_width import shorten, text_width
from protocols.pictures.arrow_shapes import DASHES, proof_mark
from protocols.pictures.arrow_styles import WIDTHS_PX, ArrowStyle, arrow_end
from protocols.pictures.layout import MARGIN_PX, NOTE_PX
from protocols.pictures.lifeline_shapes import draw_bar
from protocols.pictures.themes import Theme
from protocols.pictures.timeline import Timeline

SAMPLE_PX: Final = 30
ROW_PX: Final = 20
NAME_MAX_PX: Final = 400
FATES: Final = {"in flight": "in flight", "withheld": "not sent"}  # the others are drops
BARS: Final = ("waiting", "holding", "paused", "down")


def draw_legend(
    timeline: Timeline,
    styles: list[ArrowStyle],
    width: float,
    y: float,
    theme: Theme,
    *,
    one_row: bool = False,
) -> Iterator[Shape]:
    """Rows of entries, the first at the height `y`. With `one_row`, those that fit it."""
    x: float = MARGIN_PX
    for style, kind, dashes in dict.fromkeys(_entries(timeline, styles, theme)):
        name = shorten(style.name, NAME_MAX_PX, NOTE_PX)
        indent = 16 if kind in (*BARS, "twin") else SAMPLE_PX + 9
        length = indent + text_width(name, NOTE_PX)
        if x + length > width - MARGIN_PX:
            if one_row:
                continue
            x, y = MARGIN_PX, y + ROW_PX
        if kind in BARS:
            yield from draw_bar(kind, x + 5, y - 7, y + 7, theme)
        elif kind == "twin":
            for copy_x in (x + 1, x + 9):
                yield from draw_bar(kind, copy_x, y - 6, y + 6, theme)
        elif kind == "proof":
            yield proof_mark(Line(x, y, x + SAMPLE_PX, y, ""), theme)
        else:
            line = Line(x, y, x + SAMPLE_PX, y, style.colour, WIDTHS_PX[style.weight], dashes)
            yield from (line, *arrow_end(line, kind, style, theme))
        yield Text(x + indent, y, name, theme.muted, anchor="start", size=NOTE_PX)
        x += length + 18


def _traitor_entries(timeline: Timeline) -> Iterator[tuple[ArrowStyle, str, str]]:
    if any(one.kind == "twin" for one in timeline.periods):
        yield ArrowStyle("two copies of one node, each following the rules", ""), "twin", ""
    if any(one.proof for one in timeline.arrows):
        yield ArrowStyle("part of a proof of guilt", ""), "proof", ""


def _entries(
    timeline: Timeline, styles: list[ArrowStyle], theme: Theme
) -> Iterator[tuple[ArrowStyle, str, str]]:
    """Each entry's style, its fate or kind of bar, and its dashes. Entries may repeat."""
    yield from _traitor_entries(timeline)
    for style in styles:
        if style.name and style.weight != "quiet":
            yield style._replace(weight="request"), "delivered", ""
    if quiet := dict.fromkeys(style.name for style in styles if style.weight == "quiet"):
        yield ArrowStyle(", ".join(quiet), theme.lane, weight="quiet"), "delivered", ""
    for arrow in timeline.arrows:
        if arrow.lie or arrow.copy:
            name = "lie" if arrow.lie else "copy"
            yield ArrowStyle(name, theme.muted), "delivered", DASHES[name]
        if arrow.fate in FATES:
            yield ArrowStyle(FATES[arrow.fate], theme.muted), arrow.fate, DASHES.get(arrow.fate, "")
        elif arrow.fate != "delivered":
            yield ArrowStyle("dropped", theme.muted), "loss", ""
    for kind in BARS:
        periods = [one for one in timeline.periods if one.kind == kind]
        if names := dict.fromkeys(one.status["name"] if one.status else kind for one in periods):
            general = "waits" if kind == "waiting" else "holds something"
            text = general if len(names) > 2 else " or ".join(names)
            yield ArrowStyle(text, theme.muted), kind, ""
