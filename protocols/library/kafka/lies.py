"""Kafka replication: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.common.invented_values import other_letter
from .messages import Fetch, Fetched
from .rules import LEADER, Broker


@lie_of(Broker, Fetched, when=lambda me: me.role == LEADER, needs=("produce",))
def other_record(lie: Lie) -> Message:
    """Sends some followers another record."""
    reply = lie.message
    assert isinstance(reply, Fetched)
    if not lie.deceives:
        return reply
    records = (one[:-1] + other_letter(one[-1]) for one in reply.records)
    return reply.but(records=tuple(records))


@lie_of(Broker, Fetch, when=lambda me: me.role != LEADER, needs=("produce", "produce"))
def higher_offset(lie: Lie) -> Message:
    """Claims to store one more record than it has.

    A leader believes that only if it has the record, so the follower lies only while new records
    arrive. It then ignores the replies, which belong to another offset.
    """
    fetch = lie.message
    assert isinstance(fetch, Fetch)
    is_idle = fetch.offset == fetch.high_watermark
    return fetch if is_idle else fetch.but(offset=fetch.offset + 1)
