"""Finds the header and the answers in a table, and adds a mark to each answer's row."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from itertools import chain, count
from typing import Final, NamedTuple

from protocols import Refused
from protocols.teaching.homework.link_search import Link, links_in
from protocols.teaching.homework.marking import Mark, Marker, Solved

PERSONAL: Final = re.compile(r"\d{4,}|[^\s@]+@[^\s@]+\.\w+")
"""a student's number or mail address, which no header has"""
LIST_HEADER_MAX_WORDS: Final = 3
NAMES_SHOWN_MAX: Final = 30
PLAIN_QUOTES: Final = str.maketrans({"“": '"', "”": '"', "…": "..."})

Row = Sequence[str]
Links = list[list[Link]]
"""those of each cell in a row"""


class MarkedTable(NamedTuple):
    """All rows have the same length. There are no marks for titles, the header and blank rows."""

    rows: list[list[str]]
    marks: list[Mark]


def marked_table(rows: Sequence[Row], marker: Marker, column: str | None) -> MarkedTable:
    """`column` is the name or the number of the only one to mark.

    Raises Refused if there is no such column, or if one is needed to tell which links are answers.
    """
    links = [[[*filter(marker.is_meant, links_in(cell))] for cell in row] for row in rows]
    width = max(map(len, rows))
    first = _first_answer_row(rows, links, marker)
    above = [[*row, *[""] * (width - len(row))] for row in rows[:first]]
    names = above.pop() if above else [f"column {number + 1}" for number in range(width)]
    chosen = slice(None) if column is None else _column(column, names)
    if column is None and first:
        _check_one_meaning(names, links[first:], marker)
    added = [_unused(name, names) for name in Mark._fields]
    table = [*([*row, *[""] * len(added)] for row in above), [*names, *added]]
    marks = []
    for row, found in zip(rows[first:], links[first:], strict=True):
        cells = [""] * len(added)
        if "".join(row).strip():
            marks.append(marker.best([link for cell in found[chosen] for link in cell]))
            cells = [*map(_in_ascii, marks[-1])]
        table.append([*row, *[""] * (width - len(row)), *cells])
    return MarkedTable(table, marks)


def _in_ascii(text: str) -> str:
    """The table is written in the encoding of the input, which may have been guessed wrongly."""
    return text.translate(PLAIN_QUOTES).encode("ascii", "replace").decode()


def _first_answer_row(rows: Sequence[Row], links: Sequence[Links], marker: Marker) -> int:
    """The number of rows up to and including the header; 0 if there is none."""

    def is_answer(cell: str, found: list[Link]) -> bool:
        # A header may be the text of the question, with the challenge's link.
        return any(" " not in cell.strip() or not marker.is_start(one) for one in found)

    answered = (at for at, row in enumerate(rows) if any(map(is_answer, row, links[at])))
    linked = next(answered, len(rows))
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


def _column(asked: str, names: Row) -> slice:
    """Of columns with the same name, only a number can choose one."""
    found = [at for at, name in enumerate(names) if _words(name) == _words(asked)]
    if not found and re.fullmatch("[0-9]{1,5}", asked) and 0 < int(asked) <= len(names):
        found = [int(asked) - 1]
    if len(found) == 1:
        return slice(found[0], found[0] + 1)
    said = f"There {'are several columns' if found else 'is no column'} “{asked[:40]}”."
    raise Refused(said, f"Give a name or a number: {_listed(found or range(len(names)), names)}.")


def _check_one_meaning(names: Row, links: Sequence[Links], marker: Marker) -> None:
    """A quiz's export may have the teacher's solution in every row, beside the student's answer."""
    rows = [row for row in links if any(row)]
    queries = Counter(
        (at, query) for row in rows for at, cell in enumerate(row) for query in _queries(cell)
    )
    columns = sorted({at for at, _ in queries})
    for at, cell in enumerate(rows[0] if rows and len(columns) > 1 else ()):
        everywhere = [one for one in cell if queries[at, one.query] == len(rows)]
        others = [[*chain(*row[:at], *row[at + 1 :])] for row in rows]
        if (
            marker.best(everywhere).solved is Solved.YES
            and not all(map(marker.is_start, chain(*others)))
            and any(marker.best(found).solved is not Solved.YES for found in others)
        ):
            said = f"Column {_listed([at], names)} has the same solution in every row."
            hint = f"Say which column has the answers, with --column: {_listed(columns, names)}."
            raise Refused(said, hint)


def _queries(links: Sequence[Link]) -> set[str]:
    return {one.query for one in links}


def _listed(columns: Sequence[int], names: Row) -> str:
    return ", ".join(f"{at + 1} “{names[at][:40]}”" for at in columns[:NAMES_SHOWN_MAX])


def _words(name: str) -> list[str]:
    return name.casefold().split()


def _unused(name: str, names: Row) -> str:
    numbered = (f"{name} {number}" if number > 1 else name for number in count(1))
    return next(one for one in numbered if _words(one) not in map(_words, names))
