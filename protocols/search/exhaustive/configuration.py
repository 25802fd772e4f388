"""A configuration of a run without time, and a move from one to the next, as numbers.

A configuration is a tuple of small numbers: for each node its local state (`Local`), for each node
the messages in transit to it (`Mailboxes`), and the faults so far (`FaultCounts`). There are
millions of configurations but few of these parts, so the results for each part are computed once.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols.search.exhaustive.step_outcomes import Branch

Configuration = tuple[int, ...]
Trigger = int | str | tuple[int]
"""what can cause a step: a message that arrives (its number, or ~number if another waits behind it
on a FIFO channel), a round that begins (its number in a tuple), or one of the named triggers"""
ALONE: Final = "alone"
"""no message arrives: a timeout, a crash or a request"""


class Local(NamedTuple):
    """The local state of one node: everything but the messages in transit to it.

    `timers` are those that are set, `letters` the messages to be read in the next round, `asked`
    the number of requests that it has received.
    """

    node: int
    state: int
    timers: tuple[int, ...] = ()
    letters: tuple[int, ...] = ()
    asked: int = 0
    up: bool = True
    crashed: bool = False
    lying: bool = False


class Move(NamedTuple):
    """One step of a run: what happens at which node, and the result.

    `what` is a message, a timer, a request or a round, depending on `kind`. `reading` is the
    message as it arrived, `cut` the number of sends after which the node crashed, or -1.
    `power`: the crash is a power loss.
    """

    kind: str
    node: int
    what: int = 0
    reading: int = -1
    branch: Branch | None = None
    cut: int = -1
    power: bool = False


Successor = tuple[Move, Configuration]
Path = tuple[Move, ...]
