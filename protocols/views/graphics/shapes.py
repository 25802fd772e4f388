"""The shapes of a picture, and each as an SVG element. Coordinates are px from the top left.

Elements have only presentation attributes and no markers or patterns, so that programs with partial
SVG support can show them.
"""

from __future__ import annotations

import re
import unicodedata
from html import escape
from typing import Final, NamedTuple

NOT_IN_XML: Final = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
BASELINE_EM: Final = 0.35  # below the middle of a line of text
TEXT_PX: Final = 12
LINE_HEIGHT_PX: Final = 15
# On one letter. Marks of one combining class share a place; class 0 has those of any place.
MARKS_OF_A_CLASS_MAX, MARKS_OF_CLASS_0_MAX = 2, 4


class Line(NamedTuple):
    """A line from (x, y) that does not go upwards."""

    x: float
    y: float
    x2: float
    y2: float
    stroke: str
    width: float = 1.5
    dashes: str = ""


class Box(NamedTuple):
    """A rounded rectangle with its centre at (x, y), turned by `angle` degrees."""

    x: float
    y: float
    width: float
    height: float
    fill: str
    stroke: str = ""
    angle: float = 0
    radius: float = 5
    stroke_width: float = 1
    dashes: str = ""


class Symbol(NamedTuple):
    """An SVG path with its origin at (x, y), turned by `angle` degrees."""

    x: float
    y: float
    path: str
    stroke: str
    fill: str = "none"
    angle: float = 0
    width: float = 1.3


class Text(NamedTuple):
    """One line of text. `y` is its middle; `x` is its start, middle or end, as `anchor` says."""

    x: float
    y: float
    text: str
    fill: str
    bold: bool = False
    anchor: str = "middle"
    size: float = TEXT_PX
    angle: float = 0


Shape = Line | Box | Symbol | Text


def above(shapes: list[Shape], limit: float) -> list[Shape]:
    """The shapes that begin above a height, with lines cut off there."""
    return [
        one._replace(x2=one.x + (one.x2 - one.x) * (limit - one.y) / (one.y2 - one.y), y2=limit)
        if isinstance(one, Line) and one.y2 > limit
        else one
        for one in shapes
        if one.y < limit
    ]


def xml_text(text: str) -> str:
    """Any text as the content of an XML element."""
    return escape(NOT_IN_XML.sub("\ufffd", text), quote=False)


def element(shape: Shape) -> str:
    """The SVG element of a shape."""
    match shape:
        case Line(x, y, x2, y2, stroke, width, dashes):
            ends = _attributes(x1=x, y1=y, x2=x2, y2=y2)
            paint = _attributes(stroke=stroke, stroke_width=width, stroke_dasharray=dashes)
            return f"<line{ends}{paint}/>"
        case Box(x, y, width, height, fill, stroke, _, radius, stroke_width, dashes):
            place = _attributes(x=x - width / 2, y=y - height / 2, width=width, height=height)
            paint = _attributes(rx=radius, fill=fill, stroke=stroke, stroke_dasharray=dashes)
            thick = _attributes(stroke_width=stroke_width) if stroke_width != 1 else ""
            return f"<rect{place}{paint}{thick}{_rotation(shape)}/>"
        case Symbol(x, y, path, stroke, fill, angle, width):
            moved = f"translate({_number(x)} {_number(y)}) rotate({_number(angle)})"
            paint = _attributes(fill=fill, stroke=stroke, stroke_width=width)
            return f'<path d="{path}" transform="{moved}"{paint}/>'
        case Text(x, y, text, fill, bold, anchor, size):
            place = _attributes(x=x, y=y + size * BASELINE_EM, text_anchor=anchor)
            paint = _attributes(font_size=size, font_weight="bold" if bold else "", fill=fill)
            return f"<text{place}{paint}{_rotation(shape)}>{xml_text(_within_line(text))}</text>"


def _within_line(text: str) -> str:
    """Without the accents that would pile up over other lines."""
    if text.isascii():
        return text
    kept: list[str] = []
    classes: list[int] = []
    for character in text:
        if (kind := unicodedata.category(character)) in ("Mn", "Me"):
            classes.append(place := unicodedata.combining(character))
            if classes.count(place) > (MARKS_OF_A_CLASS_MAX if place else MARKS_OF_CLASS_0_MAX):
                classes.pop()
                continue
        elif kind != "Cf":
            classes.clear()
        kept.append(character)
    return "".join(kept)


def _rotation(shape: Box | Text) -> str:
    if not shape.angle:
        return ""
    return f' transform="rotate({_number(shape.angle)} {_number(shape.x)} {_number(shape.y)})"'


def _attributes(**values: str | float) -> str:
    return "".join(
        f' {name.replace("_", "-")}="{value if isinstance(value, str) else _number(value)}"'
        for name, value in values.items()
        if value != ""
    )


def _number(value: float) -> str:
    return f"{value:z.1f}".removesuffix(".0")
