"""Paxos with flexible quorums: safe exactly if q1 + q2 > n, and described truly for all sizes."""

from functools import partial
from itertools import product

import pytest

from protocols import Refused, explore, parse
from protocols.search.bug_parameters import offer_for_bug
from protocols.search.guided.variants import Variants
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.shown import cells_at, final_situation

run = partial(ran, "paxos")
X, Y = "do=request:p1:propose:value=x@0", "do=request:p2:propose:value=y@0"
UNSAFE = "Unsafe quorums: 2 + 2 ≤ 4 acceptors, so phase 1 can miss a chosen value."


def sizes(*acceptors):
    return [(n, *both) for n in acceptors for both in product(range(1, n + 1), repeat=2)]


def playing(query):
    return Player(f"paxos/?{query}&live=1&until=12&{X}")


def state(one, node):
    return one.report()["nodes"][node]["state"]


def test_two_proposers_finish_phase_1_with_different_acceptors_and_still_agree():
    """The model with two acceptors of Flexible Paxos. The next test searches it exhaustively."""
    apart = f"acceptors=2&q1=1&q2=2&{X}&{Y}&do=drop:p1~a2.Prepare&do=drop:p2~a1.Prepare"
    early, whole = run(f"{apart}&until=2"), run(apart)
    assert [list(state(early, one)["promises"]) for one in ("p1", "p2")] == [["a1"], ["a2"]]
    assert [state(early, one)["value"] for one in ("p1", "p2")] == ["x", "y"]
    assert not red(whole)
    assert [state(whole, one)["decision"] for one in ("p1", "p2")] == ["y", "y"]


@pytest.mark.parametrize(
    ("n", "q1", "q2", "retries"),
    [
        *((*one, 0) for one in sizes(1, 2)),
        pytest.param(2, 1, 2, 1, marks=pytest.mark.slow),
        *(pytest.param(*one, 0, marks=pytest.mark.long_soak) for one in sizes(3)),
    ],
)
def test_the_exhaustive_search_finds_a_violation_only_for_unsafe_sizes(n, q1, q2, retries):
    scenario = parse(f"paxos/?acceptors={n}&q1={q1}&q2={q2}&nack=0&{X}&{Y}")
    found = explore(scenario, {}, properties=("agreement", "chosen_stays"), timeouts_max=retries)
    assert found.verdict == ("none" if q1 + q2 > n else "found")


@pytest.mark.parametrize(("n", "q1", "q2"), sizes(3, 4))
def test_the_first_promises_miss_the_last_voters_only_for_unsafe_sizes(n, q1, q2):
    drops = "".join(f"&do=drop:p1~a{i + 1}.Accept" for i in range(n - q2))
    drops += "".join(f"&do=drop:p2~a{i + 1}.Prepare" for i in range(q1, n))
    one = run(f"acceptors={n}&q1={q1}&q2={q2}&{X}&do=request:p2:propose:value=y@5{drops}")
    is_unsafe = q1 + q2 <= n
    assert ("agreement" in red(one)) == is_unsafe
    assert bool(one.scenario.protocol.tolerates().nothing) == is_unsafe


@pytest.mark.parametrize(("q1", "q2", "phase"), [(4, 2, 1), (2, 4, 2)])
def test_the_larger_quorum_limits_the_crashes(q1, q2, phase):
    player = playing(f"acceptors=5&q1={q1}&q2={q2}&do=crash:a4@0&do=crash:a5@0")
    assert player.scenario.protocol.tolerates().nodes == 1
    assert f"phase {phase} needs 4 of 5 acceptors" in player.situation["text"]
    assert len(player.situation["way_out"]["do"]) == 1
    assert not player.way_out().wait(30).pending()


@pytest.mark.parametrize("more", ["think=0", "think=3", "learners=1"])
def test_after_phase_1_a_minority_chooses_the_value_and_nobody_waits(more):
    player = playing(f"q1=3&q2=1&{more}&do=crash:a2@2&do=crash:a3@2")
    assert not player.pending()
    assert not any(word for _, word, _ in player.situations())


def test_the_view_shows_two_of_four_votes_as_chosen():
    first = next(iter(cells_at(opened("paxos", "flexible-quorums"), 4).values()))
    assert first.count("x final") == 2


@pytest.mark.parametrize("learners", [0, 1])
def test_no_sentence_calls_another_quorum_a_majority(learners):
    player = playing(f"q1=3&q2=1&think=1&learners={learners}&{Y}&do=drop:p2~a1.Prepare").wait(40)
    said = f"{player.run.events} {player.situations()}"
    assert "phase 1 quorum" in said and "majorit" not in said


def test_unsafe_sizes_are_explained_before_and_after_a_violation():
    harmless = playing("acceptors=4&q1=2&q2=2")
    assert not harmless.word and harmless.situation["text"].endswith("2 + 2 ≤ 4 acceptors.")
    player = Player(opened("paxos", "unsafe-quorums").scenario.text)
    assert player.word == "Broken" and "can be disjoint" in player.situation["text"]
    assert not player.way_out().word and "Unsafe" not in player.situation["text"]


@pytest.mark.parametrize(("q1", "is_impossible"), [(3, True), (1, False)])
def test_a_given_state_is_judged_by_the_quorums(q1, is_impossible):
    one = run(f"accepted=1x-2y-0&q1={q1}&q2=1")
    assert "agreement" in red(one)
    assert ("may be unreachable" not in final_situation(one)) == is_impossible


@pytest.mark.parametrize(
    ("query", "offered"),
    [("q1=3&q2=1", [True, False, False]), ("q1=1&q2=1", [False, True, False])],
)
def test_try_this_offers_only_faults_that_have_their_outcome(query, offered):
    assert [bool(one["do"]) for one in playing(query).latest("tries")] == offered


@pytest.mark.parametrize("bug", ["half-is-enough", "adopts-lowest"])
def test_a_bug_that_the_sizes_turn_off_offers_another_size(bug):
    assert offer_for_bug(f"paxos/?q1=1&q2=3&mutation={bug}")["value"] == "majority"


@pytest.mark.parametrize("query", ["q1=4", "acceptors=2&q2=3", "accepted=1x-0&q1=3"])
def test_a_quorum_larger_than_the_acceptors_is_refused(query):
    with pytest.raises(Refused, match=r"needs at least \d acceptors, not \d"):
        parse(f"paxos/?{query}")


def test_a_widened_search_does_not_make_unsafe_sizes_safe_by_removing_acceptors():
    variants = Variants(parse("paxos/?acceptors=7&q1=3&q2=2").protocol, None)
    assert sorted(variants.options["acceptors"]) == [5, 6, 7]
