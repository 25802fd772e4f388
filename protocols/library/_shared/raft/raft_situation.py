"""How things stand in a Raft cluster, and its classic faults.

While a leader reaches a majority, only that leader's log is read, so a long log costs little.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from protocols.kernel import NetworkView, Problem, as_far_as_fits, quantity, sentence_parts
from protocols.services import quorums
from protocols.services.raft_core import CANDIDATE, FOLLOWER, LEADER, entries_in_words
from protocols.services.raft_log import term_of
from protocols.services.raft_properties import newest_leader

from ..common.leader_situation import (
    absent_from,
    crashes_of_majority,
    endless_disruption,
    partition_around,
    without_majority,
)
from ..texts.shortened_lists import all_or_named
from ..texts.verb_agreement import with_verb

"""a node with the fields `role`, `term`, `commit` and `log`"""
_NO_LEADER = "There is no leader."


class RaftCluster[S: Any]:
    """The servers at one moment. `leader` is the running leader with the highest term.

    With `is_sticky`, a server that hears a leader supports no candidate. With `checks_quorum`, a
    leader without a majority steps down. `plural` is what a sentence calls the voters.
    """

    plural = "servers"

    def __init__(
        self,
        view: NetworkView,
        role: type[S],
        *,
        is_sticky: bool = False,
        checks_quorum: bool = False,
    ) -> None:
        self.view = view
        self.servers = list(view.each(role))
        self._running = view.up(role) if view.down else self.servers
        self.leader = newest_leader(self._running)
        self._is_sticky, self._checks_quorum = is_sticky, checks_quorum

    # What a protocol may change

    def majorities(self, server: S) -> Sequence[tuple[Sequence[str], int]]:
        """Each set of voters, and how many of them this server needs."""
        return [([one.id for one in self.servers], quorums.majority(len(self.servers)))]

    def may_stand(self, server: S) -> bool:
        """Whether the server becomes a candidate at its election timeout."""
        return True

    def log_end(self, server: S) -> tuple[int, int]:
        """The term and the index of the last entry."""
        return term_of(server.log[-1]) if server.log else 0, len(server.log)

    def in_service(self, leader: S) -> str | Problem:
        """The situation while this leader reaches a majority."""
        progress, absent = self.progress(leader), self.absent(leader)
        has_rival = sum(one.role == LEADER for one in self._running) > 1
        if absent and (has_rival or not self.log_end(leader)[1]):  # that says more than the log
            progress = f"{leader.title} leads term {leader.term}."
        return as_far_as_fits(*sentence_parts(progress), absent)

    # The situation

    def situation(self) -> str | Problem:
        """Waiting if an entry cannot be committed, or if no leader can be elected."""
        leader = self.leader
        if self.view.partitioned and not self._is_sticky and (disruption := self._disruption()):
            return disruption
        if leader and self._can_commit(leader):
            return self.in_service(leader)
        restless = self._without_leader()
        if hopeful := [one for one in restless if self._can_win(one, restless)]:
            return self._election(hopeful)
        if leader:
            return self._without_majority(leader)
        standing = [one for one in self.servers if self.may_stand(one)] or self.servers
        best = max(standing, key=lambda one: (self.log_end(one), len(self._near(one))))
        return self._blocked(best, "no leader can be elected")._replace(kind="election")

    def progress(self, leader: S) -> str:
        """“S4 leads term 2. All 5 servers have committed 3 entries.”"""
        leads = f"{leader.title} leads term {leader.term}"
        term, index = self.log_end(leader)
        if leader.commit < index and term == leader.term:
            return f"{leads} and replicates {self._open(leader)}."
        if leader.commit < index:
            if self._is_committed_elsewhere(leader):
                return as_far_as_fits(
                    f"{leads}.", "Only a new command will show it that its whole log is committed."
                )
            # An earlier leader may have committed more than this one knows.
            known = max(one.commit for one in self.servers if one.commit < index)
            entries = entries_in_words(leader.log[known - index :])
            return as_far_as_fits(
                f"{leads}.", f"It can commit {entries} only together with a new command."
            )
        if not index:
            return f"{leads}."
        committed, voters = f"committed {quantity(index, 'entry', 'entries')}", self._voters(leader)
        done = [one for one in voters if one.commit == index]
        if len(done) < 2 or any(self.view.connected(leader, s) for s in voters if s not in done):
            return f"{leads} and has {committed}."
        some = f"{len(done)} of {len(voters)} servers have"
        if not self.view.paused and all(s in done or s.id in self.view.down for s in voters):
            some = all_or_named(done, len(done), "running server")
        who = some if len(done) < len(voters) else all_or_named(done, len(done), "server")
        return as_far_as_fits(f"{leads}.", f"{who} {committed}.")

    def absent(self, leader: S) -> str:
        """An old leader that does not know of this one, or else the voters out of its reach."""
        for old in self._running:
            if old.role == LEADER and old.term < leader.term:
                if old.id in self.view.paused:
                    return f"{old.title}, the leader of term {old.term}, is paused."
                return f"{old.title} still acts as the leader of term {old.term}."
        is_whole = not (self.view.down or self.view.paused or self.view.partitioned)
        return "" if is_whole else absent_from(self.view, leader, self._voters(leader))

    def _disruption(self) -> Problem | None:
        view, leader, running = self.view, self.leader, self._running
        standing = (one for one in running if one.role != LEADER and self.may_stand(one))
        rivals = [one.id for one in standing if not (leader and view.reaches(leader, one))]
        able = [one.id for one in running if self._has_majority(one, self._near(one))]
        return endless_disruption(view, rivals, able)

    def _election(self, hopeful: Sequence[S]) -> str:
        leader, term = self.leader, max(one.term for one in hopeful)
        if leader and term <= leader.term:
            if leader.id in self.view.paused:
                return as_far_as_fits(
                    f"{leader.title}, the leader, is paused.", self._timeouts("The others")
                )
            lost = f"{leader.title} leads term {leader.term}, but has lost its majority."
            return as_far_as_fits(lost, "The others can elect a new leader.")
        if any(one.role == CANDIDATE and one.term == term for one in hopeful):
            return f"The servers hold an election for term {term}."
        last = max(self.servers, key=lambda one: one.led[-1:])
        has_crashed = last.id in self.view.down and last.led[-1:] >= [term]
        cause = f"{last.title}, the last leader, is down." if has_crashed else _NO_LEADER
        return as_far_as_fits(cause, self._timeouts("The servers"))

    def _timeouts(self, waiting: str) -> str:
        """A candidate that cannot win is still a candidate."""
        if titles := [one.title for one in self._running if one.role == CANDIDATE]:
            stand = with_verb(titles, "is a candidate", "are candidates")
            return f"{stand}, so far without a majority."
        if titles := [one.title for one in self._running if one.role not in (FOLLOWER, LEADER)]:
            return f"{with_verb(titles, 'asks', 'ask')} for pre-votes."
        return f"{waiting} wait for an election timeout."

    def _without_majority(self, leader: S) -> str | Problem:
        if leader.commit < self.log_end(leader)[1] and not self._is_committed_elsewhere(leader):
            cannot = f"{leader.title} cannot commit {self._open(leader)}, and nobody can take over"
            return self._blocked(leader, cannot)
        count = self.log_end(leader)[1]
        done = quantity(count, "committed entry", "committed entries") if count else "an empty log"
        log = f"{leader.title}, the leader of term {leader.term}, has {done}"
        return as_far_as_fits(f"{log}.", "A new command would have to wait for a majority.")

    def _is_committed_elsewhere(self, leader: S) -> bool:
        """Whether an earlier leader has committed this leader's whole log."""
        term, index = self.log_end(leader)
        applied = (getattr(one, "applied", ()) for one in self.servers)
        return term < leader.term and any(index in one for one in applied)

    def _blocked(self, server: S, consequence: str) -> Problem:
        view = self.view
        for voters, needed in self.majorities(server):
            if problem := without_majority(view, consequence, server, voters, needed, self.plural):
                return problem
        return Problem("Waiting", f"{consequence[0].upper()}{consequence[1:]}.")

    def _open(self, leader: S) -> str:
        """The entries that the leader has not committed."""
        count = self.log_end(leader)[1] - leader.commit
        return entries_in_words(leader.log[-count:])

    def _voters(self, server: S) -> list[S]:
        ids = {one for voters, _ in self.majorities(server) for one in voters}
        return [one for one in self.servers if one.id in ids]

    def _near(self, server: S) -> list[S]:
        """The running servers that are connected to this one, which is among them."""
        if self.view.partitioned or self.view.paused or server.id in self.view.down:
            return [one for one in self._running if self.view.connected(server, one)]
        return self._running

    def _can_commit(self, leader: S) -> bool:
        loyal = [one for one in self._near(leader) if one.term <= leader.term]
        return len(loyal) == len(self.servers) or self._has_majority(leader, loyal)

    def _has_majority(self, server: S, supporters: Collection[S]) -> bool:
        ids = {one.id for one in supporters}
        sets = self.majorities(server)
        return all(len(ids.intersection(voters)) >= needed for voters, needed in sets)

    def _without_leader(self) -> list[S]:
        """The servers that the leader's heartbeats will not keep from an election.

        A partition in one direction can let the heartbeats through, and drop the replies.
        """
        leader, view = self.leader, self.view
        if leader is None or self._checks_quorum:
            return self._running
        voters = [one for one in self._voters(leader) if one.id not in view.down]
        if any(one.term > leader.term and view.connected(leader, one) for one in voters):
            return self._running
        calm = [one for one in voters if view.reaches(leader, one) and one.term <= leader.term]
        found = [one for one in self._running if one not in calm and one is not leader]
        for one in () if self._is_sticky else found:  # grows: a new term spreads
            if self.may_stand(one):
                found += [s for s in self._running if s not in found and view.reaches(one, s)]
        return found

    def _can_win(self, candidate: S, voters: Sequence[S]) -> bool:
        near = [one for one in self._near(candidate) if one in voters]
        if not (self.may_stand(candidate) and self._has_majority(candidate, near)):
            return False
        end = self.log_end(candidate)
        return self._has_majority(candidate, [one for one in near if self.log_end(one) <= end])

    # “Try this”

    def crash_of_leader(self) -> list[str] | str:
        """For `when="now"`."""
        return [f"crash:{self.leader.id}"] if self.leader else _NO_LEADER

    def isolation_of_leader(self, *companions: str) -> list[str] | str:
        """For `when="now"`. The companions stay on the leader's side."""
        if self.leader is None:
            return _NO_LEADER
        return [partition_around(self.view, self.leader.id, *companions)]

    def crash_of_majority(self) -> list[str] | str:
        """For `when="request"`: too many followers crash to commit the command."""
        if self.leader is None:
            return "Send a command first."
        voters, needed = self.majorities(self.leader)[-1]
        return crashes_of_majority(self.view, self.leader.id, voters, needed)
