"""Finds clocks, waiting, and randomness that the scenario's seed does not decide."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from typing import Final

from protocols.kernel.common.errors import ProtocolWarning
from protocols.own_file.lint.program import Program, quoted
from protocols.own_file.lint.value_types import ValueTypes

CLOCK: Final = (
    "reads the computer's clock, so the same link gives different runs. "
    "Let time pass with `self.set_timer`, and count in a field."
)
RANDOM: Final = (
    "does not follow the seed, so the same link gives different runs. "
    'Write `self.choose("coin", options)`, or `self.set_timer(name, lo, hi)` for a random delay.'
)
ADVICE: Final = {
    r"time\.(time|monotonic|perf_counter|process_time|thread_time|clock_gettime)(_ns)?": CLOCK,
    r"datetime\.date(time)?\.(now|utcnow|today)|timeit\.default_timer|os\.times": CLOCK,
    r"(time|asyncio)\.sleep|threading\.Timer": (
        "waits in real time, but no tick of the run passes. "
        'Write `self.set_timer("wake", 3)`, and continue in a method under `@timeout("wake")`.'
    ),
    r"(numpy\.)?random\.(?!seed$)\w+|secrets\.(?!compare_digest)\w+": RANDOM,
    r"os\.(urandom|getrandom)": RANDOM,
    r"uuid\.(uuid[14678]|getnode)|id|os\.getpid": (
        "differs from process to process, so the same link gives different runs. "
        "Build an identifier from `self.id` and a counter in a field."
    ),
    r"os\.(environ|getenv)": (
        "differs from computer to computer, so the same link gives different runs. "
        "Declare a parameter with `param` or `choice`."
    ),
    "hash": (
        "differs from process to process, so the same link gives different runs. "
        "Write `zlib.crc32(text.encode())`."
    ),
}
"""by a pattern for the full name of a function"""
CLOCK_UNLESS_GIVEN: Final = {
    **dict.fromkeys(("time.gmtime", "time.localtime", "time.ctime", "time.asctime"), 1),
    "time.strftime": 2,
}
"""With so many arguments, these convert a given time."""
GENERATORS: Final = ("random.Random", "numpy.random.default_rng", "numpy.random.RandomState")


def outside_values(program: Program, types: ValueTypes) -> Iterator[ProtocolWarning]:
    """A warning for each use of such a function, under whichever name it was imported."""
    for node in program.references():
        name = program.full_name(node) if isinstance(node.ctx, ast.Load) else ""
        if not name:
            continue
        call = program.parent[node]
        arguments = call.args if isinstance(call, ast.Call) and call.func is node else []
        advice = next((said for names, said in ADVICE.items() if re.fullmatch(names, name)), "")
        if len(arguments) < CLOCK_UNLESS_GIVEN.get(name, 0):
            advice = CLOCK
        if advice and not (program.is_printed(node) or _repeats(types, node, name, arguments)):
            yield program.warning(node, f"`{quoted(node)}` {advice}")


def _repeats(types: ValueTypes, node: ast.expr, name: str, arguments: list[ast.expr]) -> bool:
    """Whether this use gives the same result in every process."""
    program = types.program
    function = program.function_of(node)
    if name == "hash":
        of_numbers = bool(arguments) and types.of(arguments[0]).is_numeric
        return of_numbers or getattr(function, "name", "") == "__hash__"
    if name in GENERATORS:
        is_called = isinstance(program.parent[node], ast.Call)
        return not is_called or any(program.value_of(one) is not None for one in arguments)
    return name.startswith("random.") and any(
        call.args
        and call.lineno <= node.lineno
        and program.full_name(call.func) == "random.seed"
        and program.function_of(call) is function
        for call in program.every(ast.Call)
    )
