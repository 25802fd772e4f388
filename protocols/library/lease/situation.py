"""Lease: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.texts.verb_agreement import with_verb
from .display import has_false_lease, result_of
from .rules import (
    ASKING,
    IDLE,
    LOCK,
    STORAGE,
    WRITING,
    Acquire,
    Client,
    Granted,
    LockService,
    Refused,
    Storage,
    Write,
    Written,
)

if TYPE_CHECKING:
    from . import Lease

REPEAT = WayOut("Let clients repeat", parameters="retry=15")


@situation
def how_things_stand(protocol: Lease, view: NetworkView) -> str | Problem:
    if problem := _invented_token(protocol, view):
        return problem
    busy = [one for one in view.up(Client) if one.phase != IDLE]
    for one in busy:
        if problem := _waits_forever(protocol, view, one):
            return problem
    return (
        _others_go_on(protocol, view, busy)
        or _out_of_reach(view, busy)
        or _stale_write(view)
        or _progress(protocol, view, busy)
    )


def _invented_token(protocol: Lease, view: NetworkView) -> Problem | None:
    """The Storage keeps its highest token on disk, so only further leases can catch up with it."""
    newest = view.get(STORAGE, Storage).newest
    is_ahead = newest > view.get(LOCK, LockService).last + 1
    is_invented = any(one.message.token >= newest for one in view.lies(Write))
    if not (is_ahead and is_invented) or protocol.mutated("no-fencing"):
        return None
    seen = f"The Storage has seen token {newest}, which was never granted"
    return Problem("Stuck", f"{seen}, and rejects every lower token.", kind="invented token")


def _waits_forever(protocol: Lease, view: NetworkView, me: Client) -> Problem | None:
    lock = view.get(LOCK, LockService)
    if protocol.mutated("no-lease") and me.id in lock.queue and (holder := lock.holder):
        is_releasing = any(one.sender == holder for one in view.in_flight(Message))
        if view.get(holder, Client).phase == IDLE and not is_releasing:
            cause = f"{view.name_of(holder)} never releases the lock, and the lock never expires"
            return Problem("Stuck", f"{me.title} waits forever, because {cause}.", kind=cause)
    kinds = {ASKING: (Acquire, Granted), WRITING: (Write, Written, Refused)}.get(me.phase)
    if protocol.retry or not kinds or (me.phase == ASKING and me.id in lock.queue):
        return None
    if any(me.id in one[:2] and isinstance(one.message, kinds) for one in view.in_flight(Message)):
        return None
    said = (
        f"{me.title} waits forever for an answer: without a “Client timeout”, it never asks again."
    )
    return Problem("Stuck", said, REPEAT, f"no answer to {me.id}")


def _stale_write(view: NetworkView) -> str:
    """While the storage's refusal is on its way."""
    for one in view.in_flight(Refused):
        client = view.get(one.receiver, Client)
        if client.token == one.message.token:
            late = f"the late write of {client.title} with fencing token {client.token}"
            return f"The Storage rejects {late}, because it has seen token {one.message.newest}."
    return ""


def _others_go_on(protocol: Lease, view: NetworkView, busy: list[Client]) -> str:
    """A holder that is cut off needs no repair until its lease and the others' changes end."""
    lock = view.get(LOCK, LockService)
    holders = [one for one in busy if one.token is not None and one.id not in view.paused]
    leased = [one for one in holders if not has_false_lease(one, lock)]
    cut_off = [one for one in leased if not view.connected(one, lock)]
    served = [one for one in view.up(Client) if not view.blocked("", one, (LOCK, STORAGE))]
    if not cut_off or not served or protocol.mutated("no-lease"):
        return ""
    for one in cut_off:
        if one.id == lock.holder:
            lost = f"{one.title} has the lock, but has lost contact with the Lock Service"
            return f"{lost}. Its lease will expire by itself."
    for one in served:
        if one.id == lock.holder and one.phase != IDLE:
            goes_on = f"{one.title} goes on with fencing token {lock.last}"
            return f"{cut_off[0].title} does not know that its lease has ended. {goes_on}."
    lost = f"{cut_off[0].title} has lost contact with the Lock Service"
    if asking := [client.title for client in served if client.phase == ASKING]:
        return f"{lost}. {asking[0]} can still get the lock."
    if working := [client.title for client in served if client.phase != IDLE]:
        return f"{lost}. {working[0]} can still finish its change."
    return ""


def _out_of_reach(view: NetworkView, busy: list[Client]) -> Problem | None:
    lock = view.get(LOCK, LockService)
    for one in busy:
        is_served = one.id in (lock.holder, *lock.queue) and view.reaches(lock, one)
        needed = (LOCK, STORAGE) if one.phase == ASKING and not is_served else (STORAGE,)
        if one.id not in view.paused and view.blocked("", one, needed):
            return _unfinished(view, one)
    paused = [one for one in busy if one.id in view.paused and one.phase == ASKING]
    return _unfinished(view, paused[0]) if paused and lock.holder is None else None


def _unfinished(view: NetworkView, me: Client) -> Problem:
    if (me.token, me.wish) in map(tuple, view.get(STORAGE, Storage).writes):
        said = f"The Storage has stored value {me.wish}, but {me.title} has no confirmation."
        return Problem("Waiting", said, kind=(f"unfinished {me.id}", "stored"))
    return Problem("Waiting", f"{me.title} cannot finish its change.", kind=f"unfinished {me.id}")


def _progress(protocol: Lease, view: NetworkView, busy: list[Client]) -> str:
    lock = view.get(LOCK, LockService)
    said = []
    for one in busy:
        if has_false_lease(one, lock):
            said = [f"{one.title} has token {one.token}, but no lease."]
        elif one.token is not None and (one.id, one.token) != (lock.holder, lock.last):
            paused = "is paused and " if one.id in view.paused else ""
            said = [f"{one.title} {paused}does not know that its lease has ended."]
    if lock.holder in view.down:
        lasts = "lock never expires" if lock.mutated("no-lease") else "lease has not expired"
        said.append(f"{view.name_of(lock.holder)} is down, and its {lasts}.")
    elif lock.holder and view.get(lock.holder, Client).phase == ASKING:
        is_old = view.get(lock.holder, Client).number != lock.numbers.get(lock.holder, 0)
        state = "asks for a new lease" if is_old else f"is granted token {lock.last}"
        said.append(f"{view.name_of(lock.holder)} {state}.")
    elif lock.holder and (busy or said):
        held = "" if said else "the lock with fencing "
        said.append(f"{view.name_of(lock.holder)} has {held}token {lock.last}.")
    if waiting := [one.title for one in busy if one.phase == ASKING and one.id != lock.holder]:
        said.append(f"{with_verb(waiting, 'waits', 'wait')} for the lock.")
    return as_far_as_fits(*said or [result_of(protocol, view), *([] if busy else _remarks(view))])


def _remarks(view: NetworkView) -> Iterator[str]:
    """While no client is busy: the changes that a crash has ended, and what a new one meets."""
    served = {client for _, client in view.get(LOCK, LockService).given}
    stored = {token for token, _ in view.get(STORAGE, Storage).writes}
    for one in view.each(Client):
        has_tried = one.id in served or one.id == view.requested
        if has_tried and one.id in view.faulty and one.attempt_token not in stored:
            if any(sent.message.token == one.attempt_token for sent in view.in_flight(Write)):
                yield f"{one.title} crashed, but its write is still on its way."
            else:
                yield f"{one.title} crashed, and its last attempt stored nothing."
    if all(view.blocked("", one, (LOCK, STORAGE)) for one in view.each(Client)):
        yield "A new change would have to wait."


def _holder_and_rival(view: NetworkView) -> tuple[str, str] | str:
    """The client of the latest request, and a request of another client during its lease."""
    if not view.requested:
        return "Change the file first."
    holder = view.get(view.requested, Client)
    others = [one for one in view.up(Client) if one.id != holder.id]
    if not others:
        return "This needs a second running client."
    if any(one.phase != IDLE for one in others):
        return "Another client was busy at the latest request. Change the file once more."
    taken = (holder.wish, view.get(STORAGE, Storage).value)
    value = next(one for one in "abc" if one not in taken)
    return holder.id, f"request:{others[0].id}:change:value={value}@4"


@try_this(
    "The lock holder is cut off", "two_holders", "situation=Waiting", "situation~cannot finish",
    "situation~will expire by itself", "situation~goes on with fencing token",
)  # fmt: skip
def holder_is_cut_off(protocol: Lease, view: NetworkView) -> list[str] | str:
    """The lease arrives 2 ticks after the request."""
    if isinstance(found := _holder_and_rival(view), str):
        return found
    holder, rival = found
    return [f"cut:{holder}/{LOCK},{STORAGE}@3", rival]


@try_this(
    "The lock holder pauses beyond its lease", "two_holders", "situation=plain",
    "situation~rejects the late write",
    saved="The paused client wrote after its lease had expired. The Storage rejected the write "
    "because of its old fencing token.",
)  # fmt: skip
def holder_pauses(protocol: Lease, view: NetworkView) -> list[str] | str:
    """The pause lasts until the lease has expired and the rival has written."""
    if isinstance(found := _holder_and_rival(view), str):
        return found
    holder, rival = found
    return [f"pause:{holder}@3-{protocol.lease + protocol.work + 7}", rival]


@try_this("The Lock Service crashes", "situation=Waiting")
def lock_service_crashes(protocol: Lease, view: NetworkView) -> list[str]:
    return [f"crash:{LOCK}@1"]
