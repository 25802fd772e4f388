"""Viewstamped Replication: the statuses of a replica, and the states in which a run starts."""

from __future__ import annotations

from typing import Final, NamedTuple

from .messages import Log

NORMAL, VIEW_CHANGE = "normal", "view-change"
RECOVERING, TRANSFERRING = "recovering", "transferring"


class Initial(NamedTuple):
    """How a replica starts. In a view change, it is changing to the view after `last_normal`."""

    last_normal: int = 0
    log: Log = ()
    commit: int = 0
    status: str = NORMAL


X, Y = "x@c1.0", "y@c2.0"
# Three replicas in the middle of a run. From there, a search reaches a deep bug in a few steps.
INITIAL_STATES: Final[dict[str, dict[str, Initial]]] = {
    "empty": {},
    "missed-view": {
        "r0": Initial(0, (X,), 1, VIEW_CHANGE), "r1": Initial(1, (X,), 1), "r2": Initial(0, (X,)),
    },
    "old-primary": {
        "r0": Initial(0, (X, Y)), "r1": Initial(1, (Y,), 1), "r2": Initial(1, (Y,), 1),
    },
    "lost-log": {"r0": Initial(0, (X,), 1), "r1": Initial(status=RECOVERING)},
}  # fmt: skip
