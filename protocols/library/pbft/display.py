"""PBFT: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tally,
    View,
    Waits,
    display_of,
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services import quorums

from .._shared.byzantine import byzantine_replication
from .constants import CHECKPOINT, COMMIT, NULL, PREPARE
from .narration import named
from .recovery import Checkpoint, Executed, PersistentClient, RecoveringReplica
from .recovery import Status as StatusReport
from .rules import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange

if TYPE_CHECKING:
    from . import PBFT

NAMED_OPERATIONS_MAX = 2  # in a label; more operations are counted
EXECUTION_ROWS = 8  # the newest sequence numbers, in a run that keeps going


@display_of(PrePrepare).in_words
def pre_prepare_in_words(message: PrePrepare, name_of: Callable[[str], str]) -> str:
    belongs = f"sequence number {message.number} belongs to {named(message.op)}"
    return f"In view {message.view}, {belongs}"


@display_of(Prepare).in_words
def prepare_in_words(message: Prepare, name_of: Callable[[str], str]) -> str:
    return f"I accept sequence number {message.number} for {named(message.op)}"


@display_of(Commit).in_words
def commit_in_words(message: Commit, name_of: Callable[[str], str]) -> str:
    return f"I have prepared {named(message.op)} with sequence number {message.number}"


@display_of(ViewChange).in_words
def view_change_in_words(message: ViewChange, name_of: Callable[[str], str]) -> str:
    proofs = [
        f"everything up to checkpoint {number}"
        if op == CHECKPOINT
        else f"{named(op)} with sequence number {number}"
        for number, _, op in message.prepared
    ]
    have = " and ".join(proofs) or "no operation"
    return f"I ask for a change to view {message.view}, and I have prepared {have}"


@display_of(NewView).in_words
def new_view_in_words(message: NewView, name_of: Callable[[str], str]) -> str:
    have = f"{len(message.wanted)} replicas have asked for view {message.view}"
    return f"I begin view {message.view} as the new primary, because {have}"


def _drawn_as(message: Message, sending: Sending) -> Arrow:
    arrow = Message.drawn_as(message, sending)._replace(colour=_colour(message.body()["op"]))
    if isinstance(sending.cause, NewView) and message.body()["op"] != NULL:
        return arrow._replace(label=f"{arrow.label} again")
    return arrow


for _kind in (PrePrepare, Prepare, Commit):
    display_of(_kind).drawn_as(_drawn_as)


@display_of(NewView).drawn_as
def new_view_drawn_as(message: NewView, sending: Sending) -> Arrow:
    arrow = Message.drawn_as(message, sending)
    label = f"NewView {message.view}, with {quantity(len(message.wanted), 'ViewChange')}"
    return arrow._replace(label=label, reply=isinstance(sending.cause, StatusReport))


@display_of(ViewChange).drawn_as
def view_change_drawn_as(message: ViewChange, sending: Sending) -> Arrow:
    """Names the prepared operations that it proves."""
    arrow = Message.drawn_as(message, sending)
    proofs = [f"{op} as no. {number}" for number, _, op in message.prepared if op != CHECKPOINT]
    if not proofs:
        return arrow
    proven = proofs[0] if len(proofs) == 1 else f"{len(proofs)} numbers"
    return arrow._replace(label=f"ViewChange {message.view}, proves {proven}")


@display_of(Executed).drawn_as
def executed_drawn_as(message: Executed, sending: Sending) -> Arrow:
    return Arrow(f"report of {_in_short(message.ops)}", _colour(message.ops[-1]), reply=True)


def _in_short(operations: Sequence[str]) -> str:
    ops = [op for op in operations if op != NULL]
    if len(ops) > NAMED_OPERATIONS_MAX:
        return f"{len(ops)} operations"
    return listed(ops) if ops else "a null request"


def _colour(op: str) -> str:
    return "" if op == NULL else named(op)


@message_phase
def phases(protocol: PBFT, message: Message, sending: Sending) -> Phase | None:
    if isinstance(sending.cause, StatusReport):
        return Phase("Catching up", f"{quorums.one_honest(protocol.f)} equal reports suffice")
    if isinstance(sending.cause, NewView):  # also sent by a replica that enters the view late
        return None
    if isinstance(message, PrePrepare) and isinstance(sending.cause, ViewChange):
        return None  # it travels with the NewView
    if isinstance(message, byzantine_replication.Reply):
        return Phase("Reply", f"{quorums.one_honest(protocol.f)} equal results suffice")
    return _usual_phase(message)


def _usual_phase(message: Message) -> Phase | None:
    match message:
        case byzantine_replication.Request(op=op):
            name, detail = "Request", named(op)
        case PrePrepare(op=op, number=number):
            name, detail = "Pre-prepare", f"{op} gets number {number}"
        case Prepare():
            name, detail = "Prepare", "backups to all replicas"
        case Commit():
            name, detail = "Commit", "replicas to each other"
        case ViewChange(view=view):
            name, detail = "View change", f"to view {view}"
        case NewView(view=view, proposed=proposed):
            begins = f"votes again on {_in_short(proposed)}" if proposed else "begins"
            name, detail = "New view", f"view {view} {begins}"
        case _:
            return None
    return Phase(name, detail, replaces_label=True)


@step_label
def labels(protocol: PBFT, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return "queues an operation" if was.asking else ""
    if not isinstance(me, Replica):
        op = next((op for op in me.results if op not in was.results), "")
        return Cell(op, _colour(op), FINAL, f"accepts result {me.results[op]}") if op else None
    if executed := me.executed[len(was.executed) :]:
        if not (ops := [op for op in executed if op != NULL]):
            return "executes a null request"
        how = " from reports" if isinstance(step.message, Executed) else ""
        return Cell(ops[-1], _colour(ops[-1]), FINAL, f"executes {_in_short(ops)}{how}")
    if me.entered != was.entered and me.primary(me.entered) == me.id:
        return Cell(state=FINAL, note="becomes primary")
    if me.view > was.view and me.certificates and protocol.mutated("no-proof"):
        return f"omits the proof for {_in_short([op for _, op in me.certificates.values()])}"
    return "" if step.timer == "status" else _gap_mark(was, me) or _prepared_mark(was, me)


def _gap_mark(was: Replica, me: Replica) -> Cell | None:
    """Marks a replica that commits an operation, but must execute an earlier number first."""
    if final := [one for one in me.committed if one not in was.committed]:
        missing, op = len(me.executed) + 1, me.committed[max(final)]
        if max(final) > missing:
            return Cell("", _colour(op), HELD, f"waits for number {missing}")
    return None


def _prepared_mark(was: Replica, me: Replica) -> Cell | None:
    """A new view may vote on several operations. Those that are executed already get no mark."""
    for number, (view, op) in me.certificates.items():
        if number > len(was.executed) and was.certificates.get(number) != (view, op):
            note = f"is prepared for {_in_short([op])}" if view else "is prepared"
            return Cell("", _colour(op), FINAL, note)
    return None


@step_quorum
def deciding_quorum(protocol: PBFT, step: Step) -> Quorum | None:
    """Finds the quorum of the furthest thing that a step does, such as committing."""
    was, me, message = step.before, step.after, step.message
    if not isinstance(me, Replica):
        return _accepting_replies(protocol, step)
    if isinstance(message, Executed):
        return _equal_reports(protocol, step)
    if isinstance(message, Checkpoint):
        return _stable_checkpoint(protocol, step)
    if me.entered > was.entered and not isinstance(message, NewView):
        askers = {me.id, *_askers(step, range(me.view, me.view + 1))}
        return Quorum("ViewChanges", askers, protocol.quorum)
    if me.view > was.view and isinstance(message, ViewChange):
        later_views = range(was.view + 1, max([message.view, *was.wanted]) + 1)
        return Quorum("ViewChanges", _askers(step, later_views), quorums.one_honest(protocol.f))
    if len(me.committed) > len(was.committed):
        return _commits(protocol, step, max(me.committed.keys() - was.committed.keys()))
    for number, (view, op) in me.certificates.items():
        if was.certificates.get(number) != (view, op):
            voters = me.votes.get((PREPARE, view, number, op))
            return Quorum("Prepares", voters, protocol.quorum - 1) if voters else None
    return None


def _accepting_replies(protocol: PBFT, step: Step) -> Quorum | None:
    was, reply = step.before, step.message
    if not isinstance(reply, byzantine_replication.Reply) or step.after.results == was.results:
        return None
    equal = {replica for replica, result in was.replies.items() if result == reply.result}
    return Quorum("equal replies", {*equal, step.sender}, quorums.one_honest(protocol.f))


def _equal_reports(protocol: PBFT, step: Step) -> Quorum | None:
    me, number = step.after, len(step.before.executed) + 1
    if len(me.executed) < number:
        return None
    op = me.reported(number)
    senders = [replica for replica, report in me.reports.items() if report.get(number) == op]
    return Quorum("equal reports", senders, quorums.one_honest(protocol.f))


def _stable_checkpoint(protocol: PBFT, step: Step) -> Quorum | None:
    me = step.after
    if me.stable == step.before.stable:
        return None
    senders = [replica for replica, number in me.checkpoints.items() if number >= me.stable]
    return Quorum("Checkpoints", senders, protocol.quorum)


def _askers(step: Step, views: range) -> set[str]:
    """Collects the requests for these views, which a replica discards as it enters a view."""
    askers: set[str] = set()
    for view, requests in step.before.wanted.items():
        if view in views:
            askers.update(requests)
    if isinstance(step.message, ViewChange) and step.message.view in views:
        askers.add(step.sender)
    return askers


def _commits(protocol: PBFT, step: Step, number: int) -> Quorum:
    """Starts from the earlier votes, because a checkpoint in this step may discard them."""
    me = step.after
    voters = {me.id, *step.before.votes.get((COMMIT, me.view, number, me.committed[number]), ())}
    if isinstance(step.message, Commit):
        voters.add(step.sender)
    return Quorum("Commits", voters, protocol.quorum)


@display_of(PersistentClient).waits_for
def persistent_client_waits_for(me: PersistentClient) -> Waits | None:
    """Adds the replicas that have reported the most frequent result."""
    waits = byzantine_replication.Client.waits_for(me)
    if waits is None:
        return None
    senders: dict[int, list[str]] = {}
    for replica, result in me.replies.items():
        senders.setdefault(result, []).append(replica)
    most = max(senders.values(), key=len, default=[])
    return waits._replace(quorum=Quorum("equal replies", most, quorums.one_honest(me.protocol.f)))


@display_of(Replica).player_prompt
def replica_player_prompt(me: Replica, message: Message | None) -> str:
    """In the game, a replica is told why it has to send the message."""
    match message:
        case PrePrepare(number=number, op=op):
            free = f"sequence number {number} is free for {named(op)}"
            return f"You are the primary, and {free}. What do you propose (PrePrepare)?"
        case Prepare(view=view, number=number):
            primary = f"{me.name_of(me.primary(view))} is the primary"
            return f"{primary}. Which operation do you accept for number {number} (Prepare)?"
        case Commit(number=number):
            votes = f"With your own vote, a quorum agrees with the primary on number {number}"
            return f"{votes}. Which operation do you confirm (Commit)?"
        case byzantine_replication.Reply(op=op, result=result):
            done = f"You have executed {named(op)} as number {result}"
            return f"{done}. Which result do you tell the client?"
        case ViewChange(view=view):
            primary = f"{me.name_of(me.primary(view))} as the new primary"
            return f"An operation is overdue. Do you ask for {primary} (ViewChange)?"
        case NewView(view=view):
            asked = f"{me.protocol.quorum} replicas, counting you, want you as the primary"
            return f"{asked}. Do you begin view {view} (NewView)?"
        case Checkpoint(number=number):
            return f"You have executed up to number {number}. Which checkpoint do you announce?"
        case _:
            return ""


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status:
    """The role in the current view, or the view that this replica has asked for."""
    view = f"view {me.view}"
    if me.view != me.entered:
        return Status("view change", f"to {view}", Lasting.WAITING, f"waits for {view} to begin")
    if me.primary(me.view) == me.id:
        return Status("primary", view, Lasting.HOLDING, f"orders requests in {view}")
    return Status("backup", view)


@display_of(Replica).waits_for
def replica_waits_for(me: Replica) -> Waits | None:
    """For the next messages that an operation needs, or for the next view."""
    held = me.wanted.get(me.view, {})
    if me.view == me.entered:
        return _next_needed(me) if me.pending else None
    missing = tuple(one for one in me.replicas if one not in held)
    more = max(0, me.protocol.quorum - len(held))
    requests = f"{quantity(more, 'more request')} for view {me.view}"
    if not more:
        return Waits(f"view {me.view} to begin", missing)
    return Waits(requests, missing, Quorum("ViewChanges", list(held), me.protocol.quorum))


def _next_needed(me: Replica) -> Waits:
    number, primary = _current_number(me), me.primary(me.view)
    op = me.accepted.get((me.view, number))
    for phase, (voters, needed) in _matching_votes(me, number).items():
        if op and number not in me.committed and len(voters) < needed:
            silent = [one for one in me.other_replicas() if one not in voters]
            senders = tuple(one for one in silent if phase == "Commit" or one != primary)
            more = quantity(needed - len(voters), f"more {phase}")
            votes = Quorum(f"matching {phase}s", voters, needed)
            return Waits(f"{more} for {named(op)}", senders, votes)
    return Waits("the next PrePrepare", () if primary == me.id else (primary,))


def _current_number(me: Replica) -> int:
    """The first sequence number of this view that is not committed; else the last one."""
    numbers = sorted(number for view, number in me.accepted if view == me.view)
    last = max(numbers, default=me.low_watermark() + 1)
    return next((one for one in numbers if one not in me.committed), last)


def _matching_votes(me: Replica, number: int) -> dict[str, tuple[list[str], int]]:
    """For each phase: who has voted for the accepted operation, and how many must."""
    subject = (me.view, number, me.accepted.get((me.view, number)))
    return {
        "Prepare": (me.votes.get((PREPARE, *subject), []), me.protocol.quorum - 1),
        "Commit": (me.votes.get((COMMIT, *subject), []), me.protocol.quorum),
    }


def reporters(me: Replica) -> list[str]:
    """Whose reports replaced the votes for the last operation. Empty once a later one is open."""
    number = len(me.executed)
    if not isinstance(me, RecoveringReplica) or me.view != me.entered:
        return []
    op = me.reported(number)
    is_repeated = me.certificates.get(number, (me.view,))[0] < me.view
    has_later = any(later > number for _, later in me.accepted)
    if op is None or is_repeated or has_later:
        return []
    if (me.view, number) in me.accepted and me.has_commit_quorum(number, op):
        return []
    return [one for one, report in me.reports.items() if report.get(number) == op]


def result_of(protocol: PBFT, view: View) -> str:
    """What is executed, and the new primary after a view change."""
    executed = byzantine_replication.executed_in_words(view)
    newest = max(view.honest(Replica), key=lambda one: one.entered, default=None)
    if newest is None or not newest.entered:
        return executed
    primary = newest.name_of(newest.primary(newest.entered))
    return f"{primary} took over. {executed}"


@state_view("Who has a quorum?", held="a vote", final="a vote that formed the quorum")
def quorum_votes(protocol: PBFT, view: Scene) -> Tally:
    """Each replica's current sequence number, in its own view."""
    rows, notes, asking, caught_up, subjects = {}, {}, [], [], set()
    for one in view.each(Replica):
        if senders := reporters(one):
            last, needed = one.executed[-1], quorums.one_honest(protocol.f)
            rows[one.id] = (Cell(last, _colour(last)), {"Report": (senders[:needed], needed)})
            notes[one.id] = "caught up"
            caught_up.append(f"{one.title} executed {named(last)} after {needed} equal reports.")
            continue
        number = _current_number(one)
        op = one.accepted.get((one.view, number))
        votes = _matching_votes(one, number).items()
        first = {phase: (voters[:needed], needed) for phase, (voters, needed) in votes}
        rows[one.id] = (Cell(op, _colour(op)) if op else Cell(state=MISSING), first)
        subjects.add(f"For {named(op)} as number {number}, in view {one.view}." if op else "")
        if one.view == one.entered:
            notes[one.id] = f"view {one.view}, no. {number}"
        else:
            count = len(one.wanted.get(one.view, ()))
            requests = f"{count} of {protocol.quorum}" if count <= protocol.quorum else count
            asking.append(f"{one.title} has {requests} requests for view {one.view}.")
    remarks, timers = asking + caught_up, _started_timers(view)
    if len(subjects) == 1 and not remarks:
        return Tally(rows, caption=subjects.pop(), moments=timers)
    return Tally(rows, notes=notes, caption=remarks[0] if remarks else "", moments=timers)


def _started_timers(view: Scene) -> dict[tuple[str, str], Cell]:
    """Marks the backups that wait for the primary to give a number to the client's operation."""
    return {
        (one.id, one.pending[0]): Cell(note="starts a timer")
        for one in view.each(Replica)
        if one.pending and one.is_active_in(one.view) and not one.is_primary()
        if one.pending[0] not in one.accepted.values()
    }


@state_view(
    "What has each replica executed?", final="executed", held="committed",
    gone="lost in a crash", keep=GONE,
)  # fmt: skip
def executions(protocol: PBFT, view: Scene) -> Grid | None:
    """A row for each sequence number."""
    return None if protocol.endless else _executions_after(protocol, 0, view)


@state_view("What has each replica executed?", final="executed", held="committed")
def newest_executions(protocol: PBFT, view: Scene) -> Grid | None:
    """Replicas that keep running store their logs on disk, so a crash loses nothing."""
    if not protocol.endless:
        return None
    last = max(max([len(one.executed), *one.committed]) for one in view.each(Replica))
    return _executions_after(protocol, max(0, last - EXECUTION_ROWS), view)


def _executions_after(protocol: PBFT, hidden: int, view: Scene) -> Grid:
    """If replicas may execute out of order, a row is a position and not a sequence number."""
    by_position = protocol.mutated("no-order")
    rows: dict[int, dict[str, Cell]] = {hidden + 1: {}}
    for one in view.each(Replica):
        executed = dict(enumerate(one.executed[hidden:], hidden + 1))
        numbers = {op: f"no. {number}" for number, op in one.committed.items() if by_position}
        for number, op in (executed if by_position else one.committed | executed).items():
            if number > hidden:
                state = FINAL if number <= len(one.executed) else HELD
                cell = Cell(op, _colour(op), state, numbers.get(op, ""), derived=True)
                rows.setdefault(number, {})[one.id] = cell
    columns = {one.id: one.title for one in view.each(Replica)}
    titles = {number: f"Position {number}" if by_position else f"No. {number}" for number in rows}
    return Grid(dict(sorted(rows.items())), columns, titles=titles)
