"""Tells a partial partition, which leaves some node in none of its groups, from a complete one.

A line between the groups would be wrong there, because such a node still reaches both sides.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import combinations, product
from typing import Final

from protocols.kernel.common.twins import identity

LISTED_LINKS_MAX: Final = 6  # a partial partition with more links is named by its groups

Groups = Sequence[Sequence[str]]


def is_partial(groups: Groups, nodes: Iterable[str]) -> bool:
    """Whether one of the run's `nodes` is in no group."""
    return any(all(identity(node) not in group for group in groups) for node in nodes)


def listed_links(groups: Groups, nodes: Iterable[str]) -> list[tuple[str, str]]:
    """The links of a partial partition; none if it is complete or has too many to list."""
    links = [link for one, other in combinations(groups, 2) for link in product(one, other)]
    return links if is_partial(groups, nodes) and len(links) <= LISTED_LINKS_MAX else []


def partition_text(groups: Groups, titles: Mapping[str, str], *, oneway: bool, held: bool) -> str:
    """The same caption as on the page. `titles` has every node of the run."""
    sides = [", ".join(titles[node] for node in group) for group in groups]
    if held:
        sides = [f"({s})" if len(group) > 1 else s for s, group in zip(sides, groups, strict=True)]
        between = f"from {' to '.join(sides)}" if oneway else f"between {' and '.join(sides)}"
        return f"Partition: messages {between} wait until it heals"
    if links := listed_links(groups, titles):
        sign = " → " if oneway else "\N{EN DASH}"
        listed = ", ".join(titles[one] + sign + titles[other] for one, other in links)
        noun = "Link" if len(links) == 1 else "Links"
        return f"{noun} cut: {listed}"
    name = "Partial partition" if is_partial(groups, titles) else "Partition"
    return f"{name}: {(' → ' if oneway else ' | ').join(sides)}"
