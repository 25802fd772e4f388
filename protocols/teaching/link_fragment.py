"""Reads what a pasted link says behind its `#`.

Like static/js/text/link-text.js, it undoes the changes of chat and mail programs.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final
from urllib.parse import unquote

from protocols.kernel.scenario.link_text import ENCODINGS_MAX

FRAGMENT_START: Final = re.compile(r"(?<!&)#|%(?:25)*23(?=(?:goal|with|locked|src|vs|e|b)\b)")
AMPERSAND: Final = re.compile(r"&(?:amp;|amp%3B|#0*38;|#x26;)*", re.IGNORECASE)
NEVER_IN_A_LINK: Final = re.compile(r"[^\w!-~]|[\"'`\\>]")
"""spaces, invisible characters, quotes, and the marks of a quoted mail"""


def fragment_fields(link: str) -> dict[str, str]:
    """The keys and values. Of two equal keys, the first counts. The value of `vs` is a query."""
    start = FRAGMENT_START.search(link)
    text = re.split(r"\n\r?\n", link[start.end() :])[0] if start else ""
    fields: dict[str, str] = {}
    for field in (one for part in AMPERSAND.split(text) for one in _fields_of(part)):
        key, _, value = field.rstrip(".,;:!()[]{}<*_~|/-").partition("=")
        if key:
            fields.setdefault(key, value)
    return fields


def _fields_of(part: str) -> Iterator[str]:
    """The fields between two `&`: several, if those between them were encoded."""
    for _ in range(ENCODINGS_MAX):
        part = unquote(part)
    text = re.split("[?#]", AMPERSAND.sub("&", NEVER_IN_A_LINK.sub("", part)))[0]
    before, *query = re.split("(?:^|&)(?=vs=)", text, maxsplit=1)
    yield from (*before.split("&"), *query)
