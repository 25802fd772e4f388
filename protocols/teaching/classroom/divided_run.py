"""A finished run, divided at one event into past and future, for the questions of a quiz."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from functools import cached_property
from typing import Any, Final

from protocols.kernel.authoring.node import Node
from protocols.kernel.common.values import text
from protocols.kernel.run import Run
from protocols.kernel.simulation.event import Event

Numbered = tuple[int, Event]
Field = tuple[str, str]
"""A node's id and the name of one of its fields."""

SENT: Final = frozenset({"message-sent", "message-duplicated"})
OVER: Final = frozenset({"message-delivered", "message-dropped"})
BLANK: Final[tuple[Hashable, ...]] = (None, "", (), frozenset())


class DividedRun:
    """The first `count` events of a finished run are the past, all others the future."""

    def __init__(self, run: Run, count: int) -> None:
        """The run is simulated to its end."""
        self.run = run.finish()
        self.count = min(count, len(run.events))
        self.protocol = run.scenario.protocol
        self.past = run.events[: self.count]
        self.future: list[Numbered] = list(enumerate(run.events))[self.count :]

    def title(self, node: str) -> str:
        """The node's title."""
        return self.protocol.places[node].seat.title

    def called(self, value: Hashable) -> str:
        """A value as text; a node by its title."""
        return self.title(value) if value in self.protocol.places else text(value)

    def role(self, node: str) -> type[Node[Any]]:
        """The node's role."""
        return self.protocol.places[node].seat.role

    def titles(self, nodes: set[str]) -> list[str]:
        """The titles of these nodes, in the order of the lifelines."""
        return [self.title(node) for node in self.protocol.places if node in nodes]

    @property
    def last(self) -> int:
        """The number of the last event: it decides questions about what never happens."""
        return len(self.run.events) - 1

    @property
    def over(self) -> bool:
        """Whether no node has any events left."""
        return not any(event.node is not None for _, event in self.future)

    def to_come(self, *kinds: str) -> list[Numbered]:
        """The future events of these kinds."""
        return [(seq, event) for seq, event in self.future if event.kind in kinds]

    @cached_property
    def flying(self) -> dict[str, Event]:
        """The messages in transit by name, each with the event that sent it."""
        found: dict[str, Event] = {}
        for event in self.past:
            if event.kind in SENT:
                found[str(event.message)] = event
            elif event.kind in OVER:
                found.pop(str(event.message), None)
        return found

    @cached_property
    def flying_labels(self) -> list[str]:
        """Their labels in the order in which they were sent, equal ones once."""
        return list(dict.fromkeys(map(self.label, self.flying.values())))

    def label(self, event: Event) -> str:
        """A text that distinguishes a message from the others in transit."""
        label = self.run.beside(self._sends[event.message])["arrow"]["label"]
        return f"{label}, {self.title(event.sender or '')} → {self.title(event.receiver or '')}"

    @cached_property
    def _sends(self) -> dict[str | None, int]:
        """The number of the event that sent each message."""
        kinds = ("message-sent", "message-duplicated")
        return {one.message: seq for seq, one in enumerate(self.run.events) if one.kind in kinds}

    @cached_property
    def waking(self) -> set[str]:
        """The nodes with a timer that is set."""
        running: dict[str, str] = {}
        for event in self.past:
            timer = str(dict(event.more).get("timer", ""))
            if event.kind == "timer-set":
                running[timer] = str(event.node)
            elif timer:
                running.pop(timer, None)
        return set(running.values())

    @cached_property
    def now(self) -> dict[Field, Hashable]:
        """The value of every field at this moment."""
        held: dict[Field, Hashable] = {}
        for event in self.past:
            held |= written(event)
        return held

    @cached_property
    def later(self) -> dict[Field, tuple[Hashable, int]]:
        """The final value of every field that still changes, and the event that sets it."""
        held: dict[Field, tuple[Hashable, int]] = {}
        for seq, event in self.future:
            held |= {field: (value, seq) for field, value in written(event).items()}
        return {field: at for field, at in held.items() if self.now.get(field) != at[0]}

    def shown_fields(self) -> Iterator[Field]:
        """The fields on the lifelines, node by node."""
        for node in self.protocol.places:
            role = self.role(node)
            yield from ((node, name) for name in role.chips if name in role.field_numbers)

    def blank(self, name: str) -> set[str]:
        """The nodes where this field on the lifeline is still empty; none before all nodes with
        that field have started.
        """
        drawn = [field for field in self.shown_fields() if field[1] == name]
        if not self.now.keys() >= set(drawn):
            return set()
        return {field[0] for field in drawn if self.now[field] in BLANK}

    def fills(self, name: str) -> list[tuple[int, str]]:
        """The future events that give a field of this name a value, and their nodes."""
        values = ((seq, str(e.node), dict(e.state).get(name)) for seq, e in self.future)
        return [(seq, node) for seq, node, value in values if value not in BLANK]

    def alike(self, field: Field) -> set[Field]:
        """The same field of every node with the same role."""
        node, name = field
        return {(one, name) for one in self.protocol.places if self.role(one) is self.role(node)}

    def values(self, field: Field) -> set[Hashable]:
        """Every value that this field has in the run, at any node with the same role."""
        alike = self.alike(field)
        changes = (written(event).items() for event in self.run.events)
        return {value for some in changes for one, value in some if one in alike}


def written(event: Event) -> dict[Field, Hashable]:
    """The fields that an event changes, and their new values."""
    return {(str(event.node), name): value for name, value in event.state}
