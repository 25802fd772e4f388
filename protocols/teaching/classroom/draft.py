"""A question before it has its premise, and the wording that all kinds of question share."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from protocols.story.facts.guesses import in_plural

YES: Final = "Yes"
NO: Final = "No"
OWN_SUBJECT: Final = re.compile(r"(the \w+|\w) (.+)")
"""a label that is not about its node: “the snapshot adds up”, “b is chosen”"""


class Reason(NamedTuple):
    """Why an answer is right, and the event up to which the run must play to show it."""

    text: str
    seq: int
    is_problem: bool = False  # the text begins with the lasting problem


class Draft(NamedTuple):
    """`right` and the last option are always offered.

    `is_obvious`: the answer takes no knowledge of the protocol, so other questions come first.
    """

    name: str
    text: str
    options: Sequence[str]
    right: str
    reason: Reason
    is_obvious: bool = False


Drafts = Iterator[Draft]


def asked(who: str, label: str) -> str:
    """The label as a question: “does Node 0 enter”, “will C1 have read b” or “is b chosen”."""
    own = OWN_SUBJECT.fullmatch(label)
    subject, words = own.groups() if own and in_plural(own[2]) else (who, label)
    if words.startswith("is "):
        return f"is {subject} {words.removeprefix('is ')}"
    verb = in_plural(words).replace("their", "its").partition(" with all ")[0]
    helper = "will" if verb.startswith(("have ", "no longer ")) else "does"
    return f"{helper} {subject} {verb}" if verb else f"does {who} get to “{label}”"
