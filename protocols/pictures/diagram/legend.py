"""Names the colours, lines and bars that no label explains. On the page, a hint does that."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from protocols.pictures.content.timeline import Timeline
from protocols.pictures.diagram.arrow_shapes import DASHES
from protocols.pictures.diagram.arrow_styles import WIDTHS_PX, ArrowStyle, arrow_end
from protocols.pictures.diagram.layout import MARGIN_PX, NOTE_PX
from protocols.pictures.diagram.lifeline_shapes import draw_bar
from protocols.pictures.themes import Theme
from protocols.views.graphics.shapes import Line, Shape, Text
from protocols.views.graphics.text_width import shorten, text_width

SAMPLE_PX: Final = 30
ROW_PX: Final = 20
NAME_MAX_PX: Final = 400
BARS: Final = ("waiting", "holding", "paused")
Entry = tuple[ArrowStyle, str, str]
"""a style, a fate or a kind of bar, and dashes"""


def draw_legend(
    entries: list[Entry], width: float, y: float, theme: Theme, *, one_row: bool = False
) -> Iterator[Shape]:
    """Rows of entries, the first at the height `y`. With `one_row`, those that fit it."""
    x: float = MARGIN_PX
    for style, kind, dashes in entries:
        name = shorten(style.name, NAME_MAX_PX, NOTE_PX)
        indent = 16 if kind in BARS else SAMPLE_PX + 9
        length = indent + text_width(name, NOTE_PX)
        if x + length > width - MARGIN_PX:
            if one_row:
                continue
            x, y = MARGIN_PX, y + ROW_PX
        if kind in BARS:
            yield from draw_bar(kind, x + 5, y - 7, y + 7, theme)
        else:
            line = Line(x, y, x + SAMPLE_PX, y, style.colour, WIDTHS_PX[style.weight], dashes)
            yield from (line, *arrow_end(line, kind, style, theme))
        yield Text(x + indent, y, name, theme.muted, anchor="start", size=NOTE_PX)
        x += length + 18


def unexplained(
    timeline: Timeline, styles: list[ArrowStyle], diagram: list[Shape], theme: Theme
) -> list[Entry]:
    """The entries that no text of the diagram names. For a colour, the text must have it."""
    texts = {(one.text, one.fill) for one in diagram if isinstance(one, Text)}

    def is_named(style: ArrowStyle) -> bool:
        name = re.compile(rf"(?<!\w){re.escape(style.name)}(?!\w)", re.IGNORECASE)
        # “◷ heartbeat timer” does not say what the faint arrows are.
        find = name.match if style.weight == "quiet" else name.search
        fills = {fill for text, fill in texts if find(text)}
        return style.colour in fills if style.colour in theme.hues else bool(fills)

    entries = dict.fromkeys(_entries(timeline, styles, theme))
    return [one for one in entries if one[0].head or not is_named(one[0])]


def _entries(timeline: Timeline, styles: list[ArrowStyle], theme: Theme) -> Iterator[Entry]:
    for style in styles:
        if style.name and style.weight != "quiet":
            yield style._replace(weight="request"), "delivered", ""
    if quiet := dict.fromkeys(style.name for style in styles if style.weight == "quiet"):
        # “heartbeat” also stands for the labels that add to it, of which a run can have hundreds.
        plain = (one for one in quiet if not any(one[:end] in quiet for end in range(1, len(one))))
        yield ArrowStyle(", ".join(plain), theme.lane, weight="quiet"), "delivered", ""
    for arrow in timeline.arrows:
        if arrow.lie or arrow.copy:
            name = "lie" if arrow.lie else "copy"
            yield (
                ArrowStyle(name, theme.traitor if arrow.lie else theme.muted),
                "delivered",
                DASHES[name],
            )
    for kind in BARS:
        periods = [one for one in timeline.periods if one.kind == kind]
        if names := dict.fromkeys(one.status["name"] if one.status else kind for one in periods):
            general = "waits" if kind == "waiting" else "holds something"
            text = general if len(names) > 2 else " or ".join(names)
            yield ArrowStyle(text, theme.muted), kind, ""
