"""Measures, shortens and wraps text in the font of the pictures. Sizes and widths are in px."""

from __future__ import annotations

import json
import re
import unicodedata
from functools import cache
from importlib.resources import files
from typing import Final

FONTS: Final = files("protocols") / "views" / "graphics" / "fonts"
FONT_FILES: Final = (FONTS / "DejaVuSans.ttf", FONTS / "DejaVuSans-Bold.ttf")
# Arial and Helvetica are narrower, so labels also fit where DejaVu Sans is not installed.
FONT_FAMILY: Final = "DejaVu Sans, Arial, Helvetica, sans-serif"
UNITS_PER_EM: Final = 2048
# A viewer takes a missing character from another font. Emoji are the widest of those.
UNKNOWN_WIDTH_UNITS: Final = 2600
# By bidirectional class: upper bounds for a letter in a Hebrew and in an Arabic word.
RIGHT_TO_LEFT_UNITS: Final = {"R": 1600, "AL": 2048}
# Besides combining marks, these belong to the character before them: joiners, the vowel AM of Thai
# and Lao, the vowels and final consonants of Hangul, and the skin tones and tags of emoji.
JOINS_PREVIOUS: Final = re.compile(
    "[\u200c\u200d\u0e33\u0eb3\u1160-\u11ff\U0001f3fb-\U0001f3ff\U000e0020-\U000e007f]"
)
# Besides a virama: the joiner, and the vowels that Thai and Lao write before their consonant.
JOINS_NEXT: Final = re.compile("[\u200d\u0e40-\u0e44\u0ec0-\u0ec4]")
VIRAMA_CLASS: Final = 9
FLAG: Final = re.compile("[\U0001f1e6-\U0001f1ff]{2}")


@cache
def character_widths(bold: bool) -> dict[str, int]:
    """The width of each character of the font, in font units."""
    table = json.loads((FONTS / "widths.json").read_bytes())["bold" if bold else "regular"]
    return {character: int(width) for width, group in table.items() for character in group}


def text_width(text: str, size: float, bold: bool = False) -> float:
    """The width of one line."""
    widths = character_widths(bold)
    return sum(widths.get(one) or _estimate(one, bold) for one in text) * size / UNITS_PER_EM


def shorten(text: str, width: float, size: float, bold: bool = False) -> str:
    """The text if it fits the width, otherwise its beginning and an ellipsis."""
    if text_width(text, size, bold) <= width:
        return text
    count = _fitting(text, width - text_width("…", size, bold), size, bold)
    return text[:count].rstrip() + "…"


def wrap(text: str, width: float, size: float, bold: bool = False, lines_max: int = 8) -> list[str]:
    """Breaks at spaces, and within a word that is too wide, there preferably after a hyphen.

    Shortens line `lines_max`.
    """
    lines: list[str] = []
    rest = " ".join(text.split())
    while len(lines) < lines_max - 1 and (count := _fitting(rest, width, size, bold)) < len(rest):
        space = rest.rfind(" ", 0, count + 1)
        end = space if space > 0 else rest.rfind("-", 1, count) + 1 or max(count, 1)
        lines.append(rest[:end])
        rest = rest[end:].lstrip()
    return [*lines, shorten(rest, width, size, bold)] if rest else lines


def _estimate(character: str, bold: bool) -> int:
    """The width of a character that the font lacks, in font units; rather too wide than narrow."""
    kind = unicodedata.category(character)
    if kind in ("Mn", "Me", "Cf"):  # accents, joiners and variation selectors
        return 0
    if not kind.startswith("L"):
        return UNKNOWN_WIDTH_UNITS
    if unicodedata.east_asian_width(character) in ("W", "F"):
        return UNITS_PER_EM
    without_accents = unicodedata.normalize("NFD", character)[0]
    by_script = RIGHT_TO_LEFT_UNITS.get(unicodedata.bidirectional(character), UNKNOWN_WIDTH_UNITS)
    return character_widths(bold).get(without_accents, by_script)


def _fitting(text: str, width: float, size: float, bold: bool) -> int:
    """How many of the first characters fit the width. They end with a whole letter if one fits."""
    widths, units = character_widths(bold), 0
    for count, character in enumerate(text):
        units += widths.get(character) or _estimate(character, bold)
        if units * size / UNITS_PER_EM > width:
            return next((at for at in range(count, 0, -1) if _begins_letter(text, at)), count)
    return len(text)


def _begins_letter(text: str, at: int) -> bool:
    """Close to Unicode's grapheme clusters, which the standard library does not know."""
    before, character = text[at - 1], text[at]
    return character == " " or not (
        unicodedata.category(character).startswith("M")
        or JOINS_PREVIOUS.match(character)
        or JOINS_NEXT.match(before)
        or unicodedata.combining(before) == VIRAMA_CLASS
        or any(flag.start() == at - 1 for flag in FLAG.finditer(text, 0, at + 1))
    )
