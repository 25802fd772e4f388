"""Says which form a view should have had. It is asked only after a view could not be drawn."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping
from inspect import signature
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import (
    Cell,
    Content,
    Dag,
    Grid,
    Intervals,
    Ledger,
    StateView,
    Tally,
    Tree,
)
from protocols.kernel.common.wording import quoted

Fits = Callable[[Any], bool]


def _anything(_: object) -> bool:
    return True


def _a(kind: type) -> Fits:
    return lambda value: isinstance(value, kind)


def _optional(fits: Fits) -> Fits:
    return lambda value: value is None or fits(value)


def _dict_of(fits: Fits) -> Fits:
    return lambda value: isinstance(value, Mapping) and all(map(fits, value.values()))


def _list_of(fits: Fits) -> Fits:
    def each_fits(value: object) -> bool:
        several = isinstance(value, Collection) and not isinstance(value, str | Cell)
        return several and all(map(fits, value))  # type: ignore[call-overload]

    return each_fits


def _tuple_of(*parts: Fits) -> Fits:
    def each_fits(value: object) -> bool:
        if not isinstance(value, tuple | list) or len(value) != len(parts):
            return False
        return all(fits(one) for fits, one in zip(parts, value, strict=True))

    return each_fits


CELL, TEXT = _a(Cell), _a(str)


def _is_tree_row(row: object) -> bool:
    return _tuple_of(_anything, CELL)(row) or _tuple_of(_anything, CELL, _list_of(CELL))(row)


class Form(NamedTuple):
    """How an argument of a kind of view is written, and the test for it."""

    written: str
    fits: Fits


VOTES: Final = _dict_of(_tuple_of(_list_of(_anything), _a(int)))
KEYS: Final = _list_of(_a(Hashable))
FORMS: Final[dict[type[Content], dict[str, Form]]] = {
    Grid: {
        "rows": Form("{row: {column: Cell(…)}}", _dict_of(_dict_of(CELL))),
        "columns": Form("{column: heading}", _optional(_dict_of(_anything))),
    },
    Tally: {
        "rows": Form(
            "{row: (Cell(…) or None, {phase: ([voter, …], needed)})}",
            _dict_of(_tuple_of(_optional(CELL), VOTES)),
        ),
    },
    Tree: {
        "rows": Form("{key: (parent or None, Cell(…))}", _dict_of(_is_tree_row)),
        "headings": Form("[text, …]", _list_of(TEXT)),
        "levels": Form("{key: level number}", _dict_of(_a(int))),
    },
    Dag: {
        "rows": Form(
            "{row: {key: (column number, [parent, …], Cell(…))}}",
            _dict_of(_dict_of(_tuple_of(_a(int), KEYS, CELL))),
        ),
        "related": Form("{key: {name: [key, …]}}", _dict_of(_dict_of(KEYS))),
    },
    Intervals: {
        "rows": Form(
            "{row: (key, Cell(…)) or None}", _dict_of(_optional(_tuple_of(_anything, CELL)))
        ),
        "results": Form("{(row, key): Cell(…)}", _dict_of(CELL)),
    },
    Ledger: {
        "rows": Form(
            "{key: (text, Cell(…) or None)}", _dict_of(_tuple_of(_anything, _optional(CELL)))
        ),
        "cursor": Form("(key, text)", _optional(_tuple_of(_anything, TEXT))),
        "totals": Form("{text: Cell(…)}", _dict_of(CELL)),
        "headings": Form("(text, text)", _tuple_of(TEXT, TEXT)),
    },
    Content: {
        "titles": Form("{row: text}", _dict_of(_optional(TEXT))),
        "notes": Form("{row: text}", _dict_of(_anything)),
        "moments": Form("{key: Cell(…)}", _dict_of(CELL)),
        "facts": Form("{key: Cell(…)}", _dict_of(CELL)),
    },
}


def wrong_forms(declared: StateView, content: object) -> Iterator[str]:
    """What is wrong with the declaration or with what the view has returned, and what to write."""
    yield from _wrong_declaration(declared)
    for kind, forms in FORMS.items():
        for name, (written, fits) in forms.items() if isinstance(content, kind) else ():
            if not fits(value := getattr(content, name)):
                came = quoted(_wrong_entry(value, fits))
                yield f"write `{name}` of {type(content).__name__} as `{written}`, not {came}"


def _wrong_entry(value: object, fits: Fits) -> object:
    """Of a dict, only the first entry that does not fit."""
    entries = ({key: one} for key, one in value.items()) if isinstance(value, Mapping) else ()
    return next((entry for entry in entries if not fits(entry)), value)


def _wrong_declaration(declared: StateView) -> Iterator[str]:
    arguments = ("self", "view", "node") if declared.per else ("self", "view")
    try:
        signature(declared.method).bind(*arguments)
    except TypeError:
        yield f"write `def {declared.name}({', '.join(arguments)})`"
    texts: dict[str, Any] = {"columns": declared.columns, "colour": declared.colour}
    for name, text in (texts | {str(s): words for s, words in declared.meanings.items()}).items():
        if not isinstance(text, str):
            yield f"`{name}` in @state_view is a text, not {quoted(text)}"
    try:
        declared.colour.format("")
    except LookupError, ValueError:
        yield f'`colour` in @state_view is a template such as "term {{}}", not {declared.colour!r}'
