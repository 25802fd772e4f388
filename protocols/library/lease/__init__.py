"""A client locks a file for a limited time, and the storage rejects writes that come too late.

## The idea

Several clients want to change the same file, but only one client may change it at a time. A client
therefore asks a lock service for the lock, writes to the storage and releases the lock.

A client can crash while it has the lock. If the lock has no time limit, a crashed client blocks all
other clients forever. The lock service therefore grants the lock only for a limited time. A lock
with a time limit is called a lease. When the lease expires, the next client gets the lock.

## Why a lease alone is not safe

A client can be paused for a while, for example by its garbage collector or because a laptop is
closed. The paused client does not notice that its lease expires. When a paused client continues,
the client still believes that it has the lock and overwrites what the next lock holder has written.

Even a client that checks the clock before each write can write too late. The client can be paused
between the check and the write, or the write can be delayed in the network.

## How fencing tokens help

The storage must therefore detect writes that arrive after a newer lease holder has written. The
lock service gives each lease a number, the fencing token, and each new token is higher than the
last one. A client sends its fencing token with every write. The storage remembers the highest token
that it has seen and rejects every write with a lower token. The storage therefore still accepts a
write under an expired lease if it has seen no higher token.

A client whose write is rejected asks for the lock again and then retries its change under a new
lease.

The lock service must store the last fencing token on disk. If a restarted lock service gives the
same token to two clients, the storage cannot distinguish their leases.

A message can be lost, and a restarted lock service has forgotten which clients wait. With a “Client
timeout”, a client that gets no answer resends its lock request or its write. A resent write carries
the same fencing token, so the storage rejects it if another client has written under a newer lease.
If the lock holder resends its request, the lock service resends its answer, but does not extend the
lease.

A client numbers its changes to the file, and each lease carries the number of the change for which
it was granted. Without these numbers, a late duplicate of an old lock grant could give two changes
the same fencing token, and the storage could not tell which change is newer.

## How this model differs from its source

This model follows Kleppmann (2016). In Kleppmann's example, a client reads the file, changes it and
writes it back. Here a client only writes. A client that reads the file must send its fencing token
with the read too. Otherwise another client's late write could arrive just after the read, and would
then be overwritten.

The lock service is one node, not a replicated service such as ZooKeeper. After a restart, the lock
service grants a new lease immediately. In contrast, the server of Gray and Cheriton (1989) waits
until all old leases have expired. Parley adds the queue of waiting clients, the retries and the
numbering of changes.

## What to look for

- Pause a client that has the lock: two clients can believe at the same time that they have the
  lock, but the writes stay in order.
- Compare the two fencing tokens when the storage rejects a write: the storage decides without a
  clock and without asking the lock service.
- Crash the lock service: its last fencing token survives on disk, but the lock service forgets
  which client has the lock.

## Sources

- M. Kleppmann: How to Do Distributed Locking. 2016.
  https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
- C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
  Consistency. SOSP, 1989. https://doi.org/10.1145/74850.74870
"""

from __future__ import annotations

from collections import Counter
from itertools import combinations, pairwise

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
    formula,
    liveness,
    param,
    safety,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    HOLDING,
    IDLE,
    LOCK,
    STORAGE,
    WRITING,
    Acquire,
    Client,
    Granted,
    LockService,
    Refused,
    Release,
    Storage,
    Write,
    Written,
)


def _has_write(_: object, view: View) -> bool:
    return bool(view.get(STORAGE, Storage).writes)


def _has_grant(_: object, view: View) -> bool:
    return bool(view.get(LOCK, LockService).given) or any(one.token for one in view.honest(Client))


def _has_confirmation(_: object, view: View) -> bool:
    return any(one.confirmed for one in view.honest(Client))


def _must_finish(_: object, view: View) -> bool:
    return not view.faulty & {LOCK, STORAGE} and any(one.wish for one in view.up(Client))


class Lease(Protocol, parts=(display, lies, situation)):
    """A lock service that grants leases, and a storage that checks their fencing tokens."""

    title = "Lease"
    family = "Mutual exclusion"
    shelf = 46
    links = "may lose, duplicate, delay and reorder messages; no clock is trusted"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    roles = (Client, LockService, Storage)
    layout = "layers: LockService / Client / Storage"
    messages = (Acquire, Granted, Write, Written, Refused, Release)
    accidents = accidents_of("lease")
    compare = ("token-ring",)

    n: int = param(
        2, lo=1, hi=4, label="Clients", help="The number of clients that can change the file."
    )
    lease: int = param(
        10, lo=2, hi=60, label="Length of a lease",
        help="A lease expires after this many ticks, unless the client releases the lock earlier.",
    )  # fmt: skip
    work: int = param(
        3, lo=1, hi=30, label="Work before writing",
        help="A client works on its change for this many ticks before it writes.",
    )  # fmt: skip
    retry: int = param(
        0, lo=0, hi=90, label="Client timeout", added=True, varied=(0,),
        help="A client resends its lock request or its write after this many ticks without an "
             "answer; with 0, it never does.",
    )  # fmt: skip

    mutations = {
        "no-fencing": Mutation(
            "The storage does not compare fencing tokens",
            "A client whose lease has expired can then overwrite a newer change.",
            ("in_order",),
        ),
        "forgets-token": Mutation(
            "The lock service does not store the last fencing token on disk",
            "After a restart, the lock service gives the same fencing tokens again, and the "
            "storage cannot distinguish two leases.",
            ("one_holder",),
        ),
        "no-lease": Mutation(
            "The lock never expires",
            "If a client crashes while it has the lock, no other client can write any more.",
            ("everyone_writes",),
        ),
    }

    def seats(self) -> list[Seat]:
        """The lock service, the clients and the storage."""
        clients = [Seat(f"c{i}", Client, f"Client C{i}") for i in range(1, self.n + 1)]
        return [
            Seat(LOCK, LockService, "Lock Service"),
            *clients,
            Seat(STORAGE, Storage, "Storage"),
        ]

    @usual_request("change", "Change the file", "from {node}")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if one.phase == IDLE]
        return ready or "Every client is still busy with a change."

    def tolerates(self) -> Budget:
        """Any faults: the writes stay in order, although some clients may never write."""
        everybody = self.n + 2
        return Budget(everybody, faults(Fault.CRASH), self.faults - {Fault.CRASH}, of=everybody)

    @formula("messages sent", "5 for each change", asked=True)
    def messages_sent(self, asked: Counter[str]) -> float:
        """Acquire, Granted, Write, Written and Release."""
        return 5 * asked["change"]

    @safety(
        "No client overwrites a change that was made under a newer lease than its own",
        title="Write order",
        premise=_has_write,
        trusts=(Storage,),
    )
    def in_order(self, view: View) -> str | None:
        """The storage has accepted writes in the order of their fencing tokens.

        If two changes share a token, the one that was stored first must not be stored again.
        """
        writes = view.get(STORAGE, Storage).writes
        for at, ((one, kept), (two, value)) in enumerate(pairwise(writes), 1):
            is_stored_again = two == one and value != kept and writes[at] in writes[:at]
            if two < one or is_stored_again:
                late, lost = f"{value} (fencing token {two})", f"{kept} (fencing token {one})"
                said = f"The value {late} has overwritten the value {lost}."
                cells = {
                    (STORAGE, at): f"stored {kept} with token {one}",
                    (STORAGE, at + 1): f"overwrote {kept} with token {two}",
                }
                return Violation(said, "storage.value", cells=cells)
        return None

    @safety(
        "No two clients receive the same fencing token",
        title="Token uniqueness",
        premise=_has_grant,
    )
    def one_holder(self, view: View) -> str | None:
        """Otherwise the storage could not distinguish the leases of two clients."""
        if LOCK in view.traitors:
            return _shared_token(view.honest(Client))
        holders: dict[int, str] = {}
        given = view.get(LOCK, LockService).given
        for token, client in given:
            if holders.setdefault(token, client) != client:
                both = " and ".join(view.nodes[one].title for one in (holders[token], client))
                said = f"{both} have both received fencing token {token}."
                cells = {
                    (LOCK, at): f"gave token {token} to {view.nodes[holder].title}"
                    for at, (number, holder) in enumerate(given, 1)
                    if number == token
                }
                return Violation(said, "lock.holder", cells=cells)
        return _shared_token(view.honest(Client))

    @liveness(
        "Every live client finishes its change if the lock service and the storage never crash",
        title="Termination",
        premise=_must_finish,
    )
    def everyone_writes(self, view: View) -> str | None:
        """A restarted lock service has forgotten its queue, so a client may have to ask again."""
        if view.faulty & {LOCK, STORAGE}:
            return None
        waiting = [one.title for one in view.up(Client) if one.phase != IDLE]
        return (
            f"{with_verb(waiting)} started a change that is not finished yet." if waiting else None
        )

    @witness(
        "A situation to look for: two clients believe at the same time that they have the lock",
        title="Two lock holders",
    )
    def two_holders(self, view: View) -> str | None:
        """A client that has the lock cannot notice that its lease has expired."""
        holding = [one for one in view.up(Client) if one.phase in (HOLDING, WRITING)]
        tokens = " and ".join(f"{one.title} (fencing token {one.token})" for one in holding)
        return (
            f"{tokens} believe at the same time that they have the lock."
            if len(holding) > 1
            else None
        )

    @safety(
        "The storage has stored every change that a client considers confirmed",
        title="Reply integrity",
        premise=_has_confirmation,
        trusts=(Storage,),
    )
    def confirmed_is_stored(self, view: View) -> str | None:
        """A confirmation names only a fencing token, so two changes must not share one."""
        writes = view.get(STORAGE, Storage).writes
        for one in view.honest(Client):
            if one.confirmed and one.confirmed not in reversed(writes):
                believes = f"{one.title} considers the value {one.confirmed[1]} confirmed"
                said = f"{believes}, but the Storage has not stored this change."
                return Violation(said, one.id, "storage.value")
        return None

    free_play = FreePlay("retry=15&do=request:c1:change:value=a@0", introduction="in-turn")

    presets = PRESETS


def _shared_token(clients: list[Client]) -> Violation | None:
    """Asks the clients, because the records of a lock service that is a traitor prove nothing."""
    for one, other in combinations(clients, 2):
        if one.token is not None and one.token == other.token:
            said = f"{one.title} and {other.title} have both received fencing token {one.token}."
            return Violation(said, f"{one.id}.token", f"{other.id}.token")
    return None
