"""The page continues a scenario as free play at the user's first action."""

import pytest

from protocols import Run, describe, header, parse
from protocols.pictures.content.story import account_after
from tests.support.variants import SLUGS, sampled


def continued(scenario, until):
    return scenario._replace(live=True, until=max(until, 1))


def without_closing(events):
    kept = list(events)
    while kept[-1].kind in ("run-ended", "property-violated"):
        kept.pop()
    return kept


def faults_at(run, tick):
    """Crashes of the nodes that the scenario spares, and then drops of the latest messages."""
    menu = describe(run.scenario.slug)["menu"]
    crashed = {one.node for one in run.events if one.kind == "node-crashed"}
    if "crash" in menu:
        nodes = (one["id"] for one in header(run.scenario)["nodes"] if "twin_of" not in one)
        yield from (f"crash:{one}@{tick + 1}" for one in nodes if one not in crashed)
    for one in reversed(run.events):
        if one.kind in ("message-delivered", "message-dropped") and one.at <= tick:
            yield f"drop:{one.message}"


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(sorted(SLUGS)))
def test_a_scenario_keeps_its_events_and_a_fault_at_its_opening_gets_a_row(slug):
    for preset in describe(slug)["presets"]:
        run = Run(parse(preset["query"])).finish()
        count, last = len(without_closing(run.events)), run.events[-1].at
        free = Run(continued(run.scenario, last)).finish()
        assert free.digest(count) == run.digest(count), preset["name"]

        violations = (one.at for one in run.events if one.kind == "property-violated")
        tick = preset["at"] or next(violations, last)
        fault = next(faults_at(run, tick), None)
        if fault is None:  # two generals who send nothing can neither crash nor lose a message
            assert (slug, run.report()["counts"]["sent"]) == ("two-generals", 0)
            continue
        changed = Run(continued(run.scenario, tick + 1).add(fault)).finish()
        lines = account_after(changed, len(changed.events)).lines
        assert any(one.number and fault in one.changes for one in lines), (preset["name"], fault)
