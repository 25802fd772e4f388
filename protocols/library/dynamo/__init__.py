"""A key-value store that accepts writes during faults, and lets clients merge the conflicts.

## The idea

Amazon built Dynamo for data such as shopping carts, where refusing a write costs more than merging
two versions later. There is no leader. A client sends a put or a get to one server, the
coordinator. The coordinator sends the request to N servers, counting itself. The coordinator
confirms a put when W servers have stored the put, and answers a get when R servers have answered.

## The ring

Servers and keys have positions on a ring, as in consistent hashing. The servers that follow a key
clockwise form the key's preference list. The first N servers on the list are the key's home
replicas, and the other servers are substitutes. Adding a server changes the home replicas only for
the keys that lie shortly before the new server on the ring. Here there are three keys: the carts x,
y and z.

## Sloppy quorums and hinted handoff

If a home replica does not answer in time, the coordinator asks the next substitute, which counts
for the quorum too. The substitute stores its copy with a hint that names the home replica. The
substitute tries regularly to hand off the copy to the home replica, and deletes the copy when the
home replica confirms.

A put therefore succeeds as long as any W servers are reachable. But with substitutes, R + W > N
does not guarantee that read and write quorums overlap: a get may hear only from servers that have
missed a confirmed put.

## Version vectors and siblings

Each version has a vector with a counter for each coordinator, such as [A:2 B:1]. The Dynamo paper
calls this vector a vector clock. With each put, a client sends its context: a vector that covers
all versions that the client has seen. The coordinator increments its own counter in the new
version's vector. The new version supersedes the versions that the client's context covers.

Versions that do not supersede each other are siblings. The servers keep all siblings, and a get
returns them all. The client merges the siblings into one cart with all their items, and the
client's next put supersedes the siblings. Merging siblings loses no added item, but a removed item
can reappear.

## A put that has missed an earlier one

If Server A coordinates two puts with the context [A:1], their vectors are [A:2] and [A:3]. The
vector [A:3] is greater than [A:2], although the client of the second put has not seen the first
put. The paper does not discuss two puts with the same context and coordinator. Here, as in dotted
version vectors, a version stores the coordinator's new counter (called the dot) separately from the
context. The second version is shown as [A:1]+A:3, and is a sibling of [A:2].

The dot matters whenever a context lacks the coordinator's latest counter, even if the two puts have
different contexts. In the paper, [A:3 B:1] replaces [A:2]; here the same version is written [A:1
B:1]+A:3 and is a sibling of [A:2]. If the context has the coordinator's latest counter, this model
gives the same vector as the paper.

## Read repair

After a get, the coordinator waits for the remaining answers. The coordinator sends the newest
versions to each home replica whose answer lacked those versions.

## How this model differs from its source

This model follows DeCandia et al. (2007), and adds the dots described above.

- There is no anti-entropy with Merkle trees. A home replica that has missed a put catches up only
  by a handoff, a read repair or a later put.
- The servers and their positions are fixed. There are no virtual nodes, and no server joins or
  leaves during a run. Vectors are never truncated.
- A coordinator does not remember failures: each request tries the home replicas first.
- A request never fails. A client that gets no reply within four server timeouts resends its request
  to the next server of the preference list, so one put can create two siblings with the same items.
- A client does not get the cart before each put. A client's context comes from the latest reply
  that it has received. The reply to a put also contains the siblings that the coordinator knows.
  The coordinator sends all siblings that it knows to the other replicas too; in the paper, the
  coordinator sends only the new version.

## What to look for

- Crash Servers B and C and add an item: D and E store the copies. Restart B and C and watch the
  handoff. Without “Sloppy quorums”, the put waits until B or C restarts.
- Let Client 2 add an item without a get: Client 2's new version is a sibling of the stored version.
- With W = N = 3, a get with R = 2 can return a stale cart even after all crashed servers have
  restarted.

## Sources

- G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store. SOSP, 2007. Sections 4.2
  to 4.7 and 5; figure 3 is in section 4.4. https://doi.org/10.1145/1294261.1294281
- R. Gonçalves: Dotted Version Vector Sets. The sections “Server IDs #1” and “The Origin”.
  https://github.com/ricardobcl/Dotted-Version-Vectors
- MIT 6.824, notes of lecture 18, 2015. Preference lists and sloppy quorums.
  https://github.com/alinush/6.824-lecture-notes/blob/master/l18-dynamo.md
"""

from __future__ import annotations

from typing import Final

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    View,
    Violation,
    faults,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from . import display, lies, situation
from .anomalies import has_read_stale, lost_additions, lost_hints, missed_put, returned_items
from .client import GET_ENDED, Client
from .messages import (
    Confirm,
    Found,
    Get,
    Handoff,
    Put,
    Read,
    Repair,
    Result,
    Store,
    Stored,
    Taken,
)
from .operation import PUT
from .presets import PRESETS
from .ring import SERVER_POSITIONS, clockwise_from
from .rules import Server
from .words import items_named

# Long enough for a coordinator to try two sets of substitutes.
CLIENT_TIMEOUT_IN_SERVER_TIMEOUTS: Final = 4
SERVERS_MAX: Final = len(SERVER_POSITIONS)


def _has_added(_protocol: Dynamo, view: View) -> bool:
    return any(one.added for one in view.each(Client))


def _has_started(_protocol: Dynamo, view: View) -> bool:
    return any(one.number for one in view.up(Client))


def _has_hinted(_protocol: Dynamo, view: View) -> bool:
    return any(one.accepted_hints for one in view.honest(Server))


def _has_hinted_for_live_home(_protocol: Dynamo, view: View) -> bool:
    return any(home not in view.down for one in view.up(Server) for _, home in one.accepted_hints)


def _has_read_with_overlap(protocol: Dynamo, view: View) -> bool:
    kinds = (entry[0] for one in view.honest(Client) for _, entry in one.records)
    return protocol.quorums_overlap and GET_ENDED in kinds


class Dynamo(Protocol, parts=(display, lies, situation)):
    """Shopping carts on a ring of servers, and clients that change and merge them."""

    title = "Dynamo"
    family = "Replication"
    shelf = 58
    links = "may delay, reorder, duplicate and lose messages"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    horizon = 200
    roles = (Client, Server)
    layout = "star: Client"
    messages = (Put, Store, Stored, Confirm, Get, Read, Found, Result, Repair, Handoff, Taken)
    accidents = accidents_of("dynamo")
    compare = ("quorum-store",)

    servers: int = param(5, lo=3, hi=SERVERS_MAX, label="Servers",
        help="The number of servers on the ring.")  # fmt: skip
    clients: int = param(2, lo=1, hi=3, label="Clients",
        help="The number of clients; they share the carts.")  # fmt: skip
    n: int = param(3, lo=1, hi=SERVERS_MAX, label="Home replicas (N)",
        help="Each cart is normally stored on this many servers.")  # fmt: skip
    w: int = param(2, lo=1, hi=SERVERS_MAX, label="Write quorum (W)",
        help="A put is confirmed when this many servers have stored it.")  # fmt: skip
    r: int = param(2, lo=1, hi=SERVERS_MAX, label="Read quorum (R)",
        help="A get returns when this many servers have answered.")  # fmt: skip
    sloppy: bool = switch(default=True, label="Sloppy quorums",
        help="Substitutes stand in for home replicas that do not answer.")  # fmt: skip
    read_repair: bool = switch(default=True, label="Read repair",
        help="After a get, the coordinator updates the stale home replicas.")  # fmt: skip
    timeout: int = param(3, lo=3, hi=30, label="Server timeout",
        help="A coordinator waits this many ticks for an answer, and a client four times as "
        "long.")  # fmt: skip
    handoff: int = param(10, lo=3, hi=90, label="Handoff interval",
        help="A substitute tries to hand off its copies after this many ticks.")  # fmt: skip

    mutations = {
        "no-siblings": Mutation("A server keeps only one of two concurrent versions",
            "As with “last write wins”, the items of the other version are lost.",
            ("no_lost_addition", "no_lost_hint")),
        "no-dots": Mutation("A server compares only the vectors, without dots",
            "A put replaces an earlier put of the same coordinator that its client has not seen.",
            ("no_lost_addition",)),
        "deletes-hint-early": Mutation("A substitute deletes a hinted copy when it sends it",
            "If the home replica is still unreachable, the copy is lost.",
            ("no_lost_hint", "no_lost_addition"), needs=lambda p: p.sloppy and p.servers > p.n),
    }  # fmt: skip

    @property
    def ring(self) -> tuple[str, ...]:
        """The ids a, b, …, clockwise."""
        return tuple(SERVER_POSITIONS)[: self.servers]

    def preference_list(self, key: str) -> tuple[str, ...]:
        """The home replicas, and with sloppy quorums then the substitutes."""
        return clockwise_from(key, self.ring) if self.sloppy else self.homes(key)

    def homes(self, key: str) -> tuple[str, ...]:
        return clockwise_from(key, self.ring)[: self.n]

    def quorum(self, kind: str) -> int:
        return self.w if kind == PUT else self.r

    @property
    def quorums_overlap(self) -> bool:
        return not self.sloppy and self.r + self.w > self.n

    @property
    def client_timeout(self) -> int:
        return CLIENT_TIMEOUT_IN_SERVER_TIMEOUTS * self.timeout

    def seats(self) -> list[Seat]:
        """The servers stand between the clients, so that a partition can leave one on each side."""
        first, *rest = (Seat(f"c{i}", Client, f"Client {i}") for i in range(1, self.clients + 1))
        return [first, *(Seat(one, Server, f"Server {one.upper()}") for one in self.ring), *rest]

    def check(self) -> str | None:
        """W and R are at most N, and N is at most the number of servers."""
        if self.n > self.servers:
            return f"N must not be greater than the number of servers, which is {self.servers}."
        large = max(self.w, self.r) > self.n
        return f"W and R must not be greater than N, which is {self.n}." if large else None

    def tolerates(self) -> Budget:
        """The larger quorum must remain: among all servers, or among the home replicas."""
        spare = (self.servers if self.sloppy else self.n) - max(self.w, self.r)
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        crashes = faults(Fault.CRASH)
        return Budget(spare, crashes, self.faults - crashes, of=self.servers, exempt=clients)

    @usual_request("add", "Add {item}", "to cart {key}", key=("x",))
    def first_client(self, view: View) -> list[Client] | str:
        client = view.get("c1", Client)
        return f"{client.title} still waits for a reply." if client.asking else [client]

    getter = usual_request("get", "Get the cart", "", key=("x",))(first_client.recipients)
    remover = usual_request("remove", "Remove {item}", "", key=("x",))(first_client.recipients)

    @safety(
        "An item added by a confirmed put stays on some server until a client removes the item",
        title="No lost addition",
        trusts=(Client, Server),
        premise=_has_added,
    )
    def no_lost_addition(self, view: View) -> str | None:
        """A server that is down counts, because it keeps its disk."""
        for client, key, item in lost_additions(view):
            said = f"{client.title} has added {item} to cart {key}, and no client has removed it, "
            return Violation(f"{said}but the servers have lost the item.", f"{client.id}.seen")
        return None

    @safety(
        "A substitute keeps a hinted copy until the home replica has stored it",
        title="No lost hint",
        premise=_has_hinted,
    )
    def no_lost_hint(self, view: View) -> str | None:
        """The home replica may also have a version that supersedes the copy."""
        for server, key, home in lost_hints(view):
            said = f"{server.title} no longer has its copy of cart {key} for "
            said += f"{server.name_of(home)}, which has not stored it."
            return Violation(said, f"{server.id}.hints")
        return None

    @liveness(
        "Every put and every get of a live client ends", title="Termination", premise=_has_started
    )
    def finished(self, view: View) -> str | None:
        """Needs a reachable coordinator with W or R reachable servers."""
        for one in view.up(Client):
            if one.asking:
                return f"{one.title} still waits for a reply."
        return None

    @liveness(
        "A live substitute hands off its copies to live home replicas",
        title="Handoff",
        premise=_has_hinted_for_live_home,
    )
    def handed_off(self, view: View) -> str | None:
        """Needs a network that delivers the handoff and its confirmation."""
        for one in view.up(Server):
            for key, home in one.hints:
                if home not in view.down:
                    return f"{one.title} still keeps cart {key} for {one.name_of(home)}."
        return None

    @witness("A client receives concurrent versions of a cart", title="Siblings")
    def siblings(self, view: View) -> str | None:
        """In the reply to a get or to a put."""
        for one in view.each(Client):
            if (count := len(one.seen.get(one.key, ()))) > 1:
                return f"{one.title} has received {count} siblings of cart {one.key}."
        return None

    @witness("A get misses a confirmed put of the same client", title="Stale read")
    def stale_read(self, view: View) -> str | None:
        """Only strict quorums with R + W > N prevent this."""
        for one in filter(has_read_stale, view.each(Client)):
            cart = f"cart {one.key} with {items_named(one.cart(one.key))}"
            return f"{one.title} has read {cart}, without its own confirmed put."
        return None

    @witness("A removed item is in the cart again", title="Removed item returns")
    def item_returns(self, view: View) -> str | None:
        """Although no client has added it again."""
        for one in view.each(Client):
            for item in returned_items(one, view):
                return f"{one.title} has removed {item} from cart {one.key}, but sees it again."
        return None

    @safety(
        "With strict quorums and R + W > N, a get sees every put that was confirmed before it",
        title="Quorum consistency",
        premise=_has_read_with_overlap,
    )
    def fresh_reads(self, view: View) -> str | None:
        """The get may also return a version that supersedes the put."""
        for one in view.honest(Client):
            if self.quorums_overlap and (missed := missed_put(one, view)):
                return Violation(f"{missed}.", f"{one.id}.seen")
        return None

    free_play = FreePlay("do=request:c1:add:key=x,item=milk@0", introduction="merge")

    presets = PRESETS
