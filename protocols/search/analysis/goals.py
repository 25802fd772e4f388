"""Goals of challenges and lessons: conditions that a run meets at its end (docs/links.md)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from types import NoneType, UnionType
from typing import Any, Final, Union, get_args, get_origin, get_type_hints

from protocols.kernel.authoring.conditions import (
    HOLDS,
    VIOLATED,
    FieldIs,
    PropertyIs,
    parse_condition,
)
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import Nature, Property, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Malformed
from protocols.kernel.common.limits import goal_max_chars
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.analysis.conditions import is_met
from protocols.search.counterexample.counterexample import property_numbers
from protocols.search.find import PartialJudge

GOAL_CONDITION: Final = re.compile(r"\w+(=holds|=violated)?|\w+\.\w+=[\w.-]+", re.ASCII)
"""The forms that fit into a link and that the page can look up in a report."""
Condition = PropertyIs | FieldIs
CONTAINERS: Final = (list, tuple, dict, set, frozenset)
SAME_TICK: Final = "its limit: it finds only runs that meet all conditions of this goal at one tick"


def is_property(goal: str) -> bool:
    """Whether the goal is just the name of a property."""
    return "=" not in goal and "," not in goal


def read_goal(goal: str, scenario: Scenario) -> tuple[Condition, ...]:
    """Parses `agreement` or `s1.role=leader,settled=holds`. Raises Malformed."""
    if len(goal) > goal_max_chars:
        raise Malformed(f"The goal has {len(goal)} characters.", f"At most {goal_max_chars}.")
    return tuple(_condition(part, scenario) for part in goal.split(","))


def _condition(text: str, scenario: Scenario) -> Condition:
    if not GOAL_CONDITION.fullmatch(text):
        hint = "Write PROPERTY=violated, PROPERTY=holds or NODE.FIELD=VALUE."
        raise Malformed(f"“{text[:60]}” is not a goal.", hint)
    condition = parse_condition(text, in_goal=True)
    assert isinstance(condition, PropertyIs | FieldIs)
    name = condition.name
    if isinstance(condition, PropertyIs):
        property_numbers(scenario, (name,))
        is_witness = _declared(scenario.protocol, name).nature is Nature.WITNESS
        if is_witness and condition.statuses == VIOLATED:
            said = f"“{name}” is a situation, which cannot be violated."
            raise Malformed(said, f"Write {name}=holds to ask that it occurs.")
        return condition
    node, places = condition.node, scenario.protocol.places
    if node not in places:
        raise Malformed(f"There is no node “{node}”.", f"Known: {', '.join(places)}.")
    fields = [one.name for one in places[node].seat.role.fields]
    if name not in fields:
        raise Malformed(f"{node} has no field “{name}”.", f"Known: {', '.join(fields)}.")
    return condition


def short_form(goal: str, scenario: Scenario) -> str:
    """`agreement` for `agreement=violated`, which a search looks for directly. Raises Malformed."""
    match read_goal(goal, scenario):
        case [PropertyIs(name, statuses)] if statuses == VIOLATED:
            return name
    return goal


def reaches(goal: str, scenario: Scenario, report: Mapping[str, Any]) -> bool:
    """Whether the finished run with this report meets all conditions. Raises Malformed."""
    return all(is_met(condition, report) for condition in read_goal(goal, scenario))


def with_goal(scenario: Scenario, goal: str) -> Scenario:
    """The scenario with a property named `goal`, so that the searches can look for it.

    The added witness occurs when all conditions are met at one tick. The caller checks with
    `reaches` that they still are at the end. Raises Malformed, also for a value that a field cannot
    have. `read_goal` accepts such a value, because a lesson may offer it as a wrong answer.
    """
    conditions = read_goal(goal, scenario)
    if is_property(goal):
        return scenario
    for one in conditions:
        if isinstance(one, FieldIs):
            _check_value(one, scenario.protocol.places[one.node].seat.role)
    base = type(scenario.protocol)
    sentence = f"The run reaches {goal.replace(',', ' and ')}"

    def judge(protocol: Protocol, view: View) -> str | None:
        met = all(_is_met_now(one, protocol, view) for one in conditions)
        return f"{sentence}." if met else None

    # A subclass, because runs share their cached verdicts by the class of their protocol.
    extended: Any = type(base.__name__, (base,), {"__module__": base.__module__})
    witness = Property(goal, Nature.WITNESS, sentence, judge, title="Goal")
    if conditions[1:] and any(_stays_met(one, scenario.protocol) for one in conditions):
        witness = witness._replace(judge=PartialJudge(judge, SAME_TICK))
    extended.properties = (*base.properties, witness)
    return scenario._replace(protocol=extended(**scenario.values))


def _check_value(condition: FieldIs, role: type[Node[Any]]) -> None:
    """Raises Malformed if the field holds a container or a truth value that the text cannot be."""
    field, kinds = f"{condition.node}.{condition.name}", _kinds(role, condition.name)
    if condition.text == "null" and NoneType in kinds:
        return
    kinds -= {NoneType}
    if kinds and all(issubclass(kind, CONTAINERS) for kind in kinds):
        said = f"{field} holds several values, so a goal cannot ask for “{condition.text}” there."
        raise Malformed(said, "Name a field that holds one number or text, or a property.")
    if kinds == {bool} and condition.text not in ("true", "false"):
        said = f"{field} cannot be “{condition.text}”."
        raise Malformed(said, f"Write {field}=true or {field}=false.")


def _kinds(role: type[Node[Any]], name: str) -> set[type]:
    """The types of a field's values, by its annotation and its default; `object` if unknown."""
    default = type(role.fields[role.field_numbers[name]].default)
    # An author's annotation need not be valid, because the kernel never evaluates it.
    try:
        hint = get_type_hints(role)[name]
    except AttributeError, NameError, SyntaxError, TypeError:
        return {object if default is NoneType else default}
    members = get_args(hint) if get_origin(hint) in (Union, UnionType) else (hint,)
    origins = (get_origin(one) or one for one in members)
    return {default, *(one if isinstance(one, type) else object for one in origins)}


def _stays_met(condition: Condition, protocol: Protocol) -> bool:
    """Whether the condition counts at the end of a run although it was true only at some tick."""
    if isinstance(condition, FieldIs):
        return False
    nature = _declared(protocol, condition.name).nature
    return nature is Nature.WITNESS or (nature is Nature.SAFETY and condition.statuses != HOLDS)


def _is_met_now(condition: Condition, protocol: Protocol, view: View) -> bool:
    if isinstance(condition, FieldIs):
        value = getattr(view.nodes[condition.node], condition.name)
        return isinstance(value, str | int | float | None) and condition.matches(value)
    declared = _declared(protocol, condition.name)
    must_hold = condition.statuses == HOLDS and declared.nature is not Nature.WITNESS
    return (declared.judge(protocol, view) is None) == must_hold


def _declared(protocol: Protocol, name: str) -> Property:
    return next(one for one in protocol.properties if one.name == name)
