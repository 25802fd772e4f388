"""Quorum store: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.storage.invented_updates import INVENTED
from .rules import Held, Server


@lie_of(Server, Held, needs=("read",))
def invented_value(lie: Lie) -> Message:
    """Answers reads with an invented, newer value."""
    message = lie.message
    assert isinstance(message, Held)
    return message.but(version=message.version + 1, value=INVENTED)
