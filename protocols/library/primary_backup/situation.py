"""Primary-backup: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.common.subjects import field_of_each
from .._shared.storage.client_updates import applied_in_words, value_of
from .._shared.storage.invented_updates import invented_update
from .._shared.texts.verb_agreement import with_verb
from .display import result_of
from .rules import ALONE, BACKUP, EMPTY, PRIMARY, Client, Server, State

if TYPE_CHECKING:
    from . import PrimaryBackup

REJOIN = WayOut("Turn on “Rejoin”", parameters="rejoin=1")
NO_PAIR = "This needs a primary and a backup."


@situation
def how_things_stand(protocol: PrimaryBackup, view: NetworkView) -> str | Problem:
    with_log = [one for one in view.up(Server) if one.duty != EMPTY]
    serving = [one for one in with_log if one.duty != BACKUP]
    if len(serving) > 1:
        return _split_brain(protocol, view, serving)
    if view.broken:
        return Problem("Broken")
    if not with_log:
        if view.in_flight(State):
            return "The only copy of the log is on its way to the restarted server."
        said = "No server has the log any more: the log was only in memory."
        if view.up(Server):
            return Problem("Stuck", said, kind="no log")
        # The last step of a server that is down is its crash.
        sides = tuple(server.id for server in view.each(Server))
        return Problem("Lost", said, kind="no log", subjects=sides)
    return (
        _unanswered(protocol, view, with_log)
        or invented_update(with_log, "log", "update")
        or _left_behind(protocol, view, with_log)
        or _without_log(protocol, view, with_log[0])
        or _running(view, with_log)
        or _settled(protocol, view, with_log)
    )


def _split_brain(protocol: PrimaryBackup, view: NetworkView, serving: list[Server]) -> Problem:
    """The way out gives up the log of one server, if the other has every confirmed update."""
    confirmed = {update for one in view.each(Client) for update in one.promised}
    keeper = max(
        serving, key=lambda one: (confirmed <= {*one.log}, len(one.log), one.duty == ALONE)
    )
    other = view.get(keeper.peer, Server)
    way_out = _as_backup(protocol, view, other) if confirmed <= {*keeper.log} else None
    said = "Split brain: after a timeout, both servers act as the primary"
    if "kept" in view.broken:
        lacking = next((one for one in (other, keeper) if confirmed - {*one.log}), None)
        lacks = lacking and f"{said}, and {lacking.title} lacks a confirmed update."
        return Problem("Broken", lacks or "", way_out)
    said += ", so their logs can diverge."
    return Problem("Inconsistent", said, way_out, "split brain", field_of_each(serving, "duty"))


def _as_backup(protocol: PrimaryBackup, view: NetworkView, server: Server) -> WayOut | None:
    if not protocol.rejoin:
        return None
    restart = (f"crash:{server.id}", f"recover:{server.id}")
    if view.partitioned:
        return WayOut(f"Heal, restart {server.title}", ("heal", *restart))
    return WayOut(f"Crash, restart {server.title}", restart)


def _unanswered(
    protocol: PrimaryBackup, view: NetworkView, with_log: list[Server]
) -> Problem | None:
    for one in (one for one in view.each(Client) if one.doing):
        update = f"update {value_of(one.doing)}"
        if not protocol.rejoin and "answer" not in view.timers(one):
            said = f"{one.title} has given up on {update}: no reply arrived."
            return Problem("Stuck", said, REJOIN, "given up")
        said = f"{one.title} gets no reply to {update}"
        if applied := [server.title for server in with_log if one.doing in server.log]:
            said += f", although {with_verb(applied)} applied the update"
        if problem := view.blocked(said, one, with_log, 1, kind="no reply"):
            return problem
    return None


def _left_behind(
    protocol: PrimaryBackup, view: NetworkView, with_log: list[Server]
) -> Problem | None:
    """The primary has timed out although the backup is alive."""
    duties = {one.duty: one for one in with_log}
    if duties.keys() != {ALONE, BACKUP}:
        return None
    alone, backup = duties[ALONE], duties[BACKUP]
    disagree = f"{alone.title} went on alone, but {backup.title} still acts as backup"
    said = f"The roles conflict: {disagree} and would miss updates."
    sides = (f"{alone.id}.duty", f"{backup.id}.log")
    return Problem("Inconsistent", said, _as_backup(protocol, view, backup), "left behind", sides)


def _without_log(protocol: PrimaryBackup, view: NetworkView, holder: Server) -> str | Problem:
    empty = next((one for one in view.up(Server) if one.duty == EMPTY), None)
    if empty is None or not protocol.rejoin:
        return ""
    return (
        view.blocked(f"{empty.title} cannot become the backup", empty, [holder], kind="no backup")
        or f"{empty.title} has restarted and waits for the log of {holder.title} (state transfer)."
    )


def _running(view: NetworkView, with_log: list[Server]) -> str:
    for one in (one for one in with_log if one.id not in view.paused):
        peer = view.name_of(one.peer)
        if one.forwarded:
            update = value_of(one.forwarded[0])
            return (
                f"{one.title} has forwarded update {update} and takes over unless {peer} answers."
            )
        if one.waiting:
            update = value_of(one.waiting[0])
            return f"{one.title} has applied update {update} and waits for the Ack from {peer}."
    for client in view.up(Client):
        if client.doing:
            return f"{client.title} waits for the reply to update {value_of(client.doing)}."
    return ""


def _settled(protocol: PrimaryBackup, view: NetworkView, with_log: list[Server]) -> str:
    """No request is open."""
    applied = applied_in_words({one.title: one.log for one in with_log})
    clients, serving = view.up(Client), [one for one in with_log if one.duty != BACKUP]
    if not clients:
        down = with_verb((one.title for one in view.each(Client)), "is", "are")
        return f"{applied} {down} down."
    if not any(view.connected(one, server) for one in clients for server in with_log):
        return f"{applied} A new update would have to wait."
    if not serving:
        return f"{applied} The backup takes over at the next update."
    if serving[0].id in view.paused:
        return f"{applied} {serving[0].title} is paused."
    backup = view.get(serving[0].peer, Server)
    is_empty = backup.duty == EMPTY and backup.id not in view.down
    return as_far_as_fits(result_of(protocol, view), f"{backup.title} has no log." * is_empty)


def _pair(view: NetworkView) -> tuple[str, str] | None:
    """The ids of the primary and the backup, if both are up."""
    duties = {one.duty: one.id for one in view.up(Server)}
    return (duties[PRIMARY], duties[BACKUP]) if duties.keys() == {PRIMARY, BACKUP} else None


@try_this(
    "The primary crashes during an update",
    "situation~serves alone",
    "answered=holds",
    "kept=holds",
    saved="The primary crashed before it replied. The client asked the backup, which already "
    "had the update and took over.",
)
def primary_crashes(protocol: PrimaryBackup, view: NetworkView) -> list[str] | str:
    pair = _pair(view)
    return [f"crash:{pair[0]}@{pair[0]}~{pair[1]}.Copy"] if pair else NO_PAIR


@try_this(
    "The backup crashes",
    "situation~serves alone",
    "answered=holds",
    "kept=holds",
    saved="The backup crashed. The primary timed out waiting for the Ack, and confirmed the "
    "update alone.",
)
def backup_crashes(protocol: PrimaryBackup, view: NetworkView) -> list[str] | str:
    pair = _pair(view)
    return [f"crash:{pair[1]}@1"] if pair else NO_PAIR


@try_this("A partition isolates the primary", "kept=violated", "situation~Split brain")
def primary_isolated(protocol: PrimaryBackup, view: NetworkView) -> list[str] | str:
    pair = _pair(view)
    if not pair:
        return NO_PAIR
    return [f"cut:{pair[0]}/{','.join(one for one in view.nodes if one != pair[0])}@1"]
