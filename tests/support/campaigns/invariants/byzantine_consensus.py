"""What catching up relies on in the protocols for Byzantine consensus."""

from itertools import pairwise, permutations

from protocols.library.hotstuff import pacemaker as hotstuff
from protocols.library.mysticeti import rules as mysticeti
from protocols.library.nakamoto import rules as nakamoto
from protocols.library.pbft import recovery as pbft
from protocols.library.streamlet import rules as streamlet
from protocols.library.tendermint import heights as tendermint
from protocols.services.replicated_log import term_of


def high_extends_executed(protocol, view):
    """A replica's newest certified chain begins with the blocks that it has executed."""
    for one in view.honest(hotstuff.EndlessReplica):
        if list(one.high[: len(one.executed)]) != list(one.executed):
            return f"The newest certified block of {one.title} does not extend {one.executed[-1]}."
    return None


def one_certified_block_per_view(protocol, view):
    """All replicas know the same certified block of a view, with the same parent."""
    known = {}
    for chain in {tuple(one.high) for one in view.honest(hotstuff.EndlessReplica)}:
        for pair in pairwise(("", *chain)):
            if known.setdefault(term_of(pair[1]), pair) != pair:
                return f"View {term_of(pair[1])} has two certified blocks."
    return None


def stable_checkpoint_can_be_reported(protocol, view):
    """At least f + 1 honest replicas have executed each stable checkpoint."""
    honest = view.honest(pbft.RecoveringReplica)
    stable = max((one.stable for one in honest), default=0)
    if stable and sum(len(one.executed) >= stable for one in honest) <= protocol.f:
        return f"Too few honest replicas have executed the stable checkpoint {stable}."
    return None


def view_change_stays_true(protocol, view):
    """A replica that asks for a view has no certificate that its ViewChange lacks."""
    for one in view.honest(pbft.RecoveringReplica):
        later = {proof for proof in one.proof() if proof[0] > one.stable}
        if one.entered < one.view and not later <= set(one.view_change().prepared):
            return f"{one.title} has prepared an operation after asking for view {one.view}."
    return None


def no_height_is_skipped(protocol, view):
    """A validator has one decision for each height that it has left or decided."""
    for one in view.honest(tendermint.ChainValidator):
        if len(one.chain) != one.height - (one.decision is None):
            return f"{one.title} is at height {one.height} with {len(one.chain)} decisions."
    return None


def stored_votes_were_cast(protocol, view):
    """A validator stores only votes that their voters have cast at its own height."""
    # Catching up replaces the precommits of a validator that decides.
    undecided = [one for one in view.honest(tendermint.ChainValidator) if one.decision is None]
    for one, voter in permutations(undecided, 2):
        if one.height == voter.height and _votes_of(voter, one) - _votes_of(voter, voter):
            return f"{one.title} stores a vote that {voter.title} has not cast."
    return None


def _votes_of(voter, holder):
    return {
        (step, number, value)
        for step, votes in enumerate((holder.prevotes, holder.precommits))
        for number, tally in votes.items()
        for value, voters in tally.items()
        if voter.id in voters
    }


def one_parent_per_block(protocol, view):
    """All nodes know the same parent of a block."""
    known = {}
    for one in view.honest(nakamoto.Follower):
        for block, parent in one.parents.items():
            if known.setdefault(block, parent) != parent:
                return f"Block {block} has the parents {known[block]} and {parent}."
    return None


def longest_chains_contain_final_block(protocol, view):
    """Every longest notarised chain of a validator contains its last final block."""
    for one in view.honest(streamlet.Validator):
        if one.final and any(one.final[-1] not in one.chain_to(tip) for tip in one.tips):
            return f"A longest chain of {one.title} lacks the final block {one.final[-1]}."
    return None


def dag_has_all_ancestors(protocol, view):
    """A DAG has all ancestors of its blocks, back to the oldest round that a slot can order."""
    for one in view.honest(mysticeti.Validator):
        if missing := one.missing(set().union(*one.dag.values())):
            return f"The DAG of {one.title} lacks block {min(missing)}."
    return None


INVARIANTS = {
    "hotstuff": (high_extends_executed, one_certified_block_per_view),
    "pbft": (stable_checkpoint_can_be_reported, view_change_stays_true),
    "tendermint": (no_height_is_skipped, stored_votes_were_cast),
    "nakamoto": (one_parent_per_block,),
    "streamlet": (longest_chains_contain_final_block,),
    "mysticeti": (dag_has_all_ancestors,),
}
