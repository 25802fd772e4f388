"""Termination is violated only if something that was asked for does not end."""

import pytest

import protocols
from tests.support.library.opening import opened, ran, red
from tests.support.library.reading import status


@pytest.mark.parametrize("query", ["", "live=1&until=40"])
@pytest.mark.parametrize("slug", protocols.catalogue())
def test_a_run_without_faults_and_requests_violates_nothing(slug, query):
    assert not red(ran(slug, query))


@pytest.mark.parametrize(
    ("slug", "query", "name"),
    [
        ("paxos", "do=request:p1:propose:value=x@5&do=crash:a1@0&do=crash:a2@0", "decided"),
        ("multi-paxos", "do=request:r1:submit:command=a@5&do=crash:r1@6", "done"),
    ],
)
def test_a_request_that_cannot_end_violates_termination(slug, query, name):
    assert set(red(ran(slug, f"{query}&until=1000"))) == {name}


@pytest.mark.parametrize(
    ("slug", "query"),
    [
        ("choreography", "redelivery=1&compensation=1&live=1&do=drop:payment~broker.Ack"),
        (
            "choreography",
            "compensation=1&do=request:inventory:refuse@0&do=copy:broker~payment.InventoryReserved",
        ),
        ("coffee-shop", "keys=0&do=drop:payment~server.ActivityCompleted"),
        ("coffee-shop", "keys=0&do=drop:barista~server.ActivityCompleted"),
        ("durable-execution", "keys=0&do=drop:payment~server.ActivityCompleted"),
        ("durable-execution", "keys=0&do=drop:shipping~server.ActivityCompleted"),
    ],
)
def test_a_repeated_step_violates_only_at_most_once_execution(slug, query):
    one = ran(slug, query)
    assert set(red(one)) == {"at_most_once"}
    assert status(one)["ends_well"] == "holds"


@pytest.mark.parametrize("slug", ["coffee-shop", "durable-execution"])
def test_a_second_reservation_violates_only_atomicity(slug):
    assert set(red(ran(slug, "keys=0&do=drop:inventory~server.ActivityCompleted"))) == {"settled"}


def test_an_order_that_is_charged_twice_and_refunded_once_is_not_refunded():
    twice = ("copy:broker~payment.OrderCreated", "drop:payment~broker.PaymentProcessed.2")
    one = opened("choreography", "out-of-stock-refunded", *twice)
    assert set(red(one)) == {"at_most_once", "ends_well"}
