"""Raft: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, Reason, listed
from protocols.services.replicated_log import common_prefix, last_term, term_at

from .constants import CANDIDATE

if TYPE_CHECKING:
    from .rules import AppendEntries, AppendReply, RequestVote, Server, VoteReply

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
