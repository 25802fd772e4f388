"""What recovery and later transactions rely on in atomic commit, and catch-up in Redis Sentinel."""

from protocols.library._shared.commit.atomic_commitment import COORDINATOR, DONE, PREPARED
from protocols.library._shared.commit.transactions import TransactionSite
from protocols.library.sentinel.server import Server
from protocols.library.three_phase_commit.states import LOST, PRE


def no_doubt_about_other_transactions(protocol, view):
    """A node has not voted yes in a transaction that it has skipped or left undecided."""
    for one in view.honest(TransactionSite):
        for number, log in one.other_logs.items():
            if PREPARED in log and set(log).isdisjoint(DONE):
                return f"{one.title} has left transaction {number} in doubt."
    return None


def precommit_begins_at_the_coordinator(protocol, view):
    """No participant has PreCommit unless the coordinator has logged it."""
    coordinator = view.get(COORDINATOR, TransactionSite)
    for one in view.honest(TransactionSite):
        if one.instance == coordinator.instance and PRE in one.log and PRE not in coordinator.log:
            return f"{one.title} has a PreCommit that the Coordinator has not logged."
    return None


def askers_have_restarted(protocol, view):
    """A node that waits for the answer to its Inquiry has restarted, and leads no other node."""
    sites = view.honest(TransactionSite)
    questions = {(asker, one.instance) for one in sites for asker in one.asked}
    for one in view.up(TransactionSite):
        takes_part = one.state != LOST or one.followers or one.awaited
        if (one.id, one.instance) in questions and not one.decided and takes_part:
            return f"{one.title} has asked for the outcome, but can still decide by itself."
    return None


def same_write_same_prefix(protocol, view):
    """Servers that have the same write have the same writes before it."""
    before = {}
    for one in view.honest(Server):
        for previous, write in zip(["", *one.data], one.data, strict=False):
            if before.setdefault(write, previous) != previous:
                return f"{one.title} has {write} after “{previous}”, not after “{before[write]}”."
    return None


INVARIANTS = {
    "two-phase-commit": (no_doubt_about_other_transactions,),
    "three-phase-commit": (
        no_doubt_about_other_transactions,
        precommit_begins_at_the_coordinator,
        askers_have_restarted,
    ),
    "sentinel": (same_write_same_prefix,),
}
