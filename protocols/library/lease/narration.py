"""Lease: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Reason, quantity

if TYPE_CHECKING:
    from .rules import Client, Granted, LockService, Refused, Storage, Write

LOCKING = "Kleppmann 2016: write only with the lock, and release the lock afterwards"
GRANT = "Kleppmann 2016: the lock service gives the lock to only one client at a time"
CARRY = "Kleppmann 2016: every write carries the fencing token of its lease"
LEASE = "Gray, Cheriton 1989: a lease expires by itself, even if its holder has crashed"
TOKEN = "Kleppmann 2016: each lease gets a higher fencing token than the last one"  # noqa: S105
FENCE = "Kleppmann 2016: the storage rejects a write if it has seen a higher fencing token"


def why_still_busy(me: Client) -> Explanation:
    busy = f"{me.title} is still busy with its change to the value {me.wish}."
    return Explanation(narration=busy)


def why_acquire(me: Client) -> Explanation:
    return Explanation(f"{me.title} needs the lock before it writes the value {me.wish}", LOCKING)


def why_hold_lease(me: Client) -> Explanation:
    return Explanation(f"{me.title} now has {_granted(me)}, with fencing token {me.token}", TOKEN)


def why_ignore_needless_grant(me: Client) -> Explanation:
    if me.token is None:
        return Explanation(narration=f"{me.title} does not need the lock any more.")
    return Explanation(narration=f"{me.title} already has fencing token {me.token} and keeps it.")


def why_ignore_old_grant(me: Client, granted: Granted) -> Explanation:
    why = f"this lease was granted for an earlier change of {me.title}"
    ignores = f"{me.title} ignores the old lease with fencing token {granted.token}."
    return Explanation(why, narration=ignores)


def why_set_work_timer(me: Client) -> str:
    return f"the change of {me.title} takes {quantity(me.protocol.work, 'tick')}"


def why_write(me: Client) -> Explanation:
    why = f"{me.title} has finished its change, and its lease has fencing token {me.token}"
    return Explanation(why, CARRY)


def why_release(me: Client) -> Explanation:
    return Explanation(f"{me.title} has finished its change", LOCKING)


def why_acquire_again(me: Client, refused: Refused) -> Explanation:
    late = f"fencing token {refused.token} is lower than {refused.newest}"
    return Explanation(f"{late}, so {me.title} needs a new lease", LOCKING)


def why_set_retry_timer(me: Client) -> str:
    return f"{me.title} repeats its message if no answer arrives in time"


def why_repeat_acquire(me: Client) -> Explanation:
    why = f"the lock service has not answered for {quantity(me.protocol.retry, 'tick')}"
    return Explanation(why, LOCKING, f"{me.title} times out and asks for the lock again.")


def why_repeat_write(me: Client) -> Explanation:
    why = f"the storage has not answered for {quantity(me.protocol.retry, 'tick')}"
    repeats = f"{me.title} times out and repeats its write with fencing token {me.token}."
    return Explanation(why, CARRY, repeats)


def why_next_token(me: LockService) -> Explanation:
    why = f"the last fencing token on disk is {me.last}; the next is {me.last + 1}"
    return Explanation(why, TOKEN)


def why_grant_on_request(me: LockService) -> Explanation:
    return Explanation(narration=_grant_in_words(me))


def why_repeat_grant(me: LockService, client: str) -> Explanation:
    name = me.name_of(client)
    why = f"{name} already has the lease, but may not have received the answer"
    return Explanation(why, GRANT, f"{me.title} sends {name} fencing token {me.last} again.")


def why_wait_in_queue(me: LockService, client: str, holder: str) -> Explanation:
    why = f"{me.name_of(holder)} still has the lock, so {me.name_of(client)} must wait"
    return Explanation(why, GRANT, f"{me.title} receives a lock request from {me.name_of(client)}.")


def why_ignore_release(me: LockService, client: str) -> Explanation:
    over = f"the lease of {me.name_of(client)} is already over"
    return Explanation(narration=f"{me.title} ignores the release, because {over}.")


def why_released(me: LockService, client: str) -> Explanation:
    released = f"{me.name_of(client)} has released the lock, and "
    return Explanation(narration=_grant_in_words(me, released))


def why_expired(me: LockService, old_holder: str | None) -> Explanation:
    name = me.name_of(old_holder) if old_holder else "a client"
    why = f"the lease of {name} was limited to {quantity(me.protocol.lease, 'tick')}"
    return Explanation(why, LEASE, _grant_in_words(me, f"The lease of {name} has expired, and "))


def why_set_lease_timer(me: LockService) -> str:
    time = quantity(me.protocol.lease, "tick")
    return f"the lock is leased for {time} and expires unless it is released"


def why_grant(me: LockService, client: str) -> Explanation:
    return Explanation(f"the lock is free, and {me.name_of(client)} is next in the queue", GRANT)


def why_reject_write(me: Storage, client: str, write: Write) -> Explanation:
    seen = f"{me.title} has already seen the higher fencing token {me.newest}"
    why = Reason(f"the write has fencing token {write.token}, but {seen}", "newest")
    rejects = f"{me.title} rejects the value {write.value} from {me.name_of(client)}."
    return Explanation(why, FENCE, rejects)


def why_accept_write(me: Storage, write: Write) -> Explanation:
    if not me.newest:
        return Explanation(f"this write is the first that {me.title} receives", FENCE)
    if write.token < me.newest or me.mutated("no-fencing"):
        return Explanation(f"{me.title} accepts every write and compares no fencing tokens")
    return Explanation(f"{me.title} has seen no fencing token higher than {write.token}", FENCE)


def _grant_in_words(me: LockService, opening: str = "") -> str:
    """Empty if the lock stays free, so that the handler's docstring narrates the step."""
    if me.holder is None:
        return ""
    client = me.name_of(me.holder)
    return f"{opening}{me.title} grants {client} {_granted(me)} with fencing token {me.last}."


def _granted(me: Client | LockService) -> str:
    """A lock that never expires is no lease."""
    return "the lock" if me.mutated("no-lease") else "a lease"
