"""Chandy-Lamport: the snapshot that the parts of all banks form together."""

from __future__ import annotations

from typing import NamedTuple

from protocols.kernel import View

from .rules import Bank


class Snapshot(NamedTuple):
    """The coins recorded in each account, and on all channels together."""

    accounts: list[int]
    moving: int

    @property
    def coins(self) -> int:
        return sum(self.accounts) + self.moving


def complete_snapshot(view: View) -> Snapshot | None:
    """None until every bank has recorded its account and all its incoming channels."""
    banks = list(view.each(Bank))
    accounts = [one.recorded for one in banks if one.recorded is not None and not one.awaited]
    if len(accounts) < len(banks):
        return None
    moving = sum(sum(content) for one in banks for content in one.channels.values())
    return Snapshot(accounts, moving)
