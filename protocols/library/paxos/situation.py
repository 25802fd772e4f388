"""Paxos: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.paxos.paxos_acceptors import Accepted, Acceptor, Learner, Promise
from .._shared.texts.verb_agreement import with_verb
from .display import result_of
from .narration import quorum_noun, with_warning
from .rules import ASKED, ASKING, DONE, IDLE, PROPOSING, REFUSED, Proposer

if TYPE_CHECKING:
    from . import Paxos


@situation
def how_things_stand(protocol: Paxos, view: NetworkView) -> str | Problem:
    """With a deliberate bug, only the causes tell whether larger quorums would help."""
    sizes = protocol.sizes
    if view.broken and not sizes.intersect and protocol.mutation == "none":
        enough = sizes.acceptors - sizes.votes + 1
        repair = WayOut(f"Wait for {enough} promises", parameters=f"q1={enough}")
        return Problem("Broken", way_out=repair)
    stated = _progress(protocol, view)
    return with_warning(stated, sizes) if isinstance(stated, str) else stated


def _progress(protocol: Paxos, view: NetworkView) -> str | Problem:
    """A proposer repeats its ballots for ever, unless learners count the votes."""
    proposers = view.up(Proposer)
    active = [one for one in proposers if one.phase not in (IDLE, DONE)]
    if protocol.learners:
        active = [one for one in active if one.phase != PROPOSING]
        if not active and (problem := _learners_without_votes(protocol, view)):
            return problem
    for one in active:
        if problem := _without_quorum(protocol, view, one):
            return problem
    if len(active) > 1 and not protocol.chosen(view):
        rivals = with_verb([one.title for one in active], plural="compete")
        return as_far_as_fits(
            f"{rivals} for a {quorum_noun(protocol)} of the acceptors.", "No value is chosen yet."
        )
    if active:
        return _in_a_ballot(protocol, view, active[0])
    voters = [one.title for one in view.each(Acceptor) if one.accepted]
    if voters and not protocol.chosen(view) and not view.in_flight(Message):
        return as_far_as_fits(
            f"No value is chosen, but {with_verb(voters)} accepted one.", "No proposer is active."
        )
    return result_of(protocol, view)


def _in_a_ballot(protocol: Paxos, view: NetworkView, me: Proposer) -> str:
    doing = {
        ASKING: f"collects promises for ballot {me.ballot}",
        ASKED: f"has a {quorum_noun(protocol)} of promises for ballot {me.ballot}",
        PROPOSING: f"collects votes for value {me.value} in ballot {me.ballot}",
        REFUSED: f"was pre-empted in ballot {me.ballot} and will try again",
    }[me.phase]
    if chosen := protocol.chosen(view):
        return as_far_as_fits(f"Value {chosen[0][1]} is chosen.", f"{me.title} {doing}.")
    return as_far_as_fits(f"{me.title} {doing}.", "No value is chosen yet.")


def _without_quorum(protocol: Paxos, view: NetworkView, me: Proposer) -> Problem | None:
    """The repair must be enough for a new ballot, because no message is sent twice."""
    if not (view.down or view.paused or view.partitioned) or _may_finish(protocol, view, me):
        return None
    consequence = f"{me.title} cannot complete a ballot"
    if chosen := protocol.chosen(view):
        consequence = f"Value {chosen[0][1]} is chosen, but {consequence}"
    needed = protocol.awaited.for_a_ballot
    problem = view.blocked(consequence, me, protocol.acceptor_ids, needed, kind=me.id)
    if not problem or protocol.uses_majorities or me.id in view.paused:
        return problem
    phase = 1 if needed == protocol.awaited.promises else 2
    lack = f"phase {phase} needs {needed} of {protocol.acceptors} acceptors"
    return problem._replace(sentence=f"{consequence}: {lack}.")


def _may_finish(protocol: Paxos, view: NetworkView, me: Proposer) -> bool:
    """Answers that it has, or that are on their way, may still complete its current ballot."""
    if me.id in view.paused:
        return False
    promises, votes, _ = protocol.awaited
    if me.phase == PROPOSING:
        heard = [one for one in protocol.acceptor_ids if view.reaches(one, me)]
        return len({*me.accepts, *_answering(view, me, Accepted), *heard}) >= votes
    near = [one for one in protocol.acceptor_ids if view.connected(one, me)]
    if me.phase == REFUSED:  # only its next ballot counts, and with learners only the promises
        return bool(protocol.learners) and len(near) >= promises
    promising = {*me.promises, *_answering(view, me, Promise), *near}
    # With learners, the proposer waits for no votes.
    return len(promising) >= promises and (len(near) >= votes or bool(protocol.learners))


def _answering[Answer: (Promise, Accepted)](
    view: NetworkView, me: Proposer, kind: type[Answer]
) -> list[str]:
    mine = (one for one in view.in_flight(kind) if one.receiver == me.id)
    return [one.sender for one in mine if one.message.ballot == me.ballot]


def _learners_without_votes(protocol: Paxos, view: NetworkView) -> Problem | None:
    """No node sends a vote twice, so only a further proposal helps these learners."""
    learners = [one.title for one in view.up(Learner) if one.decision is None]
    if not (learners and view.idle and protocol.has_proposal(view)):
        return None
    lack = f"{with_verb(learners)} too few votes to learn a value"
    if view.in_flight(Message):
        return Problem("Waiting", f"{lack}.", kind="learners")
    return Problem("Stuck", f"{lack}, and no proposer starts another ballot by itself.")


@try_this("A majority of the acceptors crashes", "situation=Waiting", "not decided")
def majority_crashes(protocol: Paxos, view: NetworkView) -> list[str] | str:
    if protocol.acceptors - protocol.majority >= protocol.sizes.for_a_ballot:
        return "With these quorums, the other acceptors would still choose a value."
    return [f"crash:{one}@1" for one in protocol.acceptor_ids[-protocol.majority :]]


@try_this(
    "One acceptor crashes", "decided", "situation~is chosen in ballot", "situation=plain",
    "a3.promised=0", when="start",
    saved="A3 crashed before it answered. The other acceptors were still a quorum, so a value was "
    "chosen.",
)  # fmt: skip
def one_acceptor_crashes(protocol: Paxos, view: NetworkView) -> list[str] | str:
    if "a3" not in view.nodes:
        return "This needs at least 3 acceptors."
    if protocol.sizes.for_a_ballot == protocol.acceptors:
        return "With these quorums, a ballot needs every acceptor."
    return ["crash:a3@1"]


@try_this(
    "P1 crashes after its first Accept", "situation~but A1 has accepted one", when="start",
    saved="P1 crashed after one Accept. A1 keeps that vote, and reports it to the next proposer "
    "that asks.",
)  # fmt: skip
def proposer_crashes(protocol: Paxos, view: NetworkView) -> list[str] | str:
    """The next proposer may have to adopt the value of P1."""
    if protocol.sizes.votes == 1:
        return "With these quorums, the first vote already chooses the value."
    return ["crash:p1@p1~a1.Accept"]
