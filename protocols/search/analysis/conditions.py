"""Checks conditions on a finished run."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from protocols import Run
from protocols.kernel.authoring.conditions import (
    Condition,
    FieldIs,
    MessageEvent,
    MessagesSent,
    PropertyIs,
    parse_condition,
)
from protocols.kernel.common.errors import Malformed
from protocols.kernel.simulation.event import Event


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
