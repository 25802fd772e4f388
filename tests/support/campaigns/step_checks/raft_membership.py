"""Membership changes and snapshots, as in Ongaro's dissertation."""

from protocols.library.raft_membership.rules import InstallSnapshot, Server
from protocols.services.raft_core import LEADER, NO_OP, AppendReply, VoteReply
from protocols.services.raft_log import command_of, term_of
from tests.support.campaigns.step_checks.raft import (
    RAFT_CHECKS,
    has_committed_as_leader,
    has_confirmed,
    is_yes_in_this_term,
    kind_of,
    last_index,
    term_at,
)
from tests.support.campaigns.step_checks.shared.memory import never_falls, survives_crashes
from tests.support.campaigns.step_checks.shared.messages import has_received, ignores

# Configurations


def configurations(server):
    """Lists the index and the text of the snapshot's configuration, and of each one in the log."""
    found = [(server.snapshot_index, server.snapshot_configuration)]
    for index, entry in enumerate(server.log, server.snapshot_index + 1):
        if " " in entry:
            found.append((index, entry.partition(" ")[2]))
    return found


def voter_sets(configuration):
    """One set, or the old and the new one of a joint configuration."""
    return [set(part.split(",")) for part in configuration.split(">")]


def uses_its_latest_configuration(step):
    """A server uses the last configuration in its log, whether or not that is committed."""
    if not step.has_changed:
        return None
    me = step.after
    index, latest = configurations(me)[-1]
    if me.configuration != latest or max(me.configuration_index, me.snapshot_index) != index:
        used = f"{me.configuration} of index {me.configuration_index}"
        return f"It uses the configuration {used}, but its latest is {latest} of index {index}."
    return None


def decides_with_a_majority_of_each_set(step):
    """Elections and commits need a majority of the voters, and in a joint configuration two.

    This replaces `quorum_of`, because the size depends on the log.
    """
    was, me = step.before, step.after

    def has_voted(voter):
        return has_received(step, VoteReply, voter, lambda sent: is_yes_in_this_term(step, sent))

    def has_copy(voter):
        return has_confirmed(step, voter, me.commit)

    if me.role == LEADER != was.role:
        noun, configuration, agrees = "votes", was.configuration, has_voted
    elif has_committed_as_leader(step):
        # A configuration that it appends after the commit has not counted for that commit.
        counting = me if me.configuration_index <= me.commit else was
        noun, configuration, agrees = "copies", counting.configuration, has_copy
    else:
        return None
    for voters in voter_sets(configuration):
        agreeing = [voter for voter in sorted(voters) if voter == me.id or agrees(voter)]
        if 2 * len(agreeing) <= len(voters):
            return f"Among {sorted(voters)}, it decides with the {noun} of only {agreeing}."
    return None


def changes_in_safe_steps(step):
    """A change begins after the previous one and an entry of this term are committed.

    It concerns one server, or goes through a joint configuration. New voters have caught up.
    """
    was, me = step.before, step.after
    if LEADER not in (was.role, me.role) or me.term != was.term:
        return None
    if me.configuration_index <= last_index(was):
        return None
    (old_index, old), (index, new) = configurations(me)[-2:]
    if old_index > me.commit or term_at(me, min(me.commit, index - 1)) != me.term:
        return f"It appends {new} to {was.log} with the commit index {me.commit}."
    old_sets, new_sets = voter_sets(old), voter_sets(new)
    if len(old_sets) == 2:
        is_safe = new_sets == old_sets[1:]
    elif len(new_sets) == 2:
        is_safe = new_sets[0] == old_sets[0]
    else:
        is_safe = len(old_sets[0] ^ new_sets[0]) == 1
    if not is_safe:
        return f"It goes from {old} to {new} in one step."
    for added in sorted(new_sets[-1] - old_sets[-1] - {me.id}):
        if not has_confirmed(step, added, was.commit):
            return f"It makes {added} a voter, which has not confirmed index {was.commit}."
    return None


def finishes_its_change(step):
    """After the commit, a leader leaves a joint configuration, or steps down if it is removed.

    A change that is not in the log ends with the leadership.
    """
    me = step.after
    if me.role != LEADER:
        return f"As a {me.role}, it still plans {me.wanted_voters}." if me.wanted_voters else None
    if has_committed_as_leader(step) and me.configuration_index <= me.commit:
        sets = voter_sets(me.configuration)
        if len(sets) > 1 or me.id not in sets[0]:
            return f"It has committed {me.configuration}, and still leads with it."
    return None


def ignores_candidates_while_it_has_a_leader(step):
    was = step.before
    has_leader = was.hears_majority() if was.role == LEADER else was.hears_leader
    if was.protocol.sticky and has_leader and step.has_changed and kind_of(step) == "RequestVote":
        return f"It heeds {step.message}, although it has a leader."
    return None


# Snapshots


def data_after(entries):
    """The number of executed commands, and the last one. A repeated command is a retry."""
    counter, last_command = 0, ""
    for command in map(command_of, entries):
        if " " not in command and command not in (NO_OP, last_command):
            counter, last_command = counter + 1, command
    return counter, last_command


def data_and_snapshot_stand_for_the_committed_log(step):
    """Both result from the committed entries. A snapshot also has their term and configuration."""
    was, me = step.before, step.after
    if not step.has_changed or step.kind in ("node-started", "node-crashed"):
        return None
    if (was.commit, was.snapshot_index) == (me.commit, me.snapshot_index):
        return None
    if me.snapshot_index > me.commit:
        return f"Its snapshot ends at index {me.snapshot_index}, but it has committed {me.commit}."
    by_index = step.history.notes[data_and_snapshot_stand_for_the_committed_log]
    for index, entry in enumerate(me.log[: me.commit - me.snapshot_index], me.snapshot_index + 1):
        by_index.setdefault(index, entry)
    if me.commit > len(by_index):
        return f"It commits index {me.commit}, but no server has committed such an entry."
    committed = [by_index[index] for index in range(1, me.commit + 1)]
    if (me.counter, me.last_command) != data_after(committed):
        return f"After {committed}, it has the data {me.counter} and {me.last_command}."
    if me.snapshot_index == was.snapshot_index:
        return None
    replaced, configuration = committed[: me.snapshot_index], was.snapshot_configuration
    for entry in replaced:
        configuration = entry.partition(" ")[2] or configuration
    stored = (me.snapshot_counter, me.snapshot_last_command)
    stored += (me.snapshot_term, me.snapshot_configuration)
    if stored != (*data_after(replaced), term_of(replaced[-1]), configuration):
        return f"Its snapshot of {replaced} has {stored}."
    return None


def snapshot_keeps_the_entries_after_it(step):
    """The entries after a snapshot stay if the log has its last entry, and otherwise all go."""
    was, me = step.before, step.after
    if step.timer == "snapshot":
        keeps = True
    elif kind_of(step) == "InstallSnapshot" and step.message.term >= was.term:
        index = step.message.last_index
        keeps = index <= was.commit or term_at(was, index) == step.message.last_term
    else:
        return None
    if me.log != (was.log[me.snapshot_index - was.snapshot_index :] if keeps else []):
        return f"With a snapshot up to index {me.snapshot_index}, {was.log} becomes {me.log}."
    return None


def confirms_only_a_current_snapshot(step):
    if kind_of(step) != "InstallSnapshot":
        return None
    me = step.after
    for sent in step.sending(AppendReply):
        if sent.message.success and (step.message.term < me.term or sent.message.at > me.commit):
            return f"In term {me.term}, it answers {step.message} with {sent.message}."
    return None


STEP_CHECKS = {
    "raft-membership": {
        Server: (
            *RAFT_CHECKS,
            survives_crashes(
                "snapshot_term",
                "snapshot_counter",
                "snapshot_last_command",
                "snapshot_configuration",
            ),
            never_falls("snapshot_index"),
            ignores(InstallSnapshot, if_old=lambda me, snapshot: snapshot.term < me.term),
            uses_its_latest_configuration,
            decides_with_a_majority_of_each_set,
            changes_in_safe_steps,
            finishes_its_change,
            ignores_candidates_while_it_has_a_leader,
            data_and_snapshot_stand_for_the_committed_log,
            snapshot_keeps_the_entries_after_it,
            confirms_only_a_current_snapshot,
        )
    },
}
