"""Decides which column of a table has the students' answers, or asks the teacher.

A link does not show who wrote it. So a column counts only if a platform fills it with what
students type, or if no other column can have their answers.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Final, NamedTuple

from protocols import Refused
from protocols.teaching.homework.headings import (
    ANSWER_HEADING,
    GRADE_HEADING,
    PERSON_HEADING,
    STUDENT_HEADING,
    has_name,
    is_personal,
    is_written_time,
    suggests_teacher,
)
from protocols.teaching.homework.link_search import Link
from protocols.teaching.homework.marking import Marker
from protocols.teaching.homework.platform_columns import student_columns

NAMES_SHOWN_MAX: Final = 30
PLAIN_TABLE_MAX_COLUMNS: Final = 2
"""A table with a name and an answer has no room for anything else."""


class Column(NamedTuple):
    """`number` counts from 1. `cells` has the links in each student's row, `texts` the text."""

    number: int
    name: str
    cells: list[list[Link]]
    texts: list[str]


def named_columns(asked: str, columns: Sequence[Column]) -> list[Column]:
    """`asked` is a name, or numbers with commas between them. Raises Refused."""
    found = [one for one in columns if has_name(one.name, asked)]
    if len(found) == 1:
        return found
    if not found and re.fullmatch("[0-9]{1,5}(?:,[0-9]{1,5})*", asked):
        numbers = sorted({int(one) for one in asked.split(",")})
        if numbers[0] > 0 and numbers[-1] <= len(columns):
            return [columns[one - 1] for one in numbers]
    said = f"There {'are several columns' if found else 'is no column'} “{asked[:40]}”."
    raise Refused(said, f"Give a name or a number: {_listed(found or columns)}.")


def answer_columns(columns: Sequence[Column], marker: Marker, *, has_header: bool) -> list[Column]:
    """The column of the answers; none if there is no link to mark. Raises Refused if in doubt."""
    if not any(any(one.cells) for one in columns):
        return []
    if typed := [columns[at] for at in student_columns([one.name for one in columns])]:
        linked = [one for one in typed if any(one.cells)]
        candidates = [one for one in linked if _has_attempt(one, marker)] or linked or typed[:1]
    else:
        candidates = [one for one in columns if _may_have_answers(one, len(columns))]
        first = candidates[0]
        if len(candidates) == 1 and any(map(suggests_teacher, _headings(first, has_header))):
            said = f"Column {_listed([first])} may have your feedback or solution."
            raise Refused(said, f"If it has the students' answers, give --column {first.number}.")
    if len(candidates) > 1:
        hint = f"Say which column has them, with --column: {_listed(candidates)}."
        raise Refused("Several columns may have the students' answers.", hint)
    return candidates


def source_sentence(chosen: Sequence[Column], columns: Sequence[Column]) -> str:
    """Says which columns were marked; empty if there was nothing to choose."""
    if not chosen or len(columns) <= PLAIN_TABLE_MAX_COLUMNS:
        return ""
    return f"The answers are from column{'s' * (len(chosen) > 1)} {_listed(chosen)}."


def _has_attempt(column: Column, marker: Marker) -> bool:
    return any(marker.is_attempt(link) for cell in column.cells for link in cell)


def _may_have_answers(column: Column, width: int) -> bool:
    """Also without a link, or empty: no student may have found a run."""
    name, filled = column.name.strip(), [one for one in column.texts if one.strip()]
    if any(column.cells) or ANSWER_HEADING.fullmatch(name):
        return True
    if column.number == 1 and (width == PLAIN_TABLE_MAX_COLUMNS or STUDENT_HEADING.fullmatch(name)):
        return False
    if PERSON_HEADING.fullmatch(name) or GRADE_HEADING.fullmatch(name):
        return False
    if not filled:
        return bool(name)
    return not all(is_personal(one) or is_written_time(one) for one in filled)


def _headings(column: Column, has_header: bool) -> list[str]:
    """In a table whose header was not recognised, it is one of the rows above the first link."""
    first_link = next(at for at, cell in enumerate(column.cells) if cell)
    return [column.name] if has_header else column.texts[:first_link]


def _listed(columns: Iterable[Column]) -> str:
    return ", ".join(f"{one.number} “{one.name[:40]}”" for one in islice(columns, NAMES_SHOWN_MAX))
