"""How one node changes in a step, and what the step sends to the others."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial

from protocols.kernel.authoring.fault import COUNTED, AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.handler import Requested
from protocols.kernel.authoring.named_lie import lies_of
from protocols.kernel.common.errors import NotEnabled
from protocols.kernel.common.memo import Memo
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.intervention import Request, Traitor
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.exhaustive.configuration import Local, Move, Trigger
from protocols.search.exhaustive.fault_count import (
    CRASH,
    POWER_LOSS,
    RECOVER,
    WIPE,
    FaultCounts,
)
from protocols.search.exhaustive.mailboxes import GONE, Mailboxes
from protocols.search.exhaustive.step_outcomes import Branch, OutcomeTable

Transition = tuple[Move, int, int, int, tuple[tuple[int, int], ...]]
"""what a step changes in a configuration: the move, its price, the local state after it, what is
left of the mailbox, and each message sent with the mailbox that it goes to"""


class Transitions:
    """The nodes of a scenario with their possible steps, without time; all results are cached."""

    def __init__(
        self, scenario: Scenario, faults: Mapping[AnyFault, int], timeouts_max: int | None = None
    ) -> None:
        """At most so many faults of each kind, and so many timeouts (None: any number).

        Raises NotEnabled for interventions other than requests and traitors, which have no meaning
        without time, and for faults that the search does not support.
        """
        _check(scenario, faults)
        self.protocol = scenario.protocol
        self.machine = StateMachine(scenario.protocol)
        self.table = OutcomeTable(self.machine)
        self.size = len(self.table.nodes)
        self.everyone = range(self.size)
        self.fault_counts = FaultCounts(faults, timeouts_max)
        self.stops = tuple(filter(self.fault_counts.allows, (CRASH, POWER_LOSS)))
        """the prices of the allowed faults after which a node is down"""
        self.boxes = Mailboxes(self.table, scenario.network.fifo, self.fault_counts.endless)
        self.most_traitors = faults.get(Fault.TRAITOR, 0)
        self.rounds = scenario.protocol.rounds()
        self.round_ticks = scenario.round_ticks
        self.patient = scenario.protocol.tolerates().patient
        given = {one.node for one in scenario.do if isinstance(one, Traitor)}
        self.given = frozenset(self.table.number[node] for node in given)
        asked = [one for one in scenario.do if isinstance(one, Request)]
        self.asked = sorted(asked, key=lambda one: one.at)
        self.requests = [self._requests(node) for node in self.table.nodes]
        self.locals: list[Local] = []
        self.steps: list[Memo[Trigger, tuple[Transition, ...]]] = []
        """for each local state: the transitions that a trigger can cause"""
        self.visible_locals: list[int] = []
        """for each local state: the one that is equal to a property"""
        self._numbers: dict[Local, int] = {}

    def possible(self, local: Local, trigger: Trigger) -> Iterator[Transition]:
        """The transitions that this trigger can cause in a node with this local state."""
        raise NotImplementedError

    def number(self, local: Local) -> int:
        """The number of this local state."""
        number = self._numbers.get(local)
        if number is None:
            bare = local._replace(timers=(), letters=(), asked=0)
            visible = len(self.locals) if bare == local else self.number(bare)
            number = self._numbers[local] = len(self.locals)
            self.locals.append(local)
            self.visible_locals.append(visible)
            self.steps.append(Memo(partial(self._steps, local)))
        return number

    def branches(self, local: Local, stimulus: int) -> tuple[Branch, ...]:
        """The possible results of the node's handler for this event."""
        return self.table.branches(local.node, local.state, stimulus, local.lying)

    def outcomes(
        self, move: Move, price: int, local: Local, branch: Branch, left: int
    ) -> Iterator[Transition]:
        """The complete step, and the step cut short by a crash after each of its sends."""
        done = self.done(move, price, local, branch, left)
        yield done
        sent = done[-1]
        for stop in self.stops:
            for cut in range(1, len(sent)):
                down, remains = self.crashed(self.locals[done[2]], left, stop)
                short = move._replace(cut=cut, power=stop == POWER_LOSS)
                yield short, price | stop, down, remains, sent[:cut]

    def done(self, move: Move, price: int, local: Local, branch: Branch, left: int) -> Transition:
        """The complete step, with everything that it sends and sets."""
        ticking = branch.on.union(one for one in local.timers if one not in branch.off)
        after = local._replace(state=branch.state, timers=tuple(sorted(ticking)))
        sent = [(self.size + self.table.envelopes[one].receiver, one) for one in branch.sent]
        return move, price, self.number(after), left, tuple(sent)

    def crashed(self, local: Local, left: int, stop: int) -> tuple[int, int]:
        """The local state after one of `stops`, and what it leaves of the mailbox."""
        after = self.down(local, Fault.CRASH if stop == CRASH else HardwareFault.POWER_LOSS)
        return self.number(after), left if self.fault_counts.allows(RECOVER | WIPE) else GONE

    def down(self, local: Local, fault: AnyFault) -> Local:
        """The node after a crash, a power loss or the loss of its disk."""
        state = self.machine.after_crash(self.table.nodes[local.node], local.state, fault)
        return local._replace(state=state, timers=(), letters=(), up=False, crashed=True)

    def _steps(self, local: Local, trigger: Trigger) -> tuple[Transition, ...]:
        return tuple(self.possible(local, trigger))

    def _requests(self, node: str) -> list[tuple[int, int]]:
        """The requests to this node in order: the position among all, and the event."""
        asked = [(place, one) for place, one in enumerate(self.asked) if one.node == node]
        return [(at, self.table.stimulus(Requested(one.name, one.args))) for at, one in asked]


def _check(scenario: Scenario, faults: Mapping[AnyFault, int]) -> None:
    menu = [one for one in (*COUNTED, Fault.TRAITOR) if one in scenario.protocol.faults]
    if scenario.protocol.rounds():  # there the search never restarts a node
        menu = [one for one in menu if one is not HardwareFault.EMPTY_DISK]
    lies = lies_of(type(scenario.protocol))
    if lacking := [str(one) for one in faults if one not in scenario.protocol.faults]:
        said = f"The protocol's faults do not include {', '.join(lacking)}."
        said = "A search tries no named lies." if lies and lacking == [Fault.TRAITOR] else said
        raise NotEnabled(said, f"A search can use: {', '.join(menu) or 'none'}.")
    unknown = [str(one) for one in faults if one not in menu]
    unknown += [str(one) for one in scenario.do if not isinstance(one, Request | Traitor)]
    unknown += [
        str(one) for one in scenario.do if isinstance(one, Traitor) and one.strategy in lies
    ]
    if unknown:
        said = f"A search without time cannot start from this: {', '.join(unknown)}."
        known = ", ".join(menu)
        raise NotEnabled(said, f"Requests and traitors may be given, and how many of: {known}.")
