"""A running Raft cluster adds and removes servers, and replaces old log entries by snapshots.

## The idea

Machines fail and are replaced, so a cluster must be able to change its members while it runs. Raft
is safe because any two majorities have a server in common. During a change, the servers disagree
for a while about who the members are, and two majorities of different sets need not overlap. The
rules for changes keep the overlap.

A log cannot grow for ever either. Each server therefore replaces the entries that it has applied
by a snapshot of its data. Elections and replication work as in the protocol “Raft”, except that a
new leader first appends a no-op entry, which contains no command.

## Changing one server at a time

The set of voting servers is called the configuration. The leader changes the configuration by
appending a log entry. Each server uses the last configuration in its own log, even if that entry is
not committed. If a later leader deletes the entry, the previous configuration counts again.

If two configurations differ by one server, every majority of one overlaps every majority of the
other. A leader therefore starts a change only if all of these conditions hold:

- The change adds or removes one server.
- The previous change is committed.
- The leader has committed an entry of its own term.

The third condition is missing in Ongaro's dissertation of 2014; he published it on the raft-dev
mailing list in 2015. Without it, two leaders of different terms can each change the same
configuration by one server. The two results then differ by two servers, and their majorities need
not overlap.

## Joint consensus

Joint consensus changes any number of servers in two steps. The leader first appends a joint
configuration, in which every election and every commit needs a majority of the old servers and a
majority of the new servers. When that entry is committed, the leader appends the new configuration.

## Learners and removed servers

A new server first receives the log as a learner, which counts in no majority. The leader appends
the change when the learner stores all committed entries, and gives up if that takes two election
timeouts. Without this phase, a new server that is slow or unreachable could stop all commits.

A leader that removes itself no longer counts its own copy of an entry, and steps down when the
change is committed. A removed follower receives no more messages, so it never learns of its removal
and keeps starting elections. The other servers therefore ignore vote requests while they hear from
a leader.

## Snapshots

A snapshot contains the data, the configuration, and the index and term of the last entry that it
replaces. It also contains the client table, with which servers recognise a repeated command. Here
the data is a counter of the executed commands. There is one client, and the same command twice in a
row is a retry, which the servers execute only once.

A leader that no longer has the entries that a follower needs sends its snapshot instead. The
follower does one of three things:

- If the follower has already committed the snapshot's last index, it ignores the snapshot.
- If the follower has the snapshot's last entry, it keeps its log and commits up to that entry.
- Otherwise the follower discards its whole log and loads the snapshot.

## What the model leaves out

- A configuration counts as soon as it is in a server's log, as in the dissertation. In etcd, a
  configuration counts only when the server has applied its entry.
- A message carries any number of entries or a whole snapshot, so a learner catches up in one round
  trip. The dissertation uses several rounds, and sends snapshots in chunks.
- Only the leader knows the learners, so a change is lost if the leader fails before appending it.
- A server keeps no entries from before its snapshot, and its disk never loses a write.
- Requests go straight to a server and get no reply. Nobody shuts down a removed server.
- The tolerated number of crashes refers to the initial members. After a change, progress needs a
  majority of the new configuration. Safety holds with any number of crashes.

## What to look for

- Select the leader to add, remove or replace a server. A spare is a server that is not a member.
- 1a is command a from term 1, and 1∅ is a no-op entry. The entry 1+S4 adds S4, and 1−S3 removes S3.
  The entries 1joint and 1new are the two steps of joint consensus.
- During a change, the rows of “Whose votes count?” differ.
- A cluster that has lost its majority cannot remove the failed servers, because a change must be
  committed like any other entry.

## Sources

- D. Ongaro: Consensus: Bridging Theory and Practice. Dissertation, Stanford University, 2014,
  chapters 4 and 5. https://github.com/ongardie/dissertation
- D. Ongaro: bug in single-server membership changes. The raft-dev mailing list, 2015.
  https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E
- HashiCorp Raft, issue 697: Livelock with InstallSnapshot when logs are out-of-sync.
  https://github.com/hashicorp/raft/issues/697
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Message,
    Mutation,
    Node,
    Preset,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    choice,
    durable,
    faults,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums, raft_properties
from protocols.services.raft_core import (
    FOLLOWER,
    LEADER,
    NO_OP,
    THESIS,
    AppendEntries,
    AppendReply,
    RaftProtocol,
    RaftServer,
    RequestVote,
    VoteReply,
    command_of,
    shown,
    term_of,
    why_reject_old_leader,
)
from protocols.services.raft_properties import commit_moments, log_cells, newest_leader
from protocols.services.verb_agreement import with_verb

CATCH_UP_TIMEOUTS: Final = 2  # election timeouts, after which a leader gives up on its learners


class Configuration(NamedTuple):
    """The voters: one set of servers, or the old and the new set during joint consensus.

    As a text: `s1,s2,s3` or `s1,s2,s3>s2,s3,s4`. A configuration entry has this text as its
    details, and no other entry has details.
    """

    sets: tuple[tuple[str, ...], ...]
    voters: tuple[str, ...]

    @property
    def is_joint(self) -> bool:
        """Whether decisions need two majorities."""
        return len(self.sets) > 1

    def is_quorum(self, servers: Collection[str]) -> bool:
        """Whether the servers include a majority of each set."""
        return all(_count(servers, one) >= quorums.majority(len(one)) for one in self.sets)


@lru_cache(1024)
def _configuration(text: str) -> Configuration:
    sets = tuple(tuple(one.split(",")) for one in text.split(">"))
    return Configuration(sets, tuple(sorted({server for one in sets for server in one})))


def _as_text(*sets: Sequence[str]) -> str:
    return ">".join(",".join(one) for one in sets)


def _configuration_in(entry: str) -> str:
    """Empty if the entry is a command or a no-op entry."""
    return entry.partition(" ")[2]


def _count(servers: Collection[str], among: Sequence[str]) -> int:
    return sum(one in servers for one in among)


def _all_servers(me: Node[Any]) -> tuple[str, ...]:
    return me.everyone


class InstallSnapshot(Message, tint="term"):
    """The leader sends its snapshot, because it has discarded entries that a follower needs."""

    term: int
    last_index: int
    last_term: int
    counter: int
    last_command: str
    configuration: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The data and the configuration are left out."""
        return f"Here is my snapshot, which ends at index {self.last_index}, term {self.last_term}"

    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the leader's term."""
        return Arrow(f"InstallSnapshot up to index {self.last_index}", f"term {self.term}")


class Server(RaftServer["RaftMembership"]):
    """A Raft server whose log says who the voters are, and that compacts its log."""

    configuration: str = durable("")  # the last one in the log, or that of the snapshot
    configuration_index: int = durable(0)
    wanted_voters: list[str] = []  # of a leader's change that waits for learners
    hears_leader: bool = False
    counter: int = 0  # the data: how many commands were executed
    last_command: str = ""  # the client table
    snapshot_index: int = durable(0)
    snapshot_term: int = durable(0)
    snapshot_counter: int = durable(0)
    snapshot_last_command: str = durable("")
    snapshot_configuration: str = durable("")
    is_compacting: bool = False
    stale_entry: str = durable("")  # at `snapshot_index`; only a deliberate bug keeps one
    highest_commit: int = ghost(0)  # since the last restart

    # Configurations (§4.1)

    def voters(self) -> Sequence[str]:
        """Those of the last configuration in the log, committed or not."""
        return _configuration(self.configuration).voters

    def learners(self) -> list[str]:
        """The servers that this leader lets catch up before it makes them voters."""
        return [one for one in self.wanted_voters if one not in self.voters()]

    def recipients(self) -> Sequence[str]:
        """A removed server gets no more messages."""
        return [*super().recipients(), *self.learners()]

    def is_quorum(self, servers: Collection[str]) -> bool:
        """A server outside its own configuration does not count itself."""
        return _configuration(self.configuration).is_quorum(servers)

    def configuration_at(self, index: int) -> tuple[int, str]:
        """The last configuration up to this index, with the index of its entry or snapshot."""
        for at in range(index, self.snapshot_index, -1):
            if found := _configuration_in(self.entry_at(at)):
                return at, found
        return self.snapshot_index, self.snapshot_configuration

    def after_log_change(self) -> None:
        """If a configuration entry was deleted, the one before it counts again."""
        could_stand = self.may_stand()
        self.configuration_index, self.configuration = self.configuration_at(self.last_index())
        if self.role == LEADER:
            kept = self.recipients()
            self.next_index = {one: at for one, at in self.next_index.items() if one in kept}
            self.match_index = {one: at for one, at in self.match_index.items() if one in kept}
        elif self.may_stand() != could_stand:
            self.reset_election_timer(f"{self.title} may now be needed as a leader")

    def may_stand(self) -> bool:
        """A removed server may be needed as a leader until its removal is committed (§4.2.2)."""
        if self.id in self.voters():
            return True
        if self.configuration_index <= self.commit:
            return False
        _, previous = self.configuration_at(self.configuration_index - 1)
        return self.id in _configuration(previous).voters

    def reset_election_timer(self, why: str) -> None:
        """Spares and learners have no election timeout."""
        if self.may_stand():
            super().reset_election_timer(why)
        else:
            self.cancel_timer("election", why=f"{self.title} is not a voter")

    # Changing the configuration (§4.1 to §4.3)

    @request("Add a server", server=_all_servers)
    def add(self, server: str) -> None:
        """{self} is asked to add a server."""
        self.change_voters(added={server}, removed=set())

    @request("Remove a server", server=_all_servers)
    def remove(self, server: str) -> None:
        """{self} is asked to remove a server."""
        self.change_voters(added=set(), removed={server})

    @request("Add two servers", first=_all_servers, second=_all_servers)
    def add_two(self, first: str, second: str) -> None:
        """{self} is asked to add two servers in one change."""
        self.change_voters(added={first, second}, removed=set())

    @request("Replace a server", old=_all_servers, new=_all_servers)
    def replace(self, old: str, new: str) -> None:
        """{self} is asked to replace a server in one change."""
        self.change_voters(added={new}, removed={old})

    def change_voters(self, added: set[str], removed: set[str]) -> None:
        """A refused change is not remembered; the operator must ask again."""
        wanted = sorted({*self.voters()} - removed | added)
        differences = len({*wanted} ^ {*self.voters()})
        if self.role != LEADER:
            self.because(why_not_leader(self, "change"))
        elif self.is_changing():
            self.because(why_refuse_second_change(self))
        elif not wanted or not differences:
            self.because(why_refuse_useless_change(self, wanted))
        elif not self.may_change_at_once(differences):
            self.because(why_refuse_large_change(self, differences))
        elif not self.may_change_in_this_term():
            self.because(why_refuse_early_change(self))
        else:
            self.wanted_voters = wanted
            if self.learners_have_caught_up():
                self.append_change()
            else:
                self.start_catch_up()

    def is_changing(self) -> bool:
        """Whether a change waits for learners, for its commit or for its second step."""
        is_joint = _configuration(self.configuration).is_joint
        return bool(self.wanted_voters) or self.configuration_index > self.commit or is_joint

    def may_change_at_once(self, servers: int) -> bool:
        """Without joint consensus, majorities are only sure to overlap if one server changes."""
        if self.mutated("two-at-once"):
            return True
        return servers == 1 or self.protocol.changes == "joint"

    def may_change_in_this_term(self) -> bool:
        """After this commit, no server can win with an uncommitted change of an earlier leader."""
        if self.mutated("changes-before-commit"):
            return True
        return self.has_committed_in_own_term()

    def learners_have_caught_up(self) -> bool:
        """Whether each learner has answered, and stores all committed entries."""
        if self.mutated("no-catch-up"):
            return True
        return all(self.match_index.get(one, 0) >= max(self.commit, 1) for one in self.learners())

    def start_catch_up(self) -> None:
        """The log of a new server is usually empty, so the leader sends its log from the start."""
        why = why_catch_up(self)
        self.because(why)
        for learner in self.learners():
            self.next_index[learner] = 1
            self.send_entries(learner, why)
        ticks = CATCH_UP_TIMEOUTS * self.protocol.t
        self.set_timer("catch_up", ticks, why="a learner may be down or unreachable")

    @upon(AppendReply)
    def on_append_reply(self, sender: str, reply: AppendReply) -> None:
        """{self} receives the answer of {sender}."""
        super().on_append_reply(sender, reply)
        if self.wanted_voters and self.learners_have_caught_up():
            self.cancel_timer("catch_up", why="every learner has caught up")
            self.append_change()

    @timeout("catch_up", title="catch-up timeout")
    def on_catch_up_timeout(self) -> None:
        """{self} gives up the change of the members."""
        self.because(why_give_up_change(self))
        for learner in self.learners():
            del self.next_index[learner], self.match_index[learner]
        self.wanted_voters = []

    def append_change(self) -> None:
        """The new configuration counts from now on, also for committing its own entry."""
        self.because(why_append_change(self))
        old, new, self.wanted_voters = self.voters(), self.wanted_voters, []
        if self.protocol.changes == "joint":
            self.append_command(f"joint {_as_text(old, new)}")
        else:
            added = (f"+{self.name_of(one)}" for one in new if one not in old)
            removed = (f"−{self.name_of(one)}" for one in old if one not in new)
            self.append_command(f"{''.join((*added, *removed))} {_as_text(new)}")

    def continue_change(self) -> None:
        """Runs at a leader whose last configuration is committed."""
        configuration = _configuration(self.configuration)
        if configuration.is_joint:
            self.because(why_leave_joint(self))
            self.append_command(f"new {_as_text(configuration.sets[-1])}")
        elif self.id not in configuration.voters:
            self.because(why_step_down(self))
            self.become_follower(None)

    def become_follower(self, leader: str | None) -> None:
        """A change that is not yet in the log ends with the leadership."""
        if self.wanted_voters:
            self.wanted_voters = []
            self.cancel_timer("catch_up", why=f"{self.title} is no longer the leader")
        super().become_follower(leader)

    # Disruptive servers (§4.2.3)

    def follow(self, leader: str) -> None:
        """The leader counts as alive for the shortest election timeout."""
        super().follow(leader)
        if self.protocol.sticky:
            self.hears_leader = True
            self.set_timer("contact", self.protocol.t, why=why_trust_leader(self, leader))

    @timeout("contact", title="leader contact timer")
    def on_contact_timeout(self) -> None:
        """{self} has not heard from a leader for a while and answers vote requests again."""
        self.hears_leader = False

    @upon(RequestVote)
    def on_request_vote(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}."""
        if self.protocol.sticky and (self.hears_leader or self.role == LEADER):
            self.because(why_ignore_candidate(self, sender))
        else:
            super().on_request_vote(sender, ask)

    # Commands (§6.3)

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self}, the leader, appends command {command} to its log."""
        if self.role == LEADER:
            self.append_command(command)
        else:
            self.because(why_not_leader(self, "command"))

    def apply(self, index: int, entry: str) -> None:
        """The client's last command once more is a retry, and changes nothing."""
        command = command_of(entry)
        if command not in (NO_OP, self.last_command) and not _configuration_in(entry):
            self.counter += 1
            self.last_command = command

    def after_commit(self) -> None:
        """A commit may complete a step of a change, or make a snapshot due."""
        self.highest_commit = max(self.highest_commit, self.commit)
        if self.role == LEADER and self.configuration_index <= self.commit:
            self.continue_change()
        is_due = 0 < self.protocol.snapshot_count <= self.commit - self.snapshot_index
        if is_due and not self.is_compacting:
            self.is_compacting = True
            self.set_timer("snapshot", 1, why=why_snapshot_is_due(self))

    # Snapshots (chapter 5)

    def log_start(self) -> tuple[int, int]:
        """The snapshot stands in for the last entry that it replaces."""
        if self.stale_entry:
            return self.snapshot_index, term_of(self.stale_entry)
        return self.snapshot_index, self.snapshot_term

    @timeout("snapshot", title="snapshot timer")
    def on_snapshot_timeout(self) -> None:
        """{self} replaces its log up to index {snapshot_index} by a snapshot."""
        self.is_compacting = False
        if self.commit == self.snapshot_index:
            self.because(why_skip_snapshot(self))
            return
        self.because(why_take_snapshot(self))
        _, self.snapshot_configuration = self.configuration_at(self.commit)
        self.snapshot_counter, self.snapshot_last_command = self.counter, self.last_command
        if self.mutated("omits-client-table"):
            self.snapshot_last_command = ""
        self.snapshot_term = self.term_at(self.commit)
        self.log, self.stale_entry = self.log[self.commit - self.snapshot_index :], ""
        self.snapshot_index = self.commit

    def send_snapshot(self, follower: str, why: Explanation) -> None:
        """Repeated with every heartbeat until the follower answers."""
        snapshot = InstallSnapshot(
            self.term, self.snapshot_index, self.snapshot_term, self.snapshot_counter,
            self.snapshot_last_command, self.snapshot_configuration,
        )  # fmt: skip
        self.send(follower, snapshot, why_send_snapshot(self, follower))

    def rejects_latest_message(self, follower: str, reply: AppendReply) -> bool:
        """A follower that rejects the entries directly after the snapshot gets the snapshot."""
        is_at_snapshot = 0 < reply.at == self.snapshot_index == self.next_index[follower] - 1
        return is_at_snapshot or super().rejects_latest_message(follower, reply)

    @upon(InstallSnapshot)
    def on_install_snapshot(self, sender: str, snapshot: InstallSnapshot) -> None:
        """{self} receives a snapshot from the leader, {sender}."""
        self.update_term(snapshot.term)
        if snapshot.term < self.term:
            rejection = AppendReply(self.term, False, snapshot.last_index, self.last_index())
            why = why_reject_old_leader(self, sender, snapshot.term)
            self.answer(sender, snapshot, rejection, why)
            return
        is_old = snapshot.last_index <= self.commit
        has_last_entry = self.term_at(snapshot.last_index) == snapshot.last_term
        if self.mutated("installs-old"):
            is_old = has_last_entry = False
        if is_old:
            why = why_ignore_snapshot(self, sender, snapshot)
        elif has_last_entry:
            why = why_keep_log(self, snapshot)
            self.commit_to(snapshot.last_index)
        else:
            why = why_install(self, sender, snapshot)
            self.install(snapshot)
        self.follow(sender)  # only now, because the snapshot may have made this server a voter
        confirmation = AppendReply(self.term, True, self.commit, self.last_index())
        self.answer(sender, snapshot, confirmation, why)

    def install(self, snapshot: InstallSnapshot) -> None:
        """Discards the whole log, which is too short or conflicts with the snapshot."""
        stale_entry, log = "", list[str]()
        if self.mutated("keeps-conflict"):
            stale_entry = self.entry_at(snapshot.last_index)
            log = self.log[snapshot.last_index - self.snapshot_index :]
        self.stale_entry, self.log = stale_entry, log
        self.snapshot_index, self.snapshot_term = snapshot.last_index, snapshot.last_term
        self.snapshot_counter, self.snapshot_last_command = snapshot.counter, snapshot.last_command
        self.snapshot_configuration = snapshot.configuration
        self.load_snapshot()
        self.configuration_index, self.configuration = self.configuration_at(self.last_index())
        self.highest_commit = max(self.highest_commit, self.commit)

    def load_snapshot(self) -> None:
        """Everything in a snapshot is committed."""
        self.commit = self.snapshot_index
        self.counter, self.last_command = self.snapshot_counter, self.snapshot_last_command

    def after_restart(self) -> None:
        """The entries after the snapshot are applied again when a leader commits them."""
        self.load_snapshot()
        self.highest_commit = self.commit

    # What the page shows of a server

    def quorum_in_words(self, servers: Collection[str]) -> str:
        """“2 of 3 voters”, or “2 of 3 old and 1 of 3 new voters”."""
        sets = _configuration(self.configuration).sets
        if len(sets) == 1:
            return f"{_count(servers, sets[0])} of {quantity(len(sets[0]), 'voter')}"
        old, new = (f"{_count(servers, one)} of {len(one)}" for one in sets)
        return f"{old} old and {new} new voters"

    def shown_as(self) -> Status:
        """A follower outside its own configuration is a learner if it has a leader."""
        if self.role != FOLLOWER or self.id in self.voters():
            return super().shown_as()
        return Status("learner", f"term {self.term}") if self.leader else Status("spare")

    def waits_for(self) -> Waits | None:
        """A leader may also wait for its learners."""
        if self.learners():
            return Waits("the learners to catch up", tuple(self.learners()))
        return super().waits_for()


# Narration: the sentences for the steps above. None of them decides anything.

IN_LOG: Final = f"{THESIS}, §4.1: a server uses the latest configuration in its log"
ONE_SERVER: Final = f"{THESIS}, §4.1: a change adds or removes only one server"
ONE_CHANGE: Final = f"{THESIS}, §4.1: a change starts only after the previous one is committed"
OWN_TERM: Final = "Ongaro 2015 (raft-dev): a leader commits an entry of its term before any change"
CATCH_UP: Final = f"{THESIS}, §4.2.1: a new server catches up before it becomes a voter"
GIVE_UP: Final = f"{THESIS}, §4.2.1: the leader aborts a change if the new server is unavailable"
STEP_DOWN: Final = f"{THESIS}, §4.2.2: a removed leader steps down when its removal is committed"
STICKY: Final = f"{THESIS}, §4.2.3: a server that hears from a leader ignores vote requests"
JOINT: Final = f"{THESIS}, §4.3: the joint configuration is committed before the new one"
COMPACT: Final = f"{THESIS}, §5.1: a snapshot replaces the entries that a server has applied"
SEND_SNAPSHOT: Final = f"{THESIS}, §5.1: a leader sends its snapshot instead of discarded entries"
INSTALL: Final = f"{THESIS}, §5.1: a snapshot replaces a log that lacks the snapshot's last entry"


def why_not_leader(me: Server, what: str) -> Explanation:
    """`what` is the noun for the request."""
    refuses = f"{me.title} refuses the {what}."
    return Explanation(f"{me.title} is not the leader", narration=refuses)


def why_refuse_second_change(me: Server) -> Explanation:
    return _refusal(me, "the previous change is not complete", ONE_CHANGE)


def why_refuse_useless_change(me: Server, wanted: Sequence[str]) -> Explanation:
    if not wanted:
        return _refusal(me, "the cluster would have no voter left")
    return _refusal(me, f"the configuration is already {_names(me, wanted)}")


def why_refuse_large_change(me: Server, servers: int) -> Explanation:
    return _refusal(me, f"changing {servers} servers in one step needs joint consensus", ONE_SERVER)


def why_refuse_early_change(me: Server) -> Explanation:
    return _refusal(me, f"{me.title} has not yet committed an entry of term {me.term}", OWN_TERM)


def why_catch_up(me: Server) -> Explanation:
    learners = me.learners()
    why = f"{_names(me, learners)} must store the committed entries before counting in a majority"
    role = "a learner" if len(learners) == 1 else "learners"
    sends = f"{me.title} starts to send its log to {_names(me, learners)} as {role}."
    return Explanation(why, CATCH_UP, sends)


def why_give_up_change(me: Server) -> Explanation:
    ticks = quantity(CATCH_UP_TIMEOUTS * me.protocol.t, "tick")
    gives_up = f"{me.title} gives up adding {_names(me, me.learners())}."
    return Explanation(f"the catch-up did not finish within {ticks}", GIVE_UP, gives_up)


def why_append_change(me: Server) -> Explanation:
    old, new = _names(me, me.voters()), _names(me, me.wanted_voters)
    appends = f"{me.title} appends a configuration with {new}, and uses it from now on."
    if me.protocol.changes == "joint":
        both = f"a majority of {old}, and a majority of {new}"
        appends = f"{me.title} appends a joint configuration, which needs {both}."
    if me.learners() and me.mutated("no-catch-up"):
        return Explanation("the deliberate bug skips the catch-up", narration=appends)
    if me.learners():
        stores = with_verb(map(me.name_of, me.learners()), "stores", "store")
        return Explanation(f"{stores} all committed entries", CATCH_UP, appends)
    if not me.has_committed_in_own_term():
        early = f"the deliberate bug lets {me.title} change the voters before a commit in its term"
        return Explanation(early, narration=appends)
    why = f"{me.title} has committed an entry of term {me.term}, and no other change is under way"
    return Explanation(why, IN_LOG, appends)


def why_leave_joint(me: Server) -> Explanation:
    new = _names(me, _configuration(me.configuration).sets[-1])
    appends = f"{me.title} commits the joint configuration and appends the new one, with {new}."
    why = f"the joint configuration is stored on {_copies(me)}"
    return Explanation(why, JOINT, appends)


def why_step_down(me: Server) -> Explanation:
    why = f"the configuration without {me.title} is stored on {_copies(me)}"
    return Explanation(why, STEP_DOWN, f"{me.title} commits its own removal and steps down.")


def why_trust_leader(me: Server, leader: str) -> str:
    return f"{me.title} ignores vote requests while it hears from {me.name_of(leader)}"


def why_ignore_candidate(me: Server, candidate: str) -> Explanation:
    why = f"{me.title} has heard from a leader in the last {me.protocol.t} ticks"
    if me.role == LEADER:
        why = f"{me.title} is the leader"
    ignores = f"{me.title} ignores the vote request of {me.name_of(candidate)}."
    return Explanation(why, STICKY, ignores)


def why_snapshot_is_due(me: Server) -> str:
    return f"the log of {me.title} has {_applied_entries(me)}"


def why_take_snapshot(me: Server) -> Explanation:
    return Explanation(f"{me.title} no longer needs its {_applied_entries(me)}", COMPACT)


def why_skip_snapshot(me: Server) -> Explanation:
    why = f"{me.title} has just loaded the snapshot of the leader"
    return Explanation(why, narration=f"{me.title} needs no snapshot of its own.")


def why_send_snapshot(me: Server, follower: str) -> Explanation:
    needs = f"{me.name_of(follower)} may need the entry at log index {me.next_index[follower]}"
    return Explanation(f"{needs}, which {me.title} has replaced by a snapshot", SEND_SNAPSHOT)


def why_ignore_snapshot(me: Server, leader: str, snapshot: InstallSnapshot) -> Explanation:
    ends = f"the snapshot ends at index {snapshot.last_index}"
    why = f"{ends}, and {me.title} has already committed up to index {me.commit}"
    return Explanation(why, narration=f"{me.title} ignores the snapshot of {me.name_of(leader)}.")


def why_keep_log(me: Server, snapshot: InstallSnapshot) -> Explanation:
    keeps = f"{me.title} keeps its log and commits it up to index {snapshot.last_index}."
    return Explanation(f"{me.title} already has the last entry of the snapshot", narration=keeps)


def why_install(me: Server, leader: str, snapshot: InstallSnapshot) -> Explanation:
    at, own = snapshot.last_index, me.term_at(snapshot.last_index)
    loads = f"{me.title} loads the snapshot of {me.name_of(leader)}"
    if at <= me.commit or own == snapshot.last_term:
        why = f"the deliberate bug makes {me.title} load a snapshot that it does not need"
        return Explanation(why, narration=f"{loads} and discards its log.")
    if not own:
        why = f"the snapshot ends at index {at}, and {me.title} has no entry there"
        return Explanation(why, INSTALL, f"{loads}.")
    ends = f"the snapshot ends at index {at}, term {snapshot.last_term}"
    why = f"{ends}, but the entry of {me.title} there is from term {own}"
    if me.mutated("keeps-conflict"):
        return Explanation(why, narration=f"{loads}, but keeps its conflicting entries.")
    return Explanation(why, INSTALL, f"{loads} and discards its conflicting log.")


def _refusal(me: Server, why: str, rule: str = "") -> Explanation:
    return Explanation(why, rule, f"{me.title} refuses to change the members.")


def _names(me: Server, servers: Sequence[str]) -> str:
    return listed(map(me.name_of, servers))


def _copies(me: Server) -> str:
    return me.quorum_in_words(me.holders(me.configuration_index))


def _applied_entries(me: Server) -> str:
    count = me.commit - me.snapshot_index
    return f"{count} applied {'entry' if count == 1 else 'entries'}"


class RaftMembership(RaftProtocol):
    """Raft with membership changes, learners and snapshots."""

    title = "Raft: membership and snapshots"
    family = "Consensus"
    shelf = 25
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Server,)
    layout = "clique"
    messages = (RequestVote, VoteReply, AppendEntries, AppendReply, InstallSnapshot)

    n: int = param(
        4, lo=2, hi=7, label="Servers",
        help="The number of servers: the initial members, and the spares that can be added.",
    )  # fmt: skip
    members: int = param(
        3, lo=1, hi=7, label="Initial members",
        help="This many servers, from S1 on, are the voters at the start.",
    )  # fmt: skip
    changes: str = choice(
        "single", "joint", label="Membership changes",
        help="With “single”, a change adds or removes one server in one step. With “joint”, every "
        "change uses joint consensus and may concern several servers.",
    )  # fmt: skip
    sticky: bool = switch(
        True, label="Ignore candidates while a leader is heard",
        help="A server ignores vote requests for one election timeout after each message of a "
        "leader, so that a removed server cannot depose the leader.",
    )  # fmt: skip
    snapshot_count: int = param(
        0, lo=0, hi=50, label="Entries per snapshot",
        help="A server takes a snapshot when its log has this many applied entries; with 0, it "
        "takes none. etcd has a similar option, snapshot-count, but there 0 selects the default.",
    )  # fmt: skip
    logs: str = choice(
        "empty", "left-over", label="Initial logs",
        help="With “empty”, all logs start empty. With “left-over”, S1 has led term 1 and has "
        "appended the removal of S2, which no other server has received.",
    )  # fmt: skip

    # The searches for these bugs start here. Each timeout has one heartbeat, so runs are short.
    SMALL = "sticky=0&t=30&h=29"
    SMALL_JOIN = f"{SMALL}&n=2&members=1&do=request:s1:add:server=s2@0"
    SMALL_LEFT_OVER = "sticky=0&t=6&h=5&logs=left-over"
    # Asked several times, so that one request reaches a new leader before its first commit.
    EVERYONE_REMOVES_S1 = "".join(
        f"&do=request:{one}:remove:server=s1@{at}" for at in range(4) for one in ("s2", "s3", "s4")
    )

    mutations = {
        "changes-before-commit": Mutation(
            "A new leader changes the members before its first commit",
            "Two leaders can then change the same configuration in different ways, and their "
            "majorities need not overlap. Ongaro's dissertation has this bug, found in 2015.",
            ("leader_completeness", "state_machine_safety"),
            f"{SMALL_LEFT_OVER}&members=4&until=25{EVERYONE_REMOVES_S1}"),
        "two-at-once": Mutation(
            "A leader changes two servers without joint consensus",
            "A majority of the old servers and a majority of the new servers then need not have a "
            "server in common.",
            ("election_safety", "leader_completeness", "state_machine_safety"),
            f"{SMALL}&do=request:s1:replace:old=s2,new=s4@0"),
        "no-catch-up": Mutation(
            "A new server counts as a voter before it has the log",
            "The majority grows, but the new server cannot confirm entries yet, so commits can "
            "stall.",
            ("settled",), SMALL_JOIN, (Fault.CRASH,)),
        "keeps-conflict": Mutation(
            "A follower keeps entries that conflict with a snapshot",
            "The follower rejects all entries after the snapshot, and the leader sends the "
            "snapshot again and again.",
            ("settled",), f"{SMALL_LEFT_OVER}&n=3&snapshot_count=2&until=90", (Fault.DROP,)),
        "installs-old": Mutation(
            "A follower loads every snapshot, even an old one",
            "A delayed snapshot then deletes entries that the follower has already applied.",
            ("monotonic_apply",), f"{SMALL_JOIN}&snapshot_count=1", (Fault.DUPLICATE,)),
        "omits-client-table": Mutation(
            "A snapshot lacks the client table",
            "A server that loads the snapshot does not recognise a retry, and executes the command "
            "twice.",
            ("equal_data",),
            f"{SMALL}&n=2&members=1&snapshot_count=2&do=request:s1:submit:command=a@0"
            "&do=request:s1:add:server=s2@1&do=request:s1:submit:command=a@2"),
    }  # fmt: skip

    def seats(self) -> list[Seat]:
        """s1 to sn. The spares know the initial configuration too, which does not include them."""
        servers = [f"s{i}" for i in range(1, self.n + 1)]
        members = servers[: self.members]
        first = {"configuration": _as_text(members), "snapshot_configuration": _as_text(members)}
        fields: dict[str, dict[str, Any]] = {one: dict(first) for one in servers}
        if self.logs == "left-over":
            for one in members:
                fields[one] |= {"term": 1, "voted_for": "s1", "log": [f"1{NO_OP}"]}
            rest = _as_text([one for one in members if one != "s2"])
            log = [f"1{NO_OP}", f"1−S2 {rest}"]
            fields["s1"] |= {"log": log, "configuration": rest, "configuration_index": 2}
        return [Seat(one, Server, one.upper(), fields[one]) for one in servers]

    def tolerates(self) -> Budget:
        """As many servers as a minority of the initial members may crash."""
        free = self.faults - {Fault.CRASH}
        return Budget(quorums.crashes_tolerated(self.members), faults(Fault.CRASH), free)

    def check(self) -> str | None:
        """The members are some of the servers."""
        if self.members > self.n:
            return f"Initial members={self.members} must be at most the servers, n={self.n}."
        if self.logs == "left-over" and self.members == 1:
            return "The initial logs “left-over” need at least 2 initial members, not members=1."
        return super().check()

    def result_of(self, view: View) -> str:
        """Who leads which voters, and how far the log is committed."""
        leader = newest_leader(view.up(Server))
        if leader is None:
            return "No live server is the leader."
        voters = _names(leader, leader.voters())
        leads = f"{leader.title} leads term {leader.term}. Voters: {voters}."
        return f"{leads} Executed commands: {leader.counter}."

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Server] | str:
        """The leader of the highest term."""
        leader = newest_leader(view.up(Server))
        return [leader] if leader else "There is no leader."

    @state_view(
        "What is in each log?", columns="index", colour="term {}", final="committed",
        held="not committed here",
    )  # fmt: skip
    def log_entries(self, view: Scene) -> Grid:
        """The diagram marks an entry where it is first committed."""
        logs = view.by_node(Server, _log_cells)
        return Grid(logs, caption=_log_caption(view), moments=commit_moments(view))

    @state_view(
        "Whose votes count?", final="committed", held="not committed here",
        missing="learner",
    )  # fmt: skip
    def configurations(self, view: Scene) -> Grid:
        """A row is the configuration of one server."""
        servers = list(view.each(Server))
        caption = "Each row shows the voters according to that server."
        if not any(one.configuration_index for one in servers):
            caption += " Select the leader to add or remove a server."
        columns = {one.id: one.title for one in servers}
        return Grid(view.by_node(Server, _voter_cells), columns=columns, caption=caption)

    election_safety = raft_properties.election_safety
    leader_append_only = raft_properties.leader_append_only
    log_matching = raft_properties.log_matching
    leader_completeness = raft_properties.leader_completeness
    state_machine_safety = raft_properties.state_machine_safety

    @safety("The applied index of a running server never falls", title="Monotonic applied index")
    def monotonic_apply(self, view: View) -> str | None:
        """A restart may lower the index, because the server then starts from its snapshot."""
        for one in view.up(Server):
            if one.commit < one.highest_commit:
                had = f"{one.title} had applied the log up to index {one.highest_commit}"
                return Violation(f"{had}, but is back at index {one.commit}.", f"{one.id}.commit")
        return None

    @safety(
        "Servers that have applied the log up to the same index have the same data",
        title="Replica consistency",
    )
    def equal_data(self, view: View) -> str | None:
        """It must not matter whether a server got its data from entries or from a snapshot."""
        first: dict[int, Server] = {}
        for other in view.up(Server):
            one = first.setdefault(other.commit, other)
            if one.counter != other.counter:
                said = f"At log index {one.commit}, {one.title} has executed "
                said += f"{quantity(one.counter, 'command')}, but {other.title} has executed "
                fields = f"{one.id}.counter", f"{other.id}.counter"
                return Violation(f"{said}{other.counter}.", *fields)
        return None

    @liveness(
        "Eventually a leader has no change under way, and all its live voters follow it and have "
        "applied its log",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Spares and removed servers need not follow the leader, but must let it stay."""
        leader = newest_leader(view.up(Server))
        if leader is None:
            return "No live server is the leader."
        last = leader.last_index()
        if leader.commit < last:
            copies = leader.quorum_in_words(leader.holders(leader.commit + 1))
            return f"{leader.title} leads, but only {copies} confirm index {leader.commit + 1}."
        if leader.learners():
            return f"{leader.title} waits for {_names(leader, leader.learners())} to catch up."
        voters = [one for one in view.up(Server) if one.id in leader.voters()]
        if astray := [one.title for one in voters if one.leader != leader.id]:
            return f"{with_verb(astray, 'does', 'do')} not follow {leader.title}, the leader."
        if behind := [one.title for one in voters if one.commit < last]:
            return f"{with_verb(behind)} not applied the log of {leader.title} up to index {last}."
        if differing := [one.title for one in voters if one.last_term() != leader.term]:
            return f"{with_verb(differing)} an entry that conflicts with the log of {leader.title}."
        if not self.sticky and (rivals := [s.title for s in view.up(Server) if _rivals(s, leader)]):
            outside = with_verb(rivals, "is", "are")
            return f"{outside} outside the cluster, but can depose {leader.title} at any time."
        return None

    @witness(
        "A situation to look for: a removed server starts a term that deposes the leader",
        title="Disruptive server",
    )
    def disruption(self, view: View) -> str | None:
        """Violates no safety property, but the cluster has no leader until the next election."""
        deposed = max(view.each(Server), key=lambda one: one.led[-1:])
        if not _was_deposed(deposed):
            return None
        for one in view.up(Server):
            started_term = one.voted_for == one.id and one.term == deposed.term
            if started_term and one.id not in deposed.voters():
                return f"{one.title} was removed, but has deposed {deposed.title}."
        return None

    free_play = FreePlay("n=4&t=6&h=3&snapshot_count=5&seed=4")

    ELECTED = "do=fire:s1.election@2"
    # S1 adds S5, but reaches only S5. S2 wins term 2, reaches only S3, and is asked to remove S1.
    # S1 then wins term 3 with S4 and S5.
    RIVAL_CHANGES = (
        f"n=5&members=4&sticky=0&t=30&until=46&{ELECTED}&do=cut:s1,s5/s2,s3,s4@12"
        "&do=request:s1:add:server=s5@13&do=fire:s2.election.4@20&do=cut:s4/s2,s3@23"
        "&do=request:s2:remove:server=s1@24&do=request:s2:submit:command=a@28"
        "&do=heal@34&do=cut:s2,s3/s1,s4,s5@34&do=fire:s1.election.3@40"
    )
    TWO_MORE = (
        "n=5&do=fire:s3.election@2&do=cut:s1,s2/s3,s4,s5@7"
        "&do=request:s3:add_two:first=s4,second=s5@8&until=26"
    )
    DEAD_NEWCOMER = (
        f"{ELECTED}&do=crash:s4@0&do=request:s1:add:server=s4@8&do=crash:s3@8"
        "&do=request:s1:submit:command=a@12"
    )
    # S1 appends three commands that nobody receives. S2 wins term 2 and takes a snapshot.
    CONFLICT = (
        f"n=3&snapshot_count=3&sticky=0&{ELECTED}&do=cut:s1/s2,s3@7"
        "&do=request:s1:submit:command=a@8&do=request:s1:submit:command=b@9"
        "&do=request:s1:submit:command=c@10&do=fire:s2.election.3@12"
        "&do=request:s2:submit:command=d@17&do=request:s2:submit:command=e@21&do=heal@24"
    )
    JOINS_LATE = (
        f"n=3&members=2&snapshot_count=2&{ELECTED}&do=request:s1:submit:command=a@7"
        "&do=request:s1:add:server=s3@13"
    )
    LATE_SNAPSHOT = (
        f"until=26&{JOINS_LATE}&do=copy:s1~s3.InstallSnapshot:1&do=delay:s1~s3.InstallSnapshot*2:9"
    )
    RETRY = f"{JOINS_LATE}&do=request:s1:submit:command=a@18"

    presets = (
        Preset(
            "add-server", "Adding a server: first a learner, then a voter",
            f"{ELECTED}&do=request:s1:submit:command=a@7&do=request:s1:add:server=s4@11",
            "S1 is asked to add S4 and first sends its log to S4. When S4 has caught up, S1 "
            "appends the configuration entry 1+S4 and commits it with 3 of 4 voters.",
            "Crash S4 at tick 10: S4 never catches up, so S1 gives up and keeps three voters.",
            action=Action("Crash S4", "&do=crash:s4@10", ("s1.configuration_index=0", "settled")),
        ),
        Preset(
            "remove-leader", "The leader removes itself",
            f"n=3&{ELECTED}&do=request:s1:remove:server=s1@7",
            "S1 appends its own removal and needs the confirmations of both S2 and S3. S1 steps "
            "down at tick 9, and the two remaining servers elect a new leader.",
            "Drop the entry on its way to S3: S1 does not count its own copy, so S1 still leads "
            "at tick 9.",
            action=Action("Drop the entry for S3", "&do=drop:s1~s3.AppendEntries.2",
                ("tick 9: s1.role=leader",)),
        ),
        Preset(
            "joint-consensus", "Joint consensus replaces a server",
            f"changes=joint&{ELECTED}&do=crash:s3@7&do=request:s1:replace:old=s3,new=s4@8",
            "S3 crashes, and S1 is asked to replace it by S4. S1 first commits a joint "
            "configuration with a majority of the old and of the new voters, then the new one.",
            "Set “Membership changes” to “single”: S1 refuses, because two servers would change.",
            action=Action("Turn off joint consensus",
                f"{ELECTED}&do=crash:s3@7&do=request:s1:replace:old=s3,new=s4@8",
                ("s1.configuration_index=0",)),
        ),
        Preset(
            "snapshot", "A snapshot brings a new server up to date", JOINS_LATE,
            "S1 replaces its first two entries by a snapshot. The new server S3 needs these "
            "entries, so S1 sends the snapshot instead.",
            "Drop the snapshot: S1 sends the snapshot again in place of its next heartbeat.",
            action=Action("Drop the snapshot", "&do=drop:s1~s3.InstallSnapshot",
                ("tick 17: sent s1~s3.InstallSnapshot.2", "settled")),
        ),
        Preset(
            "disruptive-server", "A removed server deposes the leader",
            f"n=3&sticky=0&until=60&{ELECTED}&do=request:s1:remove:server=s3@7",
            "S1 removes S3 and stops sending it heartbeats. S3 does not know of its removal and "
            "starts elections. S3 cannot win, but its higher terms depose the leader.",
            "Turn on “Ignore candidates while a leader is heard”: S1 then leads term 1 throughout.",
            action=Action("Ignore the removed server",
                f"n=3&live=1&until=40&{ELECTED}&do=request:s1:remove:server=s3@7",
                ("not disruption", "s1.role=leader", "s1.term=1")),
        ),
        Preset(
            "majority-lost", "Too late to remove the crashed servers",
            f"n=3&until=40&{ELECTED}&do=crash:s2@7&do=crash:s3@7&do=request:s1:remove:server=s3@9"
            "&do=request:s1:remove:server=s2@14",
            "Two of three servers crash. The removal of S3 needs the confirmation of S2, so S1 "
            "cannot commit it, and refuses to remove S2 as well.",
            "Restart S2 at tick 20: S1 then commits the removal of S3.",
            action=Action("Restart S2", "&do=recover:s2@20", ("s1.commit=2",)),
        ),
        Preset(
            "membership-bug", "The membership bug of 2015 loses a commit",
            f"mutation=changes-before-commit&{RIVAL_CHANGES}",
            "S1 adds S5, and S2, the next leader, removes S1 before any commit in its term. S2 "
            "commits command a with S3 alone. S1 wins term 3 with S4 and S5, and lacks command a.",
            "Fix the bug: S2 refuses to remove S1 and commits nothing. S1 still wins term 3.",
            action=Action("Fix the bug", RIVAL_CHANGES,
                ("leader_completeness", "state_machine_safety", "s1.led~3")),
        ),
        Preset(
            "two-majorities", "From three to five servers: two majorities",
            f"mutation=two-at-once&{TWO_MORE}",
            "S3 adds S4 and S5 in one step and commits the change with 3 of 5 voters. S1 and S2 "
            "still count three voters, and elect a leader that lacks the committed entry.",
            "Fix the bug and set “Membership changes” to “joint”: S3 cannot commit without S1 or "
            "S2, so no committed entry is lost.",
            action=Action("Use joint consensus", f"changes=joint&{TWO_MORE}",
                ("leader_completeness", "state_machine_safety")),
        ),
        Preset(
            "no-learner", "A new voter that is down stops all commits",
            f"mutation=no-catch-up&{DEAD_NEWCOMER}",
            "S1 makes S4 a voter although S4 is down, and S3 crashes. A majority is now 3 of 4 "
            "voters, so S1 and S2 cannot commit command a.",
            "Fix the bug: S4 remains a learner, and S1 commits command a with 2 of 3 voters.",
            at=18,
            action=Action("Fix the bug", DEAD_NEWCOMER, ("settled", "s1.counter=1")),
        ),
        Preset(
            "snapshot-loop", "A follower gets the same snapshot for ever",
            f"mutation=keeps-conflict&{CONFLICT}",
            "S1 loads a snapshot that ends at index 3, term 2, but keeps its own entry of term 1 "
            "there. S1 rejects every entry after index 3, so S2 sends the snapshot again.",
            "Fix the bug: S1 discards its log, needs the snapshot once, and appends command e.",
            at=34,
            action=Action("Fix the bug", CONFLICT, ("settled", "s1.log~2e")),
        ),
        Preset(
            "old-snapshot", "A late snapshot deletes applied entries",
            f"mutation=installs-old&{LATE_SNAPSHOT}",
            "A late copy of the snapshot reaches S3, which has already applied a later entry. S3 "
            "loads the snapshot again and loses the entry that made it a voter.",
            "Fix the bug: S3 ignores the snapshot, because it has committed a higher index.",
            action=Action("Fix the bug", LATE_SNAPSHOT, ("monotonic_apply", "s3.commit=3")),
        ),
        Preset(
            "retry-after-snapshot", "After a snapshot, a retry is executed twice",
            f"mutation=omits-client-table&{RETRY}",
            "The client repeats command a. S1 and S2 recognise the retry. S3 has its data from a "
            "snapshot without the client table, and executes command a a second time.",
            "Fix the bug: the snapshot tells S3 that command a is already executed.",
            action=Action("Fix the bug", RETRY, ("equal_data", "s3.counter=1")),
        ),
    )  # fmt: skip


def _rivals(server: Server, leader: Server) -> bool:
    """Whether a server that an earlier leader has removed competes with this leader too.

    The term of a server whose vote requests reach no voter soon exceeds the leader's next term.
    """
    is_removed = server.id not in leader.voters() and server.last_term() < leader.term
    return is_removed and server.may_stand() and server.term <= leader.term + 1


def _was_deposed(server: Server) -> bool:
    """Whether the latest leader has lost its role, other than by a crash or its own removal."""
    has_crashed = server.commit < max(server.applied, default=0)
    has_stepped_down = bool(server.led) and server.role == FOLLOWER and server.leader is None
    return has_stepped_down and server.id in server.voters() and not has_crashed


def _log_cells(server: Server) -> dict[int, Cell]:
    """A snapshot fills the indexes of the entries that it replaces."""
    cells = dict.fromkeys(range(1, server.snapshot_index + 1), Cell("snap", state=FINAL))
    if stale := server.stale_entry:
        cells[server.snapshot_index] = Cell(shown(stale), term_of(stale), HELD)
    return cells | log_cells(server)


def _log_caption(view: Scene) -> str:
    """Explains the least obvious kind of cell that is there."""
    servers = list(view.each(Server))
    if any(one.snapshot_index for one in servers):
        return "snap: a snapshot has replaced the entry."
    entries = [entry for one in servers for entry in one.log]
    if change := next(filter(_configuration_in, entries), ""):
        return f"{shown(change)} is an entry of term {term_of(change)} that changes the voters."
    return f"{entries[0]} is the no-op entry of a new leader." if entries else "All logs are empty."


def _voter_cells(server: Server) -> dict[str, Cell]:
    """In a joint configuration, a voter is in the old set, the new set or both."""
    configuration, at = _configuration(server.configuration), server.configuration_index
    entry = raft_properties.ever_applied(server).get(at)
    state = FINAL if at <= server.snapshot_index or entry == server.entry_at(at) else HELD
    old, new = configuration.sets[0], configuration.sets[-1]
    cells = {one: Cell("", state=MISSING) for one in server.learners()}
    for voter in configuration.voters:
        text = "new" if voter not in old else "old" if voter not in new else "both"
        cells[voter] = Cell(text if configuration.is_joint else "✓", state=state)
    return cells
