"""The colour and the head of each kind of message, and the shapes of one arrow."""

from __future__ import annotations

from collections import Counter
from math import atan2, degrees, hypot
from typing import Final, NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.values import text
from protocols.kernel.graphics.shapes import Line, Shape, Symbol
from protocols.pictures.themes import Theme
from protocols.pictures.timeline import Timeline

HUE_ORDER: Final = (1, 2, 3, 4, 7, 0, 6)  # as in static/js/diagram/layout/colours.js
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
CROSS: Final = "M-4 -4L4 4M-4 4L4 -4"
CIRCLE: Final = "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0Z"
STOP: Final = "M0 -5V5"


class ArrowStyle(NamedTuple):
    """`name` is for the legend, `head` is an index of HEADS."""

    name: str
    colour: str
    head: int = 0


def arrow_styles(timeline: Timeline, theme: Theme) -> list[ArrowStyle]:
    """A style for each arrow. Kinds that share a colour have different heads."""
    keys = [(arrow.body.kind, _tint(arrow.body)) for arrow in timeline.arrows]
    hues = _declared_hues(timeline.run.scenario.protocol)
    if len(set(keys)) > len(HEADS):  # too many to tell apart: ignore the values
        hues = {
            kind.kind: index for index, kind in enumerate(timeline.run.scenario.protocol.messages)
        }
        keys = [(kind, "") for kind, _ in keys]
    fields = {arrow.body.kind: arrow.body.tint for arrow in timeline.arrows}
    styles: dict[tuple[str, str], ArrowStyle] = {}
    uses: Counter[str] = Counter()
    for kind, value in dict.fromkeys(keys):
        hue = hues.get(value or kind, _undeclared_hue(value, len(hues)))
        colour = theme.hues[HUE_ORDER[hue % len(HUE_ORDER)]]
        # A number needs the name of its field: “RequestVote, term 2”, but “Order attack”.
        name = (
            f"{kind}, {fields[kind]} {value}" if value[:1].isdigit() else f"{kind} {value}".strip()
        )
        styles[kind, value] = ArrowStyle(name, colour, uses[colour] % len(HEADS))
        uses[colour] += 1
    return [styles[key] for key in keys]


def _tint(body: Message) -> str:
    return text(getattr(body, body.tint)) if body.tint else ""


def _declared_hues(protocol: Protocol) -> dict[str, int]:
    """Numbers the kinds, or the values that they are coloured by, in the order of the stage."""
    names: list[str] = []
    for kind in protocol.messages:
        tint = next((one for one in kind.fields if one.name == kind.tint), None)
        if tint is None:
            names.append(kind.kind)
        elif tint.domain:
            names += map(text, tint.domain.values)
    return {name: index for index, name in enumerate(dict.fromkeys(names))}


def _undeclared_hue(value: str, taken: int) -> int:
    """The same as `mixed` in static/js/diagram/layout/colours.js, so that the colours agree."""
    code = 7
    for letter in f"value {value}":
        code = (code * 31 + ord(letter)) % 2**32
    free = len(HUE_ORDER) - taken
    return taken + code % free if free > 0 else code


def arrow_end(line: Line, fate: str, style: ArrowStyle, theme: Theme) -> list[Shape]:
    """The symbols at the end of an arrow, for an `Arrow.fate`."""
    x, y = line.x2, line.y2
    angle = degrees(atan2(y - line.y, x - line.x))
    path, filled = HEADS[style.head]
    head = Symbol(x, y, path, style.colour, style.colour if filled else theme.panel, angle)
    match fate:
        case "delivered":
            return [head]
        case "withheld":
            end = Symbol(x, y, STOP, theme.traitor, width=2.2)
        case "in flight":
            end = Symbol(x, y, CIRCLE, style.colour, theme.panel)
        case _:
            end = Symbol(x, y, CROSS, theme.bad, width=2.2)
    if not style.head:
        return [end]
    # The colour alone does not tell the kind, so the head is drawn before the end.
    back = 9 / hypot(x - line.x, y - line.y)
    return [head._replace(x=x - (x - line.x) * back, y=y - (y - line.y) * back), end]
