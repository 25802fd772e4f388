"""Figure 2 of the Raft paper. `RAFT_CHECKS` also hold for the protocols that extend Raft."""

from protocols.library.raft import rules as raft
from protocols.services.raft_core import (
    CANDIDATE,
    FOLLOWER,
    LEADER,
    AppendEntries,
    AppendReply,
    RequestVote,
    VoteReply,
)
from protocols.services.raft_log import term_of
from tests.support.campaigns.step_checks.shared.memory import (
    never_falls,
    survives_power_loss,
    takes_new_numbers,
    votes_once,
)
from tests.support.campaigns.step_checks.shared.messages import has_received, ignores
from tests.support.campaigns.step_checks.shared.quorums import majority, quorum_of, tally_of

ALWAYS_HEEDED_KINDS = ("VoteReply", "AppendEntries", "AppendReply", "InstallSnapshot")


def log_start(server):
    """How many entries a snapshot has replaced."""
    return getattr(server, "snapshot_index", 0)


def last_index(server):
    return log_start(server) + len(server.log)


def term_at(server, index):
    """None if the server lacks that entry, or no longer knows its term."""
    start = log_start(server)
    if index == start:
        return getattr(server, "snapshot_term", 0)
    return term_of(server.log[index - start - 1]) if start < index <= last_index(server) else None


def entries_after(server, index, count):
    return tuple(server.log[index - log_start(server) :][:count])


def log_end(server):
    """The higher this is, the more up to date is the log."""
    return term_at(server, last_index(server)), last_index(server)


def kind_of(step):
    return step.message.kind if step.message is not None else ""


# Terms and elections


def is_yes_in_this_term(step, sent):
    return sent.message.granted and sent.answers.message.term == step.after.term


def follows_newer_terms_and_leaders(step):
    """A higher term, or a message from the leader of its own term, makes a server a follower."""
    was, me, kind = step.before, step.after, kind_of(step)
    if kind in ALWAYS_HEEDED_KINDS or step.sending(VoteReply):
        term = step.message.term
        is_from_leader = term == was.term and kind in ("AppendEntries", "InstallSnapshot")
        if (term > was.term or is_from_leader) and (me.term, me.role) != (term, FOLLOWER):
            return f"After {step.message}, it is a {me.role} in term {me.term}."
    return None


def stores_its_vote(step):
    """`voted_for` names the candidate that has got its vote in the current term, if any."""
    if not (step.has_changed or step.sends) or step.kind == "node-started":
        return None
    was, me = step.before, step.after
    expected = was.voted_for if me.term == was.term else None
    if me.term > was.term and me.role != FOLLOWER:
        expected = me.id
    elif kind_of(step) == "RequestVote":
        if not step.sends:  # it may have crashed before the answer
            return None
        expected = step.sender if step.sends[-1].message.granted else expected
    if me.voted_for != expected:
        return f"In term {me.term}, it stores a vote for {me.voted_for} instead of {expected}."
    return None


def votes_only_for_up_to_date_logs(step):
    for sent in step.sending(VoteReply):
        me, ask = step.after, step.message
        is_fit = (ask.last_term, ask.last_index) >= log_end(me) and ask.term == me.term
        if sent.message.granted and not is_fit:
            return f"With the log {me.log} in term {me.term}, it votes for {ask}."
    return None


def candidate_describes_its_log(step):
    for sent in step.sending(RequestVote):
        if (sent.message.last_term, sent.message.last_index) != log_end(step.before):
            return f"With the log {step.before.log}, it sends {sent.message}."
    return None


# Replication


def leader_sends_its_own_log(step):
    """Only a leader sends entries, with the term of the entry before them and its commit index."""
    me = step.after
    for sent in step.sending(AppendEntries):
        append = sent.message
        is_true = (
            append.term == me.term
            and append.prev_term == term_at(me, append.prev_index)
            and append.entries == entries_after(me, append.prev_index, len(append.entries))
            and append.commit <= me.commit
        )
        if not is_true or LEADER not in (step.before.role, me.role):
            return f"As a {me.role} of term {me.term} with the log {me.log}, it sends {append}."
    return None


def follower_confirms_what_matches(step):
    """It confirms entries if and only if their term is current and it has the entry before them.

    It has then stored them, and confirms nothing beyond them except what it has committed.
    """
    if kind_of(step) != "AppendEntries" or not step.sends:
        return None
    was, me, append, reply = step.before, step.after, step.message, step.sends[-1].message
    prev, count = append.prev_index, len(append.entries)
    is_in_snapshot = prev < log_start(was)
    fits = append.term >= was.term and (is_in_snapshot or term_at(was, prev) == append.prev_term)
    if reply.success != fits or reply.term != me.term:
        return f"With the log {was.log} in term {was.term}, it answers {append} with {reply}."
    if not fits:
        return None
    is_stored = is_in_snapshot or entries_after(me, prev, count) == append.entries
    if not is_stored or reply.at > (me.commit if is_in_snapshot else prev + count):
        return f"After {append}, it has the log {me.log} and answers {reply}."
    return None


def follower_changes_only_what_conflicts(step):
    if not step.has_changed or kind_of(step) != "AppendEntries":
        return None
    was, me, append = step.before, step.after, step.message
    prev, count = append.prev_index, len(append.entries)
    if term_at(was, prev) != append.prev_term:
        if (me.log, me.commit) != (was.log, was.commit):
            return f"{append} does not fit {was.log}, but changes its log or its commit index."
    elif me.commit > max(was.commit, min(append.commit, prev + count)):
        return f"After {append}, it commits up to index {me.commit}."
    elif me.log != was.log and entries_after(was, prev, count) == append.entries:
        return f"{append} conflicts with nothing in {was.log}, but its log becomes {me.log}."
    elif me.log != was.log and last_index(me) != prev + count:
        return f"After {append}, its log {me.log} keeps entries that follow a conflict."
    return None


# Committing


def confirms(sent, term, index):
    """The reply answers a message of the leader of this term, and reaches the index."""
    return sent.message.success and sent.answers.message.term == term and sent.message.at >= index


def confirms_commit_index(step, sent):
    return confirms(sent, step.after.term, step.after.commit)


def has_confirmed(step, follower, index):
    term = step.after.term
    return has_received(step, AppendReply, follower, lambda sent: confirms(sent, term, index))


def match_indexes_are_confirmed(step):
    """A match index begins at 0 in each term, and rises only to what the follower has confirmed."""
    was, me = step.before, step.after
    if not step.has_changed or me.role != LEADER:
        return None
    old_indexes = was.match_index if was.role == LEADER else {}
    for follower, index in me.match_index.items():
        old = old_indexes.get(follower, 0)
        if index < old or (index > old and not has_confirmed(step, follower, index)):
            return f"Its match index of {follower} goes from {old} to {index} without a reason."
    return None


def has_committed_as_leader(step):
    """The commit may also end its leadership."""
    was, me = step.before, step.after
    is_leader = me.role == LEADER or (was.role == LEADER and was.term == me.term)
    return step.has_changed and is_leader and me.commit > was.commit


def commits_only_in_its_own_term(step):
    me = step.after
    if has_committed_as_leader(step) and term_at(me, me.commit) != me.term:
        return f"In term {me.term}, it commits index {me.commit} of {me.log} by counting copies."
    return None


RAFT_CHECKS = (
    survives_power_loss("term", "voted_for", "log"),
    never_falls("term"),
    never_falls("commit", except_in_crashes=True),
    ignores(
        RequestVote,
        VoteReply,
        AppendEntries,
        AppendReply,
        if_old=lambda me, message: message.term < me.term,
    ),
    follows_newer_terms_and_leaders,
    votes_once(RequestVote, VoteReply, "term"),
    takes_new_numbers(RequestVote, lambda ask: ask.term),
    stores_its_vote,
    votes_only_for_up_to_date_logs,
    candidate_describes_its_log,
    tally_of(
        "votes",
        VoteReply,
        tally=lambda me: ((me.term, me.role), me.votes if me.role == CANDIDATE else ()),
        is_vote=is_yes_in_this_term,
    ),
    leader_sends_its_own_log,
    follower_confirms_what_matches,
    follower_changes_only_what_conflicts,
    match_indexes_are_confirmed,
    commits_only_in_its_own_term,
)
MAJORITY_CHECKS = (
    quorum_of("votes", VoteReply, size=majority, is_vote=is_yes_in_this_term),
    quorum_of("copies", AppendReply, size=majority, is_vote=confirms_commit_index),
)
"""for a cluster whose members never change"""

STEP_CHECKS = {"raft": {raft.Server: (*RAFT_CHECKS, *MAJORITY_CHECKS)}}
