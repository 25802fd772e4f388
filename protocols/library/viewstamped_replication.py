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
operations in that order and answers with PrepareOk. When f backups have answered, a majority of
the replicas has the operation, which is then committed. The primary executes the operation and
sends a Reply. The backups learn of the commit from the next Prepare, or from a Commit message,
which is also the primary's heartbeat.

A client that receives no Reply in time sends its request to all replicas. The primary recognises a
repeated request by the client's request number and does not append the operation again.

## View change

A backup that hears nothing from the primary moves to the next view and sends StartViewChange. From
then on, the backup ignores the old primary. Every replica that learns of the view change joins it.
A replica with StartViewChange messages from f others sends its log to the new primary in a
DoViewChange message, together with the last view in which the replica was in normal operation.

The new primary waits for f + 1 logs, including its own. It chooses the log with the latest normal
view, and among several such logs the longest. It sends the chosen log to the backups in StartView.
No committed operation is lost, because the majority that stored the operation and the majority
that sent its logs have a replica in common. If the new primary is down too, the replicas time out
again and move to the next view.

## Recovery

A restarted replica has forgotten which operations it has confirmed, so it must not count towards a
majority. It sends Recovery with a nonce, a number that it has never used before. It takes part
again when f + 1 other replicas have answered with that nonce, among them the primary of the latest
view in these answers, whose log it copies. A replica counts as failed until then. If a majority of
the replicas has failed at the same time, no replica can recover, and the service stops for good.
An operation that only these replicas had is lost.

## State transfer

A backup that has missed operations asks the primary for them with GetState and receives them in
NewState. A backup that has missed the start of a view asks for everything after its last committed
operation, because the view change may have replaced the rest of its log.

## Two corrections to the paper

The simulation follows “Viewstamped Replication Revisited” (2012), with two corrections:

- In the paper, a backup that has missed a view change removes the end of its log before it asks
  for the new log. Jack Vanlightly showed with a TLA+ model that this can lose a committed
  operation. Here, the backup changes its log and its view together, when NewState arrives. The
  paper's rule is one of the deliberate bugs.
- In the paper, a replica writes nothing to disk during a view change. Michael, Ports, Sharma and
  Szekeres showed that this recovery protocol is unsafe: a replica can forget that it has joined a
  view change. Here, a replica saves its view number and never recovers into an earlier view; its
  Recovery message makes the others move to that view. With “Save the view number to disk” turned
  off, the simulation follows the paper and tolerates the crashes of only one replica.

## What the model leaves out

- There is no reconfiguration, no checkpoint and no batching. Messages carry whole logs.
- Operations are letters and have no results. The primary looks for a repeated request in its log
  instead of a separate client table. In a node's fields, a@c1.2 is operation a, request 2 of C1.
- The paper leaves open how lost messages are repeated. Here, the primary repeats its last Prepare
  in place of a heartbeat, and a view change that loses too many messages times out.
- The page counts every replica that has ever crashed as faulty, even after its recovery.
- The fields “executed” and “executed_in” are history variables: no rule of the protocol reads them.

## What to look for

- One operation takes 2n messages with n replicas, including the Request and the Reply.
- A view change after the crash of the primary takes n² − 2 messages.
- The new primary may have the shortest log of all. It takes the log of another replica.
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

from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from typing import ClassVar, Final, NamedTuple

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Reason,
    Scene,
    Seat,
    Sending,
    Status,
    Tally,
    Timing,
    View,
    Violation,
    Waits,
    choice,
    durable,
    faults,
    formula,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    started,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.client_updates import client_of, value_of
from protocols.services.replicated_log import common_prefix
from protocols.services.shortened_lists import all_or_named, listed_or_counted
from protocols.services.verb_agreement import with_verb

NORMAL, VIEW_CHANGE, RECOVERING, TRANSFERRING = (
    "normal", "view-change", "recovering", "transferring",
)  # fmt: skip
EXECUTED: Final = "Executed"  # the row of the state view with everything that was ever executed
LABELLED_OPERATIONS_MAX: Final = 3  # an arrow's label counts the operations of a longer log

# An entry is a client's request: `a@c1.2` is operation a, the second request of client c1.
Log = tuple[str, ...]


class Initial(NamedTuple):
    """How a replica starts. In a view change, it is changing to the view after `last_normal`."""

    last_normal: int = 0
    log: Log = ()
    commit: int = 0
    status: str = NORMAL


X, Y = "x@c1.0", "y@c2.0"
# Three replicas in the middle of a run. From there, a search reaches a deep bug in a few steps.
INITIAL_STATES: Final[dict[str, dict[str, Initial]]] = {
    "empty": {},
    "missed-view": {
        "r0": Initial(0, (X,), 1, VIEW_CHANGE), "r1": Initial(1, (X,), 1), "r2": Initial(0, (X,)),
    },
    "old-primary": {
        "r0": Initial(0, (X, Y)), "r1": Initial(1, (Y,), 1), "r2": Initial(1, (Y,), 1),
    },
    "lost-log": {"r0": Initial(0, (X,), 1), "r1": Initial(status=RECOVERING)},
}  # fmt: skip


class Request(Message):
    """A client asks the primary to execute an operation."""

    entry: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Execute {_operation(self.entry)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Request {value_of(self.entry)}", _operation(self.entry))


class Prepare(Message):
    """The primary sends an operation with its op-number, and says how many are committed."""

    view: int
    entry: str
    number: int
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"In view {self.view}, {_operation(self.entry)} has op-number {self.number}"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = f"Prepare {value_of(self.entry)}: op {self.number}, view {self.view}"
        return Arrow(label, _operation(self.entry))


class PrepareOk(Message, says="I have your log up to op-number {number}"):
    """A backup tells the primary up to which op-number it has the log."""

    view: int
    number: int

    def drawn_as(self, sending: Sending) -> Arrow:
        asked = sending.cause
        colour = _operation(asked.entry) if isinstance(asked, Prepare) else ""
        return Arrow(f"PrepareOk: op {self.number}", colour, reply=True)


class Reply(Message):
    """The primary tells the client that it has executed the operation, and in which view."""

    view: int
    entry: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I have executed {_operation(self.entry)}; the view is {self.view}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Reply: {value_of(self.entry)} done", _operation(self.entry), reply=True)


class Commit(Message):
    """The primary's heartbeat, which says up to which op-number the log is committed."""

    view: int
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        committed = f", and the log is committed up to op-number {self.commit}"
        return f"I am the primary of view {self.view}{committed if self.commit else ''}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("Commit (heartbeat)", "", quiet=True)


class StartViewChange(Message, says="I am changing to view {view}"):
    """A replica tells the others that it has left the old view."""

    view: int

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"StartViewChange: view {self.view}", "")


class DoViewChange(Message):
    """A replica sends the new primary its log, and the last view in which it was normal."""

    view: int
    entries: Log
    last_normal: int
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        log = f"my log is from view {self.last_normal} and has {_operations(self.entries)}"
        return f"You may start view {self.view}; {log}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"DoViewChange: {_short(self.entries)} of view {self.last_normal}", "")


class StartView(Message):
    """The new primary announces its view and sends the log that it has chosen."""

    view: int
    entries: Log
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"View {self.view} starts with {_operations(self.entries)} in the log"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"StartView: view {self.view}, {_short(self.entries)}", "")


class Recovery(Message, says="I have restarted and lost my log. What is the current view?"):
    """A restarted replica asks for the current state, and names the view that it has saved."""

    view: int
    nonce: int

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("Recovery", "")


class RecoveryResponse(Message):
    """A replica tells a restarted replica its view; only the primary adds its log."""

    view: int
    nonce: int
    entries: Log | None
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if self.entries is None:
            return f"I am a backup in view {self.view}"
        return f"I am the primary of view {self.view}, and my log has {_operations(self.entries)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        log = "" if self.entries is None else f", {_short(self.entries)}"
        return Arrow(f"Response: view {self.view}{log}", "", reply=True)


class GetState(Message):
    """A backup that is behind asks the primary for the log after an op-number."""

    view: int
    after: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Send me the log of view {self.view} from op-number {self.after + 1} on"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"GetState: from op {self.after + 1}", "")


class NewState(Message):
    """The primary sends the part of its log that a backup has asked for."""

    view: int
    after: int
    entries: Log
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        has = f"the log of view {self.view} has {_operations(self.entries)}"
        return f"From op-number {self.after + 1} on, {has}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"NewState: up to op {self.after + len(self.entries)}", "", reply=True)


class Client(Node["ViewstampedReplication"]):
    """Sends one request at a time, and repeats the request until a primary replies."""

    pending: list[str] = durable([])  # the first entry has been sent
    requests: int = durable(0)
    view: int = durable(0)

    @request("Request an operation", operation=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, operation: str) -> None:
        """{self} wants the replicas to execute operation {operation}."""
        self.requests += 1
        self.pending.append(f"{operation}@{self.id}.{self.requests}")
        if len(self.pending) == 1:
            self.send_request([self.protocol.primary_of(self.view)], why_ask_primary(self))
        else:
            self.because(why_queue_request(self))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} receives a reply from {sender}."""
        self.view = max(self.view, reply.view)
        is_awaited = self.pending[:1] == [reply.entry]
        self.because(why_note_reply(self, reply, is_awaited))
        if not is_awaited:
            return
        del self.pending[0]
        if self.pending:
            self.send_request([self.protocol.primary_of(self.view)], why_ask_primary(self))
        else:
            self.cancel_timer("retry", why=f"{self.title} has its reply")

    @recovered
    @timeout("retry", title="client timeout")
    def on_retry_timeout(self) -> None:
        """{self} has no request that waits for a reply."""
        if self.pending:
            self.send_request(self.protocol.replicas, why_ask_everyone(self))

    def send_request(self, to: Sequence[str], why: Explanation) -> None:
        self.because(why)
        self.send(to, Request(self.pending[0]), why)
        self.set_timer("retry", self.protocol.retry, why="the primary may have changed or crashed")

    def shown_as(self) -> Status:
        """A bar while the client waits for a reply."""
        if not self.pending:
            return Status("idle")
        operation = value_of(self.pending[0])
        return Status("waiting", f"sent {operation}", Lasting.WAITING, f"no reply for {operation}")

    def waits_for(self) -> Waits | None:
        """For the replica that the client believes to be the primary."""
        if not self.pending:
            return None
        primary = self.protocol.primary_of(self.view)
        return Waits(f"the reply for {_operation(self.pending[0])}", (primary,))


class Replica(Node["ViewstampedReplication"]):
    """Keeps a log in memory, and is the primary or a backup, depending on its view."""

    chips: ClassVar[tuple[str, ...]] = ("view", "commit")
    display: ClassVar[dict[str, str]] = {"log": "list"}

    status: str = NORMAL
    view: int = durable(0)
    last_normal: int = 0  # the latest view in which the status was normal
    log: list[str] = []
    commit: int = 0
    prepared: dict[str, int] = {}  # backup -> the op-number of its latest PrepareOk
    changing: list[str] = []  # the senders of StartViewChange for this view
    has_sent_log: bool = False
    offers: dict[str, tuple[int, Log, int]] = {}  # of DoViewChange: last normal view, log, commit
    nonce: int = durable(0)
    responses: dict[str, tuple[int, Log, int]] = {}  # of RecoveryResponse: view, log, commit
    missed_view: int = 0  # the view whose log the replica last asked for
    executed: list[str] = ghost([])  # what the replica first executed at each op-number
    executed_in: list[int] = ghost([])  # and in which view

    def primary(self) -> str:
        return self.protocol.primary_of(self.view)

    def is_primary(self) -> bool:
        return self.status == NORMAL and self.primary() == self.id

    def peers(self) -> list[str]:
        return [replica for replica in self.protocol.replicas if replica != self.id]

    def latest_view(self) -> int:
        """During a state transfer, a replica knows of a view that it has not entered yet."""
        return max(self.view, self.missed_view)

    def ignores(self, sender: str, view: int) -> bool:
        """A recovering replica takes no part, and no replica returns to an earlier view."""
        if self.status == RECOVERING:
            self.because(why_ignore_while_recovering(self, sender))
        elif view < self.latest_view():
            self.because(why_ignore_old_view(self, sender, view))
        else:
            return False
        return True

    @started
    def on_start(self) -> None:
        """{self} starts in view {view}."""
        initial = INITIAL_STATES[self.protocol.start].get(self.id, Initial())
        if initial.status == RECOVERING:
            self.on_restart()
            return
        self.enter_view(initial.last_normal, initial.log)
        self.commit, self.executed = initial.commit, self.log[: initial.commit]
        self.executed_in = [self.view] * self.commit
        if initial.status == VIEW_CHANGE:
            self.start_view_change(self.view + 1, Explanation("the run starts in a view change"))

    # Normal operation (§4.1)

    @upon(Request)
    def on_request(self, sender: str, ask: Request) -> None:
        """{self} receives a request from {sender}."""
        is_repeated = ask.entry in self.log
        if self.mutated("no-client-table"):
            is_repeated = False
        if not self.is_primary():
            self.because(why_ignore_request(self, sender))
        elif not is_repeated:
            self.log.append(ask.entry)
            why = why_prepare(self)
            self.because(why)
            self.send(self.peers(), self.last_prepare(), why)
            self.reset_heartbeat_timer()
            if self.mutated("executes-uncommitted"):
                self.execute_up_to(len(self.log))
        elif ask.entry in self.log[: self.commit]:
            why = why_repeat_reply(self, ask)
            self.because(why)
            self.send(sender, Reply(self.view, ask.entry), why)
        else:
            self.because(why_ignore_repeated_request(self, ask))

    def last_prepare(self) -> Prepare:
        return Prepare(self.view, self.log[-1], len(self.log), self.commit)

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} receives a Prepare from {sender}."""
        if self.ignores(sender, prepare.view):
            return
        if self.is_behind(prepare.view, prepare.number - 1):
            self.request_state(sender, prepare.view)
            return
        is_new = prepare.number > len(self.log)
        if is_new:
            self.log.append(prepare.entry)
        self.because(why_accept_prepare(self, prepare, is_new))
        self.send(sender, PrepareOk(self.view, len(self.log)), why_confirm(self))
        self.execute_up_to(prepare.commit)
        self.reset_view_timer(why_wait_for_primary(self))

    @upon(PrepareOk)
    def on_prepare_ok(self, sender: str, ok: PrepareOk) -> None:
        """{self} learns that {sender} has the log up to op-number {number}."""
        if self.ignores(sender, ok.view) or not self.is_primary():
            return
        self.prepared[sender] = max(self.prepared[sender], ok.number)
        stored = sorted([len(self.log), *self.prepared.values()], reverse=True)
        number = stored[self.protocol.majority - 1]
        self.because(why_count_copies(self, number, stored))
        self.execute_up_to(number)

    def execute_up_to(self, number: int) -> None:
        """Executes the operations in order; only the primary replies to the clients."""
        for entry in self.log[self.commit : number]:
            self.commit += 1
            if self.commit > len(self.executed):
                self.executed.append(entry)
                self.executed_in.append(self.view)
            if self.is_primary():
                self.send(client_of(entry), Reply(self.view, entry), why_reply(self, entry))

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the primary, contacts all backups again."""
        self.because(why_heartbeat(self))
        for backup, number in self.prepared.items():
            if max(number, self.commit) < len(self.log):
                self.send(backup, self.last_prepare(), why_repeat_prepare(self, backup))
            else:
                self.send(backup, Commit(self.view, self.commit), why_heartbeat(self))
        self.reset_heartbeat_timer()

    @upon(Commit)
    def on_commit(self, sender: str, heartbeat: Commit) -> None:
        """{self} receives a heartbeat from the primary, {sender}."""
        if self.ignores(sender, heartbeat.view):
            return
        if self.is_behind(heartbeat.view, heartbeat.commit):
            self.request_state(sender, heartbeat.view)
            return
        self.because(why_learn_commit(self, heartbeat))
        self.execute_up_to(heartbeat.commit)
        self.reset_view_timer(why_wait_for_primary(self))

    def reset_heartbeat_timer(self) -> None:
        self.set_timer("heartbeat", self.protocol.h, why=why_set_heartbeat_timer(self))

    def reset_view_timer(self, why: str) -> None:
        self.set_timer("view", self.protocol.t, why=why)

    # View change (§4.2)

    @timeout("view", title="view timeout", countdown=True)
    def on_view_timeout(self) -> None:
        """{self} times out and starts a view change to view {view}."""
        self.start_view_change(self.latest_view() + 1, why_time_out(self))

    def start_view_change(self, view: int, why: Explanation) -> None:
        self.because(why)
        self.set_status(VIEW_CHANGE)
        self.view = view
        self.send(self.peers(), StartViewChange(view), why)
        self.reset_view_timer(why_wait_for_new_view(self))

    @upon(StartViewChange, DoViewChange)
    def on_view_change(self, sender: str, change: StartViewChange | DoViewChange) -> None:
        """{self} learns that {sender} is changing to view {view}."""
        joins_anyway = False
        if self.mutated("joins-while-recovering"):
            joins_anyway = change.view > self.latest_view()
        if not joins_anyway and self.ignores(sender, change.view):
            return
        if change.view > self.latest_view():
            self.start_view_change(change.view, why_join(self, sender, change.view))
        if self.status != VIEW_CHANGE:
            self.because(why_ignore_finished_change(self, sender, change.view))
        elif isinstance(change, DoViewChange):
            self.collect_log(sender, change)
        elif sender not in self.changing:
            self.changing.append(sender)
            self.send_log_if_ready()

    def send_log_if_ready(self) -> None:
        """Sends DoViewChange once f other replicas have left the old view too."""
        if self.has_sent_log or len(self.changing) < self.protocol.majority - 1:
            return
        self.has_sent_log = True
        offer = DoViewChange(self.view, tuple(self.log), self.last_normal, self.commit)
        if self.primary() == self.id:
            self.collect_log(self.id, offer)
        else:
            self.send(self.primary(), offer, why_send_log(self))

    def collect_log(self, sender: str, offer: DoViewChange) -> None:
        self.offers[sender] = (offer.last_normal, offer.entries, offer.commit)
        if self.id not in self.offers or len(self.offers) < self.protocol.majority:
            self.because(why_need_more_logs(self, sender))
            return
        chosen = max(sorted(self.offers), key=self.rank_of_log)
        commit = max(commit for _, _, commit in self.offers.values())
        why = why_start_view(self, chosen)
        self.because(why)
        self.enter_view(self.view, self.offers[chosen][1])
        self.send(self.peers(), StartView(self.view, tuple(self.log), commit), why)
        self.execute_up_to(commit)

    def rank_of_log(self, replica: str) -> tuple[int, int]:
        """The latest normal view wins; the length decides only between logs of the same view."""
        last_normal, log, _ = self.offers[replica]
        if self.mutated("longest-log"):
            return len(log), last_normal
        return last_normal, len(log)

    @upon(StartView)
    def on_start_view(self, sender: str, start: StartView) -> None:
        """{self} becomes a backup in view {view}."""
        if self.ignores(sender, start.view):
            return
        if start.view == self.last_normal:  # a late StartView must not shorten the log
            self.because(why_ignore_finished_change(self, sender, start.view))
            return
        self.because(why_follow(self, sender, start.view, start.entries, NEW_VIEW))
        self.follow(start.view, start.entries, start.commit)

    def follow(self, view: int, log: Sequence[str], commit: int) -> None:
        """Takes the primary's log, and confirms the operations that are not committed yet."""
        self.enter_view(view, log)
        self.execute_up_to(commit)
        if commit < len(self.log):
            self.send(self.primary(), PrepareOk(view, len(self.log)), why_confirm(self))

    def enter_view(self, view: int, log: Sequence[str]) -> None:
        self.set_status(NORMAL)
        self.view, self.last_normal, self.log = view, view, list(log)
        if self.is_primary():
            self.prepared = dict.fromkeys(self.peers(), 0)
            self.cancel_timer("view", why=f"{self.title} is now the primary")
            self.reset_heartbeat_timer()
        else:
            self.reset_view_timer(why_wait_for_primary(self))

    def set_status(self, status: str) -> None:
        """Forgets what the replica has collected in its previous status."""
        self.cancel_timer("heartbeat", why=f"{self.title} is no longer the primary")
        self.cancel_timer("recovery", why=f"{self.title} takes part again")
        self.status, self.has_sent_log, self.missed_view = status, False, 0
        self.prepared, self.changing, self.offers, self.responses = {}, [], {}, {}

    # Recovery (§4.3)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with an empty log and asks the other replicas for the current state."""
        if not self.protocol.saves_view:
            self.view = 0
        self.status = RECOVERING
        self.nonce += 1
        self.ask_for_recovery(why_recover(self))

    @timeout("recovery", title="recovery timeout")
    def on_recovery_timeout(self) -> None:
        """{self} asks the other replicas for the current state again."""
        self.ask_for_recovery(why_recover_again(self))

    def ask_for_recovery(self, why: Explanation) -> None:
        self.because(why)
        self.send(self.peers(), Recovery(self.view, self.nonce), why)
        self.set_timer("recovery", self.protocol.t, why="replicas in a view change do not answer")

    @upon(Recovery)
    def on_recovery(self, sender: str, ask: Recovery) -> None:
        """{self} tells {sender} the current view."""
        if self.status != RECOVERING and ask.view > self.latest_view():
            self.start_view_change(ask.view, why_join_saved_view(self, sender, ask))
        elif self.status != NORMAL:
            self.because(why_not_answer(self, sender))
        else:
            log = tuple(self.log) if self.is_primary() else None
            response = RecoveryResponse(self.view, ask.nonce, log, self.commit)
            self.send(sender, response, why_answer_recovery(self, sender))

    @upon(RecoveryResponse)
    def on_recovery_response(self, sender: str, response: RecoveryResponse) -> None:
        """{self} receives the answer of {sender} to its Recovery message."""
        if self.status != RECOVERING or response.nonce != self.nonce:
            self.because(why_ignore_old_response(self, sender))
            return
        if sender not in self.responses or response.view >= self.responses[sender][0]:
            self.responses[sender] = (response.view, response.entries or (), response.commit)
        latest = max(self.view, *(view for view, _, _ in self.responses.values()))
        primary = self.protocol.primary_of(latest)
        has_primary = primary in self.responses and self.responses[primary][0] == latest
        if len(self.responses) < self.protocol.majority or not has_primary:
            self.because(why_need_more_responses(self, latest))
            return
        self.because(why_recovered(self, primary))
        self.follow(*self.responses[primary])

    # State transfer (§5.2)

    def is_behind(self, view: int, number: int) -> bool:
        """Whether this replica lacks the start of the view, or its log up to the op-number."""
        return view > self.last_normal or number > len(self.log)

    def request_state(self, primary: str, view: int) -> None:
        why = why_request_state(self, primary, view)
        self.because(why)
        if view == self.last_normal:
            after = len(self.log)
        elif self.mutated("cuts-before-transfer"):
            after = self.commit
            self.enter_view(view, self.log[:after])
        else:
            after = self.commit
            self.set_status(TRANSFERRING)
            self.missed_view = view
        self.send(primary, GetState(view, after), why)
        self.reset_view_timer(why_wait_for_state(self, primary))

    @upon(GetState)
    def on_get_state(self, sender: str, ask: GetState) -> None:
        """{self} sends {sender} the missing part of the log."""
        if self.ignores(sender, ask.view):
            return
        state = NewState(self.view, ask.after, tuple(self.log[ask.after :]), self.commit)
        self.send(sender, state, why_send_state(self, sender))

    @upon(NewState)
    def on_new_state(self, sender: str, state: NewState) -> None:
        """{self} receives the missing part of the log from {sender}."""
        if self.ignores(sender, state.view):
            return
        log = [*self.log[: state.after], *state.entries]
        if state.view == self.last_normal:
            is_useful = state.after <= len(self.log) < len(log)
        else:  # of an earlier view's log, only the committed part is certain to be kept
            is_useful = state.after <= self.commit
        if not is_useful:
            self.because(why_ignore_old_response(self, sender))
            return
        self.because(why_follow(self, sender, state.view, log, TRANSFER))
        self.follow(state.view, log, state.commit)

    # What the page shows of a replica

    def shown_as(self) -> Status:
        """The role or the status, and the view."""
        view = f"view {self.view}"
        if self.status == RECOVERING:
            return Status(RECOVERING, "", Lasting.WAITING, "has lost its log")
        if self.status == VIEW_CHANGE:
            return Status("view change", f"to {view}", Lasting.WAITING, "waits for a new primary")
        if self.status == TRANSFERRING:
            return Status(TRANSFERRING, view, Lasting.WAITING, "waits for NewState")
        if self.is_primary():
            return Status("primary", view, Lasting.HOLDING, f"in {view}")
        return Status("backup", view)

    def waits_for(self) -> Waits | None:
        """The messages that the replica needs for its next step."""
        if self.status == RECOVERING:
            what = f"answers from {self.protocol.majority} replicas, among them the primary"
            return Waits(what, self.peers_except(list(self.responses)) or tuple(self.peers()))
        if self.status == TRANSFERRING:
            primary = self.protocol.primary_of(self.missed_view)
            return Waits(f"the log of view {self.missed_view}", (primary,))
        if self.status == VIEW_CHANGE:
            return self.waits_in_view_change()
        if not self.is_primary():
            return Waits("the next message of the primary", (self.primary(),))
        if self.commit >= len(self.log):
            return None
        return Waits(f"PrepareOk for op-number {len(self.log)}", self.peers_except(self.copies()))

    def waits_in_view_change(self) -> Waits:
        if not self.has_sent_log:
            return Waits(f"StartViewChange for view {self.view}", self.peers_except(self.changing))
        if self.primary() == self.id:
            return Waits(f"DoViewChange for view {self.view}", self.peers_except(list(self.offers)))
        return Waits(f"StartView for view {self.view}", (self.primary(),))

    def peers_except(self, heard: Sequence[str]) -> tuple[str, ...]:
        return tuple(peer for peer in self.peers() if peer not in heard)

    def copies(self) -> list[str]:
        """The replicas that the primary knows to have its whole log, itself first."""
        return [self.id, *(one for one, at in self.prepared.items() if at >= len(self.log))]


# Narration: the sentences for the steps above. None of them decides anything.

PAPER: Final = "Liskov & Cowling 2012"
ONE_REQUEST: Final = f"{PAPER}, §4: a client has at most one request outstanding"
TO_PRIMARY: Final = f"{PAPER}, §4.1: clients send requests to the primary; backups ignore them"
TO_ALL: Final = f"{PAPER}, §4.1: a client without a reply sends its request to all replicas"
CLIENT_TABLE: Final = f"{PAPER}, §4.1: the primary drops a repeated request, or repeats its reply"
PREPARE: Final = f"{PAPER}, §4.1: the primary appends a request and sends it to the backups"
IN_ORDER: Final = f"{PAPER}, §4.1: a backup confirms an operation together with all earlier ones"
COMMITTED: Final = f"{PAPER}, §4.1: an operation is committed when f backups have confirmed it"
HEARTBEAT: Final = f"{PAPER}, §4.1: an idle primary tells the backups what is committed"
SAME_VIEW: Final = f"{PAPER}, §4.1: a replica drops messages from earlier views"
TIMED_OUT: Final = f"{PAPER}, §4.2: a replica starts a view change when its timer expires"
JOIN: Final = f"{PAPER}, §4.2: a replica joins a view change to a later view"
SEND_LOG: Final = f"{PAPER}, §4.2: after StartViewChange from f others, a replica sends its log"
CHOOSE: Final = f"{PAPER}, §4.2: of f + 1 logs, the longest one of the latest normal view is chosen"
NEW_VIEW: Final = f"{PAPER}, §4.2: a backup replaces its log with the log in StartView"
NO_PART: Final = f"{PAPER}, §4.3: a recovering replica takes no part in requests or view changes"
ONLY_NORMAL: Final = f"{PAPER}, §4.3: only a replica in normal operation answers Recovery"
RECOVERED: Final = f"{PAPER}, §4.3: recovery needs f + 1 answers, one from the latest primary"
TRANSFER: Final = f"{PAPER}, §5.2: a replica that is behind fetches the missing part of the log"


def why_ask_primary(me: Client) -> Explanation:
    primary = me.name_of(me.protocol.primary_of(me.view))
    why = f"the latest view that {me.title} knows is view {me.view}, whose primary is {primary}"
    return Explanation(why, TO_PRIMARY)


def why_queue_request(me: Client) -> Explanation:
    why = f"{me.title} still waits for the reply for {_operation(me.pending[0])}"
    return Explanation(why, ONE_REQUEST, f"{me.title} queues {_operation(me.pending[-1])}.")


def why_note_reply(me: Client, reply: Reply, is_awaited: bool) -> Explanation:
    learns = "learns" if is_awaited else "already knows"
    return Explanation(narration=f"{me.title} {learns} that {_operation(reply.entry)} is executed.")


def why_ask_everyone(me: Client) -> Explanation:
    repeats = f"{me.title} sends {_operation(me.pending[0])} again, to all replicas."
    why = f"{me.title} has no reply, and another replica may be the primary by now"
    return Explanation(why, TO_ALL, repeats)


def why_ignore_while_recovering(me: Replica, sender: str) -> Explanation:
    why = Reason(f"{me.title} has lost its log and has not recovered yet", "status")
    return Explanation(why, NO_PART, f"{me.title} ignores the message of {me.name_of(sender)}.")


def why_ignore_old_view(me: Replica, sender: str, view: int) -> Explanation:
    why = f"the message is for view {view}, but {me.title} knows of view {me.latest_view()}"
    ignores = f"{me.title} ignores a message of {me.name_of(sender)} from an earlier view."
    return Explanation(why, SAME_VIEW, ignores)


def why_ignore_request(me: Replica, client: str) -> Explanation:
    ignores = f"{me.title} ignores the request of {me.name_of(client)}."
    return Explanation(_status_in_words(me), TO_PRIMARY, ignores)


def why_prepare(me: Replica) -> Explanation:
    operation, needed = _operation(me.log[-1]), f"{me.protocol.majority} of {me.protocol.n}"
    appends = f"{me.title}, the primary, appends {operation} at op-number {len(me.log)}."
    return Explanation(f"{needed} replicas must have {operation} to commit it", PREPARE, appends)


def why_repeat_reply(me: Replica, ask: Request) -> Explanation:
    why = f"{me.title} has already executed {_operation(ask.entry)}"
    return Explanation(why, CLIENT_TABLE, f"{me.title} recognises the request and replies again.")


def why_ignore_repeated_request(me: Replica, ask: Request) -> Explanation:
    why = f"{_operation(ask.entry)} is already in the log of {me.title}, but not committed yet"
    return Explanation(why, CLIENT_TABLE, f"{me.title} ignores the repeated request.")


def why_accept_prepare(me: Replica, prepare: Prepare, is_new: bool) -> Explanation:
    does = f"{me.title} {'appends' if is_new else 'already has'} {_operation(prepare.entry)}"
    return Explanation(narration=f"{does} at op-number {prepare.number}.")


def why_confirm(me: Replica) -> Explanation:
    why = f"{me.title} has the log of view {me.view} up to op-number {len(me.log)}"
    return Explanation(why, IN_ORDER)


def why_count_copies(me: Replica, number: int, stored: list[int]) -> Explanation:
    if me.commit >= len(me.log):
        return Explanation(f"{me.title} has already executed its whole log")
    at = max(number, me.commit + 1)
    copies = f"{sum(last >= at for last in stored)} of {me.protocol.n} replicas"
    if number <= me.commit:
        return Explanation(f"op-number {at} is confirmed by only {copies}", COMMITTED)
    commits = f"{me.title} commits and executes {_operations(me.log[me.commit : number])}."
    return Explanation(f"{copies} have the log up to op-number {at}", COMMITTED, commits)


def why_reply(me: Replica, entry: str) -> Explanation:
    if me.mutated("executes-uncommitted"):
        return Explanation(f"the deliberate bug lets {me.title} reply without waiting for backups")
    return Explanation(f"{me.title} has executed the committed {_operation(entry)}", COMMITTED)


def why_heartbeat(me: Replica) -> Explanation:
    why = f"without messages from {me.title}, the backups would start a view change"
    return Explanation(why, HEARTBEAT)


def why_repeat_prepare(me: Replica, backup: str) -> Explanation:
    why = f"{me.name_of(backup)} has not confirmed the uncommitted {_operation(me.log[-1])}"
    return Explanation(why, PREPARE)


def why_learn_commit(me: Replica, heartbeat: Commit) -> Explanation:
    if heartbeat.commit <= me.commit:
        return Explanation()
    why = f"the primary has committed the log up to op-number {heartbeat.commit}"
    executes = f"{me.title} executes {_operations(me.log[me.commit : heartbeat.commit])}."
    return Explanation(why, HEARTBEAT, executes)


def why_set_heartbeat_timer(me: Replica) -> str:
    return f"{me.title} must contact the backups before they start a view change"


def why_wait_for_primary(me: Replica) -> str:
    return f"{me.title} starts a view change if it hears nothing from {me.name_of(me.primary())}"


def why_wait_for_new_view(me: Replica) -> str:
    return f"{me.title} moves to the next view if view {me.view} does not start in time"


def why_wait_for_state(me: Replica, primary: str) -> str:
    return f"{me.title} has just heard from the primary, {me.name_of(primary)}"


def why_time_out(me: Replica) -> Explanation:
    if me.status == VIEW_CHANGE:
        return Explanation(f"{me.title} did not see view {me.view} start in time", TIMED_OUT)
    primary = me.name_of(me.protocol.primary_of(me.latest_view()))
    why = f"{me.title} heard nothing from the primary, {primary}, before its view timeout fired"
    return Explanation(why, TIMED_OUT)


def why_join(me: Replica, sender: str, view: int) -> Explanation:
    joins = f"{me.title} joins the view change to view {view}."
    if me.status == RECOVERING:
        why = f"the deliberate bug lets {me.title} take part before it has recovered its log"
        return Explanation(why, narration=joins)
    why = f"{me.name_of(sender)} is changing to view {view}, and {me.title} was in view {me.view}"
    return Explanation(why, JOIN, joins)


def why_ignore_finished_change(me: Replica, sender: str, view: int) -> Explanation:
    ignores = f"{me.title} ignores a late message of {me.name_of(sender)}."
    return Explanation(f"{me.title} knows that view {view} has already started", narration=ignores)


def why_send_log(me: Replica) -> Explanation:
    changing = listed(me.name_of(one) for one in sorted([me.id, *me.changing]))
    primary = me.name_of(me.primary())
    why = f"{changing}, a majority, are changing to view {me.view}, whose primary is {primary}"
    return Explanation(why, SEND_LOG)


def why_need_more_logs(me: Replica, sender: str) -> Explanation:
    if sender == me.id:
        return Explanation()
    needs = f"needs {me.protocol.majority} logs, including its own, to start view {me.view}"
    receives = f"{me.title} receives the log of {me.name_of(sender)} and waits for more."
    return Explanation(f"{me.title} {needs}", CHOOSE, receives)


def why_start_view(me: Replica, chosen: str) -> Explanation:
    last_normal, log, _ = me.offers[chosen]
    starts = f"{me.title} starts view {me.view} as the primary, with {_operations(log)} in its log."
    senders = listed(me.name_of(one) for one in sorted(me.offers))
    if all(other == log for _, other, _ in me.offers.values()):
        return Explanation(f"{senders}, a majority, have the same log", CHOOSE, starts)
    among = f"of the logs of {senders}, the log of {me.name_of(chosen)}"
    if me.mutated("longest-log"):
        why = f"{among} is the longest, and the deliberate bug compares the lengths first"
        return Explanation(why, narration=starts)
    if sum(view == last_normal for view, _, _ in me.offers.values()) == 1:
        return Explanation(f"{among} is from the latest view, view {last_normal}", CHOOSE, starts)
    return Explanation(f"{among} is the longest from view {last_normal}", CHOOSE, starts)


def why_follow(me: Replica, primary: str, view: int, log: Sequence[str], rule: str) -> Explanation:
    kept = common_prefix(me.log, log)
    changes = [f"becomes a backup in view {view}"] if view > me.last_normal else []
    changes += [f"removes {_operations(me.log[kept:])}"] if me.log[kept:] else []
    changes += [f"appends {_operations(log[kept:])}"] if log[kept:] else []
    why = f"{me.name_of(primary)}, the primary of view {view}, has sent its log"
    return Explanation(why, rule, f"{me.title} {listed(changes)}.")


def why_recover(me: Replica) -> Explanation:
    return Explanation(f"{me.title} kept its log only in memory and lost it in the crash", NO_PART)


def why_recover_again(me: Replica) -> Explanation:
    needed = f"answers from {me.protocol.majority} replicas, among them the current primary"
    return Explanation(f"{me.title} still needs {needed}", RECOVERED)


def why_join_saved_view(me: Replica, sender: str, ask: Recovery) -> Explanation:
    why = f"{me.name_of(sender)} has saved view {ask.view} and may not recover into an earlier view"
    return Explanation(why, narration=f"{me.title} starts a view change to view {ask.view}.")


def why_not_answer(me: Replica, sender: str) -> Explanation:
    silent = f"{me.title} does not answer the Recovery message of {me.name_of(sender)}."
    return Explanation(_status_in_words(me), ONLY_NORMAL, silent)


def why_answer_recovery(me: Replica, sender: str) -> Explanation:
    return Explanation(f"{me.name_of(sender)} recovers, and {_status_in_words(me)}", ONLY_NORMAL)


def why_ignore_old_response(me: Replica, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(sender)}."
    return Explanation(f"{me.title} no longer waits for this answer", narration=ignores)


def why_need_more_responses(me: Replica, latest: int) -> Explanation:
    if len(me.responses) < me.protocol.majority:
        why = f"{me.title} has {len(me.responses)} of {me.protocol.majority} required answers"
    else:
        why = f"{me.title} knows of view {latest}, but has no answer from that view's primary"
    return Explanation(why, RECOVERED)


def why_recovered(me: Replica, primary: str) -> Explanation:
    view, log, _ = me.responses[primary]
    why = f"{len(me.responses)} replicas have answered, including the primary {me.name_of(primary)}"
    backup = f"{me.title} recovers as a backup in view {view}, with {_operations(log)} in its log."
    return Explanation(why, RECOVERED, backup)


def why_request_state(me: Replica, primary: str, view: int) -> Explanation:
    asks = f"asks {me.name_of(primary)} for the log of view {view}"
    if view == me.last_normal:
        why = f"{me.title} has missed the Prepare for op-number {len(me.log) + 1}"
        return Explanation(why, TRANSFER, f"{me.title} notices a gap in its log and {asks}.")
    why = f"{me.title} has missed the start of view {view}"
    if not me.mutated("cuts-before-transfer"):
        return Explanation(why, TRANSFER, f"{me.title} keeps its log for now and {asks}.")
    cut = me.log[me.commit :]
    removes = f", removes {_operations(cut)} from its log" if cut else ""
    why += ", and the deliberate bug makes it keep only what it knows to be committed"
    return Explanation(why, narration=f"{me.title} enters view {view}{removes} and {asks}.")


def why_send_state(me: Replica, backup: str) -> Explanation:
    return Explanation(f"{me.name_of(backup)} lacks a part of the log of view {me.view}", TRANSFER)


def _status_in_words(me: Replica) -> str:
    if me.status == NORMAL:
        return f"{me.title} is {'the primary' if me.is_primary() else 'a backup'} in view {me.view}"
    doing = {
        VIEW_CHANGE: f"is in the view change to view {me.view}",
        RECOVERING: "has not recovered yet",
        TRANSFERRING: f"waits for the log of view {me.missed_view}",
    }
    return f"{me.title} {doing[me.status]}"


def _operation(entry: str) -> str:
    """“operation a”; also what the colour of an arrow or a cell stands for."""
    return f"operation {value_of(entry)}"


def _operations(entries: Sequence[str]) -> str:
    """“no operation”, “operations a and b”, “11 operations”."""
    if not entries:
        return "no operation"
    return listed_or_counted([value_of(entry) for entry in entries], "operation")


def _short(entries: Sequence[str]) -> str:
    """For an arrow's label: “empty log”, “log [a, b]”, or “11 ops”."""
    if not entries:
        return "empty log"
    if len(entries) > LABELLED_OPERATIONS_MAX:
        return quantity(len(entries), "op")
    return f"log [{', '.join(map(value_of, entries))}]"


@lru_cache(1024)
def _cell(entry: str, is_executed: bool) -> Cell:
    return Cell(value_of(entry), _operation(entry), FINAL if is_executed else HELD)


def _log_cells(replica: Replica) -> dict[int, Cell]:
    return {at: _cell(entry, at <= replica.commit) for at, entry in enumerate(replica.log, 1)}


def _moments(replicas: Sequence[Replica], ahead: Replica) -> Iterator[Cell]:
    """Marks for the diagram: the latest execution, and a backup that enters a view without an
    operation from an earlier view. `ahead` is the replica that has executed the most operations.
    """
    if ahead.executed:
        entry = ahead.executed[-1]
        note = f"executes {value_of(entry)} as op {len(ahead.executed)}"
        yield _cell(entry, True)._replace(note=note)
    for backup in (one for one in replicas if one.status == NORMAL and not one.is_primary()):
        at = len(backup.log)
        if at < len(ahead.executed) and ahead.executed_in[at] < backup.last_normal:
            entry = ahead.executed[at]
            note = f"enters view {backup.view} without {value_of(entry)}"
            yield Cell(value_of(entry), _operation(entry), GONE, note)


def _latest_primary(replicas: Sequence[Replica]) -> Replica | None:
    """The primary with the highest view; an older one may not know yet that it is replaced."""
    return max((one for one in replicas if one.is_primary()), key=lambda r: r.view, default=None)


class ViewstampedReplication(Protocol):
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
        1, lo=1, hi=3, label="Clients", help="Each client has at most one request on its way."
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
        True, label="Save the view number to disk",
        help="When this is off, as in the paper, a restarted replica may forget that it has joined "
        "a view change.",
    )  # fmt: skip
    start: str = choice(
        *INITIAL_STATES, label="Initial state",
        help="With “empty”, all logs start empty. With “missed-view”, only R1 knows that view 1 "
        "has started. With “old-primary”, R0 has missed view 1 and has two uncommitted operations. "
        "With “lost-log”, R1 has lost its copy of a committed operation.",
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

    def result_of(self, view: View) -> str:
        """Who the primary is, and which live replicas have executed the most operations."""
        up = view.up(Replica)
        primary = _latest_primary(up)
        if primary is None:
            return "No live replica is the primary."
        leads = f"{primary.title} is the primary of view {primary.view}."
        most = max((one.log[: one.commit] for one in up), key=len)
        if not most:
            return f"{leads} No live replica has executed an operation."
        done = [one for one in up if one.log[: one.commit] == most]
        return f"{leads} {all_or_named(done, self.n, 'replica')} executed {_operations(most)}."

    @usual_request("submit", "Send a request", "from {node}")
    def requesters(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @state_view(
        "What is in each log?", columns="op-number", final="executed", held="not executed here"
    )
    def logs(self, view: Scene) -> Grid:
        """The last row keeps every executed operation, also if all logs have lost it."""
        replicas = list(view.each(Replica))
        ahead = max(replicas, key=lambda one: len(one.executed))
        rows = dict(view.by_node(Replica, _log_cells))
        rows[EXECUTED] = {at: _cell(entry, True) for at, entry in enumerate(ahead.executed, 1)}
        moments = {cell.note: cell for cell in _moments(replicas, ahead)}
        caption = "The last row has every operation that a replica has ever executed."
        return Grid(rows, result=EXECUTED, caption=caption, moments=moments)

    @state_view("Who has a majority?", final="majority")
    def majorities(self, view: Scene) -> Tally | None:
        """What a primary, a replica in a view change or a recovering replica is counting."""
        rows = {}
        for one in view.up(Replica):
            if one.status == RECOVERING:
                rows[one.id] = (Cell("recovery"), {"Answers": (list(one.responses), self.majority)})
            elif one.status == VIEW_CHANGE and one.primary() == one.id:
                logs = {"Logs": (list(one.offers), self.majority)}
                rows[one.id] = (Cell(f"view {one.view}"), logs)
            elif one.is_primary() and one.commit < len(one.log):
                copies = {"Copies": (one.copies(), self.majority)}
                rows[one.id] = (_cell(one.log[-1], False), copies)
        return Tally(rows) if rows else None

    @formula(
        "messages sent", "3n−1", source=PAPER,
        about="One operation takes 2n messages, and a Commit then informs each backup",
        given="do=request:c1:submit:operation=a@0",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """Only from empty logs, and if no timer fires before the reply."""
        return 3 * self.n - 1 if self.start == "empty" and self.h > 2 else None

    @safety("No two replicas execute different operations at the same op-number", title="Agreement")
    def agreement(self, view: View) -> str | None:
        """Covers everything ever executed, also before a crash."""
        return _different_operations(list(view.each(Replica)))

    @safety(
        "An executed operation is never lost: a replica has it in its log, and every later primary "
        "has it at the same op-number",
        title="Durability",
    )
    def durability(self, view: View) -> str | None:
        """Includes the correctness condition for view changes in §4.2 of the paper."""
        replicas = list(view.each(Replica))
        primaries = [one for one in view.up(Replica) if one.is_primary()]
        return _lost_operation(replicas, primaries) or _operation_in_no_log(replicas)

    @safety("No replica executes a client's request twice", title="At-most-once execution")
    def at_most_once(self, view: View) -> str | None:
        """A replica that rebuilds its state after a crash does not count as repeating."""
        return _repeated_request(list(view.each(Replica)))

    @liveness(
        "Eventually every request has a reply, and all live replicas have executed the log of one "
        "primary",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Names the first thing that is missing: a majority, a primary, a backup or a reply."""
        up = view.up(Replica)
        primary = _latest_primary(up)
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
            return f"{with_verb(behind)} not executed {_operation(primary.log[-1])}."
        return None

    @witness(
        "A situation to look for: two replicas are primaries at the same time, in different views",
        title="Two primaries",
    )
    def two_primaries(self, view: View) -> str | None:
        """Violates nothing: only the primary of the later view can still commit new operations."""
        both = [f"{r.title} of view {r.view}" for r in view.up(Replica) if r.is_primary()]
        return f"The primaries are {listed(both)}." if len(both) > 1 else None

    free_play = FreePlay("n=3&t=8&h=4&retry=12&do=request:c1:submit:operation=a@1")

    # What a preset and its suggested change have in common.
    FIRST = "do=request:c1:submit:operation=a@0"
    ONE_COPY = f"{FIRST}&do=drop:r0~r1.Prepare&do=crash:r0@4&do=request:c1:submit:operation=b@5"
    TWO_RESTARTS = f"until=40&{FIRST}&do=crash:r1@5&do=recover:r1@7&do=recover:r2@12"
    # R2 starts view 2 with R0, but neither R0 nor R1 receives StartView. Of all Prepare messages
    # of view 2, only the one for op-number 3 to R1 arrives.
    MISSED_VIEW = (
        f"clients=2&t=30&h=20&retry=8&{FIRST}&do=drop:r0~r2.Prepare&do=cut:r1/r0,r2@4"
        "&do=fire:r2.view@4&do=fire:r2.view.2@7&do=drop:r2~r0.StartView&do=heal@12"
        "&do=request:c1:submit:operation=b@5&do=request:c2:submit:operation=c@6"
        "&do=drop:r2~r0.Prepare&do=drop:r2~r1.Prepare&do=drop:r2~r0.Prepare.2&do=crash:r2@16"
        "&do=fire:r0.view.2@18"
    )
    LONG_OLD_LOG = (
        f"clients=2&t=8&h=6&retry=11&do=cut:c1,r0/r1,r2@0&{FIRST}"
        "&do=request:c2:submit:operation=b@1&do=crash:r1@17&do=heal@18"
    )
    EARLY_RETURN = (
        f"{FIRST}&do=drop:r0~r2.Prepare&do=cut:r0/r1,r2@4&do=crash:r1@5&do=recover:r1@7&do=heal@18"
    )
    # R1 and then R2 leave view 0, crash, and recover. Their messages for view 1 arrive late.
    FORGOTTEN_VIEW = (
        "t=8&h=6&do=fire:r1.view@1&do=drop:r1~r0.StartViewChange&do=delay:r1~r2.StartViewChange:20"
        "&do=crash:r1@2&do=recover:r1@3&do=drop:r2~r0.StartViewChange"
        "&do=delay:r2~r1.StartViewChange:9&do=delay:r2~r1.DoViewChange:9&do=crash:r2@23"
        "&do=recover:r2@24&do=request:c1:submit:operation=a@27&do=drop:r0~r1.Prepare"
    )
    NO_COPY = f"{FIRST}&do=drop:r0~r1.Prepare&do=drop:r0~r2.Prepare&do=crash:r0@3"
    LOST_REPLY = f"retry=6&{FIRST}&do=drop:r0~c1.Reply"

    presets = (
        Preset(
            "normal-operation", "Normal operation: Prepare, PrepareOk, Reply", FIRST,
            "R0, the primary, sends operation a to both backups. At tick 3, the first PrepareOk "
            "arrives, so R0 executes the operation and replies. The backups execute it after the "
            "next heartbeat.",
            "Crash R0 at tick 2, before it has committed operation a: R1 starts view 1, commits "
            "the operation and replies.",
            action=Action("Crash the primary R0", "&do=crash:r0@2",
                ("r1.last_normal=1", "r1.log~a@c1", "settled")),
        ),
        Preset(
            "view-change", "View change: the new primary fetches the log", ONE_COPY,
            "R0 commits operation a with R2 and crashes. R1 has never received the operation, but "
            "is next in turn. R1 takes the log of R2 and starts view 1 with operation a.",
            "Crash R2 too: R1 alone is no majority and cannot start any view.",
            action=Action("Crash R2 too", "&do=crash:r2@8&until=50",
                ("not settled", "r1.last_normal=0")),
        ),
        Preset(
            "next-primary-down", "The next primary is down too",
            f"n=5&t=8&retry=24&{FIRST}&do=crash:r0@2&do=crash:r1@2",
            "R0 and R1 crash. View 1 cannot start, because R1 is its primary. The other three "
            "replicas time out again, and R2 starts view 2 and commits operation a.",
            "Restart R1 at tick 4: a recovering replica takes no part, so view 1 still fails. R1 "
            "recovers in view 2.",
            action=Action("Restart R1", "&do=recover:r1@4", ("r1.last_normal=2", "r1.log~a@c1")),
        ),
        Preset(
            "recovery", "Recovery: a replica gets its log back without a disk",
            f"{FIRST}&do=crash:r2@4&do=request:c1:submit:operation=b@5&do=recover:r2@10",
            "R2 crashes and loses its log, while R0 and R1 commit operation b. R2 restarts, waits "
            "for answers from both other replicas, and copies the log of the primary.",
            "Drop the answer of R1: the primary's answer alone is not enough, because a later "
            "view might exist. R2 has to ask again.",
            action=Action("Drop the answer of R1", "&do=drop:r1~r2.RecoveryResponse",
                ("tick 20: r2.status=recovering", "settled")),
        ),
        Preset(
            "state-transfer", "State transfer: a backup fills a gap",
            f"{FIRST}&do=drop:r0~r2.Prepare&do=request:c1:submit:operation=b@4",
            "R2 misses operation a. When the Prepare for op-number 2 arrives, R2 notices the gap "
            "and fetches both operations from the primary.",
            "Drop the NewState message: R2 asks again after the next heartbeat.",
            action=Action("Drop the NewState message", "&do=drop:r0~r2.NewState",
                ("tick 11: sent r2~r0.GetState.2", "r2.commit=2")),
        ),
        Preset(
            "two-primaries", "Network partition: an old and a new primary", LONG_OLD_LOG,
            "A partition separates R0, which appends operations a and b but cannot commit them. R1 "
            "starts view 1, commits b at op-number 1 and crashes. View 2 starts with the log of "
            "R2, which is shorter than the log of R0 but from a later view.",
            "Turn on the bug “The new primary chooses the longest log”: the log of R0 then wins.",
            action=Action("Turn on the bug", "&mutation=longest-log", ("not durability",)),
        ),
        Preset(
            "majority-restarts", "Two of three replicas restart: no recovery",
            f"{TWO_RESTARTS}&do=crash:r2@5",
            "R1 and R2 crash together and lose their logs. Each needs answers from two replicas "
            "to recover, but only R0 can answer. All three replicas are running, and still the "
            "service has stopped for good.",
            "Crash R2 only at tick 10, after R1 has recovered: R2 then recovers too.",
            action=Action("Crash them one after the other", f"{TWO_RESTARTS}&do=crash:r2@10",
                ("settled", "r2.log~a@c1")),
        ),
        Preset(
            "forgotten-view-change", "Recovery without a disk forgets a view change",
            f"saves_view=0&{FORGOTTEN_VIEW}",
            "As in the paper, replicas save nothing. R1 and later R2 join the change to view 1, "
            "crash, and recover into view 0. R0 commits operation a with R2. Then the old "
            "DoViewChange of R2 arrives, and R1 starts view 1 without operation a.",
            "Turn on “Save the view number to disk”: no replica returns to view 0, and operation "
            "a is kept.",
            action=Action("Save the view number", FORGOTTEN_VIEW, ("durability", "settled")),
        ),
        Preset(
            "state-transfer-loses-data", "The paper's state transfer loses a commit",
            f"mutation=cuts-before-transfer&{MISSED_VIEW}",
            "R0 commits operation a with R1, which does not learn of the commit. R1 misses the "
            "start of view 2. At tick 16, R1 enters that view and removes operation a, expecting "
            "a new log that never arrives. Its empty log then wins the change to view 3.",
            "Fix the bug: R1 keeps its log and its view until NewState arrives, so view 3 starts "
            "with operation a.",
            action=Action("Fix the bug", MISSED_VIEW, ("durability", "r0.log~a@c1", "settled")),
        ),
        Preset(
            "longest-log", "The longest log wins, and a commit is lost",
            f"mutation=longest-log&{LONG_OLD_LOG}",
            "View 1 has committed operation b at op-number 1. R0 still has two uncommitted "
            "operations from view 0. R2 starts view 2 with this longer log, which has operation a "
            "at op-number 1.",
            "Fix the bug: R2 chooses its own log, which is from the later view.",
            action=Action("Fix the bug", LONG_OLD_LOG, ("durability", "agreement")),
        ),
        Preset(
            "joins-too-early", "A replica without a log joins a view change",
            f"mutation=joins-while-recovering&{EARLY_RETURN}",
            "Only R0 and R1 have the committed operation a. A partition separates R0, and R1 "
            "restarts with an empty log. R1 joins a view change before it has recovered, and "
            "starts view 1 with R2, without operation a.",
            "Fix the bug: R1 takes no part, and no view starts until the partition heals.",
            action=Action("Fix the bug", EARLY_RETURN, ("durability", "r2.log~a@c1")),
        ),
        Preset(
            "early-reply", "The primary replies before the commit",
            f"mutation=executes-uncommitted&{NO_COPY}",
            "R0 executes operation a and replies without waiting for a PrepareOk. Both Prepare "
            "messages are dropped, R0 crashes, and view 1 starts without the operation.",
            "Fix the bug: C1 gets no reply from R0 and repeats its request, which view 1 commits.",
            action=Action("Fix the bug", NO_COPY, ("durability", "r1.log~a@c1")),
        ),
        Preset(
            "executed-twice", "A repeated request is executed twice",
            f"mutation=no-client-table&{LOST_REPLY}",
            "The Reply is dropped, so C1 repeats its request. R0 does not recognise the request "
            "and appends the operation a second time.",
            "Fix the bug: R0 only repeats its reply.",
            action=Action("Fix the bug", LOST_REPLY, ("at_most_once", "r0.commit=1")),
        ),
    )  # fmt: skip


def _different_operations(replicas: Sequence[Replica]) -> str | None:
    """Compares the longest history with each replica's history and with its executed log."""
    first = max(replicas, key=lambda one: len(one.executed))
    for other in replicas:
        for done in (other.executed, other.log[: other.commit]):
            if done == first.executed[: len(done)]:
                continue
            at = common_prefix(done, first.executed)
            one, two = _operation(first.executed[at]), _operation(done[at])
            but = "and later" if other.id == first.id else f"but {other.title} executed"
            said = f"At op-number {at + 1}, {first.title} executed {one}, {but} {two}."
            cells = {(EXECUTED, at + 1): f"was {one}", (other.id, at + 1): f"executed {two}"}
            return Violation(said, f"{first.id}.executed", f"{other.id}.commit", cells=cells)
    return None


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
            said += f", but {primary.title}, the primary of view {primary.view}, lacks it there."
            cells = {
                (EXECUTED, at + 1): f"was executed in view {since}",
                (primary.id, at + 1): f"leads view {primary.view} without {value_of(entry)}",
            }
            return Violation(said, f"{one.id}.executed", f"{primary.id}.last_normal", cells=cells)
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
            said = f"{one.title} has executed one request, {_operation(entry)}, twice."
            return Violation(said, f"{one.id}.executed", cells=cells)
    return None
