"""Which copy of a twin takes part in the latest request, and from whom it withholds messages."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.kernel.simulation.event import Event, channel_of

Route = tuple[str, str, str]
"""a sender, a receiver and a kind of message"""


class TwinActivity(NamedTuple):
    """`lead`: how many more messages have changed the second copy than the first.

    `sent` has the latest messages of each twin. `withheld` has those that each copy did not send,
    with the tick since which it has withheld that message. `used` has the copies that have sent
    or received any.
    """

    lead: int = 0
    sent: Mapping[Route, Message] = {}
    withheld: Mapping[Route, tuple[Message, int]] = {}
    used: frozenset[str] = frozenset()

    def at_request(self) -> TwinActivity:
        """Counts anew. The active copy stays the same until the other one changes."""
        return self._replace(lead=int(self.lead > 0))

    def after(self, event: Event) -> TwinActivity:
        """The event is at a copy of a twin."""
        copy, (lead, sent, withheld, used) = event.node or "", self
        if event.kind in ("message-sent", "message-delivered"):
            used |= {copy}
        if event.kind == "request-made":
            lead = int(is_second_copy(copy))
        elif event.kind == "message-delivered" and event.state:
            lead += 1 if is_second_copy(copy) else -1
        elif event.kind == "message-sent" and event.body is not None:
            sent = {**sent, (*channel_of(event), event.body.kind): event.body}
        for receiver, message in event.withheld:
            route = (copy, receiver, message.kind)
            if route not in withheld or withheld[route][0] != message:
                withheld = {**withheld, route: (message, event.at)}
        return TwinActivity(lead, sent, withheld, used)

    def missing_before(self, tick: int) -> Iterator[tuple[str, str]]:
        """The copy and the receiver of each withheld message that the other copy has not sent."""
        for (copy, receiver, kind), (message, at) in self.withheld.items():
            if at < tick and self.sent.get((identity(copy), receiver, kind)) != message:
                yield copy, receiver
