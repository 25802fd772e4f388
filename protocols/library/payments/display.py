"""Payment gateway: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    CellState,
    Lasting,
    Ledger,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    as_far_as_fits,
    display_of,
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
)
from protocols.services.circuit_breaker import OPEN
from protocols.services.service_calls import RepeatingClient

from .._shared.texts.side_effect_texts import how_often
from .._shared.texts.verb_agreement import with_verb
from .constants import CALL, VOID
from .messages import (
    BUSY,
    CAPTURED,
    DECLINED,
    FAILED,
    NO_RECORD,
    OVERLOADED,
    REFUND,
    REFUNDED,
    REUSED,
    REVIEW,
    SUCCEEDED,
    VOIDED,
    WORKING,
    Answer,
    Charge,
    Pay,
    PaymentMessage,
    Query,
    Refund,
    Refunded,
    Result,
    Webhook,
    without_number,
)
from .payer import Payer
from .provider import Provider
from .rules import AT, Gateway

if TYPE_CHECKING:
    from . import Payments

CHARGED, RECORDED = "Charged by the providers", "Recorded by the gateway"  # totals of the view
ANSWERS = {
    SUCCEEDED: "The payment {key} has succeeded",
    FAILED: "The payment {key} has failed",
    REVIEW: "The result of the payment {key} is unknown; a person must check it",
    BUSY: "The payment {key} is still in progress; ask again later",
    REFUNDED: "The refund of the payment {key} is paid",
    REUSED: "Error 422: the key {key} belongs to another payment",
}
OUTCOMES = {
    SUCCEEDED: "The payment has succeeded.",
    FAILED: "The payment has failed.",
    REVIEW: "A person must check the payment.",
    REFUNDED: "The refund is paid once.",
}
RESULTS = {
    CAPTURED: "I have charged the card for the payment {key}",
    WORKING: "I am still processing the payment {key}",
    VOIDED: "The payment {key} is void; I will never charge the card for it",
    DECLINED: "The bank has declined the payment {key}",
    NO_RECORD: "I have no record of the payment {key}",
    OVERLOADED: "Error 503: I am overloaded and have not processed the payment {key}",
}
PAYMENTS_KEPT = 12  # up to so many, the view has the lines of all
PAYMENTS_SHOWN = 5  # in the view after that; fewer fit the page
Lines = dict[tuple[str | int, ...], tuple[str, Cell]]
RESULT_LABELS = {CAPTURED: "charged", NO_RECORD: "no record", OVERLOADED: "error 503"}


@lru_cache(1024)
def payment_of(key: str) -> str:
    """The payment that a key concerns: “order 1” for refund-order-1 and for order-1#2."""
    return without_number(key.removeprefix(REFUND)).replace("-", " ")


@display_of(PaymentMessage).drawn_as
def payment_message_drawn_as(message: PaymentMessage, sending: Sending) -> Arrow:
    payment = payment_of(message.key)
    arrow = Message.drawn_as(message, sending)._replace(colour=payment)
    match message:
        case Pay(amount=amount):
            return arrow._replace(label=f"Pay ${amount} for {payment}")
        case Charge() | Refund():
            return arrow._replace(label=f"{message.kind} {payment}")
        case Query(what=what) if what == VOID:
            return arrow._replace(label=f"Void {payment}")
        case Query():
            return arrow._replace(label=f"Query: {payment} charged?")
        case Result(state=state):
            return arrow._replace(label=RESULT_LABELS.get(state, state))
        case Webhook(state=state):
            return arrow._replace(label=f"Webhook: {RESULT_LABELS.get(state, state)}")
        case _:
            return arrow


@display_of(Answer).in_words
def answer_in_words(message: Answer, name_of: Callable[[str], str]) -> str:
    return ANSWERS[message.status].format(key=message.key.removeprefix(REFUND))


@display_of(Query).in_words
def query_in_words(message: Query, name_of: Callable[[str], str]) -> str:
    if message.what == VOID:
        return (
            f"Never charge the card for the payment {message.key}, unless you have already done so"
        )
    return f"Have you charged the card for the payment {message.key}?"


@display_of(Result).in_words
def result_in_words(message: Result, name_of: Callable[[str], str]) -> str:
    return RESULTS[message.state].format(key=message.key)


@message_phase
def phases(protocol: Payments, message: Message, sending: Sending) -> Phase:
    """A retry stays in the band of its payment."""
    assert isinstance(message, PaymentMessage)
    payment = payment_of(message.key)
    is_refund = isinstance(message, Refund | Refunded) or message.key.startswith(REFUND)
    return Phase(f"{'Refund of' if is_refund else 'Payment for'} {payment}", colour=payment)


@step_label
def labels(protocol: Payments, step: Step) -> Cell | str | None:
    if isinstance(step.after, Provider):
        return _provider_label(step)
    return _gateway_label(step) if isinstance(step.after, Gateway) else _payer_label(step)


def _provider_label(step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    for key, times in me.taken.items():
        if times > was.taken.get(key, 0):
            does = "pays a refund" if key.startswith(REFUND) else "charges the card"
            return Cell("$", payment_of(key), FINAL, does + " again" * (times > 1))
    if isinstance(charge := step.message, Charge) and me.protocol.keys and not was.broken:
        return Cell(note="recognises the key") if charge.key in was.charges else None
    return "" if step.timer else None


def _gateway_label(step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if me.breaker_of(was.provider).state == OPEN != was.breaker_of(was.provider).state:
        return "opens the circuit breaker"
    if isinstance(pay := step.message, Pay):
        if was.current and any(_is_repeated(me, key) for key in me.open if key not in was.open):
            return "queues a duplicate request"
        is_known = was.amounts.get(was.payment_for(pay.key)) == pay.amount and me.protocol.keys
        return Cell(note="recognises the key") if is_known and me.amounts == was.amounts else None
    if isinstance(step.message, Result) and step.message.state == OVERLOADED:
        return _backoff_label(me) if was.waiting and me.step == CALL and me.tried else None
    match step.timer:
        case "":
            return None
        case "silence":
            return f"no answer from {me.name_of(was.provider)}"
        case "go":
            return _call_label(was, me)
        case "store":
            return Cell("", payment_of(was.current), HELD, f"stores “{was.result}”")
        case "expire":
            return "deletes the old keys"
        case _:
            return "breaker allows a test call"


def _call_label(was: Gateway, me: Gateway) -> str:
    if not me.waiting:
        return f"breaker open: skips {me.name_of(was.provider)}"
    if me.step != CALL:
        return ""
    if me.tried > 1:
        return "retries the charge"
    if _is_repeated(me, me.current):
        return "starts a new payment"
    return f"fails over to {me.name_of(me.provider)}" if me.provider == "p2" else ""


def _is_repeated(me: Gateway, key: str) -> bool:
    """Whether the gateway has taken an earlier request for this payment under another number."""
    payment, _, number = key.partition("#")
    known = (one.partition("#") for one in (*me.amounts, *me.book))
    return bool(number) and any(one == payment and int(n or 0) < int(number) for one, _, n in known)


def _backoff_label(me: Gateway) -> str:
    shortest, longest = me.protocol.pause(me.tried)
    return f"waits {'up to ' * (shortest < longest)}{quantity(longest, 'tick')} to retry"


def _payer_label(step: Step) -> str | None:
    was, me = step.before, step.after
    if step.timer == "again" and was.tries:
        return "gives up" if me.told else "gets no answer and retries"
    if step.timer:
        return ""
    if step.request == "pay":
        return None if was.is_busy else "starts a payment"
    if step.request == "refund":
        return "wants a refund" if was.told == SUCCEEDED else None
    return {"reuse": "reuses the key", "forge": "forges a webhook"}.get(step.request)


@display_of(Payer).shown_as
def payer_shown_as(me: Payer) -> Status:
    paid = me.told == SUCCEEDED
    return RepeatingClient.shown_as(me)._replace(colour=payment_of(me.key), filled=paid)


def _charge_counts(provider: Provider) -> list[int]:
    """How often it has charged the card, for each payment that it has charged."""
    return [times for key, times in provider.taken.items() if not key.startswith(REFUND)]


@display_of(Provider).shown_as
def provider_shown_as(me: Provider) -> Status:
    """“charged twice” if all its charges are of the same payment; otherwise it counts them."""
    if me.broken or me.pending:
        return Status("overloaded" if me.broken else "charging")
    counts = _charge_counts(me)
    if not counts:
        return Status("no charge", min(me.charges.values(), default=""))
    refunds = sum(me.taken.values()) - sum(counts)
    is_one_repeated = len(counts) == 1 < counts[0]
    name = f"charged {how_often(counts[0])}" if is_one_repeated else quantity(sum(counts), "charge")
    detail = quantity(refunds, "refund") if refunds else ""
    payments = set(map(payment_of, me.taken))
    return Status(name, detail, colour=min(payments) if len(payments) == 1 else "", filled=True)


@display_of(Gateway).shown_as
def gateway_shown_as(me: Gateway) -> Status:
    """The gateway is in doubt while it must ask a provider what became of a charge."""
    breaker = me.breaker_detail()
    if not me.current:
        paid = list(me.book.values()).count(SUCCEEDED)
        return Status("idle", breaker or (f"{paid} paid" if paid else ""))
    if me.result:
        return Status("storing", me.result)
    whom = me.name_of(me.provider)
    if me.step != CALL:
        return Status("in doubt", breaker, Lasting.WAITING, f"asks {whom} about the charge")
    attempt = me.tried if me.waiting else me.tried + 1
    if attempt == 1:
        return Status(f"calling {whom}", breaker)
    return Status("retrying", f"attempt {attempt}", Lasting.WAITING, f"has no result from {whom}")


@lru_cache(2048)
def _payment_cell(key: str, state: CellState) -> Cell:
    return Cell(payment_of(key), payment_of(key), state)


def result_of(protocol: Payments, view: View) -> str:
    """Which providers have charged the card; of a single payment, also how it has ended."""
    counts = {one.title: len(_charge_counts(one)) for one in view.each(Provider) if one.taken}
    payments = protocol.payments(view)
    if payments > 1 and list(counts.values()) == [payments]:
        return f"{min(counts)} has charged the card once for each of the {payments} payments."
    if counts and payments > 1:
        where = listed(f"{count} at {title}" for title, count in counts.items())
        total = sum(counts.values())
        return f"The card is charged for {total} of {payments} payments: {where}."
    said = f"{with_verb(counts)} charged the card once." if counts else "The card is not charged."
    told = {one.told for one in view.each(Payer)}
    outcome = OUTCOMES.get(told.pop(), "") if len(told) == payments == 1 else ""
    return as_far_as_fits(said, outcome)


@state_view(
    "How often was the card charged?", keep=True, final="money moved", held="record",
    missing="request",
)  # fmt: skip
def books(protocol: Payments, view: Scene) -> Ledger | None:
    """With `keep`, the lines stand in the order in which they first appeared."""
    if protocol.payments(view) > PAYMENTS_KEPT:
        return None
    return _ledger(protocol, view, _lines(view, view.sent("gateway"), lambda keys: keys))


@state_view(
    "How often was the card charged?", final="money moved", held="record", missing="request"
)
def latest_books(protocol: Payments, view: Scene) -> Ledger | None:
    """After many payments, the lines of those that the gateway has worked on last."""
    if protocol.payments(view) <= PAYMENTS_KEPT:
        return None
    sent, ages = [], dict[str, int]()
    for one in reversed(view.sent("gateway")):
        assert isinstance(one.message, PaymentMessage)
        if ages.setdefault(payment_of(one.message.key), len(ages)) == PAYMENTS_SHOWN:
            break
        sent.append(one)
    shown = {payment for payment, age in ages.items() if age < PAYMENTS_SHOWN}
    lines = _lines(view, sent, lambda keys: [key for key in keys if payment_of(key) in shown])
    in_order = sorted(lines.items(), key=lambda line: -ages[str(line[1][1].text)])
    return _ledger(protocol, view, dict(in_order))


def _lines(
    view: Scene, messages: Iterable[Any], shown: Callable[[Iterable[str]], Iterable[str]]
) -> Lines:
    """`messages` are the gateway's, and `shown` selects among the keys of a node's records."""
    rows: Lines = {}
    sent = Counter((one.receiver, one.message) for one in messages)
    for (to, message), times in sent.items():
        if isinstance(message, Charge):
            whom = view.nodes[to].title
            text = f"{whom} is asked {how_often(times)}" if times > 1 else f"Gateway asks {whom}"
            rows[to, message.key] = (text, _payment_cell(message.key, MISSING))
    for one in view.each(Provider):
        for key in shown(one.taken):
            does = "pays a refund" if key.startswith(REFUND) else "charges the card"
            line = (f"{one.title} {does}", _payment_cell(key, FINAL))
            rows.update(((one.id, key, number), line) for number in range(one.taken[key]))
        for key in shown(one.charges):
            if (state := one.charges[key]) in (VOIDED, "declined"):
                text = f"{one.title} stores “{state}”"
                rows[one.id, key, state] = (text, _payment_cell(key, HELD))
    book = view.get("gateway", Gateway).book
    for key in shown(book):
        if not (status := book[key]).startswith(AT):
            rows[key, status] = (f"Gateway stores “{status}”", _payment_cell(key, HELD))
    return rows


def _ledger(protocol: Payments, view: Scene, rows: Lines) -> Ledger:
    book, charges = view.get("gateway", Gateway).book, Counter(protocol.charges(view))
    note = f"for {quantity(len(charges), 'payment')}" if charges else ""
    totals = {
        CHARGED: Cell(quantity(charges.total(), "charge"), None, FINAL if charges else HELD, note),
        RECORDED: Cell(quantity(list(book.values()).count(SUCCEEDED), "charge")),
    }
    return Ledger(rows, totals=totals, headings=("step", "payment"))
