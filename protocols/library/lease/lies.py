"""Lease: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, View, lie_of

from .rules import IDLE, STORAGE, Client, Granted, LockService, Write

INVENTED_TOKEN_STEP: Final = 100  # a round number stands out from the granted tokens
MESSAGES_PER_CHANGE: Final = 5


def _two_changes(me: Client | LockService, view: View) -> list[str]:
    """After the open changes. A lying client asks first, or else the latest holder of the lock."""
    first = me.id
    if isinstance(me, LockService):
        first = [first, *(client for _, client in me.given), *me.queue][-1]
    clients = sorted(view.up(Client), key=lambda one: one.id != first)
    busy = sum(one.phase != IDLE for one in clients)
    start = busy * (me.protocol.work + MESSAGES_PER_CHANGE)
    ticks = (start, start + 1)
    return [
        f"request:{one.id}:change:value={value}@{tick}"
        for one, value, tick in zip(clients, "xy", ticks, strict=False)
    ]


def _current_change(me: LockService, client: str) -> int:
    """The number that the client expects in a grant, also if its request has not arrived yet."""
    is_served = client not in me.queue and any(one == client for _, one in me.given)
    return me.numbers.get(client, 0) + is_served


@lie_of(LockService, Granted, when=lambda me: me.protocol.n > 1, needs=_two_changes)
def double_grant(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Grants the lock to further clients, with the same token.

    It leaves out the previous holder, which has usually just finished and waits for no grant.
    """
    granted, me = lie.message, lie.node
    assert isinstance(granted, Granted)
    assert isinstance(me, LockService)
    if lie.repetition:
        return granted
    previous = [] if lie.is_single else [client for _, client in me.given[-2:-1]]
    rivals = [one for one in me.others if one not in (lie.to, STORAGE, *previous)]
    return [
        (lie.to, granted),
        *((one, granted.but(number=_current_change(me, one))) for one in rivals),
    ]


@lie_of(Client, Write, needs=_two_changes)
def invented_token(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Repeats its write with an invented, higher fencing token."""
    write = lie.message
    assert isinstance(write, Write)
    if lie.repetition:
        return write
    invented = (write.token // INVENTED_TOKEN_STEP + 1) * INVENTED_TOKEN_STEP
    # The client finishes only when the write with its real token is confirmed.
    return [(lie.to, write), (lie.to, write.but(token=invented))]
