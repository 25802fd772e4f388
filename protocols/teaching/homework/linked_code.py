"""Compares the code in a link's `#src=` with other code, without running it.

static/js/editor/source-link.js defines the format.
"""

from __future__ import annotations

import json
import re
import zlib
from base64 import b64decode
from collections.abc import Iterable
from typing import Final

SOURCE_MAX_BYTES: Final = 500_000
UNESCAPED: Final = {"Za": "+", "Zb": "/", "Zc": "Z"}


def texts_in(encoded: str) -> frozenset[str] | None:
    """The texts of the files, as `comparable` returns them; None if the value is damaged."""
    base64 = re.sub("Z[abc]", lambda one: UNESCAPED[one[0]], encoded[1:])
    try:
        deflated = b64decode(f"{base64}==")
        content = zlib.decompressobj(-zlib.MAX_WBITS).decompress(deflated, SOURCE_MAX_BYTES)
        return comparable(json.loads(content)["files"].values())
    except (ValueError, zlib.error, LookupError, TypeError, AttributeError, RecursionError):
        return None


def comparable(texts: Iterable[str]) -> frozenset[str]:
    """Without what saving a file changes. The names of files differ between a link and a disk."""
    return frozenset(text.replace("\r\n", "\n").strip() for text in texts)
