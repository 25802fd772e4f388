"""A verdict names the initial values that it assumes, and the page's edits keep them."""

from collections import Counter
from dataclasses import replace
from itertools import product

import pytest

from protocols.exams.history.answer import answer
from protocols.exams.history.checks import check
from protocols.exams.history.examples import EXAMPLES
from protocols.exams.history.notation import read_history
from tests.support.history.brute_force import random_history
from tests.support.history.rewriting import outcomes
from tests.support.seeds import has_reached, seeded

DURING_A_WRITE = "P1: W(x)1 [1,9]\nP2: R(x)0 [2,4]  R(x)1 [6,8]\nP3: R(x)0 [3,7]"


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (DURING_A_WRITE, "Linearizable if x starts as 0"),
        (f"{DURING_A_WRITE}\nP4: W(x)0 [20,22]", "Not linearizable if x starts as nil"),
        ("A: R(x)5 [0,1] R(y)5 [2,3]", "Not linearizable if x starts as nil"),
        ("A: R(x)0 [0,1] R(y)nil [2,3]", "Linearizable if x starts as 0 and y as nil"),
        ("0 :invoke :read nil\n0 :ok :read nil", "Linearizable if x starts as nil"),
        (
            "initial x=0\nA: R(x)nil [0,1]",
            "Linearizable if a read of 0 or nil finds the initial value",
        ),
        (f"initial 0\n{DURING_A_WRITE}", "Linearizable"),
        ("A: W(x)1 [0,1] W(x)2 [2,3] R(x)1 [4,5]", "Not linearizable"),
    ],
)
def test_a_verdict_says_what_it_assumes(text, title):
    assert answer(text)["verdicts"][0]["title"] == title


@pytest.mark.parametrize("text", EXAMPLES.values())
def test_no_example_needs_an_assumption(text):
    assert not answer(text)["assumedLine"]


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (DURING_A_WRITE, f"{DURING_A_WRITE}\nP4: W(x)0 [20,22]", "yes"),
        ("A: W(x)0 [0,1]\nB: R(x)0 [2,3]", "B: R(x)0 [2,3]", "no"),
        ("A: R(x)0 [0,1]\nB: W(x)1 [2,3]", "B: W(x)1 [2,3]", "yes"),
    ],
)
def test_an_edit_keeps_the_initial_value(before, after, expected):
    first = answer(before)
    edited = answer("\n".join([*first["history"]["otherLines"], after]))
    assert (edited["initial"], outcomes(edited)[0]) == (first["initial"], expected)


def test_a_verdict_has_a_condition_exactly_if_another_initial_value_changes_it():
    seen = Counter()
    for seed in range(150):
        text = "\n".join(
            f"{one.client}: {one} [{one.start},{'' if one.pending else one.end}]"
            for one in random_history(seeded(seed), 5).operations
        )
        history, answered = read_history(text), answer(text)
        values = {"other", *(v for one in history.operations for v in (one.value, one.expected))}
        others = [
            check(replace(history, initial=dict(zip(history.initial, chosen, strict=True))))
            for chosen in product(sorted(values - {""}), repeat=len(history.initial))
        ]
        for verdict in answered["verdicts"]:
            depends = any(one[verdict["model"]].outcome != verdict["outcome"] for one in others)
            assert bool(verdict["condition"]) == depends, (text, verdict)
            seen[verdict["outcome"], depends] += 1
        stated = answer(f"{answered['assumedLine']}\n{text}")
        assert (outcomes(stated), stated["assumedLine"]) == (outcomes(answered), ""), text
    assert has_reached(min(seen[one] for one in product(("yes", "no"), (True, False))) >= 5), seen
