"""One order after another in the coffee shop, in durable execution and in the choreography."""

import pytest

import protocols
from protocols import Run
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, state, status
from tests.support.library.shown import cells_at
from tests.support.random_scenarios import Occurring, edited, makers
from tests.support.seeds import seeded

WORKFLOWS = ["coffee-shop", "durable-execution"]
SHOPS = [*WORKFLOWS, "choreography"]
ORDER_TICKS = 45


def after_orders(link, count):
    player = Player(link).wait(ORDER_TICKS)
    for _ in range(count - 1):
        assert player.request(), player
        player.wait(ORDER_TICKS)
    return player


@pytest.mark.slow
@pytest.mark.parametrize("slug", SHOPS)
def test_the_stock_is_shared_and_refilled(slug):
    run = after_orders(slug, 7).run
    full = 5 if slug == "coffee-shop" else 3
    changes = (dict(e.state) for e in run.events if e.node == "inventory" and e.at)
    assert [one["stock"] for one in changes if "stock" in one] == [
        full - 1 - order % full for order in range(7)
    ]
    assert "violated" not in status(run).values()
    assert any("refills its empty stock" in text for text in run.texts)


@pytest.mark.parametrize("slug", SHOPS)
def test_no_order_is_placed_before_the_previous_one_has_ended(slug):
    player = Player(slug).wait(5)
    assert player.latest("button")["why_not"] == "Order 1 has not ended yet."
    run = player.do("request:customer:next_order").wait(ORDER_TICKS).run
    assert {e.body.instance for e in run.events if e.kind == "message-sent"} == {1}


@pytest.mark.parametrize("slug", WORKFLOWS)
def test_each_order_has_its_own_keys_and_history(slug):
    first, third = after_orders(slug, 1).run, after_orders(slug, 3).run
    orders = [key.partition("/")[0] for key in state(third, "payment")["known"]]
    assert orders == ["order-1", "order-2", "order-3"]
    assert state(third, "server")["history"] == state(first, "server")["history"]


@pytest.mark.slow
@pytest.mark.parametrize("slug", SHOPS)
def test_the_state_view_shows_only_the_current_order(slug):
    player = after_orders(slug, 2)
    player.request()
    placed_at, run = player.now, player.wait(10).run
    for ticks in (0, 1, 3, 7):
        assert cells_at(run, placed_at + ticks) == cells_at(run, ticks)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("link", "message", "precaution"),
    [
        ("coffee-shop/?keys=0", "server~payment.ActivityTask", "keys=1"),
        ("durable-execution/?keys=0", "server~payment.ActivityTask", "keys=1"),
        ("choreography/?redelivery=1", "broker~payment.OrderCreated", "dedup=1"),
    ],
)
def test_a_late_message_charges_its_own_order_twice(link, message, precaution):
    player = after_orders(f"{link}&live=1&until=15&do=delay:{message}:100", 3)
    assert player.situation["text"] == "Order 1: One order has led to 2 charges."
    assert state(player.run, "payment")["charged"] == 1
    assert player.situation["way_out"]["parameters"] == precaution
    assert player.way_out().word == ""


@pytest.mark.slow
@pytest.mark.parametrize("slug", SHOPS)
def test_a_service_refuses_orders_until_it_accepts_them_again(slug):
    player = after_orders(slug, 1).do("request:inventory:refuse")
    for _ in range(2):
        assert player.request()
        assert "refund" in player.wait(ORDER_TICKS).situation["text"]
    player.do("request:inventory:accept_orders").request()
    assert "paid once" in player.wait(ORDER_TICKS).situation["text"]
    assert "violated" not in status(player.run).values()


def test_a_customer_who_misses_the_result_must_ask_for_it():
    player = Player("coffee-shop/?live=1&until=60&do=drop:server~customer.WorkflowClosed")
    assert (player.word, player.request()) == ("Stuck", False)
    assert len(sends(player.way_out().wait(30).run, "GetResult")) == 1
    assert (player.word, player.request()) == ("", True)


def test_changed_code_waits_for_the_original_code():
    player = Player(protocols.preset("durable-execution", "changed-code").as_live().text).wait(20)
    assert player.word == "Waiting"
    assert state(player.way_out().wait(ORDER_TICKS).run, "server")["result"] == "shipped"


@pytest.mark.parametrize(
    ("preset", "cause"),
    [
        ("lost-event", "“Payment processed” is lost and never repeated"),
        ("dies-silent", "No node will send the next message"),
        ("out-of-stock", "no service has subscribed"),
    ],
)
def test_a_choreography_without_precautions_names_the_missing_one(preset, cause):
    player = Player(protocols.preset("choreography", preset).as_live()._replace(until=60).text)
    assert player.word == "Stuck" and cause in player.situation["text"]
    assert player.way_out().word == "" and not player.pending()


@pytest.mark.slow
@pytest.mark.parametrize("slug", SHOPS)
def test_tolerated_faults_violate_no_safety_property_in_any_order(slug):
    base = after_orders(slug, 1).scenario._replace(until=200)
    for tick in range(20, 200, 20):
        base = base.add(f"request:customer:next_order@{tick}")
    undisturbed = Run(base).finish()
    for seed in range(8):
        here = Occurring(base, undisturbed, seeded(seed))
        run = Run(edited(base, here, makers(type(base.protocol), gentle=True), 6)).finish()
        rows = run.report()["properties"]
        violated = [one for one in rows if (one["type"], one["status"]) == ("safety", "violated")]
        assert not (violated and inside(run)), run.scenario.text
