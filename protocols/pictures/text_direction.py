"""Gives a sender's title or note the direction of its first letter, as `dir="auto"` does on a page.

The direction is written with Unicode's control characters, because resvg ignores SVG's `direction`.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final
from unicodedata import bidirectional

from protocols.views.graphics.shapes import Text

EMBEDDING, END_OF_EMBEDDING = "\N{RIGHT-TO-LEFT EMBEDDING}", "\N{POP DIRECTIONAL FORMATTING}"
MARK: Final = "\N{RIGHT-TO-LEFT MARK}"  # counts as a letter, and is invisible


def is_right_to_left(text: str) -> bool:
    """By the first character that has a direction."""
    return next((one for one in map(bidirectional, text) if one in ("L", "R", "AL")), "L") != "L"


def labelled_note(note: str) -> str:
    """“Note: …”, which has the direction of the note and not that of its label."""
    return f"{MARK}Note{MARK}: {note}" if is_right_to_left(note) else f"Note: {note}"


def directed(lines: Sequence[Text], typed: str, width: float) -> list[Text]:
    """The left-aligned lines of `typed`; if it runs from right to left, they begin at the right."""
    if not is_right_to_left(typed):
        return list(lines)
    return [
        one._replace(x=one.x + width, text=EMBEDDING + one.text + END_OF_EMBEDDING, anchor="end")
        for one in lines
    ]
