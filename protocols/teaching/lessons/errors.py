"""Mistakes in a lesson, each with its line."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from protocols.kernel.common.errors import Malformed, Refused
from protocols.teaching.lessons.shapes import LessonError


class BadLesson(Malformed):
    """The lesson cannot be used. `errors` has at least one entry."""

    def __init__(self, errors: list[LessonError]) -> None:
        super().__init__(f"Line {errors[0]['line']}: {errors[0]['sentence']}")
        self.errors = errors

    def __reduce__(self) -> tuple[Any, ...]:
        """A child process sends this exception to the server."""
        return BadLesson, (self.errors,)


def mistake(line: int, sentence: str) -> BadLesson:
    """The exception for one mistake."""
    return BadLesson([{"line": line, "sentence": sentence}])


@contextmanager
def at_line(line: int) -> Iterator[None]:
    """Gives this line to a refusal that has none."""
    try:
        yield
    except BadLesson:
        raise
    except Refused as refused:
        raise mistake(line, str(refused)) from refused


@contextmanager
def collecting(errors: list[LessonError]) -> Iterator[None]:
    """Appends the mistakes of a block to `errors` and goes on after it."""
    try:
        yield
    except BadLesson as bad:
        errors.extend([one for one in bad.errors if one not in errors])
