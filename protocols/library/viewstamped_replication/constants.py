"""Viewstamped Replication: constants that several of its files use."""

from __future__ import annotations

from typing import Final

NORMAL, VIEW_CHANGE, RECOVERING, TRANSFERRING = (
    "normal", "view-change", "recovering", "transferring",
)  # fmt: skip
EXECUTED: Final = "Executed"  # the row of the state view with everything that was ever executed
