"""Seeded runs in which a node of a given role is a twin, and what must be true of each of them."""

from __future__ import annotations

from contextlib import suppress
from random import Random

import protocols
from protocols import Run, Scenario, errors
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.twins import second_copy
from protocols.kernel.execution.state_machine import GlobalState
from tests.support.library.exception_campaign import EVENTS_MAX, starting_point, variants
from tests.support.random_scenarios import Occurring, edited, makers
from tests.support.seeds import seeded

DRAWS_MAX = 200  # of starting points, until one has the role
CHANGES = (0, 1, 3, 8, 20)
"""of a twin's sides; after each, a copy may get answers to what only the other copy has asked"""
REQUESTS_MAX = 8  # that are added to a run
FAULTS_MAX = 6  # other interventions that are added to a run
RESTLESS_TICKS = 50  # during which a restless twin changes sides
CHECK_EVENTS = 20  # between two comparisons of the verdicts


def roles(slug: str) -> list[str]:
    return [role.__name__ for role in protocols.get(slug).roles]


def twin_scenario(slug: str, role: str, number: int) -> Scenario:
    """Every second one is live, and every third has another twin, of any role."""
    rng = seeded(f"{slug} {role} twin {number}")
    scenario, node = _with_role(slug, role, rng)
    if number % 2:
        scenario = scenario.as_live()._replace(until=rng.randint(60, 200))
    here = _occurring(scenario, rng)
    twins = [node]
    if number % 3 == 2:
        twins.append(rng.choice([one for one in here.nodes if one != node]))
    for twin in twins:
        since = rng.choice((0, here.tick(0.3), here.tick(0.8)))
        scenario = scenario.add(f"twin:{twin}:{here.sides_of(twin)}@{since}")
    copies = [*twins, *map(second_copy, twins)]
    for _ in range(rng.randint(0, REQUESTS_MAX)):
        with suppress(errors.Refused):  # the node takes no requests
            asked = here.asked(rng.choice(here.nodes + copies))
            scenario = scenario.add(f"request:{asked}@{here.tick()}")
    # Now the names of messages, timers and random choices include those of the second copies.
    here = _occurring(scenario, rng)
    for tick in rng.choices(here.arrivals or [1], k=rng.choice(CHANGES)):
        twin = rng.choice(twins)
        with suppress(errors.Refused):  # it already changes sides at that tick
            scenario = scenario.add(f"twin:{twin}:{here.sides_of(twin)}@{max(tick, since)}")
    return edited(scenario, here, makers(type(scenario.protocol)), rng.randint(0, FAULTS_MAX))


def restless_scenario(slug: str, role: str, number: int) -> Scenario:
    """Many requests, and a twin that changes sides every few ticks, so its copies soon differ."""
    rng = seeded(f"{slug} {role} restless {number}")
    scenario, twin = _with_role(slug, role, rng)
    here = Occurring(scenario, Run(scenario), rng)
    ticks = range(rng.randrange(RESTLESS_TICKS // 4), RESTLESS_TICKS, rng.choice((1, 2, 3, 7)))
    added = {f"twin:{twin}:{here.sides_of(twin)}@{tick}" for tick in ticks}
    for node in rng.choices([*here.nodes, twin, second_copy(twin)], k=2 * REQUESTS_MAX):
        if (asked := here.asked(node)) != "none":
            added.add(f"request:{asked}@{rng.randrange(RESTLESS_TICKS)}")
    added -= set(map(str, scenario.do))
    text = scenario.as_live()._replace(until=2 * RESTLESS_TICKS).text
    return protocols.parse("&do=".join([text, *sorted(added)]))


def _with_role(slug: str, role: str, rng: Random) -> tuple[Scenario, str]:
    """A scenario without twins, and a node of that role. Some roles need certain parameters."""
    for _ in range(DRAWS_MAX):
        bug = rng.choice(variants(slug)) if rng.random() < 0.3 else ""
        scenario = starting_point(slug, bug, rng)._replace(seed=rng.randrange(1_000))
        seats = (place.seat for place in scenario.protocol.places.values())
        nodes = [seat.id for seat in seats if seat.role.__name__ == role]
        if nodes and "twin:" not in scenario.text:
            return scenario, rng.choice(nodes)
    raise AssertionError(f"none of {DRAWS_MAX} scenarios of {slug} has a {role}")


def _occurring(scenario: Scenario, rng: Random) -> Occurring:
    run = Run(scenario)
    run.extend(EVENTS_MAX // 2)
    here = Occurring(scenario, run, rng)
    here.last = min(max(run.events[-1].at, 10), 200)
    return here


def judged_by_a_twin(scenario: Scenario) -> set[str]:
    """The safety properties that hold with one copy of the twins, but not with the other."""
    run, found = Run(scenario), set()
    safety = [one for one in scenario.protocol.properties if one.nature is Nature.SAFETY]
    while len(run.events) < EVENTS_MAX and not run.done:
        run.extend(CHECK_EVENTS)
        holding = [
            {one.name for one in safety if run.machine.verdict(one, view) is None}
            for view in map(run.machine.view, _with_each_copy(run))
        ]
        found |= holding[0] ^ holding[1]
    return found


def _with_each_copy(run: Run) -> list[GlobalState]:
    world, nodes = run.world, run.scenario.protocol.places
    first = tuple(world.states[one] for one in nodes)
    second = tuple(world.states.get(second_copy(one), world.states[one]) for one in nodes)
    traitors, idle = frozenset(world.traitors), world.ended == "quiescence"
    down, faulty = frozenset(world.down & {*nodes}), traitors | (world.crashed & {*nodes})
    return [GlobalState(states, down, faulty, traitors, idle, idle) for states in (first, second)]
