"""The subject of a sentence about what the running nodes have done."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from protocols.kernel import Node, View

from .shortened_lists import all_or_named


def running_or_named(
    view: View,
    nodes: Sequence[Node[Any]],
    role: type[Node[Any]],
    noun: str,
    *,
    begins_sentence: bool = True,
) -> str:
    """As `all_or_named`, but “Both running servers have” if all others of the role are down.

    Their titles would suggest that a crashed node has not done the same.
    """
    everyone = {one.id for one in view.each(role)}
    total = len(everyone)
    if 1 < len(nodes) == len(everyone - view.down) < total:
        total, noun = len(nodes), f"running {noun}"
    said = all_or_named(nodes, total, noun)
    are_named = len(nodes) < total
    return said if begins_sentence or are_named else said[0].lower() + said[1:]
