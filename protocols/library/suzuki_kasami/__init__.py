"""Only the node with the token may enter, and the token goes to nodes that request it.

## The idea

Several nodes share a resource that only one node may use at a time. The part of a program that uses
the resource is called the critical section. In the algorithm of Suzuki and Kasami, there is a
single token, and only the node that has the token may enter the critical section.

A node that has the token enters without sending any message. A node that does not have the token
does not know where the token is. The requesting node therefore sends a request to all other nodes.

## How the token finds the next node

Each node numbers its own requests: 1, 2, 3 and so on. Every node remembers the highest request
number that it has received from each other node. The paper calls the list of remembered request
numbers RN.

The token carries a list and a queue. The token's list, called LN in the paper, contains the number
of each node's last served request. The token's queue contains nodes that wait for the token.

- Leave: a node that leaves the critical section notes in LN that its own request has been served.
- Look for requests: the leaving node compares RN with LN. A node has an open request if its number
  in RN is exactly one higher than its number in LN.
- Queue: the leaving node adds every node with an open request to the queue.
- Send: the leaving node sends the token to the first node in the queue. If the queue is empty, the
  leaving node keeps the token until a request arrives.

The request numbers also protect against late and duplicated requests. A request whose number is not
higher than the number in LN has already been served, and the node with the token ignores it.

## What it costs and what it cannot tolerate

Among n nodes, an entry costs no message if the node already has the token. A node without the token
needs n messages to enter: n − 1 requests and one token.

The algorithm cannot replace a lost token. If the token is lost, or if the node that has the token
crashes, no node can enter any more. If the network duplicates the token, two nodes can enter at the
same time.

## How this model differs from its source

This model follows Suzuki and Kasami (1985), who call the token the PRIVILEGE message. The request
numbers here grow without limit; the paper also gives a version with bounded numbers. Parley lets
you choose which node has the token first, and in which order a leaving node queues requests (“Scan
order”). The paper assumes that no node fails. Here a restarted node has forgotten its request
numbers. If the node held the token, the token is lost too.

## What to look for

- Compare the cost of two entries: the node with the token sends no message, and any other node
  causes n messages.
- Let two nodes request the token while a third node is in the critical section: the order of the
  queue depends on the node ids, not on the order of the requests.
- Drop the token: every node that requests the critical section afterwards waits forever.

## Sources

- I. Suzuki, T. Kasami: A Distributed Mutual Exclusion Algorithm. ACM Transactions on Computer
  Systems 3(4), 1985. https://doi.org/10.1145/6110.214406
"""

from __future__ import annotations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    listed,
    param,
    safety,
)

from .._shared.common.honest_nodes import among_honest_nodes
from .._shared.mutex import critical_section
from .._shared.mutex.critical_section import INSIDE, MutualExclusionWithN
from .._shared.mutex.entry_requests import starvation_freedom
from .._shared.texts.shortened_lists import nodes_with_verb
from . import display, lies, situation
from .presets import PRESETS
from .rules import ASCENDING, CYCLIC, Peer, Request, Token


def _has_holder(_: object, view: View) -> bool:
    return any(one.token for one in view.up(Peer))


def _has_entry(_: object, view: View) -> bool:
    return any(one.section == INSIDE for one in view.honest(Peer))


class SuzukiKasami(MutualExclusionWithN, parts=(display, lies, situation)):
    """The algorithm, in which every node can send the token to every other node."""

    title = "Suzuki-Kasami"
    family = "Mutual exclusion"
    shelf = 44
    links = "reliable, with any delay and in any order; no node crashes"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    roles = (Peer,)
    layout = "clique"
    messages = (Request, Token)
    compare = ("ricart-agrawala",)

    first: int = param(
        0, lo=0, hi=7, label="Token starts at",
        help="The node with this id has the token first. After the highest id, counting starts "
             "again at 0: among 3 nodes, 3 means Node 0.",
    )  # fmt: skip
    scan: str = choice(
        ASCENDING, CYCLIC, label="Scan order",
        help="A leaving node checks the requests in the order of the ids, starting with Node 0 "
        "(“ascending”) or with the node after itself (“cyclic”).",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """All nodes; one of them has the token."""
        fresh = {"requested": [0] * self.n, "served": [0] * self.n}
        return [
            seat._replace(fields=fresh | {"token": i == self.first % self.n})
            for i, seat in enumerate(super().seats())
        ]

    def past_entries(self, view: View) -> str:
        """The token stays with the node that has entered last."""
        holders = [one for one in view.up(Peer) if one.token]
        has = nodes_with_verb(holders) if holders else "No live node has"
        return f"{has} the token, and no node is left waiting for it."

    def tolerates(self) -> Budget:
        """Any delay and any order, but neither a lost token nor a duplicated one."""
        slow = faults(Fault.DELAY, Fault.OVERTAKE, Fault.PAUSE, Fault.TIMER)
        return Budget(0, free=slow)

    mutual_exclusion = among_honest_nodes(critical_section.mutual_exclusion)
    everyone_enters = starvation_freedom("has_requested")

    @formula(
        "messages sent", "n", source="Suzuki, Kasami 1985",
        about="One node requests the token from another node", given="first=0&do=request:1:want@0",
    )  # fmt: skip
    def messages_sent(self) -> float:
        """A request to each other node, and the token; the node with the token needs no message."""
        return self.n

    @safety("At most one node has the token", title="Token uniqueness", premise=_has_holder)
    def one_token(self, view: View) -> str | None:
        """A token on its way does not count, nor the initial one of a node that is down."""
        holders = [one for one in view.up(Peer) if one.token]
        if len(holders) < 2:
            return None
        said = f"{listed([one.title for one in holders])} have a token at the same time."
        cells = {("Token", one.id): f"{one.title} has a token" for one in holders}
        return Violation(said, *(one.id for one in holders), cells=cells)

    @safety(
        "Every node in the critical section has the token",
        title="Token possession",
        premise=_has_entry,
    )
    def with_token(self, view: View) -> str | None:
        """With one token, mutual exclusion follows."""
        odd = (one for one in view.honest(Peer) if one.section == INSIDE and not one.token)
        one = next(odd, None)
        return f"{one.title} is in the critical section without the token." if one else None

    mutations = {
        "keeps-a-copy": Mutation(
            "A node keeps a copy of the token when it sends the token",
            "Two nodes then have a token and can enter at the same time.",
            ("one_token", "mutual_exclusion"),
        ),
        "looks-not-back": Mutation(
            "A leaving node does not look for waiting requests",
            "Requests that arrived while the node was in the critical section are never served.",
            ("everyone_enters",),
        ),
        "same-number": Mutation(
            "A node gives all its requests the same number",
            "The second request then looks like an old request that has already been served.",
            ("everyone_enters",),
        ),
    }

    free_play = FreePlay("do=request:1:want@0&do=request:2:want@3", introduction="scan-order")

    presets = PRESETS
