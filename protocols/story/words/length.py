"""The room of a situation: one sentence, or two short ones."""

from __future__ import annotations

from typing import Final

SITUATION_MAX_CHARS: Final = 110
"""with the word of a problem"""


def fits(text: str, word: str = "") -> bool:
    """Whether the stage can show it after that word."""
    return len(f"{word}: {text}" if word else text) <= SITUATION_MAX_CHARS and text.count(". ") < 2


def first_sentence(text: str) -> str:
    """With its full stop."""
    first, stop, _ = text.partition(". ")
    return first + stop.strip()


def followed_by(text: str, remark: str) -> str:
    """The remark replaces a second sentence. Another author's longer text stays whole."""
    return f"{first_sentence(text) if text.count('. ') < 2 else text} {remark}"
