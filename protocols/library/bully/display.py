"""Bully election: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    Arrow,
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
    state_view,
    step_label,
)

from .._shared.election.election_result import LEADING, election_result, role_intervals
from .narration import awaited
from .rules import A_COORDINATOR, AN_OK, NOTHING, Coordinator, Election, Ok, Peer

if TYPE_CHECKING:
    from . import Bully


def _drawn_as(message: Message, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=sending.name_of(sending.sender))


for _kind in (Election, Ok, Coordinator):
    display_of(_kind).drawn_as(_drawn_as)


@message_phase
def phases(protocol: Bully, message: Message, sending: Sending) -> Phase | None:
    if isinstance(message, Ok) and sending.sender == str(protocol.n):
        return None  # the highest node announces itself in the same step
    if isinstance(message, Election | Ok):
        return Phase("Election", "is a higher node alive?")
    if isinstance(message, Coordinator) and sending.is_lie and sending.sender != str(protocol.n):
        return Phase("Announcement", "a node claims to have won")
    if isinstance(message, Coordinator):
        return Phase("Announcement", "the winner tells the others")
    return Phase("Leader checks", "followers ask their leader")


@step_label
def labels(protocol: Bully, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.timer == "answer":
        return Cell("", me.title, FINAL, "gets no Ok and wins")
    if step.timer == "join":
        return "joins" if me.above else Cell("", me.title, FINAL, "joins and wins")
    if not me.above and step.message and was.leader is None and me.leader == me.id:
        is_new = protocol.newcomers and not was.is_electing()
        return Cell("", me.title, FINAL, "joins and wins" if is_new else "is the highest and wins")
    if not me.above and (step.request or isinstance(step.message, Election | Coordinator)):
        return Cell(
            "", me.title, FINAL, "starts an election and wins" if step.request else "wins again"
        )
    if was.leader in me.above and me.leader == me.id:
        return Cell("", me.title, FINAL, f"suspects {me.name_of(was.leader)} and wins")
    if step.request:
        return None if was.is_electing() else "starts an election"
    if step.timer == "here":
        return f"{me.name_of(was.leader)} does not answer as leader"
    return "" if step.timer == "check" else _change_of_role(was, me)


def _change_of_role(was: Peer, me: Peer) -> str | None:
    if was.electing == AN_OK and me.electing == A_COORDINATOR:
        return "waits for Coordinator"
    return "steps down" if was.leader == me.id and me.leader in me.above else None


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """Leader, follower, or one of the two steps of an election."""
    if me.leader == me.id:
        return LEADING._replace(colour=me.title)
    if me.leader:
        leader = me.name_of(me.leader)
        return Status(f"follows {leader}", colour=leader)
    if me.electing == AN_OK:
        return Status("candidate", "", Lasting.WAITING, "waits for an Ok", me.title)
    if me.electing == A_COORDINATOR:
        return Status("waiting", "no leader yet", Lasting.WAITING, "a higher node has sent Ok")
    is_newcomer = len(me.above) < me.protocol.newcomers
    return Status("not joined" if is_newcomer else "no leader")


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """For a node with a higher id, during an election."""
    return None if me.electing == NOTHING else Waits(awaited(me), me.above)


def result_of(protocol: Bully, view: View) -> str:
    """Which node leads, and whether the others follow it."""
    return election_result(view, protocol.live_leaders(view))


@state_view("Who follows whom?", final="considers itself the leader", missing="knows no leader")
def leaders(protocol: Bully, view: Scene) -> Intervals:
    """A colour stands for the node that leads or tries to."""
    return role_intervals(view)
