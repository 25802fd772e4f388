"""One long-polling connection. Its consumer sees the ASGI events of a WebSocket.

Frames are counted in both directions, so a request that a browser or a proxy repeats changes
nothing, and a missing one closes the connection.
"""

from __future__ import annotations

import asyncio
from collections import deque
from contextlib import suppress
from time import monotonic
from typing import Any, Final, NamedTuple

from playground.infrastructure.monitoring import metrics
from playground.infrastructure.monitoring.bug_log import log_bug
from playground.infrastructure.security.origin import Application, Scope
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.close_codes import CloseCode
from playground.infrastructure.transport.guarded_socket import (
    FRAMES_BURST,
    FRAMES_PER_S,
    ROOM_BURST,
)

NORMAL_CLOSURE: Final = 1000
ABNORMAL_CLOSURE: Final = 1006
"""the code that a browser reports for a WebSocket that broke: the client reconnects"""


class Answer(NamedTuple):
    """Frames for the client, and the close code if no frame follows them."""

    frames: tuple[str, ...] = ()
    closed: int | None = None


class Connection:
    """Runs a consumer, and keeps its frames until the client has acknowledged them."""

    def __init__(self, sockets: Application, scope: Scope) -> None:
        in_room = scope["path"].startswith("/ws/room/")
        self.kind = "room" if in_room else "stage"
        self.closed: int | None = None
        self._rate = TokenBucket(FRAMES_PER_S, ROOM_BURST if in_room else FRAMES_BURST, monotonic())
        self._events: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
        self._delivered = 0
        self._unread: deque[str] = deque()
        self._unread_bytes = 0
        self._unread_max = (
            socket_limits.room_unread_bytes_max if in_room else socket_limits.bytes_burst
        )
        self._acknowledged = 0
        self._changed = asyncio.Event()
        self._events.put_nowait({"type": "websocket.connect"})
        self._consumer = asyncio.create_task(self._run(sockets, scope))

    def deliver(self, first: int, frames: list[str]) -> None:
        """Pass the client's frames to the consumer. The client has sent `first` before them."""
        if first > self._delivered:
            self.close(ABNORMAL_CLOSURE)
        for frame in frames[self._delivered - first :]:
            self._limit_rate()
            if self.closed:
                return
            self._delivered += 1
            self._events.put_nowait({"type": "websocket.receive", "text": frame})

    async def frames_after(self, count: int, wait_seconds: float) -> Answer:
        """Forget the first `count` frames and return the next; wait if there are none yet."""
        self._acknowledge(count)
        if not self._unread and not self.closed:
            self._changed.set()  # ends an older request: only one waits for each connection
            self._changed.clear()
            with suppress(TimeoutError):
                async with asyncio.timeout(wait_seconds):
                    await self._changed.wait()
        if count != self._acknowledged:
            self._abort(ABNORMAL_CLOSURE)
        frames: list[str] = []
        size = 0
        for frame in self._unread:
            if size >= socket_limits.polling_answer_bytes:
                return Answer(tuple(frames))
            frames.append(frame)
            size += len(frame)
        return Answer(tuple(frames), self.closed)

    def close(self, code: int) -> None:
        """Disconnect the consumer, once. The client can still fetch what was sent before."""
        if not self.closed:
            self.closed = int(code)
            self._events.put_nowait({"type": "websocket.disconnect", "code": self.closed})
            self._changed.set()
            metrics.CLOSES.labels(self.kind, str(self.closed)).inc()

    def _abort(self, code: int) -> None:
        self._unread.clear()
        self.close(code)

    def _limit_rate(self) -> None:
        if not self._rate.take(monotonic()):
            self._abort(CloseCode.FLOOD)

    def _acknowledge(self, count: int) -> None:
        if not 0 < count - self._acknowledged <= len(self._unread):
            self._limit_rate()  # else a client could fetch the same frames without end
            return
        while self._acknowledged < count:
            self._unread_bytes -= len(self._unread.popleft())
            self._acknowledged += 1

    async def _run(self, sockets: Application, scope: Scope) -> None:
        try:
            await sockets(scope, self._events.get, self._from_consumer)
        except Exception as error:
            log_bug("a long-polling connection", error)
            self.close(CloseCode.BUG)

    async def _from_consumer(self, event: dict[str, Any]) -> None:
        if self.closed or event["type"] == "websocket.accept":
            return
        if event["type"] == "websocket.close":
            self.close(event.get("code", ABNORMAL_CLOSURE))
        elif self._unread_bytes > self._unread_max:
            self._abort(CloseCode.STALLED)
        else:
            if self.kind == "room":
                self._rate.give(len(event["text"]) / socket_limits.room_seen_chars)
            self._unread.append(event["text"])
            self._unread_bytes += len(event["text"])
            self._changed.set()
