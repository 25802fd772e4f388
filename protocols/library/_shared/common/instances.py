"""The records and messages of earlier transactions, orders or elections, at a constant cost.

Most instances end alike. So a node stores a record only under the first of the consecutive numbers
that share it: `{1: a, 6: b, 7: a}` has `b` for instance 6, and `a` for all others.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from protocols.kernel import Message


def record_of[T](records: Mapping[int, T], number: int, empty: T) -> T:
    """Several instances share the result, so copy it before changing it."""
    return records.get(max(filter(number.__ge__, records), default=0), empty)


def store_record[T](records: dict[int, T], number: int, record: T, empty: T) -> None:
    """Changes the record of that instance only."""
    records[number + 1] = record_of(records, number + 1, empty)
    records[number] = record
    for first in (number + 1, number):
        if records[first] == record_of(records, first - 1, empty):
            del records[first]


def distinct_instances(latest: int, nodes: Iterable[tuple[int, Iterable[int]]]) -> list[int]:
    """The last one of each range of instances in which no node's record changes, latest first.

    `nodes` has the current instance and the records of each node.
    """
    firsts = {first for current, records in nodes for first in (current, current + 1, *records)}
    return [latest, *sorted((first - 1 for first in firsts if 1 < first <= latest), reverse=True)]


def tick_before(number: int, sent: Sequence[Any], kind: type[Message]) -> int:
    """A tick before which the sender was not in that instance.

    It must send messages of this kind only for its current instance.
    """
    of_kind = (one for one in reversed(sent) if isinstance(one.message, kind))
    return next((one.at for one in of_kind if one.message.instance < number), 0)


def transfers_of(number: int, transfers: Sequence[Any], since: int) -> list[Any]:
    """Those of that instance, of which none is earlier than the tick `since`."""
    recent = transfers[bisect_left(transfers, since, key=lambda one: one.at) :]
    return [one for one in recent if one.message.instance == number]
