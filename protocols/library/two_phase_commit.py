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

from protocols.kernel import (
    Action,
    Arrow,
    Budget,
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

    @started
    def begin(self) -> None:
        """{self} asks every participant whether it can commit."""
        why = f"the transaction commits only if {self.everybody()} can commit"
        self.send(self.others, Prepare(), why, ASKING)
        patience = self.protocol.patience
        why = f"{self.title} waits at most {patience} ticks for the votes"
        self.set_timer("votes", patience, why=why)

    @recovered
    def come_back(self) -> None:
        """{self} restarts and reads its log."""
        self.state = next((record for record in self.log if record in DONE), WORKING)
        if END in self.log:
            self.because("the log shows that every participant has confirmed the decision")
            self.narrate(f"{self.title} restarts and finds in its log that nothing is left to do.")
        elif self.decided:
            verb = VERB[self.state]
            why = f"some participants may not have received the decision to {verb}"
            self.because(why, CONFIRMING)
            self.narrate(f"{self.title} restarts and finds the decision to {verb} in its log.")
            self._tell(self.others, why, CONFIRMING)
        else:
            self.narrate(f"{self.title} restarts, finds no decision in its log, and aborts.")
            if self.protocol.presume:
                self.state = ABORTED
                self.because(f"the log of {self.title} contains no decision", PRESUMED)
            else:
                why = f"the log contains no decision, so {self.title} assumes that it has sent none"
                self._decide(ABORTED, why)

    @upon(Vote)
    def count(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}: {vote}."""
        if self.state != WORKING:
            decision = f"has already decided to {VERB[self.state]}"
            self.because(f"{self.title} {decision}, so this vote changes nothing")
            return
        self.votes[sender] = vote.vote
        if vote.vote == NO:
            why = f"{self.name_of(sender)} has voted no, and a single no vote is enough to abort"
            self._decide(ABORTED, why)
        elif len(self.votes) == len(self.others):
            self._decide(COMMITTED, f"{self.everybody()} voted yes, so {self.title} commits")
        else:
            received = f"has received only {len(self.votes)} of {len(self.others)} votes"
            self.because(f"{self.title} {received} and cannot decide yet", DECIDING)

    @timeout("votes", title="vote timeout", countdown=True)
    def give_up(self) -> None:
        """{self} stops waiting for votes and decides."""
        missing = [self.name_of(one) for one in self.others if one not in self.votes]
        why = f"{with_verb(missing)} not voted before the timeout"
        if self.mutated("silence-is-yes"):
            self._decide(
                COMMITTED, f"{why}, and the deliberate bug counts a missing vote as yes", ""
            )
        else:
            self._decide(ABORTED, f"{why}, so {self.title} aborts")

    @timeout("written", title="log write timer")
    def announce(self) -> None:
        """{self} has written its decision to its log and sends the decision."""
        if self.mutated("tells-first"):
            self._write()
            self.narrate(f"{self.title} logs its decision only after sending it.")
            return
        if self._presumed():
            self.narrate(f"{self.title} sends its decision without logging it.")
        self._announce()

    @upon(Ack)
    def confirmed(self, sender: str, ack: Ack) -> None:
        """{self} receives the confirmation of {sender}."""
        self.unconfirmed = [one for one in self.unconfirmed if one != sender]
        missing = [self.name_of(one) for one in self.unconfirmed]
        why = "every participant that received the decision has confirmed it"
        if missing:
            why = f"{with_verb(missing)} not confirmed the decision yet"
        self.because(why, CONFIRMING)
        if not self.unconfirmed and END not in self.log:
            self.log.append(END)
            last = f"receives the last confirmation, from {self.name_of(sender)}"
            self.narrate(f"{self.title} {last}, and may forget the transaction.")

    @upon(DecisionReq)
    def answer(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        if self.decided:
            why = f"{self.title} has decided to {VERB[self.state]}"
            self.send(sender, Decision(VERB[self.state]), why, HELPING)
        else:
            asked = f"{self.name_of(sender)} asks {self.title} for the decision"
            self.narrate(f"{asked}, but {self.title} has not decided yet.")

    def waits_for(self) -> Waits | None:
        """First for votes, then for confirmations."""
        if self.state == WORKING:
            missing = tuple(one for one in self.others if one not in self.votes)
            return Waits(f"{len(missing)} of {len(self.others)} votes", missing)
        if self.unconfirmed:
            told = sum(self.votes.get(one) != NO for one in self.others)
            what = f"{len(self.unconfirmed)} of {told} confirmations"
            return Waits(what, tuple(self.unconfirmed))
        return None

    def _decide(self, decision: str, why: str, rule: str = DECIDING) -> None:
        """Logs the decision one tick before sending it, so that a crash can come in between."""
        verb = VERB[decision]
        self.because(why, rule)
        self.cancel_timer("votes", why=f"{self.title} has decided to {verb}")
        self.state = decision
        if self.mutated("tells-first"):
            self._announce()
            why = f"the deliberate bug makes {self.title} log the decision only after sending it"
        elif self._presumed():
            why = "with presumed abort, the decision to abort needs no log record"
        else:
            self._write()
            why = f"the decision to {verb} must be in the log before any participant receives it"
        self.set_timer("written", WRITE, why=why)

    def _write(self) -> None:
        if not self._presumed():
            self.log.append(self.state)

    def _announce(self) -> None:
        whom = tuple(one for one in self.others if self.votes.get(one) != NO)
        unlogged = self._presumed() or self.mutated("tells-first")
        why = f"{self.title} has {'made' if unlogged else 'logged'} the decision to"
        why = f"{why} {VERB[self.state]}"
        if whom != self.others:
            refused = [self.name_of(one) for one in self.others if one not in whom]
            why += f"; {with_verb(refused)} voted no and needs no message"
        self._tell(whom, why, DECIDING if unlogged else TELLING)

    def _tell(self, whom: tuple[str, ...], why: str, rule: str) -> None:
        self.send(whom, Decision(VERB[self.state]), why, rule)
        self.unconfirmed = [] if self._presumed() else list(whom)

    def _presumed(self) -> bool:
        """Whether the decision is an abort that needs neither a log record nor an Ack."""
        return self.protocol.presume and self.state == ABORTED


class Participant(Site["TwoPhaseCommit"]):
    """Votes, and follows the decision of the coordinator after a yes vote."""

    willing: bool = True
    questions: int = 0

    @started
    def come_up(self) -> None:
        """{self} has finished its part of the transaction and waits for Prepare."""
        patience = self.protocol.patience
        why = f"{self.title} aborts if Prepare does not arrive within {patience} ticks"
        self.set_timer("prepare", patience, why=why)

    @recovered
    def come_back(self) -> None:
        """{self} restarts and reads its log."""
        self.state = self.log[-1] if self.log else WORKING
        if self.state == PREPARED:
            found = "finds its yes vote but no decision in its log"
            self.narrate(f"{self.title} restarts, {found}, and asks the other nodes.")
            why = f"the log of {self.title} contains a yes vote but no decision"
            self._ask(f"{why}, so {self.title} asks the other nodes")
        elif self.state == WORKING:
            self.narrate(f"{self.title} restarts, finds no vote in its log, and aborts.")
            self._abort(f"the log of {self.title} contains no vote", ALONE)
        else:
            verb = VERB[self.state]
            self.because(f"the log of {self.title} contains the decision to {verb}", LOGGING)
            self.narrate(f"{self.title} restarts and finds the decision to {verb} in its log.")

    @request("Vote no")
    def refuse(self) -> None:
        """{self} cannot commit and will vote no."""
        self.willing = False
        if self.state != WORKING:
            known = "voted yes" if self.state == PREPARED else self.state
            self.narrate(f"{self.title} has already {known}, so this request changes nothing.")

    @upon(Prepare)
    def vote(self, sender: str, prepare: Prepare) -> None:
        """{self} receives Prepare and votes."""
        if self.state in (PREPARED, COMMITTED):
            self.because(f"{self.title} has already voted yes and cannot change its vote", BOUND)
            self.narrate(f"{self.title} receives Prepare a second time and ignores it.")
        elif self.state == WORKING and self.willing:
            self.record(PREPARED)
            why = f"{self.title} can commit and has logged that it is prepared"
            self.because(why, VOTING)
            self.narrate(f"{self.title} writes “prepared” to its log and votes yes.")
            self.cancel_timer("prepare", why=f"{self.title} has received Prepare")
            self.send(sender, Vote(YES), why, VOTING)
            self._wait(f"{self.title} has voted yes and now needs the decision")
        elif self.decided:
            why = f"{self.title} has already aborted"
            self.because(why, REFUSING)
            self.narrate(f"{self.title} has already aborted and votes no.")
            self.send(sender, Vote(NO), why, REFUSING)
        else:
            why = f"{self.title} cannot commit its part of the transaction"
            self.narrate(f"{self.title} votes no and aborts.")
            self.send(sender, Vote(NO), why, REFUSING)
            self._abort(why, REFUSING)

    @timeout("prepare", title="Prepare timeout", countdown=True)
    def time_out(self) -> None:
        """{self} has not received Prepare in time and aborts."""
        self._abort(f"{self.title} has not voted, so it has not promised to commit", ALONE)

    @upon(Decision)
    def obey(self, sender: str, decision: Decision) -> None:
        """{self} receives the decision from {sender}: {decision}."""
        outcome = COMMITTED if decision.decision == VERB[COMMITTED] else ABORTED
        told = sender == COORDINATOR
        if told:
            rule = DECIDING if self.protocol.presume and outcome == ABORTED else LOGGING
            why = f"{self.name_of(sender)} has decided to {decision.decision}"
            self.because(f"{why}, and every participant follows this decision", rule)
        else:
            why = f"{self.name_of(sender)} has {outcome}"
            self.because(f"{why}, and all nodes must make the same decision", HELPING)
        self._settle(outcome)
        if told and not (self.protocol.presume and self.state == ABORTED):
            why = f"the log of {self.title} contains the decision to {VERB[self.state]}"
            self.send(sender, Ack(), why, LOGGING)

    @timeout("decision", title="decision timeout", countdown=True)
    def ask_for_decision(self) -> None:
        """{self} has voted yes, receives no decision, and asks the other nodes."""
        why = f"{self.title} has voted yes, but no decision has arrived before the timeout"
        if self.mutated("doubt-aborts"):
            self.narrate(f"{self.title} has voted yes, receives no decision, and aborts alone.")
            self._abort(f"{why}, and the deliberate bug makes {self.title} abort")
        else:
            self._ask(f"{why}, so {self.title} asks the other nodes")

    @upon(DecisionReq)
    def help(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        asking = self.name_of(sender)
        if self.state == WORKING:
            self.narrate(f"{self.title} has not voted yet, so it aborts and tells {asking}.")
            self._abort(f"{asking} needs a decision, and {self.title} has not voted yet", ALONE)
        if self.decided:
            why = f"{self.title} has {self.state} and therefore knows the decision"
            self.send(sender, Decision(VERB[self.state]), why, HELPING)
        else:
            self.because(f"{self.title} has voted yes, but does not know the decision", HELPING)
            self.narrate(f"{self.title} does not know the decision and cannot help {asking}.")

    def waits_for(self) -> Waits | None:
        """First for Prepare, then for the decision."""
        if self.state == WORKING:
            return Waits("Prepare", (COORDINATOR,))
        return Waits("the decision", self.others) if self.state == PREPARED else None

    def _abort(self, why: str, rule: str = "") -> None:
        self.because(why, rule)
        self._settle(ABORTED)

    def _settle(self, outcome: str) -> None:
        """Logs the first decision that this participant learns, and ignores later ones."""
        if not self.decided:
            self.record(outcome)
            self.cancel_timer("prepare", "decision", why=f"{self.title} has {outcome}")

    def _ask(self, why: str) -> None:
        self.questions += 1
        self.because(why, BOUND)
        self.send(self.others, DecisionReq(), why, HELPING)
        if self.questions < self.protocol.tries:
            self._wait(f"{self.title} asks again if it receives no answer")

    def _wait(self, why: str) -> None:
        self.set_timer("decision", self.protocol.doubt, why=why)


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
                ("everybody_learns", "c.state=aborted")),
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
                ("blocked", "not everybody_learns"))),
        Preset("both-die", "Blocking: all nodes that know the decision crash",
            "do=crash:c@c~p1.Decision&do=crash:p1@p1~c.Ack",
            "The Coordinator sends commit only to Site 1, and both nodes crash. Sites 2 and 3 are "
            "blocked, although Site 1 has committed.",
            "Restart Site 1 at tick 16: Site 1 then tells Sites 2 and 3 to commit.",
            action=Action("Restart Site 1", "&do=recover:p1@16",
                ("everybody_learns", "p2.state=committed")),
            group="beyond"),
        Preset("not-yet-voted", "A site that has not voted lets the others abort",
            "do=crash:c@c~p2.Prepare",
            "The Coordinator crashes before it sends Prepare to Site 3. Site 3 has not voted and "
            "aborts alone. Sites 1 and 2 ask Site 3 and abort as well.",
            "Crash the Coordinator right after its third Prepare: all participants then vote yes,"
            " receive no decision and are blocked.",
            action=Action("Crash the Coordinator later", "do=crash:c@c~p3.Prepare",
                ("blocked", "p3.state=prepared"))),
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
                ("agreement", "p2.state=committed"))),
        Preset("tells-first", "Sending before logging breaks agreement",
            "mutation=tells-first&do=crash:c@c~p1.Decision&do=recover:c@25",
            "Here, the Coordinator sends its decision before logging it. The Coordinator tells "
            "Site 1 to commit and crashes. After its restart, the Coordinator finds no decision "
            "in its log and aborts.",
            "Fix the bug: the Coordinator then finds its decision in the log, and all nodes "
            "commit.",
            action=Action("Fix the bug", "do=crash:c@c~p1.Decision&do=recover:c@25",
                ("agreement", "c.state=committed"))),
        Preset("silence-is-yes", "Counting a missing vote as yes breaks agreement",
            "mutation=silence-is-yes&do=drop:c~p3.Prepare",
            "Here, the Coordinator counts a missing vote as yes. Site 3 never receives Prepare, "
            "does not vote and aborts, but the Coordinator commits.",
            "Fix the bug: the Coordinator then aborts because a vote is missing, and so do all "
            "participants.",
            action=Action("Fix the bug", "do=drop:c~p3.Prepare",
                ("all_yes", "c.state=aborted", "p1.state=aborted"))),
    )  # fmt: skip
