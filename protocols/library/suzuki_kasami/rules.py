"""Suzuki-Kasami: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Explanation, ghost, recovered, upon

from .._shared.mutex.critical_section import (
    OUTSIDE,
    WAITING,
    FromRequester,
    Requester,
    ToRequester,
)
from . import narration

if TYPE_CHECKING:
    from . import SuzukiKasami

ASCENDING, CYCLIC = "ascending", "cyclic"


class Request(
    FromRequester,
    label="Request no. {number}",
    says="This is my request number {number}; may I have the token?",
):
    """A node without the token asks all other nodes for the token."""

    number: int


class Token(ToRequester):
    """A node sends the token, with the list of served requests and the queue, to the next node."""

    served: list[int]
    queue: list[str]


class Peer(Requester["SuzukiKasami"]):
    """A node that enters with the token and sends the token to nodes that request it."""

    display = {"queue": "list"}
    token: bool = False
    requested: list[int] = []  # the paper's RN
    served: list[int] = []  # the paper's LN, which travels with the token
    queue: list[str] = []
    has_requested: bool = ghost(False, in_events=False)

    def ask(self) -> None:
        """Enters with the token, or requests the token from all other nodes."""
        self.has_requested = True
        if self.token:
            self.enter("has the token", f"{self.title} already has the token", narration.ENTER)
            return
        number = self.requested[self.index] + 1
        if self.mutated("same-number"):
            number = 1
        self.requested[self.index] = number
        why = narration.why_request(self)
        self.because(why)
        self.broadcast(Request(number), why)

    @upon(Request)
    def on_request(self, sender: str, request: Request) -> None:
        """{self} remembers the request; an idle node with the token sends it to {sender}."""
        self.because(narration.why_receive_request(self, sender, request.number))
        place = self.everyone.index(sender)
        self.requested[place] = max(self.requested[place], request.number)
        if not self.token:
            self.because(f"{self.title} does not have the token and only remembers the request")
        elif not self.has_open_request(sender):
            self.because(narration.why_ignore_old_request(self, sender))
        elif self.section == OUTSIDE:
            self.send_token(sender, narration.why_send_idle_token(self, sender))
        else:
            self.because(
                f"{self.title} is in the critical section and needs the token", narration.SERVE
            )

    def has_open_request(self, node: str) -> bool:
        """Whether the node's request number follows its last served one: RN = LN + 1."""
        place = self.everyone.index(node)
        return self.requested[place] == self.served[place] + 1

    @upon(Token)
    def on_token(self, sender: str, token: Token) -> None:
        """{self} receives the token and enters the critical section."""
        self.token, self.served = True, list(token.served)
        # A duplicated token may still queue this node.
        self.queue = [one for one in token.queue if one != self.id]
        if self.section == WAITING:
            self.enter("receives the token", f"{self.title} now has the token", narration.ENTER)
        else:
            self.because(narration.why_receive_unrequested_token(self))

    def release(self) -> None:
        """Marks its request as served, queues open requests and sends the token to the first."""
        self.served[self.index] = self.requested[self.index]
        self.queue += self.unqueued_requests()
        if self.queue:
            head = self.queue.pop(0)
            self.send_token(head, narration.why_serve_queue(self, head))
        else:
            self.because(narration.why_keep_token(self))

    def unqueued_requests(self) -> list[str]:
        """The nodes that this node adds to the token's queue if it leaves now."""
        if self.mutated("looks-not-back"):
            return []
        scan_order = (*self.above, *self.below) if self.protocol.scan == CYCLIC else self.others
        return [one for one in scan_order if one not in self.queue and self.has_open_request(one)]

    def send_token(self, receiver: str, why: Explanation) -> None:
        self.because(why)
        self.send(receiver, Token(self.served, self.queue), why)
        self.token, self.queue = False, []
        if self.mutated("keeps-a-copy"):
            self.token = True

    @recovered
    def on_restart(self) -> None:
        """{self} restarts without its state; if it had the token, the token is lost."""
        self.token = False

    # What the properties read of a node

    def conflict_cell(self, other: Requester[Any]) -> tuple[str, str]:
        """Its token."""
        return "Token", self.id
