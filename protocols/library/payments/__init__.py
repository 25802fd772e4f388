"""A payment gateway charges each payment at most once, although requests and answers get lost.

## The idea

A client asks a payment gateway to make a payment, and the gateway asks a provider to charge the
card. Each request and each answer can be lost. A missing answer does not tell the gateway whether
the provider has charged the card. If the gateway simply repeats the request, the customer may pay
twice. If the gateway gives up, the customer may be charged for a payment that is reported as
failed.

The remedy is an idempotency key: a name for one payment, chosen by the client and sent with every
attempt. A receiver that already knows the key does not charge again; it returns its first answer
again.

## One payment, step by step

- The client chooses a key, stores the key, and sends the payment to the gateway.
- The gateway stores the payment as “in progress” before it calls a provider.
- The gateway asks provider P1 to charge the card, and sends the idempotency key along.
- P1 charges the card once for each idempotency key and answers “charged”.
- The gateway stores the result and answers the client.

If an answer is lost, the sender resends its request with the same idempotency key. If a finished
payment is requested again, the gateway returns the stored result, even if the result is a failure.
If a payment is still in progress, the gateway tells the client to ask again later. If a known
idempotency key arrives with a different amount, the gateway answers with an error and charges
nothing. For scheduled payments the key consists of the schedule and the due date, so two schedulers
cannot both charge the card for the same due date.

## Failover to a second provider

An idempotency key prevents a double charge only at one provider, because provider P2 does not know
about P1's charges. Before the gateway turns to P2, the gateway asks P1 about the payment. If P1 has
no record of the payment, the charge request may still be on its way to P1. The gateway therefore
voids the payment at P1, which means that P1 promises never to charge it. The gateway calls P2 only
after P1 has promised never to make the charge. If P1 answers none of the gateway's questions, the
payment ends “in review”, and a person must check it.

## Retries and the circuit breaker

The gateway waits longer before each retry (exponential backoff). Random jitter keeps many clients
from retrying at the same moment. A circuit breaker keeps a provider's outage from spreading to the
gateway and its clients. After several failures in a row, the gateway stops sending charges to the
failing provider. After a pause, the gateway makes one test call.

## Webhooks, refunds and old keys

A provider can report a finished charge with a webhook, a request to a public address of the
gateway. Webhooks can arrive twice, late or in the wrong order. Anyone can send a request to a
public address, so the gateway must check that a provider has signed the webhook. A gateway that
accepts unsigned webhooks also accepts false reports from dishonest customers.

A refund needs an idempotency key just like a charge. If the confirmation of a refund is lost, the
client asks again, and the provider must not pay the money back twice.

Real gateways delete idempotency keys after some time, for example after 24 hours. If a retry
arrives after its key was deleted, the gateway treats the retry as a new payment. The gateway must
therefore keep each key for longer than the client retries.

## What it costs

The gateway writes to its records before each call, and sends extra status queries after a timeout.
Some payments end “in review”, because without a provider's answer nobody can know whether the card
was charged.

## How this model differs from its source

This model follows Stripe's documentation of idempotent requests, and takes the error for a reused
key from the IETF draft. The gateway, its providers and the failover are Parley's own example. A
provider here can void a payment that it has never seen. Not every real provider can void an unknown
payment; without voiding, a failover after a timeout can charge twice. Keys are kept forever, except
with a deliberate bug. The gateway processes one payment at a time, and a provider sends each
webhook only once. Instead of a webhook's signature, the gateway checks the webhook's sender.

An overloaded provider here answers with error 503 before it starts to execute the charge. The
overloaded provider stores nothing, so a retry with the same key can succeed. Once execution has
begun, Stripe's API v1 stores the answer and returns it for every retry with the same key, even if
the answer is error 500.

## What to look for

- With idempotency keys, “Record first” and Failover set to “query”, no lost, late or duplicated
  message and no crash makes a customer pay twice.
- Without idempotency keys, one lost answer is enough for a second charge. Free play starts without
  idempotency keys.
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
from typing import Any

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Seat,
    View,
    Violation,
    choice,
    faults,
    liveness,
    param,
    quantity,
    safety,
    switch,
    usual_request,
)
from protocols.services.service_calls import ServiceCalls

from .._shared.common.subjects import field_of_each
from . import display, lies, situation
from .messages import (
    CAPTURED,
    FAILED,
    REFUND,
    REFUNDED,
    SUCCEEDED,
    Answer,
    Charge,
    Pay,
    Query,
    Refund,
    Refunded,
    Result,
    Webhook,
    without_number,
)
from .payer import Payer
from .presets import PRESETS
from .provider import Provider
from .rules import AT, ENDED, Gateway

MONTHS = ("december", "january", "february", "march")  # of the scheduled payments


def _charges_of(view: View, key: str) -> tuple[str, ...]:
    """Gives the subjects for the providers that have made this charge or refund."""
    providers = (provider for provider in view.each(Provider) if provider.taken.get(key))
    return field_of_each(providers, "taken")


def _lines_of(view: View, key: str) -> dict[tuple[str, str, int], str]:
    """The cells of a violation: each time that a provider has made this charge or refund."""
    providers = view.each(Provider)
    return {(one.id, key, n): "" for one in providers for n in range(one.taken.get(key, 0))}


def _has_charged(_: Payments, view: View) -> bool:
    return any(one.taken for one in view.each(Provider))


def _has_refunded(_: Payments, view: View) -> bool:
    return any(REFUNDED in one.charges.values() for one in view.each(Provider))


def _was_told_succeeded(_: Payments, view: View) -> bool:
    return any(SUCCEEDED in one.results.values() for one in view.honest(Payer))


def _was_told_failed(_: Payments, view: View) -> bool:
    return any(FAILED in one.results.values() for one in view.honest(Payer))


def _has_final_status(_: Payments, view: View) -> bool:
    return any(one in ENDED for one in view.get("gateway", Gateway).book.values())


def _can_reconcile(protocol: Payments, view: View) -> bool:
    book = view.get("gateway", Gateway).book
    is_settled = view.idle and "gateway" not in view.down and set(book.values()) <= set(ENDED)
    return is_settled and (bool(book) or _has_charged(protocol, view))


class Payments(ServiceCalls, parts=(display, lies, situation)):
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
        varied=(True,),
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
        varied=(True,),
    )
    schedulers: int = param(
        0,
        lo=0,
        hi=2,
        label="Schedulers",
        help="This many schedulers request the same scheduled payments; with 0, a client requests "
        "the payments instead.",
    )
    dates: int = param(
        1,
        lo=1,
        hi=4,
        label="Payments",
        help="Each client or scheduler requests this many payments, one after the other.",
    )
    declined: bool = switch(
        False,
        label="Card declined",
        help="The bank declines every charge at both providers.",
        varied=(True,),
    )
    errors: int = param(
        0,
        lo=0,
        hi=20,
        label="503 errors at P1",
        help="P1 answers this many charges with error 503 before it works normally.",
    )

    def key_of(self, number: int) -> str:
        """The idempotency key of a payer's payment; the first has number 1."""
        if not self.schedulers:
            return f"order-{number}"
        return f"rent-{MONTHS[number - 1] if number <= len(MONTHS) else number}"

    def payments(self, view: View) -> int:
        """How many different payments are planned or started."""
        return max(one.payments for one in view.each(Payer))

    def seats(self) -> list[Seat]:
        keys = [self.key_of(number) for number in range(1, self.dates + 1)]
        due = {"key": keys[0], "later": keys[1:]}
        fired = [Seat(f"s{i}", Payer, f"Scheduler {i}", due) for i in (1, 2)][: self.schedulers]
        payers = fired or [Seat("client", Payer, "Client", due)]
        p1, p2 = (
            Seat("p1", Provider, "Provider P1", {"broken": self.errors}),
            Seat("p2", Provider, "Provider P2"),
        )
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

    def charges(self, view: View) -> list[str]:
        """The keys of all charges at both providers; a key charged twice stands there twice."""
        return [key for key in self.made(view) if not key.startswith(REFUND)]

    def made(self, view: View) -> list[str]:
        """The keys of all charges and refunds, each as often as it was made."""
        return [key for one in view.each(Provider) for key in Counter(one.taken).elements()]

    def wrong_result(self, view: View, result: str, charges: int) -> Violation | None:
        """For a payment with this reported result and another number of charges."""
        p1, p2 = (one.taken for one in view.each(Provider))
        for one in view.honest(Payer):
            for key, told in one.results.items():
                if told == result and (times := p1.get(key, 0) + p2.get(key, 0)) != charges:
                    said = f"{one.title} was told that the payment {key} has {result}"
                    said += f", but the card was charged {quantity(times, 'time')}."
                    cells: dict[Any, str] = _lines_of(view, key)
                    cells = cells or {display.CHARGED: ""}
                    return Violation(
                        said, *_charges_of(view, key), f"{one.id}.results", cells=cells
                    )
        return None

    @safety(
        "Each payment is charged at most once",
        title="At-most-once charge",
        trusts=(Provider,),
        premise=_has_charged,
    )
    def charged_once(self, view: View) -> str | None:
        charges = self.charges(view)
        twice = [key for key, times in Counter(charges).items() if times > 1]
        if not twice:
            return None
        said = f"The payment {twice[0]} has been charged {charges.count(twice[0])} times."
        return Violation(said, *_charges_of(view, twice[0]), cells=_lines_of(view, twice[0]))

    @safety(
        "A payment that is reported as “succeeded” has been charged exactly once",
        title="Exactly-once charge",
        trusts=(Provider,),
        premise=_was_told_succeeded,
    )
    def told_truth(self, view: View) -> str | None:
        return self.wrong_result(view, SUCCEEDED, 1)

    @safety(
        "The final status of a payment never changes, and there are no more receipts than payments",
        title="One result per payment",
        trusts=(Gateway, Payer),
        premise=_has_final_status,
    )
    def settled(self, view: View) -> str | None:
        one = view.get("gateway", Gateway)
        said = [f"A final status has changed ({change})." for change in one.changed]
        if one.receipts > self.payments(view):
            payments = quantity(self.payments(view), "payment")
            said.append(f"The gateway has sent {one.receipts} receipts for {payments}.")
        return Violation(" ".join(said), cells={display.RECORDED: ""}) if said else None

    @safety(
        "If the system is idle, the gateway is up and every payment has succeeded or failed, then "
        "the gateway and the providers have recorded the same number of charges",
        title="Reconciliation",
        trusts=(Gateway, Provider),
        premise=_can_reconcile,
    )
    def books_agree(self, view: View) -> str | None:
        book, taken = view.get("gateway", Gateway).book, len(self.charges(view))
        booked = list(book.values()).count(SUCCEEDED)
        charges = quantity(taken, "charge")
        said = f"The providers have recorded {charges}, but the gateway has recorded {booked}."
        if booked == taken or not _can_reconcile(self, view):
            return None
        cells: dict[Any, str] = {display.CHARGED: "", display.RECORDED: ""}
        for one in view.each(Provider):
            for key in (key for key in one.charges if book.get(key) == FAILED):
                if one.charges[key] == CAPTURED:
                    said = f"The gateway has recorded “failed” for {display.payment_of(key)}"
                    said += f", but {one.title} has charged the card."
                    # A total loses its mark with the next payment, but a line keeps it.
                    cells = {**_lines_of(view, without_number(key)), (key, FAILED): ""}
        charges_made = field_of_each(view.each(Provider), "taken")
        return Violation(said, *charges_made, "gateway.book", cells=cells)

    @safety(
        "No refund is paid more than once",
        title="At-most-once refund",
        trusts=(Provider,),
        premise=_has_refunded,
    )
    def refunded_once(self, view: View) -> str | None:
        refunds = [key for key in self.made(view) if key.startswith(REFUND)]
        twice = [key for key, times in Counter(refunds).items() if times > 1]
        if not twice:
            return None
        payment = twice[0].removeprefix(REFUND)
        said = f"The refund of the payment {payment} has been paid {refunds.count(twice[0])} times."
        return Violation(said, *_charges_of(view, twice[0]), cells=_lines_of(view, twice[0]))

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
        busy = [one.title for one in view.each(Payer) if one.is_busy]
        left += [f"{title} has no result for a request" for title in busy]
        return f"{'; '.join(left)}." if left else None

    @safety(
        "A payment that is reported as “failed” is never charged",
        title="No charge after a failure",
        trusts=(Gateway, Provider),
        premise=_was_told_failed,
    )
    def failed_uncharged(self, view: View) -> str | None:
        return self.wrong_result(view, FAILED, 0)

    mutations = {
        "short-lived-keys": Mutation(
            "The gateway deletes idempotency keys while clients still retry",
            "A retry that arrives after the deletion is a new payment.",
            ("charged_once", "told_truth"),
            needs=lambda p: p.keys,
        ),
        "unsigned-webhooks": Mutation(
            "The gateway accepts webhooks without a provider's signature",
            "A customer can report a payment that was never made.",
            ("told_truth", "books_agree"),
        ),
    }

    @usual_request("pay", "Make a payment", "")
    def idle_payers(self, view: View) -> list[Payer] | str:
        return [one for one in view.each(Payer) if not one.is_busy] or "A payment is still running."

    free_play = FreePlay("keys=0", introduction="response-lost")

    presets = PRESETS
