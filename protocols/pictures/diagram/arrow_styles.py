"""The colour, width and head of each message, and the shapes of one arrow."""

from __future__ import annotations

from collections import Counter
from math import atan2, degrees, hypot
from typing import Final, NamedTuple

from protocols.pictures.content.messages import ArrowLook
from protocols.pictures.content.timeline import Timeline
from protocols.pictures.themes import PRINT, Theme
from protocols.views.graphics.shapes import Line, Shape, Symbol

WIDTHS_PX: Final = {"request": 1.7, "reply": 1.1, "quiet": 0.9}
TRIANGLE: Final = "M0 0L-8 3.2V-3.2Z"
DIAMOND: Final = "M0 0L-6 3.4L-12 0L-6 -3.4Z"
DOUBLE: Final = "M0 0L-7 3.2V-3.2ZM-7 0L-14 3.2V-3.2Z"
BARRED: Final = f"{TRIANGLE}M-12 -4V4"
SQUARE: Final = f"{TRIANGLE}M-11 -2.5h-5v5h5Z"
TRIPLE: Final = f"{DOUBLE}M-14 0L-21 3.2V-3.2Z"
HEADS: Final = tuple(
    (path, filled)
    for path in (TRIANGLE, DOUBLE, DIAMOND, BARRED, SQUARE, TRIPLE)
    for filled in (True, False)
)
SMALL: Final = "M0 0L-4 1.4V-1.4Z"
CROSS: Final = "M-4 -4L4 4M-4 4L4 -4"
CIRCLE: Final = "M-4 0c0 -5.3 8 -5.3 8 0c0 5.3 -8 5.3 -8 0Z"  # no arcs: a slide scales every number


class ArrowStyle(NamedTuple):
    """`name` is for the legend, `head` is an index of HEADS."""

    name: str
    colour: str
    head: int = 0
    weight: str = "request"


def arrow_styles(timeline: Timeline, theme: Theme) -> list[ArrowStyle]:
    """A style for each arrow. Meanings that share a colour, as all do in print, differ in the head.

    If there are more meanings than heads, only the labels tell them.
    """
    looks = [arrow.look for arrow in timeline.drawn]
    hues = {look.colour: look.hue for look in looks if look.weight != "quiet"}
    heads: dict[str, int] = {}
    uses: Counter[int | None] = Counter()
    for name in sorted(hues, key=bool) if len(hues) <= len(HEADS) else ():
        hue = None if theme is PRINT else hues[name]
        heads[name] = uses[hue]
        uses[hue] += 1

    def style(look: ArrowLook) -> ArrowStyle:
        if look.weight == "quiet":
            return ArrowStyle(look.label, theme.lane, weight="quiet")
        name = look.colour if heads else ""
        return ArrowStyle(name, theme.hue(look.hue), heads.get(name, 0), look.weight)

    return list(map(style, looks))


def arrow_end(line: Line, fate: str, style: ArrowStyle, theme: Theme) -> list[Shape]:
    """The symbols at the end of an arrow, for an `Arrow.fate`."""
    x, y = line.x2, line.y2
    angle = degrees(atan2(y - line.y, x - line.x))
    quiet = style.weight == "quiet"
    path, filled = (SMALL, True) if quiet else HEADS[style.head]
    head = Symbol(x, y, path, style.colour, style.colour if filled else theme.panel, angle)
    match fate:
        case "delivered":
            return [head]
        case "in flight":
            end = Symbol(x, y, CIRCLE, style.colour, theme.panel)
        case _:
            end = Symbol(x, y, CROSS, theme.muted, width=1 if quiet else 2)
    if not style.head:
        return [end]
    # The colour alone does not tell the meaning, so the head is drawn before the end.
    back = 9 / hypot(x - line.x, y - line.y)
    return [head._replace(x=x - (x - line.x) * back, y=y - (y - line.y) * back), end]
