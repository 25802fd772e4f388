"""How long `parley publish` takes, for another checkout and this one, measured in turn.

BASELINE=../parley-93925c3b ./dev bench benchmarks/publish.py
TURNS sets how often each is measured. A copy of this checkout publishes, because a tour is changed.
"""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Iterator
from compileall import compile_dir
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.support.browsing import table
from benchmarks.support.school import number
from tests.support.published import copy_of_parley, run_publish

TURNS: Final = number("TURNS", 1)
TARGETS: Final = {"a new folder": 0.5, "a changed tour of Parley": 0.15, "a changed lesson": 0.15}
"""as shares of the baseline's time for a new folder"""
TOUR: Final = "protocols/teaching/lessons/tours/paxos.md"
LESSON: Final = "# Week 1\n\n## Raft\n\n[A crash](/raft/?n=3&seed=7&do=crash:s1@30)\n"
STEP: Final = "\n## More\n\n[A crash](https://parley.example/paxos/?seed={}&do=crash:a1@2)\n"


def seconds(root: Path, *arguments: Path) -> tuple[float, float]:
    """On the clock, and of the processors."""
    before = os.times()
    done = run_publish(*arguments, cwd=root)
    assert done.returncode == 0, done.stderr
    *_, user, system, elapsed = (new - old for old, new in zip(before, os.times(), strict=True))
    return elapsed, user + system


def turn(baseline: Path) -> Iterator[tuple[float, float]]:
    """The baseline, then the TARGETS. A change gives a tour a new title and a step with a run."""
    with TemporaryDirectory() as scratch:
        site, lesson = Path(scratch, "site"), Path(scratch, "week-1.md")
        copy = copy_of_parley(Path(scratch, "parley"))
        compile_dir(copy, quiet=2)
        lesson.write_text(LESSON, "utf-8")
        yield seconds(baseline, site, lesson)
        shutil.rmtree(site)
        yield seconds(copy, site, lesson)
        for seed, file in enumerate((copy / TOUR, lesson), 101):
            text = file.read_text("utf-8").replace("\n", ", revised\n", 1)
            file.write_text(text + STEP.format(seed), "utf-8")
            yield seconds(copy, site, lesson)


def main() -> int:
    if "BASELINE" not in os.environ:
        sys.exit("Set BASELINE to the folder of the checkout to compare with.")
    turns = [[*turn(Path(os.environ["BASELINE"]))] for _ in range(TURNS)]
    medians = (map(median, zip(*one, strict=True)) for one in zip(*turns, strict=True))
    (old, old_work), *cases = medians
    rows = []
    for (name, target), (new, work) in zip(TARGETS.items(), cases, strict=True):
        value = f"{old:.0f} → {new:.0f} s, × {new / old:.2f} (processors × {work / old_work:.2f})"
        rows.append((name, value, f"≤ × {target}", new <= target * old))
    table([*rows])
    print(f"load average {os.getloadavg()[0]:.1f}, CPUs {os.cpu_count()}")
    return int(not all(met for *_, met in rows))


if __name__ == "__main__":
    raise SystemExit(main())
