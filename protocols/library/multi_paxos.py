"""A stable leader runs phase 1 of Paxos once, so each command needs only phase 2.

## The idea

Several replicas must execute the same commands in the same order, although replicas can crash and
messages can get lost. Multi-Paxos gives each command a numbered slot in a log, and uses one
instance of Paxos for each slot. Both phases of Paxos together take four message delays. Multi-Paxos
lets one leader run phase 1 for all slots together, so that each command takes only the two message
delays of phase 2.

## Becoming the leader

A replica that wants to lead starts a new ballot and sends Prepare for all slots whose commands the
replica does not know yet. Each other replica answers with a Promise, which reports the commands
that the replica has already accepted, with their slots and ballots. A replica with promises from a
majority, its own promise included, becomes the leader.

A new leader first finishes the work of earlier leaders. If the promises report commands for a slot,
the new leader proposes the command that was accepted in the highest ballot. If the promises report
no command for a slot but report one for a later slot, the new leader fills the empty slot with
no-op, a command that does nothing. New commands go into the slots after the last reported slot.

## Why no chosen command is lost

Two majorities always have at least one replica in common. If a command has been chosen in slot 3,
every majority of the replicas therefore includes a replica that has accepted the command. A new
leader needs promises from a majority, so at least one promise reports the chosen command, and the
new leader proposes the same command for slot 3 again.

## Choosing and executing commands

The leader sends each new command with its slot number in an Accept message, and the other replicas
answer with Accepted. A command is chosen when a majority of the replicas, the leader included, has
accepted the command in the same ballot. The leader then announces the chosen command in a Commit
message. If Commit messages are turned off, the leader's next Accept message says up to which slot
all commands are chosen.

Commands can be chosen out of order, but every replica executes the commands in the order of the
slots. A replica that does not know the command of one slot waits before it executes the commands of
later slots. The log of a replica in Multi-Paxos may therefore have holes, which are slots without a
known command, while a log in Raft never has holes.

## What Multi-Paxos costs and tolerates

With n replicas, the first command of a leader takes 4(n − 1) messages, because the leader has to
run phase 1 first. Each further command of the same leader takes 2(n − 1) messages, and another n −
1 if the leader sends Commit messages. Multi-Paxos tolerates the crash of a minority of the
replicas: of three replicas, one may crash. Each replica saves its promise, its accepted commands
and its last ballot number to disk.

In this simulation, no replica watches the leader: a replica tries to become the leader only when
you choose “Take over” or submit a command to a replica that knows no leader. A leader gives up when
another replica refuses its ballot, and clients then have to submit the leader's unfinished commands
again.

## What to look for

- A new leader fills a hole in the log with no-op, a command that does nothing.
- A command that only one other replica has accepted survives the crash of the leader if that
  replica reports the command to the new leader.
- In the scenarios with a deliberate bug, a replica ignores one rule of Multi-Paxos, and a safety
  property is violated.
- The fields “asked”, “votes” and “learnt” are history variables: only the property checks read
  them.

## Sources

- L. Lamport: Paxos Made Simple. ACM SIGACT News 32(4), 2001. Section 3.
  https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
- R. van Renesse, D. Altinbuken: Paxos Made Moderately Complex. ACM Computing Surveys 47(3), 2015.
  https://doi.org/10.1145/2673577
- T. Chandra, R. Griesemer, J. Redstone: Paxos Made Live: An Engineering Perspective. PODC, 2007.
  https://doi.org/10.1145/1281100.1281103
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import chain
from typing import ClassVar, Final

from protocols.kernel import (
    FINAL,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    durable,
    faults,
    formula,
    ghost,
    listed,
    liveness,
    param,
    recovered,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
)
from protocols.services import paxos_ballots, quorums
from protocols.services.paxos_acceptors import (
    ABANDON,
    CHOSEN,
    MAJORITY,
    PROMISE,
    REFUSAL,
    VOTE,
    Nack,
    count_promises,
    count_votes,
    why_abandon,
    why_accept,
    why_broken_promise,
    why_promise,
    why_refuse,
)
from protocols.services.paxos_ballots import Vote
from protocols.services.shortened_lists import all_or_named, listed_or_counted

NO_OP = "no-op"
CHOSEN_ROW = "Chosen"  # in the view, under the rows of the replicas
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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The reported values in words."""
        found = [f"command {value} in slot {slot}" for slot, (_, value) in dict(self.votes).items()]
        votes = f"accepted {listed(found)}" if found else "no accepted command to report"
        return f"I promise to ignore all ballots below {self.ballot}; I have {votes}"

    def drawn_as(self, sending: Sending) -> Arrow:
        arrow = super().drawn_as(sending)
        found = [f"{value} in slot {slot}" for slot, (_, value) in dict(self.votes).items()]
        reported = found[0] if len(found) == 1 else f"{len(found)} commands"
        return arrow._replace(label=f"Promise, reports {reported}") if found else arrow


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The missing slot is mentioned only if there is one."""
        lacks = f"; I do not know the command of slot {self.lacks}" if self.lacks else ""
        return f"I have accepted your command for slot {self.slot}{lacks}"

    def drawn_as(self, sending: Sending) -> Arrow:
        arrow = super().drawn_as(sending)
        lacks = f", lacks slot {self.lacks}" if self.lacks else ""
        return arrow._replace(label=arrow.label + lacks)


class Commit(
    Message, label="Commit {value} in slot {slot}", says="Command {value} is chosen in slot {slot}"
):
    """The leader announces which command is chosen in a slot."""

    slot: int
    value: str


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

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and reads its promise and its accepted values from disk."""
        if self.mutated("forgets-promise"):
            self.because(why_forget_promise(self))
            self.promised = 0

    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command: str) -> None:
        """{self} keeps command {command} until it is the leader."""
        if self.phase == LEADING:
            slot = max(self.asking_for, default=self.known()) + 1
            self.narrate(f"{self.title}, the leader, proposes command {command} in slot {slot}.")
            self.propose(slot, command, why_use_free_slot(self, slot, command))
        elif self.phase == IDLE and self.leader not in (None, self.id):
            self.because(why_reject_command(self, command))
        else:
            self.waiting.append(command)
            if self.phase == IDLE:
                self.start_ballot(why_no_leader(self, command))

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
        self.because(why_start_ballot(self, why))
        self.broadcast(Prepare(self.ballot, first), why_prepare(self, why, first))
        self.reset_retry_timer()

    @upon(Prepare)
    def on_prepare(self, sender: str, prepare: Prepare) -> None:
        """{self} promises {sender} to ignore all ballots below {ballot}."""
        if prepare.ballot <= self.promised:
            self.refuse(sender, prepare.ballot, PROMISE)
            return
        why = Explanation(why_promise(self.title, self.promised, prepare.ballot), PROMISE)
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
        self.because(why_count_promise(self))
        if len(self.promises) >= self.protocol.majority:
            self.become_leader()

    def become_leader(self) -> None:
        """Finishes the slots that the promises report, then proposes the waiting commands."""
        self.phase = LEADING
        self.narrate(f"{self.title} becomes the leader with ballot {self.ballot}.")
        self.cancel_timer("retry", why=f"{self.title} has promises from a majority")
        reports = self.promises.values()
        last = max((slot for votes in reports for slot in votes), default=self.known())
        if self.mutated("ignores-accepted"):
            last = self.known()
        for slot in range(self.known() + 1, last + 1):
            if highest := paxos_ballots.reported_vote(votes.get(slot) for votes in reports):
                _ballot, value = highest
                self.propose(slot, value, why_propose_again(self, slot, value))
            else:
                self.propose(slot, NO_OP, why_fill_gap(self, slot))
        for slot, command in enumerate(self.waiting, last + 1):
            self.propose(slot, command, why_propose_waiting(self, command))
        self.waiting = []

    def become_follower(self, leader: str) -> None:
        if (self.phase, self.leader) == (IDLE, leader):
            return
        if self.phase != IDLE:
            self.cancel_timer("retry", why=why_stop_retrying(self, leader))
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
        for slot in range(1, accept.upto + 1):
            ballot, value = self.accepted.get(slot, (0, ""))
            if slot not in self.chosen and ballot == accept.ballot:
                self.learn(slot, value)
        lacks = self.known() + 1 if self.known() < accept.upto else 0
        why = why_vote(self, accept, lacks)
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
            for missed in range(accepted.lacks, self.known() + 1):
                commit = Commit(missed, self.chosen[missed])
                self.send(sender, commit, why_send_missed(self, sender, accepted))
        slot = accepted.slot
        voters, value = self.accepts[slot], self.asking_for[slot]
        if sender not in voters:
            voters.append(sender)
        why = why_count_vote(self, slot)
        self.because(why)
        if slot not in self.chosen and len(voters) >= self.protocol.majority:
            self.narrate(f"{self.title} learns that command {value} is chosen in slot {slot}.")
            self.learn(slot, value)
            if self.protocol.commits:
                self.broadcast(Commit(slot, value), why)
            if not self.open_slots():
                self.cancel_timer("retry", why=why_all_chosen(self))

    def open_slots(self) -> list[int]:
        """The slots in which this replica has proposed a command that is not chosen yet."""
        return sorted(self.asking_for.keys() - self.chosen.keys())

    # Learning and executing

    @upon(Commit)
    def on_commit(self, sender: str, commit: Commit) -> None:
        """{self} learns that command {value} is chosen in slot {slot}."""
        self.learn(commit.slot, commit.value)

    def learn(self, slot: int, value: str) -> None:
        """Executes the chosen commands in the order of their slots, up to the first hole."""
        if slot in self.chosen:
            self.because(why_already_known(self, slot, value))
            return
        self.chosen[slot] = value
        self.learnt.setdefault(slot, value)
        ready = [self.chosen[one] for one in range(len(self.executed) + 1, self.known() + 1)]
        if self.mutated("skips-holes"):
            ready = [value]
        self.executed += ready
        self.because(why_execute(self, slot, ready))

    def known(self) -> int:
        """The last slot up to which this replica knows every chosen value."""
        return next(slot - 1 for slot in range(1, len(self.chosen) + 2) if slot not in self.chosen)

    # Refusals and timeouts

    def refuse(self, sender: str, ballot: int, rule: str) -> None:
        why = why_refuse(self.title, self.promised, ballot)
        self.because(why, rule)
        self.narrate(f"{self.title} refuses ballot {ballot} of {self.name_of(sender)}.")
        self.send(sender, Nack(ballot, self.promised), why, REFUSAL)

    @upon(Nack)
    def on_nack(self, sender: str, nack: Nack) -> None:
        """{self} gives up its ballot, because {sender} has promised ballot {promised}."""
        self.promised = max(self.promised, nack.promised)
        if nack.ballot != self.ballot or self.phase == IDLE:
            self.because(why_ignore_nack(self, sender, nack))
            return
        self.because(why_give_up(self, sender, nack))
        ballot_owner = self.everyone[(nack.promised - 1) % self.protocol.n]
        self.become_follower(ballot_owner)

    @timeout("retry", title="retry timer", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} repeats its proposals that no majority has accepted yet."""
        if self.phase == ASKING:
            self.start_ballot(f"no majority answered {self.title} in ballot {self.ballot}")
            return
        for slot in self.open_slots():
            silent = [one for one in self.others if one not in self.accepts[slot]]
            self.send_accept(silent, slot, why_ask_again(self, slot))

    def reset_retry_timer(self) -> None:
        self.set_timer("retry", self.protocol.wait, why=why_wait_for_majority(self))

    # What the page shows of a replica

    def shown_as(self) -> Status:
        """The role with its ballot; a follower with a hole in its log cannot execute."""
        own = f"ballot {self.ballot}"
        if self.phase == LEADING:
            return Status("leader", own, Lasting.HOLDING, f"elected with {own}", own)
        if self.phase == ASKING:
            promises = f"has {len(self.promises)} of {self.protocol.majority} required promises"
            return Status("candidate", own, Lasting.WAITING, promises, own)
        promised = f"ballot {self.promised}" if self.promised else ""
        if len(self.executed) < len(self.chosen):
            return Status(
                "blocked", promised, Lasting.WAITING, f"waits for slot {self.known() + 1}"
            )
        return Status("follower", promised)

    def waits_for(self) -> Waits | None:
        """A replica waits for promises, for votes, or for the value of a missing slot."""
        needed, have = self.protocol.majority, list(self.promises)
        slot = min(self.asking_for.keys() - self.chosen.keys(), default=0)
        if self.phase == LEADING and slot:
            have = self.accepts[slot]
        if self.phase == ASKING or slot:
            silent = tuple(one for one in self.others if one not in have)
            what = f"votes for slot {slot}" if slot else "promises"
            return Waits(f"{needed - len(have)} more of {needed} required {what}", silent)
        missing = f"the command of slot {self.known() + 1}"
        return Waits(missing) if len(self.chosen) > self.known() else None


# Narration: the sentences for the steps above. None of them decides anything.

RULE = "Lamport 2001, §3"
PHASE_1 = f"{RULE}: a new leader runs phase 1 only once, for many slots"
PHASE_2 = f"{RULE}: a leader runs only phase 2 for each new command"
FINISH = f"{RULE}: a new leader proposes the accepted commands again"
FILL = f"{RULE}: a new leader fills empty slots with no-op commands"
IN_ORDER: Final = "Lamport 2001, §3: a replica executes the commands in the order of their slots"


def why_forget_promise(me: Replica) -> Explanation:
    forgotten = f"has forgotten that it promised ballot {me.promised}"
    return Explanation(narration=f"{me.title} restarts and {forgotten}.")


def why_use_free_slot(me: Replica, slot: int, command: str) -> Explanation:
    why = f"{me.title} is the leader and uses slot {slot}, the first free slot"
    return Explanation(f"{why}, for command {command}", PHASE_2)


def why_reject_command(me: Replica, command: str) -> Explanation:
    rejects, leader = f"{me.title} rejects command {command}", me.name_of(me.leader or "")
    return Explanation(narration=f"{rejects}, because the leader is {leader}.")


def why_no_leader(me: Replica, command: str) -> str:
    return f"{me.title} has received command {command} and knows no leader"


def why_start_ballot(me: Replica, cause: str) -> Explanation:
    return Explanation(cause, "", f"{me.title} starts ballot {me.ballot} to become the leader.")


def why_prepare(me: Replica, cause: str, first: int) -> Explanation:
    why = f"{cause}, so {me.title} runs phase 1 for slot {first} and all later slots"
    return Explanation(why, PHASE_1)


def why_count_promise(me: Replica) -> Explanation:
    replicas = [me.name_of(one) for one in me.promises]
    why = count_promises(replicas, me.ballot, me.title, "a leader", me.protocol.majority)
    return Explanation(why, MAJORITY)


def why_propose_again(me: Replica, slot: int, value: str) -> Explanation:
    why = f"a replica has already accepted command {value} in slot {slot}"
    return Explanation(f"{why}, so {me.title} proposes {value} again", FINISH)


def why_fill_gap(me: Replica, slot: int) -> Explanation:
    fills = f"{me.title} fills the slot with a command that does nothing"
    return Explanation(f"no promise reports a command for slot {slot}, so {fills}", FILL)


def why_propose_waiting(me: Replica, command: str) -> Explanation:
    why = f"{me.title} is now the leader and may propose the waiting command {command}"
    return Explanation(why, PHASE_2)


def why_vote(me: Replica, accept: Accept, lacks: int) -> Explanation:
    asks = f"; {me.title} also asks for the missing command of slot {lacks}" if lacks else ""
    if accept.ballot < me.promised:
        return Explanation(why_broken_promise(me.title, me.promised, accept.ballot) + asks)
    return Explanation(why_accept(me.title, accept.ballot, f"command {accept.value}") + asks, VOTE)


def why_send_missed(me: Replica, follower: str, accepted: Accepted) -> Explanation:
    lacking = f"{me.name_of(follower)} does not know the command of slot {accepted.lacks}"
    return Explanation(f"{lacking} and cannot execute later commands without it", IN_ORDER)


def why_count_vote(me: Replica, slot: int) -> Explanation:
    voters = [me.name_of(one) for one in me.accepts[slot]]
    command = f"command {me.asking_for[slot]}"
    why = count_votes(voters, f"{command} in slot {slot}", command, me.protocol.majority)
    return Explanation(why, CHOSEN)


def why_already_known(me: Replica, slot: int, value: str) -> str:
    return f"{me.title} already knows that command {value} is chosen in slot {slot}"


def why_execute(me: Replica, slot: int, commands: list[str]) -> Explanation:
    hole = me.known() + 1
    if not commands:
        why = f"{me.title} does not know the command of slot {hole} yet"
        return Explanation(f"{why}, so the command of slot {slot} has to wait", IN_ORDER)
    executes = f"{me.title} executes {commands_in_words(commands)}"
    if hole < slot:
        return Explanation(f"{executes} of slot {slot} without knowing the command of slot {hole}")
    why = f"{me.title} now knows all commands up to slot {hole - 1}"
    return Explanation(f"{why}, so {executes}", IN_ORDER)


def commands_in_words(values: Sequence[str]) -> str:
    """`command a`, `commands a, b`; nothing if there is none."""
    return f"command{'s' if len(values) > 1 else ''} {', '.join(values)}" if values else ""


def why_ignore_nack(me: Replica, sender: str, nack: Nack) -> Explanation:
    late = f"a late refusal from {me.name_of(sender)} in ballot {nack.ballot}"
    return Explanation(narration=f"{me.title} ignores {late}.")


def why_give_up(me: Replica, sender: str, nack: Nack) -> Explanation:
    return Explanation(why_abandon(me.name_of(sender), nack.promised, me.title, me.ballot), ABANDON)


def why_ask_again(me: Replica, slot: int) -> Explanation:
    lacking = f"no majority has accepted command {me.asking_for[slot]} in slot {slot} yet"
    return Explanation(f"{lacking}, so {me.title} asks again", CHOSEN)


def why_wait_for_majority(me: Replica) -> str:
    return f"{me.title} tries again if no majority answers in time"


def why_all_chosen(me: Replica) -> str:
    return f"all commands that {me.title} has proposed are chosen"


def why_stop_retrying(me: Replica, leader: str) -> str:
    return f"{me.name_of(leader)} has started a higher ballot than {me.title}"


def _newest_leader(replicas: list[Replica]) -> Replica | None:
    """The leader with the highest ballot; an older one may not know yet that it is replaced."""
    leading = (one for one in replicas if one.phase == LEADING)
    return max(leading, key=lambda one: one.ballot, default=None)


def _slot_cells(one: Replica) -> dict[int, Cell]:
    """A command that the replica has learned without accepting it has no ballot."""
    last = max((*one.accepted, *one.chosen), default=0)
    cells = dict.fromkeys(range(1, last + 1), Cell(state=MISSING))
    cells |= {slot: Cell(value, ballot) for slot, (ballot, value) in one.accepted.items()}
    for slot, value in one.chosen.items():
        ballots = (ballot for ballot, voted in one.votes.get(slot, ()) if voted == value)
        cells[slot] = Cell(value, max(ballots, default=None), FINAL)
    return cells


def _all_votes(one: Replica) -> list[tuple[int, Vote]]:
    return [(slot, vote) for slot, votes in one.votes.items() for vote in votes]


class MultiPaxos(Protocol):
    """Each replica is proposer, acceptor and learner; a replica sends no messages to itself."""

    title = "Multi-Paxos"
    family = "Consensus"
    shelf = 27
    timing = Timing.ASYNCHRONOUS
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Replica,)
    layout = "clique"
    messages = (Prepare, Promise, Accept, Accepted, Commit, Nack)

    n: int = param(3, lo=2, hi=7, label="Replicas", help="The number of replicas in the cluster.")
    wait: int = param(
        15, lo=4, hi=90, label="Wait for a majority",
        help=
            "A replica sends its request again if no majority of the replicas answers within this"
            " many ticks.",
    )  # fmt: skip
    commits: bool = switch(
        True, label="Commit messages",
        help="The leader announces each chosen command in a Commit message; if this is off, the "
        "leader's next Accept message says what is chosen.",
    )  # fmt: skip

    mutations = {
        **{
            name: paxos_ballots.MISTAKES[name]
            for name in ("ignores-accepted", "skips-promise", "forgets-promise")
        },
        "skips-holes": Mutation(
            "A replica executes chosen commands without waiting for earlier slots",
            "Slots can be chosen out of order, so replicas can execute commands in "
            "different orders.",
            ("same_order",),
        ),
    }
    cost = formula(
        "messages sent", "4(n−1), and n−1 Commits", source="Lamport 2001",
        given="do=request:r1:submit:command=a@0",
        about="One replica becomes the leader and gets one command chosen",
    )(lambda one: (4 + one.commits) * (one.n - 1))  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the replicas."""
        return quorums.majority(self.n)

    def seats(self) -> list[Seat]:
        """r1 to rn."""
        return [Seat(f"r{i}", Replica, f"R{i}") for i in range(1, self.n + 1)]

    def tolerates(self) -> Budget:
        """A minority of the replicas may crash; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        return Budget(quorums.crashes_tolerated(self.n), faults(Fault.CRASH), free)

    def result_of(self, view: View) -> str:
        """Who leads, and which live replicas have executed the most commands."""
        up = view.up(Replica)
        leader = _newest_leader(up)
        leads = f"{leader.title if leader else 'No live replica'} leads."
        most = max((one.executed for one in up), key=len, default=[])
        if not most:
            return f"{leads} No live replica has executed a command."
        who = all_or_named([one for one in up if one.executed == most], self.n, "replica")
        return f"{leads} {who} executed {listed_or_counted(most, 'command')}."

    @usual_request("submit", "Send a command", "to {node}")
    def command_takers(self, view: View) -> list[Replica] | str:
        """The proposer with the highest ballot, or else a replica that would become one."""
        running = view.up(Replica)
        if active := [one for one in running if one.phase != IDLE]:
            return [max(active, key=lambda one: one.ballot)]
        willing = [one for one in running if one.leader in (None, one.id)]
        return willing[:1] or "There is no leader. Select a replica and let it take over."

    @state_view(
        "Which slots are chosen?", columns="slot", colour="ballot {}", final="chosen",
        held="accepted, outcome not known here", missing="hole",
    )  # fmt: skip
    def slots(self, view: Scene) -> Grid:
        """The last row shows each command in the first ballot that has chosen it."""
        counts = Counter(chain(*view.by_node(Replica, _all_votes).values()))
        chosen = {slot: Cell(state=MISSING) for slot, _ in counts}
        moments = {}
        for (slot, (ballot, value)), count in sorted(counts.items()):
            if count >= self.majority and (slot, value) not in moments:
                note = f"{value} is chosen in slot {slot}"
                moments[slot, value] = Cell(value, ballot, FINAL, note)
                earlier = chosen[slot].text
                chosen[slot] = Cell(f"{earlier} and {value}" if earlier else value, ballot, FINAL)
        rows = view.by_node(Replica, _slot_cells) | {CHOSEN_ROW: chosen}
        rule = f"Chosen: accepted by {self.majority} of {self.n} replicas in one ballot."
        caption = rule if chosen else "No replica has accepted a command yet."
        return Grid(rows, result=CHOSEN_ROW, caption=caption, moments=moments)

    @safety(
        "At most one command is chosen in each slot, and no replica learns another command",
        title="Agreement",
    )
    def agreement(self, view: View) -> str | None:
        """Chosen means: a majority has accepted the value in one ballot."""
        return _two_values(list(view.each(Replica)), self.majority)

    @safety(
        "If a command is chosen in a slot, every higher ballot proposes this command there",
        title="Stability",
    )
    def chosen_stays(self, view: View) -> str | None:
        """Agreement follows from this invariant."""
        return _replaced_choice(list(view.each(Replica)), self.majority)

    @safety(
        "At most one command is proposed for each slot in one ballot", title="Ballot uniqueness"
    )
    def one_value_a_ballot(self, view: View) -> str | None:
        """The leader of a ballot uses each slot for one command only."""
        return _ballot_with_two_values(list(view.each(Replica)))

    @safety("No two replicas execute different commands in the same slot", title="Total order")
    def same_order(self, view: View) -> str | None:
        """Of any two replicas, one may have executed more commands than the other."""
        return _out_of_order(list(view.each(Replica)))

    @liveness(
        "If a replica starts a ballot, eventually a live replica leads and has executed every "
        "command that it proposes",
        title="Termination",
    )
    def done(self, view: View) -> str | None:
        """The other replicas learn about chosen commands from a Commit or the next Accept."""
        if view.quiet and not any(one.ballot for one in view.each(Replica)):
            return None
        leader = _newest_leader(view.up(Replica))
        if leader is None:
            return "No live replica is the leader."
        missing = [slot for slot in leader.asking_for if slot > len(leader.executed)]
        if not missing:
            return None
        command = f"command {leader.asking_for[missing[0]]} in slot {missing[0]}"
        return f"{leader.title}, the leader, has proposed {command} but has not executed it yet."

    free_play = FreePlay("do=request:r1:submit:command=a@0")

    # The beginnings of several presets.
    A_FIRST = "&do=request:r1:submit:command=a@0"
    LATE = f"{A_FIRST}&do=request:r1:submit:command=b@3&do=drop:r1~r2.Accept&do=drop:r1~r3.Accept"
    SLOW = (
        f"{A_FIRST}&do=request:r1:submit:command=b@6&do=delay:r1~r2.Accept.2:6"
        "&do=delay:r1~r3.Accept.2:6&do=request:r2:take_over@7&do=request:r2:submit:command=c@10"
    )

    # What a preset and its suggested change have in common.
    UNANNOUNCED = (
        "do=request:r1:submit:command=a@0&do=drop:r1~r3.Commit&do=drop:r1~r2.Commit&do=crash:r1@5"
        "&do=request:r2:take_over@6&do=request:r2:submit:command=b@9"
    )

    presets = (
        Preset(
            "hole", "A new leader fills a hole in the log",
            "n=3&do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6"
            "&do=drop:r1~r2.Accept.2&do=drop:r1~r3.Accept.2&do=request:r1:submit:command=c@8"
            "&do=drop:r1~r3.Accept.3&do=crash:r1@9&do=request:r2:take_over@12"
            "&do=request:r2:submit:command=d@18",
            "R1, the leader, crashes. No other replica has received command b for slot 2, but R2 "
            "has received command c for slot 3. R2 takes over: what happens to slot 2?",
            "Drop the Accept message with command c from R1 to R2 too: slot 2 is then the first "
            "free slot, and R2 uses it for command d.",
            at=14,
            action=Action("Drop command c too", "&do=drop:r1~r2.Accept.3",
                ('r2.executed=["a", "d"]',)),
        ),
        Preset(
            "three-commands", "A stable leader runs phase 1 only once", "commits=0" + A_FIRST
            + "&do=request:r1:submit:command=b@6&do=request:r1:submit:command=c@10",
            "R1 becomes the leader and gets three commands chosen with 16 messages: eight for the "
            "first command and four for each later command.",
            "Turn on “Commit messages”: each command takes two more messages, and R2 and R3 also "
            "execute command c.",
            action=Action("Turn on Commit messages",
                "do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6"
                "&do=request:r1:submit:command=c@10",
                ("sent=22", "r2.executed~c", "r3.executed~c")),
        ),
        Preset(
            "untold", "A new leader recovers a chosen command",
            "n=3&do=request:r1:submit:command=a@0&do=crash:r1@r1~r2.Accept"
            "&do=request:r3:take_over@6",
            "R1 crashes after sending command a to R2 only. Two of three replicas have accepted "
            "the command, so it is chosen, but no replica knows this. R3 takes over and finds "
            "command a at R2.",
            "Crash R1 at tick 2, before R1 proposes command a: R3 then finds no command to finish.",
            action=Action("Crash R1 earlier",
                "n=3&do=request:r1:submit:command=a@0&do=crash:r1@2&do=request:r3:take_over@6",
                ("r3.phase=leading", "r3.executed=[]")),
        ),
        Preset(
            "deposed", "A partitioned leader is replaced",
            "n=3&do=request:r1:submit:command=a@0&do=cut:r1/r2,r3@6"
            "&do=request:r1:submit:command=b@7&do=request:r2:take_over@9"
            "&do=request:r2:submit:command=c@12&do=heal@16&do=request:r2:submit:command=d@23",
            "A network partition separates R1, the leader, from R2 and R3, so R1 cannot get "
            "command b chosen. R2 takes over and gets command c chosen. R1 gives up after the "
            "partition heals.",
            "Submit command e to R1 at tick 16: R1 still believes that it leads, proposes command"
            " e in vain, and command e is lost.",
            action=Action("Submit command e to R1", "&do=request:r1:submit:command=e@16",
                ('r1.asked~"e"', 'r1.executed=["a", "c", "d"]')),
        ),
        Preset(
            "comes-back", "A restarted replica catches up",
            "n=3&do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6"
            "&do=crash:r3@7&do=recover:r3@12&do=request:r1:submit:command=c@14",
            "R3 is down while command b is chosen in slot 2. After its restart, R3 tells the "
            "leader R1 that slot 2 is missing, and R1 sends command b to R3.",
            "Crash R2 at tick 14: R1 and R3 are still a majority and choose command c.",
            action=Action("Crash R2", "&do=crash:r2@14", ("r3.executed~c", "r2.executed=[]")),
        ),
        Preset(
            "out-of-order", "Chosen out of order, executed in order", "n=3" + LATE,
            "The Accept messages for command a in slot 1 are dropped, so command b in slot 2 is "
            "chosen first. Every replica still executes command a before command b.",
            "Crash R1 at tick 6 and let R2 take over: R2 has never received command a, so command"
            " a is lost.",
            action=Action("Crash R1 and let R2 take over",
                "&do=crash:r1@6&do=request:r2:take_over@7", ('r2.executed=["no-op", "b"]',)),
        ),
        Preset(
            "ignores-accepted", "A new leader overwrites a chosen command",
            f"n=3&mutation=ignores-accepted&{UNANNOUNCED}",
            "Here, a new leader ignores the commands that other replicas report. Command a is "
            "already chosen in slot 1, but R2 proposes command b in slot 1, and b is chosen too.",
            "Fix the bug: R2 proposes command a again, and command b goes into slot 2.",
            action=Action("Fix the bug", f"n=3&{UNANNOUNCED}",
                ("agreement=holds", 'r2.executed=["a", "b"]')),
        ),
        Preset(
            "skips-promise", "Broken promises: two commands in one slot",
            "mutation=skips-promise" + SLOW,
            "Here, replicas break their promises. R2 and R3 have promised to ignore ballot 1, but"
            " still accept command b from ballot 1 in slot 2, where command c is already chosen.",
            "Fix the bug: R2 and R3 then keep their promises and refuse command b.",
            action=Action("Fix the bug",
                "do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6"
                "&do=delay:r1~r2.Accept.2:6&do=delay:r1~r3.Accept.2:6&do=request:r2:take_over@7"
                "&do=request:r2:submit:command=c@10",
                ("agreement=holds", 'r3.executed=["a", "c"]')),
        ),
        Preset(
            "forgets-promise", "A replica forgets its promise in a crash",
            "mutation=forgets-promise" + SLOW + "&do=crash:r3@13&do=recover:r3@13",
            "R3 has promised to ignore ballot 1, but forgets its promise in a crash. R3 then "
            "accepts command b from ballot 1 in slot 2, where command c is already chosen.",
            "Fix the bug: R3 then remembers its promise and refuses command b.",
            action=Action("Fix the bug",
                "do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@6"
                "&do=delay:r1~r2.Accept.2:6&do=delay:r1~r3.Accept.2:6&do=request:r2:take_over@7"
                "&do=request:r2:submit:command=c@10&do=crash:r3@13&do=recover:r3@13",
                ("agreement=holds", "r3.promised=2")),
        ),
        Preset(
            "skips-holes", "Replicas skip a hole and execute out of order",
            "n=3&mutation=skips-holes" + LATE
            + "&do=drop:r1~r3.Commit",
            "Here, replicas do not wait for earlier slots. R1 and R2 execute command b of slot 2 "
            "before command a of slot 1, but R3 executes command a first.",
            "Fix the bug: R1 and R2 then wait for slot 1 and execute command a first too.",
            action=Action("Fix the bug", f"n=3{LATE}&do=drop:r1~r3.Commit",
                ("same_order=holds", 'r1.executed=["a", "b"]')),
        ),
    )  # fmt: skip


# The rules for ballots (`paxos_ballots.py`) hold in each slot, and the properties check all slots.
Replicas = list[Replica]


def _two_values(keepers: Replicas, majority: int) -> str | None:
    """Agreement: at most one value is chosen in each slot, and no replica learns another value."""
    for slot in _slots(keepers):
        found = {
            value: f"was chosen in ballot {b}" for b, value in _chosen(keepers, slot, majority)
        }
        for one in keepers:
            if slot in one.learnt:
                found.setdefault(one.learnt[slot], f"was learned by {one.title}")
        if len(found) > 1:
            said = " and ".join(f"command {value} {how}" for value, how in sorted(found.items()))
            cells = {(CHOSEN_ROW, slot): f"Two commands in slot {slot}"}
            return Violation(f"In slot {slot}, {said}.", cells=cells)
    return None


def _replaced_choice(keepers: Replicas, majority: int) -> str | None:
    """Stability: every ballot after a value is chosen in a slot proposes the same value there."""
    for slot in _slots(keepers):
        if found := paxos_ballots.replaced_choice(
            _chosen(keepers, slot, majority), _asked(keepers, slot)
        ):
            (ballot, value), who, (later, other) = found
            rival = next(one.title for one in keepers if one.id == who)
            said = f"In slot {slot}, command {value} was chosen in ballot {ballot}, "
            said += f"but {rival} proposes command {other} in ballot {later}."
            cells = {(CHOSEN_ROW, slot): "", (who, slot): f"proposed {other}, not {value}"}
            return Violation(said, f"{who}.accepted", cells=cells)
    return None


def _ballot_with_two_values(keepers: Replicas) -> str | None:
    """At most one value is proposed for each slot in one ballot."""
    for slot in _slots(keepers):
        if found := paxos_ballots.ballot_with_two_values(_asked(keepers, slot)):
            return "In slot {}, ballot {} proposes both command {} and command {}.".format(
                slot, *found
            )
    return None


def _out_of_order(keepers: Replicas) -> str | None:
    """Total order: of any two replicas, one has executed all that the other has, in that order."""
    longest = max(keepers, key=lambda one: len(one.executed))
    for one in keepers:
        if one.executed != longest.executed[: len(one.executed)]:
            mine, theirs = (commands_in_words(each.executed) for each in (one, longest))
            said = f"{one.title} has executed {mine}, but {longest.title} has executed {theirs}."
            at = next(i for i, value in enumerate(one.executed) if value != longest.executed[i])
            cells = {
                (each.id, at + 1): f"executed {each.executed[at]} for slot {at + 1}"
                for each in (one, longest)
            }
            return Violation(said, f"{one.id}.executed", f"{longest.id}.executed", cells=cells)
    return None


def _slots(keepers: Replicas) -> list[int]:
    return sorted({slot for one in keepers for slot in (*one.votes, *one.learnt)})


def _asked(keepers: Replicas, slot: int) -> Iterator[tuple[str, Vote]]:
    return ((one.id, vote) for one in keepers for vote in one.asked.get(slot, []))


def _chosen(keepers: Replicas, slot: int, majority: int) -> list[Vote]:
    """Every value that a majority has accepted in one ballot, at any time."""
    return paxos_ballots.chosen_votes((one.votes.get(slot, []) for one in keepers), majority)
