"""Raft with membership changes: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, listed, quantity
from protocols.services.raft_core import LEADER, THESIS

from .._shared.texts.verb_agreement import with_verb
from .configuration import configuration_from, count_among

if TYPE_CHECKING:
    from .rules import InstallSnapshot, Server

IN_LOG: Final = f"{THESIS}, §4.1: a server uses the latest configuration in its log"
ONE_SERVER: Final = f"{THESIS}, §4.1: a change adds or removes only one server"
ONE_CHANGE: Final = f"{THESIS}, §4.1: a change starts only after the previous one is committed"
OWN_TERM: Final = "Ongaro 2015 (raft-dev): a leader commits an entry of its term before any change"
CATCH_UP: Final = f"{THESIS}, §4.2.1: a new server catches up before it becomes a voter"
GIVE_UP: Final = f"{THESIS}, §4.2.1: the leader aborts a change if the new server is unavailable"
STEP_DOWN: Final = f"{THESIS}, §4.2.2: a removed leader steps down when its removal is committed"
NO_MAJORITY: Final = f"{THESIS}, §6.2: a leader that reaches no majority steps down"
STICKY: Final = f"{THESIS}, §4.2.3: a server that hears from a leader ignores vote requests"
JOINT: Final = f"{THESIS}, §4.3: the joint configuration is committed before the new one"
COMPACT: Final = f"{THESIS}, §5.1: a snapshot replaces the entries that a server has applied"
SEND_SNAPSHOT: Final = f"{THESIS}, §5.1: a leader sends a snapshot if it has discarded the entries"
INSTALL: Final = f"{THESIS}, §5.1: a snapshot replaces a log that lacks the snapshot's last entry"


def why_not_leader(me: Server, what: str) -> Explanation:
    """`what` is the noun for the request."""
    refuses = f"{me.title} refuses the {what}."
    return Explanation(f"{me.title} is not the leader", narration=refuses)


def why_refuse_second_change(me: Server) -> Explanation:
    return _refusal(me, "the previous change is not complete", ONE_CHANGE)


def why_refuse_useless_change(me: Server, wanted: Sequence[str]) -> Explanation:
    if not wanted:
        return _refusal(me, "the cluster would have no voter left")
    return _refusal(me, f"the configuration is already {names(me, wanted)}")


def why_refuse_large_change(me: Server, servers: int) -> Explanation:
    return _refusal(me, f"changing {servers} servers in one step needs joint consensus", ONE_SERVER)


def why_refuse_early_change(me: Server) -> Explanation:
    return _refusal(me, f"{me.title} has not yet committed an entry of term {me.term}", OWN_TERM)


def why_catch_up(me: Server) -> Explanation:
    learners = me.learners()
    why = f"{names(me, learners)} must store the committed entries before counting in a majority"
    role = "a learner" if len(learners) == 1 else "learners"
    sends = f"{me.title} starts to send its log to {names(me, learners)} as {role}."
    return Explanation(why, CATCH_UP, sends)


def why_give_up_change(me: Server, ticks: int) -> Explanation:
    why = f"the catch-up did not finish within {quantity(ticks, 'tick')}"
    gives_up = f"{me.title} gives up adding {names(me, me.learners())}."
    return Explanation(why, GIVE_UP, gives_up)


def why_append_change(me: Server) -> Explanation:
    old, new = names(me, me.voters()), names(me, me.wanted_voters)
    appends = f"{me.title} appends a configuration with {new}, and uses it from now on."
    if me.protocol.changes == "joint":
        both = f"a majority of {old}, and a majority of {new}"
        appends = f"{me.title} appends a joint configuration, which needs {both}."
    if me.learners() and me.mutated("no-catch-up"):
        return Explanation("the deliberate bug skips the catch-up", narration=appends)
    if me.learners():
        stores = with_verb(map(me.name_of, me.learners()), "stores", "store")
        return Explanation(f"{stores} all committed entries", CATCH_UP, appends)
    if not me.has_committed_in_own_term():
        early = f"the deliberate bug lets {me.title} change the voters before its no-op commits"
        return Explanation(early, narration=appends)
    why = f"{me.title} has committed an entry of term {me.term}, and no other change is under way"
    return Explanation(why, IN_LOG, appends)


def why_leave_joint(me: Server) -> Explanation:
    new = names(me, configuration_from(me.configuration).sets[-1])
    appends = f"{me.title} commits the joint configuration and appends the new one, with {new}."
    why = f"the joint configuration is stored on {_copies(me)}"
    return Explanation(why, JOINT, appends)


def why_step_down(me: Server) -> Explanation:
    why = f"the configuration without {me.title} is stored on {_copies(me)}"
    return Explanation(why, STEP_DOWN, f"{me.title} commits its own removal and steps down.")


def why_trust_leader(me: Server, leader: str) -> str:
    return f"{me.title} ignores vote requests while it hears from {me.name_of(leader)}"


def why_ignore_candidate(me: Server, candidate: str) -> Explanation:
    why = f"{me.title} has heard from a leader in the last {me.protocol.t} ticks"
    if me.role == LEADER:
        why = f"{me.title} is the leader and hears from a majority"
    ignores = f"{me.title} ignores the vote request of {me.name_of(candidate)}."
    return Explanation(why, STICKY, ignores)


def why_step_down_without_majority(me: Server) -> Explanation:
    why = f"no majority has answered {me.title} in the last {me.protocol.t} ticks"
    return Explanation(why, NO_MAJORITY, f"{me.title} has heard from no majority and steps down.")


def why_snapshot_is_due(me: Server) -> str:
    return f"the log of {me.title} has {_applied_entries(me)}"


def why_take_snapshot(me: Server) -> Explanation:
    return Explanation(f"{me.title} no longer needs its {_applied_entries(me)}", COMPACT)


def why_skip_snapshot(me: Server) -> Explanation:
    why = f"{me.title} has just loaded the snapshot of the leader"
    return Explanation(why, narration=f"{me.title} needs no snapshot of its own.")


def why_send_snapshot(me: Server, follower: str) -> Explanation:
    needs = f"{me.name_of(follower)} may need the entry at log index {me.next_index[follower]}"
    return Explanation(f"{needs}, which {me.title} has replaced by a snapshot", SEND_SNAPSHOT)


def why_ignore_snapshot(me: Server, leader: str, snapshot: InstallSnapshot) -> Explanation:
    ends = f"the snapshot ends at index {snapshot.last_index}"
    why = f"{ends}, and {me.title} has already committed up to index {me.commit}"
    return Explanation(why, narration=f"{me.title} ignores the snapshot of {me.name_of(leader)}.")


def why_keep_log(me: Server, snapshot: InstallSnapshot) -> Explanation:
    keeps = f"{me.title} keeps its log and commits it up to index {snapshot.last_index}."
    return Explanation(f"{me.title} already has the last entry of the snapshot", narration=keeps)


def why_install(me: Server, leader: str, snapshot: InstallSnapshot) -> Explanation:
    at, own = snapshot.last_index, me.term_at(snapshot.last_index)
    loads = f"{me.title} loads the snapshot of {me.name_of(leader)}"
    if at <= me.commit or own == snapshot.last_term:
        why = f"the deliberate bug makes {me.title} load a snapshot that it does not need"
        return Explanation(why, narration=f"{loads} and discards its log.")
    if not own:
        why = f"the snapshot ends at index {at}, and {me.title} has no entry there"
        return Explanation(why, INSTALL)
    ends = f"the snapshot ends at index {at}, term {snapshot.last_term}"
    why = f"{ends}, but the entry of {me.title} there is from term {own}"
    if me.mutated("keeps-conflict"):
        return Explanation(why, narration=f"{loads}, but keeps its conflicting entries.")
    return Explanation(why, INSTALL, f"{loads} and discards its conflicting log.")


def _refusal(me: Server, why: str, rule: str = "") -> Explanation:
    return Explanation(why, rule, f"{me.title} refuses to change the members.")


def names(me: Server, servers: Sequence[str]) -> str:
    return listed(map(me.name_of, servers))


def voters_in_words(me: Server, servers: Collection[str]) -> str:
    """“2 of 3 voters”, or “2 of 3 old and 1 of 3 new voters”."""
    sets = configuration_from(me.configuration).sets
    if len(sets) == 1:
        return f"{count_among(servers, sets[0])} of {quantity(len(sets[0]), 'voter')}"
    old, new = (f"{count_among(servers, one)} of {len(one)}" for one in sets)
    return f"{old} old and {new} new voters"


def _copies(me: Server) -> str:
    return me.quorum_in_words(me.holders(me.configuration_index))


def _applied_entries(me: Server) -> str:
    count = me.commit - me.snapshot_index
    return f"{count} applied {'entry' if count == 1 else 'entries'}"
