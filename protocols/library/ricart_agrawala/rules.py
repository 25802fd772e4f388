"""Ricart-Agrawala: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, upon

from .._shared.mutex.critical_section import (
    INSIDE,
    WAITING,
    FromRequester,
    Requester,
    ToRequester,
)
from . import narration

if TYPE_CHECKING:
    from . import RicartAgrawala


class Request(
    FromRequester,
    label="Request, timestamp {stamp}",
    says="My request has timestamp {stamp}; may I enter the critical section?",
):
    """A node asks every other node for permission to enter the critical section."""

    stamp: int


class Reply(
    ToRequester, says="You have my permission for your request with timestamp {stamp}", reply=True
):
    """A node gives the sender of a request its permission to enter."""

    stamp: int


class Peer(Requester["RicartAgrawala"]):
    """A node that asks all other nodes for permission and answers their requests."""

    clock: int = 0
    stamp: int = 0
    permissions: list[str] = []
    deferred: dict[str, int] = {}

    def ask(self) -> None:
        """Sends a request with a new timestamp to all nodes whose permission is missing."""
        self.clock += 1
        self.stamp = self.clock
        if not self.protocol.keep:
            self.permissions = []
        if missing := self.missing_permissions():
            why = narration.why_request(self)
            self.because(why)
            self.send(missing, Request(self.stamp), why)
        else:
            self.enter(
                "still has every permission", narration.why_count_permissions(self), narration.ENTER
            )

    @upon(Request)
    def on_request(self, sender: str, request: Request) -> None:
        """{self} replies to {sender}, unless it is inside or waits with an earlier request."""
        if not self.mutated("deaf-clock"):
            self.clock = max(self.clock, request.stamp)
        has_priority = self.section == WAITING and self.goes_before(sender, request)
        if self.section == INSIDE or has_priority:
            self.because(narration.why_defer(self, sender, request))
            self.deferred[sender] = max(request.stamp, self.deferred.get(sender, 0))
        else:
            why = narration.why_reply(self, sender, request)
            self.because(why)
            self.give_permission(sender, request.stamp, why)

    def goes_before(self, requester: str, request: Request) -> bool:
        """Whether the own request goes first: by timestamp, then by index."""
        stamp = self.stamp
        if self.mutated("compares-clock"):
            stamp = self.clock
        if self.mutated("no-tie-break"):
            return stamp <= request.stamp
        return (stamp, self.index) < (request.stamp, self.everyone.index(requester))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} counts the permission of {sender}, and enters when it has every permission."""
        self.because(narration.why_receive_permission(self, sender))
        if self.section != WAITING or reply.stamp != self.stamp:
            self.because(f"{self.title} does not wait for this permission any more")
            return
        if sender not in self.permissions:
            self.permissions.append(sender)
        if self.missing_permissions():
            self.because(narration.why_count_permissions(self), narration.ENTER)
        else:
            self.enter(
                "receives the last missing permission",
                narration.why_count_permissions(self),
                narration.ENTER,
            )

    def missing_permissions(self) -> tuple[str, ...]:
        return tuple(one for one in self.others if one not in self.permissions)

    def release(self) -> None:
        """Sends all postponed replies."""
        self.because(narration.why_release(self))
        deferred, self.deferred = self.deferred, {}
        for one in self.others:
            if one in deferred:
                self.give_permission(one, deferred[one], narration.why_reply_on_exit(self))

    def give_permission(self, requester: str, stamp: int, why: Explanation) -> None:
        """With kept permissions, a reply also gives the permission of its receiver back."""
        self.send(requester, Reply(stamp), why)
        if self.protocol.keep and requester in self.permissions:
            self.permissions.remove(requester)
            if self.section == WAITING:
                self.send(
                    requester, Request(self.stamp), narration.why_request_again(self, requester)
                )

    # What the page and the properties read of a node

    def place(self) -> tuple[int, int] | None:
        """None with kept permissions: a node that has them may enter before an earlier request."""
        return None if self.protocol.keep else (self.stamp, self.index)
