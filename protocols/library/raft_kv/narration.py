"""Key-value store on Raft: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation
from protocols.services.raft_core import LEADER, THESIS, logs_compared
from protocols.services.raft_log import command_of, shown

from .messages import PreVote, Value, Written, parts

if TYPE_CHECKING:
    from .client import Client
    from .rules import Server

FIND_LEADER = f"{THESIS}, §6.2: a server that is not the leader tells the client whom to ask"
SESSIONS = f"{THESIS}, §6.3: servers recognise a resent request by its number"
PRE_VOTE = f"{THESIS}, §9.6: a server starts a term only if a majority would vote for it"
STICKY = f"{THESIS}, §4.2.3: a server that hears a leader ignores vote requests"
CHECK_QUORUM = f"{THESIS}, §6.2: a leader that hears from no majority steps down"
TRANSFER = f"{THESIS}, §3.10: a leader updates its successor's log and sends TimeoutNow"
OWN_COMMIT = f"{THESIS}, §6.4: a leader serves reads only after it has committed in its term"
READ_INDEX = f"{THESIS}, §6.4: a read waits for a round of heartbeats and for its read index"
LEASE = f"{THESIS}, §6.4.1: during a lease, the leader assumes that no other leader exists"


def why_start_operation(me: Client) -> Explanation:
    return Explanation(f"{me.title} starts its operation {me.number} at {me.name_of(me.server)}")


def why_retry(me: Client, silent: str) -> Explanation:
    why = f"{me.name_of(silent)} has given no result for operation {me.number} of {me.title}"
    return Explanation(why, SESSIONS)


def why_follow_redirect(me: Client, sender: str) -> Explanation:
    leader = me.name_of(me.server)
    repeats = f"{me.title} resends its request to {leader}."
    return Explanation(f"{me.name_of(sender)} says that {leader} leads", FIND_LEADER, repeats)


def why_wait_for_leader(me: Client, sender: str) -> Explanation:
    learns = f"{me.title} learns that {me.name_of(sender)} knows no leader"
    return Explanation(narration=f"{learns}, and waits before it asks the next server.")


def why_ignore_late_answer(me: Client, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(sender)}."
    return Explanation(f"{me.title} no longer waits for this answer", narration=ignores)


def why_finish_operation(me: Client, sender: str, answer: Written | Value) -> Explanation:
    if isinstance(answer, Written):
        return Explanation(narration=f"{me.title} learns that its write of {answer.value} is done.")
    value = answer.value or "no value"
    return Explanation(narration=f"{me.title} reads {value} from {me.name_of(sender)}.")


def why_not_campaign(me: Server) -> Explanation:
    return Explanation(_recent_leader(me), narration=f"{me.title} starts no election.")


def why_ask_for_pre_votes(me: Server) -> Explanation:
    why = f"{me.title} starts term {me.term + 1} only if a majority would vote for it"
    return Explanation(why, PRE_VOTE)


def why_refuse_pre_vote_term(me: Server, asker: str, ask: PreVote) -> Explanation:
    why = f"{me.name_of(asker)} proposes term {ask.term}, but {me.title} is in term {me.term}"
    return Explanation(why, PRE_VOTE, _refuses_pre_vote(me, asker))


def why_refuse_pre_vote_leader(me: Server, asker: str) -> Explanation:
    return Explanation(_recent_leader(me), PRE_VOTE, _refuses_pre_vote(me, asker))


def why_refuse_pre_vote_log(me: Server, asker: str, ask: PreVote) -> Explanation:
    why = logs_compared(me, asker, ask.last_index, ask.last_term)
    return Explanation(why, PRE_VOTE, _refuses_pre_vote(me, asker))


def why_grant_pre_vote(me: Server, asker: str) -> Explanation:
    name = me.name_of(asker)
    why = f"{me.title} hears no leader, and the log of {name} is at least as up to date as its own"
    return Explanation(why, PRE_VOTE)


def why_note_refused_pre_vote(me: Server, sender: str) -> Explanation:
    learns = f"{me.title} learns that {me.name_of(sender)} would not vote for {me.title}."
    return Explanation(narration=learns)


def why_ignore_late_pre_vote(me: Server, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late pre-vote from {me.name_of(sender)}."
    return Explanation(f"{me.title} has stopped collecting these pre-votes", narration=ignores)


def why_count_pre_vote(me: Server) -> Explanation:
    why = f"{me.title} has the pre-votes of {me.quorum_in_words(me.votes)}"
    if me.is_quorum(me.votes):
        return Explanation(why, PRE_VOTE, f"{me.title} becomes a candidate in term {me.term + 1}.")
    return Explanation(why, PRE_VOTE)


def why_ignore_vote_request(me: Server, candidate: str) -> Explanation:
    ignores = f"{me.title} ignores the vote request of {me.name_of(candidate)}."
    return Explanation(_recent_leader(me), STICKY, ignores)


def why_protect_leader(me: Server, leader: str) -> str:
    return f"{me.title} has just heard from {me.name_of(leader)} and supports no change of leader"


def why_check_quorum(me: Server) -> Explanation:
    heard = [me.id, *me.heard]
    why = f"in the last {me.protocol.t} ticks, {me.title} has reached {me.quorum_in_words(heard)}"
    remains = f"{me.title} has heard from a majority and remains the leader."
    narration = remains if me.is_quorum(heard) else ""
    return Explanation(f"{why}, itself included", CHECK_QUORUM, narration)


def why_hand_over(me: Server, successor: str) -> Explanation:
    return Explanation(f"{me.name_of(successor)} has the whole log of {me.title}", TRANSFER)


def why_redirect(me: Server, client: str) -> Explanation:
    why = f"{me.title} is not the leader"
    if me.successor:
        why = f"{me.title} is handing its leadership to {me.name_of(me.successor)}"
    refuses = f"{me.title} refuses the request of {me.name_of(client)}."
    return Explanation(why, FIND_LEADER, refuses)


def why_confirm_early(me: Server) -> Explanation:
    return Explanation(f"{me.title} has the write in its own log and waits for no follower")


def why_confirm_write(me: Server, index: int) -> Explanation:
    return Explanation(f"{me.title} has committed and applied the entry at log index {index}")


def why_skip_retry(me: Server, index: int) -> Explanation:
    entry = me.entry_at(index)
    _, client, number = parts(command_of(entry))
    last = me.last_numbers[client]
    why = f"the entry is operation {number} of {me.name_of(client)}, and {me.title} has already "
    why += "applied it" if last == number else f"applied operation {last}"
    skips = f"{me.title} commits entry {shown(entry)} at index {index}, but skips the write."
    return Explanation(why, SESSIONS, skips)


def why_read_locally(me: Server) -> Explanation:
    why = f"{me.title} believes that it is the leader, and asks no other server"
    return Explanation(why, narration=_answers_read(me))


def why_read_own_copy(me: Server) -> Explanation:
    why = f"{me.title} answers a serializable read from its own copy, and asks no other server"
    return Explanation(why, narration=_answers_read(me))


def why_read_with_lease(me: Server) -> Explanation:
    why = f"according to the clock of {me.title}, its lease has not ended yet"
    return Explanation(why, LEASE, _answers_read(me))


def why_ask_for_read_index(me: Server, leader: str) -> Explanation:
    why = f"only the leader, {me.name_of(leader)}, knows which entries are committed"
    return Explanation(why, READ_INDEX)


def why_ignore_read_index(me: Server, follower: str) -> Explanation:
    ignores = f"ignores the question of {me.name_of(follower)}"
    return Explanation(narration=f"{me.title} is not the leader and {ignores}.")


def why_delay_read(me: Server) -> Explanation:
    if me.knows_commit_index():
        notes = f"{me.title} notes its commit index, {me.commit}, for the read."
        return why_start_read_round(me)._replace(narration=notes)
    why = f"{me.title} does not know yet which entries of earlier terms are committed"
    delays = f"{me.title} delays the read until its no-op entry is committed."
    return Explanation(why, OWN_COMMIT, delays)


def why_start_read_round(me: Server) -> Explanation:
    why = f"{me.title} must check that it still leads before the read is answered"
    return Explanation(why, READ_INDEX)


def why_still_leader(me: Server) -> Explanation:
    why = f"a majority has accepted {me.title} as the leader since the read arrived"
    return Explanation(why, READ_INDEX)


def why_read_at_index(me: Server, index: int) -> Explanation:
    why = f"{me.title} has applied its log up to index {index}, the read index"
    if me.role == LEADER and not me.has_committed_in_own_term():
        bug = f"the deliberate bug lets {me.title} answer before its no-op entry is committed"
        return Explanation(f"{why}, and {bug}", narration=_answers_read(me))
    if me.role == LEADER:
        why = f"{why_still_leader(me).why}, and {why}"
    return Explanation(why, READ_INDEX, _answers_read(me))


def _answers_read(me: Server) -> str:
    return f"{me.title} answers the read with {me.value or 'no value'}."


def _refuses_pre_vote(me: Server, asker: str) -> str:
    return f"{me.title} would not vote for {me.name_of(asker)}."


def _recent_leader(me: Server) -> str:
    if me.role == LEADER:
        return f"{me.title} is the leader"
    if me.leader is None:
        return f"{me.title} may have answered a leader within the last {me.protocol.t} ticks"
    leader = me.name_of(me.leader)
    return f"{me.title} has heard from the leader, {leader}, within the last {me.protocol.t} ticks"
