"""The few events of a run that its account needs. A live run forgets the events themselves."""

from __future__ import annotations

from typing import Any, NamedTuple

from protocols.kernel.simulation.event import Event
from protocols.story.readers.situation import Question


class Shown(NamedTuple):
    """The situation from the event `seq` on, where its question or its button changes."""

    seq: int
    at: int
    question: Question | None
    text: str
    way_out: dict[str, Any] | None


class Hit(NamedTuple):
    """A message that was dropped, held, moved, duplicated, falsified or withheld, and its arrow.

    Of a lasting fault, only the first two on each channel are kept.
    """

    seq: int
    at: int
    event: Event
    label: str
    is_quiet: bool


class Saved(NamedTuple):
    """A tolerated fault of “Try this” has had its outcome."""

    seq: int
    at: int
    sentence: str


class Erased(NamedTuple):
    """A crash has changed the state of this node."""

    seq: int
    at: int
    node: str


class Served(NamedTuple):
    """A wait is over. The situation has not shown it since the tick `unblocked_at`."""

    seq: int
    at: int
    unblocked_at: int


class Named(NamedTuple):
    """The sentence of a lasting problem names subjects that it has not named before.

    Only short versions need it, so it is no Entry.
    """

    seq: int
    at: int
    subjects: tuple[str, ...]


Entry = Shown | Hit | Saved | Erased | Served
