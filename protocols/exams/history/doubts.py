"""Finds where a readable text probably means something else than it says.

Such a text is judged as it is written, because both meanings are possible.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal

from protocols.exams.history.operations import NIL, Doubt, Operation


def similar_spellings(
    written: Sequence[tuple[int, Operation]], initial: Mapping[str, str]
) -> Iterator[Doubt]:
    """For operations with their lines: keys such as x and X, and values such as 1 and 1.0.

    `initial` has the values that the text states, by key; the empty key stands for every key.
    """
    keys = [(line, one.key) for line, one in written]
    for line, first, second in _similar(initial, keys):
        yield Doubt(
            line,
            f"{first} and {second} count as two keys. If they are one key, spell them alike.",
        )
    for key in dict.fromkeys(one.key for _, one in written):
        own = [(line, one) for line, one in written if one.key == key]
        values = [(line, value) for line, one in own for value in (one.expected, one.value)]
        for line, first, second in _similar([initial.get(key) or initial.get("", "")], values):
            yield Doubt(
                line,
                f"{first} and {second} count as two values of {key}. "
                "If they are one value, spell them alike.",
            )


def value_then_client(line: int, one: Operation) -> Doubt | None:
    """For an operation without a client: `W(0) A` can also mean that client A writes 0."""
    is_name = one.value[:1].isalpha() and one.value != NIL
    if one.kind == "cas" or not one.key.isdecimal() or not is_name:
        return None
    return Doubt(
        line,
        f"In {one}, {one.key} counts as the key and {one.value} as the value. If {one.key} is the "
        f"value and {one.value} the client, write “{one.value}: {one.kind[0].upper()}({one.key})”.",
    )


def word_among_numbers(
    written: Sequence[tuple[int, Operation]], initial: Mapping[str, str]
) -> Iterator[Doubt]:
    """In `read(x) → denied` and `write(2) denied`, the word may say how the operation ended."""
    for line, one in written:
        others = [other.value for _, other in written if other is not one and other.writes]
        stored = {*others, *initial.values()} - {NIL}
        may_be_reply = one.kind == "read" or (one.kind == "write" and one.key.isdecimal())
        is_word = len(one.value) > 1 and one.value.isalpha() and one.value != NIL
        if may_be_reply and is_word and stored and all(value.isdecimal() for value in stored):
            yield Doubt(
                line,
                f"In {one}, “{one.value}” counts as a value. If it says how the operation ended, "
                "write “→ failed” for no effect, or “→ timeout” for no answer.",
            )


def history_as_client(line: int, name: str, numbered: Collection[str]) -> Doubt | None:
    """For a line such as `H: w1(x)1 r2(x)1`, whose operations name the clients `numbered`."""
    if len(numbered) < 2 or not re.fullmatch(r"(?i)(?:h|s|history|schedule)_?[0-9]*", name):
        return None
    return Doubt(
        line,
        f"{name} counts as one client that does all operations on this line. "
        f"If the numbers in the operations are the clients, remove “{name}:”.",
    )


def unwritten_zero(written: Sequence[tuple[int, Operation]]) -> list[Doubt]:
    """For a Jepsen history, which does not say how its registers start: the first unexplained 0."""
    for line, one in written:
        if one.reads and not one.pending and one.accepts("0"):
            begun = (other for _, other in written if not one.ends_before(other))
            stored = {other.key for other in begun if other.value == "0" and other.kind != "read"}
            if one.key not in stored:
                sentence = (
                    f"{one} finds 0 before any client writes 0, and {one.key} counts as starting "
                    "as nil. If the test starts with 0, add the line “initial 0”."
                )
                return [Doubt(line, sentence)]
    return []


def other_initial_value(line: int, one: Operation, stated: str) -> Doubt:
    """For an operation that finds 0 in a key that is stated to start as nil, or the reverse."""
    return Doubt(
        line,
        f"{one.key} starts as {stated}, and no client writes {one.expected or one.value} to it, so "
        f"the {one.expected or one.value} in {one} counts as {stated}. If they are two values, "
        f"write “initial exactly {one.key}={stated}”.",
    )


def _similar(
    stated: Iterable[str], words: Iterable[tuple[int, str]]
) -> Iterator[tuple[int, str, str]]:
    """Each further spelling of a word once: its line, the first spelling, and itself."""
    first = {_without_spelling(word): word for word in stated if word}
    seen = set(first.values())
    for line, word in words:
        if word and word not in seen:
            seen.add(word)
            if (earlier := first.setdefault(_without_spelling(word), word)) != word:
                yield line, earlier, word


def _without_spelling(word: str) -> str | Decimal:
    is_number = re.fullmatch(r"-?[0-9]+(?:\.[0-9]+)?", word)
    return Decimal(word) if is_number else word.casefold().replace("_", "")
