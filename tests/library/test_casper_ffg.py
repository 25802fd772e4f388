"""Casper FFG against the definitions and theorems of Buterin and Griffith."""

from collections import Counter

import pytest

import protocols
from protocols.pictures.content.story import account_after
from protocols.story.facts.folds import folds
from tests.support.library.casper_attacks import Judge, attack, offences
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, state, status
from tests.support.seeds import has_reached

ALL = ("v0", "v1", "v2", "v3")
TWINS = "epochs=2&do=twin:v2:v0/v1@0&do=twin:v3:v0/v1@0&do=cut:v0/v1@0"
HALVES = "do=cut:v0,v1/v2,v3@0"


def run_of(query):
    return protocols.Run(protocols.parse(f"casper-ffg/?{query}")).finish()


def preset(name):
    return protocols.Run(protocols.preset("casper-ffg", name)).finish()


def votes(run, node):
    cast = (one.body for one in sends(run, "Vote") if one.sender == node)
    return list(dict.fromkeys(f"{one.source}→{one.target}" for one in cast))


def proofs(run):
    """What the page shows under “Who is guilty?” at the end."""
    besides = map(run.beside, reversed(range(len(run.events))))
    verdict = next(one["guilt"] for one in besides if "guilt" in one)
    return {one["node"]: one for one in verdict["proofs"]}


@pytest.mark.parametrize("epoch", range(1, 7))
def test_the_votes_of_an_epoch_justify_its_checkpoint_and_finalise_the_one_before(epoch):
    run, chain = run_of(f"until={3 * epoch - 1}"), ["g0", *(f"a{e + 1}" for e in range(epoch))]
    for node in ALL:
        assert set(state(run, node)["justified"]) == set(chain)
        assert state(run, node)["finalised"] == chain[:-1]


def test_votes_that_are_one_epoch_late_justify_but_never_finalise():
    run = preset("late-votes")
    for node in ALL:
        assert votes(run, node) == ["g0→a1", "g0→a2", "a1→a3", "a2→a4"]
        assert set(state(run, node)["justified"]) == {"g0", "a1", "a2", "a3", "a4"}
        assert state(run, node)["final"] == []
    assert status(run)["no_honest_slashed"] == "holds"


def test_votes_wait_for_a_late_link_to_their_source():
    late = "epochs=2&do=delay:v1~v0.Vote:9&do=delay:v2~v0.Vote:9"
    assert set(state(run_of(f"{late}&until=10"), "v0")["justified"]) == {"g0"}
    assert state(run_of(late), "v0")["final"] == ["a1"]


def test_the_old_head_is_the_target_of_an_epoch_without_a_block():
    assert votes(run_of("epochs=3&do=crash:v1@0"), "v0") == ["g0→a1", "a1→a1.2", "a1.2→a3"]


def test_double_votes_finalise_two_branches_and_convict_exactly_the_traitors():
    run = run_of(f"first=2&{TWINS}")
    assert votes(run, "v0") == votes(run, "v2") == votes(run, "v3") == ["g0→a1", "a1→a2"]
    assert votes(run, "v1") == votes(run, "v2_b") == votes(run, "v3_b") == ["g0→b1", "b1→b2"]
    assert [state(run, one)["final"] for one in ("v0", "v1")] == [["a1"], ["b1"]]
    assert [one["text"] for one in proofs(run).values()] == [
        f"{who} (stake 32 of 128) signed a double vote: g0→a1 and g0→b1, both for epoch 1."
        for who in ("V2", "V3")
    ]
    assert status(run)["accountable_safety"] == "holds"


def test_a_block_conflicts_with_the_checkpoint_that_leaves_it_out():
    run = run_of(TWINS)
    assert [state(run, one)["final"] for one in ("v0", "v1")] == [["a1"], ["g0.1"]]
    assert list(proofs(run)) == ["v2", "v3"]


def test_surround_votes_convict_only_with_the_second_condition():
    shown = proofs(preset("surround-votes"))
    assert list(shown) == ["v0", "v1"]
    assert all("g0→a3 surrounds a1→a2" in one["text"] for one in shown.values())
    assert proofs(preset("only-double-votes")) == {}


@pytest.mark.parametrize(
    ("cast", "is_guilty"),
    [
        ("g0→a3 a1→a3", True),
        ("g0→a3 g0→a2.3", True),
        ("g0→a3 a1→a2", True),
        ("a1→a2 a5→a3 g0→a4", True),
        ("g0→a2 a1→a3", False),
        ("g0→a2 g0→a3", False),
        ("g0→a2 g0→a2", False),
    ],
)
def test_the_slashing_conditions(cast, is_guilty):
    lies = (
        f"&do=say:v3~{to}.Vote:source={vote.replace('→', ',target=')}"
        for to, vote in zip(ALL, cast.split(), strict=False)
    )
    run = run_of(f"epochs=2&do=traitor:v3:silent{''.join(lies)}")
    assert (status(run)["slashable"] == "witnessed") == is_guilty


def test_a_vote_whose_source_is_no_ancestor_justifies_nothing():
    lie = "stakes=1-1-9&epochs=2&do=traitor:v2:person&do=say:v2~v0.Vote.2:target=g0.2"
    assert "g0.2" not in state(run_of(lie), "v0")["justified"]
    assert "g0.2" in state(run_of(f"{lie},source=g0"), "v0")["justified"]


@pytest.mark.parametrize(("steps", "stake"), [(1, 24), (2, 18), (3, 14)])
def test_the_leak_gives_each_half_a_supermajority_after_three_steps(steps, stake):
    run = run_of(f"leak=1&{HALVES}&until={3 * steps + 2}")
    for node, absent in (("v0", ALL[2:]), ("v2", ALL[:2])):
        assert state(run, node)["leaked"] == dict.fromkeys(absent, 32 - stake)
        links = {tuple(one[1:]) for one in state(run, node)["justified"].values() if one[0]}
        assert links == ({(64, 92)} if steps == 3 else set())


@pytest.mark.parametrize("name", ["leak-partition", "finalises-across-gap"])
def test_the_page_says_when_nobody_is_guilty_of_a_conflict(name):
    run = preset(name)
    assert status(run)["finality"] == status(run)["accountable_safety"] == "violated"
    assert proofs(run) == {}
    assert run.situation_at(-1)["text"].endswith(("Nobody can be slashed.", "no one is slashed."))
    assert not inside(run)


@pytest.mark.parametrize(("stakes", "final"), [("30-30-30", ["a1"]), ("30-30-31", [])])
def test_exactly_two_thirds_are_enough(stakes, final):
    assert state(run_of(f"stakes={stakes}&epochs=2&do=crash:v2@0"), "v0")["final"] == final


@pytest.mark.parametrize(
    ("traitors", "excess"), [("1", 0), ("23", 0), ("0", 60), ("12", 40), ("123", 60)]
)
def test_the_budget_counts_stake(traitors, excess):
    run = run_of(
        "stakes=60-30-10-20&live=1&until=4" + "".join(f"&do=traitor:v{i}:person" for i in traitors)
    )
    budget, said = run.report()["budget"], f"a stake of {excess} of 120; the protocol tolerates 39."
    assert [one.endswith(said) for one in budget["broken"]] == [True] * bool(excess)
    assert (budget["used"]["nodes"] > budget["tolerated"]["nodes"]) == bool(excess)
    rows = account_after(run, len(run.events)).lines
    assert any(one.detail.endswith(said) for one in rows) == bool(excess)


@pytest.mark.parametrize(
    ("query", "reason"),
    [("stakes=1-0-1", "from 1 to"), ("stakes=1-x-1", "whole number"), ("first=4", "V0 to V3")],
)
def test_bad_parameters_are_refused(query, reason):
    with pytest.raises(protocols.Refused, match=reason):
        run_of(query)


@pytest.mark.parametrize("fault", ["crash:v3", "cut:v0,v1/v2,v3"])
def test_free_play_stays_small_in_a_long_outage_and_catches_up(fault):
    player = Player("casper-ffg").wait(10).do(fault).wait(240)
    assert all(len(state(player.run, "v0")[one]) <= 25 for one in ("parents", "votes", "justified"))
    player.repair()
    player.wait(24)
    assert {state(player.run, one)["final"][-1] for one in ALL} == {"a68"}
    assert "violated" not in status(player.run).values()


@pytest.mark.slow
def test_free_play_folds_epochs_with_progress_only_after_a_fault():
    run = Player("casper-ffg").wait(40).run
    assert folds(run.events, run.beside, len(run.events)) == []
    run = Player("casper-ffg").do("crash:v0").wait(60).run
    assert "nodes finalise a" in folds(run.events, run.beside, len(run.events))[-1].words


def outcome_of_attack(seed):
    run, stakes, traitors = attack(seed)
    judge, link = Judge(run, stakes, traitors), run.scenario.text
    guilty, verdicts = judge.guilty(), status(run)
    assert guilty.keys() <= traitors, link
    assert verdicts["accountable_safety"] == verdicts["no_honest_slashed"] == "holds", link
    for node in judge.honest:
        assert set(state(run, node)["finalised"]) == judge.finalised(node), link
    assert (verdicts["finality"] == "violated") == judge.has_conflict(), link
    if not judge.has_conflict():
        return "no conflict"
    stake = sum(map(stakes.get, guilty))
    assert 3 * stake >= sum(stakes.values()), link
    assert f"can be slashed: a stake of {stake} of" in run.situation_at(-1)["text"], link
    assert proofs(run).keys() == guilty.keys(), link
    bodies = {one.message: (one.body.source, one.body.target) for one in sends(run, "Vote")}
    assert all(offences(map(bodies.get, one["messages"])) for one in proofs(run).values()), link
    return "double votes" if "double" in set().union(*guilty.values()) else "only surround votes"


@pytest.mark.soak
@pytest.mark.usefixtures("only_situations")
@pytest.mark.parametrize(
    ("seeds", "conflicts"),
    [(range(22, 30), 3), pytest.param(range(500), 100, marks=pytest.mark.long_soak)],
)
def test_each_conflict_convicts_a_third_of_the_stake_and_no_honest_validator(seeds, conflicts):
    outcomes = Counter(map(outcome_of_attack, seeds))
    assert has_reached(len(seeds) - outcomes["no conflict"] >= conflicts)
    assert has_reached(outcomes["double votes"] and outcomes["only surround votes"])
