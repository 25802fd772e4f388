"""What course notes put around a history: Markdown, headings and remarks."""

from __future__ import annotations

import re
from typing import Final

from protocols.exams.history.operation_syntax import Unreadable, quoted

_FENCE: Final = re.compile(r" *(?:```|~~~)[`~]* *[\w-]*")
_MARKDOWN: Final = re.compile(r"^[ >]*>|`|\*\*")
_HEADING: Final = re.compile(
    r"[-= ]*(?:time(?: *line)?|history|execution|example|exercise|question|figure|scenario)"
    r"(?: +[a-z]?[0-9.]*)?[-=:→> ]*",
    re.IGNORECASE,
)
_REMARK: Final = re.compile(
    r" *+(?:(?:←|<[-=])[-=]*+(?P<pointing>.*)"
    r"|\((?P<round>[^()]*)\)|\[(?P<square>[^\[\]]*)\]|-*[→>] *(?i:time|t))"
)
_ABOUT_OUTCOME: Final = re.compile(
    r"fail|abort|crash|error|lost|never|pending|time[-sd ]*out|reject|refus|unknown|dropp|n't\b"
    r"|denied|declin|cancel|roll\w* *back|nack|unack|unans|unsucc|unfinish|incomplete|flight"
    r"|\bnot?\b(?! +(?:lineari[sz]able|sequential|causal|consistent|allowed|possible|valid))",
    re.IGNORECASE,
)
_ABOUT_OPERATION: Final = re.compile(
    r"\w\(|[\[@|←]|<-|:=|\b(?:[wr][a-z]?|(?:read|write|get|put|set)(?: +\w+)?[-=>→ ]+)[0-9]"
    r"|\b(?:t|time|at|from|by)[ =]+p?[0-9]"
    r"|^\W*(?:(?:client|process|thread|node) +\w+|p?[0-9]+)$",
    re.IGNORECASE,
)


def without_markdown(line: str) -> str:
    """Replaces the marks of quotes, code and bold type by spaces, so that the columns stay."""
    unquoted = line.lstrip("> ")
    if _FENCE.fullmatch(unquoted):
        return ""
    return _MARKDOWN.sub(lambda mark: " " * len(mark[0]), line).rstrip()


def is_heading(line: str) -> bool:
    """Whether the line is only a heading, such as `Timeline →` or `Example 2:`."""
    return bool(_HEADING.fullmatch(line))


def is_remark(text: str) -> bool:
    """Whether this rest of a line, after an operation, is a remark such as `← stale`.

    Raises Unreadable if leaving the remark out could change the verdict.
    """
    found = _REMARK.fullmatch(text)
    if not found:
        return False
    bracketed = found["round"] or found["square"] or ""
    words = found["pointing"] or bracketed
    if _ABOUT_OUTCOME.search(words):
        raise Unreadable(
            f"{quoted(text)} may be a remark, or say how the operation ended. Write “W(x)1 → "
            "failed” for no effect, or “W(x)1 → timeout” for no answer. Begin a remark with #."
        )
    if _ABOUT_OPERATION.search(words):
        raise Unreadable(
            f"{quoted(text)} may be a remark, or a part of the history. Begin a remark with #."
        )
    may_be_client_or_times = re.fullmatch(r"[A-Z][a-z]+|(?!.*[^\W\d]{3}).*", bracketed)
    return not (bracketed and may_be_client_or_times)
