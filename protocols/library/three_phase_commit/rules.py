"""Three-phase commit: its messages, and the rules of the coordinator and the participants.

The message Vote, and `Site` with a node's log and state, are in `services/atomic_commitment.py`.
The handlers are about one transaction; `services/transactions.py` keeps the logs of the others.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Explanation, Message, recovered, request, started, timeout, upon

from .._shared.commit.atomic_commitment import (
    ABORTED,
    COMMITTED,
    COORDINATOR,
    DONE,
    NO,
    PREPARED,
    WORKING,
    YES,
    ForCommit,
    Vote,
)
from .._shared.commit.transactions import TransactionSite
from . import narration
from .states import LOST, PRE

if TYPE_CHECKING:
    from . import ThreePhaseCommit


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


class Done(ForCommit, says="I have committed", reply=True):
    """A participant confirms DoCommit."""


class StateReq(Message, label="State?", says="What is your state?"):
    """A participant that has taken over asks another participant for its state."""


class State(Message, label="State: {what}"):
    """A participant tells the new coordinator its state; “pre” means that it received PreCommit."""

    what: str


class Inquiry(Message, label="Outcome?", says="Did the transaction commit or abort?"):
    """A restarted node asks another node for the outcome of the transaction."""


class Leader(TransactionSite["ThreePhaseCommit"]):
    """A node that can lead the others to a decision: the coordinator, or a participant later."""

    per_instance: ClassVar[tuple[str, ...]] = ("followers", "awaited", "asked", "acks", "inquiry")
    followers: list[str] = []  # the participants to which this node will announce its decision
    awaited: list[str] = []  # the participants whose vote, Ack or state is still missing
    asked: list[str] = []  # the restarted nodes that have asked this node for the outcome

    # Phase 2: preparing to commit

    def precommit(self, participants: list[str], why: Explanation) -> None:
        """Sends PreCommit to the participants that lack it, and waits for their Acks."""
        self.because(why)
        self.record(PRE)
        self.awaited = participants
        self.send(participants, PreCommit(), why)
        self.set_timer("acks", self.protocol.patience, why=narration.why_wait_for_acks(self))

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives an Ack from {sender}."""
        self.stop_awaiting(sender)
        leads_precommit = self.state == PRE and bool(self.followers)
        if leads_precommit and not self.awaited:
            self.decide_and_announce(COMMITTED, narration.why_commit(self))
        else:
            self.because(narration.why_count_ack(self))

    @timeout("acks", title="Ack timeout", countdown=True)
    def on_ack_timeout(self) -> None:
        """{self} stops waiting for Acks and decides."""
        if self.mutated("no-ack-aborts"):
            self.decide_and_announce(ABORTED, narration.why_abort_without_ack(self))
        else:
            self.decide_and_announce(COMMITTED, narration.why_commit_without_ack(self))

    def stop_awaiting(self, node: str) -> None:
        self.awaited = [one for one in self.awaited if one != node]

    # Phase 3: the decision

    def decide_and_announce(self, outcome: str, why: Explanation) -> None:
        self.because(why)
        receivers = [one for one in self.followers if one not in self.asked]
        self.decide(outcome)
        self.send(receivers, self.outcome_message(), why)

    @upon(DoCommit, Abort)
    def on_outcome(self, sender: str, message: DoCommit | Abort) -> None:
        """{self} follows the decision of {sender}."""
        outcome = COMMITTED if isinstance(message, DoCommit) else ABORTED
        self.because(narration.why_follow_outcome(self, sender, message, outcome))
        self.decide(outcome)
        if self.protocol.confirm and self.state == COMMITTED:
            self.send(sender, Done(), f"{self.title} has committed", narration.FINAL)

    def decide(self, outcome: str) -> None:
        """Logs the first decision that this node learns, and answers the nodes that have asked."""
        if self.decided:
            return
        self.record(outcome)
        self.awaited, self.followers = [], []
        for one in self.asked:
            self.send(one, self.outcome_message(), narration.why_answer_earlier_inquiry(self, one))
        timers = ("votes", "acks") if self.id == COORDINATOR else ("vote", "acks", "lead", "states")
        self.cancel_timer(*timers, "inquiry", why=f"{self.title} has {outcome}")

    def outcome_message(self) -> DoCommit | Abort:
        return DoCommit() if self.state == COMMITTED else Abort()

    # Recovery

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and asks the other nodes for the outcome."""
        self.state = next((record for record in self.log if record in DONE), LOST)
        if self.decided:
            self.because(narration.why_keep_logged_decision(self))
        elif not self.log:
            # A commit needs “prepared” in every participant's log, and “pre” in the coordinator's.
            self.followers = list(self.others) if self.id == COORDINATOR else []
            self.decide_and_announce(ABORTED, narration.why_abort_with_empty_log(self))
        elif self.mutated("returns-and-decides"):
            outcome = COMMITTED if PRE in self.log else ABORTED
            self.decide_and_announce(outcome, narration.why_decide_from_log(self))
        else:
            self.inquire()

    @timeout("inquiry", title="outcome timeout", countdown=True)
    def on_inquiry_timeout(self) -> None:
        """{self} still does not know the outcome and asks the other nodes again."""
        self.inquire()

    def inquire(self) -> None:
        why = narration.why_inquire(self)
        self.because(why)
        self.broadcast(Inquiry(), why)
        if self.protocol.keep_asking:
            again = f"{self.title} asks again if it receives no answer"
            self.set_timer("inquiry", self.protocol.doubt, why=again)

    @upon(Inquiry)
    def on_inquiry(self, sender: str, inquiry: Inquiry) -> None:
        """{self} receives a question from {sender} and answers with the outcome."""
        if self.decided:
            self.send(
                sender, self.outcome_message(), f"{self.title} has {self.state}", narration.RETURNED
            )
            return
        self.asked = [*(one for one in self.asked if one != sender), sender]
        all_have_restarted = self.state == LOST and len(self.asked) == len(self.others)
        if all_have_restarted and self.protocol.keep_asking:
            # Each asker has restarted undecided, and such a node is never the first to commit.
            self.decide_and_announce(ABORTED, narration.why_abort_after_total_failure(self))
        else:
            self.because(narration.why_answer_later(self, sender))

    # Several transactions

    def on_other_transaction(self, sender: str, message: Message) -> None:
        # A node never votes yes in a transaction that it has skipped or left undecided, so by
        # Commit validity no node commits that transaction.
        outcome = self.outcome_of(message.instance)
        if isinstance(message, Inquiry):
            self.tell_outcome(sender, message, DoCommit() if outcome == COMMITTED else Abort())
        elif isinstance(message, StateReq):
            self.tell_outcome(sender, message, State(outcome))
        elif isinstance(message, CanCommit) and message.instance > self.instance:
            why = narration.why_vote_no_in_doubt(self, message.instance)
            self.because(why)
            self.send_in(message.instance, sender, Vote(NO), why)
            self.send(sender, Inquiry(), why)


class Coordinator(Leader):
    """Collects the votes, sends PreCommit if all votes are yes, and commits after the Acks."""

    per_instance = (*Leader.per_instance, "votes")

    @started
    def on_start(self) -> None:
        """{self} asks every participant whether it can commit."""
        self.ask_for_votes()

    @request("Start a transaction")
    def begin(self) -> None:
        """{self} starts transaction {instance} and asks every participant whether it can commit."""
        if self.can_begin():
            self.begin_instance(self.instance + 1)
            self.ask_for_votes()
        else:
            self.narrate(f"{self.title} has not finished transaction {self.instance} yet.")

    def can_begin(self) -> bool:
        return self.decided

    def ask_for_votes(self) -> None:
        self.awaited = list(self.others)
        self.broadcast(CanCommit(), narration.why_ask_for_votes(self))
        self.set_timer("votes", self.protocol.patience, why=narration.why_wait_for_votes(self))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}: {vote}."""
        if self.state != WORKING:
            self.because(f"{self.title} does not wait for votes any more")
            return
        self.stop_awaiting(sender)
        self.followers = list(self.others)
        if vote.vote == NO:
            self.followers.remove(sender)
            self.decide_and_announce(ABORTED, narration.why_abort_after_no(self, sender))
        elif self.awaited:
            self.because(narration.why_need_more_votes(self))
        else:
            self.cancel_timer("votes", why=f"{self.everybody()} voted yes")
            self.precommit(list(self.others), narration.why_precommit(self))

    @timeout("votes", title="vote timeout", countdown=True)
    def on_vote_timeout(self) -> None:
        """{self} stops waiting for votes and aborts."""
        self.followers = list(self.others)
        self.decide_and_announce(ABORTED, narration.why_abort_without_vote(self))


class Participant(Leader):
    """Votes, follows the coordinator, and takes over if the coordinator is silent for too long."""

    per_instance = (*Leader.per_instance, "heard", "vote", "lead", "states")
    willing: bool = True
    heard: dict[str, str] = {}

    # Phases 1 and 2: voting and preparing to commit

    @started
    def on_start(self) -> None:
        """{self} has finished its part of the transaction and waits for CanCommit."""
        self.set_timer("vote", self.protocol.patience, why=narration.why_wait_for_can_commit(self))

    @request("Vote no")
    def refuse(self) -> None:
        """{self} cannot commit and will vote no."""
        self.willing = False
        self.because(narration.why_refuse(self))

    @upon(CanCommit)
    def on_can_commit(self, sender: str, question: CanCommit) -> None:
        """{self} writes “prepared” to its log and votes yes."""
        if self.state not in (WORKING, ABORTED):
            self.because(narration.why_ignore(self, question))
        elif self.state == WORKING and self.willing:
            self.record(PREPARED)
            self.answer(sender, Vote(YES), narration.why_vote_yes(self))
            self.cancel_timer("vote", why=f"{self.title} has received CanCommit")
            self.reset_takeover_timer()
        else:
            self.answer(sender, Vote(NO), narration.why_vote_no(self))
            self.decide(ABORTED)

    @timeout("vote", title="CanCommit timeout", countdown=True)
    def on_can_commit_timeout(self) -> None:
        """{self} has not received CanCommit in time and aborts."""
        self.because(
            f"{self.title} has not voted yet, so no node can have committed", narration.ALONE
        )
        self.decide(ABORTED)

    @upon(PreCommit)
    def on_precommit(self, sender: str, message: PreCommit) -> None:
        """{self} learns from {sender} that all participants have voted yes."""
        if self.state not in (PREPARED, PRE):
            self.because(narration.why_ignore(self, message))
            return
        self.record(PRE)
        self.answer(sender, Ack(), narration.why_confirm_precommit(self))
        self.reset_takeover_timer()

    def answer(self, coordinator: str, reply: Vote | Ack, why: Explanation) -> None:
        self.because(why)
        self.send(coordinator, reply, why)

    # The termination protocol. Timeouts elect the new coordinator: the first participant whose
    # timeout expires takes over, and if two have taken over, the one with the lower id continues.

    def reset_takeover_timer(self) -> None:
        """The timeout is longer for higher numbers, so that the lowest live participant leads."""
        ticks = self.protocol.doubt + self.protocol.patience * (self.index - 1)
        self.set_timer("lead", ticks, why=narration.why_wait_for_coordinator(self))

    @timeout("lead", title="takeover timeout", countdown=True)
    def on_takeover_timeout(self) -> None:
        """{self} takes over as the new coordinator and asks the others for their states."""
        if self.mutated("timers-alone"):
            outcome = COMMITTED if self.state == PRE else ABORTED
            self.decide_and_announce(outcome, narration.why_decide_alone(self))
            return
        why = narration.why_take_over(self)
        self.because(why)
        self.heard, self.awaited = {}, [one for one in self.others if one != COORDINATOR]
        self.send(self.awaited, StateReq(), why)
        if self.awaited:
            self.set_timer(
                "states", self.protocol.patience, why=narration.why_wait_for_states(self)
            )
        else:
            self.apply_termination_rule()

    @upon(StateReq)
    def on_state_request(self, sender: str, question: StateReq) -> None:
        """{self} tells {sender} its state."""
        has_taken_over = bool(self.awaited or self.followers)
        if has_taken_over and self.id < sender:
            self.because(narration.why_keep_leading(self, sender))
            return
        why = narration.why_report_state(self, sender)
        # This node follows the sender, and gives up any takeover of its own.
        self.awaited, self.followers = [], []
        self.cancel_timer("states", "acks", why=why)
        self.send(sender, State(self.state), why, narration.TERMINATION)
        if self.state in (PREPARED, PRE):
            self.reset_takeover_timer()

    @upon(State)
    def on_state(self, sender: str, state: State) -> None:
        """{self} applies the termination rule if the state of {sender} is the last one missing."""
        self.because(narration.why_note_state(self, sender, state))
        if sender not in self.awaited or self.decided:
            return
        if sender in self.heard:  # a duplicate must not count as the Ack that this node awaits
            return
        self.heard[sender] = state.what
        self.stop_awaiting(sender)
        if self.awaited:
            self.because(narration.why_need_more_states(self))
        else:
            self.cancel_timer("states", why="all other participants have answered")
            self.apply_termination_rule()

    @timeout("states", title="state timeout", countdown=True)
    def on_state_timeout(self) -> None:
        """{self} stops waiting for answers and applies the termination protocol."""
        self.awaited = []
        self.apply_termination_rule()

    def apply_termination_rule(self) -> None:
        self.followers = [one for one in self.others if one in self.heard]
        states = {self.state, *self.heard.values()}
        in_doubt = [one for one in self.followers if self.heard[one] == PREPARED]
        if COMMITTED in states:
            self.decide_and_announce(COMMITTED, narration.why_adopt_commit())
        elif ABORTED in states or WORKING in states:
            self.decide_and_announce(ABORTED, narration.why_adopt_abort())
        elif PRE not in states:
            self.decide_and_announce(ABORTED, narration.why_abort_without_precommit(self))
        elif in_doubt:
            self.precommit(in_doubt, narration.why_repeat_precommit(self, in_doubt))
        else:
            self.decide_and_announce(COMMITTED, narration.why_commit_after_takeover(self))

    # Several transactions

    def begin_instance(self, number: int) -> None:
        """A refusal that came after the yes vote applies to the next transaction."""
        self.willing = self.willing or PREPARED not in self.log
        if self.asked:
            # The askers may not ask again. A participant that leaves undecided has not voted.
            self.decide(ABORTED)
        super().begin_instance(number)

    def on_later_instance(self, sender: str, message: Message) -> None:
        """A participant that is asked about a transaction before CanCommit needs its timeout."""
        super().on_later_instance(sender, message)
        if self.state == WORKING and isinstance(message, (Inquiry, StateReq, PreCommit)):
            self.on_start()
