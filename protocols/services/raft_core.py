"""Raft's elections, replication and commits, for protocols that extend Raft.

`RaftServer` follows Figure 2 of the Raft paper. In addition, a new leader appends a no-op entry,
and a follower that rejects entries says where its log ends. A protocol overrides the methods under
“What a protocol may change”, and `log_start` if it takes snapshots. A handler that it overrides
needs its decorator again.

`raft_log` has the form of an entry, and `raft_properties` the safety properties and the view of the
logs. The protocol “Raft” has its own rules, and uses only the texts of this module.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import Any, ClassVar, Final

from protocols.kernel import (
    Arrow,
    Explanation,
    Lasting,
    Message,
    Protocol,
    Reason,
    Sending,
    Status,
    Waits,
    durable,
    ghost,
    listed,
    param,
    quantity,
    recovered,
    started,
    timeout,
    upon,
)
from protocols.services import quorums
from protocols.services.raft_log import AnyLog, RaftLog, command_of, shown, term_of
from protocols.services.replicated_log import common_prefix

FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"
NO_OP: Final = "∅"
NAMED_ENTRIES_MAX: Final = 2  # on an arrow; more entries are counted


def entries_in_words(entries: Sequence[str]) -> str:
    """`entry 1a`, `entries 1a, 1b`, `a no-op entry`; nothing where there are none."""
    if len(entries) == 1:
        is_no_op = command_of(entries[0]) == NO_OP
        return "a no-op entry" if is_no_op else f"entry {shown(entries[0])}"
    if len(entries) > 2 * NAMED_ENTRIES_MAX:
        return f"{len(entries)} entries"
    return f"entries {', '.join(map(shown, entries))}" if entries else ""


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
        """A thin arrow in the colour of the voter's term."""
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
        at, entries = self.prev_index, entries_in_words(self.entries)
        if not entries:
            lead = f"I am the leader of term {self.term}"
            return f"{lead}, and my entry at index {at} is from term {self.prev_term}"
        if not at:
            start = "starting at" if len(self.entries) > 1 else "at"
            return f"Append {entries} {start} log index 1"
        return (
            f"If your entry at index {at} is from term {self.prev_term}, append {entries} after it"
        )

    def drawn_as(self, sending: Sending) -> Arrow:
        """A heartbeat is quiet."""
        count, first, term = len(self.entries), self.prev_index + 1, f"term {self.term}"
        if not count:
            return Arrow("heartbeat", term, quiet=True)
        names = ("no-op" if command_of(one) == NO_OP else shown(one) for one in self.entries)
        entries = ", ".join(names) if count <= NAMED_ENTRIES_MAX else f"{count} entries"
        place = f" at index {first}" if count == 1 and entries != "no-op" else ""
        return Arrow(f"AppendEntries: {entries}{place}", term)


class AppendReply(Message, tint="term"):
    """A follower tells the leader up to which index the logs match, or rejects the entries."""

    term: int
    success: bool
    at: int  # the last matching index, or the rejected previous index
    last_index: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """A rejection does not say whether the term or the previous entry was the reason."""
        if self.success:
            return f"My log matches your log up to index {self.at}"
        what = f"cannot accept entries after index {self.at}" if self.at else "reject your message"
        return f"I {what}; my current term is {self.term}"

    def drawn_as(self, sending: Sending) -> Arrow:
        """The answer to a heartbeat is quiet, unless it is a rejection."""
        asked, term = sending.cause, f"term {self.term}"
        if getattr(asked, "term", self.term) < self.term:
            return Arrow(f"rejected: now {term}", term, reply=True)
        if not self.success:
            return Arrow(f"rejected: no match at index {self.at}", term, reply=True)
        if isinstance(asked, AppendEntries) and not asked.entries:
            if sending.is_lie:
                return Arrow(f"accepted in {term}", term, reply=True)
            return Arrow("heartbeat reply", term, quiet=True)
        return Arrow(f"stored up to index {self.at}", term, reply=True)


class RaftProtocol(Protocol):
    """The parameters that `RaftServer` reads."""

    t: int = param(
        12, lo=3, hi=60, label="Election timeout",
        help="A server starts an election when it has heard from no leader for this many ticks, or "
        "for up to twice as many: each timeout is random. In etcd: election-timeout.",
    )  # fmt: skip
    h: int = param(
        5, lo=1, hi=30, label="Heartbeat interval",
        help="The number of ticks between two heartbeats of a leader; it must be less than the "
        "election timeout. In etcd: heartbeat-interval.",
    )  # fmt: skip

    def check(self) -> str | None:
        """A heartbeat must arrive before the election timeout that it prevents."""
        if self.h < self.t:
            return None
        return f"Heartbeat interval h={self.h} must be less than election timeout t={self.t}."

    def due_within(self) -> int:
        """Split votes are rare, and several in a row are very unlikely."""
        return 8 * self.t


class RaftServer[P: RaftProtocol](RaftLog[P]):
    """Follows a leader, asks for votes as a candidate, or leads; stores a copy of the log."""

    chips: ClassVar[tuple[str, ...]] = ("role", "commit", "next_index")
    display: ClassVar[dict[str, str]] = {"log": "list"}

    log: list[str] = durable([])  # the entries after `log_start()`
    commit: int = 0
    role: str = FOLLOWER
    leader: str | None = None
    term: int = durable(0)
    voted_for: str | None = durable(None)
    votes: list[str] = []
    next_index: dict[str, int] = {}
    match_index: dict[str, int] = {}
    led: list[int] = ghost([])  # the terms in which this server was elected
    written: list[str] = ghost([])  # its `whole_log()` according to its latest time as the leader
    applied: dict[int, str] = ghost({})  # index -> the first entry applied there, @, the term then
    truncations: int = ghost(0)  # how often it has deleted conflicting entries

    # What a protocol may change

    def voters(self) -> Sequence[str]:
        """The servers whose votes and copies count, with this server if it is one of them."""
        return self.everyone

    def recipients(self) -> Sequence[str]:
        """The other servers to which a leader sends its log."""
        return [voter for voter in self.voters() if voter != self.id]

    def is_quorum(self, servers: Collection[str]) -> bool:
        """Whether these servers can elect a leader or commit an entry; some may not be voters."""
        voters = self.voters()
        return sum(voter in servers for voter in voters) >= quorums.majority(len(voters))

    def may_stand(self) -> bool:
        """Whether this server becomes a candidate at its election timeout."""
        return self.id in self.voters()

    def send_snapshot(self, follower: str, why: Explanation) -> None:
        """Runs instead of AppendEntries if the follower's next entry is before `log_start()`."""
        raise NotImplementedError

    def apply(self, index: int, entry: str) -> None:
        """Applies a committed entry; runs in the order of the log, and again after a restart."""

    def after_log_change(self) -> None:
        """Runs when entries were appended or deleted, before any message relies on the change."""

    def after_commit(self) -> None:
        """Runs when the commit index has risen and the entries are applied."""

    def after_restart(self) -> None:
        """Runs when the server has restarted with its durable fields."""

    def send_append(self, follower: str, append: AppendEntries, why: Explanation) -> None:
        """Sends entries or a heartbeat."""
        self.send(follower, append, why)

    def answer(self, leader: str, asked: Message, reply: AppendReply, why: Explanation) -> None:
        """Sends the reply to the leader's message `asked`."""
        self.because(why)
        self.send(leader, reply, why)

    def quorum_in_words(self, servers: Collection[str]) -> str:
        """How many of the voters these servers are: “2 of 3 servers”."""
        voters = self.voters()
        return f"{sum(voter in servers for voter in voters)} of {quantity(len(voters), 'server')}"

    def has_committed_in_own_term(self) -> bool:
        """Only then does a new leader know which entries are committed (thesis, §6.4)."""
        return self.term_at(self.commit) == self.term

    # Leader election (§5.2)

    @started
    def on_start(self) -> None:
        """{self} starts as a follower in term {term}."""
        self.reset_election_timer(why_wait_for_any_leader(self))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts as a follower and reads its log and its term, {term}, from disk."""
        self.reset_election_timer(why_wait_for_any_leader(self))
        self.after_restart()

    @timeout("election", title="election timeout", countdown=True)
    def on_election_timeout(self) -> None:
        """{self} hears from no leader and becomes a candidate in term {term}."""
        if self.may_stand():
            self.because(why_start_election(self))
            self.start_election()
        else:
            self.because(why_not_stand(self))

    def start_election(self) -> None:
        """Starts the next term as a candidate."""
        self.term += 1
        self.role, self.leader = CANDIDATE, None
        self.voted_for, self.votes = self.id, [self.id]
        self.ask_for_votes(why_ask(self))
        self.reset_election_timer(why_wait_for_votes(self))
        if self.is_quorum(self.votes):
            self.because(why_win(self))
            self.become_leader()

    def ask_for_votes(self, why: Explanation) -> None:
        """Sends RequestVote to the other voters."""
        ask = RequestVote(self.term, self.last_index(), self.last_term())
        self.send([voter for voter in self.voters() if voter != self.id], ask, why)

    @upon(RequestVote)
    def on_request_vote(self, sender: str, ask: RequestVote) -> None:
        """{self} votes for {sender} in term {term}."""
        self.update_term(ask.term)
        granted = False
        if ask.term < self.term:
            why = why_refuse_old_term(self, sender, ask)
        elif self.voted_for not in (None, sender):
            why = why_refuse_second_vote(self, sender)
        elif not self.log_is_up_to_date(ask.last_index, ask.last_term):
            why = why_refuse_older_log(self, sender, ask)
        else:
            why = why_grant_vote(self, sender)
            granted, self.voted_for = True, sender
            self.reset_election_timer(why_wait_for_candidate(self, sender))
        self.because(why)
        self.send(sender, VoteReply(self.term, granted), why)

    def log_is_up_to_date(self, last_index: int, last_term: int) -> bool:
        """Whether a log that ends so is at least as up to date as this server's (§5.4.1)."""
        return (last_term, last_index) >= (self.last_term(), self.last_index())

    @upon(VoteReply)
    def on_vote_reply(self, sender: str, reply: VoteReply) -> None:
        """{self} receives the vote of {sender}."""
        if reply.term > self.term:
            self.update_term(reply.term)
            self.because(why_refused_in_newer_term(self, sender))
            return
        if self.role != CANDIDATE or reply.term < self.term:
            self.because(why_ignore_late_vote(self, sender, reply))
            return
        if reply.granted and sender not in self.votes:
            self.votes.append(sender)
        if self.is_quorum(self.votes):
            self.because(why_win(self))
            self.become_leader()
        else:
            self.because(why_need_more_votes(self, sender, reply))

    def become_leader(self) -> None:
        """The no-op entry lets the leader commit the entries of earlier terms (§8)."""
        self.role, self.leader = LEADER, self.id
        self.led.append(self.term)
        self.written = self.whole_log()
        self.cancel_timer("election", why=why_stop_election_timer(self))
        self.next_index = dict.fromkeys(self.recipients(), self.last_index() + 1)
        self.match_index = dict.fromkeys(self.recipients(), 0)
        self.append_command(NO_OP)

    def become_follower(self, leader: str | None) -> None:
        """Keeps the term and the vote."""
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
        """Each timeout is random, so that two servers rarely become candidates together."""
        self.set_timer("election", self.protocol.t, 2 * self.protocol.t, why)

    # Log replication (§5.3)

    def append_command(self, command: str) -> None:
        """The leader appends an entry of its term and sends it to its followers."""
        entry = f"{self.term}{command}"
        self.log.append(entry)
        self.written.append(entry)
        self.after_log_change()
        self.replicate(why_send_new_entry(self, entry))
        if self.is_quorum([self.id]):
            self.advance_commit_index()

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, contacts all followers again."""
        self.replicate(why_heartbeat(self))

    def replicate(self, why: Explanation) -> None:
        """Sends every follower what it lacks, or a heartbeat."""
        for follower in self.recipients():
            self.send_entries(follower, why)
        self.set_timer("heartbeat", self.protocol.h, why=why_set_heartbeat_timer(self))

    def send_entries(self, follower: str, why: Explanation) -> None:
        """Sends every entry that the follower may lack: those from its next index on."""
        self.match_index.setdefault(follower, 0)
        prev = self.next_index.setdefault(follower, self.last_index() + 1) - 1
        start = self.log_start()[0]
        if prev < start:
            self.send_snapshot(follower, why)
            return
        entries = tuple(self.log[prev - start :])
        append = AppendEntries(self.term, prev, self.term_at(prev), entries, self.commit)
        self.send_append(follower, append, why)

    @upon(AppendEntries)
    def on_append_entries(self, sender: str, append: AppendEntries) -> None:
        """{self} appends the entries of the leader, {sender}, to its log."""
        self.update_term(append.term)
        success, at = False, append.prev_index
        if append.term < self.term:
            why = why_reject_old_leader(self, sender, append.term)
        else:
            self.because(_why_hear_leader(self, sender))
            self.follow(sender)
            if at < self.log_start()[0]:
                success, at = True, self.commit
                why = why_confirm_snapshot(self, sender)
            elif self.term_at(at) != append.prev_term:
                why = why_reject_gap(self, sender, append)
            else:
                old_log = self.log
                self.store(at, append.entries)
                success, at = True, at + len(append.entries)
                why = why_confirm(self, sender, append, old_log)
                self.commit_to(min(append.commit, at))
        self.answer(sender, append, AppendReply(self.term, success, at, self.last_index()), why)

    def follow(self, leader: str) -> None:
        """Runs for each message of the leader of the current term."""
        self.become_follower(leader)
        self.reset_election_timer(why_wait_for_heartbeat(self, leader))

    def store(self, prev_index: int, entries: Sequence[str]) -> None:
        """Only a conflict deletes entries, so a late message deletes nothing that is newer."""
        for offset, entry in enumerate(entries):
            index = prev_index + 1 + offset
            if self.term_at(index) != term_of(entry):
                if index <= self.last_index():
                    self.truncations += 1
                self.log = [*self.log[: index - 1 - self.log_start()[0]], *entries[offset:]]
                self.after_log_change()
                return

    @upon(AppendReply)
    def on_append_reply(self, sender: str, reply: AppendReply) -> None:
        """{self} learns that {sender} stores the log up to index {at}."""
        if reply.term > self.term:
            self.update_term(reply.term)
            self.because(why_deposed(self, sender))
        elif self.role != LEADER or reply.term < self.term or sender not in self.next_index:
            self.because(why_ignore_late_reply(self, sender, reply))
        elif reply.success:
            self.match_index[sender] = max(self.match_index[sender], reply.at)
            self.next_index[sender] = max(self.next_index[sender], self.match_index[sender] + 1)
            self.because(why_note_match(self, sender, reply))
            self.advance_commit_index()
        elif self.rejects_latest_message(sender, reply):
            self.next_index[sender] = min(reply.at, reply.last_index + 1)
            why = why_retry_earlier(self, sender, reply)
            self.because(why)
            self.send_entries(sender, why)
        else:
            self.because(why_ignore_old_rejection(self, sender))

    def rejects_latest_message(self, follower: str, reply: AppendReply) -> bool:
        """A delayed or duplicated rejection must not move the next index back again."""
        return self.match_index[follower] < reply.at == self.next_index[follower] - 1

    # Committing (§5.3, §5.4.2)

    def holders(self, index: int) -> list[str]:
        """The leader, and the followers that have confirmed its entry at this index."""
        return [self.id, *(one for one, at in self.match_index.items() if at >= index)]

    def advance_commit_index(self) -> None:
        """Commits the last entry that a quorum stores, if it is from the leader's own term."""
        ends = {at for at in (self.last_index(), *self.match_index.values()) if at > self.commit}
        index = max((at for at in ends if self.is_quorum(self.holders(at))), default=0)
        if not index:
            self.because(why_nothing_to_commit(self))
        elif self.term_at(index) == self.term:
            self.because(why_commit(self, index))
            self.commit_to(index)
        else:
            self.because(why_not_commit_old_term(self, index))

    def commit_to(self, index: int) -> None:
        """Applies the entries up to `index` in order."""
        if index <= self.commit:
            return
        for at in range(self.commit + 1, index + 1):
            self.commit, entry = at, self.entry_at(at)
            self.applied.setdefault(at, f"{entry}@{self.term}")
            self.apply(at, entry)
        self.after_commit()

    # What the page shows of a server

    def shown_as(self) -> Status:
        """The role and the term; the bar of a candidate counts its votes."""
        term = f"term {self.term}"
        if self.role == CANDIDATE:
            votes = f"has the votes of {self.quorum_in_words(self.votes)}"
            return Status(CANDIDATE, term, Lasting.WAITING, votes, term)
        if self.role == LEADER:
            return Status(LEADER, term, Lasting.HOLDING, f"elected for {term}", term)
        return Status(FOLLOWER, term, colour=term if self.term else "")

    def waits_for(self) -> Waits | None:
        """A candidate waits for votes, a leader for confirmations, a follower for its leader."""
        if self.role == CANDIDATE:
            silent = tuple(voter for voter in self.voters() if voter not in self.votes)
            return Waits("the votes of a majority", silent)
        last = self.last_index()
        if self.role == LEADER and self.commit < last:
            lacking = tuple(voter for voter in self.voters() if voter not in self.holders(last))
            return Waits(f"confirmation of the entry at log index {last}", lacking)
        if self.leader is None or self.role == LEADER:
            return None
        return Waits("the next message of the leader", (self.leader,))


# Narration: the sentences for the steps above. None of them decides anything.

AnyServer = RaftServer[Any]


PAPER: Final = "Ongaro & Ousterhout 2014"
THESIS: Final = "Ongaro 2014 (dissertation)"
TIMED_OUT: Final = f"{PAPER}, §5.2: a server without a leader starts an election after its timeout"
ELECTION: Final = f"{PAPER}, §5.2: a candidate with votes from a majority in one term is elected"
ONE_VOTE: Final = f"{PAPER}, §5.2: a server votes for at most one candidate in a term"
STALE: Final = f"{PAPER}, §5.1: a server rejects requests from terms before its own term"
NEWER_TERM: Final = f"{PAPER}, §5.1: a server that learns of a higher term becomes a follower"
UP_TO_DATE: Final = f"{PAPER}, §5.4.1: a server refuses a candidate with a less up-to-date log"
GRANTED: Final = f"{PAPER}, §5.2 and §5.4.1: one vote in a term, for a log that is up to date"
MISSING = f"{PAPER}, §5.3: a follower rejects new entries if it lacks the entry before them"
MATCHING = f"{PAPER}, §5.3: by its answer, a follower confirms that its log matches the leader's"
NEW_ENTRY = f"{PAPER}, §5.3: the leader sends each new entry to all followers"
FIRST_ENTRY = f"{PAPER}, §8: a new leader commits a no-op entry to learn what is committed"
RETRY = f"{PAPER}, §5.3: after a rejection, the leader retries with an earlier entry"
HEARTBEAT = f"{PAPER}, §5.2: a leader sends heartbeats to prevent new elections"
OWN_TERM = f"{PAPER}, §5.4.2: a majority of copies commits only current-term entries"


def why_wait_for_any_leader(me: AnyLog) -> str:
    return f"{me.title} starts an election if it hears from no leader in time"


def why_wait_for_votes(me: AnyLog) -> str:
    return f"{me.title} starts another election if no candidate wins term {me.term}"


def why_wait_for_candidate(me: AnyLog, candidate: str) -> str:
    return f"{me.title} gives {me.name_of(candidate)} time to win the election"


def why_wait_for_heartbeat(me: AnyLog, leader: str) -> str:
    return f"{me.title} has just heard from the leader, {me.name_of(leader)}"


def why_wait_for_successor(me: AnyLog) -> str:
    return f"{me.title} is no longer the leader and waits for a new one"


def why_stop_election_timer(me: AnyLog) -> str:
    return f"{me.title} is now the leader and needs no election timeout"


def why_set_heartbeat_timer(me: AnyLog) -> str:
    return f"{me.title} must contact its followers before they start an election"


def why_stop_heartbeats(me: AnyLog) -> str:
    return f"{me.title} is no longer the leader"


def why_adopt_term(me: AnyLog) -> Explanation:
    return Explanation(f"{me.title} learns that term {me.term} has started", NEWER_TERM)


def why_start_election(me: AnyLog) -> Explanation:
    why = f"{me.title} heard from no leader before its election timeout fired"
    if me.role == CANDIDATE:
        why = f"{me.title} did not win the election for term {me.term} in time"
    return Explanation(why, TIMED_OUT)


def why_not_stand(me: AnyServer) -> Explanation:
    stays = f"{me.title} hears from no leader, but starts no election."
    return Explanation(f"{me.title} is not a voting member of the cluster", narration=stays)


def why_ask(me: AnyServer) -> Explanation:
    return Explanation(f"{me.title} needs the votes of a majority to lead term {me.term}", ELECTION)


def why_refuse_old_term(me: AnyLog, candidate: str, ask: RequestVote) -> Explanation:
    asks = f"{me.name_of(candidate)} asks for a vote in term {ask.term}"
    why = Reason(f"{asks}, but {me.title} is in term {me.term}", "term")
    return Explanation(why, STALE, _refuses(me, candidate, ask.term))


def why_refuse_second_vote(me: AnyLog, candidate: str) -> Explanation:
    voted = name_or_itself(me, me.voted_for or "")
    why = Reason(f"{me.title} has already voted for {voted} in term {me.term}", "voted_for")
    return Explanation(why, ONE_VOTE, _refuses(me, candidate, me.term))


def why_refuse_older_log(me: AnyLog, candidate: str, ask: RequestVote) -> Explanation:
    logs = logs_compared(me, candidate, ask.last_index, ask.last_term)
    why = f"{logs}, so {me.title} does not vote for {me.name_of(candidate)}"
    return Explanation(why, UP_TO_DATE, _refuses(me, candidate, me.term))


def why_grant_vote(me: AnyLog, candidate: str) -> Explanation:
    name = me.name_of(candidate)
    log = f"the log of {name} is at least as up to date as the log of {me.title}"
    why = f"{me.title} has not voted in term {me.term} yet, and {log}"
    if me.voted_for == candidate:
        why = f"{me.title} has already voted for {name} in term {me.term}"
    return Explanation(why, GRANTED, f"{me.title} votes for {name} in term {me.term}.")


def why_refused_in_newer_term(me: AnyLog, voter: str) -> Explanation:
    return Explanation(narration=_learns_of_refusal(me, voter))


def why_ignore_late_vote(me: AnyLog, voter: str, reply: VoteReply) -> Explanation:
    why = f"{me.title} is no longer a candidate in term {reply.term}"
    return Explanation(why, narration=f"{me.title} ignores a late answer from {me.name_of(voter)}.")


def why_need_more_votes(me: AnyServer, voter: str, reply: VoteReply) -> Explanation:
    refusal = "" if reply.granted else _learns_of_refusal(me, voter)
    return Explanation(f"{_has_votes(me)}, which is not enough to win", ELECTION, refusal)


def why_win(me: AnyServer) -> Explanation:
    wins = f"{me.title} wins the election for term {me.term} and appends a no-op entry."
    return Explanation(f"{_has_votes(me)}, which is enough to win", ELECTION, wins)


def why_heartbeat(me: AnyLog) -> Explanation:
    why = f"without heartbeats from {me.title}, the other servers would start an election"
    return Explanation(why, HEARTBEAT)


def why_send_new_entry(me: AnyServer, entry: str) -> Explanation:
    if command_of(entry) == NO_OP:
        why = f"{me.title} has just become the leader and must commit an entry of term {me.term}"
        return Explanation(why, FIRST_ENTRY)
    why = f"{me.title} has appended the new entry {shown(entry)} at log index {me.last_index()}"
    return Explanation(why, NEW_ENTRY)


def why_reject_old_leader(me: AnyLog, leader: str, term: int) -> Explanation:
    name = me.name_of(leader)
    why = f"{name} leads term {term}, but {me.title} is already in term {me.term}"
    rejects = f"{me.title} rejects {name} as a leader, because term {term} is over."
    return Explanation(why, STALE, rejects)


def _why_hear_leader(me: AnyServer, leader: str) -> Explanation:
    """Stays the narration only if the server does nothing that has a sentence of its own."""
    hears = f"{me.title} receives a heartbeat from the leader, {me.name_of(leader)}."
    return Explanation(narration=hears)


def why_reject_gap(me: AnyLog, leader: str, append: AppendEntries) -> Explanation:
    name, at, wanted = me.name_of(leader), append.prev_index, f"entry of term {append.prev_term} at"
    if not me.last_index():
        conflict = f"the log of {me.title} is empty"
    elif at > me.last_index():
        conflict = f"the log of {me.title} ends at index {me.last_index()}"
    else:
        conflict = f"the entry of {me.title} at index {at} is from term {me.term_at(at)}"
    why = f"{conflict}, but the log of {name} has an {wanted} index {at}"
    rejects = f"{me.title} rejects the message of {name}"
    return Explanation(why, MISSING, f"{rejects}: {me.title} has no {wanted} log index {at}.")


def why_confirm_snapshot(me: AnyServer, leader: str) -> Explanation:
    why = f"the snapshot of {me.title} already covers the log up to index {me.log_start()[0]}"
    tells = f"{me.title} tells {me.name_of(leader)} that it has committed up to index {me.commit}."
    return Explanation(why, narration=tells)


def why_confirm(
    me: AnyServer, leader: str, append: AppendEntries, old_log: list[str]
) -> Explanation:
    name, matched = me.name_of(leader), append.prev_index + len(append.entries)
    why = f"the log of {me.title} matches the log of {name} up to index {matched}"
    if not append.entries:
        return Explanation(why, MATCHING)
    kept = common_prefix(old_log, me.log)
    gone, new = entries_in_words(old_log[kept:]), entries_in_words(me.log[kept:])
    if gone:
        narration = f"{me.title} deletes {gone} from its log and appends {new}."
    elif new:
        narration = f"{me.title} appends {new} to its log."
    else:
        narration = f"{me.title} already has the entries that {name} sends."
    return Explanation(why, MATCHING, narration)


def why_deposed(me: AnyLog, follower: str) -> Explanation:
    learns = f"{me.title} learns from {me.name_of(follower)} that term {me.term} has started."
    return Explanation(narration=learns)


def why_ignore_late_reply(me: AnyServer, follower: str, reply: AppendReply) -> Explanation:
    name = me.name_of(follower)
    why = f"{me.title} no longer sends entries of term {reply.term} to {name}"
    return Explanation(why, narration=f"{me.title} ignores a late answer from {name}.")


def why_note_match(me: AnyServer, follower: str, reply: AppendReply) -> Explanation:
    stores = f"{me.name_of(follower)} stores the log up to index {reply.at}"
    return Explanation(narration=f"{me.title} learns that {stores}.")


def why_retry_earlier(me: AnyServer, follower: str, reply: AppendReply) -> Explanation:
    name = me.name_of(follower)
    lacks = f"{name} lacks the entry of {me.title} at log index {reply.at}"
    again = f"{me.title} goes back to index {me.next_index[follower]}"
    learns = f"{me.title} learns that the log of {name} differs at index {reply.at}."
    return Explanation(f"{lacks}, so {again}", RETRY, learns)


def why_ignore_old_rejection(me: AnyServer, follower: str) -> Explanation:
    name = me.name_of(follower)
    now = f"{me.title} now sends entries from log index {me.next_index[follower]} on"
    known = f"{name} has already confirmed the log up to index {me.match_index[follower]}"
    why = f"{known}, and {now}" if me.match_index[follower] else now
    return Explanation(why, narration=f"{me.title} takes a rejection from {name} as outdated.")


def why_nothing_to_commit(me: AnyServer) -> Explanation:
    if me.commit >= me.last_index():
        return Explanation(f"{me.title} has no uncommitted log entries")
    index = me.commit + 1
    known = f"the entry at log index {index} is confirmed by only {_copies(me, index)}"
    return Explanation(f"{known}, so {me.title} cannot commit the entry yet")


def why_commit(me: AnyServer, index: int) -> Explanation:
    # The leader knows only the confirmations. A faulty server may confirm what it has not stored.
    confirmed = f"the entry at log index {index} is confirmed by {_copies(me, index)}"
    why = f"{confirmed} and is from the current term {me.term}"
    return Explanation(why, OWN_TERM, f"{me.title} commits its log up to index {index}.")


def why_not_commit_old_term(me: AnyServer, index: int) -> Explanation:
    why = f"the entry at log index {index} is stored on {_copies(me, index)}"
    but = f"{me.title} may not commit the entry yet, because it is from the earlier term"
    return Explanation(f"{why}, but {but} {me.term_at(index)}", OWN_TERM)


def logs_compared(me: AnyLog, other: str, last_index: int, last_term: int) -> str:
    """How the logs of this server and of another one end."""
    mine = _ends(me.title, me.last_index(), me.last_term())
    return f"{mine}, but {_ends(me.name_of(other), last_index, last_term)}"


def name_or_itself(me: AnyLog, server: str) -> str:
    """The title of a server, in a sentence whose subject is `me`."""
    return "itself" if server == me.id else me.name_of(server)


def _refuses(me: AnyLog, candidate: str, term: int) -> str:
    return f"{me.title} refuses to vote for {me.name_of(candidate)} in term {term}."


def _learns_of_refusal(me: AnyLog, voter: str) -> str:
    return f"{me.title} learns that {me.name_of(voter)} refuses to vote for {me.title}."


def _has_votes(me: AnyServer) -> str:
    voters = listed(name_or_itself(me, voter) for voter in me.votes)
    return f"{me.title} has the votes of {me.quorum_in_words(me.votes)} ({voters})"


def _copies(me: AnyServer, index: int) -> str:
    return me.quorum_in_words(me.holders(index))


def _ends(server: str, index: int, term: int) -> str:
    end = f"ends at index {index}, term {term}" if index else "is empty"
    return f"the log of {server} {end}"
