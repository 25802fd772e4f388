"""Payment gateway: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this
from protocols.services.side_effect_texts import how_often

from .._shared.breaker_texts import open_breaker
from .constants import CALL
from .display import payment_of, result_of
from .messages import FAILED, REFUND, REVIEW
from .payer import Payer
from .provider import Provider
from .rules import Gateway

if TYPE_CHECKING:
    from . import Payments

USE_KEYS = WayOut("Turn on idempotency keys", parameters="keys=1")
ASK_FIRST = WayOut("Set “Failover” to “query”", parameters="failover=query")
RECORD_FIRST = WayOut("Turn on “Record first”", parameters="record=1")


@situation
def how_things_stand(protocol: Payments, view: NetworkView) -> str | Problem:
    if view.broken:
        return _missing_precaution(protocol, view)
    return _blocked(protocol, view) or _running(view) or _settled(protocol, view)


def _missing_precaution(protocol: Payments, view: NetworkView) -> Problem:
    """Without a sentence or a way out, the property's sentence and the usual button are shown."""
    key, times = next(iter(Counter(protocol.made(view)).most_common(1)), ("", 0))
    did = "the refund was paid" if key.startswith(REFUND) else "the card was charged"
    harm = f"{did} {how_often(times)} for {payment_of(key)}" if times > 1 else ""
    if not protocol.keys:
        cause = "Without idempotency keys, a repeated request counts as a new one"
        return Problem("Broken", harm and f"{cause}: {harm}.", USE_KEYS)
    if protocol.failover in ("naive", "unfenced") and view.get("p2", Provider).taken:
        cause = "The Gateway turned to P2 without voiding the charge at P1"
        return Problem("Broken", harm and f"{cause}, so {harm}.", ASK_FIRST)
    if not protocol.record and "gateway" in view.faulty:
        return Problem("Broken", way_out=RECORD_FIRST)
    return Problem("Broken")


def _blocked(protocol: Payments, view: NetworkView) -> Problem | None:
    payers = list(view.each(Payer))
    busy = [one for one in payers if one.is_busy and one.id not in view.down]
    if problem := view.blocked("no payment gets a result", "gateway", busy or payers, 1):
        return problem
    gateway = view.get("gateway", Gateway)
    if protocol.failover == "naive":
        return view.blocked("the Gateway cannot charge the card", gateway, ("p1", "p2"), 1)
    skips_p1 = protocol.failover != "none" and not gateway.may_call("p1")
    provider = gateway.provider or ("p2" if skips_p1 else "p1")
    unknown = f"the Gateway cannot learn whether {view.name_of(provider)} has charged the card"
    consequence = unknown if gateway.current else "the Gateway cannot charge the card"
    return view.blocked(consequence, gateway, [provider])


def _running(view: NetworkView) -> str:
    gateway = view.get("gateway", Gateway)
    if gateway.current:
        key, provider = payment_of(gateway.current), view.name_of(gateway.provider)
        if gateway.result:
            return f"The Gateway stores the result for {key}: {gateway.result}."
        if gateway.step != CALL:
            return f"The Gateway must find out whether {provider} has charged the card for {key}."
        again = " again" if gateway.tried + (not gateway.waiting) > 1 else ""
        said = f"The Gateway asks {provider}{again} to charge the card for {key}."
        return f"{said}{open_breaker(gateway)}"
    for one in view.up(Payer):
        if not one.told:
            what = "the refund of" if one.key.startswith(REFUND) else "the result for"
            return f"{one.title} waits for {what} {payment_of(one.key)}."
    return ""


def _settled(protocol: Payments, view: NetworkView) -> str:
    said = result_of(protocol, view)
    last = max(view.each(Payer), key=lambda one: one.payments)
    if protocol.payments(view) > 1 and last.told == REVIEW:
        return f"{said} A person must check {payment_of(last.key)}."
    if protocol.payments(view) > 1 and last.told == FAILED:
        return f"{said} The payment for {payment_of(last.key)} has failed."
    return said + open_breaker(view.get("gateway", Gateway))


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
