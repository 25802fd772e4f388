"""Casper FFG: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import lru_cache
from itertools import groupby
from math import ceil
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
    message_phase,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.byzantine.finality import (
    CACHED_NAMES,
    CACHED_VIEWS,
    Columns,
    epoch_columns,
    newest_final,
)
from .checkpoints import (
    GENESIS,
    Pair,
    Parents,
    are_conflicting,
    block_of,
    by_height,
    checkpoint_of,
    height,
    leads_to,
    named,
    short_name,
)
from .narration import who_can_be_slashed
from .rules import Block, Chain, Link, Validator, Vote, two_thirds_of
from .slashing import Proof, by_target, convicted, known_pairs, votes_known_to

if TYPE_CHECKING:
    from . import CasperFfg

TREE_EPOCHS = 4
UNJUSTIFIED_EPOCHS = 2  # more would push the last final checkpoint out of the tree
GRID_EPOCHS = 4
GAP = Cell("…", state=MISSING, derived=True)
Rows = dict[str, tuple[str | None, Cell]]


@lru_cache(CACHED_NAMES)
def _colour(checkpoint: str, parent: str = "") -> str:
    """That of its branch. `parent` is the parent of a new block."""
    block = parent if checkpoint == block_of(checkpoint) else block_of(checkpoint)
    before = block and checkpoint_of(block, height(checkpoint) - 1)
    return f"{named(before)} ← {named(checkpoint)}"


@display_of(Block).drawn_as
def block_drawn_as(message: Block, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(
        colour=_colour(message.block, message.parent)
    )


@display_of(Vote).drawn_as
def vote_drawn_as(message: Vote, sending: Sending) -> Arrow:
    label = f"Vote {short_name(message.source)}→{short_name(message.target)}"
    if (block := block_of(message.target)) not in (message.target, block_of(message.source)):
        label += f" after {block}"
    return Arrow(label, _colour(message.target), reply=True)


@display_of(Vote).in_words
def vote_in_words(message: Vote, name_of: Callable[[str], str]) -> str:
    return f"I vote for the link from {named(message.source)} to {named(message.target)}"


@message_phase
def phases(protocol: CasperFfg, message: Message, sending: Sending) -> Phase | None:
    """Votes have none, because a late vote would stretch its band over the next epoch."""
    if not isinstance(message, Block):
        return None
    epoch = height(message.block)
    return Phase(f"Epoch {epoch}", f"{sending.name_of(protocol.proposer(epoch))} proposes")


@step_label
def labels(protocol: CasperFfg, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    new = max(me.justified.keys() - was.justified.keys(), key=by_height, default="")
    if me.final and (final := me.final[-1]) != last_final(was):
        said = f"justifies {short_name(new)} and " * bool(new) + f"finalises {short_name(final)}"
        said = f"catches up to {short_name(final)}" if isinstance(step.message, Chain) else said
        return Cell(short_name(final), _colour(final), FINAL, said)
    if new:
        return Cell(short_name(new), _colour(new), HELD, f"justifies {short_name(new)}")
    if protocol.leak and me.total_stake < was.total_stake:
        return Cell(note=f"lowers the total stake to {me.total_stake}")
    return "" if step.timer else None


@step_quorum
def deciding_quorum(protocol: CasperFfg, step: Step) -> Quorum | None:
    """Finds the votes that justify a checkpoint, if all validators have the same stake.

    With unequal stakes, no number of votes says what the link needs.
    """
    was, me = step.before, step.after
    new = me.justified.keys() - was.justified.keys()
    if not new or isinstance(step.message, Chain):  # another validator has counted those votes
        return None
    stakes = {me.stake_of([validator]) for validator in protocol.deposits}
    if len(stakes) > 1:
        return None
    target = max(new, key=by_height)
    voters = me.votes[me.justified[target][0], target]
    return Quorum("votes", voters, ceil(two_thirds_of(me.total_stake) / stakes.pop()))


@display_of(Validator).shown_as
def validator_shown_as(me: Validator) -> Status:
    proposes = me.protocol.proposer(me.epoch) == me.id and not me.protocol.is_over(me.epoch)
    stake = f"stake {me.protocol.deposits[me.id]}"
    return Status(stake, f"final: {short_name(last_final(me))}", filled=proposes and me.epoch > 0)


def result_of(protocol: CasperFfg, view: View) -> str:
    if any(one.final for one in view.honest(Validator)):
        return newest_final(view, "checkpoint", named=named)
    return "Only genesis is final."


def last_final(me: Validator) -> str:
    return me.final[-1] if me.final else GENESIS


def highest_justified(me: Validator) -> str:
    return max(me.justified, key=by_height)


def _rank(me: Validator) -> tuple[int, int, int]:
    return -me.final_count, -max(map(height, me.justified)), -me.epoch


def witnesses(view: View) -> list[Validator]:
    """The validators whose knowledge the page shows, the one that has come furthest first."""
    return sorted(view.honest(Validator) or view.each(Validator), key=_rank)


class _Known(NamedTuple):
    """What the witnesses know together, without the voters."""

    parents: frozenset[tuple[str, str]]
    justified: frozenset[str]
    finalised: frozenset[str]
    pairs: frozenset[Pair]
    cast: frozenset[Pair]  # by the witnesses themselves
    tips: frozenset[str]  # their last final checkpoints
    newest: str  # of these
    epoch: int


def _own_part(me: Validator) -> tuple[tuple[int, int, int], set[Pair]]:
    return _rank(me), {pair for pair, voters in me.votes.items() if me.id in voters}


def _voters(
    validators: list[Validator], parents: Parents, target: str
) -> tuple[Validator, Collection[str]]:
    """A validator with the link to the target, or else with most valid votes, and their senders."""
    for me in validators:
        if link := me.justified.get(target):
            return me, me.votes.get((link[0], target), ())
    counts = [
        (one, voters)
        for one in validators
        for (source, to), voters in one.votes.items()
        if to == target and leads_to(parents, source, target)
    ]
    if not counts:
        return validators[0], ()
    return max(counts, key=lambda count: count[0].stake_of(count[1]) / count[0].total_stake)


def _has_invalid_votes(pairs: Collection[Pair], parents: Parents, target: str) -> bool:
    return any(to == target and are_conflicting(parents, source, to) for source, to in pairs)


def _recent_checkpoints(protocol: CasperFfg, known: _Known, parents: Parents) -> set[str]:
    top = max(map(height, known.justified))
    settled = max(top, known.epoch - UNJUSTIFIED_EPOCHS)
    voted = [pair for pair in known.cast if height(pair[1]) > settled]
    # Such as the second target of a traitor.
    rivals = [pair for pair in known.pairs if height(pair[1]) == top]
    targets = [target for source, target in voted + rivals if leads_to(parents, source, target)]
    found = {*known.justified, *parents, *targets}
    if not protocol.endless:
        return found
    return {one for one in found if top - TREE_EPOCHS < height(one) <= top or height(one) > settled}


@state_view(
    "Which checkpoints are final?", columns="epoch",
    final="final", held="justified", missing="not justified", gone="abandoned",
)  # fmt: skip
def checkpoint_tree(protocol: CasperFfg, view: Scene) -> Tree:
    """A checkpoint is justified or final here once an honest validator knows that."""
    own = view.by_node(Validator, _own_part)
    validators = sorted(
        view.honest(Validator) or view.each(Validator), key=lambda me: own[me.id][0]
    )
    parents: dict[str, str] = {}
    for me in validators:
        parents |= me.parents
    known = _Known(
        frozenset(parents.items()),
        frozenset().union(*[me.justified for me in validators]),
        frozenset().union(*[me.finalised for me in validators]),
        known_pairs(validators),
        frozenset().union(*[own[me.id][1] for me in validators]),
        frozenset(map(last_final, validators)),
        last_final(validators[0]),
        max([me.epoch for me in validators]),
    )
    outline, (headings, levels), caption = _outline(protocol, known, validators[0].total_stake)
    rows = {}
    for one, (parent, cell) in outline.items():
        me, voters = _voters(validators, parents, one)
        link, stake = me.justified.get(one), me.stake_of(voters)
        support = _Support(tuple(voters), link, stake, me.total_stake, bool(me.leaked))
        is_bare = not (voters or link or cell.note)
        is_invalid = is_bare and _has_invalid_votes(known.cast, parents, one)
        noted = cell._replace(note="invalid votes") if is_invalid else cell
        rows[one] = (parent, *_with_votes(protocol, one, noted, support))
    return Tree(rows, headings, levels, caption=caption)


@lru_cache(CACHED_VIEWS)
def _outline(protocol: CasperFfg, known: _Known, total_stake: int) -> tuple[Rows, Columns, str]:
    """The tree without its votes, its columns and its caption."""
    parents, final = dict(known.parents), known.tips | known.finalised
    ends = {known.newest} | {one for one in final if are_conflicting(parents, one, known.newest)}
    rows: Rows = {}
    shown = _recent_checkpoints(protocol, known, parents) | (ends & known.tips)
    for one in sorted(shown, key=lambda one: (height(one), one != block_of(one), one)):
        state = HELD if one in known.justified else MISSING
        note = "genesis" if one == GENESIS else ""
        if one in final:
            state = FINAL
        elif any(leads_to(parents, one, end) for end in ends):
            state, note = FINAL, note if one in known.justified else "ancestor"
        elif all(are_conflicting(parents, one, end) for end in ends):
            state = GONE
        parent = next((lower for lower in reversed(rows) if leads_to(parents, lower, one)), None)
        colour = _colour(one, parents.get(one, ""))
        rows[one] = (parent, Cell(short_name(one), colour, state, note, derived=True))
    # After a conflict, the panel needs the room for the guilty validators.
    caption = "" if len(ends) > 1 else _tree_caption(total_stake, rows)
    rows = _with_gaps(rows, parents)
    return rows, epoch_columns(_epochs(rows)), caption


class _Support(NamedTuple):
    """What one validator knows of a checkpoint."""

    voters: tuple[str, ...]
    link: Link | None
    stake: int  # of the voters
    total_stake: int
    has_leaked: bool


def _stake_note(target: str, support: _Support) -> str:
    if not support.link:
        return f"{support.stake}/{support.total_stake}" if support.voters else ""
    source, stake, total = support.link
    if not support.has_leaked:  # so later votes can be added to those that made the link
        stake = max(stake, support.stake)
    skips = height(target) > height(source) + 1
    return f"{stake}/{total}" + f"; from {block_of(source)}" * skips


@lru_cache(CACHED_NAMES)
def _with_votes(
    protocol: CasperFfg, target: str, cell: Cell, support: _Support
) -> tuple[Cell, list[Cell]]:
    """A circle for each validator, unless the votes of the link are no longer stored."""
    cell = cell._replace(note=cell.note or _stake_note(target, support))
    if not support.voters or (support.link and support.stake < support.link[1]):
        return cell, []
    return cell, [
        Cell("", cell.colour, FINAL, f"vote of {place.seat.title}", derived=True)
        if one in support.voters
        else Cell(state=MISSING, note=f"no vote of {place.seat.title}")
        for one, place in protocol.places.items()
    ]


def _epochs(rows: Rows) -> dict[str, int]:
    """A gap stands in the first epoch that it leaves out."""
    return {
        one: height(parent) + 1 if parent and cell == GAP else height(one)
        for one, (parent, cell) in rows.items()
    }


def _with_gaps(rows: Rows, parents: Parents) -> Rows:
    """An edge that passes over blocks would look as if it led to the parent."""
    marked: Rows = {}
    for one, (lower, cell) in rows.items():
        if lower and block_of(lower) not in (block_of(one), parents.get(block_of(one))):
            marked[gap := f"before {one}"] = (lower, GAP)
            marked[one] = (gap, cell)
        else:
            marked[one] = (lower, cell)
    return marked


def _tree_caption(total_stake: int, rows: Rows) -> str:
    needed = two_thirds_of(total_stake)
    said = f"Dots are votes. A stake of {needed} justifies."
    if any(one != block_of(one) for one in rows):
        said += " “Empty”: the chain has no block in that epoch."
    return said


def _vote_cell(votes: list[Pair], proof: Proof | None) -> Cell:
    """A validator's votes for one epoch."""
    if proof and (guilty := [one for one in votes if one in (proof.one, proof.other)]):
        text = ", ".join("→".join(map(block_of, one)) for one in guilty)
        return Cell(text, state=FINAL, derived=True)
    # The names of empty checkpoints are too wide for a column.
    ends = [one if one == block_of(one) else f"∅{height(one)}" for one in votes[0]]
    text = "→".join(ends) if len(votes) == 1 else f"{len(votes)} votes"
    return Cell(text, derived=True)


@lru_cache(CACHED_VIEWS)
def _vote_row(votes: tuple[Pair, ...], proof: Proof | None) -> dict[int, Cell]:
    by_epoch = groupby(votes, key=lambda pair: height(pair[1]))
    return {epoch: _vote_cell(list(some), proof) for epoch, some in by_epoch}


@state_view("Who can be slashed?", columns="epoch", held="vote (∅: empty)", final="evidence")
def votes_by_epoch(protocol: CasperFfg, view: Scene) -> Grid:
    """The votes that honest validators have."""
    validators = view.honest(Validator) or list(view.each(Validator))
    pairs, proofs = by_target(known_pairs(validators)), convicted(protocol, validators)
    epochs = {height(target) for _, target in pairs}
    if protocol.endless:
        proving = {height(pair[1]) for one in proofs.values() for pair in (one.one, one.other)}
        epochs = proving.union(sorted(epochs)[-1 if proofs else -GRID_EPOCHS :])
    # Under its id, a twin would get two equal rows.
    titles = {voter: place.seat.title for voter, place in protocol.places.items()}
    votes = votes_known_to(validators, [pair for pair in pairs if height(pair[1]) in epochs])
    rows = {title: _vote_row(tuple(votes[one]), proofs.get(one)) for one, title in titles.items()}
    notes = {titles[voter]: proof.offence for voter, proof in proofs.items()}
    caption = who_can_be_slashed(protocol, proofs) if proofs else "These votes convict nobody."
    columns = {one: str(one) for one in sorted(epochs)}
    return Grid(rows, columns or None, notes=notes, caption=caption)
