"""The view of a protocol that declares none, made from its `display` hints or its first fields."""

from __future__ import annotations

import re
from functools import partial
from inspect import isfunction
from typing import Any, Final

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.diagram import DeclaredLabels
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.scene import Scene
from protocols.kernel.authoring.state_view import Cell, Grid, Ledger, StateView, state_view
from protocols.kernel.common.values import freeze, order, text

FIELDS_MAX: Final = 3


def shows_raw_fields(protocol: type[Protocol]) -> bool:
    """Whether the lifelines show the `chips` of the roles, because nothing else tells the state."""
    return not protocol.state_views and declared_in(protocol, DeclaredLabels) is None


def has_wide_view(protocol: type[Protocol]) -> bool:
    """Whether the first view is a Tree or a Dag, judged by its method's names and return type.

    A page reserves the width before there is a run with which the method could be called.
    """
    method = protocol.state_views[0].method if protocol.state_views else None
    if not isfunction(method):
        return False
    returned = re.findall(r"\w+", str(method.__annotations__.get("return")))
    return not {"Tree", "Dag"}.isdisjoint((*method.__code__.co_names, *returned))


def views_of(protocol: type[Protocol]) -> tuple[StateView, ...]:
    """The declared views, or else the default one. A drawn diagram has no state to show."""
    if protocol.state_views or declared_in(protocol, Drawn) is not None:
        return protocol.state_views
    hints = [hint for role in protocol.roles for hint in role.display.items()]
    if not hints:
        return (fields,)
    name, hint = min(hints, key=lambda one: one[1] != "grid")

    @state_view(f"What is in “{name.replace('_', ' ')}”?")
    def contents(_: Protocol, view: Scene) -> Grid | Ledger:
        cells = partial(_items, by_value=hint == "grid")
        rows = {
            n.id: cells(getattr(n, name)) for n in view.nodes.values() if name in n.field_numbers
        }
        if len(rows) != 1 or hint == "grid":
            return Grid(rows)
        [items] = rows.values()
        return Ledger({
            key: (str(cell.text), None) if isinstance(key, int) else (text(key), cell)
            for key, cell in items.items()
        })  # fmt: skip

    return (contents,)


@state_view("What does each node store?")
def fields(_: Protocol, view: Scene) -> Grid:
    """The first fields of each node, with their names under them."""
    rows = view.by_node(Node, _first_fields)
    return Grid(rows, dict.fromkeys(range(max(map(len, rows.values()))), ""))


def _first_fields(node: Node[Any]) -> dict[int, Cell]:
    names = [field.name for field in node.fields if not (field.ghost or field.flushed_of)]
    names.sort(key=lambda name: name not in node.chips)
    return {
        place: Cell(text(freeze(getattr(node, name))), note=name.replace("_", " "))
        for place, name in enumerate(names[:FIELDS_MAX])
    }


def _items(value: object, *, by_value: bool) -> dict[Any, Cell]:
    if isinstance(value, dict):
        return {key: Cell(text(freeze(item))) for key, item in value.items()}
    if isinstance(value, set):
        value = sorted(value, key=order)
    items = value if isinstance(value, list | tuple) else () if value is None else (value,)
    if by_value and not any(isinstance(item, int) for item in items):
        return {freeze(item): Cell("✓") for item in items}
    return {place: Cell(text(freeze(item))) for place, item in enumerate(items, 1)}
