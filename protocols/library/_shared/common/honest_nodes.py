"""Lets the safety properties of the services judge only honest nodes.

The services themselves judge all nodes, and people's own protocols rely on that.
"""

from __future__ import annotations

from typing import Any

from protocols.kernel import Node, View, safety


def without_traitors(view: View) -> View:
    """The view that has only the honest nodes."""
    if not view.traitors:
        return view
    honest = {name: node for name, node in view.nodes.items() if name not in view.traitors}
    return View(honest, *view[1:])


def among_honest_nodes(declared: Any) -> Any:
    """The same property, for which a traitor's own state is no violation."""

    def judge(protocol: object, view: View) -> Any:
        return declared.judge(protocol, without_traitors(view))

    return declared._replace(judge=judge)


def trusting(role: type[Node[Any]], declared: Any) -> Any:
    """The same property, which is not judged while a node of that role is a traitor."""
    declare = safety(declared.sentence, title=declared.title, trusts=(role,))
    return declare(declared.judge)._replace(premise=declared.premise)
