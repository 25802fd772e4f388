"""Chandy-Lamport: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Message, Repeating, durable, ghost, recovered, request, timeout, upon

from . import narration
from .initial_coins import COINS_MAX, MONEY

if TYPE_CHECKING:
    from . import ChandyLamport

LATE = 4  # ticks by which the deliberate bug delays the Markers
ALL, RING = "all", "ring"


class Transfer(Message, label="{amount} coins"):
    """A bank sends money; only the property checks read the number of the transfer."""

    amount: int
    number: int


class Marker(Message, says="I have recorded my account"):
    """A bank that has recorded its account sends a Marker before any other message."""


class Bank(Repeating["ChandyLamport"], added=("saved",)):
    """A bank that sends money and records its part of the latest snapshot that it knows of."""

    chips = ("channels", "recorded", "money")
    per_instance = ("recorded", "awaited", "channels", "cut", "markers")
    outside_instances = (Transfer,)
    money: int = MONEY
    recorded: int | None = None
    awaited: list[str] = []
    channels: dict[str, list[int]] = {}
    known: dict[str, int] = ghost({})
    cut: dict[str, int] = ghost({})
    saved: int | None = durable(None)  # the account on disk, once it has changed

    @request(
        "Send money",
        to=lambda me: me.outgoing,
        amount=("10", "20", "50", "1", range(1, COINS_MAX + 1)),
    )
    def pay(self, to: str, amount: str) -> None:
        """{self} pays {amount} coins to Bank {to}."""
        if not self.protocol.allows_overdraft and int(amount) > self.money:
            self.because(narration.why_refuse_payment(self, amount))
            return
        self.book(-int(amount))
        self.known[self.id] = self.known.get(self.id, 0) + 1
        why = narration.why_pay(self, to, amount)
        self.because(why)
        self.send(to, Transfer(int(amount), self.known[self.id]), why)

    def book(self, amount: int) -> None:
        self.money += amount
        if self.protocol.persist:
            self.saved = self.money

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with {money} coins and without its part of a snapshot."""
        if self.saved is not None:
            self.money = self.saved

    @request("Record the account")
    def snapshot(self) -> None:
        """{self} starts a snapshot and records {recorded} coins."""
        if self.recorded is None:
            self.record_state()
            self.because(narration.why_start_snapshot(self))
        else:
            self.narrate(f"{self.title} already takes part in a snapshot and starts no other one.")

    @request("Take a snapshot")
    def next_snapshot(self) -> None:
        """{self} starts a snapshot and records {recorded} coins."""
        is_first = self.instance == 1 and self.recorded is None
        if not is_first:
            # Each Marker names its snapshot, and a bank records before it sends a Marker. So
            # Consistent cut holds for every snapshot, also while an earlier one is incomplete.
            self.begin_instance(self.instance + 1)
        self.snapshot()

    def record_state(self) -> None:
        """The marker-sending rule. The recording of all incoming channels begins here too."""
        self.recorded, self.cut = self.money, self.known
        self.awaited = list(self.incoming)
        if self.mutated("late-markers"):
            self.set_timer("markers", LATE, why=narration.why_delay_markers(LATE))
        else:
            self.send(self.outgoing, Marker(), narration.why_send_markers(self))

    @upon(Marker)
    def on_marker(self, sender: str, marker: Marker) -> None:
        """{self} records its account at the first Marker, and each channel until its Marker."""
        if self.recorded is None:
            self.record_state()
            self.awaited.remove(sender)  # this channel is recorded as empty
            self.because(narration.why_first_marker(self, sender))
        elif sender in self.awaited:
            self.awaited.remove(sender)
            self.because(narration.why_stop_recording(self, sender))
        else:
            self.because(narration.why_ignore_copy(self, sender))

    @upon(Transfer)
    def on_transfer(self, sender: str, transfer: Transfer) -> None:
        """{self} receives {amount} coins from {sender}."""
        self.book(transfer.amount)
        self.known[sender] = max(transfer.number, self.known.get(sender, 0))
        if self.is_recording(sender):
            self.channels.setdefault(f"{sender}→{self.id}", []).append(transfer.amount)
            self.because(narration.why_record_transfer(self, sender, transfer))
        else:
            self.because(narration.why_book_transfer(self, sender, transfer))

    def is_recording(self, sender: str) -> bool:
        """A bank records a channel from the recording of its account to the channel's Marker."""
        if self.mutated("accounts-only"):
            return False
        if self.mutated("too-early") and self.recorded is None:
            return True
        return sender in self.awaited

    @timeout("markers", title="Marker timer")
    def on_marker_timer(self) -> None:
        """{self} sends its Markers too late."""
        self.send(self.outgoing, Marker(), narration.why_send_markers(self))

    @property
    def outgoing(self) -> tuple[str, ...]:
        """The banks to which this bank has a channel."""
        return self.others if self.protocol.channels == ALL else (*self.above, *self.below)[:1]

    @property
    def incoming(self) -> tuple[str, ...]:
        """The banks that have a channel to this bank."""
        return self.others if self.protocol.channels == ALL else (*self.above, *self.below)[-1:]
