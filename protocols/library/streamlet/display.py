"""Streamlet: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import defaultdict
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
from .rules import GENESIS, KEPT_EPOCHS, Chain, Propose, Validator, Vote, are_consecutive, epoch_of

if TYPE_CHECKING:
    from . import Streamlet

GRID_EPOCHS = 7
FAILED_BLOCKS = 3  # the newest ones without a quorum, which the tree shows


def _colour(block: str) -> str:
    return "" if block == GENESIS else f"block {block}"


@display_of(Propose).drawn_as
def proposal_drawn_as(message: Propose | Vote, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.block))


display_of(Vote).drawn_as(proposal_drawn_as)


@message_phase
def phases(protocol: Streamlet, message: Message, sending: Sending) -> Phase | None:
    if isinstance(message, Vote):
        return Phase("Votes", f"for epoch {epoch_of(message.block)}", replaces_label=True)
    if not isinstance(message, Propose):
        return None
    epoch = epoch_of(message.block)
    return Phase(f"Epoch {epoch}", f"{sending.name_of(protocol.leader(epoch))} leads")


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
        return Cell(block, _colour(block), HELD, f"notarises {block}")
    if isinstance(message, Propose) and epoch_of(message.block) < me.epoch:
        return f"gets {message.block} too late"
    if me.answered > was.answered and isinstance(message, Propose):
        lacks = f"lacks votes for {message.parent}" if was.has_missed(message.parent) else ""
        return None if was.ends_longest_chain(message.parent) else lacks or "knows a longer chain"
    return "" if step.timer else None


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
    return max(validators, key=lambda one: (one.final_count, one.height(one.tip), one.epoch))


def _voters(protocol: Streamlet, view: Scene) -> dict[tuple[str, str], set[str]]:
    """Who has signed which block with which parent, also if the vote has not arrived."""
    voters = defaultdict(set)
    for node in view.nodes:
        for kind in (Propose, Vote):
            for sent in view.sent(node, kind)[-(KEPT_EPOCHS + 3) * (protocol.n - 1) :]:
                voters[sent.message[1:]].add(node)
    return voters


@state_view(
    "Which blocks are final?", final="final", held="notarised", missing="proposed", gone="abandoned"
)
def block_tree(protocol: Streamlet, view: Scene) -> Tree:
    """A block is notarised or final here once an honest validator knows that."""
    ahead, validators = furthest(view), view.honest(Validator)
    oldest = epoch_of(ahead.chain_to(ahead.tip)[0])
    parents = {
        block: parent
        for one in (*validators, ahead)
        for block, (parent, _) in one.notarised.items()
        if epoch_of(block) >= oldest or block in one.reverted
    }
    final = {GENESIS}.union(*((*one.final, *one.reverted) for one in (*validators, ahead)))
    voters = _voters(protocol, view)
    proposed = [
        (block, parent)
        for block, parent in sorted(voters, key=lambda key: (epoch_of(key[0]), key))
        if block not in parents
        and parent in parents
        and epoch_of(parent) < epoch_of(block)
        and protocol.leader(epoch_of(block)) in voters[block, parent]
    ]
    rows: dict[str, tuple[str | None, Cell]] = {}
    three, possible = _last_three(ahead), {ahead.final[-1] if ahead.final else GENESIS}
    shown = parents | dict(proposed[-FAILED_BLOCKS:])
    for block in sorted(shown, key=lambda one: (epoch_of(one), one)):
        parent = shown[block]
        if parent in possible:
            possible.add(block)
        state = (HELD if block in parents else MISSING) if block in possible else GONE
        votes = len(voters.get((block, parent), ()))
        notes = [quantity(votes, "vote")] * bool(votes)
        notes += [f"{('1st', '2nd', '3rd')[three.index(block)]} of 3"] if block in three else []
        cell = Cell(
            block, _colour(block), FINAL if block in final else state, "; ".join(notes), True
        )
        rows[block] = (parent if parent in shown else None, cell)
    caption = f"1a means epoch 1, payload a. {protocol.quorum} received votes notarise a block."
    if three:
        epochs = listed([str(epoch_of(one)) for one in three])
        caption = f"Epochs {epochs} are consecutive, so {three[1]} and its ancestors are final."
    return Tree(rows, caption=caption)


def _last_three(me: Validator) -> list[str]:
    """The blocks that have made the newest final block final, if it is by the correct rule."""
    children = (one for one, (parent, _) in me.notarised.items() if [parent] == me.final[-1:])
    return next((three for one in children if are_consecutive(three := me.chain_to(one)[-3:])), [])


def _knowledge(me: Validator) -> dict[int, Cell]:
    cells = {
        epoch_of(block): Cell(
            f"{len(voters)}/{me.protocol.quorum}", _colour(block), MISSING, "", True
        )
        for (block, _), voters in sorted(me.votes.items(), key=lambda item: len(item[1]))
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
