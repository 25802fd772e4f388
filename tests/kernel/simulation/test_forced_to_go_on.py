"""A run that ends by itself has the same verdicts, leaders and decisions when it must go on.

A `heal` that is planned after the last tick keeps a run from ending and never happens. So the
expected answer does not depend on the rule by which runs end.
"""

from random import Random

import pytest

import protocols
from protocols import Run, Scenario
from protocols.kernel.scenario.intervention import Heal
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.random_scenarios import Occurring, edited, makers, random_scenario
from tests.support.seeds import has_reached, seeded
from tests.support.variants import sampled

EXTRA_TICKS = 150
WITH_GOAL = [
    slug
    for slug in protocols.catalogue()
    if any(one.ends for one in protocols.get(slug).properties)
]
CHECKED = [slug for slug in WITH_GOAL if not facts_of(slug).changes_after_goal]


def outcome(run: Run) -> dict:
    report = run.report()
    # With this bug, the values of a CRDT grow with every message, for ever.
    grows = "mutation=adds-up" in run.scenario.text
    fields = () if grows else facts_of(run.scenario.slug).decision_fields
    return {one["name"]: one["status"] for one in report["properties"]} | {
        f"{node}.{field}": value
        for node, about in report["nodes"].items()
        for field, value in about["state"].items()
        # A server that was removed from Raft may stay a candidate in ever higher terms.
        if field in fields and not (field == "term" and about["state"]["role"] == "candidate")
    }


def with_late_fault(slug: str, rng: Random) -> Scenario:
    """A random scenario without random loss or delays, and an intervention near its end."""
    scenario = random_scenario(slug, rng, most=2)
    network = scenario.network._replace(hi=scenario.network.lo, loss="0")
    scenario = scenario._replace(network=network)
    run = Run(scenario)
    run.extend(600)
    here = Occurring(scenario, run, rng)
    here.tick = lambda *_: here.last + rng.randint(0, 5)
    return edited(scenario, here, [*makers(type(scenario.protocol)), "cut", "cut"], 1)


def check(slug: str, numbers: range) -> None:
    compared, wrong = 0, []
    for number in numbers:
        scenario = with_late_fault(slug, seeded(f"ending {slug} {number}"))
        run = Run(scenario)
        if run.extend(2_000):
            continue
        report = run.report()
        undisturbed = len(report["ineffective"]) == len(scenario.do)
        if report["end"]["reason"] != "goal" or undisturbed:
            continue
        until = min(scenario.until, report["end"]["at"] + EXTRA_TICKS)
        forced = Run(scenario._replace(until=until, do=(*scenario.do, Heal(until + 1)))).finish()
        compared += 1
        before, after = outcome(run), outcome(forced)
        if changed := [key for key in before if before[key] != after[key]]:
            wrong.append(f"{scenario.text} {changed}")
    advice = (
        "The property with `ends=True` holds too early. Make it stricter, or say why in "
        + where_to_say(slug, "changes_after_goal")
    )
    assert not wrong, "\n".join([*wrong, advice])
    assert has_reached(compared >= len(numbers) // 8)


@pytest.mark.parametrize("slug", sampled(CHECKED))
def test_going_on_changes_no_result(slug):
    check(slug, range(24))


@pytest.mark.long_soak
@pytest.mark.parametrize("slug", CHECKED)
def test_going_on_changes_no_result_in_many_scenarios(slug):
    check(slug, range(24, 500))


def test_every_protocol_with_a_goal_is_checked_unless_it_mines():
    for slug in protocols.catalogue():
        names, reason = facts_of(slug).decision_fields, facts_of(slug).changes_after_goal
        assert slug in WITH_GOAL or not (names or reason), f"{slug} has no property with ends=True"
        assert set(names) <= {one.name for role in protocols.get(slug).roles for one in role.fields}
