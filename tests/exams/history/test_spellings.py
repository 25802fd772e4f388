"""However a history is spelled, it gets the clean one's verdicts or a message with the cause."""

from dataclasses import replace

import pytest

from protocols.exams.history.answer import answer
from protocols.exams.history.checks import MODELS
from protocols.exams.history.notation import read_history
from tests.support.history.brute_force import holds, random_history
from tests.support.seeds import has_reached, seeded

STALE = ["no", "yes", "yes"]
CLEAN = "P1: W(x)1 [1,2]\nP2: R(x)nil [3,4]"
JEPSEN = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil"


def before_each_line(prefix, text):
    return "\n".join(prefix + line for line in text.split("\n"))


STALE_READS = [
    CLEAN,
    f"```text\n{CLEAN}\n```",
    before_each_line("> ", f"```\n{CLEAN}\n```"),
    f"Timeline →\n{CLEAN}",
    f"{CLEAN}\nTimeline ───▶",
    f"{JEPSEN}\n;; a remark\n2 :invoke :write 2\n2 :fail :write 2 {{:type :fail}}",
    f"Example 2:\n{CLEAN}",
    f"{CLEAN} ← stale",
    f"{CLEAN} <-- not linearizable, should be 1",
    f"{CLEAN} (stale read)",
    "P1: W(x)1 [1,2] ───▶\nP2: R(x)nil [3,4] ───▶ time",
    "- **P1**: `W(x)1 [1,2]`\n- **P2**: `R(x)nil [3,4]`",
    "P1: |--Wx1--|\nP2: ----------- |--R(x)nil--| (stale)",
    "P1: |--Wx1--|\nP2: ----------- |--R(x)nil--| [should be 1]",
    "A: write(1) [1,2]\nB: read() -> null [3,4]",
    f"{CLEAN}\nP3: write(2) -> failed [0,9]",
    f"{CLEAN}\nP3: W(x)2 [0,1] (failed) read(x) -> failed [5,6]",
    f"{CLEAN}\nP3: read failed [0,1] read(x) [5,6] -> error",
    f"{CLEAN}\nP3: cas(x,1,2) -> aborted [0,9]",
    f"{CLEAN}\nP3: cas(x,1,2) -> no effect [0,1] R(x) -> no effect [2,3] W(x)2 -> no effect [4,5]",
    f"{CLEAN}\nP3: write(2) -> timed out [0,9]\nP4: read() -> timeout [0,9]",
    f"{CLEAN}\nP3: W(x)2 -> unknown [0,9]\nP4: cas(x,5,6) [0,9] crashed",
    JEPSEN,
    JEPSEN.replace(":", ""),
    f"```clj\n{JEPSEN} <- stale\n```",
    before_each_line("INFO  jepsen.util - ", JEPSEN),
    "INFO jepsen.core - Worker 0 starting\n"
    + before_each_line("INFO [2018-06-07 11:48:23,015] jepsen worker 0 - jepsen.util ", JEPSEN),
    f':nemesis :info :start [:isolated {{"n1" #{{"n2"}}}}]\n{JEPSEN}',
    f"{JEPSEN}\n2 :invoke :cas [1 2]\n2 :fail :cas [1 2] :unavailable",
    f"{JEPSEN}\n2 :invoke :cas [1 2]\n2 :info :cas :timed-out\n3 :invoke :read nil",
    "0 :invoke :write [7 1]\n0 :ok :write [7 1]\n1 :invoke :read [7 nil]\n1 :ok :read [7 nil]",
    "0 :invoke :cas [7 [nil 1]]\n0 :ok :cas [7 [nil 1]]\n1 :invoke :r [7 nil]\n1 :ok :r [7 nil]",
]
REFUSALS = {
    "{:process 0, :type :invoke, :f :write, :value 1}": "EDN",
    "#jepsen.history.Op{:index 0, :time 5, :type :invoke}": "EDN",
    '[{"process": 0, "type": "invoke", "f": "write", "value": 1}]': "JSON",
    "0 :invoke :txn [[:r 1 nil] [:w 1 2]]": "transactions",
    "0 :invoke :append [1 2]\n" * 200: "lists",
    "A: W(x)1 (denied)": "how the operation ended",
    "W(x)1 (client B)": "a part of the history",
    "0 :invoke :add 3": "a set or a counter",
    "0 :invoke :enqueue 3": "a queue",
    "0 :invoke :echo 3": "has the function",
    "0 :invoke :read nil\n0 :ok :read #{1 2}": "sets, lists or maps",
    "0 :invoke :read nil\n0 :ok :read [1 2]": "may be a set, a list or [key value]",
    "0 :invoke :write 1 0 :ok :write 1": "the value of a :write",
    "0 :invoke :write 1\n1 :invoke :write [1 2]": "Either all values",
    "0 :invoke :write 1\n0 :ok :write 2": "another key or value",
    "0 :ok :read 1": "has not invoked",
    "0 :invoke :write 1\n0 :info :write 1\n0 :invoke :read nil": "one operation at a time",
    ":invoke :write 1": "a line has a process",
    f"{JEPSEN}\nP1: W(x)1": "a line has a process",
    "A: W(x)1 -> error": "whether the operation took effect",
    "A: write(a) -> failed": "may be the value",
    "A: write(2) -> denied": "may be the value",
    "A: R(x)1 -> failed": "both a result and",
    "A: W(x)1 -> failed [1,]": "both fails and never returns",
    "A: W(x)1 ← lost": "how the operation ended",
    "A: W(x)1 ← first R(x)1": "a part of the history",
    "T1: W(x)1 W(y)1 abort": "is not an operation",
    f"History 1\n{CLEAN}\nHistory 2\n{CLEAN}": "a second history",
}


def variants(text):
    """The text as other editors and people save it."""
    lines = text.split("\n")
    yield from (text, text.upper(), text.lower(), f"\ufeff{text}\n\n")
    yield from (end.join(lines) for end in ("\r\n", "\r", "\n\n", "  \n"))
    yield from (text.replace(" ", space) for space in ("  ", "\t", "\u00a0"))
    yield before_each_line("    ", text)


def outcomes(text):
    answered = answer(text)
    assert "mistake" not in answered, (text, answered)
    return [verdict["outcome"] for verdict in answered["verdicts"]]


@pytest.mark.parametrize("text", STALE_READS, ids=range(len(STALE_READS)))
def test_a_spelling_gets_the_verdicts_of_the_clean_history(text):
    for variant in variants(text):
        assert outcomes(variant) == STALE, variant
        assert not answer(variant)["doubts"], variant


@pytest.mark.parametrize(("text", "cause"), REFUSALS.items(), ids=REFUSALS.values())
def test_a_refusal_names_its_cause(text, cause):
    for variant in variants(text):
        assert cause in answer(variant)["mistake"]["sentence"], variant


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("A: W(s)failed\nB: read(s) -> failed", "counts as the value"),
        ("A: W(x)1\nB: read(x) -> denied", "“denied” counts as a value"),
        ("A: write(1)\nB: write(2) denied", "“denied” counts as a value"),
        ("H: w1(x)1 r2(x)0", "counts as one client"),
        ("0 :invoke :read nil\n0 :ok :read 0", "add the line “initial 0”"),
    ],
)
def test_a_second_meaning_is_named(text, words):
    (doubt,) = answer(text)["doubts"]
    assert words in doubt["sentence"]


def test_an_error_column_is_no_prefix_of_a_log():
    text = "0 :invoke :write 1\n0 :fail :write 1 jepsen.client.Refused by n1"
    assert read_history(text).operations[0].aborted


def test_jepsens_lines_are_the_times_and_its_registers_start_as_nil():
    history = read_history(f"# a comment\n{JEPSEN}")
    assert [(one.client, one.start, one.end) for one in history.operations] == [
        ("P0", 2, 3),
        ("P1", 4, 5),
    ]
    read_of_zero = "0 :invoke :read nil\n0 :ok :read 0"
    assert outcomes(read_of_zero) == ["no"] * 3
    assert outcomes(f"initial 0\n{read_of_zero}") == ["yes"] * 3
    assert answer(read_of_zero)["history"]["otherLines"] == ["initial exactly nil"]


@pytest.mark.parametrize("value", ["0", "2"])
def test_the_reason_says_that_a_failed_write_had_no_effect(value):
    for verdict in answer(f"A: W(x){value} -> failed\nB: R(x){value}")["verdicts"]:
        assert f"A’s W(x){value}→failed had no effect" in verdict["sentence"]


def as_jepsen(history):
    """The history must have no two equal times."""
    events = []
    for one in history.operations:
        value = f"[{one.expected} {one.value}]" if one.kind == "cas" else one.value or "nil"
        asked = "nil" if one.kind == "read" else value
        events.append((one.start, f"{one.client}\t:invoke\t:{one.kind}\t[:{one.key} {asked}]"))
        outcome = "info" if one.pending else "fail" if one.aborted else "ok"
        line = f"{one.client}\t:{outcome}\t:{one.kind}\t[:{one.key} {value}]"
        if not one.pending or one.client == "A":
            events.append((one.end or one.start + 0.001, line))
    return "\n".join(["initial 0", *(line for _, line in sorted(events))])


def as_notation(history):
    lines = ["initial 0"]
    for one in history.operations:
        ending = " -> timeout" if one.pending else ""
        lines.append(f"{one.client}: {one}{ending} [{one.start},{one.end or one.start + 1}]")
    return "\n".join(lines)


def with_failures(history, random):
    """Aborts some operations, and gives all different times."""
    operations = []
    for place, one in enumerate(history.operations):
        aborted = one.failed or (not one.pending and random.random() < 0.25)
        start = one.start * 100 + 2 * place + 1
        end = None if one.pending else one.end * 100 + 2 * place + 2
        value = "" if aborted and one.kind == "read" else one.value
        operations.append(
            replace(one, value=value, failed=False, aborted=aborted, start=start, end=end)
        )
    return replace(history, operations=tuple(operations))


def test_failed_and_unanswered_operations_agree_with_the_definitions():
    seen = set()
    for seed in range(400):
        random = seeded(seed)
        history = with_failures(random_history(random, 6), random)
        happened = tuple(one for one in history.operations if not one.aborted)
        truths = [holds(replace(history, operations=happened), model) for model in MODELS]
        expected = ["yes" if truth else "no" for truth in truths]
        assert outcomes(as_jepsen(history)) == expected, seed
        assert outcomes(as_notation(history)) == expected, seed
        seen.add(tuple(expected))
    assert has_reached(len(seen) >= 3)
