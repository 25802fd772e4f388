"""Measures a scenario with many seeds, once or along a sweep, and gives the result as JSON."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any, Final

import protocols
from protocols.kernel.authoring.formula import Formula
from protocols.search.analysis.svg_chart import chart
from protocols.search.analysis.sweep import (
    as_dict,
    baseline,
    formula_scenario,
    points,
    sweep_of,
    theory,
    with_theory,
)

SEEDS: Final = 100
SEEDS_MAX: Final = 100_000


def allowed_seeds(seeds: int) -> int:
    """The number itself. Raises Malformed with what is allowed."""
    if seeds in range(1, SEEDS_MAX + 1):
        return seeds
    raise wrong_seeds(str(seeds))


def wrong_seeds(text: str) -> protocols.Refused:
    """The error for a number of seeds that is not allowed."""
    said = f"--seeds {text[:40]} is not allowed."
    return protocols.errors.Malformed(said, f"1 to {SEEDS_MAX} of them.")


def formula_of(scenario: protocols.Scenario, number: int | None) -> Formula | None:
    """The formula with this number, from 1 on. Raises Malformed with what there is."""
    if number is None:
        return None
    if 1 <= number <= len(scenario.protocol.formulas):
        return scenario.protocol.formulas[number - 1]
    raise no_formula(scenario, str(number))


def no_formula(scenario: protocols.Scenario, text: str) -> protocols.Refused:
    """The error for a number that no formula of the protocol has."""
    hint = f"It has {len(scenario.protocol.formulas)}; show {scenario.slug} lists them."
    return protocols.errors.Malformed(f"{scenario.slug} has no formula {text[:40]}.", hint)


def measured(
    scenario: protocols.Scenario, seeds: int, formula: Formula | None = None
) -> dict[str, Any]:
    """The scenario's measures as JSON; the first seed is the scenario's own."""
    scenario, stage = baseline(formula, scenario), partial(formula_scenario, formula)
    found = with_theory(protocols.measure(scenario, seeds, stage), theory(stage(scenario)))
    return {"scenario": stage(scenario).text, "seeds": seeds, "measures": found}


def lines_of(
    scenario: protocols.Scenario, seeds: int, text: str, formula: Formula | None = None
) -> Iterator[dict[str, Any]]:
    """A sweep while it runs: a line of JSON for each value, and the charts at the end.

    `{"done": 1, "of": 7, "point": {…}}` for each value; then `{"sweep": {…}, "charts": {…}}`, the
    charts as SVG by the name of their measure.
    """
    scenario = baseline(formula, scenario)
    sweep = sweep_of(scenario, text)
    found = []
    for number, point in enumerate(points(scenario, sweep, seeds, formula), start=1):
        found.append(point)
        row = as_dict(scenario, sweep, seeds, [point])["points"][0]
        yield {"done": number, "of": len(sweep.values), "point": row}
    whole = as_dict(formula_scenario(formula, scenario), sweep, seeds, found)
    keys = dict.fromkeys(
        (row["name"], row["unit"]) for p in whole["points"] for row in p["measures"]
    )
    charts = {f"{name} ({unit})": chart(whole, name, unit) for name, unit in keys}
    yield {"sweep": whole, "charts": charts}
