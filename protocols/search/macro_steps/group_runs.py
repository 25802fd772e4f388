"""Runs a group of nodes until no message is in transit among them."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Final, NamedTuple

from protocols.kernel.authoring.handler import Received, Stimulus, TimedOut
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import CancelTimer, Send, SetTimer
from protocols.kernel.execution.state_machine import StateMachine

DELIVERIES_MAX: Final = 400
"""deliveries after which a group counts as quiet even if it is not"""


class SentMessage(NamedTuple):
    """A message, and whether it arrived."""

    sender: str
    receiver: str
    message: Message
    arrived: bool


QuietGroup = tuple[tuple[int, ...], tuple[SentMessage, ...]]


class GroupRuns:
    """Caches the result of every such run. A cell is the number of a state with its timers."""

    def __init__(self, machine: StateMachine, *, lost: bool, copies: bool) -> None:
        """Keeps only the messages needed: `lost` ones, and `copies` of those that arrived."""
        self.machine = machine
        self.nodes = list(machine.places)
        self._lost, self._copies = lost, copies
        self._cells: list[tuple[int, frozenset[str]]] = []
        self._numbers: dict[tuple[int, frozenset[str]], int] = {}
        self._settled: dict[Hashable, QuietGroup] = {}

    def cell(self, state: int, timers: frozenset[str]) -> int:
        """The number of this state with these timers set."""
        number = self._numbers.setdefault((state, timers), len(self._cells))
        if number == len(self._cells):
            self._cells.append((state, timers))
        return number

    def inside(self, cell: int) -> tuple[int, frozenset[str]]:
        """The number of the state, and its timers."""
        return self._cells[cell]

    def matters(self, receiver: str, cell: int, said: Received) -> bool:
        """Whether this message would change anything."""
        state = self._cells[cell][0]
        step = self.machine.step(receiver, state, said, _first)
        return step is not None and (step.state != state or bool(step.effects))

    def run_until_quiet(
        self,
        node: int,
        stimulus: Stimulus,
        members: tuple[int, ...],
        cells: tuple[int, ...],
        records: int,
    ) -> QuietGroup:
        """The members' cells once no message is in transit, and what may arrive later.

        `records` is the result of `count_records` for the cells of all nodes.
        """
        key = (node, type(stimulus), stimulus, members, cells, records)
        found = self._settled.get(key)
        if found is None:
            found = self._settled[key] = self._run(node, stimulus, members, cells, records)
        return found

    def count_records(self, cells: tuple[int, ...]) -> int:
        """How many records have been made; `cells` are those of all nodes."""
        if not self.machine.recorders:
            return 0
        states = (self._cells[cell][0] for cell in cells)
        return self.machine.count_records(zip(self.nodes, states, strict=True))

    def _run(
        self,
        node: int,
        stimulus: Stimulus,
        members: tuple[int, ...],
        cells: tuple[int, ...],
        records: int,
    ) -> QuietGroup:
        messages: list[SentMessage] = []
        held = {self.nodes[i]: self._cells[cell] for i, cell in zip(members, cells, strict=True)}
        waiting: list[tuple[str, Stimulus]] = [(self.nodes[node], stimulus)]
        for receiver, said in waiting:
            state, timers = held[receiver]
            step = self.machine.step(receiver, state, said, _first)
            ringing = set(timers)
            if isinstance(said, TimedOut):
                ringing.discard(said.timer)
            for effect in step.effects if step else ():
                match effect:
                    case Send(to=to, message=message):
                        if to in held and len(waiting) < DELIVERIES_MAX:
                            waiting.append((to, Received(receiver, message)))
                        if self._copies if to in held else self._lost:
                            messages.append(SentMessage(receiver, to, message, to in held))
                    case SetTimer(name=name):
                        ringing.add(name)
                    case CancelTimer(name=name):
                        ringing.discard(name)
            after = step.state if step else state
            if receiver in self.machine.recorders:
                after = self.machine.number_records(receiver, after, records)
                count = self.machine.count_records
                records += count([(receiver, after)]) - count([(receiver, state)])
            held[receiver] = (after, frozenset(ringing))
        return tuple(self.cell(*held[self.nodes[i]]) for i in members), tuple(messages)


def _first(_node: str, _name: str, options: tuple[Hashable, ...]) -> Hashable:
    """Every random choice has the first outcome."""
    return options[0]
