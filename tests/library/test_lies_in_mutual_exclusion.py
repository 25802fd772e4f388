"""The harm of the named lies in the mutual exclusion protocols, and what the page says about it."""

import pytest

from tests.support.library import lying
from tests.support.library.player import Player


def pressed(slug: str, node: str, query: str = "") -> Player:
    return lying.pressed(lying.at_rest(slug, query), node)


def drawn(player: Player) -> str:
    return str([news for _, news in lying.besides(player)])


@pytest.mark.soak
@pytest.mark.parametrize(
    ("slug", "query"),
    [
        ("token-ring", "cs=1"),
        ("token-ring", "ack=1"),
        ("suzuki-kasami", "n=4&cs=1"),
        ("maekawa", "k=2"),
        ("lamport-mutex", "spare=1"),
        ("ricart-agrawala", "n=4"),
    ],
)
def test_one_press_on_any_node_lets_two_nodes_enter(slug, query):
    before = lying.at_rest(slug, query)
    assert len(lying.switches(before)) == before.scenario.protocol.n
    for node in lying.switches(before):
        player = lying.pressed(before, node)
        assert "Broken (Mutual exclusion)" in lying.verdicts(player), repr(player)


def test_a_station_copies_only_a_token_that_it_has_used():
    assert len(lying.lies_told(pressed("token-ring", "2").wait(60))) == 1


def test_a_forged_token_is_not_drawn_as_the_original():
    player = pressed("token-ring", "1")
    assert "Node 2 (original token) and Node 3 (token 2.1)" in player.situation["text"]
    assert "discards the old token" in drawn(player)
    assert "discards the copy" not in drawn(player)
    assert not any("timed out" in text for _, _, text in player.situations())


@pytest.mark.parametrize("node", "012")
def test_a_node_that_has_sent_a_false_reply_is_not_said_to_postpone_it(node):
    shown = drawn(pressed("ricart-agrawala", node))
    assert "postpones its reply:" not in shown
    assert "queues the request:" in shown


def test_a_false_release_has_a_label_that_fits_one_lane():
    assert lying.first_lie(pressed("lamport-mutex", "1")).startswith("“Release” instead of")


def test_the_true_grant_after_a_false_one_is_explained():
    assert "ignores it: has left" not in drawn(lying.at_rest("maekawa"))
    assert "ignores it: has left" in drawn(pressed("maekawa", "3"))


def test_a_second_token_is_mentioned_until_a_node_destroys_it():
    requests = "do=request:1:want@0&do=request:2:want@0"
    player = Player(f"token-ring/?cs=3&live=1&until=20&{requests}&do=traitor:1:two_tokens@0")
    said = [text for _, _, text in player.situations()]
    assert "2 tokens exist. Node 2 is in the critical section." in said
    assert said[-1].startswith("The token circulates.")


@pytest.mark.parametrize("slug", ["maekawa", "lamport-mutex", "ricart-agrawala"])
def test_a_later_entry_does_not_deny_the_violation(slug):
    player = pressed(slug, "1").do("traitor:1:person").do("request:0:want").wait(20)
    assert player.situation["text"] == "The critical section is free. No node waits."


def test_a_false_grant_gives_two_clients_one_fencing_token():
    player = pressed("lease", "lock")
    assert lying.verdicts(player) == ["Broken (Token uniqueness)"]
    assert not any("its lease has ended" in text for _, _, text in player.situations())


@pytest.mark.parametrize("query", ["", "do=request:c2:change:value=b@20"])
def test_a_client_that_has_just_released_the_lock_gets_no_false_grant(query):
    player = pressed("lease", "lock", query)
    assert lying.verdicts(player) == ["Broken (Token uniqueness)"]
    assert len(lying.lies_told(player)) == 1
    assert "overwrites " in drawn(player)


def test_an_invented_fencing_token_blocks_writes_after_the_lying_has_stopped():
    player = pressed("lease", "c1").do("traitor:c1:person").wait(20)
    assert player.word == "Stuck"
    assert "token 100, which was never granted" in player.situation["text"]
    assert len(lying.lies_told(player)) == 1
