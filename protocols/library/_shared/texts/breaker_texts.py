"""Sentences about the circuit breakers of a service."""

from __future__ import annotations

from typing import Any

from protocols.kernel import Explanation
from protocols.services.circuit_breaker import OPEN
from protocols.services.service_calls import NodeWithBreakers


def open_breaker(me: NodeWithBreakers[Any], consequence: str = "") -> str:
    """A sentence; empty if no circuit breaker is open."""
    service = next((name for name, one in me.breakers.items() if one.state == OPEN), "")
    return service and f"The circuit breaker for {me.name_of(service)} is open{consequence}."


def half_open_breaker(me: NodeWithBreakers[Any], service: str, call: str) -> Explanation:
    """`call` is the protocol's word for a call to that service, such as “charge”."""
    name = me.name_of(service)
    test = f"the next {call} tests whether {name} works again"
    return Explanation(narration=f"The circuit breaker for {name} becomes half-open: {test}.")
