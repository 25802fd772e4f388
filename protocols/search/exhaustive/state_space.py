"""The state space of a scenario without time: its configurations and the moves between them.

Any message in transit may arrive next (with FIFO channels, the first of each channel). Where delays
are bounded, a timer fires only when no message is left to arrive, or else it is a fault.
Synchronous rounds follow each other.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import combinations
from typing import Final

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.common.memo import Memo
from protocols.kernel.execution.property_cache import CachedProperty
from protocols.kernel.execution.state_machine import GlobalState, Verdicts
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.exhaustive import asynchronous, synchronous
from protocols.search.exhaustive.configuration import (
    Configuration,
    Local,
    Move,
    Path,
    Successor,
    Trigger,
)
from protocols.search.exhaustive.fault_count import NO_ROUND, TIMER
from protocols.search.exhaustive.mailboxes import CLOSED, EMPTY, Remains
from protocols.search.exhaustive.transitions import Transition, Transitions

NAMED: Final = {
    "start": asynchronous.starts,
    "alone": asynchronous.alone,
    "early": asynchronous.early,
    "late": asynchronous.late,
}
Ways = Iterable[tuple[int, Iterable[tuple[Trigger, Remains]]]]
"""for some nodes: the possible triggers, and what each may leave of the mailbox"""
Visible = tuple[int, ...]


class StateSpace(Transitions):
    """All runs of a scenario without time, with at most so many faults of each kind."""

    def __init__(
        self, scenario: Scenario, faults: Mapping[AnyFault, int], timeouts_max: int | None = None
    ) -> None:
        super().__init__(scenario, faults, timeouts_max)
        self._ignoring: Memo[tuple[int, int], bool] = Memo(self._ignores_all)
        self._record_counts: Memo[int, int] = Memo(self._count_records)
        self._numbered: Memo[tuple[int, int], int] = Memo(self._number_records)
        self._readers = [
            CachedProperty(self.machine, i) for i in range(len(self.protocol.properties))
        ]
        self._verdicts: Memo[Visible, Verdicts] = Memo(self._judged)

    def initial_configurations(self) -> Iterator[tuple[Path, Configuration]]:
        """One for each choice of traitors, and for each outcome of the first random choices."""
        for traitors in self._traitor_sets():
            fresh = enumerate(self.machine.fresh.values())
            nodes = [self.number(Local(i, state, lying=i in traitors)) for i, state in fresh]
            fault_count = self.fault_counts.first(
                len(traitors), (1, 0) if self.rounds else NO_ROUND
            )
            empty = (*nodes, *[EMPTY] * self.size, fault_count)
            begun: list[tuple[Path, Configuration]] = [((), empty)]
            for node in self.everyone:
                begun = [
                    ((*path, move), after)
                    for path, c in begun
                    for move, after in self.follow(c, self._ways(c, "start", [node]))
                ]
            yield from begun

    def _traitor_sets(self) -> Iterator[frozenset[int]]:
        """The possible sets of traitors, the smallest first."""
        if self.given:
            yield self.given
            return
        for size in range(self.most_traitors + 1):
            yield from map(frozenset, combinations(self.everyone, size))

    def successors(self, c: Configuration) -> list[Successor]:
        """Every move that is possible next, with the configuration after it."""
        if self.rounds:
            return self._in_round(c) + self.follow(c, self._ways(c, "alone"))
        found = self.follow(c, enumerate([self.boxes.triggers[box] for box in c[self.size : -1]]))
        return found + self._timeouts(c) if self.patient else found

    def follow(self, c: Configuration, ways: Ways) -> list[Successor]:
        """The moves that these triggers can cause. The search spends most of its time here.

        It only looks up: how a node reacts to a trigger, the fault count after a step, a mailbox
        with one more message. Each of these is computed when it first occurs.
        """
        size, steps, more, paid = (
            self.size,
            self.steps,
            self.boxes.more,
            self.fault_counts.paid[c[-1]],
        )
        found: list[Successor] = []
        for node, triggers in ways:
            known = steps[c[node]]
            for trigger, remains in triggers:
                for move, price, local, left, sent in known[trigger]:
                    fault_count = paid[price]
                    if fault_count < 0:
                        continue
                    after = list(c)
                    after[node], after[size + node], after[-1] = local, remains[left], fault_count
                    for place, envelope in sent:
                        after[place] = more[after[place]][envelope]
                    found.append((move, tuple(after)))
        return self._with_numbered_records(c, found) if self.machine.recorders else found

    def _with_numbered_records(self, c: Configuration, found: list[Successor]) -> list[Successor]:
        """The successors of `c`, in which the records that their moves have made are numbered."""
        count = sum(map(self._record_counts.__getitem__, c[: self.size]))
        for place, (move, after) in enumerate(found):
            node = move.node
            if (local := self._numbered[after[node], count]) != after[node]:
                found[place] = (move, (*after[:node], local, *after[node + 1 :]))
        return found

    def _count_records(self, number: int) -> int:
        local = self.locals[number]
        return self.machine.count_records([(self.table.nodes[local.node], local.state)])

    def _number_records(self, pair: tuple[int, int]) -> int:
        """The local state whose new records follow so many others."""
        local = self.locals[pair[0]]
        node = self.table.nodes[local.node]
        if node not in self.machine.recorders:
            return pair[0]
        state = self.machine.number_records(node, local.state, pair[1])
        return self.number(local._replace(state=state))

    def possible(self, local: Local, trigger: Trigger) -> Iterator[Transition]:
        """The transitions that this trigger can cause in a node with this local state."""
        if isinstance(trigger, str):
            return NAMED[trigger](self, local)
        if isinstance(trigger, tuple):
            return synchronous.acts(self, local, *trigger)
        if self.rounds:
            return synchronous.arrivals(self, local, trigger)
        return asynchronous.arrivals(self, local, max(trigger, ~trigger), blocks=trigger < 0)

    def _ways(self, c: Configuration, trigger: Trigger, nodes: Iterable[int] | None = None) -> Ways:
        """The same trigger for some nodes, by default all; no message arrives."""
        boxes = ((node, c[self.size + node]) for node in nodes or self.everyone)
        return ((node, ((trigger, (box, box, CLOSED)),)) for node, box in boxes)

    def _timeouts(self, c: Configuration) -> list[Successor]:
        """Timeouts where delays are bounded: no fault once no message is left that matters. Those
        left in transit are then removed.
        """
        if not any(self.locals[one].timers for one in c[: self.size]):
            return []
        if not self.settled(c):
            return self.follow(c, self._ways(c, "early")) if self.fault_counts.allows(TIMER) else []
        forgotten = [CLOSED if box == CLOSED else EMPTY for box in c[self.size : -1]]
        rest = (*c[: self.size], *forgotten, c[-1])
        return self.follow(rest, self._ways(rest, "late"))

    def _in_round(self, c: Configuration) -> list[Successor]:
        """The next node begins the round; after the last one, the messages arrive, then the next
        round begins.

        They arrive receiver by receiver, because the order between receivers makes no difference.
        Nor does the order of messages that are read together in the next round.
        """
        fault_count = self.fault_counts.held[c[-1]]
        number, node = fault_count.phase
        if node < self.size:
            ready = (
                *c[:-1],
                self.fault_counts.number(fault_count._replace(phase=(number, node + 1))),
            )
            return self.follow(ready, self._ways(ready, (number,), [node]))
        full = [one for one in self.everyone if self.boxes.held[c[self.size + one]]]
        if not full:
            begun = (*c[:-1], self.fault_counts.number(fault_count._replace(phase=(number + 1, 0))))
            return [(Move("round", -1, number + 1), begun)] if number <= self.rounds else []
        box = c[self.size + full[0]]
        waiting = list(dict.fromkeys(self.boxes.held[box]))
        letters = [one for one in waiting if not synchronous.answers(self, one)]
        triggers = [(one, self.boxes.without(box, one)) for one in letters[:1] or waiting]
        return self.follow(c, [(full[0], triggers)])

    def faults(self, c: Configuration) -> int:
        """How many faults have happened so far."""
        return self.fault_counts.faults[c[-1]]

    def settled(self, c: Configuration) -> bool:
        """Whether the messages in transit make no difference any more."""
        return all(map(self._ignoring.__getitem__, zip(c, c[self.size : -1], strict=False)))

    def idle(self, c: Configuration) -> bool:
        """Whether nothing more must happen: no timer is set, and messages in transit change
        nothing.
        """
        for one in c[: self.size]:
            if self.locals[one].timers:
                return False
        done = (self.rounds + 1, self.size)
        return (not self.rounds or self.fault_counts.held[c[-1]].phase == done) and self.settled(c)

    def over(self, c: Configuration) -> bool:
        """Whether it is idle and all requests have been made."""
        pairs = zip(c, self.requests, strict=False)
        asked = all(self.locals[one].asked == len(requests) for one, requests in pairs)
        return asked and self.idle(c)

    def visible(self, c: Configuration) -> Visible:
        """What a property can read of the configuration: if it is equal, so are the verdicts."""
        visible_locals, idle = self.visible_locals, self.idle(c)
        return (*[visible_locals[one] for one in c[: self.size]], idle, idle and self.over(c))

    def verdicts(self, c: Configuration) -> Verdicts:
        """The verdict of each of the protocol's properties in this configuration."""
        return self._verdicts[self.visible(c)]

    def _ignores_all(self, pair: tuple[int, int]) -> bool:
        """Whether a node with this local state ignores all messages in this mailbox."""
        local, held = self.locals[pair[0]], self.boxes.held[pair[1]]
        heard = [one for one in held if local.up and not self.table.envelopes[one].lying]
        ways = (self.branches(local, self.table.readings(one)[0]) for one in heard)
        return all(branch.idle for branches in ways for branch in branches)

    def global_state(self, visible: Visible) -> GlobalState:
        """The same, as the simulation passes it to properties."""
        *seen, idle, quiet = visible
        nodes = [self.locals[one] for one in seen]
        down = self._names(one for one in nodes if not one.up)
        traitors = self._names(one for one in nodes if one.lying)
        faulty = traitors | self._names(one for one in nodes if one.crashed)
        states = tuple(one.state for one in nodes)
        return GlobalState(states, down, faulty, traitors, bool(quiet), bool(idle))

    def _judged(self, visible: Visible) -> Verdicts:
        situation = self.global_state(visible)
        states = [self.machine.state(one) for one in situation.states]
        return tuple(one.judge(situation, states) for one in self._readers)

    def _names(self, nodes: Iterable[Local]) -> frozenset[str]:
        return frozenset(self.table.nodes[one.node] for one in nodes)
