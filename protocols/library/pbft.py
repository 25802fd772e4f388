"""Replicas execute the same operations in the same order, although some replicas may lie.

## The idea

A client wants correct results from a service even if some servers are Byzantine. A Byzantine server
may crash, lie or work together with other Byzantine servers. PBFT (Practical Byzantine Fault
Tolerance) runs the service on 3f + 1 replicas and tolerates f Byzantine replicas. One replica, the
primary, assigns a sequence number to every operation. The other replicas, the backups, check the
primary, because the primary may lie.

## How an operation is executed

The client sends a request to the primary. The primary tells all backups which sequence number the
operation gets (PrePrepare). Each backup that accepts the sequence number tells all other replicas
(Prepare). An operation is prepared at a replica when the primary and 2f backups confirm the same
sequence number for the operation. A replica that has prepared an operation sends a Commit to all
other replicas.

A replica executes the operation after receiving 2f + 1 Commits, including its own Commit. Replicas
execute the operations in the order of the sequence numbers, without gaps. Each replica sends the
result to the client. The client accepts a result that f + 1 replicas report, because at least one
of f + 1 replicas is honest.

## Why there are two rounds of votes

A quorum is a group of 2f + 1 replicas, and any two quorums share at least one honest replica. An
honest replica confirms only one operation for each sequence number in a view. Two different
operations can therefore never be prepared with the same sequence number in the same view.

The Commits protect an operation when the primary is replaced. If any honest replica has executed an
operation, a quorum has prepared the operation. Each new primary collects proofs from a quorum,
which contains at least one honest replica that has prepared the executed operation.

## How the primary is replaced

A view is a period with one fixed primary. Each backup starts a timeout when it receives a request.
If the operation is not executed before the timeout, the backup asks all replicas to change to the
next view (ViewChange). In the ViewChange, the backup proves which operations a quorum has confirmed
with the same sequence number.

A replica also asks for the next view if f + 1 other replicas have asked for the next view, because
at least one of f + 1 replicas is honest. When 2f + 1 replicas have asked for the next view, the
primary of the next view sends a NewView message, and the next view begins. The new primary must
propose every prepared operation again with the same sequence number.

## What is simplified here

The client signs all its operations before the run starts. A lying replica can therefore propose an
operation too early, but cannot invent an operation. The replicas take no checkpoints, so every new
view starts again at sequence number 1. A backup does not forward a request to the primary, because
the client repeats its request to all replicas.

## What to look for

- One operation costs 2n² − n + 1 messages with n replicas, because every replica sends two rounds
  of votes to every other replica. With four replicas, one operation costs 29 messages.
- A lying primary can delay an operation until the replicas change to the next view. A lying primary
  cannot make two honest replicas commit different operations for one sequence number.

## Sources

- M. Castro, B. Liskov: Practical Byzantine Fault Tolerance and Proactive Recovery. ACM Transactions
  on Computer Systems 20(4), 2002. https://doi.org/10.1145/571637.571640
- M. Castro, B. Liskov: Practical Byzantine Fault Tolerance. OSDI, 1999.
  https://www.usenix.org/conference/osdi-99/practical-byzantine-fault-tolerance
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations, pairwise
from typing import Any

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Action,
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
    Scene,
    Status,
    Tally,
    Timing,
    View,
    Violation,
    Waits,
    among,
    quantity,
    safety,
    signed,
    state_view,
    strategy,
    timeout,
    upon,
    usual_request,
    whole,
)
from protocols.services import byzantine_replication, quorums
from protocols.services.byzantine_replication import (
    CLIENT,
    OPERATIONS,
    Client,
    Executor,
    Reply,
    Request,
)
from protocols.services.verb_agreement import quantity_with_verb

NULL = "null"  # fills a sequence number for which no replica can have executed an operation
NUMBER_MAX = 9  # beyond the last commit (high watermark): a traitor cannot use up all numbers
PREPARE, COMMIT = "prepare", "commit"
Certificates = tuple[tuple[int, int, str], ...]  # sequence number, view, operation


class PrePrepare(Message, label="PrePrepare {op} as number {number}", tint="op"):
    """The primary tells all backups which sequence number an operation gets."""

    view: int
    number: int = whole(1, 4)
    op: str = among(*OPERATIONS)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"In view {self.view}, sequence number {self.number} belongs to {_named(self.op)}"


class Prepare(Message, label="Prepare {op}", tint="op"):
    """A backup tells all other replicas which operation it accepts for a sequence number."""

    view: int
    number: int
    op: str = among(*OPERATIONS)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I accept sequence number {self.number} for {_named(self.op)}"


class Commit(Message, label="Commit {op}", tint="op"):
    """A replica that has prepared an operation tells all other replicas."""

    view: int
    number: int
    op: str = among(*OPERATIONS)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I have prepared {_named(self.op)} with sequence number {self.number}"


class ViewChange(Message, label="ViewChange to view {view}"):
    """A replica asks for the next view and proves which operations it has prepared."""

    view: int
    prepared: Certificates = signed()

    def in_words(self, name_of: Callable[[str], str]) -> str:
        proofs = [f"{_named(op)} with sequence number {number}" for number, _, op in self.prepared]
        have = " and ".join(proofs) or "no operation"
        return f"I ask for a change to view {self.view}, and I have prepared {have}"


class NewView(Message, label="NewView: view {view}"):
    """The new primary starts a view and proves that 2f + 1 replicas have asked for the view."""

    view: int
    wanted: tuple[tuple[str, Certificates], ...] = signed()
    proposed: tuple[str, ...] = signed()

    def in_words(self, name_of: Callable[[str], str]) -> str:
        have = f"{len(self.wanted)} replicas have asked for view {self.view}"
        return f"I begin view {self.view} as the new primary, because {have}"


def _named(op: str) -> str:
    return "a null request" if op == NULL else f"operation {op}"


class Replica(Executor["PBFT"]):
    """Votes on sequence numbers, and executes the committed operations in their order."""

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
                number = max(given, default=0) + 1
                given[number] = self.accepted[self.view, number] = op
                pre_prepare = PrePrepare(self.view, number, op)
                self.send(self.other_replicas(), pre_prepare, why_assign(number, op))

    @upon(PrePrepare)
    def on_pre_prepare(self, sender: str, message: PrePrepare) -> None:
        """{self} accepts operation {op} for sequence number {number} from {sender}."""
        watermark = max(self.committed, default=0) + NUMBER_MAX
        if not self.is_active_in(message.view):
            self.because(why_ignore_other_view(self, message))
        elif sender != self.primary(self.view):
            self.because(why_ignore_backup(self, message))
        elif (message.view, message.number) in self.accepted:
            self.because(why_ignore_used_number(self, message))
        elif not 0 < message.number <= watermark:
            self.because(why_ignore_beyond_watermark(self, message, watermark))
        else:
            self.expect_execution(message.op)
            self.send_prepare(message.number, message.op)

    def send_prepare(self, number: int, op: str) -> None:
        """As a backup: accepts what the primary has assigned, and tells all other replicas."""
        self.accepted[self.view, number] = op
        why = why_prepare(self, number, op)
        self.because(why)
        self.send(self.other_replicas(), Prepare(self.view, number, op), why)
        self.store_vote(self.id, PREPARE, self.view, number, op)
        self.advance(number, op)

    @upon(Prepare)
    def on_prepare(self, sender: str, message: Prepare) -> None:
        """{self} receives a Prepare for operation {op} from {sender}."""
        if sender == self.primary(message.view):
            self.because(why_ignore_prepare_of_primary(self, message))
        else:
            self.count_vote(PREPARE, sender, message)

    @upon(Commit)
    def on_commit(self, sender: str, message: Commit) -> None:
        """{self} receives a Commit for operation {op} from {sender}."""
        self.count_vote(COMMIT, sender, message)

    def count_vote(self, phase: str, sender: str, vote: Prepare | Commit) -> None:
        self.store_vote(sender, phase, vote.view, vote.number, vote.op)
        self.because(why_count_vote(self, phase, sender, vote))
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
            why = why_commit(self, number, op)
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
        while len(order) + 1 in self.committed:
            order.append(self.committed[len(order) + 1])
        if self.mutated("no-order"):
            order = [self.committed[number] for number in sorted(self.committed)]
        new = [op for op in order[len(self.executed) :] if op not in (*self.executed, NULL)]
        self.executed = order
        self.pending = [op for op in self.pending if op not in order]
        for op in new:
            self.because(why_execute(self, op))
            self.send_reply(op)
        if new:
            self.failed = 0
            self.cancel_timer("patience", why=f"{self.title} has executed operation {new[-1]}")
            if self.pending:
                self.set_view_timer(why_wait_for_execution(self.pending[0]))

    def send_reply(self, op: str) -> None:
        result = self.executed.index(op) + 1
        self.send(CLIENT, Reply(self.view, op, result), why_reply(self, op, result))

    # View change (§4.4)

    def expect_execution(self, op: str) -> None:
        """From now on the replica measures the time until the operation is executed."""
        if op in (*self.executed, *self.pending, NULL):
            return
        if not self.pending and self.is_active_in(self.view):
            self.set_view_timer(why_wait_for_execution(op))
        self.pending.append(op)

    def set_view_timer(self, why: str) -> None:
        """Only backups have the timer; each failed view doubles it."""
        if not self.is_primary():
            self.set_timer("patience", self.protocol.patience * 2**self.failed, why=why)

    @timeout("patience", title="view timeout", countdown=True)
    def on_view_timeout(self) -> None:
        """{self} times out and asks for the next view."""
        self.send_view_change(self.view + 1, why_time_out(self))

    def send_view_change(self, view: int, why: Explanation) -> None:
        """Leaves the view, and tells all replicas which operations are prepared here."""
        self.view = view
        self.failed = min(self.failed + 1, 6)
        proof = tuple((number, *self.certificates[number]) for number in sorted(self.certificates))
        if self.mutated("no-proof"):
            proof = ()
        self.wanted.setdefault(view, {})[self.id] = proof
        self.because(why_ask_for_view(self, why))
        self.cancel_timer("patience", why=f"{self.title} has asked for view {view}")
        self.send(self.other_replicas(), ViewChange(view, proof), why)
        self.count_view_changes()

    @upon(ViewChange)
    def on_view_change(self, sender: str, message: ViewChange) -> None:
        """{self} learns that {sender} asks for a change to view {view}."""
        if message.view <= self.entered:
            self.because(why_ignore_old_view_change(self, message))
            return
        self.wanted.setdefault(message.view, {})[sender] = message.prepared
        later_views = [view for view in self.wanted if view > self.view]
        replicas_ahead = {one for view in later_views for one in self.wanted[view]}
        if len(replicas_ahead) > self.protocol.f:
            self.send_view_change(min(later_views), why_join_view_change(self))
        else:
            self.because(why_count_view_change(self, message))
            self.count_view_changes()

    def count_view_changes(self) -> None:
        """With 2f + 1 requests the new primary begins; the backups give it time to do so."""
        requests = self.wanted.get(self.view, {})
        if self.is_active_in(self.view) or len(requests) != self.protocol.quorum:
            return
        if not self.is_primary():
            self.set_view_timer(why_wait_for_new_view(self))
            return
        proofs = tuple((one, requests[one]) for one in self.replicas if one in requests)
        new_view = NewView(self.view, proofs, proposals(proofs))
        why = why_new_view(new_view)
        self.send(self.other_replicas(), new_view, why)
        self.because(why)
        self.narrate(f"{self.title} begins view {self.view} as the new primary.")
        self.enter_view(self.view, new_view.proposed)

    @upon(NewView)
    def on_new_view(self, sender: str, message: NewView) -> None:
        """{self} enters view {view} with {sender} as the primary."""
        proofs = message.wanted
        if message.view <= self.entered or message.view < self.view:
            self.because(why_ignore_other_view(self, message))
        elif sender != self.primary(message.view):
            self.because(why_ignore_new_view_of_backup(self, sender, message))
        elif len(proofs) < self.protocol.quorum or message.proposed != proposals(proofs):
            self.because(why_ignore_unproved_new_view(self, message))
        else:
            self.because(why_new_view(message))
            self.enter_view(message.view, message.proposed)

    def enter_view(self, view: int, proposed: tuple[str, ...]) -> None:
        self.view = self.entered = view
        self.wanted = {later: those for later, those in self.wanted.items() if later > view}
        self.cancel_timer("patience", why=f"view {view} has begun")
        self.pending = [op for op in self.pending if op in self.asked]  # requested by the client
        if self.pending:
            self.set_view_timer(why_wait_for_execution(self.pending[0]))
        if self.is_primary():
            for number, op in enumerate(proposed, 1):
                self.accepted[view, number] = op
            self.send_pre_prepares()
        else:
            for number, op in enumerate(proposed, 1):
                self.send_prepare(number, op)

    # What the page shows of a replica

    def shown_as(self) -> Status:
        """The role in the current view, or the view that this replica has asked for."""
        view = f"view {self.view}"
        if self.view != self.entered:
            return Status(
                "view change", f"to {view}", Lasting.WAITING, f"waits for {view} to begin"
            )
        if self.primary(self.view) == self.id:
            return Status("primary", view, Lasting.HOLDING, f"orders requests in {view}")
        return Status("backup", view)

    def waits_for(self) -> Waits | None:
        """For the next messages that an operation needs, or for the next view."""
        held = self.wanted.get(self.view, {})
        if self.view == self.entered:
            return self._next_needed() if self.pending else None
        missing = tuple(one for one in self.replicas if one not in held)
        more = max(0, self.protocol.quorum - len(held))
        requests = f"{quantity(more, 'more request')} for view {self.view}"
        return Waits(requests if more else f"view {self.view} to begin", missing)

    def current_number(self) -> int:
        """The first sequence number of this view that is not committed; else the last one."""
        numbers = sorted(number for view, number in self.accepted if view == self.view)
        return next((one for one in numbers if one not in self.committed), max(numbers, default=1))

    def matching_votes(self, number: int) -> dict[str, tuple[list[str], int]]:
        """For each phase: who has voted for the accepted operation, and how many must."""
        subject = (self.view, number, self.accepted.get((self.view, number)))
        return {
            "Prepare": (self.votes.get((PREPARE, *subject), []), self.protocol.quorum - 1),
            "Commit": (self.votes.get((COMMIT, *subject), []), self.protocol.quorum),
        }

    def _next_needed(self) -> Waits:
        number, primary = self.current_number(), self.primary(self.view)
        op = self.accepted.get((self.view, number))
        for phase, (voters, needed) in self.matching_votes(number).items():
            if op and number not in self.committed and len(voters) < needed:
                silent = [one for one in self.other_replicas() if one not in voters]
                senders = tuple(one for one in silent if phase == "Commit" or one != primary)
                return Waits(
                    f"{quantity(needed - len(voters), f'more {phase}')} for {_named(op)}", senders
                )
        return Waits("the next PrePrepare", () if primary == self.id else (primary,))


def proposals(wanted: tuple[tuple[str, Certificates], ...]) -> tuple[str, ...]:
    """What the new primary must propose: for each number what was prepared in the latest view.

    If no replica of a quorum has prepared an operation for a sequence number, no replica has
    executed one, and the sequence number gets a null request.
    """
    latest: dict[int, tuple[int, str]] = {}
    for _, proof in wanted:
        for number, view, op in proof:
            latest[number] = max(latest.get(number, (-1, "")), (view, op))
    return tuple(latest.get(i, (0, NULL))[1] for i in range(1, max(latest, default=0) + 1))


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Castro & Liskov 1999"
ASSIGN = f"{PAPER}, §4.2: the primary assigns a sequence number to each request"
CONFIRM = f"{PAPER}, §4.2: a backup that accepts a PrePrepare sends a Prepare to all replicas"
PREPARED = f"{PAPER}, §4.2: prepared means one PrePrepare and 2f matching Prepares"
COMMITTED = f"{PAPER}, §4.2: a replica executes a prepared operation after 2f + 1 Commits"
REPLY = f"{PAPER}, §4.2: after executing an operation, a replica sends a reply to the client"
TIMED_OUT = f"{PAPER}, §4.4: a backup whose timer expires asks for the next view"
NEW_VIEW = f"{PAPER}, §4.4: a new view begins when 2f + 1 replicas have asked for it"
JOINED = f"{PAPER}, §4.5.2: a replica asks for a new view if f + 1 replicas ask for one"


def why_assign(number: int, op: str) -> Explanation:
    return Explanation(f"operation {op} is requested, and sequence number {number} is free", ASSIGN)


def why_prepare(me: Replica, number: int, op: str) -> Explanation:
    primary = f"{me.name_of(me.primary(me.view))}, the primary,"
    return Explanation(f"{primary} has assigned sequence number {number} to {_named(op)}", CONFIRM)


def why_count_vote(me: Replica, phase: str, sender: str, vote: Prepare | Commit) -> Explanation:
    count = len(me.votes[phase, vote.view, vote.number, vote.op])
    need = me.protocol.quorum - 1 if phase == PREPARE else me.protocol.quorum
    votes = f"{quantity(count, vote.kind)} for {_named(vote.op)} with sequence number {vote.number}"
    receives = f"{me.title} receives a {vote.kind} for {_named(vote.op)} from {me.name_of(sender)}."
    return Explanation(f"{me.title} has {votes}, and needs at least {need}", "", receives)


def why_commit(me: Replica, number: int, op: str) -> Explanation:
    backups = quantity(len(me.votes.get((PREPARE, me.view, number, op), ())), "backup")
    why = f"the primary and {backups} have confirmed sequence number {number} for {_named(op)}"
    narration = f"{me.title} has prepared {_named(op)} with sequence number {number}."
    return Explanation(why, PREPARED, narration)


def why_execute(me: Replica, op: str) -> Explanation:
    why = f"at least {me.protocol.quorum} replicas have prepared operation {op}"
    return Explanation(why, COMMITTED, f"{me.title} executes operation {op}.")


def why_reply(me: Replica, op: str, result: int) -> Explanation:
    return Explanation(f"{me.title} has executed operation {op} at position {result}", REPLY)


def why_wait_for_execution(op: str) -> str:
    return f"a faulty primary may delay operation {op}"


def why_wait_for_new_view(me: Replica) -> str:
    return f"the primary of view {me.view} may be faulty and not begin the view"


def why_time_out(me: Replica) -> Explanation:
    late = f"view {me.view} did not begin"
    if me.pending:
        late = f"operation {me.pending[0]} was not executed"
    return Explanation(f"{late} before the view timeout", TIMED_OUT)


def why_join_view_change(me: Replica) -> Explanation:
    some = f"{me.protocol.f + 1} replicas have asked to leave view {me.view}"
    return Explanation(f"{some}, and at least one of them is honest", JOINED)


def why_ask_for_view(me: Replica, cause: Explanation) -> Explanation:
    narration = f"{me.title} asks for a change to view {me.view}, because {cause.why}."
    return cause._replace(narration=narration)


def why_count_view_change(me: Replica, message: ViewChange) -> Explanation:
    who = quantity_with_verb(len(me.wanted[message.view]), "replica")
    need = f"at least {me.protocol.quorum} must ask for it"
    return Explanation(f"{who} asked for view {message.view}, and {need}", NEW_VIEW)


def why_new_view(message: NewView) -> Explanation:
    why = f"{len(message.wanted)} replicas have asked for view {message.view}"
    return Explanation(why, NEW_VIEW)


def why_ignore_other_view(me: Replica, message: Message) -> Explanation:
    if me.view == me.entered:
        return _ignores(me, message, f"{me.title} is in view {me.view}")
    return _ignores(me, message, f"{me.title} is waiting for view {me.view} to begin")


def why_ignore_backup(me: Replica, message: PrePrepare) -> Explanation:
    primary = me.name_of(me.primary(me.view))
    return _ignores(me, message, f"{primary} is the primary of view {me.view}")


def why_ignore_used_number(me: Replica, message: PrePrepare) -> Explanation:
    op = me.accepted[message.view, message.number]
    held = f"operation {op} for sequence number {message.number}"
    return _ignores(me, message, f"{me.title} has already accepted {held}")


def why_ignore_beyond_watermark(me: Replica, message: PrePrepare, watermark: int) -> Explanation:
    return _ignores(me, message, f"sequence numbers go from 1 to {watermark}")


def why_ignore_prepare_of_primary(me: Replica, message: Prepare) -> Explanation:
    return _ignores(me, message, "the PrePrepare already counts as the vote of the primary")


def why_ignore_old_view_change(me: Replica, message: ViewChange) -> Explanation:
    return _ignores(me, message, f"{me.title} has already entered view {me.entered}")


def why_ignore_new_view_of_backup(me: Replica, sender: str, message: NewView) -> Explanation:
    return _ignores(me, message, f"{me.name_of(sender)} is not the primary of that view")


def why_ignore_unproved_new_view(me: Replica, message: NewView) -> Explanation:
    return _ignores(me, message, "the proposed operations do not match the proofs")


def _ignores(me: Replica, message: Message, why: str) -> Explanation:
    return Explanation(why, "", f"{me.title} ignores the {message.kind}, because {why}.")


@strategy
def equivocate(lie: Lie) -> Message | None:
    """A lying primary sends the last replica a different operation, and then sends nothing more."""
    if not isinstance(lie.message, PrePrepare):
        return None
    other = dict(pairwise(OPERATIONS)).get(lie.message.op, OPERATIONS[0])
    return lie.message.but(op=other) if lie.to == lie.node.everyone[-1] else lie.message


@strategy
def mislead(lie: Lie) -> Message | None:
    """A primary gives the backups different sequence numbers; a replica reports a wrong result."""
    message = lie.message
    if isinstance(message, PrePrepare):
        backups = [one for one in lie.node.others if one != CLIENT]
        # With three numbers, none gets the 2f Prepares that it needs.
        return message.but(number=message.number + backups.index(lie.to) % 3)
    if isinstance(message, Reply):
        return message.but(result=message.result + 1)
    if isinstance(message, Request):  # the client is the traitor
        return message.but(op=dict(pairwise(OPERATIONS)).get(message.op, OPERATIONS[0]))
    return message


class PBFT(byzantine_replication.ReplicatedService):
    """Normal case and view change; no checkpoints."""

    title = "PBFT"
    family = "Consensus"
    shelf = 28
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; senders and proofs are verified"
    faults = frozenset(Fault)
    roles, layout = (Client, Replica), "star: Client"
    messages = (Request, PrePrepare, Prepare, Commit, Reply, ViewChange, NewView)
    own_strategies = (equivocate, mislead)
    cost = byzantine_replication.cost(
        "2n²−n+1, n = 3f+1", f"{PAPER}, §4.2", lambda n: 2 * n * n - n + 1
    )

    @property
    def quorum(self) -> int:
        """2f + 1 of 3f + 1: any two quorums share f + 1 replicas, so at least one honest one."""
        enough = quorums.byzantine_quorum(quorums.nodes_needed(self.f), self.f)
        if self.mutated("small-quorum"):
            return enough - 1
        return enough

    def tolerates(self) -> Budget:
        """Up to f faulty replicas; safety needs nothing else, not even messages in time."""
        budget = quorums.byzantine_budget(self.f, self.faults, quorums.nodes_needed(self.f))
        return budget._replace(exempt=frozenset({byzantine_replication.CLIENT}))

    def result_of(self, view: View) -> str:
        """What is executed, and the new primary after a view change."""
        executed = byzantine_replication.executed_in_words(view)
        newest = max(view.honest(Replica), key=lambda one: one.entered, default=None)
        if newest is None or not newest.entered:
            return executed
        primary = newest.name_of(newest.primary(newest.entered))
        return f"{primary} took over. {executed}"

    @usual_request("submit", "Request an operation", "")
    def clients(self, view: View) -> list[Client[PBFT]]:
        return list(view.each(Client))

    @state_view("Who has a quorum?", held="voter", final="quorum reached")
    def quorum_votes(self, view: Scene) -> Tally:
        """Each replica's current sequence number, in its own view."""
        rows, notes, asking = {}, {}, []
        for one in view.each(Replica):
            number = one.current_number()
            op = one.accepted.get((one.view, number))
            rows[one.id] = (Cell(op, op) if op else Cell(state=MISSING), one.matching_votes(number))
            if one.view == one.entered:
                notes[one.id] = f"view {one.view}, no. {number}"
            else:
                requests = f"{len(one.wanted.get(one.view, ()))} of {self.quorum}"
                asking.append(f"{one.title} has {requests} requests for view {one.view}.")
        return Tally(rows, notes=notes, caption=asking[0] if asking else "")

    @state_view(
        "What has each replica executed?", final="executed", held="committed",
        gone="lost in a crash", keep=GONE,
    )  # fmt: skip
    def executions(self, view: Scene) -> Grid | None:
        """Appears with the first commit."""
        rows: dict[int, dict[str, Cell]] = {}
        for one in view.each(Replica):
            for number, op in (one.committed | dict(enumerate(one.executed, 1))).items():
                state = FINAL if number <= len(one.executed) else HELD
                rows.setdefault(number, {})[one.id] = Cell(op, op, state, derived=True)
        moments = {
            (number, op): Cell(op, op, FINAL, f"first to commit {op} as number {number}")
            for one in view.honest(Replica)
            for number, op in one.committed.items()
        }
        columns = {one.id: one.title for one in view.each(Replica)}
        titles = {number: f"No. {number}" for number in rows}
        grid = Grid(dict(sorted(rows.items())), columns, titles=titles, moments=moments)
        return grid if rows else None

    @safety(
        "No two honest replicas commit different operations for one sequence number",
        title="Agreement",
    )
    def agreement(self, view: View) -> str | None:
        for one, two in combinations(view.honest(Replica), 2):
            for number, op in one.committed.items():
                if (other := two.committed.get(number, op)) != op:
                    said = f"{one.title} has committed operation {op} for sequence number {number}"
                    said = f"{said}, but {two.title} has committed operation {other}."
                    cells = {
                        (number, r.id): f"{r.title} committed {r.committed[number]}"
                        for r in (one, two)
                    }
                    return Violation(said, one.id, two.id, cells=cells)
        return None

    same_order = byzantine_replication.same_order
    believed = byzantine_replication.believed
    answered = byzantine_replication.answered

    mutations = {
        "small-quorum": Mutation("Replicas wait for only 2f votes instead of 2f + "
            "1", "Two groups of 2f replicas may "
            "share no honest replica, so honest replicas can commit different operations.",
            ("agreement",)),
        "no-proof": Mutation("Replicas ask for a new view without proofs", "The new primary may "
            "assign a used sequence number to another operation.", ("agreement",)),
        "no-order": Mutation("Replicas do not execute operations in the order of their numbers",
            "A replica may execute sequence number 2 while sequence number 1 is still missing.",
            ("same_order",)),
    }  # fmt: skip

    free_play = FreePlay(strategy="mislead")

    ALONE = (
        "".join(f"&do=drop:{one}.Commit" for one in ("0~2", "0~3", "1~2", "1~3")) + "&do=crash:0@6"
    )

    presets = (
        Preset("equivocate", "The primary equivocates and is replaced", "do=traitor:0:equivocate",
            "Replica 0, the primary, sends operation a to Replicas 1 and 2, but operation b to "
            "Replica 3. No honest replica can execute an operation until Replica 1 becomes the "
            "primary.",
            "Let the primary send operation b to Replica 2 too: all replicas then execute "
            "operation b first.", at=4,
            action=Action("Send operation b to Replica 2 too", "&do=say:0~2.PrePrepare:op=b",
                ("same_order=holds", '1.executed=["b", "a"]'))),
        Preset("normal", "Normal case: pre-prepare, prepare, commit", "",
            "The client requests operation a, and all four replicas execute it. The run needs 29 "
            "messages, and the client has its result at tick 5.",
            "Set “Byzantine faults tolerated (f)” to 2: the run then needs 92 messages.",
            action=Action("Tolerate two faulty replicas", "f=2", ("sent=92",))),
        Preset("silent-backup", "One silent backup is tolerated", "do=traitor:3:silent",
            "Replica 3 sends nothing. The other three replicas are a quorum, and the client gets "
            "its result.",
            "Make Replica 2 lie with the strategy “silent” as well: the other two replicas are "
            "not a quorum, and the client gets no result.",
            action=Action("Make Replica 2 silent too", "&do=traitor:2:silent",
                ("answered=violated",))),
        Preset("dead-primary", "View change after the primary crashes", "do=crash:0@0",
            "Replica 0, the primary, has crashed. The client sends its request to all replicas, "
            "the backups time out, and Replica 1 becomes the primary and completes the operation.",
            "Crash Replica 1 at tick 20 as well: two replicas are not a quorum, so the client gets "
            "no result.",
            action=Action("Crash Replica 1 too", "&do=crash:1@20", ("answered=violated",))),
        Preset("skipped-number", "The primary skips a sequence number",
            "do=traitor:0:person&do=say:0~1.PrePrepare:number=2&do=say:0~2.PrePrepare:number=2"
            "&do=say:0~3.PrePrepare:number=2",
            "Replica 0, the primary, assigns sequence number 2 to operation a and never uses "
            "number 1. In view 1, a null request fills the gap, and all replicas execute operation "
            "a.",
            "Set “Operations” to 2: operation b then gets sequence number 3, because number 2 is "
            "already used.",
            action=Action("Request a second operation", "&requests=2",
                ('1.executed=["null", "a", "b"]',))),
        Preset("two-silent", "Two silent backups prevent a quorum",
            "do=traitor:2:silent&do=traitor:3:silent",
            "Replicas 2 and 3 send nothing. Replicas 0 and 1 get only one Prepare but need two, so "
            "no replica executes the operation.",
            "Make Replica 3 honest: three replicas are a quorum, and the client gets its result.",
            action=Action("Make Replica 3 honest", "do=traitor:2:silent", ("answered=holds",))),
        Preset("small-quorum", "A quorum of two lets replicas disagree",
            "mutation=small-quorum&do=traitor:0:person&do=say:0~2.PrePrepare:op=b"
            "&do=say:0~3.PrePrepare:op=b",
            "The primary sends operation a to Replica 1, and operation b to Replicas 2 and 3. Two "
            "votes count as a quorum, so honest replicas execute different operations.",
            "Fix the bug: a quorum then needs three votes, and all replicas execute operation b "
            "first.",
            action=Action("Fix the bug",
                "do=traitor:0:person&do=say:0~2.PrePrepare:op=b&do=say:0~3.PrePrepare:op=b",
                ("agreement=holds", '1.executed=["b", "a"]'))),
        Preset("no-proof", "A view change reuses a sequence number",
            "until=27&requests=2&mutation=no-proof" + ALONE,
            "Replicas 0 and 1 execute operation a with sequence number 1, and Replica 0 crashes. "
            "The new primary gets no proof of operation a and assigns number 1 to operation b.",
            "Fix the bug: the new primary then gets the proof, and operation a keeps sequence "
            "number 1.",
            action=Action("Fix the bug", f"until=27&requests=2{ALONE}",
                ("agreement=holds", '2.executed=["a", "b"]'))),
        Preset("no-order", "A replica executes operations out of order",
            "requests=2&mutation=no-order&do=drop:0~3.PrePrepare",
            "Replica 3 does not receive the PrePrepare for operation a and executes operation b "
            "immediately, without waiting for operation a. The other replicas execute operation a "
            "first.",
            "Fix the bug: Replica 3 then waits for sequence number 1 and executes nothing.",
            action=Action("Fix the bug", "requests=2&do=drop:0~3.PrePrepare",
                ("same_order=holds", "3.executed=[]"))),
    )  # fmt: skip
