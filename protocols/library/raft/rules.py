"""Raft: its messages, and the fields and handlers of a server, as in Figure 2 of the paper.

No rule comes from `raft_core`, only names and texts: the `why_` functions explain a step, and the
base class of a message words and draws it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import (
    Explanation,
    Message,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services import raft_core
from protocols.services.raft_core import CANDIDATE, FOLLOWER, LEADER
from protocols.services.raft_log import RaftLog
from protocols.services.replicated_log import has_entry, last_term, term_at, with_entries

from . import narration

if TYPE_CHECKING:
    from . import Raft


class RequestVote(
    raft_core.RequestVote,
    label="RequestVote for term {term}",
    tint="term",
    says="Will you vote for me in term {term}?",
):
    """A candidate asks another server for its vote, and says with which entry its log ends."""

    term: int
    last_index: int
    last_term: int


class VoteReply(raft_core.VoteReply, tint="term"):
    """A server tells a candidate whether it votes for the candidate."""

    term: int
    granted: bool


class AppendEntries(raft_core.AppendEntries, tint="term"):
    """The leader sends log entries to a follower; without entries, the message is a heartbeat."""

    term: int
    prev_index: int
    prev_term: int
    entries: tuple[str, ...]
    commit: int


class AppendReply(Message, tint="term"):
    """A follower tells the leader up to which index the logs match, or rejects the entries."""

    term: int
    success: bool
    at: int


class Server(RaftLog["Raft"]):
    """Follows a leader, asks for votes as a candidate, or leads; stores a copy of the log."""

    chips: ClassVar[tuple[str, ...]] = ("role", "commit", "next_index")
    display: ClassVar[dict[str, str]] = {"log": "list"}

    log: list[str] = durable([])
    commit: int = 0
    led: list[int] = ghost([])  # the terms in which this server was elected
    written: list[str] = ghost([])  # its log according to its latest time as the leader
    applied: dict[int, str] = ghost({})  # index -> the first entry applied there, and the term then
    role: str = FOLLOWER
    leader: str | None = None
    term: int = durable(0)
    voted_for: str | None = durable(None)
    votes: list[str] = []
    next_index: dict[str, int] = {}
    match_index: dict[str, int] = {}

    # Leader election (§5.2)

    @started
    def on_start(self) -> None:
        """{self} starts as a follower in term {term}."""
        self.reset_election_timer(raft_core.why_wait_for_any_leader(self))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts as a follower and reads its log and its term, {term}, from disk."""
        if self.mutated("forgets-vote") and self.voted_for is not None:
            self.narrate(f"{self.title} restarts and has forgotten its vote in term {self.term}.")
            self.voted_for = None
        self.reset_election_timer(raft_core.why_wait_for_any_leader(self))

    @timeout("election", title="election timeout", countdown=True)
    def on_election_timeout(self) -> None:
        """{self} hears from no leader and becomes a candidate in term {term}."""
        self.because(raft_core.why_start_election(self))
        self.term += 1
        self.role, self.leader = CANDIDATE, None
        self.voted_for, self.votes = self.id, [self.id]
        self.broadcast(
            RequestVote(self.term, len(self.log), last_term(self.log)), narration.why_ask(self)
        )
        self.reset_election_timer(raft_core.why_wait_for_votes(self))

    @upon(RequestVote)
    def on_request_vote(self, sender: str, ask: RequestVote) -> None:
        """{self} votes for {sender} in term {term}."""
        self.update_term(ask.term)
        granted = False
        if ask.term < self.term:
            why = raft_core.why_refuse_old_term(self, sender, ask)
        elif self.voted_for not in (None, sender):
            why = raft_core.why_refuse_second_vote(self, sender)
        elif not self.log_is_up_to_date(ask):
            why = narration.why_refuse_older_log(self, sender, ask)
        else:
            why = narration.why_grant_vote(self, sender)
            granted, self.voted_for = True, sender
            self.reset_election_timer(raft_core.why_wait_for_candidate(self, sender))
        self.because(why)
        self.send(sender, VoteReply(self.term, granted), why)

    def log_is_up_to_date(self, ask: RequestVote) -> bool:
        """Whether the candidate's log is at least as up to date as this server's (§5.4.1)."""
        if self.mutated("longest-log"):
            return (ask.last_index, ask.last_term) >= (len(self.log), last_term(self.log))
        return (ask.last_term, ask.last_index) >= (last_term(self.log), len(self.log))

    @upon(VoteReply)
    def on_vote_reply(self, sender: str, reply: VoteReply) -> None:
        """{self} receives the vote of {sender}."""
        if reply.term > self.term:
            self.update_term(reply.term)
            self.because(narration.why_note_refusal(self, sender, reply))
            return
        is_current = reply.term == self.term
        if self.mutated("counts-old-votes"):
            is_current = True
        if self.role != CANDIDATE or not is_current:
            self.because(raft_core.why_ignore_late_vote(self, sender, reply))
            return
        is_new = sender not in self.votes
        if self.mutated("counts-copies"):
            is_new = True
        if reply.granted and is_new:
            self.votes.append(sender)
        if len(self.votes) >= self.protocol.majority:
            self.because(narration.why_win(self, reply))
            self.become_leader()
        else:
            self.because(narration.why_need_more_votes(self, sender, reply))

    def become_leader(self) -> None:
        self.role, self.leader = LEADER, self.id
        self.led.append(self.term)
        self.written = list(self.log)
        self.cancel_timer("election", why=raft_core.why_stop_election_timer(self))
        self.next_index = dict.fromkeys(self.others, len(self.log) + 1)
        self.match_index = dict.fromkeys(self.others, 0)
        self.replicate(narration.why_first_heartbeat(self))

    def become_follower(self, leader: str | None) -> None:
        was_leader = self.role == LEADER
        self.role, self.leader, self.votes = FOLLOWER, leader, []
        if was_leader:
            self.next_index, self.match_index = {}, {}
            self.cancel_timer("heartbeat", why=raft_core.why_stop_heartbeats(self))
            self.reset_election_timer(raft_core.why_wait_for_successor(self))

    def update_term(self, term: int) -> None:
        """A message with a higher term makes any server a follower in that term (§5.1)."""
        if term > self.term:
            self.term, self.voted_for = term, None
            self.because(raft_core.why_adopt_term(self))
            self.become_follower(None)

    def reset_election_timer(self, why: str) -> None:
        self.set_timer("election", self.protocol.t, 2 * self.protocol.t, why)

    # Log replication (§5.3)

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self}, the leader, appends command {command} to its log."""
        if self.role != LEADER:
            self.because(narration.why_reject_command(self, command))
            return
        entry = f"{self.term}{command}"
        self.log.append(entry)
        self.written.append(entry)
        self.replicate(narration.why_send_new_entry(self))

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, contacts all followers again."""
        self.replicate(raft_core.why_heartbeat(self))

    def replicate(self, why: Explanation) -> None:
        for follower in self.others:
            self.send_entries(follower, why)
        self.set_timer("heartbeat", self.protocol.h, why=raft_core.why_set_heartbeat_timer(self))

    def send_entries(self, follower: str, why: Explanation) -> None:
        """Sends every entry that the follower may lack: those from its next index on."""
        prev = self.next_index[follower] - 1
        entries = tuple(self.log[prev:])
        append = AppendEntries(self.term, prev, term_at(self.log, prev), entries, self.commit)
        self.send(follower, append, why)

    @upon(AppendEntries)
    def on_append_entries(self, sender: str, append: AppendEntries) -> None:
        """{self} appends the entries of the leader, {sender}, to its log."""
        self.update_term(append.term)
        rejection = AppendReply(self.term, success=False, at=append.prev_index)
        if append.term < self.term:
            self.answer(
                sender, rejection, raft_core.why_reject_old_leader(self, sender, append.term)
            )
            return
        self.become_follower(sender)
        self.reset_election_timer(raft_core.why_wait_for_heartbeat(self, sender))
        if not has_entry(self.log, append.prev_index, append.prev_term):
            self.answer(sender, rejection, narration.why_reject_gap(self, sender, append))
            return
        old_log = self.log
        self.log = with_entries(old_log, append.prev_index, append.entries)
        if self.mutated("truncates-always"):
            self.log = [*old_log[: append.prev_index], *append.entries]
        matched = append.prev_index + len(append.entries)
        self.commit_to(min(append.commit, matched))
        if self.mutated("answers-its-length"):
            matched = len(self.log)
        confirmation = AppendReply(self.term, success=True, at=matched)
        self.answer(
            sender, confirmation, narration.why_confirm(self, sender, append, old_log, matched)
        )

    def answer(self, leader: str, reply: AppendReply, why: Explanation) -> None:
        self.because(why)
        self.send(leader, reply, why)

    @upon(AppendReply)
    def on_append_reply(self, sender: str, reply: AppendReply) -> None:
        """{self} learns that {sender} stores the log up to index {at}."""
        if reply.term > self.term:
            self.update_term(reply.term)
            self.because(raft_core.why_deposed(self, sender))
        elif self.role != LEADER or reply.term < self.term:
            self.because(narration.why_ignore_late_reply(self, sender, reply))
        elif reply.success:
            self.match_index[sender] = max(self.match_index[sender], reply.at)
            self.next_index[sender] = max(self.next_index[sender], self.match_index[sender] + 1)
            self.because(narration.why_note_match(self, sender, reply))
            self.advance_commit_index()
        elif self.rejects_latest_message(sender, reply):
            self.next_index[sender] -= 1
            why = narration.why_retry_earlier(self, sender, reply)
            self.because(why)
            self.send_entries(sender, why)
        else:
            self.because(narration.why_ignore_old_rejection(self, sender))

    def rejects_latest_message(self, follower: str, reply: AppendReply) -> bool:
        """A delayed or duplicated rejection must not move the next index back again."""
        return self.match_index[follower] < reply.at == self.next_index[follower] - 1

    # Committing (§5.3, §5.4.2)

    def advance_commit_index(self) -> None:
        """Commits the last entry that a majority stores, if it is from the leader's own term."""
        stored = sorted([len(self.log), *self.match_index.values()], reverse=True)
        index = stored[self.protocol.majority - 1]
        is_own_term = term_at(self.log, index) == self.term
        if self.mutated("commits-old-terms"):
            is_own_term = index <= len(self.log)  # any entry that the leader has
        if index <= self.commit:
            self.because(narration.why_nothing_to_commit(self, stored))
        elif is_own_term:
            self.because(narration.why_commit(self, index, stored))
            self.commit_to(index)
        else:
            self.because(narration.why_not_commit_old_term(self, index, stored))

    def commit_to(self, index: int) -> None:
        """Applies the entries up to `index` in order."""
        for at in range(self.commit + 1, index + 1):
            self.applied.setdefault(at, f"{self.log[at - 1]}@{self.term}")
        self.commit = max(self.commit, index)
