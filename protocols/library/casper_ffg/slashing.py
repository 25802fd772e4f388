"""Casper FFG: the two slashing conditions, and whom they convict."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from .._shared.byzantine.finality import CACHED_VIEWS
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


def known_pairs(validators: Iterable[Validator]) -> frozenset[Pair]:
    return frozenset().union(*[one.votes for one in validators])


def votes_known_to(
    validators: Collection[Validator], pairs: Iterable[Pair]
) -> dict[str, list[Pair]]:
    """Which of these pairs each validator has voted for, in their order."""
    votes, stores = defaultdict(list), [one.votes for one in validators]
    for pair in pairs:
        for voter in {voter for store in stores for voter in store.get(pair, ())}:
            votes[voter].append(pair)
    return votes


@lru_cache(CACHED_VIEWS)
def by_target(pairs: frozenset[Pair]) -> tuple[Pair, ...]:
    return tuple(sorted(pairs, key=lambda pair: (height(pair[1]), pair)))


def convicted(protocol: CasperFfg, witnesses: Collection[Validator]) -> dict[str, Proof]:
    """A proof against each validator that the witnesses can convict if they pool their votes."""
    pairs = by_target(known_pairs(witnesses))
    if not _first_proof(protocol, pairs):  # one validator could have cast them all
        return {}
    votes = sorted(votes_known_to(witnesses, pairs).items())
    return {voter: proof for voter, its in votes if (proof := _first_proof(protocol, tuple(its)))}


@lru_cache(CACHED_VIEWS)
def _first_proof(protocol: CasperFfg, votes: tuple[Pair, ...]) -> Proof | None:
    # If any two votes break a condition, so do two neighbours in one of these lists.
    upwards = [one for one in votes if height(one[0]) < height(one[1])]
    for one, other in dict.fromkeys((*pairwise(votes), *pairwise(upwards))):
        if proof := proof_from(protocol, one, other):
            return proof
    return None
