"""Writes the results of a room's questions and tasks as a CSV table."""

from __future__ import annotations

import csv
from collections.abc import Iterable, Iterator
from io import StringIO
from typing import Final

from playground.features.rooms.storage.lessons import TaskResult
from playground.features.rooms.storage.votes import Result
from protocols.teaching.spreadsheet import text_cell

HEAD: Final = ("question", "asked after event", "made by", "option", "right", "vote 1", "vote 2")


def csv_file_name(code: str) -> str:
    """The name under which the host saves the results of the room with this code."""
    return f"questions-{code}.csv"


def csv_table(results: Iterable[Result | TaskResult]) -> str:
    """One row for each option: the votes of both rounds, and how voters changed their choice.

    A task has one row, with the option “solved”. Empty cells make each row as long as the header.
    """
    some = list(results)
    wide = max((len(one.moves) for one in some if isinstance(one, Result)), default=0)
    moved = [f"then option {number}" for number in range(1, wide + 1)]
    text = StringIO()
    writer = csv.writer(text)
    header = [*HEAD, *moved]
    writer.writerow([*header, "withdrawn"])
    for one in some:
        mark = "yes" if isinstance(one, Result) and one.withdrawn else ""
        writer.writerows([*row, *[""] * (len(header) - len(row)), mark] for row in _rows(one))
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
