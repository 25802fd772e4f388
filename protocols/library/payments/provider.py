"""Payment gateway: the providers, which charge cards and pay refunds."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Node, durable, timeout, upon

from . import narration
from .constants import VOID
from .messages import (
    CAPTURED,
    DECLINED,
    NO_RECORD,
    OVERLOADED,
    REFUND,
    REFUNDED,
    VOIDED,
    WORKING,
    Charge,
    Query,
    Refund,
    Refunded,
    Result,
    Webhook,
    without_number,
)

if TYPE_CHECKING:
    from . import Payments


class Provider(Node["Payments"]):
    """A provider charges cards; with idempotency keys, once for each reference."""

    chips = ("taken",)
    taken: dict[str, int] = durable({})  # payments and refunds -> how often each was made
    charges: dict[str, str] = durable({})
    pending: list[str] = []
    broken: int = durable(0)

    @upon(Charge)
    def on_charge(self, sender: str, charge: Charge) -> None:
        """{self} starts to charge the card for the payment {key}, unless it knows the key."""
        self.because(narration.why_receive_charge(self, charge.key))
        key, checks_keys = charge.key, self.protocol.keys
        if self.broken:
            self.broken -= 1
            self.send(sender, Result(key, OVERLOADED), narration.why_overloaded(self))
        elif checks_keys and key in self.charges:
            self.send(
                sender, Result(key, self.charges[key]), narration.why_repeat_result(self, key)
            )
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
        self.because(narration.why_capture(self, keys))
        for key in keys:
            payment = without_number(key)
            self.charges[key] = CAPTURED
            self.taken[payment] = self.taken.get(payment, 0) + 1
            self.send("gateway", Result(key, CAPTURED), narration.why_report_capture(self, payment))
            self.send_webhook(key, CAPTURED)

    @upon(Query)
    def on_query(self, sender: str, query: Query) -> None:
        """{self} looks up the payment {key} in its records."""
        key = query.key
        if query.what == VOID and key not in self.charges:
            self.pending = [one for one in self.pending if one != key]
            self.charges[key] = VOIDED
        state = self.charges.get(key, WORKING if key in self.pending else NO_RECORD)
        self.send(sender, Result(key, state), narration.why_report_state(self, key, state))

    @upon(Refund)
    def on_refund(self, sender: str, refund: Refund) -> None:
        """{self} refunds a part of the payment {key}; with idempotency keys, only once."""
        self.because(narration.why_receive_refund(self, refund.key))
        payment, key = refund.key, f"{REFUND}{refund.key}"
        if payment not in self.taken:
            self.because(f"{self.title} has never charged the card for the payment {payment}")
        elif self.protocol.keys and key in self.charges:
            self.send(sender, Refunded(payment), narration.why_already_refunded(self, payment))
        else:
            self.charges[key] = REFUNDED
            self.taken[key] = self.taken.get(key, 0) + 1
            self.send(
                sender, Refunded(payment), narration.why_refunded(self, payment, self.taken[key])
            )

    def send_webhook(self, key: str, state: str) -> None:
        if self.protocol.webhooks:
            webhook = Webhook(key, state, f"{self.id}.{key}.{state}")
            self.send(
                "gateway", webhook, f"the state of the payment {key} has changed to “{state}”"
            )
