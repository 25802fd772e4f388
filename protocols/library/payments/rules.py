"""Payment gateway: the fields and handlers of the gateway.

The messages are in `messages.py`, the client in `payer.py`, and the providers in `provider.py`.
Backoff and circuit breakers are in `protocols/services/service_calls.py`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import durable, recovered, timeout, upon
from protocols.services.service_calls import NodeWithBreakers

from . import narration
from .constants import ASK, CALL, KEY_LIFETIME, QUESTIONS, RESOLVE, VOID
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

if TYPE_CHECKING:
    from . import Payments

AT = "at "  # in the gateway's records, before the provider that it has turned to
ENDED = (SUCCEEDED, FAILED)
PROVIDERS = ("p1", "p2")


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
        """{self} receives the request for the payment {key}."""
        self.arrivals += 1
        key = self.payment_for(pay.key)
        if key not in self.amounts:
            self.amounts[key] = pay.amount
            if key != pay.key:
                self.because(narration.why_number_payment(self, key))
        if pay.amount != self.amounts[key]:
            self.send(sender, Answer(pay.key, REUSED), narration.why_reject_reused_key(key))
        elif key in self.open:
            self.send(
                sender,
                Answer(pay.key, BUSY),
                f"the payment {key} is in progress",
                narration.CONFLICT,
            )
        elif key in self.book:
            self.send(
                sender, Answer(pay.key, self.book[key]), narration.why_repeat_answer(self, key)
            )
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
        self.because(f"the last payment ended {KEY_LIFETIME} ticks ago", narration.PRUNED)

    # Calls to the providers: retries and failover

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and looks for unfinished payments in its records."""
        # Only the recorded provider can have charged: the gateway records P2 after P1's void.
        unfinished = {key: at for key, at in self.book.items() if at.startswith(AT)}
        self.open = {key: (at.removeprefix(AT), RESOLVE) for key, at in unfinished.items()}
        self.start_next_payment()

    def start_next_payment(self) -> None:
        self.current = self.provider = self.step = self.result = ""
        self.waiting = False
        if self.open:
            self.current = min(self.open)
            self.provider, step = self.open[self.current]
            self.schedule(step, narration.why_start_payment(self, step))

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
            blocked = narration.why_not_call(self)
            self.narrate(blocked.narration)
            self.fail_over(blocked.why)
            return
        self.tried, self.waiting = self.tried + 1, True
        why = narration.why_call(self)
        self.narrate(why.narration)
        if self.step == CALL:
            self.send(self.provider, Charge(self.current), why)
        else:
            self.send(self.provider, Query(self.current, VOID if self.step == VOID else ASK), why)
        self.set_timer("silence", self.protocol.timeout, why=narration.why_wait_for_provider(self))

    @upon(Result)
    def on_result(self, sender: str, result: Result) -> None:
        """{self} receives the answer “{state}” about the payment {key} from {sender}."""
        if result.state == OVERLOADED:
            self.narrate(f"{self.title} receives error 503 from {self.name_of(sender)}.")
        is_awaited = (result.key, sender) == (self.current, self.provider) and self.waiting
        if result.state == CAPTURED:
            self.record_capture(result.key)
        elif not is_awaited:
            self.because(narration.why_ignore_result(self, sender))
        elif result.state == DECLINED:
            self.finish(FAILED, narration.why_not_retry_declined(self))
        elif result.state == VOIDED:
            self.fail_over(narration.why_leave_after_void(self))
        elif result.state == OVERLOADED and self.step == CALL:
            self.retry_charge(narration.why_charge_was_refused(self))
        elif result.state == NO_RECORD and self.step == RESOLVE:
            self.schedule(
                CALL if self.may_call(sender) else VOID, narration.why_charge_is_unknown(self)
            )
        elif result.state == NO_RECORD and self.step == ASK:
            if self.protocol.failover == "unfenced":
                self.fail_over(narration.why_leave_without_void(self))
            else:
                self.schedule(VOID, narration.why_void(self))

    @timeout("silence", title="provider timeout", countdown=True)
    def on_provider_timeout(self) -> None:
        """{self} repeats an unanswered call; the last unanswered question leads to a review."""
        self.because(narration.why_in_doubt(self))
        if self.step == CALL:
            self.retry_charge(narration.why_charge_timed_out(self))
        elif self.tried < QUESTIONS:
            self.schedule(self.step, narration.why_ask_again(self), self.protocol.pause(self.tried))
        else:
            self.finish(REVIEW, narration.why_review(self))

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
        self.because(narration.why_half_open(self, provider))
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
        why = narration.why_answer(self)
        self.narrate(why.narration)
        if asker := self.askers.pop(self.current, ""):
            self.send(asker, Answer(without_number(self.current), self.result), why)
        if self.mutated("short-lived-keys"):
            self.set_timer("expire", KEY_LIFETIME, why=narration.why_delete_key(self))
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
        # Only a wrong rule ends a payment twice, and a property reports it.
        if self.book.get(key) in ENDED:
            self.changed.append(f"{key}: {self.book[key]}, then {status}")
        self.book[key] = status
        self.receipts += status == SUCCEEDED
        self.open.pop(key, None)

    # Webhooks and refunds

    @upon(Webhook)
    def on_webhook(self, sender: str, hook: Webhook) -> None:
        """{self} records the charge that a provider reports in a signed webhook."""
        self.because(narration.why_receive_webhook(self, sender, hook))
        is_signed = sender in PROVIDERS  # stands for a signature that only a provider can make
        if self.mutated("unsigned-webhooks"):
            is_signed = True
        if not is_signed:
            self.because(narration.why_reject_webhook(self, sender))
            return
        if hook.event not in self.seen and hook.state == CAPTURED:
            self.record_capture(hook.key)
        self.seen.add(hook.event)

    @upon(Refund)
    def on_refund(self, sender: str, refund: Refund) -> None:
        """{self} forwards the request to refund the payment {key} to both providers."""
        self.askers[f"{REFUND}{refund.key}"] = sender
        self.send(PROVIDERS, refund, narration.why_ask_both_providers(self, refund.key))

    @upon(Refunded)
    def on_refunded(self, sender: str, done: Refunded) -> None:
        """{self} learns that {sender} has paid the refund of the payment {key}."""
        key = f"{REFUND}{done.key}"
        if asker := self.askers.pop(key, ""):
            self.send(
                asker, Answer(key, REFUNDED), narration.why_confirm_refund(self, sender, done.key)
            )
