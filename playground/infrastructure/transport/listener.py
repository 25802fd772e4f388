"""Accepts connections, counts them, and refuses those beyond a limit.

Twisted's own port cannot take over a listening socket on Windows.
"""

# mypy: allow-untyped-calls

from __future__ import annotations

import logging
import socket
from collections.abc import Iterable
from typing import Any, Final

from twisted.internet import tcp
from twisted.internet.abstract import FileDescriptor
from twisted.internet.address import UNIXAddress
from twisted.internet.protocol import Protocol
from twisted.python.failure import Failure

from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.http_connection import LINGER_S, last_answer

logger = logging.getLogger("parley.server")
ACCEPTS_MAX: Final = 256
"""connections accepted in one turn of the event loop"""
RETRY_S: Final = 0.1
"""seconds until the next attempt to accept, if the system has no file or memory left"""


class Listener(FileDescriptor):
    """Takes over a listening socket, and serves each connection with a protocol of `factory`."""

    reactor: Any

    def __init__(self, descriptor: int, factory: Any, connections_max: int, reactor: Any) -> None:
        super().__init__(reactor)
        self.socket = socket.socket(fileno=descriptor)
        self.socket.setblocking(False)
        self.factory = factory
        self.connections_max = connections_max
        self.served: set[Connection] = set()
        self.has_warned = False
        self.connected = True
        factory.doStart()
        self.startReading()

    @property
    def may_keep_alive(self) -> bool:
        """Whether an HTTP connection may stay open after its answer."""
        return len(self.served) < self.connections_max * socket_limits.keep_alive_share

    def fileno(self) -> int:
        return self.socket.fileno()

    def doRead(self) -> None:  # noqa: N802 - Twisted's name
        """Connections are waiting."""
        for _ in range(ACCEPTS_MAX):
            try:
                accepted, peer = self.socket.accept()
            except BlockingIOError, ConnectionError:
                return
            except OSError:
                self.pauseProducing()
                self.reactor.callLater(RETRY_S, self.resumeProducing)
                return
            try:
                self._serve(accepted, peer)
            except Exception:  # Twisted would stop listening
                logger.exception("A connection could not be served.")

    def close(self) -> None:
        """Stop accepting. Other workers may go on with their copies of the socket."""
        self.connected = False
        self.stopReading()
        self.socket.close()

    def _serve(self, accepted: socket.socket, peer: Any) -> None:
        has_room = len(self.served) < self.connections_max
        protocol = self.factory.buildProtocol(None) if has_room else self._refusal()
        if isinstance(peer, tuple):
            connection = Connection(accepted, protocol, peer, self)
        else:
            connection = UnixConnection(accepted, protocol, ("", 0), self)
        if has_room:
            self.served.add(connection)
        protocol.makeConnection(connection)

    def _refusal(self) -> Refusal:
        sentence = f"This server is full: it takes {self.connections_max:,} connections at once."
        if not self.has_warned:
            self.has_warned = True
            logger.warning("%s It refuses more until some have closed.", sentence)
        return Refusal(f"{sentence} Try again in a minute.\n")


class Refusal(Protocol):
    """Answers any request with one sentence."""

    transport: Any

    def __init__(self, sentence: str) -> None:
        self.answer = last_answer("503 Service Unavailable", sentence)

    def connectionMade(self) -> None:  # noqa: N802
        self.transport.reactor.callLater(LINGER_S, self.transport.loseConnection)

    def dataReceived(self, data: bytes) -> None:  # noqa: N802, ARG002
        self.transport.write(self.answer)
        self.answer = b""


class Connection(tcp.Server):
    """Twisted's transport, which here also tells how much waits in it.

    A registered producer would learn only that more than 64 KB wait.
    """

    repstr = "<connection>"
    unsent_bytes = 0

    def __init__(
        self, accepted: socket.socket, protocol: Any, peer: tuple[Any, ...], listener: Listener
    ) -> None:
        super().__init__(accepted, protocol, peer, None, 0, listener.reactor)  # type: ignore[arg-type]
        self.listener = listener

    def write(self, data: bytes) -> None:
        self.unsent_bytes += len(data)
        super().write(data)

    def writeSequence(self, iovec: Iterable[bytes]) -> None:  # noqa: N802
        self.write(b"".join(iovec))

    def writeSomeData(self, data: bytes) -> Any:  # noqa: N802
        sent = super().writeSomeData(data)
        if isinstance(sent, int):
            self.unsent_bytes -= sent
        return sent

    def connectionLost(self, reason: Failure) -> None:  # noqa: N802
        self.listener.served.discard(self)
        super().connectionLost(reason)


class UnixConnection(Connection):
    """`--fd` may name a Unix socket, whose ends have no host and no port."""

    def getHost(self) -> UNIXAddress:  # noqa: N802
        return UNIXAddress(None)

    def getPeer(self) -> UNIXAddress:  # noqa: N802
        return UNIXAddress(None)
