"""Casper FFG: the two slashing conditions, and whom they convict."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from .checkpoints import Pair, height

if TYPE_CHECKING:
    from . import CasperFfg
    from .rules import Validator

DOUBLE, SURROUND = "double vote", "surround vote"


class Proof(NamedTuple):
    """Two votes of one validator. In a surround vote, `other` surrounds `one`."""

    offence: str
    one: Pair
    other: Pair


def proof_from(protocol: CasperFfg, one: Pair, other: Pair) -> Proof | None:
    """The slashing conditions for two different votes. They need only the four heights."""
    source, target, other_source, other_target = map(height, (*one, *other))
    if target == other_target:
        return Proof(DOUBLE, one, other)
    if protocol.mutated("only-double-votes"):
        return None
    if other_source < source < target < other_target:
        return Proof(SURROUND, one, other)
    return None


def votes_known_to(validators: Iterable[Validator]) -> dict[str, list[Pair]]:
    """By voter, the lowest target first."""
    voters: dict[Pair, set[str]] = defaultdict(set)
    for one in validators:
        for pair, some in one.votes.items():
            voters[pair].update(some)
    votes = defaultdict(list)
    for pair in sorted(voters, key=lambda pair: (height(pair[1]), pair)):
        for voter in sorted(voters[pair]):
            votes[voter].append(pair)
    return votes


def convicted(protocol: CasperFfg, witnesses: Iterable[Validator]) -> dict[str, Proof]:
    """A proof against each validator that the witnesses can convict if they pool their votes."""
    proofs = {}
    for voter, votes in sorted(votes_known_to(witnesses).items()):
        # If any two votes break a condition, so do two neighbours in one of these lists.
        upwards = [one for one in votes if height(one[0]) < height(one[1])]
        for one, other in dict.fromkeys((*pairwise(votes), *pairwise(upwards))):
            if proof := proof_from(protocol, one, other):
                proofs[voter] = proof
                break
    return proofs
