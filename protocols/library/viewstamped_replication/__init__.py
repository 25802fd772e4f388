"""A primary orders the clients' operations; if it fails, a view change installs the next primary.

## The idea

Viewstamped Replication (VR) keeps a service running on 2f + 1 replicas while up to f of them have
crashed. All replicas execute the same operations in the same order. The replicas move through
numbered views, and they take turns as the primary: with three replicas, R0 is the primary of view
0, R1 of view 1, R2 of view 2, and R0 again of view 3. The other replicas are backups.

Raft elects a server that already has an up-to-date log. In VR, the view number decides who the next
primary is, and that replica fetches an up-to-date log from the others. VR also keeps the log only
in memory: a replica that restarts gets its log back from the primary.

## Normal operation

A client sends a Request to the primary. The primary appends the operation to its log and sends
Prepare to the backups. The position in the log is the operation's op-number. A backup appends the
operations in the order of their op-numbers and answers with PrepareOk. When f backups have
answered, a majority of the replicas has the operation, which is then committed. The primary
executes the operation and sends a Reply. The backups learn of the commit from the next Prepare, or
from a Commit message, which is also the primary's heartbeat.

A client that receives no Reply in time sends its request to all replicas. The primary recognises a
resent request by the client's request number and does not append the operation again.

## View change

A backup that hears nothing from the primary moves to the next view and sends StartViewChange. From
then on, the backup ignores the old primary. Every replica that learns of the view change joins it.
After receiving StartViewChange from f other replicas, a replica sends its log to the new primary in
a DoViewChange message. The message also names the replica's latest normal view: the last view in
which the replica was in normal operation.

The new primary waits for f + 1 logs, including its own. The new primary chooses the log with the
latest normal view; if several logs tie, it chooses the longest. The new primary sends the chosen
log to the backups in StartView. No committed operation is lost, because the majority that stored
the operation and the majority that sent its logs have a replica in common. The chosen log either
extends or equals the log of this common replica, or comes from a later view, whose log also
contains the committed operation. If the new primary is down too, the replicas time out again and
move to the next view.

## Recovery

A restarted replica has forgotten which operations it has confirmed, so it must not count towards a
majority. The restarted replica sends Recovery with a nonce, a number that it has never used before.
The replica takes part again when f + 1 other replicas have answered with that nonce. One answer
must come from the primary of the latest view that the answers mention. The recovering replica
copies the log of that primary. A restarted replica counts as failed until it has recovered. If a
majority of the replicas has failed at the same time, no replica can recover, and the service stops
for good. An operation that only the failed replicas had is lost.

## State transfer

A backup that has missed operations asks the primary for them with GetState and receives them in
NewState. A backup that has missed the start of a view asks for everything after its last committed
operation, because the view change may have replaced the rest of its log.

## How this model differs from its source

This model follows Liskov and Cowling's “Viewstamped Replication Revisited” (2012), with two
corrections:

- In the paper, a backup that has missed a view change removes the end of its log before it asks
  for the new log. Jack Vanlightly showed with a TLA+ model that this early removal can lose a
  committed operation. Here, the backup changes its log and its view together, when NewState
  arrives. One of the deliberate bugs restores the paper's early removal of the log's end.
- In the paper, a replica writes nothing to disk during a view change. Michael, Ports, Sharma and
  Szekeres showed that this recovery protocol is unsafe: a replica can forget that it has joined a
  view change. Here, a replica saves its view number and never recovers into an earlier view. Its
  Recovery message makes replicas in earlier views move to the saved view. With “Save the view
  number to disk” turned off, the simulation follows the paper and is safe only if at most one
  replica ever crashes.

The model also simplifies the protocol:

- There is no reconfiguration, no checkpoint and no batching. Messages carry whole logs.
- Operations are letters and have no results. The primary looks for a resent request in its log
  instead of a separate client table. In a node's fields, a@c1.2 is operation a, request 2 of C1. A
  client saves its requests to disk and resends its unanswered request after a restart; in the
  paper, the client asks the replicas for its latest request number.
- The paper leaves open how lost messages are resent. Here, the primary resends its last Prepare in
  place of a heartbeat, and a view change that loses too many messages times out.
- A backup asks only the primary for missed operations; in the paper, any replica may help.
- The page counts every replica that has ever crashed as faulty, even after its recovery.
- The fields “executed” and “executed_in” are history variables: no rule of the protocol reads them.

## What to look for

- One operation takes 2n messages with n replicas, including the Request and the Reply.
- A view change after the crash of the primary takes n² − 2 messages.
- The new primary may have the shortest log of all. The new primary then adopts the log of another
  replica.
- A primary that cannot reach a majority still appends operations, but cannot commit them.
- A replica that restarts has an empty log, and ignores everything except the answers to its
  Recovery message.

## Sources

- B. Liskov, J. Cowling: Viewstamped Replication Revisited. MIT-CSAIL-TR-2012-021, 2012.
  https://pmg.csail.mit.edu/papers/vr-revisited.pdf
- J. Vanlightly: TLA+ specifications of Viewstamped Replication, with the trace of the data loss in
  state transfer. https://github.com/Vanlightly/vsr-tlaplus
- E. Michael, D. Ports, N. Sharma, A. Szekeres: Recovering Shared Objects Without Stable Storage.
  DISC 2017. https://drops.dagstuhl.de/entities/document/10.4230/LIPIcs.DISC.2017.36
"""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    formula,
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.replicated_log import common_prefix

from .._shared.storage.client_updates import value_of
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .client import Client
from .display import EXECUTED
from .messages import (
    Commit,
    DoViewChange,
    GetState,
    NewState,
    Prepare,
    PrepareOk,
    Recovery,
    RecoveryResponse,
    Reply,
    Request,
    StartView,
    StartViewChange,
)
from .narration import PAPER, operation_of
from .presets import PRESETS
from .rules import Replica
from .states import INITIAL_STATES, NORMAL, RECOVERING


def _has_execution(_: ViewstampedReplication, view: View) -> bool:
    return any(one.executed for one in view.honest(Replica))


class ViewstampedReplication(Protocol, parts=(display, lies, situation)):
    """Normal operation, view change, recovery and state transfer, without reconfiguration."""

    title = "Viewstamped Replication"
    family = "Consensus"
    shelf = 27
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Client, Replica)
    layout = "layers: Client / Replica"
    messages = (
        Request, Prepare, PrepareOk, Reply, Commit, StartViewChange, DoViewChange, StartView,
        Recovery, RecoveryResponse, GetState, NewState,
    )  # fmt: skip

    n: int = param(
        3, lo=3, hi=7, label="Replicas", help="2f + 1 replicas tolerate f crashed replicas."
    )
    clients: int = param(
        1,
        lo=1,
        hi=3,
        label="Clients",
        help="Each client has at most one unanswered request.",
        varied=(2,),
    )
    t: int = param(
        12, lo=5, hi=60, label="View timeout",
        help="A replica moves to the next view when it has heard from no primary for this many "
        "ticks. A recovering replica asks again after the same time.",
    )  # fmt: skip
    h: int = param(
        5, lo=1, hi=59, label="Heartbeat interval",
        help="An idle primary sends Commit after this many ticks; it must be less than the view "
        "timeout.",
    )  # fmt: skip
    retry: int = param(
        18, lo=5, hi=99, label="Client timeout",
        help="A client without a reply sends its request to all replicas after this many ticks.",
    )  # fmt: skip
    saves_view: bool = switch(
        True, varied=(False,), label="Save the view number to disk",
        help="When this is off, as in the paper, a restarted replica may forget that it has joined "
        "a view change.",
    )  # fmt: skip
    start: str = choice(
        *INITIAL_STATES, label="Initial state",
        help="With “empty”, all logs start empty. With “missed-view”, only R1 knows that view 1 "
        "has started. With “old-primary”, R0 has missed view 1 and has two uncommitted operations. "
        "With “lost-log”, R1 has lost its copy of a committed operation.",
        varied=tuple(INITIAL_STATES),
    )  # fmt: skip

    # The searches for these mistakes start here. Timers are long, so that runs are short.
    SMALL_QUERY = "n=3&t=30&h=29&retry=99"
    ASKED_QUERY = f"{SMALL_QUERY}&do=request:c1:submit:operation=a@0"

    mutations = {
        "cuts-before-transfer": Mutation(
            "A backup shortens its log before a state transfer",
            "The backup may remove an operation without knowing that it is committed. Its short "
            "log then counts as a log of the new view and can win the next view change.",
            ("durability", "agreement"), f"{SMALL_QUERY}&start=missed-view"),
        "longest-log": Mutation(
            "The new primary chooses the longest log",
            "A long log of uncommitted operations from an old view then replaces operations that "
            "a later view has committed.",
            ("durability", "agreement"), f"{SMALL_QUERY}&clients=2&start=old-primary"),
        "joins-while-recovering": Mutation(
            "A recovering replica joins a view change",
            "The replica counts towards the majority, although it has forgotten the operations "
            "that it confirmed before its crash.",
            ("durability", "agreement"), f"{SMALL_QUERY}&start=lost-log"),
        "executes-uncommitted": Mutation(
            "The primary executes an operation before it is committed",
            "The client gets its reply sooner, but the next view may start without the operation.",
            ("durability", "agreement"), ASKED_QUERY),
        "no-client-table": Mutation(
            "The primary does not recognise a repeated request",
            "A client repeats its request when the reply is lost, and the replicas then execute "
            "the operation twice.",
            ("at_most_once",), ASKED_QUERY),
    }  # fmt: skip

    @property
    def majority(self) -> int:
        """f + 1 of 2f + 1 replicas; more than half of an even number."""
        return quorums.majority(self.n)

    @property
    def replicas(self) -> list[str]:
        return [f"r{i}" for i in range(self.n)]

    def primary_of(self, view: int) -> str:
        return f"r{view % self.n}"

    def due_within(self) -> int:
        """A view change for each replica that may be down, a recovery, and a repeated request."""
        return (self.n + 3) * self.t + 2 * self.retry

    def seats(self) -> list[Seat]:
        """The clients c1, c2, …, and then the replicas r0, r1, …"""
        clients = [Seat(f"c{i}", Client, f"C{i}") for i in range(1, self.clients + 1)]
        return [*clients, *(Seat(one, Replica, one.upper()) for one in self.replicas)]

    def tolerates(self) -> Budget:
        """A minority of the replicas may crash; the network may fail in any way.

        Without saved views, recovery relies on other replicas to remember a view change. That is
        certain only if none of the others ever crashes.
        """
        crashes = quorums.crashes_tolerated(self.n) if self.saves_view else 1
        if self.start == "lost-log":  # R1 has already crashed
            crashes -= 1
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            crashes, faults(Fault.CRASH), self.faults - {Fault.CRASH}, of=self.n, exempt=clients
        )

    def check(self) -> str | None:
        """A heartbeat must arrive before the view timeout that it prevents."""
        if self.start != "empty" and self.n != 3:
            return f"The initial state “{self.start}” needs n=3 replicas, not n={self.n}."
        if self.start == "old-primary" and self.clients < 2:
            return "The initial state “old-primary” needs at least 2 clients, not clients=1."
        if self.h < self.t:
            return None
        return f"Heartbeat interval h={self.h} must be less than view timeout t={self.t}."

    def latest_primary(self, replicas: Sequence[Replica]) -> Replica | None:
        """The primary of the highest view; an older one may not know yet that it is replaced."""
        primaries = (one for one in replicas if one.is_primary())
        return max(primaries, key=lambda one: one.view, default=None)

    @usual_request("submit", "Send a request", "from {node}")
    def requesters(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @formula(
        "messages sent", "3n−1", source=PAPER,
        about="One operation takes 2n messages, and a Commit then informs each backup",
        given="do=request:c1:submit:operation=a@0",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """Only from empty logs, and if no timer fires before the reply."""
        return 3 * self.n - 1 if self.start == "empty" and self.h > 2 else None

    @safety(
        "No two replicas execute different operations at the same op-number",
        title="Agreement",
        premise=_has_execution,
    )
    def agreement(self, view: View) -> str | None:
        """Covers everything ever executed, also before a crash."""
        return _different_operations(view.honest(Replica))

    @safety(
        "An executed operation is never lost: a replica has it in its log, and every later primary "
        "has it at the same op-number",
        title="Durability",
        premise=_has_execution,
    )
    def durability(self, view: View) -> str | None:
        """Includes the correctness condition for view changes in §4.2 of the paper."""
        replicas = view.honest(Replica)
        primaries = [one for one in view.up(Replica) if one.is_primary()]
        lost = _lost_operation(replicas, primaries)
        if lost or len(replicas) < self.n:  # a traitor may still have the operation
            return lost
        return _operation_in_no_log(replicas)

    @safety(
        "No replica executes a client's request twice",
        title="At-most-once execution",
        premise=_has_execution,
    )
    def at_most_once(self, view: View) -> str | None:
        """A replica that rebuilds its state after a crash does not count as repeating."""
        return _repeated_request(view.honest(Replica))

    @liveness(
        "Eventually every request has a reply, and all live replicas have executed the same "
        "primary's log",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Names the first thing that is missing: a majority, a primary, a backup or a reply."""
        up = view.up(Replica)
        primary = self.latest_primary(up)
        recovering = [one.title for one in up if one.status == RECOVERING]
        if recovering:
            return f"{with_verb(recovering)} not recovered."
        if primary is None:
            return "No live replica is the primary."
        astray = [one.title for one in up if one.status != NORMAL or one.view != primary.view]
        if astray:
            return f"{with_verb(astray, 'does', 'do')} not follow {primary.title}, the primary."
        if waiting := [one.title for one in view.up(Client) if one.pending]:
            return f"{with_verb(waiting)} no reply."
        if behind := [one.title for one in up if one.commit < len(primary.log)]:
            return f"{with_verb(behind)} not executed {operation_of(primary.log[-1])}."
        return None

    @witness(
        "A situation to look for: two replicas are primaries at the same time, in different views",
        title="Two primaries",
    )
    def two_primaries(self, view: View) -> str | None:
        """Violates nothing: only the primary of the later view can still commit new operations."""
        both = [f"{r.title} of view {r.view}" for r in view.up(Replica) if r.is_primary()]
        return f"The primaries are {listed(both)}." if len(both) > 1 else None

    free_play = FreePlay(
        "n=3&t=8&h=4&retry=12&do=request:c1:submit:operation=a@1", introduction="normal-operation"
    )

    presets = PRESETS


def _different_operations(replicas: Sequence[Replica]) -> str | None:
    """Compares the longest history with each replica's history and with its executed log."""
    if not replicas:  # all are traitors
        return None
    first = max(replicas, key=lambda one: len(one.executed))
    for other in replicas:
        for done in (other.executed, other.log[: other.commit]):
            if done == first.executed[: len(done)]:
                continue
            at = common_prefix(done, first.executed)
            one, two = operation_of(first.executed[at]), operation_of(done[at])
            but = "and later" if other.id == first.id else f"but {other.title} executed"
            said = f"At op-number {at + 1}, {first.title} executed {one}, {but} {two}."
            cells = {(EXECUTED, at + 1): f"was {one}"}
            if _still_has_executed(first, at):
                cells = {(first.id, at + 1): f"executed {one}"}
            cells[other.id, at + 1] = f"executed {two}"
            return Violation(said, f"{first.id}.executed", f"{other.id}.commit", cells=cells)
    return None


def _still_has_executed(replica: Replica, at: int) -> bool:
    """Otherwise only the last row of the state view shows what it executed at that index."""
    return replica.log[: replica.commit][at : at + 1] == [replica.executed[at]]


def _lost_operation(replicas: Sequence[Replica], primaries: Sequence[Replica]) -> str | None:
    """An operation that was executed in a primary's view or earlier, and is not in its log."""
    for primary in primaries:
        for one in sorted(replicas, key=lambda replica: replica.executed_in):
            if one.executed == primary.log[: len(one.executed)]:
                continue
            at = common_prefix(one.executed, primary.log)
            if one.executed_in[at] > primary.view:
                continue
            entry, since = one.executed[at], one.executed_in[at]
            said = f"Operation {value_of(entry)} was executed at op-number {at + 1} in view {since}"
            said += f", but {primary.title}, the primary of view {primary.view}, lacks that entry."
            cells = {
                (EXECUTED, at + 1): f"operation {value_of(entry)}, in view {since}",
                (primary.id, at + 1): f"lacks {value_of(entry)} at op-number {at + 1}",
            }
            if since == primary.view and _still_has_executed(one, at):  # no view change has lost it
                cells = {(one.id, at + 1): f"executed {operation_of(entry)}"}
            began = f"{primary.id}.last_normal"
            steps = {(primary.id, at + 1): began} if (EXECUTED, at + 1) in cells else {}
            return Violation(said, f"{one.id}.executed", began, cells=cells, steps=steps)
    return None


def _operation_in_no_log(replicas: Sequence[Replica]) -> str | None:
    """An executed operation that is in no log. A copy in a message does not count."""
    for one in replicas:
        at = max(common_prefix(one.executed, other.log) for other in replicas)
        for number, entry in enumerate(one.executed[at:], at + 1):
            if not any(entry in other.log for other in replicas):
                said = f"Operation {value_of(entry)} was executed at op-number {number}, but no "
                said += "replica has it in its log any more."
                cells = {(EXECUTED, number): "was executed, but is in no log"}
                return Violation(said, f"{one.id}.executed", cells=cells)
    return None


def _repeated_request(replicas: Sequence[Replica]) -> str | None:
    for one in replicas:
        done = one.log[: one.commit]
        if len(set(done)) < len(done):
            entry = next(entry for entry in done if done.count(entry) > 1)
            places = [at for at, other in enumerate(done, 1) if other == entry]
            cells = {(one.id, at): f"executed {value_of(entry)} as op {at}" for at in places}
            said = f"{one.title} has executed one request, {operation_of(entry)}, twice."
            return Violation(said, f"{one.id}.executed", cells=cells)
    return None
