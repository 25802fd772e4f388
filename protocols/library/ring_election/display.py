"""Ring election: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    Cell,
    Intervals,
    Lasting,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
)

from .._shared.election.election_result import LEADING, election_result, role_intervals
from .._shared.election.election_ring import ring_label
from .rules import HS, Elected, Election, Member, Probe, Reply

if TYPE_CHECKING:
    from . import RingElection


@display_of(Reply).in_words
def reply_in_words(message: Reply, name_of: Callable[[str], str]) -> str:
    """The distance is a power of two."""
    reach = quantity(2**message.phase, "step")
    return f"No node within {reach} on this side has a higher number than {message.number}"


@message_phase
def phases(protocol: RingElection, message: Message, sending: Sending) -> Phase | None:
    match message:
        case Election():
            return Phase("Comparing numbers", "only higher ones go on")
        case Probe(phase=phase) | Reply(phase=phase):
            return Phase(f"Phase {phase}", f"probes go {quantity(2**phase, 'step')}")
        case Elected(number=number):
            return Phase("Announcement", f"names number {number}", f"number {number}")
        case _:
            return None


@step_label
def labels(protocol: RingElection, step: Step) -> Cell | str | None:
    was, me, message = step.before, step.after, step.message
    if isinstance(message, Election | Probe) and int(message.number) < int(me.number):
        is_current = message.instance == was.instance and was.is_participant()
        discards = is_current and not me.mutated("forwards-lower")
        number = f"number {message.number}"
        return Cell("", number, GONE, f"discards {number}") if discards else None
    if label := ring_label(step):
        return label
    if isinstance(message, Elected) and me.leader and me.leader != was.leader:
        return Cell("", f"number {me.leader}", FINAL, "learns the leader")
    is_defeated = message and was.candidate and me.beaten and not was.beaten
    return Cell(state=GONE, note="is defeated") if is_defeated else None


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
    roles = role_intervals(view)
    acks = "Only a node's first message gets an Ack, which shows that the next node is up."
    return replace(roles, caption=roles.caption or acks) if protocol.skips() else roles
