"""Lease: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    timeout,
    upon,
)

from . import narration

if TYPE_CHECKING:
    from . import Lease

LOCK, STORAGE = "lock", "storage"
IDLE, ASKING, HOLDING, WRITING = "idle", "asking", "holding", "writing"


class Acquire(Message, says="May I have the lock?", added=("number",)):
    """A client asks the lock service for the lock, and sends the number of its change."""

    number: int


class Granted(
    Message,
    label="Granted, token {token}",
    tint="token",
    says="You have the lock; your fencing token is {token}",
    reply=True,
    added=("number",),
):
    """The lock service grants a lease for one change and sends the fencing token of the lease."""

    token: int
    number: int


class Write(
    Message,
    label="Write {value}, token {token}",
    tint="token",
    says="Please store the value {value}; my fencing token is {token}",
):
    """A client writes to the storage and sends the fencing token of its lease."""

    token: int
    value: str


class Written(Message, tint="token", says="I have stored your change", reply=True):
    """The storage confirms a write."""

    token: int


class Refused(
    Message,
    label="Refused, saw token {newest}",
    tint="token",
    says="I reject your write, because I have already seen fencing token {newest}",
    reply=True,
):
    """The storage rejects a write, because it has already seen a higher fencing token."""

    token: int
    newest: int


class Release(Message, tint="token", says="I have finished my change and release the lock"):
    """A client releases the lock before its lease expires."""

    token: int


class Client(Node["Lease"], added=("number",)):
    """A client that acquires the lock, works on a change, writes it and releases the lock."""

    chips: ClassVar[tuple[str, ...]] = ("token",)
    phase: str = IDLE
    wish: str = ""
    token: int | None = None
    number: int = durable(0)  # of its change; no two changes of this client have the same
    confirmed: tuple[int, str] | None = ghost(None, in_events=False)  # its latest confirmed write
    attempt_token: int | None = ghost(None, in_events=False)  # of its latest attempt

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and will ignore every lease that it has requested before the crash."""
        self.number += 1

    @request("Change the file", value=tuple("abcdefghijklmnopqrstuvwxyz"))
    def change(self, value: str) -> None:
        """{self} wants to write the value {wish} and asks for the lock."""
        if self.phase != IDLE:
            self.because(narration.why_still_busy(self))
            return
        if self.wish:  # the previous change has used the number
            self.number += 1
        self.wish = value
        self.acquire(narration.why_acquire(self))

    def acquire(self, why: Explanation) -> None:
        self.phase, self.token = ASKING, None
        self.attempt_token = None
        self.send(LOCK, Acquire(self.number), why)
        self.set_retry_timer()

    @upon(Granted)
    def on_granted(self, sender: str, granted: Granted) -> None:
        """{self} receives the lock and works on its change."""
        if self.phase != ASKING:
            self.because(narration.why_ignore_needless_grant(self))
            return
        # Invariant: a token belongs to one change. Otherwise a late Write or Written of an earlier
        # change would count for this one.
        if granted.number != self.number:
            self.because(narration.why_ignore_old_grant(self, granted))
            return
        self.phase, self.token = HOLDING, granted.token
        self.attempt_token = granted.token
        self.because(narration.why_hold_lease(self))
        self.cancel_timer("retry", why=f"{self.title} has received the lock")
        self.set_timer("work", self.protocol.work, why=narration.why_set_work_timer(self))

    @timeout("work")
    def on_work_done(self) -> None:
        """{self} believes that it has the lock and writes the value {wish}."""
        self.write(narration.why_write(self))

    def write(self, why: Explanation) -> None:
        assert self.token is not None
        self.phase = WRITING
        self.send(STORAGE, Write(self.token, self.wish), why)
        self.set_retry_timer()

    @upon(Written)
    def on_written(self, sender: str, written: Written) -> None:
        """{self} learns that the value {wish} is stored and releases the lock."""
        if self.phase == WRITING and written.token == self.token:
            self.phase, self.token = IDLE, None
            self.confirmed = written.token, self.wish
            self.send(LOCK, Release(written.token), narration.why_release(self))
            self.cancel_timer("retry", why=f"the storage has confirmed the write of {self.title}")

    @upon(Refused)
    def on_refused(self, sender: str, refused: Refused) -> None:
        """{self} learns that its write was rejected and asks for the lock again."""
        if self.phase == WRITING and refused.token == self.token:
            self.acquire(narration.why_acquire_again(self, refused))

    def set_retry_timer(self) -> None:
        if self.protocol.retry:
            self.set_timer("retry", self.protocol.retry, why=narration.why_set_retry_timer(self))

    @timeout("retry", title="client timeout", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} has received no answer and repeats its last message."""
        if self.phase == ASKING:
            why = narration.why_repeat_acquire(self)
            self.acquire(why)
        else:
            # A token belongs to one change, so the storage rejects this or stores the same value.
            why = narration.why_repeat_write(self)
            self.write(why)
        self.because(why)


class LockService(Node["Lease"], added=("numbers",)):
    """The lock service, which grants leases to one client after the other."""

    chips: ClassVar[tuple[str, ...]] = ("holder",)
    display: ClassVar[dict[str, str]] = {"queue": "list"}
    holder: str | None = None
    queue: list[str] = []
    numbers: dict[str, int] = {}  # of the latest change of each client, unless that is 0
    last: int = durable(0)
    given: list[tuple[int, str]] = ghost([])

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and no longer knows which client has the lock."""
        if self.mutated("forgets-token"):
            self.last = 0
        self.because(narration.why_next_token(self))

    @upon(Acquire)
    def on_acquire(self, sender: str, acquire: Acquire) -> None:
        """{self} grants the next lease unless another client has the lock."""
        if acquire.number > self.numbers.get(sender, 0):
            self.numbers[sender] = acquire.number
        elif sender == self.holder:
            # The holder may be using its lease, so neither the token nor the expiry changes.
            why = narration.why_repeat_grant(self, sender)
            self.because(why)
            self.send_grant(sender, why)
            return
        if sender not in self.queue:
            self.queue.append(sender)
        # A holder that has begun another change does not use its lease any more.
        if self.holder is None or self.holder == sender:
            self.grant_next_lease()
            self.because(narration.why_grant_on_request(self))
        else:
            self.because(narration.why_wait_in_queue(self, sender, self.holder))

    @upon(Release)
    def on_release(self, sender: str, release: Release) -> None:
        """{self} learns that {sender} has released the lock."""
        if sender != self.holder or release.token != self.last:
            self.because(narration.why_ignore_release(self, sender))
            return
        self.cancel_timer("expiry", why=f"{self.name_of(sender)} has released the lock")
        self.grant_next_lease()
        self.because(narration.why_released(self, sender))

    @timeout("expiry", title="lease timeout", countdown=True)
    def on_lease_timeout(self) -> None:
        """{self} takes the lock back, because the lease has expired."""
        old_holder = self.holder
        self.grant_next_lease()
        self.because(narration.why_expired(self, old_holder))

    def grant_next_lease(self) -> None:
        """Grants a lease to the first client in the queue, if there is one."""
        if not self.queue:
            self.holder = None
            return
        self.holder = self.queue.pop(0)
        self.last += 1
        self.given.append((self.last, self.holder))
        if not self.mutated("no-lease"):
            self.set_timer("expiry", self.protocol.lease, why=narration.why_set_lease_timer(self))
        self.send_grant(self.holder, narration.why_grant(self, self.holder))

    def send_grant(self, client: str, why: Explanation) -> None:
        self.send(client, Granted(self.last, self.numbers.get(client, 0)), why)


class Storage(Node["Lease"]):
    """The storage, which holds the file and compares fencing tokens."""

    chips: ClassVar[tuple[str, ...]] = ("value", "newest")
    value: str = durable("v0")
    newest: int = durable(0)
    writes: list[tuple[int, str]] = ghost([])

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} stores the value {value} from {sender}."""
        is_stale = write.token < self.newest
        if self.mutated("no-fencing"):
            is_stale = False
        if is_stale:
            why = narration.why_reject_write(self, sender, write)
            self.because(why)
            self.send(sender, Refused(write.token, self.newest), why)
            return
        self.because(narration.why_accept_write(self, write))
        self.value, self.newest = write.value, max(self.newest, write.token)
        self.writes.append((write.token, write.value))
        self.send(sender, Written(write.token), f"{self.title} has stored the value {write.value}")
