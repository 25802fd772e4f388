"""Quorums: any two of them share a node, or an honest node where some nodes may lie."""

from itertools import product

import pytest

from protocols.kernel import Fault
from protocols.services import quorums

NODES = range(1, 40)


@pytest.mark.parametrize("n", NODES)
def test_two_majorities_share_a_node_and_survive_the_crashes(n: int):
    size = quorums.majority(n)
    assert 2 * size > n >= 2 * (size - 1)
    crashes = quorums.crashes_tolerated(n)
    assert n - crashes >= size > n - crashes - 1


@pytest.mark.parametrize("n", NODES)
def test_fewer_than_a_third_of_the_nodes_may_lie(n: int):
    f = quorums.traitors_tolerated(n)
    assert 3 * f < n <= 3 * (f + 1)
    assert quorums.nodes_needed(f) <= n < quorums.nodes_needed(f + 1)


@pytest.mark.slow
@pytest.mark.parametrize(("n", "f"), [(n, f) for n, f in product(NODES, range(13)) if n > 3 * f])
def test_two_byzantine_quorums_share_an_honest_node(n: int, f: int):
    size = quorums.byzantine_quorum(n, f)
    assert 2 * size - n > f >= 2 * (size - 1) - n, "the smallest number that is enough"
    assert size <= n - f, "the honest nodes alone form a quorum"


def test_textbook_numbers():
    assert [quorums.majority(n) for n in (3, 4, 5)] == [2, 3, 3]
    assert [quorums.byzantine_quorum(3 * f + 1, f) for f in (1, 2, 3)] == [3, 5, 7]
    assert quorums.one_honest(2) == 3


def test_crashes_and_lies_count_and_all_else_is_free():
    budget = quorums.byzantine_budget(2, frozenset({Fault.TRAITOR, Fault.DROP}), of=7)
    assert (budget.nodes, budget.of) == (2, 7)
    assert budget.counting == {Fault.TRAITOR, Fault.CRASH}
    assert budget.free == {Fault.DROP}
