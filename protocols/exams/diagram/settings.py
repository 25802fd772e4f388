"""What a link says besides the events: the cut, the selected event, and what is shown."""

from __future__ import annotations

import re
from typing import Final, NamedTuple, cast

from protocols.exams.diagram.cuts import Cut
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.common.errors import BadParameter

NONE: Final = "none"
PROCESS_IDS: Final = "abcdefgh"
COUNT: Final = "(?:0|[1-9][0-9]{0,2})"
QUOTED_MAX_CHARS: Final = 40


class Settings(NamedTuple):
    """`selected` is a process and the number of one of its events, from 1."""

    cut: Cut | None
    selected: tuple[int, int] | None
    shows_answers: bool
    shows_lamport: bool
    shows_vector: bool
    letters_by_process: bool


class _Text(Parameter):
    """A parameter that takes any text, because only the protocol's `check` can judge it."""

    def parse(self, text: str) -> str:
        return text


def text_or_none(label: str, help: str) -> str:
    """Declares the parameter for `parse_cut` or `parse_selection`."""
    return cast(str, _Text("", label, "choice", NONE, choices=(NONE,), help=help, added=True))


def parse_cut(text: str, processes: int) -> Cut | None:
    """The cut that is written as `2-0-3`. Raises BadParameter."""
    if text == NONE:
        return None
    if not re.fullmatch("-".join([COUNT] * processes), text):
        example = "-".join("1" * processes)
        raise BadParameter(
            f"cut={text[:QUOTED_MAX_CHARS]} is no cut of {processes} processes.",
            f"Write how many events of each process the cut includes, such as cut={example}.",
        )
    return tuple(map(int, text.split("-")))


def parse_selection(text: str, processes: int) -> tuple[int, int] | None:
    """The event that is written as `b2`. Raises BadParameter."""
    if text == NONE:
        return None
    ids = PROCESS_IDS[:processes]
    if not re.fullmatch(f"[{ids}](?!0){COUNT}", text):
        raise BadParameter(
            f"select={text[:QUOTED_MAX_CHARS]} names no event.",
            f"Write a process from a to {ids[-1]} and a number: select=b2 is B's second event.",
        )
    return ids.index(text[0]), int(text[1:])
