"""The widened search: shrinks what its turns suspect, and confirms it by a simulation."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, counted_nodes
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import Refused
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.simulation import Simulation, simulate
from protocols.search.counterexample.counterexample import Found, replayed
from protocols.search.counterexample.shrink import Does, shrink, violates, with_interventions
from protocols.search.guided.campaign import Suspect
from protocols.search.guided.variants import changed
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.random_walk.walk import Wandering, with_lies_written_out
from protocols.search.turns import Turns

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
    stream = RandomStream(seed, "guided")
    turns = Turns(scenario, faults, wanted)
    must_be_tolerated = needs_tolerated_faults(scenario, faults)
    while True:
        short = next(filter(None, (_shrunk(one, stop) for one in turns.take(stream))), None)
        found = short and _confirmed(*short, scenario, must_be_tolerated=must_be_tolerated)
        yield Wandering(found, turns.runs, turns.events)


def needs_tolerated_faults(scenario: Scenario, faults: Mapping[AnyFault, int] | None) -> bool:
    """Whether a violation counts only if the protocol tolerates the faults of its run."""
    return faults is None and scenario.protocol.mutation == NONE


def counterexample_of(suspect: Suspect, given: Scenario, stop: Callable[[], bool]) -> Found | None:
    """The suspected violation, shrunk and confirmed, whether or not its faults are tolerated."""
    short = _shrunk(suspect, stop)
    return short and _confirmed(*short, given, must_be_tolerated=False)


def run_with_ending(live: Scenario) -> Scenario:
    """The run that is judged at its end, which comes well after the live run's last tick."""
    return live._replace(live=False, until=max(live.protocol.horizon, live.until + SLACK_TICKS))


def _shrunk(suspect: Suspect, stop: Callable[[], bool]) -> tuple[Scenario, str] | None:
    """A short run that ends and shows the violation, if there is one, and the property's name."""
    live = suspect.scenario
    violated = live.protocol.properties[suspect.number]
    name, last = violated.name, live.until
    ending = run_with_ending(live)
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
    def counts(one: Scenario) -> bool:
        return _shows(one, name) and (not must_be_tolerated or is_tolerated(one, name))

    short = _closest_to(given, short, counts)
    return replayed(short, name) if counts(short) else None


def _shows(scenario: Scenario, name: str) -> bool:
    """Whether the run violates the property, and does not without its deliberate bug."""
    has_bug = scenario.protocol.mutation != NONE
    return not (has_bug and violates(scenario.mended(), name)) and violates(scenario, name)


def _closest_to(given: Scenario, found: Scenario, counts: Does) -> Scenario:
    """With the given seed and parameters where the violation allows it, but not with more nodes."""
    for other in ({"seed": given.seed}, {"until": found.protocol.horizon}):
        tried = found._replace(**other)  # type: ignore[arg-type]
        found = tried if tried != found and counts(tried) else found
    for parameter, value in given.values.items():
        is_other = found.values[parameter] != value
        protocol = changed(found.protocol, {parameter: value}) if is_other else None
        if protocol is None or len(protocol.places) > len(found.protocol.places):
            continue
        try:
            tried = found._replace(protocol=protocol).doing(found.do)
        except Refused:
            continue
        found = tried if counts(tried) else found
    return found


def is_tolerated(scenario: Scenario, name: str) -> bool:
    """Whether the protocol tolerates the faults until the violation."""
    number = [one.name for one in scenario.protocol.properties].index(name)
    simulation = Simulation(scenario)
    world, budget = simulation.live.world, scenario.protocol.tolerates()._replace(nothing="")
    while number not in world.broken and simulation.advance():
        pass
    return not budget.broken(world.used, sorted(counted_nodes(budget, world.hits)))
