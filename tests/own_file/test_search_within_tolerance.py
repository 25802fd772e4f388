"""The search in a person's own protocol that fails with the one traitor that it should tolerate."""

from itertools import count
from pathlib import Path

import pytest

import protocols
from protocols import Run, parse
from protocols.search.explain.violation import narrate
from protocols.search.jobs import Find, run_job
from tests.support.serving import ROOT


@pytest.fixture(autouse=True)
def phase_king():
    source = Path(ROOT, "tests/support/own_file/phase_king.py").read_text("utf-8")
    protocols.use_source("library/phase_king.py", {"library/phase_king.py": source})


@pytest.mark.parametrize("widen", [True, False])
def test_two_allowed_traitors_do_not_hide_that_one_is_enough(widen):
    job = Find("phase-king/?seed=3", faults={"traitor": 2}, seconds=4_000, widen=widen)
    *_, last = run_job(job, count().__next__)  # each look at the clock counts as a second
    assert last["finding"]["found"]["told"][0]["text"] == "One traitor is enough."
    assert last["finding"]["minimal"] is not widen


def test_the_story_has_the_deciding_lie_and_no_round_after_the_last():
    run = Run(parse("phase-king/?do=traitor:p2:split_odd")).finish()
    told = [one.text for one in narrate(run, "agreement")]
    assert "P2 lies to P1 and P3: “King 1” instead of “King 0”." in told
    assert "P3 ends the last round (value = 1, decision = 1)." in told
    assert not any("round 5" in one for one in told)
