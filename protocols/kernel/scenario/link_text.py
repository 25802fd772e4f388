"""Finds the slug and the query in a link that other programs or people have changed.

No valid key or value contains `&`, `#`, `?`, `%`, a quote or a space, or ends with punctuation.
Undoing these changes therefore never turns one valid link into another. What cannot be undone stays
in the query, so that the parser reports it.
"""

from __future__ import annotations

import re
from collections.abc import Container
from typing import Final
from urllib.parse import unquote

from protocols.kernel.common.limits import text_max_chars

ENCODINGS_MAX: Final = 3
"""How often a link may have been percent-encoded."""
TRACKING_KEY: Final = re.compile(
    r"(?:utm|mtm|pk|mc|hsa|gad|vero|oly|ml)_\w+|\w+clid|[gw]braid|msclkid|igsh|igshid|mibextid"
    r"|srsltid|mkt_tok|li_fat_id|s_cid|ck_subscriber_id|trk|si|ref|ref_src|ref_url|usp"
    r"|authuser|_g[al]|_+hs\w+|_kx|__cft__.*|__tn__",
    re.IGNORECASE,
)
"""Keys that other programs add to links. Any other unknown key may be a mistyped parameter."""
ENCODED_MAX_CHARS: Final = len("%7E") * text_max_chars

_INVISIBLE: Final = "\u00ad\u200b\u200c\u200d\u200e\u200f\u202a\u202c\u2060\u2066\u2069\ufeff"
_QUOTES: Final = "\"'`\u2018\u2019\u201a“”„«»\u2039\u203a"
_AS_TYPED: Final = str.maketrans(
    dict.fromkeys(f"{_INVISIBLE}{_QUOTES}\\", "")
    | dict.fromkeys("\u2010\u2011\u2013\u2014\u2212", "-")
    | dict.fromkeys("\u02dc\u223c\uff5e", "~")
    | {"®": "&reg"}  # HTML reads this entity in `&regeneration=1`, even without a semicolon
)
_PUNCTUATION: Final = ".,;:!()[]{}<>*_~|/。\uff0c\uff09 "
_AMPERSAND: Final = re.compile(r"&(?:amp;|amp%3B|#0*38;|#x26;)+", re.IGNORECASE)
# `%2B` stays, because a second decoding would make a space of it.
_ESCAPES: Final = re.compile(r"(?:%(?!2B)[0-9A-F]{2})+", re.IGNORECASE)
# Behind a tracking key, `%23` may also be a hashtag; the key that follows tells them apart.
_FRAGMENT: Final = re.compile("#|%23(?:goal|sees|vs|title|note|e|t)=")
_FIRST_FIELD: Final = re.compile(
    r"#[a-z.&]+=|%(?:25)*23(?:goal|sees|vs|title|note|name|label|src|step|e|t)[.a-z]*(?:=|%(?:25)*3D)"
)
_LINE_BREAK: Final = re.compile(r"[\r\n][\s>]*")  # with the quote marks of a mail
_PLAIN_PIECE: Final = re.compile(r"[\w.]+=[\w~:@,/=*.-]*[^\W_]", re.ASCII)


def without_long_fragment(text: str) -> str:
    """Notes, code or a second run may make a link far longer than the limit of its query."""
    found = len(text) > text_max_chars and _FIRST_FIELD.search(text)
    return text[: found.start()] if found else text


def split_link(text: str, parameters: Container[str] = ()) -> tuple[str, list[str]]:
    """The slug and the `key=value` pieces of a link, which may stand below a title."""
    text = without_long_fragment(text)
    if "[" in text.partition("?")[0]:  # Markdown's [title](link)
        text = text.split("](", 1)[-1]
    if mark := re.search(r"/[\s>]*(?:\?|%3[Ff])", text) or re.search(r"\?(?=\S)", text):
        place, query = text[: mark.start()], text[mark.end() :]
    else:
        place, query = re.split(r"(?<=[\w/])(?:#|%23)", text)[0], ""
    if "://" in place:
        place = _LINE_BREAK.sub("", place)
    place = re.sub(r"/index\.html\W*$", "/", place)  # a page of a published folder
    words = unquote(place).translate(_AS_TYPED).replace("/", " ").split()
    return next(filter(None, map(as_slug, reversed(words))), ""), query_pieces(query, parameters)


def as_slug(name: str) -> str:
    """`Two_Phase_Commit.` becomes `two-phase-commit`."""
    return re.sub(r"[\s_]+", "-", name.translate(_AS_TYPED).strip(f"{_PUNCTUATION}?")).lower()


def query_pieces(query: str, parameters: Container[str] = ()) -> list[str]:
    """The `key=value` pieces of a query, without tracking keys and without the fragment.

    The protocol's `parameters` stay, even if one has the name of a tracking key.
    """
    query = without_long_fragment(query)
    if len(query) > ENCODED_MAX_CHARS:  # refused anyway, and slow to clean
        return query.split("&")
    # Split before decoding: the value of a tracking key may contain an encoded `&` or `#`.
    pieces = _split(_without_text_below(query), parameters)
    for _ in range(ENCODINGS_MAX):
        query = "&".join(pieces)
        if (decoded := _ESCAPES.sub(_decoded, query)) == query:
            break
        pieces = _split(decoded, parameters)
    return pieces


def escape_markup(text: str) -> str:
    """A scenario's text as a link to pass on: Markdown reads `*` and `~` as markup."""
    return text.replace("*", "%2A").replace("~", "%7E")


def _without_text_below(query: str) -> str:
    below = re.search(r"\n\r?\n(?=[^\W\d])", query)
    return query[: below.start()] if below and "=" not in query[below.end() :] else query


def _split(query: str, parameters: Container[str]) -> list[str]:
    query = _AMPERSAND.sub("&", query.translate(_AS_TYPED))
    query = _FRAGMENT.split(query)[0]
    pieces = (piece for part in re.split("[&?]", query) for piece in _pieces_of(part))
    keyed = ((one.partition("=")[0], one) for one in pieces if one)
    return [one for key, one in keyed if key in parameters or not TRACKING_KEY.fullmatch(key)]


def _pieces_of(part: str) -> list[str]:
    """What stands between two `&`: one piece, perhaps wrapped, or one piece on each line."""
    if _PLAIN_PIECE.fullmatch(part):
        return [part]
    pieces = [""]
    for line in _LINE_BREAK.split(part.replace("+", " ")):
        text = re.sub(" ?([=,:@]) ?", r"\1", " ".join(line.split()))
        # The rest of a wrapped intervention may look like a piece: `value=attack`.
        key = "do=" if re.match("do=(?:say|request)", pieces[-1]) else r"[a-z]\w*="
        if "=" in pieces[-1] and re.match(key, text):
            pieces.append(text)
        else:
            pieces[-1] += text
    # An ellipsis stays: `crash:1@2...` may be what is left of `crash:1@25`.
    return [one if "..." in one else one.rstrip(_PUNCTUATION) for one in pieces]


def _decoded(escapes: re.Match[str]) -> str:
    """The characters, unless an error message could not show them."""
    text = unquote(escapes[0])
    return escapes[0] if re.search(r"[\x00-\x08\x0e-\x1f\ufffd]", text) else text
