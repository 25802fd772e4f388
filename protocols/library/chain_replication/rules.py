"""Chain replication: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    Recorder,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services.linearizability import RecordingClient

from .._shared.storage.client_updates import AboutUpdate, client_of, value_of
from .._shared.storage.lost_updates import ASKED
from . import narration

if TYPE_CHECKING:
    from . import ChainReplication

QUERY = "query"
IS_DONE = "is done"  # ends the result of a client's update, but not that of a query
NO_UPDATE = "nothing yet"  # the result of a query before the first update
MASTER: Final = "m"
SERVERS_MAX: Final = 6
SERVER_TIMERS: Final = tuple(f"watch_{i}" for i in range(1, SERVERS_MAX + 1))
# Character 6 of “watch 1” is the number.
SERVER_TIMER_TITLE: Final = "heartbeat timeout (S{timer[6]})"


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


class Query(Message, says="Which update was applied last?"):
    """A client asks the tail for the last update."""

    number: int


class Answer(Message, label="Answer {last}"):
    """The tail tells the client which update was the last."""

    number: int
    last: str | None


class Alive(Message, says="I am alive"):
    """A server's heartbeat: the server regularly tells the master that it is alive."""


class Chain(Message, label="Chain {servers}"):
    """The master tells all servers and clients which servers form the chain now."""

    number: int
    servers: tuple[str, ...]


# The remaining messages are sent only with “Rejoin”.


class Forward(
    AboutUpdate,
    label="Update {entry}",
    tint="entry",
    says="Please apply {update}",
    added=("number",),
):
    """A server forwards an update to its successor, with the update's position in the history."""

    entry: str
    position: int
    number: int  # of the sender's chain


class Heartbeat(Message, says="I am alive and know chain number {number}"):
    """A server regularly tells the master that it is alive, and which chain it knows."""

    number: int


class WhichChain(Message, label="Which chain?", says="Which servers form the chain now?"):
    """A client that has restarted or has got no reply asks the master for the chain."""


class Join(Message, says="I have no history; please add me to the chain"):
    """A restarted or removed server asks the master to add it to the chain."""

    incarnation: int


class Extend(Message, says="Please send your history to your new successor"):
    """The master asks the former tail to transfer its state to the new tail."""

    number: int
    servers: tuple[str, ...]
    incarnation: int  # of the new tail


class State(Message, label="State transfer", says="Here is my history; you are my successor now"):
    """A server sends its history and the chain to a successor that has no history."""

    number: int
    servers: tuple[str, ...]
    history: tuple[str, ...]
    sent: tuple[str, ...]
    incarnation: int  # of the receiver


# The master never errs where servers fail by crashing and delays are bounded: a server without a
# heartbeat for `patience` ticks has then crashed. With longer delays the master may remove a server
# that is alive.
class Master(Node["ChainReplication"], added=("stored", "joining", "incarnations")):
    """Detects crashed servers, and tells all servers and clients the new chain."""

    chips: ClassVar[tuple[str, ...]] = ("chain",)
    chain: list[str] = []
    number: int = 0
    stored: tuple[int, tuple[str, ...]] | None = durable(None)  # the latest number and chain
    joining: set[str] = durable(set())  # servers of the chain that may have no history yet
    incarnations: dict[str, int] = durable({})  # with which each server was last added

    @property
    def latest(self) -> tuple[int, tuple[str, ...]]:
        """With “Rejoin”: the number and the servers of the chain, also after a crash."""
        return self.stored or (0, self.protocol.servers)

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
        self.set_timer(
            f"watch_{server[1:]}", self.protocol.patience, why=narration.why_watch(self, server)
        )

    @timeout(*SERVER_TIMERS, title=SERVER_TIMER_TITLE, countdown=True)
    def on_heartbeat_timeout(self, timer: str) -> None:
        """{self} removes a server without a heartbeat from the chain."""
        server = f"s{timer.partition('_')[2]}"
        if self.is_last_with_history(server):
            self.because(narration.why_keep_last_server(self, server))
            if self.protocol.rejoin:  # another server may still receive the history
                self.watch(server)
            return
        self.chain.remove(server)
        self.joining.discard(server)
        self.announce(narration.why_remove_server(self, server))

    def is_last_with_history(self, server: str) -> bool:
        return {*self.chain} - self.joining == {server}

    def announce(self, why: Explanation) -> None:
        self.number += 1
        if self.protocol.rejoin:
            self.stored = (self.number, tuple(self.chain))
        self.because(why)
        self.broadcast(Chain(self.number, tuple(self.chain)), why)

    # With “Rejoin”

    @upon(Heartbeat)
    def on_numbered_heartbeat(self, sender: str, heartbeat: Heartbeat) -> None:
        """{self} receives a heartbeat from {sender}."""
        if sender in self.chain:
            self.joining.discard(sender)
            self.watch(sender)
        if heartbeat.number < self.number:
            why = f"{self.name_of(sender)} knows only an older chain"
            self.send(sender, Chain(self.number, tuple(self.chain)), why)

    @upon(WhichChain)
    def on_which_chain(self, sender: str, question: WhichChain) -> None:
        """{self} tells {sender} the chain."""
        why = f"{self.name_of(sender)} has asked for the chain"
        self.send(sender, Chain(self.number, tuple(self.chain)), why)

    @upon(Join)
    def on_join(self, sender: str, join: Join) -> None:
        """{self} learns that {sender} still has no history."""
        known = self.incarnations.get(sender, 0)
        has_joined = sender in self.chain and sender not in self.joining
        if join.incarnation < known or (join.incarnation == known and has_joined):
            self.because(narration.why_ignore_join(self, sender))
            return
        if self.is_last_with_history(sender):
            self.because(narration.why_keep_restarted_server(self, sender))
            return
        # Each incarnation begins at the end, where an empty history keeps “Update propagation”.
        if join.incarnation > known or sender not in self.chain:
            self.incarnations[sender] = join.incarnation
            self.chain = [*(one for one in self.chain if one != sender), sender]
            self.joining.add(sender)
            self.announce(narration.why_add_tail(self, sender))
        self.watch(sender)
        predecessor = self.chain[self.chain.index(sender) - 1]
        extend = Extend(self.number, tuple(self.chain), join.incarnation)
        self.send(predecessor, extend, narration.why_extend(self, sender))

    # A number names only one chain, because the master stores both before it announces them.
    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the chain that it has stored."""
        if not self.protocol.rejoin:
            self.because(narration.why_stay_out(self))
            return
        self.number, self.chain = self.latest[0], list(self.latest[1])
        for server in self.chain:
            self.watch(server)


class Server(Recorder["ChainReplication"], added=("incarnation", "first_number")):
    """Applies updates and forwards them along the chain."""

    chips: ClassVar[tuple[str, ...]] = ("sent", "chain")
    display: ClassVar[dict[str, str]] = {"history": "list", "sent": "list"}
    history: list[str] = []
    sent: list[str] = []  # the paper's Sent: the forwarded updates that have no Ack yet
    chain: list[str] = []  # empty while a restarted or removed server has no history
    number: int = 0  # of `chain`; the master counts its changes
    first_number: int = 0  # of the first chain that this incarnation has known
    incarnation: int = durable(0)  # with “Rejoin”: how often it has lost or discarded its history
    # ASKED for each Join, and the receiver with its incarnation for each state transfer.
    records: list[tuple[int, Any]] = ghost([], in_events=False)

    @started
    def on_start(self) -> None:
        """{self} starts as a server of the chain."""
        self.chain = list(self.protocol.servers)
        self.send_heartbeat()

    # Updates and queries

    @upon(Update)
    def on_update(self, sender: str, update: Update) -> None:
        """{self} applies an update and forwards it to its successor; the tail replies instead."""
        entry = update.entry
        if not self.chain:
            self.because(narration.why_ignore_without_history(self))
            return
        is_from_client = sender not in self.protocol.servers
        if is_from_client and not self.is_head():
            self.because(narration.why_ignore_client_update(self, entry))
            return
        is_repeated = entry in self.history
        if self.mutated("carries-out-twice"):
            is_repeated = False
        if is_repeated:
            self.because(narration.why_not_apply_again(self, entry))
            self.acknowledge()
            # By “In-process requests”, the tail has every update that has left Sent.
            if self.protocol.rejoin and is_from_client and entry not in self.sent:
                self.reply(entry, narration.why_reply_as_head(self))
            return
        self.history.append(entry)
        if self.is_tail():
            self.because(narration.why_apply_at_tail(self, entry))
            self.reply(entry, narration.why_reply(self))
            self.acknowledge()
            return
        self.sent.append(entry)
        self.because(narration.why_apply_and_forward(self, entry))
        self.forward(entry, narration.why_forward(self))
        if self.mutated("head-replies") and self.is_head():
            self.reply(entry, Explanation(f"{self.title} does not wait for the tail"))

    def forward(self, entry: str, why: Explanation) -> None:
        if not self.protocol.rejoin:
            self.send(self.successor(), Update(entry), why)
            return
        self.send(self.successor(), Forward(entry, self.history.index(entry), self.number), why)
        if entry == self.sent[0]:
            self.set_timer(
                "resend", self.protocol.patience, why="the update or its Ack may be lost"
            )

    def reply(self, entry: str, why: Explanation) -> None:
        self.send(client_of(entry), Reply(entry), why)

    def acknowledge(self) -> None:
        """Tells the predecessor the last update that the tail is known to have applied."""
        acknowledged_count = len(self.history) - len(self.sent)
        if acknowledged_count > 0 and not self.is_head():
            last = self.history[acknowledged_count - 1]
            self.send(self.predecessor(), Ack(last), narration.why_acknowledge(self, last))

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} removes the acknowledged updates from Sent and tells its predecessor."""
        if ack.entry in self.sent:
            self.because(narration.why_acknowledged(self, ack))
            # An Ack clears its update and all earlier ones from Sent.
            self.sent = self.sent[self.sent.index(ack.entry) + 1 :]
            self.acknowledge()
            if not self.sent:
                self.cancel_timer("resend", why="every forwarded update has an Ack")
        else:
            self.because(narration.why_ignore_ack(self, sender, ack))

    @upon(Query)
    def on_query(self, sender: str, query: Query) -> None:
        """{self} answers the query of {sender}."""
        if not self.chain:
            self.because(narration.why_ignore_without_history(self))
            return
        if self.protocol.rejoin and not self.is_tail() and not self.mutated("reads-at-head"):
            self.narrate(f"{self.title} ignores the query: only the tail answers queries.")
            return
        last = self.history[-1] if self.history else None
        self.send(sender, Answer(query.number, last), narration.why_answer(self, last))

    # Crashes of other servers

    @timeout("alive", title="heartbeat timer")
    def on_heartbeat_timer(self) -> None:
        """{self} sends a heartbeat to the master."""
        if not self.chain:
            self.narrate(f"{self.title} asks the master again to add it to the chain.")
        self.send_heartbeat()

    def send_heartbeat(self) -> None:
        why = narration.why_heartbeat(self)
        if not self.protocol.rejoin:
            self.send(MASTER, Alive(), why, narration.MASTER_RULE)
        elif self.chain:
            self.send(MASTER, Heartbeat(self.number), why, narration.MASTER_RULE)
        else:
            self.send(MASTER, Join(self.incarnation), narration.why_join(self))
            self.record(ASKED)
        self.set_timer("alive", self.protocol.beat, why=why)

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} adopts the new chain and takes over the work of a crashed neighbour."""
        if not self.chain:
            self.because(narration.why_ignore_without_history(self))
            return
        if self.protocol.rejoin and chain.number > self.number and self.id not in chain.servers:
            self.discard_history()
            return
        if chain.number <= self.number or self.id not in chain.servers:
            self.because(narration.why_ignore_chain(self, chain))
            return
        self.because(narration.why_adopt_chain(self, chain))
        old_successor = self.successor()
        # The head has crashed: its successor is now first in the chain, and so is the head.
        self.chain, self.number = list(chain.servers), chain.number
        # The tail has crashed: its predecessor becomes the tail and replies in its place.
        if self.is_tail():
            self.reply_as_new_tail()
        # The predecessor may lack an Ack, for example one that a crashed server did not pass on.
        self.acknowledge()
        # A middle server has crashed: its predecessor resends Sent to the new successor.
        if self.successor() != old_successor:
            self.resend()

    def reply_as_new_tail(self) -> None:
        for entry in self.sent:
            self.reply(entry, narration.why_reply_as_new_tail(self))
        self.sent = []
        self.cancel_timer("resend", why="the tail forwards no updates")

    # By “In-process requests”, Sent has all that the successor lacks.
    @timeout("resend", title="Ack timeout")
    def resend(self) -> None:
        """{self} has received no Ack in time."""
        if self.mutated("hands-on-once"):
            return
        for entry in self.sent:
            self.forward(entry, narration.why_resend(self, entry))

    # With “Rejoin”: a server without a history becomes the new tail

    @recovered
    def on_restart(self) -> None:
        """{self} restarts without a history and asks the master to add it to the chain."""
        if self.protocol.rejoin:
            self.incarnation += 1
            self.send_heartbeat()
        else:
            self.because(narration.why_stay_out(self))

    def discard_history(self) -> None:
        self.because(narration.why_discard_history(self))
        self.chain, self.history, self.sent = [], [], []
        self.incarnation += 1
        self.cancel_timer("resend", why=f"{self.title} has left the chain")
        self.send_heartbeat()

    @upon(Extend)
    def on_extend(self, sender: str, extend: Extend) -> None:
        """{self} sends its history to its new successor."""
        if not self.chain or extend.number > self.number:  # the Chain message may be lost
            self.on_chain(sender, Chain(extend.number, extend.servers))
        if not self.chain:
            return
        # In a newer chain, the successor may be another server than the one that has asked.
        if extend.number < self.number or self.is_tail():
            self.because(narration.why_ignore_extend(self))
            return
        why = narration.why_transfer(self)
        self.because(why)
        chain, history, sent = tuple(self.chain), tuple(self.history), tuple(self.sent)
        state = State(self.number, chain, history, sent, extend.incarnation)
        self.send(self.successor(), state, why)
        self.record((self.successor(), extend.incarnation))

    @upon(State)
    def on_state(self, sender: str, state: State) -> None:
        """{self} ignores the state transfer: it already has a history."""
        if self.chain:
            return
        # This incarnation has acknowledged nothing, so every update that its transfer lacks is
        # still in the predecessor's Sent (“In-process requests”). An earlier one may have.
        if state.incarnation != self.incarnation:
            self.because(narration.why_ignore_old_state(self))
            return
        self.number, self.chain = state.number, list(state.servers)
        self.first_number = state.number
        self.history, self.sent = list(state.history), list(state.sent)
        self.because(narration.why_adopt_state(self, sender))
        if self.is_tail():
            self.reply_as_new_tail()
        self.acknowledge()
        self.resend()
        self.send_heartbeat()

    @upon(Forward)
    def on_forward(self, sender: str, forward: Forward) -> None:
        """{self} applies an update of its predecessor, unless an earlier update is missing."""
        if not self.chain:
            self.because(narration.why_ignore_without_history(self))
        elif self.is_head() or sender != self.predecessor():
            self.because(
                narration.why_ignore_forward(self, f"{self.name_of(sender)} is not its predecessor")
            )
        # “Update propagation” holds only among the servers of one chain. An update from before the
        # state transfer may have been lost with all servers that had applied it.
        elif forward.number < self.first_number:
            self.because(narration.why_ignore_forward(self, "it was sent in an older chain"))
        elif forward.position > len(self.history):
            self.because(narration.why_ignore_forward(self, "an earlier update is missing"))
        else:
            self.on_update(sender, Update(forward.entry))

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


class Client(RecordingClient["ChainReplication"], added=("stored_counter",)):
    """Sends updates to the head and queries to the tail, one request at a time."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    doing: str = ""
    result: str | None = None
    counter: int = 0
    chain: list[str] = []
    number: int = 0
    confirmed: list[str] = ghost([])
    seen: list[str] = ghost([])
    stored_counter: int = durable(0)  # with “Rejoin”, so that no number is used twice
    records: list[tuple[int, Any]] = ghost([], in_events=False)

    @started
    def on_start(self) -> None:
        """{self} starts as a client of the chain."""
        self.chain = list(self.protocol.servers)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and asks the master for the chain."""
        self.gave_up()
        if not self.protocol.rejoin:
            self.because(narration.why_stay_out(self))
            return
        self.chain, self.counter = list(self.protocol.servers), self.stored_counter
        self.send(MASTER, WhichChain(), f"{self.title} has forgotten the chain in its crash")

    @request("Update", value=tuple("abcdefghijklmnopqrstuvwxyz"))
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
        if not self.chain:
            self.because(narration.why_stay_out(self))
            return
        self.counter += 1
        if self.protocol.rejoin:
            self.stored_counter = self.counter
        self.doing, self.result = update_or_query, None
        if self.is_querying():
            self.invoked("read")
        else:
            self.invoked("write", value_of(self.doing))
        self.send_request(narration.why_send_request(self))

    def send_request(self, why: Explanation) -> None:
        message = Query(self.counter) if self.is_querying() else Update(self.doing)
        self.send(self.server_to_ask(), message, why)
        self.set_timer("again", self.reply_timeout(), why=narration.why_set_reply_timer(self))

    def is_querying(self) -> bool:
        return self.doing == QUERY

    def server_to_ask(self) -> str:
        """Updates go to the head, and queries to the tail."""
        head, tail = self.chain[0], self.chain[-1]
        if self.mutated("reads-at-head"):
            return head
        return tail if self.is_querying() else head

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} learns that its update is done."""
        if reply.entry != self.doing:
            self.because(narration.why_ignore_second_reply(self, reply))
            return
        self.because(narration.why_update_is_done(self, reply))
        self.confirmed.append(reply.entry)
        self.returned()
        self.finish_request(f"{reply.entry} {IS_DONE}")

    @upon(Answer)
    def on_answer(self, sender: str, answer: Answer) -> None:
        """{self} learns from the answer to its query which update was the last."""
        if self.is_querying() and answer.number == self.counter:
            self.because(narration.why_query_is_answered(self, answer))
            if answer.last:
                self.seen.append(answer.last)
            self.returned(answer.last and value_of(answer.last))
            self.finish_request(answer.last or NO_UPDATE)
        else:
            self.because(narration.why_ignore_answer(self, sender))

    def finish_request(self, result: str) -> None:
        self.doing, self.result = "", result
        self.cancel_timer("again", why=f"{self.title} has received its reply")

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} learns the new chain from {sender}."""
        if chain.number <= self.number or not self.chain:
            self.narrate(f"{self.title} learns nothing new about the chain.")
            return
        self.because(narration.why_adopt_chain(self, chain))
        old_server = self.server_to_ask()
        self.chain, self.number = list(chain.servers), chain.number
        if self.doing and self.server_to_ask() != old_server:
            self.send_request(narration.why_ask_new_server(self, old_server))

    @timeout("again", title="reply timeout", countdown=True)
    def on_reply_timeout(self) -> None:
        """{self} has received no reply and sends its request again."""
        self.send_request(narration.why_repeat_request(self))
        if self.protocol.rejoin:
            self.send(MASTER, WhichChain(), f"{self.title} may have missed a change of the chain")

    def reply_timeout(self) -> int:
        """In ticks; the master has removed a crashed server by then."""
        return 2 * self.protocol.patience
