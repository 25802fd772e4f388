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
accepts value x in ballot 5. Every majority that promises ballot 6 then includes an acceptor that
accepts x in ballot 5. An acceptor accepts nothing in ballot 5 after it has promised ballot 6. The
common acceptor must therefore have accepted value x before it promised ballot 6, and its promise
reports value x. The proposer of ballot 6 therefore has to propose x too. The same holds for ballot
7 and for every higher ballot: no value other than x can be chosen after ballot 5.

## What Paxos costs and tolerates

A proposer without a rival needs four messages for each acceptor, and learns the chosen value after
four message delays. Paxos tolerates the crash of a minority of the acceptors: of three acceptors,
one may crash. Each acceptor saves its promise and its accepted value to disk before the acceptor
answers. Each proposer saves its last ballot number to disk.

Paxos never relies on timing for agreement: messages may be lost, duplicated, delayed or reordered,
and still only one value is chosen. Paxos cannot guarantee that a value is ever chosen, because two
proposers can interrupt each other again and again. No deterministic protocol can guarantee a
decision if messages may be delayed without limit and a single node may crash. In practice, each
interrupted proposer waits for a random time before its next ballot, so that one proposer soon
finishes both phases.

## What to look for

- In a duel between two proposers, each Prepare makes the acceptors refuse the rival's Accept.
- A value that only one acceptor has accepted can still be chosen or be lost: the outcome depends on
  which acceptors answer the next proposer.
- A majority of the acceptors can store the same value although the value has not been chosen: the
  acceptors have then accepted the value in different ballots.
- In the scenarios with a deliberate bug, a node ignores one rule of Paxos, and a safety property is
  violated.
- The fields “votes”, “wished”, “proposed” and “learnt” are history variables: only the property
  checks read them.

## Sources

- L. Lamport: The Part-Time Parliament. ACM Transactions on Computer Systems 16(2), 1998.
  https://doi.org/10.1145/279227.279229
- L. Lamport: Paxos Made Simple. ACM SIGACT News 32(4), 2001.
  https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
"""

from __future__ import annotations

from collections import defaultdict
from typing import ClassVar

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Network,
    Node,
    Preset,
    Scene,
    Seat,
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
    quantity,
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
    PAPER,
    Accept,
    Accepted,
    Acceptor,
    AcceptorProtocol,
    Learner,
    Nack,
    Prepare,
    Promise,
    count_promises,
    count_votes,
    vote_in_words,
    why_abandon,
)
from protocols.services.paxos_ballots import Vote
from protocols.services.shared_accidents import accidents_of
from protocols.services.verb_agreement import with_verb

# A proposer is ASKING in phase 1, has ASKED when a majority has promised, and is then PROPOSING.
IDLE, ASKING, ASKED, PROPOSING = "idle", "asking", "asked", "proposing"
REFUSED, DONE = "refused", "done"

# The acceptors (phases 1b and 2b) and the learners are in protocols/services/paxos_acceptors.py.


class Proposer(Node["Paxos"]):
    """Proposes a value in numbered ballots, and learns which value is chosen."""

    chips: ClassVar[tuple[str, ...]] = ("value", "decision")
    ballot: int = durable(0)
    wish: str | None = None  # the proposer's own value
    phase: str = IDLE
    promises: dict[str, Vote | None] = {}
    value: str | None = None
    accepts: list[str] = []
    seen: int = 0  # the highest ballot that a refusal has named
    decision: str | None = None
    wished: list[str] = ghost([])
    proposed: list[Vote] = ghost([])
    learnt: list[str] = ghost([])

    # Phase 1a: ask the acceptors for promises

    @request("Propose a value", value=("x", "y", "z"))
    def propose(self, value: str) -> None:
        """{self} wants value {wish} to be chosen and starts ballot {ballot}."""
        if self.wish is not None:
            self.because(why_ignore_second_value(self, value))
            return
        self.wish = value
        self.wished.append(value)
        self.start_ballot(why_first_ballot(self))

    def start_ballot(self, why: str) -> None:
        """Uses the next higher ballot number that belongs to this proposer alone."""
        highest_known = max(self.ballot, self.seen)
        self.ballot = paxos_ballots.next_ballot(self.index, self.protocol.proposers, highest_known)
        self.phase, self.promises, self.accepts, self.value = ASKING, {}, [], None
        self.because(why)
        self.cancel_timer("think", why=f"{self.title} starts a new ballot")
        self.send(self.protocol.acceptor_ids, Prepare(self.ballot), why_prepare(self, why))
        self.set_timer("retry", self.protocol.wait, why=why_wait_for_majority(self))

    # Phase 2a: with promises from a majority, propose a value

    @upon(Promise)
    def on_promise(self, sender: str, promise: Promise) -> None:
        """{self} receives the promise of {sender} for ballot {ballot}."""
        if promise.ballot != self.ballot or self.phase != ASKING:
            self.because(why_ignore_promise(self, promise))
            return
        self.promises[sender] = promise.accepted
        self.because(why_count_promise(self))
        if len(self.promises) >= self.protocol.quorum:
            self.phase = ASKED
            if self.protocol.think:
                self.set_timer("think", self.protocol.think, why=why_pause(self))
            else:
                self.start_phase_2()

    @timeout("think", title="phase 2 timer")
    def on_phase_2_timeout(self) -> None:
        """{self} starts phase 2 and proposes {value}."""
        self.start_phase_2()

    def start_phase_2(self) -> None:
        self.phase, self.value = PROPOSING, self.value_to_propose()
        self.proposed.append((self.ballot, self.value))
        why = why_propose(self)
        self.because(why)
        self.send(self.protocol.acceptor_ids, Accept(self.ballot, self.value), why)
        if self.protocol.learners:
            self.cancel_timer("retry", why=f"the learners count the votes, not {self.title}")

    def value_to_propose(self) -> str:
        """The reported value with the highest ballot; the proposer's own if none is reported."""
        reported = [vote for vote in self.promises.values() if vote is not None]
        if self.mutated("ignores-accepted"):
            reported = []
        if not reported:
            assert self.wish is not None
            return self.wish
        _ballot, value = max(reported)
        if self.mutated("adopts-lowest"):
            _ballot, value = min(reported)
        return value

    # Learning: a value is chosen when a majority has accepted it in the same ballot

    @upon(Accepted)
    def on_accepted(self, sender: str, accepted: Accepted) -> None:
        """{self} learns that {sender} has accepted value {value} in ballot {ballot}."""
        if accepted.ballot != self.ballot or self.phase != PROPOSING:
            self.because(why_ignore_vote(self, accepted))
            return
        if sender not in self.accepts:
            self.accepts.append(sender)
        self.because(why_count_vote(self, accepted))
        if len(self.accepts) >= self.protocol.quorum:
            self.phase, self.decision = DONE, self.value
            self.learnt.append(accepted.value)
            self.because(why_learn(self, accepted))
            self.cancel_timer("retry", why=why_stop_retrying(self, accepted))

    # After a refusal, a timeout or a crash

    @upon(Nack)
    def on_nack(self, sender: str, nack: Nack) -> None:
        """{self} learns that {sender} has promised ballot {promised}."""
        is_current = nack.ballot == self.ballot and self.phase not in (IDLE, DONE)
        if not is_current or nack.promised <= self.ballot:
            self.because(why_ignore_nack(self, nack))
            return
        self.seen = max(self.seen, nack.promised)
        self.because(why_give_up(self, sender, nack))
        if self.phase != REFUSED:
            self.phase = REFUSED
            self.cancel_timer("think", why=f"{self.title} has given up ballot {self.ballot}")
            self.set_timer("retry", 1, self.protocol.backoff, why_back_off(self))

    @timeout("retry", title="retry timer", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} tries again with ballot {ballot}."""
        self.start_ballot(why_retry(self))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its last ballot number, {ballot}, but without its own value."""
        if self.mutated("reuses-ballots"):
            self.ballot = 0
            self.narrate(f"{self.title} restarts and has forgotten its ballot numbers.")

    # What the page shows of a proposer

    def shown_as(self) -> Status:
        """One bar covers both phases of a ballot."""
        ballot = f"ballot {self.ballot}"
        if self.phase == IDLE:
            return Status("idle")
        if self.phase == DONE:
            return Status(
                f"learned {self.decision}", ballot, colour=self.decision or "", filled=True
            )
        if self.phase == REFUSED:
            return Status("pre-empted", ballot)
        if self.phase == PROPOSING and self.protocol.learners:
            return Status(f"proposed {self.value}", ballot)
        awaited = {
            ASKING: "promises",
            ASKED: "its phase 2 timer",
            PROPOSING: f"votes for {self.value}",
        }
        return Status("proposing", ballot, Lasting.WAITING, f"waits for {awaited[self.phase]}")

    def waits_for(self) -> Waits | None:
        """A proposer waits for promises in phase 1, and for votes in phase 2."""
        counted = {ASKING: (self.promises, "promises"), PROPOSING: (self.accepts, "votes")}
        if self.phase not in counted or (self.phase == PROPOSING and self.protocol.learners):
            return None
        have, what = counted[self.phase]
        silent = tuple(one for one in self.protocol.acceptor_ids if one not in have)
        quorum = self.protocol.quorum
        return Waits(f"{quorum - len(have)} more of {quorum} required {what}", silent)


# Narration: the sentences for the steps above. None of them decides anything.

PREPARE = f"{PAPER}, §2.2, phase 1a: a proposer starts a ballot with a new ballot number"
ADOPT = f"{PAPER}, §2.2, phase 2a: a proposer adopts the value accepted in the highest ballot"
FREE = f"{PAPER}, §2.2, phase 2a: a proposer may propose any value if no promise reports one"


def why_ignore_second_value(me: Proposer, value: str) -> Explanation:
    proposed = f"{me.title} has already proposed value {me.wish}"
    return Explanation(narration=f"{proposed} and ignores value {value}.")


def why_first_ballot(me: Proposer) -> str:
    return f"{me.title} wants value {me.wish} to be chosen"


def why_prepare(me: Proposer, cause: str) -> Explanation:
    return Explanation(f"{cause}, so {me.title} starts ballot {me.ballot}", PREPARE)


def why_wait_for_majority(me: Proposer) -> str:
    return f"{me.title} starts a new ballot if no majority answers in time"


def why_ignore_promise(me: Proposer, promise: Promise) -> str:
    return f"{me.title} needs no more promises for ballot {promise.ballot}"


def why_count_promise(me: Proposer) -> Explanation:
    acceptors = [me.name_of(one) for one in me.promises]
    why = count_promises(acceptors, me.ballot, me.title, "phase 2", me.protocol.quorum)
    return Explanation(why, MAJORITY)


def why_pause(me: Proposer) -> str:
    return f"{me.title} waits for {quantity(me.protocol.think, 'tick')} between phase 1 and phase 2"


def why_propose(me: Proposer) -> Explanation:
    """A deliberate bug has no rule to cite."""
    narration = f"{me.title} proposes value {me.value} in ballot {me.ballot}."
    report = f"the promises of {listed(map(me.name_of, me.promises))} report"
    votes = sorted({vote for vote in me.promises.values() if vote})
    if not votes:
        free = f"{me.title} may propose its own value, {me.wish}"
        return Explanation(f"{report} no accepted value, so {free}", FREE, narration)
    if me.mutated("ignores-accepted"):
        bug = f"the deliberate bug makes {me.title} ignore this value"
        return Explanation(f"{report} value {votes[-1][1]}, but {bug}", "", narration)
    values = listed(f"value {value} from ballot {ballot}" for ballot, value in votes)
    if me.mutated("adopts-lowest"):
        bug = f"the deliberate bug makes {me.title} propose value {me.value}"
        why = f"{report} {values}, and {bug}, which has the lowest ballot"
        return Explanation(why, "", narration)
    why = f"{report} {values}, so {me.title} has to propose value {me.value}"
    return Explanation(why, ADOPT, narration)


def why_ignore_vote(me: Proposer, accepted: Accepted) -> str:
    return f"{me.title} no longer counts the votes of ballot {accepted.ballot}"


def why_count_vote(me: Proposer, accepted: Accepted) -> Explanation:
    voters = [me.name_of(one) for one in me.accepts]
    vote = vote_in_words((me.ballot, accepted.value))
    why = count_votes(voters, vote, f"value {accepted.value}", me.protocol.quorum)
    return Explanation(why, CHOSEN)


def why_learn(me: Proposer, accepted: Accepted) -> Explanation:
    chosen = f"value {accepted.value} is chosen in ballot {me.ballot}"
    return Explanation(narration=f"{me.title} learns that {chosen}.")


def why_stop_retrying(me: Proposer, accepted: Accepted) -> str:
    return f"{me.title} knows that value {accepted.value} is chosen"


def why_ignore_nack(me: Proposer, nack: Nack) -> str:
    return f"{me.title} has already finished ballot {nack.ballot}"


def why_give_up(me: Proposer, acceptor: str, nack: Nack) -> Explanation:
    why = why_abandon(me.name_of(acceptor), nack.promised, me.title, me.ballot)
    if me.phase == REFUSED:
        return Explanation(why, ABANDON)
    return Explanation(why, ABANDON, f"{me.title} gives up ballot {me.ballot}.")


def why_back_off(me: Proposer) -> str:
    return f"{me.title} waits for a random time before it starts its next ballot"


def why_retry(me: Proposer) -> str:
    if me.phase == REFUSED:
        return f"an acceptor refused ballot {me.ballot} of {me.title}"
    return f"no majority answered {me.title} in ballot {me.ballot}"


def _asked(view: View) -> list[tuple[str, Vote]]:
    return [(one.id, vote) for one in view.each(Proposer) for vote in one.proposed]


def _values_in(ballot: int, votes: list[Vote]) -> str:
    """More than one only if a proposer has reused the ballot."""
    return ", ".join(value for number, value in votes if number == ballot)


def _cells_of(view: View, votes: list[Vote]) -> dict[tuple[int, str], str]:
    acceptors = view.each(Acceptor)
    return {(vote[0], one.id): "" for one in acceptors for vote in votes if vote in one.votes}


class Paxos(AcceptorProtocol):
    """Single-decree Paxos, with separate nodes for proposers, acceptors and learners."""

    title = "Paxos"
    family = "Consensus"
    shelf = 26
    timing = Timing.ASYNCHRONOUS
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    network = Network(1, 1)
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
        3, lo=1, hi=7, label="Acceptors", help="The number of nodes that vote on values.",
    )  # fmt: skip
    learners: int = param(
        0, lo=0, hi=3, label="Learners",
        help=
            "The number of nodes that only count the votes; without learners, the proposers count"
            " the votes.",
    )  # fmt: skip
    wait: int = param(
        20, lo=4, hi=90, label="Wait for a majority",
        help=
            "A proposer starts a new ballot if no majority of the acceptors answers within this "
            "many ticks.",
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

    mutations = {
        **paxos_ballots.MISTAKES,
        "forgets-promise": paxos_ballots.MISTAKES["forgets-promise"]._replace(
            small="proposers=2&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@0",
            faults=(Fault.CRASH, Fault.RECOVER) * 3),
    }  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the acceptors."""
        return quorums.majority(self.acceptors)

    @property
    def quorum(self) -> int:
        """How many acceptors count as a majority for proposers and learners."""
        if self.mutated("half-is-enough"):
            return max(1, self.acceptors // 2)
        return self.majority

    @property
    def acceptor_ids(self) -> tuple[str, ...]:
        """a1, a2, …"""
        return tuple(f"a{i}" for i in range(1, self.acceptors + 1))

    @property
    def learner_ids(self) -> tuple[str, ...]:
        """l1, l2, …; none if the proposers count the votes."""
        return tuple(f"l{i}" for i in range(1, self.learners + 1))

    def seats(self) -> list[Seat]:
        """Proposers, then acceptors, then learners."""
        proposers = [Seat(f"p{i}", Proposer, f"P{i}") for i in range(1, self.proposers + 1)]
        acceptors = [Seat(name, Acceptor, name.upper()) for name in self.acceptor_ids]
        return [*proposers, *acceptors, *(Seat(n, Learner, n.upper()) for n in self.learner_ids)]

    def tolerates(self) -> Budget:
        """A minority of the acceptors may crash; the network may fail in any way."""
        free = self.faults - {Fault.CRASH}
        crashes = quorums.crashes_tolerated(self.acceptors)
        others = frozenset(seat.id for seat in self.seats() if seat.role is not Acceptor)
        return Budget(crashes, faults(Fault.CRASH), free, of=self.acceptors, exempt=others)

    @formula(
        "messages sent", "4N, for N acceptors", source=PAPER, over="acceptors",
        about="One proposer proposes a value, and no other proposer interferes",
        given="do=request:p1:propose:value=x@0",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """Two requests and two replies for each acceptor."""
        return None if self.learners else 4 * self.acceptors

    def result_of(self, view: View) -> str:
        """The first ballot that has chosen a value, and which live nodes know the value."""
        chosen = self._chosen(view)
        if not chosen:
            latest = max(one.ballot for one in view.each(Proposer))
            return f"No value is chosen up to ballot {latest}." if latest else "No value is chosen."
        ballot, value = chosen[0]
        knowing = [one.title for one in (*view.up(Proposer), *view.up(Learner)) if one.decision]
        who = with_verb(knowing or ["No live node"])
        return f"Value {value} is chosen in ballot {ballot}. {who} learned it."

    def due_within(self) -> int:
        """Random waiting times have ended a duel by then, if they can end it at all."""
        return 10 * (self.wait + self.backoff)

    @usual_request("propose", "Propose a value")
    def idle_proposers(self, view: View) -> list[Proposer] | str:
        ready = [one for one in view.each(Proposer) if one.wish is None]
        return ready or "Every proposer has already proposed a value."

    @state_view("Which value is chosen?", keep=True, held="accepted", final="accepted and chosen")
    def ballots(self, view: Scene) -> Grid:
        """An acceptor stores only its latest promise; the view keeps the earlier ones."""
        chosen = paxos_ballots.chosen_votes((one.votes for one in view.each(Acceptor)), self.quorum)
        rows: dict[int, dict[str, Cell]] = defaultdict(dict)
        for one in view.each(Acceptor):
            if one.promised:
                rows[one.promised][one.id] = Cell(
                    "promise" if self.acceptors < 5 else "p", state=MISSING
                )
            for ballot, value in one.votes:
                state = FINAL if (ballot, value) in chosen else HELD
                rows[ballot][one.id] = Cell(_values_in(ballot, one.votes), value, state)
        count = f"{self.quorum} of {self.acceptors} have accepted"
        return Grid(
            rows,
            {one.id: one.title for one in view.each(Acceptor)},
            titles={ballot: f"Ballot {ballot}" for ballot in rows},
            notes={ballot: f"{_values_in(ballot, chosen)} chosen" for ballot, _ in chosen},
            caption=("" if chosen else "No value is chosen yet. ")
            + ("" if self.acceptors < 5 else "p: promised."),
            moments={v: Cell(v, v, FINAL, f"{v} is chosen: {count}") for _, v in chosen},
        )

    @safety("At most one value is chosen, and no node learns another value", title="Agreement")
    def agreement(self, view: View) -> str | None:
        """Chosen means: a majority has accepted the value in one ballot."""
        found = {value: f"was chosen in ballot {ballot}" for ballot, value in self._chosen(view)}
        for one in (*view.each(Proposer), *view.each(Learner)):
            found.update((v, f"was learned by {one.title}") for v in one.learnt if v not in found)
        said = " and ".join(f"value {value} {how}" for value, how in sorted(found.items()))
        if len(found) <= 1:
            return None
        votes = paxos_ballots.chosen_votes((one.votes for one in view.each(Acceptor)), self.quorum)
        return Violation(f"{said[0].upper()}{said[1:]}.", cells=_cells_of(view, votes))

    @safety(
        "If a value is chosen in a ballot, every higher ballot proposes the same value",
        title="Stability",
    )
    def chosen_stays(self, view: View) -> str | None:
        """Agreement follows from this invariant."""
        if found := paxos_ballots.replaced_choice(self._chosen(view), _asked(view)):
            (ballot, value), who, (later, other) = found
            rival = f"{view.nodes[who].title} proposes value {other} in ballot {later}"
            said = f"Value {value} was chosen in ballot {ballot}, but {rival}."
            return Violation(said, f"{who}.value", cells=_cells_of(view, [(ballot, value)]))
        return None

    @safety("At most one value is proposed in each ballot", title="Ballot uniqueness")
    def one_value_a_ballot(self, view: View) -> str | None:
        """Each ballot number belongs to one proposer, which uses the number once."""
        if found := paxos_ballots.ballot_with_two_values(_asked(view)):
            said = "In ballot {}, both value {} and value {} were proposed.".format(*found)
            return Violation(said, cells=_cells_of(view, [(found[0], v) for v in found[1:]]))
        return None

    @safety("Only a value that a proposer has proposed can be chosen", title="Validity")
    def validity(self, view: View) -> str | None:
        """No node invents a value."""
        wished = {value for one in view.each(Proposer) for value in one.wished}
        odd = [value for _, value in self._chosen(view) if value not in wished]
        return f"Value {odd[0]} is chosen, but no proposer has proposed it." if odd else None

    @liveness(
        "If a value is proposed, every live learner learns a value; without learners, every live "
        "proposer with a value does",
        title="Termination",
    )
    def decided(self, view: View) -> str | None:
        """Not guaranteed: two proposers can interrupt each other for ever."""
        asked = [one for one in view.up(Proposer) if one.wish and not self.learners]
        waiting = [one.title for one in (*asked, *view.up(Learner)) if one.decision is None]
        if not any(one.wished for one in view.each(Proposer)):
            return None if view.quiet else "No proposer has proposed a value yet."
        if not waiting:
            return None
        verb = "wait" if len(waiting) > 1 else "waits"
        if self.learners:
            return f"{with_verb(waiting)} not learned the chosen value yet."
        return f"{with_verb(waiting)} proposed a value and {verb} for the result."

    def _chosen(self, view: View) -> list[Vote]:
        """Every value that a majority has accepted in one ballot, at any time."""
        return paxos_ballots.chosen_votes((one.votes for one in view.each(Acceptor)), self.majority)

    free_play = FreePlay("do=request:p1:propose:value=x@0")

    # What a preset and its suggested change have in common.
    ACCEPTED_ONCE = (
        "do=request:p1:propose:value=x@0&do=drop:p1~a2.Accept&do=drop:p1~a3.Accept&do=crash:p1@4"
        "&do=request:p2:propose:value=y@6"
    )
    TWO_REPORTED_VALUES = (
        "do=request:p1:propose:value=x@0&do=drop:p1~a2.Accept&do=drop:p1~a3.Accept&do=crash:p1@4"
        "&do=request:p2:propose:value=y@6&do=drop:p2~a1.Prepare&do=drop:p2~a1.Accept"
        "&do=request:p3:propose:value=z@14&do=drop:p3~a3.Prepare"
    )
    ACCEPTOR_RESTARTS = (
        "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@1&do=drop:p2~a3.Prepare"
        "&do=crash:a1@3&do=recover:a1@3"
    )
    TWO_HALVES = (
        "do=cut:p1,a1,a2/p2,a3,a4@0&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@1"
    )
    PROPOSER_RESTARTS = (
        "do=request:p1:propose:value=x@0&do=drop:p1~a3.Accept&do=crash:p1@3&do=recover:p1@4"
        "&do=request:p1:propose:value=y@5&do=copy:a2~p1.Promise:1&do=delay:a2~p1.Promise*2:8"
        "&do=copy:a3~p1.Promise:1&do=delay:a3~p1.Promise*2:8"
    )

    presets = (
        Preset(
            "duel", "Duelling proposers: no value is chosen",
            "think=3&backoff=1&until=37&do=request:p1:propose:value=x@0"
            "&do=request:p2:propose:value=y@4",
            "Each time P1 or P2 starts a new ballot, the acceptors begin to ignore the ballot of "
            "the other proposer. Eight ballots fail in this way, and no value is chosen.",
            "Set “Longest wait after a refusal” to 20: P1 then waits long enough for P2 to get "
            "its value y chosen.",
            at=7,
            action=Action("Wait longer after a refusal",
                "think=3&backoff=20&until=37&do=request:p1:propose:value=x@0"
                "&do=request:p2:propose:value=y@4", ("p2.decision=y",)),
        ),
        Preset(
            "one-proposer", "One proposer gets its value chosen",
            "proposers=1&do=request:p1:propose:value=x@0",
            "P1 is the only proposer. Value x is chosen at tick 3, and P1 learns the result at "
            "tick 4, after 12 messages in all.",
            "Crash A3 at tick 0: A1 and A2 are still a majority and choose value x.",
            action=Action("Crash A3", "&do=crash:a3@0", ("p1.decision=x", "a3.accepted=null")),
        ),
        Preset(
            "late", "A late proposer adopts the chosen value",
            "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@8",
            "Value x has already been chosen when P2 wants to propose value y. The acceptors "
            "report value x to P2, so P2 has to propose value x.",
            "Let P2 propose value y at tick 1, not at tick 8: the acceptors then ignore ballot 1 "
            "of P1, and y is chosen.",
            action=Action("Let P2 propose earlier",
                "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@1",
                ("p1.decision=y", "p2.decision=y")),
        ),
        Preset(
            "duel-ends", "Random backoff ends a duel of proposers",
            "think=3&seed=5&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@4",
            "P1 and P2 interrupt each other, but each refused proposer waits for a random time. "
            "P2 waits long enough for P1 to get value x chosen in ballot 3.",
            "Set “Seed” to 2: the random waits are different, and P2 gets value y chosen first.",
            action=Action("Try other random waits",
                "think=3&seed=2&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@4",
                ("p2.decision=y",)),
        ),
        Preset(
            "must-adopt", "A proposer must adopt a reported value",
            f"{ACCEPTED_ONCE}&do=drop:p2~a3.Prepare",
            "P1 crashes after only A1 has accepted value x. P2 wants to propose value y, but A1 "
            "reports value x to P2, so P2 has to propose value x.",
            "Drop the Prepare from P2 to A1 instead of the one to A3: no promise then reports "
            "value x, and value y is chosen.",
            action=Action("Drop the Prepare to A1 instead",
                f"{ACCEPTED_ONCE}&do=drop:p2~a1.Prepare", ("p2.decision=y",)),
        ),
        Preset(
            "may-choose", "An accepted value goes unreported and is lost",
            f"{ACCEPTED_ONCE}&do=drop:p2~a1.Prepare&do=drop:p2~a1.Accept",
            "Only A1 has accepted value x, but P2 gets its promises from A2 and A3. Both report "
            "no accepted value, so P2 may propose value y, and y is chosen.",
            "Restart P1 and let P1 propose value z: the acceptors report value y to P1, so P1 has"
            " to propose y.",
            beside="must-adopt",
            action=Action("Restart P1 and let it propose z",
                "&do=recover:p1@12&do=request:p1:propose:value=z@13",
                ("p1.wish=z", "p1.decision=y")),
        ),
        Preset(
            "three-ballots", "A proposer adopts the highest ballot's value",
            f"proposers=3&{ACCEPTED_ONCE}&do=drop:p2~a1.Prepare&do=drop:p2~a1.Accept"
            "&do=drop:p2~a3.Accept&do=request:p3:propose:value=z@12&do=drop:p3~a3.Prepare",
            "A1 has accepted value x in ballot 1, and A2 has accepted value y in ballot 2. P3 "
            "wants to propose value z, but has to propose y, because ballot 2 is higher.",
            "Crash A2 at tick 13: no live acceptor has accepted value y, and value x is chosen.",
            action=Action("Crash A2", "&do=crash:a2@13", ("p3.decision=x",)),
        ),
        Preset(
            "not-chosen", "A majority stores x, but y is chosen",
            "proposers=3&do=request:p1:propose:value=x@0&do=drop:p1~a2.Accept"
            "&do=drop:p1~a3.Accept&do=request:p2:propose:value=y@6&do=drop:p2~a1.Prepare"
            "&do=drop:p2~a1.Accept&do=drop:p2~a2.Accept&do=request:p3:propose:value=z@12"
            "&do=drop:p3~a3.Prepare&do=drop:p3~a1.Accept&do=drop:p3~a3.Accept&do=crash:p3@16"
            "&do=drop:p1~a2.Prepare.2",
            "At tick 15, A1 and A2 both store value x, but A1 accepted x in ballot 1 and A2 in "
            "ballot 3. Value x is not chosen, because no majority accepted x in the same ballot.",
            "Crash A3 at tick 15: only A1 and A2 then answer, both report value x, and x is "
            "chosen.",
            action=Action("Crash A3", "&do=crash:a3@15", ("p1.decision=x",)),
        ),
        Preset(
            "ignores-accepted", "A proposer ignores the chosen value",
            "mutation=ignores-accepted&do=request:p1:propose:value=x@0"
            "&do=request:p2:propose:value=y@8",
            "Here, proposers ignore the values that acceptors report. Value x is already chosen, "
            "but P2 proposes value y, so a second value is chosen.",
            "Fix the bug: P2 then proposes the reported value x, and x stays the only chosen "
            "value.",
            action=Action("Fix the bug",
                "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@8",
                ("agreement=holds", "p2.decision=x")),
        ),
        Preset(
            "adopts-lowest", "Adopting the lowest ballot chooses two values",
            f"proposers=3&mutation=adopts-lowest&{TWO_REPORTED_VALUES}",
            "Here, proposers adopt the reported value of the lowest ballot. Value y is chosen in "
            "ballot 2, but P3 adopts value x from ballot 1, so a second value is chosen.",
            "Fix the bug: P3 then adopts value y, because ballot 2 is higher than ballot 1.",
            action=Action("Fix the bug", f"proposers=3&{TWO_REPORTED_VALUES}",
                ("agreement=holds", "p3.decision=y")),
        ),
        Preset(
            "skips-promise", "Broken promises: two values are chosen",
            "mutation=skips-promise&do=request:p1:propose:value=x@0"
            "&do=request:p2:propose:value=y@1",
            "Here, acceptors break their promises. All acceptors have promised to ignore ballot "
            "1, but still accept value x in ballot 1. P2 then gets value y chosen too.",
            "Fix the bug: the acceptors refuse ballot 1, and only value y is chosen.",
            action=Action("Fix the bug",
                "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@1",
                ("agreement=holds", "p1.decision=y")),
        ),
        Preset(
            "forgets-promise", "An acceptor forgets its promise in a crash",
            f"mutation=forgets-promise&{ACCEPTOR_RESTARTS}",
            "A1 promises to ignore ballot 1, but does not save its promise to disk and crashes. "
            "A1 then accepts value x in ballot 1, so both x and y are chosen.",
            "Fix the bug: A1 remembers its promise and refuses ballot 1, so only value y is "
            "chosen.",
            action=Action("Fix the bug", ACCEPTOR_RESTARTS, ("agreement=holds", "p1.decision=y")),
        ),
        Preset(
            "half-is-enough", "Split brain: each half chooses a value",
            f"acceptors=4&mutation=half-is-enough&{TWO_HALVES}",
            "A network partition leaves two acceptors on each side. Here, two of four acceptors "
            "count as a majority, so value x is chosen on one side and value y on the other.",
            "Fix the bug: two of four acceptors are not a majority, so no value is chosen.",
            action=Action("Fix the bug", f"acceptors=4&{TWO_HALVES}",
                ("agreement=holds", "p1.decision=null", "p2.decision=null")),
        ),
        Preset(
            "reuses-ballots", "A reused ballot number carries two values",
            f"proposers=1&mutation=reuses-ballots&{PROPOSER_RESTARTS}",
            "P1 proposes value x in ballot 1, crashes and forgets its ballot number. After its "
            "restart, P1 uses ballot 1 again and proposes value y.",
            "Fix the bug: P1 starts ballot 2 after its restart, learns of value x and has to "
            "propose x.",
            action=Action("Fix the bug", f"proposers=1&{PROPOSER_RESTARTS}",
                ("one_value_a_ballot=holds", "p1.ballot=2", "p1.decision=x")),
        ),
    )  # fmt: skip
