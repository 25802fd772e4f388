"""Tendermint: how things stand, and the classic faults of free play."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this
from protocols.services.vote_count import Votes, add_vote, most_votes

from .._shared.byzantine import too_few_nodes
from .._shared.byzantine.lagging_replicas import left_behind
from .._shared.byzantine.missed_commits import after_commit
from .._shared.texts.shortened_lists import all_or_named, nodes_with_verb
from .constants import NIL, OVER, PRECOMMIT, PROPOSE
from .display import result_of
from .rules import Validator

if TYPE_CHECKING:
    from . import Tendermint

KEEP_RUNNING = WayOut("Let the rounds go on", parameters="endless=1")


@situation
def how_things_stand(protocol: Tendermint, view: NetworkView) -> str | Problem:
    return too_few_nodes.with_warning(_progress(protocol, view), protocol.tolerates(), view)


def _progress(protocol: Tendermint, view: NetworkView) -> str | Problem:
    """A decision needs more than two thirds of the validators, and a round with a proposal."""
    running = view.up(Validator)
    undecided = [one for one in running if one.decision is None]
    blocked = view.blocked("no new block gets enough votes", None, view.nodes, protocol.quorum)
    # A traitor may also vote honestly, so it is left out only after every proposer has failed.
    has_stalled = bool(undecided) and max(one.round for one in undecided) >= protocol.size
    if has_stalled and not blocked and 0 < len(view.traitors) <= protocol.f:
        too_few = "too few honest validators vote"
        blocked = view.blocked(too_few, None, view.honest(Validator), protocol.quorum, kind="votes")
    if not protocol.endless:
        if running and not undecided:
            return result_of(protocol, view)
        if undecided and all(one.step == OVER for one in undecided):
            return _after_last_round(protocol, view, undecided)
        if len(undecided) < len(running):
            blocked = None
    chains = {one.id: one.decisions() for one in view.each(Validator)}
    decided = {one: len(chain) for one, chain in chains.items()}
    most = max((decided[one.id] for one in running), default=0)
    voting = [one for one in undecided if decided[one.id] == most]
    may_decide = blocked and any(_has_late_vote(protocol, view, voter) for voter in voting)
    deciding = _deciding_by_gossip(protocol, view) if view.partitioned or blocked else []
    may_decide = may_decide or any(voter in deciding for voter in voting)
    blocked = None if may_decide else blocked
    problem = _stopped_by_traitors(protocol, view, undecided)
    if problem := problem or (blocked if voting or not running else None):
        return problem
    soon_decided = decided | {validator.id: min(validator.height, most) for validator in deciding}
    if behind := left_behind(view, soon_decided):
        done = "decided value {last}" + " at height {length}" * protocol.endless
        return after_commit(behind, view, chains, "validators", done)
    if voting:
        ahead = max(voting, key=lambda one: one.round)
        return _unheard(protocol, view, voting) or _in_round(protocol, view, ahead)
    if any(decided[one.id] < most for one in running):
        value = next(one for one in running if decided[one.id] == most).decisions()[-1]
        at = f" at height {most}" if protocol.endless else ""
        return f"Value {value} is decided{at}, but not all validators know the decision yet."
    return as_far_as_fits(
        result_of(protocol, view), "A new block would have to wait." if blocked else ""
    )


def _has_late_vote(protocol: Tendermint, view: NetworkView, validator: Validator) -> bool:
    """Whether it has a quorum of prevotes, and precommits as soon as its proposal is overdue."""
    if validator.step != PROPOSE or PROPOSE not in view.timers(validator):
        return False
    prevotes = validator.prevotes.get(validator.round, {})
    has_quorum = any(len(voters) >= protocol.quorum for voters in prevotes.values())
    return has_quorum and validator.id not in view.paused


def _deciding_by_gossip(protocol: Tendermint, view: NetworkView) -> list[Validator]:
    """Finds the undecided validators that can decide once their neighbours forward their votes."""
    if not protocol.endless:
        return []
    undecided = [validator for validator in view.honest(Validator) if validator.decision is None]
    deciding = []
    for validator in undecided:
        peers = [
            peer
            for peer in undecided
            if peer.height == validator.height and view.connected(validator, peer)
        ]
        if _have_deciding_votes(protocol, validator, peers):
            deciding.append(validator)
    return deciding


def _have_deciding_votes(
    protocol: Tendermint, validator: Validator, peers: list[Validator]
) -> bool:
    """Tells whether their votes of its round, and the precommits that follow, let it decide."""
    number = validator.round
    precommits = _pooled(one.precommits.get(number, {}) for one in (validator, *peers))
    for peer in peers:
        if peer.round == number and peer.step != PRECOMMIT:
            prevotes = _pooled(one.prevotes.get(number, {}) for one in (peer, *peers))
            value, voters = most_votes(prevotes)
            if len(voters) >= protocol.quorum:
                add_vote(precommits, peer.id, value)
    value, voters = most_votes(precommits)
    return value != NIL and len(voters) >= protocol.quorum


def _pooled(tallies: Iterable[Votes]) -> Votes:
    """The first tally is the receiver's own, so it ignores a traitor's second vote."""
    pooled: Votes = {}
    for tally in tallies:
        for value, voters in tally.items():
            for voter in voters:
                add_vote(pooled, voter, value)
    return pooled


def _unheard(protocol: Tendermint, view: NetworkView, voting: list[Validator]) -> Problem | None:
    """Too few validators have started a height, and they cannot tell the others."""
    if not (protocol.endless and view.partitioned and 0 < len(voting) < protocol.quorum):
        return None
    others = [one for one in view.each(Validator) if one not in voting]
    if any(view.reaches(one, other) for one in voting for other in others):
        return None
    consequence = f"{nodes_with_verb(voting, 'gets', 'get')} too few votes for a new block"
    return view.blocked(consequence, voting[0], view.nodes, protocol.quorum, kind="unheard")


def _in_round(protocol: Tendermint, view: NetworkView, ahead: Validator) -> str:
    at = f" of height {ahead.height}" if protocol.endless else ""
    proposer = ahead.proposer(ahead.round)
    who = f"{view.name_of(proposer)}, the proposer of round {ahead.round}{at},"
    if ahead.round not in ahead.proposals and proposer in view.down | view.paused:
        return as_far_as_fits(f"{who} is silent.", "Without a proposal, the others vote for nil.")
    if proposer in view.traitors:
        if protocol.mutated("counts-copies"):  # fewer validators can make a decision
            return f"{who} is a traitor."
        return as_far_as_fits(
            f"{who} is a traitor.", f"A decision still needs {protocol.quorum} equal votes."
        )
    peers = (one for one in view.up(Validator) if one.height == ahead.height)
    if locked := [one for one in peers if one.lock is not None and one.lock_round == ahead.round]:
        locked = [one for one in locked if one.lock == locked[0].lock]
        have = all_or_named(locked, protocol.size, "validator")
        return f"{have} locked on value {locked[0].lock} in round {ahead.round}{at}."
    failed = f"Round {ahead.round - 1} has ended without a decision." if ahead.round else ""
    proposes = f"{view.name_of(proposer)} is the proposer of round {ahead.round}{at}."
    return as_far_as_fits(failed, proposes) if failed else proposes


def _after_last_round(
    protocol: Tendermint, view: NetworkView, undecided: list[Validator]
) -> Problem:
    sentence = f"{nodes_with_verb(undecided)} not decided, and round {protocol.last} was the last."
    is_hindered = view.down or view.partitioned or len(view.traitors) > protocol.f
    has_bug = protocol.mutation in protocol.mutations
    return Problem("Stuck", sentence, None if is_hindered or has_bug else KEEP_RUNNING)


def _stopped_by_traitors(
    protocol: Tendermint, view: NetworkView, undecided: list[Validator]
) -> str | Problem | None:
    """Traitors may also vote honestly, so this counts only after they have cost several rounds."""
    if len(view.traitors) <= protocol.f:
        return None
    if not (undecided and (view.idle or all(one.round >= protocol.size for one in undecided))):
        return None
    if view.is_random and not view.idle:
        return f"So far, no new block has got the {protocol.quorum} equal votes that it needs."
    return Problem("Stuck", f"No new block gets the {protocol.quorum} equal votes that it needs.")


def _proposer(view: NetworkView) -> str:
    """The proposer of the newest height."""
    newest = max(view.each(Validator), key=lambda one: one.height)
    return newest.proposer(0)


@try_this(
    "The proposer crashes", "situation~the others vote for nil", "situation=plain",
    "decided=holds",
    saved="The proposer crashed. The others timed out, voted for nil and decided a later proposal.",
)  # fmt: skip
def proposer_crashes(protocol: Tendermint, view: NetworkView) -> list[str]:
    """Before it proposes. At the start, the first proposer is down from tick 0 on."""
    return [f"crash:{_proposer(view)}@{int(bool(view.requested))}"]


@try_this(
    "The proposer sends two values", "situation~is a traitor", "agreement=holds", "decided=holds",
    saved="The proposer sent two values. Only one value can get a quorum, so the validators agree.",
)  # fmt: skip
def proposer_equivocates(protocol: Tendermint, view: NetworkView) -> list[str]:
    """It also votes for both."""
    return [f"traitor:{_proposer(view)}:equivocate@{int(bool(view.requested))}"]


@try_this("A partition leaves no quorum", "situation=Waiting")
def no_quorum(protocol: Tendermint, view: NetworkView) -> list[str] | str:
    """While the validators vote."""
    if protocol.too_few and protocol.f == 1:
        return too_few_nodes.QUORUM_REMAINS
    ids, half = list(view.nodes), protocol.size // 2
    return [f"cut:{','.join(ids[:half])}/{','.join(ids[half:])}@3"]
