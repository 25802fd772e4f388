"""Where a search starts, and which faults it may use.

By default, as many faults are allowed as the protocol tolerates. For a scenario with a mutation,
the search looks for what the mutation violates.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Final

import protocols
from protocols.kernel.authoring.fault import ALL_FAULTS, COUNTED
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import Malformed, Refused
from protocols.search.counterexample.allowed_faults import WIDENED_ONLY
from protocols.search.counterexample.fault_bounds import faults_beside_twins, tolerated_faults
from protocols.search.counterexample.twins import TWIN, Bounds, requests_and_twins, twins_of
from protocols.search.mutation_setting import Setting, without_faults
from protocols.story.facts.free_play import first_scenario

KINDS: Final = tuple(str(one) for one in (*COUNTED, protocols.Fault.TRAITOR, TWIN))
WIDENED_KINDS: Final = (*KINDS, *map(str, WIDENED_ONLY))
FAULTS_MAX: Final = 9
"""faults of one kind that a search may be asked for"""


def setting_for(scenario: protocols.Scenario) -> Setting:
    """Where to search from this scenario, if nothing else is said.

    A mutation alone stands for the setting that shows it. The faults of the scenario are removed,
    its requests stay.
    """
    mutation = scenario.values.get("mutation", NONE)
    if mutation != NONE:
        try:
            shown = protocols.setting(scenario.slug, mutation)
        except Malformed:  # only the library must have a preset for each mutation
            breaks = scenario.protocol.mutations[mutation].breaks
            return Setting(with_requests(scenario), tolerated_faults(scenario.protocol), breaks)
        alone = scenario == protocols.parse(f"{scenario.slug}/?mutation={mutation}")
        return shown if alone else shown._replace(scenario=with_requests(scenario))
    return widened_setting(scenario)._replace(scenario=with_requests(scenario))


def widened_setting(scenario: protocols.Scenario) -> Setting:
    """Where a widened search starts. Unlike `setting_for`, it reads no preset."""
    protocol = scenario.protocol
    safety, liveness = (
        tuple(one.name for one in protocol.properties if one.nature is nature)
        for nature in (Nature.SAFETY, Nature.LIVENESS)
    )
    bug = protocol.mutations.get(protocol.mutation)
    properties = bug.breaks if bug else safety or liveness
    return Setting(without_faults(scenario), tolerated_faults(protocol), properties)


def twins_setting(scenario: protocols.Scenario, *, widen: bool) -> Setting:
    """Where the search for the harm that the scenario's twins can do starts."""
    start = requests_and_twins(scenario)
    if not widen:
        start = start.doing([*with_requests(start).do, *twins_of(start)])
    properties = widened_setting(scenario.mended()).properties
    return Setting(start, faults_beside_twins(scenario.protocol), properties)


def with_requests(scenario: protocols.Scenario) -> protocols.Scenario:
    """The scenario without faults, but with requests.

    If it has none, those of the protocol's first scenario are added, as far as they are valid.
    """
    scenario = without_faults(scenario)
    first = first_scenario(type(scenario.protocol))
    for one in () if scenario.do else without_faults(first).do:
        try:
            scenario = scenario.add(str(one))
        except Refused:  # of a node, say, that is not there with these parameters
            continue
    return scenario


def fault_bounds(faults: Mapping[str, int], *, widen: bool = False) -> Bounds:
    """The bounds above 0, by kind of fault. Raises Malformed with what is allowed."""
    for name, count in faults.items():
        if name not in (WIDENED_KINDS if widen else KINDS) or not 0 <= count <= FAULTS_MAX:
            raise no_bound(f"{name}={count}")
    return +Counter({ALL_FAULTS.get(name, name): count for name, count in faults.items()})


def no_bound(text: str) -> Malformed:
    """The error for a bound of faults that is not allowed, such as `drop=12`."""
    hint = f"Write drop=2,crash=1 (0 to {FAULTS_MAX}): {', '.join(KINDS)}."
    if text.partition("=")[0] == protocols.HardwareFault.CLOCK:
        return Malformed("A search does not vary the speed of clocks.", hint)
    if text.partition("=")[0] in (protocols.Fault.DELAY, protocols.Fault.OVERTAKE):
        return Malformed("A search tries the tolerated delays without a bound.", hint)
    if text.partition("=")[0] in WIDENED_ONLY:
        hint = f"With --widen, write partition=1,pause=2 (0 to {FAULTS_MAX})."
    return Malformed(f"“{text[:40]}” is no bound of faults.", hint)
