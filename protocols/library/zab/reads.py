"""Zab (ZooKeeper): the client, and how a server answers its reads."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, Node, durable, request, upon

from . import narration
from .state import BROADCAST, ServerState
from .transactions import NO_ZXID, describe_value, order, zxid_of

if TYPE_CHECKING:
    from . import Zab


class Read(Message, label="read"):
    """The client asks a server for the value, and names the highest zxid that it has seen."""

    seen: str


class Value(Message):
    """A server answers a read with the last transaction that it has committed, if there is one."""

    transaction: str


class Refusal(Message, label="refused", says="Try another server", reply=True):
    """A server refuses a read: it is not in the broadcast phase, or it is behind the client."""


class Reads(ServerState):
    """Answers reads without asking another server."""

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} answers the read from its own committed transactions."""
        if self.phase != BROADCAST:
            self.answer(sender, Refusal(), narration.why_not_serving(self))
        elif order(read.seen) > order(self.committed_zxid()):
            self.answer(sender, Refusal(), narration.why_behind_client(self, read))
        else:
            newest = self.known()[self.committed - 1] if self.committed else ""
            self.answer(sender, Value(newest), narration.why_answer_read(self))

    def answer(self, to: str, reply: Message, why: Explanation) -> None:
        self.because(why)
        self.send(to, reply, why)


class Client(Node["Zab"]):
    """Reads the value from any server, and remembers the newest transaction that it has seen."""

    seen: str = durable("")
    answer: str = ""

    @request("Read the value", server=lambda me: me.protocol.servers)
    def read(self, server: str) -> None:
        """{self} asks a server for the value."""
        self.answer = "reading"
        self.send(server, Read(self.seen_zxid()), "any server may answer a read")

    @upon(Value)
    def on_value(self, sender: str, value: Value) -> None:
        """{self} keeps the value from {sender}, unless it has already seen a newer one."""
        if order(zxid_of(value.transaction) or NO_ZXID) >= order(self.seen_zxid()):
            self.seen = value.transaction
        self.answer = describe_value(self.seen)
        self.because(narration.why_keep_newest(self, sender, value))

    @upon(Refusal)
    def on_refusal(self, sender: str, _: Refusal) -> None:
        """{self} gets no value from {sender}."""
        self.answer = "refused"

    def seen_zxid(self) -> str:
        return zxid_of(self.seen) or NO_ZXID
