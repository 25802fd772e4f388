"""Removes the steps that a violation does not need, far more quickly than the simulation could."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from protocols.kernel.authoring.handler import Recovered, TimedOut
from protocols.search.untimed.inputs import Input
from protocols.search.untimed.run import UntimedRun


def shortened(run: UntimedRun, shows: Callable[[UntimedRun], bool]) -> UntimedRun:
    """A run with fewer steps that `shows` accepts, by delta debugging.

    A timeout or a request is removed first: all deliveries that it causes go with it.
    """
    while True:
        length = len(run.path)
        for place in reversed(range(len(run.states), length)):
            if place < len(run.path) and not run.path[place].sender:
                run = _without(run, place, 1, shows)
        for size in (16, 4, 1):
            for place in reversed(range(len(run.states), len(run.path), size)):
                run = _without(run, place, size, shows)
        if len(run.path) == length:
            return run


def _without(
    run: UntimedRun, place: int, size: int, shows: Callable[[UntimedRun], bool]
) -> UntimedRun:
    tried = _replayed(run, [*run.path[len(run.states) : place], *run.path[place + size :]])
    return tried if shows(tried) else run


def _replayed(model: UntimedRun, steps: Sequence[Input]) -> UntimedRun:
    """The run with those of the steps that are still possible. It has no duplicate of a message
    that is delivered only once in `model`.
    """
    run = UntimedRun(model.inputs, model.traitors, fifo=model.fifo)
    for one in steps:
        run.put_all_aside()
        if (one.node in run.down) != isinstance(one.cause, Recovered):
            continue
        if not one.sender:
            if one in run.timers or not isinstance(one.cause, TimedOut):
                run.apply(one)
        elif one.honest in (waiting := run.waiting.get(one.channel, ())):
            run.take(one.honest)
            run.apply(one)
        elif 0 < run.path.count(one) < model.path.count(one) and not run.fifo:
            run.apply(one)
        elif alike := [other for other in waiting if other.kind == one.kind]:
            run.take(alike[-1])  # after an earlier removal it may carry another term, for example
            run.apply(alike[-1])
    return run
