"""PBFT: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Explanation, Message, among, signed, timeout, upon, whole

from .._shared.byzantine.byzantine_replication import CLIENT, OPERATIONS, Executor, Reply, Request
from . import narration
from .constants import CHECKPOINT, COMMIT, NULL, PREPARE

if TYPE_CHECKING:
    from . import PBFT

NUMBER_MAX = 9  # beyond the last commit (high watermark): a traitor cannot use up all numbers
Certificates = tuple[tuple[int, int, str], ...]  # sequence number, view, operation


class PrePrepare(Message, label="PrePrepare {op} as number {number}"):
    """The primary tells all backups which sequence number an operation gets."""

    view: int
    number: int = whole(1, 4)
    op: str = among(*OPERATIONS)


class Prepare(Message, label="Prepare {op}"):
    """A backup tells all other replicas which operation it accepts for a sequence number."""

    view: int
    number: int
    op: str = among(*OPERATIONS)


class Commit(Message, label="Commit {op}"):
    """A replica that has prepared an operation tells all other replicas."""

    view: int
    number: int
    op: str = among(*OPERATIONS)


class ViewChange(Message, label="ViewChange to view {view}"):
    """A replica asks for the next view and proves which operations it has prepared."""

    view: int
    prepared: Certificates = signed()


class NewView(Message, label="NewView: view {view}"):
    """The new primary starts a view and proves that 2f + 1 replicas have asked for the view."""

    view: int
    wanted: tuple[tuple[str, Certificates], ...] = signed()
    proposed: tuple[str, ...] = signed()


class Replica(Executor["PBFT"], added=("early",)):
    """Votes on sequence numbers, and executes the committed operations in their order."""

    player_rule = (
        "The primary gives the client's operation the next free sequence number. "
        "Name that operation in your Prepare and Commit, also under a new primary. "
        "The result is the number of operations that you have executed."
    )
    chips = ("executed", "view")
    display = {**Executor.display, "votes": "senders"}
    view: int = 0
    entered: int = 0
    accepted: dict[tuple[int, int], str] = {}
    votes: dict[tuple[Any, ...], list[str]] = {}
    certificates: dict[int, tuple[int, str]] = {}
    committed: dict[int, str] = {}
    asked: list[str] = []
    pending: list[str] = []
    wanted: dict[int, dict[str, Certificates]] = {}
    failed: int = 0
    early: dict[tuple[int, int], str] = {}  # PrePrepares that have overtaken their NewView

    @property
    def replicas(self) -> tuple[str, ...]:
        return tuple(one for one in self.everyone if one != CLIENT)

    def primary(self, view: int) -> str:
        return self.replicas[view % len(self.replicas)]

    def other_replicas(self) -> tuple[str, ...]:
        return tuple(one for one in self.replicas if one != self.id)

    def is_primary(self) -> bool:
        return self.primary(self.view) == self.id

    def is_active_in(self, view: int) -> bool:
        """The replica has entered this view, and has not asked to leave it."""
        return self.view == self.entered == view

    def may_enter(self, view: int) -> bool:
        return view > self.entered and view >= self.view

    # Normal case (§4.2)

    @upon(Request)
    def on_request(self, sender: str, request: Request) -> None:
        """{self} receives the request for operation {op}."""
        if request.op in self.executed:
            self.send_reply(request.op)
        self.asked = sorted({*self.asked, request.op})
        self.expect_execution(request.op)
        if self.is_active_in(self.view) and self.is_primary():
            self.send_pre_prepares()

    def send_pre_prepares(self) -> None:
        """As the primary: gives the next sequence number to each operation that has none."""
        given = {number: op for (view, number), op in self.accepted.items() if view == self.view}
        for op in self.pending:
            if op not in given.values():
                number = max([*given, self.low_watermark()]) + 1
                given[number] = self.accepted[self.view, number] = op
                pre_prepare = PrePrepare(self.view, number, op)
                why = narration.why_assign(self, number, op)
                self.send(self.other_replicas(), pre_prepare, why)

    def low_watermark(self) -> int:
        """The last sequence number that may not be used again; 0 without checkpoints."""
        return 0

    @upon(PrePrepare)
    def on_pre_prepare(self, sender: str, message: PrePrepare) -> None:
        """{self} accepts operation {op} for sequence number {number} from {sender}."""
        watermark = max(self.committed, default=0) + NUMBER_MAX
        if self.may_enter(message.view) and sender == self.primary(message.view):
            # Nobody repeats a PrePrepare. Keeping it is safe, because the network may delay it too.
            self.early.setdefault((message.view, message.number), message.op)
            self.because(narration.why_keep_pre_prepare(self, message))
        elif not self.is_active_in(message.view):
            self.because(narration.why_ignore_other_view(self, message))
        elif sender != self.primary(self.view):
            self.because(narration.why_ignore_backup(self, message))
        elif (message.view, message.number) in self.accepted:
            self.because(narration.why_ignore_used_number(self, message))
        elif not 0 < message.number <= watermark:
            self.because(narration.why_ignore_beyond_watermark(self, message, watermark))
        else:
            self.expect_execution(message.op)
            self.send_prepare(message.number, message.op)

    def send_prepare(self, number: int, op: str) -> None:
        """As a backup: accepts what the primary has assigned, and tells all other replicas."""
        self.accepted[self.view, number] = op
        why = narration.why_prepare(self, number, op)
        self.because(why)
        self.send(self.other_replicas(), Prepare(self.view, number, op), why)
        self.store_vote(self.id, PREPARE, self.view, number, op)
        self.advance(number, op)

    @upon(Prepare)
    def on_prepare(self, sender: str, message: Prepare) -> None:
        """{self} counts the Prepare of {sender}, and sends a Commit once it has prepared {op}."""
        if sender == self.primary(message.view):
            self.because(narration.why_ignore_prepare_of_primary(self, message))
        else:
            self.count_vote(PREPARE, sender, message)

    @upon(Commit)
    def on_commit(self, sender: str, message: Commit) -> None:
        """{self} counts the Commit of {sender}, and commits {op} with 2f + 1 Commits."""
        self.count_vote(COMMIT, sender, message)

    def count_vote(self, phase: str, sender: str, vote: Prepare | Commit) -> None:
        self.store_vote(sender, phase, vote.view, vote.number, vote.op)
        self.because(narration.why_count_vote(self, phase, sender, vote))
        if self.is_active_in(vote.view):
            self.advance(vote.number, vote.op)

    def store_vote(self, voter: str, phase: str, view: int, number: int, op: str) -> None:
        voters = self.votes.setdefault((phase, view, number, op), [])
        if voter not in voters:
            voters.append(voter)

    def advance(self, number: int, op: str) -> None:
        """Prepares, commits and executes an operation as far as the votes allow."""
        if not self.prepared(number, op):
            return
        if self.certificates.get(number) != (self.view, op):
            self.certificates[number] = (self.view, op)
            why = narration.why_commit(self, number, op)
            self.because(why)
            self.send(self.other_replicas(), Commit(self.view, number, op), why)
            self.store_vote(self.id, COMMIT, self.view, number, op)
        if self.has_commit_quorum(number, op):  # the paper's committed-local
            self.committed.setdefault(number, op)
            self.execute()

    def prepared(self, number: int, op: str) -> bool:
        """The replica has the PrePrepare, and 2f matching Prepares from backups."""
        has_pre_prepare = self.accepted.get((self.view, number)) == op
        prepares = self.votes.get((PREPARE, self.view, number, op), ())
        return has_pre_prepare and len(prepares) >= self.protocol.quorum - 1

    def has_commit_quorum(self, number: int, op: str) -> bool:
        """The replica has 2f + 1 matching Commits, its own included."""
        return len(self.votes.get((COMMIT, self.view, number, op), ())) >= self.protocol.quorum

    def execute(self) -> None:
        """In the order of the sequence numbers, without gaps; an operation takes effect once."""
        order = list(self.executed)
        if self.mutated("no-order"):
            order = []
            for number in sorted(self.committed):
                append_once(order, self.committed[number])
        else:
            while op := self.committed.get(len(order) + 1):
                if op != NULL and op in order:
                    self.because(narration.why_skip_repetition(self, op, len(order) + 1))
                append_once(order, op)
        new = [op for op in order[len(self.executed) :] if op not in (*self.executed, NULL)]
        self.executed = order
        self.pending = [op for op in self.pending if op not in order]
        for op in new:
            self.because(narration.why_execute(self, op))
            self.send_reply(op)
        if new:
            self.failed = 0
            self.cancel_timer("patience", why=f"{self.title} has executed operation {new[-1]}")
            if self.pending:
                self.set_view_timer(narration.why_wait_for_execution(self.pending[0]))

    def _operations(self) -> list[str]:
        return [op for op in self.executed if op != NULL]

    def send_reply(self, op: str) -> None:
        result = self.executed.index(op) + 1
        self.send(CLIENT, Reply(self.view, op, result), narration.why_reply(self, op, result))

    # View change (§4.4)

    def expect_execution(self, op: str) -> None:
        """From now on the replica measures the time until the operation is executed."""
        if op in (*self.executed, *self.pending, NULL):
            return
        if not self.pending and self.is_active_in(self.view):
            self.set_view_timer(narration.why_wait_for_execution(op))
        self.pending.append(op)

    def set_view_timer(self, why: str) -> None:
        """Only backups have the timer; each failed view doubles it."""
        if not self.is_primary():
            self.set_timer("patience", self.protocol.patience * 2**self.failed, why=why)

    @timeout("patience", title="view timeout", countdown=True)
    def on_view_timeout(self) -> None:
        """{self} times out and asks for the next view."""
        self.send_view_change(self.view + 1, narration.why_time_out(self))

    def send_view_change(self, view: int, why: Explanation) -> None:
        """Leaves the view, and tells all replicas which operations are prepared here."""
        self.view = view
        self.failed += 1
        self.wanted.setdefault(view, {})[self.id] = self.proof()
        self.because(narration.why_ask_for_view(self, why))
        self.cancel_timer("patience", why=f"{self.title} has asked for view {view}")
        self.send(self.other_replicas(), self.view_change(), why)
        self.count_view_changes()

    def proof(self) -> Certificates:
        if self.mutated("no-proof"):
            return ()
        return tuple((number, *self.certificates[number]) for number in sorted(self.certificates))

    def view_change(self) -> ViewChange:
        return ViewChange(self.view, self.wanted[self.view][self.id])

    @upon(ViewChange)
    def on_view_change(self, sender: str, message: ViewChange) -> None:
        """{self} learns that {sender} asks for a change to view {view}."""
        if message.view <= self.entered:
            self.because(narration.why_ignore_old_view_change(self, message))
            return
        self.wanted.setdefault(message.view, {})[sender] = message.prepared
        later_views = [view for view in self.wanted if view > self.view]
        replicas_ahead = {one for view in later_views for one in self.wanted[view]}
        if len(replicas_ahead) > self.protocol.f:
            self.send_view_change(min(later_views), narration.why_join_view_change(self))
        else:
            self.because(narration.why_count_view_change(self, message))
            self.count_view_changes()

    def count_view_changes(self) -> None:
        """With 2f + 1 requests the new primary begins; the backups give it time to do so."""
        requests = self.wanted.get(self.view, {})
        if self.is_active_in(self.view) or len(requests) != self.protocol.quorum:
            return
        if self.is_primary():
            self.begin_view(requests)
        else:
            self.set_view_timer(narration.why_wait_for_new_view(self))

    def begin_view(self, requests: dict[str, Certificates]) -> None:
        proofs = tuple((one, requests[one]) for one in self.replicas if one in requests)
        new_view = NewView(self.view, proofs, proposals(proofs))
        why = narration.why_new_view(new_view)
        self.send(self.other_replicas(), new_view, why)
        self.because(why)
        self.narrate(f"{self.title} begins view {self.view} as the new primary.")
        self.enter_view(new_view)

    @upon(NewView)
    def on_new_view(self, sender: str, message: NewView) -> None:
        """{self} enters view {view} with {sender} as the primary."""
        proofs = message.wanted
        if not self.may_enter(message.view):
            self.because(narration.why_ignore_other_view(self, message))
        elif sender != self.primary(message.view):
            self.because(narration.why_ignore_new_view_of_backup(self, sender, message))
        elif len(proofs) < self.protocol.quorum or message.proposed != proposals(proofs):
            self.because(narration.why_ignore_unproved_new_view(self, message))
        else:
            self.because(narration.why_new_view(message))
            self.enter_view(message)

    def enter_view(self, message: NewView) -> None:
        view = self.view = self.entered = message.view
        proposed = enumerate(message.proposed, last_checkpoint(message.wanted) + 1)
        self.wanted = {later: those for later, those in self.wanted.items() if later > view}
        self.cancel_timer("patience", why=f"view {view} has begun")
        self.pending = [op for op in self.pending if op in self.asked]  # requested by the client
        if self.pending:
            self.set_view_timer(narration.why_wait_for_execution(self.pending[0]))
        if self.is_primary():
            for number, op in proposed:
                self.accepted[view, number] = op
            self.send_pre_prepares()
        else:
            for number, op in proposed:
                self.send_prepare(number, op)
        early, self.early = self.early, {}
        for (its_view, number), op in early.items():
            self.on_pre_prepare(self.primary(its_view), PrePrepare(its_view, number, op))
        if early:
            self.narrate(narration.why_check_kept(self))


def append_once(executed: list[str], op: str) -> None:
    """Appends the operation, or a null request if the operation is already executed.

    A primary that lies or is behind may give a request a second sequence number. All honest
    replicas have the same earlier operations, so all of them skip the same repetition.
    """
    executed.append(NULL if op in executed else op)


def proposals(wanted: tuple[tuple[str, Certificates], ...]) -> tuple[str, ...]:
    """What the new primary must propose: for each number what was prepared in the latest view.

    If no replica of a quorum has prepared an operation for a sequence number, no replica has
    executed one, and the sequence number gets a null request.
    """
    latest: dict[int, tuple[int, str]] = {}
    for _, proof in wanted:
        for number, view, op in proof:
            latest[number] = max(latest.get(number, (-1, "")), (view, op))
    numbers = range(last_checkpoint(wanted) + 1, max(latest, default=0) + 1)
    return tuple(latest.get(number, (0, NULL))[1] for number in numbers)


def last_checkpoint(wanted: tuple[tuple[str, Certificates], ...]) -> int:
    """The sequence number after which a new view begins: the paper's min-s."""
    stable = (number for _, proof in wanted for number, _, op in proof if op == CHECKPOINT)
    return max(stable, default=0)
