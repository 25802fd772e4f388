"""Decides which columns of a table have the students' answers.

A quiz's export may also have the question with its link, and the teacher's solution.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Final, NamedTuple

from protocols import Refused
from protocols.teaching.homework.link_search import Link
from protocols.teaching.homework.marking import Marker, Solved

QUESTION: Final = re.compile(r"question\b", re.IGNORECASE)
RESPONSE: Final = re.compile(r"(?:response|answer)\b", re.IGNORECASE)
SOLUTION: Final = re.compile(r"(?:right|correct|model) (?:answer|solution)", re.IGNORECASE)
NAMES_SHOWN_MAX: Final = 30
PLAIN_TABLE_MAX_COLUMNS: Final = 2
"""A table with a name and an answer has no room for anything else."""


class Column(NamedTuple):
    """`number` counts from 1. `cells` has the links in each student's row."""

    number: int
    name: str
    cells: list[list[Link]]


def has_name(name: str, asked: str) -> bool:
    """Case and the kind of space do not count."""
    return name.casefold().split() == asked.casefold().split()


def named_column(asked: str, columns: Sequence[Column]) -> Column:
    """Of columns with the same name, only a number can choose one. Raises Refused."""
    found = [one for one in columns if has_name(one.name, asked)]
    if not found and re.fullmatch("[0-9]{1,5}", asked) and 0 < int(asked) <= len(columns):
        found = [columns[int(asked) - 1]]
    if len(found) == 1:
        return found[0]
    said = f"There {'are several columns' if found else 'is no column'} “{asked[:40]}”."
    raise Refused(said, f"Give a name or a number: {_listed(found or columns)}.")


def answer_columns(columns: Sequence[Column], marker: Marker) -> list[Column]:
    """Raises Refused if a student could get a mark for a link that is not their answer."""
    tried = [one for one in columns if any(_attempts(one, marker))]
    questions = {one.number for one in columns if _is_question(one, columns, tried, marker)}
    tried = [one for one in tried if one.number not in questions]
    if _choice_changes_a_mark(tried, marker):
        said = "Several columns have links to runs, and the marks depend on which of them counts."
        raise Refused(said, _ask_for_column(tried))
    is_plain = len(columns) <= PLAIN_TABLE_MAX_COLUMNS
    if len(tried) == 1 and not is_plain and _is_solution(tried[0], marker):
        said = f"Column {_listed(tried)} may have your solution, and not the students' answers."
        raise Refused(said, _ask_for_column(columns))
    return tried or [one for one in columns if any(one.cells) and one.number not in questions]


def source_sentence(chosen: Sequence[Column], columns: Sequence[Column]) -> str:
    """Says which columns were marked; empty if there was nothing to choose."""
    if not chosen or len(columns) <= PLAIN_TABLE_MAX_COLUMNS:
        return ""
    return f"The answers are from column{'s' * (len(chosen) > 1)} {_listed(chosen)}."


def _attempts(column: Column, marker: Marker) -> list[bool]:
    return [any(map(marker.is_attempt, cell)) for cell in column.cells]


def _is_same_for_all(column: Column) -> bool:
    first, *others = column.cells
    return bool(first and others) and all(cell == first for cell in others)


def _is_question(
    column: Column, columns: Sequence[Column], tried: Sequence[Column], marker: Marker
) -> bool:
    """A short link that all students have may also be their answer, so more must speak for it."""
    links = [link for cell in column.cells for link in cell]
    if not links or not all(one.is_short or marker.is_start(one) for one in links):
        return False
    following = columns[column.number : column.number + 1]
    if QUESTION.match(column.name) and any(RESPONSE.match(one.name) for one in following):
        return True
    return _is_same_for_all(column) and any(one is not column for one in tried)


def _choice_changes_a_mark(tried: Sequence[Column], marker: Marker) -> bool:
    """If no row has runs in two columns, as in a form with a section for each group, all count."""
    attempts = zip(*(_attempts(one, marker) for one in tried), strict=True)
    has_solution = len(tried) > 1 and any(SOLUTION.match(one.name) for one in tried)
    if not has_solution and all(sum(row) < 2 for row in attempts):
        return False
    rows = zip(*(one.cells for one in tried), strict=True)
    return any(len({marker.best(cell).solved for cell in row}) > 1 for row in rows)


def _is_solution(column: Column, marker: Marker) -> bool:
    if SOLUTION.match(column.name):
        return True
    return _is_same_for_all(column) and marker.best(column.cells[0]).solved is Solved.YES


def _ask_for_column(columns: Iterable[Column]) -> str:
    return f"Say which column has the answers, with --column: {_listed(columns)}."


def _listed(columns: Iterable[Column]) -> str:
    return ", ".join(f"{one.number} “{one.name[:40]}”" for one in islice(columns, NAMES_SHOWN_MAX))
