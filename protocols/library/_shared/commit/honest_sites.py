"""Lets the safety properties of two- and three-phase commit judge only honest sites."""

from __future__ import annotations

from typing import Any

from protocols.kernel import View

from ..common.honest_nodes import without_traitors


class _HonestSites(View):
    def get(self, node: str, role: Any) -> Any:
        """The properties ask the coordinator for the latest transaction. If it is a traitor, the
        site that is furthest answers.
        """
        return self.nodes.get(node) or max(self.each(role), key=lambda one: one.instance)


def among_honest_sites(declared: Any) -> Any:
    """The same property, for which a traitor's own state is no violation."""

    def judge(protocol: object, view: View) -> Any:
        honest = _HonestSites(*without_traitors(view)) if view.traitors else view
        return declared.judge(protocol, honest) if honest.nodes else None

    return declared._replace(judge=judge)
