"""Random runs in which the situation says Stuck, and checks of that word.

Whether a run goes on is read from its events and its nodes, and never from its situation.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import count
from random import Random
from typing import NamedTuple

import protocols
from protocols import Fault, Refused, Run, Scenario
from protocols.kernel import Node
from protocols.kernel.simulation.simulation import Simulation
from tests.support.campaigns.settings import NODES_MAX, changed, near_value
from tests.support.library.verdicts import (
    Follower,
    Shown,
    moments_with,
    possible_steps,
    with_random_steps,
)
from tests.support.protocol_facts import facts_of
from tests.support.seeds import seeded

ONSET_TICKS = 60
"""after the last fault, in which the situation may become Stuck"""
FUTURE_TICKS = 120
SETTLED_TICKS = 40
"""in which a wait ends that no fault hinders, and a node that was served does not wait again"""
PAUSE_TICKS = 12


def random_runs(slug: str, first: int = 0) -> Iterator[Run]:
    """Yields free play with other parameters, networks and seeds, and with overlapping faults."""
    for number in count(first):
        rng = seeded(f"stuck {slug} {number}")
        scenario = _random_setting(slug, rng)
        steps = [*possible_steps(scenario), "twin", *["lie"] * rng.choice((0, 2, 20))]
        steps = [*rng.choices(steps, k=rng.randint(0, 5)), *["request"] * rng.randint(0, 1)]
        yield with_random_steps(scenario, steps, rng)


def _random_setting(slug: str, rng: Random) -> Scenario:
    usual = protocols.parse(protocols.describe(slug)["free_play"])
    share, network = rng.choice((0, 0.15, 0.4)), usual.network
    chosen = [one for one in usual.protocol.parameters if rng.random() < share]
    protocol = changed(
        usual, {one.name: near_value(one, usual.values[one.name], rng) for one in chosen}
    )
    if not protocol or len(protocol.places) > NODES_MAX:
        protocol = usual.protocol
    if rng.random() < 0.5:
        lowest = rng.choice((1, 1, 1, 2, 3))
        network = network._replace(lo=lowest, hi=lowest + rng.randint(0, 4))
    if rng.random() < 0.3:
        network = network._replace(loss=rng.choice(("0.05", "0.15", "0.4")))
    seed, until = rng.randrange(1, 1_000), rng.choice((1, 3, 8, 20))
    scenario = usual._replace(protocol=protocol, network=network, seed=seed, until=until, do=())
    for request in usual.do:
        with suppress(Refused):  # its node is not among the fewer ones
            scenario = scenario.add(str(request))
    return scenario


def false_claims(run: Run, counts: Counter) -> Iterator[str]:
    """Yields a report with a link for each Stuck of the run that its future contradicts."""
    moments = list(_stuck_moments(run))
    counts.update(runs=1, stuck=bool(moments))
    for moment, said in moments:
        ahead = moment.fork().go_to(said.at + FUTURE_TICKS)
        found = _progress(ahead.scenario, said.at, counts)
        # Beside a twin, the situation also leaves out problems that last, such as the twin's own.
        if not (found or ahead.world.twins):
            found = _withdrawal(ahead, said.at)
        if found:
            yield f"{ahead.link(ahead.now)}\n  {said}\n  {found}"
        elif Fault.PAUSE in run.scenario.protocol.faults:
            yield from _hidden_by_pause(moment, counts)


def _stuck_moments(run: Run) -> Iterator[tuple[Follower, Shown]]:
    """Yields the run without some last interventions, if it says Stuck after the other ones."""
    end = Follower(run.scenario).go_to(run.scenario.until).fork()
    has_said = any(shown.word == "Stuck" for shown in end.words)
    earlier = (
        [one for one in moments_with(("Stuck",), run) if one.now < end.now] if has_said else []
    )
    for moment in (*earlier[:1], end.go_to(end.now + ONSET_TICKS)):
        last = max((one.tick for one in moment.world.effective.values()), default=-1)
        for shown, following in zip(moment.words, [*moment.words[1:], None], strict=True):
            if shown.word == "Stuck" and not (following and following.at <= last):
                yield moment, shown._replace(at=max(shown.at, last))
                break


class _Moment(NamedTuple):
    """The running honest nodes after a tick, and the liveness properties that are not reached."""

    nodes: dict[str, Node]
    pending: set[str]

    @property
    def waiting(self) -> set[str]:
        return {name for name, node in self.nodes.items() if node.waits_for()}


def _after_tick(simulation: Simulation, tick: int) -> _Moment:
    simulation.raise_until(tick)
    while not simulation.done:
        simulation.advance()
    world, machine = simulation.live.world, simulation.live.machine
    verdicts = zip(machine.protocol.properties, world.verdicts, strict=True)
    nodes = {
        name: place.thawed(machine.state(world.states[name]), None)
        for name, place in machine.protocol.places.items()
        if name not in world.down and name not in world.traitors
    }
    return _Moment(nodes, {one.name for one, said in verdicts if said and one.nature == "liveness"})


def _progress(scenario: Scenario, tick: int, counts: Counter) -> str:
    """Says what has gone on after that tick. Stuck may name only a part of what is unfinished, so
    this needs all of the liveness properties, or all of the waiting nodes."""
    simulation = Simulation(scenario._replace(until=0))
    then, count = _after_tick(simulation, tick), len(simulation.events)
    soon, end = _after_tick(simulation, tick + SETTLED_TICKS), tick + FUTURE_TICKS
    last = [_after_tick(simulation, at) for at in range(end - SETTLED_TICKS, end + 1)]
    if goes_on := facts_of(scenario.slug).goes_on:
        counts["judged"] += 1
        return "The nodes go on." if goes_on(then.nodes, last[-1].nodes) else ""
    if simulation.live.world.traitors and not then.waiting:
        return ""  # only a traitor's own request may be pending
    counts["judged"] += bool(then.pending or then.waiting)
    reached = (one for one in simulation.events[count:] if one.kind == "property-satisfied")
    if then.pending and then.pending <= {dict(one.more)["property"] for one in reached}:
        return f"These properties are reached: {sorted(then.pending)}"
    # If something else stays unfinished, Stuck may name that, and a short wait is a bystander's.
    world = simulation.live.world
    has_other_subject = last[-1].pending or world.down or world.twins
    waiting = then.waiting & soon.waiting if has_other_subject else then.waiting
    if waiting and not any(waiting & one.waiting for one in last):
        return f"These nodes stop waiting: {sorted(waiting)}"
    return ""


def _withdrawal(follower: Follower, tick: int) -> str:
    """The situation must not take the word back either, except for a harm, or for a wait that a
    partition causes beside it."""
    milder = ("",) if follower.world.held or follower.world.cut else ("", "Waiting")
    # Within the tick of a violation, its sentence comes before the word Broken.
    broken = {shown.at for shown in follower.words if shown.word == "Broken"}
    later = (shown for shown in follower.words if shown.at > tick and shown.at not in broken)
    return next((str(shown) for shown in later if shown.word in milder), "")


def _hidden_by_pause(moment: Follower, counts: Counter) -> Iterator[str]:
    """Pauses a node. If the run is still stuck afterwards, it has been stuck in between."""
    running = [node for node in moment.scenario.protocol.places if node not in moment.world.down]
    if moment.words[-1].word != "Stuck" or moment.world.paused or not running:
        return
    node, now = Random(moment.scenario.seed).choice(running), moment.now
    paused = moment.fork(f"pause:{node}@{now + 1}-{now + PAUSE_TICKS}").go_to(now + PAUSE_TICKS)
    counts["paused"] += 1
    if paused.words[-1].word == "Stuck" and (found := _withdrawal(paused, now)):
        yield f"{paused.link(paused.now)}\n  {moment.words[-1]}\n  {found}"
