"""A sentence or a table that reads one copy of a twin does not pass it off as the whole node."""

import pytest

from protocols.kernel.common.sentences import as_far_as_fits
from protocols.story.readers.twin_sentences import _with_remark
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated

PAXOS = (
    "paxos/?proposers=2&acceptors=3&learners=0&live=1&until=20&do=drop:p1~a3.Accept"
    "&do=drop:p2~a1.Prepare&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@5"
)
PAYMENTS = "payments/?keys=0&webhooks=0&schedulers=0&live=1&until=40&do=request:client:pay@10"
NAKAMOTO = (
    "nakamoto/?n=4&attack=none&interval=10&fetch=1&seed=743&live=1&until=191&do=crash:a@63"
    "&do=recover:a@170&do=request:shop:pay@38"
)
MINER = "&do=twin:d:a,b,shop/c@107"


def view_of(player):
    views = annotated(player.run).views_at(len(player.run.events) - 1)
    return next(one for one in views.values() if one)


def lines_of(player):
    rows = view_of(player).rows.values()
    return [(row.detail, cell.text, cell.note) for row in rows for cell in row.cells.values()]


@pytest.mark.parametrize("sides", ["a1,p1/a3,p2", "a3,p2/a1,p1"])
def test_a_chosen_value_stays_chosen_when_the_other_copy_is_asked(sides):
    texts = [text for at, _, text in Player(f"{PAXOS}&do=twin:a2:{sides}@0").situations() if at > 3]
    assert "Value x is chosen. P2 collects promises for ballot 2." in texts
    assert not [one for one in texts if "No value is chosen" in one]


def test_a_sentence_about_the_second_copy_names_it():
    assert "but Miner d′ can learn that" in Player(NAKAMOTO + MINER).situation["text"]


def test_a_sentence_does_not_leave_out_the_node_that_it_describes():
    text = Player(f"{PAYMENTS}&do=twin:p1:client/gateway,p2@9").situation["text"]
    assert text.startswith("Provider P1′ has") and text.endswith("the traitor's first copy.")


@pytest.mark.parametrize("payments", [0, 6])
def test_a_ledger_lists_what_the_copies_have_in_common_once(payments):
    player = Player(PAYMENTS)
    for _ in range(payments):
        player.do("request:client:pay").wait(10)
    player.do("twin:p1:client/gateway,p2").do("request:client:pay").wait(10)
    old, new = f"order {payments + 2}", f"order {payments + 3}"
    lines = [line[:2] for line in lines_of(player)]
    assert ("Provider P1 charges the card", old) in lines
    assert [one for one in lines if "′" in one[0] and one[1] in (old, new)] == [
        ("Provider P1′ charges the card", new)
    ]


def test_a_ledger_lists_a_charge_of_each_copy():
    player = Player(f"{PAYMENTS}&do=twin:p1:gateway/client@9&do=drop:p1~gateway.Result.2")
    lines = [line[:2] for line in lines_of(player.add("twin:p1:client/gateway@16"))]
    assert {(f"Provider {one} charges the card", "order 2") for one in ("P1", "P1′")} <= {*lines}


def test_a_total_says_which_copy_it_lacks():
    lines = lines_of(Player(f"{PAYMENTS}&do=twin:p1:client/gateway,p2@9"))
    assert ("Charged by the providers", "1 charge", "for 1 payment; without Provider P1′") in lines


def test_the_extra_power_of_a_second_miner_is_admitted():
    assert "only in this simulation" in view_of(Player(NAKAMOTO + MINER)).content.caption
    assert "simulation" not in view_of(Player(NAKAMOTO)).content.caption


def test_a_full_stop_in_a_sentence_does_not_cost_it_the_remark():
    assert _with_remark("St. Anna leads.", ["Remark."]) == "St. Anna leads. Remark."
    assert (
        _with_remark(as_far_as_fits("A leads.", "B is down."), ["Remark."]) == "A leads. B is down."
    )


def test_nothing_is_said_of_unknown_causes():
    player = Player("raft/?n=5&t=6&h=3&seed=8&live=1&until=101&do=crash:s1@39")
    player.add("cut:s1,s2,s3,s4/s5@53", "twin:s3:s1,s2/s4,s5@61")
    assert player.account[-1] == "Waiting now."
    assert not player.situation["causes"]["parts"]


def test_a_chosen_value_stays_chosen_when_the_later_proposer_crashes():
    player = Player(f"{PAXOS}&do=twin:a2:a1,p1/a3,p2@0&do=crash:p2@7")
    assert player.situation["text"].startswith("Value x is chosen in ballot 1.")
