"""Servers in a row: updates enter at the head, and the tail replies once all servers have them.

## The idea

A replicated service must not lose an update after a client was told that the update is done. Chain
replication arranges its servers in a row, which is called the chain. The first server is the head,
and the last server is the tail. Updates enter at the head and pass through every server in the same
order. Only the tail replies to clients.

The tail receives an update after all other servers. An update that the tail has applied is
therefore stored on every server. As long as one server of the chain keeps its history (its list of
applied updates), no confirmed update is lost.

## How an update works

- Step 1: the client sends the update to the head.
- Step 2: each server applies the update, adds it to its list `sent`, and forwards it to the next
  server in the chain, its successor.
- Step 3: the tail applies the update and replies to the client.
- Step 4: an Ack (acknowledgement) travels from the tail back to the head. Each server removes the
  acknowledged update from its list `sent`.

A client sends a query to the tail alone. The answer of the tail contains only updates that every
server has applied. The service is therefore linearizable: every request seems to take effect at one
moment between its start and its end.

## When a server crashes

Every server regularly sends a heartbeat to a master. The master removes a server from the chain
when that server's heartbeats stop, and tells all servers and clients the new chain.

- If the head crashes, its successor becomes the head, and clients resend the updates that got no
  reply.
- If the tail crashes, its predecessor becomes the tail and sends clients the replies for the
  updates in its list `sent`.
- If a middle server crashes, its predecessor sends the updates in its list `sent` to the new
  successor.

After a crash, a server may receive the same update twice. Every update carries its client's name
and a number: `a@c1.2` is update a, the second request of client C1. A server that recognises an
update does not apply the update again.

## When a server restarts

The servers keep their updates only in memory. With “Rejoin”, the master adds a restarted server to
the end of the chain. The former tail sends its whole history to the new tail (a state transfer),
and the new tail serves clients only after this transfer. A live server that the master has removed
by mistake discards its history and rejoins as the new tail.

Each server stores an incarnation number on disk: how often it has lost its history. A server
accepts only a state transfer with its current incarnation number, because an older transfer may
lack confirmed updates.

## What it costs

A chain of n servers survives n - 1 crashes. A client gets the reply to an update after n + 1
messages: one message to the head, n - 1 messages along the chain, and one reply. With the n - 1
Acks, an update takes 2n messages in all. A query takes two messages.

A longer chain makes each update slower, because the servers receive the update one after the other.

## Where it fails

The master must never remove a live server: a removed tail may still answer queries with an old
history. A timeout detects crashes reliably only if every heartbeat arrives within a known time. No
chain is repaired while the master is down, so real systems replicate the master with Paxos or Raft.

The master may also remove a live server that waits for a state transfer, and add it again later.
The re-added server may then accept the old, delayed transfer, which lacks the updates confirmed
since that transfer was sent.

## How this model differs from its source

This model follows van Renesse and Schneider (2004). The paper assumes that every crash is detected
correctly; here the master relies on heartbeats and can be wrong. After a middle server crashes, the
paper resends only the updates that the successor lacks; here the predecessor resends its whole list
`sent`. The paper adds a new tail to the chain after the state transfer; here the master adds the
tail before the transfer, because the transfer is a single message.

The paper assumes reliable links and a master that never fails. With “Rejoin”, the model tolerates
lost messages and a crash of the master: the master stores the chain on disk, and lost messages are
sent again. If a client resends an update that the tail has already acknowledged, the head itself
replies to the client.

## What to look for

- Watch an update travel from the head to the tail, and the Acks travel from the tail to the head.
- Crash the head, a middle server or the tail, and compare how long the client waits.
- Delay a heartbeat for longer than the timeout: the master removes a live server.
- Turn on “Rejoin” and restart a crashed head: the server comes back as the tail.

## Sources

- R. van Renesse, F. Schneider: Chain Replication for Supporting High Throughput and Availability.
  OSDI, 2004.
https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability
"""

from __future__ import annotations

from itertools import pairwise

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
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)
from protocols.services.linearizability import REGISTER, linearizability

from .._shared.common.honest_nodes import trusting
from .._shared.common.shared_accidents import accidents_of
from .._shared.storage.client_updates import (
    CONFIRMED,
    lost_update_cells,
    update_in_words,
    value_of,
)
from .._shared.storage.invented_updates import column_for, is_invented
from .._shared.storage.lost_updates import lost_everywhere, may_still_arrive
from .._shared.storage.repeated_updates import applied_twice
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .narration import PAPER, awaited_in_words
from .presets import PRESETS
from .rules import (
    MASTER,
    SERVERS_MAX,
    Ack,
    Alive,
    Answer,
    Chain,
    Client,
    Extend,
    Forward,
    Heartbeat,
    Join,
    Master,
    Query,
    Reply,
    Server,
    State,
    Update,
    WhichChain,
)


def _has_applied(_protocol: ChainReplication, view: View) -> bool:
    return any(one.history for one in view.honest(Server))


def _has_told(_protocol: ChainReplication, view: View) -> bool:
    return any(one.confirmed or one.seen for one in view.honest(Client))


def _has_request_or_repair(protocol: ChainReplication, view: View) -> bool:
    if any(one.counter or one.confirmed for one in view.up(Client)):
        return True
    return bool(view.up(Server) and view.faulty.intersection(protocol.servers))


class ChainReplication(Protocol, parts=(display, lies, situation)):
    """One chain of servers, its master, and the clients."""

    title = "Chain replication"
    family = "Replication"
    shelf = 57
    timing = Timing.SYNCHRONOUS
    links = "reliable, first in first out, with a known bound on the delay"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network, horizon = Network(1, 1, fifo=True), 150
    roles, layout = (Client, Server, Master), "layers: Client / Server / Master"
    messages = (
        Update, Ack, Reply, Query, Answer, Alive, Chain, Forward, Heartbeat, WhichChain, Join,
        Extend, State,
    )  # fmt: skip
    accidents = accidents_of("chain-replication")

    n: int = param(
        3,
        lo=1,
        hi=SERVERS_MAX,
        label="Servers",
        help="The number of servers in the chain.",
        varied=(4,),
    )
    clients: int = param(1, lo=1, hi=2, label="Clients", help="The number of clients.", varied=(2,))
    beat: int = param(10, lo=2, hi=30, label="Heartbeat interval",
        help="A server waits this many ticks between two heartbeats to the master.")  # fmt: skip
    patience: int = param(13, lo=3, hi=60, label="Heartbeat timeout",
        help="The master removes a server after this many ticks without a heartbeat.")  # fmt: skip
    rejoin: bool = switch(False, label="Rejoin", added=True, varied=(False,),
        help="A restarted or removed server joins the chain as the new tail, and lost messages "
        "are sent again.")  # fmt: skip

    mutations = {
        "reads-at-head": Mutation("The head answers queries",
            "A client can learn of an update that a crash of the head then destroys.",
            ("stable",)),
        "head-replies": Mutation("The head replies before the tail has the update",
            "A crash of the head can then destroy an update that the client was told is done.",
            ("stable",)),
        "hands-on-once": Mutation("A predecessor does not resend updates without an Ack",
            "An update that was sent to a crashed server never reaches the next servers.",
            ("prefix",)),
        "carries-out-twice": Mutation("A server applies a repeated update again",
            "An update that is resent after a crash takes effect twice.",
            ("once", "prefix")),
    }  # fmt: skip

    cost = formula("messages sent", "2n, and n heartbeats", source=PAPER,
        about="One client sends one update",
        given="beat=20&patience=40&do=request:c1:update:value=a@0",
    )(lambda one: 3 * one.n)  # fmt: skip

    @property
    def servers(self) -> tuple[str, ...]:
        """s1, the head at first, to sn, the tail."""
        return tuple(f"s{i}" for i in range(1, self.n + 1))

    @property
    def delay(self) -> int:
        """The longest delay, in ticks, with which every heartbeat arrives before the timeout."""
        return self.patience - self.beat

    def check(self) -> str | None:
        """A heartbeat takes at least one tick to arrive."""
        if self.patience > self.beat:
            return None
        return (
            f"The heartbeat timeout (patience={self.patience}) must be longer than the "
            f"heartbeat interval (beat={self.beat})."
        )

    def seats(self) -> list[Seat]:
        """Clients, the chain from head to tail, the master."""
        clients = [Seat(f"c{i}", Client, f"C{i}") for i in range(1, self.clients + 1)]
        chain = [Seat(name, Server, name.upper()) for name in self.servers]
        return [*clients, *chain, Seat(MASTER, Master, "Master")]

    def tolerates(self) -> Budget:
        """All servers but one may crash, but not the master; no message may be lost or late."""
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        crash, free = faults(Fault.CRASH), faults(Fault.RECOVER) if self.rejoin else faults()
        budget = Budget(self.n - 1, crash, free, delay=self.delay, of=self.n, exempt=clients)
        return budget._replace(essential=frozenset({MASTER}))

    def serving(self, view: View) -> list[Server]:
        """The live, honest servers that have a history, from head to tail.

        With “Rejoin”, a removed server is left out, because it discards its history.
        """
        servers = view.get(MASTER, Master).latest[1]
        up = [view.get(one, Server) for one in servers if one not in view.down]
        return [one for one in up if one.chain and one.id not in view.traitors]

    def is_transferring(self, view: View) -> bool:
        """Whether a live server waits for a state transfer that may be on its way."""
        asks_max = self.delay // self.beat + 1
        waiting = (one for one in view.up(Server) if not one.chain)
        return any(
            may_still_arrive(view, (one.id, one.incarnation), one, asks_max) for one in waiting
        )

    @usual_request("update", "Send an update", "from {node}")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if not one.doing]
        return ready or "Every client still waits for a reply."

    idle_readers = usual_request("query", "Read", "from {node}")(idle_clients.recipients)

    @safety(
        "The list of updates that a live server has applied is a prefix of its predecessor's list",
        title="Update propagation", trusts=(Master,), premise=_has_applied,
    )  # fmt: skip
    def prefix(self, view: View) -> str | None:
        """Of the servers that serve."""
        for one, other in pairwise(self.serving(view)):
            if other.history != one.history[: len(other.history)]:
                # A traitor may stand between the two.
                later = other.title if view.traitors else f"its successor {other.title}"
                said = f"{one.title} has applied {_told(one)}, but {later} "
                said += f"has applied {_told(other)}."
                cells = _first_difference(one, other)
                return Violation(said, f"{one.id}.history", f"{other.id}.history", cells=cells)
        return None

    @safety(
        "Each update that a client was told about is on every live server, and at least one server"
        " has it",
        title="Durability and integrity",
        trusts=(Master,),
        premise=_has_told,
    )
    def stable(self, view: View) -> str | None:
        """A client knows of an update by a Reply or by an Answer."""
        serving = self.serving(view)
        if not serving:
            known = {one: (*one.confirmed, *one.seen) for one in view.honest(Client)}
            logs = {one.id: one.history for one in view.each(Server)}
            return None if self.is_transferring(view) else lost_everywhere(view, known, logs)
        for client in view.honest(Client):
            told = (*client.confirmed, *client.seen)
            if all(set(one.history).issuperset(told) for one in serving):
                continue
            for entry in told:
                for one in serving:
                    if entry not in one.history:
                        if is_invented(entry):
                            return _invented_answer(client, entry)
                        named = update_in_words(entry, one.name_of)
                        said = f"{client.title} was told about {named}, but {one.title} has not "
                        said += "applied this update."
                        return Violation(
                            said,
                            f"{client.id}.result",
                            f"{one.id}.history",
                            cells=lost_update_cells(one.id, entry),
                        )
        return None

    @safety(
        "Each live server remembers the updates that its successor has not applied yet",
        title="In-process requests", trusts=(Master,), premise=_has_applied,
    )  # fmt: skip
    def in_process(self, view: View) -> str | None:
        """Of the servers that serve."""
        for one, other in pairwise(self.serving(view)):
            if missing := set(one.history).difference(other.history, one.sent):
                lost = [entry for entry in one.history if entry in missing]
                named = update_in_words(lost[0], one.name_of)
                said = f"{other.title} has not applied {named}, and {one.title} does not "
                said += "keep this update for forwarding."
                cells = {(other.id, column_for(lost[0])): f"lacks update {value_of(lost[0])}"}
                return Violation(said, f"{other.id}.history", f"{one.id}.sent", cells=cells)
        return None

    @safety(
        "No server applies an update twice", title="At-most-once execution", premise=_has_applied
    )
    def once(self, view: View) -> str | None:
        """Also where an update was sent again."""
        return applied_twice(view.honest(Server), "history")

    @liveness(
        "Every live client gets its reply, and all live servers finish the repair of the chain",
        title="Termination", ends=True, premise=_has_request_or_repair,
    )  # fmt: skip
    def done(self, view: View) -> str | None:
        """Only heartbeats are left to send."""
        clients = [one for one in view.up(Client) if one.doing]
        waiting = [f"{one.title} waits for {awaited_in_words(one)}" for one in clients]
        dead = [one for one in view.get(MASTER, Master).chain if one in view.down]
        busy = [one.title for one in self.serving(view) if one.sent or {*one.chain} & view.down]
        empty = [one.title for one in view.up(Server) if self.rejoin and not one.chain]
        if waiting:
            return f"{', and '.join(waiting)}."
        if dead:
            names = listed(view.nodes[one].title for one in dead)
            return f"{names} crashed, but the master has not removed {names} from the chain yet."
        if busy:
            wait = "waits" if len(busy) == 1 else "wait"
            return f"{' and '.join(busy)} still {wait} for an Ack or for the new chain."
        if empty:
            return f"{with_verb(empty, 'still waits', 'still wait')} for the history."
        return None

    linearizable = trusting(Client, linearizability(REGISTER))

    free_play = FreePlay("rejoin=1&do=request:c1:update:value=a@0", introduction="update-and-query")

    presets = PRESETS


def _invented_answer(client: Client, entry: str) -> Violation:
    said = f"{client.title} has read update {value_of(entry)}, which no client has sent."
    cells = {(CONFIRMED, column_for(entry)): f"{client.title} was told {value_of(entry)}"}
    return Violation(said, f"{client.id}.result", cells=cells)


def _first_difference(one: Server, successor: Server) -> dict[tuple[str, str], str]:
    """The cells of the updates at the first position at which the two histories differ."""
    at = next(i for i, entry in enumerate(successor.history) if one.history[i : i + 1] != [entry])
    return {
        (server.id, column_for(entry)): (
            f"applied {value_of(entry)} twice"
            if entry in server.history[:at]
            else f"has {value_of(entry)} at position {at + 1}"
        )
        for server in (one, successor)
        for entry in server.history[at : at + 1]
    }


def _told(server: Server) -> str:
    """The updates of a server's history, in words."""
    if len(server.history) == 2 and server.history[0] == server.history[1]:
        return f"update {value_of(server.history[0])} twice"
    updates = ", then ".join(map(value_of, server.history))
    return f"update {updates}" if updates else "nothing"
