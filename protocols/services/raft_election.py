"""Leader election in numbered terms: each server has one vote in a term, and a majority elects.

This is the election of Ongaro and Ousterhout 2014, §5.2 and §5.4.1, with common implementation
mistakes and the presets that show them. A protocol that uses it defines what a leader does after
its election, and how the leader prevents further elections.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import Any, ClassVar, Final, TypeVar

from protocols.kernel import (
    Action,
    Lasting,
    Message,
    Mutation,
    Preset,
    Protocol,
    Reason,
    Status,
    durable,
    listed,
    recovered,
    started,
    timeout,
    upon,
)
from protocols.services import quorums
from protocols.services.raft_replica import Replica
from protocols.services.replicated_log import last_term

FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"
PAPER: Final = "Ongaro & Ousterhout 2014"
TIMED_OUT: Final = f"{PAPER}, §5.2: a server without a leader starts an election after its timeout"
ELECTION: Final = f"{PAPER}, §5.2: a candidate with votes from a majority in one term is elected"
ONE_VOTE: Final = f"{PAPER}, §5.2: a server votes for at most one candidate in a term"
RECOGNISED: Final = f"{PAPER}, §5.2: a server follows the leader of its current term"
STALE: Final = f"{PAPER}, §5.1: a server rejects requests from terms before its own term"
NEWER_TERM: Final = f"{PAPER}, §5.1: a server that learns of a higher term becomes a follower"
UP_TO_DATE: Final = f"{PAPER}, §5.4.1: a server refuses a candidate with a less up-to-date log"
GRANTED: Final = f"{PAPER}, §5.2 and §5.4.1: one vote in a term, for a log that is up to date"
# The searches for these mistakes start here. Heartbeats are rare, so that runs are short. Every
# server is asked for the same command, so that the servers are alike: the search may then let the
# requests arrive at any time.
SMALL_QUERY: Final = "n=3&t=30&h=29"
ASKED_QUERY: Final = SMALL_QUERY + "".join(
    f"&do=request:s{i}:submit:command=a@0" for i in (1, 2, 3)
)
MISTAKES: Final[Mapping[str, Mutation]] = {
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
        "A candidate with many uncommitted entries can then win and overwrite committed entries.",
        ("leader_completeness", "state_machine_safety"),
        f"{ASKED_QUERY}&do=request:s1:submit:command=c@0",
    ),
}

# What a preset and its suggested change have in common.
VOTER_RESTARTS: Final = (
    "do=fire:s1.election@2&do=drop:s1~s3.RequestVote&do=drop:s1~s3.AppendEntries&do=crash:s2@5"
    "&do=recover:s2@6&do=fire:s3.election@7"
)
COPIED_VOTE: Final = (
    "do=fire:s1.election@2&do=fire:s3.election@2&do=drop:s1~s4.RequestVote"
    "&do=drop:s1~s5.RequestVote&do=drop:s3~s2.RequestVote&do=copy:s2~s1.VoteReply:1"
)
LATE_VOTE: Final = (
    "do=cut:s1/s3@0&do=fire:s1.election@2&do=fire:s1.election.2@3&do=drop:s1~s2.RequestVote.2"
    "&do=fire:s3.election@3&do=fire:s3.election.2@4&do=heal@8"
)
TWO_HALVES: Final = "do=cut:s1,s2/s3,s4@0&do=fire:s1.election@2&do=fire:s3.election@2&do=heal@8"
LONG_OLD_LOG: Final = (
    "do=fire:s1.election@2&do=cut:s1/s2,s3@6&do=request:s1:submit:command=a@7"
    "&do=request:s1:submit:command=b@8&do=request:s1:submit:command=c@9&do=fire:s2.election.3@8"
    "&do=request:s2:submit:command=d@12&do=crash:s2@16&do=heal@17&do=fire:s1.election.3@25"
    "&do=request:s1:submit:command=e@29"
)

# The presets that show these mistakes; the servers are s1, s2 and so on.
PRESETS: Final = (
    Preset(
        "forgotten-vote", "A forgotten vote",
        f"n=3&mutation=forgets-vote&{VOTER_RESTARTS}",
        "S2 votes for S1, crashes and forgets its vote. After its restart, S2 also votes for S3, "
        "and term 1 has two leaders.",
        "Fix the bug: S2 remembers its vote for S1 and refuses to vote for S3 in term 1.",
        action=Action("Fix the bug", f"n=3&{VOTER_RESTARTS}",
            ("election_safety", "s2.voted_for=s1")),
    ),
    Preset(
        "copied-vote", "One voter, two votes",
        f"n=5&mutation=counts-copies&{COPIED_VOTE}",
        "The network delivers the vote of S2 to S1 twice, and S1 counts the vote twice. S1 "
        "therefore becomes a leader of term 1, although S3 wins the same term.",
        "Fix the bug: S1 counts the vote of S2 once, and S3 is the only leader of term 1.",
        action=Action("Fix the bug", f"n=5&{COPIED_VOTE}",
            ("election_safety", "s1.led=[]", "s3.led=[1]")),
    ),
    Preset(
        "old-vote", "A vote from the previous term",
        f"n=3&mutation=counts-old-votes&{LATE_VOTE}",
        "S2 votes for S1 in term 1, but S1 is already a candidate in term 2 and counts the late "
        "vote there. S2 also votes for S3 in term 2, so term 2 has two leaders.",
        "Fix the bug: S1 ignores the vote from term 1, and S3 is the only leader of term 2.",
        action=Action("Fix the bug", f"n=3&{LATE_VOTE}",
            ("election_safety", "s1.led=[]", "s3.led=[2]")),
    ),
    Preset(
        "two-halves", "Two halves, two leaders",
        f"n=4&mutation=half-is-enough&{TWO_HALVES}",
        "A network partition leaves two of four servers on each side. Here, half of the servers "
        "count as a majority, so each side elects a leader for term 1.",
        "Fix the bug: a leader then needs three votes, so no leader is elected until the "
        "partition heals.",
        action=Action("Fix the bug", f"n=4&{TWO_HALVES}", ("election_safety", "split_vote")),
    ),
    Preset(
        "longest-log", "The longest log wins",
        f"n=3&t=40&h=10&mutation=longest-log&{LONG_OLD_LOG}",
        "Here, servers vote for the longest log. S2 and S3 have committed one entry. S1 has three"
        " uncommitted entries, but wins the vote of S3 and overwrites the committed entry.",
        "Fix the bug: S3 refuses to vote for S1, because the last entry of S3 has a higher term.",
        action=Action("Fix the bug", f"n=3&t=40&h=10&{LONG_OLD_LOG}",
            ("leader_completeness", "s1.led=[1]", "s3.log~2d")),
    ),
)  # fmt: skip


class RequestVote(
    Message,
    label="RequestVote {term}",
    tint="term",
    says="Do you vote for me in term {term}?",
):
    """A candidate asks another server for its vote, and says with which entry its log ends."""

    term: int
    last_index: int
    last_term: int


class VoteReply(Message, label="{granted}", tint="granted"):
    """A server tells a candidate whether it votes for the candidate."""

    term: int
    granted: bool

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The term of a refusal is the voter's own, which may be higher than the candidate's."""
        if self.granted:
            return f"I vote for you in term {self.term}"
        return f"I do not vote for you; my current term is {self.term}"


class ElectionProtocol(Protocol):
    """What a voter needs from its protocol: the number of servers, and the election timeout T.

    Each timeout is random, from T to 2T ticks.
    """

    n: int
    t: int

    @property
    def majority(self) -> int:
        """More than half of the servers."""
        half = (self.n + 1) // 2
        return half if self.mutated("half-is-enough") else quorums.majority(self.n)

    def due_within(self) -> int:
        """Split votes are rare, and several in a row are very unlikely."""
        return 8 * self.t


E = TypeVar("E", bound=ElectionProtocol)


class Voter(Replica[E]):
    """Is a follower, a candidate or a leader; its term and its vote survive a crash."""

    alike: ClassVar[bool] = True
    role: str = FOLLOWER
    leader: str | None = None
    term: int = durable(0)
    voted_for: str | None = durable(None)
    votes: list[str] = []

    @started
    def come_up(self) -> None:
        """{self} starts as a follower in term {term}."""
        self._wait_for_leader()

    @recovered
    def come_back(self) -> None:
        """{self} restarts as a follower and reads its log and its term, {term}, from disk."""
        if self.mutated("forgets-vote"):
            self.voted_for = None
        self._wait_for_leader()

    @timeout("election", title="election timeout")
    def start_election(self) -> None:
        """{self} hears from no leader and becomes a candidate in term {term}."""
        before, again = self.term, self.role == CANDIDATE
        self.term, self.voted_for, self.votes = self.term + 1, self.id, [self.id]
        self.role, self.leader = CANDIDATE, None
        why = f"{self.title} heard from no leader before its election timeout fired"
        if again:
            why = f"{self.title} did not win the election for term {before} in time"
        self.because(why, TIMED_OUT)
        needed, half = self.protocol.majority, self.mutated("half-is-enough")
        votes = f"needs {needed} of {self.protocol.n} votes to lead term {self.term}"
        why = f"{self.title} has voted for itself and {votes}"
        why += ", because the deliberate bug makes half of the votes enough" if half else ""
        ask = RequestVote(self.term, len(self.log), last_term(self.log))
        self.broadcast(ask, why, "" if half else ELECTION)
        self.restart_timeout(
            f"{self.title} starts another election if no candidate wins term {self.term}"
        )

    @upon(RequestVote)
    def consider(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}."""
        self.note_term(ask.term)
        candidate, again = self.name_of(sender), self.voted_for == sender
        objection, rule = self._reason_to_refuse(sender, ask)
        verb = "refuses to vote for" if objection else "votes for"
        self.narrate(f"{self.title} {verb} {candidate} in term {ask.term}.")
        if not objection:
            self.voted_for = sender
            self.restart_timeout(f"{self.title} gives {candidate} time to win the election")
        why = objection or self._reason_to_agree(candidate, again=again)
        self.because(why, rule)
        self.send(sender, VoteReply(self.term, not objection), why, rule)

    @upon(VoteReply)
    def count(self, sender: str, reply: VoteReply) -> None:
        """{self} receives the vote of {sender}."""
        voter = self.name_of(sender)
        if not reply.granted:
            self.narrate(f"{self.title} learns that {voter} refuses to vote for {self.title}.")
        deposed = reply.term > self.term
        self.note_term(reply.term)
        late = reply.term < self.term and not self.mutated("counts-old-votes")
        if self.role != CANDIDATE or late:
            if not deposed:
                self.narrate(f"{self.title} ignores a late answer from {voter}.")
                self.because(f"{self.title} is no longer a candidate in term {reply.term}")
            return
        if reply.granted and (sender not in self.votes or self.mutated("counts-copies")):
            self.votes.append(sender)
        needed = self.protocol.majority
        voters = listed("itself" if one == self.id else self.name_of(one) for one in self.votes)
        have = f"{self.title} has {len(self.votes)} of {self.protocol.n} votes"
        wins = (
            "which is enough to win" if len(self.votes) >= needed else f"but needs {needed} votes"
        )
        sound = len(set(self.votes)) == len(self.votes) and 2 * needed > self.protocol.n
        rule = ELECTION if sound and reply.term == self.term else ""
        self.because(f"{have} in term {self.term}, from {voters}, {wins}", rule)
        if len(self.votes) >= needed:
            self.role, self.leader = LEADER, self.id
            self.elected(self.term)
            self.narrate(
                f"{self.title} wins the election and becomes the leader of term {self.term}."
            )
            self.cancel_timer(
                "election", why=f"{self.title} is now the leader and needs no election timeout"
            )
            self.lead()

    def shown_as(self) -> Status:
        """The role and the term; the bar of a candidate counts its votes."""
        term = f"term {self.term}"
        if self.role == CANDIDATE:
            votes = f"has {len(self.votes)} of {self.protocol.majority} required votes"
            return Status(CANDIDATE, term, Lasting.WAITING, votes)
        if self.role == LEADER:
            return Status(LEADER, term, Lasting.HOLDING, f"elected for {term}")
        return Status(FOLLOWER, term)

    def lead(self) -> None:
        """What a new leader does first."""
        raise NotImplementedError

    def stopped_leading(self) -> None:
        """What a leader cleans up when it becomes a follower."""

    def restart_timeout(self, why: str) -> None:
        """Restarts the election timeout.

        Only a vote that was granted and a message from the current leader may do that.
        """
        self.set_timer("election", self.protocol.t, 2 * self.protocol.t, why)

    def note_term(self, term: int) -> None:
        """Reads the term of a message: a higher one than its own makes the server a follower."""
        if term > self.term:
            self.term, self.voted_for = term, None
            self.because(f"{self.title} learns that term {term} has started", NEWER_TERM)
            self._become_follower(None)

    def accept_leader(self, leader: str) -> None:
        """Follows the leader of the current term."""
        if (self.role, self.leader) != (FOLLOWER, leader):
            self._become_follower(leader)
        self.restart_timeout(f"{self.title} has just heard from the leader, {self.name_of(leader)}")

    def _wait_for_leader(self) -> None:
        self.restart_timeout(f"{self.title} starts an election if it hears from no leader in time")

    def _become_follower(self, leader: str | None) -> None:
        deposed = self.role == LEADER
        self.role, self.leader, self.votes = FOLLOWER, leader, []
        if deposed:
            self.stopped_leading()
            self.restart_timeout(f"{self.title} is no longer the leader and waits for a new one")

    def _reason_to_refuse(self, sender: str, ask: RequestVote) -> tuple[str, str]:
        """Why this server refuses its vote, or nothing, and the rule that decides."""
        candidate = self.name_of(sender)
        if ask.term < self.term:
            said = f"{candidate} asks for a vote in term {ask.term}, but {self.title} is in term"
            return Reason(f"{said} {self.term}", "term"), STALE
        if self.voted_for not in (None, sender):
            voted = "itself" if self.voted_for == self.id else self.name_of(self.voted_for or "")
            said = f"{self.title} has already voted for {voted} in term {self.term}"
            return Reason(said, "voted_for"), ONE_VOTE
        mine, theirs = (last_term(self.log), len(self.log)), (ask.last_term, ask.last_index)
        longest = self.mutated("longest-log")
        newer = mine[::-1] > theirs[::-1] if longest else mine > theirs
        if not newer:
            return "", ONE_VOTE if longest else GRANTED
        own_end = _ends(self.title, len(self.log), mine[0])
        ends = f"{own_end}, but {_ends(candidate, ask.last_index, ask.last_term)}"
        return f"{ends}, so {self.title} does not vote for {candidate}", UP_TO_DATE

    def _reason_to_agree(self, candidate: str, *, again: bool) -> str:
        """Why this server grants its vote."""
        if again:
            return f"{self.title} has already voted for {candidate} in term {self.term}"
        quality = "long" if self.mutated("longest-log") else "up to date"
        log = f"the log of {candidate} is at least as {quality} as the log of {self.title}"
        return f"{self.title} has not voted in term {self.term} yet, and {log}"


def split_vote(voters: Sequence[Voter[Any]], up: Sequence[Voter[Any]], majority: int) -> str | None:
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


def _ends(server: str, index: int, term: int) -> str:
    """How a log ends, in words."""
    end = f"ends at index {index}, term {term}" if index else "is empty"
    return f"the log of {server} {end}"
