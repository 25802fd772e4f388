"""Where the search for the violation of a mutation starts: a small scenario, and the allowed
faults.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from protocols.kernel.authoring.fault import COUNTED, AnyFault, Fault
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Malformed
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import MENU


class Setting(NamedTuple):
    """The arguments of `find`: a scenario without faults, how many are allowed, and properties."""

    scenario: Scenario
    faults: Mapping[AnyFault, int]
    properties: tuple[str, ...]


def setting(protocol: type[Protocol], mutation: str) -> Setting:
    """Where to search for what this mutation violates. Raises Malformed if there is none such."""
    one = protocol.mutations.get(mutation)
    if one is None:
        known = ", ".join(protocol.mutations) or "none"
        raise Malformed(f"There is no mutation “{mutation[:60]}”.", f"Known: {known}.")
    shown = (_parsed(protocol, preset.query) for preset in protocol.presets)
    query = one.small and f"{one.small}&{MUTATION}={mutation}"
    shown = (scenario for scenario in shown if scenario.protocol.mutation == mutation)
    found = _parsed(protocol, query) if query else next(shown, None)
    if found is None:
        said = f"No preset of {protocol.slug()} shows the mutation “{mutation}”."
        raise Malformed(said, f"Write a preset with mutation={mutation}, or give it `small`.")
    faults = Counter(one.faults) if one.small else fault_counts(found.do)
    return Setting(without_faults(found), faults, one.breaks)


def _parsed(protocol: type[Protocol], query: str) -> Scenario:
    return parse_scenario(f"{protocol.slug()}/?{query}", lambda _: protocol)


def without_faults(scenario: Scenario) -> Scenario:
    """The scenario with its requests as the only interventions."""
    return scenario.doing(one for one in scenario.do if isinstance(one, do.Request))


def fault_counts(done: Iterable[Intervention]) -> Counter[AnyFault]:
    """How often each fault happens in these interventions, for the faults that a search counts."""
    done = list(done)
    kinds = Counter(MENU[kind] for one in done if (kind := do.kind_of(one)) in MENU)
    traitors = {one.node for one in done if isinstance(one, do.Traitor)}
    known = Counter({kind: kinds[kind] for kind in COUNTED if kinds[kind]})
    return known + Counter({Fault.TRAITOR: len(traitors)})
