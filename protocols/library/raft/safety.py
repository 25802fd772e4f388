"""Raft: if more than two servers take part in a violation, chooses the two that are named.

`raft_properties` decides whether a property is violated, and words the violation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import combinations

from protocols.kernel import Protocol, View, Violation
from protocols.services import raft_properties

from .._shared.common.honest_nodes import without_traitors
from .rules import Server


def election_safety(protocol: Protocol, view: View) -> str | None:
    """Also marks the votes of the two leaders, in the view “Who has a majority?”."""
    for found, one, other in _by_pairs(raft_properties.election_safety.judge, protocol, view):
        term = min({*one.led} & {*other.led})
        cells = {
            (s.id, "Votes"): f"elected for term {term}" for s in (one, other) if s.term == term
        }
        shared = view.traitors.intersection(one.votes, other.votes) if len(cells) == 2 else ()
        why = [f"Traitor {view.nodes[voter].title} voted for both." for voter in sorted(shared)]
        return Violation(" ".join([found, *why]), f"{one.id}.led", f"{other.id}.led", cells=cells)
    return None


def log_matching(protocol: Protocol, view: View) -> str | None:
    violations = _by_pairs(raft_properties.log_matching.judge, protocol, view)
    return next((found for found, _, _ in violations), None)


def _by_pairs(
    judge: Callable[[Protocol, View], str | None], protocol: Protocol, view: View
) -> Iterator[tuple[str, Server, Server]]:
    """Each two honest servers that violate the property, in order, with the violation."""
    if judge(protocol, without_traitors(view)):
        for one, other in combinations(view.honest(Server), 2):
            if found := judge(protocol, view._replace(nodes={one.id: one, other.id: other})):
                yield found, one, other
