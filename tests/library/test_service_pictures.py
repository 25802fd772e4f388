"""The services' marks, cells and situation show the deciding fact, and agree with each other."""

import pytest

import protocols
from tests.support.library.player import Player
from tests.support.library.reading import state

ROUTES = (
    "server~worker.WorkflowTask.2", "worker~server.TaskCompleted.2", "server~payment.ActivityTask",
    "payment~server.ActivityCompleted", "inventory~server.ActivityCompleted",
    "barista~server.Heartbeat", "barista~server.ActivityCompleted",
    "notifier~server.ActivityCompleted", "customer~server.Signal",
)  # fmt: skip


def preset(slug, name):
    return protocols.Run(protocols.preset(slug, name)).finish()


def marks(run, node):
    found = (run.beside(n) for n, event in enumerate(run.events) if event.node == node)
    return [mark["label"] for one in found for mark in one.get("marks", ())]


def timer_labels(run, node):
    return [run.beside(n).get("note") for n, event in enumerate(run.events) if event.node == node]


def view_at(run, tick):
    number = max(n for n, event in enumerate(run.events) if event.at <= tick)
    return next(iter(run.views_at(number).values())).content


@pytest.mark.parametrize("slug", ["coffee-shop", "durable-execution"])
def test_a_repeated_payment_is_said_to_be_charged_once_when_its_result_arrives(slug):
    player = Player(slug).add("drop:payment~server.ActivityCompleted").wait(20)
    said = next(text for at, _, text in player.situations() if at == 12)
    assert said.endswith("is completed: the Server retried it, but the card was charged only once.")
    assert state(player.run, "payment")["charged"] == 1


def test_a_payment_that_is_charged_twice_is_not_said_to_be_charged_once():
    player = Player("coffee-shop/?keys=0&live=1&until=20&do=drop:payment~server.ActivityCompleted")
    assert not [text for *_, text in player.situations() if "only once" in text]


@pytest.mark.parametrize("route", ROUTES)
def test_after_a_drop_the_situation_calls_an_activity_what_the_table_calls_it(route):
    player = Player("coffee-shop").add(f"drop:{route}").wait(90)
    assert any(event.by == "you" for event in player.run.events)
    situations, compared = player.situations(), 0
    for tick in range(1, 45):
        said = [text for at, _, text in situations if at <= tick][-1]
        for name, cell in view_at(player.run, tick).rows.values():
            if f"“{name.removesuffix(' (call customer)')}”" in said and "took" not in said:
                assert ("completed" in said) == (cell.text == "completed"), (tick, said)
                compared += 1
    assert compared > 10


def test_the_situation_does_not_call_a_refused_activity_completed():
    player = Player("coffee-shop/?live=1&until=12&do=request:inventory:refuse@0")
    assert player.situation["text"] == "“Reserve ingredients” of order 1 was refused."


def test_the_pickup_timer_fires_at_the_tick_in_its_line():
    run = preset("coffee-shop", "nobody-comes")
    fired = next(one.at for one in run.events if one.kind == "timer-fired" and one.at > 31)
    assert view_at(run, 31).rows[29][1].note == f"due at tick {fired}"


def test_a_timer_that_a_restart_may_have_set_again_shows_only_its_length():
    run = Player("coffee-shop/?comes=0&do=crash:server@35&do=recover:server@40").run
    assert view_at(run, 45).rows[29][1].note == "for 40 ticks"


@pytest.mark.parametrize(
    ("name", "tick", "event", "note"),
    [
        ("long-outage", 84, "User created: ann", "0 of 10 failures"),
        ("down-queue", 12, "User created: ann", "attempt 2 of 10"),
        ("poison", 17, "User created: ann", "not yet sent"),
    ],
)
def test_the_brokers_cell_names_the_queue_and_what_counts_towards_the_limit(
    name, tick, event, note
):
    cell = view_at(preset("event-driven", name), tick).rows["broker"][event]
    assert (cell.text, cell.note) == ("queued: Notes", note)


def test_the_brokers_cell_counts_the_failures_that_a_subscriber_reports():
    run = Player("event-driven/?story=null&attempts=3&wait_for_absent=1").run
    assert view_at(run, 13).rows["broker"]["User created: null"].note == "2 of 3 failures"


def test_an_invented_event_is_not_called_applied_once():
    run = Player("event-driven/?story=user&do=traitor:broker:extra_user@0").run
    cells = view_at(run, 5).rows["notes"]
    assert [cell.text for cell in cells.values()] == ["applied once", "wrongly applied"]


@pytest.mark.parametrize(
    ("slug", "name", "node", "mark"),
    [
        ("coffee-shop", "machine-broken", "server", "waits 2 ticks to retry"),
        ("coffee-shop", "machine-broken", "server", "gives up after 3 attempts"),
        ("event-driven", "one-event", "broker", "dequeues the event"),
        ("event-driven", "partitioned", "broker", "holds it back for Notes"),
        ("event-driven", "tombstone", "notifier", "removes ann, keeps a tombstone"),
        ("payments", "late-request", "gateway", "fails over to Provider P2"),
        ("payments", "no-keys", "gateway", "starts a new payment"),
        ("orders", "four-gone", "product", "takes 2 of item A"),
        ("orders", "four-gone", "order", "counts it as a new order"),
        ("orders", "paid-order", "product", "makes the sale final"),
        ("orders", "paid-order", "notification", "sends an email"),
        ("orders", "expired", "product", "has nothing to release"),
        ("orders", "breaker", "order", "rejects it: breaker open"),
        ("orders", "breaker", "order", "closes the breaker"),
    ],
)
def test_an_effect_that_a_caption_names_has_a_mark(slug, name, node, mark):
    run = preset(slug, name)
    assert mark in marks(run, node) + timer_labels(run, node)
