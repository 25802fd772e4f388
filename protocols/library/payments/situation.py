"""Payment gateway: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    quantity,
    situation,
    try_this,
)
from protocols.services.service_calls import GIVEN_UP

from .._shared.texts.breaker_texts import open_breaker
from .constants import CALL
from .display import payment_of, result_of
from .messages import CAPTURED, FAILED, REFUND, REVIEW, SUCCEEDED, Answer, Result
from .payer import Payer
from .provider import Provider
from .rules import AT, Gateway

if TYPE_CHECKING:
    from . import Payments

USE_KEYS = WayOut("Use idempotency keys", parameters="keys=1")
ASK_FIRST = WayOut("Query before failover", parameters="failover=query")
RECORD_FIRST = WayOut("Turn on “Record first”", parameters="record=1")


@situation
def how_things_stand(protocol: Payments, view: NetworkView) -> str | Problem:
    if view.broken:
        return _missing_precaution(protocol, view)
    problem = _no_result(protocol, view) or _no_provider(protocol, view)
    return (
        problem
        or _running(protocol, view)
        or _unrecorded_charge(view)
        or as_far_as_fits(_settled(protocol, view), _next_payment(protocol, view))
    )


def _name(payer: Payer) -> str:
    """In the middle of a sentence."""
    return payer.title if " " in payer.title else f"the {payer.title}"


def _subject(payer: Payer) -> str:
    return payer.title if " " in payer.title else f"The {payer.title}"


def _missing_precaution(protocol: Payments, view: NetworkView) -> Problem:
    """Without a sentence or a way out, the property's sentence and the usual button are shown."""
    key, times = next(iter(Counter(protocol.made(view)).most_common(1)), ("", 0))
    did = "the refund was paid" if key.startswith(REFUND) else "the card was charged"
    # The causes are those of the second charge, so the sentence does not count further ones.
    often = "twice" if times == 2 else "more than once"
    harm = f"{did} {often} for {payment_of(key)}" if times > 1 else ""
    if harm and not protocol.keys:
        cause = "Without idempotency keys, a retry is a new request"
        return Problem("Broken", f"{cause}: {harm}.", USE_KEYS)
    if protocol.failover in ("naive", "unfenced") and view.get("p2", Provider).taken:
        cause = "The Gateway tried P2 without voiding P1's charge"
        return Problem("Broken", harm and f"{cause}: {harm}.", ASK_FIRST)
    if not protocol.record and "gateway" in view.faulty:
        return Problem("Broken", way_out=RECORD_FIRST)
    return Problem("Broken")


def _no_result(protocol: Payments, view: NetworkView) -> Problem | None:
    """For a payer that has an open request, or cannot make its next one."""
    for payer in view.each(Payer):
        if not payer.told and not _will_be_answered(view, payer):
            payment = payment_of(payer.key)
            is_made = payer.key in protocol.made(view)
            done = (
                "the refund is{} paid" if payer.key.startswith(REFUND) else "the card is{} charged"
            )
            done = f"{done.format('' if is_made else ' not yet')} for {payment}"
            said = f"{done}, {'but' if is_made else 'and'} {_name(payer)} gets no result"
            problem = view.blocked(said, "gateway", [payer], kind=said)
        else:
            said = f"{_name(payer)} cannot make its next request"
            problem = view.blocked(said, payer, [], kind=said) if payer.later else None
        if problem:
            return problem._replace(way_out=None)
    return None


def _will_be_answered(view: NetworkView, payer: Payer) -> bool:
    return view.reaches("gateway", payer) and (
        payer.id in view.get("gateway", Gateway).askers.values()
        or any(one.receiver == payer.id for one in view.in_flight(Answer))
    )


def _providers(protocol: Payments, gateway: Gateway) -> tuple[str, ...]:
    """Those of which the Gateway needs one."""
    skips_p1 = protocol.failover != "none" and not gateway.may_call("p1")
    provider = gateway.provider or ("p2" if skips_p1 else "p1")
    return ("p1", "p2") if protocol.failover == "naive" else (provider,)


def _no_provider(protocol: Payments, view: NetworkView) -> Problem | None:
    gateway = view.get("gateway", Gateway)
    if not gateway.current:
        for key, status in gateway.book.items():
            if status.startswith(AT):
                said = f"the Gateway cannot finish the payment for {payment_of(key)}"
                return view.blocked(said, gateway, [], kind=said)
        return None
    if gateway.result or _will_report(view, gateway.provider):
        said = f"the Gateway cannot store the result for {payment_of(gateway.current)}"
        return view.blocked(said, gateway, [], kind=said)
    said = f"the Gateway cannot learn whether {view.name_of(gateway.provider)} has charged the card"
    return view.blocked(said, gateway, _providers(protocol, gateway), 1, kind=said)


def _unrecorded_charge(view: NetworkView) -> Problem | None:
    """The customer has paid and gets no receipt, until a person checks the payment."""
    in_review = [key for key, at in view.get("gateway", Gateway).book.items() if at == REVIEW]
    for key in reversed(in_review):
        for one in view.each(Provider):
            if one.charges.get(key) == CAPTURED and not _will_report(view, one.id):
                said = f"{one.title} has charged the card for {payment_of(key)}"
                said += ", but the payment stays in review."
                sides = (f"{one.id}.charges", "gateway.book")
                return Problem("Inconsistent", said, kind=key, subjects=sides)
    return None


def _next_payment(protocol: Payments, view: NetworkView) -> str:
    """A sentence, if it would not succeed."""
    payers = [one for one in view.up(Payer) if one.id not in view.paused]
    if view.blocked("", "gateway", payers, min(len(payers), 1)):
        return "A new payment would get no result."
    providers = _providers(protocol, view.get("gateway", Gateway))
    return "A new payment would not succeed." if view.blocked("", "gateway", providers, 1) else ""


def _will_report(view: NetworkView, provider: str) -> bool:
    return view.reaches(provider, "gateway") and (
        bool(view.get(provider, Provider).pending)
        or any(one.sender == provider for one in view.in_flight(Result))
    )


def _running(protocol: Payments, view: NetworkView) -> str:
    gateway = view.get("gateway", Gateway)
    if gateway.current:
        key, provider = payment_of(gateway.current), view.name_of(gateway.provider)
        if gateway.result:
            outlook = _next_payment(protocol, view) if gateway.result == REVIEW else ""
            return as_far_as_fits(
                f"The Gateway stores the result for {key}: {gateway.result}.", outlook
            )
        if gateway.step != CALL:
            return f"The Gateway must find out whether {provider} has charged the card for {key}."
        again = " again" if gateway.tried + (not gateway.waiting) > 1 else ""
        asks = "will ask" if again and not gateway.waiting else "asks"
        said = f"The Gateway {asks} {provider}{again} to charge the card for {key}."
        return as_far_as_fits(said, open_breaker(gateway))
    for one in view.up(Payer):
        if not one.told:
            what = "the refund of" if one.key.startswith(REFUND) else "the result for"
            return f"{_subject(one)} waits for {what} {payment_of(one.key)}."
    return ""


def _settled(protocol: Payments, view: NetworkView) -> str:
    said = result_of(protocol, view)
    last = max(view.each(Payer), key=lambda one: one.payments)
    # REVIEW and GIVEN_UP are the same value, so `told` does not show whether an answer came.
    if last.told == REVIEW and (protocol.payments(view) > 1 or last.in_review == last.key):
        return as_far_as_fits(said, f"A person must check {payment_of(last.key)}.")
    if protocol.payments(view) > 1 and last.told == FAILED:
        return as_far_as_fits(said, f"The payment for {payment_of(last.key)} has failed.")
    if last.told == GIVEN_UP:
        return as_far_as_fits(said, f"{_subject(last)} has given up on {payment_of(last.key)}.")
    gateway = view.get("gateway", Gateway)
    return as_far_as_fits(said, open_breaker(gateway), _use_of_keys(protocol, view, last.key))


def _use_of_keys(protocol: Payments, view: NetworkView, key: str) -> str:
    """A sentence, if a key has prevented a second charge."""
    gateway = view.get("gateway", Gateway)
    if not protocol.keys or protocol.mutated("short-lived-keys"):
        return ""
    may_retry = protocol.attempts > 1 and not protocol.webhooks
    was_retried = may_retry and gateway.book.get(key) == SUCCEEDED
    if was_retried and any(one.message == Result(key, CAPTURED) for one in view.lost(Result)):
        return "The Gateway's retry had the same key and charged nothing."
    # Not only duplicates: a request that reuses a key for another amount counts too.
    known = gateway.arrivals - len(gateway.amounts)
    return f"The Gateway knew the key of {quantity(known, 'request')}." * (known > 0)


def _payer(view: NetworkView) -> str:
    return view.requested or next(view.each(Payer)).id


@try_this("P1's answer to a charge is dropped", "charged_once=violated", "situation~charged twice")
def result_dropped(protocol: Payments, view: NetworkView) -> list[str]:
    return ["drop:p1~gateway.Result"]


@try_this("The Gateway's answer is dropped", "charged_once=violated", "situation~charged twice")
def answer_dropped(protocol: Payments, view: NetworkView) -> list[str]:
    return [f"drop:gateway~{_payer(view)}.Answer"]


@try_this("The network duplicates the request", "charged_once=violated", "situation~charged twice")
def request_duplicated(protocol: Payments, view: NetworkView) -> list[str]:
    return [f"copy:{_payer(view)}~gateway.Pay"]
