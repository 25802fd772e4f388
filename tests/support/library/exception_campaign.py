"""Seeded runs and searches that look for exceptions in a protocol's handlers, properties and views.

The fault budget does not matter here: a protocol may violate its properties, but it must not raise.
"""

from __future__ import annotations

from collections.abc import Iterator
from random import Random

import protocols
from protocols import Event, Fault, Run, Scenario, errors
from protocols.kernel.authoring.fault import COUNTED
from protocols.kernel.authoring.property import Nature
from protocols.pictures.content.story import account_after
from protocols.search.mutation_setting import without_faults
from tests.support.random_scenarios import Occurring, base, edited, makers
from tests.support.seeds import seeded

EVENTS_MAX = 400  # of one run
FAULTS_MAX = 8  # interventions that are added to a run, besides restarts
RESTARTS_MAX = 4  # crashes in one run after which the node restarts at once
STATES_MAX = 150  # configurations of one exhaustive search
WALKS = 2  # of one random search
EACH_FAULT = 2  # how often a search may use each kind of fault


def variants(slug: str) -> list[str]:
    """The protocol without a deliberate bug, as "", and the names of its deliberate bugs."""
    return ["", *protocols.get(slug).mutations]


def disturbed_scenario(slug: str, bug: str, number: int) -> Scenario:
    """A normal case, a preset or random parameters, with faults; every second one is live."""
    rng = seeded(f"{slug} {bug} {number}")
    scenario = starting_point(slug, bug, rng)._replace(seed=rng.randrange(1_000))
    undisturbed = Run(scenario)
    undisturbed.extend(EVENTS_MAX // 2)
    here = Occurring(scenario, undisturbed, rng)
    kinds = makers(type(scenario.protocol))
    scenario = edited(scenario, here, kinds, rng.randint(0, FAULTS_MAX))
    stops = [kind for kind in ("powerloss", "wipe") if kind in kinds] + ["crash"]
    arrivals = [event for event in undisturbed.events if event.kind == "message-delivered"]
    for arrival in rng.sample(arrivals, min(len(arrivals), rng.randint(0, RESTARTS_MAX))):
        scenario = _with_restart(scenario, arrival, rng.choice(stops))
    return scenario.as_live()._replace(until=3 * here.last + 30) if number % 2 else scenario


def starting_point(slug: str, bug: str, rng: Random) -> Scenario:
    """Random parameters, a preset or the normal case."""
    match rng.randrange(4):
        case 0:
            scenario = base(slug, rng)[0]
        case 1:
            scenario = protocols.preset(slug, rng.choice(protocols.get(slug).presets).name)
        case _:
            return _small(slug, bug)
    try:
        return _with_bug(scenario, bug)
    except errors.Refused:  # this bug needs other parameters
        return _small(slug, bug)


def _with_bug(scenario: Scenario, bug: str) -> Scenario:
    return protocols.parse(scenario.mended().text + (bug and f"&mutation={bug}"))


def _small(slug: str, bug: str) -> Scenario:
    """Where the bug is known to matter; without a bug, the normal case."""
    if bug:
        return protocols.setting(slug, bug).scenario
    free_play = protocols.parse(protocols.describe(slug)["free_play"])
    return without_faults(protocols.parse(free_play.text.replace("&live=1", "")))


def _with_restart(scenario: Scenario, arrival: Event, stop: str) -> Scenario:
    """The message reaches a node that has just restarted, if the protocol allows restarts."""
    when = f"{arrival.receiver}@{arrival.at}"
    try:
        stopped = scenario.add(f"{stop}:{when}")
        return stopped if stop == "wipe" else stopped.add(f"recover:{when}")
    except errors.Refused:
        return scenario


def show(scenario: Scenario, *, with_causes: bool = False) -> list[str]:
    """Derives all that a page shows of the run; returns why state views or the button have stopped.

    Raises ProtocolBug for an exception anywhere else. The causes of the last problem take replays.
    """
    run, stopped = Run(scenario), []
    while len(run.events) < EVENTS_MAX and run.extend(EVENTS_MAX // 8):
        run.report()
    run.report()
    for number in range(len(run.events)):
        run.tell(number)
        beside = run.beside(number)
        parts = (*beside.get("views", {}).values(), beside.get("button", {}))
        parts += (*beside.get("further_buttons", ()), *beside.get("tries", ()))
        parts += (beside.get("situation", {}),)
        stopped += [part["stopped"] for part in parts if "stopped" in part]
    account_after(run, len(run.events))
    if with_causes:
        run.situation_at(-1)
    return [f"{one['file']}, line {one['line']}: {one['sentence']}" for one in stopped]


def search(slug: str, bug: str, seed: int) -> Iterator[Scenario]:
    """The violations that an exhaustive search and random walks find. Raises ProtocolBug.

    Both look for one random property, so that they go on after another one is violated.
    """
    rng = seeded(f"{slug} {bug} search {seed}")
    scenario = _small(slug, bug)
    protocol = scenario.protocol
    kinds = [kind for kind in (*COUNTED, Fault.TRAITOR) if kind in protocol.faults]
    faults = {kind: rng.randint(0, EACH_FAULT) for kind in kinds}
    safety = [one.name for one in protocol.properties if one.nature is Nature.SAFETY]
    wanted = (rng.choice(safety),)
    explored = protocols.explore(scenario, faults, properties=wanted, states_max=STATES_MAX)
    walked = protocols.wander(scenario, faults, properties=wanted, seed=seed, walks=WALKS)
    return (one.found.scenario for one in (explored, walked) if one.found)
