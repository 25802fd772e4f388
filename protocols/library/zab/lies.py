"""Zab (ZooKeeper): what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.common.invented_values import other_letter
from .reads import Value
from .rules import Propose, Server
from .state import LEADER
from .transactions import zxid_of


def _with_other_value(transaction: str) -> str:
    return zxid_of(transaction) + other_letter(transaction[-1])


@lie_of(Server, Propose, when=lambda me: me.role == LEADER)
def other_value(lie: Lie) -> Message:
    """Sends some followers another value."""
    message = lie.message
    assert isinstance(message, Propose)
    if not lie.deceives:
        return message
    return message.but(transaction=_with_other_value(message.transaction))


def _write_and_read(me: Server, _: View) -> list[str]:
    read = f"request:client:read:server={me.id}"
    return [read] if me.committed else ["submit", f"{read}@6"]


@lie_of(Server, Value, when=lambda me: me.role != LEADER, needs=_write_and_read)
def invented_read(lie: Lie) -> Message:
    """Answers reads with an invented value."""
    message, me = lie.message, lie.node
    assert isinstance(message, Value)
    assert isinstance(me, Server)
    if not message.transaction:
        return Value(f"{me.current_epoch}.1{other_letter('')}")
    return Value(_with_other_value(message.transaction))
