"""Payment gateway: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .messages import CAPTURED, DECLINED, FAILED, SUCCEEDED, Answer, Result, Webhook
from .provider import Provider
from .rules import Gateway

OPPOSITE = {CAPTURED: DECLINED, DECLINED: CAPTURED, SUCCEEDED: FAILED, FAILED: SUCCEEDED}


@lie_of(Gateway, Answer)
def opposite_answer(lie: Lie) -> Message:
    """Reports a success as a failure, and a failure as a success."""
    message = lie.message
    assert isinstance(message, Answer)
    return message.but(status=OPPOSITE.get(message.status, message.status))


@lie_of(Provider, Result, Webhook, when=lambda me: me.id == "p1")
def opposite_result(lie: Lie) -> Message:
    """Reports a charge as declined, and a decline as a charge."""
    return _with_opposite_state(lie.message)


# Only a failover reaches P2, and no request can cause one. So P2 has a switch once it has been
# asked for a charge, and the switch replays the run.
@lie_of(
    Provider,
    Result,
    Webhook,
    when=lambda me: me.id == "p2" and (me.pending or me.charges),
    replays=True,
)
def opposite_failover_result(lie: Lie) -> Message:
    """Reports a charge as declined, and a decline as a charge."""
    return _with_opposite_state(lie.message)


def _with_opposite_state(message: Message) -> Message:
    assert isinstance(message, Result | Webhook)
    return message.but(state=OPPOSITE.get(message.state, message.state))
