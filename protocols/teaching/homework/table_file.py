"""Reads a table as spreadsheets and course platforms save it, and writes one in the same form."""

from __future__ import annotations

import csv
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

import webencodings

from protocols import Refused
from protocols.teaching.homework.headings import UNDECODED
from protocols.teaching.spreadsheet import number_or_text_cell

SEPARATORS: Final = "\t;,"
"""in the order in which they are preferred: a comma is the most likely to be part of a text"""
NO_SEPARATOR: Final = "\udc00"
OTHER_TEXTS: Final = {
    re.compile(r'\s*(?:\[\s*)*(?:\{\s*"|\[\s*")'): "a JSON file",
    re.compile(r"\s*<(?:!doctype|\?xml|html|table)\b", re.IGNORECASE): "an HTML or XML file",
    re.compile(r"%PDF|\{\\rtf"): "a PDF or RTF file",
}
"""Their lines are not rows: one line may have the answers of a whole class."""
BYTE_ORDER_MARK: Final = "\ufeff"
SEPARATOR_LINE: Final = re.compile(r'"?sep=([^\r\n])"?[,;\t]*(?:\r\n?|\n)', re.IGNORECASE)
LINE: Final = re.compile(r"[^\r\n]*(?:\r\n?|\n)|[^\r\n]+")
QUERY: Final = re.compile(r'/(?:\?|#goal=)[^\s"]+')
SEPARATOR_IN_LINK: Final = re.compile(
    r"(?<=&amp);|,(?=[\w.]{1,60}[=&]|[a-z]{4,9}\.\d\b|[\w,/~%]{1,200}@\d+(?![\w.-]))"
)
"""as in `with=drop.1,crash.2` and `cut:a,b/c@5`; a list that a person has typed has no quotes"""
HIDE: Final = str.maketrans(",;", "\udc01\udc02")
SHOW: Final = str.maketrans("\udc01\udc02", ",;")
"""No decoded file contains these lone surrogates."""


class Form(NamedTuple):
    """How a file is written. `names_separator`: it begins with Excel's line `sep=;`."""

    separator: str
    encoding: str
    has_mark: bool
    names_separator: bool = False


class Table(NamedTuple):
    """Rows may differ in length. A list of links has one column."""

    rows: list[list[str]]
    form: Form


def read_table(content: bytes, name: str) -> Table:
    """Raises Refused if the file of that name is empty, or neither a table nor a list."""
    text, encoding = _decoded(content, name)
    for start, what in OTHER_TEXTS.items():
        if start.match(text):
            raise Refused(f"{name} is {what}, not CSV or a list.", "Export the answers as CSV.")
    named = SEPARATOR_LINE.match(text)
    text = text[named.end() :] if named else text
    csv.field_size_limit(max(csv.field_size_limit(), len(text)))
    lines = LINE.findall(QUERY.sub(_with_hidden_separators, text))
    separator = named[1] if named else _separator(lines)
    rows = [[one.translate(SHOW) for one in row] for row, _ in _records(lines, separator)]
    while rows and not "".join(rows[-1]).strip():
        rows.pop()
    if not rows:
        raise Refused(f"{name} is empty.", "It needs one link in each line, or a CSV table.")
    # Excel reads UTF-8 only after a byte order mark. A file with `sep=` keeps its beginning.
    had_mark = content.startswith(BYTE_ORDER_MARK.encode(encoding))
    has_mark = had_mark or not (named or UNDECODED.search(text))
    if separator == NO_SEPARATOR:  # Excel splits a file in UTF-16 only at tabs
        separator = "\t" if encoding.startswith("utf-16") else ","
    return Table(rows, Form(separator, encoding, has_mark, bool(named)))


def table_text(rows: Iterable[Sequence[str]], separator: str) -> str:
    """CSV in which a spreadsheet takes no cell for a formula, a date or a rounded number."""
    return "".join(f"{separator.join(_cell(one, separator) for one in row)}\r\n" for row in rows)


def table_bytes(rows: Iterable[Sequence[str]], form: Form) -> bytes:
    """The file of `table_text`. Bytes that could not be decoded are written as they were."""
    head = BYTE_ORDER_MARK * form.has_mark + f"sep={form.separator}\r\n" * form.names_separator
    return (head + table_text(rows, form.separator)).encode(form.encoding, "surrogateescape")


def _cell(text: str, separator: str) -> str:
    safe = text if text.startswith("'") else number_or_text_cell(text)
    # LibreOffice offers to split at all separators. For Excel, ID begins a SYLK file.
    needs_quotes = separator in safe or re.search(r'[",;\t\r\n]|^ID', safe)
    return '"{}"'.format(safe.replace('"', '""')) if needs_quotes else safe


def _decoded(content: bytes, name: str) -> tuple[str, str]:
    """The text and its encoding. The letters of a code page stay undecoded bytes."""
    hint = "Open it in a spreadsheet, and save it as CSV in UTF-8. Unpack a .zip first."
    try:
        text, encoding = webencodings.decode(content, "utf-8", errors="surrogateescape")
        text.encode(encoding.name, "surrogateescape")  # only UTF-8 can keep every damaged letter
    except UnicodeError as error:
        raise Refused(f"{name} has a damaged letter.", hint) from error
    if re.search("[\0-\x06]", text[:20]):
        raise Refused(f"{name} is not a text file in UTF-8.", hint)
    return text.replace("\0", ""), encoding.name  # a spreadsheet would skip it before a =


def _with_hidden_separators(query: re.Match[str]) -> str:
    return SEPARATOR_IN_LINK.sub(lambda one: one[0].translate(HIDE), query[0])


def _separator(lines: list[str]) -> str:
    """The one that splits most rows, and into equally many cells; none for a list of lines."""

    def score(separator: str) -> int:
        records = [(row, ok) for row, ok in _records(lines, separator) if "".join(row).strip()]
        widths = Counter(len(row) for row, ok in records if ok and len(row) > 1)
        if 2 * widths.total() <= len(records) and not (records and _is_header(records[0][0])):
            return 0
        return widths.total() + max(widths.values(), default=0)

    scores = {one: score(one) for one in SEPARATORS}
    best = max(scores, key=scores.__getitem__)
    return best if scores[best] else NO_SEPARATOR


def _is_header(row: list[str]) -> bool:
    """Unlike in a sentence, no space follows a separator."""
    return len(row) > 1 and not any(one.startswith(" ") or "://" in one for one in row)


def _records(lines: list[str], separator: str) -> Iterator[tuple[list[str], bool]]:
    """Each row, and whether its quotes are in order. A stray quote affects only its own line."""
    at = 0
    while at < len(lines):
        rest = (lines[number] for number in range(at, len(lines)))
        reader = csv.reader(rest, delimiter=separator, strict=True)
        try:
            yield next(reader), True
            at += reader.line_num
        except csv.Error:
            yield next(csv.reader([lines[at].rstrip("\r\n")], delimiter=separator)), False
            at += 1
