"""Searches with twins. Each look at the clock counts as a second, so work bounds every search."""

from itertools import count

import pytest

from protocols import Refused, Run, catalogue, describe, find, parse
from protocols.search.jobs import Find, Measure, Shrink, run_job
from protocols.teaching.lessons.tasks import solution_steps
from tests.support.variants import sampled

pytestmark = pytest.mark.slow
TWIN = "twin:s2:s1/s3@0"
TWO_LEADERS = f"raft/?n=3&do={TWIN}&do=fire:s1.election@1&do=fire:s3.election@1"


def result(job):
    *_, last = run_job(job, count().__next__)
    return next(iter(last.values()))


def searched(text, faults=None, seconds=2_000, **options):
    return result(Find(text, faults=faults, seconds=seconds, **options))


def harm(text, **options):
    """What the button beside the situation asks."""
    return searched(text, {}, widen=True, **options)


def violated(scenario):
    rows = Run(scenario).finish().report()["properties"]
    return {row["name"] for row in rows if (row["type"], row["status"]) == ("safety", "violated")}


def needed_twins(found):
    """Also checks that the link shows the violation, and does not without its twins."""
    scenario = parse(found["scenario"])
    honest = [one for one in scenario.do if not str(one).startswith("twin:")]
    assert found["property"] in violated(scenario) - violated(scenario.doing(honest))
    return {one.node for one in scenario.do if one not in honest}


@pytest.mark.parametrize(
    ("text", "twins", "properties"),
    [
        ("raft/", 1, ()),
        ("paxos/", 1, ("agreement",)),
        ("two-phase-commit/", 1, ()),
        ("pbft/?f=1", 2, ()),
        ("tendermint/?n=4", 2, ()),
        ("hotstuff/?n=4", 2, ()),
        pytest.param("pbft/?f=1&requests=2", 2, ("agreement",), marks=pytest.mark.long_soak),
    ],
)
def test_one_twin_too_many_violates_safety(text, twins, properties):
    finding = searched(text, {"twin": twins}, properties=properties)
    assert len(needed_twins(finding["found"])) == finding["found"]["faults"] == twins
    assert "as two copies" in finding["found"]["told"][0]["text"]
    assert not finding["minimal"]


def test_python_allows_twins_by_name_and_zero_changes_nothing():
    *_, finding = find(parse("raft/?n=3"), {"twin": 1}, properties=("election_safety",))
    assert "do=twin:" in finding.found.scenario.text
    generals = parse("two-generals/")
    assert list(find(generals, {"twin": 0})) == list(find(generals))


@pytest.mark.parametrize(
    ("query", "faults"),
    [("", {"twin": 1}), ("&do=twin:0:1/2,3@0", None), ("&do=twin:0:1/2,3@0", {"twin": 1})],
)
def test_a_tolerated_twin_gets_no_further_traitor_and_nothing_is_proven(query, faults):
    finding = searched(f"byzantine-generals/?n=4&m=1{query}", faults, seconds=12)
    assert (finding["verdict"], finding["clean"]) == ("gave up", 0)
    assert "only random runs, with 1 twin" in finding["said"]


def test_a_fault_that_the_protocol_lacks_is_refused():
    with pytest.raises(Refused, match="no fault “traitor”"):
        searched("raft/", {"twin": 1, "traitor": 1})


@pytest.mark.parametrize(("n", "sides"), [(3, "s1/s3"), (5, "s1,s3/s4,s5")])
def test_a_late_twin_does_harm_without_a_change_of_the_past(n, sides):
    past = ["request:s1:submit:command=a@20", f"twin:s2:{sides}@30"]
    found = harm("&do=".join([f"raft/?n={n}&t=6&h=3&seed=8&live=1", *past]))["found"]
    scenario = parse(found["scenario"])
    assert needed_twins(found) == {"s2"}
    assert set(past) <= set(map(str, scenario.do))
    assert (scenario.seed, scenario.values["n"], scenario.live) == (8, n, True)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "node", "sides", "change"),
    [
        ("paxos", "a2", "p1,p2/a1,a3", "a traitor from tick"),
        pytest.param(
            "two-phase-commit", "c", "p1/p2", "which nodes talk", marks=pytest.mark.long_soak
        ),
    ],
)
def test_the_search_says_what_it_changed_for_a_twin_that_came_too_late(name, node, sides, change):
    found = harm(f"{describe(name)['free_play']}&do=twin:{node}:{sides}@30")["found"]
    assert needed_twins(found) == {node}
    assert change in found["changed"]


def test_a_violation_that_needs_no_twin_is_not_its_harm():
    finding = searched("two-generals/?r=1&do=twin:b:a/@30", {"drop": 1}, seconds=10)
    assert searched("two-generals/?r=1", {"drop": 1})["found"]
    assert not finding["found"] and "also happen without twins" in finding["said"]


def test_a_run_with_a_twin_is_shrunk_explained_and_measured():
    shrunk = result(Shrink(f"{TWO_LEADERS}&do=twin:s2:s3/s1@9", seconds=1_000))
    assert shrunk["scenario"] == parse(TWO_LEADERS).text
    assert any("S2\N{PRIME} votes for S3" in one["text"] for one in shrunk["told"])
    measures = result(Measure(f"{TWO_LEADERS}&until=10", seeds=2))["measures"]
    assert next(one for one in measures if one["name"] == "election_safety")["mean"] == 1


@pytest.mark.soak
@pytest.mark.parametrize(
    ("rest", "adds_twin"),
    [("#goal=election_safety&with=twin", True), (f"&do={TWIN}#goal=election_safety", False)],
)
def test_a_task_that_allows_or_has_a_twin_gets_a_solution(rest, adds_twin):
    steps = solution_steps(f"/raft/?n=3{rest}", seconds=60)
    assert "election_safety" in violated(parse(steps[-1]["moment"]["scenario"]))
    assert ("two copies" in steps[0]["text"]) == adds_twin


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_twins_combine_with_all_faults_of_every_protocol(slug):
    kinds = {*describe(slug)["menu"], "twin"} - {"clock", "delay", "overtake"}
    finding = searched(f"{slug}/", dict.fromkeys(kinds, 1), seconds=60, widen=True)
    assert finding["verdict"] != "none" and not finding["minimal"]
