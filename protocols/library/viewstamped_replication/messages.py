"""Viewstamped Replication: the messages of clients and replicas."""

from __future__ import annotations

from protocols.kernel import Message

# An entry is a client's request: `a@c1.2` is operation a, the second request of client c1.
Log = tuple[str, ...]


class Request(Message):
    """A client asks the primary to execute an operation."""

    entry: str


class Prepare(Message):
    """The primary sends an operation with its op-number, and says how many are committed."""

    view: int
    entry: str
    number: int
    commit: int


class PrepareOk(Message, says="I have your log up to op-number {number}"):
    """A backup tells the primary up to which op-number it has the log."""

    view: int
    number: int


class Reply(Message):
    """The primary tells the client that it has executed the operation, and in which view."""

    view: int
    entry: str


class Commit(Message):
    """The primary's heartbeat, which says up to which op-number the log is committed."""

    view: int
    commit: int


class StartViewChange(Message, says="I am changing to view {view}"):
    """A replica tells the others that it has left the old view."""

    view: int


class DoViewChange(Message):
    """A replica sends the new primary its log, and the last view in which it was normal."""

    view: int
    entries: Log
    last_normal: int
    commit: int


class StartView(Message):
    """The new primary announces its view and sends the log that it has chosen."""

    view: int
    entries: Log
    commit: int


class Recovery(Message, says="I have restarted and lost my log. What is the current view?"):
    """A restarted replica asks for the current state, and names the view that it has saved."""

    view: int
    nonce: int


class RecoveryResponse(Message):
    """A replica tells a restarted replica its view; only the primary adds its log."""

    view: int
    nonce: int
    entries: Log | None
    commit: int


class GetState(Message):
    """A backup that is behind asks the primary for the log after an op-number."""

    view: int
    after: int


class NewState(Message):
    """The primary sends the part of its log that a backup has asked for."""

    view: int
    after: int
    entries: Log
    commit: int
