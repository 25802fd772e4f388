"""The harm that the lies of the three Rafts and of Kafka do, and what the page says about it."""

import pytest

from tests.support.library import lying
from tests.support.library.player import Player

RAFTS = ("raft", "raft-kv", "raft-membership")
NO_LEADER_LASTS = (
    "No honest leader lasts while S1 claims a higher term: each believes it and steps down."
)


def leader_of(player: Player) -> str:
    return next(node for node, lie in lying.switches(player).items() if lie.startswith("other_"))


def pressed(slug: str, node: str, query: str = "") -> Player:
    return lying.pressed(lying.at_rest(slug, query), node)


def situations_since(player: Player, tick: int) -> list[tuple[str, str]]:
    return [(word, text) for at, word, text in player.situations() if at >= tick]


@pytest.mark.parametrize(
    ("slug", "query"),
    [
        *((slug, f"n={n}") for slug in ("raft", "raft-kv") for n in range(2, 8)),
        *(("raft-membership", f"n={max(n, 2)}&members={n}") for n in range(1, 8)),
        *(("kafka", f"n={n}") for n in range(2, 6)),
        ("raft-kv", "confirm=leader"),
        ("kafka", "acks=1"),
    ],
)
def test_a_lying_leader_breaks_log_matching(slug, query):
    before = lying.at_rest(slug, query)
    player = lying.pressed(before, leader_of(before))
    assert "Broken (Log matching)" in lying.verdicts(player), repr(player)
    assert player.situation["way_out"]["label"] == "Undo the traitor"


def test_one_sentence_covers_all_elections_that_a_false_term_causes():
    player = pressed("raft", "s1")
    assert len({one.receiver for one in lying.lies_told(player)}) > 2
    assert situations_since(player, 41) == [("Waiting", NO_LEADER_LASTS)]
    assert not any(one.body.success for one in lying.lies_told(player))


@pytest.mark.parametrize("end", ["traitor:s1:person", "crash:s1", "cut:s1/s2,s3,s4,s5"])
def test_the_warning_ends_with_the_false_terms(end):
    player = pressed("raft", "s1").add(f"{end}@55").add("crash:s3@70")
    assert not any(word for word, _ in situations_since(player, 61)), repr(player)


def test_a_false_term_that_cannot_arrive_causes_no_warning():
    player = lying.at_rest("raft").do("cut:s1/s5", "traitor:s1:higher_term").wait(3)
    assert not any(word for word, _ in situations_since(player, 41))


@pytest.mark.parametrize("slug", RAFTS)
def test_an_elected_liar_lies_as_a_leader(slug):
    before = lying.at_rest(slug)
    liar = next(one for one in lying.switches(before) if one != leader_of(before))
    player = lying.pressed(before, liar).wait(40)
    assert (leader_of(player), player.word) == (liar, "")
    assert player.request()
    assert "Broken (Log matching)" in lying.verdicts(player.wait(15))


def test_a_lying_spare_deposes_only_the_leader_that_adds_it():
    player = pressed("raft-membership", "s4")
    warnings = [text for word, text in situations_since(player, 41) if word]
    assert warnings == ["S4 is not a voter, but deposes S2 with a higher term."]
    assert player.situation["text"].startswith("S4 deposed S2 with a higher term")


def test_kafka_warns_of_a_false_record_that_the_follower_has_not_committed():
    player = pressed("kafka", "b1").add("crash:b2@45")
    assert player.situation["text"] == "The record at offset 1 is 1z on B2, but 1b on B1."


def test_kafka_marks_the_record_that_has_replaced_a_confirmed_one():
    player = pressed("kafka", "b1").add("crash:b1@55")
    shown = str([news for _, news in lying.besides(player)])
    assert "Record b was confirmed, but B2 has z" in shown


def test_raft_kv_draws_a_false_entry_as_a_lie():
    assert "a lie" in str([news for _, news in lying.besides(pressed("raft-kv", "s1"))])


def test_kafka_loses_a_record_if_it_elects_a_follower_with_a_false_offset():
    player = pressed("kafka", "b2")
    assert player.word == "Inconsistent"
    assert player.situation["text"].startswith("B1 believes that B2 stores record c, but B2 does")
    assert "Broken (Durability)" in lying.verdicts(player.add("crash:b1@55"))
    assert not player.situation["way_out"]["parameters"]


def test_kafka_waits_while_a_needed_follower_claims_a_record_that_nobody_has():
    player = lying.at_rest("kafka", "n=2").do("traitor:b2:higher_offset")
    assert player.request()
    assert player.wait(20).word == "Waiting"
    assert player.do("traitor:b2:person").wait(30).word == ""
