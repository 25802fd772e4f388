"""Redis Sentinel: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.storage.invented_updates import invented_like
from .client import Client
from .messages import PING_TICKS, Copy, MasterIs, Ping, Promote
from .rules import Sentinel
from .server import Server


@lie_of(Server, Copy, when=lambda me: me.is_master)
def invented_write(lie: Lie) -> Message:
    """Sends some replicas a write that no client has made."""
    message = lie.message
    assert isinstance(message, Copy)
    # A report names only the last write, so no full copy removes a write that comes before it.
    writes = (invented_like(message.writes[0]), *message.writes)
    return message.but(writes=writes) if lie.deceives else message


# The write comes after the next Ping.
@lie_of(Sentinel, Ping, needs=(f"write@{PING_TICKS + 2}",))
def second_master(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Promotes a replica without votes, and tells the clients."""
    me = lie.node
    assert isinstance(me, Sentinel)
    if lie.to != me.master or lie.repetition:  # once for each master
        return lie.message
    replica = me.replicas[-1]
    clients = [one.id for one in me.protocol.seats() if one.role is Client]
    return [
        (lie.to, lie.message),
        (replica, Promote(me.epoch + 1)),
        *((client, MasterIs(replica)) for client in clients),
    ]
