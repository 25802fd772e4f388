"""A property whose verdicts are cached by the fields that it has read.

Most properties read few fields, such as who was leader. While these are unchanged, the verdict is
too, whatever else differs. Which fields a property reads becomes known when it runs, because a node
thaws a field only when it is read.
"""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from typing import Any

from protocols.kernel.authoring.node import Node, State
from protocols.kernel.authoring.property import Property, View
from protocols.kernel.execution.fields_read import FieldsRead
from protocols.kernel.execution.state_machine import GlobalState, StateMachine


class CachedProperty:
    """One property of a protocol, and its known verdicts."""

    def __init__(self, machine: StateMachine, number: int) -> None:
        """`number` is the property's position among the protocol's."""
        self.machine = machine
        self.property: Property = machine.protocol.properties[number]
        self.read: list[tuple[int, int]] = []
        """every field that it has ever read: whose, and which of them"""
        self.known: dict[tuple[Hashable, ...], str | None] = {}
        self._reads = [FieldsRead(()) for _ in machine.places]
        self._nodes: dict[str, Node[Any]] = {}
        """as it last read them, kept because most nodes have not changed since"""

    def judge(self, situation: GlobalState, states: Sequence[State]) -> str | None:
        """The verdict in this situation; `states` are the states of all nodes."""
        key = self._key(situation, states)
        if key not in self.known:
            said = self._read(situation, states)
            self.known[self._key(situation, states)] = said
            return said
        return self.known[key]

    def _key(self, situation: GlobalState, states: Sequence[State]) -> tuple[Hashable, ...]:
        return (situation[1:], *[states[place][field] for place, field in self.read])

    def _read(self, situation: GlobalState, states: Sequence[State]) -> str | None:
        """Runs the property; if it reads a new field, the verdicts known so far are dropped."""
        reads, nodes = self._reads, self._nodes
        for number, (name, place) in enumerate(self.machine.places.items()):
            if reads[number].state is not states[number] or name not in nodes:
                reads[number] = FieldsRead(states[number])
                nodes[name] = reads[number].node(place)
        said = self.machine.verdict(self.property, View(dict(nodes), *situation[1:]))
        read = {(place, field) for place, fields in enumerate(reads) for field in fields}
        if new := sorted(read.difference(self.read)):
            self.read += new
            self.machine.note_reads(reads)
            self.known.clear()
        return said
