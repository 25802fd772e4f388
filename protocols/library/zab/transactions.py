"""Zab (ZooKeeper): how a transaction is written, and how zxids are compared."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

NO_ZXID: Final = "0.0"


def zxid_of(transaction: str) -> str:
    """Transaction 2.1c has the zxid 2.1."""
    return transaction[:-1]


def last_zxid(history: Sequence[str]) -> str:
    return zxid_of(history[-1]) if history else NO_ZXID


@lru_cache(1024)
def order(zxid: str) -> tuple[int, int]:
    """The epoch and the counter, by which zxids are compared."""
    epoch, counter = zxid.split(".")
    return int(epoch), int(counter)


def count_up_to(history: Sequence[str], zxid: str) -> int:
    """How many transactions of the history have this zxid or a lower one."""
    return bisect_right(history, order(zxid), key=lambda transaction: order(zxid_of(transaction)))


def describe_value(transaction: str) -> str:
    """What the client stores as its answer."""
    return f"value {transaction[-1]}" if transaction else "no value"
