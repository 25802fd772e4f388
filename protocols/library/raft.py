"""An elected leader copies a log of commands to all servers, which apply the commands in order.

## The idea

Several servers keep copies of the same data, so that the service survives the crash of some
servers. All copies of the data stay equal if every server applies the same commands in the same
order. Raft makes the servers agree on the order of the commands: each server stores the commands in
a log, and one elected leader decides which command comes next.

## Electing a leader

Raft divides time into numbered terms. A server that hears from no leader during its election
timeout starts a new term and becomes a candidate. The candidate votes for itself and sends
RequestVote to every other server. Each server votes for at most one candidate in a term. A
candidate that receives votes from a majority of the servers becomes the leader of the term.

A term never has two leaders, because two majorities always have at least one server in common, and
a server votes only once in a term. Two leaders of different terms can exist at the same time: an
old leader may not know yet that other servers have elected a new leader. An old leader becomes a
follower as soon as it receives a message with a higher term.

## Copying the log

Clients send their commands to the leader. The leader appends each command to its own log and sends
the new entry to its followers in an AppendEntries message. Each AppendEntries message also names
the index and the term of the log entry just before the new entries. A follower whose log lacks this
preceding entry rejects the message, and the leader sends the message again with one more earlier
entry. A follower that accepts the message deletes the entries of its own log that conflict with the
leader's entries, and appends the leader's entries.

An AppendEntries message without entries is a heartbeat. A leader sends heartbeats regularly, so
that its followers do not start an election.

## Committing an entry

An entry is committed when no later leader can remove it from the log. A leader commits an entry of
its own term as soon as a majority of the servers stores the entry. Committing an entry also commits
all earlier entries in the log. Servers apply only committed entries, in the order of the log.
Followers learn from the next AppendEntries message which entries are committed.

## Why no committed entry is lost

A server refuses to vote for a candidate whose log is less up to date than its own log. Of two logs,
the log whose last entry has the higher term is more up to date; if the last terms are equal, the
longer log is more up to date. A candidate that lacks a committed entry cannot win an election: a
majority of the servers stores the entry, so every majority of voters includes a server that refuses
its vote.

A leader may commit an entry by counting its copies only if the entry is from the leader's own term.
An entry from an earlier term can be stored on a majority of the servers and still be overwritten by
a later leader, as Figure 8 of the Raft paper shows. A new leader therefore commits the entries of
earlier terms together with the first entry of its own term.

## What Raft costs and tolerates

In a cluster of n servers, an election takes 2(n − 1) messages, and copying one command to all
followers takes another 2(n − 1) messages. Raft makes progress while a majority of the servers is
running and connected, so a cluster of five servers tolerates two crashed servers. Each server saves
its term, its vote and its log to disk and still has them after a restart.

Raft never relies on timing for safety: messages may be lost, duplicated, delayed or reordered, and
servers still never apply different commands at the same log index. Raft relies on timing for
progress: a leader remains the leader only if its messages usually arrive before the election
timeouts of its followers. Raft does not tolerate Byzantine servers, which send false messages.

## How etcd's Raft differs

This simulation follows Figure 2 of the Raft paper. A comparison with the Raft library of etcd 3.6,
with its pre-vote and its quorum check turned off, found seven differences:

- A new etcd leader appends an empty entry, with which it commits the entries of earlier terms.
  Here, those entries wait for the next command.
- An etcd server ignores a request from an older term. Here, the server rejects the request and
  sends its own term.
- An etcd follower answers entries that start below its commit index with that index, and stores
  nothing. Here, the follower handles such entries like any others.
- An etcd server refuses its vote if it knows a leader of that term. Here, the server may still vote
  if it has not voted in that term.
- An etcd candidate becomes a follower when a majority has refused it. Here, the candidate waits for
  a leader or for its election timeout.
- An etcd leader has a separate heartbeat message, and announces a new commit index immediately.
  Here, the next AppendEntries message does both.
- An etcd follower adds a hint to a rejection, so that the leader can go back many entries in one
  step. Here, the leader goes back one entry for each rejection.

## What to look for

- Each election timeout is random, between one and two times the parameter “Election timeout”, so
  two servers rarely become candidates at the same time.
- In a split vote, no candidate receives a majority, and the next election timeout starts a new
  term.
- Followers apply a committed entry later than the leader, because they wait for the next
  AppendEntries message.
- A leader that cannot reach a majority of the servers still accepts commands but cannot commit
  them.
- In the scenarios with a deliberate bug, the servers ignore one rule of Raft, and a safety property
  is violated.
- A log entry is written as its term and its command: 4b is command b from term 4.
- The fields “led”, “written” and “applied” are history variables: only the property checks read
  them.

## Sources

- D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm. USENIX Annual
  Technical Conference, 2014.
  https://www.usenix.org/conference/atc14/technical-sessions/presentation/ongaro
- D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm (Extended Version).
  2014. https://raft.github.io/raft.pdf
- D. Ongaro: Consensus: Bridging Theory and Practice. Dissertation, Stanford University, 2014.
  https://github.com/ongardie/dissertation
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import combinations
from typing import ClassVar, Final

from protocols.kernel import (
    FINAL,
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
    Period,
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
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.replicated_log import (
    common_prefix,
    disagreement,
    first_mismatch,
    has_entry,
    last_term,
    term_at,
    term_of,
    with_entries,
)
from protocols.services.shared_accidents import accidents_of
from protocols.services.shortened_lists import all_or_named, listed_or_counted
from protocols.services.verb_agreement import with_verb

FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"
# With more elections than Figure 8 needs, the headline counts them even if the run ends well.
USUAL_ELECTIONS_MAX: Final = 6
# Figure 7: the terms of the log entries, of the leader of term 8 and of its followers.
FIGURE_7 = ("1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444",
            "11122233333")  # fmt: skip
# The initial logs: the current term, and the terms of the entries of s1, s2 and so on.
LOGS = {"empty": (0, ()), "figure-7": (7, FIGURE_7), "left-over": (1, ("1",))}


class RequestVote(
    Message,
    label="RequestVote for term {term}",
    tint="term",
    says="Will you vote for me in term {term}?",
):
    """A candidate asks another server for its vote, and says with which entry its log ends."""

    term: int
    last_index: int
    last_term: int


class VoteReply(Message, tint="term"):
    """A server tells a candidate whether it votes for the candidate."""

    term: int
    granted: bool

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The term of a refusal is the voter's own, which may be higher than the candidate's."""
        if self.granted:
            return f"I vote for you in term {self.term}"
        return f"I do not vote for you; my current term is {self.term}"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = "vote granted" if self.granted else "vote refused"
        return Arrow(label, f"term {self.term}", reply=True)


class AppendEntries(Message, tint="term"):
    """The leader sends log entries to a follower; without entries, the message is a heartbeat."""

    term: int
    prev_index: int
    prev_term: int
    entries: tuple[str, ...]
    commit: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The previous entry is mentioned where there is one."""
        at, entries = self.prev_index, _entries(self.entries)
        if not entries:
            lead = f"I am the leader of term {self.term}"
            last = f"my entry at index {at} is from term {self.prev_term}"
            return f"{lead}, and {last}" if at else lead
        if not at:
            start = "starting at" if len(self.entries) > 1 else "at"
            return f"Append {entries} {start} log index 1"
        return (
            f"If your entry at index {at} is from term {self.prev_term}, append {entries} after it"
        )

    def drawn_as(self, sending: Sending) -> Arrow:
        count, first, term = len(self.entries), self.prev_index + 1, f"term {self.term}"
        if not count:
            return Arrow("heartbeat", term, quiet=True)
        entries = ", ".join(self.entries) if count <= 2 else f"{count} entries"
        return Arrow(
            f"AppendEntries: {entries} {'from' if count > 1 else 'at'} index {first}", term
        )


class AppendReply(Message, tint="term"):
    """A follower tells the leader up to which index the logs match, or rejects the entries."""

    term: int
    success: bool
    at: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """A rejection does not say whether the term or the previous entry was the reason."""
        if not self.success:
            after = f"cannot accept entries after index {self.at}"
            what = after if self.at else "reject your message"
            return f"I {what}; my current term is {self.term}"
        matching = f"My log matches your log up to index {self.at}"
        return matching if self.at else f"I accept you as the leader of term {self.term}"

    def drawn_as(self, sending: Sending) -> Arrow:
        asked, term = sending.cause, f"term {self.term}"
        if not isinstance(asked, AppendEntries):
            return super().drawn_as(sending)
        if asked.term < self.term:
            return Arrow(f"rejected: now {term}", term, reply=True)
        if not self.success:
            return Arrow(f"rejected: no match at index {self.at}", term, reply=True)
        if not asked.entries and self.at == asked.prev_index:
            return Arrow("heartbeat", term, quiet=True)
        return Arrow(f"stored up to index {self.at}", term, reply=True)


class Server(Node["Raft"]):
    """Follows a leader, asks for votes as a candidate, or leads; stores a copy of the log."""

    alike: ClassVar[bool] = True
    chips: ClassVar[tuple[str, ...]] = ("role", "commit")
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
        self.reset_election_timer(why_wait_for_any_leader(self))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts as a follower and reads its log and its term, {term}, from disk."""
        if self.mutated("forgets-vote"):
            self.voted_for = None
        self.reset_election_timer(why_wait_for_any_leader(self))

    @timeout("election", title="election timeout", countdown=True)
    def on_election_timeout(self) -> None:
        """{self} hears from no leader and becomes a candidate in term {term}."""
        self.because(why_start_election(self))
        self.term += 1
        self.role, self.leader = CANDIDATE, None
        self.voted_for, self.votes = self.id, [self.id]
        self.broadcast(RequestVote(self.term, len(self.log), last_term(self.log)), why_ask(self))
        self.reset_election_timer(why_wait_for_votes(self))

    @upon(RequestVote)
    def on_request_vote(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}."""
        self.update_term(ask.term)
        granted = False
        if ask.term < self.term:
            why = why_refuse_old_term(self, sender, ask)
        elif self.voted_for not in (None, sender):
            why = why_refuse_second_vote(self, sender)
        elif not self.log_is_up_to_date(ask):
            why = why_refuse_older_log(self, sender, ask)
        else:
            why = why_grant_vote(self, sender)
            granted, self.voted_for = True, sender
            self.reset_election_timer(why_wait_for_candidate(self, sender))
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
            self.because(why_refused_in_newer_term(self, sender, reply))
            return
        is_current = reply.term == self.term
        if self.mutated("counts-old-votes"):
            is_current = True
        if self.role != CANDIDATE or not is_current:
            self.because(why_ignore_late_vote(self, sender, reply))
            return
        is_new = sender not in self.votes
        if self.mutated("counts-copies"):
            is_new = True
        if reply.granted and is_new:
            self.votes.append(sender)
        if len(self.votes) >= self.protocol.majority:
            self.because(why_win(self, reply))
            self.become_leader()
        else:
            self.because(why_need_more_votes(self, sender, reply))

    def become_leader(self) -> None:
        self.role, self.leader = LEADER, self.id
        self.led.append(self.term)
        self.written = list(self.log)
        self.cancel_timer("election", why=why_stop_election_timer(self))
        self.next_index = dict.fromkeys(self.others, len(self.log) + 1)
        self.match_index = dict.fromkeys(self.others, 0)
        self.replicate(why_first_heartbeat(self))

    def become_follower(self, leader: str | None) -> None:
        was_leader = self.role == LEADER
        self.role, self.leader, self.votes = FOLLOWER, leader, []
        if was_leader:
            self.next_index, self.match_index = {}, {}
            self.cancel_timer("heartbeat", why=why_stop_heartbeats(self))
            self.reset_election_timer(why_wait_for_successor(self))

    def update_term(self, term: int) -> None:
        """A message with a higher term makes any server a follower in that term (§5.1)."""
        if term > self.term:
            self.term, self.voted_for = term, None
            self.because(why_adopt_term(self))
            self.become_follower(None)

    def reset_election_timer(self, why: str) -> None:
        self.set_timer("election", self.protocol.t, 2 * self.protocol.t, why)

    # Log replication (§5.3)

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self}, the leader, appends command {command} to its log."""
        if self.role != LEADER:
            self.because(why_reject_command(self, command))
            return
        entry = f"{self.term}{command}"
        self.log.append(entry)
        self.written.append(entry)
        self.replicate(why_send_new_entry(self))

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, contacts all followers again."""
        self.replicate(why_heartbeat(self))

    def replicate(self, why: Explanation) -> None:
        for follower in self.others:
            self.send_entries(follower, why)
        self.set_timer("heartbeat", self.protocol.h, why=why_set_heartbeat_timer(self))

    def send_entries(self, follower: str, why: Explanation) -> None:
        """Sends every entry that the follower may lack: those from its next index on."""
        prev = self.next_index[follower] - 1
        entries = tuple(self.log[prev:])
        append = AppendEntries(self.term, prev, term_at(self.log, prev), entries, self.commit)
        self.send(follower, append, why)

    @upon(AppendEntries)
    def on_append_entries(self, sender: str, append: AppendEntries) -> None:
        """{self} receives a heartbeat from the leader, {sender}."""
        self.update_term(append.term)
        rejection = AppendReply(self.term, success=False, at=append.prev_index)
        if append.term < self.term:
            self.answer(sender, rejection, why_reject_old_leader(self, sender, append))
            return
        self.become_follower(sender)
        self.reset_election_timer(why_wait_for_heartbeat(self, sender))
        if not has_entry(self.log, append.prev_index, append.prev_term):
            self.answer(sender, rejection, why_reject_gap(self, sender, append))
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
        self.answer(sender, confirmation, why_confirm(self, sender, append, old_log, matched))

    def answer(self, leader: str, reply: AppendReply, why: Explanation) -> None:
        self.because(why)
        self.send(leader, reply, why)

    @upon(AppendReply)
    def on_append_reply(self, sender: str, reply: AppendReply) -> None:
        """{self} receives the answer of {sender}."""
        if reply.term > self.term:
            self.update_term(reply.term)
            self.because(why_deposed(self, sender))
        elif self.role != LEADER or reply.term < self.term:
            self.because(why_ignore_late_reply(self, sender, reply))
        elif reply.success:
            self.match_index[sender] = max(self.match_index[sender], reply.at)
            self.next_index[sender] = max(self.next_index[sender], self.match_index[sender] + 1)
            self.because(why_note_match(self, sender, reply))
            self.advance_commit_index()
        elif self.rejects_latest_message(sender, reply):
            self.next_index[sender] -= 1
            why = why_retry_earlier(self, sender, reply)
            self.because(why)
            self.send_entries(sender, why)
        else:
            self.because(why_ignore_old_rejection(self, sender))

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
            is_own_term = True
        if index <= self.commit:
            self.because(why_nothing_to_commit(self, stored))
        elif is_own_term:
            self.because(why_commit(self, index, stored))
            self.commit_to(index)
        else:
            self.because(why_not_commit_old_term(self, index, stored))

    def commit_to(self, index: int) -> None:
        """Applies the entries up to `index` in order."""
        for at in range(self.commit + 1, index + 1):
            self.applied.setdefault(at, f"{self.log[at - 1]}@{self.term}")
        self.commit = max(self.commit, index)

    # What the page shows of a server

    def shown_as(self) -> Status:
        """The role and the term; the bar of a candidate counts its votes."""
        term = f"term {self.term}"
        if self.role == CANDIDATE:
            votes = f"has {len(self.votes)} of {self.protocol.majority} required votes"
            return Status(CANDIDATE, term, Lasting.WAITING, votes, term)
        if self.role == LEADER:
            return Status(LEADER, term, Lasting.HOLDING, f"elected for {term}", term)
        return Status(FOLLOWER, term)

    def waits_for(self) -> Waits | None:
        """A candidate waits for votes, a leader for confirmations, a follower for its leader."""
        if self.role == CANDIDATE:
            left = self.protocol.majority - len(self.votes)
            silent = tuple(other for other in self.others if other not in self.votes)
            return Waits(f"{left} more of {self.protocol.majority} required votes", silent)
        if self.role == LEADER and self.commit < len(self.log):
            lacking = tuple(o for o, held in self.match_index.items() if held < len(self.log))
            return Waits(f"confirmation of the entry at log index {len(self.log)}", lacking)
        if self.leader is None or self.role == LEADER:
            return None
        return Waits("the next message of the leader", (self.leader,))

    def ever_applied(self) -> list[str]:
        """The entries that this server has applied, also before a crash, in order."""
        return [said.partition("@")[0] for _, said in sorted(self.applied.items())]


# Narration: the sentences for the steps above. None of them decides anything.

PAPER: Final = "Ongaro & Ousterhout 2014"
TIMED_OUT: Final = f"{PAPER}, §5.2: a server without a leader starts an election after its timeout"
ELECTION: Final = f"{PAPER}, §5.2: a candidate with votes from a majority in one term is elected"
ONE_VOTE: Final = f"{PAPER}, §5.2: a server votes for at most one candidate in a term"
RECOGNISED: Final = f"{PAPER}, §5.2: a server follows the leader of its current term"
STALE: Final = f"{PAPER}, §5.1: a server rejects requests from terms before its own term"
NEWER_TERM: Final = f"{PAPER}, §5.1: a server that learns of a higher term becomes a follower"
UP_TO_DATE: Final = f"{PAPER}, §5.4.1: a server refuses a candidate with a less up-to-date log"
GRANTED: Final = f"{PAPER}, §5.2 and §5.4.1: one vote in a term, for a log that is up to date"
MISSING = f"{PAPER}, §5.3: a follower rejects new entries if it lacks the entry before them"
MATCHING = f"{PAPER}, §5.3: by its answer, a follower confirms that its log matches the leader's"
NEW_ENTRY = f"{PAPER}, §5.3: the leader sends each new entry to all followers"
RETRY = f"{PAPER}, §5.3: after a rejection, the leader retries with an earlier entry"
HEARTBEAT = f"{PAPER}, §5.2: a leader sends heartbeats to prevent new elections"
OWN_TERM = f"{PAPER}, §5.4.2: a leader counts copies only for entries of its own term"


def why_wait_for_any_leader(me: Server) -> str:
    return f"{me.title} starts an election if it hears from no leader in time"


def why_wait_for_votes(me: Server) -> str:
    return f"{me.title} starts another election if no candidate wins term {me.term}"


def why_wait_for_candidate(me: Server, candidate: str) -> str:
    return f"{me.title} gives {me.name_of(candidate)} time to win the election"


def why_wait_for_heartbeat(me: Server, leader: str) -> str:
    return f"{me.title} has just heard from the leader, {me.name_of(leader)}"


def why_wait_for_successor(me: Server) -> str:
    return f"{me.title} is no longer the leader and waits for a new one"


def why_stop_election_timer(me: Server) -> str:
    return f"{me.title} is now the leader and needs no election timeout"


def why_set_heartbeat_timer(me: Server) -> str:
    return f"{me.title} must contact its followers before they start an election"


def why_stop_heartbeats(me: Server) -> str:
    return f"{me.title} is no longer the leader"


def why_adopt_term(me: Server) -> Explanation:
    return Explanation(f"{me.title} learns that term {me.term} has started", NEWER_TERM)


def why_start_election(me: Server) -> Explanation:
    why = f"{me.title} heard from no leader before its election timeout fired"
    if me.role == CANDIDATE:
        why = f"{me.title} did not win the election for term {me.term} in time"
    return Explanation(why, TIMED_OUT)


def why_ask(me: Server) -> Explanation:
    votes = f"{me.protocol.majority} of {me.protocol.n} votes"
    why = f"{me.title} has voted for itself and needs {votes} to lead term {me.term}"
    if me.mutated("half-is-enough"):
        return Explanation(f"{why}, because the deliberate bug makes half of the votes enough")
    return Explanation(why, ELECTION)


def why_refuse_old_term(me: Server, candidate: str, ask: RequestVote) -> Explanation:
    asks = f"{me.name_of(candidate)} asks for a vote in term {ask.term}"
    why = Reason(f"{asks}, but {me.title} is in term {me.term}", "term")
    return Explanation(why, STALE, _refuses(me, candidate, ask.term))


def why_refuse_second_vote(me: Server, candidate: str) -> Explanation:
    voted = _name_or_itself(me, me.voted_for or "")
    why = Reason(f"{me.title} has already voted for {voted} in term {me.term}", "voted_for")
    return Explanation(why, ONE_VOTE, _refuses(me, candidate, me.term))


def why_refuse_older_log(me: Server, candidate: str, ask: RequestVote) -> Explanation:
    name = me.name_of(candidate)
    mine = _ends(me.title, len(me.log), last_term(me.log))
    theirs = _ends(name, ask.last_index, ask.last_term)
    why = f"{mine}, but {theirs}, so {me.title} does not vote for {name}"
    return Explanation(why, UP_TO_DATE, _refuses(me, candidate, me.term))


def why_grant_vote(me: Server, candidate: str) -> Explanation:
    name = me.name_of(candidate)
    quality, rule = ("long", ONE_VOTE) if me.mutated("longest-log") else ("up to date", GRANTED)
    log = f"the log of {name} is at least as {quality} as the log of {me.title}"
    why = f"{me.title} has not voted in term {me.term} yet, and {log}"
    if me.voted_for == candidate:
        why = f"{me.title} has already voted for {name} in term {me.term}"
    return Explanation(why, rule, f"{me.title} votes for {name} in term {me.term}.")


def why_refused_in_newer_term(me: Server, voter: str, reply: VoteReply) -> Explanation:
    return Explanation(narration=_learns_of_refusal(me, voter, reply))


def why_ignore_late_vote(me: Server, voter: str, reply: VoteReply) -> Explanation:
    why = f"{me.title} is no longer a candidate in term {reply.term}"
    return Explanation(why, narration=f"{me.title} ignores a late answer from {me.name_of(voter)}.")


def why_need_more_votes(me: Server, voter: str, reply: VoteReply) -> Explanation:
    why = f"{_has_votes(me)}, but needs {me.protocol.majority} votes"
    return Explanation(why, _election_rule(me, reply), _learns_of_refusal(me, voter, reply))


def why_win(me: Server, reply: VoteReply) -> Explanation:
    wins = f"{me.title} wins the election and becomes the leader of term {me.term}."
    return Explanation(f"{_has_votes(me)}, which is enough to win", _election_rule(me, reply), wins)


def why_reject_command(me: Server, command: str) -> Explanation:
    whom = f"the leader is {me.name_of(me.leader)}" if me.leader else "it knows no leader"
    return Explanation(narration=f"{me.title} rejects command {command}, because {whom}.")


def why_first_heartbeat(me: Server) -> Explanation:
    return Explanation(f"{me.title} has just become the leader of term {me.term}", HEARTBEAT)


def why_heartbeat(me: Server) -> Explanation:
    why = f"without heartbeats from {me.title}, the other servers would start an election"
    return Explanation(why, HEARTBEAT)


def why_send_new_entry(me: Server) -> Explanation:
    why = f"{me.title} has appended the new entry {me.log[-1]} at log index {len(me.log)}"
    return Explanation(why, NEW_ENTRY)


def why_reject_old_leader(me: Server, leader: str, append: AppendEntries) -> Explanation:
    name = me.name_of(leader)
    why = f"{name} leads term {append.term}, but {me.title} is already in term {me.term}"
    rejects = f"{me.title} rejects {name} as a leader, because term {append.term} is over."
    return Explanation(why, STALE, rejects)


def why_reject_gap(me: Server, leader: str, append: AppendEntries) -> Explanation:
    name, at, wanted = me.name_of(leader), append.prev_index, f"entry of term {append.prev_term} at"
    if not me.log:
        conflict = f"the log of {me.title} is empty"
    elif at > len(me.log):
        conflict = f"the log of {me.title} ends at index {len(me.log)}"
    else:
        conflict = f"the entry of {me.title} at index {at} is from term {term_at(me.log, at)}"
    why = f"{conflict}, but the log of {name} has an {wanted} index {at}"
    rejects = f"{me.title} rejects the message of {name}"
    return Explanation(why, MISSING, f"{rejects}: {me.title} has no {wanted} log index {at}.")


def why_confirm(
    me: Server, leader: str, append: AppendEntries, old_log: list[str], matched: int
) -> Explanation:
    name = me.name_of(leader)
    gone, new = (_entries(log[common_prefix(old_log, me.log) :]) for log in (old_log, me.log))
    if gone:
        added = f" and appends {new}" if new else ""
        narration = f"{me.title} deletes {gone} from its log{added}."
    elif new:
        narration = f"{me.title} appends {new} to its log."
    elif append.entries:
        narration = f"{me.title} already has the entries that {name} sends."
    else:
        narration = ""
    if me.mutated("answers-its-length"):
        why = f"the deliberate bug makes {me.title} confirm its whole log, up to index {matched}"
        return Explanation(why, narration=narration)
    if not matched:
        why = f"{name} is the leader of term {me.term}, the current term of {me.title}"
        return Explanation(why, RECOGNISED, narration)
    why = f"the log of {me.title} matches the log of {name} up to index {matched}"
    return Explanation(why, MATCHING, narration)


def why_deposed(me: Server, follower: str) -> Explanation:
    learns = f"{me.title} learns from {me.name_of(follower)} that term {me.term} has started."
    return Explanation(narration=learns)


def why_ignore_late_reply(me: Server, follower: str, reply: AppendReply) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(follower)}."
    return Explanation(f"{me.title} no longer leads term {reply.term}", narration=ignores)


def why_note_match(me: Server, follower: str, reply: AppendReply) -> Explanation:
    stores = f"stores the log up to index {reply.at}"
    known = stores if reply.at else f"accepts {me.title} as the leader"
    return Explanation(narration=f"{me.title} learns that {me.name_of(follower)} {known}.")


def why_retry_earlier(me: Server, follower: str, reply: AppendReply) -> Explanation:
    name = me.name_of(follower)
    lacks = f"{name} lacks the entry of {me.title} at log index {reply.at}"
    learns = f"{me.title} learns that the log of {name} differs at index {reply.at}."
    return Explanation(f"{lacks}, so {me.title} sends this entry too", RETRY, learns)


def why_ignore_old_rejection(me: Server, follower: str) -> Explanation:
    name = me.name_of(follower)
    now = f"{me.title} now sends entries from log index {me.next_index[follower]} on"
    ignores = f"{me.title} ignores an outdated rejection from {name}."
    return Explanation(f"{name} rejected an earlier message, and {now}", narration=ignores)


def why_nothing_to_commit(me: Server, stored: list[int]) -> Explanation:
    if me.commit >= len(me.log):
        return Explanation(f"{me.title} has no uncommitted log entries")
    index = me.commit + 1
    known = f"only {_copies(me, index, stored)} are known to store the entry at log index {index}"
    return Explanation(f"{known}, so {me.title} cannot commit the entry yet")


def why_commit(me: Server, index: int, stored: list[int]) -> Explanation:
    copies, term = _copies(me, index, stored), term_at(me.log, index)
    why = f"{copies} store the entry at log index {index}"
    commits = f"{me.title} commits its log up to index {index}, which {copies} store."
    if term != me.term:
        bug = f"the deliberate bug lets {me.title} commit an entry from the earlier term {term}"
        return Explanation(f"{why}, and {bug}", narration=commits)
    why += f", which is from the current term {term}, so {me.title} commits the entry"
    return Explanation(why, OWN_TERM, commits)


def why_not_commit_old_term(me: Server, index: int, stored: list[int]) -> Explanation:
    why = f"{_copies(me, index, stored)} store the entry at log index {index}"
    but = f"{me.title} may not commit the entry yet, because it is from the earlier term"
    return Explanation(f"{why}, but {but} {term_at(me.log, index)}", OWN_TERM)


def _refuses(me: Server, candidate: str, term: int) -> str:
    return f"{me.title} refuses to vote for {me.name_of(candidate)} in term {term}."


def _learns_of_refusal(me: Server, voter: str, reply: VoteReply) -> str:
    """Empty for a vote that is granted: the handler's docstring says that."""
    refuses = f"{me.title} learns that {me.name_of(voter)} refuses to vote for {me.title}."
    return "" if reply.granted else refuses


def _has_votes(me: Server) -> str:
    voters = listed(_name_or_itself(me, voter) for voter in me.votes)
    votes = f"{len(me.votes)} of {me.protocol.n} votes"
    return f"{me.title} has {votes} in term {me.term}, from {voters}"


def _election_rule(me: Server, reply: VoteReply) -> str:
    """The paper is not cited for a count that a deliberate bug has falsified."""
    distinct = len(set(me.votes)) == len(me.votes)
    is_majority = 2 * me.protocol.majority > me.protocol.n
    return ELECTION if distinct and is_majority and reply.term == me.term else ""


def _name_or_itself(me: Server, server: str) -> str:
    return "itself" if server == me.id else me.name_of(server)


def _copies(me: Server, index: int, stored: list[int]) -> str:
    return f"{sum(last >= index for last in stored)} of {me.protocol.n} servers"


def _ends(server: str, index: int, term: int) -> str:
    """How a log ends, in words."""
    end = f"ends at index {index}, term {term}" if index else "is empty"
    return f"the log of {server} {end}"


def _entries(entries: Sequence[str]) -> str:
    """`entry 1a`, `entries 1a, 1b`; nothing where there are none."""
    noun = "entry" if len(entries) == 1 else "entries"
    return f"{noun} {', '.join(entries)}" if entries else ""


def _commands(entries: Sequence[str]) -> str:
    """The commands of log entries, without their terms."""
    return listed_or_counted([entry[-1] for entry in entries], "command")


def _newest_leader(servers: Sequence[Server]) -> Server | None:
    """The leader with the highest term; an older one may not know yet that it is replaced."""
    return max((s for s in servers if s.role == LEADER), key=lambda s: s.term, default=None)


def _log_cells(server: Server) -> dict[int, Cell]:
    """Reads `applied` instead of `commit`, which a crash resets."""
    applied = server.applied
    return {at: _entry_cell(entry, applied.get(at, "")) for at, entry in enumerate(server.log, 1)}


@lru_cache(1024)
def _entry_cell(entry: str, applied: str) -> Cell:
    return Cell(entry, term_of(entry), FINAL if applied.startswith(f"{entry}@") else HELD)


class Raft(Protocol):
    """Leader election and log replication, without membership changes and without snapshots."""

    title = "Raft"
    family = "Consensus"
    shelf = 25
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Server,)
    layout = "clique"
    messages = (RequestVote, VoteReply, AppendEntries, AppendReply)
    accidents = accidents_of("raft")

    n: int = param(3, lo=2, hi=7, label="Servers", help="The number of servers in the cluster.")
    t: int = param(
        12, lo=3, hi=60, label="Election timeout",
        help="A server starts an election when it has heard from no leader for this many ticks, or "
        "for up to twice as many: each timeout is random.",
    )  # fmt: skip
    h: int = param(
        5, lo=1, hi=30, label="Heartbeat interval",
        help="The number of ticks between two heartbeats of a leader; it must be less than the "
        "election timeout.",
    )  # fmt: skip
    logs: str = choice(
        *LOGS, label="Initial logs",
        help="With “empty”, all logs start empty; with “left-over”, S1 starts with one entry from "
        "an earlier leader; with “figure-7”, seven servers start with seven different logs.",
    )  # fmt: skip

    # The searches for these mistakes start here. Heartbeats are rare, so that runs are short. Every
    # server is asked for the same command, so that the servers are alike: the search may then let
    # the requests arrive at any time.
    SMALL_QUERY = "n=3&t=30&h=29"
    ASKED_QUERY = SMALL_QUERY + "".join(f"&do=request:s{i}:submit:command=a@0" for i in (1, 2, 3))

    mutations = {
        "commits-old-terms": Mutation(
            "A leader counts copies of entries from earlier terms",
            "A later leader can overwrite such an entry, as Figure 8 of the Raft paper shows.",
            ("leader_completeness", "state_machine_safety"), ASKED_QUERY),
        "truncates-always": Mutation(
            "A follower shortens its log at every AppendEntries message",
            "A delayed message then deletes entries that the follower has already confirmed.",
            ("leader_completeness", "state_machine_safety"),
            f"{ASKED_QUERY}&do=request:s3:submit:command=c@0"),
        "answers-its-length": Mutation(
            "A follower confirms the length of its log, not the last matching index",
            "The leader then counts entries from an earlier leader as copies of its own entries.",
            ("leader_completeness", "state_machine_safety"),
            f"{SMALL_QUERY}&logs=left-over&fifo=1&do=request:s2:submit:command=b@0"),
        "forgets-vote": Mutation(
            "A server does not save its vote to disk",
            "A server that crashes and restarts can then vote twice in the same term.",
            ("election_safety",),
        ),
        "counts-copies": Mutation(
            "A candidate counts a duplicated vote twice",
            "The network may deliver a vote twice, and one voter then counts as two voters.",
            ("election_safety",),
        ),
        "counts-old-votes": Mutation(
            "A candidate also counts votes from earlier terms",
            "One voter then counts for two candidates in the same term.",
            ("election_safety",),
            SMALL_QUERY,
        ),
        "half-is-enough": Mutation(
            "Half of the servers count as a majority",
            "With 4 servers, two pairs of servers can each elect a leader for the same term.",
            ("election_safety",),
        ),
        "longest-log": Mutation(
            "A server compares only the lengths of the logs when it votes",
            "A candidate with many uncommitted entries can then win and overwrite committed "
            "entries.",
            ("leader_completeness", "state_machine_safety"),
            f"{ASKED_QUERY}&do=request:s1:submit:command=c@0",
        ),
    }  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the servers."""
        half = (self.n + 1) // 2
        return half if self.mutated("half-is-enough") else quorums.majority(self.n)

    def due_within(self) -> int:
        """Split votes are rare, and several in a row are very unlikely."""
        return 8 * self.t

    def seats(self) -> list[Seat]:
        """s1 to sn; with the logs of Figure 7, s1 is the leader at the top of the figure."""
        term, logs = LOGS[self.logs]
        held = [*logs, *[""] * (self.n - len(logs))]
        kept = [{"term": term, "log": [f"{of}x" for of in log]} for log in held]
        return [Seat(f"s{i}", Server, f"S{i}", fields) for i, fields in enumerate(kept, 1)]

    def tolerates(self) -> Budget:
        """A minority of the servers may crash; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        return Budget(quorums.crashes_tolerated(self.n), faults(Fault.CRASH), free)

    def check(self) -> str | None:
        """A heartbeat must arrive before the election timeout that it prevents."""
        if self.logs == "figure-7" and self.n != len(FIGURE_7):
            return f"The initial logs “figure-7” need n={len(FIGURE_7)} servers, not n={self.n}."
        if self.h < self.t:
            return None
        return f"Heartbeat interval h={self.h} must be less than election timeout t={self.t}."

    def result_of(self, view: View) -> str:
        """Who leads, and what is applied; with an empty log, which elections have failed."""
        up = view.up(Server)
        leader = _newest_leader(up)
        if leader is None:
            return f"No live server is the leader. {self._applied_in_words(up)}"
        leads = f"{leader.title} leads term {leader.term}"
        if not leader.log:
            return f"{self._failed_terms(view, leader.term)} {leads}.".lstrip()
        if leader.commit < len(leader.log):
            leads += f", with {_commands(leader.log)} in its log"
        return f"{leads}. {self._applied_in_words(up)}"

    def outage_of(self, view: View, periods: Iterator[Period]) -> str:
        """Counts the elections, one for each term, and the ticks in which no leader can commit."""
        ticks, can_commit = 0, False
        for period in periods:
            can_commit = self._can_commit(period)
            ticks += 0 if can_commit else period.ticks
        elections = max(s.term for s in view.each(Server)) - LOGS[self.logs][0]
        if can_commit and elections <= USUAL_ELECTIONS_MAX and not self.settled.judge(self, view):
            return ""
        counts = f"{quantity(elections, 'election')} and {quantity(ticks, 'tick')}"
        outage = f"The run had {counts} in which no leader could commit."
        leader = _newest_leader(view.up(Server))
        if leader is None:
            return outage
        if not can_commit:
            return f"{leader.title} leads but cannot commit. {outage}"
        others = [s.title for s in view.up(Server) if s.leader != leader.id]
        but = f", but {with_verb(others, 'does', 'do')} not follow it" if others else ""
        return f"{leader.title} leads term {leader.term}{but}. {outage}"

    def _can_commit(self, period: Period) -> bool:
        """Whether a leader is connected to a majority of servers that are in no later term.

        Single messages that are dropped or late are not considered.
        """
        servers = [s for s in period.running if isinstance(s, Server)]
        reached = (
            sum(s.term <= leader.term and period.connected(leader.id, s.id) for s in servers)
            for leader in servers
            if leader.role == LEADER
        )
        return max(reached, default=0) >= self.majority

    def _applied_in_words(self, up: list[Server]) -> str:
        """Which live servers have applied the most commands."""
        applied = {s.id: s.ever_applied() for s in up}
        most = max(applied.values(), key=len, default=[])
        if not most:
            return "No live server has applied a command."
        servers = [s for s in up if applied[s.id] == most]
        return f"{all_or_named(servers, self.n, 'server')} applied {_commands(most)}."

    def _failed_terms(self, view: View, term: int) -> str:
        """The terms without a leader directly before `term`; empty if there is none."""
        earlier = (led for s in view.each(Server) for led in s.led if led < term)
        first = max(earlier, default=LOGS[self.logs][0]) + 1
        if first == term:
            return ""
        terms = listed_or_counted([str(one) for one in range(first, term)], "term")
        return f"{terms.capitalize()} had no leader."

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Server] | str:
        leader = _newest_leader(view.up(Server))
        return [leader] if leader else "There is no leader."

    @state_view(
        "What is in each log?", columns="index", colour="term {}", final="committed",
        held="not committed here",
    )  # fmt: skip
    def log_entries(self, view: Scene) -> Grid:
        """The diagram marks an entry where it is first committed."""
        logs, commits = view.by_node(Server, _log_cells), {}
        for server in view.each(Server):
            if server.role == LEADER and (cell := logs[server.id].get(server.commit)):
                note = f"commits {cell.text} at index {server.commit}"
                commits[note] = Cell(cell.text, cell.colour, FINAL, note)
        example = next((s.log[0] for s in view.each(Server) if s.log), "")
        caption = example and f"{example} is command {example[-1]} from term {term_of(example)}."
        return Grid(logs, caption=caption or "All logs are empty.", moments=commits)

    @state_view("Who has a majority?", colour="term {}", final="majority")
    def majorities(self, view: Scene) -> Tally | None:
        """The votes of each candidate and leader, or the copies of a leader's newest entry."""
        rows = {}
        for server in view.up(Server):
            if server.role == LEADER and last_term(server.log) == server.term:
                copies = [one for one, at in server.match_index.items() if at >= len(server.log)]
                counted = {"Copies": ([server.id, *copies], self.majority)}
                applied = server.applied.get(len(server.log), "")
                rows[server.id] = (_entry_cell(server.log[-1], applied), counted)
            elif server.role != FOLLOWER:
                counted = {"Votes": (server.votes, self.majority)}
                state = FINAL if server.role == LEADER else HELD
                rows[server.id] = (Cell(f"term {server.term}", server.term, state), counted)
        return Tally(rows) if rows else None

    @formula(
        "messages sent", "8(n−1)", source=PAPER,
        about="S1 wins an election and commits one command",
        given="do=fire:s1.election@2&do=request:s1:submit:command=a@6",
    )  # fmt: skip
    def messages_sent(self) -> float:
        """Votes, first heartbeat, new entry, and the heartbeat that says it is committed."""
        return 8 * (self.n - 1)

    @safety("At most one leader is elected in a term", title="Election safety")
    def election_safety(self, view: View) -> str | None:
        """Covers all terms so far, and crashed servers too."""
        return _elected_twice(view.each(Server))

    @safety("A leader never overwrites or deletes entries of its log", title="Leader append-only")
    def leader_append_only(self, view: View) -> str | None:
        """A leader's log is the log that it was elected with, and what it has appended since."""
        return _changed_as_leader(s for s in view.each(Server) if s.role == LEADER)

    @safety(
        "If two logs have an entry with the same index and term, both logs are equal up to there",
        title="Log matching",
    )
    def log_matching(self, view: View) -> str | None:
        """Compares every two logs, those of crashed servers too."""
        return _logs_that_differ(view.each(Server))

    @safety(
        "If an entry is committed in a term, the leaders of all higher terms have the entry",
        title="Leader completeness",
    )
    def leader_completeness(self, view: View) -> str | None:
        """Compares the logs of the live and the crashed leaders with every entry ever applied."""
        leaders = {s.id: s.term for s in view.each(Server) if s.role == LEADER}
        return _leader_without_entry(list(view.each(Server)), leaders)

    @safety(
        "No two servers apply different entries at the same log index",
        title="State machine safety",
    )
    def state_machine_safety(self, view: View) -> str | None:
        """Covers every entry ever applied, also before a crash."""
        return _different_entries_applied(list(view.each(Server)))

    @liveness(
        "Eventually all live servers follow one leader, store its log and have applied the entries "
        "of its own term",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Only the entries of the leader's own term count.

        A follower may store more entries, from an earlier leader.
        """
        up = view.up(Server)
        leader = _newest_leader(up)
        if leader is None:
            if len(up) >= self.majority:
                return "No live server is the leader."
            return f"Too few servers are up to elect a leader: {len(up)} of {self.n}."
        own = len(leader.log) if last_term(leader.log) == leader.term else 0
        following = [s for s in up if s.leader == leader.id and s.commit >= own]
        good = [s for s in following if s.log[: len(leader.log)] == leader.log]
        astray = [s.title for s in up if s.leader != leader.id]
        behind = [s.title for s in up if s not in good]
        late = [s.title for s in up if s.commit < own]
        if astray:
            return f"{with_verb(astray, 'does', 'do')} not yet follow {leader.title}, the leader."
        if behind:
            if late:
                newest = f"applied the newest entry of {leader.title}, the leader: {leader.log[-1]}"
                some = f"{with_verb(late)} not yet {newest}."
                return some if len(late) < len(up) else f"No live server has {newest}."
            same = f"the same log entries as {leader.title}, the leader"
            return f"{with_verb(behind, 'does', 'do')} not yet store {same}."
        return None

    @witness(
        "A situation to look for: two servers lead at the same time, in different terms",
        title="Two leaders",
    )
    def two_leaders(self, view: View) -> str | None:
        """Violates nothing: only the leader of the later term can still commit new entries."""
        terms = {s.term: s.title for s in view.up(Server) if s.role == LEADER}
        both = [f"{title} leads term {term}" for term, title in sorted(terms.items())]
        return f"{listed(both)}." if len(both) > 1 else None

    @witness(
        "A situation to look for: all live servers have voted and no candidate has a majority",
        title="Split vote",
    )
    def split_vote(self, view: View) -> str | None:
        """Violates nothing: the next election timeout starts a new term."""
        return _split_vote(list(view.each(Server)), view.up(Server), self.majority)

    free_play = FreePlay("n=5&t=6&h=3&seed=8")  # one candidate, at tick 6

    # Figure 8 (a) to (c): S1 leads term 2 and copies 2b to S2. S5 leads term 3 and copies 3c to
    # nobody. S1 leads term 4 and copies 2b to S3.
    FIGURE_8 = (
        "n=5&t=60&h=20&do=fire:s3.election@2&do=request:s3:submit:command=a@6"
        "&do=fire:s1.election.4@12&do=request:s1:submit:command=b@16&do=crash:s1@s1~s2.AppendEntries.2"
        "&do=fire:s5.election.6@22&do=request:s5:submit:command=c@26&do=crash:s5@s5~s1.AppendEntries.2"
        "&do=recover:s1@30&do=fire:s1.election.6@34&do=fire:s1.election.7@38"
        "&do=drop:s1~s4.AppendEntries.3"
    )
    LOST = (
        "&do=crash:s1@46&do=recover:s5@48&do=fire:s5.election.8@51&do=fire:s5.election.9@55"  # (d)
    )

    # What a preset and its suggested change have in common.
    ONE_COPY = (
        "do=fire:s1.election@2&do=request:s1:submit:command=a@6&do=crash:s1@s1~s2.AppendEntries.2"
    )
    REPLACED_LEADER = (
        "do=fire:s1.election@2&do=request:s1:submit:command=a@6&do=crash:s1@10"
        "&do=request:s3:submit:command=b@26"
    )
    FIGURE_8_KEPT = (
        f"{FIGURE_8}&do=request:s1:submit:command=d@45&do=drop:s1~s4.AppendEntries.4&do=crash:s1@49"
        "&do=recover:s5@50&do=fire:s5.election.8@53&do=fire:s5.election.9@57"
    )
    LATE_COPY = (
        "do=fire:s1.election@2&do=request:s1:submit:command=a@6&do=copy:s1~s2.AppendEntries.2:1"
        "&do=delay:s1~s2.AppendEntries.2*2:6&do=cut:s1/s3@8&do=request:s1:submit:command=b@9"
        "&do=crash:s1@13&do=fire:s2.election.6@18&do=request:s2:submit:command=c@22"
    )
    LEFT_OVER_ENTRY = (
        "do=fire:s3.election@2&do=cut:s2,s3/s1,s4,s5@7&do=request:s3:submit:command=b@8"
        "&do=fire:s1.election.2@11&do=request:s1:submit:command=c@14&do=heal@18"
    )
    VOTER_RESTARTS = (
        "do=fire:s1.election@2&do=drop:s1~s3.RequestVote&do=drop:s1~s3.AppendEntries&do=crash:s2@5"
        "&do=recover:s2@6&do=fire:s3.election@7"
    )
    COPIED_VOTE = (
        "do=fire:s1.election@2&do=fire:s3.election@2&do=drop:s1~s4.RequestVote"
        "&do=drop:s1~s5.RequestVote&do=drop:s3~s2.RequestVote&do=copy:s2~s1.VoteReply:1"
    )
    LATE_VOTE = (
        "do=cut:s1/s3@0&do=fire:s1.election@2&do=fire:s1.election.2@3&do=drop:s1~s2.RequestVote.2"
        "&do=fire:s3.election@3&do=fire:s3.election.2@4&do=heal@8"
    )
    TWO_HALVES = "do=cut:s1,s2/s3,s4@0&do=fire:s1.election@2&do=fire:s3.election@2&do=heal@8"
    LONG_OLD_LOG = (
        "do=fire:s1.election@2&do=cut:s1/s2,s3@6&do=request:s1:submit:command=a@7"
        "&do=request:s1:submit:command=b@8&do=request:s1:submit:command=c@9&do=fire:s2.election.3@8"
        "&do=request:s2:submit:command=d@12&do=crash:s2@16&do=heal@17&do=fire:s1.election.3@25"
        "&do=request:s1:submit:command=e@29"
    )

    presets = (
        Preset(
            "only-copy", "The leader crashes, but its entry survives",
            f"n=3&{ONE_COPY}&do=fire:s3.election.3@20&do=request:s2:submit:command=b@34",
            "S1 appends command a and crashes; only S2 has received a copy. S3, whose log is "
            "empty, now asks S2 for its vote. Will command a survive?",
            "Drop the last AppendEntries message from S1 to S2: S2 then leads term 2 without "
            "command a.",
            at=21,
            action=Action("Drop the only copy",
                f"n=3&{ONE_COPY}&do=request:s2:submit:command=b@34&do=drop:s1~s2.AppendEntries.2",
                ("s2.led=[2]", 's2.log=["2b"]')),
        ),
        Preset(
            "elected", "Leader election and log replication",
            "n=3&do=fire:s1.election@2&do=request:s1:submit:command=a@6",
            "S1 wins the election for term 1 and appends command a. S1 commits the command at tick "
            "8; S2 and S3 learn of the commit at tick 12.",
            "Crash S1 at tick 7: S3 becomes the leader of term 2 and still has command a in its "
            "log.",
            action=Action("Crash the leader S1", "&do=crash:s1@7",
                ("s3.role=leader", "s3.term=2", "s3.log~1a")),
        ),
        Preset(
            "two-leaders", "Network partition: an old and a new leader",
            "n=5&do=fire:s1.election@2&do=cut:s1,s2/s3,s4,s5@6&do=request:s1:submit:command=a@7"
            "&do=request:s3:submit:command=b@25&do=heal@33",
            "A network partition separates S1 and S2 from the majority. S1 still leads term 1 but "
            "cannot commit command a. S3 is elected leader of term 2 and commits command b.",
            "Crash S4 at tick 12: S3 and S5 are then only two of five servers and cannot elect a "
            "leader before the partition heals.",
            action=Action("Crash S4", "&do=crash:s4@12", ("s3.led=[]", "s5.led=[]")),
        ),
        Preset(
            "split-vote", "Split vote: a term without a leader",
            "n=3&do=crash:s1@0&do=fire:s2.election@14&do=fire:s3.election@14",
            "The election timeouts of S2 and S3 fire in the same tick, and each server votes for "
            "itself. Neither has 2 of 3 votes, so term 1 has no leader.",
            "Trigger the next election timeouts of S2 and S3 in the same tick again: term 2 then "
            "has no leader either.",
            action=Action("Split the votes again",
                "&do=fire:s2.election.2@26&do=fire:s3.election.2@26",
                ("settled=holds", "s2.term=3")),
        ),
        Preset(
            "leader-returns", "The old leader restarts as a follower",
            f"n=3&{REPLACED_LEADER}&do=recover:s1@34",
            "S1 commits command a and crashes. S3 wins term 2 and appends command b. S1 restarts "
            "as a follower and receives command b from S3.",
            "Restart S1 at tick 22: S1 then votes for S3 in term 2.",
            action=Action("Restart S1 earlier", f"n=3&{REPLACED_LEADER}&do=recover:s1@22",
                ("s1.voted_for=s3", "s1.term=2")),
        ),
        Preset(
            "figure-7", "Figure 7: the leader repairs conflicting logs",
            "n=7&t=60&h=20&logs=figure-7&do=fire:s1.election@2&do=request:s1:submit:command=a@22",
            "S1 becomes the leader, but all seven servers have different logs. When a follower "
            "rejects the entries of S1, S1 sends one earlier entry too, until the logs agree.",
            "Trigger the election timeout of S7 instead of S1: the last entry of S7 has the "
            "lowest term, so no server votes for S7, and S4 wins a later term.",
            action=Action("Let S7 time out first",
                "n=7&t=60&h=20&logs=figure-7&do=fire:s7.election@2"
                "&do=request:s1:submit:command=a@22", ("s7.led=[]", "s4.role=leader")),
        ),
        Preset(
            "figure-8", "Figure 8: an entry on a majority is overwritten", FIGURE_8 + LOST,
            "Three of five servers store command b from term 2. S1, the leader of term 4, may not"
            " yet commit a command from an earlier term, and S5 later overwrites command b.",
            "Set “Deliberate bug” to “A leader counts copies of entries from earlier terms”: S1 "
            "then commits command b, and S5 still overwrites it.",
            action=Action("Turn on the bug", "&mutation=commits-old-terms",
                ("leader_completeness=violated", "s1.applied~2b")),
        ),
        Preset(
            "figure-8-broken", "Figure 8: a committed entry is overwritten",
            "mutation=commits-old-terms&" + FIGURE_8 + LOST + "&do=request:s5:submit:command=d@62",
            "Here, leaders also commit entries from earlier terms. S1, the leader of term 4, "
            "commits command b from term 2. S5 then wins term 5 and overwrites command b.",
            "Fix the bug: S5 still overwrites command b, but S1 has never committed command b.",
            action=Action("Fix the bug", f"{FIGURE_8}{LOST}&do=request:s5:submit:command=d@62",
                ("leader_completeness=holds", "state_machine_safety=holds", "s2.log~3c")),
        ),
        Preset(
            "figure-8-kept", "Figure 8: a new entry commits the old one",
            f"{FIGURE_8_KEPT}&do=fire:s2.election.12@62",
            "S1, the leader of term 4, copies the old command b and the new command d to S2 and "
            "S3, and commits both. S2 and S3 then refuse to vote for S5, whose log is older.",
            "Drop the last AppendEntries message from S1 to S3: S3 then votes for S5, and S5 "
            "overwrites command b.",
            action=Action("Drop the last AppendEntries to S3",
                f"{FIGURE_8_KEPT}&do=drop:s1~s3.AppendEntries.4", ("s5.led~5", "s3.log~3c")),
        ),
        Preset(
            "cut-log", "A late message deletes a committed entry",
            f"n=3&mutation=truncates-always&{LATE_COPY}",
            "Here, a follower deletes all entries that an AppendEntries message does not contain."
            " A late copy of an old message makes S2 delete command b, which S1 has already "
            "committed.",
            "Fix the bug: S2 deletes only entries that conflict with the leader's log, and keeps "
            "command b.",
            action=Action("Fix the bug", f"n=3&{LATE_COPY}",
                ("leader_completeness=holds", "s2.log~1b")),
        ),
        Preset(
            "own-length", "A follower confirms an entry that it lacks",
            f"n=5&logs=left-over&mutation=answers-its-length&{LEFT_OVER_ENTRY}",
            "Here, a follower confirms even entries that differ from the leader's log. Follower S1 "
            "stores command x instead of command b, but the leader S3 believes that S1 stores b, "
            "and commits b.",
            "Fix the bug: S3 then counts only two copies of command b among five servers and does"
            " not commit command b.",
            action=Action("Fix the bug", f"n=5&logs=left-over&{LEFT_OVER_ENTRY}",
                ("leader_completeness=holds", "state_machine_safety=holds")),
        ),
        Preset(
            "forgotten-vote", "A forgotten vote elects two leaders",
            f"n=3&mutation=forgets-vote&{VOTER_RESTARTS}",
            "S2 votes for S1, crashes and forgets its vote. After its restart, S2 also votes for "
            "S3, and term 1 has two leaders.",
            "Fix the bug: S2 remembers its vote for S1 and refuses to vote for S3 in term 1.",
            action=Action("Fix the bug", f"n=3&{VOTER_RESTARTS}",
                ("election_safety=holds", "s2.voted_for=s1")),
        ),
        Preset(
            "copied-vote", "A duplicated vote elects two leaders",
            f"n=5&mutation=counts-copies&{COPIED_VOTE}",
            "The network delivers S2's vote to S1 twice, and S1 counts the vote twice. S1 "
            "therefore becomes a leader of term 1, although S3 wins the same term.",
            "Fix the bug: S1 counts S2's vote once, and S3 is the only leader of term 1.",
            action=Action("Fix the bug", f"n=5&{COPIED_VOTE}",
                ("election_safety=holds", "s1.led=[]", "s3.led=[1]")),
        ),
        Preset(
            "old-vote", "A vote from an old term elects two leaders",
            f"n=3&mutation=counts-old-votes&{LATE_VOTE}",
            "S2 votes for S1 in term 1, but S1 is already a candidate in term 2 and counts the "
            "late vote there. S2 also votes for S3 in term 2, so term 2 has two leaders.",
            "Fix the bug: S1 ignores the vote from term 1, and S3 is the only leader of term 2.",
            action=Action("Fix the bug", f"n=3&{LATE_VOTE}",
                ("election_safety=holds", "s1.led=[]", "s3.led=[2]")),
        ),
        Preset(
            "two-halves", "Split brain: each half elects a leader",
            f"n=4&mutation=half-is-enough&{TWO_HALVES}",
            "A network partition leaves two of four servers on each side. Here, half of the "
            "servers count as a majority, so each side elects a leader for term 1.",
            "Fix the bug: a leader then needs three votes, so no leader is elected until the "
            "partition heals.",
            action=Action("Fix the bug", f"n=4&{TWO_HALVES}",
                ("election_safety=holds", "split_vote=holds")),
        ),
        Preset(
            "longest-log", "The longest log wins, and a commit is lost",
            f"n=3&t=40&h=10&mutation=longest-log&{LONG_OLD_LOG}",
            "Here, servers vote for the longest log. S2 and S3 have committed one entry. S1 has "
            "three uncommitted entries, but wins the vote of S3 and overwrites the committed "
            "entry.",
            "Fix the bug: S3 refuses to vote for S1, because the last entry of S3 has a higher "
            "term.",
            action=Action("Fix the bug", f"n=3&t=40&h=10&{LONG_OLD_LOG}",
                ("leader_completeness=holds", "s1.led=[1]", "s3.log~2d")),
        ),
    )  # fmt: skip


# The safety properties are those of Figure 3. They also read the disks of crashed servers, and the
# entries that a server applied before it crashed.
Applied = tuple[str, int, str, int]


def _elected_twice(replicas: Iterable[Server]) -> str | None:
    """Election safety: at most one leader is elected in a term."""
    for one, other in combinations(replicas, 2):
        if both := sorted({*one.led} & {*other.led}):
            said = f"{one.title} and {other.title} were both elected leader of term {both[0]}."
            still = (s for s in (one, other) if s.term == both[0])
            cells = {(s.id, "Votes"): f"elected for term {both[0]}" for s in still}
            return Violation(said, f"{one.id}.led", f"{other.id}.led", cells=cells)
    return None


def _changed_as_leader(leaders: Iterable[Server]) -> str | None:
    """Leader append-only: a leader never overwrites or deletes entries of its log."""
    found = next((one for one in leaders if one.log != one.written), None)
    return (
        Violation(
            f"{found.title} is the leader and has changed or deleted an entry of its own log.",
            found.id,
        )
        if found
        else None
    )


def _logs_that_differ(replicas: Iterable[Server]) -> str | None:
    """Log matching: two logs with an entry of the same index and term are equal up to there."""
    for one, other in combinations(replicas, 2):
        if at := first_mismatch(one.log, other.log):
            theirs = f"{one.log[at - 1]} on {one.title}, but {other.log[at - 1]} on {other.title}"
            said = f"The entry at log index {at} is {theirs}."
            cells = {(s.id, at): f"has {s.log[at - 1]} at index {at}" for s in (one, other)}
            return Violation(said, f"{one.id}.log", f"{other.id}.log", cells=cells)
    return None


def _leader_without_entry(replicas: list[Server], leaders: dict[str, int]) -> str | None:
    """Leader completeness: the leader of every term after an entry's commit has that entry.

    `leaders` gives the term of each leader. What counts is the term in which the entry was
    committed, not the term of the entry itself.
    """
    applied = list(_applied(replicas))
    for one in (one for one in replicas if one.id in leaders):
        for who, at, entry, since in applied:
            if since < leaders[one.id] and one.log[at - 1 : at] != [entry]:
                said = f"Entry {entry} at log index {at} was committed in term {since}, but "
                said += f"{one.title}, the leader of term {leaders[one.id]}, does not have it."
                cells = {
                    (who, at): f"committed {entry} in term {since}",
                    (one.id, at): f"leads term {leaders[one.id]} without {entry}",
                }
                return Violation(said, f"{who}.applied", f"{one.id}.led", cells=cells)
    return None


def _different_entries_applied(replicas: list[Server]) -> str | None:
    """State machine safety: no two replicas apply different entries at one index."""
    past = [(who, at, entry) for who, at, entry, _ in _applied(replicas)]
    now = [(one.id, i, e) for one in replicas for i, e in enumerate(one.log[: one.commit], 1)]
    found = disagreement([*past, *now])
    if found is None:
        return None
    at, one, other = found
    titles = {replica.id: replica.title for replica in replicas}
    said = f"{titles[one]} and {titles[other]} have applied different entries at log index {at}."
    if one == other:
        said = f"{titles[one]} has applied two different entries at log index {at}."
    cells = {
        (who, at): f"applied {entry} at index {at}"
        for who, index, entry in (*past, *now)
        if index == at and who in (one, other)
    }
    return Violation(said, f"{one}.applied", f"{other}.applied", cells=cells)


def _applied(replicas: Iterable[Server]) -> Iterable[Applied]:
    """Every entry ever applied: the replica, the index, the entry, and the replica's term then.

    Of several replicas that applied the same entry in the same term, only the first is named.
    """
    seen: set[tuple[int, str]] = set()
    for one in replicas:
        new = sorted(one.applied.items() - seen)
        seen.update(new)
        for at, said in new:
            entry, _, since = said.partition("@")
            yield one.id, at, entry, int(since)


def _split_vote(voters: Sequence[Server], up: Sequence[Server], majority: int) -> str | None:
    """Says how the votes of the latest term are split; None where a candidate can still win.

    §5.2 of the paper: the votes are split so that no candidate obtains a majority. This is certain
    as soon as all live servers have voted. It is no split vote if so few servers have voted that
    even all their votes together would elect nobody.
    """
    term = max(one.term for one in voters)
    if any(one.term < term or one.voted_for is None for one in up):
        return None
    titles = {one.id: one.title for one in voters}
    cast = Counter(titles[one.voted_for] for one in voters if one.term == term and one.voted_for)
    if sum(cast.values()) < majority or max(cast.values()) >= majority:
        return None
    votes = listed(f"{count} for {candidate}" for candidate, count in sorted(cast.items()))
    return f"The votes in term {term} are {votes}; {majority} votes would win."
