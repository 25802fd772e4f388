"""Gives damaged and large histories to the parser and the checks, under limits on memory and time.

python -m tests.support.history.fuzzing SECONDS SEED
"""

import json
import resource
import signal
import sys
from random import Random
from time import monotonic

from protocols.exams.history import limits
from protocols.exams.history.answer import answer
from protocols.exams.history.examples import EXAMPLES
from tests.support.history.brute_force import random_history
from tests.support.history.rewriting import meaning, page_rewriter

MEMORY_MAX_BYTES = 400 * 2**20
INPUT_MAX_CPU_SECONDS = 5
SAMPLES = [
    "0 :invoke :cas [1 [2 3]]\n1 :invoke :read [1 nil]\n0 :fail :cas [1 [2 3]]\n1 :ok :read [1 3]",
    "x=0\njepsen.util 0 :invoke :read nil\nWARN b.c: {:d\n #e[]}\n\tat f.g(h)\n0 :ok :read 0",
    *EXAMPLES.values(),
    "initial x=1, y=2\nClient 1: write(x, 1) -> ok @3-10; get(y) → v1 from 11 to 12 # note",
    "| Time | t1 | t2 |\n|:-|--|--|\n| P1 | W(x)1.0 | |\n| P2 | | R(X)1 |\nTime --->",
    "W(0) A\nW(x)b [P2], R(x) [5--7) ret=0 [P3]\n|--Wx(0)--| (a remark)",
    "C1: |-Wx1-| |--Wx2--|\nC2:   |--Rx2--|",
    "w₁(x)1 r_2(x)⊥, x.read() returns 1; x := 2\r\nB cas(1,2) failed put('x', \"a\") pending",
]
PIECES = [
    *"\n\r\t\0 ()[]{}|-–,;:.=?@#→⊥∞✓'\"_0xWRıİſ\xa0\u202e\ufeff٣²ﷺ\ud800",
    *("->", "|-", "-|", "..", ":=", "//", "P1:", "nil", "cas", "read", "wrıte", "initial ", "x="),
    *("pending", "true", "from ", "[1,", "-1", "1e999", "nan", "9" * 400, "W(x)1", "R(x)0"),
    *(
        " failed",
        "→aborted",
        " error",
        " ← stale",
        " (stale)",
        "```",
        "> ",
        ":info ",
        "jepsen.util ",
        "exactly ",
    ),
]


def as_text(history):
    def times(one):
        return (
            "" if one.start is None else f"[{one.start:f},{'' if one.pending else f'{one.end:f}'}]"
        )

    initial = [f"initial {key}={value}" for key, value in history.initial.items()]
    lines = [
        f"{one.client}: {one} {times(one) or 'pending' * one.pending}" for one in history.operations
    ]
    return "\n".join([*initial, *lines])


def damaged(random):
    if random.random() < 0.1:
        clients = "ABCDEFGHIJ"[: random.randint(2, limits.CLIENTS_MAX)]
        return as_text(random_history(random, limits.OPERATIONS_MAX, clients))
    text = random.choice(SAMPLES)
    for _ in range(random.choice([1, 1, 2, 4, 12])):
        start = random.randint(0, len(text))
        end = start + random.choice([0, 0, 1, 3, 20])
        other = random.choice(SAMPLES)
        at = random.randrange(len(other))
        new = random.choice(["", other[at : at + 12], *random.sample(PIECES, 3)])
        if random.random() < 0.05:
            new += random.choice(["", *PIECES])
            length = random.choice([limits.TEXT_MAX_CHARACTERS] * 3 + [limits.LOG_MAX_BYTES])
            new *= random.randint(1, length // max(len(new), 1))
        text = text[:start] + new + text[end:]
    return text


def attempt(text, rewrite):
    result = answer(text)
    json.dumps(result, allow_nan=False)
    if mistake := result.get("mistake"):
        assert 1 <= mistake["line"] <= 1 + text.count("\n") + text.count("\r")
        assert mistake["sentence"].endswith(".")
        return
    if result["verdicts"]:
        rewritten = rewrite(result)["unchanged"]
        if len(rewritten) <= limits.TEXT_MAX_CHARACTERS:
            assert meaning(answer(rewritten)) == meaning(result), rewritten


def fuzz(seconds, seed, rewrite):
    deadline, count = monotonic() + seconds, 0
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_MAX_BYTES, MEMORY_MAX_BYTES))
    signal.signal(signal.SIGVTALRM, signal.default_int_handler)
    while monotonic() < deadline:
        text = damaged(Random(f"{seed} {count}"))
        signal.setitimer(signal.ITIMER_VIRTUAL, INPUT_MAX_CPU_SECONDS)
        try:
            attempt(text, rewrite)
        except BaseException as error:
            error.add_note(f"Input {count} of seed {seed}: {text!r}")
            raise
        count += 1
    sys.stdout.write(f"histories: {count} inputs\n")


if __name__ == "__main__":
    with page_rewriter() as rewriter:  # Node needs more memory than `fuzz` allows
        fuzz(float(sys.argv[1]), sys.argv[2], rewriter)
