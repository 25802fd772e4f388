"""A node enters with the locks of a small quorum, because any two quorums share a node.

## The idea

Several nodes share a resource that only one node may use at a time. The part of a program that uses
the resource is called the critical section. Other algorithms, such as Ricart-Agrawala, ask every
node for permission. In Maekawa's algorithm, a node asks only a small group of nodes, its quorum.

Each node has one lock and grants it to one node at a time. A node enters the critical section when
it has the locks of its whole quorum. Any two quorums have a node in common. The common node can
grant its lock to only one of two requesting nodes, so only one node can enter.

## How large a quorum is

If each quorum has K nodes and each node is in K quorums, the algorithm can serve at most K(K − 1) +
1 nodes. A quorum is therefore about as large as the square root of the number of nodes. Among 13
nodes, each quorum has 4 members, and a node asks only three other nodes.

Among 7 nodes, the quorum of Node 0 consists of Nodes 0, 1 and 3. Adding 1 to each id in the quorum
of Node 0 gives the quorum of Node 1: Nodes 1, 2 and 4. Adding 2 gives the quorum of Node 2, and so
on; after Node 6, counting starts again at Node 0. The numbers 0, 1 and 3 are chosen so that any two
quorums have exactly one node in common. Mathematicians call such a set of numbers a perfect
difference set.

## Why locks must be given back

Nodes that collect locks one by one can block each other. If each of three nodes has one lock and
waits for the lock of the next node, all three nodes wait forever. A situation in which nodes wait
for each other forever is called a deadlock.

Maekawa's algorithm resolves deadlocks with timestamps. The earlier of two requests has the lower
timestamp; if both timestamps are equal, the lower node id goes first.

- Fail: a node answers a request with Fail if an earlier request holds the node's lock or is waiting
  for that lock.
- Inquire: if a request arrives that is earlier than the request of the lock holder, the node asks
  the holder for the lock back with Inquire.
- Yield: a waiting node that has received a Fail from any node cannot enter yet. A waiting node that
  has received a Fail answers an Inquire with Yield, which gives the lock back. A node that has
  received no Fail may still get all its locks, so it keeps the lock for now.
- Release: a node that leaves the critical section gives all locks back.

The original paper missed one case. A request that is first in a queue gets no Fail, but a new
request with an earlier timestamp can still overtake it. Sanders showed that a node whose waiting
request is overtaken must receive a Fail as well. Without this additional Fail, the overtaken node
may never give its other locks back.

## What it costs and what it cannot tolerate

An entry costs 3(K − 1) messages if no other node requests: K − 1 requests, K − 1 grants and K − 1
releases. A node needs no message to get its own lock. When several nodes request at the same time,
Fail, Inquire and Yield add further messages.

If a node crashes, the nodes whose quorum contains the crashed node wait forever. A node that waits
for a crashed node keeps the locks that it already has, and can thus block further nodes. The
algorithm needs channels that deliver messages in the order in which they were sent. If an Inquire
overtakes the grant of a lock, the Inquire asks for a lock that has not arrived yet.

## How this model differs from its source

This model follows Maekawa (1985), with the additional Fail of Sanders (1987). In the paper, Fail is
called FAILED, and Yield is called RELINQUISH. Parley offers only 3, 7 or 13 nodes, because perfect
difference sets exist for these sizes. For other numbers of nodes, the paper builds quorums that are
larger or differ in size, such as a row and a column of a grid. Here no node takes over the lock of
a crashed node.

## What to look for

- Compare the number of messages with Ricart-Agrawala for the same number of nodes.
- Let three nodes request at the same time: the node with the earliest request is not always the
  first to enter.
- Turn on the bug “No node asks for a lock back”: three nodes that request at the same time wait for
  each other forever.

## Sources

- M. Maekawa: A √N Algorithm for Mutual Exclusion in Decentralized Systems. ACM Transactions on
  Computer Systems 3(2), 1985. https://doi.org/10.1145/214438.214445
- B. Sanders: The Information Structure of Distributed Mutual Exclusion Algorithms. ACM Transactions
  on Computer Systems 5(3), 1987. It found the missing Fail messages.
  https://doi.org/10.1145/24068.28052
- J. Singer: A Theorem in Finite Projective Geometry and Some Applications to Number Theory.
  Transactions of the American Mathematical Society 43(3), 1938. The difference sets.
  https://doi.org/10.1090/S0002-9947-1938-1501951-4
"""

from __future__ import annotations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Network,
    View,
    Violation,
    faults,
    formula,
    param,
    safety,
)

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.mutex import critical_section
from .._shared.mutex.critical_section import MutualExclusionProtocol, entered_in_turn
from .._shared.mutex.entry_requests import starvation_freedom
from .._shared.texts.shortened_lists import nodes_with_verb
from . import display, lies, situation
from .narration import PAPER
from .presets import PRESETS
from .rules import Fail, Inquire, Locked, Peer, Release, Request, Yield


def _has_grant(_: object, view: View) -> bool:
    return any(one.locks for one in view.honest(Peer))


class Maekawa(MutualExclusionProtocol, parts=(display, lies, situation)):
    """The algorithm with quorums from perfect difference sets."""

    title = "Maekawa"
    family = "Mutual exclusion"
    shelf = 44
    links = "reliable and FIFO (first in, first out), with any delay; no node crashes"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    network = Network(1, 1, fifo=True)
    roles = (Peer,)
    layout = "clique"
    messages = (Request, Locked, Fail, Inquire, Yield, Release)
    compare = ("ricart-agrawala",)

    k: int = param(
        2, lo=2, hi=4, label="Quorum size K",
        help="A node needs K locks, its own included; there are K(K − 1) + 1 nodes: 3, 7 or 13.",
    )  # fmt: skip

    @property
    def n(self) -> int:
        """The number of nodes for which quorums of this size exist."""
        return self.k * (self.k - 1) + 1

    def past_entries(self, view: View) -> str:
        """An idle node with a timestamp has entered. A crash erases the timestamp."""
        entered = [one for one in view.up(Peer) if one.stamp]
        if not entered or view.faulty - view.down or any(map(self.mutated, self.mutations)):
            return ""
        if view.down:
            return f"Of the running nodes, {nodes_with_verb(entered)} entered and left."
        return entered_in_turn(entered)

    def tolerates(self) -> Budget:
        """Any delay, as long as each channel delivers its messages in the order of sending."""
        return Budget(0, free=faults(Fault.DELAY, Fault.PAUSE, Fault.TIMER))

    mutual_exclusion = among_honest_nodes(critical_section.mutual_exclusion)
    everyone_enters = starvation_freedom("stamp")

    @formula(
        "messages sent", "3(K−1)", source=PAPER, over="k", given="do=request:1:want@0",
        about="Only one node requests the critical section",
    )  # fmt: skip
    def messages_sent(self) -> float:
        """A Request, a Locked and a Release for each other member of the quorum."""
        return 3 * (self.k - 1)

    @safety(
        "No lock is granted to two nodes at the same time",
        title="Lock exclusivity",
        premise=_has_grant,
    )
    def one_borrower(self, view: View) -> str | None:
        """Mutual exclusion follows, because any two quorums share a node."""
        holders: dict[str, Peer] = {}
        for one in view.honest(Peer):
            for lock in one.locks:
                if other := holders.get(lock):
                    owner = view.nodes[lock].title
                    said = f"{other.title} and {one.title} both have the lock of {owner}."
                    cells = {(p.id, lock): f"has the lock of {owner}" for p in (other, one)}
                    return Violation(said, f"{other.id}.locks", f"{one.id}.locks", cells=cells)
                holders[lock] = one
        return None

    mutations = {
        "never-inquires": Mutation(
            "No node asks for a lock back",
            "Each node can then have one lock and wait forever for the lock of another node.",
            ("everyone_enters",),
        ),
        "forgets-the-overtaken": Mutation(
            "A waiting node is not told that an earlier request has overtaken its own",
            "The original paper contains this mistake. The waiting node may then never give its "
            "other locks back, and nodes can wait forever.",
            ("everyone_enters",),
        ),
        "yields-inside": Mutation(
            "A node gives locks back while it is in the critical section",
            "Another node can then receive all the locks that it needs and enter as well.",
            ("mutual_exclusion",),
        ),
    }

    free_play = FreePlay("k=3&do=request:1:want@0&do=request:2:want@1", introduction="shared-lock")

    presets = PRESETS
