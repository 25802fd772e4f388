"""Primary-backup: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.storage.invented_updates import invented_like, is_invented
from .rules import BACKUP, Ack, Copy, Forward, Server


@lie_of(Server, Copy, when=lambda me: me.duty != BACKUP)
def other_update(lie: Lie) -> Message:
    """Sends the backup another update than it has applied."""
    message = lie.message
    assert isinstance(message, Copy)
    return message.but(what=invented_like(message.what))


@lie_of(Server, Ack, when=lambda me: me.duty == BACKUP)
def invented_update(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Forwards an update that no client has sent."""
    message = lie.message
    assert isinstance(message, Ack)
    if is_invented(message.what):  # or each invented update would lead to another one
        return message
    return [(lie.to, message), (lie.to, Forward(invented_like(message.what)))]
