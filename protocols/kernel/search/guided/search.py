"""Divides the guided search among the variants of a scenario, and confirms what it finds."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping
from itertools import count
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, counted_nodes
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import Refused
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import legal
from protocols.kernel.search.counterexample.counterexample import Found, replayed
from protocols.kernel.search.counterexample.shrink import shrink, violates, with_interventions
from protocols.kernel.search.guided.allowance import allowance_of
from protocols.kernel.search.guided.campaign import Campaign, Suspect
from protocols.kernel.search.guided.disturbances import REQUESTS_MAX
from protocols.kernel.search.guided.variants import Variants, changed
from protocols.kernel.search.guided.with_requests import macro_step_turns
from protocols.kernel.search.random_walk.random_stream import RandomStream
from protocols.kernel.search.random_walk.walk import Wandering, with_lies_written_out
from protocols.kernel.simulation.simulation import Simulation, simulate

STRETCHES: Final = 20
"""stretches of a turn"""
STRETCHES_EXHAUSTED: Final = 4
KEPT_EVENTS: Final = 600_000
"""events after which all campaigns start anew, which bounds their memory"""
MACRO_STEPS_EVERY: Final = 5
"""turns of random runs for each turn of the search by macro-steps"""
BEYOND_PERCENT: Final = 15
"""with a deliberate bug: turns that also use faults that the protocol does not tolerate"""
SLACK_TICKS: Final = 20
"""ticks by which shrinking may move a violation back"""


def guided_runs(
    scenario: Scenario,
    faults: Mapping[AnyFault, int] | None,
    wanted: list[int],
    seed: int,
    stop: Callable[[], bool],
) -> Iterator[Wandering]:
    """Endless turns, each with the violation that it found. `stop` ends only the shrinking.

    Without `faults`, the runs have those that the protocol tolerates.
    """
    variants, stream = Variants(scenario.protocol, faults), RandomStream(seed, "guided")
    names = tuple(scenario.protocol.properties[number].name for number in wanted)
    macro_steps = macro_step_turns(scenario, variants, faults, names, stream)
    campaigns = _Campaigns(scenario, variants, faults, wanted)
    must_be_tolerated = faults is None and scenario.protocol.mutation == NONE
    for number in count(1):
        short = None
        if number % MACRO_STEPS_EVERY:
            suspects = campaigns.turn(stream)
            short = next(filter(None, (_shrunk(one, stop) for one in suspects)), None)
        elif found := next(macro_steps):
            short = found.scenario, found.name
        found = short and _confirmed(*short, scenario, must_be_tolerated=must_be_tolerated)
        yield Wandering(found, campaigns.runs, campaigns.events)


class _Campaigns:
    """One campaign for each variant. `runs` and `events` count what all of them have simulated."""

    def __init__(
        self,
        scenario: Scenario,
        variants: Variants,
        faults: Mapping[AnyFault, int] | None,
        wanted: list[int],
    ) -> None:
        self._scenario, self._variants = scenario, variants
        self._faults, self._wanted = faults, wanted
        self._known: dict[Hashable, Campaign] = {}
        self._exhausted: set[Hashable] = set()
        self.runs = self.events = 0

    def turn(self, stream: RandomStream) -> Iterator[Suspect]:
        """Some stretches in a random variant; fewer if its last turn has shown little new."""
        if sum(one.events for one in self._known.values()) > KEPT_EVENTS:
            self._known.clear()
        variant = self._scenario._replace(protocol=self._variants.draw(stream))
        may_go_beyond = self._faults is None and variant.protocol.mutation != NONE
        is_beyond = may_go_beyond and stream.happens(BEYOND_PERCENT)
        key = (*variant.values.values(), is_beyond)
        if key not in self._known:
            start = variant._replace(do=tuple(_first_requests(variant)))
            allowance = allowance_of(variant.protocol, self._faults, is_beyond=is_beyond)
            self._known[key] = Campaign(start, self._wanted, allowance)
        campaign = self._known[key]
        features = campaign.features
        for _ in range(STRETCHES_EXHAUSTED if key in self._exhausted else STRETCHES):
            before = campaign.events
            suspect = campaign.stretch(stream)
            self.runs, self.events = self.runs + 1, self.events + campaign.events - before
            if suspect:
                yield suspect
        (self._exhausted.add if campaign.features == features else self._exhausted.discard)(key)


def _first_requests(scenario: Scenario) -> Iterator[Intervention]:
    """The first of the scenario's own interventions that the variant accepts."""
    for one in sorted(scenario.do, key=lambda one: getattr(one, "at", 0))[: REQUESTS_MAX // 2]:
        try:
            yield legal(scenario.protocol, one)
        except Refused:
            continue


def _shrunk(suspect: Suspect, stop: Callable[[], bool]) -> tuple[Scenario, str] | None:
    """A short run that ends and shows the violation, if there is one, and the property's name."""
    live = suspect.scenario
    violated = live.protocol.properties[suspect.number]
    name, last = violated.name, live.until
    ending = live._replace(live=False, until=max(live.protocol.horizon, last + SLACK_TICKS))
    # Safety needs no end, and a live run that stops soon after the violation is much faster.
    tried = (
        ending if violated.nature is Nature.LIVENESS else live._replace(until=last + SLACK_TICKS)
    )
    if not _shows(tried, name):
        return None
    try:
        tried = with_interventions(tried, with_lies_written_out(tried.do, list(simulate(tried))))
        short = shrink(tried, name, stop=stop, sparing=True)
    except Refused:  # too long for a link
        return None
    short = short._replace(live=False, until=ending.until)
    return (short, name) if _shows(short, name) else None


def _confirmed(
    short: Scenario, name: str, given: Scenario, *, must_be_tolerated: bool
) -> Found | None:
    short = _closest_to(given, short, name)
    return replayed(short, name) if not must_be_tolerated or _is_tolerated(short, name) else None


def _shows(scenario: Scenario, name: str) -> bool:
    """Whether the run violates the property, and does not without its deliberate bug."""
    has_bug = scenario.protocol.mutation != NONE
    return not (has_bug and violates(scenario.mended(), name)) and violates(scenario, name)


def _closest_to(given: Scenario, found: Scenario, name: str) -> Scenario:
    """With the given seed and parameters where the violation allows it, but not with more nodes."""
    for other in ({"seed": given.seed}, {"until": found.protocol.horizon}):
        tried = found._replace(**other)  # type: ignore[arg-type]
        found = tried if tried != found and _shows(tried, name) else found
    for parameter, value in given.values.items():
        is_other = found.values[parameter] != value
        protocol = changed(found.protocol, {parameter: value}) if is_other else None
        if protocol is None or len(protocol.places) > len(found.protocol.places):
            continue
        try:
            tried = found._replace(protocol=protocol).doing(found.do)
        except Refused:
            continue
        found = tried if _shows(tried, name) else found
    return found


def _is_tolerated(scenario: Scenario, name: str) -> bool:
    """Whether the protocol tolerates the faults until the violation."""
    number = [one.name for one in scenario.protocol.properties].index(name)
    simulation = Simulation(scenario)
    world, budget = simulation.live.world, scenario.protocol.tolerates()._replace(nothing="")
    while number not in world.broken and simulation.advance():
        pass
    return not budget.broken(world.used, sorted(counted_nodes(budget, world.hits)))
