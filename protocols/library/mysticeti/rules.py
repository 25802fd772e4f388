"""Mysticeti: how a validator makes blocks, decides the leaders' slots, and orders the blocks.

Slot r is the place of the leader's block in round r. `blocks.py` defines votes and certificates.
"""

from __future__ import annotations

from typing import ClassVar

from protocols.kernel import Explanation, durable, ghost, recovered, started, timeout, upon

from . import narration
from .blocks import (
    Decision,
    Parents,
    Rounds,
    author_of,
    count_authors,
    history,
    in_order,
    round_of,
    shown,
)
from .messages import Block
from .store import BlockStore

ROUNDS_TO_ANCHOR = 3  # the first round after the certificates
UNDECIDED_ROUNDS = 8  # after the first undecided slot, before the leader timeout grows
STALLED_REPEATS = 3  # of one block, after which the situation expects no quorum


class Validator(BlockStore):
    """Sends one block in each round, and reads the order of all blocks from its own DAG."""

    chips: ClassVar[tuple[str, ...]] = ("final",)
    display: ClassVar[dict[str, str]] = {"final": "list", "output": "list"}
    round: int = durable(0)  # of its newest block
    newest: str = durable("")  # that block
    awaits: str = "timer"  # before its next block; or "quorum", or "leader"
    repeats: int = ghost(0)  # of its newest block

    # Building the DAG

    @started
    def on_start(self) -> None:
        """{self} makes its block of round 1."""
        self.on_round_timer()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its DAG, and listens for newer blocks before it makes its own."""
        if not self.has_finished():
            self.awaits = "quorum"
            self.set_timer("round", 2 * self.protocol.round_ticks, why=narration.LISTEN)

    @timeout("round", title="Round timer")
    def on_round_timer(self) -> None:
        """{self} waits for the leader's block of round {round}."""
        self.asked.clear()
        self.catch_up()
        if self.has_finished():
            return
        if not self.has_quorum():
            self.wait_for_quorum()
        elif self.has_leader_block():
            self.make_block()
        elif self.awaits != "leader":
            self.awaits = "leader"
            self.because(why := narration.why_wait_for_leader(self))
            self.set_timer("leader", self.protocol.leader_timeout + self.backoff_ticks(), why=why)
        if self.protocol.endless or not (self.has_finished() or self.awaits == "quorum"):
            self.set_timer("round", self.protocol.round_ticks, why=narration.PACE)

    @timeout("leader", title="Leader timeout")
    def on_leader_timeout(self) -> None:
        """{self} makes its next block without the leader's block."""
        self.leave_out_decided_rounds()
        self.make_block()

    def backoff_ticks(self) -> int:
        """With too short a timeout, no slot is decided, and no round is ever deleted."""
        excess = self.round - self.next_slot - UNDECIDED_ROUNDS
        return max(excess, 0) * self.protocol.round_ticks if self.protocol.backoff else 0

    def has_finished(self) -> bool:
        return not self.protocol.endless and self.round >= self.protocol.last_round

    def has_quorum(self) -> bool:
        dag = self.by_round()
        return self.round == 0 or dag.is_quorum(dag.blocks(self.round))

    def has_leader_block(self) -> bool:
        leader = self.protocol.leader(self.round)
        return self.round == 0 or bool(self.by_round().blocks_by(leader, self.round))

    def wait_for_quorum(self) -> None:
        self.awaits = "quorum"
        self.because(narration.why_wait_for_quorum(self))
        if self.protocol.endless and self.newest in self.dag:
            self.repeats = min(self.repeats + 1, STALLED_REPEATS)
            self.send_block(self.dag[self.newest], narration.REPEAT)

    def catch_up(self) -> None:
        """Makes at once its blocks of the rounds that a quorum has already reached."""
        self.leave_out_decided_rounds()
        while count_authors(self.by_round().blocks(self.round + 1)) >= self.protocol.quorum:
            self.make_block()

    def leave_out_decided_rounds(self) -> None:
        """Blocks of these rounds could vote only on slots that are decided."""
        if self.protocol.endless:
            self.round = max(self.round, self.next_slot - 1)

    def make_block(self) -> None:
        """It refers to one block of each author, so it votes for at most one block of a slot."""
        known = self.by_round().blocks(self.round)
        by_author = {author_of(one): one for one in reversed(known)}
        if self.newest in known:
            by_author[self.id] = self.newest
        parents = tuple(sorted(by_author.values()))
        self.round += 1
        self.newest = f"{self.id.upper()}{'′' if self.is_second_copy else ''}{self.round}"
        self.awaits, self.repeats = "timer", 0
        self.cancel_timer("leader", why=narration.MADE)
        if self.has_finished():
            self.cancel_timer("round", why=narration.LAST)
        self.note_round(self.id)
        self.because(why := narration.why_make(self, parents))
        self.send_block(parents, why)
        self.add_blocks([(self.newest, parents)])

    def send_block(self, parents: Parents, why: str | Explanation) -> None:
        leads = self.protocol.leader(round_of(self.newest)) == self.id
        self.broadcast(Block.honest(self.newest, parents, leads=leads), why)

    @upon(Block)
    def on_block(self, sender: str, message: Block) -> None:
        """{self} adds the block of {sender} to its DAG."""
        block, parents = message.content(self.dag | self.waiting)
        if round_of(block) > 1 and count_authors(parents) < self.protocol.quorum:
            self.because(narration.why_refuse(self, block, parents))
            return
        self.note_round(sender)
        if wanted := self.missing(parents):
            self.fetch(sender, block, wanted)
        else:
            self.because(narration.why_add(self, block, parents))
        self.add_blocks([(block, parents)])

    def note_round(self, author: str) -> None:
        """For the situation. Each validator has one turn as the leader in n rounds."""
        if self.protocol.endless:
            self.note_turn(author, self.round // self.protocol.n)

    def on_dag_grown(self) -> None:
        self.decide_slots()
        self.extend_output()
        if self.awaits == "leader" and self.has_leader_block():
            self.make_block()
        elif self.awaits == "quorum" and (self.has_quorum() or self.round < self.next_slot):
            self.awaits = "timer"
            self.set_timer("round", 1, why=narration.SAME_TICK)

    # Reading the order from the DAG

    def decide_slots(self) -> None:
        """The newest first, because the indirect rule needs the decisions of later slots."""
        dag = self.by_round()
        for slot in reversed(range(self.next_slot, dag.newest)):
            if slot in self.decided:
                continue
            if decision := self.direct_rule(dag, slot) or self.indirect_rule(dag, slot):
                self.decided[slot] = (decision.block, decision.anchor)
                self.because(narration.why_decide(self, dag, slot, decision))

    def direct_rule(self, dag: Rounds, slot: int) -> Decision | None:
        leader = self.protocol.leader(slot)
        if dag.is_quorum(dag.non_votes(leader, slot)):
            return Decision()
        for block in dag.blocks_by(leader, slot):
            if self.has_enough_support(dag, block):
                return Decision(block)
        return None

    def has_enough_support(self, dag: Rounds, block: str) -> bool:
        if self.mutated("votes-suffice"):
            return dag.is_quorum(dag.votes(block))
        if self.mutated("one-certificate"):
            return bool(dag.certificates(block))
        return dag.is_quorum(dag.certificates(block))

    def indirect_rule(self, dag: Rounds, slot: int) -> Decision | None:
        if (later := self.anchor_slot(slot)) not in self.decided:
            return None
        anchor, _ = self.decided[later]
        ancestors = history(self.dag, [anchor], slot)
        for block in dag.blocks_by(self.protocol.leader(slot), slot):
            if ancestors.intersection(dag.certificates(block)):
                return Decision(block, anchor)
        return Decision(anchor=anchor)

    def anchor_slot(self, slot: int) -> int:
        """The first slot after the certificates that is not skipped. It may be undecided."""
        later = slot + ROUNDS_TO_ANCHOR
        while later in self.decided and not self.decided[later][0]:
            later += 1
        return later

    def extend_output(self) -> None:
        """Each committed leader block appends its history, up to the first undecided slot."""
        for slot in sorted(one for one in self.decided if one >= self.next_slot):
            if self.mutated("passes-undecided"):
                self.next_slot = slot
            if slot > self.next_slot:
                return
            if block := self.decided[slot][0]:
                ancestors = history(self.dag, [block], self.oldest_round(slot))
                self.output += in_order(ancestors.difference(self.output))
                self.finalise(self.final_count + 1, shown(block))
            self.next_slot += 1
            self.delete_old_rounds()
