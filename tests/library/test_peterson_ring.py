"""Peterson's ring election against the paper: the highest number wins, and what it costs."""

import math
from itertools import product

import pytest

import protocols
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.reading import sent, state, status
from tests.support.library.shown import cells_at, head_texts, headline

ORDERS = ("rising", "falling", "alternating")


def elected(scenario: str) -> protocols.Run:
    """The finished run of a scenario."""
    return protocols.Run(protocols.parse(f"peterson-ring/?{scenario}")).finish()


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("n", [2, 3, 5, 8, 13])
def test_every_node_learns_that_the_highest_number_won(n, order):
    run = elected(f"n={n}&order={order}&net=1-9")
    assert [state(run, str(one))["leader"] for one in range(1, n + 1)] == [n] * n
    assert [one for one in range(1, n + 1) if state(run, str(one))["mode"] == "leader"] == [n]


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("n", range(2, 17))
def test_the_election_keeps_to_the_bound_of_the_paper(n, order):
    run = elected(f"n={n}&order={order}")
    assert sent(run, "Number") <= 2 * n * math.floor(math.log2(n)) + n
    assert sent(run, "Elected") == n


@pytest.mark.parametrize("n", [2, 4, 8, 16])
def test_alternating_numbers_leave_half_of_the_nodes_active_after_each_phase(n):
    run = elected(f"n={n}&order=alternating")
    phases = [state(run, str(one))["phase"] for one in range(1, n + 1)]
    for phase in range(1, int(math.log2(n)) + 2):
        assert sum(reached >= phase for reached in phases) == n // 2 ** (phase - 1)


@pytest.mark.parametrize("order", ["rising", "falling"])
def test_sorted_numbers_leave_one_node_active_after_the_first_phase(order):
    run = elected(f"n=8&order={order}")
    assert sorted(state(run, str(one))["phase"] for one in range(1, 9)) == [1] * 7 + [2]


def test_delays_do_not_change_the_number_of_messages():
    runs = [elected(f"order=alternating&net=1-20&seed={seed}") for seed in range(9)]
    assert {sent(run, "Number") for run in runs} == {46}


@pytest.mark.parametrize("order", ORDERS)
def test_no_order_of_events_breaks_the_election(order):
    scenario = protocols.parse(f"peterson-ring/?n=5&order={order}")
    assert protocols.explore(scenario).verdict == "none"


def test_one_lost_message_can_stop_the_election_but_not_elect_a_wrong_leader():
    scenario = protocols.parse("peterson-ring/?n=4&order=alternating")
    lost = {protocols.Fault.DROP: 1}
    assert protocols.explore(scenario, lost, properties=("one_leader", "highest")).found is None
    assert status(elected("n=3&do=drop:3~1.Number.2"))["known"] == "violated"


def test_two_lost_messages_can_elect_a_wrong_leader():
    run = elected("n=4&order=alternating&do=drop:4~1.Number&do=drop:4~1.Number.2")
    assert status(run)["highest"] == "violated"


def test_without_ordered_links_two_nodes_can_win():
    run = protocols.Run(protocols.preset("peterson-ring", "overtaken")).finish()
    assert [state(run, one)["mode"] for one in "4321"] == ["leader", "leader", "relay", "active"]


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened("peterson-ring", "rising"), opened("peterson-ring", "rising", until=3)
    assert head_texts(whole, "1") == ["active, phase 1", "active, phase 2", "follows Node 8"]
    assert headline(whole) == "Node 8 leads, and every other node follows it."
    assert headline(cut_off) == "Termination is not reached. No live node leads."


def test_the_view_shows_in_which_comparison_each_number_is_discarded():
    cells = cells_at(protocols.Run(protocols.preset("peterson-ring", "alternating")).finish())
    assert cells["8"] == ["8 > 1, 4 final", "8 > 5, 6 final", "8 > 7 final", "wins final"]
    assert cells["5"] == ["5 > 1, 2 final", "5 < 7 gone"]
    assert cells["4"] == ["4 < 8 gone"]


def test_no_comparison_is_marked_after_the_win():
    run = elected("n=4&order=alternating")
    marks = [one["label"] for n in range(len(run.events)) for one in run.beside(n).get("marks", ())]
    assert "phase 2: 3 is out" in marks
    assert "becomes a relay: predecessor's 2 < 4" in marks
    assert "adopts predecessor's 3" in marks
    assert marks[-1] == "wins: its own number is back, even as a relay"


def test_an_arrow_says_whether_its_number_replaces_a_lower_one():
    run = elected("n=4&order=alternating")
    sends = (n for n, e in enumerate(run.events) if e.kind == "message-sent" and e.sender == "1")
    labels = {run.beside(n)["arrow"]["label"] for n in sends}
    assert {"Own number 1", "Number 4", "4 beats 3"} <= labels


def test_free_play_needs_two_phases_also_in_the_second_election():
    player = Player("peterson-ring").wait(25)
    for _ in range(2):
        assert cells_at(player.run)["3"] == ["3 > 1, 2 final", "3 < 4 gone"]
        player.request()
        player.wait(30)


def test_the_ring_elects_without_its_crashed_leader_and_takes_it_back():
    player = Player("peterson-ring").wait(25).do("crash:4").way_out().wait(40)
    assert player.situation["text"].startswith("Node 3 leads, and every other live node follows")
    player.do("recover:4").way_out().wait(40)
    assert player.situation["text"].startswith("Node 4 leads, and every other node follows")
    assert not player.run.report()["result"]["broken"]


@pytest.mark.parametrize("skip", [0, 4])
def test_a_crash_and_a_restart_during_an_election_never_elect_a_wrong_node(skip):
    for node, tick, pause in product("1234", range(15, 25), (1, 6)):
        faults = f"do=crash:{node}@{tick}&do=recover:{node}@{tick + pause}"
        one = elected(f"n=4&order=alternating&skip={skip}&do=request:1:elect_again@14&{faults}")
        assert status(one)["one_leader"] == status(one)["highest"] == "holds", faults


def test_the_view_shows_only_the_phases_of_the_latest_election():
    def phases(query):
        one = elected(f"order=alternating&{query}")
        (view,) = one.views_at(len(one.events) - 1).values()
        return {column for row in view.rows.values() for column in row.cells}

    assert phases("do=request:1:elect_again@30&until=31") == {1}
    assert phases("") == {1, 2, 3, "result"}


def test_a_stopped_election_says_why_no_node_reacts():
    player = Player("peterson-ring/?n=4&order=alternating&skip=7&live=1&until=77")
    player.add("request:4:elect_again@22", "crash:1@26", "recover:1@29")
    assert player.situation["text"].endswith("as only the first message gets an Ack.")


def test_the_nodes_that_know_no_leader_are_listed_by_number():
    player = Player("peterson-ring").wait(25).do("crash:4").way_out().wait(40)
    player.do("recover:4", "crash:1").do("recover:1")
    assert player.situation["text"].startswith("Nodes 1 and 4 do not know")
