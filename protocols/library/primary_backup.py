"""A primary server copies every update to a backup, which takes over if the primary crashes.

## The idea

A service that runs on only one server loses its data when that server crashes. Primary-backup
replication keeps a copy of the data on a second server. Clients send their updates to the first
server, the primary. The second server, the backup, applies the same updates in the same order.

## How an update works

- Step 1: the client sends an Update to the primary, and the primary applies the update.
- Step 2: the primary sends a Copy of the update to the backup.
- Step 3: the backup applies the update and sends an Ack (acknowledgement) to the primary.
- Step 4: the primary receives the Ack and tells the client that the update is done.

The primary replies to the client only after the backup's Ack. Both servers have therefore applied
every update that a client knows to be done. A crash of one server cannot destroy an update that
both servers have applied.

## When a server crashes

If the primary crashes, its clients get no reply. A client that gets no reply before its timeout
sends the same update to the backup. A backup that receives an update directly from a client takes
over and serves all clients alone.

When a client repeats an update, the backup may have applied the update already. Every update
therefore carries the client's name and a number: `a@c1.2` is update a, the second request of client
C1. A server that recognises an update does not apply the update again.

If the backup crashes, the primary gets no Ack, times out and serves the clients alone.

## Why the order of the messages matters

The primary could also reply to the client before it sends the Copy to the backup. If the primary
replied to the client before the Copy, the client would wait for only two messages instead of four.
However, a primary that crashes between the reply and the Copy would lose the update. The client
would believe that the update is done, although the backup has never received the update.

## Where it fails

Clients and servers detect a crash by a timeout. A timeout proves a crash only if every message
arrives within a known time. If a reply is merely late, the client turns to the backup while the
primary is still serving. The situation in which two servers both act as the primary is called a
split brain. If both servers accept updates, their data diverges.

One backup protects the data against one crash. Chain replication uses more than two servers and
protects the data against more crashes.

## What to look for

- One update takes four messages: Update, Copy, Ack and Done.
- Crash the primary before and after the Copy: the client gets its reply in both cases.
- Delay a reply until the client times out: both servers then serve clients.

## Sources

- P. Alsberg, J. Day: A Principle for Resilient Sharing of Distributed Resources. ICSE, 1976.
  https://dl.acm.org/doi/10.5555/800253.807732
- N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg: The Primary-Backup Approach. In: Distributed
  Systems, 2nd edition, 1993.
"""

from __future__ import annotations

from collections import Counter
from typing import ClassVar

from protocols.kernel import (
    Action,
    Budget,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Mutation,
    Network,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    durable,
    faults,
    formula,
    ghost,
    liveness,
    param,
    safety,
    state_view,
    timeout,
    upon,
    usual_request,
)
from protocols.kernel import request as asked_for
from protocols.services.client_updates import (
    CONFIRMED,
    AboutUpdate,
    applied_in_words,
    client_of,
    colour_of,
    column_of,
    lost_update_cells,
    requested_updates,
    update_in_words,
    update_rows,
    value_of,
)
from protocols.services.shared_accidents import accidents_of
from protocols.services.verb_agreement import quantity_or_no

PRIMARY, BACKUP, ALONE = "primary", "backup", "alone"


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


class Client(Node["PrimaryBackup"]):
    """Sends its updates to one server, and to the other server if no reply arrives."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    server: str = "p"
    doing: str = ""
    tried: int = 0
    result: str | None = None
    number: int = durable(0)
    promised: list[str] = ghost([])

    @asked_for("Update", value=("a", "b", "c"))
    def update(self, value: str) -> None:
        """{self} starts update {value}."""
        if self.doing:
            self.because(why_still_busy(self))
            return
        self.number += 1
        self.doing, self.tried = f"{value}@{self.id}.{self.number}", 0
        self.send_update(why_ask_known_server(self))

    def send_update(self, why: Explanation) -> None:
        self.tried += 1
        self.set_timer("answer", self.protocol.patience, why=why_set_reply_timer(self))
        self.send(self.server, Update(self.doing), why)

    @upon(Done)
    def on_done(self, sender: str, done: Done) -> None:
        """{self} receives a second reply for the same update and ignores it."""
        if done.what == self.doing:
            self.doing, self.result = "", done.what
            self.promised.append(done.what)
            self.because(why_done(self, done))
            self.cancel_timer("answer", why=f"{self.title} has received its reply")

    @timeout("answer", title="reply timeout", countdown=True)
    def on_reply_timeout(self) -> None:
        """{self} has received no reply and sends the update to the other server."""
        if self.tried == 2:
            self.narrate(f"{self.title} gives up: neither server has replied.")
            return
        silent_server = self.server
        self.server = "b" if silent_server == "p" else "p"
        self.send_update(why_ask_other_server(self, silent_server))

    def waits_for(self) -> Waits | None:
        """For the reply to its update."""
        return Waits("a reply", (self.server,)) if self.doing else None

    def shown_as(self) -> Status:
        """Its unanswered update, or the last one that is done."""
        if self.doing:
            update = colour_of(self.doing)
            return Status("waiting", update, Lasting.WAITING, "has no reply", update)
        return Status("done", f"update {value_of(self.result)}") if self.result else Status("idle")


class Server(Node["PrimaryBackup"]):
    """Applies updates; the primary also copies each update to the backup."""

    chips: ClassVar[tuple[str, ...]] = ("duty", "log")
    display: ClassVar[dict[str, str]] = {"log": "list"}
    duty: str = PRIMARY
    log: list[str] = []
    waiting: list[str] = []

    @upon(Update)
    def on_update(self, sender: str, update: Update) -> None:
        """{self} applies an update of {sender}."""
        takes_over = self.duty == BACKUP
        if takes_over:
            self.duty = ALONE
        applied = self.apply_once(update.what)
        self.because(why_apply(self, update.what, applied=applied, takes_over=takes_over))
        if self.duty == ALONE:
            self.send(sender, Done(update.what), f"{self.title} serves the clients alone")
            return
        if self.mutated("answers-first"):
            self.send(sender, Done(update.what), f"{self.title} does not wait for the backup's Ack")
        self.send("b", Copy(update.what), why_copy())
        if not self.waiting:
            self.set_ack_timer()
        self.waiting.append(update.what)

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
        applied = self.apply_once(copy.what)
        self.because(why_apply(self, copy.what, applied=applied))
        self.send(sender, Ack(copy.what), f"{self.title} has the update in its log", SAFE)

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} ignores the Ack: it has stopped waiting for {sender}."""
        if ack.what not in self.waiting:
            return
        self.waiting.remove(ack.what)
        self.because(why_acknowledged(self, sender, ack))
        self.cancel_timer("ack", why="the Ack shows that the backup is alive")
        if self.waiting:
            self.set_ack_timer()
        if self.mutated("answers-first"):
            return  # on_update has replied already
        self.send(client_of(ack.what), Done(ack.what), "both servers have applied the update", SAFE)

    @timeout("ack", title="Ack timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} has received no Ack from the backup and continues as the only server."""
        self.because(f"the backup sent no Ack within {self.protocol.silence} ticks")
        self.duty = ALONE
        for update in self.waiting:
            self.send(client_of(update), Done(update), why_reply_without_ack(self))
        self.waiting = []

    def set_ack_timer(self) -> None:
        self.set_timer("ack", self.protocol.silence, why=why_set_ack_timer())

    def waits_for(self) -> Waits | None:
        """For the backup's Ack."""
        return Waits("an Ack", ("b",)) if self.waiting else None

    def shown_as(self) -> Status:
        """A server that serves clients has a bar: two bars side by side show a split brain."""
        updates = quantity_or_no(len(self.log), "update")
        if self.duty == BACKUP:
            return Status(BACKUP, updates)
        if self.duty == ALONE:
            return Status("serves alone", updates, Lasting.HOLDING, "suspects the other server")
        return Status(PRIMARY, updates, Lasting.HOLDING, "serves the clients")


# Narration: the sentences for the steps above. None of them decides anything.

SAFE = "Alsberg & Day 1976: the client gets a reply only after both servers have the update"
ASKS_PRIMARY = "Budhiraja et al. 1993: a client sends its requests to the primary that it knows"
TAKES_OVER = "Alsberg & Day 1976: a client that gets no reply sends its request to the backup"


def why_still_busy(me: Client) -> Explanation:
    busy = f"its update {value_of(me.doing)} is not done yet"
    return Explanation(narration=f"{me.title} starts no new update: {busy}.")


def why_ask_known_server(me: Client) -> Explanation:
    why = f"{me.name_of(me.server)} is the server that {me.title} currently uses"
    return Explanation(why, ASKS_PRIMARY)


def why_set_reply_timer(me: Client) -> str:
    server = me.name_of(me.server)
    return f"{me.title} assumes that {server} has crashed if no reply arrives in time"


def why_done(me: Client, done: Done) -> Explanation:
    value = value_of(done.what)
    return Explanation(narration=f"{me.title} learns that its update {value} is done.")


def why_ask_other_server(me: Client, silent_server: str) -> Explanation:
    why = f"{me.name_of(silent_server)} did not reply within {me.protocol.patience} ticks"
    return Explanation(why, TAKES_OVER)


def why_apply(me: Server, update: str, *, applied: bool, takes_over: bool = False) -> Explanation:
    named = update_in_words(update, me.name_of)
    action = f"applies {named}" if applied else f"does not apply {named} again"
    if takes_over:
        action = f"takes over as the only server and {action}"
    if not applied:
        why = f"the log of {me.title} already contains this update"
    elif me.log.count(update) > 1:
        why = f"{me.title} does not check its log for repeated updates"
    else:
        why = f"the log of {me.title} does not contain this update yet"
    return Explanation(why, narration=f"{me.title} {action}.")


def why_copy() -> Explanation:
    return Explanation("both servers must apply the update before the client gets a reply", SAFE)


def why_acknowledged(me: Server, backup: str, ack: Ack) -> Explanation:
    applied = f"{me.name_of(backup)} has applied {update_in_words(ack.what, me.name_of)}"
    return Explanation(narration=f"{me.title} learns that {applied} too.")


def why_reply_without_ack(me: Server) -> str:
    return f"{me.title} assumes that the backup has crashed and does not wait for its Ack"


def why_set_ack_timer() -> str:
    return "the primary assumes that the backup has crashed if no Ack arrives in time"


class PrimaryBackup(Protocol):
    """A primary, a backup, and their clients."""

    title = "Primary-backup"
    family = "Replication"
    shelf = 56
    timing = Timing.SYNCHRONOUS
    links = "reliable, first in first out, with a known bound on the delay"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.RECOVER}
    network = Network(fifo=True)
    roles = (Client, Server)
    layout = "layers: Client / Server"
    messages = (Update, Copy, Ack, Done)
    accidents = accidents_of("primary-backup")
    compare = ("chain-replication",)

    n: int = param(1, lo=1, hi=3, label="Clients", help="The number of clients that send updates.")
    patience: int = param(10, lo=10, hi=60, label="Client timeout",
        help="A client that gets no reply for this many ticks asks the other server. The primary "
        "waits half as long for an Ack.")  # fmt: skip

    mutations = {
        "answers-first": Mutation("The primary replies before the backup has the update",
            "The client gets its reply sooner, but a crash of the primary can destroy the update.",
            ("kept",)),
        "does-it-again": Mutation("A server applies a repeated update again",
            "A client repeats an update when a reply is missing, so the update can take effect "
            "twice.", ("once",)),
    }  # fmt: skip

    @property
    def silence(self) -> int:
        """Ticks that the primary waits for an Ack; fewer than its client waits for the reply."""
        return self.patience // 2

    def seats(self) -> list[Seat]:
        """The clients, the primary, the backup."""
        clients = [Seat(f"c{i}", Client, f"C{i}") for i in range(1, self.n + 1)]
        backup = Seat("b", Server, "Backup", {"duty": BACKUP})
        return [*clients, Seat("p", Server, "Primary"), backup]

    def tolerates(self) -> Budget:
        """One of the two servers may crash; no message may be lost or late."""
        delay = min((self.silence - 1) // 2, (self.patience - self.silence - 1) // 4)
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(1, faults(Fault.CRASH), delay=delay, of=2, exempt=clients)

    def result_of(self, view: View) -> str:
        """What the live servers have applied, and which of them serve clients."""
        up = view.up(Server)
        said = applied_in_words({one.title: one.log for one in up})
        serving = [one for one in up if one.duty != BACKUP]
        if len(serving) > 1:
            return f"{said} Both serve clients (split brain)."
        if serving and serving[0].duty == ALONE:
            return f"{said} {serving[0].title} serves alone."
        return said

    @formula("messages sent", "4 for each update", asked=True,
        about="No server crashes, and no reply is late")  # fmt: skip
    def messages_sent(self, asked: Counter[str]) -> float:
        """Update, Copy, Ack, Done."""
        return 4 * asked["update"]

    @usual_request("update", "Send an update", "from {node}")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if not one.doing]
        return ready or "Every client still waits for a reply."

    @state_view(
        "Does the backup have every confirmed update?", columns="request", held="applied",
        final="client was told", missing="missing",
    )  # fmt: skip
    def updates(self, view: Scene) -> Grid:
        """The logs of both servers above the replies that the clients have received."""
        updates = requested_updates(view, (one.id for one in view.each(Client)))
        logs = {one.id: one.log for one in view.each(Server)}
        confirmed = [what for one in view.each(Client) for what in one.promised]
        caption = "No update is confirmed yet."
        if confirmed:
            count = quantity_or_no(len(confirmed), "confirmed update")
            caption = f"The Backup has {len({*confirmed} & {*logs['b']})} of {count}."
        notes = {one.id: "serves" for one in view.each(Server) if one.duty == PRIMARY}
        rows = update_rows(updates, logs, confirmed)
        return Grid(rows, result=CONFIRMED, notes=notes, caption=caption)

    @safety(
        "A server that serves clients, or is the only live one, has applied every update that was "
        "confirmed to a client",
        title="Durability",
    )
    def kept(self, view: View) -> str | None:
        """Once the primary is down, the backup counts as serving, even before it takes over."""
        up = view.up(Server)
        serving = [one for one in up if one.duty != BACKUP] or up
        for client in view.each(Client):
            for what in client.promised:
                for one in serving:
                    if what not in one.log:
                        value = what.partition("@")[0]
                        said = f"{client.title} was told that its update {value} is done, but "
                        said += f"{one.title} has not applied update {value}."
                        cells = lost_update_cells(one.id, what)
                        return Violation(said, f"{client.id}.result", f"{one.id}.log", cells=cells)
        return None

    @safety("No server applies an update twice", title="At-most-once execution")
    def once(self, view: View) -> str | None:
        """Also where a client has sent the update to both servers."""
        for one in view.each(Server):
            twice = next((what for what in one.log if one.log.count(what) > 1), None)
            if twice:
                said = f"{one.title} has applied {update_in_words(twice, one.name_of)} twice."
                cells = {(one.id, column_of(twice)): "applied it twice"}
                return Violation(said, f"{one.id}.log", cells=cells)
        return None

    @liveness("Every live client gets a reply to each of its updates", title="Termination")
    def answered(self, view: View) -> str | None:
        """Needs one live server."""
        waiting = [
            f"{one.title} waits for the reply to its update {one.doing.partition('@')[0]}"
            for one in view.up(Client)
            if one.doing
        ]
        return f"{waiting[0]}." if waiting else None

    free_play = FreePlay("do=request:c1:update:value=a@0")
    presets = (
        Preset("dies", "Failover: the backup takes over after a crash",
            "do=request:c1:update:value=a@0&do=request:c1:update:value=b@6&do=crash:p@8",
            "The Primary copies update b to the Backup and crashes at tick 8. C1 gets no reply and "
            "sends update b to the Backup, which does not apply the update twice.",
            "Crash the Primary at tick 7 instead: the Primary then crashes before it copies "
            "update b, and the Backup receives update b only from C1.",
            action=Action("Crash the Primary at tick 7 instead",
                "do=request:c1:update:value=a@0&do=request:c1:update:value=b@6&do=crash:p@7",
                ("b.log~b@c1", "sent=7"))),
        Preset("two-updates", "Normal operation: two updates are replicated",
            "do=request:c1:update:value=a@0&do=request:c1:update:value=b@6",
            "C1 sends two updates. Both servers apply each update before C1 gets its reply. The "
            "two updates take 8 messages in all.",
            "Crash the Backup at tick 5: the Primary then gets no Ack for update b and confirms "
            "it only after a timeout.",
            action=Action("Crash the Backup at tick 5", "&do=crash:b@5",
                ("p.duty=alone", "answered=holds"))),
        Preset("backup-dies", "The backup crashes, and the primary serves alone",
            "do=request:c1:update:value=a@0&do=crash:b@1&do=request:c1:update:value=b@12",
            "The Backup crashes at tick 1. The Primary gets no Ack, times out at tick 6 and serves "
            "C1 alone from then on.",
            "Crash the Primary too, at tick 8: C1 gets no reply to update b and gives up.",
            action=Action("Crash the Primary too", "&do=crash:p@8", ("answered=violated",))),
        Preset("late", "Split brain after a late reply",
            "n=2&do=request:c1:update:value=a@0&do=delay:p~c1.Done:9"
            "&do=request:c2:update:value=b@12",
            "The Primary's reply to C1 is late. C1 times out and asks the Backup, which takes "
            "over. C2 still uses the Primary: two servers now serve clients separately.",
            "Set “Client timeout” to 20: C1 then waits for the late reply.",
            action=Action("Set “Client timeout” to 20", "&patience=20",
                ("kept=holds", "b.duty=backup"))),
        Preset("answers-first", "Asynchronous replication loses a confirmed update",
            "mutation=answers-first&do=request:c1:update:value=a@0&do=crash:p@p~c1.Done",
            "Here the Primary replies before the Backup has the update. The Primary tells C1 "
            "that update a is done and crashes before it copies the update. Update a is lost.",
            "Fix the bug: the Primary then replies only after the Backup has applied update a.",
            action=Action("Fix the bug", "do=request:c1:update:value=a@0&do=crash:p@p~c1.Done",
                ("kept=holds", "b.log~a@c1"))),
        Preset("does-it-again", "A retried update is applied twice",
            "mutation=does-it-again&do=request:c1:update:value=a@0&do=crash:p@2",
            "Here a server does not recognise a repeated update. The Backup has applied update a "
            "when the Primary crashes. C1 sends update a to the Backup, which applies the update "
            "again.",
            "Fix the bug: the Backup then recognises update a and only replies.",
            action=Action("Fix the bug", "do=request:c1:update:value=a@0&do=crash:p@2",
                ("once=holds", "answered=holds"))),
    )  # fmt: skip
