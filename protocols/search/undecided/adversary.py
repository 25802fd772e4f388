"""Each round of the adversary delivers the oldest waiting message, and keeps both values possible.

The proof of Fischer, Lynch and Paterson shows that suitable steps before that message exist
(Lemma 3). Here a breadth-first search finds them.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from itertools import islice
from typing import Final, NamedTuple

from protocols.kernel.common.errors import NotEnabled
from protocols.kernel.simulation.world_state import Flight
from protocols.library._shared.paxos.paxos_acceptors import Accept, Prepare
from protocols.library.paxos import Paxos
from protocols.search.undecided.continuations import PROPOSALS, chosen_value, continuation
from protocols.search.undecided.ordered_run import OrderedRun, Step

BALLOTS: Final = 10
"""that the adversary makes fail"""
ORDERS_MAX: Final = 2_000
"""orders of steps that are tried in one round"""


class Round(NamedTuple):
    """`run` ends with the delivery of `oldest`; round 0 is the start, and has no message.

    `avoided` is the run with an immediate delivery, if the adversary has taken other steps first.
    """

    run: OrderedRun
    continuations: dict[str, OrderedRun]
    oldest: Flight | None = None
    avoided: OrderedRun | None = None


def rounds(paxos: Paxos, start: OrderedRun) -> Iterator[Round]:
    """From round 0 on. Raises NotEnabled if the adversary finds no way to go on."""
    latest = Round(start, _continuations(paxos, start))
    if not latest.continuations:
        raise _gives_up(start)
    yield latest
    while not _is_long_enough(latest.run):
        latest = _next_round(paxos, latest.run.copy())
        yield latest


def _is_long_enough(run: OrderedRun) -> bool:
    """Whether a further ballot has begun, and no Accept of the earlier ones is on its way."""
    started = sorted({one.body.ballot for one in run.events if isinstance(one.body, Prepare)})
    voting = {one.message.ballot for one in run.waiting() if isinstance(one.message, Accept)}
    return len(started) > BALLOTS and voting.isdisjoint(started[:BALLOTS])


def _next_round(paxos: Paxos, run: OrderedRun) -> Round:
    while not run.waiting():  # both values are possible, so some timer is running
        run.take(run.timeouts()[0])
    oldest, avoided = run.waiting()[0], None
    for before in islice(_runs_without(oldest, run), ORDERS_MAX):
        after = _after(before, oldest)
        if found := _continuations(paxos, after):
            return Round(after, found, oldest, avoided)
        avoided = avoided or after
    raise _gives_up(run)


def _runs_without(held: Flight, start: OrderedRun) -> Iterator[OrderedRun]:
    """All ways to go on without this message, those with the fewest steps first."""
    yield start
    queue = deque([start])
    while queue:
        run = queue.popleft()
        steps: list[Step] = [*run.waiting(), *run.timeouts()]
        for step in steps:
            if step != held:
                queue.append(_after(run, step))
                yield queue[-1]


def _after(run: OrderedRun, step: Step) -> OrderedRun:
    longer = run.copy()
    longer.take(step)
    return longer


def _continuations(paxos: Paxos, run: OrderedRun) -> dict[str, OrderedRun]:
    """One for each value, or none at all."""
    if chosen_value(paxos, run):
        return {}
    found = {}
    for value in PROPOSALS.values():
        if not (ended := continuation(paxos, run, value)):
            return {}
        found[value] = ended
    return found


def _gives_up(run: OrderedRun) -> NotEnabled:
    said = f"At tick {run.now}, the adversary has found no way to keep both x and y possible."
    return NotEnabled(said, "Such a way may still exist. Try the default parameters.")
