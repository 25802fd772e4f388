"""Mysticeti: the names of blocks, and what can be read from a DAG alone.

A name stands for a hash, so different blocks have different names. A2 is the block that A makes in
round 2, and A′2 that of its twin. A traitor's A2′ and A2″ have other payloads. If a traitor changes
the parents, the name ends with their hash, which the page shows as a star.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from hashlib import sha256
from itertools import groupby
from typing import NamedTuple

from .._shared.byzantine.finality import CACHED_NAMES, CACHED_VIEWS

AUTHORS = "abcdefg"
PAYLOAD_MARKS = {"a": "", "b": "′", "c": "″"}
HASH_DIGITS = 12

Parents = tuple[str, ...]
Graph = Mapping[str, Parents]


class Decision(NamedTuple):
    """`block` is empty if the slot is skipped, and `anchor` if the direct rule has decided."""

    block: str = ""
    anchor: str = ""


@lru_cache(CACHED_NAMES)
def author_of(block: str) -> str:
    return block[0].lower()


@lru_cache(CACHED_NAMES)
def round_of(block: str) -> int:
    """Also for a name as `shown` gives it."""
    return int(without_hash(block)[1:].strip("′″*"))


def with_hash(block: str, parents: Parents) -> str:
    return f"{block}#{sha256(' '.join(parents).encode()).hexdigest()[:HASH_DIGITS]}"


def without_hash(block: str) -> str:
    return block.partition("#")[0]


def shown(block: str) -> str:
    return f"{without_hash(block)}*" if "#" in block else block


def count_authors(blocks: Iterable[str]) -> int:
    return len(set(map(author_of, blocks)))


def in_order(blocks: Iterable[str]) -> list[str]:
    """By round, then by author."""
    return sorted(sorted(blocks), key=round_of)


def history(dag: Graph, blocks: Iterable[str], oldest_round: int) -> set[str]:
    """The blocks and their ancestors, back to that round."""
    found: set[str] = set()
    while new := {one for one in blocks if round_of(one) >= oldest_round} - found:
        found |= new
        blocks = set[str]().union(*[dag.get(one, ()) for one in new])
    return found


@lru_cache(CACHED_VIEWS)
def _in_rounds(blocks: frozenset[str]) -> dict[int, tuple[str, ...]]:
    return {number: tuple(some) for number, some in groupby(in_order(blocks), round_of)}


class Rounds:
    """A DAG, sorted into rounds."""

    def __init__(self, dag: Graph, quorum: int) -> None:
        self.dag, self.quorum = dag, quorum
        self._blocks = _in_rounds(frozenset(dag))
        self.newest = max(self._blocks, default=0)

    def blocks(self, number: int) -> tuple[str, ...]:
        return self._blocks.get(number, ())

    def blocks_by(self, author: str, number: int) -> list[str]:
        """Only a traitor has several."""
        return [one for one in self.blocks(number) if author_of(one) == author]

    def is_quorum(self, blocks: Iterable[str]) -> bool:
        return count_authors(blocks) >= self.quorum

    def votes(self, block: str) -> list[str]:
        """The blocks of the next round that refer to it."""
        return [one for one in self.blocks(round_of(block) + 1) if block in self.dag[one]]

    def certificates(self, block: str) -> list[str]:
        """The blocks two rounds later that refer to a quorum of its votes."""
        votes, later = set(self.votes(block)), self.blocks(round_of(block) + 2)
        # The parents of a block have different authors.
        return [one for one in later if len(votes.intersection(self.dag[one])) >= self.quorum]

    def non_votes(self, author: str, number: int) -> list[str]:
        """The blocks of the next round that refer to no block of this author."""
        later = self.blocks(number + 1)
        return [one for one in later if author not in map(author_of, self.dag[one])]
