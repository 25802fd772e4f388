"""Viewstamped Replication: the client, which repeats a request until it has a reply."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Node, durable, recovered, request, timeout, upon

from . import narration
from .messages import Reply, Request

if TYPE_CHECKING:
    from . import ViewstampedReplication


class Client(Node["ViewstampedReplication"]):
    """Sends one request at a time, and repeats the request until a primary replies."""

    pending: list[str] = durable([])  # the first entry has been sent
    requests: int = durable(0)
    view: int = durable(0)

    @request("Request an operation", operation=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, operation: str) -> None:
        """{self} wants the replicas to execute operation {operation}."""
        self.requests += 1
        self.pending.append(f"{operation}@{self.id}.{self.requests}")
        if len(self.pending) == 1:
            self.send_request(
                [self.protocol.primary_of(self.view)], narration.why_ask_primary(self)
            )
        else:
            self.because(narration.why_queue_request(self))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} learns that its operation is executed, and sends its next request."""
        self.view = max(self.view, reply.view)
        is_awaited = self.pending[:1] == [reply.entry]
        self.because(narration.why_note_reply(self, reply, is_awaited))
        if not is_awaited:
            return
        del self.pending[0]
        if self.pending:
            self.send_request(
                [self.protocol.primary_of(self.view)], narration.why_ask_primary(self)
            )
        else:
            self.cancel_timer("retry", why=f"{self.title} has its reply")

    @recovered
    @timeout("retry", title="client timeout")
    def on_retry_timeout(self) -> None:
        """{self} sends its request again, to all replicas."""
        if self.pending:
            self.send_request(self.protocol.replicas, narration.why_ask_everyone(self))
        else:
            self.because(narration.why_repeat_nothing(self))

    def send_request(self, to: Sequence[str], why: Explanation) -> None:
        self.because(why)
        self.send(to, Request(self.pending[0]), why)
        self.set_timer("retry", self.protocol.retry, why="the primary may have changed or crashed")
