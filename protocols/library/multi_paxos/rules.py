"""Multi-Paxos: its messages, and the fields and handlers of a replica."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from .._shared.paxos import paxos_acceptors, paxos_ballots
from .._shared.paxos.paxos_acceptors import PROMISE, REFUSAL, VOTE, Nack
from .._shared.paxos.paxos_ballots import Vote
from . import narration

if TYPE_CHECKING:
    from . import MultiPaxos

NO_OP = "no-op"
IDLE, ASKING, LEADING = "idle", "asking", "leading"


class Prepare(
    Message,
    label="Prepare ballot {ballot} from slot {first}",
    tint="ballot",
    says="Will you promise to ignore all ballots below {ballot}?",
):
    """Phase 1: a replica starts a ballot for this slot and all later slots."""

    ballot: int
    first: int


class Promise(Message, label="Promise for ballot {ballot}", tint="ballot", reply=True):
    """A replica promises to ignore lower ballots, and reports its accepted values by slot."""

    ballot: int
    votes: dict[int, Vote]


class Accept(
    Message,
    label="Accept {value} in slot {slot}",
    tint="ballot",
    says="Will you accept command {value} in slot {slot}?",
):
    """Phase 2: the leader proposes a command for a slot, and says which slots are chosen."""

    ballot: int
    slot: int
    value: str
    upto: int  # all slots up to this one are chosen


class Accepted(Message, label="Accepted slot {slot}", tint="ballot", reply=True):
    """A replica has accepted the command for a slot; it also asks for a command that it missed."""

    ballot: int
    slot: int
    lacks: int  # 0 if the replica knows all slots that the leader called chosen


class Commit(
    Message, label="Commit {value} in slot {slot}", says="Command {value} is chosen in slot {slot}"
):
    """The leader announces which command is chosen in a slot."""

    slot: int
    value: str


class Heartbeat(
    Message, label="heartbeat", tint="ballot", says="I still lead with ballot {ballot}", quiet=True
):
    """With a leader timeout, the leader regularly says that it runs and which slots are chosen."""

    ballot: int
    upto: int


class Missing(
    Message, label="lacks slot {slot}", says="I do not know the command of slot {slot}", reply=True
):
    """A replica answers a heartbeat if it does not know all chosen commands."""

    slot: int


class Replica(Node["MultiPaxos"]):
    """Accepts commands and executes the chosen ones; one replica leads and proposes commands."""

    chips: ClassVar[tuple[str, ...]] = ("phase", "executed")
    display: ClassVar[dict[str, str]] = {"executed": "list", "accepts": "senders"}
    executed: list[str] = []
    chosen: dict[int, str] = {}
    accepted: dict[int, Vote] = durable({})
    asked: dict[int, list[Vote]] = ghost({})
    votes: dict[int, list[Vote]] = ghost({})
    learnt: dict[int, str] = ghost({})
    phase: str = IDLE
    leader: str | None = None
    promised: int = durable(0)
    ballot: int = durable(0)
    waiting: list[str] = []
    promises: dict[str, dict[int, Vote]] = {}
    asking_for: dict[int, str] = {}
    accepts: dict[int, list[str]] = {}

    @started
    def on_start(self) -> None:
        """{self} starts."""
        self.reset_leader_timer()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its promise and its accepted values from disk."""
        if self.mutated("forgets-promise"):
            self.because(narration.why_forget_promise(self))
            self.promised = 0
        self.reset_leader_timer()

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self}, the leader, proposes command {command} in the first free slot."""
        if self.phase == LEADING:
            slot = max(self.asking_for, default=self.known()) + 1
            self.narrate(f"{self.title}, the leader, proposes command {command} in slot {slot}.")
            self.propose(slot, command, narration.why_use_free_slot(self, slot, command))
        elif self.phase == IDLE and self.leader not in (None, self.id):
            self.because(narration.why_reject_command(self, command))
        else:
            self.waiting.append(command)
            self.because(narration.why_keep_command(self, command))
            if self.phase == IDLE:
                self.start_ballot(narration.why_no_leader(self, command))

    @request("Take over")
    def take_over(self) -> None:
        """{self} wants to become the leader and starts ballot {ballot}."""
        if self.phase == LEADING:
            self.narrate(f"{self.title} is already the leader.")
        else:
            self.start_ballot(f"the user has asked {self.title} to become the leader")

    # Phase 1: once, for all slots whose commands the new leader does not know

    def start_ballot(self, why: str) -> None:
        """The replica promises its own ballot first."""
        highest_known = max(self.ballot, self.promised)
        self.ballot = paxos_ballots.next_ballot(self.index, self.protocol.n, highest_known)
        self.phase, self.leader, self.asking_for, self.accepts = ASKING, self.id, {}, {}
        first = self.known() + 1
        self.promised, self.promises = self.ballot, {self.id: self.accepted_from(first)}
        self.because(narration.why_start_ballot(self, why))
        self.broadcast(Prepare(self.ballot, first), narration.why_prepare(self, why, first))
        self.cancel_timer("leader", why=f"{self.title} wants to lead itself")
        self.reset_retry_timer()

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} promises {sender} to ignore all ballots below {ballot}."""
        if prepare.ballot <= self.promised:
            self.refuse(sender, prepare.ballot, PROMISE)
            return
        why = narration.why_promise(self, prepare.ballot)
        self.promised = prepare.ballot
        self.become_follower(sender)
        self.because(why)
        self.send(sender, Promise(prepare.ballot, self.accepted_from(prepare.first)), why)

    def accepted_from(self, first: int) -> dict[int, Vote]:
        return {slot: vote for slot, vote in self.accepted.items() if slot >= first}

    @upon(Promise)
    def on_promise(self, sender: str, promise: Promise) -> None:
        """{self} receives a promise from {sender} for ballot {ballot}."""
        if promise.ballot != self.ballot or self.phase != ASKING:
            self.because(f"{self.title} needs no more promises for ballot {promise.ballot}")
            return
        self.promises[sender] = dict(promise.votes)
        self.because(narration.why_count_promise(self))
        if len(self.promises) >= self.protocol.majority:
            self.become_leader()

    def become_leader(self) -> None:
        """Finishes the slots that the promises report, then proposes the waiting commands."""
        self.phase = LEADING
        self.narrate(f"{self.title} becomes the leader with ballot {self.ballot}.")
        self.cancel_timer("retry", why=f"{self.title} has promises from a majority")
        reports = self.promises.values()
        last = max(set(self.chosen).union(*reports), default=0)
        if self.mutated("ignores-accepted"):
            last = self.known()
        for slot in range(self.known() + 1, last + 1):
            if slot in self.chosen:  # perhaps in a higher ballot, which no promise reports
                self.propose(slot, self.chosen[slot], narration.why_propose_chosen(self, slot))
            elif highest := paxos_ballots.reported_vote(votes.get(slot) for votes in reports):
                _ballot, value = highest
                self.propose(slot, value, narration.why_propose_again(self, slot, value))
            else:
                self.propose(slot, NO_OP, narration.why_fill_gap(self, slot))
        for slot, command in enumerate(self.waiting, last + 1):
            self.propose(slot, command, narration.why_propose_waiting(self, command))
        self.waiting = []
        self.set_heartbeat_timer()

    def become_follower(self, leader: str) -> None:
        self.reset_leader_timer()
        if (self.phase, self.leader) == (IDLE, leader):
            return
        if self.phase != IDLE:
            self.cancel_timer("retry", "heartbeat", why=narration.why_stop_retrying(self, leader))
        self.phase, self.leader, self.waiting = IDLE, leader, []
        self.promises, self.asking_for, self.accepts = {}, {}, {}

    # Phase 2: for each slot

    def propose(self, slot: int, value: str, why: Explanation) -> None:
        """The leader accepts its own proposal first."""
        self.asking_for[slot], self.accepts[slot] = value, [self.id]
        self.asked.setdefault(slot, []).append((self.ballot, value))
        self.accept(self.ballot, slot, value)
        self.send_accept(self.others, slot, why)

    def send_accept(self, to: Sequence[str], slot: int, why: Explanation) -> None:
        self.send(to, Accept(self.ballot, slot, self.asking_for[slot], self.known()), why)
        if self.is_oldest_open(slot):  # later slots must not postpone its retry
            self.reset_retry_timer()

    @upon(Accept)
    def on_accept(self, sender: str, accept: Accept) -> None:
        """{self} accepts command {value} in slot {slot}."""
        if accept.ballot >= self.promised:
            self.promised = accept.ballot
            self.become_follower(sender)
        elif self.mutated("skips-promise"):
            pass  # accepts in spite of its promise
        else:
            self.refuse(sender, accept.ballot, VOTE)
            return
        self.accept(accept.ballot, accept.slot, accept.value)
        lacks = self.learn_up_to(accept.upto, accept.ballot)
        why = narration.why_vote(self, accept, lacks)
        self.because(why)
        self.send(sender, Accepted(accept.ballot, accept.slot, lacks), why)

    def accept(self, ballot: int, slot: int, value: str) -> None:
        self.accepted[slot] = vote = (ballot, value)
        if vote not in self.votes.setdefault(slot, []):
            self.votes[slot].append(vote)

    @upon(Accepted)
    def on_accepted(self, sender: str, accepted: Accepted) -> None:
        """{self} receives a vote from {sender} for slot {slot}."""
        if accepted.ballot != self.ballot or self.phase != LEADING:
            self.because(f"{self.title} no longer leads ballot {accepted.ballot}")
            return
        if accepted.lacks:
            self.send_missed(sender, accepted.lacks)
        slot = accepted.slot
        if slot not in self.accepts:  # the vote is for the other copy of a twin
            self.because(f"{self.title} has proposed nothing for slot {slot}")
            return
        voters, value = self.accepts[slot], self.asking_for[slot]
        if sender not in voters:
            voters.append(sender)
        why = narration.why_count_vote(self, slot)
        self.because(why)
        if slot not in self.chosen and len(voters) >= self.protocol.majority:
            self.narrate(f"{self.title} learns that command {value} is chosen in slot {slot}.")
            was_oldest = self.is_oldest_open(slot)
            self.learn(slot, value)
            if self.protocol.commits:
                self.broadcast(Commit(slot, value), why)
            if not self.open_slots():
                self.cancel_timer("retry", why=narration.why_all_chosen(self))
            elif was_oldest:
                self.reset_retry_timer()

    def open_slots(self) -> list[int]:
        """The slots in which this replica has proposed a command that is not chosen yet."""
        return sorted(self.asking_for.keys() - self.chosen.keys())

    def is_oldest_open(self, slot: int) -> bool:
        """Tells whether the retry timer belongs to this slot."""
        return self.open_slots()[:1] == [slot]

    # Learning and executing

    @upon(Commit)
    def on_commit(self, sender: str, commit: Commit) -> None:
        """{self} learns that command {value} is chosen in slot {slot}."""
        # Phase 1 has found every choice of a lower ballot, so any other choice is of a higher one.
        expected = self.chosen.get(commit.slot) or self.asking_for.get(commit.slot)
        self.learn(commit.slot, commit.value)
        if self.phase == LEADING and commit.value != expected:
            self.because(narration.why_yield_to_choice(self, commit))
            self.become_follower(sender)

    def learn(self, slot: int, value: str) -> None:
        """Executes the chosen commands in the order of their slots, up to the first hole."""
        if slot in self.chosen:
            self.because(narration.why_already_known(self, slot, value))
            return
        self.chosen[slot] = value
        self.learnt.setdefault(slot, value)
        ready = [self.chosen[one] for one in range(len(self.executed) + 1, self.known() + 1)]
        if self.mutated("skips-holes"):
            ready = [value]
        self.executed += ready
        self.because(narration.why_execute(self, slot, ready))

    def learn_up_to(self, upto: int, leaders_ballot: int) -> int:
        """The leader says that these slots are chosen. Returns the first unknown one, or 0.

        Relies on an invariant that `become_leader` and `on_commit` keep: in a slot whose command
        a leader knows, its ballot never proposes another command.
        """
        for slot in range(self.known() + 1, upto + 1):
            ballot, value = self.accepted.get(slot, (0, ""))
            if slot not in self.chosen and ballot == leaders_ballot:
                self.learn(slot, value)
        return self.known() + 1 if self.known() < upto else 0

    def send_missed(self, follower: str, first: int) -> None:
        """By Agreement, a chosen command is final, so these messages may arrive at any time."""
        for slot in range(first, self.known() + 1):
            commit = Commit(slot, self.chosen[slot])
            self.send(follower, commit, narration.why_send_missed(self, follower, first))

    def known(self) -> int:
        """The last slot up to which this replica knows every chosen value."""
        return next(slot - 1 for slot in range(1, len(self.chosen) + 2) if slot not in self.chosen)

    # Refusals and timeouts

    def refuse(self, sender: str, ballot: int, rule: str) -> None:
        why = paxos_acceptors.why_refuse(self.title, self.promised, ballot)
        self.because(why, rule)
        self.narrate(f"{self.title} refuses ballot {ballot} of {self.name_of(sender)}.")
        self.send(sender, Nack(ballot, self.promised), why, REFUSAL)

    @upon(Nack)
    def on_nack(self, sender: str, nack: Nack) -> None:
        """{self} gives up its ballot, because {sender} has promised ballot {promised}."""
        self.promised = max(self.promised, nack.promised)
        # The refusal of a late or duplicated Prepare names this replica's own ballot.
        if self.phase == IDLE or nack.promised <= self.ballot:
            self.because(narration.why_ignore_nack(self, sender, nack))
            return
        self.because(narration.why_give_up(self, sender, nack))
        ballot_owner = self.everyone[(nack.promised - 1) % self.protocol.n]
        self.become_follower(ballot_owner)

    @timeout("retry", title="retry timer", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} resends the proposals that no majority has accepted yet."""
        if self.phase == ASKING:
            self.start_ballot(f"no majority answered {self.title} in ballot {self.ballot}")
            return
        for slot in self.open_slots():  # the same commands, as Ballot uniqueness requires
            silent = [one for one in self.others if one not in self.accepts[slot]]
            self.send_accept(silent, slot, narration.why_ask_again(self, slot))

    def reset_retry_timer(self) -> None:
        self.set_timer("retry", self.protocol.wait, why=narration.why_wait_for_majority(self))

    # Watching the leader, only with a leader timeout

    def reset_leader_timer(self) -> None:
        if ticks := self.protocol.t:
            self.set_timer("leader", ticks, 2 * ticks, narration.why_watch_leader(self))

    @timeout("leader", title="leader timeout", countdown=True)
    def on_leader_timeout(self) -> None:
        """{self} hears from no leader and starts ballot {ballot}."""
        self.start_ballot(narration.why_leader_silent(self))

    def set_heartbeat_timer(self) -> None:
        if ticks := self.protocol.t:
            self.set_timer("heartbeat", ticks // 2, why="the other replicas watch the leader")

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, sends a heartbeat to the other replicas."""
        self.broadcast(Heartbeat(self.ballot, self.known()), narration.why_heartbeat(self))
        self.set_heartbeat_timer()

    @upon(Heartbeat)
    def on_heartbeat(self, sender: str, heartbeat: Heartbeat) -> None:
        """{self} learns that {sender} still leads."""
        if heartbeat.ballot < self.promised:
            self.refuse(sender, heartbeat.ballot, PROMISE)
            return
        self.promised = heartbeat.ballot
        self.because(narration.why_hear_leader(self, sender))
        self.become_follower(sender)
        if lacks := self.learn_up_to(heartbeat.upto, heartbeat.ballot):
            self.send(sender, Missing(lacks), narration.why_ask_for_missed(self, lacks))

    @upon(Missing)
    def on_missing(self, sender: str, missing: Missing) -> None:
        """{self} sends {sender} the chosen commands that it knows from slot {slot} on."""
        self.send_missed(sender, missing.slot)
