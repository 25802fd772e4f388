"""What the bully and ring elections share: how the page shows the leader and the result."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Cell,
    Intervals,
    Lasting,
    Node,
    Scene,
    Status,
    View,
    Violation,
)

from ..texts.shortened_lists import nodes_with_verb

LEADING: Final = Status("leader", lasts=Lasting.HOLDING, reason="considers itself elected")


def role_intervals(view: Scene) -> Intervals:
    """The status of each node over time. A status without a colour is dotted."""
    down = dict.fromkeys(view.down, ("down", Cell("down", state=GONE)))
    rows = {**view.by_node(Node, _role_interval), **down}
    return Intervals(rows, notes=dict.fromkeys(view.nodes, ""))


def _role_interval(node: Node[Any]) -> tuple[str, Cell] | None:
    status = node.shown_as()
    if status is None:
        return None
    state = FINAL if status.name == LEADING.name else HELD if status.colour else MISSING
    return status.name, Cell(status.name, status.colour or None, state)


def election_result(view: View, leaders: Sequence[Node[Any]]) -> str:
    """Which live nodes lead, and which do not follow; every node has a field `leader`."""
    if not leaders:
        return "No live node leads."
    leads = nodes_with_verb(leaders, "leads", "lead")
    if leaders[1:]:
        return f"{leads} at the same time."
    live = view.up(Node)
    if len(live) == 1:
        return f"{leads}, and all other nodes are down."
    if others := [one for one in live if one.leader != leaders[0].leader]:
        return f"{leads}, but {nodes_with_verb(others, 'does', 'do')} not follow it."
    return f"{leads}, and every other {'live ' if view.down else ''}node follows it."


def without_leader(view: View) -> Violation | None:
    """What is missing while live nodes know no leader; None if all of them know one."""
    unsure = [one for one in view.up(Node) if one.leader is None]
    if not unsure:
        return None
    said = f"{nodes_with_verb(unsure, 'does', 'do')} not know a leader yet."
    return Violation(said, *(one.id for one in unsure))
