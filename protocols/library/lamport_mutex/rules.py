"""Lamport's mutual exclusion: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Explanation, ghost, upon

from .._shared.mutex.critical_section import (
    WAITING,
    FromRequester,
    Requester,
    ToRequester,
)
from . import narration

if TYPE_CHECKING:
    from . import LamportMutex


class Request(
    FromRequester,
    label="Request, timestamp {stamp}",
    says="I request the critical section with timestamp {stamp}",
):
    """A node asks all other nodes for the critical section and sends its timestamp."""

    stamp: int


class Ack(
    ToRequester,
    label="Ack, timestamp {stamp}",
    says="I have added your request to my queue; my timestamp is {stamp}",
    reply=True,
):
    """A node confirms that it has added a request to its queue."""

    stamp: int


class Release(
    FromRequester,
    label="Release, timestamp {stamp}",
    says="I have left the critical section; remove my request with timestamp {request}",
):
    """A node that has left the critical section asks all other nodes to remove its request."""

    stamp: int
    request: int


class Peer(Requester["LamportMutex"]):
    """A node that can request the critical section and keeps its own copy of the request queue."""

    display = {"queue": "list"}
    clock: int = 0
    queue: list[tuple[int, str]] = []
    heard: dict[str, int] = {}
    told: dict[str, int] = {}
    has_requested: bool = ghost(False, in_events=False)

    # Requesting (rules 1 and 2)

    def ask(self) -> None:
        """Adds the request to the own queue and sends it to all other nodes."""
        self.has_requested = True
        stamp = self.tick()
        self.enqueue((stamp, self.id))
        why = narration.why_request(self, stamp)
        self.because(why)
        self.send_stamped(self.others, Request(stamp), why)
        self.try_to_enter()

    @upon(Request)
    def on_request(self, sender: str, request: Request) -> None:
        """{self} adds the request of {sender} to its queue."""
        self.receive_stamp(sender, request.stamp)
        self.enqueue((request.stamp, sender))
        if self.protocol.spare and self.has_sent_later_message(sender, request):
            self.because(narration.why_skip_ack(self, sender))
        else:
            self.send_stamped((sender,), Ack(self.tick()), narration.why_ack(self, sender, request))
        self.try_to_enter()

    def has_sent_later_message(self, requester: str, request: Request) -> bool:
        last_sent = self.told.get(requester, 0)
        return self.rank((last_sent, self.id)) > self.rank((request.stamp, requester))

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives an acknowledgement with timestamp {stamp} from {sender}."""
        self.receive_stamp(sender, ack.stamp)
        self.try_to_enter()

    # Releasing (rules 3 and 4)

    def release(self) -> None:
        """Removes its own request from the queue and asks all other nodes to do the same."""
        stamp, _ = self.own_request()
        self.queue.remove((stamp, self.id))
        why = narration.why_release(self, stamp)
        self.because(why)
        self.send_stamped(self.others, Release(self.tick(), stamp), why)

    @upon(Release)
    def on_release(self, sender: str, release: Release) -> None:
        """{self} removes the request of {sender} from its queue."""
        self.receive_stamp(sender, release.stamp)
        self.queue = [one for one in self.queue if one != (release.request, sender)]
        self.try_to_enter()

    # Entering (rule 5)

    def try_to_enter(self) -> None:
        """Enters if its request is first in the queue and no earlier one can arrive any more."""
        if self.section != WAITING:
            return
        request = self.own_request()
        is_first = self.rank(request) <= self.rank(self.queue[0])
        if silent := self.awaited():
            self.because(narration.why_wait_for_timestamps(self, silent))
        elif not is_first:
            self.because(narration.why_wait_for_release(self, request))
        else:
            why = narration.why_enter(self, request)
            self.enter("is first in its queue", why.why, why.rule)

    def awaited(self) -> tuple[str, ...]:
        """The nodes from which it needs a later timestamp before it enters."""
        if self.mutated("no-waiting"):
            return ()
        return self.silent_since(self.own_request())

    def silent_since(self, request: tuple[int, str]) -> tuple[str, ...]:
        """The nodes that have sent no message with a timestamp later than that of the request."""
        rank = self.rank(request)
        return tuple(one for one in self.others if self.rank((self.heard.get(one, 0), one)) <= rank)

    # The logical clock and the queue

    def tick(self) -> int:
        self.clock += 1
        return self.clock

    def send_stamped(
        self, receivers: tuple[str, ...], message: Request | Ack | Release, why: Explanation
    ) -> None:
        self.send(receivers, message, why)
        self.told |= dict.fromkeys(receivers, message.stamp)

    def receive_stamp(self, sender: str, stamp: int) -> None:
        """Moves the clock up to the timestamp, and notes the latest timestamp of the sender."""
        if not self.mutated("deaf-clock"):
            self.clock = max(self.clock, stamp)
        self.heard[sender] = max(stamp, self.heard.get(sender, 0))

    def rank(self, event: tuple[int, str]) -> tuple[int, int]:
        """The total order of requests and messages: by timestamp, then by the node's index."""
        stamp, node = event
        if self.mutated("no-tie-break"):
            return stamp, 0
        return stamp, self.everyone.index(node)

    def enqueue(self, request: tuple[int, str]) -> None:
        if request not in self.queue:
            self.queue = sorted([*self.queue, request], key=self.rank)

    def own_request(self) -> tuple[int, str]:
        return next(one for one in self.queue if one[1] == self.id)

    # What the page and the properties read of a node

    def place(self) -> tuple[int, int] | None:
        """The timestamp of its own request in the queue, and its index."""
        stamps = [stamp for stamp, node in self.queue if node == self.id]
        return (min(stamps), self.index) if stamps else None

    def conflict_cell(self, other: Requester[Any]) -> tuple[str, int]:
        """Its own request."""
        return self.id, [node for _, node in self.queue].index(self.id) + 1
