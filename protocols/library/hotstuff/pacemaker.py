"""HotStuff without a last view: commands, synchronised views, and replicas that catch up.

The paper leaves these to the implementation. None of them changes when a replica may vote.
"""

from __future__ import annotations

from bisect import bisect_right

from protocols.kernel import (
    Message,
    durable,
    ghost,
    recovered,
    request,
    signed,
    started,
    timeout,
    upon,
    whole,
)
from protocols.services.replicated_log import last_term as view_of
from protocols.services.replicated_log import term_of

from . import narration
from .rules import COMMANDS, EMPTY, Chain, NewView, Proposal, Replica, Vote

RECENT_BLOCKS = 6  # that a proposal, a vote or a NewView names; they stand for the whole chain
BATCH_BLOCKS = 24  # in one message to a replica that is behind, from views after its newest block
BUSY_TIMEOUTS, IDLE_TIMEOUTS = 2, 5  # view timeouts between two Status messages
IDLE, WAITING = -1, -2  # values of `timed` while the status timer runs
_WITHOUT_VIEWS_AND_EMPTY = str.maketrans("", "", f"-0123456789{EMPTY}")


class Command(Message, label="Command {command}", says="Please order {command}"):
    """A replica forwards a client's command to all replicas, because each may be the leader."""

    command: str
    times: int


class Status(
    Message,
    label="status report",
    quiet=True,
    says="I am in view {view}, and have executed my chain up to height {executed}",
):
    """A replica that receives no blocks tells all replicas its view and how far its chain goes."""

    view: int = whole(0, 9)
    executed: int
    newest: str
    pending: dict[str, int] = signed()


class Blocks(Message, label="missed blocks", reply=True, says="These blocks extend your chain"):
    """A replica sends certified blocks to a replica that is behind, and proves which are final."""

    after: str
    blocks: Chain = signed()
    committed: int = signed()


class EndlessReplica(Replica):
    """Orders commands in view after view, and rests while it knows no command to order."""

    chips = ("last_executed",)
    now_in: int = durable(0)
    led: int = durable(0)  # a restarted leader must not propose a second block in its view
    requested: dict[str, int] = durable({COMMANDS[0]: 1})  # how often, because letters repeat
    commands: str = durable("")  # the letters of the executed ones
    last_executed: str = durable("")
    views: dict[str, int] = {}  # what the other replicas have reported
    submitted: dict[str, int] = ghost({}, in_events=False)  # how often, by clients to this replica

    @started
    def on_start(self) -> None:
        """{self} enters view 1, with command a waiting to be executed."""
        super().on_start()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its votes and its lock, and asks what it has missed."""
        self.now_in = max(1, self.now_in)
        self.broadcast(self.status(), f"{self.title} may have missed blocks while it was down")
        self.end_event([])

    # Commands

    @request("Send a command…", command=tuple(COMMANDS))
    def submit(self, command: str) -> None:
        """{self} receives command {command} from a client, and forwards it to all replicas."""
        times = max(self.requested.get(command, 0), self.commands.count(command)) + 1
        self.requested[command] = times
        self.submitted[command] = self.submitted.get(command, 0) + 1
        self.broadcast(Command(command, times), "any replica may lead the next view")
        self.end_event(self.propose_if_leader())

    @upon(Command)
    def on_command(self, sender: str, message: Command) -> None:
        """{self} learns of command {command}."""
        if message.times <= self.requested.get(message.command, 0):
            self.because(narration.why_repeat(self, message.command, message.times))
        self.note_commands({message.command: message.times})
        self.end_event(self.propose_if_leader())

    def note_commands(self, requested: dict[str, int]) -> None:
        for command, times in requested.items():
            self.requested[command] = max(times, self.requested.get(command, 0))

    def execute(self, committed: Chain) -> list[str]:
        new = super().execute(committed)
        self.commands += commands_in(new)
        return new

    def missing_from(self, ordered: str) -> dict[str, int]:
        """The requested commands that are not among these often enough."""
        return {one: times for one, times in self.requested.items() if ordered.count(one) < times}

    def is_busy(self) -> bool:
        """The replica knows a command that it has not executed."""
        certified = commands_in(self.high[len(self.executed) :])
        return bool(certified or self.missing_from(self.commands))

    def has_command(self) -> bool:
        return self.is_busy()

    def next_command(self) -> str | None:
        """Empty blocks follow the last command, because its commit needs three more blocks."""
        if not self.is_busy():
            return None
        if self.is_second_copy:  # it cannot invent a command, but can leave one out
            return EMPTY
        waiting = self.missing_from(commands_in(self.high))
        return min(waiting, key=lambda one: (waiting[one], one), default=EMPTY)

    # Chains. A message names only the last blocks, as a hash names a block's ancestors.

    def proof_of(self, chain: Chain) -> Chain:
        return chain[-RECENT_BLOCKS:]

    def whole_chain(self, recent: Chain) -> Chain | None:
        """None if blocks are missing. A view has one certified block, so its name is enough."""
        if len(recent) < RECENT_BLOCKS:
            return recent
        high = self.high
        # From the end, where the block nearly always is.
        places = (at for at in reversed(range(len(high))) if high[at] == recent[0])
        return next((high[:at] + recent for at in places), None)

    @upon(Proposal)
    def on_proposal(self, sender: str, proposal: Proposal) -> None:
        """{self} votes for block {view}{command} if it is safe, and learns its certificate."""
        if (chain := self.chain_or_ask(sender, proposal)) is not None:
            super().on_proposal(sender, proposal.but(certified=chain))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} counts the vote of {sender}; n - f votes certify block {view}{command}."""
        oldest = view_of(self.high)
        self.votes = {block: who for block, who in self.votes.items() if view_of(block) >= oldest}
        if (chain := self.chain_or_ask(sender, vote)) is not None:
            super().on_vote(sender, vote.but(certified=chain))

    @upon(NewView)
    def on_new_view(self, sender: str, message: NewView) -> None:
        """{self} learns that {sender} is in view {view}."""
        if (chain := self.chain_or_ask(sender, message)) is not None:
            super().on_new_view(sender, message.but(certified=chain))

    def chain_or_ask(self, sender: str, message: Proposal | Vote | NewView) -> Chain | None:
        chain = self.whole_chain(message.certified)
        if chain is None:
            why = narration.why_ask_for_blocks(self, sender, message)
            self.because(why)
            self.send(sender, self.status(), why)
        return chain

    # Catching up. It relies on the invariant that `high` extends `executed`, so that a number of
    # blocks says which blocks of `high` are committed.

    def status(self) -> Status:
        newest, pending = "".join(self.high[-1:]), self.missing_from(self.commands)
        return Status(self.now_in, len(self.executed), newest, pending)

    @timeout("status", title="status timer")
    def on_status_timeout(self) -> None:
        """{self} tells all replicas its view and the height of its executed chain."""
        self.broadcast(self.status(), narration.why_report(self))
        self.timed = 0
        self.end_event([])

    @upon(Status)
    def on_status(self, sender: str, status: Status) -> None:
        """{self} learns that {sender} is in view {view}."""
        self.note_commands(dict(status.pending))
        self.views[sender] = max(status.view, self.views.get(sender, 0))
        self.send_missing_blocks(sender, status)
        if status.executed > len(self.executed) and self.is_busy():
            # The status timer does not run while views go on, and the sender may propose no more.
            self.send(sender, self.status(), f"{self.name_of(sender)} has executed more blocks")
        actions = self.join_later_view()
        if not actions and sender == self.protocol.leader(self.now_in) and self.is_busy():
            new_view = NewView(self.now_in, self.proof_of(self.high))
            self.send(sender, new_view, narration.why_leader_lacks_new_view(self, sender))
        self.end_event(actions + self.propose_if_leader())

    def send_missing_blocks(self, receiver: str, status: Status) -> None:
        newest = (status.newest,) if status.newest else ()
        lacks_certificate = view_of(newest) < view_of(self.high) and self.is_busy()
        if status.executed >= len(self.executed) and not lacks_certificate:
            return
        shared = status.executed
        if status.newest in self.high:
            shared = self.high.index(status.newest) + 1
        # The receiver keeps only a chain that is newer than its own, so older blocks do not count.
        end = bisect_right(self.high, view_of(newest), shared, key=term_of) + BATCH_BLOCKS
        after, blocks = "".join(self.high[:shared][-1:]), self.high[shared:end]
        self.send(
            receiver,
            Blocks(after, blocks, len(self.executed)),
            narration.why_send_blocks(self, receiver),
        )

    @upon(Blocks)
    def on_blocks(self, sender: str, message: Blocks) -> None:
        """{self} receives blocks from {sender}, and has no further block to execute."""
        if message.after and message.after not in self.high:
            return
        shared = self.high.index(message.after) + 1 if message.after else 0
        chain, before = (*self.high[:shared], *message.blocks), self.status()
        self.high = max(self.high, chain, key=view_of)
        self.lock = max(self.lock, chain[:-1], key=view_of)
        actions = []
        if new := self.execute(self.proven_part(chain, message.committed)):
            why, action = narration.why_catch_up(self, sender, new)
            self.because(why)
            actions.append(action)
        if len(message.blocks) >= BATCH_BLOCKS and self.status() != before:
            self.send(sender, self.status(), f"{self.name_of(sender)} may have more blocks")
        self.end_event(actions + self.propose_if_leader())

    def proven_part(self, chain: Chain, committed: int) -> Chain:
        """The blocks to execute. If the batch ends before the sender's commit, its own last commit.

        Only a block that meets the commit rule itself is extended by all newer certified blocks.
        An ancestor of that block may have a newer rival, which could become `high`.
        """
        if committed <= len(chain):
            return chain[:committed]
        heights = reversed(range(len(self.executed), len(chain)))
        commits = (self.committed_blocks(term_of(chain[at]), chain[:at]) for at in heights)
        return next(filter(None, commits), ())

    # Synchronising the views

    def join_later_view(self) -> list[str]:
        """Of f + 1 replicas in later views, one is honest."""
        later = sorted((view for view in self.views.values() if view > self.now_in), reverse=True)
        if len(later) <= self.protocol.f:
            return []
        view = later[self.protocol.f]
        why = narration.why_join_view(self, view)
        self.because(why)
        return [f"moves to view {view}", *self.enter_view(view, why)]

    def may_leave_view(self) -> bool:
        """A replica waits for a quorum to reach its view, so that a minority cannot run ahead."""
        if max(self.voted, view_of(self.high)) >= self.now_in - 1:
            return True
        return 1 + sum(view >= self.now_in for view in self.views.values()) >= self.protocol.quorum

    def end_event(self, actions: list[str]) -> None:
        self.now_in = max(self.now_in, view_of(self.high) + 1)
        self.ready = {view: who for view, who in self.ready.items() if view >= self.now_in}
        self.last_executed = self.commands[-1:]
        super().end_event(actions)

    def set_view_timer(self) -> None:
        """The status timer runs instead while there is no command, or no quorum in the view."""
        timed = (self.now_in if self.may_leave_view() else WAITING) if self.is_busy() else IDLE
        if timed == self.timed:
            return
        self.timed, patience = timed, self.protocol.patience
        if timed == self.now_in:
            self.cancel_timer("status", why=f"{self.title} expects a block of view {timed}")
            ticks = patience * 2**self.failed
            self.set_timer("view", ticks, why=narration.why_set_view_timer(self))
        else:
            self.cancel_timer("view", why=f"{self.title} has executed every command that it knows"
                if timed == IDLE else f"a quorum must reach view {self.now_in} first")  # fmt: skip
            ticks = patience * (IDLE_TIMEOUTS if timed == IDLE else BUSY_TIMEOUTS)
            waits = f"{self.title} waits for a quorum to reach view {self.now_in}"
            why = "messages may have been lost" if timed == IDLE else waits
            self.set_timer("status", ticks, why=why)


def commands_in(chain: Chain | list[str]) -> str:
    """One letter for each block that is not empty."""
    return "".join(chain).translate(_WITHOUT_VIEWS_AND_EMPTY)
