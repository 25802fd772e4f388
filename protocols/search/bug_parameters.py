"""The values of other parameters that a deliberate bug needs.

A protocol's `check` and a bug's `needs` only judge values, so these are found by trying.
"""

from __future__ import annotations

from itertools import combinations
from typing import Any, Final, TypedDict

from protocols import Protocol, errors, link_text, parse
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.authoring.parameter import Parameter

DISTANCE_MAX: Final = 16
"""steps by which a whole number is raised or lowered"""


class Offer(TypedDict):
    """A button of the parameter form: it writes `value` into the field `name`."""

    name: str
    value: str
    label: str


def needed_values(protocol: Protocol, bug: str) -> dict[str, Any] | None:
    """What must change so that the bug can show: nothing, one value, or two varied values.

    None if that is not enough.
    """
    given = {one.name: getattr(protocol, one.name) for one in protocol.parameters}
    others = [one for one in protocol.parameters if one.name != MUTATION]
    varied = [{one.name: value} for one in others for value in one.varied]
    near = [{one.name: value} for one in others for value in _values(one, given[one.name])]
    pairs = [first | second for first, second in combinations(varied, 2)]
    needs = protocol.mutations[bug].needs
    for change in ({}, *varied, *near, *pairs):
        try:
            changed = type(protocol)(**{**given, MUTATION: bug, **change})
        except errors.Refused:
            continue
        if needs is None or needs(changed):
            return change
    return None


def offer_for_bug(text: str) -> Offer | None:
    """The first of the values that the bug needs, if the rest of the scenario's text is valid."""
    slug, pieces = link_text.split_link(text)
    chosen = [piece for piece in pieces if piece.startswith(f"{MUTATION}=")]
    if len(chosen) != 1:
        return None
    bug = chosen[0].partition("=")[2]
    try:
        protocol = parse(f"{slug}/?{'&'.join(p for p in pieces if p not in chosen)}").protocol
    except errors.Refused:
        return None
    needed = needed_values(protocol, bug) if bug in protocol.mutations else None
    if not needed:
        return None
    one = next(one for one in protocol.parameters if one.name in needed)
    value = needed[one.name]
    if one.type == "switch":
        label = f"Turn {'on' if value else 'off'} “{one.label}”"
    else:
        label = f"Set “{one.label}” to {value}"
    return {"name": one.name, "value": one.print(value), "label": label}


def _values(parameter: Parameter, given: Any) -> list[Any]:
    """The values to try, for a number the nearest first."""
    if parameter.type == "switch":
        return [not given]
    if parameter.type != "int":
        return [value for value in parameter.choices if value != given]
    near = (given + sign * step for step in range(1, DISTANCE_MAX + 1) for sign in (-1, 1))
    lowest, highest = parameter.lo or 0, parameter.hi
    return [n for n in near if n >= lowest and (highest is None or n <= highest)]
