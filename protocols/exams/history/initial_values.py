"""Finds the initial values that a verdict assumes although the text does not state them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import product
from typing import Final

from protocols.exams.history.checks import Model, Verdict, explaining_orders, relevant_operations
from protocols.exams.history.operations import NIL, History, Operation
from protocols.exams.history.orders import Budget, OutOfSteps

_UNREAD: Final = "?"
"""a value that no operation can name"""


def assumed_keys(history: History, model: Model, verdict: Verdict) -> list[str]:
    """The unstated keys on whose initial values a yes or a no relies.

    Empty if all other initial values are known to give the same outcome.
    """
    if verdict.outcome == "yes":
        used = {key for one in verdict.orders.values() for key in _read_first(history, one)}
    else:
        used = {history.operations[i].key for i in verdict.conflict if history.operations[i].reads}
    keys = [key for key in history.unstated if key in used]
    return keys if keys and _may_change(history, model, verdict) else []


def initial_line(history: History, keys: Iterable[str]) -> str:
    """The line that states how these keys start; empty without keys."""
    values = {key: history.initial[key] for key in keys}
    has_both = any(
        one.writes and {one.value, values.get(one.key)} == {"0", NIL} for one in history.operations
    )
    listed = ", ".join(f"{key}={value}" for key, value in values.items())
    return listed and f"initial {'exactly ' * has_both}{listed}"


def keys_to_keep(history: History) -> list[str]:
    """The unstated keys with an operation on 0 or nil: an edit could change how they start."""
    named = {one.key for one in history.operations if {one.value, one.expected} & {"0", NIL}}
    return [key for key in history.unstated if key in named]


def _read_first(history: History, order: Iterable[int]) -> Iterator[str]:
    """The keys whose initial value an operation finds in this order."""
    written = set()
    for one in (history.operations[index] for index in order):
        if one.reads and one.key not in written:
            yield one.key
        if one.writes:
            written.add(one.key)


def _may_change(history: History, model: Model, verdict: Verdict) -> bool:
    budget, whole = Budget(), relevant_operations(history)

    def explained(part: Mapping[int, Operation]) -> Iterator[bool]:
        for other in _with_each_start(history, part):
            yield explaining_orders(other, model, part, budget) is not None

    try:
        if verdict.outcome == "yes":
            return not all(explained(whole))
        conflict = {index: whole[index] for index in verdict.conflict}
        return any(explained(conflict)) and any(explained(whole))  # the first is much faster
    except OutOfSteps:
        return True


def _with_each_start(history: History, part: Mapping[int, Operation]) -> Iterator[History]:
    """With each combination of initial values that these operations can tell apart."""
    values: dict[str, dict[str, None]] = {}
    for one in part.values():
        if one.reads and one.key in history.unstated:
            values.setdefault(one.key, {_UNREAD: None})[one.expected or one.value] = None
    for chosen in product(*values.values()):
        yield replace(
            history, initial={**history.initial, **dict(zip(values, chosen, strict=True))}
        )
