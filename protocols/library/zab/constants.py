"""Zab (ZooKeeper): constants that several of its files use."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

LOOKING, FOLLOWER, LEADER = "looking", "follower", "leader"
SYNCHRONISATION, BROADCAST = "synchronisation", "broadcast"
HISTORY, EPOCH = "history", "epoch"  # the two disk writes of synchronisation, and their timers
NO_ZXID: Final = "0.0"
Candidate = tuple[int, str, str]
"""The current epoch, the last zxid and the id of a server."""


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


def rank(candidate: Candidate) -> tuple[int, tuple[int, int], str]:
    """The candidate with the highest rank wins an election."""
    epoch, zxid, server = candidate
    return epoch, order(zxid), server
