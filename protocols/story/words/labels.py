"""The words that the diagram adds to a lie, to a deciding step and to a node that waits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from protocols.kernel.authoring.message import Message
from protocols.kernel.common.values import spoken

BUG_ACTS: Final = "bug acts here"
NOT_SENT_IF_HONEST: Final = "an honest node would not send this"
VALUE_MAX_CHARS: Final = 16
"""of a field's value; a longer one would not fit beside an arrow"""


def instead_of(said: Message, honest: Message, said_label: str, honest_label: str) -> str:
    """Says what an honest node would have sent: “instead of “done””.

    If both arrows would have the same label, it names the false field: “term 9 instead of 3”.
    """
    if said_label != honest_label:
        if said.kind == honest.kind:  # the arrow's own label names the kind
            honest_label = honest_label.removeprefix(f"{honest.kind}: ")
        return f"instead of “{honest_label}”"
    if said.kind != honest.kind:
        return f"instead of “{honest.kind}”"
    for field in said.fields:
        false, true = (spoken(getattr(message, field.name)) for message in (said, honest))
        if false == true:
            continue
        name = field.name.replace("_", " ")
        if false and true and max(len(false), len(true)) <= VALUE_MAX_CHARS:
            return f"{name} {false} instead of {true}"
        return f"with false {name}"
    return ""


def never_sent(label: str, request: str) -> str:
    """Says why a liar's timer has run out: “gets no Ok and wins (it never sent “Election”)”."""
    return f"{label} (it never sent “{request}”)"


def quorum_reached(noun: str, have: Sequence[str], needed: int, titles: Mapping[str, str]) -> str:
    """Says whom a deciding step has counted: “has 3 votes: S2, S4, S5”."""
    names = _names(have, titles)
    if needed == 1:  # the noun is a plural
        return f"{noun} needed: only 1, from {names}"
    if len(have) != needed:
        return f"has {len(have)} {noun}, needs {needed}: {names}"
    return f"has {needed} {noun}: {names}"


def quorum_awaited(noun: str, have: Sequence[str], needed: int, titles: Mapping[str, str]) -> str:
    """Says whom a waiting node has counted: “has 1 of 2 promises: A1”."""
    counted = f"has {len(have)} of {needed} {noun}"
    return f"{counted}: {_names(have, titles)}" if have else counted


def _names(nodes: Sequence[str], titles: Mapping[str, str]) -> str:
    """Lists the titles, without repeating the word that they begin with: “Replica 1, 2, 3”."""
    names, stem_before = [], ""
    for node in nodes:
        stem, _, last_word = titles[node].rpartition(" ")
        names.append(last_word if stem and stem == stem_before else titles[node])
        stem_before = stem
    return ", ".join(names)
