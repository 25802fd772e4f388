"""Causal memory, as defined by M. Ahamad, G. Neiger, J. Burns, P. Kohli and P. Hutto in 1995.

A writes-into order gives each read one write of its value; a read of the initial value needs none.
With program order it must form a causal order without a cycle. For each client, its own operations
and all writes must have an order that respects the causal order and explains the client's reads.

The paper has no compare-and-set. Here a successful one is a read and a write that are one step for
its own client, and a write for the others. A failed one is a read of any other value.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from protocols.exams.history.operations import Operation
from protocols.exams.history.orders import Budget, Order, Predecessors, find_order, with_edge


class _Choice(NamedTuple):
    """The value that a reader has found, and its write; None stands for the initial value."""

    value: str
    write: int | None


def find_client_orders(
    operations: Mapping[int, Operation],
    before: Predecessors,
    initial: Mapping[str, str],
    budget: Budget,
) -> dict[str, Order] | None:
    """An order for each client, or None. `before` is the program order. Raises OutOfSteps."""
    readers = frozenset(index for index, one in operations.items() if one.reads)
    return _choose_writes(operations, before, initial, budget, readers)


def seen_by(client: str, operations: Mapping[int, Operation]) -> dict[int, Operation]:
    """The client's own operations, and the writes of all others."""
    return {
        index: one if one.client == client or not one.reads else replace(one, kind="write")
        for index, one in operations.items()
        if one.client == client or one.writes
    }


def _choose_writes(
    operations: Mapping[int, Operation],
    before: Predecessors,
    initial: Mapping[str, str],
    budget: Budget,
    readers: frozenset[int],
) -> dict[str, Order] | None:
    """Tries each way to give these readers their writes, beginning with the fewest choices."""
    budget.spend(len(readers))
    choices = {read: list(_choices(read, operations, before, initial)) for read in sorted(readers)}
    read = min(choices, key=lambda one: len(choices[one]), default=None)
    if read is None:
        return _client_orders(operations, before, initial, budget)
    # Later choices only add to the causal order, so they cannot repair what fails already.
    if len(choices[read]) > 1 and _client_orders(operations, before, initial, budget) is None:
        return None
    for value, write in choices[read]:
        reader = operations[read]
        if reader.failed:
            reader = replace(reader, kind="read", value=value, failed=False)
        extended = before if write is None else with_edge(before, write, read)
        orders = _choose_writes(
            {**operations, read: reader}, extended, initial, budget, readers - {read}
        )
        if orders is not None:
            return orders
    return None


def _choices(
    read: int, operations: Mapping[int, Operation], before: Predecessors, initial: Mapping[str, str]
) -> Iterator[_Choice]:
    """Leaves out a choice if another with the same value adds only a part of its causal order."""
    reader = operations[read]
    writes: dict[str, list[int]] = {}
    for index, one in operations.items():
        if reader.can_read_from(one) and not before[index] >> read & 1:
            writes.setdefault(one.value, []).append(index)
    if reader.accepts(initial[reader.key]):
        writes.pop(initial[reader.key], None)
        yield _Choice(initial[reader.key], None)
    for value, equal in writes.items():
        known = [write for write in equal if before[read] >> write & 1]
        earliest = [one for one in equal if not any(before[one] >> other & 1 for other in equal)]
        yield from (_Choice(value, write) for write in known[:1] or earliest)


def _client_orders(
    operations: Mapping[int, Operation],
    before: Predecessors,
    initial: Mapping[str, str],
    budget: Budget,
) -> dict[str, Order] | None:
    orders = {}
    for client in dict.fromkeys(one.client for one in operations.values()):
        order = find_order(seen_by(client, operations), before, initial, budget)
        if order is None:
            return None
        orders[client] = order
    return orders
