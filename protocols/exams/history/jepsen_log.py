"""Tells the operations in a `jepsen.log` from its other lines: messages, traces and maps.

A skipped operation would change the verdict unnoticed, so every doubtful line stays, and the
reader then refuses it. A line can be as long as the log, so no pattern here may backtrack far.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from protocols.exams.history import jepsen
from protocols.exams.history import operation_syntax as syntax

_HEAD_MAX_CHARACTERS: Final = 300
"""of a line, in which its logger or the beginning of an operation is looked for"""
_RECORD: Final = re.compile(
    r"(?<![:\w])(?:trace|debug|info|warn(?:ing)?|error|fatal)\b"
    r"(?:\[[^\[\]]*+\]|[^\[\"])*? [a-z][\w-]*+\.[\w.$-]++:?(?: ++(?:- ++)?|$)",
    re.IGNORECASE,
)
_TRACE: Final = re.compile(
    r" *+(?:at [\w$./<>-]++\(|(?:caused by: )?(?:\w++\.)++\w*(?:exception|error))", re.IGNORECASE
)
_FUNCTION: Final = rf"(?:{'|'.join(syntax.KINDS)})(?![\w.-])"
_DAMAGED_EVENT: Final = re.compile(
    rf"(?<![\w.:])[0-9]++[ ,|]++(?::{jepsen.TYPE}(?![\w-])|:?{jepsen.TYPE}[ ,|]++:?{_FUNCTION})"
    rf"|^[ |]*+[0-9]++[ ,|]++(?::\w|\w++[ ,|]++:?{_FUNCTION})",
    re.IGNORECASE,
)
_PART_OF_EVENT: Final = re.compile(
    rf" *+(?:[0-9]++ *+$|:(?:{jepsen.TYPE}|read|write|cas)(?![\w-]))", re.IGNORECASE
)
_TYPE_IN_MAP: Final = re.compile(rf":type ++:{jepsen.TYPE}\b", re.IGNORECASE)
_MAP_OF_OPERATION: Final = re.compile(
    r"[ \[(]*+(?:#jepsen\.history\.op|\{ *+[:\"](?:process|index|type|f|value|time)[ \"])",
    re.IGNORECASE,
)
_BEFORE_OPERATION: Final = re.compile(r"[-|•* ]*+(?:(?:\w++ )?\w++ *+:|\w++ )?[-| ]*+")
_COMMENT: Final = re.compile(r" *+(?:#+|//)(?: |$)")  # Clojure prints #object[…] and #{…}


def is_log(lines: Sequence[str]) -> bool:
    """Whether some line, without its comment, has a logger's prefix or belongs to a stack trace."""
    return any(_message(line) != line or _TRACE.match(line) for line in lines)


def are_skipped(lines: Sequence[str]) -> Iterator[bool]:
    """For each line of a log, still with its comment: whether it is surely no operation."""
    open_maps = 0  # the options of the test and its analysis are maps of many lines
    for line in lines:
        message = _message(line)
        if line[:1].strip():  # the further lines of a map are indented
            open_maps = 0
        is_skipped = jepsen.is_nemesis(message) or not (
            _COMMENT.match(line)
            or _has_event(line, message)
            or _is_in_parleys_notation(line)
            or (not open_maps and any(map(_is_map_or_part_of_event, (line, message))))
        )
        open_maps = max(0, open_maps + line.count("{") - line.count("}")) if is_skipped else 0
        yield is_skipped


def _message(line: str) -> str:
    """The line without the time, level, thread and name of any logger."""
    if (message := jepsen.without_log_prefix(line)) != line and not _TRACE.match(line):
        return message
    found = _RECORD.search(line[:_HEAD_MAX_CHARACTERS])
    is_prefix = found and not _has_event(line[: found.end()], line[: found.end()])
    return line[found.end() :] if found and is_prefix else line


def _has_event(line: str, message: str) -> bool:
    """A map that an exception or the analysis quotes is no event."""
    texts = (_TYPE_IN_MAP.sub("", one) for one in {line, message})
    return any(jepsen.is_event(one) or _DAMAGED_EVENT.search(one) for one in texts)


def _is_map_or_part_of_event(text: str) -> bool:
    return bool(_MAP_OF_OPERATION.match(text) or _PART_OF_EVENT.match(text))


def _is_in_parleys_notation(line: str) -> bool:
    head = line[:_HEAD_MAX_CHARACTERS]
    if _TRACE.match(head):  # “at socket.read(…)” looks like an operation
        return False
    after_client = _BEFORE_OPERATION.match(head)
    starts = {len(head) - len(head.lstrip("-|•* ")), after_client.end() if after_client else 0}
    try:
        return any(syntax.read_operation(head, start) for start in starts)
    except syntax.Unreadable:
        return True
