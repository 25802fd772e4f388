"""ABD register: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, ClassVar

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
from protocols.services.linearizability import RecordingClient

from . import narration
from .timestamps import FIRST, Stamp

if TYPE_CHECKING:
    from . import AbdRegister

IDLE, ASKING, STORING = "idle", "asking", "storing"
INITIAL = "v0"


class Read(Message, says="Which value do you have?"):
    """A client asks every server for its value and timestamp."""

    number: int


class Value(Message, label="Value {value}", tint="value", reply=True):
    """A server tells the client its value and timestamp."""

    number: int  # of the client's question
    stamp: Stamp
    value: str


class Write(Message, label="Write {value}", tint="value"):
    """A client asks every server to store a value, unless the server has a newer one."""

    number: int
    stamp: Stamp
    value: str


class Ack(Message, says="I have stored your value or a newer one"):
    """A server tells the client that the server has stored the value or a newer one."""

    number: int


class Client(RecordingClient["AbdRegister"]):
    """Reads and writes the register, one request at a time."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    doing: str = ""
    phase: str = IDLE
    result: str | None = None
    wish: str = ""
    stamp: Stamp = FIRST
    value: str = INITIAL
    answers: dict[str, Stamp] = {}
    number: int = durable(0)
    counter: int = durable(0)
    finished: list[tuple[int, str, str]] = ghost([])
    sent: dict[Stamp, list[str]] = ghost({})
    records: list[tuple[int, Any]] = ghost([], in_events=False)

    @request("Write a value", value=tuple("abcdefghijklmnopqrstuvwxyz"))
    def write(self, value: str) -> None:
        """{self} starts to write value {wish}."""
        if self.phase != IDLE:
            self.because(narration.why_still_busy(self))
            return
        if not self.protocol.many and self.id != "c1":
            self.narrate(f"{self.title} does not write: C1 is the only writer.")
            return
        self.doing, self.wish, self.result = f"write {value}", value, None
        self.invoked("write", value)
        if self.protocol.many:
            self.start_asking(narration.why_ask_before_write(self))
        else:
            self.counter += 1
            self.start_storing((self.counter, self.id), value, narration.why_use_own_number(self))

    @request("Read")
    def read(self) -> None:
        """{self} starts a read."""
        if self.phase != IDLE:
            self.because(narration.why_still_busy(self))
            return
        self.doing, self.result = "read", None
        self.invoked("read")
        self.start_asking(narration.why_ask_for_read(self))

    # First phase: find the highest timestamp at a majority

    def start_asking(self, why: Explanation) -> None:
        self.phase, self.stamp, self.value, self.answers = ASKING, FIRST, INITIAL, {}
        self.number += 1
        self.send(self.protocol.servers, Read(self.number), why)
        self.set_retry_timer()

    @upon(Value)
    def on_value(self, sender: str, answer: Value) -> None:
        """{self} learns that {sender} has value {value}."""
        if answer.number != self.number or self.phase != ASKING:
            self.because(f"{self.title} no longer needs this answer")
            return
        self.answers[sender] = answer.stamp
        if answer.stamp >= self.stamp:
            self.stamp, self.value = answer.stamp, answer.value
        if len(self.answers) < self.protocol.quorum:
            self.because(narration.why_need_more(self, "answer"), narration.ASK)
        elif self.doing == "read":
            self.write_back()
        else:
            self.write_with_next_number()

    def write_back(self) -> None:
        # A server's late answer may have replaced its newer one, from which `stamp` came.
        all_agree = set(self.answers.values()) == {self.stamp}
        if self.protocol.fast and all_agree:
            self.because(f"a majority already has value {self.value}")
            self.finish()
        elif self.mutated("no-write-back"):
            self.because(f"{self.title} returns the newest answer without a write-back")
            self.finish()
        else:
            self.start_storing(self.stamp, self.value, narration.why_write_back(self))

    def write_with_next_number(self) -> None:
        # A write before a crash may have reached only servers that have not answered now.
        self.counter = number = max(self.stamp[0], self.counter) + 1
        writer = self.id
        if self.mutated("forgets-name"):
            writer = FIRST[1]
        self.start_storing((number, writer), self.wish, narration.why_use_next_number(self, number))

    # Second phase: store the value at a majority

    def start_storing(self, stamp: Stamp, value: str, why: Explanation) -> None:
        self.phase, self.stamp, self.value, self.answers = STORING, stamp, value, {}
        self.number += 1
        if value not in self.sent.setdefault(stamp, []):
            self.sent[stamp].append(value)
        self.because(why)
        self.send(self.protocol.servers, Write(self.number, stamp, value), why)
        self.set_retry_timer()

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} ends its request as soon as a majority of the servers has sent an Ack."""
        self.because(narration.why_receive_ack(self, sender))
        if ack.number != self.number or self.phase != STORING:
            self.because(f"{self.title} no longer needs this Ack")
            return
        self.answers[sender] = self.stamp
        if len(self.answers) < self.protocol.quorum:
            self.because(narration.why_need_more(self, "Ack"), narration.STORE)
        else:
            self.because(
                f"{self.title} now has enough Acks, so its request can end", narration.STORE
            )
            self.finish()

    def finish(self) -> None:
        self.because(narration.why_finish(self))
        self.result = self.value
        if self.doing:  # an edit that ends a request twice should violate a property, not raise
            self.returned(self.value if self.doing == "read" else None)
        self.finished.append((*self.stamp, self.value))
        self.phase, self.doing, self.answers = IDLE, "", {}
        self.cancel_timer("again", why="enough servers have answered")

    # Restarts and lost messages. Both rely on “Unique timestamps”: a repeated or late Write can
    # store only the value that its timestamp has always had. `number` is on disk, so an answer
    # counts only for the phase that has asked for it.

    @recovered
    def on_restart(self) -> None:
        """{self} restarts without a running request."""
        self.gave_up()

    @timeout("again", title="retry timeout", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} resends its request to the servers that have not answered."""
        silent = [one for one in self.protocol.servers if one not in self.answers]
        if self.phase == STORING:
            self.send(
                silent,
                Write(self.number, self.stamp, self.value),
                narration.why_retry(self),
                narration.STORE,
            )
        else:
            self.send(silent, Read(self.number), narration.why_retry(self), narration.ASK)
        self.set_retry_timer()

    def set_retry_timer(self) -> None:
        self.set_timer("again", self.protocol.wait, why=narration.why_set_retry_timer(self))


class Server(Node["AbdRegister"]):
    """Keeps one copy of the value and its timestamp."""

    chips: ClassVar[tuple[str, ...]] = ("value",)
    value: str = durable(INITIAL)
    stamp: Stamp = durable(FIRST)

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} answers {sender} with value {value}."""
        self.send(sender, Value(read.number, self.stamp, self.value), narration.why_answer(self))

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} stores value {value} for {sender}."""
        is_newer = write.stamp > self.stamp
        if self.mutated("overwrites"):
            is_newer = True
        if is_newer:
            self.because(narration.why_store(self, write))
            self.stamp, self.value = write.stamp, write.value
        else:
            self.because(narration.why_keep_value(self, write))
        self.send(sender, Ack(write.number), narration.why_acknowledge(self))
