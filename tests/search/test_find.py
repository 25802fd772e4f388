"""`find`: its progress, the violation, and what is proven about it."""

import pytest

from protocols import Fault, Finding, Progress, Run, find, parse
from protocols.search import find as module
from protocols.search.analysis.search import said
from protocols.search.explain.violation import narrate
from protocols.search.untimed import as_given

DEEP = (
    "multi-paxos/?mutation=ignores-accepted"
    "&do=request:r1:submit:command=a@0&do=request:r2:submit:command=b@0"
)
CRASH = {Fault.CRASH: 1}
BROKEN = "two-phase-commit/?n=2&mutation=doubt-aborts"


@pytest.fixture(autouse=True)
def quick_ways_soon_at_their_end(monkeypatch):
    monkeypatch.setattr(module, "WALKS", 200)
    monkeypatch.setattr(as_given, "TURNS_MAX", 2)


def last(text, faults=None, **wishes) -> Finding:
    """What the search says in the end; until then it only says how far it is."""
    *before, finding = find(parse(text), faults, **wishes)
    assert all(isinstance(one, Progress) for one in before)
    assert isinstance(finding, Finding)
    return finding


def test_it_finds_the_smallest_and_says_that_it_is():
    finding = last(BROKEN, CRASH, properties=("agreement",))
    assert (finding.verdict, finding.minimal, finding.found.faults) == ("found", True, 0)
    rows = Run(finding.found.scenario).finish().report()["properties"]
    assert {one["name"]: one["status"] for one in rows}["agreement"] == "violated"


def test_a_witness_is_looked_for_where_it_is_named():
    blocked = last("two-phase-commit/?n=1", CRASH, properties=("blocked",)).found
    run = Run(blocked.scenario).finish()
    assert {one["name"]: one["status"] for one in run.report()["properties"]}[
        "blocked"
    ] == "witnessed"
    *_, seen = narrate(run, "blocked")
    assert seen.text == "Site 1 is blocked." and run.events[seen.seq].kind == "property-satisfied"


@pytest.mark.slow
def test_without_a_proof_nothing_is_claimed():
    finding = last(DEEP, properties=("agreement",), prove=False)
    assert (finding.verdict, finding.minimal) == ("found", False)


@pytest.mark.soak
def test_where_timers_go_off_for_ever_it_says_how_far_it_is_proven():
    given_up = last("raft/?n=3", CRASH, properties=("election_safety",), states_max=5_000)
    assert said(given_up) == (
        "No counterexample found; the search stopped at 5,000 states. "
        "None exists with at most 1 timeout."
    )
    found = last("swim/?n=3&k=0&mutation=no-suspicion", {Fault.DROP: 1}, properties=("accuracy",))
    assert (found.verdict, found.minimal) == ("found", False)  # more timeouts may take less


def test_none_means_that_nothing_was_left_out():
    finding = last("two-phase-commit/?n=1", {}, properties=("agreement",))
    assert (finding.verdict, finding.found, finding.bound) == ("none", None, "")


@pytest.mark.slow
def test_is_there_a_smaller_one():
    asked = {"properties": ("everybody_learns",)}
    assert last("two-phase-commit/?n=2", CRASH, **asked).found.faults == 1
    assert last("two-phase-commit/?n=2", CRASH, fewer_than=1, **asked).verdict == "none"


@pytest.mark.slow
@pytest.mark.parametrize(("bounds", "said"), [({"states_max": 50}, "50 states"), ({}, "time")])
def test_it_says_where_it_gave_up(bounds, said):
    stop = {} if bounds else {"stop": lambda: True}
    finding = last("two-phase-commit/?n=2", properties=("agreement",), **bounds, **stop)
    assert (finding.verdict, finding.bound) == ("gave up", said)


def test_closing_it_ends_the_search():
    search = find(parse("two-phase-commit/?n=3"))
    assert isinstance(next(search), Progress)
    search.close()
    assert next(search, None) is None
