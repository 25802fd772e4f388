"""Where the cut and the arrows are drawn, in rows. The page and the exports both use this."""

from __future__ import annotations

from typing import Final

from protocols.exams.diagram.events import Diagram, DrawnMessage

CLEARANCE_ROWS: Final = 0.45
"""between an arrow and the middle of an event that it passes"""
BENDS_ROWS: Final = (0, 0.25, -0.25, 0.5, -0.5, 0.75, -0.75, 1)


def cut_row(diagram: Diagram, process: int, count: int) -> float:
    """Between two rows, about halfway from the last included event to the next event."""
    rows = [0, *(diagram.events[index].row for index in diagram.indexes_at(process))]
    last, *later = rows[count:]
    return (last + (later[0] - 1 if later else last)) // 2 + 0.5


def end_row(diagram: Diagram, message: DrawnMessage) -> float:
    """A message that is never received ends between two rows, so it points at no event."""
    if message.receipt is None:
        return diagram.events[message.send].row + 0.5
    return diagram.events[message.receipt].row


def bend(diagram: Diagram, message: DrawnMessage) -> float:
    """By how many rows the middle of an arrow lies below the straight line.

    An arrow that went through an event of another process would seem to end and begin there.
    """
    send, last_row = diagram.events[message.send], end_row(diagram, message)
    shares = (
        ((one.process - send.process) / (message.receiver - send.process), one.row)
        for one in diagram.events
    )
    passed = [
        (share, row) for share, row in shares if 0 < share < 1 and send.row <= row <= last_row
    ]

    def clearance(rows: float) -> float:
        distances = (
            abs(send.row + share * (last_row - send.row) + 4 * share * (1 - share) * rows - row)
            for share, row in passed
        )
        return min([CLEARANCE_ROWS, *distances])

    return max(BENDS_ROWS, key=clearance)
