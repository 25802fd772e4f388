"""One token circulates in a ring of nodes, and only the node with the token may enter.

## The idea

Several nodes share a resource that only one node may use at a time. The part of a program that uses
the resource is called the critical section. The nodes form a ring, and each node passes a single
token on to the next node in the ring.

A node that wants to enter the critical section waits for the token. The node enters when the token
arrives and passes the token on when it leaves. Only one node can enter at a time, because there is
only one token. Every waiting node gets its turn, because the token visits every node in each round.

## What can go wrong, and what helps

The simple token ring fails as soon as the token is lost. The following five safeguards protect
against lost, late and duplicated tokens, and each safeguard can be switched on or off.

- Acknowledgements: each node acknowledges that it has received the token. A node is skipped if its
  acknowledgement does not arrive in time. If only the acknowledgement is lost, the sender resends
  the token to the node after the receiver, so two tokens exist.
- Regeneration: a node that has not seen the token for longer than a full round creates a new token.
  If the old token was not lost but slow, two tokens exist.
- Generations: each new token has a higher generation number than the old token. A node that has
  seen the new token destroys the old one. A node that is already in the critical section with the
  old token does not notice that a new token exists.
- Duplicate check: the number of a token increases with each step around the ring. If a node
  receives a token number that it has already seen, this token is a copy, and the node destroys the
  copy.
- Fencing: each write to the resource carries the number of the writer's token. The resource rejects
  a write if it has already seen a higher token number. Fencing does not stop two nodes from
  entering at the same time, but a write with an old token cannot overwrite a newer write.

## How to read a token number

Token 2.0.7 belongs to generation 2, was created by Node 0 and has moved 7 steps around the ring. To
find the newer of two tokens, a node compares the generation first, then the creator's id, then the
step count. The diagram omits a token's step count: “Token 2.0”.

After the token is lost, several nodes could create a new token at the same time. Each node
therefore waits a little longer for the token than the node before it, so usually only one node
creates a new token.

## How this model differs from its source

This model follows Le Lann (1977), in which a token circulates in a ring. There, the nodes elect
one node to replace a lost token. Misra (1983) detects a lost token with the help of a second token.
Parley detects a lost token by timeouts of different lengths, so two nodes can each create a token.
The token numbers and the combination of the five safeguards are Parley's own, and fencing follows
Kleppmann (2016). The resource is modelled as a node, so that the diagram shows each write to the
resource.

## What to look for

- Request the critical section at a node that the token has just left, then at a node further along
  the ring: the second request is served first.
- Compare a lost token with a slow token: the timeout of a waiting node cannot distinguish the two
  cases.
- Turn on “Regenerate the token”, pause a node in the critical section, and wait until another node
  has written. The resource rejects the late write of the paused node only if “Fence the resource”
  is on.

## Sources

- G. Le Lann: Distributed Systems: Towards a Formal Approach. IFIP Congress, 1977.
  https://inria.hal.science/hal-03504338
- J. Misra: Detecting Termination of Distributed Computations Using Markers. PODC, 1983.
  https://www.cs.utexas.edu/users/misra/scannedPdf.dir/DetectTerm.pdf
- M. Kleppmann: How to Do Distributed Locking. 2016. Fencing.
  https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
"""

from __future__ import annotations

from itertools import pairwise

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Protocol,
    Seat,
    View,
    Violation,
    faults,
    formula,
    listed,
    liveness,
    param,
    quantity,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.mutex.critical_section import (
    INSIDE,
    OUTSIDE,
    WAITING,
    accidents_in_a_ring,
    still_waiting,
)
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    ACCEPTED,
    Ack,
    Member,
    Resource,
    Station,
    Token,
    Write,
    Written,
    number_after,
    number_parts,
)


def _has_entry(_: object, view: View) -> bool:
    return any(one.section == INSIDE for one in view.honest(Station))


def _has_write(_: object, view: View) -> bool:
    return bool(view.get("resource", Resource).ledger)


def _has_request(_: object, view: View) -> bool:
    return any(one.section == WAITING or one.entries for one in view.up(Station))


class TokenRing(Protocol, parts=(display, lies, situation)):
    """A token ring with a switch for each precaution."""

    title = "Token ring"
    family = "Mutual exclusion"
    shelf = 40
    links = "one tick per message; the switches decide which lost or late messages are tolerated"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.OVERTAKE}
    horizon, layout = 200, "ring: Resource"
    roles = (Station, Resource)
    messages = (Token, Ack, Member, Write, Written)
    accidents = (*accidents_in_a_ring(), *accidents_of("token-ring"))

    n: int = param(5, lo=3, hi=10, label="Nodes", help="The number of nodes; the lowest id is 0.")
    cs: int = param(
        2, lo=1, hi=20, label="Time in the critical section",
        help="A node leaves the critical section after this many ticks.",
    )  # fmt: skip
    first: int = param(
        0, lo=0, hi=9, label="Token starts at",
        help="The node with this id has the token first. After the highest id, counting starts "
             "again at 0: in a ring of 5 nodes, 5 means Node 0.",
    )  # fmt: skip
    ack: bool = switch(
        False, varied=(True,), label="Acknowledge the token",
        help="Each node acknowledges the token; a node that stays silent is skipped.",
    )  # fmt: skip
    t_ack: int = param(
        3, lo=3, hi=20, label="Acknowledgement timeout",
        help="If a node receives no acknowledgement within this many ticks, it skips the silent "
             "node.",
    )  # fmt: skip
    remember: bool = switch(
        True, label="Remember dead nodes",
        help="A skipped node gets the token again only after the node has announced that it is "
        "alive.",
    )  # fmt: skip
    regeneration: bool = switch(
        False, varied=(True,), label="Regenerate the token",
        help="A node that has not seen the token for longer than a full round creates a new token.",
    )  # fmt: skip
    stagger: int = param(
        2, lo=1, hi=99, label="Extra wait per node",
        help="Before a node creates a new token, it waits this many ticks longer than the node "
             "with the next lower id.",
    )  # fmt: skip
    generations: bool = switch(
        True, label="Check generations",
        help="A node destroys an old token if it has already seen a newer token.",
    )  # fmt: skip
    seqs: bool = switch(
        True, label="Check for duplicates",
        help="A node destroys a token if it has already seen the same token number.",
    )  # fmt: skip
    fencing: bool = switch(
        True, label="Fence the resource",
        help="The resource rejects a write if it has already seen a higher token number.",
    )  # fmt: skip
    write_inside: bool = switch(
        False, label="Write before leaving", added=True,
        help="A node writes to the resource one tick after it has entered. If this is off, the "
             "node writes as it leaves, and the write arrives after the token has moved on.",
    )  # fmt: skip

    @property
    def longest(self) -> int:
        """Ticks of the longest round, in which every node enters or is skipped."""
        return self.n * max(1 + self.cs, self.t_ack if self.ack else 0)

    def seats(self) -> list[Seat]:
        seen = {"seen": f"1.{self.first % self.n}.0"}
        ring = [Seat(str(i), Station, f"Node {i}", seen) for i in range(self.n)]
        return [*ring, Seat("resource", Resource, "Resource")]

    @usual_request("want", "Request entry", "for {node}")
    def nodes_outside(self, view: View) -> list[Station] | str:
        ready = [one for one in view.each(Station) if one.section == OUTSIDE]
        return ready or "Every node has already requested the critical section."

    def tolerates(self) -> Budget:
        """The faults under which both safety properties hold; each timeout in use allows fewer."""
        # Regeneration tolerates one crash if no other node times out during the new token's round.
        copies = faults(Fault.DUPLICATE) if self.seqs else faults()
        crash, harmless = faults(Fault.CRASH), copies | faults(Fault.RECOVER)
        if self.regeneration:
            calm = self.ack and self.stagger > 2 * self.longest
            return Budget(1, crash, copies, 1) if calm else Budget(0, free=copies, delay=1)
        if self.ack:
            return Budget(self.n + 1, crash, harmless, 1)
        if not self.fencing:  # a delayed write could arrive after a newer one
            return Budget(self.n + 1, crash, harmless | faults(Fault.DROP), 1)
        slow = faults(Fault.DROP, Fault.PAUSE, Fault.PARTITION)
        return Budget(self.n + 1, crash, harmless | slow)

    @formula("messages sent", "n + 1", about="No node requests the critical section")
    def messages_sent(self) -> float | None:
        """One round, after which the run ends, and the first message of the next round."""
        return None if self.ack else self.n + 1

    @safety(
        "At most one node is in the critical section", title="Mutual exclusion", premise=_has_entry
    )
    def mutual_exclusion(self, view: View) -> str | None:
        """A node that is paused in the critical section counts as well."""
        inside = [s for s in view.honest(Station) if s.section == INSIDE]
        if len(inside) < 2:
            return None
        held = list(
            zip(inside, display.distinct_names([s.entries[-1] for s in inside]), strict=True)
        )
        names = listed([f"{one.title} ({token})" for one, token in held])
        cells = {one.id: f"entered with {token}" for one, token in held}
        return Violation(f"{names} are in the critical section together.", cells=cells)

    @safety(
        "The resource accepts writes only in the order of their token numbers",
        title="Write order",
        premise=_has_write,
        trusts=(Resource,),
    )
    def in_order(self, view: View) -> str | None:
        """The purpose of mutual exclusion; fencing preserves it where mutual exclusion fails."""
        ledger = view.get("resource", Resource).ledger
        accepted = [(number, writer) for number, writer, verdict in ledger if verdict == ACCEPTED]
        for (newer, first), (older, second) in pairwise(accepted):
            if number_parts(older) < number_parts(newer):
                new, old = display.distinct_names([newer, older])
                lost = f"the newer write of Node {first} ({new})"
                cells = {
                    ("resource", newer): f"written with {new}",
                    ("resource", older): f"overwritten with {old}",
                }
                said = f"Node {second} ({old}) overwrote {lost}."
                return Violation(said, "resource.ledger", cells=cells)
        return None

    @liveness(
        "Every live node that requests the critical section enters it",
        title="Starvation freedom",
        premise=_has_request,
    )
    def everyone_enters(self, view: View) -> str | None:
        return still_waiting([s for s in view.up(Station) if s.section == WAITING])

    @liveness(
        "The token completes a full round while no node needs the critical section",
        title="Idle round", ends=True,
    )  # fmt: skip
    def comes_round(self, view: View) -> str | None:
        stations = list(view.each(Station))
        newest = max((one.seen for one in stations), key=number_parts)
        since = number_parts(number_after(newest, -self.n))
        idle = since[2] >= 0 and all(one.section == OUTSIDE for one in stations)
        used = any(number_parts(number) > since for one in stations for number in one.entries)
        return (
            None
            if idle and not used
            else "The token has not completed a full round without a request."
        )

    @witness(
        "A situation to look for: a node destroys an outdated or copied token",
        title="Token destroyed",
    )
    def destroyed(self, view: View) -> str | None:
        """The purpose of the generation check and the duplicate check."""
        count = sum(one.destroyed for one in view.each(Station))
        return f"The nodes have destroyed {quantity(count, 'token')} so far." if count else None

    @witness(
        "A situation to look for: one node enters twice while another node waits",
        title="Overtaking",
    )
    def passed_over(self, view: View) -> str | None:
        """Impossible without faults: every node has one turn between two visits of the token."""
        since = [number_parts(one.seen) for one in view.up(Station) if one.section == WAITING]
        entries = [list(map(number_parts, one.entries)) for one in view.each(Station)]
        twice = any(sum(one > asked for one in each) > 1 for asked in since for each in entries)
        return "One node has entered twice while another node was waiting." if twice else None

    free_play = FreePlay(
        "cs=3&write_inside=1&do=request:1:want@0&do=request:3:want@0", introduction="taking-turns"
    )

    presets = PRESETS
