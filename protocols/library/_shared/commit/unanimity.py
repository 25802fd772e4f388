"""The quorum of a node that needs an answer from every node that it has asked."""

from __future__ import annotations

from collections.abc import Collection

from protocols.kernel import Quorum


def all_of(noun: str, asked: Collection[str], missing: Collection[str] = ()) -> Quorum | None:
    """Counts the asked nodes that are not missing. The answer of a single node is no quorum."""
    if len(asked) < 2:
        return None
    return Quorum(noun, [node for node in asked if node not in missing], len(asked))
