"""Choreography: what one lost event does, what each precaution prevents, and what it costs."""

import pytest

import protocols
from tests.support.library.player import Player
from tests.support.library.reading import sends, status
from tests.support.library.shown import cells_at, headline, status_names
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

SLUG = "choreography"
EVENTS = (
    "OrderCreated PaymentProcessed InventoryReserved OrderShipped InventoryReleased PaymentRefunded"
).split()
MENDED = "redelivery=1&dedup=1&compensation=1"


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name, more="", **parameters):
    text = protocols.preset(SLUG, name).text
    for key, value in parameters.items():
        text = text.replace(f"{key}={1 - value}", f"{key}={value}")
    return protocols.Run(protocols.parse(text + more)).finish()


def books(one):
    """Charges, refunds, goods set aside, parcels, and what the customer was told."""
    state = {node: shown["state"] for node, shown in one.report()["nodes"].items()}
    payment, customer = state["payment"], state["customer"]
    reserved, shipped = state["inventory"]["reserved"], state["shipping"]["shipped"]
    return payment["charged"], payment["refunded"], reserved, shipped, customer["news"]


DONE = (1, 0, 1, 1, "shipped")
UNDONE = (1, 1, 0, 0, "cancelled")
STUCK = (1, 0, 0, 0, None)


def published(one):
    """The events that services published, each at its first send to the broker."""
    names = [e.message for e in one.events if e.kind == "message-sent" and e.receiver == "broker"]
    kinds = [name.split(".")[1] for name in names]
    return [kind for kind in kinds if kind in EVENTS]


def effects(one):
    """The fields of the books as they change, in order."""
    names = ("charged", "refunded", "reserved", "shipped")
    return [(name, value) for e in one.events for name, value in e.state if name in names and e.at]


def sent(one, kind=None):
    counts = one.report()["counts"]
    return counts["by_kind"].get(kind, 0) if kind else counts["sent"]


# --- Counts --------------------------------------------------------------------------------


def test_happy_is_four_events_and_eight_arrows():
    one = preset("happy")
    assert published(one) == EVENTS[:4]
    assert sum(sent(one, kind) for kind in EVENTS) == 8
    assert sent(one) == 8 + 2  # and the customer's order and mail
    assert books(one) == DONE
    assert one.report()["end"] == {"at": 15, "reason": "quiescence"}
    assert status(one) == {
        "at_most_once": "holds",
        "ends_well": "holds",
        "stuck_unseen": "pending",
    }


@pytest.mark.parametrize(
    ("step", "node"), [(1, "payment"), (2, "inventory"), (3, "shipping")], ids=str
)
def test_a_failure_at_step_j_costs_2j_minus_1_events(step, node):
    """OrderCreated, which sets it all off, apart: of n = 3 steps a success is n events."""
    one = run(f"compensation=1&do=request:{node}:refuse@0")
    assert len(published(one)) - 1 == 2 * step - 1
    assert books(one)[2:] == (0, 0, "cancelled")
    assert books(one)[0] == books(one)[1] == (step > 1)
    assert status(one)["ends_well"] == "holds"


def test_compensations_come_in_reverse_order():
    """C of the card: T1, T2, C2, C1."""
    one = preset("last-step-fails")
    assert effects(one) == [("charged", 1), ("reserved", 1), ("reserved", 0), ("refunded", 1)]
    assert published(one)[1:] == [
        "PaymentProcessed", "InventoryReserved", "OrderShipped", "InventoryReleased",
        "PaymentRefunded",
    ]  # fmt: skip
    assert books(one) == UNDONE


def test_redelivery_costs_an_ack_for_every_message():
    one = run("redelivery=1")
    assert sent(one) == 20
    assert sent(one, "Ack") == 10
    assert books(one) == DONE


# --- The presets, and their hints ----------------------------------------------------------


def test_one_lost_event():
    """Charged, nothing shipped, and no error, no timer, no message anywhere."""
    one = preset("lost-event")
    assert books(one) == STUCK
    assert one.report()["nodes"]["inventory"]["state"]["stock"] == 3
    assert one.report()["end"] == {"at": 6, "reason": "quiescence"}
    assert status(one) == {
        "at_most_once": "holds",
        "ends_well": "violated",
        "stuck_unseen": "witnessed",
    }
    assert not [e for e in one.events if "failed" in str(e.body or "")]
    assert one.report()["counts"]["in_flight"] == 0


@pytest.mark.parametrize("number", range(4))
@pytest.mark.parametrize("hop", ["publish", "deliver"])
def test_any_lost_event_stops_the_order_and_nobody_knows(number, hop):
    one = run("")
    arrows = [e.message for e in one.events if e.kind == "message-sent" and e.body.kind in EVENTS]
    name = arrows[2 * number + (hop == "deliver")]
    stopped = run(f"do=drop:{name}")
    assert stopped.report()["end"]["reason"] == "quiescence"
    assert status(stopped)["ends_well"] == "violated"
    assert books(stopped)[4] is None
    mended = run(f"{MENDED}&do=drop:{name}")
    assert books(mended) == DONE
    assert mended.report()["budget"]["inside"]


def test_lost_event_redelivered():
    one = preset("lost-event-redelivered")
    assert books(one) == DONE
    again = [e for e in one.events if e.message == "payment~broker.PaymentProcessed.2"]
    assert [e.at for e in again if e.kind == "message-sent"] == [5 + 6]  # retry
    assert one.report()["end"]["at"] == 15 + 6 + 1  # the last Ack


def test_a_repeated_event_is_ignored():
    one = preset("lost-event-redelivered", "&do=drop:inventory~broker.Ack")
    assert books(one) == DONE
    ignored = "Inventory Service receives “PaymentProcessed ok” again and ignores the copy."
    assert list(one.texts).count(ignored) == 1


def test_a_lost_ack_without_dedup_charges_twice():
    one = preset("ack-lost")
    assert books(one)[:4] == (2, 0, 2, 2)
    assert status(one)["at_most_once"] == "violated"
    assert not one.report()["budget"]["inside"]
    mended = preset("ack-lost", dedup=1)
    assert books(mended) == DONE
    assert mended.report()["budget"]["inside"]


def test_out_of_stock():
    one = preset("out-of-stock")
    assert books(one) == STUCK
    assert status(one)["stuck_unseen"] == "witnessed"
    assert books(preset("out-of-stock", compensation=1)) == UNDONE
    assert books(preset("out-of-stock-refunded")) == UNDONE
    lost = preset("out-of-stock-refunded", "&do=drop:inventory~broker.InventoryReserved")
    assert books(lost) == STUCK


def test_nobody_tells_the_customer_when_the_refund_gets_lost():
    lost = preset("last-step-fails", "&do=drop:payment~broker.PaymentRefunded")
    assert books(lost) == (1, 1, 0, 0, None)
    assert lost.report()["nodes"]["order"]["state"]["status"] == "placed"


def test_duplicate():
    one = preset("duplicate")
    assert books(one) == (2, 0, 2, 2, "shipped")
    assert status(one)["at_most_once"] == "violated"
    assert books(preset("duplicate", dedup=1)) == DONE


def test_a_crash_between_the_deed_and_the_word():
    assert books(preset("dies-silent")) == STUCK
    one = preset("dies-silent", redelivery=1, dedup=1)
    assert books(one) == DONE
    told = [e.at for e in one.events if e.message == "payment~broker.PaymentProcessed"]
    assert told[0] == 25  # it comes back and finds the event in its outbox


@pytest.mark.parametrize("name", [one.name for one in protocols.get(SLUG).presets])
def test_presets_do_what_they_script(name):
    report = preset(name).report()
    assert report["ineffective"] == []
    assert report["end"]["reason"] == "quiescence"


# --- Accidents -----------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "plain"),
    [
        ("payment-result-lost", STUCK),
        ("payment-dies", STUCK),
        ("payment-asked-twice", (2, 0, 2, 2, "shipped")),
        ("inventory-crashes", STUCK),
        ("out-of-stock", STUCK),
        ("cannot-ship", (1, 0, 1, 0, None)),
        ("duplicate-order", (2, 0, 2, 2, "shipped")),
        ("notification-down", (1, 0, 1, 1, None)),
    ],
)
def test_accidents(name, plain):
    """Each ends badly in the plain choreography and well in the mended one."""
    accident = next(one for one in protocols.get(SLUG).accidents if one.name == name)
    do = "&".join(f"do={one}" for one in accident.do)
    one, mended = run(do), run(f"{MENDED}&{do}")
    assert one.report()["ineffective"] == mended.report()["ineffective"] == []
    assert books(one) == plain
    violated = {name for name, verdict in status(one).items() if verdict == "violated"}
    assert violated == {"at_most_once" if plain[0] > 1 else "ends_well"}
    assert books(mended) == (UNDONE if name in ("out-of-stock", "cannot-ship") else DONE)
    assert status(mended)["ends_well"] == "holds"
    assert mended.report()["budget"]["inside"]


def test_accidents_are_described():
    told = protocols.describe(SLUG)["accidents"]
    assert [set(one) for one in told] == [{"name", "title", "do", "look", "given", "at"}] * 8
    assert told[0]["do"] == ["drop:payment~broker.PaymentProcessed"]


# --- Steps, one by one ---------------------------------------------------------------------


def test_the_queue_of_the_broker_survives_a_crash_of_the_broker():
    one = run(f"{MENDED}&do=crash:broker@6&do=recover:broker@20")
    assert books(one) == DONE


def test_a_service_that_does_not_come_back_is_asked_for_ever():
    one = run(f"{MENDED}&do=crash:shipping@0")
    assert one.report()["end"]["reason"] == "horizon"
    assert status(one)["ends_well"] == "pending"


def test_slowness_is_harmless_until_something_is_sent_again():
    assert books(run("net=1-9")) == DONE
    assert run("net=1-9").report()["budget"]["inside"]
    impatient = run("redelivery=1&retry=3&net=9")
    assert not impatient.report()["budget"]["inside"]
    assert books(impatient)[0] > 1


# --- Random mishaps ------------------------------------------------------------------------


def random_runs(count):
    """With redelivery, dedup and compensation; whoever crashed comes back and the net is whole."""
    for number in range(count):
        scenario = random_scenario(SLUG, seeded(f"{SLUG} mended {number}"), most=9)
        never = "crash:customer@0"  # nothing was ordered
        do = [f"do={one}" for one in scenario.do if str(one) != never]
        at = (600, 1200, 1800)  # a crash after a word may come late
        back = [f"do=recover:{node}@{tick}" for node in scenario.protocol.places for tick in at]
        pairs = [MENDED, f"seed={number}&net=1-4", *do, *back, "do=heal@600&until=3000"]
        yield run("&".join(pairs))


@pytest.mark.soak
def test_mended_every_order_ends_well(scale):
    for one in random_runs(60 * scale):
        assert status(one)["at_most_once"] == "holds", one.scenario.text
        assert status(one)["ends_well"] == "holds", one.scenario.text
        assert one.report()["budget"]["inside"], one.scenario.text


def test_every_send_says_why_and_by_which_rule():
    for one in protocols.get(SLUG).presets:
        for event in preset(one.name).events:
            if event.kind == "message-sent":
                assert event.why and event.rule, event


def test_status_and_result_show_the_refund():
    one = preset("last-step-fails")
    assert status_names(one, "payment") == ["not charged", "charged", "refunded"]
    assert headline(one) == ("The order is cancelled. The customer has received a refund.")


@pytest.mark.parametrize(
    ("name", "node", "note"),
    [
        ("lost-event", "payment", "“Payment processed” has not reached Broker"),
        ("dies-silent", "payment", "has not sent its result"),
        ("out-of-stock", "inventory", "“Reservation failed” has no subscriber"),
    ],
)
def test_the_view_shows_where_and_why_the_order_has_stopped(name, node, note):
    one = preset(name)
    ledger = one.views_at(len(one.events) - 1)["steps"].content
    assert (ledger.cursor[0], ledger.rows[node][1].note) == (node, note)


def test_the_view_shows_the_failed_step_and_the_compensations():
    cells = cells_at(preset("last-step-fails"))
    assert cells["payment"] + cells["inventory"] + cells["shipping"] == [
        "refunded",
        "released",
        "failed",
    ]


@pytest.mark.parametrize(
    ("faults", "word", "said"),
    [("crash:broker@1", "Waiting", "cannot get from Order Service to the Broker.")],
)
def test_the_situation_tells_what_was_done_from_what_is_missing(faults, word, said):
    player = Player("choreography/?redelivery=1&live=1&until=30")
    assert player.add(*faults.split()).word == word
    assert said in player.situation["text"]


@pytest.mark.parametrize("tick", [0, 1, 5])
def test_a_restarted_customer_gets_exactly_one_order(tick):
    one = run(f"{MENDED}&live=1&do=crash:customer@{tick}&do=recover:customer@{tick + 1}")
    assert books(one) == DONE


def test_without_deduplication_a_restarted_customer_does_not_risk_a_second_order():
    player = Player(f"{SLUG}/?redelivery=1&live=1&do=crash:customer@0&do=recover:customer@1")
    assert player.word == "Stuck" and "has not placed order 1" in player.situation["text"]
    assert books(player.way_out().run) == DONE


def test_the_first_order_waits_for_a_crashed_customer():
    player = Player(f"{SLUG}/?{MENDED}&live=1&until=10&do=crash:customer@0")
    assert player.word == "Waiting"
    assert books(player.way_out().wait(20).run) == DONE


@pytest.mark.parametrize("message", ["customer~order.PlaceOrder", "broker~payment.OrderCreated"])
@pytest.mark.parametrize("more", ["", "&do=request:customer:next_order@20"])
def test_a_cancelled_order_that_a_late_duplicate_ships_is_inconsistent(message, more):
    declined = "do=request:payment:refuse@0&do=request:payment:accept_orders@15"
    late = f"do=copy:{message}&do=delay:{message}*2:50"
    player = Player(f"{SLUG}/?compensation=1&live=1&until=90&{declined}&{late}{more}")
    assert player.word == "Inconsistent"
    assert player.way_out().word == ""


def test_later_events_do_not_postpone_a_resend_and_are_not_resent_with_it():
    finished = run(f"{MENDED}&do=drop:payment~broker.Ack")
    assert [copy.at for copy in sends(finished, "OrderCreated") if copy.node == "broker"] == [3, 9]
    assert len(sends(finished, "InventoryReserved")) == 2


def test_free_play_shows_the_lost_event_and_redelivery_repairs_it():
    player = Player(SLUG).wait(30).try_this(0)
    assert player.word == "Stuck" and "paid but never shipped" in player.situation["text"]
    assert player.situation["way_out"]["parameters"] == "redelivery=1"
    assert books(player.way_out().run) == DONE


def test_an_unrelated_pause_does_not_interrupt_stuck():
    faults = "do=drop:broker~inventory.PaymentProcessed&do=pause:notification@8-34"
    player = Player(f"choreography/?redelivery=0&live=1&until=40&{faults}")
    assert {word for at, word, _ in player.situations() if at >= 8} == {"Stuck"}
    assert sum("tuck" in line for line in player.account) == 1
