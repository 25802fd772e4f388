"""Changes single lines of the library's rules, and prints the changes that are hidden bugs.

    python -m benchmarks.generate_bugs [SLUG …] [--percent 45] [--seconds 0.6] > FILE

A change is kept if no run without faults shows it, but some run with tolerated faults violates a
safety property. `generated_bugs.py` reads the output. The protocols belong in turn to the held-out
and the tuning half, in the catalogue's order. A shared method belongs to its first protocol.
"""

from __future__ import annotations

import argparse
import gc
import json
import sys
from collections import Counter
from functools import partial
from types import FunctionType
from typing import Final
from zlib import crc32

import protocols
from benchmarks.support.forked import forked
from benchmarks.support.line_changes import changes_of, methods_of
from benchmarks.support.witnesses import Corpus, Outcome, safety_of
from protocols.story.facts.free_play import free_play_scenario

HALVES: Final = ("held-out", "tuning")
SPARE_SECONDS: Final = 3
"""of a change beyond its search, for replays and shrinking"""
CORPUS_SECONDS_MAX: Final = 120


def print_bugs(
    start: protocols.Scenario,
    half: str,
    methods: dict[str, FunctionType],
    asked: argparse.Namespace,
) -> Counter[str]:
    """Prints one line of JSON for each bug of one protocol, and counts what came of the changes."""
    corpus, counts = Corpus(start), Counter[str]()
    gc.freeze()  # or each fork copies the corpus
    called = [name for name, one in methods.items() if one.__code__ in corpus.steps]
    lines_with_bug = set()
    for change in changes_of(type(start.protocol), called):
        line = change._replace(new="")
        if crc32(repr(change).encode()) % 100 >= asked.percent or line in lines_with_bug:
            continue
        judge = partial(corpus.judge, change, methods[change.method].__code__, asked.seconds)
        outcome = forked(judge, asked.seconds + SPARE_SECONDS) or Outcome("no answer")
        counts[outcome.how] += 1
        if outcome.link:
            lines_with_bug.add(line)  # a second change of a line is often the same bug
            print(json.dumps({"half": half, **change._asdict(), **outcome._asdict()}), flush=True)
    return counts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=list(protocols.catalogue()))
    parser.add_argument("--percent", type=int, default=45, help="of the changes, those to try")
    parser.add_argument("--seconds", type=float, default=0.6, help="to search for each witness")
    asked = parser.parse_args()
    seen: set[str] = set()
    for number, slug in enumerate(protocols.catalogue()):
        protocol = type(protocols.parse(f"{slug}/").protocol)
        methods = {name: one for name, one in methods_of(protocol).items() if name not in seen}
        seen.update(methods)
        start = free_play_scenario(protocol)
        if slug in asked.slugs and safety_of(start) and not start.protocol.tolerates().nothing:
            work = partial(print_bugs, start, HALVES[number % 2], methods, asked)
            print(slug, forked(work, CORPUS_SECONDS_MAX), file=sys.stderr)


if __name__ == "__main__":
    main()
