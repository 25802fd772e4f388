"""Replicas agree on a chain of blocks, and each replica sends its votes only to a leader.

## The idea

Replicas must execute the same commands in the same order, although some replicas may crash or lie.
HotStuff needs at least 3f + 1 replicas to tolerate f faulty replicas. The replicas put the commands
into a chain of blocks. Each block is named after its view and its command: block 2b is the block of
view 2 and contains command b. Time is divided into views, and the replicas take turns as the leader
of a view. The leader of a view proposes one block, and the replicas vote on the block. Replicas
send their votes only to a leader, so the number of messages grows linearly with the number of
replicas. The replicas never disagree, even if messages are late, but progress is not guaranteed
while messages are late.

## How a block gets a quorum certificate

The leader sends its block to all replicas (Proposal). Each replica that accepts the block sends a
vote to the leader of the next view (Vote). The votes of n − f replicas form a quorum certificate
for the block. The next leader proposes a block on top of the certified block, and the new proposal
contains the quorum certificate.

Any two groups of n − f replicas share at least one honest replica. An honest replica votes only
once in each view. Two different blocks of the same view can therefore never both get a quorum
certificate.

## When a block is executed

A block is executed after three quorum certificates in consecutive views: one for the block itself,
one for its child and one for its grandchild. The block's own quorum certificate proves that no
other block of the same view can get a quorum certificate.

A replica locks a block when it sees a quorum certificate for the block's child. A replica that has
locked a block votes for a new block only in two cases: the new block extends the locked block, or
the new block contains a quorum certificate that is newer than the locked block. A quorum
certificate for a block's grandchild proves that n − f replicas have locked the block. When n − f
replicas have locked a block, no conflicting block can get enough votes, and the replicas execute
the locked block.

The three quorum certificates must come from three consecutive views. If the certificates skip a
view, a conflicting block of that view may have a quorum certificate that only a few replicas know.

## Why three certificates

Executing a block after two quorum certificates is safe too if the first certificate already locks
the block, as in Tendermint. But with such early locks, a single replica may hold a lock that a new
leader has not heard of, and refuse the leader's block. A new leader must then wait for a timeout to
hear from all honest replicas. In HotStuff, a block is locked only after n − f replicas have seen
its certificate. A leader that hears from any n − f replicas thus learns the locked block's
certificate or a newer one. The leader therefore need not wait for a timeout. The paper calls
progress without such a wait responsiveness.

## How a faulty leader is replaced

Replicas that receive no block before the view timeout move to the next view. Each of these replicas
sends its newest quorum certificate to the next leader (NewView). The next leader waits for NewViews
from n − f replicas and extends the block with the newest quorum certificate. To replace a leader,
PBFT needs messages from every replica to every other replica.

Each failed view doubles a replica's timeout, until the replica executes a block.

## What you can choose

This page runs chained HotStuff, in which every vote counts for several blocks of the chain. The
parameter “Votes go to” decides which leader collects the votes. With “next”, the votes for a block
go to the leader of the next view. With “same”, the leader of the block collects the votes and sends
the quorum certificate to the next leader. With the strict “Commit rule”, a commit needs a fourth
consecutive view, whose block contains the third quorum certificate.

With “One node too few”, only 3f replicas take part. A quorum is then 2f replicas, because f
replicas may never answer. Two quorums of 2f replicas may have no honest replica in common, so
agreement is not guaranteed.

## How the replicas keep running

With “Go on and catch up”, a replica forwards each command to all replicas. Leaders add empty
blocks, such as 3*, until the last command is executed, and then the replicas are idle. The same
command may be requested several times, so a replica numbers the requests for each command. A
replica that has missed a request gives the same number to the next request for that command. The
two requests then count as one, and the command is executed only once.

A replica that receives no blocks tells all replicas its view and its newest block (Status). The
other replicas answer with the missed blocks, and with the certificates as proof. If the receiver of
a Status has executed fewer blocks than the sender and waits for a commit, the receiver answers with
its own Status. A replica joins a later view when f + 1 replicas have reached that view. A replica
leaves a view by timeout only if it has voted in the previous view, knows that view's certificate,
or knows that n − f replicas have reached its view. Each replica persists its last vote, its lock
and the last view that it has led, so it never contradicts itself after a restart.

## How this model differs from its source

This model follows Yin and others (2019): chained HotStuff, with a new leader in every view. The
paper also lets a working leader stay, and its basic version commits within one view. Algorithm 3 of
the PODC paper sends the votes to the same view's leader and uses the strict commit rule; Algorithm
4 uses the relaxed commit rule. In Algorithm 3, every replica sends a NewView after every view;
here, a replica that votes enters the next view without sending a NewView. As in the paper, the
timeout doubles without a limit, so it becomes long enough for any delay.

The paper does not say how commands arrive. It relies on the growing timeout to bring the replicas
into the same view. Parley adds the Status message to keep the replicas in the same view. Every
replica sends its Status to all others, so the number of Status messages grows quadratically. The
model assumes that certificates cannot be forged; the paper ensures this with threshold signatures.
A block does not say which request its command comes from, so the replicas execute a command again
if a lying leader proposes the command again.

## What to look for

- Each view costs 2(n − 1) messages: n − 1 proposals and n − 1 votes. Without faults, the replicas
  execute the block of view 1 in view 4, the block of view 2 in view 5, and so on.
- If the next leader collects the votes, four leaders in a row must work before a block is executed.
  If one of four replicas has crashed, every four leaders in a row include the crashed replica, so
  no block is ever executed. Giridharan and others study this stall of chained protocols with
  rotating leaders. Blocks are executed despite one crash if “Votes go to” is “same”, or if there
  are five replicas. Free play has six replicas, so that the votes for the last block of a commit
  also reach a working leader.
- With “Votes go to” set to “same”, one traitor among four replicas can still prevent every commit.
  If the traitor proposes a block but forwards no certificate, the next leader's view times out too.

## Sources

- M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus with
  Linearity and Responsiveness. PODC, 2019. https://doi.org/10.1145/3293611.3331591
- M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus in the Lens
  of Blockchain. arXiv 1803.05069, 2018. The longer version, with further proofs.
  https://arxiv.org/abs/1803.05069
- N. Giridharan, F. Suri-Payer, M. Ding, H. Howard, I. Abraham, N. Crooks: BeeGees: Stayin' Alive in
  Chained BFT. PODC, 2023. https://doi.org/10.1145/3583668.3594572
"""

from __future__ import annotations

import sys
from itertools import combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Lie,
    Message,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    formula,
    liveness,
    param,
    safety,
    strategy,
    switch,
    usual_request,
)
from protocols.services import quorums
from protocols.services.replicated_log import common_prefix
from protocols.services.replicated_log import last_term as view_of

from .._shared.byzantine import byzantine_replication, too_few_nodes
from .._shared.texts.shortened_lists import still_missing
from . import display, situation
from .narration import PAPER
from .pacemaker import Blocks, Command, EndlessReplica, Status
from .presets import PRESETS
from .rules import COMMANDS, NEXT, RELAXED, SAME, STRICT, Chain, NewView, Proposal, Replica, Vote


@strategy
def starts_anew(lie: Lie) -> Message | None:
    """Starts a new chain as the leader. Its block ignores all certified blocks."""
    mine = isinstance(lie.message, Proposal | Vote) and lie.node.led == lie.message.view
    return lie.message.but(parent=0, command=COMMANDS[0]) if mine else lie.message


@strategy
def equivocate(lie: Lie) -> Message | None:
    """Proposes two different blocks. Each block goes to half of the replicas.

    As a follower, the traitor votes for a block that no leader has proposed.
    """
    message, others = lie.message, lie.node.others
    if isinstance(message, Vote) and lie.node.led != message.view:
        return message.but(command=_another(message.command, "yx"))
    if not isinstance(message, Proposal) or others.index(lie.to) < len(others) // 2:
        return message
    return message.but(command=_another(message.command, "zw"))


def _another(command: str, among: str) -> str:
    return next(one for one in among if one != command)


def _has_certificate(_: HotStuff, view: View) -> bool:
    return any(one.high for one in view.honest(Replica))


def _has_executed(_: HotStuff, view: View) -> bool:
    return any(one.executed for one in view.honest(Replica))


def _has_correct_replica(_: HotStuff, view: View) -> bool:
    return bool(view.correct(Replica))


class HotStuff(Protocol, parts=(display, situation)):
    """Chained HotStuff; the replicas take turns as the leader."""

    title = "HotStuff"
    family = "Consensus"
    shelf = 29
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; all votes are signed"
    faults = frozenset(Fault)
    roles = (Replica, EndlessReplica)
    layout = "clique"
    messages = (Proposal, Vote, NewView, Command, Status, Blocks)
    own_strategies = (starts_anew, equivocate)

    n: int = param(
        4, lo=4, hi=10, label="Replicas",
        help="The number of replicas. Fewer than a third of them may crash or lie.",
    )  # fmt: skip
    views: int = param(
        6, lo=4, hi=14, label="Views",
        help="Without “Go on and catch up”, the run ends after this many views.", varied=(8,)
    )  # fmt: skip
    patience: int = param(
        4, lo=3, hi=60, label="View timeout",
        help="A replica waits this many ticks for a block; each failed view doubles the wait.",
    )  # fmt: skip
    votes: str = choice(
        NEXT, SAME, varied=("same",), label="Votes go to",
        help="The leader of the next view or of the same view collects the votes.",
    )  # fmt: skip
    rule: str = choice(
        RELAXED, STRICT, varied=("strict",), label="Commit rule",
        help="A block is executed after three successful views in a row, or after four with "
            "“strict”.",
    )  # fmt: skip
    endless: bool = switch(
        False, label="Go on and catch up", added=True,
        help="The replicas accept new commands, never stop, and catch up after a fault.",
        varied=(False,),
    )  # fmt: skip
    too_few: bool = too_few_nodes.parameter("replicas")

    @property
    def last_view(self) -> int:
        """No run reaches it if the replicas keep running."""
        return sys.maxsize if self.endless else self.views

    @property
    def f(self) -> int:
        """How many faulty replicas are tolerated."""
        return quorums.traitors_tolerated(self.n)

    @property
    def size(self) -> int:
        """How many replicas take part."""
        return 3 * self.f if self.too_few else self.n

    @property
    def quorum(self) -> int:
        """n - f votes: any two quorums share an honest replica."""
        return self.size - self.f

    def leader(self, view: int) -> str:
        """The replicas take turns."""
        return str(view % self.size)

    def collector(self, view: int) -> str:
        """The leader that counts the votes of a view."""
        return self.leader(view + (self.votes == NEXT))

    def seats(self) -> list[Seat]:
        """Replica 1 leads view 1."""
        role = EndlessReplica if self.endless else Replica
        return [Seat(str(i), role, f"Replica {i}") for i in range(self.size)]

    def tolerates(self) -> Budget:
        """Up to f faulty replicas; safety needs nothing else, not even messages in time."""
        budget = quorums.byzantine_budget(self.f, self.faults)
        return too_few_nodes.without_guarantee(budget, "replicas") if self.too_few else budget

    @formula("messages sent", "2(n−1) a view", source=PAPER)
    def messages_sent(self) -> float | None:
        """A block to all and a vote from all; with votes=same, also a certificate to the next."""
        if self.endless or self.too_few:
            return None
        handed_on = self.views - 1 if self.votes == SAME else 0
        return 2 * (self.n - 1) * self.views + handed_on

    @usual_request("submit", "Send a command", "to {node}", command=(*COMMANDS[1:], COMMANDS[0]))
    def running_replicas(self, view: View) -> list[Replica] | str:
        """The replicas start with command a."""
        return view.up(Replica) or "No honest replica is running."

    @safety(byzantine_replication.same_order.sentence, title="Total order", premise=_has_executed)
    def same_order(self, view: View) -> str | None:
        """One replica may have executed fewer blocks than another, but no different ones."""
        found = byzantine_replication.same_order.judge(self, view)
        if isinstance(found, Violation):
            cells, steps = (display.in_tree(self, named) for named in (found.cells, found.steps))
            return Violation(found, *found.subjects, cells=cells, steps=steps)
        return found

    @safety(
        "No honest replica collects quorum certificates for two blocks of one view",
        title="Certificate uniqueness",
        premise=_has_certificate,
    )
    def one_certificate(self, view: View) -> str | None:
        """Two quorums share an honest replica, which votes once in a view."""
        for one in view.honest(Replica):
            for a, b in combinations(self.certified_by(one), 2):
                if view_of(a) == view_of(b):
                    both = f"block {a[-1]} and for block {b[-1]}"
                    said = f"{one.title} has at least {self.quorum} votes for {both}."
                    cells = dict.fromkeys((a, b), f"certified in view {view_of(a)}")
                    return Violation(said, f"{one.id}.votes", cells=display.in_tree(self, cells))
        return None

    @safety(
        "If an honest replica collects a quorum certificate for a block, that block extends every "
        "executed block of an earlier view",
        title="Finality",
        premise=_has_executed,
    )
    def kept(self, view: View) -> str | None:
        """Otherwise replicas could execute conflicting blocks."""
        certified = [
            (two, block) for two in view.honest(Replica) for block in self.certified_by(two)
        ]
        for one in view.honest(Replica):
            done = tuple(one.executed)
            for two, block in certified:
                if view_of(block) > view_of(done) and block[: len(done)] != done:
                    while done[1:] and done[-1] in block:
                        done = done[:-1]  # the replica has gone on to execute the other branch
                    said = f"{one.title} has executed block {done[-1]}, but the certified block"
                    said = f"{said} {block[-1]} does not extend block {done[-1]}."
                    executed = f"{one.id}.executed"
                    # The tree knows only the step of the first replica that has executed a block.
                    is_latest = len(done) == len(one.executed)
                    cells = {
                        done: f"{one.title} executed {done[-1]}" if is_latest else "executed",
                        block: f"does not extend {done[-1]}",
                    }
                    fork = block[: common_prefix(block, done) + 1]
                    cells.setdefault(fork, "begins the other branch")
                    steps = display.in_tree(self, {done: executed} if is_latest else {})
                    cells = display.in_tree(self, cells)
                    return Violation(said, executed, f"{two.id}.votes", cells=cells, steps=steps)
        return None

    @liveness(
        "Every honest replica that does not crash executes at least one block, and every command "
        "that it has received",
        title="Progress",
        premise=_has_correct_replica,
    )
    def progress(self, view: View) -> str | None:
        """Needs four live leaders in a row, and messages that arrive in time."""
        waiting = [one for one in view.correct(Replica) if not one.executed]
        behind = [one for one in view.correct(EndlessReplica) if one.missing_from(one.commands)]
        return still_missing(waiting, "executed any block") or still_missing(
            behind, "executed every command"
        )

    def certified_by(self, one: Replica) -> list[Chain]:
        return [block for block, who in one.votes.items() if len(who) >= self.quorum]

    mutations = {
        "two-chain": Mutation("Two quorum certificates are enough to execute a block", "A replica "
            "may execute a block that the other replicas have not locked.",
            ("same_order", "kept"), "views=5", (Fault.TRAITOR,)),
        "ignores-gaps": Mutation("Three certified blocks are enough even with skipped views",
            "A conflicting block of a skipped view may also have a quorum certificate.",
            ("kept",), "views=7"),
        "wants-both": Mutation("A replica never gives up its locked block",
            "A replica that has locked an abandoned block can then never vote again.",
            ("progress",)),
        "votes-twice": Mutation("A replica votes more than once in a view", "Two blocks of one "
            "view may both get a quorum certificate.", ("one_certificate",)),
    }  # fmt: skip

    free_play = FreePlay("n=6&endless=1", strategy="equivocate", introduction="steady")

    presets = PRESETS
