"""Decodes a lesson's file and removes what is no part of its text."""

from __future__ import annotations

import re
from typing import Final

import webencodings

from protocols.teaching.lessons.code_marks import prose_lines
from protocols.teaching.lessons.errors import mistake
from protocols.teaching.lessons.limits import FILE_MAX_BYTES, FILE_MAX_CHARS
from protocols.teaching.lessons.shapes import LessonError

FRONT_MATTER: Final = re.compile(r"\A\s*(---|\+\+\+) *\n(?:.*?\n)??(?:\1|\.\.\.) *\n", re.DOTALL)
TITLE_FIELD: Final = re.compile(
    r"""^title *[:=] *["']?(\w.*?)["']?$""", re.MULTILINE | re.IGNORECASE
)
TITLE_LINE: Final = re.compile(r" {0,3}(?:\\?#(?!\\?#)|=+ *$)")
PASTED_PICTURE: Final = re.compile(r"data:image/[\w+.-]+;base64,[\w+/=]*")
MISREAD_LETTERS: Final = re.compile(r"\ufffd|[ÃÐ][\x80-\xbf]|â€")
"""what is left of letters that another program has decoded wrongly"""
TOO_LONG: Final = f"The file has more than {FILE_MAX_CHARS:,} characters. Split the tour."


def decode(content: bytes) -> str:
    """The text of a file in UTF-8 or UTF-16. Raises BadLesson for another, or a long one."""
    if len(content) > FILE_MAX_BYTES:
        before, picture, _ = content.partition(b"data:image/")
        if picture:
            said = "This pasted picture makes the file too long. Delete it, or link to it."
            raise mistake(before.count(b"\n") + 1, said)
        raise mistake(1, TOO_LONG)
    try:
        text: str = webencodings.decode(content, "utf-8", errors="strict")[0]
    except UnicodeDecodeError as error:
        line = error.object[: error.start].decode(error.encoding).count("\n") + 1
        raise mistake(line, "The file has another encoding. Save it as UTF-8.") from error
    return text


def clean_text(text: str, warnings: list[LessonError]) -> str:
    """The text without front matter and pasted pictures. All lines keep their numbers.

    Appends to `warnings`. Raises BadLesson.
    """
    text = re.sub(r"\r\n?", "\n", text.lstrip("\ufeff"))
    if "\0" in text:
        raise mistake(1, "This is not a text file. Save it as UTF-8 Markdown (.md).")
    text = PASTED_PICTURE.sub("picture", text)
    if len(text) > FILE_MAX_CHARS:
        raise mistake(text.count("\n", 0, FILE_MAX_CHARS) + 1, TOO_LONG)
    if misread := MISREAD_LETTERS.search(text):
        said = "Some letters from this line on look wrong. Save the file as UTF-8."
        warnings.append({"line": text.count("\n", 0, misread.start()) + 1, "sentence": said})
    # Word processors and some keyboards put no-break spaces where Markdown needs plain ones.
    text = re.sub(r"(?m)^[-#*+>\[\] \xa0]+", lambda found: found[0].replace("\xa0", " "), text)
    return _without_front_matter(text, warnings)


def _without_front_matter(text: str, warnings: list[LessonError]) -> str:
    """Its title becomes the lesson's, unless the lesson has one."""
    found = FRONT_MATTER.match(text)
    if not found:
        return text
    if "\n## " in found[0]:
        said = "All text from here to the next rule is skipped as front matter. Delete this rule."
        warnings.append({"line": 1, "sentence": said})
    rest = "\n" * found[0].count("\n") + text[found.end() :]
    title = TITLE_FIELD.search(found[0])
    if title and not any(map(TITLE_LINE.match, prose_lines(rest))):
        return f"# {title[1]}{rest}"
    return rest
