"""The notations of slides and papers, and the refusals."""

import pytest

from protocols.exams.history import limits
from protocols.exams.history.notation import Mistake, read_history, text_beside_operations


def summary(text):
    def times(one):
        end = "" if one.end is None else f"{one.end:g}"
        return "" if one.start is None else f"@{one.start:g}-{end}"

    return " ".join(
        f"{one.client}:{one}{times(one)}{'…' * one.pending}"
        for one in read_history(text).operations
    )


@pytest.mark.parametrize(
    "operations",
    [
        *("W(x)1 R(x)2", "w(x,1) r(x,2)", "write(x, 1), read(x) -> 2", "w(x)=1; r(x)=2"),
        *("set(x,1) get(x) → 2", "put(x, 1) -> ok; get(x) => 2.", "Wx1 Rx2", "Wx=1 Rx:2"),
        *("W(x)1R(x)2", "W(x) 1   R(x) 2", "W(x=1) R(x):2", "write x 1, read x returns 2"),
        *("write x=1; read x -> 2", "x.write(1) x.read() -> 2", "x := 1; r(x)2", "W[x]1 R[x]2"),
        *("write(1) read() → 2", "W(1) R(2)", "W1 R2", "write 1, read 2", "write(1):ok read -> 2"),
        *("W(x)1 → R(x)2", "W(x)1 -- R(x)2 # stale", "W(x)1\tR(x)2 // stale", "W(x)1 read(x) –> 2"),
        *(
            'put("x", "1") get("x") = “2”',
            "w₁(x)1 r₁(x)2",
            "𝑊(𝑥)1\u00a0𝑅(𝑥)\u200b2",
            "W (x) 1 R (x) 2",
        ),
        *("| W(x)1 | | R(x)2 |", "W(x, 1) R(x) ⟶ 2", "W(x←1) R(x→2)", "W(x)1 R(2)"),
        *("Wx(1) Rx(2)", "W(x)1 R(x) ret=2", "W(x)1 [P1] R(x)2", "W(x)1 ✔ R(x)2"),
    ],
)
def test_reads_and_writes(operations):
    assert summary(f"P1: {operations}") == "P1:W(x)1 P1:R(x)2"


@pytest.mark.parametrize(
    "text",
    [
        *("P1: W(x)1\nP2: R(x)1", "\ufeffP1: W(x)1\r\n\r\nP2: R(x)1\r\n", "P1: W(x)1; P2: R(x)1"),
        *(
            "w1(x)1 r2(x)1",
            "w₁(x)1, r₂(x)1",
            "w_1(x)1 r_{2}(x)1",
            "W(x)1\nR(x)1",
            "P1 W(x)1\nP2 R(x)1",
        ),
        *(
            "P₁: W(x)1\rP₂ : R(x)1",
            "P1:\n  W(x)1\nP2:\n  R(x)1",
            "| P1 | W(x)1 | |\n|--|--|\n| P2 | | R(x)1 |",
        ),
        *("• P1: W(x)1\n• P2: R(x)1", "P1:Wx1\n------\nP2:Rx1", "P1: W(x)1\nP2:\np2: R(x)1"),
        *("W(x)1 [P1], R(x)1 [P2]", "--- time --->\nW(x)1\nR(x)1\nTime →"),
    ],
)
def test_clients(text):
    assert summary(text) == "P1:W(x)1 P2:R(x)1"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Client 1: W(x)a R(x)NIL R(x)⊥", "Client 1:W(x)a Client 1:R(x)nil Client 1:R(x)nil"),
        ("Ann: set(k, v1) get(k) → v1", "Ann:W(k)v1 Ann:R(k)v1"),
        ("A: Wxa Rxb W(y)-1.5", "A:W(x)a A:R(x)b A:W(y)-1.5"),
        ("A: write(a) read() -> a", "A:W(x)a A:R(x)a"),
        ("A: W(x)true R(x)ok W(x)r R(x)w", "A:W(x)true A:R(x)ok A:W(x)r A:R(x)w"),
        ("A: W(x)ok W(x)pending R(x)pending", "A:W(x)ok A:W(x)pending A:R(x)pending"),
        ("A: R(x)? (never returns)", "A:R(x)?…"),
        ("R: W(x)1\nW: R(x)1\nR1: R(x)1", "R:W(x)1 W:R(x)1 R1:R(x)1"),
        ("A: cas(x,1,2) -> true", "A:CAS(x,1,2)→true"),
        ("A: CAS(1→2) failed; compareAndSet(x, 2, 3) ok", "A:CAS(x,1,2)→false A:CAS(x,2,3)→true"),
        ("A: W(x)1 pending\nB: R(x)?\nC: cas(x,1,2) → ?", "A:W(x)1… B:R(x)?… C:CAS(x,1,2)→?…"),
        ("A: read(x) [3,]\nB: cas(x,1,2) @4-", "A:R(x)?@3-… B:CAS(x,1,2)→?@4-…"),
        ("A: R(x)1 [5,6]\nA: W(x)1 [1,5]", "A:W(x)1@1-5 A:R(x)1@5-6"),
        ("A: cas(x,1,2) × cas(x,2,3) ✔", "A:CAS(x,1,2)→false A:CAS(x,2,3)→true"),
        ("| A | W(x)1 | R(x)1 |\n| t | 3 | 5 |", "A:W(x)1@3-3 A:R(x)1@5-5"),
        ("| 时间 | 3 | 5 |\n| A | | R(x)1 |", "A:R(x)1@5-5"),
        ("A: [1,2] W(x)1 [3,4] R(x)1", "A:W(x)1@1-2 A:R(x)1@3-4"),
        ("A: W(x)1 @2 R(x)1 [2.5,3]", "A:W(x)1@2-2 A:R(x)1@2.5-3"),
        ("A: |-Wx1-| |--Wx2--|\nB:   |--Rx2--|", "A:W(x)1@3-9 A:W(x)2@11-19 B:R(x)2@5-13"),
        ("|--W(x)1--|\n   |-R(x)1-|", "P1:W(x)1@0-10 P2:R(x)1@3-11"),
    ],
)
def test_other_forms(text, expected):
    assert summary(text) == expected


@pytest.mark.parametrize(
    "times",
    [
        "[3,10]",
        " [3, 10]",
        " @3-10",
        "@3–10",
        " (3,10)",
        " [3..10]",
        " from 3 to 10",
        " 3-10",
        ", [3;10)",
    ],
)
def test_times(times):
    assert summary(f"A: W(x)1{times}") == "A:W(x)1@3-10"
    assert summary(f"A: read(x) -> 1{times}") == "A:R(x)1@3-10"


@pytest.mark.parametrize(
    "times",
    ["[3,]", "[3,∞)", "[3, inf]", "[3,?]", "[3,-]", "@3-", "@3 never returns", "[3,9] timeout"],
)
def test_an_operation_that_never_returns(times):
    assert summary(f"A: W(x)1 {times}") == "A:W(x)1@3-…"


@pytest.mark.parametrize(
    ("text", "initial"),
    [
        ("A: W(x)1 R(y)0", {"x": "nil", "y": "0"}),
        ("A: cas(x,0,1) ok W(x)0", {"x": "0"}),
        ("A: W(x)0\nB: R(x)0", {"x": "nil"}),
        ("A: R(x)nil W(x)0 R(x)0", {"x": "nil"}),
        ("initial x=5, y=a\nA: R(x)5 R(y)a", {"x": "5", "y": "a"}),
        ("Initially, x = y = 7.\nA: R(x)7 R(y)7", {"x": "7", "y": "7"}),
        ("(initially x = 1 and y = 2)\nA: R(x)7 R(y)7", {"x": "1", "y": "2"}),
        ("A: R(x)7 R(y)7\ninit: 7", {"x": "7", "y": "7"}),
        ("x=1, y=2\nA: R(x)7 R(y)7", {"x": "1", "y": "2"}),
    ],
)
def test_initial_values(text, initial):
    assert read_history(text).initial == initial


def test_zero_and_nil_are_the_same_unless_one_is_written():
    assert summary("A: R(x)0 R(x)⊥") == "A:R(x)nil A:R(x)nil"
    assert summary("initial 0\nA: R(x)nil") == "A:R(x)0"
    assert summary("A: W(x)0 R(x)nil R(x)0") == "A:W(x)0 A:R(x)nil A:R(x)0"


def test_comments_and_initial_values_can_be_kept():
    text = "# Exam\ninitial x=1\nA: R(x)1 // fine\nB:"
    kept = text_beside_operations(text, read_history(text))
    assert kept == (["# Exam", "initial x=1"], ["// fine"])
    assert read_history(text).clients == ("A", "B")


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("B: X(x)1", "“X(x)1” is not an operation. Write W(x)1, R(x)1 or CAS"),
        ("B: W(×)b", "letters and digits, unlike “×” in “W(×)”"),
        ("B: W(x)1 stale", "Begin a remark with #"),
        ("B: |--Wx1--| (timed out)", "Begin a remark with #"),
        ("B: |--Wx1--| (did not return)", "Begin a remark with #"),
        ("B: |--Wx1--| (Rx1 follows)", "Begin a remark with #"),
        ("B: W(x)1 [P2]", "has both B and P2"),
        ("W(x)1 [P2], R(x)1", "R(x)1 needs its client"),
        ("B: R(x) [1,2] W(x)1", "needs its result"),
        ("| Time | 2 | 1 |", "is not an operation"),
        ("| B | 1 | 2 |", "is not an operation"),
        ("B: W(x", "is not an operation"),
        ("B: W(x) R(x)1", "needs a value"),
        ("B: write(x)", "needs a value"),
        ("B: R(x) W(x)1", "needs its result"),
        ("B: R(x) Wx1", "needs its result"),
        ("w1(A) r2(A)", "needs a value"),
        ("B: cas(x,1,2)", "needs its result"),
        ("B: cas(x,1,2) -> 1", "true or false, not “1”"),
        ("B: cas(x)", "the expected value and the new value"),
        ("B: W(x,1,2)", "one key and one value"),
        ("B: W(x,a+b)", "letters and digits"),
        ("B: W(x)1 [5,3]", "ends before it starts"),
        ("B: W(x)1 [1,99999999999]", "at most 1,000,000,000"),
        ("B: W(x)1 [1,2] [3,4]", "Times belong to one operation"),
        ("B: W(x)1 [1,5] R(x)1 [4,6]", "one operation at a time"),
        ("B: W(x)1 [1,] R(x)1 [4,6]", "never returns, so B cannot"),
        ("B: R(x)1 [1,]", "has no result"),
        ("B: W(y)1 R(1)", "several keys"),
        ("B: W(x)" + "a" * 17, "at most 16 characters"),
        ("initial", "initial x=0"),
        ("B: W(x)1 initial: R(x)1", "a line of their own"),
        ("initial x=1, x=2", "second initial value"),
        ("B: " + "R(x)1 " * limits.OPERATIONS_MAX, "at most 40 operations"),
        (" ".join(f"C{n}: R(x)1" for n in range(limits.CLIENTS_MAX)), "at most 10 clients"),
        ("#" * limits.TEXT_MAX_CHARACTERS, "at most 4,000 characters"),
    ],
    ids=lambda text: text[:24],
)
def test_a_mistake_has_its_line_and_says_what_is_allowed(line, words):
    with pytest.raises(Mistake) as caught:
        read_history(f"A: W(x)1\r\n\r\n{line}\nA: R(x)1")
    assert caught.value.line == 3
    assert words in caught.value.sentence


def test_a_second_row_of_times_is_refused():
    with pytest.raises(Mistake, match="Line 3: A history can have one row of times"):
        read_history("| t | 1 | 2 |\n| A | W(x)1 | |\n| t | 3 | 4 |")


def test_a_line_that_tabs_make_too_wide_is_refused():
    with pytest.raises(Mistake, match="Line 2: A line can be at most 4,000 columns wide"):
        read_history("P1: W(x)1\ninitial x=1" + "\t" * 3_000 + "y=2")
