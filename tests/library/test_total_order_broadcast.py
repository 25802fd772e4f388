"""Total-order broadcast: the numbers that exercises ask for, and what crashes do."""

from itertools import permutations, product
from random import Random

import pytest

import protocols
from protocols import Fault, errors
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import sends, sent, state
from tests.support.library.shown import cells_at, final_situation, headline

SLUG = "total-order-broadcast"
ORDERINGS = ("isis", "sequencer")


def submit(member, operation="deposit", tick=0):
    return f"do=request:p{member}:submit:operation={operation}@{tick}"


BOTH = f"{submit(1)}&{submit(2, 'interest')}"


def deliveries(run):
    return ["".join(one["state"]["delivered"]) for one in run.report()["nodes"].values()]


def proposals(run):
    """The rows of that table, with the broadcasts in alphabetical order."""
    rows = run.views_at(-1)["proposals"].rows
    return {key: [row.cells[name].text for name in sorted(row.cells)] for key, row in rows.items()}


def with_arrivals(orders, more=""):
    """Each member sends one broadcast, and gets all in its order before any proposal arrives."""
    parts = [f"n={len(orders)}&net=9{more}"]
    for member, order in enumerate(orders, 1):
        parts.append(submit(member))
        for tick, name in enumerate(order[1:], 1):
            parts.append(f"do=deliver:p{'ABCD'.index(name) + 1}~p{member}.Broadcast@{tick}")
    return ran(SLUG, "&".join(parts))


def all_arrival_orders(names):
    rests = (permutations(names.replace(own, "")) for own in names)
    for chosen in product(*rests):
        yield [own + "".join(rest) for own, rest in zip(names, chosen, strict=True)]


@pytest.mark.parametrize(
    "orders",
    [*all_arrival_orders("ABC"), *Random(1).sample([*all_arrival_orders("ABCD")], 8)],
    ids="-".join,
)
def test_the_agreed_priority_is_the_latest_place_of_arrival_with_the_highest_member(orders):
    agreed = {
        name: max((order.index(name) + 1, member) for member, order in enumerate(orders, 1))
        for name in orders[0]
    }
    run = with_arrivals(orders)
    assert {e.body.name: (e.body.number, e.body.member) for e in sends(run, "Agreed")} == agreed
    assert set(deliveries(run)) == {"".join(sorted(agreed, key=agreed.get))}


@pytest.mark.parametrize("sequencer", [1, 2, 3])
def test_all_deliver_in_the_order_of_arrival_at_the_sequencer(sequencer):
    orders = ["ACB", "BAC", "CBA"]
    run = with_arrivals(orders, f"&ordering=sequencer&sequencer={sequencer}")
    assert set(deliveries(run)) == {orders[sequencer - 1]}


def test_the_tables_show_the_queues_and_all_proposals():
    run = opened(SLUG, "arrival-orders")
    assert cells_at(run, 4)["p1"] == ["A 1.1 missing", "C 2.1 missing", "B 3.1 missing"]
    assert cells_at(run, 6)["p1"] == ["C 2.1 missing", "B 3.1 missing", "A 3.3"]
    assert cells_at(run)["p1"] == ["B 3.1 final", "C 3.2 final", "A 3.3 final"]
    assert proposals(run) == {
        "p1": ["1.1", "3.1", "2.1"],
        "p2": ["2.2", "1.2", "3.2"],
        "p3": ["3.3", "2.3", "1.3"],
        "agreed": ["3.3", "3.1", "3.2"],
    }


def test_a_proposal_exceeds_the_given_numbers_and_the_agreed_ones():
    assert proposals(opened(SLUG, "given-numbers")) == {
        "p1": ["5.1", "9.1"],
        "p2": ["8.2", "9.2"],
        "p3": ["6.3", "9.3"],
        "agreed": ["8.2", "9.3"],
    }


def test_a_given_number_never_lowers_a_proposal():
    given = "do=request:p1:continue_from:number=9@0&do=request:p1:continue_from:number=2@1"
    assert state(ran(SLUG, f"{given}&{submit(1, tick=2)}"), "p1")["largest_proposed"] == 10


@pytest.mark.parametrize("n", [2, 4, 6])
@pytest.mark.parametrize(
    ("ordering", "kinds"),
    [("isis", ("Broadcast", "Proposal", "Agreed")), ("sequencer", ("Broadcast", "Order"))],
)
def test_each_phase_takes_one_tick_and_a_message_for_each_other_member(n, ordering, kinds):
    run = ran(SLUG, f"n={n}&ordering={ordering}&{submit(2)}")
    assert [sent(run, kind) for kind in kinds] == [n - 1] * len(kinds)
    assert run.events[-1].at == len(kinds)


def test_without_an_ordering_only_operations_that_commute_keep_the_balances_equal():
    diverged = opened(SLUG, "diverge")
    assert red(diverged).keys() == {"total_order", "same_balance"}
    assert [state(diverged, one)["balance"] for one in ("p1", "p2")] == [1210, 1200]
    assert red(ran(SLUG, f"ordering=none&{submit(1)}&{submit(2)}")).keys() == {"total_order"}


def test_the_way_out_of_diverged_replicas_is_an_ordering():
    player = Player(f"{SLUG}/?ordering=none&{BOTH}&live=1&until=9")
    assert "P1 has balance 1210 and P2 has 1200" in player.situation["text"]
    assert player.way_out().word == ""


@pytest.mark.parametrize("ordering", ORDERINGS)
def test_no_order_of_events_breaks_a_property(ordering):
    scenario = protocols.parse(f"{SLUG}/?ordering={ordering}&{BOTH}")
    assert protocols.explore(scenario, {}).verdict == "none"


@pytest.mark.parametrize("ordering", ORDERINGS)
@pytest.mark.parametrize("faults", [{Fault.DUPLICATE: 1}, {Fault.CRASH: 1, Fault.RECOVER: 1}])
def test_duplicates_and_restarts_never_break_the_order(ordering, faults):
    scenario = protocols.parse(f"{SLUG}/?n=2&ordering={ordering}&{BOTH}")
    found = protocols.explore(scenario, faults, properties=("total_order", "same_balance"))
    assert found.verdict == "none"


@pytest.mark.parametrize("ordering", ORDERINGS)
def test_duplicates_of_all_messages_change_no_delivery(ordering):
    plain = ran(SLUG, f"ordering={ordering}&{submit(2)}")
    copies = [f"do=copy:{e.message}" for e in plain.events if e.kind == "message-sent"]
    run = ran(SLUG, "&".join([f"ordering={ordering}", submit(2), *copies]))
    assert deliveries(run) == ["B"] * 3
    assert run.report()["counts"]["sent"] == len(copies)


@pytest.mark.parametrize(
    ("preset", "ordering", "delivered", "cause"),
    [
        ("member-crashes", "isis", ["", "", ""], "P3 lacks broadcast B"),
        ("member-crashes", "sequencer", ["B", "B", ""], "P3 never delivers B"),
        ("sender-crashes", "isis", ["A", "A", ""], "it lacks the agreed priority of A"),
        ("sequencer-crashes", "sequencer", ["B", "B", ""], "it lacks the number of B"),
    ],
)
def test_a_crash_stops_deliveries_and_the_situation_says_why(preset, ordering, delivered, cause):
    run = opened(SLUG, preset, ordering=ordering)
    assert deliveries(run) == delivered
    assert cause in final_situation(run)


@pytest.mark.parametrize("ordering", ORDERINGS)
def test_a_restart_helps_if_the_member_has_missed_no_message(ordering):
    player = Player(f"{SLUG}/?ordering={ordering}&{BOTH}&live=1&until=9").do("crash:p1")
    assert "A new broadcast would" in player.situation["text"]
    assert player.repair() and player.request()
    assert "All 3 members have delivered" in player.wait(9).situation["text"]


@pytest.mark.parametrize(
    ("ordering", "number", "word"),
    [("sequencer", 0, "Waiting"), ("sequencer", 1, "Stuck"), ("sequencer", 2, "Stuck"),
     ("none", 0, "Broken"), ("none", 2, "Lost")],
)  # fmt: skip
def test_try_this_also_works_with_the_other_orderings(ordering, number, word):
    player = Player(f"{SLUG}/?ordering={ordering}&{submit(1)}&live=1&until=9")
    assert player.request()
    assert player.wait(9).try_this(number).wait(9).word == word
    assert player.run.report()["ineffective"] == []


def test_a_broadcast_that_misses_the_sequencer_does_not_block_later_ones():
    lost = f"{submit(2)}&do=drop:p2~p1.Broadcast&{submit(3, tick=3)}"
    run = ran(SLUG, f"ordering=sequencer&{lost}&live=1&until=20")
    assert deliveries(run) == ["C"] * 3
    assert final_situation(run).startswith("B never gets a sequence number")


@pytest.mark.parametrize("ordering", ORDERINGS)
def test_a_long_run_keeps_a_bounded_state_and_a_lagging_member_catches_up(ordering):
    requests = [submit(1 + i % 2, ("deposit", "interest")[i % 3 > 0], 2 * i) for i in range(45)]
    run = ran(SLUG, "&".join([f"ordering={ordering}&net=1-3&do=pause:p3@9-99", *requests]))
    assert not red(run)
    assert headline(run).startswith("All 3 members have delivered 45 broadcasts.")
    collections = (one for one in state(run, "p3").values() if not isinstance(one, int))
    assert max(map(len, collections)) == 20


def test_a_late_disorder_is_found_although_early_deliveries_are_forgotten():
    requests = [submit(1, tick=2 * i) for i in range(30)]
    late = [submit(2, tick=70), submit(3, "interest", 70)]
    run = ran(SLUG, "&".join(["ordering=none", *requests, *late]))
    assert red(run) == {"total_order": 71, "same_balance": 71}


def test_the_sequencer_must_be_a_member():
    with pytest.raises(errors.BadParameter, match="members 1 to 3, not 5"):
        protocols.parse(f"{SLUG}/?ordering=sequencer&sequencer=5")


def test_a_crash_during_a_broadcast_blocks_a_running_member_despite_a_sequencer():
    faults = f"{submit(2)}&do=crash:p2@p2~p1.Broadcast&{submit(3, tick=5)}"
    player = Player(f"{SLUG}/?ordering=sequencer&live=1&until=40&{faults}")
    assert player.situation["text"].startswith("P3 never delivers B or later broadcasts")


@pytest.mark.parametrize(
    ("faults", "word", "said"),
    [
        ("crash:p2@0 crash:p3@0", "Stuck", "P2 and P3 lack broadcast A"),
        ("drop:p2~p1.Proposal", "Stuck", "P1 lacks P2's proposal for A"),
        ("crash:p2@9", "", "A new broadcast would need a proposal from P2."),
    ],
)
def test_the_situation_tells_what_was_done_from_what_is_missing(faults, word, said):
    player = Player(
        "total-order-broadcast/?live=1&until=30&do=request:p1:submit:operation=deposit@1"
    )
    assert player.add(*faults.split()).word == word
    assert said in player.situation["text"]
