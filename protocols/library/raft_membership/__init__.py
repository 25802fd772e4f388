"""A running Raft cluster adds and removes servers, and replaces old log entries by snapshots.

## The idea

Machines fail and are replaced, so a cluster must be able to change its members while it runs. Raft
is safe because any two majorities have a server in common. During a change, the servers disagree
for a while about who the members are, and two majorities of different sets need not overlap. Raft's
rules for membership changes make sure that the majorities still overlap.

A log cannot grow for ever either. Each server therefore replaces the entries that it has applied
by a snapshot of its data. Elections and replication work as in the protocol “Raft”, except that a
new leader first appends a no-op entry, which contains no command.

## Changing one server at a time

The set of voting servers is called the configuration. The leader changes the configuration by
appending a log entry. Each server uses the last configuration in its own log, even if that entry is
not committed. If a later leader deletes a configuration entry, the server uses the previous
configuration again.

If two configurations differ by one server, every majority of one overlaps every majority of the
other. A leader therefore starts a change only if all of these conditions hold:

- The change adds or removes one server.
- The previous change is committed.
- The leader has committed an entry of its own term.

The third condition is missing in Ongaro's dissertation of 2014; he published it on the raft-dev
mailing list in 2015. If leaders need not first commit an entry of their own term, two leaders of
different terms can each change the same configuration by one server. The two new configurations
then differ by two servers, and their majorities need not overlap.

## Joint consensus

Joint consensus changes any number of servers in two steps. The leader first appends a joint
configuration, in which every election and every commit needs a majority of the old servers and a
majority of the new servers. When the joint configuration is committed, the leader appends the new
configuration.

## Learners and removed servers

A new server first receives the log as a learner, which does not count towards any majority. The
leader appends the change when the learner stores all committed entries, and gives up if catching up
takes two election timeouts. Without this catch-up phase, a new server that is slow or unreachable
could stop all commits.

A leader that removes itself no longer counts its own copy of an entry, and steps down when the
change is committed. A removed follower receives no more messages, so it never learns of its removal
and keeps starting elections. The other servers therefore ignore vote requests while they hear from
a leader. The leader ignores vote requests only while it hears from a majority. Otherwise a leader
that has missed a change could block every election.

Each election that a removed server starts raises its term. If you add a removed server again, the
higher term in its first answer deposes the leader, and the server is not added. To add the removed
server, ask the next leader as soon as that leader has committed its no-op entry. If you wait, the
removed server's term overtakes the leader's term again.

## Snapshots

A snapshot contains the data, the configuration, and the index and term of the last entry that it
replaces. A snapshot also contains the client table, with which servers recognise a retried command.
Here the data is a counter of the executed commands. There is one client. If the client sends the
same command twice in a row, the servers treat the second copy as a retry and skip it.

A leader that no longer has the entries that a follower needs sends its snapshot instead. The
follower does one of three things:

- If the follower has already committed the snapshot's last index, it ignores the snapshot.
- If the follower has the snapshot's last entry, it keeps its log and commits up to that entry.
- Otherwise the follower discards its whole log and loads the snapshot.

## How this model differs from its source

This model follows Ongaro's dissertation of 2014, with his correction of 2015.

- A configuration takes effect as soon as it is in a server's log, as in the dissertation. In etcd,
  a configuration takes effect only when the server has applied its entry.
- A message carries any number of entries or a whole snapshot, so a learner catches up in one round
  trip. In the dissertation, a learner catches up in several rounds, and snapshots are sent in
  chunks.
- In the dissertation, a leader steps down when no majority has answered for an election timeout.
  Here that leader steps down only when a candidate with a higher term asks for its vote, or when a
  minority keeps following it. The leader measures the time by its heartbeats and new entries.
- Only the leader knows the learners, so a change is lost if the leader fails before appending it.
- A server keeps no entries from before its snapshot, and its disk never loses a write.
- Requests go straight to a server and get no reply. Nobody shuts down a removed server.
- The number of tolerated crashes is calculated from the number of initial members. After a change,
  progress needs a majority of the new configuration. Safety holds with any number of crashes.

## What to look for

- The buttons add or remove a server; select the leader for other changes. A spare is a server that
  is not a member.
- 1a is command a from term 1, and 1∅ is a no-op entry. The entry 1+S4 adds S4, and 1−S3 removes S3.
  The entries 1joint and 1new are the two steps of joint consensus.
- During a change, the view “Whose votes count?” shows that the servers use different
  configurations.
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

from typing import Any

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    liveness,
    param,
    quantity,
    safety,
    switch,
    usual_request,
    witness,
)
from protocols.services import quorums, raft_properties
from protocols.services.raft_core import (
    FOLLOWER,
    NO_OP,
    AppendEntries,
    AppendReply,
    RaftProtocol,
    RequestVote,
    VoteReply,
)
from protocols.services.raft_log import command_of
from protocols.services.raft_properties import newest_leader

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .configuration import as_text, configuration_in
from .narration import names
from .presets import PRESETS
from .rules import InstallSnapshot, Server


def _has_commit(_: RaftMembership, view: View) -> bool:
    return any(one.commit for one in view.up(Server))


def _has_execution(_: RaftMembership, view: View) -> bool:
    return any(server.executed for server in view.honest(Server))


def _command_before(index: int, servers: list[Server]) -> tuple[int, str]:
    """Finds the last command before an index, according to the first server that has applied it."""
    for earlier in range(index - 1, 0, -1):
        applied = next((server.applied for server in servers if earlier in server.applied), None)
        if applied is None:
            break
        entry = applied[earlier].rpartition("@")[0]
        if command_of(entry) != NO_OP and not configuration_in(entry):
            return earlier, command_of(entry)
    return 0, ""


class RaftMembership(RaftProtocol, parts=(display, lies, situation)):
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
        varied=(5,),
    )  # fmt: skip
    members: int = param(
        3, lo=1, hi=7, label="Initial members",
        help="This many servers, from S1 on, are the voters at the start.", varied=(2, 4),
    )  # fmt: skip
    changes: str = choice(
        "single", "joint", varied=("joint",), label="Membership changes",
        help="With “single”, a change adds or removes one server in one step. With “joint”, every "
        "change uses joint consensus and may add or remove several servers.",
    )  # fmt: skip
    sticky: bool = switch(
        True, label="Ignore candidates while a leader is heard",
        help="A server ignores vote requests for one election timeout after each message of a "
        "leader, so that a removed server cannot depose the leader. The leader ignores them while "
        "it hears from a majority.",
    )  # fmt: skip
    snapshot_count: int = param(
        0, lo=0, hi=50, label="Entries per snapshot",
        help="A server takes a snapshot when its log has this many applied entries; with 0, it "
        "takes none. etcd has a similar option, snapshot-count, but there 0 selects the default.",
        varied=(2,),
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
            ("equal_data", "at_most_once"),
            f"{SMALL}&n=2&members=1&snapshot_count=2&do=request:s1:submit:command=a@0"
            "&do=request:s1:add:server=s2@1&do=request:s1:submit:command=a@2"),
    }  # fmt: skip

    def seats(self) -> list[Seat]:
        """s1 to sn. The spares know the initial configuration too, which does not include them."""
        servers = [f"s{i}" for i in range(1, self.n + 1)]
        members = servers[: self.members]
        first = {"configuration": as_text(members), "snapshot_configuration": as_text(members)}
        fields: dict[str, dict[str, Any]] = {one: dict(first) for one in servers}
        if self.logs == "left-over":
            for one in members:
                fields[one] |= {"term": 1, "voted_for": "s1", "log": [f"1{NO_OP}"]}
            rest = as_text([one for one in members if one != "s2"])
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

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Server] | str:
        return _leader(view)

    @usual_request("add", "Add {server}", "")
    def addition_takers(self, view: View) -> list[Server] | str:
        """A removed server keeps starting terms, and its first reply would end the leader's."""
        if leader := newest_leader(view.up(Server)):
            outside = [one for one in view.each(Server) if one.id not in leader.voters()]
            if outside and all(one.term > leader.term for one in outside):
                return f"{outside[0].title} has a higher term and would depose {leader.title}."
        return _leader(view)

    @usual_request("remove", "Remove {server}", "")
    def removal_takers(self, view: View) -> list[Server] | str:
        return _leader(view)

    election_safety = among_honest_nodes(raft_properties.election_safety)
    leader_append_only = among_honest_nodes(raft_properties.leader_append_only)
    log_matching = among_honest_nodes(raft_properties.log_matching)
    leader_completeness = among_honest_nodes(raft_properties.leader_completeness)
    state_machine_safety = among_honest_nodes(raft_properties.state_machine_safety)

    @safety(
        "The applied index of a running server never decreases",
        title="Monotonic applied index",
        premise=_has_commit,
    )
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
        premise=_has_commit,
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

    @safety(
        "No server executes the retry of a command",
        title="At-most-once execution",
        premise=_has_execution,
    )
    def at_most_once(self, view: View) -> str | None:
        """A server with a snapshot may never have seen the first entry, so the others are asked."""
        servers = view.honest(Server)
        for server in servers:
            for index, command in server.executed.items():
                earlier, earlier_command = _command_before(index, [server, *servers])
                if command == earlier_command:
                    said = f"{server.title} has executed command {command} again at log index"
                    said = (
                        f"{said} {index}, although it is a retry of the entry at index {earlier}."
                    )
                    return Violation(said, f"{server.id}.counter")
        return None

    @liveness(
        "Eventually no membership change is under way, and all live voters follow one leader and "
        "have applied its log",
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
            return f"{leader.title} leads, but only {copies} confirm log index {leader.commit + 1}."
        if any(last + 1 in one.applied for one in view.honest(Server)):
            return f"{leader.title} leads, but lacks the committed entry at log index {last + 1}."
        if leader.learners():
            return f"{leader.title} waits for {names(leader, leader.learners())} to catch up."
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

    free_play = FreePlay("n=4&t=6&h=3&snapshot_count=5&seed=4", introduction="add-server")

    presets = PRESETS


def _leader(view: View) -> list[Server] | str:
    """The recipient of a button: the leader of the highest term."""
    leader = newest_leader(view.up(Server))
    return [leader] if leader else "There is no leader."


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
