"""Order services: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed, quantity
from protocols.services.idempotence_reason import ONCE
from protocols.services.saga import BARE, CONFIRMED, ENDS, UNDO

from .._shared.texts.breaker_texts import half_open_breaker
from .names import client_of, dollars, named

if TYPE_CHECKING:
    from .rules import Client, Confirm, Gateway, Order, Pay, Payment, Product, Reply, Reserve, User

ROUTE = "Richardson 2018, API gateway: clients reach all services through one entry point"
REPLY = "Richardson 2018, saga: a service does its step and sends the orchestrator the result"
EXPIRY = (
    "an unconfirmed reservation expires, so that an unfinished order cannot block stock forever"
)
ATOMIC = "a conditional update reduces the stock only if enough items are left"
BLIND = "a plain update reduces the stock without checking whether enough items are left"
STEPS = {
    "user": "check the customer",
    "read": "read the stock of item {sku}",
    "reserve": "reserve item {sku}",
    "pay": "charge the customer",
    "confirm": "sell the reserved items",
    "refund": "cancel the payment",
    "release": "release the reserved items",
}


def why_continue_sagas(me: Order, timer: str) -> Explanation:
    order = f"the order of {me.name_of(client_of(timer))}"
    if any(me.clock(called) == timer for called in me.calling):
        return Explanation(narration=f"{me.title} has received no answer in time for {order}.")
    return Explanation(
        narration=f"{me.title} checks whether the breaker allows a call for {order}."
    )


def why_not_order_again(me: Client) -> Explanation:
    return Explanation(narration=f"{me.title} starts and already knows the result of its order.")


def why_not_order_now(me: Client) -> Explanation:
    return Explanation(narration=f"{me.title} still waits for a confirmation of {named(me.key)}.")


def why_ignore_reply(me: Client, reply: Reply) -> Explanation:
    result = f"the result of {named(reply.key)}"
    return Explanation(narration=f"{me.title} receives {result}: {reply.status}.")


def why_give_up(me: Client) -> Explanation:
    requests = quantity(me.asked, "request")
    return Explanation(narration=f"{me.title} gives up after {requests} without a confirmation.")


def why_place_order(me: Client) -> Explanation:
    if me.asked == 1:
        return Explanation(f"{me.title} has not placed its order yet", ROUTE)
    rule = ONCE if me.protocol.key else ROUTE
    return Explanation(f"{me.title} has received no confirmation of its order", rule)


def why_wait_for_result(me: Client) -> str:
    return f"{me.title} orders again if the order fails or no result arrives"


def why_forward(me: Gateway, sender: str, to: str) -> Explanation:
    what, receiver = "result" if sender == "order" else "order", me.name_of(to)
    narration = f"{me.title} forwards the {what} from {me.name_of(sender)} to {receiver}."
    return Explanation(f"the {what} is for {receiver}", ROUTE, narration)


def why_receive_order(me: Order, key: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives {named(key)}.")


def why_repeat_reply(me: Order, order: str) -> Explanation:
    return Explanation(f"{named(order)} is already {me.status[order]}", ONCE)


def why_half_open(me: Order, service: str) -> Explanation:
    return half_open_breaker(me, service, "call")


def why_reply(me: Order, order: str, why: str) -> Explanation:
    is_done_or_undone = me.status[order] == CONFIRMED or me.protocol.compensation
    return Explanation(why, ENDS if is_done_or_undone else BARE)


def why_answer_about_customer(me: User, order: str) -> Explanation:
    state = "inactive" if me.protocol.inactive else "active"
    return Explanation(f"the customer of {named(order)} is {state}", REPLY)


def why_restock(me: Product, items: list[str], count: int) -> Explanation:
    delivery = listed(f"{count} of item {sku}" for sku in items)
    return Explanation(narration=f"{me.title} gets a delivery of {delivery}.")


def why_not_restock(me: Product) -> Explanation:
    return Explanation(narration=f"{me.title} still has enough items for an order.")


def why_not_sell_out(me: Product) -> Explanation:
    return Explanation(narration=f"{me.title} already has none of item B.")


def why_receive_reserve(me: Product, ask: Reserve) -> Explanation:
    units = quantity(ask.quantity, "unit")
    narration = f"{me.title} receives the request to reserve {units} of item {ask.sku}."
    return Explanation(narration=narration)


def why_already_reserved(ask: Reserve) -> Explanation:
    return Explanation(f"{named(ask.order)} has already reserved item {ask.sku}", ONCE)


def why_refuse_closed_order(ask: Reserve) -> Explanation:
    return Explanation(f"{named(ask.order)} is closed, so no items may be reserved for it", ONCE)


def why_out_of_stock(ask: Reserve, left: int) -> Explanation:
    units = quantity(ask.quantity, "unit")
    why = f"{named(ask.order)} needs {units} of item {ask.sku}, but the stock is {left}"
    return Explanation(why, ATOMIC)


def why_reserve(me: Product, ask: Reserve, before: int) -> Explanation:
    why = f"the stock of item {ask.sku} changes from {before} to {me.shelf[ask.sku]}"
    return Explanation(why, ATOMIC if me.protocol.conditional else BLIND)


def why_wait_for_confirm(order: str) -> str:
    return f"the items return to stock if {named(order)} is not confirmed"


def why_receive_confirm(me: Product, ask: Confirm) -> Explanation:
    request = f"the request to sell the reserved items of {named(ask.order)}"
    return Explanation(narration=f"{me.title} receives {request}.")


def why_sell(order: str) -> Explanation:
    return Explanation(f"the items of {named(order)} were still reserved", REPLY)


def why_not_sell(order: str) -> Explanation:
    return Explanation(f"the reservation of {named(order)} has expired", REPLY)


def why_release(order: str, count: int) -> Explanation:
    items = quantity(count, "item") if count else "no items"
    return Explanation(
        f"{items} of {named(order)} returned to stock, and the order is closed", UNDO
    )


def why_expire(me: Product, order: str, count: int) -> Explanation:
    items, ticks = quantity(count, "item"), me.protocol.expiry
    return Explanation(f"{items} of {named(order)} stayed unconfirmed for {ticks} ticks", EXPIRY)


def why_receive_bill(me: Payment, bill: Pay) -> Explanation:
    request = f"the request to charge {dollars(bill.cents)} for {named(bill.order)}"
    return Explanation(narration=f"{me.title} receives {request}.")


def why_already_paid(me: Payment, order: str) -> Explanation:
    why = f"the customer has already paid {dollars(me.taken[order])} for {named(order)}"
    return Explanation(why, ONCE)


def why_paid(me: Payment, order: str) -> Explanation:
    return Explanation(
        f"the customer has paid {dollars(me.taken[order])} for {named(order)}", REPLY
    )


def why_refund(order: str, cents: int) -> Explanation:
    if not cents:
        return Explanation(f"{named(order)} has nothing to refund, and the order is closed", UNDO)
    why = f"{dollars(cents)} is refunded for {named(order)}, and the order is closed"
    return Explanation(why, UNDO)


def step_in_words(step: str) -> str:
    """The step as an infinitive: “reserve item A”."""
    verb, _, sku = step.partition(" ")
    return STEPS[verb].format(sku=sku)
