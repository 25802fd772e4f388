"""What free play shows of a classic fault and of its repair."""

import pytest

from protocols.story.facts.folds import folds
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated

LOST_TOKEN = "do=drop:4~0.Token.2&do=request:0:want@6"


def marks(player: Player, *, folded: bool = False) -> list[tuple[str, str]]:
    """The node and the label of each decisive step, outside the folds or inside them."""
    events, beside = player.run.events, annotated(player.run).beside
    hidden = {n for one in folds(events, beside, len(events)) for n in range(one.start, one.stop)}
    return [
        (event.node, mark["label"])
        for n, event in enumerate(events)
        for mark in beside(n).get("marks", ())
        if mark["label"] and (n in hidden) == folded
    ]


@pytest.mark.soak
def test_regenerating_a_lost_token_creates_one_token():
    for node in range(5):
        player = Player("token-ring").wait(20).do(f"request:{node}:want").wait(10)
        player.try_this(0).wait(10).way_out().wait(120)
        labels = [label for _, label in marks(player) + marks(player, folded=True)]
        assert sum("creates" in one for one in labels) == 1
        assert player.situation["text"].startswith("The token circulates.")


def test_two_tokens_of_one_generation_have_different_names_and_an_explanation():
    player = Player(f"token-ring/?cs=3&regeneration=1&live=1&until=60&{LOST_TOKEN}")
    assert {
        ("0", "times out, creates token 2.0 and enters"),
        ("1", "times out and creates token 2.1"),
        ("1", "discards the older token 2.0"),
    } <= set(marks(player))
    said = "2 tokens exist: Node 1 timed out before an older token reached it."
    assert said in [text for *_, text in player.situations()]


def test_a_restart_completes_the_order_however_long_the_first_fault_has_lasted():
    player = Player("orders").wait(15).try_this(0).wait(150).way_out().wait(15)
    assert player.situation["text"].startswith("The order is confirmed.")
    assert not any("breaker" in text for *_, text in player.situations())


def test_a_dropped_answer_to_a_charge_needs_only_one_retry():
    player = Player("orders").wait(15).try_this(1).wait(10)
    assert "the card was charged only once" in player.survived
    assert ("payment", "ignores the duplicate") in marks(player)
    assert not any("breaker" in text for *_, text in player.situations())


def test_orders_says_what_its_circuit_breaker_does():
    player = Player("orders").wait(15).add("crash:payment@1").wait(40)
    assert "A circuit breaker limits calls" in player.situation["text"]
    notes = {annotated(player.run).beside(n).get("note") for n in range(len(player.run.events))}
    assert {"stops calling Payment Service", "allows a test call to Payment Service"} <= notes


@pytest.mark.slow
def test_both_sides_of_a_partition_are_seen_mining_and_the_discarded_branch_is_named():
    player = Player("nakamoto").wait(100).do("request:shop:pay").wait(140)
    before = len(marks(player))
    player.try_this(0).wait(190)
    miners = {node for node, _ in marks(player)[before:]}
    assert miners & set("ab") and miners & set("cd")
    assert any("has discarded" in text for *_, text in player.way_out().wait(70).situations())
    assert "discarded" not in player.situation["text"]


def test_swim_shows_every_wrong_verdict_of_a_partition():
    player = Player("swim").wait(68).do("cut:a/b,c,d").do("crash:c").wait(65)
    assert not [label for _, label in marks(player, folded=True) if "declares" in label]
    assert player.situation["text"] == "Members A, B and D are up, but wrongly declared dead."
    rows = next(iter(player.run.views_at(len(player.run.events) - 1).values())).rows
    cells = [cell for row in rows.values() for cell in row.cells.values()]
    assert sum(cell.colour == "declared dead, but up" for cell in cells) == 4
