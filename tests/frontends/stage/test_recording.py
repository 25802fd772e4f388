"""A recording has the events and digests that a server would send."""

import json

import pytest

from protocols import Run, describe, parse
from protocols.frontends.stage import record


@pytest.mark.soak
@pytest.mark.parametrize("link", ["paxos/?seed=3", "byzantine-generals/?n=10&m=2"])
def test_a_run_that_is_not_live_has_one_end(link):
    run = Run(parse(link)).finish()
    recording = record(run.scenario, until=240)
    (end,) = recording["ends"]
    assert (end["until"], end["count"], end["digest"]) == (0, len(run.events), run.digest())
    assert [one["kind"] for one in recording["events"]] == [one.kind for one in run.events]
    assert recording["header"]["text"] == run.scenario.text
    assert json.loads(json.dumps(recording))["ends"][0]["count"] == end["count"]


def test_each_end_of_a_live_run_has_the_digest_of_the_link_with_that_length():
    scenario = parse(describe("swim")["free_play"])
    recording = record(scenario, until=scenario.until + 50)
    assert [end["until"] - scenario.until for end in recording["ends"]] == [0, 20, 40, 60]
    for end in recording["ends"]:
        run = Run(scenario.extended(end["until"])).finish()
        assert (end["count"], end["digest"]) == (len(run.events), run.digest())


def test_a_live_run_in_which_nothing_more_happens_is_not_extended():
    (end,) = record(parse(describe("two-phase-commit")["free_play"]), until=240)["ends"]
    assert end["report"]["end"]["reason"] == "quiescence"
