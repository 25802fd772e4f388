"""Measures, shortens and wraps text in the font of the pictures. Sizes and widths are in px."""

from __future__ import annotations

import json
from functools import cache
from importlib.resources import files
from typing import Final

FONTS: Final = files("protocols") / "kernel" / "graphics" / "fonts"
FONT_FILES: Final = (FONTS / "DejaVuSans.ttf", FONTS / "DejaVuSans-Bold.ttf")
# Arial and Helvetica are narrower, so labels also fit where DejaVu Sans is not installed.
FONT_FAMILY: Final = "DejaVu Sans, Arial, Helvetica, sans-serif"
UNITS_PER_EM: Final = 2048
# A viewer takes a missing character from another font. Emoji are the widest of those.
UNKNOWN_WIDTH_UNITS: Final = 2600


@cache
def character_widths(bold: bool) -> dict[str, int]:
    """The width of each character of the font, in font units."""
    table = json.loads((FONTS / "widths.json").read_bytes())["bold" if bold else "regular"]
    return {character: int(width) for width, group in table.items() for character in group}


def text_width(text: str, size: float, bold: bool = False) -> float:
    """The width of one line."""
    widths = character_widths(bold)
    return sum(widths.get(one, UNKNOWN_WIDTH_UNITS) for one in text) * size / UNITS_PER_EM


def shorten(text: str, width: float, size: float, bold: bool = False) -> str:
    """The text if it fits the width, otherwise its beginning and an ellipsis."""
    if text_width(text, size, bold) <= width:
        return text
    count = _fitting(text, width - text_width("…", size, bold), size, bold)
    return text[:count].rstrip() + "…"


def wrap(text: str, width: float, size: float, bold: bool = False, lines_max: int = 8) -> list[str]:
    """Breaks at spaces, and within a word that is too wide. Shortens line `lines_max`."""
    lines: list[str] = []
    rest = " ".join(text.split())
    while len(lines) < lines_max - 1 and (count := _fitting(rest, width, size, bold)) < len(rest):
        space = rest.rfind(" ", 0, count + 1)
        end = space if space > 0 else max(count, 1)
        lines.append(rest[:end])
        rest = rest[end:].lstrip()
    return [*lines, shorten(rest, width, size, bold)] if rest else lines


def _fitting(text: str, width: float, size: float, bold: bool) -> int:
    """How many of the first characters fit the width."""
    widths, units = character_widths(bold), 0
    for count, character in enumerate(text):
        units += widths.get(character, UNKNOWN_WIDTH_UNITS)
        if units * size / UNITS_PER_EM > width:
            return count
    return len(text)
