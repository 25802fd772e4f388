"""Streamlet: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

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
    Quorum,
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
    step_quorum,
)

from .._shared.byzantine.finality import CACHED_NAMES, CACHED_VIEWS, epoch_columns, newest_final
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
        is_alone = set(me.final[-2:-1]) <= set(was.final)
        blocks = block if is_alone else f"the chain to {block}"
        return Cell(block, _colour(block), FINAL, f"{first} and finalises {blocks}")
    if new := me.notarised.keys() - was.notarised.keys():
        block = max(sorted(new), key=epoch_of)
        return Cell(block, _colour(block, me.notarised[block][0]), HELD, f"notarises {block}")
    if isinstance(message, Propose) and epoch_of(message.block) < me.epoch:
        return f"gets {message.block} too late"
    if me.answered > was.answered and isinstance(message, Propose):
        lacks = f"lacks votes for {message.parent}" if was.has_missed(message.parent) else ""
        refuses = lacks or f"refuses {message.block}"
        return None if was.ends_longest_chain(message.parent) else refuses
    if step.timer and _had_no_proposal(was) and me.epoch == was.epoch + 1:
        leader = me.name_of(protocol.leader(was.epoch))
        return Cell(note=f"ends epoch {was.epoch} without {leader}'s block")
    return "" if step.timer else None


@step_quorum
def quorums(protocol: Streamlet, step: Step) -> Quorum | None:
    """Names the votes for the newest block that the step notarises. A proposal counts as a vote."""
    was, me, message = step.before, step.after, step.message
    new = me.notarised.keys() - was.notarised.keys()
    if not new or not isinstance(message, Propose | Vote):  # others have counted for a Chain
        return None
    block = max(sorted(new), key=epoch_of)
    parent = me.notarised[block][0]
    voters = set(was.votes.get((block, parent), ()))
    if (message.block, message.parent) == (block, parent):
        if me.answered > was.answered and was.ends_longest_chain(parent):
            voters.add(me.id)
        voters.add(step.sender)
    return Quorum(f"votes for {block}", voters, protocol.quorum)


def _had_no_proposal(me: Validator) -> bool:
    """A proposal that arrives before its epoch gets no answer, but counts as a vote."""
    leader = me.protocol.leader(me.epoch)
    proposed = [block for (block, _), voters in me.votes.items() if leader in voters]
    has_block = any(epoch_of(block) == me.epoch for block in (*proposed, *me.notarised))
    return me.answered < me.epoch and leader != me.id and not has_block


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
    return max(validators, key=lambda one: (one.final_count, one.longest))


class _Chains(NamedTuple):
    """What one validator adds to the tree. `votes` are for proposed blocks outside its chains."""

    progress: tuple[int, int]
    final: frozenset[str]
    votes: list[tuple[int, int, tuple[str, str]]]  # the epoch, how many, and block and parent


def _chains(me: Validator) -> _Chains:
    votes = [
        (epoch_of(block), len(voters), (block, parent))
        for (block, parent), voters in me.votes.items()
        if me.protocol.leader(epoch_of(block)) in voters
    ]
    return _Chains((me.final_count, me.longest), frozenset(me.final + me.reverted), votes)


@state_view(
    "Which blocks are final?", columns="epoch", final="final", held="notarised",
    missing="proposed", gone="abandoned",
)  # fmt: skip
def block_tree(protocol: Streamlet, view: Scene) -> Tree:
    """A block is notarised or final here once an honest validator knows that."""
    chains, honest = view.by_node(Validator, _chains), view.honest(Validator)
    ahead = max(honest or view.each(Validator), key=lambda one: chains[one.id].progress)
    known: dict[str, tuple[str, int]] = {}
    counts, final = [], {GENESIS}
    for one in honest or [ahead]:
        known |= one.notarised
        counts += chains[one.id].votes
        final |= chains[one.id].final
    oldest = epoch_of(ahead.chain_to(ahead.tip)[0])
    known |= ahead.notarised
    notarised = {block: parent for block, (parent, _) in known.items() if epoch_of(block) >= oldest}
    votes = {key: count for _, count, key in sorted(counts)}  # the most that one validator has
    proposed = [key for key in votes if key[0] not in notarised and key[1] in notarised]
    parents = notarised | dict(proposed[-FAILED_BLOCKS:])
    short = frozenset((one, votes[one, parents[one]]) for one in parents.keys() - notarised)
    three = tuple(_last_three(ahead))
    shown_final = frozenset(final.intersection(parents))
    return _tree(frozenset(parents.items()), short, shown_final, three, protocol.quorum)


@lru_cache(CACHED_VIEWS)
def _tree(
    blocks: frozenset[tuple[str, str]],
    short_of_quorum: frozenset[tuple[str, int]],
    final: frozenset[str],
    three: tuple[str, ...],
    quorum: int,
) -> Tree:
    parents, votes = dict(blocks), dict(short_of_quorum)
    extensible = set(final) - {parents[block] for block in final}
    rows, is_consistent = {}, len(extensible) == 1
    if three and max(map(epoch_of, parents)) > epoch_of(three[-1]) + 2:  # partly folded away
        three = ()
    for block in sorted(sorted(parents), key=epoch_of):
        parent = parents[block]
        if parent in extensible:
            extensible.add(block)
        if block not in votes:
            state, notes = HELD, []
        else:
            state, notes = MISSING, [quantity(votes[block], "vote")]
        state = FINAL if block in final else state if block in extensible else GONE
        notes += [("first", "second", "third")[three.index(block)]] if block in three else []
        cell = Cell(block, _colour(block, parent), state, "; ".join(notes), derived=True)
        rows[block] = (parent if parent in parents else None, cell)
    caption = f"1a means epoch 1, payload a. {quorum} received votes notarise a block."
    if three and is_consistent:
        epochs = listed([str(epoch_of(one)) for one in three])
        caption = f"Epochs {epochs} are consecutive, so the second block, {three[1]}, is final."
    headings, levels = epoch_columns({block: epoch_of(block) for block in rows})
    return Tree(rows, headings, levels, caption=caption)


def _last_three(me: Validator) -> list[str]:
    """The blocks that have made the newest final block final, if it is by the correct rule."""
    newest = me.final[-1:]
    children = [one for one, (parent, _) in me.notarised.items() if parent in newest]
    return next((three for one in children if are_consecutive(three := me.chain_to(one)[-3:])), [])


def _knowledge(me: Validator) -> dict[int, Cell]:
    cells = {
        epoch_of(block): Cell(
            f"{len(voters)}/{me.protocol.quorum}", _colour(block, parent), MISSING, "", True
        )
        for (block, parent), voters in sorted(me.votes.items(), key=lambda item: len(item[1]))
    }
    final = set(me.final)
    for block in me.notarised:
        cells[epoch_of(block)] = _notarised_cell(block, is_final=block in final)
    return cells


@lru_cache(CACHED_NAMES)
def _notarised_cell(block: str, *, is_final: bool) -> Cell:
    return Cell(block, _colour(block), FINAL if is_final else HELD, derived=True)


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
