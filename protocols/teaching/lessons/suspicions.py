"""Warns of what Markdown reads without complaint, but probably not as the author meant it.

A warning never quotes the lesson, because a host's screen may be mirrored.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final

from protocols.teaching.lessons.blocks import Block, Phrase
from protocols.teaching.lessons.code_marks import fences, holds_lesson, prose_lines
from protocols.teaching.lessons.links import names_run, split_origin
from protocols.teaching.lessons.shapes import LessonError, LessonStep
from protocols.teaching.lessons.steps import opening_phrase

VALID_START: Final = re.compile(r" {0,3}(?:#{1,6} |(?:[-*+]|\d+[.)]) +\[[ xX]?\] )")
NO_STEP: Final = "This is read as part of the step above. To start a step, write ## and a title."
BROKEN_LINK: Final = (
    "This link is incomplete. Write [text](address), without spaces or backslashes."
)
LEFT_MARKS: Final = {
    r"(?<![\w\]])\\?\[[ xX]\\?\](?![(\[:.,])|[☐☑☒⬜🔲]"
    r"|^ *[-*+] *(?:\\?\[[^\w\s]\\?\]|\[[vVoO]\]|\([ xX]?\)|\[ ?[xX]? |[xX]?\]) ?(?![(\[])": (
        "Students see this checkbox as text. Start each option's line with - [ ] or - [x]."
    ),
    r"(?<![\w#/])(?:\\?#){2}|^ *\\?#(?!#)": (
        "Students see this # as text. To start a step, begin the line with ## and a space."
    ),
    r"[.?!)\]] \\?> ?[^\W\d]|^ *[-*+] +>": (
        "Students may see this hint or reply too early. Start its own line with >."
    ),
    r"</?(?:details|summary)\b|\|\|\S[^|]*\|\|": (
        "Students see this text at once. Write a hint as a quote (>) below the task or the options."
    ),
    r"^\\\[[^\[\]]*\]: ": BROKEN_LINK,
}
"""what is left of a mark in a line, after the line's valid start"""
ITEM_OR_QUOTE: Final = re.compile(r" *(?:[-*+] \[[ xX]\] |>)")
PLAIN_LINE: Final = re.compile(r"(?![-*+_]{3}|[-*+] |\d+[.)] )[^\s>#\0]")
ADDRESS_IN_TEXT: Final = re.compile(r"/\?\w+=|#(?:goal|do|set|e)=|\]\(|\] ?\(?[#/]\w")
SIGN_AS_ENTITY: Final = re.compile(r"&#(?:35|47|93);")
"""#, / or ] as “Turn into a tour” writes them where they are meant as text"""
TASK_ADDRESS: Final = re.compile(r"[#&](?:goal|do|set)=|/exercises/\w")


def in_lines(markdown: str) -> Iterator[LessonError]:
    """Marks that stay in the public text, and lines that join the block above them."""
    lines, prose = markdown.split("\n"), prose_lines(markdown)
    for fence in fences(lines):
        if holds_lesson(fence, lines):
            said = "This code block contains a step or an option. Check that it has its own end."
            yield _warning(fence.lines.start + 1, said)
    has_marked_steps = "\n## " in markdown
    yield from _indented_quotes(prose)
    for number, (above, line) in enumerate(pairwise(["", *prose]), 1):
        start = VALID_START.match(line)
        rest = f"…{line[start.end() - 1 :]}" if start else line
        for marks, said in LEFT_MARKS.items():
            if re.search(marks, rest):
                yield _warning(number, said)
        if ITEM_OR_QUOTE.match(above) and PLAIN_LINE.match(line):
            said = "This line continues the option or quote above. Put an empty line between them,"
            yield _warning(number, f"{said} or indent it.")
        if has_marked_steps and PLAIN_LINE.match(above) and re.fullmatch(r" {0,3}-+ *", line):
            said = "The dashes below this line make it the title of a step. Write ## before it,"
            yield _warning(number - 1, f"{said} or put an empty line below it.")


def _indented_quotes(prose: Sequence[str]) -> Iterator[LessonError]:
    """In an ordinary item or as indented code, a quote is neither a reply nor a hint."""
    head = ""
    for number, line in enumerate(prose, 1):
        head = line if line[:1].strip() else head
        indent = r"[ \t]+>" if re.match(r"[-*+] ", head) else r"(?: {4}|\t)\s*>"
        if re.match(indent, line) and not VALID_START.match(head):
            said = "Students see this quote at once. Put a reply below an option (- [ ]),"
            yield _warning(number, f"{said} and do not indent a hint.")


def in_links(markdown: str, blocks: Sequence[Block]) -> Iterator[LessonError]:
    """Addresses that lead nowhere, and addresses of runs that are no links."""
    lines = markdown.split("\n")
    for phrase, following in pairwise([*_all_phrases(blocks), Phrase(0, [])]):
        href = phrase.href
        text = "".join(span["text"] for span in phrase.spans if "code" not in span)
        is_before_link = following.href and following.line == phrase.line
        has_brackets = is_before_link and re.search(r"\] ?\(?$", text)
        looks_like_link = not href and (has_brackets or ADDRESS_IN_TEXT.search(text))
        if looks_like_link and not SIGN_AS_ENTITY.search(lines[phrase.line - 1]):
            yield _warning(phrase.line, BROKEN_LINK)
        elif href and not (re.match(r"(?i)https?://|[/#]|exercises/", href) or names_run(href)):
            said = "A page cannot open this address, so the link is shown as text."
            yield _warning(phrase.line, f"{said} Start the address with https://.")


def _all_phrases(blocks: Sequence[Block]) -> list[Phrase]:
    return [one for block in blocks for one in (*block.phrases, *block.reply)]


def in_step(step: LessonStep, body: Sequence[Block]) -> Iterator[LessonError]:
    """Parts that look like a step's run, task or option, but are not read as one."""
    links = [phrase for block in body for phrase in block.phrases if phrase.href]
    if not opening_phrase(body):
        for phrase in links:
            if re.match("/[sS]/", split_origin(phrase.href)[1]):
                said = (
                    "A short link does not set the run of a step. Open it and copy the full link."
                )
                yield _warning(phrase.line, said)
    has_activity = step["question"] or step["task"] or step["exercise"]
    first_task = next((one.line for one in links if TASK_ADDRESS.search(one.href)), None)
    if first_task and not has_activity:
        for block in body:
            if block.kind == "quote" and block.line > first_task:
                said = "This step has no task, so students see this quote at once."
                yield _warning(block.line, f"{said} A link in a list or a quote is no task.")
    yield from _below_activity(body if has_activity else ())
    for above, block in pairwise(body):
        yield from _beside_option(above, block)
        if above.is_heading and any(names_run(one.href) for one in block.phrases):
            yield _warning(above.line, NO_STEP)


def _below_activity(body: Sequence[Block]) -> Iterator[LessonError]:
    """A step whose heading is not read becomes the explanation of the step before it."""
    options = [block.line for block in body if block.kind == "option"]
    ends = [block.line for block in body if block.kind in ("quote", "rule")]
    for block in body:
        is_below = block.line > (options or ends or [block.line])[0]
        has_task = any(re.search(r"[#&]with=", one.href) for one in block.phrases)
        if is_below and block.kind == "paragraph" and (block.is_heading or has_task):
            yield _warning(block.line, NO_STEP)


def _beside_option(above: Block, block: Block) -> Iterator[LessonError]:
    kinds = (above.kind, block.kind)
    is_next_line = block.line == max([above.line, *(one.line for one in above.reply)]) + 1
    said = "This item has no checkbox, so it is no option. Start it with - [ ]."
    if kinds == ("item", "option") and above.phrases[0].spans[0]["text"] == "• ":
        yield _warning(above.line, said)
    elif kinds == ("option", "item") and is_next_line:
        yield _warning(block.line, said)
    elif kinds == ("option", "quote") and is_next_line:
        said = "This quote is read as a hint. Indent a reply; put an empty line above a hint."
        yield _warning(block.line, said)


def _warning(line: int, sentence: str) -> LessonError:
    return {"line": line, "sentence": sentence}
