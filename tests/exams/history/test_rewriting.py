"""A history keeps its verdicts when the page rewrites it."""

import re
from collections import Counter
from dataclasses import replace
from itertools import product

import pytest

from protocols.exams.history.answer import answer
from tests.support.history.brute_force import random_history
from tests.support.history.rewriting import meaning, outcomes, page_rewriter
from tests.support.seeds import has_reached, seeded

READ_OF_ZERO = "0 :invoke :read nil\n0 :ok :read 0\n1 :invoke :write 1\n1 :ok :write 1"
INITIAL_LINES = [
    *("", "initial nil", "initial 0", "initial 1", "initial x=0", "x=nil, y=0 # as in class"),
    *("initial exactly nil", "initial exactly y=0"),
]
HISTORIES_OF_EACH_KIND = 120
VERDICTS_MIN = 10
"""of yes and of no, for each model and each kind of history"""


@pytest.fixture(scope="module")
def rewrite():
    with page_rewriter() as function:
        yield function


def varied_history(random):
    """Each of nil and 0 may be read, expected and written. Some operations have no effect."""
    words = {"2": random.choice(["nil", "failed", "2"])}

    def varied(one):
        def value(old, *, is_found):
            is_zero_found = is_found and old == "0"
            return random.choice(["0", "nil"]) if is_zero_found else words.get(old, old)

        aborted = not one.pending and random.random() < 0.15
        is_read = one.kind == "read"
        return replace(
            one,
            value="" if aborted and is_read else value(one.value, is_found=is_read),
            expected=value(one.expected, is_found=True),
            aborted=aborted,
            failed=one.failed and not aborted,
        )

    return [varied(one) for one in random_history(random, 6).operations]


def in_jepsen(operations, random):
    has_keys = len({one.key for one in operations}) > 1
    prefix = random.choice(["", "INFO  jepsen.util - "])
    events = []
    for place, one in enumerate(operations):
        value = f"[{one.expected} {one.value}]" if one.kind == "cas" else one.value or "nil"
        outcome = "fail" if one.aborted or one.failed else "ok"
        ends = [(one.start, "invoke", "nil" if one.kind == "read" else value)]
        ends.append((one.start, "info", value) if one.pending else (one.end, outcome, value))
        for rank, (time, kind, said) in enumerate(ends):
            column = f"[:{one.key} {said}]" if has_keys else said
            line = f"{prefix}{ord(one.client) - ord('A')}\t:{kind}\t:{one.kind}\t{column}"
            events.append((time, place, rank, line))
    return [line for *_, line in sorted(events)]


def in_parley(operations, random):
    share_with_times = random.choice([0, 0.7, 1, 1, 1])
    lines = []
    for one in operations:
        opening, closing = random.choice(["[]", "[]", "[)", "(]"])
        times = f" {opening}{one.start},{'' if one.pending else one.end}{closing}"
        if random.random() >= share_with_times:
            times = " pending" * one.pending
        label = f"read({one.key}) -> error" if one.aborted and one.kind == "read" else one
        lines.append(f"{one.client}: {label}{times}")
    return lines


def check_rewriting(text, rewrite):
    before = answer(text)
    assert "mistake" not in before, (text, before)
    texts = rewrite(before)
    for edit in ("unchanged", "withClient"):
        assert meaning(answer(texts[edit])) == meaning(before), (text, texts[edit])
    if all(one["start"] is None for one in before["history"]["operations"]):
        # Only linearizability depends on the times that “Add times” invents.
        assert outcomes(answer(texts["withTimes"]))[1:] == outcomes(before)[1:], text
    again = rewrite(answer(texts["unchanged"]))["unchanged"]
    assert again == texts["unchanged"], text
    return before


@pytest.mark.soak
@pytest.mark.parametrize("initial", INITIAL_LINES)
@pytest.mark.parametrize("notation", [in_jepsen, in_parley])
def test_rewriting_any_history_keeps_all_its_verdicts(notation, initial, rewrite):
    verdicts, found = Counter(), set()
    for seed in range(HISTORIES_OF_EACH_KIND):
        random = seeded(f"{initial} {seed}")
        operations = varied_history(random)
        before = check_rewriting("\n".join([initial, *notation(operations, random)]), rewrite)
        verdicts.update(enumerate(outcomes(before)))
        found |= {one.value for one in operations if one.kind == "read"}
    assert has_reached(
        min(verdicts[one] for one in product(range(3), ("yes", "no"))) >= VERDICTS_MIN
    ), verdicts
    assert has_reached({"nil", "0"} <= found)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (READ_OF_ZERO, "no"),
        (f"initial y=5\n{READ_OF_ZERO}", "no"),
        ("initial 0\n0 :invoke :read nil\n0 :ok :read nil", "no"),
        ("A: W(x)1 [0,1] W(x)failed [2,3]\nB: read(x) -> error [4,5] R(x)failed [6,7]", "yes"),
        ("initial failed\nA: W(x)1 [0,1] read(x) -> error [2,3]", "yes"),
        ("A: W(x)1 [0.0000001,0.0000002]\nB: R(x)1 [1,2]", "yes"),
    ],
)
def test_examples_keep_their_verdicts(text, expected, rewrite):
    assert outcomes(check_rewriting(text, rewrite)) == [expected] * 3


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("# Exam\nA: W(x)1\nB: R(x)1  R(x)1  # again", None),
        ("A: W(x)1\n# the reader\nB: R(x)1  // fine\n# the end", None),
        ("A: W(x)1  # first\nA: W(x)2\nB: R(x)2", None),
        ("B: R(x)1 [4,5] # late\nB: R(x)1 [0,1]", "B: R(x)1 [0,1]  R(x)1 [4,5]  # late"),
        ("A: W(x)1\nB: R(x)1 ← stale # why", "A: W(x)1\nB: R(x)1  # ← stale # why"),
        ("Example 2:\nA: W(x)1", "# Example 2:\nA: W(x)1"),
    ],
)
def test_a_remark_stays_with_its_operation(text, expected, rewrite):
    rewritten = rewrite(check_rewriting(text, rewrite))["unchanged"]
    assert re.sub("initial.*\n", "", rewritten) == (expected or text)


@pytest.mark.parametrize(
    ("stated", "operation"),
    [("nil", "R(x)0"), ("0", "R(x)⊥"), ("x=0", "R(x)nil"), ("x=nil", "CAS(x,0,1)→true")],
)
def test_a_read_that_differs_from_the_stated_value_is_doubted_or_literal(stated, operation):
    lenient = answer(f"initial {stated}\nP1: {operation} [0,1]")
    (doubt,) = lenient["doubts"]
    assert outcomes(lenient) == ["yes"] * 3
    assert doubt["line"] == 2
    assert "“initial exactly" in doubt["sentence"]
    literal = answer(f"initial exactly {stated}\nP1: {operation} [0,1]")
    assert (outcomes(literal), literal["doubts"]) == (["no"] * 3, [])


@pytest.mark.parametrize(
    ("line", "value"), [("initial exactly", "exactly"), ("init exactly = 5", "5")]
)
def test_exactly_can_still_be_a_key_or_a_value(line, value):
    assert answer(f"{line}\nA: W(exactly)1")["initial"] == {"exactly": value}


@pytest.mark.parametrize("key", ["3", "7f3a", '"1e9"', ":nil", ":x"])
@pytest.mark.parametrize("ending", [":info", ":fail", ":ok"])
def test_a_jepsen_key_that_looks_like_a_value_stays_a_key(rewrite, key, ending):
    checked = answer(
        f"0 :invoke :write [{key} 1]\n0 :ok :write [{key} 1]\n"
        f"1 :invoke :read [{key} nil]\n1 {ending} :read [{key} nil]"
    )
    assert meaning(answer(rewrite(checked)["unchanged"])) == meaning(checked)
