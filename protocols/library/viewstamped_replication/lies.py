"""Viewstamped Replication: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.common.invented_values import other_letter
from .._shared.storage.client_updates import value_of
from .messages import Prepare, PrepareOk, StartViewChange
from .rules import Replica


@lie_of(Replica, Prepare, when=lambda me: me.is_primary())
def other_operation(lie: Lie) -> Message:
    """Sends some backups another operation."""
    message = lie.message
    assert isinstance(message, Prepare)
    if not lie.deceives:
        return message
    operation = value_of(message.entry)
    return message.but(entry=message.entry.replace(operation, other_letter(operation), 1))


@lie_of(Replica, PrepareOk, when=lambda me: not me.is_primary())
def false_view_change(lie: Lie) -> Message:
    """Calls for a view change although the primary works."""
    message = lie.message
    assert isinstance(message, PrepareOk)
    return StartViewChange(message.view + 1)
