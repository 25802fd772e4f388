"""Compares the code in a link's `#src=` with other code, without running it.

static/js/editor/source-link.js defines the format.
"""

from __future__ import annotations

import json
import re
import zlib
from base64 import b64decode
from collections.abc import Mapping
from functools import cache
from typing import Final

from protocols.own_file.migration import migrated
from protocols.own_file.original_sources import original_sources

SOURCE_MAX_BYTES: Final = 500_000
UNESCAPED: Final = {"Za": "+", "Zb": "/", "Zc": "Z"}


def texts_in(encoded: str) -> frozenset[str] | None:
    """The texts of the files, as `comparable` returns them; None if the value is damaged."""
    base64 = re.sub("Z[abc]", lambda one: UNESCAPED[one[0]], encoded[1:])
    try:
        deflated = b64decode(f"{base64}==")
        content = zlib.decompressobj(-zlib.MAX_WBITS).decompress(deflated, SOURCE_MAX_BYTES)
        source = json.loads(content)
        return comparable(source["main"], source["files"])
    except ValueError, zlib.error, LookupError, TypeError, AttributeError, RecursionError:
        return None


def comparable(main: str, files: Mapping[str, str]) -> frozenset[str]:
    """The edited texts, without what saving a file changes.

    The names of files differ between a link and a disk. So does the choice of unedited files, which
    therefore do not count.
    """
    return frozenset(map(_plain, migrated(main, files).values())) - _unedited_texts()


@cache
def _unedited_texts() -> frozenset[str]:
    return frozenset(map(_plain, original_sources().values()))


def _plain(text: str) -> str:
    return text.replace("\r\n", "\n").strip()
