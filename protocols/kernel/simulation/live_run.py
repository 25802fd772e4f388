"""The state of a run during its simulation, and what all parts of the simulation need of it."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Final, NoReturn

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.handler import Stimulus
from protocols.kernel.common.author_lines import file_of, mistake_in
from protocols.kernel.common.errors import ProtocolBug, ProtocolMistake
from protocols.kernel.common.limits import events_max, in_flight_max, ticks_max
from protocols.kernel.common.long_runs import LIVE_EVENTS_PER_TICK, LIVE_TICKS
from protocols.kernel.common.names import numbered, written_name
from protocols.kernel.common.randomness import KeyedRandom, keyed, threshold
from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.common.values import new_tuple, text
from protocols.kernel.execution.state_machine import StateMachine, Step
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.schedule import Schedule, schedule
from protocols.kernel.simulation.world_state import Onset, Pair, World

# The order of what happens within one tick.
ENVIRONMENT: Final = 0
START: Final = 1
DELIVERY: Final = 2
REQUEST: Final = 3
TIMER: Final = 4
ROUND: Final = 5


class LiveRun:
    """What all parts of the simulation share. What a snapshot must hold is in `world`."""

    def __init__(self, scenario: Scenario, machine: StateMachine, world: World) -> None:
        """Computes once what every message needs."""
        self.scenario = scenario
        self.machine = machine
        self.world = world
        self.events: list[Event] = []
        self.schedule: Schedule = schedule(scenario)
        self.places = machine.places
        self.seed = scenario.seed
        self.delays = KeyedRandom(scenario.seed, "delay")
        self.timeouts = KeyedRandom(scenario.seed, "timer")
        self.network = scenario.network
        # Whether the protocol relies on an order that this network does not keep.
        self.breaks_fifo = scenario.protocol.network.fifo and not scenario.network.fifo
        self.loss = threshold(scenario.network.loss)
        self.chance_timers_fire = True
        self.budget = scenario.protocol.budget()
        self.delay_max = self.budget.delay
        self.rounds = scenario.protocol.rounds()
        self.round_ticks = scenario.round_ticks
        self.until = min(scenario.until, ticks_max)
        declared = enumerate(scenario.protocol.properties)
        self.goals = tuple(number for number, one in declared if one.ends and not scenario.live)
        self.channels = Channels(machine, scenario.seed)
        self.changed = True  # anything that properties read, since their last check

    def count_fault(self, fault: AnyFault, node: str | None = None) -> None:
        """Counts one use of a fault, and the node that it hits. Faults are never prevented."""
        if node is not None and is_second_copy(node):
            return  # the same fault has hit the first copy
        if fault is Fault.TRAITOR and (node, fault) in self.world.hits:
            return  # a node is one traitor, however often it changes its strategy
        self.world.used[fault] = self.world.used.get(fault, 0) + 1
        if node is not None:
            self.world.hits.add((node, fault))

    def took_effect(self, intervention: str, first_event: int | None = None) -> None:
        """`first_event` is the number of the first event that may show it, by default the next."""
        if intervention not in self.world.effective:
            number = len(self.events) if first_event is None else first_event
            self.world.effective[intervention] = new_tuple(Onset, (number, self.world.now))

    def full(self) -> str:
        """The limit that this run has reached, or an empty string."""
        if len(self.events) >= events_max and not self._has_live_events_left():
            return "limit:events_max"
        return "limit:in_flight_max" if len(self.world.flights) > in_flight_max else ""

    def _has_live_events_left(self) -> bool:
        now = self.world.now
        allowed = events_max + LIVE_EVENTS_PER_TICK * now
        return self.scenario.live and now <= LIVE_TICKS and len(self.events) < allowed

    def step(self, node: str, stimulus: Stimulus) -> Step | None:
        """Runs the node's handler, if it has one, and stores the new state."""
        states = self.world.states
        before = states[node]
        try:
            step = self.machine.step(node, before, stimulus, self.toss)
        except Exception as error:
            self.raise_bug(f"in node {node} upon {stimulus}", error)
        if step is not None and step.state != before:
            if node in self.machine.recorders:
                step = self._with_numbered_records(node, step)
            states[node] = step.state
            self.changed = self.changed or self.machine.may_change_verdicts(node, step)
        return step

    def _with_numbered_records(self, node: str, step: Step) -> Step:
        machine, states = self.machine, self.world.states
        state = machine.number_records(node, step.state, machine.count_records(states.items()))
        if state == step.state:
            return step
        return step._replace(state=state, changed=machine.changes(node, states[node], state))

    def toss(self, node: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
        """The node's next random choice of that name: as the user chose, or by the seed."""
        world = self.world
        k = world.coins[node, name] = world.coins.get((node, name), 0) + 1
        coin = numbered(f"{node}.{name}", k)
        wanted = self.schedule.choices.get(coin)
        outcome = options[keyed(self.seed, "coin", node, written_name(name), k) % len(options)]
        for option in options:
            if wanted is not None and text(option) == wanted:
                outcome = option
                self.took_effect(f"choose:{coin}:{wanted}")
        more = (("coin", coin), ("options", list(map(text, options))), ("outcome", text(outcome)))
        self.events.append(Event(world.now, "coin-tossed", node, more=more))
        return outcome

    def raise_bug(self, context: str, error: BaseException) -> NoReturn:
        """Stops the run because of a bug, with the scenario that shows it again.

        `context` says where the bug is: “in the strategy flip”.
        """
        text = self.scenario.text
        if isinstance(error, ProtocolMistake):
            raise error.shown_by(text) from error.__cause__
        if mistake := mistake_in(error, file_of(type(self.scenario.protocol)), context):
            raise mistake.shown_by(text) from error
        raise ProtocolBug(f"{type(error).__name__} {context}: {error}", text) from error


class Channels(dict[Pair, tuple[int, int]]):
    """The order of channels among the deliveries of a tick: by the receiver's number, then by a
    hash.
    """

    def __init__(self, machine: StateMachine, seed: int) -> None:
        """Empty; each channel is computed once."""
        super().__init__()
        self._places, self._seed = machine.places, seed

    def __missing__(self, pair: Pair) -> tuple[int, int]:
        place = self[pair] = (self._places[pair[1]].number, keyed(self._seed, "channel", *pair))
        return place
