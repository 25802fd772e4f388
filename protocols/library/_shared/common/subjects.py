"""The subjects of a Problem or a Violation: fields whose last changes are the sides of a harm."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from protocols.kernel import Node


def field_of_each(nodes: Iterable[Node[Any]], field: str) -> tuple[str, ...]:
    """Names this field of each node, as `node.field`."""
    return tuple(f"{node.id}.{field}" for node in nodes)
