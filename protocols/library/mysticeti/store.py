"""Mysticeti: how a validator stores blocks, fetches missing ones and deletes old ones."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from protocols.kernel import durable, upon

from .._shared.byzantine.finality import Finaliser
from . import narration
from .blocks import Parents, Rounds, history, in_order, round_of
from .messages import Ancestors, Fetch, Snapshot

if TYPE_CHECKING:
    from . import Mysticeti  # noqa: F401 (the base class names it)

KEPT_ROUNDS = 6


class BlockStore(Finaliser["Mysticeti"]):
    """`final` has the committed leader blocks whose history is in `output`."""

    dag: dict[str, tuple[str, ...]] = durable({})  # each block with its parents
    waiting: dict[str, tuple[str, ...]] = {}  # blocks of which a parent is missing
    asked: set[str] = set()  # for ancestors, since the round timer last fired
    decided: dict[int, tuple[str, str]] = durable({})  # the Decision for each slot
    next_slot: int = durable(1)  # the output covers all slots before it
    output: list[str] = durable([])
    output_start: int = durable(1)  # the position of its first block

    def on_dag_grown(self) -> None:
        raise NotImplementedError

    def by_round(self) -> Rounds:
        return Rounds(self.dag, self.protocol.quorum)

    def oldest_round(self, slot: int) -> int:
        """Of the blocks that this slot can order. It depends only on the slot, so orders agree."""
        return max(1, slot - KEPT_ROUNDS) if self.protocol.endless else 1

    def missing(self, blocks: Iterable[str]) -> tuple[str, ...]:
        oldest = self.oldest_round(self.next_slot)
        return tuple(one for one in blocks if one not in self.dag and round_of(one) >= oldest)

    def add_blocks(self, blocks: Iterable[tuple[str, Parents]]) -> None:
        """A block enters the DAG only after all its parents."""
        waiting, count = self.waiting | dict(blocks), len(self.dag)
        # A block that has waited for long is fetched again if a newer one needs it.
        oldest = self.oldest_round(max(map(round_of, waiting), default=0))
        self.waiting = {}
        for block in in_order(self.missing(waiting)):
            if not self.missing(waiting[block]):
                self.dag[block] = waiting[block]
            elif round_of(block) >= oldest:
                self.waiting[block] = waiting[block]
        if len(self.dag) > count:
            self.on_dag_grown()

    def fetch(self, sender: str, block: str, wanted: tuple[str, ...]) -> None:
        self.because(why := narration.why_fetch(self, block, wanted))
        if self.protocol.endless:  # after a long pause, hundreds of blocks arrive at once
            if sender in self.asked:
                return
            self.asked.add(sender)
        oldest = self.oldest_round(self.next_slot)
        self.send(sender, Fetch(wanted, tuple(self.dag), oldest, self.final_count), why)

    @upon(Fetch)
    def on_fetch(self, sender: str, fetch: Fetch) -> None:
        """{self} looks up the blocks that {sender} lacks."""
        lacking = in_order(history(self.dag, fetch.wanted, fetch.oldest_round) - set(fetch.known))
        if lacking and round_of(lacking[0]) < self.oldest_round(self.next_slot):
            snapshot = self.snapshot(fetch.final_count + 1)
            self.send(sender, snapshot, narration.why_snapshot(self, sender))
        elif blocks := tuple((one, self.dag[one]) for one in lacking if one in self.dag):
            self.send(sender, Ancestors(blocks), narration.why_answer(self, sender))

    @upon(Ancestors)
    def on_ancestors(self, sender: str, ancestors: Ancestors) -> None:
        """{self} adds the fetched blocks to its DAG, and then the blocks that waited for them."""
        if self.missing(block for block, _ in ancestors.blocks):
            self.add_blocks(ancestors.blocks)
        else:
            self.because(narration.why_not_needed(self, sender))

    # With “Go on and catch up”. A snapshot relies on Agreement and Total order. Deleting relies on
    # the invariant that the DAG has all ancestors of its blocks back to `oldest_round`.

    def snapshot(self, final_start: int) -> Snapshot:
        return Snapshot(
            self.next_slot, tuple(self.decided.items()),
            final_start, tuple(self.final_from(final_start)),
            self.output_start, tuple(self.output), tuple(self.dag.items()),
        )  # fmt: skip

    @upon(Snapshot)
    def on_snapshot(self, sender: str, snapshot: Snapshot) -> None:
        """{self} takes over the decisions, the order and the newest blocks of {sender}."""
        # A twin can get the answer to its other copy, which may have been further ahead.
        if snapshot.next_slot > self.next_slot and snapshot.final_start <= self.final_count + 1:
            for position, block in enumerate(snapshot.final, snapshot.final_start):
                self.finalise(position, block)
            self.next_slot, self.decided = snapshot.next_slot, dict(snapshot.decided) | self.decided
            self.output_start, self.output = snapshot.output_start, list(snapshot.output)
            self.delete_old_rounds()
        else:
            self.because(narration.why_not_needed(self, sender))
        self.add_blocks(snapshot.blocks)

    def delete_old_rounds(self) -> None:
        oldest = self.oldest_round(self.next_slot)
        for block in [one for one in self.dag if round_of(one) < oldest]:
            del self.dag[block]
        for slot in [one for one in self.decided if one < oldest]:
            del self.decided[slot]
        while self.output and round_of(self.output[0]) < oldest:
            del self.output[0]
            self.output_start += 1
