"""Mysticeti: its messages. Without faults, validators send only Block."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import combinations

from protocols.kernel import Message, among, signed

from .blocks import AUTHORS, PAYLOAD_MARKS, Parents, author_of, with_hash, without_hash


class Block(Message, label="{name}"):
    """A validator sends its block of a round. The block refers to blocks of the round before."""

    name: str
    parents: tuple[str, ...]
    leads: bool  # for the colour of the arrow; a receiver knows the leaders
    # What a traitor can change: the payload, the authors whose blocks it leaves out, and which of
    # its own blocks it refers to, by the payload of that block.
    payload: str = among(*PAYLOAD_MARKS)
    omits: str = among("none", *AUTHORS, *map("".join, combinations(AUTHORS, 2)))
    extends: str = among("original", *PAYLOAD_MARKS)

    @classmethod
    def honest(cls, name: str, parents: Parents, *, leads: bool) -> Block:
        return cls(name, parents, leads, "a", "none", "original")

    def content(self, known: Iterable[str] = ()) -> tuple[str, Parents]:
        """The name and the parents after a traitor's changes.

        A link cannot give a hash, so `extends` is looked up in the blocks that the receiver knows.
        """
        name = self.name + PAYLOAD_MARKS[self.payload]
        if self.omits == "none" and self.extends == "original":
            return name, self.parents
        omitted = "" if self.omits == "none" else self.omits
        kept = (one for one in self.parents if author_of(one) not in omitted)
        parents = tuple(self._version_of(one, known) for one in kept)
        return name if parents == self.parents else with_hash(name, parents), parents

    def _version_of(self, parent: str, known: Iterable[str]) -> str:
        if self.extends == "original" or author_of(parent) != author_of(self.name):
            return parent
        wanted = parent + PAYLOAD_MARKS[self.extends]
        return max((one for one in known if without_hash(one) == wanted), default=wanted)


class Fetch(Message, reply=True):
    """A validator asks the sender of a block for the ancestors that it lacks."""

    wanted: tuple[str, ...]
    known: tuple[str, ...]
    oldest_round: int
    final_count: int


class Ancestors(Message, reply=True):
    """The answer to Fetch: blocks with the signatures of their authors."""

    blocks: tuple[tuple[str, tuple[str, ...]], ...] = signed()


class Snapshot(Message, reply=True, says="Here are my decisions, my order and my newest blocks"):
    """The answer to Fetch if the blocks are already deleted. The model assumes it is certified."""

    next_slot: int = signed()
    decided: tuple[tuple[int, tuple[str, str]], ...] = signed()
    final_start: int = signed()
    final: tuple[str, ...] = signed()
    output_start: int = signed()
    output: tuple[str, ...] = signed()
    blocks: tuple[tuple[str, tuple[str, ...]], ...] = signed()
