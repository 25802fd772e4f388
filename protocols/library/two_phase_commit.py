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

A node that restarts after a crash reads its log:

- A node that finds a decision in its log follows this decision.
- A participant that finds no “prepared” record in its log has not voted yes, and may abort alone.
- A participant that finds “prepared” but no decision in its log must ask the other nodes for the
  decision.
- A coordinator that finds no decision in its log cannot have sent a decision, and aborts the
  transaction.

## When participants are blocked

A participant that has voted yes may wait in vain for the decision, for example because the
coordinator has crashed. A participant that waits too long asks all other nodes for the decision. A
node that knows the decision answers “commit” or “abort”. If a participant is asked before it has
voted, the participant aborts and answers “abort”.

If every reachable participant has voted yes and none of them knows the decision, all of them are
blocked. The coordinator may have decided to commit or to abort, so a blocked participant can safely
do neither. Blocked participants keep their locks until they can reach the coordinator again, or
another node that knows the decision. A longer timeout does not prevent blocking.

Three-phase commit avoids blocking after crashes. However, three-phase commit can make different
decisions on the two sides of a network partition.

## What it costs

A commit with N participants costs 4N messages: N Prepares, N votes, N decisions and N Acks. Each
participant writes two records to its disk: “prepared” before it votes yes, and the decision before
it sends its Ack. The coordinator writes its decision to its disk before it sends the decision.

Presumed abort is a common variant that makes aborts cheaper. With presumed abort, the coordinator
does not log an abort, and the participants do not confirm an abort. A coordinator that is asked
about a transaction without a log record answers “abort”.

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
  https://www.microsoft.com/en-us/research/publication/crash-recovery-in-a-distributed-data-storage-system/
- C. Mohan, B. Lindsay, R. Obermarck: Transaction Management in the R* Distributed Database
  Management System. ACM Transactions on Database Systems 11(4), 1986. Presumed abort.
  https://doi.org/10.1145/7239.7266
- P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems.
  Addison-Wesley, 1987. Chapter 7: cooperative termination.
  https://www.microsoft.com/en-us/research/people/philbe/book/
"""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import (
    Action,
    Arrow,
    Budget,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Message,
    Mutation,
    Preset,
    Scene,
    Sending,
    View,
    Waits,
    faults,
    param,
    recovered,
    request,
    started,
    state_view,
    switch,
    timeout,
    upon,
    witness,
)
from protocols.services import atomic_commitment
from protocols.services.atomic_commitment import (
    ABORTED,
    COLOUR,
    COMMITTED,
    COORDINATOR,
    DONE,
    NO,
    PREPARED,
    VERB,
    WORKING,
    YES,
    Commitment,
    ForCommit,
    Site,
    Vote,
    vote_and_outcome,
)
from protocols.services.verb_agreement import with_verb

END = "end"  # the log record that all participants have confirmed the decision
WRITE = 1  # ticks that the coordinator needs to write its decision to disk


class Prepare(ForCommit, says="Can you commit the transaction?"):
    """The coordinator asks a participant whether it can commit."""


class Decision(Message, label="{decision}", tint="decision", says="The decision is to {decision}"):
    """A node that knows the decision, commit or abort, tells a participant."""

    decision: str

    def drawn_as(self, sending: Sending) -> Arrow:
        colour = COLOUR[COMMITTED if self.decision == VERB[COMMITTED] else ABORTED]
        return Arrow(self.decision, colour, reply=isinstance(sending.cause, DecisionReq))


class Ack(Message, says="I have logged the decision"):
    """A participant confirms to the coordinator that the decision is in its log."""

    def drawn_as(self, sending: Sending) -> Arrow:
        colour = sending.cause.drawn_as(sending).colour if sending.cause else ""
        return Arrow("Ack", colour, reply=True)


class DecisionReq(Message, label="Decision?", says="What is the decision?"):
    """A participant that has voted yes asks another node for the missing decision."""


class Coordinator(Site["TwoPhaseCommit"]):
    """Collects the votes, decides, and sends the decision to the participants."""

    votes: dict[str, str] = {}
    unconfirmed: list[str] = []

    # Phase 1: voting

    @started
    def on_start(self) -> None:
        """{self} asks every participant whether it can commit."""
        self.broadcast(Prepare(), why_prepare(self))
        self.set_timer("votes", self.protocol.patience, why=why_wait_for_votes(self))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}: {vote}."""
        if self.decided:
            self.because(why_ignore_late_vote(self))
            return
        self.votes[sender] = vote.vote
        all_have_voted = len(self.votes) == len(self.others)
        if vote.vote == NO:
            self.decide(ABORTED, why_abort_after_no(self, sender))
        elif all_have_voted:
            self.decide(COMMITTED, why_commit(self))
        else:
            self.because(why_need_more_votes(self))

    @timeout("votes", title="vote timeout", countdown=True)
    def on_vote_timeout(self) -> None:
        """{self} stops waiting for votes and decides."""
        if self.mutated("silence-is-yes"):
            self.decide(COMMITTED, why_commit_without_vote(self))
        else:
            self.decide(ABORTED, why_abort_without_vote(self))

    # Phase 2: the decision

    def decide(self, decision: str, why: Explanation) -> None:
        """Logs the decision one tick before sending it, so that a crash can come in between."""
        self.because(why)
        self.state = decision
        self.cancel_timer("votes", why=why_stop_vote_timer(self))
        if self.mutated("tells-first"):
            self.announce_decision()
        else:
            self.log_decision()
        self.set_timer("written", WRITE, why=why_wait_for_log(self))

    @timeout("written", title="send timer")
    def on_log_written(self) -> None:
        """{self} has written its decision to its log and sends the decision."""
        self.because(why_finish_log_write(self))
        if self.mutated("tells-first"):
            self.log_decision()
        else:
            self.announce_decision()

    def log_decision(self) -> None:
        if not self.abort_is_presumed():
            self.log.append(self.state)

    def announce_decision(self) -> None:
        """A participant that has voted no has already aborted."""
        may_be_prepared = [one for one in self.others if self.votes.get(one) != NO]
        self.send_decision(may_be_prepared, why_announce(self, may_be_prepared))

    def send_decision(self, participants: Sequence[str], why: Explanation) -> None:
        self.send(participants, Decision(VERB[self.state]), why)
        self.unconfirmed = [] if self.abort_is_presumed() else list(participants)

    def abort_is_presumed(self) -> bool:
        """Whether the decision is an abort that needs neither a log record nor an Ack."""
        return self.protocol.presume and self.state == ABORTED

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives the confirmation of {sender}."""
        self.unconfirmed = [one for one in self.unconfirmed if one != sender]
        if not self.unconfirmed and END not in self.log:
            self.log.append(END)
            self.because(why_forget(self, sender))
        else:
            self.because(why_count_ack(self))

    # Termination and recovery

    @upon(DecisionReq)
    def on_decision_request(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        if self.decided:
            self.send(sender, Decision(VERB[self.state]), why_answer_as_coordinator(self))
        else:
            self.because(why_no_decision_yet(self, sender))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its log."""
        self.state = next((record for record in self.log if record in DONE), WORKING)
        if END in self.log:
            self.because(why_nothing_left(self))
        elif self.decided:
            why = why_repeat_decision(self)
            self.because(why)
            self.send_decision(self.others, why)
        elif self.protocol.presume:
            self.state = ABORTED
            self.because(why_presume_abort(self))
        else:
            self.decide(ABORTED, why_abort_without_record(self))

    # What the page shows of the coordinator

    def waits_for(self) -> Waits | None:
        """First for votes, then for confirmations."""
        if self.state == WORKING:
            missing = tuple(one for one in self.others if one not in self.votes)
            return Waits(f"{len(missing)} of {len(self.others)} votes", missing)
        if self.unconfirmed:
            informed = sum(self.votes.get(one) != NO for one in self.others)
            what = f"{len(self.unconfirmed)} of {informed} confirmations"
            return Waits(what, tuple(self.unconfirmed))
        return None


class Participant(Site["TwoPhaseCommit"]):
    """Votes, and follows the decision of the coordinator after a yes vote."""

    willing: bool = True
    questions: int = 0

    # Phase 1: voting

    @started
    def on_start(self) -> None:
        """{self} has finished its part of the transaction and waits for Prepare."""
        self.set_timer("prepare", self.protocol.patience, why=why_wait_for_prepare(self))

    @request("Vote no")
    def refuse(self) -> None:
        """{self} cannot commit and will vote no."""
        self.willing = False
        self.because(why_refuse(self))

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} receives Prepare and votes."""
        if self.state in (PREPARED, COMMITTED):
            self.because(why_ignore_second_prepare(self))
        elif self.state == WORKING and self.willing:
            self.record(PREPARED)
            self.cancel_timer("prepare", why=f"{self.title} has received Prepare")
            self.vote(YES, why_vote_yes(self))
            self.set_timer("decision", self.protocol.doubt, why=why_wait_for_decision(self))
        else:
            self.vote(NO, why_vote_no(self))
            self.decide(ABORTED)

    def vote(self, vote: str, why: Explanation) -> None:
        self.because(why)
        self.send(COORDINATOR, Vote(vote), why)

    @timeout("prepare", title="Prepare timeout", countdown=True)
    def on_prepare_timeout(self) -> None:
        """{self} has not received Prepare in time and aborts."""
        self.because(why_abort_without_prepare(self))
        self.decide(ABORTED)

    # Phase 2: the decision

    @upon(Decision)
    def on_decision(self, sender: str, decision: Decision) -> None:
        """{self} receives the decision from {sender}: {decision}."""
        outcome = COMMITTED if decision.decision == VERB[COMMITTED] else ABORTED
        self.because(why_follow_decision(self, sender, outcome))
        self.decide(outcome)
        abort_is_presumed = self.protocol.presume and self.state == ABORTED
        if sender == COORDINATOR and not abort_is_presumed:
            self.send(sender, Ack(), why_confirm(self))

    def decide(self, outcome: str) -> None:
        """Logs the first decision that this participant learns, and ignores later ones."""
        if not self.decided:
            self.record(outcome)
            self.cancel_timer("prepare", "decision", why=f"{self.title} has {outcome}")

    # Cooperative termination and recovery

    @timeout("decision", title="decision timeout", countdown=True)
    def on_decision_timeout(self) -> None:
        """{self} has voted yes, receives no decision, and asks the other nodes."""
        if self.mutated("doubt-aborts"):
            self.because(why_abort_in_doubt(self))
            self.decide(ABORTED)
        else:
            self.ask_for_decision(why_ask_after_timeout(self))

    def ask_for_decision(self, why: Explanation) -> None:
        self.because(why)
        self.questions += 1
        self.broadcast(DecisionReq(), why.why, HELPING)
        if self.questions < self.protocol.tries:
            self.set_timer("decision", self.protocol.doubt, why=why_wait_for_answer(self))

    @upon(DecisionReq)
    def on_decision_request(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        if self.state == WORKING:
            self.because(why_abort_when_asked(self, sender))
            self.decide(ABORTED)
        if self.decided:
            self.send(sender, Decision(VERB[self.state]), why_answer_as_participant(self))
        else:
            self.because(why_cannot_help(self, sender))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its log."""
        self.state = self.log[-1] if self.log else WORKING
        if self.state == PREPARED:
            self.ask_for_decision(why_ask_after_restart(self))
        elif self.state == WORKING:
            self.because(why_abort_after_restart(self))
            self.decide(ABORTED)
        else:
            self.because(why_keep_logged_decision(self))

    # What the page shows of a participant

    def waits_for(self) -> Waits | None:
        """First for Prepare, then for the decision."""
        if self.state == WORKING:
            return Waits("Prepare", (COORDINATOR,))
        return Waits("the decision", self.others) if self.state == PREPARED else None


# Narration: the sentences for the steps above. None of them decides anything.

GRAY = "Gray 1978"
ASKING = f"{GRAY}, phase 1: the coordinator asks every participant whether it can commit"
VOTING = f"{GRAY}, phase 1: a participant votes yes only after logging that it is prepared"
REFUSING = f"{GRAY}, phase 1: a participant that cannot commit votes no and aborts"
DECIDING = f"{GRAY}, phase 2: commit if all participants vote yes, otherwise abort"
TELLING = f"{GRAY}, phase 2: the coordinator logs its decision before sending it"
LOGGING = f"{GRAY}, phase 2: a participant logs the decision before confirming it"
CONFIRMING = f"{GRAY}, phase 2: the coordinator keeps its decision until all have confirmed it"
BOOK = "Bernstein, Hadzilacos, Goodman 1987, chapter 7"
ALONE = f"{BOOK}: a participant that has not voted yes may abort alone"
BOUND = f"{BOOK}: a participant that has voted yes must not decide alone"
HELPING = f"{BOOK}, cooperative termination: participants ask each other for the decision"
PRESUMED = "Mohan, Lindsay, Obermarck 1986: a transaction without a log record has been aborted"


def why_prepare(me: Coordinator) -> Explanation:
    return Explanation(f"the transaction commits only if {me.everybody()} can commit", ASKING)


def why_wait_for_votes(me: Coordinator) -> str:
    return f"{me.title} waits at most {me.protocol.patience} ticks for the votes"


def why_ignore_late_vote(me: Coordinator) -> str:
    return f"{me.title} has already decided to {VERB[me.state]}, so this vote changes nothing"


def why_abort_after_no(me: Coordinator, voter: str) -> Explanation:
    why = f"{me.name_of(voter)} has voted no, and a single no vote is enough to abort"
    return Explanation(why, DECIDING)


def why_commit(me: Coordinator) -> Explanation:
    return Explanation(f"{me.everybody()} voted yes, so {me.title} commits", DECIDING)


def why_need_more_votes(me: Coordinator) -> Explanation:
    votes = f"only {len(me.votes)} of {len(me.others)} votes"
    return Explanation(f"{me.title} has received {votes} and cannot decide yet", DECIDING)


def why_commit_without_vote(me: Coordinator) -> Explanation:
    return Explanation(f"{_missing_votes(me)}, and the deliberate bug counts a missing vote as yes")


def why_abort_without_vote(me: Coordinator) -> Explanation:
    return Explanation(f"{_missing_votes(me)}, so {me.title} aborts", DECIDING)


def why_stop_vote_timer(me: Coordinator) -> str:
    return f"{me.title} has decided to {VERB[me.state]}"


def why_wait_for_log(me: Coordinator) -> str:
    if me.mutated("tells-first"):
        return f"the deliberate bug makes {me.title} log the decision only after sending it"
    if me.abort_is_presumed():
        return "with presumed abort, the decision to abort needs no log record"
    return f"the decision to {VERB[me.state]} must be in the log before any participant receives it"


def why_finish_log_write(me: Coordinator) -> Explanation:
    if me.mutated("tells-first"):
        return Explanation(narration=f"{me.title} logs its decision only after sending it.")
    if me.abort_is_presumed():
        return Explanation(narration=f"{me.title} sends its decision without logging it.")
    return Explanation()


def why_announce(me: Coordinator, receivers: Sequence[str]) -> Explanation:
    is_unlogged = me.abort_is_presumed() or me.mutated("tells-first")
    verb, rule = ("made", DECIDING) if is_unlogged else ("logged", TELLING)
    why = f"{me.title} has {verb} the decision to {VERB[me.state]}"
    if refused := [me.name_of(one) for one in me.others if one not in receivers]:
        why += f"; {with_verb(refused)} voted no and needs no message"
    return Explanation(why, rule)


def why_count_ack(me: Coordinator) -> Explanation:
    why = "every participant that received the decision has confirmed it"
    if missing := [me.name_of(one) for one in me.unconfirmed]:
        why = f"{with_verb(missing)} not confirmed the decision yet"
    return Explanation(why, CONFIRMING)


def why_forget(me: Coordinator, participant: str) -> Explanation:
    last = f"receives the last confirmation, from {me.name_of(participant)}"
    narration = f"{me.title} {last}, and may forget the transaction."
    return why_count_ack(me)._replace(narration=narration)


def why_answer_as_coordinator(me: Coordinator) -> Explanation:
    return Explanation(f"{me.title} has decided to {VERB[me.state]}", HELPING)


def why_no_decision_yet(me: Coordinator, asker: str) -> Explanation:
    asks = f"{me.name_of(asker)} asks {me.title} for the decision"
    return Explanation(narration=f"{asks}, but {me.title} has not decided yet.")


def why_nothing_left(me: Coordinator) -> Explanation:
    why = "the log shows that every participant has confirmed the decision"
    narration = f"{me.title} restarts and finds in its log that nothing is left to do."
    return Explanation(why, narration=narration)


def why_repeat_decision(me: Coordinator) -> Explanation:
    why = f"some participants may not have received the decision to {VERB[me.state]}"
    return Explanation(why, CONFIRMING, _finds_decision(me))


def why_presume_abort(me: Coordinator) -> Explanation:
    why = f"the log of {me.title} contains no decision"
    return Explanation(why, PRESUMED, _finds_no_decision(me))


def why_abort_without_record(me: Coordinator) -> Explanation:
    why = f"the log contains no decision, so {me.title} assumes that it has sent none"
    return Explanation(why, DECIDING, _finds_no_decision(me))


def why_wait_for_prepare(me: Participant) -> str:
    return f"{me.title} aborts if Prepare does not arrive within {me.protocol.patience} ticks"


def why_refuse(me: Participant) -> Explanation:
    if me.state == WORKING:
        return Explanation()
    done = "voted yes" if me.state == PREPARED else me.state
    return Explanation(narration=f"{me.title} has already {done}, so this request changes nothing.")


def why_ignore_second_prepare(me: Participant) -> Explanation:
    why = f"{me.title} has already voted yes and cannot change its vote"
    return Explanation(why, BOUND, f"{me.title} receives Prepare a second time and ignores it.")


def why_vote_yes(me: Participant) -> Explanation:
    why = f"{me.title} can commit and has logged that it is prepared"
    return Explanation(why, VOTING, f"{me.title} writes “prepared” to its log and votes yes.")


def why_wait_for_decision(me: Participant) -> str:
    return f"{me.title} has voted yes and now needs the decision"


def why_vote_no(me: Participant) -> Explanation:
    if me.decided:
        why = f"{me.title} has already aborted"
        return Explanation(why, REFUSING, f"{why} and votes no.")
    why = f"{me.title} cannot commit its part of the transaction"
    return Explanation(why, REFUSING, f"{me.title} votes no and aborts.")


def why_abort_without_prepare(me: Participant) -> Explanation:
    return Explanation(f"{me.title} has not voted, so it has not promised to commit", ALONE)


def why_follow_decision(me: Participant, sender: str, outcome: str) -> Explanation:
    name = me.name_of(sender)
    if sender != COORDINATOR:
        why = f"{name} has {outcome}, and all nodes must make the same decision"
        return Explanation(why, HELPING)
    why = f"{name} has decided to {VERB[outcome]}, and every participant follows this decision"
    return Explanation(why, DECIDING if me.protocol.presume and outcome == ABORTED else LOGGING)


def why_confirm(me: Participant) -> Explanation:
    return Explanation(f"the log of {me.title} contains the decision to {VERB[me.state]}", LOGGING)


def why_abort_in_doubt(me: Participant) -> Explanation:
    why = f"{_decision_is_late(me)}, and the deliberate bug makes {me.title} abort"
    narration = f"{me.title} has voted yes, receives no decision, and aborts alone."
    return Explanation(why, narration=narration)


def why_ask_after_timeout(me: Participant) -> Explanation:
    return Explanation(f"{_decision_is_late(me)}, so {me.title} asks the other nodes", BOUND)


def why_wait_for_answer(me: Participant) -> str:
    return f"{me.title} asks again if it receives no answer"


def why_abort_when_asked(me: Participant, asker: str) -> Explanation:
    name = me.name_of(asker)
    why = f"{name} needs a decision, and {me.title} has not voted yet"
    return Explanation(why, ALONE, f"{me.title} has not voted yet, so it aborts and tells {name}.")


def why_answer_as_participant(me: Participant) -> Explanation:
    return Explanation(f"{me.title} has {me.state} and therefore knows the decision", HELPING)


def why_cannot_help(me: Participant, asker: str) -> Explanation:
    why = f"{me.title} has voted yes, but does not know the decision"
    narration = f"{me.title} does not know the decision and cannot help {me.name_of(asker)}."
    return Explanation(why, HELPING, narration)


def why_ask_after_restart(me: Participant) -> Explanation:
    log = f"the log of {me.title} contains a yes vote but no decision"
    finds = "finds its yes vote but no decision in its log"
    narration = f"{me.title} restarts, {finds}, and asks the other nodes."
    return Explanation(f"{log}, so {me.title} asks the other nodes", BOUND, narration)


def why_abort_after_restart(me: Participant) -> Explanation:
    why = f"the log of {me.title} contains no vote"
    return Explanation(why, ALONE, f"{me.title} restarts, finds no vote in its log, and aborts.")


def why_keep_logged_decision(me: Participant) -> Explanation:
    return why_confirm(me)._replace(narration=_finds_decision(me))


def _missing_votes(me: Coordinator) -> str:
    missing = [me.name_of(one) for one in me.others if one not in me.votes]
    return f"{with_verb(missing)} not voted before the timeout"


def _finds_decision(me: Coordinator | Participant) -> str:
    return f"{me.title} restarts and finds the decision to {VERB[me.state]} in its log."


def _finds_no_decision(me: Coordinator) -> str:
    return f"{me.title} restarts, finds no decision in its log, and aborts."


def _decision_is_late(me: Participant) -> str:
    return f"{me.title} has voted yes, but no decision has arrived before the timeout"


class TwoPhaseCommit(Commitment):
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
        1, lo=1, hi=5, label="Attempts to learn the decision",
        help="A participant that lacks the decision asks all other nodes this many times before it "
        "gives up.",
    )  # fmt: skip
    presume: bool = switch(
        False, label="Presumed abort",
        help="The coordinator does not log an abort, and participants do not confirm an abort.",
    )  # fmt: skip

    @state_view("Who knows the outcome?", final="outcome in its log on disk")
    def outcomes(self, view: Scene) -> Grid:
        """A crashed node keeps its row, because its log survives."""
        columns = {"vote": "vote", "outcome": "outcome"}
        in_doubt = any(one.state == PREPARED for one in view.up(Participant))
        caption = "A site in doubt has voted yes and must not decide alone." if in_doubt else ""
        return Grid(vote_and_outcome(view), columns, caption=caption)

    def tolerates(self) -> Budget:
        """All faults but a lost disk: they can block participants, but never break agreement."""
        crash = faults(Fault.CRASH)
        return Budget(self.n + 1, crash, self.faults - crash)

    agreement = atomic_commitment.agreement
    all_yes = atomic_commitment.all_yes
    everybody_learns = atomic_commitment.everybody_learns
    cost = atomic_commitment.cost("4N, for N participants", GRAY, lambda _: 4)

    @witness(
        "A situation to look for: a participant votes yes and cannot learn the decision",
        title="Blocking",
    )
    def blocked(self, view: View) -> str | None:
        """Lasts until a crashed node restarts or the network heals."""
        stuck = [one.title for one in view.up(Participant) if one.state == PREPARED and view.idle]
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

    free_play = FreePlay(button=False)
    presets = (
        Preset("blocked", "Blocking: the coordinator crashes before deciding", "do=crash:c@2",
            "All three participants vote yes, but the Coordinator crashes before it decides. The "
            "participants may not decide alone, so they are blocked and keep their locks.",
            "Restart the Coordinator at tick 17: it finds no decision in its log, and all nodes "
            "abort.",
            action=Action("Restart the Coordinator", "&do=recover:c@17",
                ("everybody_learns=holds", "c.state=aborted")),
            group="beyond"),
        Preset("commit", "All vote yes, and the transaction commits", "",
            "Each participant receives Prepare, votes yes, receives the decision and sends an Ack. "
            "The commit takes 12 messages.",
            "Delay the vote of Site 3 by 12 ticks: the Coordinator times out and aborts.",
            action=Action("Delay the vote of Site 3", "do=delay:p3~c.Vote:12",
                ("c.state=aborted", "p1.state=aborted"))),
        Preset("one-no", "One no vote aborts the transaction", "do=request:p2:refuse@0",
            "Site 2 votes no and aborts immediately. The Coordinator tells Sites 1 and 3 to abort. "
            "The abort takes 10 messages.",
            "Crash the Coordinator at tick 2: Sites 1 and 3 then ask Site 2 and abort as well.",
            action=Action("Crash the Coordinator", "&do=crash:c@2",
                ("p1.questions=1", "p1.state=aborted", "p3.state=aborted"))),
        Preset("log-decides", "The coordinator recovers its decision from the log",
            "do=crash:c@3&do=recover:c@25",
            "The Coordinator logs the decision to commit at tick 2, but crashes before sending it. "
            "At tick 25, the Coordinator restarts, reads its log and sends the decision.",
            "Crash the Coordinator at tick 2, before the votes arrive: its log then contains no "
            "decision, and all nodes abort.",
            action=Action("Crash the Coordinator earlier", "do=crash:c@2&do=recover:c@25",
                ("c.state=aborted", "p1.state=aborted"))),
        Preset("one-was-told", "Cooperative termination: one site tells the rest",
            "do=crash:c@c~p1.Decision",
            "The Coordinator crashes after sending commit only to Site 1. Sites 2 and 3 ask Site 1 "
            "for the decision and commit as well.",
            "Crash Site 1 right after its Ack: no live node then knows the decision, and Sites 2 "
            "and 3 are blocked.",
            action=Action("Crash Site 1 after its Ack", "&do=crash:p1@p1~c.Ack",
                ("blocked=holds", "everybody_learns=violated"))),
        Preset("both-die", "Blocking: all nodes that know the decision crash",
            "do=crash:c@c~p1.Decision&do=crash:p1@p1~c.Ack",
            "The Coordinator sends commit only to Site 1, and both nodes crash. Sites 2 and 3 are "
            "blocked, although Site 1 has committed.",
            "Restart Site 1 at tick 16: Site 1 then tells Sites 2 and 3 to commit.",
            action=Action("Restart Site 1", "&do=recover:p1@16",
                ("everybody_learns=holds", "p2.state=committed")),
            group="beyond"),
        Preset("not-yet-voted", "A site that has not voted lets the others abort",
            "do=crash:c@c~p2.Prepare",
            "The Coordinator crashes before it sends Prepare to Site 3. Site 3 has not voted and "
            "aborts alone. Sites 1 and 2 ask Site 3 and abort as well.",
            "Crash the Coordinator right after its third Prepare: all participants then vote yes,"
            " receive no decision and are blocked.",
            action=Action("Crash the Coordinator later", "do=crash:c@c~p3.Prepare",
                ("blocked=holds", "p3.state=prepared"))),
        Preset("participant-returns", "A site restarts in doubt and asks for the decision",
            "do=crash:p2@p2~c.Vote&do=recover:p2@20",
            "Site 2 votes yes and crashes. At tick 20, Site 2 restarts, finds its yes vote in its "
            "log and asks the other nodes for the decision.",
            "Crash Site 2 at tick 1, before it votes: its vote is then missing, and all nodes "
            "abort.",
            action=Action("Crash Site 2 before it votes", "do=crash:p2@1&do=recover:p2@20",
                ("c.state=aborted", "p2.state=aborted"))),
        Preset("presumed-abort", "Presumed abort saves a log record and the Acks",
            "presume=1&do=request:p2:refuse@0",
            "Site 2 votes no. The Coordinator does not log the abort, and the participants do not "
            "confirm it. The abort takes only 8 messages.",
            "Switch off “Presumed abort”: Sites 1 and 3 then confirm the abort with Acks.",
            action=Action("Switch off “Presumed abort”", "do=request:p2:refuse@0", ("sent=10",))),
        Preset("doubt-aborts", "Aborting while in doubt breaks agreement",
            "mutation=doubt-aborts&do=crash:c@c~p1.Decision",
            "Here, participants abort when the decision is late. The Coordinator tells only Site "
            "1 to commit and crashes. Site 1 commits, but Sites 2 and 3 abort.",
            "Fix the bug: Sites 2 and 3 then ask Site 1 and commit.",
            action=Action("Fix the bug", "do=crash:c@c~p1.Decision",
                ("agreement=holds", "p2.state=committed"))),
        Preset("tells-first", "Sending before logging breaks agreement",
            "mutation=tells-first&do=crash:c@c~p1.Decision&do=recover:c@25",
            "Here, the Coordinator sends its decision before logging it. The Coordinator tells "
            "Site 1 to commit and crashes. After its restart, the Coordinator finds no decision "
            "in its log and aborts.",
            "Fix the bug: the Coordinator then finds its decision in the log, and all nodes "
            "commit.",
            action=Action("Fix the bug", "do=crash:c@c~p1.Decision&do=recover:c@25",
                ("agreement=holds", "c.state=committed"))),
        Preset("silence-is-yes", "Counting a missing vote as yes breaks agreement",
            "mutation=silence-is-yes&do=drop:c~p3.Prepare",
            "Here, the Coordinator counts a missing vote as yes. Site 3 never receives Prepare, "
            "does not vote and aborts, but the Coordinator commits.",
            "Fix the bug: the Coordinator then aborts because a vote is missing, and so do all "
            "participants.",
            action=Action("Fix the bug", "do=drop:c~p3.Prepare",
                ("all_yes=holds", "c.state=aborted", "p1.state=aborted"))),
    )  # fmt: skip
