"""Writes text frames to a WebSocket fast: each text is encoded and compressed once for all clients,
and sent at once.

Daphne and Autobahn encode the same text again for each socket, and write it only in the next turn
of the event loop. For a class of hundreds that was most of the work.
"""

from __future__ import annotations

import asyncio
import struct
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from functools import lru_cache
from typing import Any, Final

from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.deflation import (
    LAST_BLOCK,
    WORTHWHILE_CHARS,
    Deflation,
    DeflationCache,
    DeflationStream,
)
from playground.infrastructure.transport.socket_compression import Compression

FRAMES: Final = 32
"""texts kept as uncompressed frames: those that a class is being sent just now"""
TEXT: Final = 0x81
"""a whole message of text in one frame (RFC 6455, section 5.2)"""
BINARY: Final = 0x82
DEFLATED: Final = 0x40
"""marks a message of permessage-deflate (RFC 7692, section 6)"""
OMITTED_BYTES: Final = 4
"""bytes at the end of such a message that its receiver adds (RFC 7692, section 7.2.1)"""
ROOM_DEFLATIONS: Final = DeflationCache(socket_limits.room_deflated_kept_bytes)


@lru_cache(maxsize=FRAMES)
def framed(text: str) -> bytes:
    """The bytes of a text frame, unmasked, as a server sends it."""
    return _frame(TEXT, text.encode())


def _frame(first_byte: int, payload: bytes) -> bytes:
    size = len(payload)
    if size < 126:
        return bytes((first_byte, size)) + payload
    if size < 65_536:
        return struct.pack("!BBH", first_byte, 126, size) + payload
    return struct.pack("!BBQ", first_byte, 127, size) + payload


class FrameSender:
    """Passes one socket's frames to `write` in order, also while a large one is compressed."""

    def __init__(
        self, write: Callable[[bytes], None], compression: Compression, *, in_room: bool
    ) -> None:
        self._write = write
        self._compression = compression
        # Only in a room do others get the same texts.
        self._deflations = ROOM_DEFLATIONS if in_room else DeflationStream()
        self._plain = framed if in_room else framed.__wrapped__
        self._waiting: deque[tuple[str, Deflation | None]] = deque()

    def send(self, text: str) -> None:
        """Write the text now, unless it or an earlier one is still being compressed."""
        is_plain = self._compression is Compression.NONE or len(text) < WORTHWHILE_CHARS
        self._waiting.append((text, None if is_plain else self._deflations.get(text)))
        if len(self._waiting) == 1:
            self._write_ready()

    def flush(self) -> None:
        """Write all that waits, uncompressed, because the socket is about to be closed."""
        while self._waiting:
            self._write(self._plain(self._waiting.popleft()[0]))

    def _write_ready(self) -> None:
        while self._waiting:
            text, deflation = self._waiting[0]
            if isinstance(deflation, Future):
                if not deflation.done():
                    asyncio.wrap_future(deflation).add_done_callback(lambda _: self._write_ready())
                    return
                deflation = deflation.result()
            self._waiting.popleft()
            self._write(self._plain(text) if deflation is None else self._compressed(deflation))

    def _compressed(self, blocks: bytes) -> bytes:
        if self._compression is Compression.PAYLOAD:
            return _frame(BINARY, blocks + LAST_BLOCK)
        return _frame(TEXT | DEFLATED, blocks[:-OMITTED_BYTES])


def send_now(transport: Any, data: bytes) -> None:
    """Give the bytes to the system if nothing waits before them. What the system does not take now
    waits in Twisted's transport, which also notices if the client has gone.
    """
    sent = 0
    if not (transport.unsent_bytes or transport.disconnecting):
        try:
            sent = transport.socket.send(data)
        except OSError:
            sent = 0
    if sent < len(data):
        transport.write(data[sent:])
