"""Random scenarios of one protocol, and what must be true of each of their runs."""

from __future__ import annotations

import atexit
import gc
import os
import subprocess
import sys
from functools import cache
from hashlib import sha256
from pathlib import Path

import protocols
from protocols import Run, Scenario
from tests.support.kernel.toys import SHELF, parse
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

ROOT = Path(__file__).parents[3]
EVERY = (*protocols.catalogue(), *SHELF)
SIZE = 60  # the long soak has two thousand


def _scenario(slug: str, number: int) -> Scenario:
    return random_scenario(slug, seeded(f"{slug} {number}"), gentle=number % 2 == 1)


_kept_scenario = cache(_scenario)  # drawing one takes longer than simulating it


def scenarios(slug: str, first: int = 0, count: int = SIZE) -> list[Scenario]:
    """The random scenarios number `first` and on; every second one is gentle to the budget."""
    numbers = range(first, first + count)
    return [(_kept_scenario if one < SIZE else _scenario)(slug, one) for one in numbers]


def harsh_scenario(slug: str, number: int) -> Scenario:
    """Counts only the scenarios that ignore the budget."""
    return scenarios(slug, 2 * number, 1)[0]


@cache
def campaign(slug: str) -> tuple[Run, ...]:
    """The runs of the first scenarios, each simulated to its end once for all tests."""
    runs = tuple(Run(one).finish() for one in scenarios(slug))
    gc.freeze()  # they stay: the collector would go through all of them again and again
    return runs


def shorter_runs(slug: str, count: int, scale: int) -> list[Run]:
    """`count` runs of the campaign, without the few long ones that would take most of the time.

    In the long soak, `scale` times as many, of any length.
    """
    if scale > 1:
        return list(campaign(slug)[: count * scale])
    return sorted(campaign(slug)[: count * 3 // 2], key=lambda run: len(run.events))[:count]


def print_of(run: Run) -> str:
    """One line for all that a run says: its events' bytes, its report, its sentences."""
    spoken = f"{run.report()}{run.texts}".encode()
    return sha256(b"\n".join([*run.lines, spoken])).hexdigest()


@cache
def elsewhere() -> subprocess.Popen[str]:
    """Another process with another hash seed; it tells all protocols, for it takes a while to
    start."""
    hash_seed = 1 if os.environ.get("PYTHONHASHSEED") != "1" else 2
    code = "from tests.support.kernel.campaign import main; main()"
    environment = os.environ | {"PYTHONHASHSEED": str(hash_seed), "PYTHONPATH": str(ROOT)}
    process = subprocess.Popen(
        [sys.executable, "-c", code],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=environment, cwd=ROOT,
    )  # fmt: skip
    atexit.register(process.communicate)
    return process


def print_elsewhere(text: str) -> str:
    """The print of this scenario's run in that process."""
    process = elsewhere()
    print(text, file=process.stdin, flush=True)
    told = process.stdout.readline().strip()
    assert told, f"the other process died of {text}: see its standard error"
    return told


def main() -> None:
    """Reads scenarios, prints what their runs come to."""
    for line in sys.stdin:
        print(print_of(Run(parse(line.strip())).finish()), flush=True)
