"""Databases commit or abort a transaction together, and a crash never blocks the others.

## The idea

One transaction has changed data in several databases, which are called participants. All
participants must commit the transaction, or all of them must abort it. A separate node, the
coordinator, asks the participants for their votes.

Two-phase commit can block participants. A participant that has voted yes cannot know whether a
crashed coordinator has committed or aborted. Three-phase commit therefore adds one phase between
voting and committing. The added phase tells every participant that all participants have voted yes.

## How a transaction commits

- Phase 1, voting: the coordinator sends CanCommit to every participant. Each participant votes yes
  or no, and a single no vote aborts the transaction.
- Phase 2, preparing to commit: after yes votes from all participants, the coordinator sends
  PreCommit to every participant. The coordinator then waits for an Ack from each participant. A
  participant that sends no Ack before the timeout is treated as crashed.
- Phase 3, committing: the coordinator commits and sends DoCommit to every participant.

## How the participants finish without the coordinator

A participant that waits too long for the coordinator treats the coordinator as crashed. The live
participant with the lowest number then takes over as the new coordinator. The new coordinator asks
the other participants for their states and applies the first of these rules that fits:

- If a participant has committed, all participants commit.
- If a participant has aborted or has not voted, all participants abort.
- If a participant has received PreCommit, the new coordinator sends PreCommit to the other
  participants, and all participants commit.
- If no participant has received PreCommit, all participants abort.

If the new coordinator crashes too, the participant with the next number takes over after a longer
timeout.

A participant that crashed before voting yes aborts when it restarts, and so does a coordinator that
crashed before phase 2. Any other node that restarts undecided asks the other nodes for the outcome,
because they may have decided in the meantime.

## Why the decision is safe

No node commits before every live participant has received PreCommit. If no live participant has
received PreCommit, no node can have committed, and the participants can safely abort. If a live
participant has received PreCommit, all participants have voted yes. In that case no node has
aborted, because a new coordinator aborts only if no live participant has received PreCommit. With a
PreCommit at a live participant, all participants can therefore safely commit. A restarted
participant does not count as live in these rules: it only asks the other nodes for the outcome.

## Where the protocol fails

Three-phase commit treats every node that is silent for too long as crashed. Treating silence as a
crash is correct only if no message is lost and every message arrives within a known time.

During a network partition, the nodes on each side treat the nodes on the other side as crashed. One
side of the partition may then commit while the other side aborts. Two-phase commit may block
participants during a partition, but never makes two nodes decide differently.

## One transaction after another

“Start a transaction” begins the next transaction. The nodes keep the outcomes of earlier
transactions, so that they can answer late requests for an outcome. A participant that is still in
doubt (it has voted yes and lacks the outcome) holds its locks and votes no in later transactions.

## What it costs

A commit with N participants costs 5N messages: N CanCommits, N votes, N PreCommits, N Acks and N
DoCommits. Without Acks, two-phase commit needs 3N messages. If the participants also confirm the
commit, three-phase commit needs 6N messages and two-phase commit needs 4N.

## How this model differs from its source

This model follows Skeen (1981), with the termination protocol of Bernstein, Hadzilacos and Goodman
(1987). In Skeen's paper, a new coordinator decides from its own state alone; here it first collects
the states of the other participants. The new coordinator is not elected: the live participant with
the shortest timeout takes over.

If all nodes crash in phase 2, before any has decided, no restarted node can decide from its log.
With “Restarted nodes keep asking”, a restarted node aborts once every other node has asked it for
the outcome. These questions show that no node has committed. This rule for aborting after a restart
is simplified in two ways. First, the nodes wait until all of them have restarted. Second, the rule
ignores their logs: the nodes abort even if every log contains PreCommit, although the termination
rules would commit. Commit and abort are both safe in that case, because no node has decided yet.

## What to look for

- Crash the coordinator at any tick, and then crash the first participant that takes over: all live
  participants still make the same decision.
- Crash the coordinator after one PreCommit, and isolate the participant that received PreCommit:
  the isolated participant commits, and the other participants abort.

## Sources

- D. Skeen: Nonblocking Commit Protocols. SIGMOD, 1981. https://doi.org/10.1145/582318.582339
- D. Skeen, M. Stonebraker: A Formal Model of Crash Recovery in a Distributed System. IEEE
  Transactions on Software Engineering SE-9(3), 1983. https://doi.org/10.1109/TSE.1983.236608
- P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems.
  Addison-Wesley, 1987. Chapter 7: the termination protocol.
  https://www.microsoft.com/en-us/research/people/philbe/book/
"""

from __future__ import annotations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Timing,
    View,
    faults,
    switch,
    witness,
)

from .._shared.commit import atomic_commitment, transactions
from .._shared.commit.atomic_commitment import Vote
from .._shared.commit.honest_sites import among_honest_sites
from .._shared.commit.transactions import Transactions
from . import display, lies, situation
from .narration import SKEEN
from .presets import PRESETS
from .rules import (
    Abort,
    Ack,
    CanCommit,
    Coordinator,
    DoCommit,
    Done,
    Inquiry,
    Participant,
    PreCommit,
    State,
    StateReq,
)


class ThreePhaseCommit(Transactions, parts=(display, lies, situation)):
    """With Skeen's termination protocol."""

    title = "Three-phase commit"
    family = "Atomic commit"
    shelf = 51
    timing = Timing.SYNCHRONOUS
    links = "no message is lost, and each arrives in less than half the reply timeout"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    roles, layout = (Coordinator, Participant), "star: Coordinator"
    messages = (CanCommit, Vote, PreCommit, Ack, DoCommit, Abort, Done, StateReq, State, Inquiry)
    compare = ("two-phase-commit",)

    confirm: bool = switch(
        False, varied=(True,), label="Confirm the commit",
        help="Each participant answers DoCommit with one more message, Done.",
    )  # fmt: skip
    keep_asking: bool = switch(
        False, label="Restarted nodes keep asking", added=True,
        help="A restarted node asks for the outcome until it gets an answer. It aborts if all "
        "nodes have restarted without a decision.",
    )  # fmt: skip

    def tolerates(self) -> Budget:
        """Crashes of all nodes but one; no loss, no partition, no reply after the timeout."""
        free = faults(Fault.DUPLICATE, Fault.RECOVER, Fault.OVERTAKE)
        return Budget(self.n, faults(Fault.CRASH), free, (self.patience - 1) // 2)

    agreement = among_honest_sites(transactions.agreement)
    all_yes = among_honest_sites(transactions.all_yes)
    everybody_learns = transactions.everybody_learns
    cost = atomic_commitment.cost(
        "5N for N participants; 6N if they confirm the commit", SKEEN, lambda p: 5 + p.confirm
    )

    @witness("A situation to look for: a participant becomes the new coordinator", title="Takeover")
    def taken_over(self, view: View) -> str | None:
        leader = next((one for one in view.up(Participant) if one.heard or one.followers), None)
        return f"{leader.title} is the new coordinator." if leader else None

    mutations = {
        "timers-alone": Mutation(
            "Each participant decides alone after a timeout",
            "A participant that has received PreCommit commits, and a participant without "
            "PreCommit aborts.", ("agreement",)),
        "no-ack-aborts": Mutation(
            "The coordinator aborts when an Ack is missing",
            "Participants that have received PreCommit may still commit.", ("agreement",)),
        "returns-and-decides": Mutation(
            "A restarted node decides alone from its log",
            "The other nodes may have made a different decision in the meantime.",
            ("agreement",)),
    }  # fmt: skip

    accidents = atomic_commitment.accidents("PreCommit")

    free_play = FreePlay("keep_asking=1", instance="Transaction", introduction="commit")

    presets = PRESETS
