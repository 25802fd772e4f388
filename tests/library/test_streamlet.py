"""Streamlet against the rules of Chan and Shi."""

import pytest

import protocols
from protocols import Run, parse
from protocols.library.streamlet.table_row import ROW
from tests.support.library.player import Player
from tests.support.library.reading import sends, sent, since, state, status

ALL = ("v0", "v1", "v2", "v3")


def run(query):
    return Run(parse(f"streamlet/?{query}")).finish()


def preset(name):
    return Run(protocols.preset("streamlet", name)).finish()


def finals(one, nodes=ALL):
    return {" ".join(state(one, node)["final"]) for node in nodes}


def parents(one, node):
    return {block: parent for block, (parent, _) in state(one, node)["notarised"].items() if parent}


def test_without_faults_each_epoch_finalises_the_block_before():
    assert finals(run("until=3")) == {""}
    assert finals(run("until=4")) == {"1a"}
    whole = run("")
    assert finals(whole) == {"1a 2a 3a 4a 5a"} and "6a" in parents(whole, "v0")
    assert sent(whole, "Propose") + sent(whole, "Vote") == 72


@pytest.mark.parametrize(("epochs", "final"), [(3, ""), (4, "2a 3a"), (8, "2a 3a 4a 6a 7a")])
def test_after_a_crashed_leader_it_takes_three_epochs(epochs, final):
    assert finals(run(f"epochs={epochs}&do=crash:v0@0"), ALL[1:]) == {final}


def test_late_votes_notarise_a_block_that_never_becomes_final():
    one = preset("late-votes")
    for node in ALL:
        assert parents(one, node) == {"1a": "genesis", "2a": "genesis", "3a": "2a", "4a": "3a"}
    assert finals(one) == {"2a 3a"}


def test_two_twins_finalise_conflicting_blocks_and_one_does_not():
    two, one = preset("two-traitors"), run("do=twin:v0:v2/v3@0")
    assert (state(two, "v2")["final"], state(two, "v3")["final"]) == (["1a"], ["1b"])
    assert (status(two)["consistency"], since(two, "consistency")) == ("violated", 4)
    assert state(one, "v3")["final"] == [] and status(one)["consistency"] == "holds"


def test_a_link_says_what_a_traitor_proposes_and_votes_for():
    lies = "do=say:v0~v3.Propose:block=1b&do=say:v1~v3.Vote:block=1b"
    one = run(f"until=2&do=traitor:v0:person&do=traitor:v1:person&{lies}")
    assert (parents(one, "v2"), parents(one, "v3")) == ({"1a": "genesis"}, {"1b": "genesis"})


@pytest.mark.parametrize(
    "fault",
    [
        "delay:v1~v3.Propose:2",
        "say:v1~v3.Propose:block=3a",
        "say:v1~v3.Propose:parent=genesis",
        "say:v1~v3.Propose:parent=genesis&do=crash:v3@3&do=recover:v3@3",
    ],
)
def test_no_vote_for_a_late_block_another_epoch_or_a_shorter_chain(fault):
    one = run(f"epochs=2&do=traitor:v1:person&do={fault}")
    assert {vote.body.block for vote in sends(one, "Vote") if vote.sender == "v3"} == {"1a"}


@pytest.mark.parametrize(
    ("fault", "entered"),
    [
        ("crash:v3@1&do=recover:v3@7", [(8, 5), (10, 6)]),
        ("crash:v3@0&do=recover:v3@8", [(8, 5), (10, 6)]),
        ("pause:v3@1-7", [(7, 4), (8, 5), (10, 6)]),
        ("fire:v3.epoch@7", [(7, 2), (8, 5), (10, 6)]),
        ("fire:v3.epoch@1", [(1, 2), (4, 3), (6, 4), (8, 5), (10, 6)]),
    ],
)
def test_a_validator_returns_to_the_epoch_of_the_clock(fault, entered):
    events = run(f"until=10&do={fault}").events
    fired = (one for one in events if (one.kind, one.node) == ("timer-fired", "v3"))
    assert [(one.at, dict(one.state)["epoch"]) for one in fired] == entered


def test_a_validator_catches_up_on_archived_blocks():
    one = run("endless=1&until=220&do=cut:v3/v0,v1,v2@5&do=heal@200")
    assert len(finals(one)) == 1
    assert state(one, "v3")["archive"] == state(one, "v0")["archive"] != []


@pytest.mark.slow
def test_a_network_that_is_slower_than_the_epochs_is_stuck():
    player = Player("streamlet/?endless=1&net=3&live=1&until=50")
    assert player.word == "Stuck"
    assert player.way_out().wait(20).word == ""


@pytest.mark.slow
def test_no_message_seems_to_end_a_wait_that_short_epochs_cause():
    player = Player("streamlet/?n=4&epoch_ticks=4&endless=1&net=3&seed=2&live=1&until=130")
    assert player.word == "Stuck"
    assert not [text for *_, text in player.situations() if "on its way" in text]


@pytest.mark.slow
def test_with_random_delays_the_situation_says_only_what_has_happened():
    player = Player("streamlet/?epoch_ticks=4&endless=1&live=1&seed=8&net=1-4&until=64")
    assert player.situation["text"].startswith("No block of the last 17 epochs is final.")
    assert "finalised block 16a" in player.wait(8).situation["text"]
    assert not any(word for _, word, _ in player.situations())


def test_the_comparison_table_states_the_rule_of_three_epochs():
    assert "Three adjacent notarised blocks from consecutive epochs" in ROW.command.delays_note
