"""Finds the header of a table of answers.

A row is the header only if something shows that it is, because a student in it would get no mark.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import islice
from typing import Final

from protocols.teaching.homework.headings import has_name, is_personal, is_usual_heading
from protocols.teaching.homework.link_search import Link
from protocols.teaching.homework.marking import Marker

WORD: Final = re.compile(r"(?:[^\W\d_]|[\udc80-\udcff]){2}")
CANDIDATE_ROWS_MAX: Final = 10

Row = Sequence[str]
Links = list[list[Link]]
"""those of each cell in a row"""


def first_answer_row(
    rows: Sequence[Row], links: Sequence[Links], marker: Marker, column: str | None
) -> int:
    """The number of rows up to and including the header; 0 if there is none."""

    def is_answer(cell: str, found: list[Link]) -> bool:
        # A header may be the text of the question, with the challenge's link.
        return any(" " not in cell.strip() or not marker.is_start(one) for one in found)

    answered = (at for at, row in enumerate(rows) if any(map(is_answer, row, links[at])))
    linked = next(answered, len(rows))
    filled = [sum(bool(cell.strip()) for cell in row) for row in rows[: linked + 1]]
    # A title above the header has fewer cells than the header, and than the first answer's row.
    needed = max(1, min([max(filled[:linked], default=0), *filled[linked:]]))
    candidates = (at for at, cells in enumerate(filled) if cells >= needed)
    for at in islice(candidates, CANDIDATE_ROWS_MAX):
        if not may_be_header(rows[at], links[at]):
            break
        if _has_heading(rows[at], column) or _names_personal_cells(rows[at], rows[at + 1 :]):
            return at + 1
    return 0


def may_be_header(row: Row, links: Links) -> bool:
    """A header quotes a link only within the sentence of a question."""
    if any(found and " " not in cell.strip() for cell, found in zip(row, links, strict=True)):
        return False
    return not any(map(is_personal, row))


def _has_heading(row: Row, column: str | None) -> bool:
    if column and not column.isdigit() and any(has_name(cell, column) for cell in row):
        return True
    return any(map(is_usual_heading, row))


def _names_personal_cells(row: Row, below: Sequence[Row]) -> bool:
    """Whether a word stands above a column of such cells, which shows a header in any language."""
    students = [one for one in below if "".join(one).strip()]
    return any(
        WORD.search(cell) and 2 * sum(is_personal(one[at]) for one in students) > len(students)
        for at, cell in enumerate(row)
    )
