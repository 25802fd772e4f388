"""Payment gateway: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation
from protocols.services.idempotence_reason import ONCE

from .._shared.texts.breaker_texts import half_open_breaker
from .constants import CALL, KEY_LIFETIME, QUESTIONS, VOID
from .messages import VOIDED, Webhook

if TYPE_CHECKING:
    from .payer import Payer
    from .provider import Provider
    from .rules import Gateway

KEY = "IETF Idempotency-Key draft: a new request gets a new key, a retry sends the same key"
REPLAY = "Stripe, Idempotent Requests: the first result is stored and returned for the same key"
CONFLICT = "IETF Idempotency-Key draft: 409 while the first request with the key is in progress"
MISUSE = "IETF Idempotency-Key draft: 422 if a key is reused for a different request"
RETRY = "Brooker 2015: a failed call is retried, and each retry waits longer"
SIGNED = "Stripe, Webhooks: a receiver checks the provider's signature before it uses a webhook"
PRUNED = "Stripe, Idempotent Requests: old keys are deleted; a deleted key counts as new"
SETTLE = "a second provider may charge only if the first one never has and never will"


def why_not_pay_now(me: Payer) -> Explanation:
    return Explanation(narration=f"{me.title} must finish its earlier payments first.")


def why_nothing_to_refund(me: Payer) -> Explanation:
    return Explanation(narration=f"{me.title} has no successful payment that could be refunded.")


def why_forge(me: Payer) -> str:
    return f"{me.title} wants the gateway to believe that the payment {me.key} has succeeded"


def why_receive_charge(me: Provider, key: str) -> Explanation:
    narration = f"{me.title} receives the request to charge the card for the payment {key}."
    return Explanation(narration=narration)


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


def why_receive_refund(me: Provider, payment: str) -> Explanation:
    narration = f"{me.title} receives the request for a partial refund of the payment {payment}."
    return Explanation(narration=narration)


def why_already_refunded(me: Provider, payment: str) -> Explanation:
    return Explanation(f"{me.title} has already paid the refund of the payment {payment}", ONCE)


def why_refunded(me: Provider, payment: str, count: int) -> str:
    return f"{me.title} has paid the refund of the payment {payment} {_times(count)}"


def why_number_payment(me: Gateway, key: str) -> Explanation:
    narration = f"{me.title} treats the request as a new payment and names it {key}."
    return Explanation(narration=narration)


def why_reject_reused_key(key: str) -> Explanation:
    return Explanation(f"the key {key} belongs to a payment with a different amount", MISUSE)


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
        why = f"{me.title} knows of no charge for {payment} {_attempt(me)}"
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
    return half_open_breaker(me, provider, "charge")


def why_answer(me: Gateway) -> Explanation:
    result = f"the result of the payment {me.current}"
    return Explanation(f"{result} is stored", REPLAY, f"{me.title} stores {result}: {me.result}.")


def why_delete_key(me: Gateway) -> str:
    return f"the key {me.current} expires {KEY_LIFETIME} ticks after its payment ends"


def why_receive_webhook(me: Gateway, sender: str, hook: Webhook) -> Explanation:
    receives = f"{me.title} receives a webhook from {me.name_of(sender)}"
    return Explanation(narration=f"{receives}: the payment {hook.key} is {hook.state}.")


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
