"""The coffee shop: 35 events for a coffee, and how every order ends when a part fails."""

from itertools import pairwise

import pytest

import protocols
from protocols.library._shared.workflow import workflow_history
from tests.support.library.player import Player
from tests.support.library.reading import handed_out, histories, sends, state, status
from tests.support.library.shown import cells_at, headline, status_names
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

SLUG = "coffee-shop"
STEPS = ("TakePayment", "ReserveIngredients", "Brew", "Serve")


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def with_do(query, do):
    return run(f"{query}&do={do}" if query else f"do={do}")


def preset(name, more="", **parameters):
    text = protocols.preset(SLUG, name).text
    for key, value in parameters.items():
        text = text.replace(f"{key}={1 - value}", f"{key}={value}")
    return protocols.Run(protocols.parse(text + more)).finish()


def history(one):
    return state(one, "server")["history"]


def books(one):
    """Charges, refunds, drinks, drinks poured away, what is on the shelf, and the outcome."""
    payment, barista = state(one, "payment"), state(one, "barista")
    kept = (payment["charged"], payment["refunded"], barista["brewed"], barista["discarded"])
    return (*kept, state(one, "inventory")["stock"], state(one, "server")["result"])


SERVED = (1, 0, 1, 0, 4, "served")
EXPIRED = (1, 0, 1, 0, 4, "expired")
UNDONE = (1, 1, 0, 0, 5)


def names(one):
    return [name for name, _, _ in handed_out(one)]


def grows(one):
    """Until the workflow ends; the next order has a new history."""
    pairs = pairwise(lines for _, lines in histories(one))
    return all(b[: len(a)] == a or workflow_history.result(a) for a, b in pairs)


# --- Counts and presets --------------------------------------------------------------------


def test_happy_is_35_events_and_four_effects():
    one = preset("happy")
    assert books(one) == SERVED
    assert names(one) == list(STEPS)
    assert state(one, "notifier")["calls"] == 1
    lines = history(one)
    assert len(lines) == 35
    assert lines[28:] == [
        "TimerStarted pickup (40 ticks)",
        "WorkflowExecutionSignaled picked_up",
        "WorkflowTaskScheduled",
        "WorkflowTaskStarted",
        "WorkflowTaskCompleted",
        "TimerCanceled pickup",
        "WorkflowExecutionCompleted (served)",
    ]
    assert state(one, "customer")["news"] == "served"


def test_nobody_comes():
    one = preset("nobody-comes")
    assert books(one) == EXPIRED
    assert len(history(one)) == 34
    assert history(one)[29] == "TimerFired pickup"
    lost = preset("happy", "&do=drop:customer~server.Signal")
    assert (books(lost), len(history(lost))) == (EXPIRED, 34)


def test_who_comes_too_late_finds_nothing():
    one = run("comes=60")
    assert books(one) == EXPIRED
    assert len(history(one)) == 34
    assert any("no workflow is running" in text for text in one.texts)


def test_broken_twice():
    """Each failure takes two ticks on the way and one at the barista, then the waits of 1 and 2."""
    one = preset("broken-twice")
    assert books(one) == SERVED
    assert len(history(one)) == 35
    assert [(k, at) for name, k, at in handed_out(one) if name == "Brew"] == [
        (1, 13), (2, 13 + 3 + 1), (3, 13 + 3 + 1 + 3 + 2),
    ]  # fmt: skip
    assert "ActivityTaskStarted Brew (attempt 3, broken)" in history(one)
    refused = run("attempts=2&do=request:barista:break_down:times=2@0")
    assert books(refused) == (*UNDONE, "refused")


def test_machine_broken():
    """The card reserves before it brews, so the ingredients go back as well as the money.

    “Broken” is no clear no: a copy of the task may have been done. So somebody looks for a drink.
    """
    one = preset("machine-broken")
    assert books(one) == (*UNDONE, "refused")
    assert [k for name, k, _ in handed_out(one) if name == "Brew"] == [1, 2, 3]
    assert names(one)[5:] == ["DiscardDrink", "ReturnIngredients", "Refund"]
    assert "ActivityTaskCompleted DiscardDrink (never done)" in history(one)
    assert len(history(one)) == 1 + 3 + 6 * 6 + 1
    assert status(one)["made_good"] == "witnessed"
    assert one.report()["budget"]["inside"]
    twice = run("attempts=3&do=request:barista:break_down:times=2@0")
    assert books(twice) == SERVED


def test_out_of_milk():
    one = preset("out-of-milk")
    assert books(one) == (*UNDONE, "refused")
    assert names(one) == ["TakePayment", "ReserveIngredients", "Refund"]
    assert len(history(one)) == 1 + 3 + 6 + 6 + 6 + 1 == 23


def test_a_declined_payment_needs_nothing_made_good():
    one = preset("out-of-milk", "&do=request:payment:refuse@0")
    assert books(one) == (0, 0, 0, 0, 5, "refused")
    assert len(history(one)) == 11
    assert names(one) == ["TakePayment"]


def test_lost_payment_result():
    one = preset("lost-payment-result")
    assert books(one)[0] == 2
    assert history(one).count("ActivityTaskCompleted TakePayment") == 1
    assert status(one)["at_most_once"] == "violated"
    assert not one.report()["budget"]["inside"]
    kept = preset("lost-payment-result", keys=1)
    assert books(kept) == SERVED
    assert len(history(kept)) == 35
    assert kept.report()["budget"]["inside"]


def test_worker_dies():
    one = preset("worker-dies")
    assert books(one) == SERVED
    assert names(one) == list(STEPS)
    assert len(history(one)) == 38


def test_barista_faints():
    """Three pieces were heard of; silence is noticed 7 ticks later, not after all 23."""
    one = preset("barista-faints")
    assert books(one) == SERVED
    tasks = [e for e in sends(one, "ActivityTask") if e.body.activity == "Brew"]
    assert [(e.at, e.body.attempt, e.body.progress) for e in tasks] == [(13, 1, 0), (29, 2, 3)]


def test_clicked_twice():
    one = preset("impatient")
    assert books(one) == SERVED
    assert len(history(one)) == 35
    assert len(sends(one, "StartWorkflow")) == 2
    for tick in range(40):
        again = run(f"do=request:customer:order_again@{tick}")
        assert (books(again), len(history(again))) == (SERVED, 35)


@pytest.mark.parametrize("name", [one.name for one in protocols.get(SLUG).presets])
def test_presets_do_what_they_script(name):
    report = preset(name).report()
    assert report["ineffective"] == []
    assert report["end"]["reason"] == "quiescence"


# --- Signals -------------------------------------------------------------------------------


def test_cancelled_early():
    one = preset("cancel-early")
    assert books(one) == (*UNDONE, "cancelled")
    assert names(one) == ["TakePayment", "Refund"]
    assert len(history(one)) == 5 + 6 * 2 + 4


@pytest.mark.parametrize(("refund_late", "refunded"), [(0, 0), (1, 1)])
def test_cancelled_late(refund_late, refunded):
    one = preset("cancel-late", refund_late=refund_late)
    assert books(one) == (1, refunded, 1, 1, 4, "cancelled")
    assert names(one)[3:] == ["DiscardDrink", "Refund"][: 1 + refunded]
    assert status(one)["settled"] == "holds"


def test_cancelled_while_it_waits_on_the_counter():
    one = run("do=request:customer:cancel@32")
    assert books(one) == (1, 1, 1, 1, 4, "cancelled")
    assert history(one)[29] == "WorkflowExecutionSignaled cancel"
    assert "TimerCanceled pickup" in history(one)


@pytest.mark.soak
@pytest.mark.parametrize("net", ["1", "1-4"])
@pytest.mark.parametrize("tick", range(42))
def test_cancelled_at_any_tick_the_history_decides(tick, net):
    """What was begun is made good; nothing is begun that the history shows after the signal."""
    one = run(f"net={net}&timeout=9&do=request:customer:cancel@{tick}")
    assert status(one)["settled"] == status(one)["ends_well"] == "holds"
    assert grows(one)
    lines = history(one)
    signal = "WorkflowExecutionSignaled cancel"
    if books(one)[5] == "cancelled" and signal in lines:
        seen = next(
            place for place in range(lines.index(signal), len(lines))
            if lines[place] == "WorkflowTaskStarted"
        )  # fmt: skip
        begun = [line.split()[1] for line in lines[seen:] if "ActivityTaskScheduled" in line]
        assert set(begun) <= {"Refund", "ReturnIngredients", "DiscardDrink"}
    else:
        assert books(one) == SERVED  # it came too early to be heard, or too late


def test_a_signal_that_comes_twice_counts_once():
    one = run("do=copy:customer~server.Signal:2")
    assert books(one) == SERVED


# --- Queries -------------------------------------------------------------------------------


def test_a_query_leaves_no_trace():
    one = preset("how-is-it")
    assert [e.body.status for e in sends(one, "Status")] == ["waits for Brew"] * 2
    assert history(one) == history(preset("happy"))
    for tick in range(40):
        asked = run(f"do=request:customer:ask@{tick}")
        assert history(asked) == history(preset("happy"))


@pytest.mark.parametrize(
    ("tick", "says"), [(0, "no order"), (2, "waits for TakePayment"), (30, "waits for pickup"),
                       (40, "served")],
)  # fmt: skip
def test_what_a_query_says(tick, says):
    """Delivered in the tick of the order itself, the query may be first: then there is none."""
    one = run(f"do=request:customer:ask@{tick}")
    said = {e.body.status for e in sends(one, "Status")}
    assert said <= ({says, "waits for TakePayment"} if tick == 0 else {says})


def test_nobody_answers_where_no_worker_is():
    one = run("comes=0&do=crash:worker@30&do=request:customer:ask@31")
    assert sends(one, "Status") == []
    assert sends(preset("how-is-it", "&do=crash:worker@15"), "Status") == []


# --- Crashes everywhere --------------------------------------------------------------------

STORIES = ("", "comes=0", "do=request:inventory:refuse@0", "do=request:customer:cancel@20")


@pytest.mark.soak
@pytest.mark.parametrize("story", STORIES)
@pytest.mark.parametrize("away", [1, 4, 33])
def test_the_worker_may_be_killed_at_any_tick(story, away):
    """Where the customer came before the worker did, five are spared: a timer and a task."""
    plain = run(story)
    for tick in range(plain.report()["end"]["at"] + 2):
        one = with_do(story, f"crash:worker@{tick}&do=recover:worker@{tick + away}")
        assert len(names(one)) == len(set(names(one))), tick  # nothing is done again
        assert grows(one) and status(one)["ends_well"] == "holds", tick
        found = [lines for at, lines in histories(plain) if at < tick]
        if found:
            assert tuple(history(one)[: len(found[-1])]) == tuple(map(str, found[-1])), tick
        if "cancel" not in story and away < 33:
            assert books(one) == books(plain), tick
            timers = ["TimerStarted" in str(history(each)) for each in (one, plain)]
            early = 5 * (timers == [False, True])
            assert len(history(one)) - len(history(plain)) + early in (0, 3), tick


@pytest.mark.soak
@pytest.mark.parametrize("node", ["server", "payment", "barista", "inventory", "notifier"])
@pytest.mark.parametrize("story", STORIES[:3])
def test_anybody_else_may_be_killed_at_any_tick(story, node):
    plain = run(story)
    for tick in range(1, plain.report()["end"]["at"] + 2):
        one = with_do(story, f"crash:{node}@{tick}&do=recover:{node}@{tick + 9}")
        assert books(one)[:5] == books(plain)[:5], tick
        assert status(one)["ends_well"] == "holds", tick
        assert one.report()["budget"]["inside"]


@pytest.mark.soak
def test_random_mishaps_end_well(scale):
    """Once everybody is back and the network whole, the order is settled."""
    for number in range(60 * scale):
        scenario = random_scenario(SLUG, seeded(f"{SLUG} {number}"), most=9)
        nodes = scenario.protocol.places
        do = [f"do={one}" for one in scenario.do]
        do += [f"do=recover:{node}@{at}" for node in nodes for at in (600, 1200, 1800)]
        base = f"attempts={number % 4}&timeout=9&net=1-4&seed={number}&until=3000&do=heal@600"
        one = run("&".join([base, f"refund_late={number % 2}", *do]))
        assert {status(one)[name] for name in ("at_most_once", "settled")} == {"holds"}, (
            one.scenario.text
        )
        assert state(one, "server")["result"], one.scenario.text
        assert grows(one)


def test_every_send_says_why_and_by_which_rule():
    for one in protocols.get(SLUG).presets:
        for event in preset(one.name).events:
            if event.kind == "message-sent":
                assert event.why and event.rule, event


def test_status_and_result_show_the_discarded_coffee():
    one = preset("cancel-late")
    assert status_names(one, "barista") == ["not brewed", "working", "brewed", "discarded"]
    assert headline(one) == (
        "The order is cancelled; the coffee is discarded. "
        "The customer has paid once for this order."
    )


def test_the_crash_scenario_opens_at_the_replay_that_finds_the_payment():
    at = next(one.at for one in protocols.get(SLUG).presets if one.name == "worker-dies")
    one = preset("worker-dies")
    number = max(n for n, event in enumerate(one.events) if event.at <= at)
    ledger = one.views_at(number)["history"].content
    assert ledger.cursor == (10, "Worker replayed events 1 to 11")
    assert ledger.caption == "“Take payment”: taken from the history, not run again by the replay."
    assert cells_at(one, at)["Payment"] == ["charged final"]


@pytest.mark.parametrize("name", ["happy", "lost-payment-result", "machine-broken"])
def test_the_history_mentions_no_replay_unless_the_worker_was_interrupted(name):
    one = preset(name)
    ledgers = [one.views_at(number)["history"].content for number in range(len(one.events))]
    assert not any(ledger.cursor or "replay" in ledger.caption for ledger in ledgers[10:])


def test_the_button_names_the_server_with_its_article():
    player = Player("coffee-shop/?live=1&until=20&do=crash:server@15")
    assert player.situation["way_out"]["label"] == "Restart the Server"


# --- What the customer is told, and gets ---------------------------------------------------


def test_a_late_call_does_not_replace_the_result():
    player = Player("coffee-shop/?live=1&until=150&do=delay:notifier~customer.Ready:50")
    assert state(player.run, "customer")["news"] == "expired"
    assert player.word == "Lost" and player.request()


@pytest.mark.parametrize("comes", [4, 6, 30])
def test_a_collected_coffee_is_served_although_the_report_of_the_call_is_lost(comes):
    lost = "do=drop:notifier~server.ActivityCompleted"
    assert books(run(f"attempts=1&comes={comes}&live=1&until=100&{lost}")) == SERVED


def test_a_customer_who_may_not_have_been_called_gets_a_refund():
    one = run("attempts=1&do=drop:server~notifier.ActivityTask")
    assert books(one) == (1, 1, 1, 1, 4, "refused")


def test_a_refund_for_a_collected_coffee_violates_atomicity():
    """Without keys, the notifier refuses the retry of a call that it has made."""
    one = run("keys=0&do=drop:notifier~server.ActivityCompleted&do=request:notifier:refuse@29")
    assert status(one)["settled"] == "violated"


def test_a_restarted_customer_still_comes_for_the_coffee():
    assert books(run("do=crash:customer@30&do=recover:customer@31")) == SERVED


@pytest.mark.parametrize(
    "query",
    [
        "do=drop:notifier~customer.Ready",
        "do=drop:customer~server.Signal",
        "comes=0",
        "comes=60",
        "refund_late=0&do=request:customer:cancel@20",
    ],
)
def test_a_payment_without_a_coffee_is_a_loss(query):
    player = Player(f"coffee-shop/?live=1&until=100&{query}")
    assert player.word == "Lost" and "Customer has paid, but" in player.situation["text"]
    assert player.way_out().word == ""


def test_a_query_during_the_last_workflow_task_gets_the_result():
    assert {e.body.status for e in sends(run("do=request:customer:ask@33"), "Status")} == {"served"}


@pytest.mark.parametrize(
    ("query", "events"), [("comes=0&do=request:customer:cancel@69", 47), ("comes=41", 35)]
)
def test_a_cancelled_timer_does_not_fire(query, events):
    """The timer expires while the worker handles the signal. The counts are Temporal's."""
    lines = history(run(query))
    assert "TimerFired pickup" not in lines and len(lines) == events


def test_the_server_says_that_it_rejects_the_end_of_the_workflow():
    one = run("do=request:customer:cancel@33")
    assert "WorkflowTaskFailed (UnhandledCommand)" in history(one)
    assert any("rejects the end of the workflow" in text for text in one.texts)


def test_a_duplicate_after_the_end_names_the_policy_that_rejects_it():
    one = run("do=request:customer:order_again@60")
    assert books(one) == SERVED
    assert "REJECT_DUPLICATE" in sends(one, "WorkflowStarted")[-1].rule


def test_only_a_repeated_workflow_task_is_called_a_replay():
    finished = preset("worker-dies")
    labels = [
        finished.beside(number)["arrow"]["label"]
        for number, event in enumerate(finished.events)
        if event.kind == "message-sent" and ".WorkflowTask" in event.message
    ]
    assert labels == ["Task", "Task", "Replay", "Replay", *["Task"] * 4]
