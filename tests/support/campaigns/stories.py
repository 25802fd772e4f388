"""Runs whose faults follow what the nodes do, and so reach states that random faults rarely do."""

from collections import Counter
from functools import cache
from itertools import product
from random import Random

from protocols import Fault, Scenario
from protocols.kernel import Lasting
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario import intervention as do
from protocols.search.guided.allowance import allowance_of
from protocols.search.guided.message_faults import Lies, MessageFaults, Rule
from protocols.search.guided.steered_run import Checkpoint, SteeredRun
from protocols.search.random_walk.random_stream import RandomStream
from tests.support.campaigns.buttons import buttons_of, requests_of, view_of
from tests.support.campaigns.random_faults import machine_of, restartable
from tests.support.campaigns.settings import free_play

INTERVENTIONS_MAX, EVENTS_MAX = 110, 1_500
"""after which no further fault begins"""
ELECTION_DELAYS = 25
"""how long a story waits for the next leader, in multiples of the network's longest delay"""
RECENT_EVENTS = 80
LOAD_REQUESTS = 20
"""fewer than the letters by which requests differ"""


def with_leader_changes(start: Scenario, rng: Random) -> Scenario:
    """Replaces the leader two to four times, each time when only a minority has its last message.

    A node that was cut off before is asked to lead next.
    """
    story = _Story(start, rng)
    story.change_leaders(rng.choice((2, 3, 4)))
    return story.scenario()


def with_single_lies(start: Scenario, rng: Random) -> Scenario:
    """The same with traitors, which tell different lies to single receivers."""
    story = _Story(start, rng)
    story.turn_traitors()
    story.change_leaders(rng.choice((1, 2, 3)))
    return story.scenario()


def with_nodes_down(start: Scenario, rng: Random) -> Scenario:
    """Ends with as many crashed nodes as the protocol tolerates, often with the leader."""
    story = _Story(start, rng, may_crash=False)
    story.change_leaders(rng.choice((0, 1)))
    story.ask()
    story.wait(rng.randrange(4))
    story.crash_tolerated_nodes()
    return story.scenario()


def with_faults_beyond_budget(start: Scenario, rng: Random, condition) -> Scenario:
    """Any nodes restart together, and an old leader misses many requests of all kinds.

    Ends with as many crashed nodes as `condition`, the protocol's condition for progress, allows.
    """
    story = _Story(start, rng, may_crash=False)
    story.wait(1)
    story.ask()
    story.wait_for_leader(story.nodes)
    story.wait(4)
    active = story.recent_senders()
    behind = story.leave_leader_behind(rng.choice((3, 6, 10)))
    if rng.random() < 0.3:
        story.restart_together(rng.sample(story.nodes, rng.randint(2, len(story.nodes))))
    # The old leader mostly survives, and the nodes that it has worked with crash first.
    order = sorted(story.nodes, key=lambda node: (node in behind, node not in active))
    story.crash_while(condition, order if rng.random() < 0.8 else story.nodes)
    return story.scenario()


def with_one_loss_under_load(start: Scenario, rng: Random) -> Scenario:
    """A request loses some messages, and further requests follow faster than the usual timeouts."""
    story = _Story(start, rng, may_crash=False)
    story.wait(2)
    story.wait_for_leader(story.nodes)
    story.ask()
    story.wait(rng.choice((0, 0, 1, 2)))
    story.lose_messages_of_one_tick()
    gap_delays = rng.choice((2, 3, 4))
    for _ in range(LOAD_REQUESTS):
        story.wait(gap_delays)
        story.ask()
    return story.scenario()


@cache
def _has_leaders(slug):
    """Whether a node of free play says that it leads by the time that an election may take."""
    story = _Story(free_play(slug), Random(0))
    story.wait(1)
    story.ask()
    story.wait(ELECTION_DELAYS)
    return bool(story.leaders(story.nodes))


class _ChosenFaults(MessageFaults):
    """Applies these rules, or else random ones, until the link is nearly full."""

    def __init__(self, run, stream, rules=None):
        super().__init__(run, stream)
        self._rules = self._rules if rules is None else rules

    def between(self, lo, hi, rest):
        if len(self._run.done) > INTERVENTIONS_MAX:
            self.end()
        return super().between(lo, hi, rest)


class _SomeLies(Lies):
    """Lies in a share of the messages, until the link is nearly full."""

    percent = 0

    def __contains__(self, name):
        has_room = len(self._run.done) <= INTERVENTIONS_MAX
        return has_room and self._stream.happens(self.percent) and super().__contains__(name)


class _Story:
    """The run is at the end of `tick`, and each action happens in the next tick."""

    def __init__(self, start, rng, *, may_crash=True):
        self.protocol, self.rng = start.protocol, rng
        self.stream, self.may_crash = RandomStream(rng.getrandbits(60)), may_crash
        allowance = allowance_of(self.protocol, None, is_beyond=False)
        endless = start._replace(until=ticks_max)
        self.run = SteeredRun(endless, machine_of(start), allowance, Checkpoint(start.seed))
        self.nodes = self.stream.shuffled(self.protocol.places)
        self.tick, self.is_cut, self.has_traitors = -1, False, False

    def scenario(self):
        self._heal()
        return self.run.as_scenario()._replace(until=self.tick + 4).doing(self.run.done)

    def wait(self, delays):
        self.tick += delays * self.run.live.network.hi
        self.run.advance_to(self.tick)

    def wait_for_leader(self, nodes):
        for _ in range(ELECTION_DELAYS if _has_leaders(self.run.live.scenario.slug) else 0):
            if self.leaders(nodes) or self._is_full():
                return
            self.wait(1)

    def ask(self, nodes=(), *, is_main=True):
        """Presses a button of free play, if possible for a leader among these nodes."""
        run, buttons = self.run, buttons_of(self.protocol)
        if not buttons or self.tick < 0:
            return
        button = buttons[0] if is_main else self.rng.choice(buttons)
        offered = [*requests_of(button, run.live, run.spent.requests, self.tick + 1)]
        near = [request for request in offered if request.node in nodes]
        taken = [request for request in near or offered if run.has_effect(request)]
        if taken and (request := self.rng.choice(taken)) not in run.done:
            run.plan(request)

    def change_leaders(self, count):
        behind = []
        self._choose_lies()
        self.wait(1)
        self.ask()
        self.wait(self.rng.choice((0, 1, 4)))
        if self.rng.random() < 0.7:
            self.wait_for_leader(self.nodes)
        for _ in range(count):
            if self._is_full():
                break
            connected = [node for node in self.nodes if node not in behind]
            leader = self._leader(connected)
            minority = self._minority(leader, behind)
            self._choose_lies()
            self._reach_only(minority)
            self.ask(connected)
            self.wait(self.rng.choice((1, 2, 3, 4, 6)))
            self._cut_off(minority)
            self._restart(self.rng.choice([leader, *self.nodes]))
            self._disturb_messages(minority)
            self.wait(1)
            self.ask(minority, is_main=False)
            self._urge(self.rng.choice(behind or self.nodes))
            self.wait(self.rng.choice((2, 4, 8)))
            self._choose_faults([])
            self.ask(behind, is_main=self.rng.random() < 0.5)
            self.wait_for_leader([node for node in self.nodes if node not in minority])
            behind = minority
        self._heal()
        self.wait(2)

    def turn_traitors(self):
        for node in self.nodes:
            if node not in self.run.allowance.exempt and self.run.allows(Fault.TRAITOR, node):
                named = sorted(self.run.live.machine.lies[node])
                strategy = self.rng.choice(named) if named and self.rng.random() < 0.2 else "person"
                self.run.plan(do.Traitor(node, strategy, 0))
                self.has_traitors = True

    def crash_tolerated_nodes(self):
        first = self._leader(self.nodes) if self.rng.random() < 0.6 else self.nodes[0]
        budget = self.protocol.budget()
        for node in dict.fromkeys([first, *self.nodes]):
            is_counted = node not in budget.exempt | budget.essential
            if is_counted and self.run.allows(Fault.CRASH, node):
                self.run.plan(do.Crash(node, self.tick + 1, ""))

    def restart_together(self, nodes):
        for node in nodes:
            if node in restartable(self.protocol):
                self.run.plan(do.Crash(node, self.tick + 1, ""), do.Recover(node, self.tick + 3))
        self.wait(3)

    def leave_leader_behind(self, requests):
        """Cuts off a minority, and lets the others serve requests. Returns the minority."""
        leader = self._leader(self.nodes)
        minority = [leader] if self.rng.random() < 0.7 else self._minority(leader, [])
        others = [node for node in self.nodes if node not in minority]
        # Held messages, or those of an open direction, would tell the leader what it has missed.
        self.run.plan(do.Cut((tuple(minority), tuple(others)), False, self.tick + 1))
        self.is_cut = True
        for _ in range(requests):
            self.wait_for_leader(others)
            if _has_leaders(self.run.live.scenario.slug) and not self.leaders(others):
                break
            self.wait(4)
            self._ask_anything(others)
        self.wait(4)
        return minority

    def _ask_anything(self, nodes):
        """Presses any button with any values, such as a change of the members."""
        run, steps = self.run, self.stream.shuffled(range(len(self.nodes)))
        buttons = buttons_of(self.protocol)
        if self.rng.random() < 0.8:
            buttons = [*self.stream.shuffled(buttons[1:]), *buttons[:1]]
        for button, step in product(buttons, steps):
            for request in requests_of(button, run.live, run.spent.requests + step, self.tick + 1):
                if request.node in nodes and run.has_effect(request):
                    run.plan(request)
                    return

    def crash_while(self, condition, nodes):
        """Crashes, in this order, each node without which the condition still holds."""
        view, down = view_of(self.run.live), set(self.run.world.down)
        for node in nodes:
            is_counted = node not in self.protocol.budget().exempt | down
            if is_counted and condition(view, down | {node}):
                down.add(node)
                self.run.plan(do.Crash(node, self.tick + 1, ""))

    def lose_messages_of_one_tick(self):
        self._choose_faults([Rule(Fault.DROP, self.rng.choice((50, 100, 100)), ())])
        for _ in range(ELECTION_DELAYS):
            self.wait(1)
            if Fault.DROP in self.run.spent.faults:
                break
        self._choose_faults([])

    def _is_full(self):
        return len(self.run.done) > INTERVENTIONS_MAX or self.run.events > EVENTS_MAX

    def leaders(self, nodes):
        machine, states = self.run.live.machine, self.run.world.states
        statuses = {node: machine.status(node, machine.state(states[node])) for node in nodes}
        return [node for node, said in statuses.items() if said and said.lasts == Lasting.HOLDING]

    def _recent_sends(self):
        events = self.run.live.events[-RECENT_EVENTS:]
        return [event for event in events if event.kind == "message-sent"]

    def recent_senders(self):
        return {event.sender for event in self._recent_sends()}

    def _leader(self, nodes):
        """The node that says that it leads, or else the one that has just sent most."""
        sends = Counter(event.sender for event in self._recent_sends())
        return max(self.leaders(nodes) or nodes or self.nodes, key=sends.__getitem__)

    def _minority(self, leader, behind):
        """Mostly with the leader. It has fewer than half of each role, and none that is behind."""
        by_role = {}
        first = [leader] if self.rng.random() < 0.75 else []
        for node in dict.fromkeys([*first, *self.stream.shuffled(self.nodes)]):
            by_role.setdefault(self.protocol.places[node].seat.role, []).append(node)
        minority = []
        for peers in by_role.values():
            most = (len(peers) - 1) // 2
            count = self.rng.choice((most, most, 1)) if most else int(peers[0] == leader)
            minority += [node for node in peers if node not in behind][:count]
        return minority or [leader]

    def _choose_faults(self, rules):
        self.run.live.delays = _ChosenFaults(self.run, self.stream, rules)

    def _choose_lies(self):
        if self.has_traitors:
            lies = _SomeLies(self.run, self.stream)
            lies.percent = self.rng.choice((15, 50, 100))
            self.run.live.schedule = self.run.live.schedule._replace(says=lies)

    def _reach_only(self, minority):
        """Messages of one kind, such as the last votes of a round, reach only the minority."""
        kinds = sorted({event.body.kind for event in self._recent_sends()})
        if kinds and self.rng.random() < 0.7:
            kind = self.rng.choice(kinds)
            fault = Fault.DROP if self.rng.random() < 0.6 else Fault.DELAY
            if fault is Fault.DROP or self.run.allowance.delay != 0:
                others = [node for node in self.nodes if node not in minority]
                self._choose_faults([Rule(fault, 100, (f"~{node}.{kind}.",)) for node in others])

    def _disturb_messages(self, minority):
        """Duplicates do most harm in a minority, whose quorums lack only a few votes."""
        twice = [Rule(Fault.DUPLICATE, 100, (f" {node}~",)) for node in minority]
        random_rules = [None] if self.may_crash else []
        self._choose_faults(self.rng.choice([[], twice, *random_rules]))

    def _heal(self):
        if self.is_cut:
            self.run.plan(do.Heal(self.tick + 1))
        self.is_cut = False

    def _cut_off(self, minority):
        others = tuple(node for node in self.nodes if node not in minority)
        if others and self.run.allows(Fault.PARTITION):
            self._heal()
            is_held = self.run.allowance.delay is None and self.rng.random() < 0.4
            sides = tuple(self.stream.shuffled((tuple(minority), others)))
            is_oneway = self.rng.random() < 0.2
            self.run.plan((do.Hold if is_held else do.Cut)(sides, is_oneway, self.tick + 1))
            self.is_cut = True

    def _restart(self, node):
        run, is_wanted = self.run, self.rng.random() < (0.35 if self.is_cut else 0.8)
        is_allowed = node in restartable(self.protocol) and run.allows(Fault.CRASH, node)
        is_planned = any(getattr(made, "node", "") == node for made in self._next_tick())
        if self.may_crash and is_wanted and is_allowed and not is_planned:
            if node not in run.world.down:
                run.plan(do.Crash(node, self.tick + 1, ""))
            run.plan(do.Recover(node, self.tick + 2))

    def _next_tick(self):
        return [made for made in self.run.done if getattr(made, "at", -1) > self.tick]

    def _urge(self, node):
        """Lets one of the node's timers fire now, such as its election timeout."""
        timers = sorted(name for owner, name in self.run.world.timers if owner == node)
        if timers and self.run.allows(Fault.TIMER):
            self.run.plan(do.FireRunning(node, self.rng.choice(timers), self.tick + 1))
