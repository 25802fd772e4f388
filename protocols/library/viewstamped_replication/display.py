"""Viewstamped Replication: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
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
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.storage.client_updates import value_of
from .._shared.texts.running_nodes import running_or_named
from .client import Client
from .messages import (
    Commit,
    DoViewChange,
    GetState,
    NewState,
    Prepare,
    PrepareOk,
    Recovery,
    RecoveryResponse,
    Reply,
    Request,
    StartView,
    StartViewChange,
)
from .narration import operation_of, operations
from .rules import Replica
from .states import NORMAL, RECOVERING, TRANSFERRING, VIEW_CHANGE

if TYPE_CHECKING:
    from . import ViewstampedReplication

EXECUTED: Final = "Executed"  # the row of the state view with everything that was ever executed
LABELLED_OPERATIONS_MAX: Final = 3  # an arrow's label counts the operations of a longer log


@display_of(Request).in_words
def request_in_words(message: Request, name_of: Callable[[str], str]) -> str:
    return f"Execute {operation_of(message.entry)}"


@display_of(Request).drawn_as
def request_drawn_as(message: Request, sending: Sending) -> Arrow:
    return Arrow(f"Request {value_of(message.entry)}", operation_of(message.entry))


@display_of(Prepare).in_words
def prepare_in_words(message: Prepare, name_of: Callable[[str], str]) -> str:
    return f"In view {message.view}, {operation_of(message.entry)} has op-number {message.number}"


@display_of(Prepare).drawn_as
def prepare_drawn_as(message: Prepare, sending: Sending) -> Arrow:
    """The label of a lie must fit between two lifelines together with its tag."""
    number = "" if sending.is_lie else f" as number {message.number}"
    return Arrow(f"Prepare {value_of(message.entry)}{number}", operation_of(message.entry))


@display_of(PrepareOk).drawn_as
def prepare_ok_drawn_as(message: PrepareOk, sending: Sending) -> Arrow:
    asked = sending.cause
    colour = operation_of(asked.entry) if isinstance(asked, Prepare) else ""
    return Arrow(f"PrepareOk {message.number}", colour, reply=True)


@display_of(Reply).in_words
def reply_in_words(message: Reply, name_of: Callable[[str], str]) -> str:
    return f"I have executed {operation_of(message.entry)}; the view is {message.view}"


@display_of(Reply).drawn_as
def reply_drawn_as(message: Reply, sending: Sending) -> Arrow:
    return Arrow(f"Reply: {value_of(message.entry)} done", operation_of(message.entry), reply=True)


@display_of(Commit).in_words
def commit_in_words(message: Commit, name_of: Callable[[str], str]) -> str:
    committed = f", and the log is committed up to op-number {message.commit}"
    return f"I am the primary of view {message.view}{committed if message.commit else ''}"


@display_of(Commit).drawn_as
def commit_drawn_as(message: Commit, sending: Sending) -> Arrow:
    number = f" {message.commit}" if message.commit else ""
    return Arrow(f"Commit{number} (heartbeat)", "", quiet=True)


@display_of(StartViewChange).drawn_as
def start_view_change_drawn_as(message: StartViewChange, sending: Sending) -> Arrow:
    return Arrow(f"StartViewChange {message.view}", "")


@display_of(DoViewChange).in_words
def do_view_change_in_words(message: DoViewChange, name_of: Callable[[str], str]) -> str:
    log = f"my log is from view {message.last_normal} and has {operations(message.entries)}"
    return f"You may start view {message.view}; {log}"


@display_of(DoViewChange).drawn_as
def do_view_change_drawn_as(message: DoViewChange, sending: Sending) -> Arrow:
    return Arrow(f"DoViewChange {message.view}: {_short(message.entries)}", "")


@display_of(StartView).in_words
def start_view_in_words(message: StartView, name_of: Callable[[str], str]) -> str:
    return f"View {message.view} starts with {operations(message.entries)} in the log"


@display_of(StartView).drawn_as
def start_view_drawn_as(message: StartView, sending: Sending) -> Arrow:
    return Arrow(f"StartView {message.view}: {_short(message.entries)}", "")


@display_of(Recovery).drawn_as
def recovery_drawn_as(message: Recovery, sending: Sending) -> Arrow:
    return Arrow("Recovery", "")


@display_of(RecoveryResponse).in_words
def recovery_response_in_words(message: RecoveryResponse, name_of: Callable[[str], str]) -> str:
    if message.entries is None:
        return f"I am a backup in view {message.view}"
    return f"I am the primary of view {message.view}, and my log has {operations(message.entries)}"


@display_of(RecoveryResponse).drawn_as
def recovery_response_drawn_as(message: RecoveryResponse, sending: Sending) -> Arrow:
    log = "" if message.entries is None else f", {_short(message.entries)}"
    return Arrow(f"Response: view {message.view}{log}", "", reply=True)


@display_of(GetState).in_words
def get_state_in_words(message: GetState, name_of: Callable[[str], str]) -> str:
    return f"Send me the log of view {message.view} from op-number {message.after + 1} on"


@display_of(GetState).drawn_as
def get_state_drawn_as(message: GetState, sending: Sending) -> Arrow:
    return Arrow(f"GetState: from number {message.after + 1}", "")


@display_of(NewState).in_words
def new_state_in_words(message: NewState, name_of: Callable[[str], str]) -> str:
    has = f"the log of view {message.view} has {operations(message.entries)}"
    return f"From op-number {message.after + 1} on, {has}"


@display_of(NewState).drawn_as
def new_state_drawn_as(message: NewState, sending: Sending) -> Arrow:
    return Arrow(f"NewState: up to number {message.after + len(message.entries)}", "", reply=True)


@message_phase
def phases(protocol: ViewstampedReplication, message: Message, sending: Sending) -> Phase | None:
    """A client's request has none, because the client also repeats it during a view change."""
    if isinstance(message, Prepare | PrepareOk | Reply):
        return Phase("Normal operation")
    if isinstance(message, StartViewChange | DoViewChange):
        return Phase("View change", f"view {message.view} is asked for")
    if isinstance(message, StartView):
        return Phase("View change", f"view {message.view} begins")
    if isinstance(message, Recovery | RecoveryResponse):
        return Phase("Recovery", "asks for a lost log")
    return Phase("State transfer") if isinstance(message, GetState | NewState) else None


@step_label
def labels(protocol: ViewstampedReplication, step: Step) -> str | None:
    if step.request:
        return f"wants operation {step.args['operation']}"
    was, me = step.before, step.after
    if isinstance(step.message, StartViewChange | DoViewChange) and _takes_over(was, me):
        adopts = f", adopts {_short(me.log)}" if me.log != was.log else ""
        return f"becomes primary{adopts}"
    if step.message and isinstance(was, Replica) and was.status == RECOVERING != me.status:
        if me.status == NORMAL:
            return f"recovers into view {me.view}"
        return "joins before it has recovered"  # only with a bug
    return "" if step.timer == "heartbeat" else None


@step_quorum
def quorums(protocol: ViewstampedReplication, step: Step) -> Quorum | None:
    """Names the majority that commits, leaves a view, starts one, or ends a recovery."""
    was, me, message = step.before, step.after, step.message
    if not isinstance(me, Replica):
        return None
    if isinstance(message, PrepareOk) and me.commit > was.commit:
        return Quorum("copies", _copies(me, me.commit), protocol.majority)
    if isinstance(message, Request) and me.commit > was.commit:  # only with a bug
        return Quorum("copies", [me.id], 1)
    if isinstance(message, RecoveryResponse) and was.status == RECOVERING != me.status:
        return Quorum("answers", {*was.responses, step.sender}, protocol.majority)
    if isinstance(message, StartViewChange | DoViewChange) and _takes_over(was, me):
        last = step.sender if isinstance(message, DoViewChange) else me.id
        return Quorum("logs", {*was.offers, last}, protocol.majority)
    had_sent_log = was.has_sent_log and was.view == me.view
    if isinstance(message, StartViewChange) and me.has_sent_log and not had_sent_log:
        return _changing(me)
    return None


def _takes_over(was: Replica, me: Replica) -> bool:
    return me.is_primary() and not was.is_primary()


def _changing(me: Replica) -> Quorum:
    """Counts the replica itself, because it has sent a StartViewChange too."""
    return Quorum("StartViewChanges", [me.id, *me.changing], me.protocol.majority)


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """A bar while the client waits for a reply."""
    if not me.pending:
        return Status("client", "idle")
    operation = value_of(me.pending[0])
    return Status("waiting", f"sent {operation}", Lasting.WAITING, f"no reply for {operation}")


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the replica that the client believes to be the primary."""
    if not me.pending:
        return None
    primary = me.protocol.primary_of(me.view)
    return Waits(f"the reply for {operation_of(me.pending[0])}", (primary,))


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status:
    """The role or the status, and the view."""
    view = f"view {me.view}"
    if me.status == RECOVERING:
        return Status(RECOVERING, "", Lasting.WAITING, "has lost its log")
    if me.status == VIEW_CHANGE:
        return Status("view change", f"to {view}", Lasting.WAITING, "waits for a new primary")
    if me.status == TRANSFERRING:
        return Status(TRANSFERRING, view, Lasting.WAITING, "waits for NewState")
    if me.is_primary():
        return Status("primary", view, Lasting.HOLDING, f"in {view}")
    return Status("backup", view)


@display_of(Replica).waits_for
def replica_waits_for(me: Replica) -> Waits | None:
    """The messages that the replica needs for its next step."""
    if me.status == RECOVERING:
        what = f"answers from {me.protocol.majority} replicas, among them the primary"
        answers = Quorum("answers", list(me.responses), me.protocol.majority)
        # With enough answers, it waits only for that of the primary.
        quorum = answers if len(answers.have) < answers.needed else None
        return Waits(what, _peers_except(me, list(me.responses)) or tuple(me.peers()), quorum)
    if me.status == TRANSFERRING:
        primary = me.protocol.primary_of(me.missed_view)
        return Waits(f"the log of view {me.missed_view}", (primary,))
    if me.status == VIEW_CHANGE:
        return _waits_in_view_change(me)
    if not me.is_primary():
        return Waits("the next message of the primary", (me.primary(),))
    if me.commit >= len(me.log):
        return None
    copies = _copies(me, len(me.log))
    quorum = Quorum("copies", copies, me.protocol.majority)
    return Waits(f"PrepareOk for op-number {len(me.log)}", _peers_except(me, copies), quorum)


def _waits_in_view_change(me: Replica) -> Waits:
    if not me.has_sent_log:
        silent = _peers_except(me, me.changing)
        return Waits(f"StartViewChange for view {me.view}", silent, _changing(me))
    if me.primary() == me.id:
        logs = Quorum("logs", list(me.offers), me.protocol.majority)
        return Waits(f"DoViewChange for view {me.view}", _peers_except(me, list(me.offers)), logs)
    return Waits(f"StartView for view {me.view}", (me.primary(),))


def _peers_except(me: Replica, heard: Sequence[str]) -> tuple[str, ...]:
    return tuple(peer for peer in me.peers() if peer not in heard)


def _copies(me: Replica, number: int) -> list[str]:
    """Lists the replicas that the primary knows to have the log up to there, itself first."""
    return [me.id, *(backup for backup, at in me.prepared.items() if at >= number)]


def _short(entries: Sequence[str]) -> str:
    """For an arrow's label: “empty log”, “log a, b”, or “11 operations”."""
    if not entries:
        return "empty log"
    if len(entries) > LABELLED_OPERATIONS_MAX:
        return quantity(len(entries), "operation")
    return f"log {', '.join(map(value_of, entries))}"


@lru_cache(1024)
def _cell(entry: str, is_executed: bool) -> Cell:
    return Cell(value_of(entry), operation_of(entry), FINAL if is_executed else HELD)


def _log_cells(replica: Replica) -> dict[int, Cell]:
    return {at: _cell(entry, at <= replica.commit) for at, entry in enumerate(replica.log, 1)}


def _moments(replicas: Sequence[Replica], ahead: Replica) -> Iterator[tuple[str, Cell]]:
    """Marks by replica: its latest execution, and a backup that enters a view without an
    operation from an earlier view. `ahead` is the replica that has executed the most operations.
    """
    for replica in (one for one in replicas if one.executed):
        entry = replica.executed[-1]
        note = f"executes {value_of(entry)} as number {len(replica.executed)}"
        yield replica.id, _cell(entry, True)._replace(note=note)
    for backup in (one for one in replicas if one.status == NORMAL and not one.is_primary()):
        at = len(backup.log)
        if at < len(ahead.executed) and ahead.executed_in[at] < backup.last_normal:
            entry = ahead.executed[at]
            note = f"enters view {backup.view} without {value_of(entry)}"
            yield backup.id, Cell(value_of(entry), operation_of(entry), GONE, note)


def result_of(protocol: ViewstampedReplication, view: View) -> str:
    """Who the primary is, and which live replicas have executed the most operations."""
    up = view.up(Replica)
    primary = protocol.latest_primary(up)
    if primary is None:
        return "No live replica is the primary."
    leads = f"{primary.title} is the primary of view {primary.view}."
    most = max((one.log[: one.commit] for one in up), key=len)
    if not most:
        return as_far_as_fits(leads, "No live replica has executed an operation.")
    done = [one for one in up if one.log[: one.commit] == most]
    return as_far_as_fits(
        leads, f"{running_or_named(view, done, Replica, 'replica')} executed {operations(most)}."
    )


@state_view("What is in each log?", columns="op-number", final="executed", held="not executed here")
def logs(protocol: ViewstampedReplication, view: Scene) -> Grid:
    """The last row keeps every executed operation, also if all logs have lost it."""
    replicas = list(view.each(Replica))
    ahead = max(replicas, key=lambda one: len(one.executed))
    rows = dict(view.by_node(Replica, _log_cells))
    rows[EXECUTED] = {at: _cell(entry, True) for at, entry in enumerate(ahead.executed, 1)}
    moments = {(node, cell.note): cell for node, cell in _moments(replicas, ahead)}
    agree = all(one.executed == ahead.executed[: len(one.executed)] for one in replicas)
    who = "a replica" if agree else ahead.title
    caption = f"Below the line is every operation that {who} has ever executed."
    return Grid(rows, result=EXECUTED, caption=caption, moments=moments)


@state_view("Who has a majority?", final="majority")
def majorities(protocol: ViewstampedReplication, view: Scene) -> Tally:
    """What a primary, a replica in a view change or a recovering replica is counting."""
    rows: dict[str, tuple[Cell | None, dict[str, tuple[list[str], int]]]] = {}
    for one in view.up(Replica):
        if one.status == RECOVERING:
            rows[one.id] = (Cell("recovery"), {"Answers": (list(one.responses), protocol.majority)})
        elif one.status == VIEW_CHANGE and one.primary() == one.id:
            logs = {"Logs": (list(one.offers), protocol.majority)}
            rows[one.id] = (Cell(f"view {one.view}"), logs)
        elif one.is_primary():
            newest = _cell(one.log[-1], one.commit == len(one.log)) if one.log else None
            copies = _copies(one, len(one.log)) if newest else []
            rows[one.id] = (newest, {"Copies": (copies, protocol.majority)})
    return Tally(rows or {"No primary": (None, {"Copies": ([], protocol.majority)})})
