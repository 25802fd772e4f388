"""ABD register: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.storage.invented_updates import INVENTED
from .rules import Client, Server, Value, Write

READ_TICKS: Final = 6  # until a read has ended and every server has its write-back


def _newer_and_invented(message: Value | Write) -> Message:
    number, writer = message.stamp
    return message.but(stamp=(number + 1, writer), value=INVENTED)


@lie_of(Server, Value, needs=("read",))
def invented_value(lie: Lie) -> Message:
    """Answers reads with an invented, newer value."""
    assert isinstance(lie.message, Value)
    return _newer_and_invented(lie.message)


def _may_write(me: Client) -> bool:
    return me.protocol.many or me.id == "c1"


def _own_write(me: Client, _view: View) -> list[str]:
    return [f"request:{me.id}:write:value={'c' if me.wish == 'b' else 'b'}"]


@lie_of(Client, Write, when=_may_write, needs=_own_write)
def other_value(lie: Lie) -> Message:
    """Sends some servers another value with the same timestamp."""
    return lie.message.but(value=INVENTED) if lie.deceives else lie.message


def _own_read_then_another(me: Client, _view: View) -> list[str]:
    return [f"request:{me.id}:read", f"request:c1:read@{READ_TICKS}"]


@lie_of(Client, Write, when=lambda me: not _may_write(me), needs=_own_read_then_another)
def invented_write_back(lie: Lie) -> Message:
    """Writes back an invented, newer value when it reads."""
    assert isinstance(lie.message, Write)
    return _newer_and_invented(lie.message)
