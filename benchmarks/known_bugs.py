"""Are classic bugs found by themselves, how soon, and how small?

    ./dev bench benchmarks/known_bugs.py [--seconds 4] [WORD …]

A row for each of `support/bugs.py`, or those with one of the words in them: how many of five
searches have found it, and the median of their seconds (of a processor, so that others on the
machine do not count); faults and steps of the smallest run found, and in brackets of the smallest
that there is, where that is known; and what an exhaustive search says of the twin without the bug.
What is found counts if the simulation breaks the same property when it is told to do the same; a
false alarm is a twin that does.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Mapping
from statistics import median
from time import process_time
from typing import Final, NamedTuple

from benchmarks.support.bugs import BUGS, Bug
from protocols import Fault, Finding, Found, Scenario, explore, find, parse
from protocols.kernel.authoring.fault import AnyFault
from protocols.search.analysis.shortest_violation import explained

SEEDS: Final = range(1, 6)
SOON: Final = 2.0
"""seconds within which a bug shall be found"""


class Row(NamedTuple):
    """What came of one bug: seconds and size of each find, and what was said of the twin."""

    bug: Bug
    seconds: list[float]
    sizes: list[tuple[int, int]]
    twin: str
    false_alarm: bool

    @property
    def soon(self) -> bool:
        """Whether every search has found it in time."""
        return len(self.seconds) == len(SEEDS) and median(self.seconds) <= SOON

    @property
    def smallest(self) -> bool:
        """Whether the first find was the smallest run that there is, at least once."""
        return bool(self.sizes) and min(self.sizes) == self.bug.fewest


def faults_of(kinds: Mapping[str, int]) -> dict[AnyFault, int]:
    """The bounds as a search takes them."""
    return {Fault(kind): most for kind, most in kinds.items()}


def measured(bug: Bug, seconds: float) -> Row:
    """One row: five searches, and the twin."""
    faults, scenario = faults_of(bug.faults), parse(bug.text)
    took, sizes = [], []
    for seed in SEEDS:
        began = process_time()
        found = first(scenario, faults, bug.breaks, seed, seconds)
        seconds_taken = process_time() - began
        if found and real(found):
            took.append(seconds_taken)
            sizes.append((found.faults, found.steps))
    return Row(bug, took, sizes, *twin(bug, seconds))


def first(
    scenario: Scenario, faults: dict[AnyFault, int], name: str, seed: int, seconds: float
) -> Found | None:
    """The first violation that a search comes to."""
    end = process_time() + seconds
    search = find(
        scenario, faults, properties=(name,), seed=seed * 1_000, prove=False,
        stop=lambda: process_time() > end,
    )  # fmt: skip
    *_, last = search
    assert isinstance(last, Finding)
    return last.found


def real(found: Found) -> bool:
    """Whether the simulation confirms it."""
    end = process_time() + SOON
    return explained(found, lambda: process_time() > end) is not None


def twin(bug: Bug, seconds: float) -> tuple[str, bool]:
    """What an exhaustive search says where nothing is wrong, and whether that is a false alarm."""
    scenario = parse(bug.twin) if bug.twin else parse(bug.text).mended()
    faults = faults_of(bug.faults if bug.bears is None else bug.bears)
    end = process_time() + seconds
    came = explore(scenario, faults, properties=(bug.breaks,), stop=lambda: process_time() > end)
    if came.found:
        alarm = real(came.found)
        return "FALSE ALARM" if alarm else "only without time", alarm
    said = "none of" if came.verdict == "none" else f"gave up ({came.bound}) at"
    return f"{said} {came.unique:,}", False


def table(rows: Iterator[Row]) -> Iterator[str]:
    """The rows as they come, and the score."""
    yield f"{'':48} {'found':>6} {'median':>8}  {'faults, steps':15} without the bug"
    done = []
    for row in rows:
        done.append(row)
        size = "{}, {}".format(*min(row.sizes)) if row.sizes else "-"
        size += " ({}, {})".format(*row.bug.fewest) if row.bug.fewest else ""
        took = f"{median(row.seconds):6.2f} s" if row.seconds else "-"
        found = f"{len(row.seconds)}/{len(SEEDS)}"
        yield f"{row.bug.name:48.48} {found:>6} {took:>8}  {size:15} {row.twin}"
    soon, smallest = sum(row.soon for row in done), sum(row.smallest for row in done)
    twins, alarms = sum("none" in row.twin for row in done), sum(row.false_alarm for row in done)
    yield f"{len(done)} bugs: {soon} found within {SOON:.0f} s, {smallest} at once the smallest"
    yield f"{twins} twins exhausted, {alarms} false alarms"


def main() -> None:
    """Prints the table."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--seconds", type=float, default=4.0, help="of a processor, each search")
    parser.add_argument("words", nargs="*", help="only rows with one of these")
    asked = parser.parse_args()
    wanted = [
        bug for bug in BUGS
        if not asked.words or any(word in f"{bug.name} {bug.text}" for word in asked.words)
    ]  # fmt: skip
    for line in table(measured(bug, asked.seconds) for bug in wanted):
        print(line, flush=True)


if __name__ == "__main__":
    main()
