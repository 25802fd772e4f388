"""Three-phase commit: what the page shows of messages and nodes, and its state view."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    MISSING,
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
    Waits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.commit.atomic_commitment import (
    ABORTED,
    COLOUR,
    COMMITTED,
    COORDINATOR,
    PREPARED,
    WORKING,
    Vote,
    vote_and_outcome,
)
from .._shared.commit.transactions import TransactionSite, latest_transaction, site_label
from .._shared.commit.unanimity import all_of
from .rules import (
    Abort,
    Ack,
    CanCommit,
    Coordinator,
    DoCommit,
    Inquiry,
    Leader,
    Participant,
    PreCommit,
    State,
    StateReq,
)
from .states import LOST, PRE, SITUATION

if TYPE_CHECKING:
    from . import ThreePhaseCommit


@display_of(Abort).drawn_as
def abort_drawn_as(message: Abort, sending: Sending) -> Arrow:
    return Arrow(message.kind, COLOUR[ABORTED], reply=isinstance(sending.cause, Inquiry))


@display_of(DoCommit).drawn_as
def do_commit_drawn_as(message: DoCommit, sending: Sending) -> Arrow:
    return Arrow(message.kind, COLOUR[COMMITTED], reply=isinstance(sending.cause, Inquiry))


@display_of(State).in_words
def state_in_words(message: State, name_of: Callable[[str], str]) -> str:
    """The state as a clause."""
    return f"I have {SITUATION[message.what]}"


@display_of(State).drawn_as
def state_drawn_as(message: State, sending: Sending) -> Arrow:
    label = "restarted" if message.what == LOST else SITUATION[message.what]
    colour = COLOUR.get(COMMITTED if message.what == PRE else message.what, "")
    return Arrow(label, colour, reply=True)


@message_phase
def phases(protocol: ThreePhaseCommit, message: Message, sending: Sending) -> Phase:
    if isinstance(message, CanCommit | Vote):
        return Phase("Voting")
    if isinstance(message, PreCommit | Ack):
        return Phase("Pre-commit", "all have voted yes")
    if isinstance(message, StateReq | State):
        return Phase("Termination protocol", "a site takes over")
    if isinstance(message, Inquiry):
        return Phase("Asking for the decision", replaces_label=True)
    return Phase("Decision", f"of transaction {message.instance}")


@step_label
def labels(protocol: ThreePhaseCommit, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if me.state == PRE != was.state:
        return Cell("", COLOUR[COMMITTED], note="precommits")
    has_states = isinstance(step.message, State) or step.timer == "states"
    aborts = was.instance == me.instance and (was.state, me.state) == (PREPARED, ABORTED)
    if has_states and aborts and set(me.heard.values()) <= {PREPARED, LOST}:
        which = f" transaction {me.instance}" * (me.instance > 1)
        return Cell("", COLOUR[ABORTED], FINAL, f"finds no PreCommit: aborts{which}")
    return site_label(step) or ("times out and takes over" if step.timer == "lead" else None)


@step_quorum
def quorums(protocol: ThreePhaseCommit, step: Step) -> Quorum | None:
    """Finds the votes that lead to PreCommit, and the Acks that lead to the commit.

    The termination protocol has no quorum: it decides with any number of states.
    """
    was, me = step.before, step.after
    if isinstance(step.message, Vote) and (was.state, me.state) == (WORKING, PRE):
        return all_of("yes votes", me.others)
    if isinstance(step.message, Ack) and (was.state, me.state) == (PRE, COMMITTED):
        return all_of("Acks", _asked_for_acks(was))
    return None


def _asked_for_acks(leader: Leader) -> Sequence[str]:
    """Lists the receivers of its PreCommit; none while a participant asks for states."""
    if not isinstance(leader, Participant):
        return leader.others
    in_doubt = [site for site in leader.followers if leader.heard.get(site) == PREPARED]
    return in_doubt if {*leader.awaited} <= {*in_doubt} else []


@display_of(Leader).shown_as
def leader_shown_as(me: Leader) -> Status:
    """Adds the states that two-phase commit does not have, and the takeover."""
    if me.state == LOST:
        return Status("restarted", lasts=Lasting.WAITING, reason="waits for the outcome")
    if me.awaited and me.id != COORDINATOR:
        reason = "waits for Acks" if me.followers else "asks the others for states"
        return Status("taking over", lasts=Lasting.HOLDING, reason=reason)
    if me.state == PRE:
        return Status("precommitted", colour=COLOUR[COMMITTED])  # a bar would look like “in doubt”
    return TransactionSite.shown_as(me)


@display_of(Coordinator).waits_for
def coordinator_waits_for(me: Coordinator) -> Waits | None:
    """First for votes, then for Acks."""
    what = "Acks" if me.state == PRE else "votes"
    known = f"{len(me.awaited)} of {len(me.others)} {what}"
    quorum = all_of("Acks" if me.state == PRE else "yes votes", me.others, me.awaited)
    return Waits(known, tuple(me.awaited), quorum) if me.awaited else None


@display_of(Participant).waits_for
def participant_waits_for(me: Participant) -> Waits | None:
    """For the coordinator, or for those it leads."""
    if me.awaited:
        what = "Acks" if me.followers else "states"
        acks = all_of("Acks", _asked_for_acks(me), me.awaited)
        return Waits(f"{len(me.awaited)} {what}", tuple(me.awaited), acks)
    word = {WORKING: "CanCommit", PREPARED: "PreCommit", PRE: "DoCommit", LOST: "the outcome"}
    return Waits(word[me.state]) if me.state in word else None


@state_view("How far has each node come?", final="decided", missing="not reached")
def progress(protocol: ThreePhaseCommit, view: Scene) -> Grid:
    """A crashed node keeps its row, because its log survives."""
    view, number = latest_transaction(view, CanCommit)
    rows = vote_and_outcome(view)
    for one in view.each(Leader):
        rows[one.id][PRE] = Cell("✓", COLOUR[COMMITTED]) if PRE in one.log else Cell(state=MISSING)
        if PRE in one.log and rows[one.id]["outcome"].state == MISSING:
            rows[one.id]["outcome"] = Cell("unknown", state=MISSING)  # no longer “in doubt”
    return Grid(rows, {"vote": "vote", PRE: "PreCommit", "outcome": "outcome"}, caption=number)
