"""Acceptors and learners of single-decree Paxos, and the messages between the roles.

Acceptors follow Lamport 2001, §2.2. The common implementation mistakes are in
`paxos_ballots.MISTAKES`.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import ClassVar, Final

from protocols.kernel import (
    Arrow,
    Message,
    Node,
    Protocol,
    Reason,
    Sending,
    Status,
    durable,
    ghost,
    quantity,
    recovered,
    upon,
)

from ..texts.verb_agreement import with_verb
from .paxos_ballots import Vote

PAPER: Final = "Lamport 2001"
PROMISE: Final = (
    f"{PAPER}, §2.2, phase 1b: an acceptor promises only ballots above its last promise"
)
MAJORITY: Final = f"{PAPER}, §2.2, phase 2a: a proposer needs promises from a majority of acceptors"
VOTE: Final = f"{PAPER}, §2.2, phase 2b: an acceptor accepts unless it has promised a higher ballot"
CHOSEN: Final = f"{PAPER}, §2.2: a value is chosen when a majority of the acceptors has accepted it"
ABANDON: Final = f"{PAPER}, §2.2: a proposer should abandon a ballot once a higher one has started"
REFUSAL: Final = f"{PAPER}, §2.2: an acceptor should tell a proposer that its ballot is ignored"
_LEARN: Final = f"{PAPER}, §2.2: a value is chosen when enough acceptors have accepted it"


class Prepare(
    Message,
    label="Prepare ballot {ballot}",
    says="Will you promise to ignore all ballots below {ballot}?",
):
    """Phase 1a: a proposer starts a ballot and asks the acceptors for promises."""

    ballot: int


class Promise(Message, label="Promise for ballot {ballot}"):
    """Phase 1b: an acceptor promises to ignore lower ballots, and reports its accepted value."""

    ballot: int
    accepted: Vote | None

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """“Nothing accepted” is said in words too."""
        accepted = f"I have accepted {vote_in_words(self.accepted)}"
        return f"I promise to ignore all ballots below {self.ballot}; {accepted}"

    def drawn_as(self, sending: Sending) -> Arrow:
        """Has the colour of the value that it reports."""
        if self.accepted is None:
            return Arrow(f"Promise (no value) for ballot {self.ballot}", reply=True)
        ballot, value = self.accepted
        return Arrow(f"Promise, reports {value} of ballot {ballot}", f"value {value}", reply=True)


class _AboutValue(Message):
    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the value."""
        arrow = super().drawn_as(sending)
        return arrow._replace(colour=f"value {arrow.colour}")


class Accept(
    _AboutValue,
    label="Accept {value} in ballot {ballot}",
    tint="value",
    says="Will you accept value {value} in ballot {ballot}?",
):
    """Phase 2a: a proposer asks the acceptors to accept a value."""

    ballot: int
    value: str


class Accepted(
    _AboutValue,
    label="Accepted {value}",
    tint="value",
    reply=True,
    says="I have accepted value {value} in ballot {ballot}",
):
    """Phase 2b: an acceptor reports that it has accepted a value."""

    ballot: int
    value: str


class Nack(
    Message,
    label="refused: promised ballot {promised}",
    reply=True,
    says="I refuse ballot {ballot}, because I have already promised ballot {promised}",
):
    """An acceptor refuses a ballot, because it has already promised a higher ballot."""

    ballot: int
    promised: int


class AcceptorProtocol(Protocol):
    """What acceptors and learners need from their protocol."""

    nack: bool

    @property
    def quorum(self) -> int:
        """How many votes choose a value; usually a majority of the acceptors."""
        raise NotImplementedError

    @property
    def learner_ids(self) -> tuple[str, ...]:
        """The learners, which acceptors tell about their votes; none if the proposers learn."""
        raise NotImplementedError


class Acceptor[S: AcceptorProtocol](Node[S]):
    """Promises ballots and accepts values; saves both to disk before it answers."""

    chips: ClassVar[tuple[str, ...]] = ("promised", "accepted")
    promised: int = durable(0)
    accepted: Vote | None = durable(None)
    votes: list[Vote] = ghost([])

    @recovered
    def come_back(self) -> None:
        """{self} restarts and reads its promise and its accepted value from disk."""
        if self.mutated("forgets-promise"):
            self.narrate(_why_forget_promise(self))
            self.promised = 0

    @upon(Prepare)
    def promise(self, sender: str, prepare: Prepare) -> None:
        """{self} promises {sender} to ignore all ballots below {ballot}."""
        if prepare.ballot <= self.promised:
            self._refuse(sender, prepare.ballot, PROMISE)
            return
        why = why_promise(self.title, self.promised, prepare.ballot)
        if self.protocol.mutation == "forgets-promise" and not self.promised:
            promises = f"{self.title} promises ballot {prepare.ballot}"
            why = f"{self.title} remembers no promise, so {promises}"
        self.promised = prepare.ballot
        self.because(why, PROMISE)
        self.send(sender, Promise(prepare.ballot, self.accepted), why, PROMISE)

    @upon(Accept)
    def vote(self, sender: str, accept: Accept) -> None:
        """{self} accepts value {value} in ballot {ballot}."""
        breaks_promise = accept.ballot < self.promised
        if self.mutated("skips-promise"):
            breaks_promise = False
        if breaks_promise:
            self._refuse(sender, accept.ballot, VOTE)
            return
        self.promised = max(self.promised, accept.ballot)
        self.accepted = (accept.ballot, accept.value)
        if self.accepted not in self.votes:
            self.votes.append(self.accepted)
        why, rule = _why_vote(self, accept)
        self.because(why, rule)
        learners = self.protocol.learner_ids or (sender,)
        self.send(learners, Accepted(accept.ballot, accept.value), why, rule)

    def shown_as(self) -> Status:
        """The accepted value with its ballot, or with a promise that is newer."""
        if self.accepted is None:
            if not self.promised:
                return Status("acceptor", "idle")
            return Status("promised", f"ballot {self.promised}")
        ballot, value = self.accepted
        detail = f"promised {self.promised}" if self.promised > ballot else f"ballot {ballot}"
        return Status(f"accepted {value}", detail, colour=f"value {value}")

    def _refuse(self, sender: str, ballot: int, rule: str) -> None:
        why = why_refuse(self.title, self.promised, ballot)
        self.because(why, rule)
        self.narrate(f"{self.title} refuses ballot {ballot} of {self.name_of(sender)}.")
        if self.protocol.nack:
            self.send(sender, Nack(ballot, self.promised), why, REFUSAL)


class Learner[S: AcceptorProtocol](Node[S]):
    """Counts the votes of the acceptors, and learns the value that a quorum has accepted."""

    heard: dict[Vote, list[str]] = {}
    decision: str | None = None
    learnt: list[str] = ghost([])

    @upon(Accepted)
    def hear(self, sender: str, accepted: Accepted) -> None:
        """{self} learns that {sender} has accepted value {value} in ballot {ballot}."""
        vote = (accepted.ballot, accepted.value)
        voters = self.heard.setdefault(vote, [])
        if sender not in voters:
            voters.append(sender)
        self.because(_why_count_vote(self, vote), _LEARN)
        if len(voters) >= self.protocol.quorum and self.decision is None:
            self.decision = accepted.value
            self.learnt.append(accepted.value)
            self.narrate(_why_learn(self, vote))

    def shown_as(self) -> Status:
        """The chosen value, once this learner knows it."""
        if not self.decision:
            return Status("learner", "undecided")
        return Status(f"learned {self.decision}", colour=f"value {self.decision}", filled=True)


# Narration: the sentences for the steps above. None of them decides anything.


def _why_forget_promise[S: AcceptorProtocol](me: Acceptor[S]) -> str:
    return f"{me.title} restarts and has forgotten that it promised ballot {me.promised}."


def _why_vote[S: AcceptorProtocol](me: Acceptor[S], accept: Accept) -> tuple[str, str]:
    """The reason and its rule; a deliberate bug has no rule to cite."""
    if me.promised > accept.ballot:
        return why_broken_promise(me.title, me.promised, accept.ballot), ""
    if me.protocol.mutation == "forgets-promise":
        why = f"{me.title} remembers no promise to ignore ballot {accept.ballot}"
        return f"{why}, so {me.title} accepts value {accept.value}", VOTE
    return why_accept(me.title, accept.ballot, f"value {accept.value}"), VOTE


def _why_count_vote[S: AcceptorProtocol](me: Learner[S], vote: Vote) -> str:
    voters = [me.name_of(one) for one in me.heard[vote]]
    return count_votes(voters, vote_in_words(vote), f"value {vote[1]}", me.protocol.quorum)


def _why_learn[S: AcceptorProtocol](me: Learner[S], vote: Vote) -> str:
    ballot, value = vote
    return f"{me.title} learns that value {value} is chosen in ballot {ballot}."


def vote_in_words(vote: Vote | None) -> str:
    """A vote in words; `no value` if there is none."""
    return f"value {vote[1]} in ballot {vote[0]}" if vote else "no value"


def why_promise(acceptor: str, last: int, ballot: int) -> str:
    """Why an acceptor promises a ballot, in words; `last` is its last promise, or 0."""
    why = f"{acceptor} has not promised any ballot yet"
    if last:
        why = f"ballot {ballot} is higher than ballot {last}, which {acceptor} promised last"
    return f"{why}, so {acceptor} promises ballot {ballot}"


def why_accept(acceptor: str, ballot: int, value: str) -> str:
    """Why an acceptor accepts a value, in words."""
    return f"{acceptor} has not promised to ignore ballot {ballot}, so {acceptor} accepts {value}"


def why_broken_promise(acceptor: str, promised: int, ballot: int) -> str:
    """What an acceptor does that accepts a value in spite of its promise."""
    promise = f"{acceptor} has promised to ignore all ballots below {promised}"
    return f"{promise}, but the deliberate bug makes {acceptor} accept ballot {ballot}"


def why_refuse(acceptor: str, promised: int, ballot: int) -> str:
    """Why an acceptor refuses a ballot, in words."""
    if promised > ballot:
        promise = f"{acceptor} has promised to ignore all ballots below {promised}"
        return Reason(f"{promise}, so {acceptor} refuses ballot {ballot}", "promised")
    return f"{acceptor} has already promised ballot {promised} and promises no ballot twice"


def why_abandon(acceptor: str, promised: int, proposer: str, ballot: int) -> str:
    """Why a proposer gives up a ballot that an acceptor has refused, in words."""
    ignored = f"{acceptor} has promised ballot {promised} and now ignores ballot {ballot}"
    return f"{ignored}, so {proposer} gives up ballot {ballot}"


def count_promises(
    acceptors: Sequence[str], ballot: int, proposer: str, aim: str, quorum: int
) -> str:
    """Who has promised a ballot, and whether that is enough for `aim`, which needs a quorum."""
    have, needed = with_verb(acceptors), quantity(quorum, "promise")
    if len(acceptors) < quorum:
        return f"only {have} promised ballot {ballot}, but {aim} needs {needed}"
    return f"{have} promised ballot {ballot}, so {proposer} has the {needed} that {aim} needs"


def count_votes(voters: Sequence[str], accepted: str, value: str, quorum: int) -> str:
    """Who has accepted a value, and whether the value is therefore chosen."""
    have, needed = with_verb(voters), quantity(quorum, "vote")
    if len(voters) < quorum:
        return f"only {have} accepted {accepted}, but {value} needs {needed}"
    if len(voters) > quorum:
        return f"{have} accepted {accepted}; {value} was already chosen with {needed}"
    verb = "is" if quorum == 1 else "are"
    return f"{have} accepted {accepted}; {needed} {verb} enough, so {value} is chosen"
