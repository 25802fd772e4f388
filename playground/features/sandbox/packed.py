"""A file for Python in the browser, compressed with gzip."""

from __future__ import annotations

import zlib
from hashlib import sha256
from typing import Final, NamedTuple

GZIP_LEVEL: Final = 7
GZIP_WBITS: Final = 16 + zlib.MAX_WBITS


class Packed(NamedTuple):
    """The compressed bytes, the digest that their address carries, and their size without gzip."""

    gzipped: bytes
    digest: str
    size: int


def packed(content: bytes, memory_level: int = zlib.DEF_MEM_LEVEL) -> Packed:
    """The digest is that of the content, so workers with different versions of zlib agree on it."""
    packer = zlib.compressobj(GZIP_LEVEL, wbits=GZIP_WBITS, memLevel=memory_level)
    gzipped = packer.compress(content) + packer.flush()
    return Packed(gzipped, sha256(content).hexdigest()[:16], len(content))
