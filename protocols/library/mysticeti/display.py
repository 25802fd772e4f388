"""Mysticeti: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Arrow,
    Cell,
    Dag,
    Grid,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.byzantine.finality import CACHED_NAMES, CACHED_VIEWS
from .blocks import Decision, Parents, Rounds, author_of, round_of, shown
from .messages import Ancestors, Block, Fetch, Snapshot
from .narration import deciding, named
from .rules import Validator

if TYPE_CHECKING:
    from . import Mysticeti

SHOWN_ROUNDS = 8  # of a run without a last round
SHOWN_BLOCKS = 18  # of the order, in a sentence
NAMED_BLOCKS = 2  # on an arrow
LEADER, COMMITTED, SKIPPED = "leader block", "committed", "skipped"


def _named_or_counted(blocks: Sequence[str]) -> str:
    return named(blocks) if len(blocks) <= NAMED_BLOCKS else f"{len(blocks)} blocks"


@display_of(Block).drawn_as
def block_drawn_as(message: Block, sending: Sending) -> Arrow:
    return Arrow(shown(message.content()[0]), LEADER if message.leads else "")


@display_of(Block).in_words
def block_in_words(message: Block, name_of: Callable[[str], str]) -> str:
    block, parents = message.content()
    said = f"Here is my block {shown(block)}"
    return f"{said}, which refers to {named(parents)}" if parents else said


@display_of(Fetch).drawn_as
def fetch_drawn_as(message: Fetch, sending: Sending) -> Arrow:
    return Arrow(f"Fetch {_named_or_counted(message.wanted)}", reply=True)


@display_of(Fetch).in_words
def fetch_in_words(message: Fetch, name_of: Callable[[str], str]) -> str:
    return f"Please send me {named(message.wanted)}, and the ancestors that I lack"


@display_of(Ancestors).drawn_as
def ancestors_drawn_as(message: Ancestors, sending: Sending) -> Arrow:
    return Arrow(_named_or_counted([block for block, _ in message.blocks]), reply=True)


@display_of(Ancestors).in_words
def ancestors_in_words(message: Ancestors, name_of: Callable[[str], str]) -> str:
    return f"I forward {_named_or_counted([block for block, _ in message.blocks])}"


@message_phase
def phases(protocol: Mysticeti, message: Message, sending: Sending) -> Phase | None:
    if not isinstance(message, Block):
        return None
    number = round_of(message.name)
    return Phase(f"Round {number}", f"{sending.name_of(protocol.leader(number))} leads")


@step_label
def labels(protocol: Mysticeti, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    new = {slot: Decision(*one) for slot, one in me.decided.items() if slot not in was.decided}
    if new and (isinstance(step.message, Snapshot) or len(new) > NAMED_BLOCKS):
        return Cell("", COMMITTED, FINAL, f"decides up to {protocol.slot_name(max(new))}")
    if new:
        return _decision_label(me, new)
    if step.timer == "leader":
        return f"stops waiting for {protocol.slot_name(was.round)}"
    if step.timer and me.awaits == "quorum" != was.awaits:
        return "waits for a quorum"
    if step.timer and protocol.endless and me.repeats > was.repeats:
        return Cell(note="repeats the last block")
    return "" if step.timer else None


def _decision_label(me: Validator, new: dict[int, Decision]) -> Cell:
    """Of one or two slots. It begins with the less usual decision."""
    slot, *others = sorted(new, key=lambda one: (not new[one].anchor, bool(new[one].block), one))
    decision = new[slot]
    said = deciding(me, slot, decision)
    if others and not decision.anchor:
        other = shown(new[others[0]].block)
        if other and not decision.block:
            said += f" while committing {other}"
        else:
            said += f" and {other or me.protocol.slot_name(others[0])}"
    return Cell("", COMMITTED if decision.block else SKIPPED, FINAL, said)


@step_quorum
def deciding_quorum(protocol: Mysticeti, step: Step) -> Quorum | None:
    """Finds the authors whose blocks decide a slot directly, or else let a new round begin."""
    was, me = step.before, step.after
    if isinstance(step.message, Snapshot):  # another validator has made these decisions
        return None
    new = me.decided.keys() - was.decided.keys()
    if not new:
        return _previous_round(protocol, step)
    direct = [slot for slot in new if not Decision(*me.decided[slot]).anchor]
    if not direct:
        return None
    # As in the step's label, a skipped slot comes first.
    slot = min(direct, key=lambda slot: (bool(me.decided[slot][0]), slot))
    # A block that the validator makes in this step counts only if the slot needed it.
    earlier = {
        block: parents
        for block, parents in me.dag.items()
        if block in was.dag
        or author_of(block) != me.id
        or not was.round < round_of(block) <= me.round
    }
    support = _support(me, Rounds(earlier, protocol.quorum), slot)
    return support if len(support.have) >= support.needed else _support(me, me.by_round(), slot)


def _support(me: Validator, dag: Rounds, slot: int) -> Quorum:
    protocol, (block, _) = me.protocol, me.decided[slot]
    needed = protocol.quorum
    if not block:
        noun = f"blocks without {protocol.slot_name(slot)}"
        blocks = dag.non_votes(protocol.leader(slot), slot)
    elif protocol.mutated("votes-suffice"):
        noun, blocks = f"votes for {shown(block)}", dag.votes(block)
    else:
        noun, blocks = f"certificates for {shown(block)}", dag.certificates(block)
        needed = 1 if protocol.mutated("one-certificate") else needed
    return Quorum(noun, set(map(author_of, blocks)), needed)


def _previous_round(protocol: Mysticeti, step: Step) -> Quorum | None:
    """Lists the authors of a new block's parents, unless the validator times out or catches up."""
    was, me = step.before, step.after
    if not 1 < me.round == was.round + 1 or me.newest == was.newest or step.timer == "leader":
        return None
    dag = was.by_round()
    if step.timer and dag.is_quorum(dag.blocks(me.round)):
        return None
    authors = set(map(author_of, me.dag.get(me.newest, ())))
    return Quorum(f"blocks of round {was.round}", authors, protocol.quorum) if authors else None


@display_of(Validator).shown_as
def validator_shown_as(me: Validator) -> Status:
    leads = me.round > 0 and me.protocol.leader(me.round) == me.id
    return Status("leader" if leads else "validator", f"round {me.round}", filled=leads)


def furthest(view: View) -> Validator:
    """The honest validator that has decided most; of several, one that is up."""
    validators = view.honest(Validator) or view.each(Validator)
    return max(
        validators, key=lambda one: (one.next_slot, len(one.decided), one.id not in view.down)
    )


def _order(me: Validator) -> str:
    newest = me.output[-SHOWN_BLOCKS:]
    is_cut = me.output_start > 1 or newest != me.output
    return " ".join(["…"] * is_cut + [shown(one) for one in newest])


def result_of(protocol: Mysticeti, view: View) -> str:
    ahead = furthest(view)
    return f"The order is {_order(ahead)}." if ahead.final else "No block has been ordered."


def _shown_rounds(protocol: Mysticeti, view: View) -> range:
    if not protocol.endless:
        return range(1, protocol.last_round + 1)
    last = max(SHOWN_ROUNDS, *[one.round for one in view.each(Validator)])
    return range(last - SHOWN_ROUNDS + 1, last + 1)


@state_view(
    "Which blocks are ordered?",
    columns="round",
    final="ordered",
    held="not ordered",
    gone="no block",
)
def ordered_blocks(protocol: Mysticeti, view: Scene) -> Dag:
    """The blocks of all honest validators, with the decisions of the one that is furthest."""
    ahead, numbers = furthest(view), _shown_rounds(protocol, view)
    blocks, is_decided = dict(ahead.dag), False
    for one in view.honest(Validator):
        blocks.update(one.dag)
        is_decided |= ahead.next_slot in one.decided
    decided = tuple(map(ahead.decided.get, numbers))
    undecided = 0 if is_decided else ahead.next_slot
    order = (ahead.title, ahead.output_start, tuple(ahead.output))
    return _dag(protocol, frozenset(blocks.items()), numbers, decided, undecided, order)


@lru_cache(CACHED_VIEWS)
def _dag(
    protocol: Mysticeti,
    with_parents: frozenset[tuple[str, Parents]],
    numbers: range,
    decided: tuple[tuple[str, str] | None, ...],
    undecided: int,
    order: tuple[str, int, tuple[str, ...]],
) -> Dag:
    """`decided` has one item for each of the rounds, and `order` is (owner, start, blocks)."""
    blocks, (owner, start, output) = dict(with_parents), order
    dag = Rounds(blocks, protocol.quorum)
    positions = {block: at for at, block in enumerate(output, start)}
    rows: dict[str, dict[str, tuple[int, Sequence[str], Cell]]]
    rows = {node: {} for node in protocol.places}
    related, passed_over = {}, ""
    for number, decision in zip(numbers, decided, strict=True):
        leader = protocol.leader(number)
        for block in dag.blocks(number):
            colour = ""
            if author_of(block) == leader:
                colour = _leader_colour(block, decision)
                if decision and colour != COMMITTED and block in positions:
                    passed_over = block
                related[block] = {
                    "votes": dag.votes(block),
                    "certificates": dag.certificates(block),
                }
            cell = _block_cell(block, colour, positions.get(block))
            rows[author_of(block)][block] = (number, blocks[block], cell)
        if decision and not dag.blocks_by(leader, number):
            name = protocol.slot_name(number)
            rows[leader][name] = (number, (), Cell(name, SKIPPED, GONE, derived=True))
    caption = _caption(protocol, dag, undecided, owner)
    if passed_over:
        caption += (
            f" {shown(passed_over)} is no committed leader, but is ordered as an ancestor of one."
        )
    return Dag(rows, related=related, caption=caption)


@lru_cache(CACHED_NAMES)
def _block_cell(block: str, colour: str, position: int | None) -> Cell:
    if position:
        return Cell(shown(block), colour, FINAL, str(position), derived=True)
    return Cell(shown(block), colour, HELD, "?" if colour == LEADER else "", derived=True)


def _caption(protocol: Mysticeti, dag: Rounds, slot: int, owner: str) -> str:
    """The view has the certificates of all validators, also if none has received enough of them."""
    blocks = dag.blocks_by(protocol.leader(slot), slot)
    if any(dag.is_quorum(dag.certificates(one)) for one in blocks):
        return f"{protocol.slot_name(slot)} waits for its certificates to arrive."
    return f"Numbers give {owner}'s order; ? means undecided."


def _leader_colour(block: str, decision: tuple[str, str] | None) -> str:
    """If another block of the slot is committed, this is an ordinary block."""
    return {block: COMMITTED, "": SKIPPED}.get(decision[0], "") if decision else LEADER


def _decisions(me: Validator) -> dict[int, Cell]:
    cells = {}
    for slot, (block, _) in me.decided.items():
        state = FINAL if slot < me.next_slot else HELD
        cells[slot] = (
            Cell(shown(block), COMMITTED, state, derived=True)
            if block
            else Cell(me.protocol.slot_name(slot), SKIPPED, GONE, derived=True)
        )
    return cells


@state_view(
    "What has each validator decided?", columns="slot", final="ordered",
    held="not ordered yet", gone="skipped slot",
)  # fmt: skip
def decisions(protocol: Mysticeti, view: Scene) -> Grid:
    slots = _shown_rounds(protocol, view)
    rows = {
        node: {slot: cells[slot] for slot in slots if slot in cells}
        for node, cells in view.by_node(Validator, _decisions).items()
    }
    return Grid(rows, {slot: str(slot) for slot in slots})
