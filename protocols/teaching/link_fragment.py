"""Reads what a pasted link says behind its `#`.

Like static/js/text/link-text.js, it undoes the changes of chat and mail programs.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final
from urllib.parse import unquote

from protocols.kernel.scenario.link_notes import (
    AMPERSAND,
    CELLS_MAX,
    DECLARED_MAX_CHARS,
    NOTE_MAX_CHARS,
    NOTES_MAX,
    TITLE_MAX_CHARS,
    Notes,
    fragment_parts,
    is_text_field,
    read_notes,
)
from protocols.kernel.scenario.link_text import ENCODINGS_MAX

__all__ = [
    "CELLS_MAX",
    "DECLARED_MAX_CHARS",
    "NOTES_MAX",
    "NOTE_MAX_CHARS",
    "TITLE_MAX_CHARS",
    "Notes",
    "fragment_fields",
    "read_notes",
]

NEVER_IN_A_LINK: Final = re.compile(r"[^\w!-~]|[\"'`\\>]")
"""spaces, invisible characters, quotes, and the marks of a quoted mail"""


def fragment_fields(link: str) -> dict[str, str]:
    """The keys and values, without the title and the notes.

    Of two equal keys, the first counts. The value of `vs` is a query.
    """
    parts = (part for part in fragment_parts(link) if not is_text_field(part))
    fields: dict[str, str] = {}
    for field in (one for part in parts for one in _fields_of(part)):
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
