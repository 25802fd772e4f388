"""Viewstamped Replication: a replica, in the order of the paper's sections.

The messages are in messages.py, and the client is in client.py.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Explanation, Node, durable, ghost, recovered, started, timeout, upon

from .._shared.storage.client_updates import client_of
from . import narration
from .messages import (
    Commit,
    DoViewChange,
    GetState,
    Log,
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
from .states import INITIAL_STATES, NORMAL, RECOVERING, TRANSFERRING, VIEW_CHANGE, Initial

if TYPE_CHECKING:
    from . import ViewstampedReplication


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
            self.because(narration.why_ignore_while_recovering(self, sender))
        elif view < self.latest_view():
            self.because(narration.why_ignore_old_view(self, sender, view))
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
        """{self}, the primary, appends a new request to its log and sends it to the backups."""
        is_repeated = ask.entry in self.log
        if self.mutated("no-client-table"):
            is_repeated = False
        if not self.is_primary():
            self.because(narration.why_ignore_request(self, sender))
        elif not is_repeated:
            self.log.append(ask.entry)
            why = narration.why_prepare(self)
            self.because(why)
            self.send(self.peers(), self.last_prepare(), why)
            self.reset_heartbeat_timer()
            if self.mutated("executes-uncommitted"):
                self.execute_up_to(len(self.log))
        elif ask.entry in self.log[: self.commit]:
            why = narration.why_repeat_reply(self, ask)
            self.because(why)
            self.send(sender, Reply(self.view, ask.entry), why)
        else:
            self.because(narration.why_ignore_repeated_request(self, ask))

    def last_prepare(self) -> Prepare:
        return Prepare(self.view, self.log[-1], len(self.log), self.commit)

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} appends the operation at op-number {number}, and confirms it to the primary."""
        if self.ignores(sender, prepare.view):
            return
        if self.is_behind(prepare.view, prepare.number - 1):
            self.request_state(sender, prepare.view)
            return
        is_new = prepare.number > len(self.log)
        if is_new:
            self.log.append(prepare.entry)
        self.because(narration.why_accept_prepare(self, prepare, is_new))
        self.send(sender, PrepareOk(self.view, len(self.log)), narration.why_confirm(self))
        self.execute_up_to(prepare.commit)
        self.reset_view_timer(narration.why_wait_for_primary(self))

    @upon(PrepareOk)
    def on_prepare_ok(self, sender: str, ok: PrepareOk) -> None:
        """{self} learns that {sender} has the log up to op-number {number}."""
        if self.ignores(sender, ok.view) or not self.is_primary():
            return
        self.prepared[sender] = max(self.prepared[sender], ok.number)
        stored = sorted([len(self.log), *self.prepared.values()], reverse=True)
        number = stored[self.protocol.majority - 1]
        self.because(narration.why_count_copies(self, number, stored))
        self.execute_up_to(number)

    def execute_up_to(self, number: int) -> None:
        """Executes the operations in order; only the primary replies to the clients."""
        for entry in self.log[self.commit : number]:
            self.commit += 1
            if self.commit > len(self.executed):
                self.executed.append(entry)
                self.executed_in.append(self.view)
            if self.is_primary():
                self.send(
                    client_of(entry), Reply(self.view, entry), narration.why_reply(self, entry)
                )

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the primary, contacts all backups again."""
        self.because(narration.why_heartbeat(self))
        # Within a view, every log is a prefix of the primary's, so a Prepare can be repeated.
        for backup, number in self.prepared.items():
            if max(number, self.commit) < len(self.log):
                self.send(backup, self.last_prepare(), narration.why_repeat_prepare(self, backup))
            else:
                self.send(backup, Commit(self.view, self.commit), narration.why_heartbeat(self))
        self.reset_heartbeat_timer()

    @upon(Commit)
    def on_commit(self, sender: str, heartbeat: Commit) -> None:
        """{self} executes the operations that the primary, {sender}, has committed."""
        if self.ignores(sender, heartbeat.view):
            return
        if self.is_behind(heartbeat.view, heartbeat.commit):
            self.request_state(sender, heartbeat.view)
            return
        self.because(narration.why_learn_commit(self, sender, heartbeat))
        self.execute_up_to(heartbeat.commit)
        self.reset_view_timer(narration.why_wait_for_primary(self))

    def reset_heartbeat_timer(self) -> None:
        self.set_timer("heartbeat", self.protocol.h, why=narration.why_set_heartbeat_timer(self))

    def reset_view_timer(self, why: str) -> None:
        self.set_timer("view", self.protocol.t, why=why)

    # View change (§4.2)

    @timeout("view", title="view timeout", countdown=True)
    def on_view_timeout(self) -> None:
        """{self} times out and starts a view change to view {view}."""
        self.start_view_change(self.latest_view() + 1, narration.why_time_out(self))

    def start_view_change(self, view: int, why: Explanation) -> None:
        self.because(why)
        self.set_status(VIEW_CHANGE)
        self.view = view
        self.send(self.peers(), StartViewChange(view), why)
        self.reset_view_timer(narration.why_wait_for_new_view(self))

    @upon(StartViewChange, DoViewChange)
    def on_view_change(self, sender: str, change: StartViewChange | DoViewChange) -> None:
        """{self} learns that {sender} is changing to view {view}."""
        joins_anyway = False
        if self.mutated("joins-while-recovering"):
            joins_anyway = change.view > self.latest_view()
        if not joins_anyway and self.ignores(sender, change.view):
            return
        if change.view > self.latest_view():
            self.start_view_change(change.view, narration.why_join(self, sender, change.view))
        if self.status != VIEW_CHANGE:
            self.because(narration.why_ignore_finished_change(self, sender, change.view))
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
            self.send(self.primary(), offer, narration.why_send_log(self))

    def collect_log(self, sender: str, offer: DoViewChange) -> None:
        self.offers[sender] = (offer.last_normal, offer.entries, offer.commit)
        if self.id not in self.offers or len(self.offers) < self.protocol.majority:
            self.because(narration.why_need_more_logs(self, sender))
            return
        chosen = max(sorted(self.offers), key=self.rank_of_log)
        commit = max(commit for _, _, commit in self.offers.values())
        why = narration.why_start_view(self, chosen)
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
            self.because(narration.why_ignore_finished_change(self, sender, start.view))
            return
        self.because(
            narration.why_follow(self, sender, start.view, start.entries, narration.NEW_VIEW)
        )
        self.follow(start.view, start.entries, start.commit)

    def follow(self, view: int, log: Sequence[str], commit: int) -> None:
        """Takes the primary's log, and confirms the operations that are not committed yet."""
        self.enter_view(view, log)
        self.execute_up_to(commit)
        if commit < len(self.log):
            self.send(self.primary(), PrepareOk(view, len(self.log)), narration.why_confirm(self))

    def enter_view(self, view: int, log: Sequence[str]) -> None:
        self.set_status(NORMAL)
        self.view, self.last_normal, self.log = view, view, list(log)
        if self.is_primary():
            self.prepared = dict.fromkeys(self.peers(), 0)
            self.cancel_timer("view", why=f"{self.title} is now the primary")
            self.reset_heartbeat_timer()
        else:
            self.reset_view_timer(narration.why_wait_for_primary(self))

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
        self.ask_for_recovery(narration.why_recover(self))

    @timeout("recovery", title="recovery timeout")
    def on_recovery_timeout(self) -> None:
        """{self} asks the other replicas for the current state again."""
        self.ask_for_recovery(narration.why_recover_again(self))

    def ask_for_recovery(self, why: Explanation) -> None:
        self.because(why)
        self.send(self.peers(), Recovery(self.view, self.nonce), why)
        self.set_timer("recovery", self.protocol.t, why="replicas in a view change do not answer")

    @upon(Recovery)
    def on_recovery(self, sender: str, ask: Recovery) -> None:
        """{self} tells {sender} the current view."""
        # Durability holds for a view change at any time, so the saved view may start one.
        if self.status != RECOVERING and ask.view > self.latest_view():
            self.start_view_change(ask.view, narration.why_join_saved_view(self, sender, ask))
        elif self.status != NORMAL:
            self.because(narration.why_not_answer(self, sender))
        else:
            log = tuple(self.log) if self.is_primary() else None
            response = RecoveryResponse(self.view, ask.nonce, log, self.commit)
            self.send(sender, response, narration.why_answer_recovery(self, sender))

    @upon(RecoveryResponse)
    def on_recovery_response(self, sender: str, response: RecoveryResponse) -> None:
        """{self} recovers once a majority has answered, including the latest primary."""
        if self.status != RECOVERING or response.nonce != self.nonce:
            self.because(narration.why_ignore_old_response(self, sender))
            return
        if sender not in self.responses or response.view >= self.responses[sender][0]:
            self.responses[sender] = (response.view, response.entries or (), response.commit)
        latest = max(self.view, *(view for view, _, _ in self.responses.values()))
        primary = self.protocol.primary_of(latest)
        has_primary = primary in self.responses and self.responses[primary][0] == latest
        if len(self.responses) < self.protocol.majority or not has_primary:
            self.because(narration.why_need_more_responses(self, sender, latest))
            return
        self.because(narration.why_recovered(self, primary))
        self.follow(*self.responses[primary])

    # State transfer (§5.2)

    def is_behind(self, view: int, number: int) -> bool:
        """Whether this replica lacks the start of the view, or its log up to the op-number."""
        return view > self.last_normal or number > len(self.log)

    def request_state(self, primary: str, view: int) -> None:
        why = narration.why_request_state(self, primary, view)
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
        self.reset_view_timer(narration.why_wait_for_state(self, primary))

    @upon(GetState)
    def on_get_state(self, sender: str, ask: GetState) -> None:
        """{self} sends {sender} the missing part of the log."""
        if self.ignores(sender, ask.view):
            return
        state = NewState(self.view, ask.after, tuple(self.log[ask.after :]), self.commit)
        self.send(sender, state, narration.why_send_state(self, sender))

    @upon(NewState)
    def on_new_state(self, sender: str, state: NewState) -> None:
        """{self} completes its log with the part that {sender} has sent."""
        if self.ignores(sender, state.view):
            return
        log = [*self.log[: state.after], *state.entries]
        if state.view == self.last_normal:  # both logs are prefixes of the primary's log
            is_useful = state.after <= len(self.log) < len(log)
        else:  # of an earlier view's log, only the committed part is certain to be kept
            is_useful = state.after <= self.commit
        if not is_useful:
            self.because(narration.why_ignore_old_response(self, sender))
            return
        self.because(narration.why_follow(self, sender, state.view, log, narration.TRANSFER))
        self.follow(state.view, log, state.commit)
