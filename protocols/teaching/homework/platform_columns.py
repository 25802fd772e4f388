"""Recognises the exports of course platforms by their headings.

One heading proves nothing, because a teacher may give any to a column of their own. So each rule
needs the other headings that the platform writes with it.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

GRADING_COLUMNS: Final = (re.compile(r"(.+) \[[^\[\]]+\]"), re.compile(r".+? [-\u2013\udc96] (.+)"))
"""Google Forms writes `Q [WORD]` and Microsoft Forms `WORD - Q`, in any language.

The byte 96 is the dash in the code pages of Windows.
"""
GRADING_COLUMNS_PER_QUESTION: Final = 2
"""the points and the feedback"""


def student_columns(header: Sequence[str]) -> list[int]:
    """The indexes of the columns that only students fill; none for an unknown kind of table."""
    names = [" ".join(one.casefold().split()) for one in header]
    platforms = (_moodle_assignment, _moodle_or_blackboard_quiz, _canvas_quiz, _forms_quiz)
    found = next(filter(None, (platform(names) for platform in platforms)), [])
    return found if all(names.count(names[at]) == 1 for at in found) else []


def _moodle_assignment(names: list[str]) -> list[int]:
    is_worksheet = _matching("identifier|id", names) and _matching(
        "maximum grade|bestwertung|feedback comments|feedback als kommentar", names
    )
    texts = _matching("online text|texteingabe online", names)
    return texts if is_worksheet and len(texts) == 1 else []


def _moodle_or_blackboard_quiz(names: list[str]) -> list[int]:
    if not _matching(
        r"[\w\udc80-\udcff]+/\d+[.,]\d+|time taken|verbrauchte zeit|question id(?: \d+)?", names
    ):
        return []
    responses = _matching(r"(?:response|antwort|answer)(?: \d+)?", names)
    questions = _matching(r"(?:question|frage)(?: \d+)?", names)
    if questions:
        return responses if responses == [at + 1 for at in questions] else []
    # The teacher has exported the responses without the questions' texts.
    numbers = [names[at].partition(" ")[2] for at in responses]
    return responses if numbers == [str(one + 1) for one in range(len(numbers))] else []


def _canvas_quiz(names: list[str]) -> list[int]:
    """A question's heading begins with its id, and the next heading is its points."""
    questions, points = _matching(r"\d+: .+", names), _matching(r"\d+[.,]\d+", names)
    return questions if all(at + 1 in points for at in questions) else []


def _forms_quiz(names: list[str]) -> list[int]:
    graded = [found[1] for form in GRADING_COLUMNS for found in map(form.fullmatch, names) if found]
    return [at for at, one in enumerate(names) if graded.count(one) >= GRADING_COLUMNS_PER_QUESTION]


def _matching(pattern: str, names: list[str]) -> list[int]:
    return [at for at, name in enumerate(names) if re.fullmatch(pattern, name)]
