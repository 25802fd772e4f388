"""Checks a lesson's file for `parley lesson`."""

from __future__ import annotations

from pathlib import Path

from protocols.kernel.common.errors import Refused
from protocols.teaching.lessons.errors import at_line, collecting
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.limits import FILE_MAX_BYTES
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.shapes import LessonError
from protocols.teaching.lessons.tasks import solution_steps


def check_file(path: str | Path, warnings: list[LessonError] | None = None) -> list[LessonError]:
    """The mistakes in the file, or else its tasks without a solution. Raises Refused.

    Appends the file's warnings to `warnings`.
    """
    try:
        with Path(path).open("rb") as file:
            content = file.read(FILE_MAX_BYTES + 1)
    except OSError as error:
        raise Refused(f"Cannot read {path}: {error.strerror}.") from error
    errors: list[LessonError] = []
    with collecting(errors):
        read = read_lesson(decode(content))
        if warnings is not None:
            warnings += read["warnings"]
        for step in read["lesson"]["steps"]:
            if step["task"]:
                with collecting(errors), at_line(step["line"]):
                    solution_steps(step["task"]["link"])
    return errors
