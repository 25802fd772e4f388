"""Ring election: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import Intervals, Lasting, Scene, Status, View, Waits, display_of, state_view
from protocols.services.election_result import LEADING, election_result, role_intervals

from .rules import HS, Member, Reply

if TYPE_CHECKING:
    from . import RingElection


@display_of(Reply).in_words
def reply_in_words(message: Reply, name_of: Callable[[str], str]) -> str:
    """The distance is a power of two."""
    steps = 2**message.phase
    reach = f"{steps} step{'s' * (steps > 1)}"
    return f"No node within {reach} on this side has a higher number than {message.number}"


@display_of(Member).shown_as
def member_shown_as(me: Member) -> Status:
    """A candidate is defeated as soon as it has seen a higher number."""
    colour = f"number {me.leader or me.number}"
    if me.leader == me.number:
        return LEADING._replace(colour=colour)
    if me.leader and me.mutated("cloned"):  # the number may belong to two nodes
        return Status(f"follows number {me.leader}", colour=colour)
    if me.leader:
        return Status(f"follows {me.name_of(me.leader)}", colour=colour)
    if me.beaten or not me.candidate:
        return Status("defeated" if me.beaten else "idle")
    if me.protocol.algorithm == HS:
        phase = f"phase {me.phase}"
        return Status("candidate", phase, Lasting.WAITING, "probes both sides", colour)
    return Status("candidate", "", Lasting.WAITING, "waits for its own number", colour)


@display_of(Member).waits_for
def member_waits_for(me: Member) -> Waits | None:
    """For its own number or replies as a candidate, else for the announcement."""
    if me.leader or not (me.candidate or me.beaten):
        return None
    if me.protocol.algorithm == HS and not me.beaten:
        return Waits(f"{2 - len(me.replies)} of 2 replies", (me.before, me.after))
    return Waits("the announcement" if me.beaten else "its own number", (me.before,))


def result_of(protocol: RingElection, view: View) -> str:
    """Which node leads, and whether the others follow it."""
    return election_result(view, [one for one in view.up(Member) if one.leader == one.number])


@state_view("Who is still a candidate?", final="elected")
def candidates(protocol: RingElection, view: Scene) -> Intervals:
    """A candidate does not learn that another node has discarded its number."""
    return role_intervals(view)
