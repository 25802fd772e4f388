"""Untimed runs that keep the parameters, the seed and the requests of a scenario."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Fault, faults
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import Refused
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.counterexample.counterexample import Found, confirmed
from protocols.search.counterexample.shrink import Shorten, with_interventions
from protocols.search.guided.allowance import Allowance
from protocols.search.guided.campaign import Suspect
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.random_walk.walk import Wandering
from protocols.search.untimed.campaign import UntimedCampaign

TURNS_MAX: Final = 100
"""turns before the search gives up"""
TURN_STRETCHES: Final = 250
SUSPECTS_MAX: Final = 30
"""violations after which it gives up: the simulation has not shown them, or none was wanted"""
NEEDED: Final = faults(Fault.DELAY, Fault.PARTITION, Fault.TIMER)
"""the faults with which a simulation can follow an untimed run"""


def untimed_runs(
    scenario: Scenario, most: Mapping[AnyFault, int], wanted: list[int], seed: int, shorten: Shorten
) -> Iterator[Wandering]:
    """Turns, each with the violation that it found, until one shows nothing new.

    There are none where the order of events is not free, or only liveness is wanted.
    """
    protocol = scenario.protocol
    if protocol.tolerates().patient or protocol.rounds() or not protocol.faults >= NEEDED:
        return
    if all(protocol.properties[number].nature is Nature.LIVENESS for number in wanted):
        return
    allowance = Allowance({kind: n for kind, n in most.items() if kind in protocol.faults}, None)
    campaign = UntimedCampaign(scenario, wanted, allowance, _requests(scenario))
    stream, runs, suspects = RandomStream(seed, "untimed"), 0, 0
    for _ in range(TURNS_MAX):
        features = len(campaign.archive)
        for _ in range(TURN_STRETCHES):
            runs += 1
            if suspect := campaign.stretch(stream):
                suspects += 1
                break
        yield Wandering(suspect and _confirmed(suspect, scenario, shorten), runs, campaign.events)
        if suspects >= SUSPECTS_MAX or (not suspect and len(campaign.archive) == features):
            return


def _confirmed(suspect: Suspect, given: Scenario, shorten: Shorten) -> Found | None:
    """The requests that the violation does not need come after it: a challenge needs them all."""
    live, left = suspect.scenario, [one._replace(at=0) for one in _requests(given)]
    for one in _requests(live):
        left.remove(one._replace(at=0))
    late = [one._replace(at=tick) for tick, one in enumerate(left, live.until + 1)]
    run = with_interventions(given, [*live.do, *late])
    run = run._replace(until=max(given.until, live.until + len(late) + 1))
    try:
        return confirmed(run, given.protocol.properties[suspect.number].name, given.seed, shorten)
    except Refused:  # too long for a link
        return None


def _requests(scenario: Scenario) -> list[Request]:
    return sorted((one for one in scenario.do if isinstance(one, Request)), key=lambda one: one.at)
