"""A node enters the critical section when every other node has given its permission.

## The idea

Several nodes share a resource that only one node may use at a time. The part of a program that uses
the resource is called the critical section. In the algorithm of Ricart and Agrawala, a node asks
all other nodes for permission before it enters.

Every node has a logical clock, which is a counter. The clock gives each request a timestamp. The
earlier of two requests is the request with the lower timestamp. If two requests have equal
timestamps, the request of the node with the lower id goes first.

## How a node enters the critical section

- Request: a node increases its clock and sends a request with the new timestamp to all other nodes.
- Reply immediately: a node that has not requested the critical section replies immediately. A node
  whose own request is later than the received request replies immediately as well.
- Postpone the reply: a node in the critical section postpones its reply until it leaves. A node
  that waits with an earlier request of its own postpones its reply as well.
- Enter: a node enters when every other node has replied.
- Leave: a node that leaves the critical section sends all postponed replies.

## Why only one node can enter

If two nodes wait at the same time, the node with the earlier request postpones its reply to the
other node. The node with the later request cannot enter until the postponed reply arrives.

A new request must never get an earlier timestamp than a request that its sender has already
answered. Every node therefore raises its clock to the timestamp of each request that it receives. A
node also compares the timestamp of its own request, not its current clock, with a received
timestamp.

## What it costs and what it cannot tolerate

Among n nodes, each entry costs 2(n − 1) messages: n − 1 requests and n − 1 replies. Lamport's
mutual exclusion needs 3(n − 1) messages for an entry, because its acknowledgements and releases are
separate messages.

Carvalho and Roucairol reduced the number of messages. In the version of Carvalho and Roucairol, a
permission stays valid until the node that gave the permission requests the critical section itself.
A node that enters repeatedly while no other node wants to enter sends messages only for its first
entry.

Every node must reply to every request. If a node crashes or a message is lost, other nodes can wait
forever. A waiting node cannot distinguish a crashed node from a node that stays in the critical
section for a long time.

## What to look for

- Count the messages: an entry costs 2(n − 1) messages, even if other nodes request at the same
  time.
- Let three nodes request in the same tick: all requests have timestamp 1, and the nodes enter in
  the order of their ids.
- Crash a node that has not requested the critical section: every node that requests it afterwards
  waits forever.

## Sources

- G. Ricart, A. Agrawala: An Optimal Algorithm for Mutual Exclusion in Computer Networks.
  Communications of the ACM 24(1), 1981. https://doi.org/10.1145/358527.358537
- O. Carvalho, G. Roucairol: On Mutual Exclusion in Computer Networks. Communications of the ACM
  26(2), 1983.
- L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System. Communications of
  the ACM 21(7), 1978. https://doi.org/10.1145/359545.359563
"""

from __future__ import annotations

from protocols.kernel import (
    FINAL,
    GONE,
    MISSING,
    Action,
    Budget,
    Cell,
    Fault,
    FreePlay,
    Grid,
    Mutation,
    Preset,
    Scene,
    Status,
    View,
    Waits,
    faults,
    listed,
    quantity,
    state_view,
    switch,
    upon,
)
from protocols.services import critical_section
from protocols.services.critical_section import (
    INSIDE,
    OUTSIDE,
    WAITING,
    WORDS_MAX_NODES,
    FromRequester,
    MutualExclusionWithN,
    Requester,
    ToRequester,
    entered_in_turn,
    precedence,
    request_colour,
    section_status,
)

PAPER = "Ricart, Agrawala 1981"
ASK = f"{PAPER}: send a request with a timestamp to every other node"
REPLY = f"{PAPER}: reply immediately, unless inside or waiting with an earlier request"
LEAVE = f"{PAPER}: on leaving the critical section, send all postponed replies"
ENTER = f"{PAPER}: enter when every other node has replied"
KEEP = "Carvalho, Roucairol 1983: a permission is valid until the node that gave it sends a request"


class Request(
    FromRequester,
    label="Request, time {stamp}",
    says="My request has timestamp {stamp}; may I enter the critical section?",
):
    """A node asks every other node for permission to enter the critical section."""

    stamp: int


class Reply(
    ToRequester, says="You have my permission for your request with timestamp {stamp}", reply=True
):
    """A node gives the sender of a request its permission to enter."""

    stamp: int


class Peer(Requester["RicartAgrawala"]):
    """A node that asks all other nodes for permission and answers their requests."""

    clock: int = 0
    stamp: int = 0
    permissions: list[str] = []
    deferred: dict[str, int] = {}

    def ask(self) -> None:
        """Sends a request with a new timestamp to all nodes whose permission is missing."""
        self.clock += 1
        self.stamp = self.clock
        if not self.protocol.keep:
            self.permissions = []
        missing = self._missing()
        why = f"{self.title} wants to enter and needs the permission of every other node"
        self.because(why, ASK)
        self.send(missing, Request(self.stamp), why, ASK)
        self._try("still has every permission")

    @upon(Request)
    def consider(self, sender: str, request: Request) -> None:
        """{self} receives the request of {sender}."""
        if not self.mutated("deaf-clock"):
            self.clock = max(self.clock, request.stamp)
        mine = self.clock if self.mutated("compares-clock") else self.stamp
        if self.section == INSIDE:
            self._defer(sender, request.stamp, f"{self.title} is in the critical section")
        elif self.section == WAITING and self._earlier(mine, request.stamp, sender):
            self._defer(sender, request.stamp, self._compared(mine, request.stamp, sender))
        else:
            why = f"{self.title} has not requested the critical section"
            if self.section != OUTSIDE:
                why = self._compared(mine, request.stamp, sender)
            self.because(why, REPLY)
            self.narrate(
                f"{self.title} receives the request of {self.name_of(sender)} and replies."
            )
            self.send(sender, Reply(request.stamp), why, REPLY)
            self._give(sender)

    @upon(Reply)
    def permitted(self, sender: str, reply: Reply) -> None:
        """{self} receives the permission of {sender}."""
        if self.section != WAITING or reply.stamp != self.stamp:
            self.because(f"{self.title} does not wait for this permission any more")
            return
        if sender not in self.permissions:
            self.permissions.append(sender)
        self.because(self._so_far(), ENTER)
        self._try("receives the last missing permission")

    def release(self) -> None:
        """Sends all postponed replies."""
        owed, self.deferred = self.deferred, {}
        waiting = [one for one in self.others if one in owed]
        why = f"{self.title} has not postponed any reply"
        if waiting:
            names = listed([self.name_of(one) for one in waiting])
            why = f"{self.title} has postponed its reply to {names}"
        self.because(why, LEAVE)
        for one in waiting:
            why = f"{self.title} has left the critical section"
            self.send(one, Reply(owed[one]), why, LEAVE)
            self._give(one)

    def place(self) -> tuple[int, int] | None:
        """None with kept permissions: a node that has them may enter before an earlier request."""
        return None if self.protocol.keep else (self.stamp, self.index)

    def shown_as(self) -> Status:
        """With the timestamp of its request, which decides the order of the entries."""
        status = section_status(self.section, "every node's permission", request_colour(self.title))
        return status._replace(detail=f"timestamp {self.stamp}") if status.lasts else status

    def waits_for(self) -> Waits | None:
        """For the permissions that are missing."""
        missing = self._missing()
        what = quantity(len(missing), "permission")
        return Waits(what, missing) if self.section == WAITING else None

    def _earlier(self, mine: int, stamp: int, sender: str) -> bool:
        """Whether the own request goes first: by timestamp, then by index."""
        if self.mutated("no-tie-break"):
            return mine <= stamp
        return (mine, self.index) < (stamp, self.everyone.index(sender))

    def _compared(self, mine: int, stamp: int, sender: str) -> str:
        """Which request goes first and why; with a deliberate bug, what is compared instead."""
        if self.mutated("compares-clock"):
            clock = f"its clock ({mine}), not the timestamp of its request ({self.stamp})"
            first = self._earlier(mine, stamp, sender)
            winner = self.title if first else self.name_of(sender)
            return f"{self.title} compares {clock}, with timestamp {stamp}, so {winner} goes first"
        if self.mutated("no-tie-break") and mine == stamp:
            return f"both requests have timestamp {stamp}, and {self.title} prefers its own request"
        own, other = (mine, self.title), (stamp, self.name_of(sender))
        first = self._earlier(mine, stamp, sender)
        return precedence(own, other) if first else precedence(other, own)

    def _defer(self, sender: str, stamp: int, why: str) -> None:
        self.deferred[sender] = max(stamp, self.deferred.get(sender, 0))
        self.because(why, REPLY)
        asked = f"receives the request of {self.name_of(sender)}"
        self.narrate(f"{self.title} {asked} and postpones its reply.")

    def _give(self, sender: str) -> None:
        """With kept permissions, a reply gives the permission of its receiver back."""
        if not self.protocol.keep or sender not in self.permissions:
            return
        self.permissions.remove(sender)
        if self.section == WAITING:
            other = self.name_of(sender)
            why = f"{self.title} has replied to {other} and needs a new permission from {other}"
            self.send(sender, Request(self.stamp), why, KEEP)

    def _missing(self) -> tuple[str, ...]:
        return tuple(one for one in self.others if one not in self.permissions)

    def _so_far(self) -> str:
        number = len(self.others) - len(self._missing())
        return f"{self.title} has {number} of {quantity(len(self.others), 'permission')}"

    def _try(self, how: str) -> None:
        if not self._missing():
            self.enter(how, self._so_far(), ENTER)


class RicartAgrawala(MutualExclusionWithN):
    """The algorithm, with a switch for the variant that keeps permissions."""

    title = "Ricart-Agrawala"
    family = "Mutual exclusion"
    shelf = 43
    links = "reliable, with any delay and in any order; no node crashes"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    roles = (Peer,)
    layout = "clique"
    messages = (Request, Reply)
    compare = ("lamport-mutex", "token-ring")

    keep: bool = switch(
        False, label="Keep permissions",
        help="A permission stays valid until the node that gave it sends a request.",
    )  # fmt: skip

    def past_entries(self, view: View) -> str:
        """An idle node with a timestamp has entered; the latest timestamp has entered last."""
        entered = [one for one in view.up(Peer) if one.stamp]
        by_timestamp = not (self.keep or view.faulty or any(map(self.mutated, self.mutations)))
        if len(entered) < 2 or not by_timestamp:
            return entered_in_turn(entered)
        last = max(entered, key=lambda one: (one.stamp, one.index))
        return f"{entered_in_turn(entered)} {last.title} was last."

    @state_view(
        "Whose permission is missing?", columns="reply from", final="permission received",
        held="reply postponed", missing="no reply yet", gone="already used",
    )  # fmt: skip
    def replies(self, view: Scene) -> Grid:
        """A row for each node's latest request."""
        peers = list(view.each(Peer))
        rows = {
            one.id: {other.id: cell for other in peers if (cell := self._reply_cell(one, other))}
            for one in peers
        }
        notes = {p.id: f"{p.section}, time {p.stamp}" for p in peers if p.section != OUTSIDE}
        caption = "A node enters when its row has every permission." if notes else "No node waits."
        return Grid(rows, {one.id: one.title for one in peers}, notes=notes, caption=caption)

    def _reply_cell(self, requester: Peer, other: Peer) -> Cell | None:
        colour, words = request_colour(requester.title), self.n <= WORDS_MAX_NODES
        if other.id in requester.permissions:
            if requester.section == OUTSIDE and not self.keep:
                return Cell("used" if words else "", colour, GONE)
            return Cell("given" if words else "✓", colour, FINAL)
        if requester.section != WAITING or other is requester:
            return None
        if other.deferred.get(requester.id) == requester.stamp:
            return Cell("later" if words else "–", colour)
        return Cell("none" if words else "?", state=MISSING)

    def tolerates(self) -> Budget:
        """Any delay and any order. A lost message or a crashed node makes others wait forever."""
        slow = faults(Fault.DELAY, Fault.OVERTAKE, Fault.PAUSE, Fault.DUPLICATE)
        return Budget(0, free=slow | faults(Fault.TIMER))

    mutual_exclusion = critical_section.mutual_exclusion
    everyone_enters = critical_section.everyone_enters
    cost = critical_section.cost(
        "2(n−1)", "Ricart, Agrawala 1981", lambda one: None if one.keep else 2 * (one.n - 1)
    )
    in_order = critical_section.in_order

    mutations = {
        "no-tie-break": Mutation(
            "Nodes do not compare ids when two timestamps are equal",
            "Each of the two nodes then puts its own request first, and both nodes wait forever.",
            ("everyone_enters",),
        ),
        "compares-clock": Mutation(
            "A node compares its current clock instead of the timestamp of its request",
            "The clock may have advanced since the request, so a node can give its permission to a "
            "request that is later than its own.",
            ("mutual_exclusion",),
        ),
        "deaf-clock": Mutation(
            "A node does not update its clock when it receives a request",
            "A node can then send a request with an earlier timestamp than a request that it has "
            "already answered.",
            ("mutual_exclusion",),
        ),
    }

    free_play = FreePlay("do=request:1:want@0&do=request:2:want@1")
    presets = (
        Preset("three-at-once", "Three requests at once: the lowest id goes first",
            "do=request:0:want@0&do=request:1:want@0&do=request:2:want@0",
            "All three requests have timestamp 1, so the lower id goes first: Node 0, then Node 1, "
            "then Node 2. The three entries cost 12 messages.",
            "Let Nodes 0 and 1 request one tick later than Node 2: Node 2 then enters first.",
            action=Action("Let Nodes 0 and 1 request later",
                "do=request:0:want@1&do=request:1:want@1&do=request:2:want@0",
                ("in_order", "2.stamp=1", "0.stamp=2", "1.stamp=2"))),
        Preset("one", "A single request costs 2(n − 1) messages", "do=request:1:want@0",
            "Node 1 sends two requests, receives two replies and enters at tick 2.",
            "Let Node 0 request the critical section at tick 1: Node 0 enters after Node 1.",
            action=Action("Let Node 0 request too", "&do=request:0:want@1",
                ("everyone_enters", "in_order", "0.stamp=2"))),
        Preset("put-off", "A node postpones two replies until it leaves",
            "do=request:0:want@0&do=request:2:want@3&do=request:1:want@4",
            "Node 0 is in the critical section and postpones its replies to Nodes 1 and 2. When "
            "Node 0 leaves, Node 2 enters first, because the request of Node 2 is earlier than "
            "that of Node 1.",
            "Let Nodes 1 and 2 request in the same tick: Node 1 then enters before Node 2, "
            "because its id is lower.",
            action=Action("Let Nodes 1 and 2 request together",
                "do=request:0:want@0&do=request:2:want@3&do=request:1:want@3",
                ("in_order", "1.stamp=2", "2.stamp=2"))),
        Preset("one-down", "One crashed node blocks the others",
            "do=crash:2@0&do=request:0:want@1&do=request:1:want@1",
            "Node 2 has crashed and cannot reply. Nodes 0 and 1 wait forever, although Node 2 does "
            "not want to enter.",
            "Restart Node 2 at tick 1: Node 2 then replies, and Nodes 0 and 1 enter one after the "
            "other.",
            action=Action("Restart Node 2", "&do=recover:2@1",
                ("everyone_enters", "mutual_exclusion"))),
        Preset("kept", "Carvalho-Roucairol: permissions stay valid",
            "keep=1&do=request:0:want@0&do=request:0:want@10&do=request:0:want@20"
            "&do=request:1:want@30",
            "Node 0 asks for permission only once and enters three times. Node 1 enters later and "
            "has to ask both other nodes.",
            "Switch off “Keep permissions”: Node 0 then asks for permission before every entry.",
            action=Action("Switch off “Keep permissions”",
                "do=request:0:want@0&do=request:0:want@10&do=request:0:want@20"
                "&do=request:1:want@30", ("sent=16",))),
        Preset("slow", "One slow reply delays two nodes", "do=request:0:want@0&do=request:1:want@1"
            "&do=delay:2~0.Reply:9",
            "The reply of Node 2 to Node 0 is delayed. Node 1 has to wait, because the request "
            "of Node 0 is earlier, although Node 0 has not entered yet.",
            "Remove the delay: Node 0 then enters at tick 2 instead of tick 11.",
            action=Action("Remove the delay", "do=request:0:want@0&do=request:1:want@1",
                ("everyone_enters", "in_order", "tick 2: 0.section=inside"))),
        Preset("no-tie-break", "Without a tie-break, two nodes deadlock",
            "mutation=no-tie-break&do=request:0:want@0&do=request:1:want@0",
            "Nodes 0 and 1 request with the same timestamp, and each node puts its own request "
            "first. Both nodes postpone their replies and wait forever.",
            "Fix the bug: Node 0 then enters first, because its id is lower.",
            action=Action("Fix the bug", "do=request:0:want@0&do=request:1:want@0",
                ("everyone_enters", "in_order"))),
        Preset("compares-clock", "Comparing the current clock lets two nodes enter",
            "mutation=compares-clock&do=request:0:want@0&do=request:1:want@0&do=request:1:want@20"
            "&do=request:0:want@21&do=delay:2~1.Reply.2:3",
            "Node 1 requests with timestamp 2, and Node 0 with timestamp 3. Node 0 lets Node 1 "
            "enter. Node 1 wrongly compares its clock, which is 3 by now, and lets Node 0 enter "
            "too, because Node 0 has the lower id.",
            "Fix the bug: Node 1 then compares its timestamp 2, and Node 0 waits until Node 1 "
            "has left.",
            action=Action("Fix the bug",
                "do=request:0:want@0&do=request:1:want@0&do=request:1:want@20&do=request:0:want@21"
                "&do=delay:2~1.Reply.2:3", ("mutual_exclusion", "in_order"))),
        Preset("deaf-clock", "Without clock updates, two nodes enter",
            "mutation=deaf-clock&do=request:0:want@0&do=request:0:want@10&do=request:0:want@20"
            "&do=delay:2~0.Reply.3:4&do=request:1:want@22",
            "Here a node ignores received timestamps. Node 1 answers a request with timestamp 3 "
            "and then requests with timestamp 1. Node 0 gives its permission, because 1 is lower "
            "than 3, and both nodes enter.",
            "Fix the bug: the request of Node 1 then has timestamp 4, and Node 1 waits for Node "
            "0.",
            action=Action("Fix the bug",
                "do=request:0:want@0&do=request:0:want@10&do=request:0:want@20"
                "&do=delay:2~0.Reply.3:4&do=request:1:want@22", ("mutual_exclusion", "1.stamp=4"))),
    )  # fmt: skip
