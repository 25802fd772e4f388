"""What two- and three-phase commit share about a site that sends the opposite of its vote."""

from __future__ import annotations

from protocols.kernel import Lie, Message, NetworkView, Problem

from .atomic_commitment import ABORTED, COORDINATOR, NO, PREPARED, YES, Vote
from .transactions import TransactionSite


def with_opposite_vote(lie: Lie, question: Message) -> list[tuple[str, Message]]:
    """The honest Vote with no for yes, and yes for no.

    A site that votes no is not told the outcome. Without the question, it would time out.
    """
    message = lie.message
    assert isinstance(message, Vote)
    if message.vote == NO:
        return [(lie.to, message.but(vote=YES))]
    return [(lie.to, message.but(vote=NO)), (lie.to, question)]


def false_no_voters(view: NetworkView) -> list[str]:
    """The sites whose false no in the latest transaction has arrived."""
    latest = view.get(COORDINATOR, TransactionSite).instance
    arrived = (
        one for one in view.lies(Vote) if one.fate == "delivered" and one.message.instance == latest
    )
    return [one.sender for one in arrived if one.message.vote == NO]


def needless_abort(view: NetworkView) -> Problem | None:
    """No property forbids an abort, even if every site has logged a yes vote."""
    coordinator, voters = view.get(COORDINATOR, TransactionSite), false_no_voters(view)
    if not voters or ABORTED not in (*coordinator.log, coordinator.state):
        return None
    sites = (view.get(one, TransactionSite) for one in coordinator.others)
    if not all(one.instance == coordinator.instance and PREPARED in one.log for one in sites):
        return None
    aborts = f"Every site can commit, but transaction {coordinator.instance} aborts"
    said = f"{aborts}: {view.name_of(voters[0])} has sent a no instead of its yes."
    sides = (f"{voters[0]}.log", f"{COORDINATOR}.state")
    return Problem("Lost", said, kind="needless abort", subjects=sides)
