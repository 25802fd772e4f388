"""PBFT for a long run: checkpoints, repeated messages, and replicas that catch up."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from protocols.kernel import Explanation, Message, durable, recovered, started, timeout, upon, whole
from protocols.services import quorums

from .._shared.byzantine.byzantine_replication import Client
from . import narration
from .constants import CHECKPOINT, NULL
from .rules import (
    Certificates,
    Commit,
    NewView,
    Prepare,
    PrePrepare,
    Replica,
    append_once,
    last_checkpoint,
    proposals,
)

if TYPE_CHECKING:
    from . import PBFT  # noqa: F401 (named in the base class of the client)

CHECKPOINT_NUMBERS = 4  # sequence numbers from one checkpoint to the next
BATCH_OPERATIONS = 12  # in one message to a replica that is behind


class Checkpoint(
    Message, label="Checkpoint {number}", reply=True,
    says="I have executed all operations up to sequence number {number}",
):  # fmt: skip
    """A replica tells all other replicas that it has reached a checkpoint."""

    number: int = whole(4, 8)


class Status(
    Message, label="status report", quiet=True,
    says="I am in view {view}, and have executed up to sequence number {executed}",
):  # fmt: skip
    """A replica tells all other replicas how far it is, so that they send what it has missed."""

    view: int
    entered: int
    executed: int
    is_waiting: bool


class Executed(
    Message, label="missed operations", reply=True,
    says="I have executed these operations from sequence number {first} on",
):  # fmt: skip
    """A replica reports operations to a replica that is behind, which needs f + 1 equal reports."""

    first: int = whole(1, 4)
    ops: tuple[str, ...]


class PersistentClient(Client["PBFT"]):
    """Requests one operation after the other, and repeats each until it has a result."""

    chips = ("result",)
    asking: str = durable("")
    results: dict[str, int] = durable({})  # so that it never uses an operation's name twice
    result: int | None = durable(None)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts, and repeats its open request if it has one."""
        if self.asking:
            self._ask(self.asking)
        elif not self.results:
            self.begin()

    def _believe(self, result: int) -> None:
        self.result = result
        super()._believe(result)

    def _wait(self) -> None:
        why = f"a faulty primary may ignore the request for operation {self._current}"
        self.set_timer("retry", 2 * self.protocol.patience, why=why)


class RecoveringReplica(Replica):
    """Persists what it has voted for, takes checkpoints, and asks for what it has missed."""

    chips = ("last_executed", "view")
    view: int = durable(0)
    entered: int = durable(0)
    accepted: dict[tuple[int, int], str] = durable({})
    votes: dict[tuple[Any, ...], list[str]] = durable({})
    certificates: dict[int, tuple[int, str]] = durable({})
    committed: dict[int, str] = durable({})
    executed: list[str] = durable([])
    wanted: dict[int, dict[str, Certificates]] = durable({})
    last_executed: str = durable("")
    stable: int = durable(0)  # the sequence number of the last stable checkpoint
    view_proof: tuple[tuple[str, Certificates], ...] = durable(())  # the ViewChanges of `entered`
    checkpoints: dict[str, int] = {}  # the newest of each replica
    reports: dict[str, dict[int, str]] = {}
    timed: int = 0  # the view for whose beginning the view timeout was set

    @started
    def on_start(self) -> None:
        """{self} starts in view 0."""
        self.set_status_timer()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its log, and asks what it has missed."""
        self.send_status(f"{self.title} may have missed messages while it was down")
        self.count_view_changes()

    # Checkpoints (§4.3)

    def low_watermark(self) -> int:
        return self.stable

    def execute(self) -> None:
        before = len(self.executed)
        super().execute()
        if len(self.executed) > before and not self.is_active_in(self.view):
            self.timed = 0  # executing cancels the timeout, but the new primary may still be faulty
            self.count_view_changes()
        self.after_execution(before)

    def after_execution(self, before: int) -> None:
        """`before` is how many operations the replica had executed."""
        if len(self.executed) == before:
            return
        self.last_executed = self.executed[-1]
        self.asked = [op for op in self.asked if op in self.pending]
        self.set_status_timer()
        number = len(self.executed) // CHECKPOINT_NUMBERS * CHECKPOINT_NUMBERS
        if number > before:
            self.send(
                self.other_replicas(),
                Checkpoint(number),
                narration.why_send_checkpoint(self, number),
            )
            self.count_checkpoint(self.id, number)

    @upon(Checkpoint)
    def on_checkpoint(self, sender: str, message: Checkpoint) -> None:
        """{self} learns that {sender} has reached checkpoint {number}."""
        self.count_checkpoint(sender, message.number)
        self.because(narration.why_count_checkpoint(self, message.number))

    def count_checkpoint(self, sender: str, number: int) -> None:
        """A checkpoint is stable with 2f + 1 replicas, because f + 1 of them can report it."""
        self.checkpoints[sender] = max(number, self.checkpoints.get(sender, 0))
        reached = sorted(self.checkpoints.values(), reverse=True)
        if len(reached) >= self.protocol.quorum:
            self.discard_up_to(min(reached[self.protocol.quorum - 1], len(self.executed)))

    def discard_up_to(self, number: int) -> None:
        """Keeps the votes for the checkpoint's own number, because more may still arrive."""
        stable = self.stable = max(number, self.stable)
        self.accepted = {key: op for key, op in self.accepted.items() if key[1] >= stable}
        self.votes = {key: who for key, who in self.votes.items() if key[2] >= stable}
        self.certificates = {key: one for key, one in self.certificates.items() if key >= stable}

    @upon(PrePrepare)
    def on_pre_prepare(self, sender: str, message: PrePrepare) -> None:
        """{self} accepts operation {op} for sequence number {number} from {sender}."""
        if message.number <= self.stable:
            self.because(narration.why_ignore_below_watermark(self, message))
        else:
            super().on_pre_prepare(sender, message)

    # View change (§4.4)

    def expect_execution(self, op: str) -> None:
        was_idle = not self.pending
        super().expect_execution(op)
        if was_idle and self.pending:
            self.set_status_timer()

    def set_view_timer(self, why: str) -> None:
        """The primary times out too, but later: its request may be the one that f others need."""
        doublings = self.failed + self.is_primary()
        self.set_timer("patience", self.protocol.patience * 2**doublings, why=why)

    def proof(self) -> Certificates:
        """The stable checkpoint stands for all certificates up to its number."""
        later = tuple(one for one in super().proof() if one[0] > self.stable)
        return ((self.stable, 0, CHECKPOINT), *later) if self.stable else later

    def send_view_change(self, view: int, why: Explanation) -> None:
        self.wanted = {one: those for one, those in self.wanted.items() if one >= view}
        super().send_view_change(view, why)

    def count_view_changes(self) -> None:
        """A replica that asks for a later view has also left this one, and counts for the timer."""
        if self.is_active_in(self.view):
            return
        requests = self.wanted.get(self.view, {})
        gone = {one for view, those in self.wanted.items() if view >= self.view for one in those}
        if self.is_primary() and len(requests) >= self.protocol.quorum:
            self.begin_view(requests)
        elif len(gone) >= self.protocol.quorum and self.timed < self.view:
            self.timed = self.view
            self.set_view_timer(narration.why_wait_for_new_view(self))

    @upon(NewView)
    def on_new_view(self, sender: str, message: NewView) -> None:
        """{self} receives the NewView from {sender} and enters view {view}."""
        super().on_new_view(self.primary(message.view), message)  # the primary has signed it

    def enter_view(self, message: NewView) -> None:
        self.view_proof = message.wanted
        self.discard_up_to(last_checkpoint(message.wanted))
        self.accepted = {}
        self.votes = {key: who for key, who in self.votes.items() if key[1] >= message.view}
        super().enter_view(message)

    def _only_repeats(self, message: Message | None) -> bool:
        """A new view votes again on executed operations. Diagrams draw these votes as quiet."""
        if not (isinstance(message, Prepare | Commit) and message.view):
            return False
        last = last_checkpoint(self.view_proof) + len(proposals(self.view_proof))
        return message.number <= min(last, len(self.executed))

    # Status messages and state transfer. A repeated ViewChange stays true, because a replica that
    # has left its view prepares nothing. Reports rely on Total order, and on the invariant that
    # f + 1 honest replicas have executed each stable checkpoint.

    def set_status_timer(self) -> None:
        """A replica with an open operation asks the others before it suspects the primary."""
        patience = self.protocol.patience
        ticks = patience * 2 // 3 if self.pending else 2 * patience
        self.set_timer("status", ticks, why="messages may have been lost")

    @timeout("status", title="status timer")
    def on_status_timeout(self) -> None:
        """{self} tells the other replicas its view and its last executed sequence number."""
        self.send_status(f"{self.title} has executed nothing for a while, and may be behind")

    def send_status(self, why: str) -> None:
        is_waiting = bool(self.pending) or not self.is_active_in(self.view)
        status = Status(self.view, self.entered, len(self.executed), is_waiting)
        self.send(self.other_replicas(), status, why)
        self.set_timer("status", 2 * self.protocol.patience, why="messages may have been lost")

    @upon(Status)
    def on_status(self, sender: str, status: Status) -> None:
        """{self} learns that {sender} is in view {view}, with last executed number {executed}."""
        lacks = f"{self.name_of(sender)} has not"
        if status.entered < self.entered and status.view <= self.entered:
            new_view = NewView(self.entered, self.view_proof, proposals(self.view_proof))
            self.send(sender, new_view, f"{lacks} entered view {self.entered}")
        # A replica that has executed the operation waits for nothing, but the quorum may need it.
        is_needed = status.is_waiting or status.executed > len(self.executed)
        if not self.is_active_in(self.view) and is_needed and status.entered < self.view:
            self.send(sender, self.view_change(), f"{lacks} entered view {self.view}")
        first = status.executed + 1
        if ops := self.report_from(first):
            self.send(sender, Executed(first, ops), f"{lacks} executed sequence number {first}")

    def report_from(self, first: int) -> tuple[str, ...]:
        """Lists a batch of executed numbers. A repeated request has its name, as in the Commits."""
        batch = enumerate(self.executed[first - 1 : first - 1 + BATCH_OPERATIONS], first)
        return tuple(self.committed.get(number, op) if op == NULL else op for number, op in batch)

    @upon(Executed)
    def on_executed(self, sender: str, message: Executed) -> None:
        """{self} receives a report of executed operations from {sender}."""
        self.reports[sender] = dict(enumerate(message.ops, message.first))
        self.because(narration.why_count_report(self))
        before, expected = len(self.executed), self.pending
        while (op := self.reported(len(self.executed) + 1)) is not None:
            append_once(self.executed, self.committed.setdefault(len(self.executed) + 1, op))
        if len(self.executed) == before:
            return
        new = self.executed[before:]
        self.because(narration.why_catch_up(self, new))
        self.failed = 0
        self.pending = [op for op in expected if op not in new]
        for op in expected:
            if op in new:
                self.send_reply(op)
        if self.is_active_in(self.view):
            self.cancel_timer("patience", why=f"{self.title} has caught up")
            if self.pending:
                self.set_view_timer(narration.why_wait_for_execution(self.pending[0]))
        self.after_execution(before)
        self.execute()
        if len(new) == BATCH_OPERATIONS:
            self.send_status("the other replicas may have executed more operations")

    def reported(self, number: int) -> str | None:
        """The operation that f + 1 replicas report for a sequence number; one of them is honest."""
        ops = Counter(report[number] for report in self.reports.values() if number in report)
        need = quorums.one_honest(self.protocol.f)
        return next((op for op, count in ops.items() if count >= need), None)
