"""The switch “One node too few”: a Byzantine protocol with 3f nodes and quorums of 2f.

A quorum cannot be larger, because f nodes may never answer. Two such quorums may share only f
nodes, and all of these may be traitors.
"""

from __future__ import annotations

from protocols.kernel import Budget, Problem, View, as_far_as_fits, switch

QUORUM_REMAINS = "If three nodes form two groups, one group still has a quorum of two."

SHORT_WARNING = "Nothing is guaranteed."


def parameter(nodes: str) -> bool:
    """`nodes` is the protocol's word for them, such as “replicas”."""
    return switch(
        False, label="One node too few", added=True,
        help=f"Only 3f {nodes} take part, although f traitors require 3f + 1. A quorum is 2f.",
    )  # fmt: skip


def without_guarantee(budget: Budget, nodes: str) -> Budget:
    """It keeps its f, so that a search tries as many traitors as the quorums are meant for."""
    return budget._replace(nothing=f"With only {3 * budget.nodes} {nodes}, nothing is guaranteed.")


def with_warning(stated: str | Problem, budget: Budget, view: View) -> str | Problem:
    """With a traitor, the warning stands in its row of the account."""
    if not budget.nothing or view.traitors:
        return stated
    if isinstance(stated, str):
        return as_far_as_fits(stated, budget.nothing, SHORT_WARNING)
    return stated._replace(sentence=as_far_as_fits(stated.sentence, budget.nothing, SHORT_WARNING))
