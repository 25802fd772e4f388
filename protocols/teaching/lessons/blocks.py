"""Parses Markdown into a flat list of the blocks that a lesson consists of."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final, Literal, NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode

from protocols.teaching.lessons.errors import mistake
from protocols.teaching.lessons.limits import NESTING_MAX, TABLE_CELLS_MAX
from protocols.teaching.lessons.shapes import LessonError, LessonSpan

SETTINGS: Final = {"html": False, "maxNesting": NESTING_MAX}
PARSER: Final = MarkdownIt("commonmark", SETTINGS).enable("table")
PARSER_WITHOUT_TABLES: Final = MarkdownIt("commonmark", SETTINGS)
CHECKBOX: Final = re.compile(r"\[\s?([xX]?)\s?\](?:\s+|$)")
BARE_ADDRESS: Final = re.compile(r"(https?://[^\s<>]*[\w/])")
BRACKET_AS_ENTITY: Final = "&#91;"
UNREAD_LINK: Final = re.compile(r"(?<![\w\]])\[[^\[\]]+\](?:\[[^\[\]\d][^\[\]]*\]|\([^)]*\)?)")
Kind = Literal["title", "step", "paragraph", "item", "option", "quote", "rule"]


class Phrase(NamedTuple):
    """One whole link, or a piece of text if `href` is empty. `title` is the link's title."""

    line: int
    spans: list[LessonSpan]
    href: str = ""
    title: str = ""


class Block(NamedTuple):
    """An `item` belongs to an ordinary list. Only an option has `checked` and `reply`."""

    kind: Kind
    line: int
    phrases: Sequence[Phrase] = ()
    checked: bool = False
    reply: Sequence[Phrase] = ()
    is_heading: bool = False


def read_blocks(markdown: str, warnings: list[LessonError]) -> list[Block]:
    """Warns of text that is in no block. Raises BadLesson for a link that Markdown cannot read."""
    lines = markdown.split("\n")
    # The parser fills short rows with empty cells, so a small file can make a huge table.
    cells = len(lines) * max(line.count("|") for line in lines)
    found: dict[str, Any] = {}
    tokens = (PARSER if cells <= TABLE_CELLS_MAX else PARSER_WITHOUT_TABLES).parse(markdown, found)
    dropped = (
        *_dropped_text(tokens, lines),
        *_dropped_definitions(tokens, found),
        *_invalid_links(tokens),
    )
    warnings += [{"line": index + 1, "sentence": sentence} for index, sentence in dropped]
    for token in tokens:  # the tree would recurse into emphasis of any depth
        token.meta["inline"], token.children = token.children, None
    return [block for node in SyntaxTreeNode(tokens).children for block in _blocks(node)]


def _dropped_text(tokens: Sequence[Token], lines: Sequence[str]) -> Iterator[tuple[int, str]]:
    """The index of each line of which the parser drops a part, and a sentence."""
    columns = 0
    for token in tokens:
        if not token.map:
            continue
        index = token.map[0]
        if token.level >= NESTING_MAX - 1 and token.tag in ("li", "blockquote"):
            yield index, "This is nested too deeply. The text from here on may be missing."
        if token.tag == "table":
            columns = _cell_count(lines[index + 1])
        if token.tag == "tr" and _cell_count(lines[index]) > columns:
            yield index, "This row has more cells than the table's head. They are not shown."
        for picture in (one for one in token.children or () if one.type == "image"):
            if not BARE_ADDRESS.match(str(picture.attrs["src"])):
                yield index, "This picture is not shown. Link to it with https://, or delete it."


def _cell_count(row: str) -> int:
    return len(re.split(r"(?<!\\)\|", row.strip(" \t>|")))


def _dropped_definitions(
    tokens: Sequence[Token], found: dict[str, Any]
) -> Iterator[tuple[int, str]]:
    inline = (one for token in tokens for one in token.children or ())
    used = {one.attrs.get("href", one.attrs.get("src")) for one in inline}
    for definition in (*found.get("references", {}).values(), *found.get("duplicate_refs", ())):
        if definition["href"] not in used:
            yield definition["map"][0], "No link uses this definition. Use its name, or delete it."


def _invalid_links(tokens: Sequence[Token]) -> Iterator[tuple[int, str]]:
    """Those across lines or emphasis only get a warning, because released lessons may have them."""
    for token in tokens:
        parts = map(_without_markup, token.children or ())
        if token.map and (complaint := _invalid_link("".join(parts), token.content)):
            yield token.map[0], complaint


def _without_markup(token: Token) -> str:
    return {"code": "code", "br": " "}.get(token.tag, token.content)


def _blocks(node: SyntaxTreeNode) -> Iterator[Block]:
    kinds: dict[str, Kind] = {"h1": "title", "h2": "step", "blockquote": "quote", "hr": "rule"}
    if node.tag in ("ul", "ol"):
        yield from map(_item, node.children)
    else:
        kind = kinds.get(node.tag, "paragraph")
        yield Block(kind, _line(node), _phrases([node]), is_heading=node.type == "heading")


def _item(item: SyntaxTreeNode) -> Block:
    line, first = _line(item), _phrases(item.children[:1])
    start = first[0].spans[0]["text"] if first and not first[0].href else ""
    if box := CHECKBOX.match(start):
        text = [Phrase(line, [{"text": start[box.end() :]}]), *first[1:]]
        return Block("option", line, text, bool(box[1]), _phrases(item.children[1:]))
    return Block("item", line, [_bullet(item), *_phrases(item.children)])


def _bullet(item: SyntaxTreeNode) -> Phrase:
    assert item.parent
    if item.parent.tag == "ul":
        return Phrase(_line(item), [{"text": "• "}])
    number = int(item.parent.attrs.get("start", 1)) + item.parent.children.index(item)
    return Phrase(_line(item), [{"text": f"{number}. "}])


def _line(node: SyntaxTreeNode) -> int:
    assert node.map
    return node.map[0] + 1


def _phrases(nodes: Sequence[SyntaxTreeNode]) -> list[Phrase]:
    """All text in these nodes, as one paragraph."""
    phrases: list[Phrase] = []
    for leaf, depth in _leaves(nodes, 0):
        line, parent = _line(leaf), leaf.parent
        assert parent
        if parent.type in ("th", "td"):
            start: LessonSpan = {
                "text": " ",
                "starts": "cell" if parent.previous_sibling else "row",
            }
            phrases.append(Phrase(line, [start]))
        elif phrases:
            phrases.append(Phrase(line, [{"text": " ", "starts": "line", "depth": depth}]))
        if (
            depth
            and parent.parent
            and parent.parent.type == "list_item"
            and not parent.previous_sibling
        ):
            phrases.append(_bullet(parent.parent))
        if leaf.type == "inline":
            phrases += _inline(leaf.meta["inline"], line, leaf.content)
        else:
            code: LessonSpan = {"text": leaf.content.rstrip(), "code": True, "block": True}
            phrases.append(Phrase(line, [code]))
    return phrases


def _leaves(nodes: Sequence[SyntaxTreeNode], depth: int) -> Iterator[tuple[SyntaxTreeNode, int]]:
    """Each text, cell and code block, with the number of lists around it."""
    for node in nodes:
        if node.token and (node.content or (node.parent and node.parent.type in ("th", "td"))):
            yield node, depth
        yield from _leaves(node.children, depth + (node.tag == "li"))


def _inline(tokens: Sequence[Token], line: int, source: str) -> list[Phrase]:
    phrases: list[Phrase] = []
    open_tags: list[str] = []
    for token in tokens:
        line += token.tag == "br"
        if token.nesting > 0:
            open_tags.append(token.tag)
            if token.tag == "a":
                href, title = str(token.attrs["href"]), str(token.attrs.get("title", ""))
                phrases.append(Phrase(line, [], href or "#", title.strip()))
        elif token.nesting < 0:
            open_tags.pop()
        elif "a" in open_tags:
            phrases[-1].spans.append(_span(token, open_tags))
        elif token.type == "text":
            if complaint := _invalid_link(token.content, source):
                raise mistake(line, complaint)
            phrases += _with_bare_addresses(_span(token, open_tags), line)
        else:
            picture = str(token.attrs.get("src", ""))
            href = picture if BARE_ADDRESS.match(picture) else ""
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


def _invalid_link(text: str, source: str) -> str:
    """A sentence about brackets that look like a link, unless the `source` escapes them."""
    unread = UNREAD_LINK.search(text)
    if unread and f"\\{unread[0][:2]}" not in source and BRACKET_AS_ENTITY not in source:
        return (
            f"“{unread[0][:80]}” is not a valid link. Write [text](address) without spaces in the "
            "address, or define its name below an empty line: [name]: address. "
            "For a plain bracket, write \\[."
        )
    return ""


def _with_bare_addresses(span: LessonSpan, line: int) -> Iterator[Phrase]:
    for index, part in enumerate(BARE_ADDRESS.split(span["text"])):
        if part:
            yield Phrase(line, [{**span, "text": part}], part if index % 2 else "")
