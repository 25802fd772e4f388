"""Renders Markdown for a page. HTML in the text is escaped, and links to scripts are refused."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import Final, NamedTuple

from django.utils.safestring import SafeString, mark_safe
from markdown_it import MarkdownIt
from markdown_it.token import Token

PARSER: Final = MarkdownIt("commonmark", {"html": False}).enable("table")


class Heading(NamedTuple):
    """A heading with the anchor that GitHub gives it. `level` is 2 for `##`."""

    level: int
    title: str
    anchor: str


class Rendered(NamedTuple):
    """A text as HTML, and its headings in their order."""

    html: SafeString
    headings: tuple[Heading, ...]


def render_markdown(text: str, aliases: dict[str, str] | None = None) -> Rendered:
    """CommonMark with tables. What follows the language of a code block becomes its `data-info`.

    `aliases` gives the heading with an anchor a second one.
    """
    tokens = PARSER.parse(text)
    headings = []
    for token, content in pairwise(tokens):
        if token.type == "heading_open":
            anchor = re.sub(r"[^\w -]", "", content.content.lower()).replace(" ", "-")
            token.attrSet("id", anchor)
            if aliases and anchor in aliases:
                target = Token("html_inline", "", 0, content=f'<a id="{aliases[anchor]}"></a>')
                content.children = [target, *(content.children or ())]
            headings.append(Heading(int(token.tag[1]), content.content, anchor))
    for token in tokens:
        if token.type == "fence" and (info := token.info.partition(" ")[2]):
            token.attrSet("data-info", info)
    html = PARSER.renderer.render(tokens, PARSER.options, {})
    return Rendered(mark_safe(html), tuple(headings))  # noqa: S308 (the parser has escaped it)
