"""Either all honest nodes deliver the same value from a sender, or no honest node delivers a value.

## The idea

One node, the sender, wants to give a value to all other nodes. An honest sender sends the same
value to every node. A traitor may send different values to different nodes, or send a value only to
some nodes. The nodes cannot know whether the sender is honest, and a message may take any amount of
time to arrive.

Reliable broadcast guarantees that no two honest nodes deliver different values. If one honest node
delivers a value, every other honest node delivers the value too. If the sender is honest, every
honest node delivers the sender's value. If the sender is a traitor, the honest nodes may all wait
forever and deliver nothing.

## Three steps: Init, Echo, Ready

Bracha's protocol works with n nodes, of which at most f are traitors, as long as n > 3f. To deliver
a value means to accept the value permanently.

The sender starts with an Init message to every node. Each node answers the first Init with an Echo,
which tells all nodes what value the sender sent. A node sends only one Echo.

A node becomes ready to deliver a value when more than (n + f) / 2 nodes have echoed the value. The
node then sends a Ready message to all nodes. A node also becomes ready when f + 1 other nodes are
ready to deliver the same value. A node delivers a value when 2f + 1 nodes are ready to deliver the
value.

## Why no two nodes deliver different values

Any two groups of more than (n + f) / 2 nodes have more than f nodes in common, so at least one
common node is honest. If two different values both got enough Echo messages, an honest node would
have echoed both values. An honest node echoes only one value, so two different values can never
both get enough Echo messages.

## Why all honest nodes deliver

A traitor can send its Echo only to some nodes, so one honest node may get enough Echo messages
while another honest node does not. Ready messages help the honest nodes that do not get enough Echo
messages.

Suppose that one honest node delivers a value, because 2f + 1 nodes are ready. At least f + 1 of the
2f + 1 ready nodes are honest and send their Ready messages to every node. Every honest node
therefore learns of f + 1 ready nodes and becomes ready too. The rule that f + 1 ready nodes make
another node ready is called amplification. As soon as all honest nodes are ready, all honest nodes
deliver.

## What to look for

- If all nodes are honest, n nodes send (n - 1)(2n + 1) messages: 27 messages among four nodes.
- If a traitor sends two different values and then stops, it is possible and allowed that no node
  delivers a value.
- If a traitor sends two different values and also echoes one of them, all honest nodes can deliver
  the echoed value, even a node that received the other value from the sender.

## Sources

- G. Bracha: Asynchronous Byzantine Agreement Protocols. Information and Computation 75(2), 1987.
  https://doi.org/10.1016/0890-5401(87)90054-X
- C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed
  Programming. Springer, 2011. Chapter 3. https://doi.org/10.1007/978-3-642-15260-3
"""

from __future__ import annotations

from itertools import combinations

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Lasting,
    Lie,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Status,
    Tally,
    View,
    Violation,
    Waits,
    among,
    choice,
    faults,
    formula,
    liveness,
    param,
    quantity,
    safety,
    started,
    state_view,
    strategy,
    upon,
)
from protocols.services import quorums
from protocols.services.shortened_lists import (
    all_or_named,
    still_missing,
)
from protocols.services.verb_agreement import quantity_with_verb
from protocols.services.vote_count import Votes, add_vote, most_votes

A, B = "a", "b"
SENDER = "0"


class Init(Message, label="Init {value}", tint="value", says="I broadcast value {value}"):
    """The sender sends its value to every node."""

    value: str = among(A, B)


class Echo(Message, label="Echo {value}", tint="value", says="I echo the sender's value {value}"):
    """A node tells every other node which value it received from the sender."""

    value: str = among(A, B)


class Ready(
    Message, label="Ready {value}", tint="value", says="I am ready to deliver value {value}"
):
    """A node tells every other node that enough nodes agree on the value."""

    value: str = among(A, B)


class Peer(Node["ReliableBroadcast"]):
    """A node echoes a value once, becomes ready to deliver once, and delivers a value once."""

    chips = ("delivered",)
    echoed: str = ""
    ready: str = ""
    delivered: str = ""
    echoes: Votes = {}
    readies: Votes = {}

    @upon(Init)
    def on_init(self, sender: str, init: Init) -> None:
        """{self} receives the value {value} from the sender."""
        if sender != SENDER or self.echoed:
            self.because("only the first Init message from the sender counts", ECHO)
            return
        self.send_echo(init.value, why_echo(self, init.value))
        if self.mutated("best-effort") and not self.delivered:
            self.delivered = init.value
            self.because(why_deliver_at_once(self))

    @upon(Echo)
    def on_echo(self, sender: str, echo: Echo) -> None:
        """{self} learns that {sender} echoes value {value}."""
        if not add_vote(self.echoes, sender, echo.value):
            self.because(f"only the first Echo from {self.name_of(sender)} counts", ECHO)
        elif self.ready:
            self.because(why_need_no_echo(self))
        elif self.has_echo_quorum(echo.value):
            self.send_ready(echo.value, why_count_echoes(self, echo.value))
        else:
            self.because(why_count_echoes(self, echo.value))

    @upon(Ready)
    def on_ready(self, sender: str, ready: Ready) -> None:
        """{self} learns that {sender} is ready to deliver value {value}."""
        if not add_vote(self.readies, sender, ready.value):
            self.because(f"only the first Ready from {self.name_of(sender)} counts", DELIVER)
        elif not self.ready and self.an_honest_node_is_ready(ready.value):
            self.send_ready(ready.value, why_join(self, ready.value))
        elif self.delivered:
            self.because(f"{self.title} has already delivered value {self.delivered}", DELIVER)
        elif self.has_ready_quorum(ready.value):
            self.delivered = ready.value
            self.because(why_deliver(self))
        else:
            self.because(why_count_readies(self, ready.value))

    def has_echo_quorum(self, value: str) -> bool:
        """More than (n + f) / 2 nodes have echoed the value."""
        return len(self.echoes[value]) >= self.protocol.quorum

    def an_honest_node_is_ready(self, value: str) -> bool:
        """f + 1 nodes are ready to deliver the value."""
        if self.mutated("no-amplification"):
            return False
        return len(self.readies[value]) > self.protocol.f

    def has_ready_quorum(self, value: str) -> bool:
        """2f + 1 nodes are ready to deliver the value."""
        return len(self.readies[value]) >= self.protocol.deliver

    def send_echo(self, value: str, why: Explanation) -> None:
        """Sends the node's only Echo, which the node counts as well."""
        self.echoed = value
        self.broadcast(Echo(value), why)
        add_vote(self.echoes, self.id, value)
        if self.ready:
            self.because(why_need_no_echo(self))
        elif self.has_echo_quorum(value):
            self.send_ready(value, why_count_echoes(self, value))
        else:
            self.because(why)

    def send_ready(self, value: str, why: Explanation) -> None:
        """Sends the node's only Ready, which the node counts as well."""
        self.ready = value
        self.broadcast(Ready(value), why)
        add_vote(self.readies, self.id, value)
        if not self.delivered and self.has_ready_quorum(value):
            self.delivered = value
            self.because(why_become_ready_and_deliver(self))
        else:
            self.because(why_become_ready(self, why))

    # What the page shows of a node

    def shown_as(self) -> Status:
        """The last step that this node has taken, and the messages that the next step needs."""
        if self.delivered:
            return Status(f"delivered {self.delivered}", colour=self.delivered, filled=True)
        if self.ready:
            count = len(self.readies.get(self.ready, []))
            reason = f"has {count} of {self.protocol.deliver} Ready messages"
            return Status(f"ready for {self.ready}", "", Lasting.WAITING, reason, self.ready)
        if self.echoed:
            value, voters = most_votes(self.echoes)
            reason = f"has {len(voters)} of {self.protocol.quorum} Echoes for {value}"
            return Status(f"echoed {self.echoed}", "", Lasting.WAITING, reason, self.echoed)
        return Status("no value")

    def waits_for(self) -> Waits | None:
        """The Init message, then enough Echo messages, then enough Ready messages."""
        if self.delivered:
            return None
        heard, need = self.readies, self.protocol.deliver
        if not self.ready:
            heard, need = self.echoes, self.protocol.quorum
        if not heard:
            return Waits("the Init message", (SENDER,))
        value, voters = most_votes(heard)
        silent = tuple(one for one in self.others if one not in voters)
        kind = Ready.kind if self.ready else Echo.kind
        return Waits(
            f"{need - len(voters)} more of {need} {kind} messages for value {value}", silent
        )

    def leading_value(self) -> str:
        """The value that the node has delivered or is ready for, or else has heard most often."""
        heard = most_votes(self.echoes or self.readies)[0]
        return self.delivered or self.ready or heard


class Sender(Peer):
    """The sender sends its value to every node, and then acts like every other node."""

    @started
    def on_start(self) -> None:
        """{self} has to send its value to every node."""
        value = self.protocol.value
        self.broadcast(Init(value), f"the sender wants to give value {value} to all nodes", INIT)
        self.send_echo(value, why_echo_own_value(value))


# Narration: the sentences for the steps above. None of them decides anything.

INIT = "Bracha 1987: the sender sends its value to all nodes"
ECHO = "Bracha 1987: a node echoes the first value that it receives from the sender, once"
QUORUM = "Bracha 1987: a node becomes ready when more than (n + f) / 2 nodes have echoed a value"
JOIN = "Bracha 1987: a node becomes ready when f + 1 nodes are ready, as one of them is honest"
DELIVER = "Bracha 1987: a node delivers a value when 2f + 1 nodes are ready to deliver it"


def why_echo(me: Peer, value: str) -> Explanation:
    return Explanation(f"{me.title} received value {value} from the sender", ECHO)


def why_echo_own_value(value: str) -> Explanation:
    return Explanation(f"the sender echoes its own value {value}", ECHO)


def why_count_echoes(me: Peer, value: str) -> Explanation:
    known = f"{me.title} knows {quantity(len(me.echoes[value]), 'node')} that echoed value {value}"
    given = f"n = {me.protocol.n}, f = {me.protocol.f}"
    return Explanation(f"{known}, and needs {me.protocol.quorum} to become ready ({given})", QUORUM)


def why_need_no_echo(me: Peer) -> Explanation:
    return Explanation(f"{me.title} is ready already, and needs no more Echo messages", QUORUM)


def why_join(me: Peer, value: str) -> Explanation:
    why = f"{_knows_ready(me, value)}, and at most {me.protocol.f} of them can lie"
    return Explanation(why, JOIN)


def why_become_ready(me: Peer, cause: Explanation) -> Explanation:
    return cause._replace(narration=f"{me.title} becomes ready to deliver value {me.ready}.")


def why_become_ready_and_deliver(me: Peer) -> Explanation:
    narration = f"{me.title} becomes ready to deliver value {me.ready}, and delivers it."
    return why_count_readies(me, me.ready)._replace(narration=narration)


def why_count_readies(me: Peer, value: str) -> Explanation:
    need = f"needs {me.protocol.deliver} (f = {me.protocol.f})"
    return Explanation(f"{_knows_ready(me, value)}, and {need}", DELIVER)


def why_deliver(me: Peer) -> Explanation:
    narration = f"{me.title} delivers value {me.delivered}."
    return why_count_readies(me, me.delivered)._replace(narration=narration)


def why_deliver_at_once(me: Peer) -> Explanation:
    narration = f"{me.title} receives and delivers value {me.delivered}."
    return Explanation(f"the sender sent value {me.delivered}", INIT, narration)


def _knows_ready(me: Peer, value: str) -> str:
    nodes = quantity_with_verb(len(me.readies[value]), "node", "that is ready", "that are ready")
    return f"{me.title} knows {nodes} to deliver value {value}"


@strategy
def starts_only(lie: Lie) -> Message | None:
    """The traitor sends its Init messages and nothing else."""
    return lie.message if isinstance(lie.message, Init) else None


@strategy
def never_ready(lie: Lie) -> Message | None:
    """The traitor sends Init and Echo messages, but no Ready message."""
    return None if isinstance(lie.message, Ready) else lie.message


class ReliableBroadcast(Protocol):
    """Bracha's protocol for n > 3f nodes: its parameters, properties, bugs and presets."""

    title = "Reliable broadcast"
    family = "Agreement"
    shelf = 14
    links = "reliable, with any delay; the receiver knows who sent a message"
    faults = frozenset(Fault) - {Fault.TIMER}
    roles = (Sender, Peer)
    layout = "clique"
    messages = (Init, Echo, Ready)
    own_strategies = (starts_only, never_ready)

    n: int = param(4, lo=4, hi=10, label="Nodes", help="The number of nodes, including the sender.")
    f: int = param(
        1, lo=0, hi=3, label="Faults tolerated (f)",
        help="At most this many nodes may be traitors or crash: fewer than a third of all nodes.",
    )  # fmt: skip
    value: str = choice(
        A, B, label="Value", help="An honest sender sends this value to every node."
    )

    @property
    def quorum(self) -> int:
        """How many nodes must have echoed a value to make a node ready: more than (n + f) / 2."""
        if self.mutated("small-quorum"):
            return 2 * self.f + 1
        return quorums.byzantine_quorum(self.n, self.f)

    @property
    def deliver(self) -> int:
        """How many nodes must be ready for a value before a node delivers it: 2f + 1."""
        if self.mutated("delivers-early"):
            return self.f + 1
        return 2 * self.f + 1

    def seats(self) -> list[Seat]:
        """Node 0 is the sender."""
        peers = [Seat(str(i), Peer, f"Node {i}") for i in range(1, self.n)]
        return [Seat(SENDER, Sender, "Sender"), *peers]

    def tolerates(self) -> Budget:
        """Up to f faulty nodes, perhaps with the sender; messages may be slow, but not lost."""
        free = faults(Fault.DELAY, Fault.DUPLICATE, Fault.PAUSE, Fault.OVERTAKE, Fault.RECOVER)
        return Budget(self.f, faults(Fault.TRAITOR, Fault.CRASH), free)

    def check(self) -> str | None:
        """Two quorums must share an honest node, and the honest nodes alone must form a quorum."""
        if self.f <= quorums.traitors_tolerated(self.n):
            return None
        return f"f={self.f} needs more than {3 * self.f} nodes; n={self.n}."

    def result_of(self, view: View) -> str:
        """Which honest nodes deliver which value."""
        delivered = [one for one in view.honest(Peer) if one.delivered]
        if not delivered and view.faulty - view.traitors - {SENDER}:
            return "No honest node remembers a delivered value."
        if not delivered:
            allowed = ", which is allowed if the sender is faulty" if SENDER in view.faulty else ""
            return f"No honest node delivers a value{allowed}."
        who = all_or_named(delivered, self.n, "node", "delivers", "deliver")
        return f"{who} value {delivered[0].delivered}."

    @formula(
        "messages sent",
        "(n−1)(2n+1)",
        source="Bracha 1987",
        about="There are n nodes, all nodes are honest, and no node crashes",
    )
    def messages_sent(self) -> float:
        """One Init to every other node; then each node sends an Echo and a Ready to every other."""
        return (self.n - 1) * (2 * self.n + 1)

    @state_view("Who may deliver?", held="counted", final="enough", missing="missing")
    def vote_counts(self, view: Scene) -> Tally:
        """The Echo and Ready messages that each node has counted, its own included."""
        rows, notes = {}, {}
        for one in view.each(Peer):
            value = one.leading_value()
            state = FINAL if one.delivered else HELD if value else MISSING
            counted = {
                Echo.kind: (one.echoes.get(value, []), self.quorum),
                Ready.kind: (one.readies.get(value, []), self.deliver),
            }
            rows[one.id] = (Cell(value, value or None, state, derived=True), counted)
            notes[one.id] = one.shown_as().name
        caption = f"A node may deliver after {quantity(self.deliver, 'Ready message')}."
        if any(len(one.echoes | one.readies) > 1 for one in view.each(Peer)):
            caption += " Each row leaves out the messages for the other value."
        return Tally(rows, notes=notes, caption=caption)

    @safety("No two honest nodes deliver different values")
    def consistency(self, view: View) -> str | None:
        """Holds even if the sender sent different values."""
        delivered = [one for one in view.honest(Peer) if one.delivered]
        for one, two in combinations(delivered, 2):
            if one.delivered != two.delivered:
                said = (f"{node.title} delivers value {node.delivered}" for node in (one, two))
                cells = {node.id: f"delivered {node.delivered}" for node in (one, two)}
                return Violation(f"{', but '.join(said)}.", one.id, two.id, cells=cells)
        return None

    @safety(
        "If the sender is honest and does not crash, no honest node delivers a value that the "
        "sender did not send",
    )
    def integrity(self, view: View) -> str | None:
        """Traitors cannot replace the value of an honest sender."""
        if SENDER in view.faulty:
            return None
        odd = (one for one in view.honest(Peer) if one.delivered not in ("", self.value))
        one = next(odd, None)
        if one is None:
            return None
        said = f"The honest sender sent {self.value}, but {one.title} delivers {one.delivered}."
        return Violation(said, cells={one.id: f"delivered {one.delivered}, not {self.value}"})

    @liveness("Of the honest nodes that do not crash, all deliver a value if one of them does")
    def totality(self, view: View) -> str | None:
        """Satisfied as long as no honest node, or every honest node, has delivered."""
        peers = view.correct(Peer)
        behind = [one for one in peers if not one.delivered]
        first = next((one for one in peers if one.delivered), None)
        return still_missing(behind, f"delivered a value, but {first.title} has") if first else None

    @liveness(
        "If the sender is honest and does not crash, every honest node that does not crash "
        "delivers a value"
    )
    def validity(self, view: View) -> str | None:
        """A traitor as the sender may prevent every delivery."""
        behind = [one for one in view.correct(Peer) if not one.delivered]
        return None if SENDER in view.faulty else still_missing(behind, "delivered a value")

    mutations = {
        "best-effort": Mutation("A node delivers the sender's value immediately", "If the sender "
            "crashes while it sends its value, only some of the nodes deliver the value.",
            ("totality",)),
        "no-amplification": Mutation("A node ignores that f + 1 other nodes are ready", "A traitor "
            "can help one honest node to deliver and leave the others waiting.", ("totality",)),
        "delivers-early": Mutation("A node delivers when only f + 1 nodes are ready", "Only one of "
            "the f + 1 nodes may be honest, which does not make the other honest nodes ready.",
            ("totality",)),
        "small-quorum": Mutation("A node becomes ready after only 2f + 1 Echo messages", "Among "
            "more than 3f + 1 nodes, two different values can both get 2f + 1 Echo messages.",
            ("consistency",)),
    }  # fmt: skip

    free_play = FreePlay()

    # What a preset and its suggested change have in common.
    TWO_READY = (
        "do=traitor:0:person&do=say:0~3.Init:value=b&do=say:0~3.Echo:nothing&do=say:0~2.Ready:nothing"
        "&do=say:0~3.Ready:nothing"
    )
    ONE_READY = (
        "do=traitor:0:person&do=say:0~3.Init:value=b&do=say:0~2.Echo:nothing&do=say:0~3.Echo:nothing"
        "&do=say:0~2.Ready:nothing&do=say:0~3.Ready:nothing"
    )

    presets = (
        Preset(
            "two-values", "The sender equivocates, but all deliver one value",
            "do=traitor:0:never_ready&do=say:0~3.Init:value=b",
            "The traitor sends value a to Nodes 1 and 2 but value b to Node 3, and echoes value a. "
            "Three of four nodes have then echoed value a, so Nodes 1, 2 and 3 all deliver value "
            "a.",
            "Give the sender the strategy “starts only”: the sender then echoes nothing, and no "
            "node delivers a value.",
            action=Action("Stop the sender's Echo messages",
                "do=traitor:0:starts_only&do=say:0~3.Init:value=b",
                ("totality=holds", "1.delivered=")),
        ),
        Preset(
            "honest", "An honest sender: Init, Echo, Ready", "",
            "The sender sends value a to all nodes. The nodes exchange Echo and Ready messages, "
            "and all four deliver value a at tick 3, after 27 messages.",
            "Make Node 3 lie with the strategy “silent”: the three honest nodes still deliver "
            "value a.",
            action=Action("Make Node 3 silent", "do=traitor:3:silent",
                ("validity=holds", "1.delivered=a", "sent=21")),
        ),
        Preset(
            "falls-silent", "The sender equivocates, and no node delivers",
            "do=traitor:0:starts_only&do=say:0~3.Init:value=b",
            "The traitor sends value a to Nodes 1 and 2, value b to Node 3, and then nothing more. "
            "Two nodes echo value a, but three are needed, so no node delivers a value.",
            "Let the sender send value a to Node 3 too: three nodes then echo value a, and all "
            "three deliver value a.",
            action=Action("Send value a to Node 3 too", "do=traitor:0:starts_only",
                ("totality=holds", "3.delivered=a")),
        ),
        Preset(
            "one-left-out", "The sender skips a node, and no node delivers",
            "do=traitor:0:starts_only&do=say:0~3.Init:nothing",
            "The traitor sends value a to Nodes 1 and 2, and nothing to Node 3. Two nodes echo "
            "value a, but three are needed, so no node delivers a value.",
            "Give the sender the strategy “never ready”: the sender then echoes value a too, and "
            "Nodes 1, 2 and 3 deliver value a.",
            action=Action("Let the sender echo value a",
                "do=traitor:0:never_ready&do=say:0~3.Init:nothing",
                ("totality=holds", "3.delivered=a")),
        ),
        Preset(
            "told-all", "The sender stops after Init, and all deliver", "do=traitor:0:starts_only",
            "The sender sends value a to Nodes 1, 2 and 3, and then nothing more. The Echo and "
            "Ready messages from these three nodes are enough: all three deliver value a.",
            "Let the sender send nothing to Node 3: only two nodes then echo value a, and no node "
            "delivers a value.",
            action=Action("Send nothing to Node 3", "&do=say:0~3.Init:nothing",
                ("totality=holds", "1.delivered=")),
        ),
        Preset(
            "pulled-over", "Amplification: two ready nodes convince a third",
            TWO_READY,
            "The traitor sends value b to Node 3, but value a to Nodes 1 and 2. Nodes 1 and 2 "
            "become ready to deliver value a. Node 3 learns that two nodes are ready, and delivers "
            "value a too.",
            "Turn on the bug “A node ignores that f + 1 other nodes are ready”: only Node 1 then "
            "gets the three Ready messages that a node needs to deliver value a.",
            action=Action("Turn on the bug", "&mutation=no-amplification",
                ("1.delivered=a", "2.delivered=", "3.delivered=")),
        ),
        Preset(
            "seven", "Seven nodes tolerate two traitors",
            "n=7&f=2&do=traitor:0:split&do=traitor:6:flip",
            "Nodes 0 and 6 are traitors. Node 0 sends value a to some nodes and value b to others, "
            "and Node 6 swaps a and b in its messages. The five honest nodes still all deliver "
            "value b.",
            "Give Node 6 the strategy “random”: too few nodes then send a Ready message, and no "
            "honest node delivers a value.",
            action=Action("Let Node 6 lie at random",
                "n=7&f=2&do=traitor:0:split&do=traitor:6:random",
                ("totality=holds", "1.delivered=")),
        ),
        Preset(
            "best-effort", "Best-effort broadcast: only one node delivers",
            "mutation=best-effort&do=crash:0@0~1.Init",
            "The sender crashes after its first message. Node 1 receives value a and delivers it "
            "immediately, but Nodes 2 and 3 never deliver a value.",
            "Fix the bug: Node 1 then waits for Ready messages, and delivers nothing either.",
            action=Action("Fix the bug", "do=crash:0@0~1.Init", ("totality=holds", "1.delivered=")),
        ),
        Preset(
            "no-amplification", "Without amplification, only one node delivers",
            f"mutation=no-amplification&{TWO_READY}",
            "Node 3 learns that Nodes 1 and 2 are ready to deliver value a, but does not become "
            "ready. Only Node 1 delivers value a, with the help of a traitor.",
            "Fix the bug: Node 3 then becomes ready, and Nodes 1, 2 and 3 deliver value a.",
            action=Action("Fix the bug", TWO_READY, ("totality=holds", "3.delivered=a")),
        ),
        Preset(
            "delivers-early", "A node delivers after too few Ready messages",
            f"mutation=delivers-early&{ONE_READY}",
            "Node 1 knows only two ready nodes, itself and a traitor, and delivers value a. Nodes "
            "2 and 3 never become ready and never deliver a value.",
            "Fix the bug: Node 1 then waits for a third ready node and delivers nothing.",
            action=Action("Fix the bug", ONE_READY, ("totality=holds", "1.delivered=")),
        ),
        Preset(
            "small-quorum", "A small quorum lets nodes deliver two values",
            "n=7&mutation=small-quorum&do=traitor:0:split",
            "Three of seven nodes count as enough, and both value a and value b get three Echo "
            "messages. Nodes 1, 3 and 5 deliver value b, but Nodes 2, 4 and 6 deliver value a.",
            "Fix the bug: a node then needs five Echo messages, and no node delivers a value.",
            action=Action("Fix the bug", "n=7&do=traitor:0:split",
                ("consistency=holds", "totality=holds", "1.delivered=")),
        ),
    )  # fmt: skip
