"""On random small histories, the checks agree with the definitions, and their evidence is valid."""

from collections import Counter
from dataclasses import replace
from itertools import pairwise

import pytest

from protocols.exams.history import orders
from protocols.exams.history.checks import check
from protocols.exams.history.reasons import explain
from protocols.services import linearizability
from tests.support.history.brute_force import explains, holds, part_of, random_history
from tests.support.seeds import has_reached, seeded


def smaller_conflicts(history, conflict):
    """Without one operation, and without all that could have read from a missing one."""
    operations = history.operations
    for index in conflict:
        gone = {index}
        for _ in conflict:
            gone |= {
                i for i in conflict for w in gone if operations[i].can_read_from(operations[w])
            }
        yield [one for one in conflict if one not in gone]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "operations_max"), [(600, 6), pytest.param(3_000, 7, marks=pytest.mark.long_soak)]
)
def test_verdicts_orders_and_conflicts(count, operations_max):
    seen = Counter()
    for seed in range(count):
        history = random_history(seeded(seed), operations_max)
        verdicts = check(history)
        seen[tuple(verdict.outcome for verdict in verdicts.values())] += 1
        for model, verdict in verdicts.items():
            if verdict.outcome == "yes":
                assert explains(history, model, verdict.orders), (seed, model)
                continue
            assert verdict.outcome == "no"
            assert not holds(history, model), (seed, model)
            assert not holds(part_of(history, verdict.conflict), model), (seed, model)
            for smaller in smaller_conflicts(history, verdict.conflict):
                assert holds(part_of(history, smaller), model), (seed, model)
            reason = explain(history, model, verdict.conflict)
            assert {index for edge in reason.edges for index in edge} <= set(verdict.conflict)
    assert len(seen) == 4, "each level of the hierarchy occurs"


@pytest.mark.slow
def test_no_argument_refutes_a_sequentially_consistent_history():
    for seed in range(400):
        history = random_history(seeded(seed), 6)
        everything = [
            i for i, one in enumerate(history.operations) if one.writes or not one.pending
        ]
        verdicts = check(history)
        for model in ("linearizable", "sequential", "causal"):
            if verdicts["sequential" if model == "causal" else model].outcome == "yes":
                assert "complete search" in explain(history, model, everything).sentence, seed


def test_larger_histories_agree_with_the_check_of_runs():
    def apply(state, kind, argument):
        key, expected, value = argument
        store = dict(state)
        if kind == "read":
            return state, store[key]
        if kind == "cas" and store[key] != expected:
            return state, False
        return tuple((store | {key: value}).items()), True

    compared = Counter()
    for seed in range(300):
        history = random_history(seeded(seed), 14, clients="ABCDEFGH")
        if any(a.client == b.client and a.end == b.start for a, b in pairwise(history.operations)):
            continue  # that check knows no program order
        recorded = [
            linearizability.Operation(
                one.client,
                one.kind,
                (one.key, one.expected, one.value),
                one.value if one.kind == "read" else not one.failed,
                one.start,
                one.end,
            )
            for one in history.operations
        ]
        specification = linearizability.Specification(tuple(history.initial.items()), apply)
        expected = "no" if linearizability.check(recorded, specification).conflict else "yes"
        assert check(history)["linearizable"].outcome == expected, seed
        compared[expected] += 1
    assert has_reached(min(compared["yes"], compared["no"]) >= 30), compared


@pytest.mark.parametrize("steps", [5, 12, 25])
def test_too_few_steps_give_no_wrong_verdict(monkeypatch, steps):
    histories = [random_history(seeded(seed), 6) for seed in range(100)]
    truths = [check(history) for history in histories]
    monkeypatch.setattr(orders, "STEPS_MAX", steps)
    outcomes = set()
    for history, truth in zip(histories, truths, strict=True):
        for model, verdict in check(history).items():
            outcomes.add(verdict.outcome)
            assert verdict.outcome in ("undecided", truth[model].outcome)
            if verdict.outcome == "no":
                assert not holds(part_of(history, verdict.conflict), model)
    assert "undecided" in outcomes


def test_times_matter_only_for_linearizability():
    for seed in range(100):
        history = random_history(seeded(seed), 6)
        first, *others = history.operations
        partly = check(replace(history, operations=(replace(first, start=None, end=None), *others)))
        linearizable, *weaker = (verdict.outcome for verdict in check(history).values())
        with_fewer_times, *others = (verdict.outcome for verdict in partly.values())
        assert others == weaker
        assert with_fewer_times == "no times" or with_fewer_times == linearizable == "no"
        assert with_fewer_times == "no" or weaker[0] == "yes"
