"""Draws the story of a run: the numbers of its faults, its account, and the bands of folds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from protocols.kernel.common.wording import quantity
from protocols.pictures.content.story import StoryLine
from protocols.pictures.diagram.layout import (
    AXIS_PX,
    FOLD_PX,
    MARGIN_PX,
    NOTE_PX,
    NUMBER_PX,
    Layout,
    fold_height,
)
from protocols.pictures.text_direction import directed, is_right_to_left, labelled_note
from protocols.pictures.themes import Theme
from protocols.views.graphics.shapes import Box, Line, Shape, Symbol, Text
from protocols.views.graphics.text_width import shorten, text_width, wrap
from protocols.views.layout.parts import stacked

LINE_HEIGHT_EM: Final = 1.35
NUMBER_EM: Final = 1.45  # the diameter of a number in the list
LINES_MAX: Final = 24  # enough for the longest note in the widest letters
TOOTH_PX: Final = 8  # of the torn edges of a fold


def draw_number(number: int, x: float, y: float, diameter: float, theme: Theme) -> list[Shape]:
    """Draws a fault's number in a dark circle, and nothing for the 0 of any other moment."""
    if not number:
        return []
    size = diameter * (0.62 if number < 100 else 0.42)
    circle = Box(x, y, diameter, diameter, theme.text, theme.text, radius=diameter / 2)
    return [circle, Text(x, y, str(number), theme.panel, True, size=size)]


def draw_margin(layout: Layout, x: float, theme: Theme) -> Iterator[Shape]:
    """The number of each fault, at the height of its event."""
    for moment, y in layout.moments:
        yield from draw_number(moment.number, x, y, NUMBER_PX, theme)


def draw_list(
    moments: Iterable[StoryLine],
    corner: tuple[float, float],
    width: float,
    size: float,
    theme: Theme,
) -> Iterator[Shape]:
    """Each moment's number, sentence and note, from the top left `corner` downwards."""
    (left, y), pitch, diameter = corner, size * LINE_HEIGHT_EM, size * NUMBER_EM
    x = left + diameter + size / 2
    room = left + width - x
    for moment in moments:
        y += size / 2
        yield from draw_number(moment.number, left + diameter / 2, y + pitch / 2, diameter, theme)
        ink = {"violation": theme.bad, "problem": theme.warn}.get(moment.sort, theme.text)
        for line in wrap(moment.text, room, size, moment.is_intervention, LINES_MAX):
            yield Text(x, y + pitch / 2, line, ink, moment.is_intervention, "start", size)
            y += pitch
        if moment.note:
            lines = wrap(labelled_note(moment.note), room - size, size, lines_max=LINES_MAX)
            bar, start = (x + room, x) if is_right_to_left(moment.note) else (x + 1, x + size * 0.8)
            yield Line(bar, y + 2, bar, y + len(lines) * pitch, theme.accent, size / 5)
            like = Text(start, y + pitch / 2, "", theme.text, False, "start", size)
            yield from directed(stacked(lines, like, pitch), moment.note, room - size * 0.8)
            y += len(lines) * pitch


def missing_notes(count: int) -> str:
    """The sentence for notes that a picture leaves out or shortens; empty if there are none."""
    return f"{quantity(count, 'note')} did not fit." if count else ""


def draw_folds(layout: Layout, theme: Theme) -> Iterator[Shape]:
    """A band with torn edges for each fold. The bars of the lifelines go on above it."""
    teeth = int((layout.lanes.width - AXIS_PX - MARGIN_PX / 2) // TOOTH_PX)
    half = TOOTH_PX // 2
    there, back = (f"l{sign}{half} -2l{sign}{half} 2" * teeth for sign in ("", "-"))
    for fold, y in layout.folds:
        path = f"M0 0{there}v{fold_height(fold)}{back}Z"
        yield Symbol(AXIS_PX, y - fold_height(fold) / 2 + 1, path, theme.line, theme.hover, width=1)


def draw_fold_titles(layout: Layout, theme: Theme) -> Iterator[Shape]:
    """Such as “ticks 19–28: heartbeats”."""
    for fold, y in layout.folds:
        if not fold.words:
            continue
        words = shorten(fold.text, layout.lanes.width - AXIS_PX - 2 * MARGIN_PX, NOTE_PX)
        width = text_width(words, NOTE_PX) + 10
        yield Box(AXIS_PX + 3 + width / 2, y, width, FOLD_PX - 7, theme.hover, radius=0)
        yield Text(AXIS_PX + 8, y, words, theme.muted, anchor="start", size=NOTE_PX)
