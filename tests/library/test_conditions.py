"""Goals and `leads_to` share their explicit forms, and each keeps its meaning of a bare name."""

import pytest

import protocols
from protocols.search.analysis.conditions import unmet
from protocols.search.analysis.goals import reaches
from protocols.search.jobs import Find, run_job

AGREED, SPLIT = "two-generals/?r=1", "two-generals/?r=1&do=drop:a~b.Attack"


@pytest.mark.parametrize(
    ("scenario", "condition", "as_goal", "as_promise"),
    [
        (AGREED, "agreement=holds", True, True),
        (AGREED, "agreement=violated", False, False),
        (AGREED, "agreement", False, True),
        (SPLIT, "agreement=holds", False, False),
        (SPLIT, "agreement=violated", True, True),
        (SPLIT, "agreement", True, False),
    ],
)
def test_a_property_in_both_places(scenario, condition, as_goal, as_promise):
    run = protocols.Run(protocols.parse(scenario)).finish()
    assert reaches(condition, run.scenario, run.report()) == as_goal
    assert (not unmet(run, [condition])) == as_promise


def test_each_wrong_promise_is_named():
    run = protocols.Run(protocols.parse(SPLIT)).finish()
    wrong = ["sent=99", "c.decision=attack", "tick 9: sent a~b.Attack", "agreement"]
    assert unmet(run, ["not agreement", "tick 0: sent a~b.Attack", *wrong]) == wrong


@pytest.mark.parametrize("condition", ["agreement=broken", "nothing=holds", "tick x: a.b=c", ""])
def test_a_bad_condition_is_refused(condition):
    run = protocols.Run(protocols.parse(AGREED)).finish()
    with pytest.raises(protocols.errors.Malformed):
        unmet(run, [condition])
    with pytest.raises(protocols.Refused):
        reaches(condition, run.scenario, run.report())


def test_a_search_finds_the_same_for_both_spellings_of_a_violation():
    jobs = (
        Find(AGREED, (goal,), {"drop": 1}, fair=True)
        for goal in ("agreement", "agreement=violated")
    )
    bare, explicit = (list(run_job(job, lambda: 0.0)) for job in jobs)
    assert explicit == bare and bare[-1]["finding"]["verdict"] == "found"


def finding(scenario, goal):
    return list(run_job(Find(scenario, (goal,), {}, fair=True), lambda: 0.0))[-1]["finding"]


@pytest.mark.parametrize(
    ("scenario", "goal", "sentence"),
    [
        ("primary-backup/?do=request:c1:update:value=a@0", "b.log=a", "holds several values"),
        ("raft/?", "s1.role=leader,s1.log=1a", "s1.log holds several values"),
        ("paxos/?", "a1.accepted=1.x", "holds several values"),
        ("choreography/?", "payment.refuses=True", "Write payment.refuses=true or"),
    ],
)
def test_a_search_refuses_a_value_that_the_field_cannot_have(scenario, goal, sentence):
    with pytest.raises(protocols.errors.Malformed, match=sentence):
        finding(scenario, goal)


def test_a_field_for_several_values_may_be_asked_to_be_null():
    assert finding("paxos/?", "a1.accepted=null")["verdict"] == "found"


def test_a_goal_whose_conditions_are_met_at_different_ticks_is_not_called_impossible():
    link = "lamport-mutex/?n=2&mutation=no-tie-break&do=request:0:want@0&do=request:1:want@0"
    goal = "mutual_exclusion=violated,0.section=outside"
    run = protocols.Run(protocols.parse(link)).finish()
    assert reaches(goal, run.scenario, run.report())
    result = finding(link, goal)
    assert (result["verdict"], result["clean"]) == ("gave up", 0)
    assert "all conditions of this goal at one tick" in result["said"]


def test_a_goal_that_no_run_reaches_is_called_impossible():
    assert finding(AGREED, "agreement=holds,a.decision=hold")["verdict"] == "none"
