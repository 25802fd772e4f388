"""The value that a traitor sends in place of a client's, and the warning if nodes act on it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from protocols.kernel import Node, Problem

from ..texts.shortened_lists import named_or_counted
from .subjects import field_of_each


def other_letter(value: str) -> str:
    """The last letter, which the buttons reach last; y in place of z itself."""
    return "y" if value == "z" else "z"


def never_requested(nodes: Sequence[Node[Any]], field: str, did: str) -> Problem:
    """The nodes agree, so no property is violated. `did` reads “executed command z”.

    `field` is the one in which they have recorded that.
    """
    sentence = f"{named_or_counted(nodes)} {did}, which no client has requested."
    return Problem("Inconsistent", sentence, kind="invented", subjects=field_of_each(nodes, field))
