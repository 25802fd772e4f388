"""Finds the header and the answers in a table, and adds a mark to each answer's row."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import count
from typing import Final, NamedTuple

from protocols.teaching.homework.answer_columns import (
    Column,
    answer_columns,
    has_name,
    named_column,
    source_sentence,
)
from protocols.teaching.homework.link_search import Link, links_in
from protocols.teaching.homework.marking import Mark, Marker

PERSONAL: Final = re.compile(r"\d{4,}|[^\s@]+@[^\s@]+\.\w+")
"""a student's number or mail address, which no header has"""
USUAL_HEADING: Final = re.compile(
    r"(?:(?:first|last|full|user|student) ?)?(?:name|id)|surname|timestamp"
    r"|e-?mail(?: address)?",
    re.IGNORECASE,
)
LIST_HEADER_MAX_WORDS: Final = 3
PLAIN_QUOTES: Final = str.maketrans({"“": '"', "”": '"', "…": "..."})

Row = Sequence[str]
Links = list[list[Link]]
"""those of each cell in a row"""


class MarkedTable(NamedTuple):
    """All rows have the same length. There are no marks for titles, the header and blank rows.

    `source` is a sentence that names the columns of the answers, or empty.
    """

    rows: list[list[str]]
    marks: list[Mark]
    source: str


def marked_table(rows: Sequence[Row], marker: Marker, column: str | None) -> MarkedTable:
    """`column` is the name or the number of the only one to mark.

    Raises Refused if there is no such column, or if one is needed to tell which links are answers.
    """
    width = max(map(len, rows))
    padded = [[*row, *[""] * (width - len(row))] for row in rows]
    links = [[[*filter(marker.is_meant, links_in(cell))] for cell in row] for row in padded]
    first = _first_answer_row(padded, links, marker, column)
    above = padded[:first]
    names = above.pop() if above else [f"column {number + 1}" for number in range(width)]
    students = [at for at in range(first, len(rows)) if "".join(rows[at]).strip()]
    columns = [
        Column(at + 1, name, [links[one][at] for one in students]) for at, name in enumerate(names)
    ]
    chosen = answer_columns(columns, marker) if column is None else [named_column(column, columns)]
    marks = {
        row: marker.best([link for one in chosen for link in one.cells[at]])
        for at, row in enumerate(students)
    }
    added = [_unused(name, names) for name in Mark._fields]
    blank = [""] * len(added)
    table = [*([*row, *blank] for row in above), [*names, *added]]
    table += [
        [*padded[at], *map(_in_ascii, marks.get(at, blank))] for at in range(first, len(rows))
    ]
    return MarkedTable(table, [*marks.values()], source_sentence(chosen, columns))


def _in_ascii(text: str) -> str:
    """The table is written in the encoding of the input, which may have been guessed wrongly."""
    return text.translate(PLAIN_QUOTES).encode("ascii", "replace").decode()


def _first_answer_row(
    rows: Sequence[Row], links: Sequence[Links], marker: Marker, column: str | None
) -> int:
    """The number of rows up to and including the header; 0 if there is none."""

    def is_answer(cell: str, found: list[Link]) -> bool:
        # A header may be the text of the question, with the challenge's link.
        return any(" " not in cell.strip() or not marker.is_start(one) for one in found)

    answered = (at for at, row in enumerate(rows) if any(map(is_answer, row, links[at])))
    linked = next(answered, len(rows))
    if first := _end_of_plain_header(rows, linked):
        return first
    if linked < len(rows) and _is_header_with_link(rows[linked:], links[linked], column):
        return linked + 1
    return 0


def _end_of_plain_header(rows: Sequence[Row], linked: int) -> int:
    """As `_first_answer_row`, for a header above the row `linked`, the first with a link."""
    filled = [sum(bool(cell.strip()) for cell in row) for row in rows[: linked + 1]]
    # A title above the header has fewer cells than the header, and than the first answer's row.
    needed = min([max(filled[:linked], default=0), *filled[linked:]])
    header = next((at for at in range(linked) if filled[at] >= max(needed, 1)), None)
    if header is None or any(PERSONAL.fullmatch(cell.strip()) for cell in rows[header]):
        return 0
    if filled[header] > 1:
        return header + 1
    is_list = max(map(len, rows)) == 1
    return header + 1 if is_list and len(rows[header][0].split()) <= LIST_HEADER_MAX_WORDS else 0


def _is_header_with_link(rows: Sequence[Row], links: Links, column: str | None) -> bool:
    """Whether the first row is a header whose question quotes a link, and not a student's row."""
    row, *below = (one for one in rows if "".join(one).strip())
    if any(found and " " not in cell.strip() for cell, found in zip(row, links, strict=True)):
        return False
    if any(PERSONAL.fullmatch(cell.strip()) for cell in row):
        return False
    if column and not column.isdigit() and any(has_name(cell, column) for cell in row):
        return True
    return any(
        USUAL_HEADING.fullmatch(cell.strip())
        or (cell.strip() and below and all(PERSONAL.fullmatch(one[at].strip()) for one in below))
        for at, cell in enumerate(row)
    )


def _unused(name: str, names: Row) -> str:
    numbered = (f"{name} {number}" if number > 1 else name for number in count(1))
    return next(one for one in numbered if not any(has_name(other, one) for other in names))
