"""Key-value store on Raft: its messages, and the parts of a write in the log."""

from __future__ import annotations

from protocols.kernel import Message
from protocols.services import raft_core


class Write(Message, label="write {value}", says="Write {value}; this is my operation {number}"):
    """A client asks a server to store a value. A repeated request has the same number."""

    number: int
    value: str


class Read(Message, label="read", says="What is the value?"):
    """A client asks a server for the value."""

    number: int


class Written(Message, label="{value} is written", says="Your write of {value} is done"):
    """The leader confirms a write."""

    number: int
    value: str


class Value(Message):
    """A server answers a read."""

    number: int
    value: str | None


class Redirect(Message):
    """A server cannot serve a client, and names the leader if it knows one."""

    number: int
    leader: str | None


class ReadIndex(Message, label="ReadIndex", says="How far must I apply my log to answer a read?"):
    """A follower asks the leader which entries a client's read must see."""

    client: str
    number: int


class ReadIndexReply(
    Message, label="read at index {at}", says="Apply your log up to index {at} first", reply=True
):
    """The leader tells a follower which entries a client's read must see."""

    client: str
    number: int
    at: int


class PreVote(
    Message,
    label="PreVote for term {term}",
    tint="term",
    says="Would you vote for me in term {term}?",
):
    """A server asks whether it could win the next term, before it starts that term."""

    term: int
    last_index: int
    last_term: int


class PreVoteReply(Message, tint="term"):
    """A yes repeats the proposed term; a no has the sender's own term."""

    term: int
    granted: bool


class TimeoutNow(Message, tint="term", says="Start an election now"):
    """The leader hands its leadership to a follower that has its whole log."""

    term: int


class RequestVote(
    raft_core.RequestVote,
    label="RequestVote for term {term}",
    tint="term",
    says="Will you vote for me in term {term}?",
):
    """A candidate asks for a vote, and says whether the leader has asked it to take over."""

    term: int
    last_index: int
    last_term: int
    transfer: bool


class AppendEntries(raft_core.AppendEntries, tint="term"):
    """The leader sends log entries or a heartbeat. Reads and leases wait for a numbered round."""

    term: int
    prev_index: int
    prev_term: int
    entries: tuple[str, ...]
    commit: int
    round: int
    for_read: bool


class AppendReply(raft_core.AppendReply, tint="term"):
    """A follower confirms or rejects entries, and repeats the round of its current leader."""

    term: int
    success: bool
    at: int
    last_index: int
    round: int


def parts(command: str) -> tuple[str, str, int]:
    """The value, the client and the client's number of a write."""
    value, client, number = command.split()
    return value, client, int(number)
