"""Event-driven services: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of
from protocols.services.publish_subscribe import SYNC, Deliver, Publish

from .rules import Broker, Users

INVENTED_USER = "zed"  # no command can have this name


@lie_of(Users, Publish, Deliver)
def invented_user(lie: Lie) -> list[tuple[str, Message]]:
    """Also announces a user who never signed up."""
    return _with_invented_user(lie)


@lie_of(Broker, Deliver, when=lambda me: me.protocol.mode != SYNC)
def extra_user(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Also tells Notes Service of a user who never signed up."""
    if lie.to not in lie.node.protocol.consumers_of("notes"):
        return lie.message
    return _with_invented_user(lie)


def _with_invented_user(lie: Lie) -> list[tuple[str, Message]]:
    invented = lie.message.but(event=f"UserCreated {INVENTED_USER}")
    return [(lie.to, lie.message), (lie.to, invented)]
