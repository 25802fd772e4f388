"""Lamport's mutual exclusion: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    Arrow,
    Cell,
    Grid,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Waits,
    display_of,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.mutex.critical_section import (
    INSIDE,
    WAITING,
    WORDS_MAX_NODES,
    FromRequester,
    request_colour,
    section_notes,
    section_status,
)
from .._shared.mutex.entry_labels import entry_label
from .rules import Peer, Release

if TYPE_CHECKING:
    from . import LamportMutex


@display_of(Release).drawn_as
def release_drawn_as(message: Release, sending: Sending) -> Arrow:
    """The timestamp of a false Release is true, and would leave no room for the tag “lie”."""
    arrow = FromRequester.drawn_as(message, sending)
    return arrow._replace(label="Release") if sending.is_lie else arrow


@step_label
def labels(protocol: LamportMutex, step: Step) -> Cell | str | None:
    return entry_label(step)


@step_quorum
def deciding_quorum(protocol: LamportMutex, step: Step) -> Quorum | None:
    """Lists the nodes whose later timestamps let a node enter."""
    has_entered = step.after.section == INSIDE != step.before.section
    return _later_timestamps(step.after) if has_entered else None


def _later_timestamps(me: Peer) -> Quorum | None:
    """Returns None if the node needs only a single answer, or none because of a bug."""
    if len(me.others) == 1 or me.protocol.mutated("no-waiting"):
        return None
    silent = me.silent_since(me.own_request())
    heard = [other for other in me.others if other not in silent]
    return Quorum("later timestamps", heard, len(me.others))


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """A waiting node needs the first place in its queue, and then later timestamps."""
    first = bool(me.queue) and me.queue[0][1] == me.id
    awaited = "later timestamps" if first else "first place in its queue"
    status = section_status(me.section, awaited, request_colour(me.title))
    place = me.place()
    return status._replace(detail=f"timestamp {place[0]}") if place else status


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For later timestamps, or for the release of the first request in the queue."""
    if me.section != WAITING:
        return None
    if silent := me.awaited():
        what = f"{quantity(len(silent), 'message')} newer than its request"
        return Waits(what, silent, _later_timestamps(me))
    return Waits("a release", (me.queue[0][1],))


def _queue_cells(me: Peer) -> dict[int, Cell]:
    """Its queue by place, from 1."""
    cells = {}
    for place, (stamp, node) in enumerate(me.queue, 1):
        state = FINAL if node == me.id and me.section == INSIDE else HELD
        colour = request_colour(me.name_of(node))
        if me.protocol.n <= WORDS_MAX_NODES:
            cells[place] = Cell(me.name_of(node), colour, state, f"timestamp {stamp}")
        else:
            cells[place] = Cell(f"N{node} t{stamp}", colour, state)
    return cells


@state_view("Who is first in each queue?", columns="place", held="request", final="has entered")
def queues(protocol: LamportMutex, view: Scene) -> Grid:
    """The columns are fixed, because the first places must not fold away."""
    rows = view.by_node(Peer, _queue_cells)
    longest = max(map(len, rows.values()))
    places = {place: str(place) for place in range(1, max(longest, protocol.n) + 1)}
    caption = "Each queue is sorted by timestamp." if longest else "All queues are empty."
    if longest and protocol.n > WORDS_MAX_NODES:
        caption = "N0 t1 means a request of Node 0 with timestamp 1."
    return Grid(rows, places, notes=section_notes(view, Peer), caption=caption)
