"""HotStuff with endless=1: replicas that are behind, and long times without a commit."""

import pytest

from tests.support.library.player import Player
from tests.support.library.reading import inside, sent, state, status
from tests.support.library.shown import cells_at


def play(query, *interventions):
    return Player("&do=".join([f"hotstuff/?endless=1&live=1&{query}", *interventions]))


def submit(node, command, tick):
    return f"request:{node}:submit:command={command}@{tick}"


def commands(run):
    return {state(run, node)["commands"] for node in run.scenario.protocol.places}


@pytest.mark.slow
def test_a_late_batch_makes_no_replica_execute_an_abandoned_block():
    requests = [submit(0, command, 8 * k) for k, command in enumerate("bcdefg", 1)]
    run = play(
        "n=7&until=130", "crash:6@0", "recover:6@1", *requests, "cut:4/0,1,2,3,5,6@50", "heal@57",
        "crash:6@6~0.Proposal.4", "drop:6~0.Proposal.4", "crash:5@57", "deliver:6~0.Status@89",
        "recover:5@90", "recover:6@90",
    ).run  # fmt: skip
    assert inside(run) and set(status(run).values()) == {"holds"}
    assert commands(run) == {"abcdefg"}


def test_the_others_catch_up_with_the_only_replica_that_has_executed_a_command():
    assert commands(play("until=40", "cut:0/1,2,3@7", "heal@8").run) == {"a"}


@pytest.mark.slow
def test_a_replica_catches_up_whose_long_uncommitted_chain_ends_in_an_abandoned_block():
    run = play(
        "patience=3&until=720", "crash:3@0", "cut:0/1,2@398", "heal@399", "recover:3@415",
        "crash:3@3~0.Proposal", "drop:3~0.Proposal", "recover:3@600", submit(0, "b", 650),
    ).run  # fmt: skip
    assert commands(run) == {"ab"} and sent(run, "Blocks") < 50


@pytest.mark.parametrize(("tick", "executed"), [(40, "ab"), (45, "abb")])
def test_the_situation_says_if_a_request_has_counted_as_a_repeat(tick, executed):
    first = "crash:3@9", submit(0, "b", 10), "recover:3@40"
    player = play("n=6&until=80", *first, submit(3, "b", tick))
    assert commands(player.run) == {executed}
    assert ("request for b counted as a repeat" in player.situation["text"]) == (executed == "ab")


def test_the_tree_folds_a_long_chain_without_a_commit():
    cells = cells_at(play("until=300", "crash:3@0").run)
    assert any(cell.startswith("…") for row in cells.values() for cell in row)


def test_failed_views_with_one_traitor_are_no_proof_that_the_replicas_are_stuck():
    requests = submit(0, "b", 18), submit(0, "g", 16), submit(3, "j", 15), submit(3, "l", 17)
    player = play("until=59", "pause:2@20-39", *requests, "traitor:2:starts_anew@16")
    assert {word for _, word, _ in player.situations()} == {"", "Waiting"}


def test_the_situation_names_a_traitor_that_also_makes_the_next_leader_fail():
    player = play("votes=same&until=60", "traitor:2:equivocate@0")
    assert player.word == "Waiting" and "4 honest leaders in a row" in player.situation["text"]
    assert player.way_out().wait(60).pending() == []
