"""Causal broadcast: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from protocols.kernel import Explanation

from .._shared.texts.verb_agreement import quantity_with_verb
from .lines import author_of, text_of

if TYPE_CHECKING:
    from .rules import Peer

STAMP = (
    "Birman, Schiper & Stephenson 1991: the sender adds 1 to its own vector entry and attaches the "
    "vector"
)
HOLD = (
    "Birman, Schiper & Stephenson 1991: a node holds a broadcast back if an earlier one is missing"
)
DELIVER = (
    "Birman, Schiper & Stephenson 1991: a node delivers a broadcast if no earlier one is missing"
)


def why_broadcast(me: Peer) -> Explanation:
    counts = f"counts the broadcasts that {me.title} has delivered, including this one"
    if me.mutated("counts-receipts"):
        counts = f"also counts each delivery as a broadcast of {me.title}"
        return Explanation(f"with the bug, the vector timestamp {vector_text(me.vector)} {counts}")
    return Explanation(f"the vector timestamp {vector_text(me.vector)} {counts}", STAMP)


def why_ignore_copy(me: Peer, sender: str, text: str, number: int) -> Explanation:
    name = me.name_of(sender)
    why = f"{me.title} has already received broadcast {number} from {name}"
    return Explanation(why, narration=f"{me.title} ignores a copy of “{text}” from {name}.")


def why_hold_back(me: Peer, line: str) -> Explanation:
    held, missing = named(line), first_missing(me, line)
    why = f"{held} depends on {missing}, which {me.title} has not delivered yet"
    if me.mutated("counts-receipts"):
        why = f"{me.title} believes that {missing} exists and comes before {held}"
    return Explanation(why, HOLD, f"{me.title} holds back {held}, because {missing} is missing.")


def why_deliver(me: Peer, line: str, released: list[str]) -> Explanation:
    buffered = f", and then the buffered {' and '.join(map(named, released))}" if released else ""
    delivers = f"{me.title} delivers {named(line)}{buffered}."
    if me.mutated("fifo-only"):
        why = f"{me.title} has delivered all earlier broadcasts of {me.name_of(author_of(line))}"
        bug = f"the deliberate bug makes {me.title} check nothing else"
        return Explanation(f"{why}, and {bug}", narration=delivers)
    why = f"{me.title} has already delivered every broadcast on which {named(line)} depends"
    return Explanation(why, DELIVER, delivers)


def why_pass_note(readers_left: int) -> str:
    return f"{quantity_with_verb(readers_left, 'node')} not read the note yet"


def first_missing(me: Peer, line: str) -> str:
    """What a broadcast that cannot be delivered waits for: “broadcast 2 from Node 0”."""
    author = me.everyone.index(author_of(line))
    needed = list(me.buffer[line])
    needed[author] -= 1
    checked = [author] if me.mutated("fifo-only") else range(me.protocol.n)
    node = next(k for k in checked if me.vector[k] < needed[k])
    return f"broadcast {me.vector[node] + 1} from {me.name_of(me.everyone[node])}"


def quoted(line: str) -> str:
    return f"“{text_of(line)}”"


def named(line: str) -> str:
    """The same broadcast in a sentence: “hooray” from Node 1."""
    return f"{quoted(line)} from Node {author_of(line)}"


def vector_text(counts: Iterable[int]) -> str:
    return f"[{', '.join(map(str, counts))}]"
