"""Which deliberate bugs of the library does the search find, starting from free play?

    python -m benchmarks.library_bugs [SLUG or SLUG:BUG …] [--seconds 10] [--seed 1] [--as-given]

Each search is the page's: a widened one, or with --as-given the one without that option. A find
counts only if its link violates the property, and keeps it without the bug. Seconds are processor
time, with shrinking and the explanation.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from time import process_time

import protocols
from protocols import Run, Scenario
from protocols.search.bug_parameters import needed_values
from protocols.search.jobs import Find, run_job
from protocols.story.facts.free_play import free_play_scenario


def with_bugs(wanted: list[str]) -> Iterator[Scenario]:
    """Free play with each of the wanted bugs; if it refuses one, with the page's offer."""
    for slug, _, only in (one.partition(":") for one in wanted):
        protocol = type(protocols.parse(f"{slug}/").protocol)
        free_play = free_play_scenario(protocol)
        for bug in [only] if only else protocol.mutations:
            values = {**free_play.values, "mutation": bug}
            try:
                made = protocol(**values)
            except protocols.Refused:
                made = protocol(**values | (needed_values(free_play.protocol, bug) or {}))
            yield free_play._replace(protocol=made)


def is_violated(scenario: Scenario, name: str) -> bool:
    rows = Run(scenario).finish().report()["properties"]
    return any(row["name"] == name and row["status"] == "violated" for row in rows)


def search(scenario: Scenario, seconds: float, *, widen: bool) -> tuple[bool, str]:
    """Whether the bug was found, and a line about it."""
    began = process_time()
    *_, last = run_job(Find(scenario.text, seconds=seconds, first=True, widen=widen), process_time)
    took, found = process_time() - began, last["finding"]["found"]
    if found is None:
        return False, f"MISSED {took:5.1f} s, {last['finding']['walks']} runs"
    shown, name = protocols.parse(found["scenario"]), found["property"]
    if not is_violated(shown, name) or is_violated(shown.mended(), name):
        return False, f"WRONG  {shown.text}"
    return True, f"found  {took:5.1f} s, {len(shown.do):2} interventions. {found['changed']}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wanted", nargs="*", default=list(protocols.catalogue()))
    parser.add_argument("--seconds", type=float, default=10)
    parser.add_argument("--seed", type=int, help="instead of that of free play")
    parser.add_argument("--as-given", action="store_true")
    options = parser.parse_args()
    results = []
    for start in with_bugs(options.wanted):
        scenario = start if options.seed is None else start._replace(seed=options.seed)
        is_found, line = search(scenario, options.seconds, widen=not options.as_given)
        results.append(is_found)
        print(f"{f'{scenario.slug}:{scenario.protocol.mutation}':48} {line}", flush=True)
    print(f"{sum(results)} of {len(results)} found")


if __name__ == "__main__":
    main()
