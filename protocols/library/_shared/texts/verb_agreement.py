"""Names and numbers with their verbs; the kernel has `listed` and `quantity`, without a verb."""

from __future__ import annotations

from collections.abc import Iterable

from protocols.kernel import listed, quantity


def with_verb(names: Iterable[str], singular: str = "has", plural: str = "have") -> str:
    """At least one name with the verb that fits: “S1 has”, “S1 and S2 have”."""
    found = list(names)
    return f"{listed(found)} {singular if len(found) == 1 else plural}"


def quantity_with_verb(number: int, noun: str, singular: str = "has", plural: str = "have") -> str:
    """A number with its noun and the verb that fits: “1 replica has”, “3 replicas have”."""
    return f"{quantity(number, noun)} {singular if number == 1 else plural}"


def quantity_or_no(number: int, noun: str) -> str:
    """A number with its noun, and “no” for 0: “no vote”, “1 vote”, “2 votes”."""
    return quantity(number, noun) if number else f"no {noun}"
