"""Lists of nodes that stay short enough for a headline."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from protocols.kernel import Node, listed

NAMED_NODES_MAX: Final = 4


def named_or_counted(nodes: Sequence[Node[Any]], plural: str = "nodes") -> str:
    """At least one node: “Node 1 and Node 2”, or “7 nodes” if there are many."""
    if len(nodes) > NAMED_NODES_MAX:
        return f"{len(nodes)} {plural}"
    return listed(one.title for one in nodes)


def nodes_with_verb(nodes: Sequence[Node[Any]], singular: str = "has", plural: str = "have") -> str:
    """The same with the verb that fits: “Node 1 has”, “7 nodes have”."""
    return f"{named_or_counted(nodes)} {plural if nodes[1:] else singular}"
