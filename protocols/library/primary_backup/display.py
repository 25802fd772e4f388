"""Primary-backup: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    state_view,
    step_label,
)

from .._shared.storage.client_updates import (
    CONFIRMED,
    AboutUpdate,
    applied_in_words,
    colour_of,
    requested_updates,
    value_of,
)
from .._shared.storage.invented_updates import rows_with_invented
from .._shared.texts.verb_agreement import quantity_or_no
from .rules import ALONE, BACKUP, EMPTY, PRIMARY, Client, Server, Update

if TYPE_CHECKING:
    from . import PrimaryBackup


@display_of(Update).drawn_as
def update_drawn_as(message: Update, sending: Sending) -> Arrow:
    """A server recognises a resent update by its request number."""
    arrow = AboutUpdate.drawn_as(message, sending)
    return arrow._replace(label=f"{arrow.label}, request #{message.what.rpartition('.')[2]}")


@step_label
def labels(protocol: PrimaryBackup, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"wants update {step.args['value']}"
    if isinstance(me, Client):
        return None
    if (was.duty, me.duty) == (EMPTY, BACKUP):
        return "becomes the backup"
    if me.duty == ALONE != was.duty:
        action = "takes over" if was.duty == BACKUP else "goes on alone"
        if isinstance(step.message, Update) and me.log == was.log:
            action += f" and already has {value_of(step.message.what)}"
        return Cell(state=FINAL, note=f"times out and {action}" if step.timer else action)
    if applied := me.log[len(was.log) :]:
        return Cell("", colour_of(applied[-1]), FINAL, f"applies {value_of(applied[-1])}")
    return None


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the reply to its update."""
    return Waits("a reply", (me.server,)) if me.doing else None


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """Its unanswered update, or the last one that is done."""
    if me.doing:
        update = colour_of(me.doing)
        return Status("waiting", update, Lasting.WAITING, "has no reply", update)
    return (
        Status("done", f"update {value_of(me.result)}") if me.result else Status("client", "idle")
    )


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    """For the backup's Ack, or for the primary's Copy of a forwarded update."""
    if me.forwarded:
        return Waits("a Copy", (me.peer,))
    return Waits("an Ack", (me.peer,)) if me.waiting else None


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """A server that serves clients has a bar: two bars side by side show a split brain."""
    updates = quantity_or_no(len(me.log), "update")
    if me.duty == EMPTY:
        return Status("restarted", "no log")
    if me.duty == BACKUP:
        return Status(BACKUP, updates)
    if me.duty == ALONE:
        return Status("serves alone", updates, Lasting.HOLDING, "suspects the other server")
    return Status(PRIMARY, updates, Lasting.HOLDING, "serves the clients")


def result_of(protocol: PrimaryBackup, view: View) -> str:
    """What the live servers have applied, and which of them serve clients."""
    up = [one for one in view.up(Server) if one.duty != EMPTY]
    if view.up(Server) and not up:
        return "No server has a log any more."
    said = applied_in_words({one.title: one.log for one in up})
    serving = [one for one in up if one.duty != BACKUP]
    if len(serving) > 1:
        return as_far_as_fits(said, "Both serve clients (split brain).")
    if serving and serving[0].duty == ALONE:
        return f"{said} {serving[0].title} serves alone."
    if serving and protocol.rejoin:
        return f"{said} {serving[0].title} is the primary."
    return said


@state_view(
    "Who has each confirmed update?", columns="request", held="applied",
    final="client was told", missing="missing",
)  # fmt: skip
def updates(protocol: PrimaryBackup, view: Scene) -> Grid:
    """The logs of both servers above the replies that the clients have received."""
    updates = requested_updates(view, (one.id for one in view.each(Client)))
    logs = {one.id: one.log for one in view.each(Server)}
    confirmed = [what for one in view.each(Client) for what in one.promised]
    caption = "No update is confirmed yet."
    if confirmed:
        count = quantity_or_no(len(confirmed), "confirmed update")
        backup = _backup(protocol, view)
        name = backup.title if protocol.rejoin else "The Backup"
        caption = f"{name} has {len({*confirmed} & {*backup.log})} of {count}."
    notes = {one.id: "serves" for one in view.up(Server) if one.duty == PRIMARY}
    rows = rows_with_invented(updates, logs, confirmed)
    return Grid(rows, result=CONFIRMED, notes=notes, caption=caption)


def _backup(protocol: PrimaryBackup, view: Scene) -> Server:
    """The server that is the backup, and otherwise the one that began as the backup."""
    first, second = view.each(Server)
    swapped = first.duty == BACKUP or (second.duty == PRIMARY and second.id not in view.down)
    return first if protocol.rejoin and swapped else second
