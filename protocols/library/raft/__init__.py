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
preceding entry rejects the message, and the leader resends the message, starting one entry earlier.
A follower that accepts the message deletes the entries of its own log that conflict with the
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
majority of the servers stores the entry, so every majority of voters includes a server with the
entry. The server with the committed entry refuses to vote for such a candidate. The candidate's log
could be more up to date only with an entry from a later leader, and every later leader's log
contains the committed entry.

Raft needs one more rule to protect committed entries. A leader may commit an entry by counting its
copies only if the entry is from the leader's own term. An entry from an earlier term can be stored
on a majority of the servers and still be overwritten by a later leader, as Figure 8 of the Raft
paper shows. A new leader therefore commits the entries of earlier terms together with the first
entry of its own term.

## What Raft costs and tolerates

In a cluster of n servers, an election takes 2(n − 1) messages, and copying one command to all
followers takes another 2(n − 1) messages. Raft makes progress while a majority of the servers is
running and connected, so a cluster of five servers tolerates two crashed servers. Each server saves
its term, its vote and its log to disk and still has them after a restart.

Raft never relies on timing for safety: messages may be lost, duplicated, delayed or reordered, and
servers still never apply different commands at the same log index. Raft relies on timing for
progress: a leader remains the leader only if its messages usually arrive before the election
timeouts of its followers. Raft does not tolerate Byzantine servers, which send false messages.
Two majorities may share only one server, so one traitor that votes twice can give a term two
leaders.

## How etcd's Raft differs

A comparison with the Raft library of etcd 3.6, with its pre-vote and its quorum check turned off,
found seven differences:

- A new etcd leader appends an empty entry, with which it commits the entries of earlier terms.
  Here, entries of earlier terms are committed only with the next command.
- An etcd server ignores a request from an older term. Here, a server rejects such an outdated
  request and replies with its own term.
- If the entries in a message start below an etcd follower's commit index, the follower stores
  nothing and replies with its commit index. Here, a follower handles entries below its commit index
  like any other entries.
- An etcd server refuses to vote in a term whose leader it already knows. Here, a server that knows
  the leader may still vote if it has not yet voted in that term.
- An etcd candidate becomes a follower when a majority has refused to vote for it. Here, the
  candidate waits for a leader or for its election timeout.
- An etcd leader has a separate heartbeat message, and announces a new commit index immediately.
  Here, the next AppendEntries message is the heartbeat and carries the commit index.
- An etcd follower adds a hint to a rejection, so that the leader can go back many entries in one
  step. Here, the leader goes back one entry for each rejection.

## Starting from given logs

Under “Initial logs”, you can enter the logs of an exercise: 111-11222-1123 creates three servers,
and the entries of S3 are from terms 1, 1, 2 and 3. All servers start as followers, and no server
knows which entries are committed. Select a server and trigger its election timeout to see which
votes it gets.

## How this model differs from its source

This model follows Ongaro and Ousterhout (2014), Figure 2 and section 5 of the extended version. It
leaves out membership changes, snapshots and the clients of section 8. You submit commands directly
to the leader; there are no reads, and no server recognises a retried command. A new leader does not
append the empty entry of section 8, so entries of earlier terms stay uncommitted until the next
command. In the paper, a candidate resends an unanswered RequestVote; here a candidate asks again
only in a new term.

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

- D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm (Extended Version).
  2014. https://raft.github.io/raft.pdf
- D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm. USENIX Annual
  Technical Conference, 2014.
  https://www.usenix.org/conference/atc14/technical-sessions/presentation/ongaro
- D. Ongaro: Consensus: Bridging Theory and Practice. Dissertation, Stanford University, 2014.
  https://github.com/ongardie/dissertation
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import cached_property

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    faults,
    formula,
    given_state,
    listed,
    liveness,
    param,
    usual_request,
    witness,
)
from protocols.services import quorums, raft_properties
from protocols.services.raft_core import LEADER, PAPER
from protocols.services.raft_properties import newest_leader
from protocols.services.replicated_log import last_term

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.common.shared_accidents import accidents_of
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, safety, situation
from .initial_logs import FIGURE_7, NAMED_LOGS, TERM_MAX, proof_of_unreachability, read_logs
from .presets import PRESETS
from .rules import AppendEntries, AppendReply, RequestVote, Server, VoteReply


class Raft(Protocol, parts=(display, lies, situation)):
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
    logs: str = given_state(
        *NAMED_LOGS, read=read_logs, example="111-11222-1123", nodes="n",
        named={"figure-7": FIGURE_7}, unreachable=proof_of_unreachability, label="Initial logs",
        help="One digit per entry gives its term; a hyphen separates servers. Write 0 for an "
        "empty log, dots for terms above 9 (1.9.12), and letters for commands (1a2b). With "
        "“left-over”, only S1 has an entry; “figure-7” has the seven logs of the Raft paper.",
        varied=("left-over",),
    )  # fmt: skip
    term: int = param(
        0, lo=0, hi=TERM_MAX, label="Initial term", added=True,
        help="The term in which all servers start as followers. With 0, they start in the highest "
        "term of the initial logs.",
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
            needs=lambda p: p.n % 2 == 0,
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

    @cached_property
    def initial_logs(self) -> list[list[str]]:
        """The entries with which each server starts."""
        logs = read_logs(NAMED_LOGS.get(self.logs, self.logs))
        return logs + [[] for _ in range(self.n - len(logs))]

    @property
    def initial_term(self) -> int:
        """The term in which all servers start."""
        return max(self.term, *map(last_term, self.initial_logs))

    def due_within(self) -> int:
        """Split votes are rare, and several in a row are very unlikely.

        The repair of given logs takes a round trip for each entry, which is less than a timeout.
        """
        repair = 0 if self.logs in NAMED_LOGS else max(map(len, self.initial_logs))
        return (8 + repair) * self.t

    def seats(self) -> list[Seat]:
        """s1 to sn; with the logs of Figure 7, s1 is the leader at the top of the figure.

        They start as after a restart: as followers that know of no committed entry. Logs do not
        show who has led or what was applied, so the history variables start empty.
        """
        kept = [{"term": self.initial_term, "log": log} for log in self.initial_logs]
        return [Seat(f"s{i}", Server, f"S{i}", fields) for i, fields in enumerate(kept, 1)]

    def tolerates(self) -> Budget:
        """A minority of the servers may crash; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        return Budget(quorums.crashes_tolerated(self.n), faults(Fault.CRASH), free)

    def check(self) -> str | None:
        """A heartbeat must arrive before the election timeout that it prevents."""
        if 0 < self.term < self.initial_term:
            has = f"logs={self.logs} has an entry of term {self.initial_term}"
            return f"{has}, so the initial term cannot be term={self.term}."
        if self.h < self.t:
            return None
        return f"Heartbeat interval h={self.h} must be less than election timeout t={self.t}."

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Server] | str:
        leader = newest_leader(view.up(Server))
        return [leader] if leader else "There is no leader."

    @formula(
        "messages sent", "8(n−1)", source=PAPER,
        about="S1 wins an election and commits one command",
        given="do=fire:s1.election@2&do=request:s1:submit:command=a@6",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """Votes, first heartbeat, new entry, and the heartbeat that says it is committed."""
        return 8 * (self.n - 1) if self.logs in NAMED_LOGS else None

    election_safety = raft_properties.election_safety._replace(judge=safety.election_safety)
    leader_append_only = among_honest_nodes(raft_properties.leader_append_only)
    log_matching = raft_properties.log_matching._replace(judge=safety.log_matching)
    leader_completeness = among_honest_nodes(raft_properties.leader_completeness)
    state_machine_safety = among_honest_nodes(raft_properties.state_machine_safety)

    @liveness(
        "Eventually all live servers follow one leader, store its log and have applied the "
        "entries from that leader's term",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Only the entries of the leader's own term count.

        A follower may store more entries, from an earlier leader.
        """
        up = view.up(Server)
        leader = newest_leader(up)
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

    free_play = FreePlay("n=5&t=6&h=3&seed=8", introduction="elected")  # one candidate, at tick 6

    presets = PRESETS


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
    return f"The votes in term {term} are {votes}; a winner needs {majority} votes."
