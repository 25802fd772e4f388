"""Paxos: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, as_far_as_fits, listed, quantity

from .._shared.paxos.paxos_acceptors import (
    ABANDON,
    CHOSEN,
    MAJORITY,
    PAPER,
    Accepted,
    Nack,
    Promise,
    count_promises,
    count_votes,
    vote_in_words,
    why_abandon,
)

if TYPE_CHECKING:
    from . import Paxos
    from .quorum_sizes import QuorumSizes
    from .rules import Proposer

PREPARE = f"{PAPER}, §2.2, phase 1a: a proposer starts a ballot with a new ballot number"
ADOPT = f"{PAPER}, §2.2, phase 2a: a proposer adopts the value accepted in the highest ballot"
FREE = f"{PAPER}, §2.2, phase 2a: a proposer may propose any value if no promise reports one"
FLEXIBLE_PAPER = "Howard, Malkhi and Spiegelman 2016"
PHASE_1_QUORUM = f"{FLEXIBLE_PAPER}: a proposer needs promises from a phase 1 quorum"
PHASE_2_QUORUM = f"{FLEXIBLE_PAPER}: a value is chosen when a phase 2 quorum has accepted it"


def quorum_noun(protocol: Paxos) -> str:
    return "majority" if protocol.uses_majorities else "quorum"


def why_unsafe(sizes: QuorumSizes) -> str:
    """Empty for safe sizes."""
    if sizes.intersect:
        return ""
    return f"Unsafe quorums: {_too_few(sizes)}, so phase 1 can miss a chosen value."


def with_warning(sentence: str, sizes: QuorumSizes) -> str:
    return sentence if sizes.intersect else as_far_as_fits(sentence, _unsafe(sizes))


def _unsafe(sizes: QuorumSizes) -> str:
    return f"Unsafe quorums: {_too_few(sizes)}."


def with_cause(violation: str, sizes: QuorumSizes) -> str:
    if sizes.intersect:
        return violation
    return f"{violation} Two quorums can be disjoint."


def _too_few(sizes: QuorumSizes) -> str:
    return f"{sizes.promises} + {sizes.votes} ≤ {sizes.acceptors} acceptors"


def why_ignore_second_value(me: Proposer, value: str) -> Explanation:
    proposed = f"{me.title} has already proposed value {me.wish}"
    return Explanation(narration=f"{proposed} and ignores value {value}.")


def why_first_ballot(me: Proposer) -> str:
    return f"{me.title} wants value {me.wish} to be chosen"


def why_prepare(me: Proposer, cause: str) -> Explanation:
    return Explanation(f"{cause}, so {me.title} starts ballot {me.ballot}", PREPARE)


def why_wait_for_quorum(me: Proposer) -> str:
    return f"{me.title} starts a new ballot if no {quorum_noun(me.protocol)} answers in time"


def why_ignore_promise(me: Proposer, promise: Promise) -> str:
    return f"{me.title} needs no more promises for ballot {promise.ballot}"


def why_count_promise(me: Proposer) -> Explanation:
    acceptors = [me.name_of(one) for one in me.promises]
    why = count_promises(acceptors, me.ballot, me.title, "phase 2", me.protocol.awaited.promises)
    return Explanation(why, MAJORITY if me.protocol.uses_majorities else PHASE_1_QUORUM)


def why_pause(me: Proposer) -> str:
    return f"{me.title} waits for {quantity(me.protocol.think, 'tick')} between phase 1 and phase 2"


def why_propose(me: Proposer) -> Explanation:
    """A deliberate bug has no rule to cite."""
    narration = f"{me.title} proposes value {me.value} in ballot {me.ballot}."
    if me.mutated("skips-phase-1"):
        bug = f"the deliberate bug makes {me.title} skip phase 1"
        return Explanation(f"{bug}, so {me.title} proposes its own value, {me.wish}", "", narration)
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


def _counted_value(me: Proposer, accepted: Accepted) -> str:
    """A traitor that gets a vote for its false value counts it for the true one."""
    is_false = (accepted.ballot, accepted.value) not in me.proposed
    return me.value if is_false and me.value else accepted.value


def why_count_vote(me: Proposer, accepted: Accepted) -> Explanation:
    if _counted_value(me, accepted) != accepted.value:
        return Explanation(f"{me.title} counts every vote of ballot {me.ballot}, for any value")
    voters = [me.name_of(one) for one in me.accepts]
    vote = vote_in_words((me.ballot, accepted.value))
    why = count_votes(voters, vote, f"value {accepted.value}", me.protocol.quorum)
    return Explanation(why, CHOSEN if me.protocol.uses_majorities else PHASE_2_QUORUM)


def why_learn(me: Proposer, accepted: Accepted) -> Explanation:
    chosen = f"value {_counted_value(me, accepted)} is chosen in ballot {me.ballot}"
    return Explanation(narration=f"{me.title} learns that {chosen}.")


def why_stop_retrying(me: Proposer, accepted: Accepted) -> str:
    return f"{me.title} knows that value {_counted_value(me, accepted)} is chosen"


def why_ignore_nack(me: Proposer, acceptor: str, nack: Nack) -> Explanation:
    why = f"{me.title} has already finished ballot {nack.ballot}"
    return Explanation(why, narration=_learns_of_promise(me, acceptor, nack))


def why_give_up(me: Proposer, acceptor: str, nack: Nack) -> Explanation:
    why = why_abandon(me.name_of(acceptor), nack.promised, me.title, me.ballot)
    return Explanation(why, ABANDON)


def why_already_given_up(me: Proposer, acceptor: str, nack: Nack) -> Explanation:
    narration = _learns_of_promise(me, acceptor, nack)
    return why_give_up(me, acceptor, nack)._replace(narration=narration)


def why_back_off(me: Proposer) -> str:
    return f"{me.title} waits for a random time before it starts its next ballot"


def why_retry(me: Proposer, *, was_refused: bool, is_between_phases: bool) -> str:
    if was_refused:
        return f"an acceptor refused ballot {me.ballot} of {me.title}"
    if is_between_phases:
        return f"{me.title} timed out between the phases of ballot {me.ballot}"
    return f"no {quorum_noun(me.protocol)} answered {me.title} in ballot {me.ballot}"


def _learns_of_promise(me: Proposer, acceptor: str, nack: Nack) -> str:
    return f"{me.title} learns that {me.name_of(acceptor)} has promised ballot {nack.promised}."
