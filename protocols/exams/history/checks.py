"""Whether a history is linearizable, sequentially consistent and causally consistent."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import combinations, pairwise
from typing import Final, Literal, NamedTuple

from protocols.exams.history.causal import find_client_orders, seen_by
from protocols.exams.history.operations import History, Operation
from protocols.exams.history.orders import Budget, Order, OutOfSteps, bits, find_order

Model = Literal["linearizable", "sequential", "causal"]
Outcome = Literal["yes", "no", "undecided", "no times"]
MODELS: Final[tuple[Model, ...]] = ("linearizable", "sequential", "causal")
"""each implies the next"""
ALL_CLIENTS: Final = ""


class Verdict(NamedTuple):
    """A "yes" has `orders`: one for ALL_CLIENTS, or in the causal model one for each client.

    A "no" has a `conflict`: operations that contradict each other, with every write that one of
    them could have read. Unless the steps have run out, no such part of them is a conflict.
    """

    outcome: Outcome
    orders: Mapping[str, Order] = {}
    conflict: tuple[int, ...] = ()


def check(history: History) -> dict[Model, Verdict]:
    """The verdict of each model. Operations are given by their indexes in the history."""
    verdicts: dict[Model, Verdict] = {}
    order = None  # of a stronger model, which also explains the weaker ones
    for model in MODELS:
        if order is None:
            verdicts[model] = _verdict(history, model)
            order = verdicts[model].orders.get(ALL_CLIENTS)
        else:
            orders = _for_each_client(history, order) if model == "causal" else {ALL_CLIENTS: order}
            verdicts[model] = Verdict("yes", orders)
    for weaker, stronger in pairwise(reversed(MODELS)):
        is_open = verdicts[stronger].outcome in ("undecided", "no times")
        if is_open and verdicts[weaker].outcome == "no":
            verdicts[stronger] = verdicts[weaker]
    return verdicts


def _verdict(history: History, model: Model) -> Verdict:
    if model != "linearizable" or history.has_times:
        return _searched(history, model)
    # Further times only add constraints, so a contradiction among the given ones stays.
    has_some = any(one.start is not None for one in history.operations)
    if has_some and (verdict := _searched(history, model)).outcome == "no":
        return verdict
    return Verdict("no times")


def relevant_operations(history: History) -> dict[int, Operation]:
    """Those with an effect or a result, by their indexes."""
    return {
        index: one
        for index, one in enumerate(history.operations)
        if one.writes or (one.reads and not one.pending)
    }


def _searched(history: History, model: Model) -> Verdict:
    relevant = relevant_operations(history)
    try:
        orders = explaining_orders(history, model, relevant, Budget())
    except OutOfSteps:
        return Verdict("undecided")
    if orders is None:
        return Verdict("no", conflict=_conflict(history, model, relevant))
    return Verdict("yes", orders)


def explaining_orders(
    history: History, model: Model, part: Mapping[int, Operation], budget: Budget
) -> dict[str, Order] | None:
    """What explains this part of the history, if anything does. Raises OutOfSteps."""
    real_time = model == "linearizable"
    budget.spend(len(part))
    before = {
        second: bits(
            first
            for first, one in part.items()
            if history.in_program_order(first, second) or (real_time and one.ends_before(other))
        )
        for second, other in part.items()
    }
    for effective in _effective_operations(part):
        if model == "causal":
            orders = find_client_orders(effective, before, history.initial, budget)
            if orders is not None:
                return orders
        elif (order := find_order(effective, before, history.initial, budget)) is not None:
            return {ALL_CLIENTS: order}
    return None


def _effective_operations(part: Mapping[int, Operation]) -> Iterator[dict[int, Operation]]:
    """Each selection of the operations that take effect.

    A pending write is always among them, because it does no harm at the end of an order.
    """
    optional = [index for index, one in part.items() if one.pending and one.kind == "cas"]
    useful = [i for i in optional if any(one.can_read_from(part[i]) for one in part.values())]
    for count in range(len(useful) + 1):
        for chosen in combinations(useful, count):
            yield {i: one for i, one in part.items() if i in chosen or i not in optional}


def _for_each_client(history: History, order: Order) -> dict[str, Order]:
    ordered = {index: history.operations[index] for index in order}
    active = {one.client for one in ordered.values()}
    return {one: tuple(seen_by(one, ordered)) for one in history.clients if one in active}


def _conflict(history: History, model: Model, part: dict[int, Operation]) -> tuple[int, ...]:
    """Leaves out one operation after the other, as long as the rest has no order."""
    budget = Budget()
    with suppress(OutOfSteps):
        for index in sorted(part, reverse=True):
            if index in part:
                smaller = _without(part, index)
                if explaining_orders(history, model, smaller, budget) is None:
                    part = smaller
    return tuple(part)


def _without(part: Mapping[int, Operation], index: int) -> dict[int, Operation]:
    """Also leaves out its possible readers: a missing write is no contradiction in the history."""
    rest = dict(part)
    removed = [rest.pop(index)]
    while removed:
        write = removed.pop()
        removed += [rest.pop(i) for i, one in list(rest.items()) if one.can_read_from(write)]
    return rest
