"""The command `check`: reads the file of answers, and writes it again with the marks."""

from __future__ import annotations

import re
import sys
from collections import Counter
from pathlib import Path
from typing import Final

from protocols import Refused
from protocols.frontends.cli.output_file import STANDARD_OUTPUT, write_output
from protocols.own_file.loading import existing_file, read_source, use_file
from protocols.teaching.homework.assignment import caution, read_assignment
from protocols.teaching.homework.linked_code import comparable
from protocols.teaching.homework.marked_table import marked_table
from protocols.teaching.homework.marking import NO_LINK, Mark, Marker, Solved
from protocols.teaching.homework.table_file import Form, read_table, table_bytes, table_text

STANDARD_INPUT: Final = "-"
FILE_MAX_BYTES: Final = 100_000_000
SEPARATOR_OF_FORMAT: Final = {"csv": ",", "csv-semicolon": ";"}
OTHER_SUFFIXES: Final = (".xlsx", ".xls", ".ods", ".numbers", ".py", ".zip")
"""A program would refuse a CSV file with such a name, and the file may be the teacher's own."""


def check_answers(
    challenge: str,
    answers: str,
    *,
    protocol_file: str | None,
    output: str,
    column: str | None,
    table_format: str | None,
    seconds: float,
) -> tuple[str, bool]:
    """Returns the summary, and whether every row has got a yes or a no.

    Raises Refused, and ProtocolMistake for a mistake in the teacher's own protocol.
    """
    _check_output(output, answers)
    own_code: frozenset[str] = frozenset()
    if protocol_file:
        use_file(protocol_file)
        own_code = comparable(*read_source(existing_file(protocol_file)))
    assignment = read_assignment(challenge)
    name = "The standard input" if answers == STANDARD_INPUT else f"“{answers[:200]}”"
    table = read_table(_content(answers, name), name)
    marked = marked_table(table.rows, Marker(assignment, own_code, seconds), column)
    separator = SEPARATOR_OF_FORMAT.get(table_format or "", table.form.separator)
    _write(marked.rows, table.form._replace(separator=separator), output)
    summary = " ".join(filter(None, [_summary(marked.marks), marked.source, caution(assignment)]))
    return summary, all(one.solved is not Solved.UNKNOWN for one in marked.marks)


def _check_output(output: str, answers: str) -> None:
    if output == STANDARD_OUTPUT:
        return
    if output.lower().endswith(OTHER_SUFFIXES):
        raise Refused(f"The marks are a CSV file, not “{output}”.", "Write --output marks.csv.")
    try:
        is_input = Path(output).samefile("/dev/stdin" if answers == STANDARD_INPUT else answers)
    except OSError:  # one of them does not exist
        return
    if is_input:
        raise Refused(f"“{output}” is the file of the answers.", "Give --output another name.")


def _content(answers: str, name: str) -> bytes:
    try:
        if answers == STANDARD_INPUT:
            content = sys.stdin.buffer.read(FILE_MAX_BYTES + 1)
        else:
            with Path(answers).open("rb") as file:
                content = file.read(FILE_MAX_BYTES + 1)
    except OSError as error:
        hint = "Give a file with the students' links, or - for standard input."
        raise Refused(f"{name} cannot be read: {error.strerror}.", hint) from error
    if len(content) > FILE_MAX_BYTES:
        raise Refused(f"{name} is too large.", f"At most {FILE_MAX_BYTES // 10**6} MB.")
    return content


def _write(rows: list[list[str]], form: Form, output: str) -> None:
    if output != STANDARD_OUTPUT or not sys.stdout.isatty():
        write_output(table_bytes(rows, form), output)
        return
    # A terminal would obey the control characters in an answer.
    text = re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "", table_text(rows, form.separator))
    write_output(text.encode(sys.stdout.encoding, "replace"), output)


def _summary(marks: list[Mark]) -> str:
    counts = Counter(one.solved for one in marks if one != NO_LINK)
    parts = {
        "not solved": counts[Solved.NO],
        "unknown (see the column “why”)": counts[Solved.UNKNOWN],
    }
    others = "".join(f", {count} {what}" for what, count in parts.items() if count)
    said = f"{counts[Solved.YES]} of {counts.total()} solved{others}."
    # Such a row need not be a student's: it may have a total, or the points possible.
    if unlinked := marks.count(NO_LINK):
        said += f" {unlinked} {'row has' if unlinked == 1 else 'rows have'} no link."
    return said
