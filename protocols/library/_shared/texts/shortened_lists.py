"""Short forms of long lists, so that the result of a run fits into one line."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from protocols.kernel import Node, Violation, listed, quantity

LISTED_VALUES_MAX: Final = 4
NAMED_NODES_MAX: Final = 6


def named_or_counted(nodes: Sequence[Node[Any]], plural: str = "nodes") -> str:
    """At least one node: “Site 1”, “Sites 1, 2 and 3”, or “8 nodes” if there are many."""
    if len(nodes) > NAMED_NODES_MAX:
        return f"{len(nodes)} {plural}"
    numbers: dict[str, list[str]] = {}
    for node in nodes:
        noun, _, number = node.title.partition(" ")
        numbers.setdefault(noun, []).append(number)
    names = (
        f"{noun}{'s' if len(some) > 1 else ''} {listed(some)}".strip()
        for noun, some in numbers.items()
    )
    return listed(names)


def nodes_with_verb(nodes: Sequence[Node[Any]], singular: str = "has", plural: str = "have") -> str:
    """The same with the verb that fits: “Site 1 has”, “Sites 1, 2 and 3 have”."""
    return f"{named_or_counted(nodes)} {singular if len(nodes) == 1 else plural}"


def all_or_named(
    nodes: Sequence[Node[Any]], total: int, noun: str, singular: str = "has", plural: str = "have"
) -> str:
    """“All 4 replicas have” if the nodes are all `total` of them; otherwise their titles."""
    if len(nodes) < total:
        return nodes_with_verb(nodes, singular, plural)
    return f"Both {noun}s {plural}" if total == 2 else f"All {total} {noun}s {plural}"


def listed_or_counted(values: Sequence[str], noun: str) -> str:
    """At least one value: “command a”, “commands a and b”, and “11 commands” for a long list."""
    if len(values) > LISTED_VALUES_MAX:
        return quantity(len(values), noun)
    return f"{noun}{'s' if len(values) > 1 else ''} {listed(values)}"


def still_missing(nodes: Sequence[Node[Any]], what: str) -> Violation | None:
    """The sentence of a liveness property: “Nodes 1 and 2 have not decided.”; None for no node."""
    if not nodes:
        return None
    return Violation(f"{nodes_with_verb(nodes)} not {what}.", *(node.id for node in nodes))
