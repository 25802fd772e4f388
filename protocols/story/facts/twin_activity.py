"""Which copy of a twin takes part in the latest request, and from whom it withholds messages."""

from __future__ import annotations

from typing import NamedTuple

from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.simulation.event import Event


class TwinActivity(NamedTuple):
    """`lead`: how many more messages have changed the second copy than the first.

    `withheld` has pairs of a copy and a receiver.
    """

    lead: int = 0
    withheld: frozenset[tuple[str, str]] = frozenset()

    def at_request(self) -> TwinActivity:
        """Counts anew. The active copy stays the same until the other one changes."""
        return self._replace(lead=int(self.lead > 0))

    def after(self, event: Event) -> TwinActivity:
        """A copy has changed its state, or withheld a message."""
        copy = event.node or ""
        counts = event.kind == "message-delivered"
        lead = self.lead + (counts if is_second_copy(copy) else -counts)
        return TwinActivity(
            int(is_second_copy(copy)) if event.kind == "request-made" else lead,
            self.withheld | {(copy, receiver) for receiver, _ in event.withheld},
        )
