"""The widened search. Budgets are numbers of turns, so no test depends on the machine's speed."""

from itertools import count

import pytest

from protocols import (
    Fault,
    Refused,
    Run,
    catalogue,
    describe,
    find,
    forget_source,
    parse,
    use_source,
)
from protocols.kernel import choice, param, switch
from protocols.kernel.common.errors import Misdeclared, ProtocolMistake
from protocols.search import turns
from protocols.search.jobs import Find, run_job
from tests.support.campaigns import settings
from tests.support.variants import sampled


def free_play(slug, bug=""):
    return describe(slug)["free_play"] + (f"&mutation={bug}" if bug else "")


def searched(text, seconds=400, **options):
    """Each look at the clock counts as a second."""
    *_, last = run_job(Find(text, seconds=seconds, widen=True, **options), count().__next__)
    return last["finding"]


def violated(scenario):
    rows = Run(scenario).finish().report()["properties"]
    return {row["name"] for row in rows if row["status"] == "violated"}


def found_within(scenario, faults=None, runs=2_000, **options):
    for one in find(scenario, faults, widen=True, **options):
        if one.walks > runs:
            return None
    return one.found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "bug"),
    [
        ("paxos", "ignores-accepted"),  # a second proposer
        ("lease", "no-lease"),  # liveness, with another parameter
        ("reliable-broadcast", "no-amplification"),  # a traitor's single lies
        ("primary-backup", "answers-first"),  # a crash between two sends
        *(
            pytest.param(slug, bug, marks=pytest.mark.soak)
            for slug, bug in (
                ("multi-paxos", "forgets-promise"),  # a message that arrives long after a restart
                ("nakamoto", "counts-blocks"),  # parameters with which nothing is guaranteed
                ("lease", "no-fencing"),  # a second client, and a slow one
                ("abd-register", "half-is-enough"),  # another number of nodes
                ("swim", "no-suspicion"),  # a fault that the protocol does not tolerate
                ("streamlet", "ignores-gaps"),  # all votes are late
            )
        ),
        *(
            pytest.param(slug, bug, marks=pytest.mark.long_soak)
            for slug in ("streamlet", "casper-ffg", "mysticeti")
            for bug in parse(f"{slug}/").protocol.mutations
            if bug != "ignores-gaps"
        ),
    ],
)
def test_a_bug_is_found_from_free_play_and_its_link_shows_it(slug, bug):
    start = parse(free_play(slug, bug))
    start = start.doing(one for one in start.do if str(one).startswith("request"))
    found = found_within(start, runs=10_000, properties=start.protocol.mutations[bug].breaks)
    shown = parse(found.scenario.text)
    assert found.name in violated(shown) - violated(shown.mended())


def test_the_same_search_finds_the_same_run():
    start = parse(free_play("lease", "no-fencing"))
    assert found_within(start, properties=("in_order",)) == found_within(
        start, properties=("in_order",)
    )


def test_the_result_says_what_was_changed():
    found = searched(free_play("paxos", "ignores-accepted"))["found"]
    assert found["changed"].startswith("The search added ")
    assert "request:p2:propose" in found["scenario"]


def test_without_the_option_the_answer_names_the_one_request():
    text = free_play("lease", "no-fencing")
    *_, last = run_job(Find(text, seconds=20), count().__next__)
    finding = last["finding"]
    assert finding["found"] is None
    assert "only these parameters, with 4 nodes and 1 request." in finding["said"]
    assert "in_order" in violated(parse(finding["offer"]["scenario"]))


def test_nothing_found_says_what_was_tried_and_what_was_not():
    finding = searched(free_play("three-phase-commit"), seconds=60)
    assert (finding["verdict"], finding["offer"]) == ("gave up", None)
    tried, _, left_out = finding["said"].partition("It did not try")
    assert "up to 8 requests" in tried and "crashes" in tried and "partitions" in left_out


def test_a_partition_is_used_where_it_is_allowed():
    start = parse(free_play("three-phase-commit"))
    found = found_within(start, {Fault.PARTITION: 1}, properties=("agreement",))
    assert {str(one).partition(":")[0] for one in found.scenario.do} & {"cut", "hold"}


def test_fewer_nodes_are_not_blamed_for_faults_that_the_scenario_tolerates():
    assert not found_within(parse("byzantine-generals/?n=4&m=1"), {Fault.TRAITOR: 1}, runs=300)


def test_nor_are_other_parameters_blamed_for_a_kind_of_fault_that_the_scenario_tolerates():
    said = [searched("raft-kv/", 1, faults={kind: 1})["said"] for kind in ("drop", "pause")]
    assert ["lease" in one for one in said] == [True, False]


def correct_protocol_is_safe(slug, runs):
    start = settings.free_play(slug)
    safety = tuple(one.name for one in start.protocol.properties if one.nature == "safety")
    found = found_within(start, runs=runs, properties=safety)
    assert found is None, found.scenario.text


@pytest.mark.slow
@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_no_safety_violation_is_reported_for_a_correct_protocol(slug):
    correct_protocol_is_safe(slug, runs=20)


@pytest.mark.long_soak
@pytest.mark.parametrize("slug", catalogue())
def test_nor_in_a_long_search(slug):
    correct_protocol_is_safe(slug, runs=10_000)


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"widen": True, "fair": True}, "both fair and widened"),
        ({"faults": {"partition": 1}}, "With --widen"),
    ],
)
def test_options_that_do_not_fit_are_refused(options, words):
    with pytest.raises(Refused) as refusal:
        list(run_job(Find("raft/", **options), count().__next__))
    assert words in f"{refusal.value} {refusal.value.hint}"


@pytest.mark.parametrize(
    "declare",
    [
        lambda: param(3, lo=1, hi=5, varied=(6,)),
        lambda: choice("a", "b", varied="b"),
        lambda: switch(False, varied=True),
    ],
)
def test_varied_values_must_be_values_of_the_parameter(declare):
    with pytest.raises(Misdeclared, match="`varied` must be a tuple of"):
        declare()


FRAGILE = """
from protocols.kernel import *


class Peer(Node):
    added: int = 0

    @request("Add")
    def add(self):
        self.added += 1
        1 / (3 - self.added)


class Fragile(Protocol):
    title = "Fragile"
    roles = (Peer,)

    def tolerates(self):
        return Budget(free=faults(Fault.DELAY))

    def seats(self):
        return [Seat("a", Peer, "A"), Seat("b", Peer, "B")]

    @safety("Nothing is wrong")
    def fine(self, view):
        return None
"""


@pytest.mark.parametrize("timed_turns", [0, 1_000])
def test_an_error_in_a_handler_comes_with_the_link_that_shows_it(timed_turns, monkeypatch):
    monkeypatch.setattr(turns, "TIMED_TURNS", timed_turns)
    monkeypatch.setattr(turns, "UNTIMED_PERCENT", 100)
    slug = use_source("fragile.py", {"fragile.py": FRAGILE})
    try:
        with pytest.raises(ProtocolMistake, match="ZeroDivisionError") as mistake:
            found_within(parse(f"{slug}/"))
        with pytest.raises(ProtocolMistake, match="ZeroDivisionError"):
            Run(parse(mistake.value.scenario)).finish()
    finally:
        forget_source()
