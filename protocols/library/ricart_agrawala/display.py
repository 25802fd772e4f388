"""Ricart-Agrawala: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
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
    quantity,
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
    section_status,
)
from .._shared.mutex.entry_labels import entry_label
from .rules import Peer, Request

if TYPE_CHECKING:
    from . import RicartAgrawala


@step_label
def labels(protocol: RicartAgrawala, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.message and me.deferred != was.deferred:
        colour = request_colour(me.name_of(step.sender))
        # A traitor may have replied in advance, so the label says nothing about the reply.
        return Cell("", colour, HELD, f"queues the request{_priority(me, step.sender)}")
    if isinstance(step.message, Request) and me.clock < step.message.stamp:  # only with a bug
        return f"keeps clock value {me.clock}"
    return entry_label(step)


def _priority(me: Peer, requester: str) -> str:
    """Why the node goes first; empty if only a deliberate bug lets it."""
    theirs = me.deferred[requester]
    if me.section == INSIDE:
        return " while inside"
    if me.mutated("compares-clock"):
        return ""
    if me.stamp < theirs:
        return f": own timestamp {me.stamp} < {theirs}"
    wins_tie = me.stamp == theirs and requester in me.above
    return ": same timestamp, lower id" if wins_tie else ""


@step_quorum
def deciding_quorum(protocol: RicartAgrawala, step: Step) -> Quorum | None:
    """Lists the permissions with which a node enters."""
    return _permissions(step.after) if step.after.section == INSIDE != step.before.section else None


def _permissions(me: Peer) -> Quorum | None:
    """Returns None among two nodes, where a single answer is no quorum."""
    return Quorum("permissions", me.permissions, len(me.others)) if len(me.others) > 1 else None


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """With the timestamp of its request, which decides the order of the entries."""
    status = section_status(me.section, "every node's permission", request_colour(me.title))
    return status._replace(detail=f"timestamp {me.stamp}") if status.lasts else status


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For the permissions that are missing."""
    missing = me.missing_permissions()
    what = quantity(len(missing), "permission")
    return Waits(what, missing, _permissions(me)) if me.section == WAITING else None


@state_view(
    "Whose permission is missing?", columns="reply from", final="permission received",
    held="reply postponed", missing="no reply yet", gone="already used",
)  # fmt: skip
def replies(protocol: RicartAgrawala, view: Scene) -> Grid:
    """A row for each node's latest request."""
    peers = list(view.each(Peer))
    rows = {
        one.id: {other.id: cell for other in peers if (cell := _reply_cell(protocol, one, other))}
        for one in peers
    }
    notes = {p.id: f"timestamp {p.stamp}" for p in peers if p.section != OUTSIDE}
    caption = "A node enters when its row has every permission." if notes else "No node waits."
    return Grid(rows, {one.id: one.title for one in peers}, notes=notes, caption=caption)


def _reply_cell(protocol: RicartAgrawala, requester: Peer, other: Peer) -> Cell | None:
    colour, words = request_colour(requester.title), protocol.n <= WORDS_MAX_NODES
    if other.id in requester.permissions:
        if requester.section == OUTSIDE and not protocol.keep:
            return Cell("used" if words else "", colour, GONE)
        word = "in use" if requester.section == INSIDE else "given"
        return Cell(word if words else "✓", colour, FINAL)
    if requester.section != WAITING or other is requester:
        return None
    if other.deferred.get(requester.id) == requester.stamp:
        return Cell("later" if words else "–", colour)
    return Cell("none" if words else "?", state=MISSING)
