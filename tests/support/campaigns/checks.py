"""What must be true of a run within the tolerated faults: safety, and progress after repair."""

from functools import lru_cache
from typing import NamedTuple

from protocols import Fault, Run, Scenario
from protocols.kernel.authoring.fault import counted_nodes
from protocols.kernel.scenario import intervention as do
from tests.support.campaigns.buttons import buttons_of, requests_of, view_of
from tests.support.campaigns.invariants import invariants_of
from tests.support.campaigns.step_checks import step_checks_of
from tests.support.campaigns.steps import StepReader
from tests.support.library.progress import progress_of

PATIENCE_TICKS, PATIENCE_EVENTS = 600, 12_000
"""how long a repaired run may take to finish its work, and then to serve a request"""
AFTERMATH_TICKS = 30
"""how long a run goes on if only its safety is checked"""
STEP_TICKS = 6
PRESSES = 3
"""of the main button: a request may go to a node that only believes that it leads"""
NEW_REQUEST, FIRST_REQUEST = "new request", "first request"


class Finding(NamedTuple):
    """`kind` is safety, invariant, step, stall or page. `name` names what has failed."""

    kind: str
    name: str
    sentence: str
    run: Run

    def __str__(self):
        return f"{self.kind} {self.name}: {self.sentence}\n{self.run.scenario.text}"


class _Found(Exception):
    """Ends the checks of a run. Its argument is the finding."""


def is_tolerated(run: Run, *, counts_nodes: bool = True) -> bool:
    world, budget = run.world, run.scenario.protocol.budget()
    faulty = sorted(counted_nodes(budget, world.hits)) if counts_nodes else []
    # The checks restart every node, so they also cover those that a protocol cannot do without.
    return not budget._replace(essential=frozenset()).broken(world.used, faulty)


class Checked:
    """Simulates a live scenario, repairs what is left, waits, and presses the main button.

    `finding` is the first thing that went wrong, or None. `run` has all that was simulated.
    """

    def __init__(self, run: Run, *, reads_page: bool = False) -> None:
        self.run, self.finding, self.was_served = run, None, False
        self._never_reached, self._steps = set(), StepReader()
        try:
            self._simulate()
            self._go_on()
            if reads_page:
                self._read_page()
        except _Found as found:
            self.finding = Finding(*found.args, self.run)

    def _go_on(self):
        self._repair()
        self._settle()
        self._repair()  # a crash at a late message comes after the first repair
        self._ask_again()

    def _simulate(self):
        run, is_going = self.run, True
        protocol, invariants = run.scenario.protocol, invariants_of(run.scenario.slug)
        while is_going:
            is_going = run.extend(1)
            for number, (_, _, sentence) in run.world.broken.items():
                if (declared := protocol.properties[number]).nature == "safety":
                    raise _Found("safety", declared.name, sentence)
            for invariant in invariants if not run.world.twins else ():
                if sentence := invariant(protocol, view_of(run._simulation.live)):
                    raise _Found("invariant", invariant.__name__, sentence)
            if not run.world.twins:
                self._check_steps()
            self._after_tick()

    def _after_tick(self):
        self._never_reached &= self._pending()

    def _check_steps(self):
        for step in self._steps.new_steps(self.run):
            for check in step_checks_of(self.run.scenario.slug, type(step.after)):
                if sentence := check(step):
                    where = f"{step.after.title} at tick {step.at}"
                    raise _Found("step", check.__name__, f"{where}: {sentence}")

    def _pending(self):
        pairs = enumerate(zip(self.run.machine.natures(), self.run.world.verdicts, strict=False))
        return {number for number, (nature, verdict) in pairs if nature == "liveness" and verdict}

    def _wait_until(self, is_done, ticks=PATIENCE_TICKS):
        run = self.run
        last_tick, last_event = run.scenario.until + ticks, len(run.events) + PATIENCE_EVENTS
        while not is_done():
            is_over = run.scenario.until >= last_tick or len(run.events) >= last_event
            if is_over or run.world.ended != "horizon":
                return False
            run.raise_until(run.scenario.until + STEP_TICKS)
            self._simulate()
        return True

    def _add(self, interventions):
        old = self.run.scenario
        self.run = self.run.branch(old.extended(old.until + 1).doing([*old.do, *interventions]))[0]
        self._simulate()

    def _repair(self):
        world, tick = self.run.world, self.run.scenario.until + 1
        repairs = [do.Heal(tick)] if world.cut or world.held else []
        repairs += [do.Recover(node, tick) for node in self._nodes_to_restart()]
        liars = (node for node, strategy in world.traitors.items() if strategy != "person")
        repairs += [do.Traitor(node, "person", tick) for node in liars if node not in world.twins]
        if repairs:
            self._add(repairs)

    def _nodes_to_restart(self):
        may_restart = Fault.RECOVER in self.run.scenario.protocol.budget().free
        return self.run.world.down if may_restart else ()

    def _settle(self):
        """Each liveness property must be reached at some tick after the late messages."""
        world, tick = self.run.world, self.run.scenario.until
        self._wait_until(
            lambda: not world.paused and all(one.sent > tick for one in world.flights.values())
        )
        self._never_reached = self._pending()
        if not self._wait_until(lambda: not self._never_reached):
            number = min(self._never_reached)
            name = self.run.scenario.protocol.properties[number].name
            raise _Found("stall", name, world.verdicts[number])

    def _ask_again(self):
        scenario = self.run.scenario
        requests = tuple(one for one in scenario.do if type(one) is do.Request)
        self.was_served = any(self._is_press_served(len(requests) + n) for n in range(PRESSES))
        # Some parameters and requests rule it out, such as a last round or a declined card.
        is_missed = not self.was_served and requests != scenario.do
        if is_missed and _is_served_without_faults(scenario._replace(do=requests)):
            raise _Found("stall", NEW_REQUEST, "It is served only in the run without faults.")

    def _is_press_served(self, number):
        """Without a button: whether the run goes on by itself."""
        progress = progress_of(self.run.scenario.slug)
        if buttons := buttons_of(self.run.scenario.protocol):
            if not self._wait_until(lambda: self._offered(buttons[0], number)):
                return False
            offered = self._offered(buttons[0], number)
            self._add([offered[number % len(offered)]])
        tick = self.run.scenario.until
        is_served = self._wait_until(lambda: self._has_served(tick), 2 * progress.settles_in)
        self._settle()
        return is_served or self._has_served(tick)

    def _offered(self, button, number):
        run = self.run
        return [*requests_of(button, run._simulation.live, number, run.scenario.until + 1)]

    def _has_served(self, tick):
        try:
            return progress_of(self.run.scenario.slug).has_served(self.run, tick)
        except LookupError, StopIteration:  # the request has not changed what it usually does
            return False

    def _read_page(self):
        situation = {}
        for beside in map(self.run.beside, range(len(self.run.events))):
            situation = beside.get("situation", situation)
            parts = [situation, beside.get("button", {}), *beside.get("views", {}).values()]
            for part in (*parts, *beside.get("further_buttons", ()), *beside.get("tries", ())):
                if "stopped" in part:
                    raise _Found("page", "stopped", str(part["stopped"]))
        if self.was_served and not self._pending() and situation.get("word") == "Stuck":
            raise _Found("page", "stuck", situation["text"])


class CheckedForSafety(Checked):
    """Repairs what is left, and requires no progress."""

    def _go_on(self):
        self._repair()
        self._wait_until(lambda: False, AFTERMATH_TICKS)


class CheckedWithNodesDown(Checked):
    """Requires that a new request is served although the tolerated nodes stay down."""

    def _go_on(self):
        self._repair()
        self._ask_again()

    def _nodes_to_restart(self):
        return self.run.world.down & self.run.scenario.protocol.budget().exempt

    def _settle(self):
        """Does not wait for liveness properties, because they may speak of the crashed nodes."""


class CheckedUnderLoad(Checked):
    """Requires that later requests do not keep the first from being served.

    The requests must go on for twice as long as the first one needs alone.
    """

    def __init__(self, run: Run, *, reads_page: bool = False) -> None:
        requests = [made for made in run.scenario.do if type(made) is do.Request]
        self._first = min(requests, key=lambda request: request.at, default=None)
        self._later = set(requests) - {self._first}
        self._served_at = None
        super().__init__(run, reads_page=reads_page)

    def _after_tick(self):
        now = self.run.world.now
        is_open = self._first and self._served_at is None and now >= self._first.at
        if is_open and self._has_served(self._first.at):
            self._served_at, self.was_served = now, True

    def _go_on(self):
        if self.was_served or not self._later:
            return
        scenario, asked_at = self.run.scenario, self._first.at
        alone = scenario.doing([made for made in scenario.do if made not in self._later])
        served_at = CheckedUnderLoad(Run(alone))._served_at
        if served_at and 2 * (served_at - asked_at) < scenario.until - asked_at:
            said = f"Without the later requests, it is served at tick {served_at}."
            raise _Found("stall", FIRST_REQUEST, said)


@lru_cache(64)
def _is_served_without_faults(scenario: Scenario) -> bool:
    return Checked(Run(scenario)).was_served
