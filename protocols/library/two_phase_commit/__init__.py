"""Several databases commit a transaction together, or all of them abort it.

## The idea

One transaction has changed data in several databases. Either every database must keep its changes,
or every database must undo its changes. A database commits when it makes its changes permanent, and
aborts when it undoes its changes.

In two-phase commit, the databases are called participants. One more node, the coordinator, collects
the votes of the participants and makes the decision. In this simulation, the participants have the
names Site 1, Site 2 and so on.

## How a transaction commits

- Phase 1, voting: the coordinator sends Prepare to every participant. A participant that can commit
  writes “prepared” to its log on disk and votes yes. A participant that cannot commit aborts and
  votes no.
- Phase 2, decision: the coordinator decides to commit if all participants have voted yes. The
  coordinator decides to abort if a participant votes no or if a vote is missing after the timeout.
- Confirmation: each participant writes the decision to its own log and sends an Ack to the
  coordinator. The coordinator may forget the transaction when all Acks have arrived.

## Why all nodes make the same decision

A yes vote is a promise: the participant can no longer decide alone and must follow the coordinator.
The coordinator writes its decision to its log before it sends the decision. A crash therefore
cannot make the coordinator forget a decision that another node has already received.
Participants trust the decision that they receive, so a lying coordinator can make one participant
commit and another abort.

A node that restarts after a crash reads its log:

- A node that finds a decision in its log follows this decision.
- A participant that finds no “prepared” record in its log has not voted yes, and may abort alone.
- A participant that finds “prepared” but no decision in its log must ask the other nodes for the
  decision.
- A coordinator that finds no decision in its log cannot have sent commit, and aborts the
  transaction.

## When participants are blocked

A participant that has voted yes may wait in vain for the decision, for example because the
coordinator has crashed. A participant that waits too long asks all other nodes for the decision. A
node that knows the decision answers “commit” or “abort”. If a participant is asked for the decision
before it has voted, the participant aborts and answers “abort”.

If every reachable participant has voted yes and none of them knows the decision, all of them are
blocked. The coordinator may have decided to commit or to abort, so a blocked participant can safely
do neither. Blocked participants keep their locks until they can reach the coordinator again, or
another node that knows the decision. A longer timeout does not prevent blocking.

Three-phase commit avoids blocking after crashes, unless all nodes crash. However, three-phase
commit can make different decisions on the two sides of a network partition.

## One transaction after another

“Start a transaction” begins the next transaction. Every message names its transaction, and the
nodes keep the decisions of earlier transactions, so that they can answer late requests for a
decision. All transactions in this simulation need the same locks. A participant that is still in
doubt (it has voted yes and lacks the decision) therefore votes no in later transactions, and asks
the coordinator for the missing decision.

## What it costs

A commit with N participants costs 4N messages: N Prepares, N votes, N decisions and N Acks. Each
participant writes two records to its disk: “prepared” before it votes yes, and the decision before
it sends its Ack. The coordinator writes its decision to its disk before it sends the decision.

Many textbooks count 3N messages and three message delays, because they leave out the Acks and the
time for the disk. To get the textbook numbers, turn off “Participants confirm the decision” and
turn on “Logging takes no time”. Without Acks, the coordinator can never forget a transaction.

Presumed abort is a common variant that makes aborts cheaper. With presumed abort, the coordinator
does not log an abort, and the participants do not confirm an abort. A coordinator that is asked
about a transaction and finds no record of it in its log answers “abort”.

## How this model differs from its source

This model follows two-phase commit as Gray (1978) describes it. Cooperative termination, in which
participants ask each other for the decision, comes from Bernstein, Hadzilacos and Goodman (1987). A
real coordinator resends its decision until every participant has confirmed it; this coordinator
resends it only after a restart or when it is asked. By default, a participant asks for the decision
only once, and can therefore stay blocked after a partition has healed. Set “Attempts to learn the
decision” to 0 to let a blocked participant keep asking. In this simulation, transactions read and
write no actual data.

## What to look for

- Crash the coordinator after all participants have voted yes, but before it sends a decision: all
  participants are blocked.
- Crash the coordinator before it has sent the last Prepare: all participants abort.
- Crash the coordinator after it has sent commit to one participant: the other participants ask that
  participant and commit as well.

## Sources

- J. Gray: Notes on Data Base Operating Systems. In: Operating Systems, An Advanced Course, LNCS 60,
  1978. https://doi.org/10.1007/3-540-08755-9_9
- B. Lampson, H. Sturgis: Crash Recovery in a Distributed Data Storage System. Xerox PARC, 1979.
  https://www.microsoft.com/en-us/research/publication/crash-recovery-in-a-distributed-data-storage-
  system/
- C. Mohan, B. Lindsay, R. Obermarck: Transaction Management in the R* Distributed Database
  Management System. ACM Transactions on Database Systems 11(4), 1986. Presumed abort.
  https://doi.org/10.1145/7239.7266
- P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems.
  Addison-Wesley, 1987. Chapter 7: cooperative termination.
  https://www.microsoft.com/en-us/research/people/philbe/book/
"""

from __future__ import annotations

from protocols.kernel import Budget, Fault, FreePlay, Mutation, View, faults, param, switch, witness

from .._shared.commit import atomic_commitment, transactions
from .._shared.commit.atomic_commitment import PREPARED, Vote
from .._shared.commit.honest_sites import among_honest_sites
from .._shared.commit.transactions import Transactions
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .narration import GRAY
from .presets import PRESETS
from .rules import UNLIMITED, Ack, Coordinator, Decision, DecisionReq, Participant, Prepare


class TwoPhaseCommit(Transactions, parts=(display, lies, situation)):
    """With one coordinator, logs on disk and cooperative termination."""

    title = "Two-phase commit"
    family = "Atomic commit"
    shelf = 50
    links = "messages may be lost, delayed, duplicated or reordered; logs on disk survive a crash"
    faults = frozenset(Fault) - {Fault.TRAITOR}
    roles = (Coordinator, Participant)
    layout = "star: Coordinator"
    messages = (Prepare, Vote, Decision, Ack, DecisionReq)
    compare = ("three-phase-commit",)

    tries: int = param(
        1, lo=UNLIMITED, hi=5, label="Attempts to learn the decision",
        help="A participant that lacks the decision asks all other nodes this many times before it "
        "gives up. With 0, it never gives up.",
    )  # fmt: skip
    presume: bool = switch(
        False, varied=(True,), label="Presumed abort",
        help="The coordinator does not log an abort, and participants do not confirm an abort.",
    )  # fmt: skip
    acks: bool = switch(
        True, label="Participants confirm the decision", added=True,
        help="A participant answers the decision with an Ack. Many textbooks leave the Acks out.",
    )  # fmt: skip
    instant: bool = switch(
        False, label="Logging takes no time", added=True,
        help="The coordinator logs and sends its decision in the same tick. Otherwise it sends the "
        "decision one tick later.",
    )  # fmt: skip

    def tolerates(self) -> Budget:
        """All faults but a lost disk: they can block participants, but never break agreement."""
        crash = faults(Fault.CRASH)
        return Budget(self.n + 1, crash, self.faults - crash)

    def due_within(self) -> int | None:
        """The decision passes from one participant to the next within one decision timeout."""
        return (self.n + 2) * self.doubt if self.tries == UNLIMITED else None

    agreement = among_honest_sites(transactions.agreement)
    all_yes = among_honest_sites(transactions.all_yes)
    everybody_learns = transactions.everybody_learns
    cost = atomic_commitment.cost(
        "4N, for N participants; 3N without Acks", GRAY, lambda protocol: 4 if protocol.acks else 3
    )

    @witness(
        "A situation to look for: a participant votes yes and cannot learn the decision",
        title="Blocking",
    )
    def blocked(self, view: View) -> str | None:
        """Lasts until a crashed node restarts or the network heals."""
        in_doubt = (one for one in view.up(Participant) if one.state == PREPARED)
        keeps_asking = self.tries == UNLIMITED
        stuck = [one.title for one in in_doubt if view.idle or (keeps_asking and one.questions > 1)]
        return f"{with_verb(stuck, 'is', 'are')} blocked." if stuck else None

    mutations = {
        "doubt-aborts": Mutation(
            "A participant that has voted yes aborts when the decision is late",
            "Another participant may already have received the decision to commit.",
            ("agreement",)),
        "tells-first": Mutation(
            "The coordinator sends its decision before logging it",
            "A coordinator that crashes right after sending the decision then forgets its "
            "decision.",
            ("agreement",)),
        "silence-is-yes": Mutation(
            "The coordinator counts a missing vote as yes",
            "A participant that has not voted may already have aborted alone.",
            ("agreement", "all_yes")),
    }  # fmt: skip

    accidents = atomic_commitment.accidents("Decision")

    free_play = FreePlay(f"tries={UNLIMITED}", instance="Transaction", introduction="commit")

    presets = PRESETS
