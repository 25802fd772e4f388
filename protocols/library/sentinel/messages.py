"""Redis Sentinel: the messages, and the ids and intervals that several roles share."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Message

MACHINES_MAX: Final = 5
ROLE_NAMES: Final = {"c": "Client", "r": "Redis", "s": "Sentinel"}  # by the letter of an id
FIRST_MASTER: Final = "r1"
ALL_SERVERS: Final = tuple(f"r{i}" for i in range(1, MACHINES_MAX + 1))
PING_TICKS: Final = 5  # also between two offset reports of a replica


def title_of(node: str) -> str:
    """“Redis 1” for the server `r1`."""
    return f"{ROLE_NAMES[node[0]]} {node[1:]}"


def value_of(write: str) -> str:
    """A write reads b@r1.2: its value, the master that accepted it, and its number there."""
    return write.partition("@")[0]


def master_of(write: str) -> str:
    """The id of the master that accepted the write."""
    return write.partition("@")[2].partition(".")[0]


# Messages between clients and the others


class WhoIsMaster(Message, label="Who is master?", says="Which server is the master?"):
    """A client asks a Sentinel for the master."""


class MasterIs(Message):
    """A Sentinel tells a client which server is the master."""

    master: str


class Write(Message, label="Write {value}", says="Please store {value}"):
    """A client asks the master to store a value."""

    value: str


class Ok(Message):
    """The master confirms a write before any replica has it."""

    write: str
    offset: int


class Refused(Message, label="{value} refused", says="I refuse to store {value}", reply=True):
    """A server refuses a write: it is a replica, or too few of its replicas have reported."""

    value: str


# Replication


class Copy(Message):
    """The master sends a replica the writes that follow the write `after`."""

    after: str
    writes: tuple[str, ...]


class Offset(Message, label="offset {offset}", says="My offset is {offset}", quiet=True):
    """A replica regularly tells its master how many writes it has, and which is the last."""

    offset: int
    last: str


class FullCopy(Message):
    """The master sends all its data to a replica whose last write, `replaces`, it lacks."""

    writes: tuple[str, ...]
    replaces: str


# Monitoring and failover


class Ping(Message, says="Are you there?", quiet=True):
    """A Sentinel regularly checks a server."""


class Pong(Message, quiet=True):
    """A server answers with its master, which may be itself, and with its replicas."""

    master: str
    replicas: tuple[str, ...]


class Hello(Message):
    """A Sentinel tells the others its master and its epoch, directly or through a server."""

    master: str
    epoch: int


class IsDown(Message):
    """A Sentinel that suspects the master asks whether another one does too."""

    master: str


class DownReply(Message):
    """A Sentinel says whether it suspects that master."""

    master: str
    down: bool


class AskVote(
    Message, label="Vote for me in epoch {epoch}?", says="May I lead the failover of epoch {epoch}?"
):
    """A Sentinel asks for a vote, in order to replace this master."""

    epoch: int
    master: str


class Vote(Message):
    """A Sentinel says whether it votes for the candidate."""

    epoch: int
    granted: bool


class Info(Message, label="How many writes?", says="How many writes do you have?"):
    """The elected Sentinel asks a replica for its offset."""

    epoch: int


class InfoReply(Message, says="My offset is {offset}"):
    """A replica tells the elected Sentinel how many writes it has."""

    epoch: int
    offset: int


class Promote(Message, says="Become the master"):
    """The elected Sentinel makes a replica the master."""

    epoch: int


class Promoted(Message, says="I am now a master", reply=True):
    """The promoted server reports its new role."""

    epoch: int


class Follow(Message):
    """A Sentinel makes a server a replica of this master."""

    master: str
