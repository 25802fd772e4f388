"""What the named lies do to replicated stores, and what the page says about it."""

import pytest

from tests.support.library import lying
from tests.support.library.player import Player


def pressed(slug: str, node: str, query: str = "") -> Player:
    return lying.pressed(lying.at_rest(slug, query), node)


@pytest.mark.parametrize(
    ("slug", "node", "query", "word", "said"),
    [
        ("primary-backup", "p", "", "Inconsistent", "S2 has applied update zz, which no client"),
        ("primary-backup", "b", "", "Inconsistent", "S1 and S2 have applied update zz"),
        ("chain-replication", "s2", "", "Broken", "but S3 has applied update a, then zz"),
        ("chain-replication", "s3", "", "Broken", "C1 has read update zz, which no client"),
        ("sentinel", "r1", "n=5", "Inconsistent", "Redis 2 and Redis 4 have applied write zz"),
        ("sentinel", "s2", "", "Lost", "Redis 1, the master, lacks write b."),
        ("dynamo", "a", "", "Inconsistent", "Client 1 sees cart x without milk"),
        ("dynamo", "d", "", "Lost", "Servers B and C have lost milk from cart y"),
        ("quorum-store", "s1", "", "", "S1's answer zz came too late"),
        ("quorum-store", "s1", "r=3", "Inconsistent", "read value zz, which it has never written"),
        ("abd-register", "c1", "", "Inconsistent", "but S2 stores b with the same timestamp"),
        ("abd-register", "s3", "", "", "S3's answer zz came too late"),
    ],
)
def test_the_situation_says_what_the_lie_has_done(slug, node, query, word, said):
    player = pressed(slug, node, query)
    assert player.word == word, player
    assert said in player.situation["text"], player


def test_a_true_read_after_an_invented_one_is_no_inversion():
    player = pressed("quorum-store", "s3").do("traitor:s3:person").do("request:c:read").wait(5)
    assert player.word == "", player


def test_a_write_to_an_unelected_master_is_not_lost_by_design():
    report = str(pressed("sentinel", "s1").run.report())
    assert "1 confirmed write is lost: b." in report


def test_the_label_of_a_long_state_shows_the_inflated_count():
    assert "sum 410” instead of “State: 5 entries, sum 310" in lying.first_lie(
        pressed("crdt", "a", "n=5")
    )


def test_an_extra_update_in_the_chain_needs_no_resending():
    player = pressed("chain-replication", "s2")
    labels = [news["arrow"]["label"] for _, news in lying.besides(player) if "arrow" in news]
    assert labels.count("Update b") == labels.count("Update a")


def test_the_lie_and_the_repair_in_dynamo_say_that_the_cart_is_empty():
    player = pressed("dynamo", "b")
    labels = {news["arrow"]["label"] for _, news in lying.besides(player) if "arrow" in news}
    assert labels >= {"empty", "repair: empty"}


@pytest.mark.parametrize("data", ["g-counter", "or-set"])
def test_replicas_converge_on_an_invented_update(data):
    player = pressed("crdt", "c", f"data={data}")
    assert lying.verdicts(player) == ["Broken (Correct value)"]
    assert player.situation["text"].startswith("Replicas A, B and C show "), player


def test_an_invented_update_of_a_crdt_is_none_that_a_replica_waits_for():
    before = lying.at_rest("crdt")
    player = before.add("traitor:a:inflated_count@41", "request:a:gossip@42").wait(3)
    assert player.word == "Broken"
    assert not player.pending()
