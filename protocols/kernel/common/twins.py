"""The names of a twin's copies, and which copy talks to whom.

A twin is a traitor that runs as two honest copies with one identity (S. Bano and others, “Twins:
BFT Systems Made Robust”, 2020). The first copy keeps the node's id.

The second copy has its own id in events and in the simulation's state, but is no node of the
protocol: `places["s2_b"]` works, and iterating over `places` leaves it out. `lifelines(scenario)`
lists both. Code of a protocol only ever gets `s2`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

SUFFIX: Final = "_b"
"""of a second copy's id; no id of a node has an underscore"""
PRIME: Final = "\N{PRIME}"
"""ends the title of a second copy"""
Sides = tuple[tuple[str, ...], tuple[str, ...]]
"""the nodes that talk to the first copy, and to the second; all others talk to the first"""


def second_copy(node: str) -> str:
    """`s2_b` for `s2`."""
    return node + SUFFIX


def identity(copy: str) -> str:
    """`s2` for `s2` and for `s2_b`: the id by which handlers know both."""
    return copy.removesuffix(SUFFIX)


def is_second_copy(copy: str) -> bool:
    """Whether the id is that of a twin's second copy."""
    return copy.endswith(SUFFIX)


def receiving_copy(twins: Mapping[str, Sides], sender: str, receiver: str) -> str | None:
    """The copy of `receiver` that gets a message; None if `sender` talks to the other side."""
    node, is_second = identity(sender), is_second_copy(sender)
    if receiver not in twins:
        return receiver if node not in twins or is_second == (receiver in twins[node][1]) else None
    if node in twins:
        to_second = is_second != _are_mirrored(twins, node, receiver)
    else:
        to_second = node in twins[receiver][1]
    return second_copy(receiver) if to_second else receiver


def _are_mirrored(twins: Mapping[str, Sides], one: str, other: str) -> bool:
    """Whether most other nodes talk to the first copy of one twin and the second of the other."""
    nodes = {node for side in (*twins[one], *twins[other]) for node in side} - twins.keys()
    crossing = nodes & (set(twins[one][1]) ^ set(twins[other][1]))
    return 2 * len(crossing) > len(nodes)
