"""Which deliberate bugs of these protocols does a search find, starting from a run without faults?

    python -m benchmarks.library_bugs SLUG … [--seconds 60]

Each search starts from the first preset that has the bug, with its parameters and requests but
without its faults. It may use the faults that the protocol tolerates and those of the preset.
Seconds are processor time.
"""

from __future__ import annotations

import argparse
from time import process_time

import protocols
from protocols import Finding, Scenario, find
from protocols.analysis.search_setting import tolerated_faults
from protocols.kernel.search.mutation_setting import fault_counts, without_faults


def first_presets(slug: str) -> dict[str, Scenario]:
    """The first preset of each deliberate bug."""
    found: dict[str, Scenario] = {}
    for preset in protocols.describe(slug)["presets"]:
        scenario = protocols.preset(slug, preset["name"])
        if scenario.protocol.mutation in scenario.protocol.mutations:
            found.setdefault(scenario.protocol.mutation, scenario)
    return found


def outcome(bug: str, preset: Scenario, seconds: float) -> str:
    faults = tolerated_faults(preset.protocol) | fault_counts(preset.do)
    began = process_time()
    *_, finding = find(
        without_faults(preset),
        faults,
        properties=preset.protocol.mutations[bug].breaks,
        prove=False,
        stop=lambda: process_time() - began > seconds,
    )
    assert isinstance(finding, Finding)
    took = f"{process_time() - began:.1f} s"
    if finding.found is None:
        return f"missed after {took}"
    return f"found in {took}, with {finding.found.faults} faults"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=list(protocols.catalogue()))
    parser.add_argument("--seconds", type=float, default=60)
    options = parser.parse_args()
    for slug in options.slugs:
        for bug, preset in first_presets(slug).items():
            print(f"{slug:25} {bug:25} {outcome(bug, preset, options.seconds)}", flush=True)


if __name__ == "__main__":
    main()
