"""Zab (ZooKeeper): the fields of a server, which all its parts share."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Node, buffered, durable, ghost

from .transactions import last_zxid, order

if TYPE_CHECKING:
    from . import Zab

LOOKING, FOLLOWER, LEADER = "looking", "follower", "leader"
ELECTION, DISCOVERY = "election", "discovery"
SYNCHRONISATION, BROADCAST = "synchronisation", "broadcast"
HISTORY, EPOCH = "history", "epoch"  # the two disk writes of synchronisation, and their timers

Seq = tuple[int, int]
"""The number of a connection, and how many messages the sender has sent on it, without pings."""
Candidate = tuple[int, str, str]
"""The current epoch, the last zxid and the id of a server."""


def rank(candidate: Candidate) -> tuple[int, tuple[int, int], str]:
    """The candidate with the highest rank wins an election."""
    epoch, zxid, server = candidate
    return epoch, order(zxid), server


class ServerState(Node["Zab"]):
    """The fields of a server, and what follows from them."""

    chips: ClassVar[tuple[str, ...]] = ("current_epoch",)
    display: ClassVar[dict[str, str]] = {"history": "list"}

    history: list[str] = buffered([])
    accepted_epoch: int = durable(0)
    current_epoch: int = durable(0)
    committed: int = 0  # the number of transactions
    role: str = LOOKING
    phase: str = ELECTION
    leader: str | None = None
    # While looking
    round: int = 0
    votes: dict[str, Candidate] = {}
    # As a follower
    unwritten: list[str] = []  # transactions that are only in memory
    writes_due: list[str] = []
    confirmed_leader: bool = False
    # As the leader, by follower
    epochs: dict[str, int] = {}  # from CEPOCH
    last_zxids: dict[str, str] = {}  # from ACK-E
    promised: set[str] = set()  # those that accepted the epoch first from this leader
    acked: dict[str, str] = {}  # from ACK-LD and ACK
    unanswered_pings: dict[str, int] = {}
    # TCP, by the server at the other end
    sent: dict[str, Seq] = {}
    received: dict[str, Seq] = {}
    connections_opened: int = durable(0)
    # History variables
    led: list[int] = ghost([])  # the epochs whose discovery this server has finished as the leader
    ever_committed: list[str] = ghost([])
    committed_in: list[int] = ghost([])  # the epoch in which it first committed each of these
    unknown_commit: str = ghost("")  # a zxid that it was told to commit without having it

    def known(self) -> list[str]:
        """The history, including the transactions that are only in memory."""
        return [*self.history, *self.unwritten]

    def committed_zxid(self) -> str:
        return last_zxid(self.known()[: self.committed])

    def other_servers(self) -> list[str]:
        return [server for server in self.protocol.servers if server != self.id]
