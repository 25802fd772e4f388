"""Adds a mark to each student's row of a table."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from typing import Final, NamedTuple

from protocols.teaching.homework.answer_columns import (
    Column,
    answer_columns,
    named_columns,
    source_sentence,
)
from protocols.teaching.homework.header_row import Row, first_answer_row, may_be_header
from protocols.teaching.homework.headings import has_name, is_summary
from protocols.teaching.homework.link_search import links_in
from protocols.teaching.homework.marking import NO_LINK, Mark, Marker

PLAIN_QUOTES: Final = str.maketrans({"“": '"', "”": '"', "…": "..."})


class MarkedTable(NamedTuple):
    """All rows have the same length. Titles, the header, totals and blank rows have no marks.

    `source` says which columns and rows were marked, where that is not obvious.
    """

    rows: list[list[str]]
    marks: list[Mark]
    source: str


def marked_table(rows: Sequence[Row], marker: Marker, column: str | None) -> MarkedTable:
    """`column` is the name of the one to mark, or the numbers of those.

    Raises Refused if there is no such column, or if one is needed to tell which links are answers.
    """
    width = max(map(len, rows))
    padded = [[*row, *[""] * (width - len(row))] for row in rows]
    links = [[[*filter(marker.is_meant, links_in(cell))] for cell in row] for row in padded]
    first = first_answer_row(padded, links, marker, column)
    above = padded[:first]
    names = above.pop() if above else [f"column {number + 1}" for number in range(width)]
    filled = (at for at in range(first, len(rows)) if "".join(rows[at]).strip())
    students = [at for at in filled if any(links[at]) or not is_summary(rows[at])]
    columns = [
        Column(
            at + 1,
            name,
            [links[one][at] for one in students],
            [padded[one][at] for one in students],
        )
        for at, name in enumerate(names)
    ]
    if column is None:
        chosen = answer_columns(columns, marker, has_header=first > 0)
    else:
        chosen = named_columns(column, columns)
    marks = {
        row: marker.mark_row([link for one in chosen for link in one.cells[at]])
        for at, row in enumerate(students)
    }
    added = [_unused(name, names) for name in Mark._fields]
    blank = [""] * len(added)
    table = [*([*row, *blank] for row in above), [*names, *added]]
    table += [
        [*padded[at], *map(_in_ascii, marks.get(at, blank))] for at in range(first, len(rows))
    ]
    source = source_sentence(chosen, columns)
    top = students[0] if students and not first else None
    if top is not None and marks[top] == NO_LINK and may_be_header(padded[top], links[top]):
        source += (
            f" Row {top + 1} is marked as a student's. If it is the header, give --column NAME."
        )
    return MarkedTable(table, [*marks.values()], source.strip())


def _in_ascii(text: str) -> str:
    """The table is written in the encoding of the input, which may be an unknown code page."""
    return text.translate(PLAIN_QUOTES).encode("ascii", "replace").decode()


def _unused(name: str, names: Row) -> str:
    numbered = (f"{name} {number}" if number > 1 else name for number in count(1))
    return next(one for one in numbered if not any(has_name(other, one) for other in names))
