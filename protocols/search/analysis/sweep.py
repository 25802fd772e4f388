"""Sweeps: measures a scenario for each of several values of one parameter, with many seeds each."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from typing import Any, Final, NamedTuple

import protocols
from protocols.kernel.authoring.formula import Formula
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.common.errors import Malformed
from protocols.kernel.scenario.intervention import Request

POINTS_MAX: Final = 60
"""values of one sweep"""
_RANGE: Final = re.compile(r"([0-9.]+)\.\.([0-9.]+)(?:/([0-9.]+))?", re.ASCII)
_HINT: Final = "n=3..15, n=3..15/2, n=3,5,8 or loss=0..0.5/0.1"


class Point(NamedTuple):
    """One value of the parameter: the measures, and the formulas that apply."""

    value: str
    measures: list[protocols.Measure]
    theory: dict[Formula, float]


class Sweep(NamedTuple):
    """A parameter, or `loss`, and its values as a link writes them."""

    parameter: str
    values: tuple[str, ...]


def sweep_of(scenario: protocols.Scenario, text: str) -> Sweep:
    """Parses `n=3..15`, `n=3..15/2`, `n=3,5,8` or `loss=0..0.5/0.1`.

    Raises a Refused that says what is allowed; every value is valid for the protocol.
    """
    name, equals, values = text.partition("=")
    known = [one.name for one in scenario.protocol.parameters] + ["loss"]
    if not equals or name not in known:
        said = f"“{text[:40]}” is no sweep."
        raise Malformed(said, f"Write it as {_HINT}; parameters: {', '.join(known)}.")
    found = tuple(_values(values))
    if not 1 <= len(found) <= POINTS_MAX:
        raise Malformed(f"{len(found)} values are not allowed.", f"1 to {POINTS_MAX} of them.")
    for value in found:
        _at(scenario, name, value)
    return Sweep(name, found)


def _values(text: str) -> Iterator[str]:
    """The values in order, at most one more than the limit."""
    matched = _RANGE.fullmatch(text)
    if matched is None:
        yield from text.split(",")[: POINTS_MAX + 1]
        return
    try:
        first, last, step = (Fraction(one or "1") for one in matched.groups())
    except ValueError:
        raise Malformed(f"“{text[:40]}” is no range.", f"Write it as {_HINT}.") from None
    if step <= 0:
        raise Malformed(f"“{text[:40]}” goes nowhere.", "The step is more than 0.")
    if first > last:
        upwards = f"{matched[2]}..{matched[1]}"
        raise Malformed(f"“{text[:40]}” is an empty range.", f"Write it as {upwards[:40]}.")
    places = max(len(one.partition(".")[2]) for one in matched.groups() if one)
    for number in range(POINTS_MAX + 1):
        value = first + number * step
        if value > last:
            return
        yield f"{float(value):.{places}f}" if places else str(value)


def _at(scenario: protocols.Scenario, name: str, value: str) -> protocols.Scenario:
    """The scenario with another value of the parameter. Raises a Refused if it is not valid."""
    kept = [pair for pair in scenario.query.split("&") if pair.partition("=")[0] != name]
    return protocols.parse(f"{scenario.slug}/?{'&'.join([*kept, f'{name}={value}'])}")


def points(
    scenario: protocols.Scenario, sweep: Sweep, seeds: int, formula: Formula | None = None
) -> Iterator[Point]:
    """Measures each value with so many seeds, one after the other.

    With a formula, the scenario that the formula is about is measured instead.
    """
    for value in sweep.values:
        there, stage = _at(scenario, sweep.parameter, value), partial(formula_scenario, formula)
        yield Point(value, protocols.measure(there, seeds, stage), theory(stage(there)))


def formula_scenario(formula: Formula | None, scenario: protocols.Scenario) -> protocols.Scenario:
    """The scenario in which exactly that happens which the formula is about."""
    if formula is None:
        return scenario
    requests = [f"do={one}" for one in scenario.do if isinstance(one, Request) and formula.asked]
    given = formula.given.format(**scenario.values, seed=scenario.seed).split("&")
    pieces = given if formula.given else requests
    gone = {"do", MUTATION, *(piece.partition("=")[0] for piece in pieces)}
    kept = [pair for pair in scenario.query.split("&") if pair.partition("=")[0] not in gone]
    return protocols.parse(f"{scenario.slug}/?{'&'.join([*kept, *pieces])}")


def baseline(formula: Formula | None, scenario: protocols.Scenario) -> protocols.Scenario:
    """The scenario without its interventions, as a start for measuring what a formula is about.

    If the formula does not apply to its parameters, those of the protocol are used. So they are
    for a given state, which fixes the number of nodes.
    """
    if formula is None:
        return scenario
    if scenario.given_states or not theory(formula_scenario(formula, scenario)):
        return protocols.parse(f"{scenario.slug}/?seed={scenario.seed}")
    return scenario if formula.asked and not formula.given else scenario.doing(())


def theory(scenario: protocols.Scenario) -> dict[Formula, float]:
    """The values of all formulas that apply to this scenario; the first one for each quantity."""
    found: dict[Formula, float] = {}
    asked = Counter(one.name for one in scenario.do if isinstance(one, Request))
    loss = float(scenario.network.loss)
    for one in scenario.protocol.formulas:
        known = any((one.measure, one.unit) == (other.measure, other.unit) for other in found)
        if known or (loss and not one.lossy) or not _about(one, scenario):
            continue
        value = one.compute(scenario.protocol, asked, loss)
        if value is not None:
            found[one] = float(value)
    return found


def _about(formula: Formula, scenario: protocols.Scenario) -> bool:
    """Whether nothing else happens than what the formula is about.

    On a network that is slower than usual, timers may fire too early, except in protocols with
    rounds.
    """
    as_said = formula._replace(given="") if formula.asked else formula
    slow = scenario.network.hi > type(scenario.protocol).network.hi
    return formula_scenario(as_said, scenario) == scenario and (
        not slow or scenario.protocol.rounds() > 0
    )


def with_theory(
    measures: list[protocols.Measure], said: dict[Formula, float]
) -> list[dict[str, Any]]:
    """The measures as JSON, each with its value in theory, or None."""
    values = {(one.measure, one.unit): value for one, value in said.items()}
    return [one.as_dict() | {"theory": values.get((one.name, one.unit))} for one in measures]


def as_dict(scenario: protocols.Scenario, sweep: Sweep, seeds: int, found: list[Point]) -> Any:
    """A sweep as JSON: its points, each with measures and theory, and the formulas in words."""
    return {
        "scenario": scenario.text,
        "seeds": seeds,
        "parameter": sweep.parameter,
        "formulas": [
            {"name": one.measure, "unit": one.unit, "text": one.text, "source": one.source}
            for one in dict.fromkeys(formula for point in found for formula in point.theory)
        ],
        "points": [
            {"value": point.value, "measures": with_theory(point.measures, point.theory)}
            for point in found
        ],
    }
