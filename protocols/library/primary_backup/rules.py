"""Primary-backup: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, ClassVar

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    Recorder,
    durable,
    ghost,
    recovered,
    timeout,
    upon,
)
from protocols.kernel import request as asked_for

from .._shared.storage.client_updates import AboutUpdate, client_of
from .._shared.storage.lost_updates import ASKED
from . import narration

if TYPE_CHECKING:
    from . import PrimaryBackup

PRIMARY, BACKUP, ALONE = "primary", "backup", "alone"
EMPTY = "empty"  # the duty of a restarted server until it has the other server's log
RECEIVED = "received"


class Update(AboutUpdate, label="Update {what}", says="Please apply my update {value}"):
    """A client asks a server to apply an update."""

    what: str


class Copy(AboutUpdate, label="Copy {what}", says="I have applied {update}; apply it too"):
    """The primary tells the backup to apply the update that the primary has applied."""

    what: str


class Ack(AboutUpdate, label="Ack {what}", says="I have applied {update} too", reply=True):
    """The backup tells the primary that the backup has applied the update too."""

    what: str


class Done(AboutUpdate, label="Done {what}", says="Your update {value} is done", reply=True):
    """A server tells the client that its update is done."""

    what: str


class Forward(
    AboutUpdate, label="Forward {what}", says="I have received {update}; please apply it"
):
    """The backup forwards a client's update to the primary, which may still be alive."""

    what: str


class Join(Message, says="I have restarted; please send me your log"):
    """A restarted server asks the other server for its log."""


class State(Message, label="State transfer", says="Here is my log; you are my backup now"):
    """A server sends its whole log to the restarted server, which becomes its backup."""

    log: tuple[str, ...]


class Client(Node["PrimaryBackup"]):
    """Sends its updates to one server, and to the other server if no reply arrives."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    server: str = "p"
    doing: str = ""
    tried: int = 0
    result: str | None = None
    number: int = durable(0)
    promised: list[str] = ghost([])

    @asked_for("Update", value=tuple("abcdefghijklmnopqrstuvwxyz"))
    def update(self, value: str) -> None:
        """{self} starts update {value}."""
        if self.doing:
            self.because(narration.why_still_busy(self))
            return
        self.number += 1
        self.doing, self.tried = f"{value}@{self.id}.{self.number}", 0
        self.send_update(narration.why_ask_known_server(self))

    def send_update(self, why: Explanation) -> None:
        self.tried += 1
        self.set_timer("answer", self.protocol.patience, why=narration.why_set_reply_timer(self))
        self.send(self.server, Update(self.doing), why)

    @upon(Done)
    def on_done(self, sender: str, done: Done) -> None:
        """{self} learns that its update is done."""
        if self.protocol.rejoin:
            self.server = sender  # if both servers reply, the primary replies last
        if done.what == self.doing:
            self.doing, self.result = "", done.what
            self.promised.append(done.what)
            self.because(narration.why_done(self, done))
            self.cancel_timer("answer", why=f"{self.title} has received its reply")
        else:
            self.because(narration.why_ignore_second_reply(self, done))

    @timeout("answer", title="reply timeout", countdown=True)
    def on_reply_timeout(self) -> None:
        """{self} has received no reply and sends the update to the other server."""
        if self.tried == 2 and not self.protocol.rejoin:
            self.narrate(f"{self.title} gives up: neither server has replied.")
            return
        silent_server = self.server
        self.server = "b" if silent_server == "p" else "p"
        self.send_update(narration.why_ask_other_server(self, silent_server))


class Server(Recorder["PrimaryBackup"], added=("forwarded",)):
    """Applies updates; the primary also copies each update to the backup."""

    chips: ClassVar[tuple[str, ...]] = ("duty", "log")
    display: ClassVar[dict[str, str]] = {"log": "list"}
    duty: str = PRIMARY
    log: list[str] = []
    waiting: list[str] = []
    forwarded: list[str] = []  # by the backup; the primary has not copied them yet
    # ASKED for each repeated Join, the receiver for each State sent, RECEIVED for each received.
    records: list[tuple[int, Any]] = ghost([], in_events=False)

    @property
    def peer(self) -> str:
        return "b" if self.id == "p" else "p"

    @upon(Update)
    def on_update(self, sender: str, update: Update) -> None:
        """{self} applies an update of {sender}; the primary also copies it to the backup."""
        if self.duty == EMPTY:
            self.because(narration.why_ignore_without_log(self))
        elif self.duty == BACKUP and self.protocol.rejoin:
            self.forward(update.what)
        else:
            self.serve(update.what)

    def serve(self, update: str) -> None:
        takes_over = self.duty == BACKUP
        if takes_over:
            self.duty = ALONE
        applied = self.apply_once(update)
        self.because(narration.why_apply(self, update, applied=applied, takes_over=takes_over))
        client = client_of(update)
        if self.duty == ALONE:
            self.send(client, Done(update), f"{self.title} serves the clients alone")
            return
        if self.mutated("answers-first"):
            self.send(client, Done(update), f"{self.title} does not wait for the backup's Ack")
        self.send(self.peer, Copy(update), narration.why_copy())
        if not self.waiting:
            self.set_ack_timer()
        self.waiting.append(update)

    def apply_once(self, update: str) -> bool:
        """Applies an update unless the log has it; returns whether it was applied now."""
        is_new = update not in self.log
        if self.mutated("does-it-again"):
            is_new = True
        if is_new:
            self.log.append(update)
        return is_new

    @upon(Copy)
    def on_copy(self, sender: str, copy: Copy) -> None:
        """{self} applies the update that {sender} has copied to it."""
        if self.duty == ALONE:
            self.narrate(f"{self.title} ignores the Copy: {self.title} has taken over.")
            return
        if self.duty == EMPTY:
            self.because(narration.why_ignore_without_log(self))
            return
        applied = self.apply_once(copy.what)
        self.because(narration.why_apply(self, copy.what, applied=applied))
        self.send(sender, Ack(copy.what), f"{self.title} has the update in its log", narration.SAFE)
        if copy.what in self.forwarded:
            self.forwarded.remove(copy.what)
            self.send(client_of(copy.what), Done(copy.what), narration.why_reply_as_backup(self))
            if self.forwarded:
                self.set_copy_timer()
            else:
                self.cancel_timer("copy", why="the Copy shows that the primary is alive")

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} tells the client that its update is done, because both servers have it."""
        if ack.what not in self.waiting:
            self.because(narration.why_ignore_ack(self, sender))
            return
        self.waiting.remove(ack.what)
        self.because(narration.why_acknowledged(self, sender, ack))
        self.cancel_timer("ack", why="the Ack shows that the backup is alive")
        if self.waiting:
            self.set_ack_timer()
        if self.mutated("answers-first"):
            return  # on_update has replied already
        self.send(
            client_of(ack.what),
            Done(ack.what),
            "both servers have applied the update",
            narration.SAFE,
        )

    @timeout("ack", title="Ack timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} has received no Ack from the backup and continues as the only server."""
        self.because(f"the backup sent no Ack within {self.protocol.silence} ticks")
        self.continue_alone()

    def continue_alone(self) -> None:
        """Replies to every update for which this server has waited for the other one."""
        self.duty = ALONE
        for update in self.waiting:
            self.send(client_of(update), Done(update), narration.why_reply_without_ack(self))
        for update in self.forwarded:
            self.serve(update)
        self.waiting, self.forwarded = [], []

    def set_ack_timer(self) -> None:
        self.set_timer("ack", self.protocol.silence, why=narration.why_set_ack_timer())

    # With “Rejoin”, the servers can swap their duties, so a client may ask the backup by mistake.
    # At most one server serves clients, because a live primary's Copy arrives before the timeout.

    def forward(self, update: str) -> None:
        why = narration.why_forward(self, update)
        self.because(why)
        self.send(self.peer, Forward(update), why)
        if not self.forwarded:
            self.set_copy_timer()
        if update not in self.forwarded:
            self.forwarded.append(update)

    def set_copy_timer(self) -> None:
        self.set_timer("copy", self.protocol.silence, why=narration.why_set_copy_timer(self))

    @upon(Forward)
    def on_forward(self, sender: str, forward: Forward) -> None:
        """{self} ignores the update that {sender} has forwarded: {self} serves no clients."""
        if self.duty in (PRIMARY, ALONE):
            self.serve(forward.what)

    @timeout("copy", title="Copy timeout", countdown=True)
    def on_copy_timeout(self) -> None:
        """{self} has received no Copy from the primary and takes over as the only server."""
        self.continue_alone()
        self.because(narration.why_take_over(self))

    # State transfer. It relies on the invariant that the backup's log is a prefix of the primary's.
    # Links keep their order, so the Copy of each later update arrives after the transfer, also
    # after a transfer that the receiver has asked for before its latest crash.

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with an empty log and asks the other server for its log."""
        self.duty = EMPTY
        if self.protocol.rejoin:
            self.send_join()
        else:
            self.because(narration.why_stay_out(self))

    @timeout("join", title="state transfer timeout")
    def ask_for_log(self) -> None:
        """{self} has received no log and asks again."""
        self.send_join()
        self.record(ASKED)

    def send_join(self) -> None:
        self.send(self.peer, Join(), narration.why_join(self))
        self.set_timer("join", self.protocol.patience, why=f"{self.title} asks until it has a log")

    @upon(Join)
    def on_join(self, sender: str, join: Join) -> None:
        """{self} sends its log to {sender}, which becomes its backup."""
        if self.duty == EMPTY:
            self.because(narration.why_ignore_without_log(self))
            return
        self.cancel_timer("ack", "copy", why=f"{self.name_of(sender)} has restarted")
        self.continue_alone()
        self.duty = PRIMARY
        why = narration.why_transfer(self)
        self.because(why)
        self.send(sender, State(tuple(self.log)), why)
        self.record(sender)

    @upon(State)
    def on_state(self, sender: str, state: State) -> None:
        """{self} adopts the log of {sender} and becomes the backup."""
        self.record(RECEIVED)
        # The primary may have served alone between its answers to a Join and to the repetition.
        is_behind = self.duty == BACKUP and len(state.log) > len(self.log)
        if self.duty != EMPTY and not is_behind:
            self.narrate(f"{self.title} ignores the state transfer: it already has a log.")
            return
        self.duty, self.log = BACKUP, list(state.log)
        self.cancel_timer("join", why=f"{self.title} has received the log")
