"""Streamlet: what the page shows of messages and nodes, and of a whole run."""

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
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
)

from .._shared.finality import newest_final
from .rules import GENESIS, Chain, Propose, Validator, Vote, are_consecutive, epoch_of

if TYPE_CHECKING:
    from . import Streamlet

GRID_EPOCHS = 7
FAILED_BLOCKS = 2  # the newest ones without a quorum, which the tree shows


def _colour(block: str, parent: str = "") -> str:
    """That of its branch."""
    return "" if block == GENESIS else f"{parent} ← {block}"


def _arrow(message: Propose | Vote, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(
        colour=_colour(message.block, message.parent)
    )


display_of(Propose).drawn_as(_arrow)
display_of(Vote).drawn_as(_arrow)


@message_phase
def phases(protocol: Streamlet, message: Message, sending: Sending) -> Phase | None:
    if isinstance(message, Vote):
        return Phase("Votes", f"for epoch {epoch_of(message.block)}", replaces_label=True)
    if not isinstance(message, Propose):
        return None
    epoch = epoch_of(message.block)
    return Phase(f"Epoch {epoch}", f"{sending.name_of(protocol.leader(epoch))} proposes and votes")


@step_label
def labels(protocol: Streamlet, step: Step) -> str | Cell | None:
    was, me, message = step.before, step.after, step.message
    if me.final[-1:] != was.final[-1:]:
        block = me.final[-1]
        child = me.tip if me.tip not in was.notarised else "a block"
        first = "catches up" if isinstance(message, Chain) else f"notarises {child}"
        return Cell(block, _colour(block), FINAL, f"{first} and finalises {block}")
    if new := me.notarised.keys() - was.notarised.keys():
        block = max(sorted(new), key=epoch_of)
        return Cell(block, _colour(block, me.notarised[block][0]), HELD, f"notarises {block}")
    if isinstance(message, Propose) and epoch_of(message.block) < me.epoch:
        return f"gets {message.block} too late"
    if me.answered > was.answered and isinstance(message, Propose):
        lacks = f"lacks votes for {message.parent}" if was.has_missed(message.parent) else ""
        return None if was.ends_longest_chain(message.parent) else lacks or "knows a longer chain"
    if step.timer and _had_no_proposal(was) and me.epoch == was.epoch + 1:
        leader = me.name_of(protocol.leader(was.epoch))
        return Cell(note=f"ends epoch {was.epoch} without {leader}'s block")
    return "" if step.timer else None


def _had_no_proposal(me: Validator) -> bool:
    return me.answered < me.epoch and me.protocol.leader(me.epoch) != me.id


@display_of(Validator).shown_as
def validator_shown_as(me: Validator) -> Status:
    final = f"final: {me.final[-1] if me.final else 'none'}"
    if me.protocol.is_over(me.epoch):
        return Status("finished", final)
    leads = me.epoch > 0 and me.protocol.leader(me.epoch) == me.id
    return Status("leader" if leads else "voter", final, filled=leads)


def result_of(protocol: Streamlet, view: View) -> str:
    return newest_final(view)


def furthest(view: View) -> Validator:
    """The honest validator with the most final blocks, and then with the longest chain."""
    validators = view.honest(Validator) or view.each(Validator)
    return max(validators, key=lambda one: (one.final_count, one.height(one.tip)))


def _most_votes(validators: list[Validator]) -> dict[tuple[str, str], int]:
    """That one validator has, by block and parent, for proposed blocks outside its chains."""
    counts = sorted(
        (epoch_of(block), len(voters), (block, parent))
        for one in validators
        for (block, parent), voters in one.votes.items()
        if one.protocol.leader(epoch_of(block)) in voters
    )
    return {key: count for _, count, key in counts}


@state_view(
    "Which blocks are final?", final="final", held="notarised", missing="proposed", gone="abandoned"
)
def block_tree(protocol: Streamlet, view: Scene) -> Tree:
    """A block is notarised or final here once an honest validator knows that."""
    ahead = furthest(view)
    validators = [*view.honest(Validator), ahead]
    oldest = epoch_of(ahead.chain_to(ahead.tip)[0])
    notarised = {
        block: parent
        for one in validators
        for block, (parent, _) in one.notarised.items()
        if epoch_of(block) >= oldest
    }
    final = {GENESIS}.union(*((*one.final, *one.reverted) for one in validators))
    votes = _most_votes(validators)
    proposed = [key for key in votes if key[0] not in notarised and key[1] in notarised]
    parents = notarised | dict(proposed[-FAILED_BLOCKS:])
    final &= parents.keys()
    extensible = final - {parents[block] for block in final}
    three, rows, is_consistent = _last_three(ahead), {}, len(extensible) == 1
    if three and max(map(epoch_of, parents)) > epoch_of(three[-1]) + 2:  # partly folded away
        three = []
    for block in sorted(parents, key=lambda one: (epoch_of(one), one)):
        parent = parents[block]
        if parent in extensible:
            extensible.add(block)
        if block in notarised:
            state, notes = HELD, [] if block == GENESIS else [f"{protocol.quorum}+ votes"]
        else:
            state, notes = MISSING, [quantity(votes[block, parent], "vote")]
        state = FINAL if block in final else state if block in extensible else GONE
        notes += [("first", "second", "third")[three.index(block)]] if block in three else []
        cell = Cell(block, _colour(block, parent), state, "; ".join(notes), derived=True)
        rows[block] = (parent if parent in parents else None, cell)
    caption = f"1a means epoch 1, payload a. {protocol.quorum} received votes notarise a block."
    if three and is_consistent:
        epochs = listed([str(epoch_of(one)) for one in three])
        caption = f"Epochs {epochs} are consecutive, so the second block, {three[1]}, is final."
    return Tree(rows, caption=caption)


def _last_three(me: Validator) -> list[str]:
    """The blocks that have made the newest final block final, if it is by the correct rule."""
    children = (one for one, (parent, _) in me.notarised.items() if [parent] == me.final[-1:])
    return next((three for one in children if are_consecutive(three := me.chain_to(one)[-3:])), [])


def _knowledge(me: Validator) -> dict[int, Cell]:
    cells = {
        epoch_of(block): Cell(
            f"{len(voters)}/{me.protocol.quorum}", _colour(block, parent), MISSING, "", True
        )
        for (block, parent), voters in sorted(me.votes.items(), key=lambda item: len(item[1]))
    }
    for block in me.notarised:
        state = FINAL if block in me.final else HELD
        cells[epoch_of(block)] = Cell(block, _colour(block), state, derived=True)
    return cells


@state_view(
    "What does each validator know?", columns="epoch", final="final", held="notarised",
    missing="votes received / needed",
)  # fmt: skip
def knowledge(protocol: Streamlet, view: Scene) -> Grid:
    now = max(one.epoch for one in view.each(Validator))
    last = max(now, GRID_EPOCHS)
    last = min(last, protocol.last_epoch or last)
    epochs = range(max(1, last - GRID_EPOCHS + 1), last + 1)
    rows = {
        node: {epoch: cells[epoch] for epoch in epochs if epoch in cells}
        for node, cells in view.by_node(Validator, _knowledge).items()
    }
    return Grid(rows, {epoch: str(epoch) for epoch in epochs})
