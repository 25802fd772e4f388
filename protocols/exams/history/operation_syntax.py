"""The ways to write one operation and its times, such as `W(x)1`, `get(x) → 1` and `[3,10]`."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final, NamedTuple

from protocols.exams.history.limits import NAME_MAX_CHARACTERS, TIME_MAX
from protocols.exams.history.operations import NIL, Kind, Operation

EXAMPLES: Final = "W(x)1, R(x)1 or CAS(x,1,2)→true"
KINDS: Final[dict[str, Kind]] = {
    **dict.fromkeys(("w", "wr", "write", "set", "put", "store", "st"), "write"),
    **dict.fromkeys(("r", "rd", "read", "get", "load", "ld"), "read"),
    **dict.fromkeys(("cas", "compareandset", "compareandswap"), "cas"),
}
_NILS: Final = frozenset({"nil", "null", "none", "undefined", "bot", "⊥", "∅", '""', "''"})
_TICKS: Final = "✓✔"
_CROSSES: Final = "✗✘✕×"
_MARKS: Final = frozenset(_TICKS + _CROSSES)
_SUCCESSES: Final = {"true", "t", "ok", "success", "succeeded", "succeeds", "yes", *_TICKS}
_FAILURES: Final = {"false", "f", "fail", "failed", "fails", "failure", "no", *_CROSSES}

_NUMBER: Final = r"[0-9]+(?:\.[0-9]+)?"
VALUE: Final = rf"""(?:-?{_NUMBER}(?!\w)|\w+|"\w*"|'\w*'|[⊥∅])"""
_PENDING: Final = (
    r"(?:\?|(?:pending|never(?: +returns)?|no +(?:reply|answer|response)|time[sd]?[-_ ]*out)\b)"
)
_NO_EFFECT: Final = "fail(?:s|ed|ure)?|rejected|refused|nack|no +effect"
_ABORTED: Final = "abort(?:s|ed)?"
_UNKNOWN_EFFECT: Final = "unknown|indeterminate|info|crash(?:es|ed)?"
_UNCLEAR: Final = "err(?:or)?|exception|unavailable|lost"
_VERBS: Final = ("compare[-_ ]?and[-_ ]?(?:set|swap)", *sorted(KINDS, key=len, reverse=True))
_VERB: Final = f"(?a:{'|'.join(_VERBS)})"  # without (?a), a dotless ı would match i
_ARROW: Final = r"(?:[-=]*[>→]|==?|:|/|ret(?:urns?)? *=(?!>|=)|return(?:s|ed)?\b)"


def _pattern(text: str) -> re.Pattern[str]:
    return re.compile(text, re.IGNORECASE)


_CALL: Final = _pattern(
    rf"(?:(?P<key>\w+)\.)?(?P<verb>{_VERB})(?:_?\{{?p?(?P<client>[0-9]+)\}}?)? *"
    r"(?:\((?P<arguments>[^()]*)\)|\[(?P<square>[^\W\d][^\[\]]*)\])"
)
_WORDS: Final = _pattern(
    rf"(?P<verb>{_VERB})\b(?![(\[])"
    rf"(?: ++(?!return|from\b|{_PENDING}|(?:{_NO_EFFECT}) *(?:$|[\[@,;]))"
    r"(?P<arguments>[^\W\d]\w*+)(?! *\())?"
)
_COMPACT: Final = _pattern(
    r"(?P<verb>[wr])(?:(?P<arguments>[a-z])(?=[0-9=:→⊥?-]|[a-z]\b|nil\b)|(?=[0-9]))"
)
_COMPACT_CALL: Final = _pattern(rf"(?P<verb>[wr])_?(?P<arguments>[a-z])\((?P<value>{VALUE})\)")
_ASSIGNMENT: Final = _pattern(rf"(?P<key>\w+) *(?::=|←|<-) *(?P<value>{VALUE})")
_ARGUMENT_SEPARATOR: Final = _pattern(r"[,;→←]|->|<-|:?=|:| (?=\S)")
# A PDF may lose the space between two operations, as in W(x)1R(x)2.
_RESULT: Final = _pattern(
    rf"(?P<gap> *+(?:{_ARROW} *+)?)"
    rf"(?P<value>\w+?(?=[wr][0-9]?\()|(?>{VALUE})(?!\(|\.\w+\()|[{_TICKS}{_CROSSES}])"
)
_CONFIRMATION: Final = _pattern(
    rf" *+(?:{_ARROW} *+)?(?:ok|ack|done|void|success|[{_TICKS}])(?!\w)"
)
_NO_RESULT: Final = _pattern(rf"(?: *+(?:{_ARROW} *+)?\(?{_PENDING}\)?)+")
# Without an arrow, “abort” is about a whole transaction.
_ENDING: Final = _pattern(
    rf" *+(?P<arrow>{_ARROW} *+)?[(:]?"
    rf"(?P<word>(?P<no_effect>{_NO_EFFECT}|(?(arrow){_ABORTED}|(?!)))"
    rf"|(?P<unknown>{_UNKNOWN_EFFECT})|{_UNCLEAR})\b(?! *:|\()\)?"
)
_OPEN_END: Final = r"∞|inf(?:inity)?\b|never\b|\?|…|\.\.\.|-(?![0-9])"
_FROM_TO: Final = (
    rf"(?P<start>{_NUMBER}) *+(?P<to>[,;…→]|-+>?|\.\.\.?|to\b) *+"
    rf"(?:(?P<end>{_NUMBER})|{_OPEN_END})?"
)
_TIMES: Final = (
    _pattern(rf"@? *+(?P<opening>[\[(]) *+{_FROM_TO} *+(?P<closing>[\])])"),
    _pattern(rf"(?:@|from\b|t *=) *+(?P<start>{_NUMBER}) *+(?:-|\.\.|to\b) *+(?P<end>{_NUMBER})"),
    _pattern(rf"@ *+(?P<start>{_NUMBER})(?:-|\.\.)(?:{_OPEN_END})?(?P<end>)"),
    _pattern(rf"(?P<start>{_NUMBER})(?:-|\.\.)(?P<end>{_NUMBER})"),
    _pattern(rf"(?:@ *+|\[(?=[0-9.]+\]))(?P<start>(?P<end>{_NUMBER}))\]?"),
)


class Unreadable(Exception):
    """The message says what is wrong and what is allowed. The caller knows the line."""


class Times(NamedTuple):
    """`end` is None if the operation never returns. For `brackets`, see Operation."""

    start: float
    end: float | None
    brackets: str = "[]"


def read_times(line: str, at: int) -> tuple[Times, int] | None:
    """The times that begin at this place, and the place after them. Raises Unreadable."""
    found = next(filter(None, (pattern.match(line, at) for pattern in _TIMES)), None)
    if not found:
        return None
    start, end = float(found["start"]), float(found["end"]) if found["end"] else None
    if max(start, end or 0) > TIME_MAX:
        raise Unreadable(f"A time can be at most {TIME_MAX:,}, unlike in {quoted(found[0])}.")
    if end is not None and end < start:
        raise Unreadable(f"{quoted(found[0])} ends before it starts. Write [start,end].")
    parts = found.groupdict()
    brackets = parts.get("opening", "[") + parts.get("closing", "]")
    # (3,10) is a pair of times, and [3,3) would be no time at all.
    is_half_open = (brackets == "(]" or (brackets == "[)" and end is not None)) and start != end
    return Times(start, end, brackets if is_half_open else "[]"), found.end()


def read_operation(line: str, at: int) -> tuple[Operation, int] | None:
    """The operation that begins at this place, and the place after it. Raises Unreadable.

    Its client, its key and its result are empty if the text has none.
    """
    if found := _ASSIGNMENT.match(line, at):
        return Operation("", "write", name(found["key"]), value(found["value"])), found.end()
    found = _head(line, at)
    if not found:
        return None
    parts = found.groupdict()
    kind = KINDS[re.sub("[-_ ]", "", parts["verb"].lower())]
    arguments = _arguments(parts["arguments"] or parts.get("square") or "", found[0])
    if parts.get("key"):
        arguments.insert(0, parts["key"])
    if parts.get("value"):
        arguments.append(parts["value"])
    end, result = found.end(), ""
    needs_result = kind == "cas" or len(arguments) < 2
    following = _result(line, end, kind) if needs_result else None
    if following and _is_result(following, found, kind, arguments):
        end, result = following.end(), following["value"]
    one = _operation(kind, arguments, result, line[at:end])
    if kind == "read" and len(arguments) == 1 and not result:
        # R(7f) alone reads the value 7f. In R(7f)? there is no result, so 7f is the key.
        has_no_result = read_pending(line, end) or _ENDING.match(line, end)
        if has_no_result and not re.fullmatch(f"-?{_NUMBER}", arguments[0]):
            one = Operation("", kind, _key(arguments[0], line[at:end]))
    if kind == "write" and (confirmed := _CONFIRMATION.match(line, end)):
        end = confirmed.end()
    return replace(one, client=name(f"P{parts['client']}") if parts.get("client") else ""), end


def read_late_result(line: str, at: int) -> tuple[str, int] | None:
    """A read's value after its times, as in `R(x) [5,7] ret=0`, and the place after it."""
    found = _result(line, at, "read")
    if not found or not found["gap"].strip() or found["value"] in _MARKS or _ENDING.match(line, at):
        return None
    return value(found["value"]), found.end()


def read_ending(line: str, at: int, one: Operation) -> tuple[Operation, int] | None:
    """The operation as a word such as `failed` leaves it, and the place after that word.

    A read keeps the word as its value, in case another operation writes it. Raises Unreadable.
    """
    found = _ENDING.match(line, at)
    if not found:
        return None
    has_result = bool(one.value) if one.kind == "read" else one.kind == "cas" and not one.pending
    if has_result:
        raise Unreadable(
            f"{one} has both a result and {quoted(found['word'])}. "
            "Leave one of them out, or begin a remark with #."
        )
    if one.kind == "read":
        return replace(one, aborted=True, value=found["word"]), found.end()
    if one.kind == "cas" and found["word"].lower() in _FAILURES:
        return replace(one, failed=True, pending=False), found.end()
    if found["unknown"]:
        return replace(one, pending=True), found.end()
    if not found["no_effect"]:
        raise Unreadable(
            f"{quoted(found['word'])} does not say whether the operation took effect. "
            "Write “→ aborted” if it had no effect, or “→ timeout” if it may have had one."
        )
    return replace(one, aborted=True, pending=False), found.end()


def read_pending(line: str, at: int) -> int | None:
    """The place after a mark such as `?` or `pending`, if one begins here."""
    found = _NO_RESULT.match(line, at)
    return found.end() if found else None


def name(text: str) -> str:
    """Raises Unreadable if this client, key or value is too long."""
    if len(text) > NAME_MAX_CHARACTERS:
        raise Unreadable(
            f"A name or value can have at most {NAME_MAX_CHARACTERS} characters, "
            f"but {quoted(text)} has {len(text)}."
        )
    return text


def value(text: str) -> str:
    """Without quotes, and with one spelling for nil. Raises Unreadable."""
    bare = text.strip("\"'")
    return NIL if {text, bare.lower()} & _NILS else name(bare)


def quoted(text: str) -> str:
    """The start of a text, for a sentence."""
    text = text.strip()
    return f"“{text[:30]}…”" if len(text) > 30 else f"“{text}”"


def _head(line: str, at: int) -> re.Match[str] | None:
    patterns = (_CALL, _WORDS, _COMPACT, _COMPACT_CALL)
    return next(filter(None, (pattern.match(line, at) for pattern in patterns)), None)


def _arguments(text: str, written: str) -> list[str]:
    arguments = [one.strip() for one in _ARGUMENT_SEPARATOR.split(text) if one.strip()]
    for one in arguments:
        if not re.fullmatch(VALUE, one):
            raise Unreadable(
                f"Keys and values consist of letters and digits, unlike {quoted(one)} "
                f"in {quoted(written)}."
            )
    return arguments


def _result(line: str, at: int, kind: Kind) -> re.Match[str] | None:
    """The value after an operation, unless that word begins the next thing on the line."""
    found = _RESULT.match(line, at)
    if not found or not found["gap"]:
        return found
    if _NO_RESULT.match(line, at) or (kind == "write" and _CONFIRMATION.match(line, at)):
        return None
    if not found["gap"].isspace():
        return found
    start = found.start("value")
    begins_next = (
        _head(line, start)
        or any(pattern.match(line, start) for pattern in _TIMES)
        or line.startswith(":", found.end())
    )
    return None if begins_next else found


def _is_result(
    following: re.Match[str], head: re.Match[str], kind: Kind, arguments: list[str]
) -> bool:
    """Whether a word is the operation's value or result, and not how it ended.

    Raises Unreadable if it can be both.
    """
    word, gap = following["value"], following["gap"]
    is_ending = bool(gap and _ENDING.match(following.string, following.start()))
    if kind == "cas":
        return not is_ending or word.lower() in _FAILURES - {"no"}  # as in “no effect”
    if kind == "read" or not arguments:
        return not is_ending
    has_arrow = bool(re.search("[>→]|ret", gap, re.IGNORECASE))
    is_number = bool(re.fullmatch(f"-?{_NUMBER}", arguments[0]))
    if is_ending and is_number:
        return False
    names_key = len(head["verb"]) == 1 or "=" in gap
    may_be_reply = is_number and has_arrow and word.isalpha() and len(head["verb"]) > 1
    if may_be_reply or (is_ending and (has_arrow or not names_key)):
        written = following.string[head.start() : following.end()]
        raise Unreadable(
            f"In {quoted(written)}, {quoted(word)} may be the value, or say how the write ended. "
            "Put the key and the value in the brackets, as in “write(x, 1) → failed”."
        )
    return True


def _operation(kind: Kind, arguments: list[str], result: str, written: str) -> Operation:
    if kind == "cas":
        return _compare_and_set(arguments, result, written)
    match [*arguments, result] if result else arguments:
        case [key, given] if given not in _MARKS:
            return Operation("", kind, _key(key, written), value(given))
        case [given] if given not in _MARKS:
            # One word alone is a key whose value is missing, except in write(a).
            is_word = re.fullmatch(r"[^\W\d]\w*", given) and value(given) != NIL
            if result or not is_word or (kind == "write" and written[1].isalpha()):
                return Operation("", kind, "", value(given))
            return Operation("", kind, name(given))
        case []:
            return Operation("", kind, "")
        case _:
            example = "W(x)1 or write(x, 1)" if kind == "write" else "R(x)1 or read(x) → 1"
            raise Unreadable(
                f"A {kind} has one key and one value, as in {example}, unlike {quoted(written)}."
            )


def _compare_and_set(arguments: list[str], result: str, written: str) -> Operation:
    if len(arguments) not in (2, 3):
        raise Unreadable(
            "A compare-and-set has a key, the expected value and the new value, "
            f"as in CAS(x,1,2)→true, unlike {quoted(written)}."
        )
    if result and result.lower() not in _SUCCESSES | _FAILURES:
        raise Unreadable(f"A compare-and-set returns true or false, not {quoted(result)}.")
    *key, expected, new = arguments
    return Operation(
        "",
        "cas",
        _key(key[0], written) if key else "",
        value(new),
        value(expected),
        failed=result.lower() in _FAILURES,
        pending=not result,
    )


def _key(text: str, written: str) -> str:
    key = text.strip("\"'")
    if not re.fullmatch(r"\w+", key):
        raise Unreadable(f"A key consists of letters and digits, unlike in {quoted(written)}.")
    return name(key)
