"""The room of a situation: one sentence, and a remark if it fits."""

from __future__ import annotations

from typing import Final

SITUATION_MAX_CHARS: Final = 110
"""with the word of a problem"""


class _Remarked(str):
    __slots__ = ("parts",)
    parts: tuple[str, ...]


def fits(text: str, word: str = "") -> bool:
    """Whether the stage can show it after that word."""
    return len(f"{word}: {text}" if word else text) <= SITUATION_MAX_CHARS


def sentence_parts(text: str) -> tuple[str, ...]:
    """The sentence, then its possible remarks, the best one first. A plain string stays whole."""
    return text.parts if isinstance(text, _Remarked) else (text,)


def without_remark(text: str) -> str:
    """Only the sentence."""
    return sentence_parts(text)[0]


def as_far_as_fits(text: str, *remarks: str, word: str = "") -> str:
    """The sentence with the first remark that fits. New remarks go before those that it has."""
    sentence, *earlier = sentence_parts(text)
    offered = [*map(without_remark, filter(None, remarks)), *earlier]
    longer = (f"{sentence} {one}" for one in offered)
    made = _Remarked(next((one for one in longer if fits(one, word)), sentence))
    made.parts = (sentence, *offered)
    return made
