"""Checks whether the operations of clients are linearizable, and explains it if they are not.

A history is linearizable if each operation can be given one moment between its start and its end,
so that a single copy of the data would give the same results in that order. An operation without an
answer may take effect at any moment after its start, or never.

A protocol derives its clients from `RecordingClient`, and declares `linearizability()` and
`operations_view()` in its class. `check` also accepts a history from elsewhere.

- M. Herlihy, J. Wing: Linearizability: A Correctness Condition for Concurrent Objects. 1990.
- J. Wing, C. Gong: Testing and Verifying Concurrent Objects. 1993. The search for an order.
- G. Lowe: Testing for Linearizability. 2017. The cache of configurations.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import islice
from math import inf
from typing import Any, Final, NamedTuple

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Cell,
    Intervals,
    Recorder,
    Scene,
    View,
    Violation,
    safety,
    state_view,
)

STEPS_MAX: Final = 1_000_000
"""applications of the specification in one check, with its explanation; it is NP-complete"""
_EXPLANATION_STEPS_MAX: Final = STEPS_MAX // 4
"""of these, in one of the searches for the explanation"""
_RESULTS_SHOWN_MAX: Final = 3
"""possible results in a sentence"""
_WORD: Final = re.compile(r"(?!True$|False$)[^\W\d][\w=.-]*")
"""a text that looks like no other value, even without quotes"""
ORDER_SHOWN_MAX: Final = 4
"""operations of the order under the view"""
INVOKED, RETURNED, FAILED, GAVE_UP = "invoked", "returned", "failed", "gave up"


class Operation(NamedTuple):
    """One operation of a client. `end` is None if it has no answer.

    Only the order of `start` and `end` matters. One operation precedes another if its end is lower
    than the other's start. `client` is the name for sentences.
    """

    client: str
    action: str
    argument: Hashable
    result: Hashable
    start: int
    end: int | None


class Specification(NamedTuple):
    """What a single copy of the data does: `apply(state, action, argument)` is `(state, result)`.

    States, arguments and results are hashable, and `apply` is a pure function.
    """

    initial: Hashable
    apply: Callable[[Any, str, Any], tuple[Hashable, Hashable]]


def register(initial: Hashable = None) -> Specification:
    """One value: “write” stores its argument and has no result, “read” returns the value."""
    return Specification(initial, _apply_to_register)


def _apply_to_register(value: Hashable, action: str, argument: Hashable) -> tuple[Any, Any]:
    if action not in ("read", "write"):
        raise ValueError(f"a register has the actions 'read' and 'write', not {action!r}")
    return (argument, None) if action == "write" else (value, value)


REGISTER: Final = register()


# The check


class Conflict(NamedTuple):
    """Why a history is not linearizable.

    `operation` got the first answer that fits no order; `possible` are up to four results that
    would have fitted. Its result would also fit if it had started before `earlier` ended. If no
    earlier start helps, `earlier` is None.

    If finding these takes too many steps, `possible` is empty, and `operation` is the last one
    whose answer the search for an order has rejected.
    """

    operation: Operation
    possible: tuple[Hashable, ...]
    earlier: Operation | None


class Verdict(NamedTuple):
    """An `order` that explains all answers, or else a `conflict`.

    The order has only those operations without an answer that it lets take effect. `steps` counts
    how often the search for it applied the specification.
    """

    order: tuple[Operation, ...]
    conflict: Conflict | None
    steps: int


def check(history: Iterable[Operation], specification: Specification = REGISTER) -> Verdict:
    """Whether the history is linearizable.

    Raises ValueError if an operation ends before its start, or the verdict needs more than
    STEPS_MAX steps.
    """
    operations = tuple(history)
    for one in operations:
        if one.end is not None and one.end < one.start:
            raise ValueError(f"an operation cannot end before it starts: {one}")
    return _check(operations, specification)


@lru_cache(256)  # a property is evaluated at every tick, and most ticks leave the history as it is
def _check(history: tuple[Operation, ...], specification: Specification) -> Verdict:
    search = _Search(history, specification, STEPS_MAX)
    order = search.order()
    if order is not None:
        return Verdict(order, None, search.steps)
    try:
        conflict = _conflict(history, _Searches(specification, STEPS_MAX - search.steps))
    except _TooManySteps:
        conflict = Conflict(search.obstacle(), (), None)
    return Verdict((), conflict, search.steps)


class _TooManySteps(Exception):
    """The explanation has reached its limit."""


class _Searches:
    """The searches for one explanation, which share a number of steps.

    A search from the cache counts too, so that the explanation depends only on the history.
    """

    def __init__(self, specification: Specification, steps_max: int) -> None:
        self._specification = specification
        self._steps_max = steps_max
        self._steps: dict[tuple[Operation, ...], int] = {}

    def finished(self, operations: Sequence[Operation]) -> _Search:
        """The search in this history. Raises _TooManySteps."""
        history = tuple(operations)
        left = self._steps_max - sum(self._steps.values())
        affordable = history in self._steps or left >= _EXPLANATION_STEPS_MAX
        search = _finished_search(history, self._specification) if affordable else None
        if search is None:
            raise _TooManySteps
        self._steps[history] = search.steps
        return search

    def fits(self, operations: Sequence[Operation]) -> bool:
        """Whether this history is linearizable. Raises _TooManySteps."""
        return self.finished(operations).found


@lru_cache(256)  # a conflict stays the same while the history grows, and so do its searches
def _finished_search(
    history: tuple[Operation, ...], specification: Specification
) -> _Search | None:
    """None if it needs too many steps."""
    search = _Search(history, specification, _EXPLANATION_STEPS_MAX)
    try:
        search.order()
    except ValueError:
        if search.steps <= search.steps_max:
            raise  # from the specification
        return None
    return search


class _Configuration(NamedTuple):
    """The start of an order. `answered` and `unanswered` are its operations, as sets of bits."""

    answered: int
    unanswered: int
    state: Hashable
    last: Operation | None = None
    before: _Configuration | None = None

    def order(self) -> tuple[Operation, ...]:
        backwards, at = [], self
        while at.last is not None and at.before is not None:
            backwards.append(at.last)
            at = at.before
        return tuple(reversed(backwards))


class _Search:
    """A depth-first search that extends an order by each operation that no remaining one precedes.

    The cache skips a configuration if one with the same state and the same answered operations is
    known. That one may also have used only some of the same unanswered operations, because it can
    leave out the others. Orders with the fewest unanswered operations are therefore extended first.
    Without this, each unanswered write would double the work.
    """

    def __init__(
        self, history: Sequence[Operation], specification: Specification, steps_max: int
    ) -> None:
        by_start = sorted(history, key=lambda one: one.start)
        self.answered = [one for one in by_start if one.end is not None]
        self.unanswered = [one for one in by_start if one.end is None]
        self.specification = specification
        self.steps, self.steps_max = 0, steps_max
        self.found = False
        self.rejected: dict[Operation, dict[Hashable, None]] = {}  # results other than the answer

    def order(self) -> tuple[Operation, ...] | None:
        everything = (1 << len(self.answered)) - 1
        waiting = deque([_Configuration(0, 0, self.specification.initial)])
        cache: dict[tuple[int, Hashable], list[int]] = {}
        while waiting:
            at = waiting.popleft()
            if at.answered == everything:
                self.found = True
                return at.order()
            known = cache.setdefault((at.answered, at.state), [])
            if any(used & ~at.unanswered == 0 for used in known):
                continue
            known.append(at.unanswered)
            for after in reversed(list(self._extensions(at))):
                if after.unanswered == at.unanswered:
                    waiting.appendleft(after)
                else:
                    waiting.append(after)
        return None

    def obstacle(self) -> Operation:
        """If there is no order: the last to end of the operations whose answers were rejected."""
        return max(self.rejected, key=_end)

    def _extensions(self, at: _Configuration) -> Iterator[_Configuration]:
        first_end = inf
        first_remaining = (~at.answered & (at.answered + 1)).bit_length() - 1
        for place in range(first_remaining, len(self.answered)):
            one = self.answered[place]
            if one.start > first_end:
                break
            if at.answered >> place & 1:
                continue
            first_end = min(first_end, _end(one))
            state, result = self._apply(at.state, one)
            if result == one.result:
                yield _Configuration(at.answered | 1 << place, at.unanswered, state, one, at)
            else:
                self.rejected.setdefault(one, {})[result] = None
        tried = set()  # equal unanswered operations can replace each other once they have started
        for place, one in enumerate(self.unanswered):
            if one.start > first_end:
                break
            if not at.unanswered >> place & 1 and (one.action, one.argument) not in tried:
                tried.add((one.action, one.argument))
                state, _ = self._apply(at.state, one)
                yield _Configuration(at.answered, at.unanswered | 1 << place, state, one, at)

    def _apply(self, state: Hashable, one: Operation) -> tuple[Hashable, Hashable]:
        self.steps += 1
        if self.steps > self.steps_max:
            raise ValueError(
                f"the linearizability check needs more than {self.steps_max:,} steps for "
                f"{len(self.answered)} operations with an answer and {len(self.unanswered)} "
                "without one; let fewer operations overlap, or check each key of a store alone"
            )
        return self.specification.apply(state, one.action, one.argument)


def _end(operation: Operation) -> float:
    return inf if operation.end is None else operation.end


def _conflict(history: Sequence[Operation], searches: _Searches) -> Conflict:
    """Finds the first answer that fits no order, and then what would have made it fit."""
    fits = searches.fits
    by_end = sorted(history, key=_end)

    def until_answer(place: int) -> list[Operation]:
        running = (one for one in by_end[place + 1 :] if one.start <= _end(by_end[place]))
        return [*by_end[: place + 1], *(one._replace(result=None, end=None) for one in running)]

    answers = range(sum(one.end is not None for one in history))
    place = bisect_left(answers, True, key=lambda place: not fits(until_answer(place)))
    others = until_answer(place)
    wrong = others.pop(place)

    results = sorted(searches.finished([*others, wrong]).rejected.get(wrong, {}), key=str)
    fitting = (one for one in results if fits([*others, wrong._replace(result=one)]))
    possible = tuple(islice(fitting, _RESULTS_SHOWN_MAX + 1))  # one more tells that there are more

    preceding = [one for one in reversed(by_end) if _end(one) < wrong.start]
    overlapping = bisect_left(
        preceding, True, key=lambda one: fits([*others, wrong._replace(start=one.end or 0)])
    )
    earlier = preceding[overlapping] if overlapping < len(preceding) else None
    return Conflict(wrong, possible, earlier)


# The history of a run


class RecordingClient[P](Recorder[P]):
    """A client that records its operations, one after the other. A retry is no new operation.

    If the client crashes or invokes the next operation first, an operation stays without an answer.
    """

    def invoked(self, action: str, argument: Hashable = None) -> None:
        """An operation starts, such as `invoked("write", "a")` or `invoked("read")`."""
        self.record((INVOKED, action, argument))

    def returned(self, result: Hashable = None) -> None:
        """The operation ends with this result. A write to a register has none."""
        self._end_operation(RETURNED, result)

    def failed(self) -> None:
        """The operation ends, and it is certain that it never takes effect."""
        self._end_operation(FAILED)

    def gave_up(self) -> None:
        """The client no longer waits for an answer. The operation may still take effect.

        Does nothing if no operation is running, so a client can call it whenever it restarts.
        """
        if self._has_running_operation():
            self._end_operation(GAVE_UP)

    def _has_running_operation(self) -> bool:
        return bool(self.records) and self.records[-1][1][0] == INVOKED

    def _end_operation(self, outcome: str, result: Hashable = None) -> None:
        if not self._has_running_operation():
            raise ValueError(f"{self.title} has no running operation: call `invoked` first")
        self.record((outcome, result))


def history_of(view: View) -> list[Operation]:
    """The operations of all recording clients, except those that have failed."""
    return [
        operation
        for client in view.each(RecordingClient)
        for operation, outcome in _operations(client.title, tuple(client.records))
        if outcome != FAILED
    ]


@lru_cache(256)
def _operations(
    client: str, records: tuple[tuple[int, Any], ...]
) -> tuple[tuple[Operation, str], ...]:
    """Each operation with the kind of its last record."""
    found: list[tuple[Operation, str]] = []
    for number, (kind, *details) in records:
        if kind == INVOKED:
            action, argument = details
            found.append((Operation(client, action, argument, None, number, None), kind))
        elif kind == RETURNED:
            found[-1] = (found[-1][0]._replace(result=details[0], end=number), kind)
        else:
            found[-1] = (found[-1][0], kind)
    return tuple(found)


# The property and the view


def linearizability(specification: Specification = REGISTER) -> Any:
    """The safety property `linearizable`. Assign it to that name in the protocol's class."""

    @safety(
        "Every operation seems to take effect at one moment between its start and its end",
        title="Linearizability",
        premise=_has_answer,
    )
    def linearizable(_protocol: object, view: View) -> str | None:
        conflict = check(history_of(view), specification).conflict
        return _violation(conflict, view) if conflict else None

    return linearizable


def _has_answer(_protocol: object, view: View) -> bool:
    return any(one.end is not None for one in history_of(view))


def operations_view(specification: Specification = REGISTER) -> Any:
    """The state view `operations`. Assign it to that name in the protocol's class.

    The property `linearizable` marks the operations that cannot be ordered.
    """

    @state_view(
        "Does one order explain all answers?",
        final="answered", held="running", missing="no answer", gone="failed",
    )  # fmt: skip
    def operations(_protocol: object, view: Scene) -> Intervals:
        rows: dict[str, tuple[Hashable, Cell] | None] = {}
        results = {}
        for client in view.each(RecordingClient):
            rows[client.id] = None
            own = _operations(client.title, tuple(client.records))
            for one, outcome in own[-2:]:  # one step can end an operation and start the next
                if outcome == INVOKED and one is own[-1][0] and client.id not in view.down:
                    rows[client.id] = (one.start, _cell(one, HELD))
                else:
                    state = {RETURNED: FINAL, FAILED: GONE}.get(outcome, MISSING)
                    results[client.id, one.start] = _cell(one, state)
        return Intervals(rows, results, caption=_caption(check(history_of(view), specification)))

    return operations


def why_not_linearizable(conflict: Conflict) -> str:
    """Two sentences: which answer fits no order, and which answers would have."""
    wrong, possible, earlier = conflict
    if not possible:
        return "No order of the operations explains all answers. Too many overlap to say why."
    said = f"{_named(wrong)} returned {_value(wrong.result)}, "
    if earlier is None:
        said += "but no order of the operations gives this result."
    else:
        ended = "ended" if earlier.result is None else f"returned {_value(earlier.result)}"
        said += f"although it started after {_named(earlier)} had {ended}."
    results = " or ".join(map(_value, possible[:_RESULTS_SHOWN_MAX]))
    examples = "a result such as " if len(possible) > _RESULTS_SHOWN_MAX else ""
    return f"{said} It had to return {examples}{results}."


def _violation(conflict: Conflict, view: View) -> Violation:
    if not conflict.possible:
        return Violation(why_not_linearizable(conflict))
    ids = {client.title: client.id for client in view.each(RecordingClient)}
    wrong, earlier = conflict.operation, conflict.earlier
    cells = {(ids[wrong.client], wrong.start): f"got {_value(wrong.result)}, which fits no order"}
    if earlier is not None:
        cells[ids[earlier.client], earlier.start] = ""
    subjects = dict.fromkeys(f"{client}.records" for client, _ in cells)
    return Violation(why_not_linearizable(conflict), *subjects, cells=cells)


def _caption(verdict: Verdict) -> str:
    if verdict.conflict:
        return f"No. {why_not_linearizable(verdict.conflict)}"
    if not verdict.order:
        return "No operation has an answer yet."
    shown = [_label(one) for one in verdict.order[-ORDER_SHOWN_MAX:]]
    omitted = ["…"] if len(verdict.order) > ORDER_SHOWN_MAX else []
    return f"Yes, this order: {', '.join([*omitted, *shown])}."


def _cell(one: Operation, state: Any) -> Cell:
    return Cell(_label(one), one.result if one.argument is None else one.argument, state)


def _label(one: Operation) -> str:
    """“write a”, “read”, “read a” or “add 1: 3”."""
    values = [_value(value) for value in (one.argument, one.result) if value is not None]
    return f"{one.action} {': '.join(values)}".strip()


def _named(one: Operation) -> str:
    """“C1's write of a”."""
    argument = "" if one.argument is None else f" of {_value(one.argument)}"
    return f"{one.client}'s {one.action}{argument}"


def _value(value: Hashable) -> str:
    """A text has quotes unless it is a word, so that “”, “1” and 1 look different."""
    if isinstance(value, str) and not _WORD.fullmatch(value):
        return f"“{repr(str(value))[1:-1]}”"
    return "no value" if value is None else str(value)
