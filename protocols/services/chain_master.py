"""A master that detects crashed servers by their missing heartbeats and removes them from a chain.

The master never errs where servers fail by crashing and delays are bounded: a server without a
heartbeat for `patience` ticks has then crashed. With longer delays the master may remove a server
that is alive.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import ClassVar, Final, TypeVar

from protocols.kernel import (
    Message,
    Node,
    Protocol,
    Status,
    quantity,
    started,
    timeout,
    upon,
)

MASTER: Final = "m"
RULE: Final = (
    "van Renesse & Schneider 2004, §3: a master detects crashed servers and changes the chain"
)
SERVERS_MAX: Final = 6
SERVER_TIMERS: Final = tuple(f"watch_{i}" for i in range(1, SERVERS_MAX + 1))
SERVER_TIMER_TITLE: Final = (
    "heartbeat timeout (S{timer[6]})"  # character 6 of “watch 1” is the number
)


def chain_in_words(servers: Sequence[str], name_of: Callable[[str], str]) -> str:
    """The titles of the servers from head to tail: “S1, S2, S3”."""
    return ", ".join(map(name_of, servers))


class Alive(Message, says="I am alive"):
    """A server's heartbeat: the server regularly tells the master that it is alive."""


class Chain(Message, label="Chain {servers}"):
    """The master tells all servers and clients which servers form the chain now."""

    number: int
    servers: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The new chain, from head to tail."""
        return f"The chain is now {chain_in_words(self.servers, name_of)}"


class ChainProtocol(Protocol):
    """What the servers and their master must know of their protocol.

    `beat` is the interval between heartbeats, `patience` the heartbeat timeout, both in ticks.
    """

    beat: int
    patience: int

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids s1, s2, …, in the order of the first chain."""
        raise NotImplementedError

    @property
    def delay(self) -> int:
        """The longest delay, in ticks, with which every heartbeat arrives before the timeout."""
        return self.patience - self.beat

    def check(self) -> str | None:
        """A heartbeat takes at least one tick to arrive."""
        if self.patience > self.beat:
            return None
        return (
            f"The heartbeat timeout (patience={self.patience}) must be longer than the "
            f"heartbeat interval (beat={self.beat})."
        )


W = TypeVar("W", bound=ChainProtocol)


class Master(Node[W]):
    """Detects crashed servers, and tells all servers and clients the new chain."""

    chips: ClassVar[tuple[str, ...]] = ("chain",)
    chain: list[str] = []
    number: int = 0

    @started
    def come_up(self) -> None:
        """{self} starts to watch the servers of the chain."""
        self.chain = list(self.protocol.servers)
        for server in self.chain:
            self._watch(server)

    @upon(Alive)
    def note(self, sender: str, alive: Alive) -> None:
        """{self} receives a heartbeat from {sender}."""
        if sender in self.chain:
            self._watch(sender)

    @timeout(*SERVER_TIMERS, title=SERVER_TIMER_TITLE)
    def take_out(self, timer: str) -> None:
        """{self} removes a server without a heartbeat from the chain."""
        server = f"s{timer.partition('_')[2]}"
        name = self.name_of(server)
        silent = f"{name} has sent no heartbeat for {self.protocol.patience} ticks"
        if len(self.chain) == 1:
            self.narrate(f"{self.title} keeps {name} in the chain: {name} is the last server.")
            return
        self.chain.remove(server)
        self.number += 1
        self.because(silent, RULE)
        self.narrate(f"{self.title} removes {name} from the chain.")
        self.broadcast(Chain(self.number, tuple(self.chain)), silent, RULE)

    def shown_as(self) -> Status:
        return Status("watching", quantity(len(self.chain), "server"))

    def _watch(self, server: str) -> None:
        patience = self.protocol.patience
        why = f"{self.name_of(server)} counts as crashed after {patience} ticks without a heartbeat"
        self.set_timer(f"watch_{server[1:]}", patience, why=why)


class MonitoredServer(Node[W]):
    """Sends heartbeats to the master."""

    @timeout("alive", title="heartbeat timer")
    def heartbeat_is_due(self) -> None:
        """{self} sends a heartbeat to the master."""
        self.send_heartbeat()

    def send_heartbeat(self) -> None:
        """Sends a heartbeat and sets the timer for the next one."""
        why = f"every server sends a heartbeat every {self.protocol.beat} ticks"
        self.send(MASTER, Alive(), why, RULE)
        self.set_timer("alive", self.protocol.beat, why=why)
