"""A majority of acceptors chooses one value for ever, although nodes crash and messages get lost.

## The idea

Several nodes must agree on one value, although nodes can crash and messages can get lost. In Paxos,
proposers propose values and acceptors vote on them. A value is chosen when a majority of the
acceptors has accepted the value in the same ballot. Every ballot has a number, and no two proposers
use the same ballot number. Each ballot has two phases.

## Phase 1: Prepare and Promise

A proposer starts a ballot with a new ballot number and sends Prepare to all acceptors. An acceptor
answers with a Promise, unless the acceptor has already promised the same or a higher ballot. An
acceptor that promises ballot 5 ignores all ballots below 5 from then on. The Promise also reports
which value the acceptor accepted last, and in which ballot.

## Phase 2: Accept and Accepted

A proposer with promises from a majority of the acceptors sends an Accept message with one value to
all acceptors. If any promise reports an accepted value, the proposer must propose the value that
was accepted in the highest ballot. If no promise reports an accepted value, the proposer may
propose its own value. An acceptor accepts the proposed value, unless the acceptor has promised a
higher ballot in the meantime, and answers with Accepted. A proposer that receives Accepted from a
majority of the acceptors knows that its value is chosen.

## Why a chosen value never changes

Two majorities always have at least one acceptor in common. Suppose that a majority of the acceptors
accepts value x in ballot 5. Every majority that promises ballot 6 then shares an acceptor with the
majority that accepts x in ballot 5. An acceptor accepts nothing in ballot 5 after it has promised
ballot 6. The common acceptor must therefore have accepted value x before it promised ballot 6, and
its promise reports value x. The proposer of ballot 6 therefore has to propose x too. The promises
for ballot 7 may report older values too. But the highest ballot that these promises report is 5 or
6, and both ballots proposed x. The same holds for every higher ballot: no value other than x can be
chosen after ballot 5.

## What Paxos costs and tolerates

A proposer without a rival needs four messages for each acceptor, and learns the chosen value after
four message delays. Paxos tolerates the crash of a minority of the acceptors: of three acceptors,
one may crash. Each acceptor saves its promise and its accepted value to disk before the acceptor
answers. Each proposer saves its last ballot number to disk.

Paxos never relies on timing for agreement: messages may be lost, duplicated, delayed or reordered,
and still only one value is chosen. Paxos cannot guarantee that a value is ever chosen, because two
proposers can interrupt each other again and again. No deterministic protocol can guarantee a
decision if messages may be delayed without limit and a single node may crash. In practice, each
interrupted proposer waits for a random time before its next ballot, so that one proposer probably
finishes both phases if delays are short. Random waits guarantee nothing if delays have no limit.

“Keep it undecided” starts an adversary that only delays messages and fires timers early. The
adversary delivers every message, but after each delivery both values can still be chosen.

Paxos tolerates no traitor. Two majorities may have only one acceptor in common, and if this
acceptor hides or misreports its vote, a second value can be chosen. A lying proposer can also get
two values chosen, by proposing two values in one ballot.

## Proposing again

With “Propose again”, as in free play, you can ask a proposer that has finished its ballot to
propose another value. The proposer disregards the chosen value that it has learned and runs both
phases again. The new ballot needs a majority of the acceptors like any other, and cannot change a
chosen value.

## Flexible quorums

The two phases need not use majorities. Suppose that a proposer waits for q1 promises, and that a
value is chosen when q2 acceptors accept it. Paxos stays safe if the q2 acceptors that choose a
value and the q1 acceptors that promise a higher ballot always have an acceptor in common. With n
acceptors, such a common acceptor is certain to exist if q1 + q2 > n. Two quorums of the same phase
need no acceptor in common. With five acceptors, two votes can thus choose a value. But each ballot
then needs four promises, so only one acceptor may crash instead of two. You can also set sizes with
q1 + q2 ≤ n: phase 1 can then miss a chosen value, and a second value can be chosen.

## Starting from given votes

Under “Accepted at the start”, you can enter the state of an exercise: with 1x-1x-0, A1 and A2 have
accepted value x in ballot 1, and A3 has accepted nothing. Such a run starts with no messages in
flight, and every new ballot is higher than the ballots that you entered. Let a proposer propose
another value to see which value it must adopt.

## How this model differs from its source

This model follows Lamport's “Paxos Made Simple” (2001), section 2. For progress, the paper elects
one proposer as the leader; here all proposers compete, and retry after timeouts and random waits.
In the paper's implementation, every process is proposer, acceptor and learner; here each node has
one role, and by default the proposers count the votes. A proposer sends its messages to all
acceptors, although sending them to a majority would be enough. The paper suggests the refusals
(Nack) as an optimisation. Flexible quorums come from Howard, Malkhi and Spiegelman (2016). With
learners, a proposer that has sent Accept retries only after a refusal, so lost messages can leave
the learners without a value. In the paper, a learner can then ask a proposer for a new ballot.

## What to look for

- In a duel between two proposers, each Prepare makes the acceptors refuse the rival's Accept.
- A value that only one acceptor has accepted can still be chosen or be lost: the outcome depends on
  which acceptors answer the next proposer.
- A value that a majority of the acceptors stores is not necessarily chosen: the acceptors may have
  accepted the value in different ballots.
- In the scenarios with a deliberate bug, a node ignores one rule of Paxos, and a safety property is
  violated.
- The fields “votes”, “wished”, “proposed” and “learnt” are history variables: only the property
  checks read them.

## Sources

- L. Lamport: Paxos Made Simple. ACM SIGACT News 32(4), 2001.
  https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
- L. Lamport: The Part-Time Parliament. ACM Transactions on Computer Systems 16(2), 1998.
  https://doi.org/10.1145/279227.279229
- H. Howard, D. Malkhi, A. Spiegelman: Flexible Paxos: Quorum Intersection Revisited, 2016. The
  abstract, and the specification in TLA+. https://github.com/fpaxos/fpaxos-tlaplus
"""

from __future__ import annotations

from functools import cached_property

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    given_state,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)
from protocols.services import quorums

from .._shared.common.shared_accidents import accidents_of
from .._shared.common.subjects import field_of_each
from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_acceptors import (
    PAPER,
    Accept,
    Accepted,
    Acceptor,
    AcceptorProtocol,
    Learner,
    Nack,
    Prepare,
    Promise,
)
from .._shared.paxos.paxos_ballots import Vote
from .._shared.texts.verb_agreement import with_verb
from . import display, initial_votes, lies, narration, situation
from .initial_votes import NOTHING_ACCEPTED, Disk
from .presets import PRESETS
from .quorum_sizes import ACCEPTORS_MAX, CHOICES, QuorumSizes, size_of
from .rules import Proposer


def _has_choice(protocol: Paxos, view: View) -> bool:
    return bool(protocol.chosen(view))


def _has_choice_of_honest_proposers(protocol: Paxos, view: View) -> bool:
    return len(view.honest(Proposer)) == protocol.proposers and _has_choice(protocol, view)


def _has_phase_2(_: Paxos, view: View) -> bool:
    return bool(_asked(view)) or any(one.votes for one in view.honest(Acceptor))


def _someone_must_learn(protocol: Paxos, view: View) -> bool:
    if protocol.learners:
        return protocol.has_proposal(view) and bool(view.up(Learner))
    return any(one.wish or one.learnt for one in view.up(Proposer))


class Paxos(AcceptorProtocol, parts=(display, lies, situation)):
    """Single-decree Paxos, with separate nodes for proposers, acceptors and learners."""

    title = "Paxos"
    family = "Consensus"
    shelf = 26
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles = (Proposer, Acceptor, Learner)
    layout = "layers: Proposer / Acceptor / Learner"
    messages = (Prepare, Promise, Accept, Accepted, Nack)
    compare = ("raft",)
    accidents = accidents_of("paxos")

    proposers: int = param(
        2, lo=1, hi=3, label="Proposers", help="The number of nodes that can propose a value.",
    )  # fmt: skip
    acceptors: int = param(
        3, lo=1, hi=ACCEPTORS_MAX, label="Acceptors",
        help="The number of nodes that vote on values.",
    )  # fmt: skip
    q1: str = choice(
        *CHOICES, added=True, label="Phase 1 quorum (q1)",
        help="The number of promises that a proposer needs before it proposes a value.",
    )  # fmt: skip
    q2: str = choice(
        *CHOICES, added=True, label="Phase 2 quorum (q2)",
        help="The number of votes that choose a value. Paxos is safe only if q1 + q2 is more than "
        "the number of acceptors.",
    )  # fmt: skip
    accepted: str = given_state(
        NOTHING_ACCEPTED, read=initial_votes.read_disks, example="1x-1x-0", nodes="acceptors",
        unreachable=initial_votes.proof_of_unreachability, added=True,
        label="Accepted at the start",
        help="The ballot and the value that each acceptor has accepted, with a hyphen between "
        "acceptors. Write 0 for no value. Add a higher promised ballot after a dot: 1x.3 or 0.3.",
    )  # fmt: skip
    learners: int = param(
        0, lo=0, hi=3, varied=(1,), label="Learners",
        help=
            "The number of nodes that only count the votes; without learners, the proposers count"
            " the votes.",
    )  # fmt: skip
    wait: int = param(
        20, lo=4, hi=90, label="Wait for a quorum",
        help="A proposer starts a new ballot if its ballot takes more than this many ticks, "
        "including the time between the phases.",
    )  # fmt: skip
    backoff: int = param(
        8, lo=1, hi=60, label="Longest wait after a refusal",
        help="After a refusal, a proposer waits for a random time of at most this many ticks "
        "before it starts its next ballot.",
    )  # fmt: skip
    think: int = param(
        0, lo=0, hi=9, label="Time between the phases",
        help="A proposer waits this many ticks between phase 1 and phase 2 of a ballot.",
    )  # fmt: skip
    nack: bool = switch(
        True, label="Refusal messages",
        help="An acceptor tells a proposer that it refuses a ballot; without such messages, the "
        "proposer waits until its retry timer fires.",
    )  # fmt: skip
    again: bool = switch(
        False, added=True, label="Propose again",
        help="A proposer that has finished its ballot can be asked to propose another value. If "
        "this is off, each proposer can be asked only once.",
    )  # fmt: skip

    mutations = {
        **paxos_ballots.MISTAKES,
        "forgets-promise": paxos_ballots.MISTAKES["forgets-promise"]._replace(
            small="proposers=2&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@0",
            faults=(Fault.CRASH, Fault.RECOVER) * 3),
        "adopts-lowest": paxos_ballots.MISTAKES["adopts-lowest"]._replace(
            needs=lambda paxos: paxos.sizes.promises > 1),
        "half-is-enough": paxos_ballots.MISTAKES["half-is-enough"]._replace(
            needs=lambda paxos: paxos.awaited != paxos.sizes),
        "skips-phase-1": Mutation(
            "A proposer skips phase 1",
            "One phase works with one proposer, but a second proposer does not learn of the chosen "
            "value and gets its own value chosen too.",
            ("agreement", "chosen_stays")),
    }  # fmt: skip

    def check(self) -> str | None:
        """No quorum is larger than the number of acceptors."""
        for name, size in (("q1", self.sizes.promises), ("q2", self.sizes.votes)):
            if size > self.acceptors:
                needs = f"{name}={size} needs at least {size} acceptors, not {self.acceptors}"
                return f"{needs}. Lower {name}, or set it to “majority”."
        return None

    @property
    def majority(self) -> int:
        """More than half of the acceptors."""
        return quorums.majority(self.acceptors)

    @cached_property
    def sizes(self) -> QuorumSizes:
        """The quorums that the parameters ask for. The properties judge by these."""
        return self._sizes_with(self.majority)

    @cached_property
    def awaited(self) -> QuorumSizes:
        """The quorums that proposers and learners wait for."""
        if self.mutated("half-is-enough"):
            return self._sizes_with(max(1, self.acceptors // 2))
        return self.sizes

    def _sizes_with(self, majority: int) -> QuorumSizes:
        return QuorumSizes(size_of(self.q1, majority), size_of(self.q2, majority), self.acceptors)

    @property
    def uses_majorities(self) -> bool:
        """Whether both phases do, as in Lamport's papers."""
        return self.sizes.promises == self.sizes.votes == self.majority

    @property
    def quorum(self) -> int:
        """After how many votes a proposer or a learner learns a value."""
        return self.awaited.votes

    @property
    def acceptor_ids(self) -> tuple[str, ...]:
        """a1, a2, …"""
        return tuple(f"a{i}" for i in range(1, self.acceptors + 1))

    @property
    def learner_ids(self) -> tuple[str, ...]:
        """l1, l2, …; none if the proposers count the votes."""
        return tuple(f"l{i}" for i in range(1, self.learners + 1))

    @cached_property
    def initial_disks(self) -> list[Disk]:
        """What each acceptor has persisted at the start."""
        if self.accepted == NOTHING_ACCEPTED:
            return [Disk()] * self.acceptors
        return initial_votes.read_disks(self.accepted)

    def seats(self) -> list[Seat]:
        """Proposers, then acceptors, then learners. No node has learned a value yet."""
        disks, count = self.initial_disks, self.proposers
        proposers = [
            Seat(f"p{i + 1}", Proposer, f"P{i + 1}", initial_votes.proposer_fields(disks, i, count))
            for i in range(count)
        ]
        acceptors = [
            Seat(name, Acceptor, name.upper(), initial_votes.acceptor_fields(disk))
            for name, disk in zip(self.acceptor_ids, disks, strict=True)
        ]
        return [*proposers, *acceptors, *(Seat(n, Learner, n.upper()) for n in self.learner_ids)]

    def tolerates(self) -> Budget:
        """Acceptors may crash as long as both quorums are left; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        crashes = self.acceptors - self.sizes.for_a_ballot
        others = frozenset(seat.id for seat in self.seats() if seat.role is not Acceptor)
        budget = Budget(crashes, faults(Fault.CRASH), free, of=self.acceptors, exempt=others)
        return budget._replace(nothing=narration.why_unsafe(self.sizes))

    @formula(
        "messages sent", "4N, for N acceptors", source=PAPER, over="acceptors",
        about="One proposer proposes a value, and no other proposer interferes",
        given="do=request:p1:propose:value=x@0",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """Two requests and two replies for each acceptor."""
        return None if self.learners or self.accepted != NOTHING_ACCEPTED else 4 * self.acceptors

    def due_within(self) -> int:
        """Random waiting times have ended a duel by then, if they can end it at all."""
        return 10 * (self.wait + self.backoff)

    @usual_request("propose", "Propose a value")
    def idle_proposers(self, view: View) -> list[Proposer] | str:
        if ready := [one for one in view.each(Proposer) if one.takes_value()]:
            return ready
        if self.again:
            return "Every proposer is still busy with its last proposal."
        return "Every proposer has already proposed a value."

    @safety(
        "At most one value is chosen, and no node learns another value",
        title="Agreement",
        premise=_has_choice,
    )
    def agreement(self, view: View) -> str | None:
        """Chosen means: a phase 2 quorum has accepted the value in one ballot."""
        found = {value: f"was chosen in ballot {ballot}" for ballot, value in self.chosen(view)}
        learners: list[Proposer | Learner[Paxos]] = [*view.honest(Proposer), *view.honest(Learner)]
        for one in learners:
            found.update((v, f"was learned by {one.title}") for v in _learnt(one) if v not in found)
        said = " and ".join(f"value {value} {how}" for value, how in sorted(found.items()))
        if len(found) <= 1:
            return None
        votes = paxos_ballots.chosen_votes(_votes(view), self.quorum)
        said = narration.with_cause(f"{said[0].upper()}{said[1:]}.", self.sizes)
        chosen = {value for _, value in votes}
        misled = (node for node in learners if not chosen.issuperset(_learnt(node)))
        sides = (*_voters_of(view, votes), *field_of_each(misled, "learnt"))
        return Violation(said, *sides, cells=_cells_of(view, votes))

    @safety(
        "If a value is chosen in a ballot, every higher ballot proposes the same value",
        title="Stability",
        premise=_has_choice,
    )
    def chosen_stays(self, view: View) -> str | None:
        """Agreement follows from this invariant."""
        if found := paxos_ballots.replaced_choice(self.chosen(view), _asked(view)):
            (ballot, value), who, (later, other) = found
            rival = f"{view.nodes[who].title} proposes value {other} in ballot {later}"
            said = f"Value {value} was chosen in ballot {ballot}, but {rival}."
            said = narration.with_cause(said, self.sizes)
            return Violation(said, f"{who}.value", cells=_cells_of(view, [(ballot, value)]))
        return None

    @safety(
        "At most one value is proposed in each ballot",
        title="Ballot uniqueness",
        premise=_has_phase_2,
    )
    def one_value_a_ballot(self, view: View) -> str | None:
        """Each ballot number belongs to one proposer, which uses the number once."""
        # A traitor's proposals count once honest acceptors have accepted them.
        accepted = [(one.id, vote) for one in view.honest(Acceptor) for vote in one.votes]
        if found := paxos_ballots.ballot_with_two_values([*_asked(view), *accepted]):
            said = "In ballot {}, both value {} and value {} were proposed.".format(*found)
            return Violation(said, cells=_cells_of(view, [(found[0], v) for v in found[1:]]))
        return None

    @safety(
        "Only a value that a proposer was asked to propose can be chosen",
        title="Validity",
        premise=_has_choice_of_honest_proposers,
    )
    def validity(self, view: View) -> str | None:
        """No node invents a value."""
        if any(one.id in view.traitors for one in view.each(Proposer)):
            return None  # a traitor may have proposed any value
        wished = {value for one in view.each(Proposer) for value in one.wished}
        odd = [value for _, value in self.chosen(view) if value not in wished]
        if not odd:
            return None
        voters = _voters_of(view, [vote for vote in self.chosen(view) if vote[1] == odd[0]])
        return Violation(f"Value {odd[0]} is chosen, but no proposer was asked for it.", *voters)

    @liveness(
        "If a value is proposed, every live learner (without learners: every live proposer that "
        "was asked to propose) learns a value",
        title="Termination",
        premise=_someone_must_learn,
    )
    def decided(self, view: View) -> str | None:
        """Not guaranteed: two proposers can interrupt each other for ever."""
        asked = [one for one in view.up(Proposer) if one.wish and not self.learners]
        waiting = [one.title for one in (*asked, *view.up(Learner)) if one.decision is None]
        if not self.has_proposal(view):
            return None if view.quiet else "No proposer has proposed a value yet."
        if not waiting:
            return None
        verb = "wait" if len(waiting) > 1 else "waits"
        if self.learners:
            return f"{with_verb(waiting)} not learned a value yet."
        return f"{with_verb(waiting)} proposed a value and {verb} for the result."

    def has_proposal(self, view: View) -> bool:
        """Whether an honest proposer was asked for a value in this run, not only before it."""
        proposers = view.honest(Proposer)
        return any(one.wished != self.places[one.id].seat.fields["wished"] for one in proposers)

    def chosen(self, view: View) -> list[Vote]:
        """Every value that a phase 2 quorum has accepted in one ballot, at any time."""
        return paxos_ballots.chosen_votes(_votes(view), self.sizes.votes)

    def _honest_result(self, view: View) -> str:
        """One copy of an acceptor does not know what the other has helped to choose."""
        has_twin_acceptor = not view.traitors.isdisjoint(self.acceptor_ids)
        return self.result_of(view) if has_twin_acceptor and self.chosen(view) else ""

    free_play = FreePlay("again=1&do=request:p1:propose:value=x@0", introduction="late")

    presets = PRESETS


def _votes(view: View) -> list[list[Vote]]:
    """Of each acceptor. A traitor's votes are those that honest nodes have counted."""
    acceptors = view.each(Acceptor)
    return [_counted(view, one.id) if one.id in view.traitors else one.votes for one in acceptors]


def _counted(view: View, acceptor: str) -> list[Vote]:
    proposers = (one for one in view.honest(Proposer) if acceptor in one.accepts)
    votes = {(one.ballot, one.value) for one in proposers if one.value}
    for learner in view.honest(Learner):
        votes |= {vote for vote, voters in learner.heard.items() if acceptor in voters}
    return sorted(votes)


def _learnt(node: Proposer | Learner[Paxos]) -> list[str]:
    """A traitor does not learn its own false value from the vote that completes its quorum."""
    if isinstance(node, Learner):
        return node.learnt
    return [value for value in node.learnt if any(value == own for _, own in node.proposed)]


def _asked(view: View) -> list[tuple[str, Vote]]:
    return [(one.id, vote) for one in view.honest(Proposer) for vote in one.proposed]


def _voters_of(view: View, votes: list[Vote]) -> tuple[str, ...]:
    """Gives the subjects for the acceptors that have cast one of these votes."""
    voters = (node for node in view.each(Acceptor) if any(vote in node.votes for vote in votes))
    return field_of_each(voters, "votes")


def _cells_of(view: View, votes: list[Vote]) -> dict[tuple[int, str], str]:
    acceptors = view.each(Acceptor)
    return {(vote[0], one.id): "" for one in acceptors for vote in votes if vote in one.votes}
