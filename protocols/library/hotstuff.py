"""Replicas agree on a chain of blocks, and each replica sends its votes only to a leader.

## The idea

Replicas must execute the same commands in the same order, although some replicas may crash or lie.
HotStuff needs at least 3f + 1 replicas to tolerate f faulty replicas. The replicas put the commands
into a chain of blocks. Each block is named after its view and its command: block 2b is the block of
view 2 and contains command b. Time is divided into views, and the replicas take turns as the leader
of a view. The leader of a view proposes one block, and the replicas vote on the block. Replicas
send their votes only to a leader, so the number of messages grows linearly with the number of
replicas.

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

The second quorum certificate locks the block. A replica that has locked a block votes for a new
block only in two cases: the new block extends the locked block, or the new block contains a quorum
certificate that is newer than the locked block. The third quorum certificate proves that n − f
replicas have locked the block. When n − f replicas have locked a block, no conflicting block can
get enough votes, and the replicas execute the locked block.

The three quorum certificates must come from three consecutive views. If a view in between has
failed, a conflicting block of the failed view may have a quorum certificate that only a few
replicas know.

## How a faulty leader is replaced

Replicas that receive no block before the view timeout move to the next view. Each of these replicas
sends its newest quorum certificate to the next leader (NewView). The next leader waits for n − f
replicas and extends the block with the newest quorum certificate. To replace a leader, PBFT needs
messages from every replica to every other replica.

## What you can choose

This page runs chained HotStuff, in which every vote counts for several blocks of the chain. The
parameter “Votes go to” decides which leader collects the votes. With “next”, the votes for a block
go to the leader of the next view. With “same”, the leader of the block collects the votes and sends
the quorum certificate to the next leader. With the strict “Commit rule”, the block that contains
the third quorum certificate must also belong to the view directly after the three views.

## What to look for

- Each view costs 2(n − 1) messages: n − 1 proposals and n − 1 votes. Without faults, the replicas
  execute the block of view 1 in view 4, the block of view 2 in view 5, and so on.
- If the next leader collects the votes, four leaders in a row must work before a block is executed.
  If one of four replicas has crashed, every four leaders in a row include the crashed replica, so
  no block is ever executed.

## Sources

- M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus with
  Linearity and Responsiveness. PODC, 2019. https://doi.org/10.1145/3293611.3331591
- M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus in the Lens
  of Blockchain. arXiv 1803.05069, 2018. The longer version, with the algorithms.
  https://arxiv.org/abs/1803.05069
- N. Giridharan, F. Suri-Payer, M. Ding, H. Howard, I. Abraham, N. Crooks: BeeGees: Stayin' Alive in
  Chained BFT. PODC, 2023. https://doi.org/10.1145/3583668.3594572
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import combinations, pairwise, product

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Lie,
    Message,
    Mutation,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    Tree,
    View,
    Violation,
    Waits,
    among,
    choice,
    durable,
    formula,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    safety,
    signed,
    started,
    state_view,
    strategy,
    timeout,
    upon,
    whole,
)
from protocols.services import byzantine_replication, quorums
from protocols.services.byzantine_replication import Executor
from protocols.services.replicated_log import last_term as view_of
from protocols.services.replicated_log import term_of
from protocols.services.shortened_lists import (
    still_missing,
)
from protocols.services.verb_agreement import quantity_with_verb

COMMANDS = "abcdefghijklmnopqrstuvwxyz"
NEXT, SAME, RELAXED, STRICT = "next", "same", "relaxed", "strict"

Chain = tuple[str, ...]  # blocks from the first on, each its view and its command: 1a, 2b, 5c


class Proposal(Message, label="Block {view}{command}, after view {parent}", tint="command"):
    """The leader asks all replicas to vote for its block, which extends a certified block."""

    view: int
    command: str = among("a", "b")
    parent: int = whole(0, 3)
    certified: Chain = signed()

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if self.command not in COMMANDS:  # sealed, while a class plays the run
            return f"Will you vote for my block of view {self.view}?"
        under = below(self)
        on = f"extends block {under[-1]}" if under else "starts a new chain"
        on = f"extends a block of view {self.parent}" if under is None else on
        return f"Will you vote for block {self.view}{self.command}, which {on}?"

    def drawn_as(self, sending: Sending) -> Arrow:
        under = below(self)
        parent = f"view {self.parent}" if under is None else _last_block(under)
        return Arrow(f"Block {self.view}{self.command}, after {parent}", self.command)


class Vote(
    Message,
    label="Vote for {view}{command}",
    tint="command",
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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        last = f"my newest certified block is {self.certified[-1]}" if self.certified else ""
        return f"I am in view {self.view}, and {last or 'I know no certified block'}"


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
        """{self} receives block {view}{command} from {sender}."""
        certified = below(proposal)
        if certified is None:
            self.because(f"the proposal proves no certified block of view {proposal.parent}", SAFE)
            self.end_event([f"ignores block {proposal.view}{proposal.command}"])
        else:
            self.end_event(self.receive_block(proposal.view, proposal.command, certified))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives a vote for block {view}{command} from {sender}."""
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
        why = why_leave_view(self)
        self.because(why)
        self.failed += 1
        self.now_in += 1
        leader, actions = self.protocol.leader(self.now_in), []
        if leader == self.id:
            actions = self.count_new_view(self.id, self.now_in)
        elif self.now_in <= self.protocol.views:
            self.send(leader, NewView(self.now_in, self.high), why)
        self.end_event(actions)

    # Voting, locking and committing (Algorithm 4)

    def receive_block(self, view: int, command: str, certified: Chain) -> list[str]:
        """Votes for a block or refuses, and learns from the quorum certificate in the proposal."""
        block, may_vote = (*certified, f"{view}{command}"), False
        if self.has_voted_in(view):
            self.because(why_refuse_second_vote(self))
        elif not self.safe_node(block):
            self.because(why_refuse_unsafe(self, view, block))
        else:
            may_vote = True
        executed = self.update(view, certified)
        actions = self.vote(view, block) if may_vote else [f"does not vote for block {block[-1]}"]
        if executed:
            why, action = why_execute(self, certified, executed)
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
        why = why_vote(self, view, block)
        self.because(why)
        self.voted = max(view, self.voted)
        self.now_in = max(view + 1, self.now_in)
        collector, actions = self.protocol.collector(view), [f"votes for block {block[-1]}"]
        if collector == self.id:
            return actions + self.count_vote(self.id, block)
        certified, command = block[:-1], block[-1][-1]
        self.send(collector, Vote(view, command, view_of(certified), certified), why)
        return actions

    def update(self, view: int, certified: Chain) -> list[str]:
        """One certificate is remembered, two lock a block, and three may commit one.

        Returns the blocks that the replica executes now.
        """
        self.high = max(self.high, certified, key=view_of)
        self.lock = max(self.lock, certified[:-1], key=view_of)
        new = [one for one in self.committed_blocks(view, certified) if one not in self.executed]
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
        self.because(why_count_vote(self, block))
        if len(voters) < self.protocol.quorum or view_of(block) <= view_of(self.high):
            return []
        self.high = block
        next_view = view_of(block) + 1
        leader = self.protocol.leader(next_view)
        if leader != self.id and next_view <= self.protocol.views:
            self.send(leader, NewView(next_view, block), why_pass_certificate(self, leader, block))
        return [f"has {len(voters)} votes for block {block[-1]}", *self.propose_if_leader()]

    # The pacemaker (Algorithm 5)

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
        is_due = self.protocol.leader(view) == self.id and self.led < view <= self.protocol.views
        has_quorum = parent == view - 1 or len(self.ready.get(view, [])) >= self.protocol.quorum
        if not (is_due and has_quorum):
            return []
        self.led = view
        command = COMMANDS[(len(self.high) + self.returns) % len(COMMANDS)]
        self.broadcast(Proposal(view, command, parent, self.high), why_propose(self, view))
        _own_vote, *later_actions = self.receive_block(view, command, self.high)
        return [f"proposes block {view}{command}", *later_actions]

    def end_event(self, actions: list[str]) -> None:
        """Sets the view timeout of a new view: twice as long after each failed view."""
        self.because(why_actions(self, actions))
        if self.now_in > self.protocol.views:
            self.cancel_timer("view", why=f"view {self.protocol.views} is the last view of the run")
        elif self.timed != self.now_in:
            self.timed = self.now_in
            ticks = self.protocol.patience * 2 ** min(self.failed, 5)
            self.set_timer("view", ticks, why=why_set_view_timer(self))

    # What the page shows of a replica

    def shown_as(self) -> Status | None:
        """The role in the current view. A leader leaves its view as soon as it has proposed."""
        if not self.now_in:  # the replica has not entered view 1 yet
            return None
        if self.now_in > self.protocol.views:
            return Status("finished", f"{len(self.executed)} executed")
        view = f"view {self.now_in}"
        if self.protocol.leader(self.now_in) == self.id:
            return Status("leader", view, Lasting.HOLDING, "needs a quorum to propose")
        return Status("follower", view)

    def waits_for(self) -> Waits | None:
        """For a block; a leader waits for votes, or for replicas that have timed out."""
        leader = self.protocol.leader(self.now_in)
        if self.now_in > self.protocol.views:
            return None
        if leader != self.id:
            return Waits(f"a block of view {self.now_in}", (leader,))
        votes = [who for block, who in self.votes.items() if view_of(block) == self.now_in - 1]
        heard = max([*votes, self.ready.get(self.now_in, [])], key=len)
        silent = tuple(one for one in self.others if one not in heard)
        more = self.protocol.quorum - len(heard)
        return Waits(f"votes or NewViews from {quantity(more, 'more replica')}", silent)


def below(message: Proposal | Vote) -> Chain | None:
    """The chain that the block extends, up to view `parent`; None if no certificate proves it."""
    chain = message.certified
    known = (chain[:length] for length in range(len(chain) + 1))
    return next((one for one in known if view_of(one) == message.parent), None)


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Yin et al. 2019"
SAFE = (
    f"{PAPER}, Algorithm 4: a replica may vote for a block that extends its locked block, or for a "
    "block with a newer quorum certificate"
)
ONCE = f"{PAPER}, Algorithm 4: a replica votes only for blocks of increasing views"
COMMIT = f"{PAPER}, Algorithm 4: quorum certificates in three views in a row commit a block"
CERTIFICATE = f"{PAPER}, Algorithm 4: the votes of n − f replicas form a quorum certificate"
PROPOSE = f"{PAPER}, Algorithm 5: the leader extends the block with the newest certificate"
BEGIN = f"{PAPER}, Algorithm 5: the leader of each view proposes a block"
NEW_VIEW = f"{PAPER}, Algorithm 5: a replica sends its newest certificate to the next leader"


def why_actions(me: Replica, actions: list[str]) -> Explanation:
    return Explanation(narration=f"{me.title} {listed(actions)}." if actions else "")


def why_leave_view(me: Replica) -> Explanation:
    failed = f"view {me.now_in} has made no progress before the view timeout"
    return Explanation(f"{failed}, so {me.title} moves to view {me.now_in + 1}", NEW_VIEW)


def why_refuse_second_vote(me: Replica) -> Explanation:
    return Explanation(f"{me.title} has already voted in view {me.voted}", ONCE)


def why_refuse_unsafe(me: Replica, view: int, block: Chain) -> Explanation:
    wrong = "has no newer quorum certificate" if me.extends_lock(block) else "does not extend it"
    why = f"{me.title} has locked block {me.lock[-1]}, and block {block[-1]} {wrong}"
    return Explanation(why, ONCE if view <= me.voted else SAFE)


def why_vote(me: Replica, view: int, block: Chain) -> Explanation:
    if view <= me.voted:
        return Explanation(f"the deliberate bug allows another vote in view {view}")
    if not me.lock:
        safe = "no locked block forbids the vote"
    elif me.extends_lock(block):
        safe = f"block {block[-1]} extends the locked block {me.lock[-1]}"
    else:
        safe = f"block {block[-1]} has a newer quorum certificate than the locked block"
    return Explanation(f"{me.title} has not voted in view {view}, and {safe}", SAFE)


def why_execute(me: Replica, certified: Chain, executed: list[str]) -> tuple[Explanation, str]:
    action = f"executes {'block' if len(executed) == 1 else 'the blocks'} {listed(executed)}"
    blocks = listed(certified[-me.certificates_to_commit() :])
    known = f"the blocks {blocks} have quorum certificates"
    if me.mutated("two-chain") or me.mutated("ignores-gaps"):
        return Explanation(f"{known}, which is enough with the deliberate bug"), action
    return Explanation(f"{known}, so block {executed[-1]} is final", COMMIT), action


def why_count_vote(me: Replica, block: Chain) -> Explanation:
    why = f"{_have_voted(me, block)}, and at least {me.protocol.quorum} votes are needed"
    return Explanation(why, CERTIFICATE)


def why_pass_certificate(me: Replica, leader: str, block: Chain) -> Explanation:
    why = f"{_have_voted(me, block)}, and {me.name_of(leader)}, the next leader, must learn this"
    return Explanation(why, CERTIFICATE)


def _have_voted(me: Replica, block: Chain) -> str:
    return f"{quantity_with_verb(len(me.votes[block]), 'replica')} voted for block {block[-1]}"


def why_propose(me: Replica, view: int) -> Explanation:
    leads = f"{me.title} leads view {view}"
    if me.high:
        extends = f"extends its newest certified block, {me.high[-1]}"
        return Explanation(f"{leads}, and {extends}", PROPOSE)
    starts = "starts a new chain, because it knows no certified block"
    return Explanation(f"{leads}, and {starts}", BEGIN)


def why_set_view_timer(me: Replica) -> str:
    leader = me.protocol.leader(me.now_in)
    if leader == me.id:
        return f"{me.title} may not get enough votes to lead view {me.now_in}"
    return f"{me.name_of(leader)}, the leader of view {me.now_in}, may be faulty"


def _last_block(chain: Chain) -> str:
    return chain[-1] if chain else "genesis"


def _with_ancestors(chains: Iterable[Chain]) -> set[Chain]:
    return {chain[:length] for chain in set(chains) for length in range(1, len(chain) + 1)}


def _newest_blocks(one: Replica) -> dict[str, Cell]:
    chains = {"certified": one.high, "locked": one.lock, "executed": tuple(one.executed)}
    return {
        name: Cell(chain[-1], chain[-1][-1], FINAL if name == "executed" else HELD, derived=True)
        if chain
        else Cell("none", state=MISSING)
        for name, chain in chains.items()
    }


@strategy
def starts_anew(lie: Lie) -> Message | None:
    """A lying leader starts a new chain and ignores all certified blocks."""
    mine = isinstance(lie.message, Proposal | Vote) and lie.node.led == lie.message.view
    return lie.message.but(parent=0, command=COMMANDS[0]) if mine else lie.message


class HotStuff(Protocol):
    """Chained HotStuff; the replicas take turns as the leader."""

    title = "HotStuff"
    family = "Consensus"
    shelf = 29
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; all votes are signed"
    faults = frozenset(Fault)
    roles = (Replica,)
    layout = "clique"
    messages = (Proposal, Vote, NewView)
    own_strategies = (starts_anew,)

    n: int = param(
        4, lo=4, hi=10, label="Replicas",
        help="The number of replicas. Fewer than a third of them may crash or lie.",
    )  # fmt: skip
    views: int = param(
        6, lo=4, hi=14, label="Views", help="The run ends after this many views."
    )  # fmt: skip
    patience: int = param(
        4, lo=3, hi=60, label="View timeout",
        help="A replica waits this many ticks for a block; each failed view doubles the wait.",
    )  # fmt: skip
    votes: str = choice(
        NEXT, SAME, label="Votes go to",
        help="The leader of the next view or of the same view collects the votes.",
    )  # fmt: skip
    rule: str = choice(
        RELAXED, STRICT, label="Commit rule",
        help="A block is executed after three successful views in a row, or after four with "
            "“strict”.",
    )  # fmt: skip

    @property
    def f(self) -> int:
        """How many faulty replicas are tolerated."""
        return quorums.traitors_tolerated(self.n)

    @property
    def quorum(self) -> int:
        """n - f votes: any two quorums share an honest replica."""
        return self.n - self.f

    def leader(self, view: int) -> str:
        """The replicas take turns."""
        return str(view % self.n)

    def collector(self, view: int) -> str:
        """The leader that counts the votes of a view."""
        return self.leader(view + (self.votes == NEXT))

    def seats(self) -> list[Seat]:
        """Replica 1 leads view 1."""
        return [Seat(str(i), Replica, f"Replica {i}") for i in range(self.n)]

    def tolerates(self) -> Budget:
        """Up to f faulty replicas; safety needs nothing else, not even messages in time."""
        return quorums.byzantine_budget(self.f, self.faults)

    def result_of(self, view: View) -> str:
        """The executed blocks."""
        return byzantine_replication.executed_in_words(view)

    @formula("messages sent", "2(n−1) a view", source=PAPER)
    def messages_sent(self) -> float:
        """A block to all and a vote from all; with votes=same, also a certificate to the next."""
        handed_on = self.views - 1 if self.votes == SAME else 0
        return 2 * (self.n - 1) * self.views + handed_on

    @state_view(
        "Which blocks are committed?", final="committed", held="certified", missing="proposed"
    )
    def block_tree(self, view: Scene) -> Tree:
        """A block's key is its chain, because a traitor can give one name to two blocks."""
        replicas = list(view.each(Replica))
        sent = {one.message for node in view.nodes for one in view.sent(node)}
        proposals = [one for one in sent if isinstance(one, Proposal)]
        known = [chain for one in replicas for chain in (one.high, *self._certified(one))]
        certified = _with_ancestors([*known, *(one.certified for one in proposals)])
        proposed = {
            (*under, f"{one.view}{one.command}")
            for one in proposals
            if (under := below(one)) is not None
        }
        executed = [set(one.executed) for one in view.honest(Replica)]
        rows: dict[Chain, tuple[Chain | None, Cell, tuple[()]]] = {
            (): (None, Cell(_last_block(()), state=FINAL), ())
        }
        for chain in sorted(certified | proposed, key=lambda one: (view_of(one), one)):
            state = HELD if chain in certified else MISSING
            if state == HELD and any(blocks.issuperset(chain) for blocks in executed):
                state = FINAL
            rows[chain] = (chain[:-1], Cell(chain[-1], chain[-1][-1], state), ())
        caption = (
            "1a means view 1, command a. A block is committed once an honest replica executes it."
        )
        return Tree(rows, caption=caption)

    @state_view("How far is each replica?", columns="newest block")
    def newest_blocks(self, view: Scene) -> Grid:
        """The paper's highQC, locked block and last executed block."""
        return Grid(view.by_node(Replica, _newest_blocks))

    same_order = byzantine_replication.same_order

    @safety(
        "No honest replica collects quorum certificates for two blocks of one view",
        title="Certificate uniqueness",
    )
    def one_certificate(self, view: View) -> str | None:
        """Two quorums share an honest replica, which votes once in a view."""
        for one in view.honest(Replica):
            for a, b in combinations(self._certified(one), 2):
                if view_of(a) == view_of(b):
                    both = f"block {a[-1]} and for block {b[-1]}"
                    said = f"{one.title} has at least {self.quorum} votes for {both}."
                    cells = dict.fromkeys((a, b), f"certified in view {view_of(a)}")
                    return Violation(said, cells=cells)
        return None

    @safety(
        "Once a block is executed, all blocks of later views for which an honest replica collects "
        "a quorum certificate extend the executed block",
        title="Finality",
    )
    def kept(self, view: View) -> str | None:
        """Otherwise replicas could execute conflicting blocks."""
        for one, two in product(view.honest(Replica), repeat=2):
            done = tuple(one.executed)
            for block in self._certified(two):
                if view_of(block) > view_of(done) and block[: len(done)] != done:
                    said = f"{one.title} has executed block {done[-1]}, but the certified block"
                    said = f"{said} {block[-1]} does not extend block {done[-1]}."
                    cells = {done: f"executed by {one.title}", block: f"does not extend {done[-1]}"}
                    return Violation(said, f"{one.id}.executed", f"{two.id}.votes", cells=cells)
        return None

    @liveness(
        "Every honest replica that does not crash executes at least one block", title="Progress"
    )
    def progress(self, view: View) -> str | None:
        """Needs four live leaders in a row, and messages that arrive in time."""
        waiting = [one for one in view.correct(Replica) if not one.executed]
        return still_missing(waiting, "executed any block")

    def _certified(self, one: Replica) -> list[Chain]:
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

    free_play = FreePlay("views=14")

    # Only Replica 3 learns that 2b is certified, and the next leader, a traitor, ignores block 1a.
    HIDDEN = "do=cut:3~0,1,2@5&do=heal@9&do=traitor:0:starts_anew"
    GAP = "".join(f"&do=drop:{way}.Proposal" for way in ("2~0", "2~1", "2~3", "0~1", "0~2", "0~3"))

    presets = (
        Preset("dead-leader", "One crash among four replicas stops all commits",
            "views=7&do=crash:0@0",
            "Replica 0 has crashed. A block is executed only after four working leaders in a row, "
            "but every fourth leader is Replica 0. No block is executed.",
            "Set “Replicas” to 5: four leaders in a row then work, and block 1a is executed.",
            action=Action("Add a fifth replica", "&n=5", ("progress=holds", "1.executed~1a")),
            group="beyond"),
        Preset("steady", "Three-chain rule: three certificates commit a block", "",
            "Each leader proposes a block on top of the previous block. The replicas execute block "
            "1a in view 4, when block 1a and the next two blocks have quorum certificates.",
            "Set “Commit rule” to “strict”: a block then needs four successful views in a row. No "
            "view fails here, so the replicas execute the same blocks.",
            action=Action("Use the strict commit rule", "rule=strict",
                ('0.executed=["1a", "2b", "3c"]',))),
        Preset("same-leader", "Leaders that collect their own votes make progress",
            "views=9&votes=same&do=crash:0@0",
            "Replica 0 has crashed. Each leader collects the votes for its own block, so no votes "
            "go to Replica 0, and the replicas execute four blocks.",
            "Set “Commit rule” to “strict”: a block then needs four successful views in a row, and "
            "no block is executed.",
            action=Action("Use the strict commit rule", "&rule=strict",
                ("progress=violated", "1.executed=[]"))),
        Preset("five", "Five replicas commit despite one crash", "n=5&views=9&do=crash:0@0",
            "Replica 0 has crashed, but four leaders in a row work, and blocks are executed. The "
            "votes for block 4d go to Replica 0 and are lost, so the leader of view 6 proposes "
            "command d again.",
            "Crash Replica 4 instead of Replica 0: view 4 then fails, and the first block is "
            "executed only in view 8.",
            action=Action("Crash Replica 4 instead", "n=5&views=9&do=crash:4@0",
                ("progress=holds", "0.executed~5c"))),
        Preset("seven", "Seven replicas: one crash delays commits", "n=7&views=11&do=crash:0@0",
            "Replica 0 of seven replicas has crashed. The other replicas execute one block in each "
            "of the views 4, 5 and 6, and three more blocks in view 11.",
            "Crash Replica 3 as well: there are never four working leaders in a row, and no block "
            "is executed.",
            action=Action("Crash Replica 3 too", "&do=crash:3@0",
                ("progress=violated", "1.executed=[]"))),
        Preset("two-blocks", "The leader equivocates: neither block is certified",
            "views=7&do=traitor:2:person"
            "&do=say:2~0.Proposal:command=a&do=say:2~1.Proposal:command=a",
            "Replica 2 leads view 2 and lies: Replicas 0 and 1 receive block 2a, but Replica 3 "
            "receives block 2b. Each block gets two votes and needs three.",
            "Let Replica 2 vote for block 2a: block 2a then has three votes and gets a quorum "
            "certificate.",
            action=Action("Let Replica 2 vote for block 2a", "&do=say:2~3.Vote:command=a",
                ("3.high~2a",))),
        Preset("two-chain", "A two-chain rule commits conflicting blocks",
            "views=7&mutation=two-chain&" + HIDDEN,
            "Replica 3 executes block 1a after two quorum certificates instead of three. The other "
            "replicas may still vote for a conflicting block, and a lying leader makes them "
            "execute block 4a.",
            "Fix the bug: Replica 3 then waits for a third quorum certificate, and does not "
            "execute block 1a.",
            action=Action("Fix the bug", f"views=7&{HIDDEN}",
                ("same_order=holds", '3.executed=["4a"]'))),
        Preset("ignores-gaps", "A commit across skipped views is unsafe",
            "views=8&mutation=ignores-gaps" + GAP,
            "The replicas execute block 1a after quorum certificates for the blocks 1a, 5b and 6c, "
            "which do not come from three views in a row. The conflicting block 3a has a quorum "
            "certificate too.",
            "Fix the bug: the replicas then wait for three successful views in a row, and execute "
            "block 1a only in view 8.",
            action=Action("Fix the bug", f"views=8{GAP}", ("kept=holds", "1.executed~1a"))),
        Preset("wants-both", "A lock that is never released stops all commits",
            "views=8&mutation=wants-both&do=crash:0@10&" + HIDDEN,
            "Replica 3 has locked block 1a, and never gives up the lock. The other replicas have "
            "abandoned block 1a, but Replica 3 refuses to vote for their new blocks, and no block "
            "is executed.",
            "Fix the bug: a newer quorum certificate lets Replica 3 vote again.",
            action=Action("Fix the bug", f"views=8&do=crash:0@10&{HIDDEN}", ("3.voted=7",))),
        Preset("votes-twice", "Double voting certifies two blocks in one view",
            "views=4&mutation=votes-twice&do=crash:2@3&do=recover:2@4",
            "Replica 2 crashes, restarts and proposes a second block for view 2. The other "
            "replicas vote again, and both blocks get a quorum certificate.",
            "Fix the bug: each replica then votes once in view 2, and only one block gets a quorum "
            "certificate.",
            action=Action("Fix the bug", "views=4&do=crash:2@3&do=recover:2@4",
                ("one_certificate=holds",))),
    )  # fmt: skip
