"""Pre-votes, leader transfer, client sessions, reads and leases, as in Ongaro's dissertation."""

from protocols.library.raft_kv import messages as kv
from protocols.library.raft_kv.client import Client
from protocols.library.raft_kv.rules import PRE_CANDIDATE, Server
from protocols.services.raft_core import LEADER, NO_OP, VoteReply
from protocols.services.raft_log import command_of
from tests.support.campaigns.step_checks.raft import (
    MAJORITY_CHECKS,
    RAFT_CHECKS,
    has_confirmed,
    is_yes_in_this_term,
    kind_of,
    log_end,
    term_at,
)
from tests.support.campaigns.step_checks.shared.memory import never_falls, survives_power_loss
from tests.support.campaigns.step_checks.shared.messages import has_received, ignores
from tests.support.campaigns.step_checks.shared.quorums import majority, quorum_of, tally_of

# Keeping and changing a leader


def is_yes_for_the_next_term(step, sent):
    return sent.message.granted and sent.answers.message.term == step.after.term + 1


def pre_vote_is_like_a_vote(step):
    """A yes needs a higher term, a log that is up to date, and no recent leader."""
    was, ask = step.before, step.message
    for sent in step.sending(kv.PreVoteReply):
        is_fit = ask.term > was.term and (ask.last_term, ask.last_index) >= log_end(was)
        if sent.message.granted and (not is_fit or was.heard_leader or was.role == LEADER):
            return f"As a {was.role} of term {was.term} with the log {was.log}, it grants {ask}."
    return None


def is_answer_in_this_term(step, sent):
    return sent.message.term == sent.answers.message.term == step.after.term


def leader_needs_answers(step):
    """With CheckQuorum, it stays only if a majority has answered since the previous check."""
    if not step.after.protocol.check_quorum or step.after.role != LEADER:
        return None
    heard = step.history.notes[leader_needs_answers].setdefault((step.node, step.after.term), set())
    if kind_of(step) == "AppendReply" and step.message.term == step.after.term:
        heard.add(step.sender)
    elif step.timer == "quorum":
        if 1 + len(heard) < majority(step.after.protocol):
            return f"It stays the leader, although only {sorted(heard)} have answered."
        heard.clear()
    return None


def transfers_only_to_a_complete_log(step):
    """Only a successor that has the whole log is asked, and only it may disturb a leader."""
    for sent in step.sending(kv.TimeoutNow):
        if not has_confirmed(step, sent.receiver, len(step.after.log)):
            return f"It hands over to {sent.receiver}, which has not confirmed its whole log."
    for sent in step.sending(kv.RequestVote):
        if sent.message.transfer and kind_of(step) != "TimeoutNow":
            return f"It sends {sent.message}, but no leader has just asked it to take over."
    return None


# Writes


def flushes_its_log(step):
    if step.has_changed and list(step.after.flushed("log")) != step.after.log:
        return f"It has not flushed its log {step.after.log}."
    return None


def executes_each_write_once(step):
    """The data results from the committed entries, without those that a client has repeated."""
    was, me = step.before, step.after
    if not step.has_changed or (me.commit, me.last_applied) == (was.commit, was.last_applied):
        return None
    if me.last_applied != max(was.last_applied, me.commit):
        return f"With the commit index {me.commit}, it has applied up to index {me.last_applied}."
    value, numbers = None, {}
    for command in map(command_of, me.log[: me.last_applied]):
        if command != NO_OP:
            written, client, number = kv.parts(command)
            if number > numbers.get(client, 0):
                value, numbers[client] = written, number
    if (me.value, me.last_numbers) != (value, numbers):
        return f"It has {me.value} and {me.last_numbers}, but its log gives {value} and {numbers}."
    return None


def confirms_only_committed_writes(step):
    me = step.after
    for sent in step.sending(kv.Written):
        command = f"{sent.message.value} {sent.receiver} {sent.message.number}"
        if command not in map(command_of, me.log[: me.commit]):
            return f"It confirms {command}, but has committed only {me.log[: me.commit]}."
    return None


# Reads and leases


def answers_awaited_round(step, sent):
    was = step.before
    is_for_read = was.round_reads and was.round_reads[0] not in step.after.round_reads
    awaited = was.round_reads[0][-1] if is_for_read else was.renewal_round
    return is_answer_in_this_term(step, sent) and sent.answers.message.round >= awaited


def repeats_only_rounds_of_this_term(step):
    for sent in step.sending(kv.AppendReply):
        is_current = step.message.term == step.after.term
        if sent.message.round > (step.message.round if is_current else 0):
            return f"In term {step.after.term}, it answers {step.message} with {sent.message}."
    return None


def has_majority_since(step, number):
    """Says whether a majority has answered messages that the leader sent after this event."""
    answering = {step.node}
    for sent in reversed(step.received(kv.AppendReply)):
        if sent.answers.number > number and is_answer_in_this_term(step, sent):
            answering.add(sent.sender)
            if len(answering) >= majority(step.after.protocol):
                return True
    return False


def has_applied_read_index(step, client, number):
    for sent in step.received(kv.ReadIndexReply):
        reply = sent.message
        if (reply.client, reply.number) == (client, number) and reply.at <= step.after.last_applied:
            return True
    return False


def reads_wait_for_a_majority(step):
    """A leader serves a read from a commit index of its own term, no lower than at the arrival.

    Without a lease, a majority must first answer a message that was sent after the arrival.
    Any other server waits until it has applied the index that a leader has named for this read.
    """
    me, kind, arrivals = step.after, kind_of(step), step.history.notes[reads_wait_for_a_majority]
    if kind in ("Read", "ReadIndex") and me.role == LEADER:
        client = step.sender if kind == "Read" else step.message.client
        arrivals.setdefault((me.id, me.term, client, step.message.number), (step.number, me.commit))
    for sent in step.sends:
        answer = sent.message
        if answer.kind == "ReadIndexReply":
            client, index = answer.client, answer.at
        elif answer.kind == "Value":
            client, index = sent.receiver, me.commit
            if has_applied_read_index(step, client, answer.number):
                continue
        else:
            continue
        arrival = arrivals.get((me.id, me.term, client, answer.number))
        if arrival is None or me.role != LEADER:
            return f"It sends {answer} without being the leader or having applied a read index."
        number, commit = arrival
        if index < commit or term_at(me, index) != me.term:
            return f"In term {me.term}, it sends {answer} from index {index} of {me.log}."
        if not (me.has_lease or has_majority_since(step, number)):
            return f"It sends {answer}, but no majority has answered since the read arrived."
    return None


def lease_ends_in_time(step):
    """A lease counts from the sending of what a majority has answered, and ends with a transfer."""
    me = step.after
    if me.protocol.reads != "lease":
        return f"It has a lease with {me.protocol.reads} reads." if me.has_lease else None
    sending_ticks = step.history.notes[lease_ends_in_time]
    for sent in step.sending(kv.AppendEntries):
        sending_ticks[sent.number] = step.at
    if not me.has_lease:
        return None
    orders = [*step.sent_before(kv.TimeoutNow), *step.sending(kv.TimeoutNow)]
    if me.role != LEADER or (orders and orders[-1].message.term == me.term):
        return "It has a lease, although it has given up or offered its leadership."

    def is_recent(sent):
        age = step.at - sending_ticks[sent.answers.number]
        return age <= me.protocol.lease and is_answer_in_this_term(step, sent)

    count = 1
    for server in me.protocol.servers:
        count += server != me.id and has_received(step, kv.AppendReply, server, is_recent)
        if count >= majority(me.protocol):
            return None
    return f"It has a lease, but no majority has answered it for {me.protocol.lease} ticks."


def protects_the_lease(step):
    """For an election timeout after a leader's message, it votes only in a transfer.

    A restart does not end this time.
    """
    me = step.after
    if me.protocol.reads != "lease":
        return None
    contacts = step.history.notes[protects_the_lease]
    if kind_of(step) == "AppendEntries" and step.message.term == me.term:
        contacts[me.id] = step.at
    asks = [sent.message for sent in step.sending(kv.RequestVote)]
    asks += [step.message for sent in step.sending(VoteReply) if sent.message.granted]
    if asks and not asks[0].transfer:
        is_recent = me.id in contacts and step.at - contacts[me.id] < me.protocol.t
        if is_recent or step.before.role == LEADER:
            return f"It votes in term {me.term}, although a lease may still rely on it."
    return None


def client_finishes_only_with_its_answer(step):
    """An operation ends with the answer that has its number. The next one has a higher number."""
    was, me = step.before, step.after
    if not step.has_changed or step.kind == "node-crashed":
        return None
    has_finished = len(me.operations) < len(was.operations)
    is_answer = kind_of(step) in ("Written", "Value") and step.message.number == was.number
    if has_finished and not is_answer:
        return f"It ends its operation {was.number} with {step.message}."
    if me.operations and (has_finished or not was.operations) and me.number <= was.number:
        return f"It uses the number {me.number} for another operation."
    return None


STEP_CHECKS = {
    "raft-kv": {
        Server: (
            *RAFT_CHECKS,
            *MAJORITY_CHECKS,
            survives_power_loss("value", "last_applied", "last_numbers"),
            ignores(kv.TimeoutNow, if_old=lambda me, order: order.term < me.term),
            quorum_of("pre-votes", kv.PreVoteReply, size=majority, is_vote=is_yes_in_this_term),
            tally_of(
                "pre-votes",
                kv.PreVoteReply,
                tally=lambda me: (me.term, me.votes if me.role == PRE_CANDIDATE else ()),
                is_vote=is_yes_for_the_next_term,
            ),
            quorum_of(
                "confirmations", kv.AppendReply, size=majority, is_vote=answers_awaited_round
            ),
            pre_vote_is_like_a_vote,
            leader_needs_answers,
            transfers_only_to_a_complete_log,
            flushes_its_log,
            executes_each_write_once,
            confirms_only_committed_writes,
            repeats_only_rounds_of_this_term,
            reads_wait_for_a_majority,
            lease_ends_in_time,
            protects_the_lease,
        ),
        Client: (
            never_falls("number"),
            client_finishes_only_with_its_answer,
        ),
    },
}
