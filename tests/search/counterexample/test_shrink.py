"""A shrunk run shows the same violation, is never larger, and needs each of its interventions."""

from itertools import islice

import pytest

import protocols
from protocols import Run, errors, parse, shrink
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

LIES = protocols.preset("byzantine-generals", "scripted-split")
SHORT = [
    # told at length, the property, and what is left of it
    (LIES, "ic1", ["traitor:0:split_odd", "traitor:6:split"]),
    (parse("token-ring/?do=drop:2~3.Token&do=request:1:want@0"), "comes_round", ["drop:2~3.Token"]),
    (
        parse("two-phase-commit/?do=crash:c@2&do=fire:p1.decision@9"),
        "everybody_learns",
        ["crash:c@1"],
    ),
]


def red(scenario):
    """The names of the properties that are violated in the end."""
    rows = Run(scenario).finish().report()["properties"]
    return {one["name"] for one in rows if one["status"] == "violated"}


def without_one(scenario):
    return [scenario.remove(str(one)) for one in scenario.do]


@pytest.mark.parametrize(("scenario", "name", "left"), SHORT)
def test_what_does_not_matter_is_gone(scenario, name, left):
    assert [str(one) for one in shrink(scenario, name).do] == left


@pytest.mark.slow
@pytest.mark.parametrize("slug", ["bully", "byzantine-generals", "paxos", "chain-replication"])
def test_random_runs_become_as_short_as_they_can(slug):
    drawn = (random_scenario(slug, seeded(f"{slug} {i}"), most=12) for i in range(400))
    wrong = ((one, sorted(red(one))) for one in drawn if len(one.do) > 3)
    for scenario, names in islice(((one, names) for one, names in wrong if names), 4):
        short = shrink(scenario, names[0])
        assert names[0] in red(short) and len(short.do) <= len(scenario.do)
        assert not any(names[0] in red(one) for one in without_one(short))
        assert short._replace(do=()) == scenario._replace(do=())


@pytest.mark.slow
def test_a_run_that_shows_a_mutation_still_shows_it():
    for slug in ("paxos", "chain-replication"):
        for one in protocols.get(slug).presets:
            scenario = protocols.preset(slug, one.name)
            if scenario.protocol.mutation != "none":
                name = min(red(scenario))
                short = shrink(scenario, name)
                assert name in red(short) and name not in red(short.mended())


def test_it_stops_when_told_to():
    assert shrink(LIES, "ic1", stop=lambda: True) == LIES


def test_only_a_violation_can_be_shrunk():
    with pytest.raises(errors.NotEnabled, match="does not violate ic1"):
        shrink(parse("byzantine-generals/?"), "ic1")
    with pytest.raises(errors.Malformed, match="ic1, ic2"):
        shrink(parse("byzantine-generals/?"), "ic3")
