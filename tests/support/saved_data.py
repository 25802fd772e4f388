"""Reads a saved web page without a browser."""

import gzip
import json
import re
from base64 import b64decode
from html import unescape
from typing import Any


def unpacked(page: str) -> str:
    packed = re.search(r'<script id="saved-run"[^>]*>([^<]*)</script>', page)
    assert packed
    return gzip.decompress(b64decode(packed[1])).decode()


def data_of(page: str) -> dict[str, Any]:
    return json.loads(unpacked(page))


def page_in(frame: str) -> str:
    """The `srcdoc` of an iframe."""
    found = re.search(r' srcdoc="([^"]*)"', frame)
    assert found
    return unescape(found[1])
