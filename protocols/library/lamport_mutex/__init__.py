"""Every node keeps its own copy of one request queue and enters when its request is first.

## The idea

Several nodes share a resource that only one node may use at a time. The part of a program that uses
the resource is called the critical section. In Lamport's algorithm, the nodes agree on the order of
their requests without a central coordinator.

Every node has a logical clock, which is a counter. A node increases its clock before it sends a
message and writes the new value into the message as a timestamp. A node that receives a timestamp
higher than its own clock raises the clock to this timestamp.

The earlier of two requests is the request with the lower timestamp. If two requests have equal
timestamps, the request of the node with the lower id goes first. All nodes therefore put any two
requests into the same order.

## How a node enters the critical section

- Request: a node adds its new request to its own queue and sends the request to all other nodes.
- Acknowledge: each receiver adds the request to its own queue and answers with an acknowledgement,
  whose timestamp is later than that of the request.
- Enter: a node enters when two conditions hold. Its request must be first in its own queue. Every
  other node must have sent it a message with a later timestamp than that request.
- Release: a node that leaves the critical section removes its request from its queue and tells all
  other nodes to remove the request as well.

## Why only one node can enter

A request can be first in the queue of one node while an earlier request is still on its way. If
nodes entered as soon as their own request was first, two nodes could be in the critical section at
the same time.

The acknowledgements prevent two nodes from entering at the same time. The timestamps of each sender
only increase, and every channel delivers messages in the order in which they were sent. For
example, if Node 0 has received timestamp 6 from Node 1, no request of Node 1 with timestamp 5 or
lower can follow. Before a node enters, it therefore knows every request that is earlier than its
own.

## What it costs and what it cannot tolerate

Among n nodes, each entry costs 3(n − 1) messages: n − 1 requests, n − 1 acknowledgements and n − 1
releases. A node need not acknowledge a request if it has already sent the requesting node a message
with a later timestamp. If the nodes skip such needless acknowledgements, an entry costs between 2(n
− 1) and 3(n − 1) messages.

Every node must answer every request. A single crashed node or lost message can block all other
nodes forever.

Lamport's paper presents mutual exclusion as an example of state machine replication. In state
machine replication, all nodes execute the same commands in the same order and therefore reach the
same state.

## How this model differs from its source

This model follows Lamport (1978). In the paper, one node has the resource at the start; here all
queues start empty. The paper's clock advances at every event, and a receiver sets it above the
received timestamp. Here a receiver only raises its clock to the received timestamp, and adds 1
before it sends its next message. The timestamps can therefore be lower than in a textbook exercise.
A message still has a later timestamp than every message that its sender has received before.

## What to look for

- Compare the queues of two nodes: both queues contain the requests in the same order.
- Switch off “First in, first out”: an acknowledgement can then overtake a request, and two nodes
  can be in the critical section at the same time.
- Crash a node that has not requested the critical section: every node that requests it afterwards
  waits forever for an acknowledgement.

## Sources

- L. Lamport: Time, Clocks, and the Ordering of Events in a Distributed System. Communications of
  the ACM 21(7), 1978. https://doi.org/10.1145/359545.359563
"""

from __future__ import annotations

from protocols.kernel import Budget, Fault, FreePlay, Mutation, Network, faults, switch

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.mutex import critical_section
from .._shared.mutex.critical_section import MutualExclusionWithN
from .._shared.mutex.entry_requests import starvation_freedom
from . import display, lies, situation
from .presets import PRESETS
from .rules import Ack, Peer, Release, Request


class LamportMutex(MutualExclusionWithN, parts=(display, lies, situation)):
    """The algorithm, with a switch for the acknowledgements that are not needed."""

    title = "Lamport's mutual exclusion"
    family = "Mutual exclusion"
    shelf = 42
    links = "reliable and FIFO (first in, first out), with any delay; no node crashes"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network = Network(1, 1, fifo=True)
    roles = (Peer,)
    layout = "clique"
    messages = (Request, Ack, Release)
    compare = ("ricart-agrawala",)

    spare: bool = switch(
        False, varied=(True,), label="Skip needless acknowledgements",
        help="A node does not acknowledge a request if it has already sent the requesting node a "
             "message with a later timestamp.",
    )  # fmt: skip

    def tolerates(self) -> Budget:
        """Any delay, as long as each channel delivers its messages in the order of sending."""
        return Budget(0, free=faults(Fault.DELAY, Fault.PAUSE, Fault.TIMER))

    mutual_exclusion = among_honest_nodes(critical_section.mutual_exclusion)
    everyone_enters = starvation_freedom("has_requested")
    cost = critical_section.cost(
        "3(n−1)", "Lamport 1978", lambda one: None if one.spare else 3 * (one.n - 1)
    )
    in_order = among_honest_nodes(critical_section.in_order)

    mutations = {
        "no-tie-break": Mutation(
            "Nodes do not compare ids when two timestamps are equal",
            "Two requests with the same timestamp can both count as the first, so two nodes enter.",
            ("mutual_exclusion",),
        ),
        "no-waiting": Mutation(
            "A node enters as soon as its request is first in its own queue",
            "An earlier request may still be on its way, so two nodes can enter at the same time.",
            ("mutual_exclusion",),
        ),
        "deaf-clock": Mutation(
            "A node does not update its clock when it receives a message",
            "An acknowledgement can then have the same timestamp as the request, and the "
            "requesting node waits forever for a timestamp later than that of its request.",
            ("everyone_enters",),
        ),
    }

    free_play = FreePlay("do=request:1:want@0&do=request:2:want@1", introduction="two-at-once")

    presets = PRESETS
