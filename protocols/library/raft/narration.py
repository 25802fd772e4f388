"""Raft: the sentences that `raft_core` lacks or words differently. They decide nothing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, listed
from protocols.services import raft_core
from protocols.services.raft_core import (
    ELECTION,
    HEARTBEAT,
    MATCHING,
    NEW_ENTRY,
    ONE_VOTE,
    OWN_TERM,
    PAPER,
    RETRY,
    name_or_itself,
)
from protocols.services.replicated_log import common_prefix, term_at

if TYPE_CHECKING:
    from .rules import AppendEntries, AppendReply, RequestVote, Server, VoteReply

RECOGNISED: Final = f"{PAPER}, §5.2: a server follows the leader of its current term"


def why_ask(me: Server) -> Explanation:
    votes = f"{me.protocol.majority} of {me.protocol.n} votes"
    why = f"{me.title} has voted for itself and needs {votes} to lead term {me.term}"
    if me.mutated("half-is-enough"):
        return Explanation(f"{why}, because the deliberate bug makes half of the votes enough")
    return Explanation(why, ELECTION)


def why_refuse_older_log(me: Server, candidate: str, ask: RequestVote) -> Explanation:
    return raft_core.why_refuse_older_log(me, candidate, ask)


def why_grant_vote(me: Server, candidate: str) -> Explanation:
    usual = raft_core.why_grant_vote(me, candidate)
    if me.mutated("forgets-vote") and me.voted_for is None:
        log = f"the log of {me.name_of(candidate)} is at least as up to date as its own"
        return usual._replace(why=f"{me.title} remembers no vote in term {me.term}, and {log}")
    if not me.mutated("longest-log"):
        return usual
    if me.voted_for == candidate:
        return usual._replace(rule=ONE_VOTE)
    log = f"the log of {me.name_of(candidate)} is at least as long as the log of {me.title}"
    why = f"{me.title} has not voted in term {me.term} yet, and {log}"
    return usual._replace(why=why, rule=ONE_VOTE)


def why_note_refusal(me: Server, voter: str, reply: VoteReply) -> Explanation:
    """Says nothing about a vote that is granted: the handler's docstring does."""
    return Explanation() if reply.granted else raft_core.why_refused_in_newer_term(me, voter)


def why_need_more_votes(me: Server, voter: str, reply: VoteReply) -> Explanation:
    why = f"{_has_votes(me)}, but needs {me.protocol.majority} votes"
    refusal = why_note_refusal(me, voter, reply).narration
    return Explanation(why, _election_rule(me, reply), refusal)


def why_win(me: Server, reply: VoteReply) -> Explanation:
    wins = f"{me.title} wins the election and becomes the leader of term {me.term}."
    return Explanation(f"{_has_votes(me)}, which is enough to win", _election_rule(me, reply), wins)


def why_reject_command(me: Server, command: str) -> Explanation:
    whom = f"the leader is {me.name_of(me.leader)}" if me.leader else "it knows no leader"
    return Explanation(narration=f"{me.title} rejects command {command}, because {whom}.")


def why_first_heartbeat(me: Server) -> Explanation:
    return Explanation(f"{me.title} has just become the leader of term {me.term}", HEARTBEAT)


def why_send_new_entry(me: Server) -> Explanation:
    why = f"{me.title} has appended the new entry {me.log[-1]} at log index {len(me.log)}"
    return Explanation(why, NEW_ENTRY)


def why_reject_gap(me: Server, leader: str, append: AppendEntries) -> Explanation:
    return raft_core.why_reject_gap(me, leader, append)


def why_confirm(
    me: Server, leader: str, append: AppendEntries, old_log: list[str], matched: int
) -> Explanation:
    name = me.name_of(leader)
    kept = common_prefix(old_log, me.log)
    gone, new = all_entries_in_words(old_log[kept:]), all_entries_in_words(me.log[kept:])
    if gone:
        added = f" and appends {new}" if new else ""
        narration = f"{me.title} deletes {gone} from its log{added}."
    elif new:
        narration = f"{me.title} appends {new} to its log."
    elif append.entries:
        narration = f"{me.title} already has the entries that {name} sends."
    else:
        narration = f"{me.title} receives a heartbeat from the leader, {name}."
    if me.mutated("answers-its-length"):
        why = f"the deliberate bug makes {me.title} confirm its whole log, up to index {matched}"
        return Explanation(why, narration=narration)
    if not matched:
        why = f"{name} is the leader of term {me.term}, the current term of {me.title}"
        return Explanation(why, RECOGNISED, narration)
    why = f"the log of {me.title} matches the log of {name} up to index {matched}"
    return Explanation(why, MATCHING, narration)


def why_ignore_late_reply(me: Server, follower: str, reply: AppendReply) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(follower)}."
    return Explanation(f"{me.title} no longer leads term {reply.term}", narration=ignores)


def why_note_match(me: Server, follower: str, reply: AppendReply) -> Explanation:
    accepts = f"{me.title} learns that {me.name_of(follower)} accepts {me.title} as the leader."
    return Explanation(narration="" if reply.at else accepts)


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
    if me.mutated("answers-its-length") or me.mutated("truncates-always"):
        # With these bugs, a follower may lack an entry that it has confirmed.
        why = f"{me.title} believes that {why}"
        commits = f"{me.title} commits its log up to index {index}, counting copies on {copies}."
    if term != me.term:
        bug = f"the deliberate bug lets {me.title} commit an entry from the earlier term {term}"
        return Explanation(f"{why}, and {bug}", narration=commits)
    why += f", which is from the current term {term}, so {me.title} commits the entry"
    return Explanation(why, OWN_TERM, commits)


def why_not_commit_old_term(me: Server, index: int, stored: list[int]) -> Explanation:
    why = f"{_copies(me, index, stored)} store the entry at log index {index}"
    but = f"{me.title} may not commit the entry yet, because it is from the earlier term"
    return Explanation(f"{why}, but {but} {term_at(me.log, index)}", OWN_TERM)


def _has_votes(me: Server) -> str:
    voters = listed(name_or_itself(me, voter) for voter in me.votes)
    votes = f"{len(me.votes)} of {me.protocol.n} votes"
    if me.mutated("counts-copies") or me.mutated("counts-old-votes"):
        return f"{me.title} counts {votes} for term {me.term}, from {voters}"
    return f"{me.title} has {votes} in term {me.term}, from {voters}"


def _election_rule(me: Server, reply: VoteReply) -> str:
    """The paper is not cited for a count that a deliberate bug has falsified."""
    distinct = len(set(me.votes)) == len(me.votes)
    is_majority = 2 * me.protocol.majority > me.protocol.n
    return ELECTION if distinct and is_majority and reply.term == me.term else ""


def _copies(me: Server, index: int, stored: list[int]) -> str:
    return f"{sum(last >= index for last in stored)} of {me.protocol.n} servers"


def all_entries_in_words(entries: Sequence[str]) -> str:
    """`entry 1a`, `entries 1a, 1b`, or nothing. `raft_core` only counts a long list."""
    noun = "entry" if len(entries) == 1 else "entries"
    return f"{noun} {', '.join(entries)}" if entries else ""
