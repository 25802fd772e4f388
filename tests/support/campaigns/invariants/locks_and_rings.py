"""What the retries of the lease, and the skipping of nodes in a ring, rely on."""

from protocols.library._shared.election.election_ring import RingMember
from protocols.library.lease.rules import LOCK, STORAGE, Client, LockService, Storage
from protocols.library.token_ring.rules import Station


def one_change_for_each_token(protocol, view):
    """All writes with one fencing token have the same value, also those not yet sent."""
    planned = [(one.token, one.wish) for one in view.honest(Client) if one.token]
    values = {}
    for token, value in (*view.get(STORAGE, Storage).writes, *planned):
        if values.setdefault(token, value) != value:
            return f"The values {values[token]} and {value} share fencing token {token}."
    return None


def numbers_of_changes_never_fall(protocol, view):
    """A client has left every change before the latest one that the lock service knows."""
    known = view.get(LOCK, LockService).numbers
    for one in view.honest(Client):
        if one.number < known.get(one.id, 0):
            return f"{one.title} is back at change {one.number} after change {known[one.id]}."
    return None


def one_token(protocol, view):
    """The nodes hold at most one token."""
    held = [number for one in view.honest(Station) for number in one.hand]
    return f"The nodes hold the tokens {held}." if held[1:] else None


def only_crashed_stations_are_dead(protocol, view):
    """A node that has never crashed is not declared dead."""
    for one in view.honest(Station):
        if wronged := sorted(set(one.dead) - view.faulty):
            return f"{one.title} has declared the nodes {wronged} dead, which never crashed."
    return None


def only_crashed_members_are_skipped(protocol, view):
    """A number that returns has passed every node that has never crashed."""
    for one in view.honest(RingMember):
        skipped = (*one.above, *one.below)[: one.skipped]
        if wronged := sorted(set(skipped) - view.faulty):
            return f"{one.title} has skipped the nodes {wronged}, which never crashed."
    return None


INVARIANTS = {
    "lease": (one_change_for_each_token, numbers_of_changes_never_fall),
    "token-ring": (one_token, only_crashed_stations_are_dead),
    "ring-election": (only_crashed_members_are_skipped,),
    "peterson-ring": (only_crashed_members_are_skipped,),
}
