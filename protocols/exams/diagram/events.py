"""Reads the events of a run that a diagram draws, and gives each a row and a letter."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, Literal, NamedTuple

from protocols.kernel.simulation.event import Event

Kind = Literal["send", "receipt", "local", "crash", "restart"]
KINDS: Final[dict[str, Kind]] = {
    "message-sent": "send",
    "message-delivered": "receipt",
    "node-crashed": "crash",
    "node-recovered": "restart",
}
LETTERS: Final = "abcdefghijkmnpqrstuvwxyz"
"""without l and o, which look like digits beside a clock"""
ROWS_MAX: Final = 250
"""A diagram with later ticks is drawn without its empty rows."""


class DrawnEvent(NamedTuple):
    """The `number`-th event of a process, from 1. A receipt has the index of its `send`.

    `seq` is its place among the events of the run.
    """

    process: int
    number: int
    row: int
    kind: Kind
    send: int | None
    seq: int


class DrawnMessage(NamedTuple):
    """`send` and `receipt` are indexes of events; a message that is never received has none.

    `seq` is the place of its sending among the events of the run.
    """

    send: int
    receiver: int
    receipt: int | None
    seq: int


class Diagram(NamedTuple):
    """Every event stands in `events` after all events that happened before it."""

    processes: int
    events: tuple[DrawnEvent, ...]
    messages: tuple[DrawnMessage, ...]

    def indexes_at(self, process: int) -> list[int]:
        """The indexes of the events of one process, in their order."""
        return [index for index, one in enumerate(self.events) if one.process == process]


def read_diagram(nodes: Sequence[str], run: Iterable[Event]) -> Diagram:
    """All messages that a process sends in one tick are one event: a multicast."""
    events: list[DrawnEvent] = []
    messages: dict[str | None, DrawnMessage] = {}
    sends: dict[tuple[int, int], int] = {}
    counts = [0] * len(nodes)
    for seq, event in enumerate(run):
        kind = "local" if dict(event.more).get("request") == "local" else KINDS.get(event.kind)
        if kind is None:
            continue
        process, index, send = nodes.index(event.node), len(events), None
        if kind == "send":
            index = sends.setdefault((process, event.at), index)
            messages[event.message] = DrawnMessage(index, nodes.index(event.receiver), None, seq)
        elif kind == "receipt":
            messages[event.message] = messages[event.message]._replace(receipt=index)
            send = messages[event.message].send
        if index == len(events):
            counts[process] += 1
            events.append(DrawnEvent(process, counts[process], event.at, kind, send, seq))
    return Diagram(len(nodes), _in_rows(events), tuple(messages.values()))


def _in_rows(events: Sequence[DrawnEvent]) -> tuple[DrawnEvent, ...]:
    """The row is the tick, unless that is too late or the process has an event there already."""
    ticks = sorted({0, *(one.row for one in events)})
    gaps_stay = ticks[-1] <= ROWS_MAX
    wanted = {tick: tick if gaps_stay else rank for rank, tick in enumerate(ticks)}
    placed: list[DrawnEvent] = []
    last_rows: dict[int, int] = {}
    for event in events:
        sent = 0 if event.send is None else placed[event.send].row
        row = max(wanted[event.row], last_rows.get(event.process, 0) + 1, sent + 1)
        last_rows[event.process] = row
        placed.append(event._replace(row=row))
    return tuple(placed)


def letters(diagram: Diagram, *, by_process: bool) -> list[str]:
    """A name for each event: a, b, … z, aa, ab, …, from top to bottom or process by process."""

    def place(index: int) -> tuple[int, int]:
        event = diagram.events[index]
        return (event.process, event.row) if by_process else (event.row, event.process)

    indexes = range(len(diagram.events))
    ranks = {index: rank for rank, index in enumerate(sorted(indexes, key=place))}
    return [_letter(ranks[index]) for index in indexes]


def _letter(rank: int) -> str:
    earlier, last = divmod(rank, len(LETTERS))
    return (_letter(earlier - 1) if earlier else "") + LETTERS[last]
