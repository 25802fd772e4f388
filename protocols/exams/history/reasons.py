"""Explains why some operations contradict each other, step by step, as a teacher would.

The verdict comes from `checks`. This module only looks for a short argument: it derives what must
come before what, until a read would have to return an overwritten or a future value.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise, permutations
from typing import NamedTuple

from protocols.exams.history.checks import Model
from protocols.exams.history.limits import CASES_MAX
from protocols.exams.history.operations import History
from protocols.exams.history.orders import Predecessors, with_edge

Edge = tuple[int, int]
"""one operation comes before another"""
Sources = Mapping[int, int | None]
"""for some readers, the write that each has read; None stands for the initial value"""


class Reason(NamedTuple):
    """A sentence, the steps that lead to it, and the edges that those steps derive."""

    sentence: str
    steps: tuple[str, ...] = ()
    edges: tuple[Edge, ...] = ()


def explain(history: History, model: Model, conflict: Sequence[int]) -> Reason:
    """Why these operations have no order in this model."""
    found = _Argument(history, model, conflict).refute({})
    return found or Reason(
        f"A complete search found no way to order these {len(conflict)} operations "
        "that explains all their results."
    )


class _Argument:
    """Distinguishes cases where a reader has several possible writes."""

    def __init__(self, history: History, model: Model, conflict: Sequence[int]) -> None:
        self._history = history
        self._model: Model = model
        self._conflict = conflict
        self._cases_left = CASES_MAX

    def refute(self, assumed: Sources) -> Reason | None:
        """Why the readers cannot have read from these writes. None if no short argument exists."""
        sources = dict(assumed)
        while True:
            choices = {read: self._choices(read) for read in self._open_readers(sources)}
            read = min(choices, key=lambda one: len(choices[one]), default=None)
            if read is None or len(choices[read]) > 1:
                break
            if not choices[read]:
                return Reason(_never_written(self._history, read))
            sources[read] = choices[read][0]
        found = self._contradiction(sources)
        if found or read is None:
            return found
        return self._by_cases(sources, read, choices[read])

    def _open_readers(self, sources: Sources) -> Iterator[int]:
        for index in self._conflict:
            one = self._history.operations[index]
            took_effect = not one.pending or index in sources.values()
            if one.reads and took_effect and index not in sources:
                yield index

    def _choices(self, read: int) -> list[int | None]:
        operations = self._history.operations
        reader = operations[read]
        writes = [index for index in self._conflict if reader.can_read_from(operations[index])]
        return [None, *writes] if reader.accepts(self._history.initial[reader.key]) else [*writes]

    def _contradiction(self, sources: Sources) -> Reason | None:
        operations = self._history.operations
        # In the causal model, one order has to explain only the reads of one client.
        clients = dict.fromkeys(operations[read].client for read in sources)
        for client in clients if self._model == "causal" else [None]:
            derivation = _Derivation(self._history, self._conflict, client)
            if found := derivation.contradiction(sources, real_time=self._model == "linearizable"):
                return found
        return None

    def _by_cases(self, sources: Sources, read: int, writes: list[int | None]) -> Reason | None:
        self._cases_left -= len(writes)
        if self._cases_left < 0:
            return None
        name, steps = self._history.name, []
        for write in writes:
            case = self.refute({**sources, read: write})
            if case is None:
                return None
            source = "the initial value" if write is None else f"from {name(write)}"
            steps.append(
                " ".join([f"Suppose that {name(read)} reads {source}.", *case.steps, case.sentence])
            )
        sentence = (
            f"{name(read)} has {len(writes)} possible sources, and each leads to a contradiction."
        )
        return Reason(sentence, tuple(steps))


class _Fact(NamedTuple):
    """Why an edge holds, and the edges from which that follows."""

    sentence: str
    premises: tuple[Edge, ...] = ()


class _Derivation:
    """What must come before what: in the order of one client, or with None in the order of all."""

    def __init__(self, history: History, conflict: Sequence[int], client: str | None) -> None:
        self._history = history
        self._conflict = conflict
        self._client = client
        self._facts: dict[Edge, _Fact] = {}
        self._before: Predecessors = dict.fromkeys(conflict, 0)

    def contradiction(self, sources: Sources, *, real_time: bool) -> Reason | None:
        """Derives edges until a read is impossible, or nothing more follows."""
        operations, name = self._history.operations, self._history.name
        self._add_given_order(real_time=real_time)
        for read, write in sources.items():
            if write is None:
                continue
            if self._precedes(read, write):
                sentence = (
                    f"{name(read)} reads from {name(write)}, but must come before that write."
                )
                return self._reason(sentence, self._path(read, write))
            self._add((write, read), _Fact(f"{name(read)} reads from {name(write)}."))
        rivals = [
            (read, write, other)
            for read, write in sources.items()
            if self._client in (None, operations[read].client)
            for other in self._conflict
            if other not in (read, write) and operations[other].writes
            if operations[other].key == operations[read].key
        ]
        while True:
            for read, write, other in rivals:
                if self._precedes(write, other) and self._precedes(other, read):
                    path = (*self._path(write, other), *self._path(other, read))
                    return self._reason(_overwritten(self._history, read, write, other), path)
            derived = next(self._consequences(rivals), None)
            if derived is None:
                return None
            self._add(*derived)

    def _add_given_order(self, *, real_time: bool) -> None:
        operations, name = self._history.operations, self._history.name
        for first, second in permutations(self._conflict, 2):
            if self._history.in_program_order(first, second):
                sentence = f"{name(first)} comes before {name(second)} in program order."
            elif real_time and operations[first].ends_before(operations[second]):
                sentence = f"{name(first)} ends before {name(second)} starts."
            else:
                continue
            self._add((first, second), _Fact(sentence))

    def _consequences(
        self, rivals: Sequence[tuple[int, int | None, int]]
    ) -> Iterator[tuple[Edge, _Fact]]:
        """No other write of the key may lie between a write and its reader."""
        name = self._history.name
        scope = f"For {self._client}, " if self._client else ""
        for read, write, other in rivals:
            if write is None or self._precedes(other, write) or not self._precedes(other, read):
                continue
            sentence = (
                f"{scope}{name(other)} must come before {name(write)}, "
                f"because {name(read)} comes after both and reads from {name(write)}."
            )
            yield (other, write), _Fact(sentence, self._path(other, read))
        for read, write, other in rivals:
            if self._precedes(write, other) and not self._precedes(read, other):
                sentence = (
                    f"{scope}{name(read)} must come before {name(other)}, "
                    f"which overwrites {_value_of(self._history, read, write)}."
                )
                yield (read, other), _Fact(sentence, self._path(write, other))

    def _add(self, edge: Edge, fact: _Fact) -> None:
        self._facts.setdefault(edge, fact)
        self._before = with_edge(self._before, *edge)

    def _precedes(self, first: int | None, second: int) -> bool:
        return first is None or bool(self._before[second] >> first & 1)

    def _path(self, first: int | None, last: int) -> tuple[Edge, ...]:
        """The fewest known edges that lead from one operation to a later one."""
        if first is None:
            return ()
        paths: dict[int, tuple[int, ...]] = {first: (first,)}
        waiting = deque([first])
        while last not in paths:
            at = waiting.popleft()
            for following in self._conflict:
                if (at, following) in self._facts and following not in paths:
                    paths[following] = (*paths[at], following)
                    waiting.append(following)
        return tuple(pairwise(paths[last]))

    def _reason(self, sentence: str, path: Sequence[Edge]) -> Reason:
        steps: dict[Edge, str] = {}

        def add(edges: Sequence[Edge]) -> None:
            for edge in edges:
                if edge not in steps:
                    add(self._facts[edge].premises)
                    steps[edge] = self._facts[edge].sentence

        add(path)
        return Reason(sentence, tuple(steps.values()), tuple(steps))


def _value_of(history: History, read: int, write: int | None) -> str:
    if write is None:
        return f"the initial value {history.initial[history.operations[read].key]}"
    return f"the value {history.operations[write].value}"


def _overwritten(history: History, read: int, write: int | None, other: int) -> str:
    return (
        f"{history.name(read)} reads {_value_of(history, read, write)}, "
        f"but {history.name(other)} must already have overwritten it."
    )


def _never_written(history: History, read: int) -> str:
    one, name = history.operations[read], history.name(read)
    if one.failed:
        return f"{name} fails, but {one.key} never has another value than {one.expected}."
    value = one.value if one.kind == "read" else one.expected
    for index, other in enumerate(history.operations):
        if other.aborted and one.can_read_from(replace(other, aborted=False)):
            return (
                f"{name} reads the value {value}, but {history.name(index)} had no effect, "
                f"and no other operation writes {value} to {one.key}."
            )
    return (
        f"{name} reads the value {value}, but {one.key} starts as {history.initial[one.key]} "
        f"and no other operation writes {value} to it."
    )
