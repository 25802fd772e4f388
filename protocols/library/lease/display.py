"""Lease: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    MISSING,
    Cell,
    Intervals,
    Lasting,
    Scene,
    Status,
    Step,
    View,
    Waits,
    display_of,
    state_view,
    step_label,
)

from .._shared.texts.verb_agreement import with_verb
from .rules import (
    ASKING,
    HOLDING,
    IDLE,
    LOCK,
    STORAGE,
    WRITING,
    Acquire,
    Client,
    Granted,
    LockService,
    Storage,
    Write,
)

if TYPE_CHECKING:
    from . import Lease

TIMER_LABELS = {"work": "", "expiry": "the lease expires", "retry": "gets no answer and retries"}


@step_label
def labels(protocol: Lease, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.request:
        return f"wants to write {me.wish}" if was.phase == IDLE else None
    if isinstance(write := step.message, Write):
        if len(me.writes) > len(was.writes):
            shares_token = was.writes and write.token == was.newest and write.value != was.value
            note = f"overwrites {was.value}" if shares_token else f"stores {write.value}"
            return Cell(write.value, f"token {write.token}", FINAL, note)
        return Cell(write.value, f"token {write.token}", GONE, "rejects the lower token")
    if isinstance(step.message, Granted) and was.phase == IDLE:
        return "ignores it: needs no lock"
    if isinstance(step.message, Acquire) and len(me.queue) > len(was.queue):
        return f"queues {me.name_of(step.sender)}"
    return TIMER_LABELS.get(step.timer)


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """A client cannot know whether its lease has expired."""
    if me.phase == IDLE:
        return Status("idle")
    if me.phase == ASKING:
        return Status("waiting", "", Lasting.WAITING, "has asked for the lock")
    name = "working" if me.phase == HOLDING else "writing"
    token = f"token {me.token}"
    return Status(name, token, Lasting.HOLDING, "believes that it has the lock", token)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For the lock, or for the answer of the storage."""
    waits = {ASKING: Waits("the lock", (LOCK,)), WRITING: Waits("an answer", (STORAGE,))}
    return waits.get(me.phase)


@display_of(LockService).shown_as
def lock_service_shown_as(me: LockService) -> Status:
    """The name contains the holder, so that a new bar begins when the holder changes."""
    if me.holder is None:
        return Status("lock is free")
    name = f"leased to {me.name_of(me.holder)}"
    token = f"token {me.last}"
    return Status(name, token, Lasting.HOLDING, "other clients must wait", token)


@display_of(Storage).shown_as
def storage_shown_as(me: Storage) -> Status:
    """The value, and the highest fencing token so far."""
    if not me.newest:
        return Status("no write yet")
    token = f"token {me.newest}"
    return Status(f"value {me.value}", f"saw {token}", colour=token)


def has_false_lease(me: Client, lock: LockService) -> bool:
    """Whether the client's token belongs to the lease of another client."""
    owners = [client for token, client in lock.given if token == me.token]
    return bool(owners) and me.id not in owners


def result_of(protocol: Lease, view: View) -> str:
    """The last two accepted writes, and the clients that have not finished."""
    writes = [(*one, len([*same])) for one, same in groupby(view.get(STORAGE, Storage).writes)]
    last = ", then ".join(
        f"value {value} (token {token})" + (f" {times} times" if times > 1 else "")
        for token, value, times in writes[-2:]
    )
    said = f"The Storage {'last ' if writes[2:] else ''}accepted {last or 'no write'}."
    busy = [one.title for one in view.up(Client) if one.phase != IDLE]
    return f"{said} {with_verb(busy)} not finished." if busy else said


def _lease_cell(protocol: Lease, view: Scene, lock: LockService) -> Cell:
    """The holder of the current lease, and the tick at which that lease is due to expire.

    The lease begins with its first Granted, which a lie or a reused token can hide.
    """
    token, holder = lease = lock.given[-1]
    cell = Cell(lock.name_of(holder), token)
    if protocol.mutated("no-lease") or LOCK in view.traitors or lease in lock.given[-2:-1]:
        return cell
    until = 0
    for sent in reversed(view.sent(LOCK, Granted)):
        assert isinstance(sent.message, Granted)
        if (sent.message.token, sent.receiver) != lease:
            break
        until = sent.at + protocol.lease
    return cell._replace(text=f"{cell.text} until tick {until}") if until else cell


@state_view(
    "Who believes it holds the lock?", colour="token {}", final="believes it holds the lock"
)
def leases(protocol: Lease, view: Scene) -> Intervals:
    """The key of a lease or of a stored value is its position in the history, from 1."""
    lock, storage = view.get(LOCK, LockService), view.get(STORAGE, Storage)
    rows: dict[str, tuple[int, Cell] | None] = dict.fromkeys(view.nodes)
    if lock.holder:
        rows[LOCK] = len(lock.given), _lease_cell(protocol, view, lock)
    # A lease that has ended loses its time of expiry, because it may have been released earlier.
    ended = {}
    if number := len(lock.given) - bool(lock.holder):
        old_token, old_holder = lock.given[number - 1]
        ended[LOCK, number] = Cell(lock.name_of(old_holder), old_token)
    outdated = []
    for one in view.each(Client):
        if one.phase == ASKING:
            rows[one.id] = 0, Cell("waits", state=MISSING)
        elif one.token is not None:
            rows[one.id] = one.token, Cell(f"token {one.token}", one.token, FINAL)
            if (one.id, one.token) != (lock.holder, lock.last):
                outdated.append(one.title)
    token = storage.writes[-1][0] if storage.writes else None
    stored = f"{storage.value}, token {token}" if token else "initial"
    rows[STORAGE] = len(storage.writes), Cell(stored, token)
    caption = f"{with_verb(outdated)} lost the lease without noticing." if outdated else ""
    if deceived := [one.title for one in view.each(Client) if has_false_lease(one, lock)]:
        caption = f"{with_verb(deceived)} the token of another client's lease."
    if all(one.token is None for one in view.each(Client)):
        caption = "At the moment, no client believes that it holds the lock."
    return Intervals(rows, ended, notes={LOCK: "leased to", STORAGE: "value"}, caption=caption)
