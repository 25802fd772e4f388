"""Chooses how a WebSocket's frames are compressed, and inflates what its client sends.

Safari offers the extension permessage-deflate, but is not given it. Its WebSockets are those of
NSURLSession since version 15, which are reported to fail with it: in 15.0 to 15.3
(https://github.com/uNetworking/uWebSockets/issues/1347), again in 15.5, 16 and 17
(https://github.com/warmcat/libwebsockets/issues/3065), and still at the end of 2025
(https://github.com/oven-sh/bun/issues/25673). There the page asks for compressed payloads, and
inflates them itself: see static/js/connection/packed-frames.js.

Other browsers get that extension, and answers of long polling are compressed with gzip.
"""

# mypy: allow-untyped-calls

from __future__ import annotations

import re
import zlib
from collections.abc import Callable
from enum import Enum, auto
from typing import Any, Final

from autobahn.websocket.compress import PerMessageDeflateOffer, PerMessageDeflateOfferAccept

from playground.infrastructure.transport import socket_limits

APPLE_WEBKIT: Final = re.compile(r"AppleWebKit/(?!537\.36)")
"""the user agent of Safari and of every browser on iOS; Chromium's always names version 537.36"""


class Compression(Enum):
    """How the server sends a text that is worth compressing."""

    NONE = auto()
    EXTENSION = auto()  # a text frame with permessage-deflate (RFC 7692)
    PAYLOAD = auto()  # a binary frame of raw deflate, which may refer to earlier binary frames


def asks_for_payloads(request: Any) -> bool:
    """Whether the address in Autobahn's `request` has `?packed=deflate-raw`."""
    return "deflate-raw" in request.params.get("packed", ())


def accept_extension(request: Any, offers: list[Any]) -> PerMessageDeflateOfferAccept | None:
    """The first offer that leaves the server its whole window, as those of all browsers do."""
    if asks_for_payloads(request) or APPLE_WEBKIT.search(request.headers.get("user-agent", "")):
        return None
    for offer in offers:
        if (
            isinstance(offer, PerMessageDeflateOffer)
            and offer.request_max_window_bits in (0, zlib.MAX_WBITS)
            and not offer.request_no_context_takeover
        ):
            return PerMessageDeflateOfferAccept(offer, request_no_context_takeover=True)
    return None


class BoundedInflater:
    """Stands in for Autobahn's inflater, which in the oldest allowed version has no limit.

    Calls `refuse` for a message that is damaged or inflates to too many bytes.
    """

    EXTENSION_NAME: Final = "permessage-deflate"

    def __init__(self, refuse: Callable[[], None]) -> None:
        self._refuse = refuse
        self._stream: Any = None
        self._bytes_left = 0

    def start_decompress_message(self) -> None:
        """A compressed message begins."""
        self._stream = zlib.decompressobj(-zlib.MAX_WBITS)
        self._bytes_left = socket_limits.received_max_bytes

    def decompress_message_data(self, data: bytes, **_limits: Any) -> bytes:
        """The message's next bytes. Inflating stops one byte beyond the limit."""
        if self._stream is None:
            return b""
        try:
            inflated: bytes = self._stream.decompress(data, self._bytes_left + 1)
        except zlib.error:
            return self._give_up()
        self._bytes_left -= len(inflated)
        return inflated if self._bytes_left >= 0 else self._give_up()

    def end_decompress_message(self) -> None:
        """Frees zlib's memory until the next message."""
        self._stream = None

    def _give_up(self) -> bytes:
        self._stream = None
        self._refuse()
        return b""
