"""Parses Markdown into a flat list of the blocks that a lesson consists of."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import count
from typing import Final, Literal, NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode

from protocols.lessons.errors import mistake
from protocols.lessons.shapes import LessonSpan

PARSER: Final = MarkdownIt("commonmark", {"html": False})
CHECKBOX: Final = re.compile(r"\[\s?([xX]?)\s?\](?:\s+|$)")
BARE_ADDRESS: Final = re.compile(r"(https?://[^\s<>]*[\w/])")
UNREAD_LINK: Final = re.compile(r"(?<![\w\]])\[[^\[\]]+\](?:\[[^\[\]\d][^\[\]]*\]|\([^)]*\)?)")
Kind = Literal["title", "step", "paragraph", "item", "option", "quote", "rule"]


class Phrase(NamedTuple):
    """One whole link, or a piece of text if `href` is empty."""

    line: int
    spans: list[LessonSpan]
    href: str = ""


class Block(NamedTuple):
    """An `item` belongs to an ordinary list. Only an option has `checked` and `reply`."""

    kind: Kind
    line: int
    phrases: Sequence[Phrase] = ()
    checked: bool = False
    reply: Sequence[Phrase] = ()


def read_blocks(markdown: str) -> list[Block]:
    """Raises BadLesson for a link that Markdown cannot read."""
    tokens = PARSER.parse(markdown)
    for token in tokens:  # the tree would recurse into emphasis of any depth
        token.meta["inline"], token.children = token.children, None
    return [block for node in SyntaxTreeNode(tokens).children for block in _blocks(node)]


def _blocks(node: SyntaxTreeNode) -> Iterator[Block]:
    kinds: dict[str, Kind] = {"h1": "title", "h2": "step", "blockquote": "quote", "hr": "rule"}
    if node.tag in ("ul", "ol"):
        for number, item in zip(count(int(node.attrs.get("start", 1))), node.children):
            yield _item(item, "• " if node.tag == "ul" else f"{number}. ")
    else:
        yield Block(kinds.get(node.tag, "paragraph"), _line(node), _phrases([node]))


def _item(item: SyntaxTreeNode, bullet: str) -> Block:
    line, first = _line(item), _phrases(item.children[:1])
    start = first[0].spans[0]["text"] if first and not first[0].href else ""
    if box := CHECKBOX.match(start):
        text = [Phrase(line, [{"text": start[box.end() :]}]), *first[1:]]
        return Block("option", line, text, bool(box[1]), _phrases(item.children[1:]))
    return Block("item", line, [Phrase(line, [{"text": bullet}]), *_phrases(item.children)])


def _line(node: SyntaxTreeNode) -> int:
    assert node.map
    return node.map[0] + 1


def _phrases(nodes: Sequence[SyntaxTreeNode]) -> list[Phrase]:
    """All text in these nodes, as one paragraph."""
    phrases: list[Phrase] = []
    for leaf in (one for node in nodes for one in node.walk() if one.token and one.content):
        line = _line(leaf)
        if phrases:
            phrases.append(Phrase(line, [{"text": " "}]))
        if leaf.type == "inline":
            phrases += _inline(leaf.meta["inline"], line)
        else:
            phrases.append(Phrase(line, [{"text": leaf.content.rstrip(), "code": True}]))
    return phrases


def _inline(tokens: Sequence[Token], line: int) -> list[Phrase]:
    phrases: list[Phrase] = []
    open_tags: list[str] = []
    for token in tokens:
        line += token.tag == "br"
        if token.nesting > 0:
            open_tags.append(token.tag)
            if token.tag == "a":
                phrases.append(Phrase(line, [], str(token.attrs["href"]) or "#"))
        elif token.nesting < 0:
            open_tags.pop()
        elif "a" in open_tags:
            phrases[-1].spans.append(_span(token, open_tags))
        elif token.type == "text":
            phrases += _with_bare_addresses(_span(token, open_tags), line)
        else:
            source = str(token.attrs.get("src", ""))
            href = source if BARE_ADDRESS.match(source) else ""
            phrases.append(Phrase(line, [_span(token, open_tags)], href))
    return phrases


def _span(token: Token, open_tags: Sequence[str]) -> LessonSpan:
    span: LessonSpan = {"text": " " if token.tag == "br" else token.content}
    if "strong" in open_tags:
        span["strong"] = True
    if "em" in open_tags:
        span["emphasis"] = True
    if token.tag == "code":
        span["code"] = True
    return span


def _with_bare_addresses(span: LessonSpan, line: int) -> Iterator[Phrase]:
    if unread := UNREAD_LINK.search(span["text"]):
        raise mistake(
            line,
            f"“{unread[0][:80]}” is not a valid link. Write [text](address) without spaces in the "
            "address, or define its name below an empty line: [name]: address.",
        )
    for index, part in enumerate(BARE_ADDRESS.split(span["text"])):
        if part:
            yield Phrase(line, [{**span, "text": part}], part if index % 2 else "")
