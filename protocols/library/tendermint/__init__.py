"""Validators vote in rounds to agree on one block, although some validators may lie.

## The idea

Several validators must agree on the next block of a blockchain. Fewer than a third of the
validators may be faulty. A faulty validator may crash, lie, or send different votes to different
validators. The scenarios show the decision about one block, and write each possible block as a
letter. The validators never disagree, even if messages are late. The paper guarantees a decision
once messages arrive in time.

## One round

Each round has one proposer, and the validators take turns as proposer. The proposer sends a value
to all validators. Each validator answers with a first vote, called prevote: for the value, or for
nil, which means “no value”. A validator prevotes nil if no proposal arrives before the timeout.

The second vote is called precommit. A validator precommits the value if more than two thirds of the
validators have prevoted the value. If more than two thirds have prevoted, but no value gets enough
prevotes before a timeout, the validator precommits nil. A validator decides a value when more than
two thirds of the validators have precommitted the value. If no value is decided, the validators
start the next round with a longer timeout.

## Why two rounds cannot decide different values

Any two groups of more than two thirds of the validators have an honest validator in common.
Therefore one round cannot decide two different values. A second rule protects the decided value in
the rounds that follow the decision. A validator that precommits a value is locked on the value: the
validator may no longer prevote any other value. A lock from round 0 ends only when more than two
thirds of the validators prevote another value in round 1 or later. If a value was decided, more
than a third of the validators are honest and locked on the value, so no other value can get enough
prevotes.

## Why the locks do not stop the protocol

Validators that are locked on different values could refuse each other's proposals for ever. To
prevent such a deadlock, each validator remembers the last value that got prevotes from more than
two thirds of the validators. A proposer proposes the remembered value again, together with the
prevotes as proof. A validator that receives this proposal may be locked on a different value. A
locked validator may still prevote the proposed value if the prevotes sent with the proposal are
newer than its lock.

## One height after another

The position of a block in the chain is its height. With “Go on and catch up”, each transaction
makes the validators decide one more block. Each new height begins with the next proposer and
without locks. In this mode, the number of rounds is unlimited. A new block never reuses the
letter of a recent block.

With “Go on and catch up”, the validators also resend lost votes. A validator that has decided
nothing for a while tells all validators its height, its round and whose votes it has (Status). The
other validators answer with the missing votes, or with the decided blocks and their precommits. All
votes are signed, so a traitor cannot invent a decision. Each validator persists its votes and its
lock, and never votes twice after a restart.

## With too many traitors

With “One node too few”, only 3f validators take part. A quorum is then 2f validators, because f
validators may never answer. Two quorums of 2f validators may have no honest validator in common, so
agreement is not guaranteed.

After a violation, the honest validators can compare the signed votes that they have received. Two
different prevotes or precommits in one round prove that their sender is a traitor. Comparing votes
does not expose a validator that ignores its lock in a later round.

## How this model differs from its source

This model follows Buchman, Kwon and Milosevic (2018). In the paper, votes count by voting power;
here, all validators are equal. A vote contains the value, not its hash, so a validator can
precommit and decide without the proposal. If a traitor sends two different prevotes or precommits
in one round, a validator counts only the first vote; in the paper, both votes count.

In the paper, a gossip layer eventually delivers every message to every validator, which costs more
messages. Here, each vote is sent directly, and a proposer sends the prevotes for a remembered value
together with the proposal. A validator that has decided sends the deciding votes to every validator
that has already started another round. Without “Go on and catch up”, an extra timeout ends a round
whose votes were lost, and the validators give up after “Last round”.

A transaction has no content here: it only asks the receiving validator to add one height to those
that the validator knows. If the receiving validator is behind, the requested height already exists,
so the transaction adds no block.

CometBFT, the engine of Cosmos, differs from the paper in its versions 0.38 to 0.40. There, a locked
validator always prevotes its locked value, and releases its lock when more than two thirds of the
validators prevote nil. This model follows the paper in both rules, as CometBFT 1.0 does. The
deliberate bug “A validator drops its lock when it precommits nil” is not CometBFT's rule: with the
bug, a timeout is enough to release a lock.

## What to look for

- In a good round, n validators send (n - 1)(2n + 1) messages: 27 messages among four validators.
- A validator that is locked on a value stays locked after a round without a proposal. The lock ends
  only if more than two thirds of the validators prevote another value.
- A proposer that crashes costs one round of votes for nil. There is no separate view change.

## Sources

- E. Buchman, J. Kwon, Z. Milosevic: The Latest Gossip on BFT Consensus. arXiv 1807.04938, 2018.
  https://arxiv.org/abs/1807.04938
- J. Kwon: Tendermint: Consensus without Mining. 2014.
  https://tendermint.com/static/docs/tendermint.pdf
- CometBFT: consensus/state.go. https://github.com/cometbft/cometbft
"""

from __future__ import annotations

from itertools import combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Lie,
    Message,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    evidence,
    formula,
    liveness,
    param,
    safety,
    strategy,
    switch,
    usual_request,
)
from protocols.services import quorums

from .._shared.byzantine import too_few_nodes
from .._shared.texts.shortened_lists import still_missing
from . import display, situation
from .constants import BAD, NIL, RIVAL
from .display import DECIDED, height_row
from .heights import Blocks, ChainValidator, MissedVotes, Status, Transaction
from .narration import PAPER
from .presets import PRESETS
from .rules import LIES, Commit, Precommit, Prevote, Proposal, Validator


@strategy
def amnesia(lie: Lie) -> Message | None:
    """Votes for every proposal despite its lock."""
    if not isinstance(lie.message, Prevote | Precommit):
        return lie.message
    value = lie.node.proposals.get(lie.message.round, (-1, NIL))[1]
    return lie.message.but(value=value if value in LIES else NIL)


@strategy
def equivocate(lie: Lie) -> Message | None:
    """Proposes and votes for two blocks. Even validators get a block b, and odd ones a rival b′."""
    message = lie.message
    if not isinstance(message, Proposal | Prevote | Precommit) or message.value == NIL:
        return message
    return message.but(value=message.value.removesuffix(RIVAL) + RIVAL * (int(lie.to) % 2))


def _has_decided(_: Tendermint, view: View) -> bool:
    return any(one.decisions() for one in view.honest(Validator))


def _has_correct_validator(_: Tendermint, view: View) -> bool:
    return bool(view.correct(Validator))


class Tendermint(Protocol, parts=(display, situation)):
    """The decision about one block, or a chain: parameters, properties, bugs and presets."""

    title = "Tendermint"
    family = "Consensus"
    shelf = 29
    timing = Timing.PARTIAL_SYNCHRONY
    links = "reliable; delays have no limit at first, but are short in the end; votes are signed"
    faults = frozenset(Fault)
    roles = (Validator, ChainValidator)
    layout = "clique"
    messages = (Proposal, Prevote, Precommit, Commit, Transaction, Status, MissedVotes, Blocks)
    own_strategies = (amnesia, equivocate)

    n: int = param(
        4, lo=4, hi=10, label="Validators",
        help="The number of validators. Fewer than a third of them may be faulty.",
    )  # fmt: skip
    timeout: int = param(
        3, lo=2, hi=30, label="Timeout",
        help="In round 0, a validator waits this many ticks for a proposal or for missing votes.",
    )  # fmt: skip
    growth: int = param(
        2, lo=0, hi=10, label="Timeout growth",
        help="In each new round, the timeout is this many ticks longer than in the previous round.",
    )  # fmt: skip
    last: int = param(
        4, lo=0, hi=9, label="Last round",
        help="Without “Go on and catch up”, the validators give up after this round.", varied=(2,),
    )  # fmt: skip
    endless: bool = switch(
        False, label="Go on and catch up", added=True,
        help="The validators decide one height after another, and send lost votes again.",
        varied=(False,),
    )  # fmt: skip
    too_few: bool = too_few_nodes.parameter("validators")

    @property
    def f(self) -> int:
        """How many faulty validators are tolerated: fewer than a third."""
        return quorums.traitors_tolerated(self.n)

    @property
    def size(self) -> int:
        """How many validators take part."""
        return 3 * self.f if self.too_few else self.n

    @property
    def quorum(self) -> int:
        """How many equal votes are enough: more than two thirds, such as 2f + 1 of 3f + 1."""
        return self.size - self.f

    def proposer(self, number: int) -> str:
        """The validators take turns: Validator 0 in round 0, Validator 1 in round 1, …"""
        return str(number % self.size)

    def seats(self) -> list[Seat]:
        """All nodes have the same role."""
        role = ChainValidator if self.endless else Validator
        return [Seat(str(i), role, f"Validator {i}") for i in range(self.size)]

    def tolerates(self) -> Budget:
        """Up to f faulty validators. Agreement holds with any loss and delay of messages."""
        budget = quorums.byzantine_budget(self.f, self.faults)
        return too_few_nodes.without_guarantee(budget, "validators") if self.too_few else budget

    @formula("messages sent", "(n−1)(2n+1)", source=PAPER)
    def messages_sent(self) -> float | None:
        """One proposal to every other validator; then each sends two votes to every other one."""
        return None if self.endless or self.too_few else (self.n - 1) * (2 * self.n + 1)

    @formula(
        "messages sent", "(n−1)(4n−3)", source=PAPER, given="do=crash:0@0",
        about="The first proposer is down",
    )  # fmt: skip
    def failover(self) -> float | None:
        """One round of votes for nil, and one round that decides."""
        return None if self.endless or self.too_few else (self.n - 1) * (4 * self.n - 3)

    @usual_request("submit", "Decide the next block", "")
    def informed_validators(self, view: View) -> list[ChainValidator] | str:
        """Not the next proposer, so that a fault can still hit it before it proposes."""
        running = view.up(ChainValidator)
        wanted = max((one.wanted for one in running), default=0)
        informed = [one for one in running if one.wanted == wanted]
        others = [one for one in informed if one.id != self.proposer(wanted)]
        return others or informed or "No honest validator is running."

    @safety("No two honest validators decide different values", premise=_has_decided)
    def agreement(self, view: View) -> str | None:
        """Holds also for decisions in different rounds."""
        for one, two in combinations(view.honest(Validator), 2):
            for height, values in enumerate(zip(one.decisions(), two.decisions(), strict=False), 1):
                if values[0] != values[1]:
                    return self._disagreement(height, [(one, values[0]), (two, values[1])])
        return None

    def _disagreement(self, height: int, decisions: list[tuple[Validator, str]]) -> Violation:
        said = ", but ".join(f"{one.title} decides value {value}" for one, value in decisions)
        said, field = (
            (f"At height {height}, {said}", "commits") if self.endless else (said, "decision")
        )
        row = self._row(height)
        cells = {(row, one.id): f"{one.title} decided {value}" for one, value in decisions}
        return Violation(f"{said}.", *(f"{one.id}.{field}" for one, _ in decisions), cells=cells)

    def _row(self, height: int) -> str:
        return height_row(height) if self.endless else DECIDED

    @safety("No honest validator decides an invalid value", premise=_has_decided)
    def validity(self, view: View) -> str | None:
        """Holds also if a traitor proposes an invalid value."""
        found = next((one for one in view.honest(Validator) if BAD in one.decisions()), None)
        if found is None:
            return None
        cells = {(self._row(found.decisions().index(BAD) + 1), found.id): "an invalid value"}
        return Violation(f"{found.title} decides an invalid value.", cells=cells)

    @liveness(
        "Every honest validator that does not crash decides a value",
        title="Termination",
        premise=_has_correct_validator,
    )
    def decided(self, view: View) -> str | None:
        """Reached in the first round with an honest proposer in which no message is late."""
        waiting = [one for one in view.correct(Validator) if one.decision is None]
        return still_missing(waiting, "decided")

    @evidence(Prevote, Precommit)
    def double_vote(
        self, who: str, one: Prevote | Precommit, other: Prevote | Precommit
    ) -> str | None:
        """An honest validator prevotes once and precommits once in a round."""
        if one.round != other.round:
            return None
        signed = f"{who} signed two {one.kind.lower()}s in round {one.round}"
        height = f" of height {one.instance}" if self.endless else ""
        return f"{signed}{height}: for {one.value} and for {other.value}."

    mutations = {
        "ignores-lock": Mutation("A validator ignores its lock", "The validators can then decide "
            "different values in different rounds.", ("agreement",), "last=1", (Fault.DROP,) * 4),
        "unlocks-on-nil": Mutation("A validator drops its lock when it precommits nil",
            "Another validator may already have decided the locked value, and the others can then "
            "decide a different value.", ("agreement",)),
        "forgets-valid": Mutation("A proposer always proposes a new value", "A validator that is "
            "locked on an older value never prevotes the new value, so the new value may get too "
            "few votes.",
            ("decided",)),
        "this-round-only": Mutation("A validator decides only in its current round", "A validator "
            "in round 1 then ignores the proof that a value was decided in round 0.",
            ("decided",)),
        "counts-copies": Mutation("A validator counts duplicated votes", "A validator whose vote "
            "is duplicated then counts twice, so too few validators can decide a value.",
            ("agreement",), "last=1", (Fault.TRAITOR, *(Fault.DUPLICATE,) * 20)),
    }  # fmt: skip

    free_play = FreePlay(
        "endless=1", strategy="equivocate", instance="Height", introduction="honest"
    )

    presets = PRESETS
