"""Nodes for an author's method that need run again only when a field changes that it has read."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from protocols.kernel.authoring.node import Node, State
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.simulation.event import Event


def follows_unread(node: Node[Any], event: Event, state: State) -> bool:
    """Gives the node the state after its event. False, instead, if a changed field was read."""
    read = node.__dict__  # a node thaws a field when it is first read
    for name, _ in event.state:
        if name in read:
            return False
    read["frozen"] = state
    return True


def copied_nodes(nodes: Mapping[str, Node[Any]]) -> dict[str, Node[Any]]:
    """Copies that can follow other events, and know what has been read so far."""
    return {name: shallow_copy(node) for name, node in nodes.items()}
