"""Prints the result of a measurement as table, CSV or chart."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterable, Iterator
from typing import Any, Final

import protocols
from protocols.pictures.plain_text.text_canvas import Row
from protocols.search.analysis.svg_chart import chart

COLUMNS: Final = ("name", "unit", "runs", "mean", "error", "min", "p50", "p95", "max", "theory")
WORDS: Final = 2  # columns at the left; the others hold numbers


def chart_of(found: dict[str, Any], name: str) -> str:
    """The chart of one measure of a sweep. Raises Malformed with the known measures."""
    known = list(dict.fromkeys(row["name"] for one in found["points"] for row in one["measures"]))
    if name and name not in known:
        said = f"There is no measure “{name[:40]}”."
        raise protocols.errors.Malformed(said, f"Known: {', '.join(known)}.")
    return chart(found, name).rstrip("\n")


def table(found: dict[str, Any]) -> Iterator[Row]:
    """The measures in columns; `error` is the standard error of the mean."""
    head, rows = _lines(found)
    lines = [head, *(tuple(map(_said, row)) for row in rows)]
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    words = len(head) - len(COLUMNS) + WORDS
    for number, line in enumerate(lines):
        cells = zip(line, widths, strict=True)
        texts = [t.ljust(w) if i < words else t.rjust(w) for i, (t, w) in enumerate(cells)]
        yield Row("  ".join(texts).rstrip(), "" if number else "head")
    yield Row("")
    yield Row(f"{found['seeds']} runs of {found['scenario']}", "faint")
    for one in found.get("formulas", ()):
        source = f" ({one['source']})" if one["source"] else ""
        yield Row(f"{one['name']} in theory: {one['text']}{source}", "faint")


def comma_separated(found: dict[str, Any]) -> Iterator[Row]:
    """The same columns as CSV."""
    head, lines = _lines(found)
    return _csv([head, *lines], ",")


def semicolon_separated(found: dict[str, Any]) -> Iterator[Row]:
    """CSV for spreadsheets whose settings have a decimal comma, such as the German ones."""
    head, lines = _lines(found)
    return _csv([head, *(map(_with_decimal_comma, line) for line in lines)], ";")


def _with_decimal_comma(value: Any) -> str:
    return "" if value is None else re.sub(r"^(-?\d+)\.(?=\d)", r"\1,", str(value))


def _csv(lines: list[Iterable[Any]], separator: str) -> Iterator[Row]:
    written = io.StringIO()
    csv.writer(written, delimiter=separator, lineterminator="\n").writerows(lines)
    return map(Row, written.getvalue().splitlines())


def _lines(found: dict[str, Any]) -> tuple[tuple[str, ...], list[list[Any]]]:
    """The head and the rows; in a sweep, the first column is the value of the parameter."""
    if "points" not in found:
        return COLUMNS, [_cells(one) for one in found["measures"]]
    rows = [[one["value"], *_cells(row)] for one in found["points"] for row in one["measures"]]
    return (str(found["parameter"]), *COLUMNS), rows


def _cells(one: dict[str, Any]) -> list[Any]:
    return [one[column] for column in COLUMNS]


def _said(value: Any) -> str:
    if value is None:
        return ""
    return f"{value:.3f}" if isinstance(value, float) else str(value)
