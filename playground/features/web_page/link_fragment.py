"""Reads and writes what a link says behind its `#`, as far as a saved page needs it.

Like static/js/text/link-text.js, it undoes the changes of chat and mail programs.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Final
from urllib.parse import quote, unquote

from protocols import link_text

KEYS: Final = ("goal", "with", "locked", "e", "b", "vs", "faults", "compact", "theme")
"""All others are left out: they may hold code, or the secret of a room's host."""
START: Final = re.compile(rf"(?<!&)#|%(?:25)*23(?=(?:{'|'.join(KEYS)}|src)\b)")
AMPERSAND: Final = re.compile(r"&(?:amp;|amp%3B|#0*38;|#x26;)*", re.IGNORECASE)
NEVER_IN_A_LINK: Final = re.compile(r"[^\w!-~]|[\"'`\\>]")
"""spaces, invisible characters, quotes, and the marks of a quoted mail"""


def read_fragment(link: str) -> dict[str, str]:
    """The values of `KEYS` in the link's fragment. That of `vs` is a query."""
    start = START.search(link)
    text = re.split(r"\n\r?\n", link[start.end() :])[0] if start else ""
    fields = (field for part in AMPERSAND.split(text) for field in _fields_of(part))
    pairs = (re.sub(r"[\W_]+$", "", field).partition("=") for field in fields)
    return {key: value for key, _, value in pairs if key in KEYS}


def _fields_of(part: str) -> Iterator[str]:
    """The fields between two `&`: several, if those between them were encoded."""
    for _ in range(link_text.ENCODINGS_MAX):
        part = unquote(part)
    text = re.split("[?#]", NEVER_IN_A_LINK.sub("", part))[0]
    before, *query = re.split("(?:^|&)(?=vs=)", AMPERSAND.sub("&", text), maxsplit=1)
    yield from (*before.split("&"), *query)


def write_fragment(fields: Mapping[str, str]) -> str:
    """With its `#`; empty without fields."""
    parts = (
        f"{key}={quote(value, safe='~:@,/=*')}" if value else key for key, value in fields.items()
    )
    return f"#{'&'.join(parts)}" if fields else ""
