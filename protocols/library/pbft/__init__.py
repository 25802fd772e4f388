"""Replicas execute the same operations in the same order, although some replicas may lie.

## The idea

A client wants correct results from a service even if some servers are Byzantine. A Byzantine server
may crash, lie or work together with other Byzantine servers. PBFT (Practical Byzantine Fault
Tolerance) runs the service on 3f + 1 replicas and tolerates f Byzantine replicas. One replica, the
primary, assigns a sequence number to every operation. The other replicas, the backups, check the
primary, because the primary may lie. The honest replicas never disagree, however late messages
arrive. The paper guarantees progress once messages arrive in time.

## How an operation is executed

The client sends a request to the primary. The primary tells all backups which sequence number the
operation gets (PrePrepare). Each backup that accepts the sequence number tells all other replicas
(Prepare). An operation is prepared at a replica when the primary and 2f backups confirm the same
sequence number for the operation. A replica that has prepared an operation sends a Commit to all
other replicas.

A replica executes the operation after receiving 2f + 1 Commits, including its own Commit. Replicas
execute the operations in the order of the sequence numbers, without gaps. Each replica sends the
result to the client. The client accepts a result that f + 1 replicas report, because at least one
of f + 1 replicas is honest.

A lying or outdated primary may give one request a second sequence number. The replicas commit
the second number too, but execute it as a null request, which changes nothing.

## Why there are two rounds of votes

A quorum is a group of 2f + 1 replicas, and any two quorums share at least one honest replica. An
honest replica confirms only one operation for each sequence number in a view. Two different
operations can therefore never be prepared with the same sequence number in the same view.

The Commits protect an operation when the primary is replaced. If any honest replica has executed an
operation, at least f + 1 honest replicas have prepared the operation. Each new primary collects
proofs from a quorum, which contains at least one honest replica that has prepared the executed
operation.

## How the primary is replaced

A view is a period with one fixed primary. Each backup starts a timeout when it receives a request.
If the operation is not executed before the timeout, the backup asks all replicas to change to the
next view (ViewChange). In the ViewChange, the backup proves which operations a quorum has confirmed
with the same sequence number.

A replica also asks for the next view if f + 1 other replicas have asked for the next view, because
at least one of f + 1 replicas is honest. When 2f + 1 replicas have asked for the next view, the
primary of the next view sends a NewView message, and the next view begins. The new primary must
propose every prepared operation again with the same sequence number. If the ViewChanges prove
different operations for one sequence number, the new primary takes the operation from the highest
view.

Each failed view doubles the timeout, until the replica executes an operation. The timeout thus
becomes long enough for a slow network. After many failed views, the replicas may wait for a long
time, even if the network has been repaired.

## How a replica catches up

With “Go on and catch up”, the client resends a request until it has a result, and the replicas
persist their view and their votes, so that no replica contradicts itself after a restart. After
every fourth operation, each replica announces a checkpoint. When 2f + 1 replicas have reached a
checkpoint, the replicas discard older votes, and a new view starts after the checkpoint.

A replica that has executed nothing for a while tells the others how many operations it has executed
(Status). The others answer a Status with any NewView or ViewChange that its sender may have missed,
and with the operations that the sender lacks. A replica executes a missed operation only if f + 1
replicas report that operation.

## With too many traitors

With “One node too few”, only 3f replicas take part. A quorum is then 2f replicas, because f
replicas may never answer. Two quorums of 2f replicas may have no honest replica in common, so
agreement is not guaranteed.

After a violation, the honest replicas can compare the messages that they have received. Two
PrePrepares, Prepares or Commits with the same view and sequence number, but different operations,
prove that their sender is a traitor. Proving that a replica has lied requires signed messages,
which this model assumes.

## How this model differs from its source

This model follows Castro and Liskov (1999), in the version with signatures. The client signs all
its operations before the run starts. A lying replica can therefore propose an operation too early,
but cannot invent an operation. A backup does not forward a request to the primary, because the
client repeats its request to all replicas. A backup keeps a PrePrepare that arrives before its
NewView.

Without “Go on and catch up”, a crash erases a replica's state, there are no checkpoints, and every
new view starts again at sequence number 1. With “Go on and catch up”, no replica resends a lost
vote. If votes are lost, the primary times out like a backup, and the replicas vote again in a new
view. A replica that is behind fetches the missed operations, not a copy of the state.

## What to look for

- One operation costs 2n² − n + 1 messages with n replicas, because every replica sends two rounds
  of votes to every other replica. With four replicas, one operation costs 29 messages.
- A lying primary can delay an operation until the replicas change to the next view. A lying primary
  cannot make two honest replicas commit different operations for one sequence number.

## Sources

- M. Castro, B. Liskov: Practical Byzantine Fault Tolerance. OSDI, 1999.
  https://www.usenix.org/conference/osdi-99/practical-byzantine-fault-tolerance
- M. Castro, B. Liskov: Practical Byzantine Fault Tolerance and Proactive Recovery. ACM Transactions
  on Computer Systems 20(4), 2002. https://doi.org/10.1145/571637.571640
"""

from __future__ import annotations

from itertools import combinations, pairwise

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Lie,
    Message,
    Mutation,
    NoLie,
    Seat,
    Timing,
    View,
    Violation,
    evidence,
    formula,
    safety,
    strategy,
    switch,
    usual_request,
)
from protocols.services import quorums

from .._shared.byzantine import byzantine_replication, too_few_nodes
from .._shared.byzantine.byzantine_replication import CLIENT, OPERATIONS, Client, Reply, Request
from . import display, situation
from .constants import NULL
from .narration import PAPER, named
from .presets import PRESETS
from .recovery import Checkpoint, Executed, PersistentClient, RecoveringReplica, Status
from .rules import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange

Assignment = PrePrepare | Prepare | Commit


@strategy
def equivocate(lie: Lie) -> Message | None:
    """Proposes two different operations. The last replica gets the other one; no votes follow."""
    if not isinstance(lie.message, PrePrepare):
        return None
    other = dict(pairwise(OPERATIONS)).get(lie.message.op, OPERATIONS[0])
    return lie.message.but(op=other) if lie.to == lie.node.everyone[-1] else lie.message


@strategy
def mislead(lie: Lie) -> Message | None:
    """Sends conflicting numbers and wrong results. Each backup gets another sequence number."""
    message = lie.message
    if isinstance(message, PrePrepare):
        backups = [one for one in lie.node.others if one != CLIENT]
        # With three numbers, none gets the 2f Prepares that it needs.
        return message.but(number=message.number + backups.index(lie.to) % 3)
    if isinstance(message, Reply):
        return message.but(result=message.result + 1)
    if isinstance(message, Request):  # the client is the traitor
        return message.but(op=dict(pairwise(OPERATIONS)).get(message.op, OPERATIONS[0]))
    return message


def _has_committed(_: PBFT, view: View) -> bool:
    return any(one.committed for one in view.honest(Replica))


def _has_executed(_: PBFT, view: View) -> bool:
    return any(replica.executed for replica in view.honest(Replica))


class PBFT(byzantine_replication.ReplicatedService, parts=(display, situation)):
    """Normal case and view change; checkpoints and state transfer if the replicas keep running."""

    title = "PBFT"
    family = "Consensus"
    shelf = 28
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; senders and proofs are verified"
    faults = frozenset(Fault)
    roles = (Client, Replica, PersistentClient, RecoveringReplica)
    layout = "clique"
    messages = (
        Request, PrePrepare, Prepare, Commit, Reply, ViewChange, NewView, Checkpoint, Status,
        Executed,
    )  # fmt: skip
    own_strategies = (equivocate, mislead)

    endless: bool = switch(
        False, varied=(False, True), label="Go on and catch up", added=True,
        help="The client resends its request until it has a result, and replicas catch up.",
    )  # fmt: skip
    too_few: bool = too_few_nodes.parameter("replicas")

    @property
    def size(self) -> int:
        """How many replicas take part."""
        return 3 * self.f if self.too_few else quorums.nodes_needed(self.f)

    def seats(self) -> list[Seat]:
        """The client, and the replicas from 0 on."""
        client, replica = self.roles[2:] if self.endless else self.roles[:2]
        replicas = [Seat(str(i), replica, f"Replica {i}") for i in range(self.size)]
        return [Seat(CLIENT, client, "Client"), *replicas]

    @formula(
        "messages sent", "2n²−n+1, n = 3f+1", source=f"{PAPER}, §4.2", over="f",
        about="All replicas are honest",
    )  # fmt: skip
    def cost(self) -> float | None:
        """For each operation. Replicas that keep running also send Status messages."""
        n = self.size
        return None if self.endless or self.too_few else (2 * n * n - n + 1) * self.requests

    @property
    def quorum(self) -> int:
        """2f + 1 of 3f + 1: any two quorums share f + 1 replicas, so at least one honest one."""
        if self.mutated("small-quorum"):
            return 2 * self.f
        return self.size - self.f

    def tolerates(self) -> Budget:
        """Up to f faulty replicas; safety needs nothing else, not even messages in time."""
        budget = quorums.byzantine_budget(self.f, self.faults, self.size)
        budget = budget._replace(exempt=frozenset({CLIENT}))
        return too_few_nodes.without_guarantee(budget, "replicas") if self.too_few else budget

    @usual_request("submit", "Request an operation", "")
    def clients(self, view: View) -> list[Client[PBFT]]:
        return list(view.each(Client))

    @safety(
        "No two honest replicas commit different operations for one sequence number",
        title="Agreement",
        premise=_has_committed,
    )
    def agreement(self, view: View) -> str | None:
        for one, two in combinations(view.honest(Replica), 2):
            for number, op in one.committed.items():
                if (other := two.committed.get(number, op)) != op:
                    said = f"{one.title} has committed operation {op} for sequence number {number}"
                    said = f"{said}, but {two.title} has committed operation {other}."
                    cells = {
                        (number, r.id): f"{r.title} committed {r.committed[number]}"
                        for r in (one, two)
                    }
                    return Violation(said, one.id, two.id, cells=cells)
        return None

    same_order = byzantine_replication.same_order
    believed = byzantine_replication.believed
    answered = byzantine_replication.answered

    @safety(
        "No honest replica executes a request twice",
        title="At-most-once execution",
        premise=_has_executed,
    )
    def at_most_once(self, view: View) -> str | None:
        """A replica that rebuilds its state after a crash does not count as repeating."""
        for replica in view.honest(Replica):
            first_numbers: dict[str, int] = {}
            for number, op in enumerate(replica.executed, 1):
                first = first_numbers.setdefault(op, number)
                if first != number and op != NULL:
                    said = f"{replica.title} has executed operation {op} twice"
                    said = f"{said}, with sequence numbers {first} and {number}."
                    cells = {(first, replica.id): "", (number, replica.id): f"executed {op} again"}
                    return Violation(said, f"{replica.id}.executed", cells=cells)
        return None

    @evidence(PrePrepare, Prepare, Commit)
    def two_operations(self, who: str, one: Assignment, other: Assignment) -> str | None:
        """In one view, an honest replica names only one operation for a sequence number."""
        if (one.view, one.number) != (other.view, other.number):
            return None
        signed = f"{who} signed two {one.kind}s for sequence number {one.number} in view {one.view}"
        return f"{signed}: for {named(one.op)} and for {named(other.op)}."

    mutations = {
        "small-quorum": Mutation("Replicas wait for only 2f votes instead of 2f + "
            "1", "Two groups of 2f replicas may "
            "share no honest replica, so honest replicas can commit different operations.",
            ("agreement",)),
        "no-proof": Mutation("Replicas ask for a new view without proofs", "The new primary may "
            "assign a used sequence number to another operation.", ("agreement",)),
        "no-order": Mutation("Replicas do not execute operations in the order of their numbers",
            "A replica may execute sequence number 2 while sequence number 1 is still missing.",
            ("same_order",)),
    }  # fmt: skip

    free_play = FreePlay("endless=1", strategy="mislead", introduction="normal")
    honest_client = NoLie(Client)

    presets = PRESETS
