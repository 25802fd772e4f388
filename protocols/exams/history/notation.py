"""Reads a history as people write it or paste it from slides; see docs/exam-questions.md."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from itertools import chain, pairwise
from typing import Final, NamedTuple

from protocols.exams.history import decorations, jepsen, jepsen_log, layout
from protocols.exams.history import operation_syntax as syntax
from protocols.exams.history.doubts import (
    history_as_client,
    other_initial_value,
    similar_spellings,
    unwritten_zero,
    value_then_client,
    word_among_numbers,
)
from protocols.exams.history.initial_values import initial_line, keys_to_keep
from protocols.exams.history.limits import (
    CLIENTS_MAX,
    LOG_MAX_BYTES,
    OPERATIONS_MAX,
    TEXT_MAX_CHARACTERS,
)
from protocols.exams.history.operation_syntax import EXAMPLES, VALUE, Times, Unreadable, quoted
from protocols.exams.history.operations import NIL, Doubt, History, Operation

DEFAULT_KEY: Final = "x"
_EVERY_KEY: Final = ""
_PLAIN: Final = str.maketrans(
    {
        **dict.fromkeys("‐‑‒–—―−─━═", "-"),
        **dict.fromkeys("⟶⇒⟹➔➝➞↦\uf0e0\uf0ae", "→"),  # the last two come from PowerPoint's fonts
        **dict.fromkeys("▶►▸▷➤➜", "→"),
        **dict.fromkeys("⟵⇐⬅◀◄", "←"),
        "\ufe0f": "",  # makes an emoji of the character before it
        **dict.fromkeys("“”„", '"'),
        **dict.fromkeys("‘’", "'"),
        **dict.fromkeys("⟂┴", "⊥"),
        **dict.fromkeys("│├┤", "|"),
    }
)
_COMMENT: Final = re.compile(r"(?:#|//).*")
_INITIAL: Final = re.compile(
    r" *\(?(?:init(?:ial(?:ly)?)?\b(?: +(?:values?|state))? *[:,]?(?P<named>.*)"
    r"|(?P<bare>(?![wr][a-z]? *=)\w+ *=[^():]*))",
    re.IGNORECASE,
)
_INITIAL_VALUE: Final = re.compile(rf"[ ,;]*(?:and +)?(?P<keys>(?:\w+ *:?= *)*)(?P<value>{VALUE})")
_EXACTLY: Final = re.compile(r" *exactly +(?![ :=])", re.IGNORECASE)
_SEPARATORS: Final = re.compile(r"(?:[ ,;.|•·→*]|-+>?)*")
_CLIENT: Final = re.compile(
    r"(?P<name>(?:(?:client|process|thread|node|[pct]) +)?\w+) *:(?!=)", re.IGNORECASE
)
_CLIENT_WITHOUT_COLON: Final = re.compile(
    r"(?P<name>(?i:client|process|thread|node) *\w+|[A-Za-z]_?[0-9]*|[A-Z][a-z]+)(?= |\||$)"
)
_CLIENT_BEHIND: Final = re.compile(r" *+\[(?P<name>[A-Z]|[PCpc]_?[0-9]+)\]")
_BAR: Final = re.compile(r"\|-+ *+(?P<inside>[^|]*[^-| ])[- ]*-\|")


class Mistake(Exception):
    """The text is no history. `line` counts from 1."""

    def __init__(self, line: int, sentence: str) -> None:
        super().__init__(f"Line {line}: {sentence}")
        self.line = line
        self.sentence = sentence


class _Written(NamedTuple):
    place: layout.Place
    operation: Operation


class _Item(NamedTuple):
    """A client's name or an operation, with its columns and the client in `W(x)1 [P2]`.

    `remark` is the rest of the line, if that is a remark such as `← stale`.
    """

    what: str | Operation
    start: int
    end: int
    client_behind: str = ""
    remark: str = ""


def read_history(text: str) -> History:
    """Raises Mistake."""
    lines = _lines_within_limits(text)
    if _is_jepsen(lines):
        return _read_jepsen(lines)
    reader = _Reader()
    for number, line in lines.items():
        with _on_line(number):
            reader.read_line(number, _plain(line))
    clients = tuple(reader.clients.values())
    written = _with_keys([_with_time_of_cell(one, reader.cell_times) for one in reader.written])
    written, read_words = _with_words_as_values(written, reader.initial)
    programs = [_program(client, written) for client in clients]
    operations = [one for program in programs for _, one in program]
    keys = dict.fromkeys(one.key for one in operations)
    initial = {key: _initial_value(key, operations, reader.initial) for key in keys}
    meant = {
        one: one if reader.is_exact else _with_initial_spelling(one, operations, initial)
        for one in operations
    }
    column_times = layout.times_by_columns([[place for place, _ in one] for one in programs])
    numbered = [(place.line, one) for place, one in written]
    doubts = [*reader.doubts, *read_words, *similar_spellings(numbered, reader.initial)]
    doubts += word_among_numbers(numbered, reader.initial)
    doubts += [
        other_initial_value(line, one, initial[one.key])
        for line, one in numbered
        if meant[one] != one and reader.initial.keys() & {one.key, _EVERY_KEY}
    ][:1]
    doubts.sort(key=lambda one: one.line)
    respelled = tuple(meant[one] for one in operations)
    as_written = tuple(operations) if respelled != tuple(operations) else ()
    unstated = reader.unstated(keys)
    indexes = {one: index for index, one in enumerate(chain(*programs))}
    last_on_line = {one.place.line: indexes[one] for one in written}
    return History(
        clients, respelled, initial, column_times, tuple(doubts), unstated, as_written, last_on_line
    )


def text_beside_operations(text: str, history: History) -> tuple[list[str], list[str]]:
    """What stays when the page rewrites the operations: the first lines, and a remark for each.

    The first lines have the initial values, and the comments above all operations. An operation's
    remark has the comment on its line, and after line breaks those on the lines below it.
    """
    lines = _lines_to_read(text)
    is_jepsen, reader, kept = _is_jepsen(lines), _Reader(), []
    remarks, latest = [""] * len(history.operations), None
    for number, line in lines.items():
        plain, comment = _plain(line), _COMMENT.search(line)
        if _initial_line(plain) and is_jepsen:
            reader.read_line(number, plain)
            kept += [comment[0]] if comment else []
        elif _initial_line(plain):
            kept.append(line)
        elif number in history.last_on_line:
            latest = history.last_on_line[number]
            *_, last = (one for one in _items(plain) if isinstance(one.what, Operation))
            remarks[latest] = _as_comment(last.remark, comment)
        elif not (is_jepsen and plain):  # #{…} is a set
            said = _as_comment(plain if decorations.is_heading(plain) else "", comment)
            if said and latest is None:
                kept.append(said)
            elif said and latest is not None:
                remarks[latest] += f"\n{said}"
    if is_jepsen:  # its 0 is never nil, and its reads do not tell how a key starts
        kept.append(f"initial exactly {reader.initial.pop(_EVERY_KEY, NIL)}")
        kept += [f"initial {key}={value}" for key, value in reader.initial.items()]
    elif guessed := initial_line(history, keys_to_keep(history)):
        kept.append(guessed)
    return kept, remarks


def _as_comment(words: str, comment: re.Match[str] | None) -> str:
    """Words that the reader skips only in certain places, and the comment after them."""
    return " ".join(filter(None, [words and f"# {words.strip()}", comment and comment[0]]))


def _lines_within_limits(text: str) -> dict[int, str]:
    """The lines to read, by their numbers. Raises Mistake."""
    fitting = text.encode(errors="replace")[:LOG_MAX_BYTES].decode(errors="ignore")
    is_cut = len(fitting) < len(text)
    sentence = f"A log of Jepsen’s can have at most {LOG_MAX_BYTES:,} bytes; this one has more."
    excess = Mistake(len(_lines(fitting)), sentence) if is_cut else None
    lines, room = {}, TEXT_MAX_CHARACTERS
    for number, line in _lines_to_read(text[: len(fitting)]).items():
        with _on_line(number):
            jepsen.refuse_other_format(" ".join(line[:room].lstrip("\ufeff> ").split()))
        if len(line) > room:
            sentence = (
                f"A history can have at most {TEXT_MAX_CHARACTERS:,} characters; this one has more."
            )
            excess = Mistake(number, sentence)
            break
        lines[number] = line
        room -= len(line) + 1
    if not excess:
        return lines
    lines.pop(excess.line, None)
    if _is_jepsen(lines):
        _read_jepsen(lines)  # a shorter text would not help against these mistakes
    raise excess


def _lines_to_read(text: str) -> dict[int, str]:
    """By their numbers. Of a log of Jepsen's, only what may belong to the history is left."""
    lines = dict(enumerate(_lines(text), 1))
    normal = [decorations.without_markdown(_normal(line)) for line in lines.values()]
    if not jepsen_log.is_log([_COMMENT.sub("", line) for line in normal]):
        return lines
    kept = {}
    for number, line, is_skipped in zip(lines, normal, jepsen_log.are_skipped(normal), strict=True):
        if not is_skipped or _states_initial_values(line):
            kept[number] = " ".join(jepsen.without_log_prefix(line).split())
    return kept if _is_jepsen(kept) else lines


def _states_initial_values(line: str) -> bool:
    """In a log, `x=0` does, but `HOME=/root` does not."""
    plain = _plain(line[:TEXT_MAX_CHARACTERS])
    found = _initial_line(plain)
    if found and found["bare"]:
        try:
            _Reader().read_line(0, plain)
        except Unreadable:
            return False
    return bool(found)


def _is_jepsen(lines: Mapping[int, str]) -> bool:
    return any(jepsen.is_event(_plain(line)) for line in lines.values())


def _read_jepsen(lines: Mapping[int, str]) -> History:
    """A register starts as nil unless a line says otherwise, and 0 is an ordinary value."""
    reader, events = _Reader(), jepsen.Events()
    for number, line in zip(lines, map(_plain, lines.values()), strict=True):
        with _on_line(number):
            if _initial_line(line) or decorations.is_heading(line):
                reader.read_line(number, line)
            elif not layout.is_decoration(line):
                events.read_line(number, line)
    for number, one in events.invocations:
        with _on_line(number):
            reader.add(
                layout.Place(number, 0, 0, 0, None), replace(one, key=one.key or DEFAULT_KEY)
            )
    clients = tuple(sorted(reader.clients.values(), key=lambda name: (len(name), name)))
    operations = tuple(one for client in clients for _, one in _program(client, reader.written))
    unstated = reader.initial.get(_EVERY_KEY, NIL)
    initial = {one.key: reader.initial.get(one.key, unstated) for one in operations}
    numbered = [(place.line, one) for place, one in reader.written]
    doubts = [*similar_spellings(numbered, reader.initial)]
    if not reader.initial:
        doubts += unwritten_zero(numbered)
    return History(clients, operations, initial, (), tuple(doubts), reader.unstated(initial))


def _lines(text: str) -> list[str]:
    return re.split(r"\r\n?|\n", text)


def _initial_line(line: str) -> re.Match[str] | None:
    return _INITIAL.fullmatch(line.rstrip("). "))


def _plain(line: str) -> str:
    """The normal line without a comment and Markdown."""
    return decorations.without_markdown(_COMMENT.sub("", _normal(line)).rstrip())


def _normal(line: str) -> str:
    """Without invisible characters, subscripts and typographic variants."""
    normal = unicodedata.normalize("NFKC", line).translate(_PLAIN).expandtabs()
    visible = "".join(one for one in normal if unicodedata.category(one) != "Cf")
    return re.sub(r"\s", " ", visible)


@contextmanager
def _on_line(number: int) -> Iterator[None]:
    try:
        yield
    except Unreadable as error:
        raise Mistake(number, str(error)) from None


class _Reader:
    """Collects what the lines say. Its methods raise Unreadable."""

    def __init__(self) -> None:
        self.clients: dict[str, str] = {}  # by their names in lower case, without spaces
        self.written: list[_Written] = []
        self.initial: dict[str, str] = {}
        self.is_exact = False  # whether 0 and nil are two values, even if only one is written
        self.cell_times: dict[int, float] = {}  # from a table's row of times
        self.doubts: list[Doubt] = []
        self._named = ""  # the client that the text has named last

    def read_line(self, number: int, line: str) -> None:
        if len(line) > TEXT_MAX_CHARACTERS:  # a tab is several columns wide
            raise Unreadable(
                f"A line can be at most {TEXT_MAX_CHARACTERS:,} columns wide, "
                f"but this one has {len(line):,}."
            )
        if found := _initial_line(line):
            self._read_initial_values(found["named"] or found["bare"] or "")
            return
        if times := layout.times_of_cells(line, is_heading=not self.clients):
            if self.cell_times:
                raise Unreadable("A history can have one row of times; this is a second one.")
            self.cell_times = times
        elif not layout.is_decoration(line) and not self._is_heading(line):
            self._read_operations(number, line)

    def add(self, place: layout.Place, one: Operation) -> None:
        self.written.append(_Written(place, replace(one, client=self._client(one.client))))
        if len(self.written) > OPERATIONS_MAX:
            raise Unreadable(
                f"A history can have at most {OPERATIONS_MAX} operations; this one has more."
            )

    def unstated(self, keys: Iterable[str]) -> tuple[str, ...]:
        return tuple(key for key in keys if not self.initial.keys() & {key, _EVERY_KEY})

    def _is_heading(self, line: str) -> bool:
        is_heading = decorations.is_heading(line)
        if is_heading and self.written:
            raise Unreadable(
                f"{quoted(line)} may begin a second history. "
                "Check one history at a time, or begin a remark with #."
            )
        return is_heading

    def _read_operations(self, number: int, line: str) -> None:
        items = list(_items(line))
        is_row = line.lstrip().startswith("|") and not _BAR.search(line)
        has_clients_behind = any(one.client_behind for one in items)
        client = unnamed = ""
        origin = 0  # several clients on one line count as lines of their own
        ends: dict[str, int] = {}  # of each client's latest item
        for item, start, end, behind, _ in items:
            if isinstance(item, str):
                origin = start - items[0].start
                client = self._named = self._client(item)
                ends[client] = end
                continue
            if has_clients_behind:
                self._check_client_behind(item, client, behind)
            owner = client or behind or item.client or self._named
            if not owner:  # in a text without names, each line is a client
                owner = unnamed = unnamed or f"P{len(self.clients) + 1}"
                self.doubts += filter(None, [value_then_client(number, item)])
            owner = self._client(owner)
            cell = line.count("|", 0, start) if is_row else None
            indent = start - ends.get(owner, 0)
            ends[owner] = end
            place = layout.Place(number, start - origin, end - origin, indent, cell)
            self.add(place, replace(item, client=owner))
        numbered = {one.what.client for one in items if isinstance(one.what, Operation)} - {""}
        self.doubts += filter(None, [history_as_client(number, client, numbered)])

    def _check_client_behind(self, one: Operation, before: str, behind: str) -> None:
        if not (before or behind):
            raise Unreadable(
                f"{one} needs its client, as in W(x)1 [P2], because others on its line have one."
            )
        if before and behind and self._client(behind) != before:
            raise Unreadable(f"{one} can have one client, but has both {before} and {behind}.")

    def _client(self, name: str) -> str:
        name = syntax.name(" ".join(name.split()))
        if _INITIAL.fullmatch(name):
            raise Unreadable("Initial values need a line of their own, such as “initial x=0”.")
        known = self.clients.setdefault(re.sub("[ _]", "", name.lower()), name)
        if len(self.clients) > CLIENTS_MAX:
            raise Unreadable(
                f"A history can have at most {CLIENTS_MAX} clients; {name} is one more."
            )
        return known

    def _read_initial_values(self, text: str) -> None:
        if exactly := _EXACTLY.match(text):
            self.is_exact, text = True, text[exactly.end() :]
        at = 0
        while at < len(text) or not at:
            found = _INITIAL_VALUE.match(text, at)
            if not found or not (found["keys"] or found[0] == text):
                raise Unreadable(
                    "Write initial values as “initial x=0, y=5”, or “initial 0” for every key."
                )
            for key in re.findall(r"\w+", found["keys"]) or [_EVERY_KEY]:
                given = syntax.value(found["value"])
                if self.initial.setdefault(key, given) != given:
                    raise Unreadable(
                        f"{quoted(found[0].lstrip(' ,;'))} gives a second initial value."
                    )
            at = found.end()


def _items(line: str) -> Iterator[_Item]:
    """The names of clients and the operations on a line."""
    at, early_times, is_first = 0, None, True
    while (at := _next_item(line, at)) < len(line):
        if bar := _BAR.match(line, at):
            one, remark = _in_bar(bar), _remark_at(line, bar.end())
            yield _Item(one, at, bar.end(), remark=remark)
            at = bar.end() + len(remark)
        elif (
            not early_times
            and not _CLIENT.match(line, at)
            and (times := syntax.read_times(line, at))
        ):
            early_times, at = times
        elif client := _client_at(line, at, is_first=is_first):
            yield _Item(client["name"], at, client.end())
            at = client.end()
        else:
            one, end = _whole_operation(line, at, early_times)
            behind = _CLIENT_BEHIND.match(line, end)
            end = behind.end() if behind else end
            remark = _remark_at(line, end)
            yield _Item(one, at, end, behind["name"] if behind else "", remark)
            at, early_times = end + len(remark), None
        is_first = False
    if early_times:
        raise Unreadable("Times belong to one operation on the same line, as in W(x)1 [3,10].")


def _remark_at(line: str, at: int) -> str:
    return line[at:] if decorations.is_remark(line[at:]) else ""


def _next_item(line: str, at: int) -> int:
    found = _SEPARATORS.match(line, at)
    end = found.end() if found else at
    bar = _BAR.search(line, at)
    return min(end, bar.start()) if bar else end


def _client_at(line: str, at: int, *, is_first: bool) -> re.Match[str] | None:
    if found := _CLIENT.match(line, at):
        is_compact_read = re.match(r"(?i)r[a-z]:(?:[0-9]|nil|⊥)", line[at:])
        return None if is_compact_read else found
    found = _CLIENT_WITHOUT_COLON.match(line, at) if is_first else None
    if not found or syntax.read_operation(line, at):
        return None
    following = _next_item(line, found.end())
    has_operation = _BAR.match(line, following) or syntax.read_operation(line, following)
    return found if has_operation or found[0][-1].isdigit() else None


def _in_bar(bar: re.Match[str]) -> Operation:
    """In `|--Wx1--|`, the columns of the two ends are the times."""
    one, end = _whole_operation(bar["inside"], 0, Times(bar.start(), bar.end() - 1))
    if end < len(bar["inside"]):
        raise Unreadable(f"A bar holds one operation, as in |--Wx1--|, unlike {quoted(bar[0])}.")
    return one


def _whole_operation(line: str, at: int, times: Times | None) -> tuple[Operation, int]:
    """An operation with what follows it: its times, and a mark that it never returns."""
    found = syntax.read_operation(line, at)
    if not found:
        raise Unreadable(
            f"{quoted(line[at:])} is not an operation. Write {EXAMPLES}, "
            "with times such as [3,10] after it if you have them. Begin a remark with #."
        )
    one, end = found
    written = quoted(line[at:end])
    ended = syntax.read_ending(line, end, one)
    one, end = ended or (one, end)
    marked = syntax.read_pending(line, end)
    end = marked or end
    if not times and (later := syntax.read_times(line, len(line) - len(line[end:].lstrip(" ,")))):
        times, end = later
        lacks_result = one.kind == "read" and not one.value and not marked and times.end is not None
        if lacks_result and (result := syntax.read_late_result(line, end)):
            one, end = replace(one, value=result[0]), result[1]
        if not ended and (ended := syntax.read_ending(line, end, one)):
            one, end = ended
        marked = marked or syntax.read_pending(line, end)
        end = max(end, marked or 0)
    pending = bool(marked) or (times is not None and times.end is None)
    pending = pending or bool(ended and one.pending)
    _check_result(one, written, pending=pending)
    start, finish, brackets = times or (None, None, one.brackets)
    finish = None if pending else finish
    return replace(one, pending=pending, start=start, end=finish, brackets=brackets), end


def _check_result(one: Operation, written: str, *, pending: bool) -> None:
    if one.kind == "write" and not one.value:
        raise Unreadable(f"The write {written} needs a value, as in W(x)1 or write(x, 1).")
    if one.aborted and pending:
        raise Unreadable(
            f"{written} both fails and never returns. A failed operation had no effect, "
            "but one without an answer may have had one, so write only one of the two."
        )
    if one.kind == "write" or one.aborted:
        return
    has_result = bool(one.value) if one.kind == "read" else not one.pending
    if has_result and pending:
        raise Unreadable(f"{written} never returns, so it has no result. Write ? for the result.")
    if not has_result and not pending:
        example = "R(x)1 or read(x) → 1" if one.kind == "read" else "CAS(x,1,2)→true or →false"
        raise Unreadable(f"{written} needs its result, as in {example}, or ? if it never returns.")


def _with_time_of_cell(written: _Written, cell_times: Mapping[int, float]) -> _Written:
    """In a table with a row of times, an operation takes place at the time of its column."""
    place, one = written
    if one.start is not None or place.cell is None or place.cell not in cell_times:
        return written
    time = cell_times[place.cell]
    return _Written(place, replace(one, start=time, end=None if one.pending else time))


def _with_keys(written: Sequence[_Written]) -> list[_Written]:
    """An operation without a key is about the only key of the history."""
    keys = list(dict.fromkeys(one.key for _, one in written if one.key))
    for place, one in written:
        if not one.key and one.value in keys and not (one.aborted and one.kind == "read"):
            raise Mistake(place.line, f"The {one.kind} of {one.value} needs a value, as in W(x)1.")
        if not one.key and len(keys) > 1:
            sentence = (
                f"This history has several keys, so each operation needs one, as in {EXAMPLES}."
            )
            raise Mistake(place.line, sentence)
    only = keys[0] if keys else DEFAULT_KEY
    return [_Written(place, replace(one, key=one.key or only)) for place, one in written]


def _with_words_as_values(
    written: Sequence[_Written], initial: Mapping[str, str]
) -> tuple[list[_Written], list[Doubt]]:
    """In `read(x) → failed`, the word is a value only if the key can have that value."""
    stored = {(one.key, one.value) for _, one in written if one.kind != "read"}
    settled, doubts = [], []
    for place, one in written:
        if not (one.aborted and one.kind == "read"):
            settled.append(_Written(place, one))
        elif (one.key, one.value) in stored or one.value in initial.values():
            settled.append(_Written(place, replace(one, aborted=False)))
            sentence = (
                f"“{one.value}” counts as the value that the read returns, because {one.key} can "
                "have that value. If the read had no result, leave it out."
            )
            doubts.append(Doubt(place.line, sentence))
        else:
            settled.append(_Written(place, replace(one, value="")))
    return settled, doubts


def _program(client: str, written: Sequence[_Written]) -> list[_Written]:
    """The operations of a client: by their times if all have some, and otherwise as written."""
    own = [one for one in written if one.operation.client == client]
    if all(one.start is not None for _, one in own):
        own.sort(key=lambda one: (one.operation.start, one.operation.pending, one.operation.end))
    for (_, first), (place, second) in pairwise(own):
        if first.pending:
            raise Mistake(
                place.line,
                f"{client}’s {first} never returns, so {client} cannot do {second} after it. "
                "Give the later operation to another client.",
            )
    timed = [one for one in own if one.operation.start is not None]
    for (_, first), (place, second) in pairwise(timed):
        if (second.start or 0) < (first.end or 0):
            raise Mistake(
                place.line,
                f"{client} starts {second} before its {first} has ended. A client does one "
                "operation at a time, so give one of them to another client.",
            )
    return own


def _initial_value(key: str, operations: Sequence[Operation], given: Mapping[str, str]) -> str:
    """Textbooks start with nil or with 0, often without saying so. The reads tell which.

    If a client begins by writing 0, as in the paper on causal memory, 0 is an ordinary value.
    """
    if stated := given.get(key) or given.get(_EVERY_KEY):
        return stated
    own = [one for one in operations if one.key == key]
    found = {one.expected or one.value for one in own if one.reads}
    first_of_client = {one.client: one for one in reversed(own)}
    written_first = {one.value for one in first_of_client.values() if one.kind == "write"}
    return "0" if "0" in found and NIL not in found and "0" not in written_first else NIL


def _with_initial_spelling(
    one: Operation, operations: Sequence[Operation], initial: Mapping[str, str]
) -> Operation:
    """If a key starts as 0 or nil, the other of the two means the same, unless it is written."""
    first = initial[one.key]
    synonym = {"0": NIL, NIL: "0"}.get(first)
    attempts = (other for other in operations if other.writes or other.aborted)
    if any(other.key == one.key and other.value == synonym for other in attempts):
        return one
    if one.kind == "read" and one.value == synonym:
        return replace(one, value=first)
    return replace(one, expected=first) if one.expected == synonym else one
