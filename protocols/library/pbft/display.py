"""PBFT: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Cell,
    Grid,
    Lasting,
    Scene,
    Status,
    Tally,
    View,
    Waits,
    display_of,
    quantity,
    state_view,
)
from protocols.services import byzantine_replication

from .constants import named
from .rules import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange

if TYPE_CHECKING:
    from . import PBFT


@display_of(PrePrepare).in_words
def pre_prepare_in_words(message: PrePrepare, name_of: Callable[[str], str]) -> str:
    return (
        f"In view {message.view}, sequence number {message.number} belongs to {named(message.op)}"
    )


@display_of(Prepare).in_words
def prepare_in_words(message: Prepare, name_of: Callable[[str], str]) -> str:
    return f"I accept sequence number {message.number} for {named(message.op)}"


@display_of(Commit).in_words
def commit_in_words(message: Commit, name_of: Callable[[str], str]) -> str:
    return f"I have prepared {named(message.op)} with sequence number {message.number}"


@display_of(ViewChange).in_words
def view_change_in_words(message: ViewChange, name_of: Callable[[str], str]) -> str:
    proofs = [f"{named(op)} with sequence number {number}" for number, _, op in message.prepared]
    have = " and ".join(proofs) or "no operation"
    return f"I ask for a change to view {message.view}, and I have prepared {have}"


@display_of(NewView).in_words
def new_view_in_words(message: NewView, name_of: Callable[[str], str]) -> str:
    have = f"{len(message.wanted)} replicas have asked for view {message.view}"
    return f"I begin view {message.view} as the new primary, because {have}"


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
        return me._next_needed() if me.pending else None
    missing = tuple(one for one in me.replicas if one not in held)
    more = max(0, me.protocol.quorum - len(held))
    requests = f"{quantity(more, 'more request')} for view {me.view}"
    return Waits(requests if more else f"view {me.view} to begin", missing)


def result_of(protocol: PBFT, view: View) -> str:
    """What is executed, and the new primary after a view change."""
    executed = byzantine_replication.executed_in_words(view)
    newest = max(view.honest(Replica), key=lambda one: one.entered, default=None)
    if newest is None or not newest.entered:
        return executed
    primary = newest.name_of(newest.primary(newest.entered))
    return f"{primary} took over. {executed}"


@state_view("Who has a quorum?", held="voter", final="quorum reached")
def quorum_votes(protocol: PBFT, view: Scene) -> Tally:
    """Each replica's current sequence number, in its own view."""
    rows, notes, asking = {}, {}, []
    for one in view.each(Replica):
        number = one.current_number()
        op = one.accepted.get((one.view, number))
        rows[one.id] = (Cell(op, op) if op else Cell(state=MISSING), one.matching_votes(number))
        if one.view == one.entered:
            notes[one.id] = f"view {one.view}, no. {number}"
        else:
            requests = f"{len(one.wanted.get(one.view, ()))} of {protocol.quorum}"
            asking.append(f"{one.title} has {requests} requests for view {one.view}.")
    return Tally(rows, notes=notes, caption=asking[0] if asking else "")


@state_view(
    "What has each replica executed?", final="executed", held="committed",
    gone="lost in a crash", keep=GONE,
)  # fmt: skip
def executions(protocol: PBFT, view: Scene) -> Grid | None:
    """Appears with the first commit."""
    rows: dict[int, dict[str, Cell]] = {}
    for one in view.each(Replica):
        for number, op in (one.committed | dict(enumerate(one.executed, 1))).items():
            state = FINAL if number <= len(one.executed) else HELD
            rows.setdefault(number, {})[one.id] = Cell(op, op, state, derived=True)
    moments = {
        (number, op): Cell(op, op, FINAL, f"first to commit {op} as number {number}")
        for one in view.honest(Replica)
        for number, op in one.committed.items()
    }
    columns = {one.id: one.title for one in view.each(Replica)}
    titles = {number: f"No. {number}" for number in rows}
    grid = Grid(dict(sorted(rows.items())), columns, titles=titles, moments=moments)
    return grid if rows else None
