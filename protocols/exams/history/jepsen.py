"""Reads the lines of Jepsen's `history.txt`, such as `0 :invoke :write 1`, for registers.

A line has a process, a type, a function, a value and perhaps an error. As in Knossos, `:ok` means
that the operation took place, `:fail` that it did not, and `:info` that nobody knows.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final, NamedTuple

from protocols.exams.history import operation_syntax as syntax
from protocols.exams.history.operation_syntax import Unreadable, quoted
from protocols.exams.history.operations import Kind, Operation

TYPE: Final = "(?:invoke|ok|fail|info)"
_SIGN: Final = re.compile(
    rf"(?<![\w)]):(?:invoke\b|{TYPE}[ ,|]+:(?!=))|^ *[0-9]+ +{TYPE} +\w", re.IGNORECASE
)
_OTHER_FORMATS: Final = {
    "an EDN map, as in Jepsen’s history.edn": re.compile(
        rf"^ *[\[(]?#jepsen\.history\.Op|^[^#]*(?::type +:{TYPE}\b|\{{ *:(?:process|index) )",
        re.IGNORECASE,
    ),
    "JSON": re.compile(r'^[ \[{]*"\w+" *: *["\[{0-9]'),
}
_LOG_PREFIX: Final = re.compile(
    r"(?:(?!//)[^\"#]){0,300}?\bjepsen\.[\w.-]++:? +(?:- +)?", re.IGNORECASE
)
_NEMESIS_OR_COMMENT: Final = re.compile(r" *(?::?nemesis\b|;)", re.IGNORECASE)
_EVENT: Final = re.compile(
    rf" *:?(?P<process>\w+):? +:?(?P<type>{TYPE}) +:?(?P<function>[\w-]+)(?P<rest>(?: .*)?)",
    re.IGNORECASE,
)
_OTHER_WORKLOADS: Final = {
    "txn": "transactions",
    "transfer": "bank accounts",
    "add": "a set or a counter",
    "append": "lists",
    **dict.fromkeys(("enqueue", "dequeue", "drain"), "a queue"),
    **dict.fromkeys(("acquire", "release"), "a lock"),
    **dict.fromkeys(("send", "poll"), "a log of messages"),
    "broadcast": "broadcasts",
    "generate": "unique IDs",
}
_ATOM: Final = rf":?{syntax.VALUE}"
_ONE_VALUE: Final = rf"(?P<value>{_ATOM})"
_TWO_VALUES: Final = rf"\[ *(?P<expected>{_ATOM}) +(?P<value>{_ATOM}) *\]"
_FORMS: Final[dict[Kind, str]] = {
    "read": "nil, a number or a word, or [key value]",
    "write": "a number or a word, or [key value]",
    "cas": "[old new], or [key [old new]]",
}


class Invocation(NamedTuple):
    """An operation, with the line on which it starts."""

    line: int
    operation: Operation


def is_event(line: str) -> bool:
    """Whether the line has Jepsen's keywords, even if it is incomplete."""
    return bool(_SIGN.search(line))


def is_nemesis(text: str) -> bool:
    """Whether this line without its prefix is about a fault, or is a comment of Clojure's."""
    return bool(_NEMESIS_OR_COMMENT.match(text))


def refuse_other_format(line: str) -> None:
    """Raises Unreadable if the line, still with its comment, is in another format of Jepsen's."""
    text = without_log_prefix(line)
    if _EVENT.match(text) or is_nemesis(text):  # their values can be maps
        return
    for description, pattern in _OTHER_FORMATS.items():
        if pattern.search(line):
            raise Unreadable(
                f"This is {description}, which Parley does not read. Paste lines of Jepsen’s "
                "history.txt, such as “0 :invoke :write 1”, or write “P1: W(x)1 [0,2]”."
            )


class Events:
    """Pairs each invocation with its completion. The numbers of their lines are the times."""

    def __init__(self) -> None:
        self.invocations: list[Invocation] = []
        self._running: dict[str, int] = {}  # for a client, its place in `invocations`

    def read_line(self, number: int, line: str) -> None:
        """Raises Unreadable."""
        text = re.sub("[,|]", " ", without_log_prefix(line))
        if not line.strip(" ,|") or is_nemesis(text):
            return
        event = _EVENT.fullmatch(text)
        if not event:
            raise Unreadable(
                "In Jepsen’s history.txt, a line has a process, a type, a function and a value, "
                f"as in “0 :invoke :write 1”, unlike {quoted(line)}. Begin a remark with #."
            )
        process, kind = event["process"], _kind(event["function"])
        client = syntax.name(f"P{process}" if process.isdecimal() else process)
        if event["type"].lower() == "invoke":
            self._invoke(number, _operation(client, kind, event["rest"]))
        else:
            self._complete(number, client, kind, event["type"].lower(), event["rest"])

    def _invoke(self, number: int, one: Operation) -> None:
        if one.client in self._running:
            earlier = self.invocations[self._running[one.client]].line
            raise Unreadable(
                f"{one.client} invokes an operation, but the one from line {earlier} has no "
                ":ok or :fail. In Jepsen, a process does one operation at a time."
            )
        if self.invocations and bool(one.key) != bool(self.invocations[0].operation.key):
            raise Unreadable(
                "Either all values of a Jepsen history have a key, as in [key value], or none has. "
                f"This line differs from line {self.invocations[0].line}."
            )
        value = "" if one.kind == "read" else one.value
        self._running[one.client] = len(self.invocations)
        started = replace(one, value=value, pending=True, start=float(number))
        self.invocations.append(Invocation(number, started))

    def _complete(self, number: int, client: str, kind: Kind, outcome: str, rest: str) -> None:
        place = self._running.get(client)
        if place is None or self.invocations[place].operation.kind != kind:
            raise Unreadable(
                f"{client} completes a {kind} that it has not invoked. "
                "Paste Jepsen’s history from its start, with each :invoke line."
            )
        if outcome == "info":  # the process has crashed, so its operation runs for ever
            return
        line, one = self.invocations[place]
        if outcome == "ok":
            one = _with_result(one, _operation(client, kind, rest), line)
        ended = replace(one, pending=False, aborted=outcome == "fail", end=float(number))
        self.invocations[place] = Invocation(line, ended)
        del self._running[client]


def without_log_prefix(line: str) -> str:
    """The error column can name a class of Jepsen's too, but it comes after the event."""
    prefix = _LOG_PREFIX.match(line)
    return line[prefix.end() :] if prefix and not is_event(prefix[0]) else line


def _kind(function: str) -> Kind:
    if kind := syntax.KINDS.get(re.sub("[-_]", "", function.lower())):
        return kind
    workload = _OTHER_WORKLOADS.get(function.lower())
    subject = f"is about {workload}" if workload else f"has the function {quoted(function)}"
    raise Unreadable(
        f"This Jepsen history {subject}. Parley checks only :read, :write and :cas on registers."
    )


def _operation(client: str, kind: Kind, text: str) -> Operation:
    """Reads the value column. Only an error or a remark follows it, so the rest is left out."""
    values = _TWO_VALUES if kind == "cas" else _ONE_VALUE
    end = r"(?:$| +(?![ 0-9-]))"
    keyed = rf" *\[ *(?P<key>:?\w+|\"\w+\") +{values} *\]{end}"
    found = re.match(keyed, text) or re.match(rf" *{values}{end}", text)
    if not found:
        raise Unreadable(
            f"In Jepsen’s history.txt, the value of a :{kind} is {_FORMS[kind]}. "
            "Parley does not check sets, lists or maps."
        )
    parts = {part: word.lstrip(":") for part, word in found.groupdict().items()}
    key = parts.get("key", "").strip('"')
    return Operation(
        client,
        kind,
        syntax.name(f"k{key}" if key.isdecimal() else key),  # R(0) would be a read of the value 0
        syntax.value(parts["value"]),
        syntax.value(parts["expected"]) if kind == "cas" else "",
    )


def _with_result(invoked: Operation, completed: Operation, line: int) -> Operation:
    if invoked.kind == "read" and completed.key and not invoked.key:
        raise Unreadable(
            "This read returns two values, which may be a set, a list or [key value]. Parley "
            f"checks only registers. If the first is a key, write [key nil] on line {line}."
        )
    one = replace(invoked, value=completed.value) if invoked.kind == "read" else invoked
    if (one.key, one.expected, one.value) != (completed.key, completed.expected, completed.value):
        raise Unreadable(f"This :ok has another key or value than its :invoke on line {line}.")
    return one
