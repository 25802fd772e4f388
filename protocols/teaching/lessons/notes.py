"""Separates the teacher's notes from a lesson. What may be a note counts as one, with a warning."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

from protocols.teaching.lessons.code_marks import CODE_SPAN, blanked, fences, holds_lesson
from protocols.teaching.lessons.errors import mistake
from protocols.teaching.lessons.shapes import LessonError

# Exporters escape the signs of a comment, and autocorrection replaces its dashes.
DASH: Final = r"(?:\\?[-\u2010-\u2015\u2212])"
LESS: Final = r"(?:\\?<|\\?&lt;|\uff1c)"
GREATER: Final = r"(?:\\?>|\\?&gt;|\uff1e)"
COMMENT_START: Final = (
    rf"{LESS} ?\\?[!\uff01] ?{DASH}{{1,3}}|{LESS}\\?! |^ *(?:{LESS}{DASH}{{1,3}}|!{DASH}{{2}})"
)
COMMENT_END: Final = rf"(?:{DASH}{{2,3}}[ !]?|[\u2013\u2014]){GREATER}"
NOTE_FORMS: Final = {
    COMMENT_START: rf"{COMMENT_END}|(?:[→⟶➔\uf0e0]|{DASH}{GREATER}) *$",
    r"(?<!\w)\\?%\\?%": r"\\?%\\?%",  # Obsidian
    r"\{>>": r"<<\}",  # CriticMarkup
    r"\{?/\\?\*(?= )": r"\\?\*/\}?",  # MDX
    r"^:{3,} *\{?\.?notes?\b\}?": r"^:{3,}",  # pandoc
    r"<aside\b[^<>\n]*>": r"</aside>",  # reveal.js
    r"^\[[^\[\]\n]+\]: *(?:#|<>) (?=[(\"'])": r"$",  # a link definition without an address
    r"^[>*_ ]{0,6}(?:(?:teacher|speaker)\S{0,2} notes?|notes? for the teacher)[*_]*:": r"\n *$",
}
"""how a note may start, and how it then ends"""
FLAGS: Final = re.MULTILINE | re.IGNORECASE
ENDS: Final = [re.compile(end, FLAGS) for end in NOTE_FORMS.values()]
START: Final = re.compile("|".join(f"({start})" for start in NOTE_FORMS), FLAGS)
START_OR_END: Final = re.compile(f"{START.pattern}|{COMMENT_END}", FLAGS)
PARAGRAPH_END: Final = re.compile(r"\n(?= *(?:$|#|[-*+] |>))|\Z", re.MULTILINE)
LESSON_PART: Final = re.compile(r"\n##|\[[ xX]\] |\][(\[]")
"""a step, an option or a link, which the rest of a note is unlikely to contain"""

OTHER_FORM: Final = "This looks like a note, so students do not get it. Write a note as <!-- … -->."
NO_START: Final = (
    "This --> ends no note. Students do not get the text before it. "
    "Start a note with <!--, and write an arrow in it as →."
)
ARROW: Final = (
    "Students get the text before this -->. Start a note with <!--, or write an arrow as →."
)
NESTED: Final = (
    "This note has no end before the next <!--, so all text between them is a note. "
    "Close it with -->."
)
IN_CODE: Final = "This comment in a code block counts as a note, so students do not get it."


class Note(NamedTuple):
    """A note with its marks is `text[start:end]`."""

    start: int
    end: int
    content: str


def split_notes(text: str, warnings: list[LessonError]) -> tuple[str, list[tuple[int, str]]]:
    """The text without notes, and each note with its line. All other lines keep their numbers.

    Appends to `warnings`. Raises BadLesson.
    """
    public, notes, position = [], [], 0
    for start, end, content in _find_notes(text, warnings):
        public += [text[position:start], "\n" * text.count("\n", start, end)]
        notes.append((_line(text, start), content.strip()))
        position = end
    return "".join(public) + text[position:], notes


def _find_notes(text: str, warnings: list[LessonError]) -> Iterator[Note]:
    prose, code_lines = _without_code(text)
    position = 0
    last: Note | None = None
    while mark := START_OR_END.search(prose, position):
        line = _line(text, mark.start())
        if mark.lastindex:
            note, warning = _from_start(text, prose, mark)
        else:
            note, warning = _from_end(text, mark, last)
        if warning := warning or (IN_CODE if line - 1 in code_lines else ""):
            warnings.append({"line": line, "sentence": warning})
        position = note.end if note else mark.end()
        if note:
            yield note
            last = note


def _from_start(text: str, prose: str, mark: re.Match[str]) -> tuple[Note | None, str]:
    """The note that starts at this mark, and a warning unless it is an ordinary comment."""
    start, inside = mark.span()
    is_comment = text.startswith("<!--", start)
    if is_comment and (close := text.find("-->", start + len("<!--"))) >= 0:
        content = text[start + len("<!--") : close]
        is_nested = re.search(COMMENT_START, content)
        return Note(start, close + len("-->"), content), NESTED if is_nested else ""
    assert mark.lastindex
    following = START.search(prose, inside)
    end = ENDS[mark.lastindex - 1].search(prose, inside)
    if end and not (following and following.start() < end.start()):
        return Note(start, end.end(), text[inside : end.start()]), OTHER_FORM
    if is_comment:
        raise mistake(_line(text, start), "This note has no end. Close it with -->.")
    end = PARAGRAPH_END.search(text, inside)
    assert end
    return Note(start, end.start(), text[inside : end.start()]), OTHER_FORM


def _from_end(text: str, mark: re.Match[str], last: Note | None) -> tuple[Note | None, str]:
    """The rest of a note that an arrow has ended early, or a note that has lost its start."""
    start = last.end if last else 0
    between = text[start : mark.start()]
    ends_line = not text[mark.end() :].partition("\n")[0].strip()
    is_apart = LESSON_PART.search(between) or (not ends_line and re.search(r"\n *\n", between))
    if is_apart or not last:
        if not ends_line or between.rpartition("\n")[2].startswith("#"):
            return None, ARROW
        breaks = re.finditer(r"\n *\n|^ *(?:#|[-*+] |>).*\n|^ *[-*+] \[.\] ", between, re.MULTILINE)
        start += max((one.end() for one in breaks), default=0)
    return Note(start, mark.end(), text[start : mark.start()]), NO_START


def _without_code(text: str) -> tuple[str, set[int]]:
    """The text with fillers for code that cannot be a note, and the lines of code blocks."""
    lines = text.split("\n")
    prose = [CODE_SPAN.sub(_blanked_span, line) for line in lines]
    code_lines: set[int] = set()
    for fence in fences(lines):
        code_lines.update(fence.lines)
        block = "\n".join(lines[index] for index in fence.lines)
        has_comment = "-->" in block.partition("<!--")[2]
        if not has_comment and not holds_lesson(fence, lines):
            for index in fence.lines:
                prose[index] = blanked(lines[index])
    return "\n".join(prose), code_lines


def _blanked_span(code: re.Match[str]) -> str:
    """A stray backtick before a note pairs with one in the note."""
    rest_of_line = code.string[code.end() :]
    ends_in_note = " <!--" in code[0] and "-->" not in code[0] and "-->" in rest_of_line
    return code[0] if ends_in_note else blanked(code[0])


def _line(text: str, position: int) -> int:
    return text.count("\n", 0, position) + 1
