"""A payment gateway charges each payment at most once, although requests and answers get lost.

## The idea

A client asks a payment gateway to make a payment, and the gateway asks a provider to charge the
card. Each request and each answer can be lost. A missing answer does not tell the gateway whether
the provider has charged the card. If the gateway simply repeats the request, the customer may pay
twice. If the gateway gives up, the customer may have paid for nothing.

The remedy is an idempotency key: a name for one payment, chosen by the client and sent with every
attempt. A receiver that already knows the key does not charge again; it repeats its first answer.

## One payment, step by step

- The client chooses a key, stores the key, and sends the payment to the gateway.
- The gateway stores the payment as “in progress” before it calls a provider.
- The gateway sends the charge to provider P1, with the key as the reference.
- P1 charges the card once for each reference and answers “captured”.
- The gateway stores the result and answers the client.

If an answer is lost, the sender of the request repeats it with the same key. For a finished payment
the gateway repeats the stored result, even if the result is a failure. If a payment is still in
progress, the gateway tells the client to ask again later. If a known key arrives with another
amount, the gateway answers with an error and charges nothing. For scheduled payments the key
consists of the schedule and the due date, so two schedulers cannot charge one date twice.

## Failover to a second provider

An idempotency key protects only within one provider, because P2 does not know what P1 has charged.
Before the gateway turns to P2, the gateway asks P1 about the payment. If P1 has no record, the
charge may still be on its way to P1. The gateway therefore voids the payment at P1, which means
that P1 promises never to charge it. The gateway calls P2 only after P1 has promised never to make
the charge. If P1 answers none of the gateway's questions, the payment ends “in review”, and a
person must check it.

## Retries and the circuit breaker

The gateway waits longer before each retry (exponential backoff). Random jitter keeps many clients
from retrying at the same moment. A circuit breaker saves time during a long outage: after several
failures in a row, the gateway stops sending charges to the failing provider, and later makes one
test call.

## Webhooks, refunds and old keys

A provider can report a finished charge with a webhook, a request to a public address of the
gateway. Webhooks can arrive twice, late or in the wrong order. Anyone can send a request to a
public address, so the gateway must check that a provider has signed the webhook. A gateway that
accepts unsigned webhooks also accepts false reports from dishonest customers.

A refund needs an idempotency key just like a charge. If the confirmation of a refund is lost, the
client asks again, and the provider must not pay the money back twice.

Real gateways delete idempotency keys after some time, for example after 24 hours. The gateway takes
a retry with a deleted key for a new payment. The gateway must therefore keep each key for longer
than the client retries.

## What it costs

The gateway writes to its records before each call, and asks extra questions after a timeout. Some
payments end “in review”, because without a provider's answer nobody can know whether the card was
charged. This model is simplified: the gateway processes one payment at a time, and a provider sends
each webhook only once.

## What to look for

- With idempotency keys and Failover set to “query”, no lost, late or duplicated message and no
  crash makes a customer pay twice.
- Without idempotency keys, one lost answer is enough for a second charge.
- With Failover set to “naive”, one lost answer makes both providers charge the card.

## Sources

- Stripe API Reference: Idempotent Requests. https://docs.stripe.com/api/idempotent_requests
- Stripe documentation: Webhooks. Signatures, duplicates and order. https://docs.stripe.com/webhooks
- IETF draft: The Idempotency-Key HTTP Header Field.
  https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/
- M. Brooker: Exponential Backoff and Jitter. AWS Architecture Blog, 2015.
  https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/
- M. Nygard: Release It!, 2nd edition. Pragmatic Bookshelf, 2018. The circuit breaker.
  https://pragprog.com/titles/mnee2/release-it-second-edition/
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    CellState,
    Explanation,
    Fault,
    FreePlay,
    Lasting,
    Ledger,
    Message,
    Mutation,
    Node,
    Preset,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    choice,
    durable,
    faults,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
)
from protocols.services.idempotence_reason import ONCE
from protocols.services.service_calls import NodeWithBreakers, RepeatingClient, ServiceCalls
from protocols.services.side_effect_texts import (
    how_often,
)
from protocols.services.verb_agreement import with_verb

SUCCEEDED, FAILED, REVIEW, BUSY = "succeeded", "failed", "review", "in progress"
REFUNDED = "refunded"
REUSED = "422: key reused"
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
AT = "at "  # in the gateway's records, before the provider that it has turned to
ENDED = (SUCCEEDED, FAILED)
QUESTIONS = 5  # to a provider that does not answer; after that the payment needs a review
CAPTURED, WORKING, VOIDED = "captured", "processing", "voided"
DECLINED, NO_RECORD, OVERLOADED = "declined", "none", "503"
RESULTS = {
    CAPTURED: "I have charged the card for the payment {key}",
    WORKING: "I am still processing the payment {key}",
    VOIDED: "The payment {key} is void; I will never charge the card for it",
    DECLINED: "The bank has declined the payment {key}",
    NO_RECORD: "I have no record of the payment {key}",
    OVERLOADED: "Error 503: I am overloaded and have not processed the payment {key}",
}
PROVIDERS = ("p1", "p2")
REFUND = "refund-"  # before the payment's key: the idempotency key of its refund
CHARGED, RECORDED = "Charged by the providers", "Recorded by the gateway"  # totals of the view
KEY_LIFETIME = 10  # ticks, with the bug “short-lived-keys”; less than a client's timeout
CALL, RESOLVE, ASK, VOID = "Charge", "Query after a crash", "Query", "Void"  # the steps


def payment_of(key: str) -> str:
    """The payment that a key concerns: order-1 for refund-order-1 and for order-1#2."""
    return key.removeprefix(REFUND).partition("#")[0]


def without_number(key: str) -> str:
    """The client's key: the gateway numbers a request that it takes for a new payment."""
    return key.partition("#")[0]


class PaymentMessage(Message):
    """A message has the colour of the payment that its key concerns."""

    key: str

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=payment_of(self.key))


class Pay(
    PaymentMessage,
    label="Pay {key}, amount {amount}",
    says="Please pay {amount} (idempotency key: {key})",
):
    """The client asks the gateway to make a payment; every retry carries the same key."""

    key: str
    amount: int


class Answer(PaymentMessage, label="{status}", reply=True):
    """The gateway tells the client the result of the payment, or that it is still in progress."""

    key: str
    status: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return ANSWERS[self.status].format(key=self.key.removeprefix(REFUND))


class Charge(
    PaymentMessage, label="Charge {key}", says="Please charge the card for the payment {key}"
):
    """The gateway asks a provider to charge the card, with the key as the reference."""

    key: str


class Query(PaymentMessage, label="{what} {key}"):
    """The gateway asks a provider about a charge, or voids the charge if it has not been made."""

    key: str
    what: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if self.what == VOID:
            return (
                f"Never charge the card for the payment {self.key}, unless you have already done so"
            )
        return f"Have you charged the card for the payment {self.key}?"


class Result(PaymentMessage, label="{state}", reply=True):
    """The provider answers the gateway with the state of a charge, or with an error (503)."""

    key: str
    state: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return RESULTS[self.state].format(key=self.key)

    def drawn_as(self, sending: Sending) -> Arrow:
        label = {"none": "no record", "503": "error 503"}.get(self.state, self.state)
        return super().drawn_as(sending)._replace(label=label)


class Webhook(
    PaymentMessage, label="Webhook: {state}", says="Webhook: the payment {key} is {state}"
):
    """The provider reports a change of a charge to the gateway without being asked."""

    key: str
    state: str
    event: str


class Refund(PaymentMessage, label="Refund {key}", says="Please refund 5 of the payment {key}"):
    """The client asks for a partial refund; the gateway forwards the request to the providers."""

    key: str


class Refunded(
    PaymentMessage, label="refunded", reply=True, says="I have paid the refund of the payment {key}"
):
    """A provider confirms to the gateway that a refund is paid."""

    key: str


class Payer(RepeatingClient["Payments"]):
    """A client or scheduler that requests one payment after the other from the gateway."""

    def ask_for(self, key: str, why: str, *, other: bool = False) -> None:
        """Every retry is the same message; `other` reuses the key for another amount."""
        if key.startswith(REFUND):
            self.send("gateway", Refund(key.removeprefix(REFUND)), why, KEY)
        else:
            self.send("gateway", Pay(key, 90 if other else 20), why, MISUSE if other else KEY)

    @upon(Answer)
    def on_answer(self, sender: str, answer: Answer) -> None:
        """{self} receives the answer “{status}” to the request with the key {key}."""
        self.note_result(answer.key, answer.status, busy=BUSY, misuse=REUSED)

    @request("Ask for a refund")
    def refund(self) -> None:
        """{self} has no successful payment that could be refunded."""
        if self.told == SUCCEEDED:
            self.because(why_ask_for_refund(self))
            self.later.insert(0, f"{REFUND}{self.key}")
            self.set_timer("due", 1, why="the request for the refund goes before the next payment")

    @request("Forge a webhook")
    def forge(self) -> None:
        """{self} pretends to be P1 and reports that the payment {key} has succeeded."""
        forged = Webhook(self.key, CAPTURED, f"p1.{self.key}.{CAPTURED}")
        self.send("gateway", forged, why_forge(self))

    def shown_as(self) -> Status:
        paid = self.told == SUCCEEDED
        return super().shown_as()._replace(colour=payment_of(self.key), filled=paid)


class Provider(Node["Payments"]):
    """A provider charges cards; with idempotency keys, once for each reference."""

    chips = ("taken",)
    taken: dict[str, int] = durable({})  # payments and refunds -> how often each was made
    charges: dict[str, str] = durable({})
    pending: list[str] = []
    broken: int = durable(0)

    @upon(Charge)
    def on_charge(self, sender: str, charge: Charge) -> None:
        """{self} receives the request to charge the card for the payment {key}."""
        key, checks_keys = charge.key, self.protocol.keys
        if self.broken:
            self.broken -= 1
            self.send(sender, Result(key, OVERLOADED), why_overloaded(self))
        elif checks_keys and key in self.charges:
            self.send(sender, Result(key, self.charges[key]), why_repeat_result(self, key))
        elif self.protocol.declined:
            self.charges[key] = DECLINED
            self.send(sender, Result(key, DECLINED), "the bank declines the card")
        elif not (checks_keys and key in self.pending):
            self.pending.append(key)
            self.send_webhook(key, WORKING)
            self.set_timer("capture", 1, why=f"{self.title} needs 1 tick to charge the card")

    @timeout("capture")
    def on_capture_timer(self) -> None:
        """{self} charges the card."""
        keys, self.pending = self.pending, []
        self.because(why_capture(self, keys))
        for key in keys:
            payment = without_number(key)
            self.charges[key] = CAPTURED
            self.taken[payment] = self.taken.get(payment, 0) + 1
            self.send("gateway", Result(key, CAPTURED), why_report_capture(self, payment))
            self.send_webhook(key, CAPTURED)

    @upon(Query)
    def on_query(self, sender: str, query: Query) -> None:
        """{self} looks up the payment {key} in its records."""
        key = query.key
        if query.what == VOID and key not in self.charges:
            self.pending = [one for one in self.pending if one != key]
            self.charges[key] = VOIDED
        state = self.charges.get(key, WORKING if key in self.pending else NO_RECORD)
        self.send(sender, Result(key, state), why_report_state(self, key, state))

    @upon(Refund)
    def on_refund(self, sender: str, refund: Refund) -> None:
        """{self} receives the request for a partial refund of the payment {key}."""
        payment, key = refund.key, f"{REFUND}{refund.key}"
        if payment not in self.taken:
            self.because(f"{self.title} has never charged the card for the payment {payment}")
        elif self.protocol.keys and key in self.charges:
            self.send(sender, Refunded(payment), why_already_refunded(self, payment))
        else:
            self.charges[key] = REFUNDED
            self.taken[key] = self.taken.get(key, 0) + 1
            self.send(sender, Refunded(payment), why_refunded(self, payment, self.taken[key]))

    def send_webhook(self, key: str, state: str) -> None:
        if self.protocol.webhooks:
            webhook = Webhook(key, state, f"{self.id}.{key}.{state}")
            self.send(
                "gateway", webhook, f"the state of the payment {key} has changed to “{state}”"
            )

    def charge_counts(self) -> list[int]:
        """How often it has charged the card, for each payment that it has charged."""
        return [times for key, times in self.taken.items() if not key.startswith(REFUND)]

    def shown_as(self) -> Status:
        """“2 charges” are of different payments; “charged twice” is of the same payment."""
        if self.broken or self.pending:
            return Status("overloaded" if self.broken else "charging")
        counts = self.charge_counts()
        if not counts:
            return Status("no charge", min(self.charges.values(), default=""))
        refunds = sum(self.taken.values()) - sum(counts)
        repeated = f"charged {how_often(max(counts))}"
        name = repeated if max(counts) > 1 else quantity(len(counts), "charge")
        detail = quantity(refunds, "refund") if refunds else ""
        payments = set(map(payment_of, self.taken))
        return Status(name, detail, colour=min(payments) if len(payments) == 1 else "", filled=True)


class Gateway(NodeWithBreakers["Payments"]):
    """The gateway stores a payment, calls a provider, stores the result, and answers the client."""

    chips = ("book", "breakers")
    book: dict[str, str] = durable({})
    changed: list[str] = durable([])  # final results that were changed, which must not happen
    receipts: int = durable(0)
    arrivals: int = durable(0)
    amounts: dict[str, int] = durable({})  # of each payment whose key is not deleted
    seen: set[str] = durable(set())
    open: dict[str, tuple[str, str]] = {}  # key -> its provider and the next step
    askers: dict[str, str] = {}
    current: str = ""  # the payment in progress
    provider: str = ""
    step: str = ""
    tried: int = 0
    waiting: bool = False
    result: str = ""

    # Idempotency keys

    @upon(Pay)
    def on_pay(self, sender: str, pay: Pay) -> None:
        """{self} looks up the key {key} in its records."""
        self.arrivals += 1
        key = self.payment_for(pay.key)
        if key not in self.amounts:
            self.amounts[key] = pay.amount
            if key != pay.key:
                self.because(why_number_payment(self, key))
        if pay.amount != self.amounts[key]:
            self.send(sender, Answer(pay.key, REUSED), why_reject_reused_key(key))
        elif key in self.open:
            self.send(sender, Answer(pay.key, BUSY), f"the payment {key} is in progress", CONFLICT)
        elif key in self.book:
            self.send(sender, Answer(pay.key, self.book[key]), why_repeat_answer(self, key))
        else:
            self.record_provider(key, "p1")
            self.askers[key] = sender
            if not self.current:
                self.start_next_payment()

    def payment_for(self, key: str) -> str:
        """The payment that the key stands for; a new one without keys, or if it was deleted."""
        known = [one for one in self.amounts if without_number(one) == key]
        if self.protocol.keys and (known or key not in self.book):
            return known[0] if known else key
        return f"{key}#{self.arrivals}"

    @timeout("expire", title="key deletion timer")
    def on_key_deletion_timer(self) -> None:
        """{self} deletes the idempotency keys of finished payments."""
        self.amounts = {key: amount for key, amount in self.amounts.items() if key in self.open}
        self.because(f"the last payment ended {KEY_LIFETIME} ticks ago", PRUNED)

    # Calls to the providers: retries and failover

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and looks for unfinished payments in its records."""
        unfinished = {key: at for key, at in self.book.items() if at.startswith(AT)}
        self.open = {key: (at.removeprefix(AT), RESOLVE) for key, at in unfinished.items()}
        self.start_next_payment()

    def start_next_payment(self) -> None:
        self.current = self.provider = self.step = self.result = ""
        self.waiting = False
        if self.open:
            self.current = min(self.open)
            self.provider, step = self.open[self.current]
            self.schedule(step, why_start_payment(self, step))

    def schedule(self, step: str, why: str, wait: tuple[int, int] = (1, 1)) -> None:
        """Makes `step` the next call; `wait` is the shortest and the longest delay, in ticks."""
        self.cancel_timer("silence")
        self.tried = self.tried if step == self.step else 0
        self.step, self.waiting = step, False
        self.set_timer("go", *wait, why)

    @timeout("go", title="call timer")
    def on_call_timer(self) -> None:
        """{self} calls a provider."""
        # If the breaker prevents the charge, this provider has not been called for this payment.
        if self.step == CALL and not self.start_call(self.provider):
            blocked = why_not_call(self)
            self.narrate(blocked.narration)
            self.fail_over(blocked.why)
            return
        self.tried, self.waiting = self.tried + 1, True
        why = why_call(self)
        self.narrate(why.narration)
        if self.step == CALL:
            self.send(self.provider, Charge(self.current), why)
        else:
            self.send(self.provider, Query(self.current, VOID if self.step == VOID else ASK), why)
        self.set_timer("silence", self.protocol.timeout, why=why_wait_for_provider(self))

    @upon(Result)
    def on_result(self, sender: str, result: Result) -> None:
        """{self} receives the answer “{state}” about the payment {key} from {sender}."""
        is_awaited = (result.key, sender) == (self.current, self.provider) and self.waiting
        if result.state == CAPTURED:
            self.record_capture(result.key)
        elif not is_awaited:
            self.because(why_ignore_result(self, sender))
        elif result.state == DECLINED:
            self.finish(FAILED, why_not_retry_declined(self))
        elif result.state == VOIDED:
            self.fail_over(why_leave_after_void(self))
        elif result.state == OVERLOADED and self.step == CALL:
            self.retry_charge(why_charge_was_refused(self))
        elif result.state == NO_RECORD and self.step == RESOLVE:
            self.schedule(CALL if self.may_call(sender) else VOID, why_charge_is_unknown(self))
        elif result.state == NO_RECORD and self.step == ASK:
            if self.protocol.failover == "unfenced":
                self.fail_over(why_leave_without_void(self))
            else:
                self.schedule(VOID, why_void(self))

    @timeout("silence", title="provider timeout", countdown=True)
    def on_provider_timeout(self) -> None:
        """{self} gets no answer."""
        self.because(why_in_doubt(self))
        if self.step == CALL:
            self.retry_charge(why_charge_timed_out(self))
        elif self.tried < QUESTIONS:
            self.schedule(self.step, why_ask_again(self), self.protocol.pause(self.tried))
        else:
            self.finish(REVIEW, why_review(self))

    def retry_charge(self, why: str) -> None:
        """After the last attempt, the gateway asks the provider what became of the charge."""
        self.stop_waiting(well=False)
        if self.tried < self.protocol.attempts and self.may_call(self.provider):
            self.schedule(CALL, why, self.protocol.pause(self.tried))
        elif self.protocol.failover == "naive":
            self.fail_over(why)
        else:
            self.schedule(ASK, why)

    def fail_over(self, why: str) -> None:
        """Turns to P2; the payment fails if no provider is left."""
        self.stop_waiting(well=True)
        if self.provider == "p2" or self.protocol.failover == "none":
            self.finish(FAILED, why)
        else:
            self.provider, self.step = "p2", ""
            self.record_provider(self.current, "p2")
            self.schedule(CALL, why)

    def stop_waiting(self, *, well: bool) -> None:
        """Only charges count for the circuit breaker."""
        if self.waiting and self.step == CALL:
            self.end_call(self.provider, well=well)
        self.waiting = False

    @timeout("p1", "p2", title="breaker timer ({timer})", countdown=True)
    def on_breaker_timer(self, provider: str) -> None:
        """{self} may send a charge again."""
        self.because(why_half_open(self, provider))
        self.cooldown_is_over(provider)

    # The records

    def finish(self, result: str, why: str) -> None:
        self.stop_waiting(well=True)
        self.cancel_timer("silence", "go")
        self.result = result
        self.set_timer("store", 1, why=why)

    @timeout("store", title="storage timer")
    def on_storage_timer(self) -> None:
        """{self} stores the result."""
        self.record_status(self.current, self.result)
        why = why_answer(self)
        self.narrate(why.narration)
        if asker := self.askers.pop(self.current, ""):
            self.send(asker, Answer(without_number(self.current), self.result), why)
        if self.mutated("short-lived-keys"):
            self.set_timer("expire", KEY_LIFETIME, why=why_delete_key(self))
        self.start_next_payment()

    def record_provider(self, key: str, provider: str) -> None:
        self.open[key] = (provider, CALL)
        if self.protocol.record or key in self.book:
            self.book[key] = f"{AT}{provider}"

    def record_capture(self, key: str) -> None:
        if key == self.current:
            self.finish(SUCCEEDED, f"a provider has charged the card for the payment {key}")
        elif key in self.book and self.book[key] not in ENDED:
            self.record_status(key, SUCCEEDED)

    def record_status(self, key: str, status: str) -> None:
        if self.book.get(key) in ENDED:
            self.changed.append(f"{key}: {self.book[key]}, then {status}")
        self.book[key] = status
        self.receipts += status == SUCCEEDED
        self.open.pop(key, None)

    # Webhooks and refunds

    @upon(Webhook)
    def on_webhook(self, sender: str, hook: Webhook) -> None:
        """{self} receives a webhook from {sender}: the payment {key} is {state}."""
        is_signed = sender in PROVIDERS  # stands for a signature that only a provider can make
        if self.mutated("unsigned-webhooks"):
            is_signed = True
        if not is_signed:
            self.because(why_reject_webhook(self, sender))
            return
        if hook.event not in self.seen and hook.state == CAPTURED:
            self.record_capture(hook.key)
        self.seen.add(hook.event)

    @upon(Refund)
    def on_refund(self, sender: str, refund: Refund) -> None:
        """{self} forwards the request to refund the payment {key} to both providers."""
        self.askers[f"{REFUND}{refund.key}"] = sender
        self.send(PROVIDERS, refund, why_ask_both_providers(self, refund.key))

    @upon(Refunded)
    def on_refunded(self, sender: str, done: Refunded) -> None:
        """{self} learns that {sender} has paid the refund of the payment {key}."""
        key = f"{REFUND}{done.key}"
        if asker := self.askers.pop(key, ""):
            self.send(asker, Answer(key, REFUNDED), why_confirm_refund(self, sender, done.key))

    def shown_as(self) -> Status:
        """The gateway is in doubt while it must ask a provider what became of a charge."""
        breaker = self.breaker_detail()
        if not self.current:
            paid = list(self.book.values()).count(SUCCEEDED)
            return Status("idle", breaker or (f"{paid} paid" if paid else ""))
        if self.result:
            return Status("storing", self.result)
        whom = self.name_of(self.provider)
        if self.step != CALL:
            return Status("in doubt", breaker, Lasting.WAITING, f"asks {whom} about the charge")
        attempt = self.tried if self.waiting else self.tried + 1
        if attempt == 1:
            return Status(f"calling {whom}", breaker)
        return Status(
            "retrying", f"attempt {attempt}", Lasting.WAITING, f"has no result from {whom}"
        )


# Narration: the sentences for the steps above. None of them decides anything.

KEY = "IETF Idempotency-Key draft: a new request gets a new key, a retry sends the same key"
REPLAY = "Stripe, Idempotent Requests: the first result is stored and repeated for the same key"
CONFLICT = "IETF Idempotency-Key draft: 409 while the first request with the key is in progress"
MISUSE = "IETF Idempotency-Key draft: 422 if a key is reused for a different request"
RETRY = "Brooker 2015: a failed call is retried, and each retry waits longer"
SIGNED = "Stripe, Webhooks: a receiver checks the provider's signature before it uses a webhook"
PRUNED = "Stripe, Idempotent Requests: old keys are deleted and then count as new"
SETTLE = "a second provider may charge only if the first one never has and never will"


def why_ask_for_refund(me: Payer) -> Explanation:
    narration = f"{me.title} decides to ask for a partial refund of the payment {me.key}."
    return Explanation(narration=narration)


def why_forge(me: Payer) -> str:
    return f"{me.title} wants the gateway to believe that the payment {me.key} has succeeded"


def why_overloaded(me: Provider) -> str:
    return f"{me.title} is overloaded and does not make this charge"


def why_repeat_result(me: Provider, key: str) -> Explanation:
    return Explanation(f"{me.title} has already processed the payment {key}", ONCE)


def why_capture(me: Provider, keys: list[str]) -> Explanation:
    if not keys:
        return Explanation(narration=f"{me.title} has nothing left to charge.")
    payments = f"the payment{'s' if len(keys) > 1 else ''} {', '.join(keys)}"
    return Explanation(narration=f"{me.title} charges the card for {payments}.")


def why_report_capture(me: Provider, payment: str) -> str:
    return f"{me.title} has charged the card {_times(me.taken[payment])} for the payment {payment}"


def why_report_state(me: Provider, key: str, state: str) -> Explanation:
    why = f"the records of {me.title} say “{state}” for the payment {key}"
    return Explanation(why, SETTLE if state == VOIDED else "")


def why_already_refunded(me: Provider, payment: str) -> Explanation:
    return Explanation(f"{me.title} has already paid the refund of the payment {payment}", ONCE)


def why_refunded(me: Provider, payment: str, count: int) -> str:
    return f"{me.title} has paid the refund of the payment {payment} {_times(count)}"


def why_number_payment(me: Gateway, key: str) -> Explanation:
    narration = f"{me.title} takes the request for a new payment and calls it {key}."
    return Explanation(narration=narration)


def why_reject_reused_key(key: str) -> Explanation:
    return Explanation(f"the key {key} belongs to a payment of another amount", MISUSE)


def why_repeat_answer(me: Gateway, key: str) -> Explanation:
    return Explanation(f"the stored result of the payment {key} is “{me.book[key]}”", REPLAY)


def why_start_payment(me: Gateway, step: str) -> str:
    if step == CALL:
        return f"{me.title} must now process the payment {me.current}"
    return f"{me.title} has crashed and does not know whether the payment {me.current} was charged"


def why_not_call(me: Gateway) -> Explanation:
    why = f"the circuit breaker for {_provider(me)} is open"
    return Explanation(why, narration=f"{me.title} does not call {_provider(me)}, because {why}.")


def why_call(me: Gateway) -> Explanation:
    provider, payment = _provider(me), f"the payment {me.current}"
    narration = f"{me.title} calls {provider} about {payment}."
    if me.step == CALL:
        why = f"the card is not charged for {payment} yet {_attempt(me)}"
        return Explanation(why, RETRY if me.tried > 1 else "", narration)
    if me.step == VOID:
        why = f"{provider} must promise never to charge {payment}"
    else:
        why = f"{me.title} must know whether {provider} has charged {payment}"
    return Explanation(f"{why} (attempt {me.tried} of {QUESTIONS})", SETTLE, narration)


def why_wait_for_provider(me: Gateway) -> str:
    return f"{me.title} stops waiting if {_provider(me)} does not answer"


def why_ignore_result(me: Gateway, sender: str) -> str:
    return f"{me.title} no longer waits for this answer from {me.name_of(sender)}"


def why_not_retry_declined(me: Gateway) -> str:
    return f"{_provider(me)} has declined the payment, and a declined payment is not retried"


def why_leave_after_void(me: Gateway) -> str:
    return f"{_provider(me)} has voided the payment {me.current} and will never charge it"


def why_charge_was_refused(me: Gateway) -> str:
    return f"{_provider(me)} answered the charge with error 503 {_attempt(me)}"


def why_charge_is_unknown(me: Gateway) -> str:
    return f"{_provider(me)} has no record of the payment {me.current}"


def why_leave_without_void(me: Gateway) -> str:
    return f"{_provider(me)} has not charged the card for the payment {me.current} so far"


def why_void(me: Gateway) -> str:
    return f"{why_charge_is_unknown(me)}, but the charge may still arrive"


def why_in_doubt(me: Gateway) -> Explanation:
    provider = _provider(me)
    doubt = f"does not know whether {provider} has charged the card"
    return Explanation(narration=f"{me.title} gets no answer from {provider} in time and {doubt}.")


def why_charge_timed_out(me: Gateway) -> str:
    return f"{_provider(me)} did not answer the charge {_attempt(me)}"


def why_ask_again(me: Gateway) -> str:
    return f"{_provider(me)} has not answered question {me.tried} of {QUESTIONS}"


def why_review(me: Gateway) -> str:
    return f"{_provider(me)} has answered none of {QUESTIONS} questions"


def why_half_open(me: Gateway, provider: str) -> Explanation:
    name = me.name_of(provider)
    test = f"the next charge tests whether {name} works again"
    return Explanation(narration=f"The circuit breaker for {name} becomes half-open: {test}.")


def why_answer(me: Gateway) -> Explanation:
    result = f"the result of the payment {me.current}"
    return Explanation(f"{result} is stored", REPLAY, f"{me.title} stores {result}: {me.result}.")


def why_delete_key(me: Gateway) -> str:
    return f"the key {me.current} is deleted {KEY_LIFETIME} ticks after its payment"


def why_reject_webhook(me: Gateway, sender: str) -> Explanation:
    narration = f"{me.title} rejects a forged webhook from {me.name_of(sender)}."
    return Explanation("the webhook does not carry the signature of a provider", SIGNED, narration)


def why_ask_both_providers(me: Gateway, payment: str) -> str:
    return f"{me.title} has not stored which provider has charged the payment {payment}"


def why_confirm_refund(me: Gateway, provider: str, payment: str) -> str:
    return f"{me.name_of(provider)} has paid the refund of the payment {payment}"


def _provider(me: Gateway) -> str:
    return me.name_of(me.provider)


def _attempt(me: Gateway) -> str:
    return f"(attempt {me.tried} of {me.protocol.attempts})"


def _times(count: int) -> str:
    return "once" if count == 1 else f"{count} times"


def _payment_cell(key: str, state: CellState) -> Cell:
    return Cell(payment_of(key), payment_of(key), state)


def _lines_of(view: View, key: str) -> dict[tuple[str, str, int], str]:
    """The cells of a violation: each time that a provider has made this charge or refund."""
    providers = view.each(Provider)
    return {(one.id, key, n): "" for one in providers for n in range(one.taken.get(key, 0))}


class Payments(ServiceCalls):
    """Payments through a gateway to two providers; each precaution can be switched off."""

    title = "Payment gateway"
    family = "Services"
    shelf = 92
    links = "may lose, delay and duplicate messages; gateway and providers keep records on disk"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Payer, Gateway, Provider)
    messages = (Pay, Answer, Charge, Query, Result, Webhook, Refund, Refunded)

    keys: bool = switch(
        True,
        label="Idempotency keys",
        help="The gateway and the providers recognise a repeated request by its key and do not "
        "charge again.",
    )
    record: bool = switch(
        True,
        label="Record first",
        help="The gateway stores each payment before it calls a provider.",
    )
    failover: str = choice(
        "query",
        "naive",
        "unfenced",
        "none",
        label="Failover",
        help="What the gateway does if P1 does not answer: “query” makes sure that P1 never "
        "charges, “unfenced” only asks P1, “naive” calls P2 immediately, “none” never calls P2.",
    )
    webhooks: bool = switch(
        False,
        label="Webhooks",
        help="Providers report every change of a charge to the gateway without being asked.",
    )
    schedulers: int = param(
        0,
        lo=0,
        hi=2,
        label="Schedulers",
        help="This many schedulers request the same scheduled payments; with 0 a client pays.",
    )
    dates: int = param(
        1,
        lo=1,
        hi=4,
        label="Payments",
        help="Each client or scheduler requests this many payments, one after the other.",
    )
    declined: bool = switch(
        False, label="Card declined", help="The bank declines every charge at both providers."
    )
    errors: int = param(
        0,
        lo=0,
        hi=20,
        label="503 errors at P1",
        help="P1 answers this many charges with error 503 before it works normally.",
    )

    def seats(self) -> list[Seat]:
        months = ("december", "january", "february", "march")
        keys = [f"rent-{m}" if self.schedulers else f"order-{k}" for k, m in enumerate(months, 1)]
        due = {"key": keys[0], "later": keys[1 : self.dates]}
        fired = [Seat(f"s{i}", Payer, f"Scheduler {i}", due) for i in (1, 2)][: self.schedulers]
        payers = fired or [Seat("client", Payer, "Client", due)]
        p1, p2 = Seat("p1", Provider, "P1", {"broken": self.errors}), Seat("p2", Provider, "P2")
        return [*payers, Seat("gateway", Gateway, "Gateway"), p1, p2]

    def tolerates(self) -> Budget:
        if not self.keys:
            return Budget(
                nothing="Without idempotency keys nothing is guaranteed: every retry is a new "
                "payment."
            )
        if self.failover in ("naive", "unfenced"):
            free = faults(Fault.DROP) if self.failover == "unfenced" else faults()
            return Budget(free=free, delay=(self.timeout - 1) // 2)
        crash = faults(Fault.CRASH)
        return Budget(len(self.places) if self.record else 0, crash, self.faults - crash)

    def result_of(self, view: View) -> str:
        """Which providers have charged the card; of a single payment, also how it has ended."""
        counts = {one.title: len(one.charge_counts()) for one in view.each(Provider) if one.taken}
        if counts and self.dates > 1:
            where = listed(f"{count} at {title}" for title, count in counts.items())
            total = sum(counts.values())
            return f"The card is charged for {total} of {self.dates} payments: {where}."
        said = (
            f"{with_verb(counts)} charged the card once." if counts else "The card is not charged."
        )
        told = {one.told for one in view.each(Payer)}
        outcome = OUTCOMES.get(told.pop()) if len(told) == self.dates == 1 else None
        return f"{said} {outcome}" if outcome else said

    def charges(self, view: View) -> list[str]:
        """The keys of all charges at both providers; a key charged twice stands there twice."""
        return [key for key in self.made(view) if not key.startswith(REFUND)]

    def made(self, view: View) -> list[str]:
        """The keys of all charges and refunds, each as often as it was made."""
        books = [one.taken.items() for one in view.each(Provider)]
        return [key for book in books for key, times in book for _ in range(times)]

    @state_view(
        "How often was the card charged?", keep=True, final="money moved", held="record",
        missing="request",
    )  # fmt: skip
    def books(self, view: Scene) -> Ledger:
        """With `keep`, the lines stand in the order in which they first appeared."""
        rows: dict[tuple[str | int, ...], tuple[str, Cell]] = {}
        sent = Counter((one.receiver, one.message) for one in view.sent("gateway"))
        for (to, message), times in sent.items():
            if isinstance(message, Charge):
                text = f"Gateway asks {view.nodes[to].title}" + f" {how_often(times)}" * (times > 1)
                rows[to, message.key] = (text, _payment_cell(message.key, MISSING))
        for one in view.each(Provider):
            for key, times in one.taken.items():
                does = "pays a refund" if key.startswith(REFUND) else "charges the card"
                line = (f"{one.title} {does}", _payment_cell(key, FINAL))
                rows.update(((one.id, key, number), line) for number in range(times))
            for key, state in one.charges.items():
                if state in (VOIDED, "declined"):
                    text = f"{one.title} stores “{state}”"
                    rows[one.id, key, state] = (text, _payment_cell(key, HELD))
        book, charges = view.get("gateway", Gateway).book, Counter(self.charges(view))
        for key, status in book.items():
            if not status.startswith(AT):
                rows[key, status] = (f"Gateway stores “{status}”", _payment_cell(key, HELD))
        note = f"for {quantity(len(charges), 'payment')}" if charges else ""
        totals = {
            CHARGED: Cell(
                quantity(charges.total(), "charge"), None, FINAL if charges else HELD, note
            ),
            RECORDED: Cell(quantity(list(book.values()).count(SUCCEEDED), "charge")),
        }
        return Ledger(rows, totals=totals, headings=("step", "payment"))

    @safety("Each payment is charged at most once", title="At-most-once charge")
    def charged_once(self, view: View) -> str | None:
        charges = self.charges(view)
        twice = [key for key in charges if charges.count(key) > 1]
        if not twice:
            return None
        said = f"The payment {twice[0]} has been charged {charges.count(twice[0])} times."
        return Violation(said, cells=_lines_of(view, twice[0]))

    @safety(
        "A payment that is reported as “succeeded” has been charged exactly once",
        title="Exactly-once charge",
    )
    def told_truth(self, view: View) -> str | None:
        charges = self.charges(view)
        for one in view.each(Payer):
            if one.told == SUCCEEDED and (times := charges.count(one.key)) != 1:
                said = f"{one.title} was told that the payment {one.key} has succeeded"
                said += f", but the card was charged {times} times."
                return Violation(said, cells={CHARGED: ""})
        return None

    @safety(
        "The final status of a payment never changes, and there are no more receipts than payments",
        title="Stability",
    )
    def settled(self, view: View) -> str | None:
        one = view.get("gateway", Gateway)
        said = [f"A final status has changed ({change})." for change in one.changed]
        if one.receipts > self.dates:
            payments = quantity(self.dates, "payment")
            said.append(f"The gateway has sent {one.receipts} receipts for {payments}.")
        return Violation(" ".join(said), cells={RECORDED: ""}) if said else None

    @safety(
        "Once the system is idle, the gateway is up and every payment has succeeded or failed, the "
        "gateway and the providers have recorded the same number of charges",
        title="Reconciliation",
    )
    def books_agree(self, view: View) -> str | None:
        book, taken = view.get("gateway", Gateway).book, len(self.charges(view))
        booked = list(book.values()).count(SUCCEEDED)
        rest = view.idle and "gateway" not in view.down and set(book.values()) <= set(ENDED)
        charges = quantity(taken, "charge")
        said = f"The providers have recorded {charges}, but the gateway has recorded {booked}."
        if not rest or booked == taken:
            return None
        return Violation(said, cells={CHARGED: "", RECORDED: "The two totals differ"})

    @safety("No refund is paid more than once", title="At-most-once refund")
    def refunded_once(self, view: View) -> str | None:
        refunds = [key for key in self.made(view) if key.startswith(REFUND)]
        twice = [key for key in refunds if refunds.count(key) > 1]
        if not twice:
            return None
        payment = twice[0].removeprefix(REFUND)
        said = f"The refund of the payment {payment} has been paid {refunds.count(twice[0])} times."
        return Violation(said, cells=_lines_of(view, twice[0]))

    @liveness(
        "Every payment ends as succeeded, failed, or in review, and every payer learns the result "
        "or gives up",
        title="Termination",
    )
    def ends(self, view: View) -> str | None:
        book = view.get("gateway", Gateway).book.items()
        left = [
            f"the payment {key} is unfinished at the gateway"
            for key, at in book
            if at.startswith(AT)
        ]
        busy = [one.title for one in view.each(Payer) if one.later or not one.told]
        left += [f"{title} has no result for a request" for title in busy]
        return f"{'; '.join(left)}." if left else None

    mutations = {
        "short-lived-keys": Mutation(
            "The gateway deletes idempotency keys while clients still retry",
            "A retry that arrives after the deletion is a new payment.",
            ("charged_once", "told_truth"),
        ),
        "unsigned-webhooks": Mutation(
            "The gateway accepts webhooks without a provider's signature",
            "A customer can report a payment that was never made.",
            ("told_truth", "books_agree"),
        ),
    }

    free_play = FreePlay(button=False)
    presets = (
        Preset(
            "failover",
            "Double charge after a naive failover",
            "attempts=1&failover=naive&do=drop:p1~gateway.Result",
            "P1 charges the card, but its answer is dropped. The gateway turns to P2, and P2 "
            "charges the card again.",
            "Set “Failover” to “query”: the gateway first asks P1, and the card is charged once.",
            action=Action(
                "Set “Failover” to “query”",
                "attempts=1&do=drop:p1~gateway.Result",
                ("charged_once=holds", "p2.taken={}"),
            ),
        ),
        Preset(
            "query-first",
            "Safe failover: the gateway asks P1 first",
            "attempts=1&do=drop:p1~gateway.Result",
            "P1 charges the card, but its answer is dropped. The gateway asks P1 about the "
            "payment, learns that the card is charged, and never calls P2.",
            "Drop the Charge to P1 instead of P1's answer: P1 then promises never to charge the "
            "card for this payment, and P2 charges the card.",
            action=Action(
                "Drop the Charge to P1 instead",
                "attempts=1&do=drop:gateway~p1.Charge",
                ("p1.charges~voided", "p2.charges~captured"),
            ),
        ),
        Preset(
            "happy",
            "No faults: the card is charged once",
            "",
            "The gateway stores the payment, P1 charges the card, and the gateway stores the "
            "result before it answers the client. The payment takes 4 messages.",
            "Drop P1's answer: the gateway repeats the charge, and the card is still charged once.",
            action=Action(
                "Drop P1's answer",
                "do=drop:p1~gateway.Result",
                ("charged_once=holds", "client.told=succeeded", "sent=6"),
            ),
        ),
        Preset(
            "backoff",
            "Exponential backoff after three errors",
            "errors=3",
            "P1 answers three charges with error 503. The gateway waits 4, 8 and 16 ticks before "
            "its three retries, and the last retry succeeds.",
            "Turn on “Jitter”: each retry then waits a random time, at most 4, 8 and 16 ticks.",
            action=Action(
                "Turn on “Jitter”",
                "&jitter=1",
                ("client.told=succeeded", "tick 15: sent gateway~p1.Charge.3"),
            ),
        ),
        Preset(
            "breaker",
            "A circuit breaker stops the calls to P1",
            "dates=4&errors=3&breaker=3&patience=200",
            "After three errors in a row the gateway's circuit breaker stops all charges to P1. "
            "Payments 1 and 2 go to P2. Payment 3 goes to P1 as a test and succeeds.",
            "Set “503 errors at P1” to 16: the test fails, and P2 makes all four charges.",
            action=Action(
                "Set “503 errors at P1” to 16",
                "dates=4&errors=16&breaker=3&patience=200",
                ("p1.taken={}", "p2.taken~order-3", "p2.taken~order-4"),
            ),
        ),
        Preset(
            "no-breaker",
            "A long outage without a circuit breaker",
            "dates=4&errors=16&patience=200",
            "P1 answers every charge with error 503. For each of four payments the gateway tries "
            "P1 four times before it turns to P2.",
            "Set “Circuit breaker threshold” to 3: P1 receives 4 charges instead of 16.",
            action=Action("Set “Circuit breaker threshold” to 3", "&breaker=3", ("p1.broken=12",)),
        ),
        Preset(
            "response-lost",
            "Idempotency key: a client's retry charges once",
            "do=drop:gateway~client.Answer",
            "The gateway's answer to the client is dropped. The client repeats its request with "
            "the same key and gets the stored answer. The card is charged once.",
            "Turn off “Idempotency keys”: the card is charged twice.",
            action=Action("Turn off “Idempotency keys”", "&keys=0", ("charged_once=violated",)),
        ),
        Preset(
            "no-keys",
            "No idempotency keys: a retry charges twice",
            "keys=0&do=drop:gateway~client.Answer",
            "The gateway's answer is dropped, and the client repeats its request. Without a key "
            "the gateway takes the request for a new payment and charges the card again.",
            "Turn on “Idempotency keys”: the gateway repeats its stored answer, and the card is "
            "charged once.",
            action=Action(
                "Turn on “Idempotency keys”",
                "do=drop:gateway~client.Answer",
                ("charged_once=holds", "client.told=succeeded"),
            ),
        ),
        Preset(
            "result-lost",
            "P1's answer is lost: the retry charges once",
            "do=drop:p1~gateway.Result",
            "P1 charges the card, but its answer is dropped. The gateway repeats the charge. P1 "
            "recognises the reference and does not charge the card again.",
            "Turn off “Idempotency keys”: P1 takes the repeated charge for a new one and charges "
            "the card twice.",
            action=Action("Turn off “Idempotency keys”", "&keys=0", ("charged_once=violated",)),
        ),
        Preset(
            "crash",
            "The gateway crashes and recovers the payment",
            "do=crash:gateway@7&do=recover:gateway@10",
            "The gateway crashes before it stores P1's result. The restarted gateway finds the "
            "unfinished payment in its records and asks P1 about it.",
            "Crash the gateway at tick 3, before it calls P1: the restarted gateway learns that "
            "P1 has no record and sends the charge.",
            action=Action(
                "Crash the gateway earlier",
                "do=crash:gateway@3&do=recover:gateway@10",
                ("charged_once=holds", "client.told=succeeded", "tick 14: sent gateway~p1.Charge"),
            ),
        ),
        Preset(
            "no-record",
            "A crash leaves a charge unrecorded",
            "record=0&tries=1&do=crash:gateway@7&do=recover:gateway@9",
            "The gateway crashes after P1 has charged the card. The gateway had not stored the "
            "payment, so after its restart it has no record of the charge.",
            "Turn on “Record first”: the restarted gateway asks P1 and records the charge.",
            action=Action(
                "Turn on “Record first”",
                "tries=1&do=crash:gateway@7&do=recover:gateway@9",
                ("books_agree=holds", "gateway.book~succeeded"),
            ),
        ),
        Preset(
            "schedulers",
            "Two schedulers, one key, one charge",
            "schedulers=2",
            "Two schedulers request the same payment at the same time. Both form the same key "
            "from schedule and due date, so the gateway charges the card once.",
            "Turn off “Idempotency keys”: the card is charged twice.",
            action=Action("Turn off “Idempotency keys”", "&keys=0", ("charged_once=violated",)),
        ),
        Preset(
            "due-dates",
            "A restarted scheduler charges nothing twice",
            "schedulers=2&dates=3&do=crash:s1@20&do=recover:s1@70",
            "Scheduler 1 is down for 50 ticks and then requests payments that Scheduler 2 has "
            "already requested. The keys are the same, so no date is charged twice.",
            "Turn off “Idempotency keys”: three due dates lead to six charges.",
            action=Action(
                "Turn off “Idempotency keys”",
                "&keys=0",
                ("charged_once=violated", "gateway.receipts=6"),
            ),
        ),
        Preset(
            "other-amount",
            "A key reused for another amount is rejected",
            "do=request:client:reuse@12",
            "The client reuses an idempotency key with a different amount. The gateway answers "
            "with error 422 and charges nothing more.",
            "Reuse the key at tick 2, while the first payment is in progress: the gateway answers "
            "with error 422 too.",
            action=Action(
                "Reuse the key at tick 2",
                "do=request:client:reuse@2",
                (
                    "charged_once=holds",
                    "client.told=succeeded",
                    "tick 3: sent gateway~client.Answer",
                ),
            ),
        ),
        Preset(
            "late-request",
            "A delayed request charges again after failover",
            "attempts=1&failover=unfenced&do=delay:gateway~p1.Charge:20",
            "P1 has no record of the payment, so P2 charges the card. Then the delayed charge "
            "reaches P1, and P1 charges the card as well.",
            "Set “Failover” to “query”: P1 promises never to charge the card, and only P2 does.",
            action=Action(
                "Set “Failover” to “query”",
                "attempts=1&do=delay:gateway~p1.Charge:20",
                ("p1.charges~voided", "p2.charges~captured"),
            ),
        ),
        Preset(
            "webhooks",
            "Duplicate and reordered webhooks do no harm",
            "webhooks=1&do=copy:p1~gateway.Webhook.2&do=delay:p1~gateway.Webhook:9",
            "P1's webhook “captured” arrives twice, and the older webhook “processing” arrives "
            "last. The gateway still sends one receipt and keeps the status “succeeded”.",
            "Drop P1's answer to the charge: the webhook alone completes the payment.",
            action=Action(
                "Drop P1's answer to the charge",
                "&do=drop:p1~gateway.Result",
                ("client.told=succeeded", "sent=6", "tick 6: dropped p1~gateway.Result"),
            ),
        ),
        Preset(
            "expired-key",
            "An expired idempotency key: charged twice",
            "mutation=short-lived-keys&do=drop:gateway~client.Answer",
            "Here the gateway deletes each idempotency key 10 ticks after the payment. The "
            "client's retry arrives later, and the gateway takes it for a new payment: the card "
            "is charged twice.",
            "Fix the bug: the gateway still knows the key and repeats its stored answer.",
            action=Action(
                "Fix the bug",
                "do=drop:gateway~client.Answer",
                ("charged_once=holds", "client.told=succeeded"),
            ),
        ),
        Preset(
            "forged-webhook",
            "A forged webhook confirms a declined payment",
            "mutation=unsigned-webhooks&declined=1&webhooks=1&do=request:client:forge@3",
            "Here the gateway does not check who has sent a webhook. The bank declines the card, "
            "but the client forges a webhook about a successful charge. The gateway confirms the "
            "payment.",
            "Fix the bug: the gateway rejects the webhook, and the payment fails.",
            action=Action(
                "Fix the bug",
                "declined=1&webhooks=1&do=request:client:forge@3",
                ("told_truth=holds", "client.told=failed"),
            ),
        ),
        Preset(
            "refund",
            "A retried refund is paid exactly once",
            "do=request:client:refund@10&do=drop:gateway~client.Answer.2",
            "The client asks for a refund, but the confirmation is dropped. The client asks again, "
            "and P1 recognises the refund and does not pay a second time.",
            "Turn off “Idempotency keys”: P1 takes the repeated request for a new refund and "
            "pays twice.",
            action=Action("Turn off “Idempotency keys”", "&keys=0", ("refunded_once=violated",)),
        ),
    )
