"""Maekawa: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Cell,
    Grid,
    Quorum,
    Scene,
    Status,
    Step,
    Waits,
    display_of,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.mutex.critical_section import (
    INSIDE,
    OUTSIDE,
    WAITING,
    WORDS_MAX_NODES,
    request_colour,
    section_notes,
    section_status,
)
from .._shared.mutex.entry_labels import entry_label
from .narration import needed_locks
from .rules import Locked, Peer, Request

if TYPE_CHECKING:
    from . import Maekawa

SIGNS = {
    "!": "“!” marks a lock that its owner has asked back.",
    "G": "“G”: the lock is granted to this node, which does not hold it.",
}


@step_label
def labels(protocol: Maekawa, step: Step) -> Cell | str | None:
    """No arrow shows what happens to a node's own lock, so the labels say it."""
    was, me = step.before, step.after
    if step.request and (was.section, me.section) == (OUTSIDE, WAITING):
        if me.id in me.locks:
            return "requests, takes its own lock"
        return "requests and awaits its own lock"
    if isinstance(step.message, Locked) and was.section == OUTSIDE and was.stamp:
        return "ignores it: has left"
    if isinstance(step.message, Request) and len(me.queue) > len(was.queue):
        requester = me.name_of(step.sender)
        return Cell("", request_colour(requester), HELD, f"queues {requester}")
    label = entry_label(step)
    if isinstance(label, Cell) and me.section == INSIDE:
        if me.id not in was.locks:
            return label._replace(note="gets its own lock and enters")
        return label._replace(note=f"enters with all {len(me.quorum)} locks")
    return label


@step_quorum
def deciding_quorum(protocol: Maekawa, step: Step) -> Quorum | None:
    """Lists the locks with which a node enters."""
    return _locks(step.after) if step.after.section == INSIDE != step.before.section else None


def _locks(me: Peer) -> Quorum:
    return Quorum("locks", me.locks, len(me.quorum))


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """How many locks a requesting node has, or which node has the lock of an idle node."""
    status = section_status(me.section, "all locks of its quorum", request_colour(me.title))
    if status.lasts:
        return status._replace(detail=f"{len(me.locks)} of {needed_locks(me)}")
    if me.lent is None:
        return status
    holder = me.name_of(me.lent[1])
    return Status(f"locked for {holder}", colour=request_colour(holder))


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For the missing locks; if its own lock is missing, for the node that has it."""
    if me.section != WAITING:
        return None
    missing = {one for one in me.quorum if one not in me.locks}
    if me.lent is not None and me.id in missing:
        missing.add(me.lent[1])
    what = f"{len(me.quorum) - len(me.locks)} more of {len(me.quorum)} locks"
    return Waits(what, tuple(other for other in me.others if other in missing), _locks(me))


@state_view(
    "Who holds which lock?", columns="lock of", final="holds the lock", held="queued for it",
    missing="in its quorum, not held",
)  # fmt: skip
def held_locks(protocol: Maekawa, view: Scene) -> Grid:
    """A row has a cell for each member of the node's quorum."""
    peers = {one.id: one for one in view.each(Peer)}
    rows = {
        node: {lock: _lock_cell(protocol, one, peers[lock]) for lock in one.quorum}
        for node, one in peers.items()
    }
    is_large = protocol.n > WORDS_MAX_NODES
    if view.faulty or any(map(view.dropped, peers)):  # otherwise such a lock is only on its way
        for lock, owner in peers.items():
            node = owner.lent[1] if owner.lent else ""
            if node and node not in view.traitors and lock not in peers[node].locks:
                rows[node][lock] = Cell("G" if is_large else "granted", state=MISSING)
    shown = {cell.text for row in rows.values() for cell in row.values()}
    caption = " ".join(meaning for sign, meaning in SIGNS.items() if sign in shown)
    caption = caption or "A node enters with all locks of its row, including its own."
    columns = {node: node if is_large else one.title for node, one in peers.items()}
    return Grid(rows, columns, notes=section_notes(view, Peer), caption=caption)


def _lock_cell(protocol: Maekawa, requester: Peer, owner: Peer) -> Cell:
    colour, words = request_colour(requester.title), protocol.n <= WORDS_MAX_NODES
    if owner.id in requester.locks:
        if owner.asked_back and owner.lent == (requester.stamp, requester.id):
            return Cell("asked back" if words else "!", colour, FINAL)
        return Cell("holds" if words else "✓", colour, FINAL)
    if any(node == requester.id for _, node in owner.queue):
        return Cell("queued" if words else "Q", colour)
    return Cell(state=MISSING)
