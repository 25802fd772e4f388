"""Writes the results of a room's questions and tasks as a CSV table."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterable, Iterator
from io import StringIO
from typing import Final

from playground.rooms.storage.lessons import TaskResult
from playground.rooms.storage.votes import Result

HEAD: Final = ("question", "asked after event", "made by", "option", "right", "vote 1", "vote 2")
DANGEROUS: Final = ("=", "+", "-", "@", "\t", "\r", "\n")
"""Where a cell begins so, a spreadsheet may take it for a formula."""
LIKE_A_DATE: Final = re.compile(r"\d+(?:[-/.,:]\d+)+\.?")
"""Depending on its settings, a spreadsheet makes a date or another number of `1/3` or `1.500`."""


def csv_file_name(code: str) -> str:
    """The name under which the host saves the results of the room with this code."""
    return f"questions-{code}.csv"


def csv_table(results: Iterable[Result | TaskResult]) -> str:
    """One row for each option: the votes of both rounds, and how voters changed their choice.

    A task has one row, with the option “solved”.
    """
    some = list(results)
    wide = max((len(one.moves) for one in some if isinstance(one, Result)), default=0)
    moved = [f"then option {number}" for number in range(1, wide + 1)]
    text = StringIO()
    writer = csv.writer(text)
    writer.writerow([*HEAD, *moved])
    for one in some:
        writer.writerows(_rows(one))
    return text.getvalue()


def _rows(one: Result | TaskResult) -> Iterator[list[str | int]]:
    if isinstance(one, TaskResult):
        yield [text_cell(one.label), "", "lesson", "solved", "yes", one.solved, ""]
        return
    about = [text_cell(one.body["text"]), one.body["count"], one.body["made"]]
    for place, option in enumerate(one.body["options"]):
        right = "yes" if one.body["answer"] == place else ""
        counts = [votes[place] for votes in one.rounds]
        yield [*about, text_cell(option), right, *counts, *one.moves[place]]


def text_cell(cell: str) -> str:
    """The text, marked so that a spreadsheet does not take it for a formula or a date."""
    misread = cell.lstrip(" ").startswith(DANGEROUS) or LIKE_A_DATE.fullmatch(cell)
    return f"'{cell}" if misread else cell
