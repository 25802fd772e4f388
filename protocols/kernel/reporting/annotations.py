"""What the page shows beside an event, and what can be derived from the events before it.

That is the node's status and what it waits for, if they have changed, the earlier event that a
reason refers to, and for a violation the events that contradict each other.
It is computed on demand and is no part of the event.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Final

from protocols.kernel.authoring.node import Node, Reason, State
from protocols.kernel.authoring.node_status import Status, Waits
from protocols.kernel.authoring.property import Violation
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.event import Event

NUMBERS: Final = re.compile(r"\d+")
Shown = dict[str, Any]


class Annotations:
    """Reads the events of one run, from the first one to the last that was asked for."""

    def __init__(self, machine: StateMachine, events: Sequence[Event]) -> None:
        """`events` may still grow."""
        self._machine = machine
        self._events = events
        self._read = 0
        self._states = {
            node: place.fresh() for node, place in machine.places.items() if _tells(place.seat.role)
        }
        self._now: dict[str, Shown] = {node: dict(NOTHING) for node in self._states}
        self._news: dict[int, Shown] = {}

    def beside(self, number: int) -> dict[str, Any]:
        """The annotations of the event with that number; most events have none."""
        event = self._events[number]
        if event.kind == "property-violated":
            return {"between": contradicting(self._machine, self._events, number)}
        if isinstance(event.why, Reason) and event.node is not None:
            cause = _last_change(self._events, number, event.node, event.why.field)
            return self._news_of(number) | ({"recalls": cause} if cause else {})
        return self._news_of(number)

    def _news_of(self, number: int) -> Shown:
        if self._events[number].node not in self._states:
            return {}
        while self._read <= number:
            self._follow(self._read, self._events[self._read])
            self._read += 1
        return self._news.get(number, {})

    def _follow(self, number: int, event: Event) -> None:
        node = event.node
        if node not in self._states or not (event.state or event.kind in _COMES_OR_GOES):
            return
        state = self._states[node] = self._after(node, self._states[node], event)
        old, new = self._now[node], dict(NOTHING)
        if event.kind != "node-crashed":
            new["waits"] = _waiting(self._machine.waits(node, state), old["waits"], event.at)
            new["status"] = _status(self._machine.status(node, state), old["status"], event.at)
        if new != old:
            self._now[node] = new
            self._news[number] = {key: new[key] for key in NOTHING if new[key] != old[key]}

    def _after(self, node: str, state: State, event: Event) -> State:
        numbers = self._machine.places[node].seat.role.field_numbers
        after = list(state)
        for name, value in event.state:
            after[numbers[name]] = value
        return tuple(after)


NOTHING: Final[Shown] = {"waits": None, "status": None}
_COMES_OR_GOES: Final = ("node-started", "node-crashed", "node-recovered")


def _tells(role: type[Node[Any]]) -> bool:
    """Whether a role says what its nodes are or wait for."""
    return role.waits_for is not Node.waits_for or role.shown_as is not Node.shown_as


def _waiting(found: Waits | None, old: Shown | None, now: int) -> Shown | None:
    """The wait as JSON; it is the same wait while only the numbers in its text change."""
    if found is None:
        return None
    goes_on = old is not None and _words(old["what"]) == _words(found.what)
    since = old["since"] if old is not None and goes_on else now
    return {"what": found.what, "of": list(found.of), "since": since}


def _status(found: Status | None, old: Shown | None, now: int) -> Shown | None:
    """The status as JSON; it is the same one while only its detail and its reason change."""
    if found is None:
        return None
    shown = {**found._asdict(), "lasts": str(found.lasts or "")}
    goes_on = old is not None and all(old[key] == shown[key] for key in ("name", "lasts"))
    return {**shown, "since": old["since"] if old is not None and goes_on else now}


def _words(what: str) -> str:
    return NUMBERS.sub("#", what)


def contradicting(machine: StateMachine, events: Sequence[Event], number: int) -> list[str]:
    """The names of the events that contradict each other in a violation.

    For each node, or field of a node, that the property names: the last event that changed it. A
    field with its initial value has no such event. If the property names none, these are the nodes
    that its sentence names, otherwise those that changed in its tick.
    """
    reason = dict(events[number].more).get("reason", "")
    named = reason.subjects if isinstance(reason, Violation) else ()
    subjects = named or _nodes_in(machine, reason) or _changed(events, number)
    parts = (subject.partition(".") for subject in subjects)
    names = (_last_change(events, number, node, field) for node, _, field in parts)
    return list(dict.fromkeys(name for name in names if name is not None))


def _nodes_in(machine: StateMachine, sentence: str) -> tuple[str, ...]:
    """The nodes whose titles a sentence contains, in the order of the lifelines."""
    titles = {place.seat.title: node for node, place in machine.places.items()}
    longest = sorted(map(re.escape, titles), key=len, reverse=True)
    found = set(re.findall(rf"(?<!\w)(?:{'|'.join(longest)})(?!\w)", sentence))
    return tuple(node for title, node in titles.items() if title in found)


def _changed(events: Sequence[Event], number: int) -> tuple[str, ...]:
    at = events[number].at
    found: dict[str, None] = {}
    while number >= 0 and events[number].at == at:
        event = events[number]
        if event.node is not None and event.state:
            found[event.node] = None
        number -= 1
    return tuple(found)


def _last_change(events: Sequence[Event], number: int, node: str, field: str) -> str | None:
    for at in range(number - 1, -1, -1):
        event = events[at]
        if event.node != node or (field and event.kind == "node-started"):
            continue
        if any(field in ("", changed) for changed, _ in event.state):
            return event.name
    return None
