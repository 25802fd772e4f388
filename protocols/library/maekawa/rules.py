"""Maekawa: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Explanation, Message, upon

from .._shared.mutex.critical_section import (
    INSIDE,
    WAITING,
    FromRequester,
    Requester,
    ToRequester,
)
from . import narration

if TYPE_CHECKING:
    from . import Maekawa

# Perfect difference sets: every distance on the ring of nodes is that of exactly one pair in them.
QUORUMS = {2: (0, 1), 3: (0, 1, 3), 4: (0, 1, 3, 9)}

Wish = tuple[int, str]  # a request: its timestamp and the id of the requesting node


class Request(
    FromRequester,
    label="Request, timestamp {stamp}",
    says="My request has timestamp {stamp}; may I have your lock?",
):
    """A node asks the other members of its quorum for their locks."""

    stamp: int


class Locked(ToRequester, says="I grant you my lock", reply=True):
    """A node grants its lock to a requesting node."""


class Fail(
    ToRequester,
    says="A request earlier than yours goes first, so you must wait for my lock",
    reply=True,
):
    """A node refuses its lock for now, because another request is earlier."""


class Inquire(
    ToRequester, says="A request earlier than yours has arrived; can you give my lock back?"
):
    """A node asks for its lock back, because a request has arrived that is earlier."""


class Yield(FromRequester, says="I cannot enter yet, so I give your lock back for now", reply=True):
    """A node that cannot enter yet gives a lock back and keeps its place in the queue."""


class Release(FromRequester, says="I have left the critical section and give your lock back"):
    """A node that has left the critical section gives a lock back."""


class Peer(Requester["Maekawa"]):
    """A node that requests the locks of its quorum and grants its own lock to other nodes."""

    display = {"queue": "list"}
    clock: int = 0
    stamp: int = 0
    locks: list[str] = []
    refused: list[str] = []
    inquiries: list[str] = []
    lent: Wish | None = None
    asked_back: bool = False
    queue: list[Wish] = []

    @property
    def quorum(self) -> tuple[str, ...]:
        """The ids of the nodes whose locks this node needs; its own id is the first."""
        steps = QUORUMS[self.protocol.k]
        return tuple(self.everyone[(self.index + step) % len(self.everyone)] for step in steps)

    # The requesting node

    def ask(self) -> None:
        """Sends a request with a new timestamp to every node in its quorum."""
        self.clock += 1
        self.stamp, self.locks, self.refused, self.inquiries = self.clock, [], [], []
        self.send_to_quorum(Request(self.stamp), narration.why_request(self))

    @upon(Locked)
    def on_locked(self, sender: str, _: Locked) -> None:
        """{self} collects the lock of {sender}, and enters with the locks of its whole quorum."""
        self.because(narration.why_receive_lock(self, sender))
        if not self.awaits_lock_of(sender):
            self.because(narration.why_ignore_answer(self))
            return
        self.locks.append(sender)
        self.refused = [one for one in self.refused if one != sender]
        if len(self.locks) == len(self.quorum):
            self.inquiries = []
            self.enter(
                "receives the last missing lock", narration.why_count_locks(self), narration.ENTER
            )
        else:
            self.because(narration.why_need_more_locks(self, sender))

    @upon(Fail)
    def on_fail(self, sender: str, _: Fail) -> None:
        """{self} learns that it must wait for the lock of {sender}."""
        if not self.awaits_lock_of(sender):
            self.because(narration.why_ignore_answer(self))
            return
        self.because(narration.why_wait_for_lock(self, sender))
        self.refused.append(sender)
        unanswered, self.inquiries = self.inquiries, []
        for owner in unanswered:
            self.yield_lock(owner)

    def awaits_lock_of(self, owner: str) -> bool:
        return self.section == WAITING and owner not in self.locks

    @upon(Inquire)
    def on_inquire(self, sender: str, _: Inquire) -> None:
        """{self} gives the lock of {sender} back after a Fail, but never while it is inside."""
        must_keep, must_yield = self.section == INSIDE, bool(self.refused)
        if self.mutated("yields-inside") and self.section == INSIDE:
            must_keep, must_yield = False, True
        if must_keep:
            self.because(narration.why_keep_lock_inside(self, sender))
        elif sender not in self.locks:
            self.because(narration.why_nothing_to_yield(self, sender))
        elif must_yield:
            self.yield_lock(sender)
        else:
            self.because(narration.why_keep_lock_for_now(self, sender))
            self.inquiries.append(sender)

    def yield_lock(self, owner: str) -> None:
        self.locks.remove(owner)
        self.refused.append(owner)
        self.send_to(owner, Yield(), narration.why_yield(self, owner))

    def release(self) -> None:
        """Gives all locks back."""
        self.locks = []
        self.send_to_quorum(Release(), narration.why_release(self))

    # The node that grants its lock

    @upon(Request)
    def on_request(self, sender: str, request: Request) -> None:
        """{self} receives a lock request from {sender}."""
        self.clock = max(self.clock, request.stamp)
        new = (request.stamp, sender)
        self.enqueue(new)
        if self.lent is None:
            self.grant_lock_to_first()
            return
        first, second, *_ = sorted([self.lent, *self.queue], key=self.rank)
        if new != first:
            self.send_to(sender, Fail(), narration.why_fail(self, first, new))
            return
        overtakes_waiting_request = second != self.lent
        if self.mutated("forgets-the-overtaken"):
            overtakes_waiting_request = False
        if overtakes_waiting_request:
            self.send_to(second[1], Fail(), narration.why_fail_overtaken(self, new, second))
        if self.mutated("never-inquires"):
            return
        if not self.asked_back:
            self.asked_back = True
            self.send_to(self.lent[1], Inquire(), narration.why_inquire(self, new, self.lent))

    @upon(Yield)
    def on_yield(self, sender: str, _: Yield) -> None:
        """{self} queues the request of {sender} again and grants its lock to the earliest one."""
        if self.lent is None or self.lent[1] != sender:
            self.because(narration.why_ignore_yield(self, sender))
            return
        self.enqueue(self.lent)
        self.grant_lock_to_first()

    @upon(Release)
    def on_release(self, sender: str, _: Release) -> None:
        """{self} takes its lock back from {sender} and grants it to the earliest request."""
        self.because(narration.why_receive_release(self, sender))
        self.queue = [one for one in self.queue if one[1] != sender]
        if self.lent is not None and self.lent[1] == sender:
            self.grant_lock_to_first()

    def grant_lock_to_first(self) -> None:
        self.lent, self.asked_back = None, False
        if self.queue:
            self.lent = self.queue.pop(0)
            self.send_to(self.lent[1], Locked(), narration.why_grant(self, self.lent))
        else:
            self.because(f"no request waits for the lock of {self.title}", narration.LOCK)

    def enqueue(self, request: Wish) -> None:
        self.queue = sorted([*self.queue, request], key=self.rank)

    def rank(self, request: Wish) -> tuple[int, int]:
        """What requests are ordered by: the timestamp, then the index of the node."""
        stamp, node = request
        return stamp, self.everyone.index(node)

    # Sending: a node is a member of its own quorum, and handles its own messages immediately

    def send_to(self, node: str, message: Message, why: Explanation) -> None:
        self.because(why)
        if node == self.id:
            self.handlers.messages[message.kind](self, self.id, message)
        else:
            self.send(node, message, why)

    def send_to_quorum(self, message: Message, why: Explanation) -> None:
        for member in self.quorum:
            self.send_to(member, message, why)

    def conflict_cell(self, other: Requester[Any]) -> tuple[str, str]:
        """The lock that both nodes need."""
        assert isinstance(other, Peer)
        return self.id, next(one for one in self.quorum if one in other.quorum)
