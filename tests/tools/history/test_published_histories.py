"""Histories from courses and papers get the published verdicts, with reasons."""

import pytest

from protocols.tools.history.answer import answer
from protocols.tools.history.examples import EXAMPLES

STALE_READ = "A: W(x)1 [0,2]\nB: W(x)2 [3,10]\nC: R(x)2 [4,5]\nD: R(x)1 [6,7]"


def verdicts(text):
    return {one["model"]: one for one in answer(text)["verdicts"]}


def outcomes(text):
    return [one["outcome"] for one in verdicts(text).values()]


def test_after_one_read_of_a_running_write_no_read_returns_the_old_value():
    """A Cambridge exercise."""
    assert outcomes(STALE_READ) == ["no", "yes", "yes"]
    verdict = verdicts(STALE_READ)["linearizable"]
    assert verdict["conflict"] == (0, 1, 2, 3)
    assert verdict["sentence"] == (
        "D’s R(x)1 reads the value 1, but B’s W(x)2 must already have overwritten it."
    )
    assert verdict["steps"] == (
        "A’s W(x)1 ends before B’s W(x)2 starts.",
        "C’s R(x)2 reads from B’s W(x)2.",
        "C’s R(x)2 ends before D’s R(x)1 starts.",
    )
    assert outcomes(STALE_READ.replace("R(x)1", "R(x)2")) == ["yes", "yes", "yes"]


@pytest.mark.parametrize(
    ("text", "sequential", "causal"),
    [
        # Ahamad et al., figures 1 and 2
        ("p1: w(x)0 r(x)1\np2: w(x)1 r(x)0", "no", "yes"),
        ("p1: w(x)0 w(x)1\np2: r(x)1 w(y)2\np3: r(y)2 r(x)0", "no", "no"),
        # Tanenbaum and van Steen
        ("P1: W(x)a\nP2: R(x)NIL R(x)a", "yes", "yes"),
        ("P1: W(x)a\nP2: W(x)b\nP3: R(x)b R(x)a\nP4: R(x)b R(x)a", "yes", "yes"),
        ("P1: W(x)a\nP2: W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b", "no", "yes"),
        (
            "P1: W(x)a W(x)c\nP2: R(x)a W(x)b\nP3: R(x)a R(x)c R(x)b\nP4: R(x)a R(x)b R(x)c",
            "no",
            "yes",
        ),
        ("P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b", "no", "no"),
        # Each key alone is sequentially consistent.
        ("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0", "no", "yes"),
        # In causal memory, a client cannot change its mind about two concurrent writes.
        ("P1: W(x)1\nP2: W(x)2 R(x)1 R(x)2", "no", "no"),
        # Of two equal writes, only one gives a causal order without a cycle.
        ("P1: R(y)1 W(x)1\nP2: R(x)1 W(y)1\nP3: W(x)1", "yes", "yes"),
        ("P1: R(y)1 W(x)1\nP2: R(x)1 W(y)1", "no", "no"),
        ("P1: cas(x,0,1) → true\nP2: cas(x,0,2) → true", "no", "yes"),
    ],
)
def test_histories_without_times(text, sequential, causal):
    assert outcomes(text) == ["no times", sequential, causal]
    assert not any("complete search" in one["sentence"] for one in verdicts(text).values())


def test_a_conflict_leaves_out_what_does_not_matter():
    text = "P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b W(y)c"
    assert verdicts(text)["causal"]["conflict"] == (0, 1, 2, 3, 4)


def test_equal_values_are_explained_case_by_case():
    verdict = verdicts("A: W(x)1 [0,1] W(x)2 [4,5]\nB: W(x)1 [2,3] R(x)1 [6,7]")["linearizable"]
    assert [step.partition(".")[0] for step in verdict["steps"]] == [
        "Suppose that B’s R(x)1 reads from A’s W(x)1",
        "Suppose that B’s R(x)1 reads from B’s W(x)1",
    ]


def test_equal_times_overlap_except_within_a_client():
    verdict = verdicts("A: W(x)1 [1,3]\nB: R(x)0 [3,5]")["linearizable"]
    assert verdict["outcome"] == "yes"
    assert "counts as an overlap" in verdict["notes"][0]
    assert outcomes("A: W(x)1 [1,3] R(x)0 [3,5]") == ["no", "no", "no"]


def test_missing_times_are_named():
    assert "B’s R(x)1 has none" in verdicts("A: W(x)1 [1,3]\nB: R(x)1")["linearizable"]["sentence"]


def test_the_examples_show_what_their_titles_say():
    assert {title: outcomes(text) for title, text in EXAMPLES.items()} == {
        "Reads during a write": ["yes", "yes", "yes"],
        "A stale read": ["no", "yes", "yes"],
        "Two compare-and-sets succeed": ["no", "no", "yes"],
        "A write that never returns": ["yes", "yes", "yes"],
        "Two orders of the same writes": ["no times", "no", "yes"],
        "Each misses the other’s write": ["no times", "no", "yes"],
        "An answer before its question": ["no times", "no", "no"],
    }
