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
timeout. A node that restarts after a crash asks the other nodes for the outcome, because the other
nodes may have decided in the meantime.

## Why the decision is safe

No node commits before every live participant has received PreCommit. If no live participant has
received PreCommit, no node can have committed, and the participants can safely abort. If a live
participant has received PreCommit, all participants have voted yes, and the participants can safely
commit.

## Where the protocol fails

Three-phase commit treats every node that is silent for too long as crashed. Treating silence as a
crash is correct only if no message is lost and every message arrives within a known time.

During a network partition, the nodes on each side treat the nodes on the other side as crashed. One
side of the partition may then commit while the other side aborts. Two-phase commit may block
participants during a partition, but never makes two nodes decide differently.

## What it costs

A commit with N participants costs 5N messages: N CanCommits, N votes, N PreCommits, N Acks and N
DoCommits. Two-phase commit needs 4N messages.

## What to look for

- Crash the coordinator at any tick, and then the first participant that takes over: all live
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

from collections.abc import Callable

from protocols.kernel import (
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Preset,
    Scene,
    Sending,
    Status,
    Timing,
    View,
    Waits,
    faults,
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

SKEEN = "Skeen 1981"
VOTING = f"{SKEEN}, phase 1: every participant votes, and a single no vote aborts"
ALONE = f"{SKEEN}, phase 1: a participant that has not voted yet may abort alone"
BUFFER = f"{SKEEN}, phase 2: every live participant learns the result of the vote before a commit"
FINAL = f"{SKEEN}, phase 3: commit when every live participant has confirmed PreCommit"
OBEYING = f"{SKEEN}: every participant follows the decision of the coordinator"
TERMINATION = f"{SKEEN}, termination protocol: a new coordinator asks the participants and decides"
RETURNED = "Skeen, Stonebraker 1983: a restarted node asks the other nodes for the outcome"
PRE, LOST = "pre", "lost"
# What a node in each state “has …”, for sentences.
SITUATION = {
    WORKING: "not voted yet",
    PREPARED: "voted yes",
    PRE: "received PreCommit",
    LOST: "restarted without knowing the outcome",
    COMMITTED: "committed",
    ABORTED: "aborted",
}


class CanCommit(ForCommit, says="Can you commit the transaction?"):
    """The coordinator asks a participant whether it can commit."""


class PreCommit(ForCommit, says="All participants have voted yes"):
    """The coordinator tells a participant that all participants have voted yes."""


class Ack(ForCommit, says="I know that all participants have voted yes", reply=True):
    """A participant confirms PreCommit."""


class DoCommit(ForCommit, says="Commit the transaction"):
    """The coordinator has committed and tells a participant to commit."""


class Abort(Message, says="Abort the transaction"):
    """The coordinator has aborted and tells a participant to abort."""

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=COLOUR[ABORTED])


class Done(ForCommit, says="I have committed", reply=True):
    """A participant confirms DoCommit."""


class StateReq(Message, label="State?", says="What is your state?"):
    """A participant that has taken over asks another participant for its state."""


class State(Message, label="State: {what}"):
    """A participant tells the new coordinator its state; “pre” means that it received PreCommit."""

    what: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The state as a clause."""
        return f"I have {SITUATION[self.what]}"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = "restarted" if self.what == LOST else SITUATION[self.what]
        colour = COLOUR.get(COMMITTED if self.what == PRE else self.what, "")
        return Arrow(label, colour, reply=True)


class Inquiry(Message, label="Outcome?", says="Did the transaction commit or abort?"):
    """A restarted node asks another node for the outcome of the transaction."""


class Leader(Site["ThreePhaseCommit"]):
    """A node that can lead the others to a decision: the coordinator, or a participant later."""

    followers: list[str] = []
    awaited: list[str] = []
    asked: list[str] = []

    @recovered
    def come_back(self) -> None:
        """{self} restarts and asks the other nodes for the outcome."""
        self.state = next((record for record in self.log if record in DONE), LOST)
        if self.mutated("returns-and-decides") and self.log and not self.decided:
            outcome = COMMITTED if PRE in self.log else ABORTED
            why = f"{self.title} had {SITUATION[self.log[-1]]} before its crash"
            bug = f"the deliberate bug makes {self.title} decide without asking"
            self._finish(outcome, f"{why}, and {bug}", "")
            self.narrate(f"{self.title} restarts and decides alone from its log.")
        elif self.state == LOST:
            why = f"the other nodes may have decided while {self.title} was down"
            self.because(why, RETURNED)
            self.send(self.others, Inquiry(), why, RETURNED)
        else:
            verb = VERB[self.state]
            self.because(f"the log of {self.title} contains the decision to {verb}")
            self.narrate(f"{self.title} restarts and finds the decision to {verb} in its log.")

    @upon(Inquiry)
    def tell(self, sender: str, inquiry: Inquiry) -> None:
        """{self} receives a question from {sender} and answers with the outcome."""
        asking = self.name_of(sender)
        if self.decided:
            self.send(sender, self._outcome(), f"{self.title} has {self.state}", RETURNED)
        else:
            self.asked = [*(one for one in self.asked if one != sender), sender]
            self.because(f"{self.title} does not know the outcome yet", RETURNED)
            self.narrate(f"{self.title} will answer {asking} as soon as it knows the outcome.")

    @upon(Ack)
    def count(self, sender: str, ack: Ack) -> None:
        """{self} receives an Ack from {sender}."""
        self._awaits_no_more(sender)
        missing = [self.name_of(one) for one in self.awaited]
        everyone = f"every live participant has confirmed PreCommit, so {self.title} can commit"
        why = f"{with_verb(missing)} not confirmed PreCommit yet" if missing else everyone
        self.because(why, BUFFER)
        if self.state == PRE and not self.awaited and self.followers:
            self._finish(COMMITTED, everyone, FINAL)

    @timeout("acks", title="Ack timeout", countdown=True)
    def stop_counting(self) -> None:
        """{self} stops waiting for Acks and decides."""
        why = f"{with_verb([self.name_of(one) for one in self.awaited])} not sent an Ack in time"
        if self.mutated("no-ack-aborts"):
            self._finish(ABORTED, f"{why}, and the deliberate bug makes {self.title} abort", "")
        else:
            self._finish(COMMITTED, f"{why}, which counts as a crash", FINAL)

    @upon(DoCommit, Abort)
    def obey(self, sender: str, outcome: DoCommit | Abort) -> None:
        """{self} receives the outcome from {sender}."""
        decision = COMMITTED if isinstance(outcome, DoCommit) else ABORTED
        told = f"{self.title} receives {outcome.kind} from {self.name_of(sender)}"
        if self.decided:
            self.narrate(f"{told}, but has already {self.state}.")
        else:
            self.narrate(f"{told} and {VERB[decision]}s.")
        self.because(f"{self.name_of(sender)} has {decision}", OBEYING)
        self._settle(decision)
        if self.protocol.confirm and self.state == COMMITTED:
            self.send(sender, Done(), f"{self.title} has committed", FINAL)

    def shown_as(self) -> Status:
        """Adds the states that two-phase commit does not have, and the takeover."""
        if self.state == LOST:
            return Status("restarted", lasts=Lasting.WAITING, reason="waits for the outcome")
        if self.awaited and self.id != COORDINATOR:
            reason = "waits for Acks" if self.followers else "asks the others for states"
            return Status("taking over", lasts=Lasting.HOLDING, reason=reason)
        if self.state == PRE:
            reason = "waits for Acks" if self.awaited else "waits for DoCommit"
            return Status("precommitted", "", Lasting.WAITING, reason, COLOUR[COMMITTED])
        return super().shown_as()

    def _inform(self, doubtful: list[str], why: str, rule: str) -> None:
        """Sends PreCommit to those who lack it, and waits for their Acks."""
        self.record(PRE)
        self.awaited = doubtful
        self.because(why, rule)
        self.send(doubtful, PreCommit(), why, rule)
        patience = self.protocol.patience
        why = f"a participant that sends no Ack within {patience} ticks counts as crashed"
        self.set_timer("acks", patience, why=why)

    def _finish(self, outcome: str, why: str, rule: str) -> None:
        """Decides, and sends the decision to the followers."""
        whom = self.followers
        self._settle(outcome)
        self.because(why, rule)
        self.send([one for one in whom if one not in self.asked], self._outcome(), why, rule)

    def _settle(self, outcome: str) -> None:
        """Logs the first decision that this node learns, and answers the nodes that have asked."""
        if self.decided:
            return
        self.record(outcome)
        self.awaited, self.followers = [], []
        for one in self.asked:
            why = f"{self.name_of(one)} has asked for the outcome"
            self.send(one, self._outcome(), why, RETURNED)
        timers = ("votes", "acks") if self.id == COORDINATOR else ("vote", "acks", "lead", "states")
        self.cancel_timer(*timers, why=f"{self.title} has {outcome}")

    def _outcome(self) -> DoCommit | Abort:
        return DoCommit() if self.state == COMMITTED else Abort()

    def _awaits_no_more(self, sender: str) -> None:
        self.awaited = [one for one in self.awaited if one != sender]


class Coordinator(Leader):
    """Collects the votes, sends PreCommit if all votes are yes, and commits after the Acks."""

    @started
    def begin(self) -> None:
        """{self} asks every participant whether it can commit."""
        self.awaited = list(self.others)
        why = f"the transaction commits only if {self.everybody()} can commit"
        self.send(self.others, CanCommit(), why, VOTING)
        patience = self.protocol.patience
        why = f"{self.title} waits at most {patience} ticks for the votes"
        self.set_timer("votes", patience, why=why)

    @upon(Vote)
    def hear(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}: {vote}."""
        if self.state != WORKING:
            self.because(f"{self.title} does not wait for votes any more")
            return
        self._awaits_no_more(sender)
        received = f"only {len(self.others) - len(self.awaited)} of {len(self.others)} votes"
        self.because(f"{self.title} has received {received} and cannot decide yet", VOTING)
        self.followers = [one for one in self.others if vote.vote == YES or one != sender]
        if vote.vote == NO:
            why = f"{self.name_of(sender)} has voted no, and a single no vote is enough to abort"
            self._finish(ABORTED, why, VOTING)
        elif not self.awaited:
            why = f"{self.everybody()} voted yes"
            self.cancel_timer("votes", why=why)
            self._inform(list(self.others), f"{why}, and every participant must know this", BUFFER)

    @timeout("votes", title="vote timeout", countdown=True)
    def give_up(self) -> None:
        """{self} stops waiting for votes and aborts."""
        self.followers = list(self.others)
        missing = [self.name_of(one) for one in self.awaited]
        self._finish(ABORTED, f"{with_verb(missing)} not voted before the timeout", VOTING)

    def waits_for(self) -> Waits | None:
        """First for votes, then for Acks."""
        what = "Acks" if self.state == PRE else "votes"
        known = f"{len(self.awaited)} of {len(self.others)} {what}"
        return Waits(known, tuple(self.awaited)) if self.awaited else None


class Participant(Leader):
    """Votes, follows the coordinator, and takes over if the coordinator is silent for too long."""

    willing: bool = True
    heard: dict[str, str] = {}

    @started
    def come_up(self) -> None:
        """{self} has finished its part of the transaction and waits for CanCommit."""
        patience = self.protocol.patience
        why = f"{self.title} aborts if CanCommit does not arrive within {patience} ticks"
        self.set_timer("vote", patience, why=why)

    @request("Vote no")
    def refuse(self) -> None:
        """{self} cannot commit and will vote no."""
        self.willing = False
        if self.state != WORKING:
            known = f"has already {SITUATION[self.state]}"
            self.narrate(f"{self.title} {known}, so this request changes nothing.")

    @upon(CanCommit)
    def vote(self, sender: str, question: CanCommit) -> None:
        """{self} receives CanCommit and votes."""
        if self.state not in (WORKING, ABORTED):
            self.narrate(f"{self.title} has {SITUATION[self.state]} and ignores CanCommit.")
        elif self.state == WORKING and self.willing:
            self.record(PREPARED)
            why = f"{self.title} can commit and has logged that it is prepared"
            self.because(why, VOTING)
            self.narrate(f"{self.title} writes “prepared” to its log and votes yes.")
            self.send(sender, Vote(YES), why, VOTING)
            self.cancel_timer("vote", why=f"{self.title} has received CanCommit")
            self._watch()
        else:
            why = f"{self.title} cannot commit its part of the transaction"
            self.narrate(f"{self.title} votes no and aborts.")
            if self.decided:
                why = f"{self.title} has already aborted"
                self.narrate(f"{why} and votes no.")
            self.send(sender, Vote(NO), why, VOTING)
            self.because(why, VOTING)
            self._settle(ABORTED)

    @timeout("vote", title="CanCommit timeout", countdown=True)
    def time_out(self) -> None:
        """{self} has not received CanCommit in time and aborts."""
        self.because(f"{self.title} has not voted yet, so no node can have committed", ALONE)
        self._settle(ABORTED)

    @upon(PreCommit)
    def learn(self, sender: str, message: PreCommit) -> None:
        """{self} learns from {sender} that all participants have voted yes."""
        if self.state not in (PREPARED, PRE):
            self.narrate(f"{self.title} has {SITUATION[self.state]} and ignores PreCommit.")
            return
        self.record(PRE)
        why = f"{self.title} knows that all participants have voted yes"
        self.because(why, BUFFER)
        self.send(sender, Ack(), why, BUFFER)
        self._watch()

    @timeout("lead", title="takeover timeout", countdown=True)
    def take_over(self) -> None:
        """{self} takes over as the new coordinator and asks the others for their states."""
        if self.mutated("timers-alone"):
            self.narrate(f"{self.title} stops waiting for the coordinator and decides alone.")
            informed = self.state == PRE
            why = f"{self.title} has {'' if informed else 'not '}received PreCommit"
            why = f"{why}, and the deliberate bug makes {self.title} decide alone"
            self._finish(COMMITTED if informed else ABORTED, why, "")
            return
        lower = " and for the participants with lower numbers" if self.index > 1 else ""
        why = f"{self.title} has waited too long for the coordinator{lower}"
        self.because(why, TERMINATION)
        self.heard, self.awaited = {}, list(self._peers())
        self.send(self.awaited, StateReq(), why, TERMINATION)
        if self.awaited:
            patience = self.protocol.patience
            why = f"a participant that does not answer within {patience} ticks counts as crashed"
            self.set_timer("states", patience, why=why)
        else:
            self.conclude()

    @upon(StateReq)
    def report(self, sender: str, question: StateReq) -> None:
        """{self} tells {sender} its state."""
        asking = self.name_of(sender)
        leading = bool(self.awaited or self.followers)
        if leading and sender > self.id:
            self.because(f"{self.title} has taken over too and has a lower number than {asking}")
            self.narrate(f"{self.title} ignores the question of {asking}.")
        else:
            self.awaited, self.followers = [], []
            why = f"{asking} has taken over as the new coordinator"
            self.cancel_timer("states", "acks", why=why)
            self.send(sender, State(self.state), why, TERMINATION)
            if self.state in (PREPARED, PRE):
                self._watch()

    @upon(State)
    def note(self, sender: str, state: State) -> None:
        """{self} receives the state of {sender}."""
        self.narrate(
            f"{self.title} learns that {self.name_of(sender)} has {SITUATION[state.what]}."
        )
        if sender in self.awaited and not self.decided:
            self.heard[sender] = state.what
            self._awaits_no_more(sender)
            missing = [self.name_of(one) for one in self.awaited]
            if missing:
                self.because(f"{with_verb(missing)} not answered yet", TERMINATION)
            else:
                self.cancel_timer("states", why="all other participants have answered")
                self.conclude()

    @timeout("states", title="state timeout", countdown=True)
    def conclude(self) -> None:
        """{self} stops waiting for answers and applies the termination protocol."""
        self.awaited = []
        self.followers = [one for one in self._peers() if one in self.heard]
        known = {self.state, *self.heard.values()}
        doubtful = [one for one in self.followers if self.heard[one] == PREPARED]
        if COMMITTED in known:
            self._finish(COMMITTED, "a participant has already committed", TERMINATION)
        elif known & {ABORTED, WORKING}:
            why = "a participant has aborted or has not voted yet"
            self._finish(ABORTED, why, TERMINATION)
        elif PRE not in known:
            why = "no reachable participant has received PreCommit"
            assumed = f"{self.title} assumes that no node has committed, and aborts"
            self._finish(ABORTED, f"{why}, so {assumed}", TERMINATION)
        elif doubtful:
            names = with_verb([self.name_of(one) for one in doubtful])
            why = f"{names} not received PreCommit yet and must receive it before any node commits"
            self._inform(doubtful, why, TERMINATION)
        else:
            why = f"every reachable participant has received PreCommit, so {self.title} commits"
            self._finish(COMMITTED, why, TERMINATION)

    def waits_for(self) -> Waits | None:
        """For the coordinator, or for those it leads."""
        if self.awaited:
            what = "Acks" if self.followers else "states"
            return Waits(f"{len(self.awaited)} {what}", tuple(self.awaited))
        word = {WORKING: "CanCommit", PREPARED: "PreCommit", PRE: "DoCommit", LOST: "the outcome"}
        return Waits(word[self.state]) if self.state in word else None

    def _peers(self) -> tuple[str, ...]:
        return tuple(one for one in self.others if one != COORDINATOR)

    def _watch(self) -> None:
        """Sets the takeover timeout; it is longer for higher numbers, so that the lowest leads."""
        longer = self.protocol.patience * (self.index - 1)
        silent = "neither the coordinator nor a participant with a lower number sends a message"
        why = silent if longer else "the coordinator sends no further message"
        self.set_timer(
            "lead", self.protocol.doubt + longer, why=f"{self.title} takes over if {why}"
        )


class ThreePhaseCommit(Commitment):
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
        False, label="Confirm the commit",
        help="Each participant answers DoCommit with one more message, Done.",
    )  # fmt: skip

    @state_view("How far has each node come?", final="decided", missing="not reached")
    def progress(self, view: Scene) -> Grid:
        """A crashed node keeps its row, because its log survives."""
        rows = vote_and_outcome(view)
        for one in view.each(Leader):
            rows[one.id][PRE] = (
                Cell("✓", COLOUR[COMMITTED]) if PRE in one.log else Cell(state=MISSING)
            )
        return Grid(rows, {"vote": "vote", PRE: "PreCommit", "outcome": "outcome"})

    def tolerates(self) -> Budget:
        """Crashes of all nodes but one; no loss, no partition, no reply after the timeout."""
        free = faults(Fault.DUPLICATE, Fault.RECOVER, Fault.OVERTAKE)
        return Budget(self.n, faults(Fault.CRASH), free, (self.patience - 1) // 2)

    agreement = atomic_commitment.agreement
    all_yes = atomic_commitment.all_yes
    everybody_learns = atomic_commitment.everybody_learns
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

    free_play = FreePlay(button=False)
    presets = (
        Preset("cut", "A network partition breaks agreement",
            "do=crash:c@c~p1.PreCommit&do=cut:p1/p2,p3@5",
            "Only Site 1 receives PreCommit, and a partition isolates Site 1. Each side treats the "
            "other side as crashed: Site 1 commits, but Sites 2 and 3 abort.",
            "Remove the partition: Site 1 can then send PreCommit to Sites 2 and 3, and all three"
            " participants commit.",
            action=Action("Remove the partition", "do=crash:c@c~p1.PreCommit",
                ("agreement", "everybody_learns", "p2.state=committed"))),
        Preset("commit", "All vote yes, and the transaction commits", "",
            "The Coordinator collects three yes votes, sends PreCommit, waits for the Acks and "
            "commits. The commit takes 15 messages.",
            "Crash the Coordinator at tick 4, before it commits: Site 1 takes over, and all three "
            "participants still commit.",
            action=Action("Crash the Coordinator", "do=crash:c@4",
                ("taken_over", "everybody_learns", "p1.state=committed"))),
        Preset("nobody-knows", "Coordinator crash before PreCommit: sites abort", "do=crash:c@2",
            "All participants vote yes, but no participant receives PreCommit. Site 1 takes over "
            "at tick 16, and all three abort. Two-phase commit would block here.",
            "Crash Site 1 at tick 16: Site 2 then takes over and aborts with Site 3.",
            action=Action("Crash Site 1 too", "&do=crash:p1@16",
                ("p2.heard~p3", "p2.state=aborted", "p3.state=aborted"))),
        Preset("one-knows", "Coordinator crash after a PreCommit: sites commit",
            "do=crash:c@c~p1.PreCommit",
            "Only Site 1 receives PreCommit before the Coordinator crashes. Site 1 takes over and "
            "sends PreCommit to Sites 2 and 3. All three participants commit.",
            "Crash Site 1 right after its Ack: Sites 2 and 3 have not received PreCommit and "
            "abort.",
            action=Action("Crash Site 1 after its Ack", "&do=crash:p1@p1~c.Ack",
                ("p2.state=aborted", "p3.state=aborted"))),
        Preset("next-takes-over", "The new coordinator crashes too",
            "do=crash:c@c~p2.PreCommit&do=crash:p1@p1~p3.StateReq",
            "The Coordinator crashes, and Site 1 crashes while taking over. Site 2 takes over next "
            "and commits together with Site 3.",
            "Crash Site 2 at tick 44 as well: Site 3 then decides alone and aborts.",
            action=Action("Crash Site 2 too", "&do=crash:p2@44", ("p3.state=aborted",))),
        Preset("returns", "A restarted coordinator asks for the outcome",
            "do=crash:c@c~p1.PreCommit&do=recover:c@12",
            "The Coordinator restarts at tick 12. Its own log contains no decision, so the "
            "Coordinator asks the participants and waits for their decision.",
            "Restart the Coordinator at tick 24: the participants then answer immediately.",
            action=Action("Restart the Coordinator later",
                "do=crash:c@c~p1.PreCommit&do=recover:c@24", ("c.state=committed", "p1.asked=[]"))),
        Preset("timers-alone", "Deciding alone after a timeout breaks agreement",
            "mutation=timers-alone&do=crash:c@c~p1.PreCommit",
            "Here, each participant decides alone after a timeout. Site 1 has received PreCommit "
            "and commits. Sites 2 and 3 have not received PreCommit and abort.",
            "Fix the bug: Site 1 then takes over and sends PreCommit to Sites 2 and 3, and all "
            "three participants commit.",
            action=Action("Fix the bug", "do=crash:c@c~p1.PreCommit",
                ("agreement", "taken_over", "p2.state=committed"))),
        Preset("no-ack-aborts", "Aborting on a missing Ack breaks agreement",
            "mutation=no-ack-aborts&do=crash:p1@3&do=crash:c@c~p1.Abort",
            "Here, the Coordinator aborts if an Ack is missing. Site 1 crashes and sends no Ack, "
            "so the Coordinator aborts and crashes. Sites 2 and 3 have received PreCommit and "
            "commit.",
            "Fix the bug: the Coordinator then commits without the Ack of Site 1.",
            action=Action("Fix the bug", "do=crash:p1@3&do=crash:c@c~p1.DoCommit",
                ("agreement", "c.log~committed"))),
        Preset("returns-and-decides", "Deciding alone after a restart breaks agreement",
            "mutation=returns-and-decides&do=crash:c@c~p1.PreCommit&do=crash:p1@p1~c.Ack"
            "&do=recover:p1@50",
            "Here, a restarted node decides alone from its log. Sites 2 and 3 have aborted while "
            "Site 1 was down, but Site 1 finds PreCommit in its log and commits.",
            "Fix the bug: Site 1 then asks Sites 2 and 3 and aborts as well.",
            action=Action("Fix the bug",
                "do=crash:c@c~p1.PreCommit&do=crash:p1@p1~c.Ack&do=recover:p1@50",
                ("agreement", "p1.state=aborted"))),
    )  # fmt: skip
