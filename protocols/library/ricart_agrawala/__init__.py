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
- Reply immediately: a node that has not requested the critical section replies immediately. A
  waiting node also replies immediately if its own request is later than the received request.
- Postpone the reply: a node in the critical section postpones its reply until it leaves. A node
  that waits with an earlier request of its own postpones its reply as well.
- Enter: a node enters when every other node has replied.
- Leave: a node that leaves the critical section sends all postponed replies.

## Why only one node can enter

If two nodes wait at the same time, the node with the earlier request postpones its reply to the
other node. The node with the later request cannot enter until the postponed reply arrives.

A new request must never get an earlier timestamp than a request that its sender has already
answered. Every node therefore raises its clock to the timestamp of each request that it receives. A
waiting node compares a received timestamp with the timestamp of its own request, not with its
current clock.

## What it costs and what it cannot tolerate

Among n nodes, each entry costs 2(n − 1) messages: n − 1 requests and n − 1 replies. Lamport's
mutual exclusion needs up to 3(n − 1) messages for an entry, because its acknowledgements and
releases are separate messages.

Carvalho and Roucairol reduced the number of messages. In the version of Carvalho and Roucairol, a
permission stays valid until the node that gave the permission requests the critical section itself.
A node that enters repeatedly while no other node wants to enter sends messages only for its first
entry.

Every node must reply to every request. If a node crashes or a message is lost, other nodes can wait
forever. A waiting node cannot distinguish a crashed node from a node that stays in the critical
section for a long time.

## How this model differs from its source

This model follows Ricart and Agrawala (1981), who call a timestamp a sequence number. In the paper,
a node only counts the replies. Here a Reply names the timestamp of the request that it answers, and
a node counts only one Reply from each sender, so a duplicated Reply does no harm. The paper also
outlines how to limit the size of the timestamps, add nodes and remove failed nodes; Parley leaves
that out. “Keep permissions” turns on the version of Carvalho and Roucairol.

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

from protocols.kernel import Budget, Fault, FreePlay, Mutation, View, faults, switch

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.mutex import critical_section
from .._shared.mutex.critical_section import MutualExclusionWithN, entered_in_turn
from .._shared.mutex.entry_requests import starvation_freedom
from . import display, lies, situation
from .presets import PRESETS
from .rules import Peer, Reply, Request


class RicartAgrawala(MutualExclusionWithN, parts=(display, lies, situation)):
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
        False, varied=(True,), label="Keep permissions",
        help="A permission stays valid until the node that gave it sends a request.",
    )  # fmt: skip

    def past_entries(self, view: View) -> str:
        """An idle node with a timestamp has entered; the latest timestamp has entered last.

        A crash erases the timestamp, so the list would be incomplete.
        """
        if view.faulty or any(map(self.mutated, self.mutations)):
            return ""
        entered = [one for one in view.up(Peer) if one.stamp]
        if len(entered) < 2 or self.keep:
            return entered_in_turn(entered)
        last = max(entered, key=lambda one: (one.stamp, one.index))
        return f"{entered_in_turn(entered)} {last.title} was last."

    def tolerates(self) -> Budget:
        """Any delay and any order. A lost message or a crashed node makes others wait forever."""
        slow = faults(Fault.DELAY, Fault.OVERTAKE, Fault.PAUSE, Fault.DUPLICATE)
        return Budget(0, free=slow | faults(Fault.TIMER))

    mutual_exclusion = among_honest_nodes(critical_section.mutual_exclusion)
    everyone_enters = starvation_freedom("stamp")
    cost = critical_section.cost(
        "2(n−1)", "Ricart, Agrawala 1981", lambda one: None if one.keep else 2 * (one.n - 1)
    )
    in_order = among_honest_nodes(critical_section.in_order)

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

    free_play = FreePlay("do=request:1:want@0&do=request:2:want@1", introduction="put-off")

    presets = PRESETS
