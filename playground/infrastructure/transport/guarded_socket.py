"""One WebSocket as Daphne serves it, with the limits that Daphne has not.

Frames that come too fast are refused before they are queued, what a room's client does not read is
bounded, and a client that goes on after the close is not read any more.
"""

from __future__ import annotations

import logging
import socket
from functools import partial
from time import monotonic, time
from typing import Any, Final

from daphne.ws_protocol import WebSocketProtocol

from playground.infrastructure.monitoring import metrics
from playground.infrastructure.monitoring.health import Readiness
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.close_codes import CloseCode
from playground.infrastructure.transport.socket_compression import (
    BoundedInflater,
    Compression,
    accept_extension,
    asks_for_payloads,
)
from playground.infrastructure.transport.websocket_writer import FrameSender, send_now

logger = logging.getLogger("parley.requests")
FRAMES_PER_S: Final = 60.0
"""frames a second that any socket may keep sending; more are not even queued"""
FRAMES_BURST: Final = 400.0
"""frames at once from any socket"""
ROOM_BURST: Final = socket_limits.room_host_burst + socket_limits.room_strikes_burst
"""frames at once from a room's socket: with one more even a host is sent away"""
STUCK_S: Final = 5.0
"""seconds in which a room's socket must have read something of what waits for it"""
PING_S: Final = 3.0
"""seconds between two pings to a room's socket at least"""
PONG_S: Final = 8.0
"""seconds to answer a ping; with Daphne's own times a phone without signal counts for 50 seconds"""
KERNEL_BYTES: Final = 65_536
"""bytes (the kernel makes it twice as many) that the system may hold back for who does not read in
a room; left to itself it is megabytes, and as long as they fill nobody notices
"""
COUNTED: Final = {1000, 1001, 1006, 1009, 1011, *CloseCode}
"""close codes that the metrics tell apart; a client may send any number"""


class GuardedSocket(WebSocketProtocol):
    """Daphne's WebSocket with our limits. Names such as `onMessage` are Autobahn's."""

    last_ping: float
    _perMessageCompress: Any  # noqa: N815

    def onConnect(self, request: Any) -> Any:  # noqa: N802 - autobahn's name
        """The handshake has been read: choose the limits for this address."""
        self.shut = False
        self.perMessageCompressionAccept = partial(accept_extension, request)
        self.sender: FrameSender | None = None
        self.stuck_since: float | None = None
        self.guarded = request.path.startswith("/ws/room/")
        burst = ROOM_BURST if self.guarded else FRAMES_BURST
        self.rate = TokenBucket(FRAMES_PER_S, burst, monotonic())
        self.kind = "room" if self.guarded else "stage"
        if self.guarded:
            self.autoPingTimeout = PONG_S
            handle = self.transport.getHandle()
            handle.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, KERNEL_BYTES)
        if Readiness.stopping:
            self.cut()  # without an answer, nginx passes the handshake to the other worker
        return super().onConnect(request)

    def onOpen(self) -> None:  # noqa: N802
        """The handshake has been answered, and has settled the compression."""
        compression = Compression.PAYLOAD if asks_for_payloads(self.request) else Compression.NONE
        if self._perMessageCompress:
            self._perMessageCompress = BoundedInflater(self.cut)
            compression = Compression.EXTENSION
        self.sender = FrameSender(self.write_frame, compression, in_room=self.guarded)
        super().onOpen()

    def dataReceived(self, data: bytes) -> None:  # noqa: N802
        """As Autobahn's, without its log of every call."""
        self._dataReceived(data)

    def onMessage(self, payload: bytes, isBinary: bool) -> None:  # noqa: N802, N803
        """A frame has come. Daphne would queue any number of them."""
        if self.shut:
            self.ignore()
        elif self.rate.take(monotonic()):
            super().onMessage(payload, isBinary)
        else:
            self.serverClose(int(CloseCode.FLOOD))

    def serverClose(self, code: int | None = None, reason: str | None = None) -> None:  # noqa: N802
        """Close the socket and ignore what still comes."""
        if self.sender:
            self.sender.flush()
        super().serverClose(code, reason)
        self.shut = True

    def ignore(self) -> None:
        """Stop reading. Parsing the frames of a client that goes on after the close could take all
        of this process's time.
        """
        self.data = b""
        self.transport.pauseProducing()

    def serverSend(self, content: Any, binary: bool = False) -> None:  # noqa: N802
        """Send a frame. Parley's consumers send only texts."""
        assert not binary
        if self.guarded:
            self.rate.give(len(content) / socket_limits.room_seen_chars)
        if self.sender and self.state == self.STATE_OPEN:
            self.sender.send(content)
        else:
            super().serverSend(content, binary)  # raises Autobahn's error

    def write_frame(self, frame: bytes) -> None:
        """Daphne would keep any number of unread frames in memory."""
        if self.state != self.STATE_OPEN:
            return
        send_now(self.transport, frame)
        if self.guarded and self.unread > socket_limits.room_unread_bytes_max:
            self.cut()

    def check_timeouts(self) -> None:
        """Daphne calls this every two seconds. Cut a room's client that has read nothing for too
        long.
        """
        super().check_timeouts()
        if self.guarded:
            self.ping_if_due()
        if not self.guarded or not self.unread:
            self.stuck_since = None
        elif self.stuck_since is None:
            self.stuck_since = monotonic()
        elif monotonic() - self.stuck_since > STUCK_S:
            self.cut()

    def ping_if_due(self) -> None:
        """Autobahn drops the connection if the ping is not answered."""
        ready = self.state == self.STATE_OPEN and not self.autoPingPending
        if ready and time() - self.last_ping > PING_S:
            self._sendAutoPing()
            self.last_ping = time()

    def onClose(self, wasClean: bool, code: int | None, reason: str) -> None:  # noqa: N802, N803
        """The socket is closed: count and log it."""
        super().onClose(wasClean, code, reason)
        if hasattr(self, "guarded"):
            code = self.localCloseCode or code
            label = str(code) if code in COUNTED else "other"
            metrics.CLOSES.labels(self.kind, label).inc()
            seconds = round(self.duration(), 1)
            logger.info("socket", extra={"kind": self.kind, "code": code, "seconds": seconds})

    def __repr__(self) -> str:
        """For Daphne's log. Daphne's own text has the client's address."""
        return f"<{self.kind} socket>"

    @property
    def unread(self) -> int:
        """Bytes that wait because the client does not read."""
        return int(self.transport.unsent_bytes)

    def cut(self) -> None:
        """Abort the connection: a close frame would have to wait behind all that is unread."""
        self.shut = True
        self.transport.abortConnection()
