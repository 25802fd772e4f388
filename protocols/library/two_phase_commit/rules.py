"""Two-phase commit: its messages, and the rules of the coordinator and the participants.

The message Vote, and `Site` with a node's log and state, are in `services/atomic_commitment.py`.
The handlers are about one transaction; `services/transactions.py` keeps the logs of the others.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, recovered, request, started, timeout, upon

from .._shared.commit.atomic_commitment import (
    ABORTED,
    COMMITTED,
    COORDINATOR,
    DONE,
    NO,
    PREPARED,
    VERB,
    WORKING,
    YES,
    ForCommit,
    Vote,
)
from .._shared.commit.transactions import TransactionSite
from . import narration

if TYPE_CHECKING:
    from . import TwoPhaseCommit

END = "end"  # the log record that all participants have confirmed the decision
WRITE = 1  # ticks that the coordinator needs to write its decision to disk
UNLIMITED = 0  # as the number of attempts to learn the decision


class Prepare(ForCommit, says="Can you commit the transaction?"):
    """The coordinator asks a participant whether it can commit."""


class Decision(Message, label="{decision}", tint="decision", says="The decision is to {decision}"):
    """A node that knows the decision, commit or abort, tells a participant."""

    decision: str


class Ack(Message, says="I have logged the decision"):
    """A participant confirms to the coordinator that the decision is in its log."""


class DecisionReq(Message, label="Decision?", says="What is the decision?"):
    """A participant that has voted yes asks another node for the missing decision."""


class Member(TransactionSite["TwoPhaseCommit"]):
    """The coordinator or a participant: both remember the decisions of earlier transactions."""

    def on_other_transaction(self, sender: str, message: Message) -> None:
        # A node never votes yes in a transaction that it has skipped or left undecided, so by
        # Commit validity no node commits that transaction.
        if isinstance(message, DecisionReq):
            self.tell_outcome(sender, message, Decision(VERB[self.outcome_of(message.instance)]))


class Coordinator(Member):
    """Collects the votes, decides, and sends the decision to the participants."""

    per_instance = ("votes", "unconfirmed", "written")
    votes: dict[str, str] = {}
    unconfirmed: list[str] = []

    # Phase 1: voting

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
        """Whether the decision has been sent. The next transaction does not wait for the Acks."""
        all_refused = list(self.votes.values()).count(NO) == len(self.others)
        was_sent = self.state in self.log and (bool(self.unconfirmed) or END in self.log)
        return was_sent or all_refused or self.abort_is_presumed()

    def ask_for_votes(self) -> None:
        self.broadcast(Prepare(), narration.why_prepare(self))
        self.set_timer("votes", self.protocol.patience, why=narration.why_wait_for_votes(self))

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}: {vote}."""
        if self.decided:
            self.because(narration.why_ignore_late_vote(self))
            return
        self.votes[sender] = vote.vote
        all_have_voted = len(self.votes) == len(self.others)
        if vote.vote == NO:
            self.decide(ABORTED, narration.why_abort_after_no(self, sender))
        elif all_have_voted:
            self.decide(COMMITTED, narration.why_commit(self))
        else:
            self.because(narration.why_need_more_votes(self))

    @timeout("votes", title="vote timeout", countdown=True)
    def on_vote_timeout(self) -> None:
        """{self} stops waiting for votes and decides."""
        if self.mutated("silence-is-yes"):
            self.decide(COMMITTED, narration.why_commit_without_vote(self))
        else:
            self.decide(ABORTED, narration.why_abort_without_vote(self))

    # Phase 2: the decision

    def decide(self, decision: str, why: Explanation) -> None:
        """Logs the decision, by default a tick before sending it, so that a crash can intervene."""
        self.because(why)
        self.state = decision
        self.cancel_timer("votes", why=narration.why_stop_vote_timer(self))
        if self.mutated("tells-first"):
            self.announce_decision()
        else:
            self.log_decision()
        if self.protocol.instant and not self.mutated("tells-first"):
            self.announce_decision()
        else:
            self.set_timer("written", WRITE, why=narration.why_wait_for_log(self))

    @timeout("written", title="send timer")
    def on_log_written(self) -> None:
        """{self} has written its decision to its log and sends the decision."""
        self.because(narration.why_finish_log_write(self))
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
        self.send_decision(may_be_prepared, narration.why_announce(self, may_be_prepared))

    def send_decision(self, participants: Sequence[str], why: Explanation) -> None:
        self.send(participants, Decision(VERB[self.state]), why)
        self.unconfirmed = [] if self.abort_is_presumed() else list(participants)

    def abort_is_presumed(self) -> bool:
        """Whether the decision is an abort that needs neither a log record nor an Ack."""
        return self.protocol.presume and self.state == ABORTED

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives the confirmation of {sender}."""
        # A participant that has asked for the decision can confirm it before the announcement.
        is_last = self.unconfirmed == [sender]
        self.unconfirmed = [one for one in self.unconfirmed if one != sender]
        if is_last and END not in self.log:
            self.log.append(END)
            self.because(narration.why_forget(self, sender))
        else:
            self.because(narration.why_count_ack(self))

    # Termination and recovery

    @upon(DecisionReq)
    def on_decision_request(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        if self.decided:
            self.send(sender, Decision(VERB[self.state]), narration.why_answer_as_coordinator(self))
        else:
            self.because(narration.why_no_decision_yet(self, sender))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its log."""
        self.state = next((record for record in self.log if record in DONE), WORKING)
        if END in self.log:
            self.because(narration.why_nothing_left(self))
        elif self.decided:
            why = narration.why_repeat_decision(self)
            self.because(why)
            self.send_decision(self.others, why)
        elif self.protocol.presume:
            self.state = ABORTED
            self.because(narration.why_presume_abort(self))
        else:
            self.decide(ABORTED, narration.why_abort_without_record(self))


class Participant(Member):
    """Votes, and follows the decision of the coordinator after a yes vote."""

    per_instance = ("questions", "prepare", "decision")
    willing: bool = True
    questions: int = 0

    # Phase 1: voting

    @started
    def on_start(self) -> None:
        """{self} has finished its part of the transaction and waits for Prepare."""
        self.set_timer("prepare", self.protocol.patience, why=narration.why_wait_for_prepare(self))

    @request("Vote no")
    def refuse(self) -> None:
        """{self} cannot commit and will vote no."""
        self.willing = False
        self.because(narration.why_refuse(self))

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} writes “prepared” to its log and votes yes."""
        if self.state in (PREPARED, COMMITTED):
            self.because(narration.why_ignore_second_prepare(self))
        elif self.state == WORKING and self.willing:
            self.record(PREPARED)
            self.cancel_timer("prepare", why=f"{self.title} has received Prepare")
            self.vote(YES, narration.why_vote_yes(self))
            self.set_timer(
                "decision", self.protocol.doubt, why=narration.why_wait_for_decision(self)
            )
        else:
            self.vote(NO, narration.why_vote_no(self))
            self.decide(ABORTED)

    def vote(self, vote: str, why: Explanation) -> None:
        self.because(why)
        self.send(COORDINATOR, Vote(vote), why)

    @timeout("prepare", title="Prepare timeout", countdown=True)
    def on_prepare_timeout(self) -> None:
        """{self} has not received Prepare in time and aborts."""
        self.because(narration.why_abort_without_prepare(self))
        self.decide(ABORTED)

    # Phase 2: the decision

    @upon(Decision)
    def on_decision(self, sender: str, decision: Decision) -> None:
        """{self} receives the decision from {sender}: {decision}."""
        outcome = COMMITTED if decision.decision == VERB[COMMITTED] else ABORTED
        self.because(narration.why_follow_decision(self, sender, outcome))
        self.decide(outcome)
        abort_is_presumed = self.protocol.presume and self.state == ABORTED
        if self.protocol.acks and sender == COORDINATOR and not abort_is_presumed:
            self.send(sender, Ack(), narration.why_confirm(self))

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
            self.because(narration.why_abort_in_doubt(self))
            self.decide(ABORTED)
        else:
            self.ask_for_decision(narration.why_ask_after_timeout(self))

    def ask_for_decision(self, why: Explanation) -> None:
        self.because(why)
        is_unlimited = self.protocol.tries == UNLIMITED
        # Without a limit, a count that stops at 2 keeps the states finite for the searches.
        self.questions = min(self.questions + 1, 2) if is_unlimited else self.questions + 1
        self.broadcast(DecisionReq(), why.why, narration.HELPING)
        if is_unlimited or self.questions < self.protocol.tries:
            self.set_timer("decision", self.protocol.doubt, why=narration.why_wait_for_answer(self))

    @upon(DecisionReq)
    def on_decision_request(self, sender: str, question: DecisionReq) -> None:
        """{self} receives a question from {sender} and answers with the decision."""
        if self.state == WORKING:
            self.because(narration.why_abort_when_asked(self, sender))
            self.decide(ABORTED)
        if self.decided:
            self.send(sender, Decision(VERB[self.state]), narration.why_answer_as_participant(self))
        else:
            self.because(narration.why_cannot_help(self, sender))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its log."""
        self.state = self.log[-1] if self.log else WORKING
        if self.state == PREPARED:
            self.ask_for_decision(narration.why_ask_after_restart(self))
        elif self.state == WORKING:
            self.because(narration.why_abort_after_restart(self))
            self.decide(ABORTED)
        else:
            self.because(narration.why_keep_logged_decision(self))

    # Several transactions

    def begin_instance(self, number: int) -> None:
        """A refusal that came after the yes vote applies to the next transaction."""
        self.willing = self.willing or PREPARED not in self.log
        super().begin_instance(number)

    def on_other_transaction(self, sender: str, message: Message) -> None:
        if isinstance(message, Prepare) and message.instance > self.instance:
            why = narration.why_vote_no_in_doubt(self, message.instance)
            self.because(why)
            self.send_in(message.instance, sender, Vote(NO), why)
            self.send(sender, DecisionReq(), narration.why_ask_before_voting(self))
        else:
            super().on_other_transaction(sender, message)
