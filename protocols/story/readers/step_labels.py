"""The words at a lifeline for one step of its node: the protocol's own, or general ones."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Any, Final

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.diagram import DeclaredLabels, DeclaredQuorums, Step
from protocols.kernel.authoring.handler import written_timer
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import State
from protocols.kernel.authoring.state_view import FINAL, Cell, CellState
from protocols.kernel.common.event_kinds import HANDLED
from protocols.kernel.common.limits import view_text_max_chars
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import freeze, text
from protocols.kernel.common.wording import quoted
from protocols.kernel.simulation.event import Event, copied_node
from protocols.story.facts.guesses import in_plural
from protocols.story.readers.quorums import quorum_json
from protocols.story.words.events import request_label
from protocols.views.past import Past

NAMED: Final = frozenset({"timer-fired", "request-made", "coin-tossed"})
"""kinds of event that have a symbol and a name of their own"""


class StepLabels:
    """Its results depend only on the arguments, so all readers of a run can share it."""

    def __init__(self, protocol: type) -> None:
        self._declared = declared_in(protocol, DeclaredLabels)
        self._quorums = declared_in(protocol, DeclaredQuorums)
        # One entry for each timer, and each kind of message on a channel: state, message, label.
        self._latest: dict[Hashable, tuple[State, Message | None, str | Cell | None]] = {}

    def concerns(self, event: Event) -> bool:
        """Whether the event can have words."""
        if self._declared is None and self._quorums is None:
            return event.kind in NAMED
        is_step = event.kind in NAMED or event.kind == "message-delivered" or bool(event.state)
        return is_step and event.kind != "node-crashed" and not (event.more and copied_node(event))

    def of_idle_step(self, past: Past, event: Event) -> str | Cell | None:
        """The protocol's label for a delivery or a timeout that changes no field.

        The protocol is asked only once while a heartbeat repeats.
        """
        if self._declared is None:
            return None
        node, message = event.node or "", event.body
        key = (node, event.sender, type(message) if message else _timer_of(event))
        state, known = past.states[node], self._latest.get(key)
        if known is None or known[0] is not state or known[1] != message:
            said = self._declared.label_of(past.machine.protocol, _step(past, state, event))
            known = self._latest[key] = (state, message, said)
        return known[2]

    def read(self, past: Past, before: State, event: Event, number: int) -> dict[str, Any]:
        """The `note` and the `marks` of an event that the past has just read.

        `before` is the state that its node had. Raises whatever the author's method raises.
        """
        said = None
        if not event.state and event.kind in HANDLED:
            said = self.of_idle_step(past, event)
        elif self._declared:
            said = self._declared.label_of(past.machine.protocol, _step(past, before, event))
        is_named = event.kind in NAMED
        if said is None:
            note = is_named and _general_note(past, event)
            return {"note": note} if note else {}
        if isinstance(said, str):
            if is_named:
                return {"note": said[:view_text_max_chars]}
            said = Cell(state=FINAL, note=said)
        given: object = said
        if not isinstance(given, Cell):
            raise TypeError(f"@step_label returns a text, a Cell or None, not {quoted(given)}")
        marks = {"marks": [_mark(past, said, number)]} if said.note else {}
        return marks | ({"note": ""} if is_named else {})

    def quorum(self, past: Past, before: State, event: Event) -> dict[str, Any]:
        """Finds the `quorum` that decides a step, if any. The arguments are those of `read`."""
        if not (self._quorums and event.state):
            return {}
        found = self._quorums.quorum_of(past.machine.protocol, _step(past, before, event))
        if found is None:
            return {}
        return {"quorum": quorum_json(found, past.titles, is_awaited=False)}


def _step(past: Past, before: State, event: Event) -> Step:
    node, more = event.node or "", dict(event.more)
    place = past.machine.places[node]
    was = place.thawed(before, None)
    now = place.thawed(past.states[node], None) if event.state else was
    match event.kind:
        case "message-delivered":
            return Step(was, now, event.body, identity(event.sender or ""))
        case "timer-fired":
            return Step(was, now, timer=written_timer(was.handlers, _timer_of(event)))
        case "request-made":
            return Step(was, now, request=more["request"], args=dict(more["args"]))
        case "coin-tossed":
            return Step(was, now, choice=name_parts(more["coin"]).kind, outcome=more["outcome"])
        case _:
            return Step(was, now)


def _timer_of(event: Event) -> str:
    return name_parts(dict(event.more)["timer"]).kind


def _general_note(past: Past, event: Event) -> str:
    """A timer needs none, because the description of its role has its title."""
    more = dict(event.more)
    match event.kind:
        case "request-made":
            places, node, request = past.machine.places, event.node or "", more["request"]
            choices = places[node].seat.role.handlers.requests[request].args
            # Fixed choices are values, even if one of them is also the id of a node.
            values = ", ".join(
                past.titles.get(value, value) if callable(choices[name]) else text(value)
                for name, value in more["args"].items()
            )
            label = request_label(places, node, request)
            return f"{label}: {values}" if values else label
        case "coin-tossed" if name_parts(more["coin"]).kind == "coin":
            return f"tosses a coin: {more['outcome']}"
        case "coin-tossed":
            return f"picks {past.titles.get(more['outcome'], more['outcome'])} at random"
        case _:
            return ""


def _mark(past: Past, cell: Cell, number: int) -> dict[str, Any]:
    shown, colour, label = (
        (one if isinstance(one, str) else text(freeze(one)))[:view_text_max_chars]
        for one in (cell.text, "" if cell.colour is None else cell.colour, cell.note)
    )
    look = {"text": shown, "hue": past.palette[colour], "state": str(CellState(cell.state))}
    return {"seq": number, **look, "label": label, "plural": in_plural(label), "broken": False}
