"""Finds a continuation of a run of Paxos in which a given value is chosen.

It lets one proposer and a quorum of the acceptors work while all other messages wait. A
continuation proves that the value is still possible. Finding none proves nothing.
"""

from __future__ import annotations

from itertools import combinations, product
from typing import Final

from protocols.library.paxos import Paxos
from protocols.search.undecided.ordered_run import OrderedRun, Step

PROPOSALS: Final = {"p1": "x", "p2": "y"}
STEPS_PER_NODE_MAX: Final = 12
"""in one continuation: enough for old messages, a refused ballot and a successful one"""


def chosen_value(paxos: Paxos, run: OrderedRun) -> str | None:
    """The value that a quorum has accepted in one ballot, if any."""
    return next((value for _, value in paxos.chosen(run.view())), None)


def continuation(paxos: Paxos, run: OrderedRun, value: str) -> OrderedRun | None:
    """A copy of the run that has gone on until the value is chosen."""
    proposers = sorted(PROPOSALS, key=lambda one: PROPOSALS[one] != value)
    quorums = combinations(paxos.acceptor_ids, paxos.sizes.for_a_ballot)
    for proposer, quorum in product(proposers, quorums):
        ended = _left_alone(paxos, run.copy(), {proposer, *quorum})
        if chosen_value(paxos, ended) == value:
            return ended
    return None


def _left_alone(paxos: Paxos, run: OrderedRun, nodes: set[str]) -> OrderedRun:
    for _ in range(STEPS_PER_NODE_MAX * len(nodes)):
        steps: list[Step] = [one for one in run.waiting() if {one.sender, one.receiver} <= nodes]
        steps = steps or [one for one in run.timeouts() if one.node in nodes]
        if not steps or chosen_value(paxos, run):
            break
        run.take(steps[0])
    return run
