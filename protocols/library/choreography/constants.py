"""Choreography: constants that several of its files use."""

from __future__ import annotations

from protocols.kernel import Message


def subject(message: Message) -> str:
    """The message as subscriptions and acknowledgements name it: “PaymentProcessed ok”."""
    return " ".join(message)
