"""Two-phase commit: what the page shows of messages and nodes, and its state view."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    Arrow,
    Cell,
    Grid,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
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
    NO,
    PREPARED,
    VERB,
    WORKING,
    Vote,
    vote_and_outcome,
)
from .._shared.commit.transactions import latest_transaction, site_label
from .._shared.commit.unanimity import all_of
from .rules import END, Ack, Coordinator, Decision, DecisionReq, Participant, Prepare

if TYPE_CHECKING:
    from . import TwoPhaseCommit


@display_of(Decision).drawn_as
def decision_drawn_as(message: Decision, sending: Sending) -> Arrow:
    colour = COLOUR[COMMITTED if message.decision == VERB[COMMITTED] else ABORTED]
    return Arrow(message.decision, colour, reply=isinstance(sending.cause, DecisionReq))


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    colour = sending.cause.drawn_as(sending).colour if sending.cause else ""
    return Arrow("Ack", colour, reply=True)


@message_phase
def phases(protocol: TwoPhaseCommit, message: Message, sending: Sending) -> Phase:
    if isinstance(message, Prepare | Vote):
        return Phase("Voting")
    if isinstance(message, DecisionReq):
        return Phase(
            "Asking for the decision", "sites in doubt ask the others", replaces_label=True
        )
    return Phase("Decision", f"of transaction {message.instance}")


@step_label
def labels(protocol: TwoPhaseCommit, step: Step) -> str | Cell | None:
    if step.timer == "written":
        return "logs the decision" if step.after.log != step.before.log else ""
    if isinstance(step.message, Prepare) and step.after.state == PREPARED != step.before.state:
        return Cell("", COLOUR[COMMITTED], note="logs the yes vote")
    label = site_label(step)
    is_from_site = isinstance(step.message, Decision) and step.sender != COORDINATOR
    if label and is_from_site and not step.after.other_logs:  # else the number matters more
        state = step.after.state
        return Cell("", COLOUR[state], FINAL, f"learns from a site and {VERB[state]}s")
    return label


@step_quorum
def quorums(protocol: TwoPhaseCommit, step: Step) -> Quorum | None:
    """Finds the votes with which the coordinator commits, and the Acks that let it forget."""
    was, me = step.before, step.after
    if not isinstance(me, Coordinator):
        return None
    if isinstance(step.message, Vote) and me.state == COMMITTED != was.state:
        return all_of("yes votes", me.others)
    if isinstance(step.message, Ack) and END in me.log and END not in was.log:
        return all_of("Acks", _informed(me))
    return None


def _informed(coordinator: Coordinator) -> list[str]:
    """Lists the participants that get the decision: after a restart, all of them."""
    return [site for site in coordinator.others if coordinator.votes.get(site) != NO]


@display_of(Coordinator).waits_for
def coordinator_waits_for(me: Coordinator) -> Waits | None:
    """First for votes, then for confirmations."""
    if me.state == WORKING:
        missing = tuple(one for one in me.others if one not in me.votes)
        votes = all_of("yes votes", me.others, missing)
        return Waits(f"{len(missing)} of {len(me.others)} votes", missing, votes)
    if me.unconfirmed and me.protocol.acks:
        informed = _informed(me)
        what = f"{len(me.unconfirmed)} of {len(informed)} confirmations"
        return Waits(what, tuple(me.unconfirmed), all_of("Acks", informed, me.unconfirmed))
    return None


@display_of(Participant).waits_for
def participant_waits_for(me: Participant) -> Waits | None:
    """First for Prepare, then for the decision."""
    if me.state == WORKING:
        return Waits("Prepare", (COORDINATOR,))
    return Waits("the decision", me.others) if me.state == PREPARED else None


@state_view("Who knows the outcome?", final="outcome in its log on disk")
def outcomes(protocol: TwoPhaseCommit, view: Scene) -> Grid:
    """A crashed node keeps its row, because its log survives."""
    view, number = latest_transaction(view, Prepare)
    columns = {"vote": "vote", "outcome": "outcome"}
    in_doubt = any(one.state == PREPARED for one in view.up(Participant))
    caption = "A site in doubt must not decide alone." if in_doubt else ""
    notes = {one.id: "" for one in view.up(Participant)}  # the cell already says “in doubt”
    return Grid(vote_and_outcome(view), columns, notes=notes, caption=f"{number} {caption}".strip())
