"""What a heading, or the form of a cell, says about a column of a table of answers."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

UNDECODED: Final = re.compile("[\udc80-\udcff]")
"""a byte of a code page; so the patterns of headings have a dot for each letter beyond ASCII"""
BEYOND_ASCII: Final = re.compile(r"[^\0-\x7f]")
PERSONAL_CELL: Final = re.compile(
    r"\d{4,}|[^\s@]+@[^\s@]+\.\w+|\d{1,4}([-./])\d{1,2}\1\d{1,4}(?:[ T,].*)?"
)
"""a student's number, mail address or time of handing in, which no header has"""
_WORD: Final = r"[^\s\d,-]+"
_DAY: Final = r"\d\d?(?:st|nd|rd|th|er|\.)?"
_CLOCK: Final = rf"\d\d?[:.]\d\d(?::\d\d)?(?: ?{_WORD}){{0,2}}(?: ?[+-][\d:]+)?"
WRITTEN_TIME: Final = re.compile(
    rf"(?:(?:{_WORD},? )?(?:{_DAY} (?:de )?{_WORD},? (?:de )?"
    rf"|{_WORD} {_DAY},? (?:{_CLOCK} )?)\d{{4}}"
    rf"|\d\d?-{_WORD}-\d{{2,4}}|\d{{4}}(?:{_WORD} ?\d\d?){{2}}[日일])"
    rf"(?:,? (?:{_WORD} )?{_CLOCK})?|{_CLOCK}"
)
"""a date with the month's name in any language, or a time of day. A heading may have this form."""
WRITTEN_TIME_MAX_CHARS: Final = 80
SUMMARY_LABEL: Final = re.compile(
    r"points possible|max(?:imum|\.)? points|totals?|(?:(?:overall|group|class) )?average"
    r"|(?:gesamt|gruppen)?durchschnitt|summe",
    re.IGNORECASE,
)
"""what stands in place of a student's name in a row of totals"""
PERSON_HEADING: Final = re.compile(
    r"(?:(?:first|last|full|user|student|your|sur|vor|nach|vollst.ndiger)[ _]?)?(?:names?|id)"
    r"|nom|nombre|timestamp|(?:start|completion|last modified) time|e-?mail(?:[ -]add?resse?)?",
    re.IGNORECASE,
)
STUDENT_HEADING: Final = re.compile(r"students?", re.IGNORECASE)
"""the names in the first column; in a later one, it may be what the student has written"""
GRADE_HEADING: Final = re.compile(r"(?:total )?(?:grade|points|score)|punkte", re.IGNORECASE)
ANSWER_HEADING: Final = re.compile(
    r"(?:(?:your|ihre?|deine?) )?(?:links?|urls?|answers?|responses?|solutions?|submissions?"
    r"|antwort(?:en)?|l.sung(?:en)?|abgaben?)(?: \d+)?",
    re.IGNORECASE,
)
TEACHERS_WORDS: Final = re.compile(
    r"teacher|tutor|instructor|lecturer|professor|grader|marker|staff|lehr(?:er|kraft)|dozent"
    r"|\b(?:ta|keys?|not(?:e|es|iz|izen)|hints?|tips?|right|model|sample|expected|reference)\b"
    r"|example|beispiel|hinweis|correct|korrekt|corrig|richtig|bonne r.ponse|review"
    r"|(?<!your )solution|(?<!ihre )(?<!deine )l(?:[^a-z]|oe)sung|soluci"
    r"|feedback|[ck]omm?ent|remark|r.ckmeldung|[ab][ne]merkung|retroalimentaci|r.troaction",
    re.IGNORECASE,
)


def has_name(name: str, asked: str) -> bool:
    """Case and the kind of space do not count. An undecoded byte may be any letter but ASCII."""
    if UNDECODED.search(name):
        name, asked = BEYOND_ASCII.sub("?", name), BEYOND_ASCII.sub("?", asked)
    return name.casefold().split() == asked.casefold().split()


def is_personal(cell: str) -> bool:
    """Whether it has the form of `PERSONAL_CELL`."""
    return bool(PERSONAL_CELL.fullmatch(cell.strip()))


def is_written_time(cell: str) -> bool:
    """Whether it has the form of `WRITTEN_TIME`."""
    text = " ".join(cell.split())
    return len(text) <= WRITTEN_TIME_MAX_CHARS and bool(WRITTEN_TIME.fullmatch(text))


def is_summary(row: Sequence[str]) -> bool:
    """Whether the row begins with a `SUMMARY_LABEL`."""
    return bool(SUMMARY_LABEL.fullmatch(next(filter(None, map(str.strip, row)), "")))


def is_usual_heading(cell: str) -> bool:
    """Whether it shows that its row is the header."""
    usual = (PERSON_HEADING, STUDENT_HEADING, ANSWER_HEADING)
    return any(one.fullmatch(cell.strip()) for one in usual) or has_name(cell, "feedback")


def suggests_teacher(heading: str) -> bool:
    """Whether it suggests feedback or a solution. The words in a quoted link do not count."""
    words = (one for one in heading.split() if "://" not in one)
    return bool(TEACHERS_WORDS.search(" ".join(words)))
