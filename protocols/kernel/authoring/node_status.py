"""What a node tells the page about itself: its status, and what it waits for."""

from __future__ import annotations

from collections.abc import Collection
from enum import StrEnum
from typing import NamedTuple


class Quorum(NamedTuple):
    """The ids of the nodes that a node has counted, and how many it needs.

    `noun` says in the plural what it counts, such as “votes”. `have` includes the node itself if
    the protocol counts it.
    """

    noun: str
    have: Collection[str]
    needed: int


class Waits(NamedTuple):
    """What a node waits for, with the numbers (“1 more of 3 votes”), and from which nodes.

    It counts as the same wait while only the numbers in `what` change. If the node waits for a
    `quorum`, the diagram shows whom it has while the system cannot go on.
    """

    what: str
    of: tuple[str, ...] = ()
    quorum: Quorum | None = None


class Lasting(StrEnum):
    """Why a status is drawn as a bar on the node's lifeline for as long as it lasts."""

    WAITING = "waiting"  # the node cannot go on alone: in doubt, blocked, without a majority
    HOLDING = "holding"  # the node has what others may want: leadership, a lock, the token


class Status(NamedTuple):
    """What a node is at the moment: the page shows it in the head of its lifeline.

    `name` is the role or phase (“leader”, “in doubt”), `detail` what distinguishes two of them
    (“term 2”). With `lasts`, the page also draws a bar on the lifeline until the name changes, with
    the `reason` (“waits for the Coordinator”). `colour` is what the colour of the bar stands for
    (“term 2”), as for a Cell. The map tints a node that has a colour, and fills one that is
    `filled` or HOLDING.

    `office` says whether the name is a noun for what only one node should be at a time, so that a
    sentence may say “S1 is now the leader”. By default Parley guesses that from the name.
    """

    name: str
    detail: str = ""
    lasts: Lasting | None = None
    reason: str = ""
    colour: str = ""
    filled: bool = False
    office: bool | None = None
