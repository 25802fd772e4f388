"""HotStuff: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    among,
    durable,
    recovered,
    signed,
    started,
    timeout,
    upon,
    whole,
)
from protocols.services.replicated_log import common_prefix, term_of
from protocols.services.replicated_log import last_term as view_of

from .._shared.byzantine.byzantine_replication import Executor
from . import narration

if TYPE_CHECKING:
    from . import HotStuff

COMMANDS = "abcdefghijklmnopqrstuvwxyz"
EMPTY = "*"  # in place of the command of a block that has none
NEXT, SAME, RELAXED, STRICT = "next", "same", "relaxed", "strict"
Chain = tuple[str, ...]  # blocks from the first on, each its view and its command: 1a, 2b, 5c


class Proposal(Message, label="Block {view}{command}, after view {parent}"):
    """The leader asks all replicas to vote for its block, which extends a certified block."""

    view: int
    command: str = among("a", "b")
    parent: int = whole(0, 3)
    certified: Chain = signed()


class Vote(
    Message,
    label="Vote for {view}{command}",
    reply=True,
    says="I vote for block {view}{command}",
):
    """A replica sends its only vote of a view to the leader that collects the votes."""

    view: int
    command: str = among("a", "b")
    parent: int = whole(0, 3)
    certified: Chain = signed()


class NewView(Message, label="NewView: view {view}"):
    """A replica tells the leader of a view the newest quorum certificate that it knows."""

    view: int
    certified: Chain = signed()


class Replica(Executor["HotStuff"]):
    """Votes once in each view, and proposes a block in the views that it leads."""

    display = {"ready": "senders"}
    unit = "block"
    executed: list[str] = durable([])
    voted: int = durable(0)
    high: Chain = durable(())  # up to the newest certified block: the paper's qc_high
    lock: Chain = durable(())
    returns: int = durable(0)  # restarts: after each, its clients send another command
    now_in: int = 0  # the current view
    timed: int = 0  # the view whose timeout is set
    led: int = 0
    failed: int = 0
    votes: dict[Chain, list[str]] = {}
    ready: dict[int, list[str]] = {}

    # Events. One event can set off several steps, which return their actions for the narration.

    @started
    def on_start(self) -> None:
        """{self} enters view 1."""
        self.now_in = 1
        self.end_event(self.propose_if_leader())

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and still knows its earlier votes."""
        self.returns += 1
        self.now_in = max(1, self.voted)
        self.end_event(self.propose_if_leader())

    @upon(Proposal)
    def on_proposal(self, sender: str, proposal: Proposal) -> None:
        """{self} votes for block {view}{command} if it is safe, and learns its certificate."""
        certified = below(proposal)
        if certified is None:
            self.because(
                f"the proposal proves no certified block of view {proposal.parent}", narration.SAFE
            )
            self.end_event([f"ignores block {proposal.view}{proposal.command}"])
        else:
            self.end_event(self.receive_block(proposal.view, proposal.command, certified))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} counts the vote of {sender}; n - f votes certify block {view}{command}."""
        self.because(narration.why_note_vote(self, sender, vote))
        certified = below(vote)
        if certified is not None:
            self.end_event(self.count_vote(sender, (*certified, f"{vote.view}{vote.command}")))

    @upon(NewView)
    def on_new_view(self, sender: str, message: NewView) -> None:
        """{self} learns that {sender} is in view {view}."""
        self.high = max(self.high, message.certified, key=view_of)
        self.end_event(self.count_new_view(sender, message.view))

    @timeout("view", title="view timeout", countdown=True)
    def on_view_timeout(self) -> None:
        """{self} times out and moves to the next view."""
        why = narration.why_leave_view(self)
        self.because(why)
        self.failed += 1
        self.end_event(self.enter_view(self.now_in + 1, why))

    # Voting, locking and committing (Algorithm 4)

    def receive_block(self, view: int, command: str, certified: Chain) -> list[str]:
        """Votes for a block or refuses, and learns from the quorum certificate in the proposal."""
        block, may_vote = (*certified, f"{view}{command}"), False
        if self.has_voted_in(view):
            self.because(narration.why_refuse_second_vote(self))
        elif not self.safe_node(block):
            self.because(narration.why_refuse_unsafe(self, view, block))
        else:
            may_vote = True
        executed = self.update(view, certified)
        actions = self.vote(view, block) if may_vote else [f"does not vote for block {block[-1]}"]
        if executed:
            why, action = narration.why_execute(self, certified, executed)
            self.because(why)
            actions.append(action)
        return actions

    def has_voted_in(self, view: int) -> bool:
        """In this view or a later one."""
        if self.mutated("votes-twice"):
            return False
        return view <= self.voted

    def safe_node(self, block: Chain) -> bool:
        """The block extends the locked block, or its quorum certificate is newer than the lock."""
        is_newer = not self.lock or view_of(block[:-1]) > view_of(self.lock)
        if self.mutated("wants-both"):
            return self.extends_lock(block) and is_newer
        return self.extends_lock(block) or is_newer

    def extends_lock(self, block: Chain) -> bool:
        return block[: len(self.lock)] == self.lock

    def vote(self, view: int, block: Chain) -> list[str]:
        why = narration.why_vote(self, view, block)
        self.because(why)
        self.voted = max(view, self.voted)
        self.now_in = max(view + 1, self.now_in)
        collector, actions = self.protocol.collector(view), [f"votes for block {block[-1]}"]
        if collector == self.id:
            return actions + self.count_vote(self.id, block)
        certified, command = block[:-1], block[-1][-1]
        self.send(collector, Vote(view, command, view_of(certified), self.proof_of(certified)), why)
        return actions

    def proof_of(self, chain: Chain) -> Chain:
        """What a message contains of a certified chain."""
        return chain

    def update(self, view: int, certified: Chain) -> list[str]:
        """One certificate is remembered, two lock a block, and three may commit one.

        Returns the blocks that the replica executes now.
        """
        self.high = max(self.high, certified, key=view_of)
        self.lock = max(self.lock, certified[:-1], key=view_of)
        return self.execute(self.committed_blocks(view, certified))

    def execute(self, committed: Chain) -> list[str]:
        """Returns the blocks that the replica had not executed before."""
        new = list(committed[common_prefix(self.executed, committed) :])
        if new and committed[: len(self.executed)] != tuple(self.executed):  # the chains conflict
            new = [one for one in new if one not in self.executed]
        if new:
            self.executed += new
            self.failed = 0
        return new

    def committed_blocks(self, view: int, certified: Chain) -> Chain:
        """The blocks that are committed once a block of that view extends this chain."""
        length = self.certificates_to_commit()
        views = [term_of(one) for one in certified[-length:]]
        if self.protocol.rule == STRICT:
            views.append(view)
        are_consecutive = all(later == one + 1 for one, later in pairwise(views))
        if self.mutated("ignores-gaps"):
            are_consecutive = True
        if len(certified) >= length and are_consecutive:
            return certified[: len(certified) - length + 1]
        return ()

    def certificates_to_commit(self) -> int:
        if self.mutated("two-chain"):
            return 2
        return 3

    def count_vote(self, voter: str, block: Chain) -> list[str]:
        """n - f votes form a quorum certificate, which the next leader needs."""
        voters = self.votes.setdefault(block, [])
        if voter not in voters:
            voters.append(voter)
        self.because(narration.why_count_vote(self, block))
        if len(voters) < self.protocol.quorum or view_of(block) <= view_of(self.high):
            return []
        self.high = block
        next_view = view_of(block) + 1
        leader = self.protocol.leader(next_view)
        if leader != self.id and next_view <= self.protocol.last_view:
            new_view = NewView(next_view, self.proof_of(block))
            self.send(leader, new_view, narration.why_pass_certificate(self, leader, block))
        return [f"has {len(voters)} votes for block {block[-1]}", *self.propose_if_leader()]

    # The pacemaker (Algorithm 5)

    def enter_view(self, view: int, why: Explanation) -> list[str]:
        """Without a block of the previous view: tells the leader the newest certificate."""
        self.now_in = view
        leader = self.protocol.leader(view)
        if leader == self.id:
            return self.count_new_view(self.id, view)
        if view <= self.protocol.last_view:
            self.send(leader, NewView(view, self.proof_of(self.high)), why)
        return []

    def count_new_view(self, sender: str, view: int) -> list[str]:
        """As a leader: counts the replicas in its view, and enters the view with a quorum."""
        senders = self.ready.setdefault(view, [])
        if sender not in senders:
            senders.append(sender)
        if len(senders) >= self.protocol.quorum:
            self.now_in = max(view, self.now_in)
        return self.propose_if_leader()

    def propose_if_leader(self) -> list[str]:
        """A leader needs the quorum certificate of the previous view, or a quorum of NewViews."""
        parent = view_of(self.high)
        view = max(self.now_in, parent + 1)
        is_due = self.protocol.leader(view) == self.id and self.led < view
        has_quorum = parent == view - 1 or len(self.ready.get(view, [])) >= self.protocol.quorum
        command = self.next_command() if is_due and has_quorum else None
        if command is None or view > self.protocol.last_view:
            return []
        self.led = view
        proposal = Proposal(view, command, parent, self.proof_of(self.high))
        why = narration.why_propose(self, view)
        self.broadcast(proposal, why)
        _own_vote, *later_actions = self.receive_block(view, command, self.high)
        if not later_actions:
            self.because(why)  # the sentence leaves out the leader's own vote, and so does this
        return [f"proposes block {view}{command}", *later_actions]

    def has_command(self) -> bool:
        """Whether there is something to propose."""
        return True

    def next_command(self) -> str | None:
        """The command of the next block; None if there is nothing to propose."""
        commands = COMMANDS[::-1] if self.is_second_copy else COMMANDS  # twins propose two blocks
        return commands[(len(self.high) + self.returns) % len(COMMANDS)]

    def end_event(self, actions: list[str]) -> None:
        self.because(narration.why_actions(self, actions))
        self.set_view_timer()

    def set_view_timer(self) -> None:
        """Sets the view timeout of a new view: twice as long after each failed view."""
        if self.now_in > self.protocol.views:
            self.cancel_timer("view", why=f"view {self.protocol.views} is the last view of the run")
        elif self.timed != self.now_in:
            self.timed = self.now_in
            ticks = self.protocol.patience * 2**self.failed
            self.set_timer("view", ticks, why=narration.why_set_view_timer(self))


def below(message: Proposal | Vote) -> Chain | None:
    """The chain that the block extends, up to view `parent`; None if no certificate proves it."""
    chain = message.certified
    known = (chain[:length] for length in range(len(chain), -1, -1))
    return next((one for one in known if view_of(one) == message.parent), None)
