"""Finds the links in a student's answer, which may be a sentence or HTML, and takes them apart.

protocols/kernel/scenario/link_text.py repairs the query of a link that has been found.
"""

from __future__ import annotations

import html
import re
from collections.abc import Iterator
from typing import Final, NamedTuple
from urllib.parse import unquote

from protocols.kernel.scenario.link_notes import FRAGMENT_START
from protocols.kernel.scenario.link_text import ENCODINGS_MAX, as_slug
from protocols.teaching.link_fragment import fragment_fields

ENTITY: Final = re.compile(r"&(?:\w{2,8}|#\d{1,6}|#x[0-9a-f]{1,5});", re.IGNORECASE)
"""only with its semicolon: HTML would read `&regeneration=1` as `®eneration=1`"""
ANCHOR: Final = re.compile(r"""<a\s[^<>]*?href=["']?([^"'\s<>]+)[^<>]*>[^<]*""", re.IGNORECASE)
INLINE_TAG: Final = re.compile(r"</?(?:wbr|span|b|i|u|em|strong|font)\b[^<>]*>", re.IGNORECASE)
WRAPPED: Final = re.compile(r"\r?\n[>\t ]*(?=[\w.,:/-]*(?:[=&#~%]|@\d))(?!\S*(?:\?|://))")
"""a line break before what can only be the rest of a link"""
WORD: Final = re.compile(r'[^\s<>"|“”„«»\u3000-\u9fff\uac00-\ud7af\udc80-\udcff\uff00-\uff5d]+')
"""Chinese, Japanese and Korean put no spaces around a link. An undecoded byte may be a quote."""
SENDERS_WORDS: Final = re.compile(r"(?<=[#&])(?:title|note)=[^\s&<>\"]*&?")
"""a link's title or note, which may quote another address"""
ENCODED_LINK: Final = re.compile(r"https?%(?:25)*3A(?:/|%(?:25)*2F)[^\s&<>\"]*", re.IGNORECASE)
"""as mail filters put a link into the query of their own"""
GOOGLE_REDIRECT: Final = re.compile(r"/url\?q=(https?://[^\s&<>\"]*)[^\s<>\"]*")
QUERY_OR_FRAGMENT: Final = re.compile(r"[?#]|%3F|%23", re.IGNORECASE)
PAGE_END: Final = re.compile(r"(?:/edit)?(?:/index\.html|/(?:run|slide)\.\w+)?/?$", re.IGNORECASE)
SHORT: Final = re.compile(r"//[^/]+(?:\S*/s/|/(?=\w*[A-Z0-9]))[A-Za-z0-9]{4,32}\W*$")
"""Parley's own, or that of a service such as bit.ly, whose id is no word"""
PROFILE: Final = re.compile(r"//(?:www\.)?(?:github|gitlab|codeberg|bitbucket)\.", re.IGNORECASE)
"""A user's page there has the form of a short link."""


class Link(NamedTuple):
    """`slug` is the last name in the path. `fields` are the keys and values behind the #.

    `may_be_page`: it has only the form of a short link, as many other pages have.
    """

    slug: str
    query: str
    fields: dict[str, str]
    is_short: bool
    may_be_page: bool


def links_in(text: str) -> list[Link]:
    """All that has the form of a link, in its order, whichever site it leads to."""
    return [read_link(one) for one in _addresses(_plain(text))]


def read_link(address: str) -> Link:
    """Any host and any path may stand before the protocol's name."""
    located = FRAGMENT_START.split(address, maxsplit=1)[0]
    place, *query = QUERY_OR_FRAGMENT.split(located, maxsplit=1)
    slug = as_slug(PAGE_END.sub("", place.rstrip(".,;:!)]'")).rpartition("/")[2])
    is_ours = "/s/" in place
    is_short = bool(SHORT.search(place)) and (is_ours or not (query or PROFILE.search(place)))
    return Link(slug, "".join(query), fragment_fields(address), is_short, is_short and not is_ours)


def _plain(text: str) -> str:
    """The text without what HTML, mail programs and mail filters do to links."""
    # An editor may shorten the address that it shows, so only the one in `href` counts.
    text = ANCHOR.sub(lambda one: f" {one[1]} ", text)
    text = INLINE_TAG.sub("", text)
    for _ in range(ENCODINGS_MAX):
        text = ENTITY.sub(lambda one: html.unescape(one[0]), text)
    text = WRAPPED.sub("", text)
    for _ in range(ENCODINGS_MAX):
        text = GOOGLE_REDIRECT.sub(lambda one: f"/? {unquote(one[1])} ", text)
        text = SENDERS_WORDS.sub("", text)
        text = ENCODED_LINK.sub(lambda one: f" {unquote(one[0])} ", text)
    return text


def _addresses(text: str) -> Iterator[str]:
    spaced = re.sub(r"(?=https?://)|\]\(", " ", text, flags=re.IGNORECASE)
    for word in WORD.findall(spaced):
        if "://" in word or re.search(r"[\w/](?:\?|%3F)\w+(?:=|%3D)|/#goal=", word, re.IGNORECASE):
            yield word
