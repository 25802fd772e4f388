"""The named lies of Paxos, Multi-Paxos, Zab, Viewstamped Replication and flooding consensus."""

import pytest

from tests.support.library import lying
from tests.support.library.player import Player


def after_press(slug: str, node: str, query: str = "") -> Player:
    return lying.pressed(lying.at_rest(slug, query), node)


def sentences(player: Player, word: str) -> list[str]:
    return [text for _, shown, text in player.situations() if shown == word]


@pytest.mark.parametrize(
    ("slug", "lie", "broken", "n"),
    [
        *(("multi-paxos", "other_command", "Agreement", n) for n in (2, 3, 4, 7)),
        *(("zab", "other_value", "Total order", n) for n in (3, 4, 7)),
        *(("viewstamped-replication", "other_operation", "Agreement", n) for n in (3, 4, 7)),
    ],
)
def test_a_lying_leader_breaks_safety(slug, lie, broken, n):
    before = lying.at_rest(slug, f"n={n}")
    [leader] = [node for node, name in lying.switches(before).items() if name == lie]
    assert f"Broken ({broken})" in lying.verdicts(lying.pressed(before, leader))


def test_a_lying_leader_breaks_multi_paxos_without_commit_messages_and_heartbeats():
    assert "Broken (Agreement)" in lying.verdicts(after_press("multi-paxos", "r1", "commits=0&t=0"))


@pytest.mark.parametrize(
    "query", ["acceptors=1", "acceptors=2", "seed=2", "acceptors=4", "learners=2&think=2"]
)
def test_any_proposer_or_acceptor_breaks_paxos(query):
    before = lying.at_rest("paxos", query)
    for node in lying.switches(before):
        verdicts = lying.verdicts(lying.pressed(before, node))
        assert node.startswith("p") or "Broken (Agreement)" in verdicts, node
        assert ("Broken (Ballot uniqueness)" in verdicts) == node.startswith("p"), node


@pytest.mark.parametrize("seed", range(6))
def test_a_proposer_does_not_learn_its_own_false_value(seed):
    player = after_press("paxos", "p1", f"seed={seed}")
    assert lying.verdicts(player) == ["Broken (Ballot uniqueness)"]
    assert [one.receiver for one in lying.lies_told(player)] == ["a3"]


@pytest.mark.parametrize(
    ("slug", "node", "true", "untrue"),
    [
        ("viewstamped-replication", "r0", "executed operation z", "was operation z"),
        ("viewstamped-replication", "r0", "that R0 has", "without z"),
        ("multi-paxos", "r1", "learned b for slot 2", "Two commands"),
        ("zab", "z3", "committed 1.1a in epoch 1", "without 1.1z"),
        ("zab", "z3", "1.1a is write 1", "1.1z is write 1"),
        ("zab", "z1", "reads invented value z", "servers committed value"),
    ],
)
def test_the_marks_describe_the_lie(slug, node, true, untrue):
    shown = str([news for _, news in lying.besides(after_press(slug, node))])
    assert true in shown
    assert untrue not in shown


def test_a_false_promise_outranks_a_true_vote_for_the_last_letter():
    proposals = "do=request:p1:propose:value=z@0&do=request:p2:propose:value=x@3"
    player = Player(f"paxos/?{proposals}&do=traitor:a1:invented_vote&live=1&until=20")
    assert "Broken (Agreement)" in lying.verdicts(player)


@pytest.mark.parametrize("query", ["", "t=0"])
def test_multi_paxos_names_the_invented_ballot(query):
    said = sentences(after_press("multi-paxos", "r3", query), "Inconsistent")
    assert said[0] == "R1 has stopped leading because of ballot 3, which no replica has started."


def test_a_reader_of_zab_is_known_to_have_an_invented_value():
    player = after_press("zab", "z1")
    said = "The Reader has read value z, which no server has committed."
    assert (player.word, player.situation["text"]) == ("Inconsistent", said)
    assert player.request()
    assert player.wait(10).situation["text"] == said

    player.do("traitor:z1:person").do("request:client:read:server=z1").wait(5)
    assert player.word == ""


def test_a_view_change_without_a_timeout_says_so():
    said = sentences(after_press("viewstamped-replication", "r2"), "")
    assert any(one.endswith("R2 asked for view 1 without a timeout.") for one in said)


@pytest.mark.parametrize(
    ("slug", "leader", "faults", "did"),
    [
        ("multi-paxos", "r1", ("cut:r1/r3@41", "crash:r1@43"), "learned command z"),
        ("zab", "z3", ("cut:z3/z2@41", "crash:z3@43"), "committed 1.1z"),
        ("viewstamped-replication", "r0", ("crash:r0@44",), "executed operation z"),
    ],
)
def test_an_invented_value_that_outlives_its_leader_is_named(slug, leader, faults, did):
    player = after_press(slug, leader).add(*faults).wait(20)
    assert player.word == "Inconsistent", repr(player)
    assert player.situation["text"].endswith(f"{did}, which no client has requested.")


@pytest.mark.parametrize("query", ["f=0", "f=2", "decide=maximum", "variant=rounds-new-values"])
def test_more_rounds_of_flooding_do_not_help_against_a_lie(query):
    assert "Broken (Agreement)" in lying.verdicts(after_press("flooding-consensus", "2", query))
