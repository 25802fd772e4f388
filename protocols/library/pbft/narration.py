"""PBFT: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, quantity

from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import quantity_with_verb
from .constants import NULL, PREPARE

if TYPE_CHECKING:
    from .recovery import RecoveringReplica
    from .rules import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange

PAPER = "Castro & Liskov 1999"
ASSIGN = f"{PAPER}, §4.2: the primary assigns a sequence number to each request"
CONFIRM = f"{PAPER}, §4.2: a backup that accepts a PrePrepare sends a Prepare to all replicas"
PREPARED = f"{PAPER}, §4.2: prepared means one PrePrepare and 2f matching Prepares"
COMMITTED = f"{PAPER}, §4.2: a replica executes a prepared operation after 2f + 1 Commits"
REPLY = f"{PAPER}, §4.2: after executing an operation, a replica sends a reply to the client"
ONCE = f"{PAPER}, §4.1: a request has a timestamp, so that it is executed exactly once"
TIMED_OUT = f"{PAPER}, §4.4: a backup whose timer expires asks for the next view"
NEW_VIEW = f"{PAPER}, §4.4: a new view begins when 2f + 1 replicas have asked for it"
STABLE = f"{PAPER}, §4.3: a checkpoint is stable when 2f + 1 replicas have reached it"
JOINED = f"{PAPER}, §4.5.2: a replica asks for a new view if f + 1 replicas ask for one"


def why_assign(me: Replica, number: int, op: str) -> Explanation:
    free = f"sequence number {number} is free"
    if me.view and me.mutated("no-proof"):  # an earlier view may have used the number
        free = f"{me.title} believes that sequence number {number} is unused"
    return Explanation(f"operation {op} is requested, and {free}", ASSIGN)


def why_prepare(me: Replica, number: int, op: str) -> Explanation:
    primary = f"{me.name_of(me.primary(me.view))}, the primary,"
    return Explanation(f"{primary} has assigned sequence number {number} to {named(op)}", CONFIRM)


def why_count_vote(me: Replica, phase: str, sender: str, vote: Prepare | Commit) -> Explanation:
    count = len(me.votes[phase, vote.view, vote.number, vote.op])
    need = me.protocol.quorum - 1 if phase == PREPARE else me.protocol.quorum
    votes = f"{quantity(count, vote.kind)} for {named(vote.op)} with sequence number {vote.number}"
    receives = f"{me.title} receives a {vote.kind} for {named(vote.op)} from {me.name_of(sender)}."
    return Explanation(f"{me.title} has {votes}, and needs at least {need}", "", receives)


def why_commit(me: Replica, number: int, op: str) -> Explanation:
    backups = quantity(len(me.votes.get((PREPARE, me.view, number, op), ())), "backup")
    why = f"the primary and {backups} have confirmed sequence number {number} for {named(op)}"
    narration = f"{me.title} has prepared {named(op)} with sequence number {number}."
    return Explanation(why, PREPARED, narration)


def why_execute(me: Replica, op: str) -> Explanation:
    why = f"at least {me.protocol.quorum} replicas have prepared operation {op}"
    return Explanation(why, COMMITTED, f"{me.title} executes operation {op}.")


def why_skip_repetition(me: Replica, op: str, number: int) -> Explanation:
    why = f"{me.title} has already executed operation {op}"
    narration = f"{me.title} treats operation {op} with sequence number {number} as a null request."
    return Explanation(why, ONCE, narration)


def why_reply(me: Replica, op: str, result: int) -> Explanation:
    return Explanation(f"{me.title} has executed operation {op} at position {result}", REPLY)


def why_wait_for_execution(op: str) -> str:
    return f"a faulty primary may delay operation {op}"


def why_wait_for_new_view(me: Replica) -> str:
    return f"the primary of view {me.view} may be faulty and not begin the view"


def why_time_out(me: Replica) -> Explanation:
    late = f"view {me.view} did not begin"
    if me.pending:
        late = f"operation {me.pending[0]} was not executed"
    return Explanation(f"{late} before the view timeout", TIMED_OUT)


def why_join_view_change(me: Replica) -> Explanation:
    some = f"{me.protocol.f + 1} replicas have asked to leave view {me.view}"
    return Explanation(f"{some}, and at least one of them is honest", JOINED)


def why_ask_for_view(me: Replica, cause: Explanation) -> Explanation:
    narration = f"{me.title} asks for a change to view {me.view}, because {cause.why}."
    return cause._replace(narration=narration)


def why_count_view_change(me: Replica, message: ViewChange) -> Explanation:
    who = quantity_with_verb(len(me.wanted[message.view]), "replica")
    need = f"at least {me.protocol.quorum} must ask for it"
    return Explanation(f"{who} asked for view {message.view}, and {need}", NEW_VIEW)


def why_new_view(message: NewView) -> Explanation:
    why = f"{len(message.wanted)} replicas have asked for view {message.view}"
    return Explanation(f"{why}, and the replicas take turns as the primary", NEW_VIEW)


def why_ignore_other_view(me: Replica, message: Message) -> Explanation:
    if me.view == me.entered:
        return _ignores(me, message, f"{me.title} is in view {me.view}")
    return _ignores(me, message, f"{me.title} is waiting for view {me.view} to begin")


def why_ignore_backup(me: Replica, message: PrePrepare) -> Explanation:
    primary = me.name_of(me.primary(me.view))
    return _ignores(me, message, f"{primary} is the primary of view {me.view}")


def why_ignore_used_number(me: Replica, message: PrePrepare) -> Explanation:
    op = me.accepted[message.view, message.number]
    held = f"operation {op} for sequence number {message.number}"
    return _ignores(me, message, f"{me.title} has already accepted {held}")


def why_ignore_beyond_watermark(me: Replica, message: PrePrepare, watermark: int) -> Explanation:
    return _ignores(me, message, f"sequence numbers go from 1 to {watermark}")


def why_ignore_prepare_of_primary(me: Replica, message: Prepare) -> Explanation:
    return _ignores(me, message, "the PrePrepare already counts as the vote of the primary")


def why_ignore_old_view_change(me: Replica, message: ViewChange) -> Explanation:
    return _ignores(me, message, f"{me.title} has already entered view {me.entered}")


def why_ignore_new_view_of_backup(me: Replica, sender: str, message: NewView) -> Explanation:
    return _ignores(me, message, f"{me.name_of(sender)} is not the primary of that view")


def why_ignore_unproved_new_view(me: Replica, message: NewView) -> Explanation:
    return _ignores(me, message, "the proposed operations do not match the proofs")


def why_ignore_below_watermark(me: RecoveringReplica, message: PrePrepare) -> Explanation:
    return _ignores(me, message, f"the stable checkpoint covers sequence number {message.number}")


def why_keep_pre_prepare(me: Replica, message: PrePrepare) -> Explanation:
    keeps = f"{me.title} keeps the PrePrepare until it enters view {message.view}."
    return Explanation(f"{me.title} has not received the NewView of view {message.view}", "", keeps)


def why_check_kept(me: Replica) -> str:
    return f"{me.title} enters view {me.view}, and checks each PrePrepare that it has kept."


def why_send_checkpoint(me: Replica, number: int) -> Explanation:
    return Explanation(f"{me.title} has executed all operations up to number {number}", STABLE)


def why_count_checkpoint(me: RecoveringReplica, number: int) -> Explanation:
    who = quantity_with_verb(sum(one >= number for one in me.checkpoints.values()), "replica")
    need = f"{me.protocol.quorum} are needed to discard older votes"
    return Explanation(f"{who} reached checkpoint {number}, and {need}", STABLE)


def why_count_report(me: Replica) -> str:
    need = f"{me.protocol.f + 1} equal reports for sequence number {len(me.executed) + 1}"
    return f"a replica may lie, so {me.title} needs {need}"


def why_catch_up(me: Replica, ops: list[str]) -> Explanation:
    why = f"{me.protocol.f + 1} replicas report the same, and at least one of them is honest"
    operations = [op for op in ops if op != NULL]
    executed = listed_or_counted(operations, "operation") if operations else named(NULL)
    return Explanation(why, "", f"{me.title} catches up and executes {executed}.")


def _ignores(me: Replica, message: Message, why: str) -> Explanation:
    return Explanation(why, "", f"{me.title} ignores the {message.kind}, because {why}.")


def named(op: str) -> str:
    return "a null request" if op == NULL else f"operation {op}"
