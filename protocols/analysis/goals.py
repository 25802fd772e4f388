"""Goals of challenges and lessons: conditions that a run meets at its end (docs/links.md)."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.property import Nature, Property, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Malformed
from protocols.kernel.common.limits import goal_max_chars
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.search.counterexample.counterexample import property_numbers

CONDITION: Final = re.compile(r"(\w+)(?:=(holds))?|(\w+)\.(\w+)=([\w.-]+)", re.ASCII)


class Condition(NamedTuple):
    """The field `name` of a node has a value. Without a node, `name` is a property.

    Its `value` is “holds”, or empty for a violation or a witness that occurs.
    """

    node: str
    name: str
    value: str


def is_property(goal: str) -> bool:
    """Whether the goal is just the name of a property."""
    return "=" not in goal and "," not in goal


def read_goal(goal: str, scenario: Scenario) -> tuple[Condition, ...]:
    """Parses `agreement` or `s1.role=leader,settled=holds`. Raises Malformed."""
    if len(goal) > goal_max_chars:
        raise Malformed(f"The goal has {len(goal)} characters.", f"At most {goal_max_chars}.")
    return tuple(_condition(part, scenario) for part in goal.split(","))


def _condition(text: str, scenario: Scenario) -> Condition:
    found = CONDITION.fullmatch(text)
    if not found:
        hint = "Write PROPERTY, PROPERTY=holds or NODE.FIELD=VALUE."
        raise Malformed(f"“{text[:60]}” is not a goal.", hint)
    name, holds, node, field, value = found.groups("")
    if name:
        property_numbers(scenario, (name,))
        return Condition("", name, holds)
    places = scenario.protocol.places
    if node not in places:
        raise Malformed(f"There is no node “{node}”.", f"Known: {', '.join(places)}.")
    fields = [one.name for one in places[node].seat.role.fields]
    if field not in fields:
        raise Malformed(f"{node} has no field “{field}”.", f"Known: {', '.join(fields)}.")
    return Condition(node, field, value)


def reaches(goal: str, scenario: Scenario, report: Mapping[str, Any]) -> bool:
    """Whether the finished run with this report meets all conditions. Raises Malformed."""
    statuses = {one["name"]: one["status"] for one in report["properties"]}
    return all(
        _written(report["nodes"][node]["state"][name]) == value
        if node
        else statuses[name] in (value or "violated", "witnessed")
        for node, name, value in read_goal(goal, scenario)
    )


def _written(value: object) -> str | None:
    """A field's value as a goal writes it; None for collections, which no goal can name."""
    if isinstance(value, str):
        return value.replace(" ", "_")
    return json.dumps(value) if isinstance(value, int | None) else None


def with_goal(scenario: Scenario, goal: str) -> Scenario:
    """The scenario with a property named `goal`, so that the searches can look for it.

    The added witness occurs when all conditions are met at one tick. The caller checks with
    `reaches` that they still are at the end. Raises Malformed.
    """
    conditions = read_goal(goal, scenario)
    if is_property(goal):
        return scenario
    base = type(scenario.protocol)
    sentence = f"The run reaches {goal.replace(',', ' and ')}"

    def judge(protocol: Protocol, view: View) -> str | None:
        return f"{sentence}." if all(_is_met(one, protocol, view) for one in conditions) else None

    # A subclass, because runs share their cached verdicts by the class of their protocol.
    extended: Any = type(base.__name__, (base,), {"__module__": base.__module__})
    witness = Property(goal, Nature.WITNESS, sentence, judge, title="Goal")
    extended.properties = (*base.properties, witness)
    return scenario._replace(protocol=extended(**scenario.values))


def _is_met(condition: Condition, protocol: Protocol, view: View) -> bool:
    node, name, value = condition
    if node:
        return _written(getattr(view.nodes[node], name)) == value
    declared = next(one for one in protocol.properties if one.name == name)
    must_hold = bool(value) and declared.nature is not Nature.WITNESS
    return (declared.judge(protocol, view) is None) == must_hold
