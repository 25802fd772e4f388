"""A role whose records show in which order things happened at different nodes.

Handlers cannot read a clock, and properties see only states. Therefore the kernel numbers each
record after the step that made it. Searches have no ticks, but their steps have an order too.
"""

from __future__ import annotations

from collections.abc import Hashable
from typing import Any, Final

from protocols.kernel.authoring.node import Node, ghost

UNNUMBERED: Final = 0


class Recorder[P](Node[P]):
    """A role that records what happens to it, for properties that need the order in real time.

    `records` is a history variable of pairs `(number, entry)`. The records of all nodes together
    have the numbers 1, 2, 3, … in the order in which they were made. A new twin leaves a gap.
    """

    records: list[tuple[int, Any]] = ghost([])

    def record(self, entry: Hashable) -> None:
        """Adds an entry to `records`. It gets its number when the handler has returned."""
        self.records = [*self.records, (UNNUMBERED, entry)]
