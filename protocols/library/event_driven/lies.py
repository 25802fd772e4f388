"""Event-driven services: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of
from protocols.services.publish_subscribe import SYNC, Deliver, Publish

from .rules import Broker, Users, owner_of

INVENTED_USER = "zed"  # no command can have this name


@lie_of(Users, Publish, Deliver)
def invented_user(lie: Lie) -> list[tuple[str, Message]]:
    """Also announces a user who never signed up."""
    invented = lie.message.but(event=f"UserCreated {INVENTED_USER}")
    return [(lie.to, lie.message), (lie.to, invented)]


@lie_of(Broker, Deliver, when=lambda me: me.protocol.mode != SYNC)
def other_user(lie: Lie) -> Message:
    """Changes the user's name in the events that it delivers."""
    message = lie.message
    assert isinstance(message, Deliver)
    what, about = message.event.split()
    return message.but(event=f"{what} {about.replace(owner_of(about), INVENTED_USER)}")
