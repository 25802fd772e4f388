"""Runs with random faults, and checks that hold their verdicts against their own futures.

`disturbed_runs` yields the runs. Each check takes one, counts what it has checked, and yields a
report with a link for each false verdict.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from copy import copy
from itertools import count
from random import Random
from typing import NamedTuple

import protocols
from protocols import Fault, Refused, Run, Scenario
from protocols.kernel.authoring.named_lie import lies_of_role
from protocols.kernel.scenario.intervention import FireRunning, kind_of
from protocols.kernel.simulation.simulation import Simulation
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.network_views import Moments
from protocols.story.readers.situation import ACTIONS, FAULTS, SituationReader
from protocols.views.past import ROUTINE, Past
from tests.support import campaigns
from tests.support.campaigns.buttons import buttons_of, requests_of
from tests.support.protocol_facts import facts_of
from tests.support.seeds import seeded

WAITS = ("Waiting", "Stuck")
CAMPAIGN_EVERY_RUNS = 8
"""A run of the campaigns has dozens of faults, and costs several times as much as another."""
STEPS = ("crash the sender",) * 4 + ("crash", "drop", "drop", "cut", "cut", "hold", "pause")
STEPS += ("delay", "request", "request", "repair", "repair")
NEEDED_FAULT = {"crash the sender": Fault.CRASH, "cut": Fault.PARTITION, "hold": Fault.PARTITION}
NEEDED_FAULT |= {"crash": Fault.CRASH, "drop": Fault.DROP, "pause": Fault.PAUSE}
NEEDED_FAULT |= {"delay": Fault.DELAY}
GAPS_TICKS = (0, 0, 1, 1, 2, 3, 5, 12, 25)
FUTURE_TICKS = 60
FUTURES_MAX = 4
"""for one check of one run"""


def disturbed_runs(slug: str, seed: int) -> Iterator[Run]:
    """Yields finished live runs without end: free play with a few faults, or a campaign's run."""
    campaign = campaigns.random_runs(slug, seed)
    for number in count(1):
        if number % CAMPAIGN_EVERY_RUNS:
            yield _disturbed_free_play(slug, seeded(f"verdicts {slug} {seed} {number}"))
        else:
            yield Run(next(campaign).scenario).finish()


def faults_with_effect(run: Run) -> Iterator[str]:
    """Yields the kind of each intervention that has changed the run."""
    for intervention in run.scenario.do:
        if str(intervention) in run.world.effective:
            follows_message = getattr(intervention, "after", "")
            yield "crash the sender" if follows_message else kind_of(intervention)


def _disturbed_free_play(slug: str, rng: Random) -> Run:
    """Draws faults without regard to what the protocol tolerates, as a visitor does."""
    scenario = protocols.parse(protocols.describe(slug)["free_play"])
    scenario = scenario._replace(seed=rng.randrange(1, 1_000), until=rng.choice((1, 3, 8, 20)))
    if rng.random() < 0.3:
        scenario = scenario._replace(network=scenario.network._replace(hi=scenario.network.hi + 2))
    return with_random_steps(
        scenario, rng.choices(possible_steps(scenario), k=rng.randint(1, 6)), rng
    )


def possible_steps(scenario: Scenario) -> list[str]:
    faults = {None, *scenario.protocol.faults}
    return [step for step in STEPS if NEEDED_FAULT.get(step) in faults]


def with_random_steps(scenario: Scenario, steps: list[str], rng: Random) -> Run:
    """Takes these steps one after the other, from the end of the live scenario."""
    if scenario.until > 3:
        steps = ["request", *steps]
    run = Run(scenario).finish()
    for step in steps:
        scenario = run.scenario
        for intervention in _interventions_for(step, run, rng):
            with suppress(Refused):  # it contradicts an earlier one
                scenario = scenario.add(intervention)
        run = _continued(run, scenario, rng.choice(GAPS_TICKS))
    return _continued(run, run.scenario, 30)


def _continued(run: Run, scenario: Scenario, ticks: int) -> Run:
    return run.branch(scenario._replace(until=scenario.until + ticks))[0].finish()


def _interventions_for(step: str, run: Run, rng: Random) -> list[str]:
    tick, protocol = run.scenario.until + 1, run.scenario.protocol
    nodes = rng.sample(list(protocol.places), len(protocol.places))
    if step == "request":
        buttons, live = buttons_of(protocol), run._simulation.live
        requests = list(requests_of(rng.choice(buttons), live, tick, tick)) if buttons else []
        return [str(rng.choice(requests))] if requests else []
    if step == "repair":
        repairs = _repairs(protocol, run.world)
        return [f"{rng.choice(repairs)}@{tick}"] if repairs else []
    if step == "crash":
        return [f"crash:{nodes[0]}@{tick}"]
    if step in ("lie", "twin"):
        return [f"{one}@{tick}" for one in _betrayal(step, protocol, nodes, rng)]
    if step == "pause":
        return [f"pause:{nodes[0]}@{tick}-{tick + rng.choice((5, 20, 300))}"]
    if step in ("cut", "hold"):
        nodes = nodes[: rng.choice((2, len(nodes), len(nodes)))]
        size, sign = rng.randint(1, len(nodes) - 1), rng.choice("//~")
        return [f"{step}:{','.join(nodes[:size])}{sign}{','.join(nodes[size:])}@{tick}"]
    ahead = _continued(run, run.scenario, 6).events
    sends = [event for event in ahead if event.kind == "message-sent"]
    sends = [send for send in sends if send.at >= tick - 1] or sends
    if not sends:
        return []
    send = rng.choice(sends)
    if step == "crash the sender":
        return [f"crash:{send.node}@{send.message}"]
    if step == "delay":
        return [f"delay:{send.message}:{rng.randint(2, 20)}"]
    return [f"drop:{send.message}"]


def _betrayal(step: str, protocol, nodes: list[str], rng: Random) -> list[str]:
    """The first of the nodes becomes a traitor."""
    if step == "twin":
        size = rng.randint(1, len(nodes) - 1)
        return [f"twin:{nodes[0]}:{','.join(nodes[1:size])}/{','.join(nodes[size:])}"]
    lies = lies_of_role(type(protocol), protocol.places[nodes[0]].seat.role)
    names = [*protocol.strategies(), *lies]
    return [f"traitor:{nodes[0]}:{rng.choice(names)}"] if names else []


def _repairs(protocol, world) -> list[str]:
    restarts = [f"recover:{node}" for node in sorted(world.down)]
    heals = ["heal"] if world.cut or world.held else []
    return (restarts if Fault.RECOVER in protocol.faults else []) + heals


class Shown(NamedTuple):
    """A situation. `word` is empty if all is well. `gives_up`: its step abandons a request."""

    at: int
    word: str
    text: str
    gives_up: bool

    def __str__(self) -> str:
        return f"tick {self.at}, {self.word or 'plain'}: {self.text}"


class Follower:
    """Simulates a scenario and reads only its situations, which is much faster than a Run.

    `shown` has the situations since the last intervention or end of a pause. `words` has all
    that have changed the first word.
    """

    def __init__(self, scenario: Scenario) -> None:
        self.scenario, self.shown, self.words = scenario, [], ()
        self._simulation = Simulation(scenario._replace(until=0))
        past = Past(self._simulation.live.machine)
        past.keep_no_messages()
        moments = Moments(past, (scenario.network.lo, scenario.network.hi))
        self._reader = SituationReader(moments, is_live=True)
        self._is_disturbed = self._gives_up = False
        # The events do not show that an intervention has fired a timer.
        self._fired = {(one.node, one.at) for one in scenario.do if type(one) is FireRunning}

    @property
    def world(self):
        return self._simulation.live.world

    @property
    def now(self) -> int:
        return self._simulation.live.until

    def fork(self, *interventions: str) -> Follower:
        """Gives a copy with these interventions in place of all that have had no effect yet."""
        made, world, moments = copy(self), self.world, self._reader.moments
        past = self.scenario.doing(one for one in self.scenario.do if str(one) in world.effective)
        made.scenario = past._replace(until=self.now)
        for intervention in interventions:
            made.scenario = made.scenario.add(intervention)
        made._simulation = Simulation(made.scenario, self._simulation.live.machine, world)
        made._simulation.live.world.ended = ""
        made._reader = self._reader.copy(moments.copy(moments.past.copy()))
        made.shown = list(self.shown)
        return made

    def go_to(self, tick: int) -> Follower:
        simulation = self._simulation
        simulation.raise_until(tick)
        while not simulation.done:
            simulation.advance()
            for number in range(len(simulation.events)):
                self._read(simulation.events, number)
            simulation.events.clear()
        return self

    def link(self, tick: int) -> str:
        return self.scenario._replace(until=tick).text

    def _read(self, events, number: int) -> None:
        event, reader, moments = events[number], self._reader, self._reader.moments
        if is_only_pending(self.scenario.protocol, event, is_live=True):
            return
        moments.past.read(event)
        is_moved_timer = event.kind == "timer-fired" and (event.node, event.at) in self._fired
        self._is_disturbed = self._is_disturbed or is_moved_timer or _comes_from_outside(event)
        if event.kind == "timer-fired" and event.state:
            results = set(facts_of(self.scenario.slug).gives_up_in)
            self._gives_up = not results.isdisjoint(dict(event.state))
        if moments.skip(event):
            return
        if event.by or event.kind not in ROUTINE:
            reader.note(event)
        if not moments.read(events, number):
            return
        has_changed = reader.read(events, number)
        assert "stopped" not in reader.shown, f"{self.link(event.at)}\n{reader.shown}"
        if moments.is_starting:  # the situation is renewed only after the start
            return
        if not self.words or self.words[-1].word != reader.shown["word"]:
            shown = Shown(event.at, reader.shown["word"], reader.shown["text"], self._gives_up)
            self.words += (shown,)
        if self._is_disturbed:
            self.shown = []
        if has_changed or self._is_disturbed:
            word, text = reader.shown["word"], reader.shown["text"]
            self.shown.append(Shown(event.at, word, text, self._gives_up))
        self._is_disturbed = self._gives_up = False


def _comes_from_outside(event) -> bool:
    return event.kind in FAULTS | ACTIONS or event.kind == "node-resumed" or event.by == "you"


def moments_with(words: tuple[str, ...], run: Run) -> list[Follower]:
    """Gives the run just before some interventions and at its end, if it shows such a word."""
    ticks = {event.at - 1 for event in run.events if _comes_from_outside(event)}
    ticks |= {onset.tick - 1 for onset in run.world.effective.values()}
    follower, found = Follower(run.scenario), []
    for tick in sorted({*ticks, run.scenario.until} - {-1}):
        follower.go_to(tick)
        if any(shown.word in words for shown in follower.shown):
            found.append(follower.fork())
    return Random(run.scenario.seed).sample(found, min(len(found), FUTURES_MAX))


def waits_that_end_by_themselves(run: Run, counts: Counter) -> Iterator[str]:
    """Continues without interventions. After Waiting or Stuck, all must never be well again."""
    for future in moments_with(WAITS, run):
        if "random" in future.world.traitors.values():  # it may begin to help at any time
            continue
        pause_ends = [end - 1 for end in future.world.paused.values()]
        future.go_to(min([future.now + FUTURE_TICKS, *pause_ends]))
        counts["waits"] += 1
        verdict = None
        for shown in future.shown:
            if shown.word in WAITS:
                verdict = shown
            elif shown.gives_up:
                verdict = None
            elif verdict and not shown.word:
                yield f"{future.link(shown.at)}\n  {verdict}\n  {shown}"
                break


def losses_that_return(run: Run, counts: Counter) -> Iterator[str]:
    """Continues with repairs in several orders. After Lost, all must not end well."""
    for moment in moments_with(("Lost",), run):
        verdict = next(shown for shown in reversed(moment.shown) if shown.word == "Lost")
        counts["losses"] += 1
        for first_steps in _first_steps(moment):
            future = moment.fork(*(f"{step}@{moment.now + 1}" for step in first_steps))
            future.go_to(future.now + FUTURE_TICKS)
            repairs = _repairs(run.scenario.protocol, future.world)
            future = future.fork(*(f"{repair}@{future.now + 1}" for repair in repairs))
            future.go_to(future.now + FUTURE_TICKS)
            if not future.shown[-1].word:
                yield f"{future.link(future.now)}\n  {verdict}\n  {future.shown[-1]}"
                break


def _first_steps(moment: Follower) -> Iterator[list[str]]:
    """Yields no repair, all, each alone, and each restart with the node's peers cut off."""
    protocol, down = moment.scenario.protocol, moment.world.down
    repairs = _repairs(protocol, moment.world)
    yield []
    if len(repairs) > 1:
        yield repairs
    for repair in repairs:
        yield [repair]
    for node in sorted(down) if {Fault.RECOVER, Fault.PARTITION} <= protocol.faults else ():
        role = protocol.places[node].seat.role
        peers = [peer for peer, place in protocol.places.items() if place.seat.role is role]
        if running := [peer for peer in peers if peer not in down]:
            others = [other for other in protocol.places if other not in running]
            yield [f"cut:{','.join(running)}/{','.join(others)}", f"recover:{node}"]


def stuck_runs_that_a_repair_helps(run: Run, counts: Counter) -> Iterator[str]:
    """Continues with all repairs. After Stuck, all must not end well."""
    for moment in moments_with(("Stuck",), run):
        verdict, repairs = moment.shown[-1], _repairs(run.scenario.protocol, moment.world)
        if verdict.word == "Stuck" and repairs:
            counts["stuck"] += 1
            future = moment.fork(*(f"{repair}@{moment.now + 1}" for repair in repairs))
            if not future.go_to(future.now + FUTURE_TICKS).shown[-1].word:
                yield f"{future.link(future.now)}\n  {verdict}\n  {future.shown[-1]}"
