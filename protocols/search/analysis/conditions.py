"""Conditions on a finished run: the parser and the evaluator for goals and `Action.leads_to`.

docs/protocol-reference.md lists the forms. Goals allow only some of them (goals.py).
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from protocols import Run
from protocols.kernel.common.errors import Malformed
from protocols.kernel.simulation.event import Event

HOLDS: Final = frozenset({"holds", "witnessed"})
VIOLATED: Final = frozenset({"violated"})
DOES_NOT_HOLD: Final = frozenset({"violated", "pending"})
VIOLATED_OR_WITNESSED: Final = frozenset({"violated", "witnessed"})


class PropertyIs(NamedTuple):
    """The report gives the property one of these statuses."""

    name: str
    statuses: frozenset[str]


class FieldIs(NamedTuple):
    """A node's field has this text, or contains it; at the end of `tick`, or else of the run.

    With `underscores`, the text has `_` for each space.
    """

    node: str
    name: str
    text: str
    contains: bool = False
    tick: int | None = None
    underscores: bool = False

    def matches(self, value: object) -> bool:
        """Whether the condition accepts this value. Values other than texts are written as JSON."""
        text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
        if self.underscores:
            text = text.replace(" ", "_")
        return self.text in text if self.contains else self.text == text


class MessagesSent(NamedTuple):
    """So many messages were sent."""

    number: int


class MessageEvent(NamedTuple):
    """An event of this kind happened to the message at this tick."""

    tick: int
    kind: str
    message: str


Condition = PropertyIs | FieldIs | MessagesSent | MessageEvent


def parse_condition(text: str, *, in_goal: bool = False) -> Condition:
    """Raises Malformed.

    A name alone means in a goal that the property is violated, and in `leads_to` that it holds.
    Links and protocol files rely on both.
    """
    if re.fullmatch(r"\w+", text):
        return PropertyIs(text, VIOLATED_OR_WITNESSED if in_goal else HOLDS)
    if found := re.fullmatch(r"(\w+)=(holds|violated)", text):
        return PropertyIs(found[1], HOLDS if found[2] == "holds" else VIOLATED)
    if found := re.fullmatch(r"not (\w+)", text):
        return PropertyIs(found[1], DOES_NOT_HOLD)
    if found := re.fullmatch(r"sent=([0-9]+)", text):
        return MessagesSent(int(found[1]))
    if found := re.fullmatch(r"tick ([0-9]+): (sent|delivered|dropped) (.+)", text):
        return MessageEvent(int(found[1]), f"message-{found[2]}", found[3])
    if found := re.fullmatch(r"(?:tick ([0-9]+): )?([^.=~ ]+)\.(\w+)([=~])(.*)", text):
        tick, node, name, operator, value = found.groups()
        at = None if tick is None else int(tick)
        return FieldIs(node, name, value, contains=operator == "~", tick=at, underscores=in_goal)
    hint = "Write PROPERTY=holds, PROPERTY=violated, NODE.FIELD=VALUE or sent=NUMBER."
    raise Malformed(f"“{text[:60]}” is not a condition.", hint)


def is_met(condition: Condition, report: Mapping[str, Any], events: Sequence[Event] = ()) -> bool:
    """Only conditions with a tick need `events`. Raises Malformed for an unknown property.

    A condition on a node that the run lacks is not met: a suggested change may add the node.
    """
    match condition:
        case PropertyIs(name, statuses):
            known = {one["name"]: one["status"] for one in report["properties"]}
            if name not in known:
                hint = f"Known: {', '.join(known)}."
                raise Malformed(f"There is no property “{name[:40]}”.", hint)
            return known[name] in statuses
        case FieldIs(node=node, name=name, tick=tick):
            at_end = report["nodes"].get(node, {}).get("state", {})
            state = at_end if tick is None else _state_at(events, node, tick)
            return name in state and condition.matches(state[name])
        case MessagesSent(number):
            return bool(report["counts"]["sent"] == number)
        case MessageEvent(tick, kind, message):
            return any((one.at, one.kind, one.message) == (tick, kind, message) for one in events)


def unmet(run: Run, leads_to: Iterable[str]) -> list[str]:
    """The entries of an `Action.leads_to` that the finished run does not meet. Raises Malformed."""
    report = run.report()
    return [text for text in leads_to if not is_met(parse_condition(text), report, run.events)]


def _state_at(events: Sequence[Event], node: str, tick: int) -> dict[str, Any]:
    state: dict[str, Any] = {}
    for event in events:
        if event.state and event.node == node and event.at <= tick:
            state.update(event.as_dict()["state"])
    return state
