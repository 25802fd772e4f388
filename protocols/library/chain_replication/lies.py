"""Chain replication: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.storage.invented_updates import INVENTED, invented_like
from .rules import Answer, Forward, Server, Update


def _is_tail(me: Server) -> bool:
    return bool(me.chain) and me.is_tail()


@lie_of(Server, Update, Forward, when=lambda me: not _is_tail(me))
def extra_update(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Forwards an invented update before each real one."""
    message = lie.message
    assert isinstance(message, Update | Forward)
    if lie.repetition:
        return message
    # Only the real update gets the Ack that ends the resending.
    return [(lie.to, message.but(entry=invented_like(message.entry))), (lie.to, message)]


@lie_of(Server, Answer, when=_is_tail, needs=("query",))
def invented_answer(lie: Lie) -> Message:
    """Answers queries with an update that no client has sent."""
    message = lie.message
    assert isinstance(message, Answer)
    return message.but(last=f"{INVENTED}@{lie.to}.{message.number}")
