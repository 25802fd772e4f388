"""Raft with membership changes and snapshots: what a server adds to `services/raft_core.py`."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any, Final

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    ghost,
    request,
    timeout,
    upon,
)
from protocols.services import raft_core
from protocols.services.raft_core import LEADER, NO_OP, AppendReply, RaftServer, RequestVote
from protocols.services.raft_log import command_of, term_of

from . import narration
from .configuration import as_text, configuration_from, configuration_in

if TYPE_CHECKING:
    from . import RaftMembership

CATCH_UP_TIMEOUTS: Final = 2  # election timeouts, after which a leader gives up on its learners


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
    executed: dict[int, str] = ghost({}, in_events=False)  # index -> a command that took effect
    # Follower -> the ticks for which it has not answered this leader. The rules read it, but it
    # changes with every heartbeat, so it stays out of events to keep the runs of released links.
    silence: dict[str, int] = ghost({}, in_events=False)

    # Configurations (§4.1)

    def voters(self) -> Sequence[str]:
        """Those of the last configuration in the log, committed or not."""
        return configuration_from(self.configuration).voters

    def learners(self) -> list[str]:
        """The servers that this leader lets catch up before it makes them voters."""
        return [one for one in self.wanted_voters if one not in self.voters()]

    def recipients(self) -> Sequence[str]:
        """A removed server gets no more messages."""
        return [*super().recipients(), *self.learners()]

    def is_quorum(self, servers: Collection[str]) -> bool:
        """A server outside its own configuration does not count itself."""
        return configuration_from(self.configuration).is_quorum(servers)

    def quorum_in_words(self, servers: Collection[str]) -> str:
        return narration.voters_in_words(self, servers)

    def configuration_at(self, index: int) -> tuple[int, str]:
        """The last configuration up to this index, with the index of its entry or snapshot."""
        for at in range(index, self.snapshot_index, -1):
            if found := configuration_in(self.entry_at(at)):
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
            self.reset_election_timer(f"{self.title} may now become a candidate")

    def may_stand(self) -> bool:
        """A removed server may be needed as a leader until its removal is committed (§4.2.2)."""
        if self.id in self.voters():
            return True
        if self.configuration_index <= self.commit:
            return False
        _, previous = self.configuration_at(self.configuration_index - 1)
        return self.id in configuration_from(previous).voters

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
            self.because(narration.why_not_leader(self, "change"))
        elif self.is_changing():
            self.because(narration.why_refuse_second_change(self))
        elif not wanted or not differences:
            self.because(narration.why_refuse_useless_change(self, wanted))
        elif not self.may_change_at_once(differences):
            self.because(narration.why_refuse_large_change(self, differences))
        elif not self.may_change_in_this_term():
            self.because(narration.why_refuse_early_change(self))
        else:
            self.wanted_voters = wanted
            if self.learners_have_caught_up():
                self.append_change()
            else:
                self.start_catch_up()

    def is_changing(self) -> bool:
        """Whether a change waits for learners, for its commit or for its second step."""
        is_joint = configuration_from(self.configuration).is_joint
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
        """Whether each learner has answered, and stores all committed entries.

        Relies on an invariant: within a term, a server keeps the log up to its match index.
        """
        if self.mutated("no-catch-up"):
            return True
        return all(self.match_index.get(one, 0) >= max(self.commit, 1) for one in self.learners())

    def start_catch_up(self) -> None:
        """The log of a new server is usually empty, so the leader sends its log from the start."""
        why = narration.why_catch_up(self)
        self.because(why)
        for learner in self.learners():
            self.next_index[learner] = 1
            self.send_entries(learner, why)
        ticks = CATCH_UP_TIMEOUTS * self.protocol.t
        self.set_timer("catch_up", ticks, why="a learner may be down or unreachable")

    @upon(AppendReply)
    def on_append_reply(self, sender: str, reply: AppendReply) -> None:
        """{self} learns what {sender} stores, and appends a change once the learners catch up."""
        had_majority, was_heard = self.hears_majority(), self.hears(sender)
        super().on_append_reply(sender, reply)
        answers_leader = self.role == LEADER and reply.term == self.term
        if answers_leader and was_heard and not had_majority and sender in self.voters():
            # Its heartbeats would keep this follower from voting for another leader (§6.2).
            self.because(narration.why_step_down_without_majority(self))
            self.become_follower(None)
        elif self.wanted_voters and self.learners_have_caught_up():
            self.cancel_timer("catch_up", why="every learner has caught up")
            self.append_change()
        if answers_leader and self.role == LEADER:
            self.silence.pop(sender, None)

    @timeout("catch_up", title="catch-up timeout")
    def on_catch_up_timeout(self) -> None:
        """{self} gives up the change of the members."""
        self.because(narration.why_give_up_change(self, CATCH_UP_TIMEOUTS * self.protocol.t))
        for learner in self.learners():
            del self.next_index[learner], self.match_index[learner]
        self.wanted_voters = []

    def append_change(self) -> None:
        """The new configuration counts from now on, also for committing its own entry."""
        self.because(narration.why_append_change(self))
        old, new, self.wanted_voters = self.voters(), self.wanted_voters, []
        if self.protocol.changes == "joint":
            self.append_command(f"joint {as_text(old, new)}")
        else:
            added = (f"+{self.name_of(one)}" for one in new if one not in old)
            removed = (f"−{self.name_of(one)}" for one in old if one not in new)
            self.append_command(f"{''.join((*added, *removed))} {as_text(new)}")

    def continue_change(self) -> None:
        """Runs at a leader whose last configuration is committed."""
        configuration = configuration_from(self.configuration)
        if configuration.is_joint:
            self.because(narration.why_leave_joint(self))
            self.append_command(f"new {as_text(configuration.sets[-1])}")
        elif self.id not in configuration.voters:
            self.because(narration.why_step_down(self))
            self.become_follower(None)

    def become_follower(self, leader: str | None) -> None:
        """A change that is not yet in the log ends with the leadership."""
        if self.wanted_voters:
            self.wanted_voters = []
            self.cancel_timer("catch_up", why=f"{self.title} is no longer the leader")
        super().become_follower(leader)

    # Disruptive servers (§4.2.3), and leaders without a majority (§6.2)

    def become_leader(self) -> None:
        """A majority has just voted."""
        self.silence = {}
        super().become_leader()

    def replicate(self, why: Explanation) -> None:
        """New entries postpone the heartbeat, so each round of messages counts as a tick."""
        self.add_silence(1)
        super().replicate(why)

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, contacts all followers again."""
        self.add_silence(self.protocol.h - 1)
        super().on_heartbeat_timeout()

    def add_silence(self, ticks: int) -> None:
        """The counts stop at their limit, so that a search has finitely many states."""
        if self.protocol.sticky:
            self.silence = {
                one: min(self.silence.get(one, 0) + ticks, self.silence_limit())
                for one in self.recipients()
            }

    def silence_limit(self) -> int:
        """An election timeout, after the heartbeat interval in which the last answer came."""
        return self.protocol.t + self.protocol.h

    def hears(self, follower: str) -> bool:
        """Whether the follower has answered this leader within an election timeout."""
        return self.silence.get(follower, 0) < self.silence_limit()

    def hears_majority(self) -> bool:
        """A leader that is a voter counts itself."""
        return self.is_quorum([one for one in self.voters() if self.hears(one)])

    def follow(self, leader: str) -> None:
        """The leader counts as alive for the shortest election timeout."""
        super().follow(leader)
        if self.protocol.sticky:
            self.hears_leader = True
            self.set_timer("contact", self.protocol.t, why=narration.why_trust_leader(self, leader))

    @timeout("contact", title="leader contact timer")
    def on_contact_timeout(self) -> None:
        """{self} has not heard from a leader for a while and answers vote requests again."""
        self.hears_leader = False

    @upon(RequestVote)
    def on_request_vote(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}, unless it has just heard from a leader."""
        has_leader = self.hears_majority() if self.role == LEADER else self.hears_leader
        if self.protocol.sticky and has_leader:
            self.because(narration.why_ignore_candidate(self, sender))
        else:
            super().on_request_vote(sender, ask)

    # Commands (§6.3)

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self}, the leader, appends command {command} to its log."""
        if self.role == LEADER:
            self.append_command(command)
        else:
            self.because(narration.why_not_leader(self, "command"))

    def apply(self, index: int, entry: str) -> None:
        """The client's last command once more is a retry, and changes nothing."""
        command = command_of(entry)
        if command not in (NO_OP, self.last_command) and not configuration_in(entry):
            self.counter += 1
            self.last_command = self.executed[index] = command

    def after_commit(self) -> None:
        """A commit may complete a step of a change, or make a snapshot due."""
        self.highest_commit = max(self.highest_commit, self.commit)
        if self.role == LEADER and self.configuration_index <= self.commit:
            self.continue_change()
        is_due = 0 < self.protocol.snapshot_count <= self.commit - self.snapshot_index
        if is_due and not self.is_compacting:
            self.is_compacting = True
            self.set_timer("snapshot", 1, why=narration.why_snapshot_is_due(self))

    # Snapshots (chapter 5)

    def log_start(self) -> tuple[int, int]:
        """The snapshot stands in for the last entry that it replaces."""
        if self.stale_entry:
            # Only a deliberate bug keeps a stale entry.
            return self.snapshot_index, term_of(self.stale_entry)
        return self.snapshot_index, self.snapshot_term

    @timeout("snapshot", title="snapshot timer")
    def on_snapshot_timeout(self) -> None:
        """{self} replaces its log up to index {snapshot_index} by a snapshot."""
        self.is_compacting = False
        if self.commit == self.snapshot_index:
            self.because(narration.why_skip_snapshot(self))
            return
        self.because(narration.why_take_snapshot(self))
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
        self.send(follower, snapshot, narration.why_send_snapshot(self, follower))

    def rejects_latest_message(self, follower: str, reply: AppendReply) -> bool:
        """A follower that rejects the entries directly after the snapshot gets the snapshot."""
        is_at_snapshot = 0 < reply.at == self.snapshot_index == self.next_index[follower] - 1
        return is_at_snapshot or super().rejects_latest_message(follower, reply)

    @upon(InstallSnapshot)
    def on_install_snapshot(self, sender: str, snapshot: InstallSnapshot) -> None:
        """{self} loads the snapshot of {sender}."""
        self.update_term(snapshot.term)
        if snapshot.term < self.term:
            rejection = AppendReply(self.term, False, snapshot.last_index, self.last_index())
            why = raft_core.why_reject_old_leader(self, sender, snapshot.term)
            self.answer(sender, snapshot, rejection, why)
            return
        is_old = snapshot.last_index <= self.commit
        has_last_entry = self.term_at(snapshot.last_index) == snapshot.last_term
        if self.mutated("installs-old"):
            is_old = has_last_entry = False
        if is_old:
            why = narration.why_ignore_snapshot(self, sender, snapshot)
        elif has_last_entry:
            why = narration.why_keep_log(self, snapshot)
            self.commit_to(snapshot.last_index)
        else:
            why = narration.why_install(self, sender, snapshot)
            self.install(snapshot)
        self.follow(sender)  # only now, because the snapshot may have made this server a voter
        # By Leader completeness, the leader has all that this server has committed.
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
