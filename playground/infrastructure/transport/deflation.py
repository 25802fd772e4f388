"""Compresses texts for a whole class or for one client, and large ones off the event loop."""

from __future__ import annotations

import sys
import zlib
from collections import OrderedDict
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Final

WORTHWHILE_CHARS: Final = 200
"""characters from which a text is compressed; a shorter one would hardly shrink"""
WINDOW_BYTES: Final = 32_768
"""bytes by which deflate can refer back"""
INLINE_BYTES: Final = 65_536
"""bytes that the event loop compresses itself, in about a millisecond"""
USUAL_LEVEL: Final = 6
QUICK_LEVEL: Final = 3
"""of zlib; it takes less than half the time, and leaves about a fifth more bytes"""
ENTRY_BYTES: Final = 200
"""bytes that Python needs to keep a text, besides the text"""
LAST_BLOCK: Final = b"\x03\x00"
"""an empty block that ends a stream (RFC 1951)"""
THREAD: Final = ThreadPoolExecutor(max_workers=1, thread_name_prefix="deflate")
"""zlib releases Python's interpreter lock while it works"""

Deflation = bytes | Future[bytes]
"""the result of `deflate`, which for a large text comes later"""


def deflate(data: bytes, before: bytes = b"", level: int = USUAL_LEVEL) -> bytes:
    """Raw deflate blocks that end with an empty stored block, so that any others may follow. They
    may refer to `before`, which the receiver must have inflated last.
    """
    compressor = zlib.compressobj(level, wbits=-zlib.MAX_WBITS, zdict=before)
    return compressor.compress(data) + compressor.flush(zlib.Z_SYNC_FLUSH)


def _deflate_soon(data: bytes, before: bytes = b"", inline_level: int = USUAL_LEVEL) -> Deflation:
    if len(data) <= INLINE_BYTES:
        return deflate(data, before, inline_level)
    return THREAD.submit(deflate, data, before)


class DeflationStream:
    """Compresses one client's texts, each with references to those before it.

    That halves the bytes of a run whose frames repeat a state view. It keeps only the window,
    because zlib's own state would take 260 KB for each socket.
    """

    def __init__(self) -> None:
        self._window = b""

    def get(self, text: str) -> Deflation:
        """The client must get every result, in order."""
        data, before = text.encode(), self._window
        self._window = (before + data)[-WINDOW_BYTES:]
        return _deflate_soon(data, before, QUICK_LEVEL)  # each visitor's texts cost time anew


class DeflationCache:
    """Keeps the compressed form of the texts used last. Only for the event loop's thread.

    Each is compressed by itself, so its bytes serve any client, whatever that was sent before.
    The texts take at most `bytes_max`. Their compressed forms add about a tenth.
    """

    def __init__(self, bytes_max: int, encode: Callable[[str], bytes] = str.encode) -> None:
        self._bytes_max = bytes_max
        self._encode = encode
        self._kept: OrderedDict[str, tuple[Deflation, int]] = OrderedDict()
        self._kept_bytes = 0

    def get(self, text: str) -> Deflation:
        """Others may wait for the same future, so it must not be cancelled."""
        if kept := self._kept.get(text):
            self._kept.move_to_end(text)
            return kept[0]
        deflation = _deflate_soon(self._encode(text))
        size = sys.getsizeof(text) + ENTRY_BYTES
        self._kept[text] = deflation, size
        self._kept_bytes += size
        while self._kept_bytes > self._bytes_max:
            _, (_, freed) = self._kept.popitem(last=False)
            self._kept_bytes -= freed
        return deflation
