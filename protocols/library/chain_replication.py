"""Servers in a row: updates enter at the head, and the tail replies once all servers have them.

## The idea

A replicated service must not lose an update after a client was told that the update is done. Chain
replication arranges its servers in a row, which is called the chain. The first server is the head,
and the last server is the tail. Updates enter at the head and pass through every server in the same
order. Only the tail replies to clients.

The tail receives an update after all other servers. An update that the tail has applied is
therefore stored on every server. As long as one server is alive, no confirmed update is lost.

## How an update works

- Step 1: the client sends the update to the head.
- Step 2: each server applies the update, adds it to its list `sent`, and forwards it to the next
  server in the chain, its successor.
- Step 3: the tail applies the update and replies to the client.
- Step 4: an Ack (acknowledgement) travels from the tail back to the head. Each server removes the
  acknowledged update from its list `sent`.

A client sends a query to the tail alone. The answer of the tail contains only updates that every
server has applied.

## When a server crashes

Every server regularly sends a heartbeat to a master. The master removes a server without heartbeats
from the chain and tells all servers and clients the new chain.

- If the head crashes, its successor becomes the head, and clients resend the updates that got no
  reply.
- If the tail crashes, its predecessor becomes the tail and replies to the updates in its list
  `sent`.
- If a middle server crashes, its predecessor sends the updates in its list `sent` to the new
  successor.

After a crash, a server may receive the same update twice. Every update carries its client's name
and a number: `a@c1.2` is update a, the second request of client C1. A server that recognises an
update does not apply the update again.

## What it costs

A chain of n servers survives n - 1 crashes. A client gets the reply to an update after n + 1
messages: one message to the head, n - 1 messages along the chain, and one reply. With the n - 1
Acks, an update takes 2n messages in all. A query takes two messages.

A longer chain makes each update slower, because the servers receive the update one after the other.

## Where it fails

The master must never remove a live server. A timeout detects crashes reliably only if every
heartbeat arrives within a known time. The chain also depends on the master itself: real systems
replicate the master with Paxos or Raft.

## What to look for

- Watch an update travel from the head to the tail, and the Acks travel from the tail to the head.
- Crash the head, a middle server or the tail, and compare how long the client waits.
- Delay a heartbeat for longer than the timeout: the master removes a live server.

## Sources

- R. van Renesse, F. Schneider: Chain Replication for Supporting High Throughput and Availability.
  OSDI, 2004.
  https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import ClassVar, Final

from protocols.kernel import (
    Action,
    Arrow,
    Budget,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Network,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    faults,
    formula,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    request,
    safety,
    started,
    state_view,
    timeout,
    upon,
    usual_request,
)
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

QUERY = "query"
IS_DONE = "is done"  # ends the result of a client's update, but not that of a query
MASTER: Final = "m"
SERVERS_MAX: Final = 6
SERVER_TIMERS: Final = tuple(f"watch_{i}" for i in range(1, SERVERS_MAX + 1))
SERVER_TIMER_TITLE: Final = (
    "heartbeat timeout (S{timer[6]})"  # character 6 of “watch 1” is the number
)


class Update(AboutUpdate, label="Update {entry}", tint="entry", says="Please apply {update}"):
    """A client sends an update to the head, and each server forwards it to its successor."""

    entry: str


class Ack(
    AboutUpdate,
    label="Ack {entry}",
    tint="entry",
    says="The tail has applied {update} and all updates before it",
    reply=True,
):
    """A server tells its predecessor which updates the tail has applied."""

    entry: str


class Reply(
    AboutUpdate, label="Reply {entry}", tint="entry", says="Your update {value} is done", reply=True
):
    """The tail tells the client that its update is done."""

    entry: str


class Query(Message, says="Which update was the last?"):
    """A client asks the tail for the last update."""

    number: int


class Answer(Message, label="Answer {last}"):
    """The tail tells the client which update was the last."""

    number: int
    last: str | None

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The last update, if there is one."""
        if self.last is None:
            return "There has been no update yet"
        return f"The last update was {update_in_words(self.last, name_of)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        update = colour_of(self.last) if self.last else ""
        return Arrow(f"Answer: {update or 'no update yet'}", update, reply=True)


class Alive(Message, says="I am alive"):
    """A server's heartbeat: the server regularly tells the master that it is alive."""

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("heartbeat", quiet=True)


class Chain(Message, label="Chain {servers}"):
    """The master tells all servers and clients which servers form the chain now."""

    number: int
    servers: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The new chain, from head to tail."""
        return f"The chain is now {chain_in_words(self.servers, name_of)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Chain: {chain_in_words(self.servers, sending.name_of)}")


# The master never errs where servers fail by crashing and delays are bounded: a server without a
# heartbeat for `patience` ticks has then crashed. With longer delays the master may remove a server
# that is alive.
class Master(Node["ChainReplication"]):
    """Detects crashed servers, and tells all servers and clients the new chain."""

    chips: ClassVar[tuple[str, ...]] = ("chain",)
    chain: list[str] = []
    number: int = 0

    @started
    def on_start(self) -> None:
        """{self} starts to watch the servers of the chain."""
        self.chain = list(self.protocol.servers)
        for server in self.chain:
            self.watch(server)

    @upon(Alive)
    def on_heartbeat(self, sender: str, alive: Alive) -> None:
        """{self} receives a heartbeat from {sender}."""
        if sender in self.chain:
            self.watch(sender)

    def watch(self, server: str) -> None:
        self.set_timer(f"watch_{server[1:]}", self.protocol.patience, why=why_watch(self, server))

    @timeout(*SERVER_TIMERS, title=SERVER_TIMER_TITLE, countdown=True)
    def on_heartbeat_timeout(self, timer: str) -> None:
        """{self} removes a server without a heartbeat from the chain."""
        server = f"s{timer.partition('_')[2]}"
        if len(self.chain) == 1:
            self.because(why_keep_last_server(self, server))
            return
        self.chain.remove(server)
        self.number += 1
        why = why_remove_server(self, server)
        self.because(why)
        self.broadcast(Chain(self.number, tuple(self.chain)), why)

    def shown_as(self) -> Status:
        return Status("watching", quantity(len(self.chain), "server"))


class Server(Node["ChainReplication"]):
    """Applies updates and forwards them along the chain."""

    chips: ClassVar[tuple[str, ...]] = ("sent", "chain")
    display: ClassVar[dict[str, str]] = {"history": "list", "sent": "list"}
    history: list[str] = []
    sent: list[str] = []  # the paper's Sent: the forwarded updates that have no Ack yet
    chain: list[str] = []
    number: int = 0  # of `chain`; the master counts its changes

    @started
    def on_start(self) -> None:
        """{self} starts as a server of the chain."""
        self.chain = list(self.protocol.servers)
        self.send_heartbeat()

    # Updates and queries

    @upon(Update)
    def on_update(self, sender: str, update: Update) -> None:
        """{self} receives an update from {sender}."""
        entry = update.entry
        is_from_client = sender not in self.protocol.servers
        if is_from_client and not self.is_head():
            self.because(why_ignore_client_update(self, entry))
            return
        is_repeated = entry in self.history
        if self.mutated("carries-out-twice"):
            is_repeated = False
        if is_repeated:
            self.because(why_not_apply_again(self, entry))
            self.acknowledge()
            return
        self.history.append(entry)
        if self.is_tail():
            self.because(why_apply_at_tail(self, entry))
            self.reply(entry, why_reply(self))
            self.acknowledge()
            return
        self.sent.append(entry)
        self.because(why_apply_and_forward(self, entry))
        self.send(self.successor(), Update(entry), why_forward(self))
        if self.mutated("head-replies") and self.is_head():
            self.reply(entry, Explanation(f"{self.title} does not wait for the tail"))

    def reply(self, entry: str, why: Explanation) -> None:
        self.send(client_of(entry), Reply(entry), why)

    def acknowledge(self) -> None:
        """Tells the predecessor the last update that the tail is known to have applied."""
        acknowledged_count = len(self.history) - len(self.sent)
        if acknowledged_count > 0 and not self.is_head():
            last = self.history[acknowledged_count - 1]
            self.send(self.predecessor(), Ack(last), why_acknowledge(self, last))

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives a repeated Ack from {sender} and ignores it."""
        if ack.entry in self.sent:
            self.because(why_acknowledged(self, ack))
            # An Ack clears its update and all earlier ones from Sent.
            self.sent = self.sent[self.sent.index(ack.entry) + 1 :]
            self.acknowledge()

    @upon(Query)
    def on_query(self, sender: str, query: Query) -> None:
        """{self} answers the query of {sender}."""
        last = self.history[-1] if self.history else None
        self.send(sender, Answer(query.number, last), why_answer(self, last))

    # Crashes of other servers

    @timeout("alive", title="heartbeat timer")
    def on_heartbeat_timer(self) -> None:
        """{self} sends a heartbeat to the master."""
        self.send_heartbeat()

    def send_heartbeat(self) -> None:
        why = why_heartbeat(self)
        self.send(MASTER, Alive(), why, MASTER_RULE)
        self.set_timer("alive", self.protocol.beat, why=why)

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} learns the new chain from {sender}."""
        if chain.number <= self.number or self.id not in chain.servers:
            self.because(why_ignore_chain(self, chain))
            return
        self.because(why_adopt_chain(self, chain))
        old_successor = self.successor()
        # The head has crashed: its successor is now first in the chain, and so is the head.
        self.chain, self.number = list(chain.servers), chain.number
        # The tail has crashed: its predecessor becomes the tail and replies in its place.
        if self.is_tail():
            for entry in self.sent:
                self.reply(entry, why_reply_as_new_tail(self))
            self.sent = []
        # The predecessor may lack an Ack, for example one that a crashed server did not pass on.
        self.acknowledge()
        # A middle server has crashed: its predecessor resends Sent to the new successor.
        if self.mutated("hands-on-once"):
            return
        if self.successor() != old_successor:
            for entry in self.sent:
                self.send(self.successor(), Update(entry), why_resend(self, entry))

    # The place of a server in the chain that it knows

    def is_head(self) -> bool:
        return self.id == self.chain[0]

    def is_tail(self) -> bool:
        return self.id == self.chain[-1]

    def predecessor(self) -> str:
        """Only for a server that is not the head."""
        return self.chain[self.chain.index(self.id) - 1]

    def successor(self) -> str:
        """The tail counts as its own successor."""
        return self.id if self.is_tail() else self.chain[self.chain.index(self.id) + 1]

    def shown_as(self) -> Status:
        """Its place in the chain that it knows: a removed server still shows its old place."""
        place = _place_in(self.chain or self.protocol.servers, self.id)
        updates = quantity_or_no(len(self.history), "update")
        colour = colour_of(self.history[-1]) if self.history else ""
        if self.sent:
            return Status(place, updates, Lasting.WAITING, "waits for an Ack", colour)
        return Status(place, updates, colour=colour)


class Client(Node["ChainReplication"]):
    """Sends updates to the head and queries to the tail, one request at a time."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    doing: str = ""
    result: str | None = None
    counter: int = 0
    chain: list[str] = []
    number: int = 0
    confirmed: list[str] = ghost([])
    seen: list[str] = ghost([])

    @started
    def on_start(self) -> None:
        """{self} starts as a client of the chain."""
        self.chain = list(self.protocol.servers)

    @request("Update", value=("a", "b", "c", "d"))
    def update(self, value: str) -> None:
        """{self} starts update {value}."""
        self.start_request(f"{value}@{self.id}.{self.counter + 1}")

    @request("Ask for the last update")
    def query(self) -> None:
        """{self} starts a query for the last update."""
        self.start_request(QUERY)

    def start_request(self, update_or_query: str) -> None:
        if self.doing:
            self.narrate(f"{self.title} starts nothing new: it still waits for a reply.")
            return
        self.counter += 1
        self.doing, self.result = update_or_query, None
        self.send_request(why_send_request(self))

    def send_request(self, why: Explanation) -> None:
        message = Query(self.counter) if self.doing == QUERY else Update(self.doing)
        self.send(self.server_to_ask(), message, why)
        self.set_timer("again", self.reply_timeout(), why=why_set_reply_timer(self))

    def server_to_ask(self) -> str:
        """Updates go to the head, and queries to the tail."""
        head, tail = self.chain[0], self.chain[-1]
        if self.mutated("reads-at-head"):
            return head
        return tail if self.doing == QUERY else head

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} receives a reply from {sender}."""
        if reply.entry != self.doing:
            self.because(why_ignore_second_reply(self, reply))
            return
        self.because(why_update_is_done(self, reply))
        self.confirmed.append(reply.entry)
        self.finish_request(f"{reply.entry} {IS_DONE}")

    @upon(Answer)
    def on_answer(self, sender: str, answer: Answer) -> None:
        """{self} ignores an old answer from {sender}."""
        if self.doing == QUERY and answer.number == self.counter:
            self.because(why_query_is_answered(self, answer))
            if answer.last:
                self.seen.append(answer.last)
            self.finish_request(answer.last or "nothing yet")

    def finish_request(self, result: str) -> None:
        self.doing, self.result = "", result
        self.cancel_timer("again", why=f"{self.title} has received its reply")

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} learns the new chain from {sender}."""
        if chain.number <= self.number:
            return
        self.because(why_adopt_chain(self, chain))
        old_server = self.server_to_ask()
        self.chain, self.number = list(chain.servers), chain.number
        if self.doing and self.server_to_ask() != old_server:
            self.send_request(why_ask_new_server(self, old_server))

    @timeout("again", title="reply timeout", countdown=True)
    def on_reply_timeout(self) -> None:
        """{self} has received no reply and sends its request again."""
        self.send_request(why_repeat_request(self))

    def reply_timeout(self) -> int:
        """In ticks; the master has removed a crashed server by then."""
        return 2 * self.protocol.patience

    def waits_for(self) -> Waits | None:
        """For the tail, also where the request went to the head."""
        return Waits(self.awaited(), (self.chain[-1],)) if self.doing else None

    def shown_as(self) -> Status:
        """Its unanswered request, or the result of the last one."""
        if self.doing:
            update = "" if self.doing == QUERY else colour_of(self.doing)
            return Status("waiting", update or QUERY, Lasting.WAITING, "waits for a reply", update)
        if self.result is None:
            return Status("idle")
        if self.result.endswith(IS_DONE):
            return Status("done", f"update {value_of(self.result)}")
        return Status(
            f"read {value_of(self.result)}" if self.result in self.seen else "read nothing"
        )

    def awaited(self) -> str:
        """What this client waits for while it has a request."""
        if self.doing == QUERY:
            return "the answer to its query"
        return f"the reply to its update {self.doing.partition('@')[0]}"


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "van Renesse & Schneider 2004"
DOWN = f"{PAPER}, §3: updates travel along the chain from the head to the tail"
TAIL = f"{PAPER}, §3: the tail answers queries and replies to updates"
UP = f"{PAPER}, §3: Acks travel back along the chain from the tail to the head"
REPAIR = f"{PAPER}, §3: a predecessor resends updates without an Ack to its new successor"
MASTER_RULE: Final = (
    "van Renesse & Schneider 2004, §3: a master detects crashed servers and changes the chain"
)


def why_watch(me: Master, server: str) -> str:
    patience = me.protocol.patience
    return f"{me.name_of(server)} counts as crashed after {patience} ticks without a heartbeat"


def why_keep_last_server(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    keeps = f"{me.title} keeps {name} in the chain: {name} is the last server."
    return Explanation(narration=keeps)


def why_remove_server(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    why = f"{name} has sent no heartbeat for {me.protocol.patience} ticks"
    return Explanation(why, MASTER_RULE, f"{me.title} removes {name} from the chain.")


def why_ignore_client_update(me: Server, entry: str) -> Explanation:
    ignores = f"{me.title} ignores {update_in_words(entry, me.name_of)}"
    return Explanation(narration=f"{ignores}: only the head accepts updates of clients.")


def why_not_apply_again(me: Server, entry: str) -> Explanation:
    why = f"the history of {me.title} already contains this update"
    named = update_in_words(entry, me.name_of)
    return Explanation(why, REPAIR, f"{me.title} does not apply {named} again.")


def why_apply_at_tail(me: Server, entry: str) -> Explanation:
    named, client = update_in_words(entry, me.name_of), me.name_of(client_of(entry))
    return Explanation(narration=f"{me.title} applies {named} and replies to {client}.")


def why_reply(me: Server) -> Explanation:
    return Explanation(f"{me.title} is the tail of the chain, which replies to clients", TAIL)


def why_apply_and_forward(me: Server, entry: str) -> Explanation:
    named, successor = update_in_words(entry, me.name_of), me.name_of(me.successor())
    return Explanation(narration=f"{me.title} applies {named} and forwards it to {successor}.")


def why_forward(me: Server) -> Explanation:
    why = f"{me.name_of(me.successor())} is the successor of {me.title} in the chain"
    return Explanation(why, DOWN)


def why_acknowledge(me: Server, entry: str) -> Explanation:
    named, predecessor = update_in_words(entry, me.name_of), me.name_of(me.predecessor())
    return Explanation(f"the tail has applied {named}, and {predecessor} must learn this too", UP)


def why_acknowledged(me: Server, ack: Ack) -> Explanation:
    named = update_in_words(ack.entry, me.name_of)
    return Explanation(narration=f"{me.title} learns that the tail has applied {named}.")


def why_answer(me: Server, last: str | None) -> Explanation:
    rule = TAIL if me.is_tail() else ""
    if last is None:
        return Explanation(f"the history of {me.title} contains no update yet", rule)
    named = update_in_words(last, me.name_of)
    return Explanation(f"the last update in the history of {me.title} is {named}", rule)


def why_heartbeat(me: Server) -> str:
    return f"every server sends a heartbeat every {me.protocol.beat} ticks"


def why_ignore_chain(me: Server, chain: Chain) -> Explanation:
    servers = chain_in_words(chain.servers, me.name_of)
    if me.id in chain.servers:
        why = f"{me.title} already knows a newer chain"
    else:
        why = f"{me.title} is not part of the chain {servers}"
    return Explanation(why, narration=f"{me.title} ignores the message about the chain {servers}.")


def why_adopt_chain(me: Server | Client, chain: Chain) -> Explanation:
    servers = chain_in_words(chain.servers, me.name_of)
    return Explanation(narration=f"{me.title} learns that the chain is now {servers}.")


def why_reply_as_new_tail(me: Server) -> Explanation:
    return Explanation(f"{me.title} is the new tail of the chain and must reply", TAIL)


def why_resend(me: Server, entry: str) -> Explanation:
    named, successor = update_in_words(entry, me.name_of), me.name_of(me.successor())
    why = f"{me.title} has no Ack for {named}, so {successor} may not have the update"
    return Explanation(why, REPAIR)


def why_send_request(me: Client) -> Explanation:
    server = me.server_to_ask()
    place = "tail" if me.doing == QUERY and server == me.chain[-1] else "head"
    why = f"{me.name_of(server)} is the {place} of the chain"
    if me.doing == QUERY and me.mutated("reads-at-head"):
        why += " and answers queries too"
    return Explanation(why, _rule_of_request(me))


def why_set_reply_timer(me: Client) -> str:
    return f"{me.title} sends its request again if no reply arrives in time"


def why_ignore_second_reply(me: Client, reply: Reply) -> Explanation:
    value = value_of(reply.entry)
    return Explanation(narration=f"{me.title} receives a second reply to its update {value}.")


def why_update_is_done(me: Client, reply: Reply) -> Explanation:
    value = value_of(reply.entry)
    return Explanation(narration=f"{me.title} learns that its update {value} is done.")


def why_query_is_answered(me: Client, answer: Answer) -> Explanation:
    if answer.last is None:
        return Explanation(narration=f"{me.title} learns that there has been no update yet.")
    named = update_in_words(answer.last, me.name_of)
    return Explanation(narration=f"{me.title} learns that the last update was {named}.")


def why_ask_new_server(me: Client, old_server: str) -> Explanation:
    why = f"{me.name_of(old_server)} has left the chain and may not have handled the request"
    return Explanation(why, _rule_of_request(me))


def why_repeat_request(me: Client) -> Explanation:
    why = f"{me.title} has received no reply within {me.reply_timeout()} ticks"
    return Explanation(why, _rule_of_request(me))


def _rule_of_request(me: Client) -> str:
    """A query that does not go to the tail follows no rule of the paper."""
    if me.doing != QUERY:
        return DOWN
    return TAIL if me.server_to_ask() == me.chain[-1] else ""


class ChainReplication(Protocol):
    """One chain of servers, its master, and the clients."""

    title = "Chain replication"
    family = "Replication"
    shelf = 57
    timing = Timing.PARTIAL_SYNCHRONY
    links = "reliable, first in first out, with a known bound on the delay"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.RECOVER}
    network, horizon = Network(1, 1, fifo=True), 150
    roles, layout = (Client, Server, Master), "layers: Client / Server / Master"
    messages = (Update, Ack, Reply, Query, Answer, Alive, Chain)
    accidents = accidents_of("chain-replication")

    n: int = param(
        3, lo=1, hi=SERVERS_MAX, label="Servers", help="The number of servers in the chain."
    )
    clients: int = param(1, lo=1, hi=2, label="Clients", help="The number of clients.")
    beat: int = param(10, lo=2, hi=30, label="Heartbeat interval",
        help="A server waits this many ticks between two heartbeats to the master.")  # fmt: skip
    patience: int = param(13, lo=3, hi=60, label="Heartbeat timeout",
        help="The master removes a server after this many ticks without a heartbeat.")  # fmt: skip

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
        """All servers but one may crash; no message may be lost or late."""
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(self.n - 1, faults(Fault.CRASH), delay=self.delay, of=self.n, exempt=clients)

    def result_of(self, view: View) -> str:
        """What the live servers have applied, and whom the master has removed."""
        said = applied_in_words({one.title: one.history for one in view.up(Server)})
        master = view.get(MASTER, Master)
        if not master.number:
            return said
        removed = (one.title for one in view.each(Server) if one.id not in master.chain)
        return f"{said} The Master has removed {listed(removed)}."

    @usual_request("update", "Send an update", "from {node}")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if not one.doing]
        return ready or "Every client still waits for a reply."

    @state_view(
        "How far has each update travelled?", columns="request", held="applied",
        final="a client was told or has read it", missing="missing",
    )  # fmt: skip
    def updates(self, view: Scene) -> Grid:
        """The servers from head to tail, with their places in the master's latest chain."""
        updates = requested_updates(view, (one.id for one in view.each(Client)))
        logs = {one.id: one.history for one in view.each(Server)}
        confirmed = (entry for one in view.each(Client) for entry in (*one.confirmed, *one.seen))
        chains = [m.message.servers for m in view.sent(MASTER) if isinstance(m.message, Chain)]
        return Grid(
            update_rows(updates, logs, confirmed),
            result=CONFIRMED,
            notes={one: _place_in(chains[-1] if chains else self.servers, one) for one in logs},
            caption="" if updates else "No client has sent an update yet.",
        )

    @safety(
        "The list of updates that a live server has applied is a prefix of its predecessor's list",
        title="Update propagation",
    )  # fmt: skip
    def prefix(self, view: View) -> str | None:
        """Of the servers that are up."""
        up = view.up(Server)
        for one, other in pairwise(up):
            if other.history != one.history[: len(other.history)]:
                said = f"{one.title} has applied {_told(one)}, but its successor {other.title} "
                said += f"has applied {_told(other)}."
                cells = _first_difference(one, other)
                return Violation(said, f"{one.id}.history", f"{other.id}.history", cells=cells)
        return None

    @safety(
        "Every live server has applied each update that a client was told about", title="Durability"
    )
    def stable(self, view: View) -> str | None:
        """A client knows of an update by a Reply or by an Answer."""
        for client in view.each(Client):
            for entry in (*client.confirmed, *client.seen):
                for one in view.up(Server):
                    if entry not in one.history:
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
        title="In-process requests",
    )  # fmt: skip
    def in_process(self, view: View) -> str | None:
        """Of the servers that are up."""
        up = view.up(Server)
        for one, other in pairwise(up):
            lost = [entry for entry in one.history if entry not in (*other.history, *one.sent)]
            if lost:
                named = update_in_words(lost[0], one.name_of)
                said = f"{other.title} has not applied {named}, and {one.title} no longer "
                said += "remembers this update as sent."
                cells = {(other.id, column_of(lost[0])): f"lacks update {value_of(lost[0])}"}
                return Violation(said, f"{other.id}.history", f"{one.id}.sent", cells=cells)
        return None

    @safety("No server applies an update twice", title="At-most-once execution")
    def once(self, view: View) -> str | None:
        """Also where an update was sent again."""
        for one in view.each(Server):
            twice = next((entry for entry in one.history if one.history.count(entry) > 1), None)
            if twice:
                said = f"{one.title} has applied {update_in_words(twice, one.name_of)} twice."
                cells = {(one.id, column_of(twice)): "applied it twice"}
                return Violation(said, f"{one.id}.history", cells=cells)
        return None

    @liveness(
        "Every live client gets its reply, and all live servers finish the repair of the chain",
        title="Termination", ends=True,
    )  # fmt: skip
    def done(self, view: View) -> str | None:
        """Only heartbeats are left to send."""
        clients = [one for one in view.up(Client) if one.doing]
        waiting = [f"{one.title} waits for {one.awaited()}" for one in clients]
        dead = [one for one in view.get(MASTER, Master).chain if one in view.down]
        busy = [one.title for one in view.up(Server) if one.sent or {*one.chain} & view.down]
        if waiting:
            return f"{', and '.join(waiting)}."
        if dead:
            names = listed(view.nodes[one].title for one in dead)
            return f"{names} crashed, but the master has not removed {names} from the chain yet."
        if busy:
            return f"{' and '.join(busy)} still wait{_s(busy)} for an Ack or for the new chain."
        return None

    free_play = FreePlay("do=request:c1:update:value=a@0")
    presets = (
        Preset(
            "middle", "A middle server crashes, and the chain is repaired",
            "do=request:c1:update:value=a@0&do=crash:s2@2",
            "S2 crashes before update a arrives. The Master removes S2 from the chain at tick 14, "
            "and S1 sends the update to S3.",
            "Crash S2 at tick 3 instead: S2 then forwards update a before the crash, and C1 gets "
            "its reply earlier.",
            action=Action("Crash S2 at tick 3 instead",
                "do=request:c1:update:value=a@0&do=crash:s2@3",
                ("done=holds", "s3.history~a@c1", "sent=17")),
        ),
        Preset(
            "update-and-query", "Normal operation: an update and a query",
            "do=request:c1:update:value=a@0&do=request:c1:query@6",
            "C1 gets the reply to its update after four messages, and two Acks travel back to the "
            "head. The query takes only two messages.",
            "Set “Servers” to 5: update a then passes through two more servers, which takes two "
            "more Updates and two more Acks.",
            action=Action("Set “Servers” to 5", "&n=5", ("s5.history~a@c1", "sent=17")),
        ),
        Preset(
            "head", "The head crashes, and the client retries",
            "do=request:c1:update:value=a@4&do=crash:s1@5",
            "The head S1 crashes before it receives update a. C1 learns that S2 is the new head "
            "and sends update a again.",
            "Crash S1 at tick 6 instead: S1 has then already forwarded update a, so S2 and S3 "
            "complete it.",
            action=Action("Crash S1 at tick 6 instead",
                "do=request:c1:update:value=a@4&do=crash:s1@6",
                ("done=holds", "s3.history~a@c1", "sent=16")),
        ),
        Preset(
            "tail", "The tail crashes, and the client gets two replies",
            "do=request:c1:update:value=a@4&do=crash:s3@s3~c1.Reply",
            "The tail S3 replies to C1 and crashes before it sends an Ack. S2 becomes the new tail "
            "and replies too: C1 gets two replies.",
            "Crash S3 at tick 7 instead: S3 then crashes before it replies, so C1 gets only the "
            "reply from S2.",
            action=Action("Crash S3 at tick 7 instead",
                "do=request:c1:update:value=a@4&do=crash:s3@7",
                ("done=holds", "s2.history~a@c1", "sent=14")),
        ),
        Preset(
            "last", "Two of three servers crash, and no update is lost",
            "do=request:c1:update:value=a@1&do=crash:s1@8&do=crash:s2@8"
            "&do=request:c1:query@30&do=request:c1:update:value=b@34",
            "S1 and S2 crash. S3 still has update a. As the only server left, S3 answers the query "
            "and applies update b.",
            "Crash S3 instead of S2: C1 then gets the same replies from S2.",
            action=Action("Crash S3 instead of S2",
                "do=request:c1:update:value=a@1&do=crash:s1@8&do=crash:s3@8"
                "&do=request:c1:query@30&do=request:c1:update:value=b@34",
                ("done=holds", 'm.chain=["s2"]', "s2.history~b@c1")),
        ),
        Preset(
            "false-alarm", "A late heartbeat: the master removes a live server",
            "clients=2&do=request:c1:update:value=a@0&do=delay:s3~m.Alive.2:8"
            "&do=request:c1:update:value=b@26&do=request:c2:query@26",
            "A heartbeat of S3 is late. The Master removes S3 from the chain although S3 is alive, "
            "and S3 misses update b.",
            "Set “Heartbeat timeout” to 25: the Master then waits for the late heartbeat.",
            action=Action("Set “Heartbeat timeout” to 25", "&patience=25",
                ("stable=holds", "m.chain~s3")),
        ),
        Preset(
            "reads-at-head", "Dirty read: the head answers a query",
            "clients=2&mutation=reads-at-head&do=request:c1:update:value=a@4"
            "&do=request:c2:query@5&do=delay:s1~s2.Update:2",
            "Here the head answers queries. The head S1 tells C2 about update a before S2 and S3 "
            "have received the update. A crash of S1 could still destroy update a.",
            "Fix the bug: the tail S3 then answers the query and says that there has been no "
            "update yet.",
            action=Action("Fix the bug",
                "clients=2&do=request:c1:update:value=a@4&do=request:c2:query@5"
                "&do=delay:s1~s2.Update:2", ("stable=holds", "c2.result=nothing yet")),
        ),
        Preset(
            "head-replies", "The head replies early, and the update is lost",
            "mutation=head-replies&do=request:c1:update:value=a@4&do=crash:s1@6&do=crash:s2@6",
            "Here the head does not wait for the tail. S1 tells C1 that update a is done. S1 and "
            "S2 crash before S3 has received the update, and update a is lost.",
            "Fix the bug: C1 then gets no early reply and sends update a to S3.",
            action=Action("Fix the bug",
                "do=request:c1:update:value=a@4&do=crash:s1@6&do=crash:s2@6",
                ("stable=holds", "s3.history~a@c1")),
        ),
        Preset(
            "hands-on-once", "Without resending, the tail misses an update",
            "clients=2&until=60&mutation=hands-on-once&do=request:c1:update:value=a@1"
            "&do=crash:s2@3&do=request:c2:update:value=b@20",
            "Here a server never sends an update again. S2 crashes before it can forward update "
            "a to S3, so S3 applies update b without update a.",
            "Fix the bug: S1 then sends update a to S3 before update b arrives.",
            action=Action("Fix the bug",
                "clients=2&until=60&do=request:c1:update:value=a@1&do=crash:s2@3"
                "&do=request:c2:update:value=b@20", ("prefix=holds", "s3.history~a@c1")),
        ),
        Preset(
            "carries-out-twice", "A resent update is applied twice",
            "n=4&mutation=carries-out-twice&do=request:c1:update:value=a@4"
            "&do=crash:s2@s2~s3.Update",
            "Here a server does not recognise a repeated update. S2 forwards update a and "
            "crashes. S1 sends update a again, and S3 applies update a twice.",
            "Fix the bug: S3 then recognises update a and only sends an Ack.",
            action=Action("Fix the bug",
                "n=4&do=request:c1:update:value=a@4&do=crash:s2@s2~s3.Update",
                ("once=holds", "done=holds")),
        ),
    )  # fmt: skip


def _place_in(chain: Sequence[str], server: str) -> str:
    ends = [name for name, end in (("head", chain[0]), ("tail", chain[-1])) if end == server]
    return " and ".join(ends) or ("middle" if server in chain else "removed")


def _first_difference(one: Server, successor: Server) -> dict[tuple[str, str], str]:
    """The cells of the updates at the first position at which the two histories differ."""
    at = next(i for i, entry in enumerate(successor.history) if one.history[i : i + 1] != [entry])
    return {
        (server.id, column_of(entry)): f"has {value_of(entry)} at position {at + 1}"
        for server in (one, successor)
        for entry in server.history[at : at + 1]
    }


def _told(server: Server) -> str:
    """The updates of a server's history, in words."""
    updates = ", then ".join(map(value_of, server.history))
    return f"update {updates}" if updates else "nothing"


def _s(subjects: list[str]) -> str:
    return "s" if len(subjects) == 1 else ""


def chain_in_words(servers: Sequence[str], name_of: Callable[[str], str]) -> str:
    """The titles of the servers from head to tail: “S1, S2, S3”."""
    return ", ".join(map(name_of, servers))
