"""Finds the code in a lesson's text, because the marks of a lesson mean nothing in it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

FENCE: Final = re.compile(r"[ \t>]*+(`{3,}+(?!.*`)|~{3,}+)(.*)")
CODE_SPAN: Final = re.compile(r"(?<![`\\])(`++)[^\n]*?(?<!`)\1(?!`)")
STEP_OR_OPTION: Final = re.compile(r"## |[-*+] \[[ xX]\] ")
FILLER: Final = "\0"
"""stands for a character of code; a lesson's text has none"""


class Fence(NamedTuple):
    """The indexes of a code block's lines, with both fences. An open block has only its first."""

    lines: range
    is_closed: bool


def fences(lines: Sequence[str]) -> Iterator[Fence]:
    """The fenced code blocks, up to and including the first that is not closed."""
    start, opening = 0, ""
    for index, line in enumerate(lines):
        found = FENCE.match(line)
        if found and not opening:
            start, opening = index, found[1]
        elif found and found[1].startswith(opening) and not found[2].strip():
            yield Fence(range(start, index + 1), is_closed=True)
            opening = ""
    if opening:
        yield Fence(range(start, start + 1), is_closed=False)


def holds_lesson(fence: Fence, lines: Sequence[str]) -> bool:
    """Whether the block has a step or an option, as it does if its own end is missing."""
    return any(STEP_OR_OPTION.match(lines[index]) for index in fence.lines)


def blanked(code: str) -> str:
    """As many fillers as the code has characters."""
    return FILLER * len(code)


def prose_lines(text: str) -> list[str]:
    """The lines of the text, with fillers in place of code."""
    lines = text.split("\n")
    in_code = {index for fence in fences(lines) for index in fence.lines}
    return [
        blanked(line) if index in in_code else CODE_SPAN.sub(lambda code: blanked(code[0]), line)
        for index, line in enumerate(lines)
    ]
