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

The primary replies to the client only after the backup's Ack. As long as no server has timed out,
both servers have therefore applied every update that a client knows to be done. A crash of one
server cannot destroy an update that both servers have applied.

## When a server crashes

If the primary crashes, its clients get no reply. A client that gets no reply before its timeout
sends the same update to the backup. A backup that receives an update directly from a client takes
over and serves all clients alone.

When a client resends an update, the backup may have applied the update already. Every update
therefore carries the client's name and a number: `a@c1.2` is update a, the second request of client
C1. A server that recognises an update does not apply the update again.

If the backup crashes, the primary gets no Ack, times out and serves the clients alone.

## When a server restarts

The servers keep their logs only in memory. With “Rejoin”, a restarted server asks the other server
for that server's whole log (a state transfer) and becomes the backup. After the state transfer, the
service survives another crash.

With “Rejoin”, the two servers can swap roles, so a client may ask the backup although the primary
is alive. With “Rejoin”, the backup therefore forwards a client's update to the primary, and takes
over only if the primary sends no Copy in time.

## Why the order of the messages matters

The primary could also reply to the client before it sends the Copy to the backup. If the primary
replied to the client before the Copy, the client would wait for only two messages instead of four.
However, a primary that crashes between the reply and the Copy would lose the update. The client
would believe that the update is done, although the backup has never received the update.

## Where it fails

Clients and servers use timeouts to detect crashes. A timeout proves a crash only if every message
arrives within a known time. If a reply is merely late, the client turns to the backup while the
primary is still serving. The situation in which two servers both act as the primary is called a
split brain. If both servers accept updates, their data diverges.

One backup protects the data against one crash. Chain replication uses more than two servers and
protects the data against more crashes.

## How this model differs from its source

This model follows the approach of Alsberg and Day (1976), reduced to two servers. In the paper, the
backup replies to the client; here the primary replies after the backup's Ack. There are no
heartbeats, so a crash is noticed only during an update. The model has no reads. Waiting for the Ack
is not the only safe design: with reliable links, a primary can reply as soon as it has sent the
Copy (Budhiraja and others, 1993).

## What to look for

- One update takes four messages: Update, Copy, Ack and Done.
- Crash the primary before and after the Copy: the client gets its reply in both cases.
- Turn off “Rejoin” and delay a reply until the client times out: both servers then serve clients.
- Turn on “Rejoin” and restart the crashed primary: the restarted server gets the log and becomes
  the backup.

## Sources

- P. Alsberg, J. Day: A Principle for Resilient Sharing of Distributed Resources. ICSE, 1976.
  https://dl.acm.org/doi/10.5555/800253.807732
- N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg: The Primary-Backup Approach. In: Distributed
  Systems, 2nd edition, 1993.
"""

from __future__ import annotations

from collections import Counter

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Network,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    faults,
    formula,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.storage.client_updates import lost_update_cells
from .._shared.storage.lost_updates import lost_everywhere, may_still_arrive
from .._shared.storage.repeated_updates import applied_twice
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    BACKUP,
    EMPTY,
    RECEIVED,
    Ack,
    Client,
    Copy,
    Done,
    Forward,
    Join,
    Server,
    State,
    Update,
)


def _has_confirmed(_protocol: PrimaryBackup, view: View) -> bool:
    return any(one.promised for one in view.honest(Client))


def _has_applied(_protocol: PrimaryBackup, view: View) -> bool:
    return any(one.log for one in view.honest(Server))


def _has_started(_protocol: PrimaryBackup, view: View) -> bool:
    return any(one.doing or one.promised for one in view.up(Client))


def _missing_transfers(view: View, receiver: Server) -> int:
    """Counts in the order of time, so that a duplicate stands for no later transfer."""
    sender = view.get(receiver.peer, Server)
    changes = [(at, 1) for at, entry in sender.records if entry == receiver.id]
    changes += [(at, -1) for at, entry in receiver.records if entry == RECEIVED]
    missing = 0
    for _, change in sorted(changes):
        missing = max(missing + change, 0)
    return missing


def _is_transferring(view: View) -> bool:
    """Whether a state transfer may be on its way to a live server."""
    receivers = (one for one in view.up(Server) if _missing_transfers(view, one))
    return any(may_still_arrive(view, one.id, one, asks_max=1) for one in receivers)


class PrimaryBackup(Protocol, parts=(display, lies, situation)):
    """A primary, a backup, and their clients."""

    title = "Primary-backup"
    family = "Replication"
    shelf = 56
    timing = Timing.SYNCHRONOUS
    links = "reliable, first in first out, with a known bound on the delay"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network = Network(fifo=True)
    roles = (Client, Server)
    layout = "layers: Client / Server"
    messages = (Update, Copy, Ack, Done, Forward, Join, State)
    accidents = accidents_of("primary-backup")
    compare = ("chain-replication",)

    n: int = param(1, lo=1, hi=3, label="Clients", help="The number of clients that send updates.")
    patience: int = param(10, lo=10, hi=60, label="Client timeout",
        help="A client that gets no reply for this many ticks asks the other server. The primary "
        "waits half as long for an Ack.")  # fmt: skip
    rejoin: bool = switch(False, varied=(False, True), label="Rejoin", added=True,
        help="A restarted server gets the other server's log and becomes its backup, and clients "
        "never give up. The servers are then called S1 and S2.")  # fmt: skip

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
        first, second = ("S1", "S2") if self.rejoin else ("Primary", "Backup")
        return [*clients, Seat("p", Server, first), Seat("b", Server, second, {"duty": BACKUP})]

    def tolerates(self) -> Budget:
        """One of the two servers may crash; no message may be lost or late."""
        delay = min((self.silence - 1) // 2, (self.patience - self.silence - 1) // 4)
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        free = faults(Fault.RECOVER) if self.rejoin else faults()
        return Budget(1, faults(Fault.CRASH), free, delay=delay, of=2, exempt=clients)

    @formula("messages sent", "4 for each update", asked=True,
        about="No server crashes, and no reply is late")  # fmt: skip
    def messages_sent(self, asked: Counter[str]) -> float:
        """Update, Copy, Ack, Done."""
        return 4 * asked["update"]

    @usual_request("update", "Send an update", "from {node}")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if not one.doing]
        return ready or "Every client still waits for a reply."

    @safety(
        "Every confirmed update is on at least one live server, and on every server that serves "
        "clients",
        title="Durability",
        premise=_has_confirmed,
    )
    def kept(self, view: View) -> str | None:
        """Once the primary is down, the backup counts as serving, even before it takes over."""
        up = [one for one in view.up(Server) if one.duty != EMPTY]
        if not up:
            told = {one: one.promised for one in view.honest(Client)}
            logs = {one.id: one.log for one in view.each(Server)}
            return None if _is_transferring(view) else lost_everywhere(view, told, logs)
        serving = [one for one in up if one.duty != BACKUP]
        if not any(isinstance(view.nodes[one], Server) for one in view.traitors - view.down):
            serving = serving or up
        for client in view.honest(Client):
            if all(set(one.log).issuperset(client.promised) for one in serving):
                continue
            for what in client.promised:
                for one in serving:
                    if what not in one.log:
                        value = what.partition("@")[0]
                        said = f"{client.title} was told that its update {value} is done, but "
                        said += f"{one.title} has not applied update {value}."
                        cells = lost_update_cells(one.id, what)
                        return Violation(said, f"{client.id}.result", f"{one.id}.log", cells=cells)
        return None

    @safety(
        "No server applies an update twice", title="At-most-once execution", premise=_has_applied
    )
    def once(self, view: View) -> str | None:
        """Also where a client has sent the update to both servers."""
        return applied_twice(view.honest(Server), "log")

    @liveness(
        "Every live client gets a reply to each of its updates",
        title="Termination",
        premise=_has_started,
    )
    def answered(self, view: View) -> str | None:
        """Needs one live server."""
        waiting = [
            f"{one.title} waits for the reply to its update {one.doing.partition('@')[0]}"
            for one in view.up(Client)
            if one.doing
        ]
        return f"{waiting[0]}." if waiting else None

    free_play = FreePlay("rejoin=1&do=request:c1:update:value=a@0", introduction="dies")

    presets = PRESETS
