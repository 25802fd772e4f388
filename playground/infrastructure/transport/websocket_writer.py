"""Writes text frames to a WebSocket fast: each text is encoded once for all clients and sent at
once.

Daphne and Autobahn encode the same text again for each socket, and write it only in the next turn
of the event loop. For a class of hundreds that was most of the work.
"""

from __future__ import annotations

import struct
from functools import lru_cache
from typing import Any, Final

FRAMES: Final = 32
"""texts kept as frames: those that a class is being sent just now"""
TEXT: Final = 0x81
"""a whole message of text in one frame (RFC 6455, section 5.2)"""


@lru_cache(maxsize=FRAMES)
def framed(text: str) -> bytes:
    """The bytes of a text frame, unmasked, as a server sends it."""
    payload = text.encode()
    size = len(payload)
    if size < 126:
        return bytes((TEXT, size)) + payload
    if size < 65_536:
        return struct.pack("!BBH", TEXT, 126, size) + payload
    return struct.pack("!BBQ", TEXT, 127, size) + payload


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
