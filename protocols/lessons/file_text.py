"""Decodes a lesson's file and separates the teacher's notes from it."""

from __future__ import annotations

import codecs
import re
from typing import Final

from protocols.lessons.errors import mistake
from protocols.lessons.limits import FILE_MAX_BYTES, FILE_MAX_CHARS

FRONT_MATTER: Final = re.compile(r"\A\s*(---|\+\+\+) *\n(?:.*?\n)??(?:\1|\.\.\.) *\n", re.DOTALL)
# Code and escapes are matched too, because `<!--` starts no comment in them.
CODE_OR_COMMENT: Final = re.compile(
    r"^(?P<fence>`{3,}+|~{3,}+)[^`\n]*\n.*?^(?P=fence)"
    r"|(?<!`)(?P<ticks>`++)[^\n]*?(?P=ticks)|\\[<`]"
    r"|<!--(?P<note>.*?)(?P<end>-->|\Z)",
    re.DOTALL | re.MULTILINE,
)
TOO_LONG: Final = f"The file has more than {FILE_MAX_CHARS:,} characters. Split the lesson."


def decode(content: bytes) -> str:
    """The text of a file in UTF-8, UTF-16 or Windows-1252. Raises BadLesson if it is too long."""
    if len(content) > FILE_MAX_BYTES:
        raise mistake(1, TOO_LONG)
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return content.decode("utf-16", "replace")
    if 0 in content[:2]:
        return content.decode("utf-16-le" if content[0] else "utf-16-be", "replace")
    try:
        return content.decode()
    except UnicodeDecodeError:
        return content.decode("cp1252", "replace")


def split_notes(text: str) -> tuple[str, list[tuple[int, str]]]:
    """The Markdown without front matter and comments, and each comment with its line.

    All other lines keep their numbers. Raises BadLesson.
    """
    text = re.sub(r"\r\n?", "\n", text.lstrip("\ufeff"))
    if "\0" in text:
        raise mistake(1, "This is not a text file. Save the lesson as Markdown (.md).")
    if len(text) > FILE_MAX_CHARS:
        raise mistake(text.count("\n", 0, FILE_MAX_CHARS) + 1, TOO_LONG)
    text = FRONT_MATTER.sub(lambda found: "\n" * found[0].count("\n"), text)
    # Word processors and some keyboards put no-break spaces where Markdown needs plain ones.
    text = re.sub(r"(?m)^[-#*+>\[\] \xa0]+", lambda found: found[0].replace("\xa0", " "), text)
    notes = []

    def take_note(found: re.Match[str]) -> str:
        if found["note"] is None:
            return found[0]
        line = text.count("\n", 0, found.start()) + 1
        if not found["end"]:
            raise mistake(line, "This note has no end. Close it with -->.")
        notes.append((line, found["note"].strip()))
        return "\n" * found[0].count("\n")

    return CODE_OR_COMMENT.sub(take_note, text), notes
