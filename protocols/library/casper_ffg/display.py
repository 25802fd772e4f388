"""Casper FFG: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    Tree,
    View,
    display_of,
    message_phase,
    state_view,
    step_label,
)

from .._shared.finality import newest_final
from .checkpoints import GENESIS, Pair, are_conflicting, block_of, by_height, height, leads_to
from .narration import who_can_be_slashed
from .rules import Block, Chain, Validator, Vote
from .slashing import Proof, convicted, votes_known_to

if TYPE_CHECKING:
    from . import CasperFfg

TREE_EPOCHS = 6
GRID_EPOCHS = 6


def _colour(checkpoint: str) -> str:
    if checkpoint != block_of(checkpoint):
        return "no new block"
    return "second block" if checkpoint.startswith("b") else "new block"


@display_of(Block).drawn_as
def block_drawn_as(message: Block, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.block))


@display_of(Vote).drawn_as
def vote_drawn_as(message: Vote, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.target))


@message_phase
def phases(protocol: CasperFfg, message: Message, sending: Sending) -> Phase | None:
    if not isinstance(message, Block | Vote):
        return None
    epoch = height(message.block if isinstance(message, Block) else message.target)
    return Phase(f"Epoch {epoch}", f"turn of {sending.name_of(protocol.proposer(epoch))}")


@step_label
def labels(protocol: CasperFfg, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if me.final and me.final[-1:] != was.final[-1:]:
        final = me.final[-1]
        verb = "catches up to" if isinstance(step.message, Chain) else "finalises"
        return Cell(final, _colour(final), FINAL, f"{verb} {final}")
    if new := me.justified.keys() - was.justified.keys():
        highest = max(new, key=by_height)
        return Cell(highest, _colour(highest), HELD, f"justifies {highest}")
    if me.total_stake < was.total_stake:
        return Cell(note=f"lowers the total stake to {me.total_stake}")
    return "" if step.timer else None


@display_of(Validator).shown_as
def validator_shown_as(me: Validator) -> Status:
    proposes = me.protocol.proposer(me.epoch) == me.id and not me.protocol.is_over(me.epoch)
    stake = f"stake {me.protocol.deposits[me.id]}"
    return Status(stake, f"final: {last_final(me)}", filled=proposes and me.epoch > 0)


def result_of(protocol: CasperFfg, view: View) -> str:
    return newest_final(view, "checkpoint")


def last_final(me: Validator) -> str:
    return me.final[-1] if me.final else GENESIS


def highest_justified(me: Validator) -> str:
    return max(me.justified, key=by_height)


def witnesses(view: View) -> list[Validator]:
    """The validators whose knowledge the page shows, the one that has come furthest first."""
    validators = view.honest(Validator) or view.each(Validator)
    return sorted(
        validators, key=lambda one: (-one.final_count, -height(highest_justified(one)), -one.epoch)
    )


def _support(validators: list[Validator], parents: dict[str, str], oldest: int) -> dict[str, str]:
    """For each target: its link, or else the valid votes with most stake that a validator has."""
    best: dict[str, tuple[bool, float, str]] = {}
    for me in validators:
        total = me.total_stake
        for (source, target), voters in me.votes.items():
            is_justified = target in me.justified
            if is_justified or (height(target) >= oldest and leads_to(parents, source, target)):
                start, stake, of = me.justified.get(target) or (source, me.stake_of(voters), total)
                if start:
                    found = (is_justified, stake / of, f"from {start}: {stake} of {of}")
                    best[target] = max(found, best.get(target, found))
    return {target: said for target, (_, _, said) in best.items()}


@state_view(
    "Which checkpoints are final?",
    final="final", held="justified", missing="not justified", gone="abandoned",
)  # fmt: skip
def checkpoint_tree(protocol: CasperFfg, view: Scene) -> Tree:
    """A checkpoint is justified or final here once an honest validator knows that."""
    validators = witnesses(view)
    parents = {block: parent for one in validators for block, parent in one.parents.items()}
    justified = {checkpoint for one in validators for checkpoint in one.justified}
    finalised = {checkpoint for one in validators for checkpoint in one.finalised}
    tips = {last_final(one) for one in validators}
    oldest = max(one.epoch for one in validators) - TREE_EPOCHS if protocol.endless else 0
    notes = _support(validators, parents, oldest) | {GENESIS: "genesis"}
    shown = {one for one in (*parents, *notes) if height(one) >= oldest}
    newest = last_final(validators[0])
    shown |= {newest, highest_justified(validators[0])}
    ends = {newest} | {one for one in tips | finalised if are_conflicting(parents, one, newest)}
    rows: dict[str, tuple[str | None, Cell]] = {}
    for one in sorted(shown, key=by_height):
        state, note = HELD if one in justified else MISSING, notes.get(one, "")
        if one in finalised or one in tips:
            state = FINAL
        elif any(leads_to(parents, one, end) for end in ends):
            state, note = FINAL, note if one in justified else "final as an ancestor"
        elif all(are_conflicting(parents, one, end) for end in ends):
            state = GONE
        parent = next((lower for lower in reversed(rows) if leads_to(parents, lower, one)), None)
        rows[one] = (parent, Cell(one, _colour(one), state, note, derived=True))
    return Tree(rows, caption=_tree_caption(validators[0], list(rows)))


def _tree_caption(me: Validator, shown: list[str]) -> str:
    total = me.total_stake
    needed = f"A link needs votes with a stake of {total - total // 3} of {total}."
    if reused := [one for one in shown if one != block_of(one)]:
        last = reused[-1]
        return f"{needed} {last} means: still block {block_of(last)} in epoch {height(last)}."
    return f"{needed} The number of a checkpoint is its epoch."


def _vote_cell(votes: list[Pair], proof: Proof | None) -> Cell:
    """A validator's votes for one epoch."""
    if proof and (guilty := [one for one in votes if one in (proof.one, proof.other)]):
        text = " ".join("→".join(one) for one in guilty)
        return Cell(text, "attacker", FINAL, derived=True)
    source, target = votes[0]
    text = f"{height(source)}→{height(target)}" if len(votes) == 1 else f"{len(votes)} votes"
    return Cell(text, _colour(target) if len(votes) == 1 else "attacker", derived=True)


@state_view("Who can be slashed?", columns="epoch", held="vote: source→target", final="evidence")
def votes_by_epoch(protocol: CasperFfg, view: Scene) -> Grid:
    """The votes that honest validators have."""
    validators = witnesses(view)
    votes, proofs = votes_known_to(validators), convicted(protocol, validators)
    epochs = {height(target) for some in votes.values() for _, target in some}
    if protocol.endless:
        proving = {height(pair[1]) for one in proofs.values() for pair in (one.one, one.other)}
        epochs = proving.union(sorted(epochs)[-GRID_EPOCHS:])
    rows = {
        voter: {
            epoch: _vote_cell(some, proofs.get(voter))
            for epoch in sorted(epochs)
            if (some := [one for one in votes[voter] if height(one[1]) == epoch])
        }
        for voter in view.nodes
    }
    notes = {voter: proof.offence for voter, proof in proofs.items()}
    caption = who_can_be_slashed(protocol, proofs) if proofs else "These votes convict nobody."
    return Grid(
        rows, {one: str(one) for one in sorted(epochs)} or None, notes=notes, caption=caption
    )
