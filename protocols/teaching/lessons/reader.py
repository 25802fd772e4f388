"""Reads a whole lesson. It simulates the lesson's runs, but searches for no solution."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Sequence
from typing import Final

from protocols.teaching.lessons import suspicions
from protocols.teaching.lessons.blocks import Block, read_blocks
from protocols.teaching.lessons.errors import BadLesson, collecting, mistake
from protocols.teaching.lessons.file_text import clean_text
from protocols.teaching.lessons.limits import LINKS_MAX_CHARS, STEPS_MAX, WARNINGS_MAX
from protocols.teaching.lessons.links import EXAMPLE_ORIGIN, names_run, split_origin
from protocols.teaching.lessons.notes import split_notes
from protocols.teaching.lessons.pictures import Linked, add_pictures
from protocols.teaching.lessons.runs import Runs
from protocols.teaching.lessons.shapes import Lesson, LessonError, LessonFile, LessonStep
from protocols.teaching.lessons.slips import corrected
from protocols.teaching.lessons.spans import (
    Context,
    anchor,
    checked_text,
    plain_text,
    run_links,
    spans_of,
)
from protocols.teaching.lessons.steps import opening_phrase, read_step

Section = tuple[Block, list[Block]]
"""a heading and the blocks below it"""
AS_WRITTEN: Final = "Until then, marks that are not written exactly are shown as text."


def read_lesson(text: str) -> LessonFile:
    """Raises BadLesson with the first mistake of each step."""
    warnings: list[LessonError] = []
    markdown, notes = split_notes(clean_text(text, warnings), warnings)
    try:
        lesson = _read_as_meant(markdown, warnings)
    except BadLesson as bad:  # a misplaced mark of a note may be the cause
        raise BadLesson(_by_line([*warnings, *bad.errors])) from None
    return {
        "lesson": lesson,
        "notes": _notes_by_step(notes, lesson["steps"]),
        "markdown": markdown,
        "warnings": _by_line(warnings)[:WARNINGS_MAX],
    }


def _read_as_meant(markdown: str, warnings: list[LessonError]) -> Lesson:
    """A correction never makes a valid file invalid: such a file is read as it is written."""
    found: list[LessonError] = []
    meant = corrected(markdown, found)
    anchors = re.findall(r"\{#([\w-]+)", markdown)
    try:
        lesson = _read(meant, anchors, found)
    except BadLesson as bad:
        if meant == markdown:
            raise
        found = [
            {"line": one["line"], "sentence": f"{one['sentence']} {AS_WRITTEN}"}
            for one in bad.errors
        ]
        try:
            lesson = _read(markdown, anchors, found)
        except BadLesson:
            raise bad from None
    warnings += found
    return lesson


def _read(markdown: str, anchors: Sequence[str], warnings: list[LessonError]) -> Lesson:
    blocks = read_blocks(markdown, warnings)
    (title, introduction), *sections = _sections(blocks)
    headings = [
        plain_text(span for phrase in block.phrases for span in phrase.spans)
        for block in blocks
        if block.is_heading
    ]
    names = frozenset(filter(None, map(anchor, (*headings, *anchors))))
    context = Context(Runs(), _own_origins(blocks), headings=names)
    errors: list[LessonError] = []
    lesson: Lesson = {"title": "", "introduction": [], "steps": []}
    with collecting(errors):
        lesson["title"] = checked_text("title", title.phrases, title.line)
        paragraphs = (block.phrases for block in introduction if block.phrases)
        lesson["introduction"] = [spans_of(phrases, context) for phrases in paragraphs]
    with collecting(errors):
        lesson["steps"] = _steps(sections, context)
    if errors:
        raise BadLesson(errors)
    warnings += [*suspicions.in_lines(markdown), *suspicions.in_links(markdown, blocks)]
    for step, (_, body) in zip(lesson["steps"], sections, strict=True):
        warnings += suspicions.in_step(step, body)
    return lesson


def _by_line(messages: Sequence[LessonError]) -> list[LessonError]:
    distinct = dict.fromkeys((one["line"], one["sentence"]) for one in messages)
    ordered = sorted(distinct, key=lambda pair: pair[0])
    return [{"line": line, "sentence": sentence} for line, sentence in ordered]


def _sections(blocks: Sequence[Block]) -> list[Section]:
    if not blocks or blocks[0].kind != "title":
        raise mistake(blocks[0].line if blocks else 1, "A tour starts with its title: # Title.")
    sections: list[Section] = [(blocks[0], [])]
    for block in blocks[1:]:
        if block.kind == "title":
            raise mistake(block.line, "A tour has one title. Start a step with ##.")
        if block.kind == "option" and len(sections) == 1:
            raise mistake(block.line, "A question belongs to a step. Start one with ## above it.")
        if block.kind != "step":
            sections[-1][1].append(block)
        elif len(sections) > STEPS_MAX:
            raise mistake(block.line, f"A tour has at most {STEPS_MAX} steps. Split it here.")
        else:
            sections.append((block, []))
    if len(sections) == 1:
        raise mistake(blocks[-1].line, "The tour has no step. Start one with ## and its title.")
    return sections


def _own_origins(blocks: Sequence[Block]) -> frozenset[str]:
    """The servers that the runs were copied from. Raises BadLesson for too many links."""
    origins, length = {"", EXAMPLE_ORIGIN}, 0
    for phrase in (one for block in blocks for one in (*block.phrases, *block.reply)):
        length += len(phrase.href) * len(phrase.spans)
        if length > LINKS_MAX_CHARS:
            said = f"The links have more than {LINKS_MAX_CHARS:,} characters. Split the tour."
            raise mistake(phrase.line, said)
        if names_run(phrase.href):
            origins.add(split_origin(phrase.href)[0])
    return frozenset(origins)


def _steps(sections: Sequence[Section], context: Context) -> list[LessonStep]:
    openings = [opening_phrase(body) for _, body in sections]
    phrase = next(filter(None, openings), None)
    if phrase is None:
        said = "No step links to a run. Copy the full link of a run into this step."
        raise mistake(sections[0][0].line, said)
    steps: list[Linked] = []
    errors: list[LessonError] = []
    for (heading, body), own in zip(sections, openings, strict=True):
        phrase = own or phrase
        with collecting(errors):
            [(_, link)] = run_links([phrase], context)
            shown = (link.scenario, link.versus) if link.versus else (link.scenario,)
            in_step = context._replace(shown=shown, used=(phrase,))
            steps.append((read_step(heading, body, link, in_step), link))
    if errors:
        raise BadLesson(errors)
    add_pictures(steps, context.runs)
    return [step for step, _ in steps]


def _notes_by_step(notes: Sequence[tuple[int, str]], steps: Sequence[LessonStep]) -> list[str]:
    later_starts = [step["line"] for step in steps[1:]]
    grouped: list[list[str]] = [[] for _ in steps]
    for line, note in notes:
        grouped[bisect_right(later_starts, line)].append(note)
    return ["\n\n".join(group) for group in grouped]
