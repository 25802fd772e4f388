"""HotStuff: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Scene,
    Sending,
    Status,
    Tree,
    View,
    Waits,
    display_of,
    quantity,
    state_view,
)
from protocols.services import byzantine_replication
from protocols.services.replicated_log import last_term as view_of

from .rules import COMMANDS, Chain, NewView, Proposal, Replica, below

if TYPE_CHECKING:
    from . import HotStuff


@display_of(Proposal).in_words
def proposal_in_words(message: Proposal, name_of: Callable[[str], str]) -> str:
    if message.command not in COMMANDS:  # sealed, while a class plays the run
        return f"Will you vote for my block of view {message.view}?"
    under = below(message)
    on = f"extends block {under[-1]}" if under else "starts a new chain"
    on = f"extends a block of view {message.parent}" if under is None else on
    return f"Will you vote for block {message.view}{message.command}, which {on}?"


@display_of(Proposal).drawn_as
def proposal_drawn_as(message: Proposal, sending: Sending) -> Arrow:
    under = below(message)
    parent = f"view {message.parent}" if under is None else _last_block(under)
    return Arrow(f"Block {message.view}{message.command}, after {parent}", message.command)


@display_of(NewView).in_words
def new_view_in_words(message: NewView, name_of: Callable[[str], str]) -> str:
    last = f"my newest certified block is {message.certified[-1]}" if message.certified else ""
    return f"I am in view {message.view}, and {last or 'I know no certified block'}"


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status | None:
    """The role in the current view. A leader leaves its view as soon as it has proposed."""
    if not me.now_in:  # the replica has not entered view 1 yet
        return None
    if me.now_in > me.protocol.views:
        return Status("finished", f"{len(me.executed)} executed")
    view = f"view {me.now_in}"
    if me.protocol.leader(me.now_in) == me.id:
        return Status("leader", view, Lasting.HOLDING, "needs a quorum to propose")
    return Status("follower", view)


@display_of(Replica).waits_for
def replica_waits_for(me: Replica) -> Waits | None:
    """For a block; a leader waits for votes, or for replicas that have timed out."""
    leader = me.protocol.leader(me.now_in)
    if me.now_in > me.protocol.views:
        return None
    if leader != me.id:
        return Waits(f"a block of view {me.now_in}", (leader,))
    votes = [who for block, who in me.votes.items() if view_of(block) == me.now_in - 1]
    heard = max([*votes, me.ready.get(me.now_in, [])], key=len)
    silent = tuple(one for one in me.others if one not in heard)
    more = me.protocol.quorum - len(heard)
    return Waits(f"votes or NewViews from {quantity(more, 'more replica')}", silent)


def _last_block(chain: Chain) -> str:
    return chain[-1] if chain else "genesis"


def _with_ancestors(chains: Iterable[Chain]) -> set[Chain]:
    return {chain[:length] for chain in set(chains) for length in range(1, len(chain) + 1)}


def _newest_blocks(one: Replica) -> dict[str, Cell]:
    chains = {"certified": one.high, "locked": one.lock, "executed": tuple(one.executed)}
    return {
        name: Cell(chain[-1], chain[-1][-1], FINAL if name == "executed" else HELD, derived=True)
        if chain
        else Cell("none", state=MISSING)
        for name, chain in chains.items()
    }


def result_of(protocol: HotStuff, view: View) -> str:
    """The executed blocks."""
    return byzantine_replication.executed_in_words(view)


@state_view("Which blocks are committed?", final="committed", held="certified", missing="proposed")
def block_tree(protocol: HotStuff, view: Scene) -> Tree:
    """A block's key is its chain, because a traitor can give one name to two blocks."""
    replicas = list(view.each(Replica))
    sent = {one.message for node in view.nodes for one in view.sent(node)}
    proposals = [one for one in sent if isinstance(one, Proposal)]
    known = [chain for one in replicas for chain in (one.high, *protocol.certified_by(one))]
    certified = _with_ancestors([*known, *(one.certified for one in proposals)])
    proposed = {
        (*under, f"{one.view}{one.command}")
        for one in proposals
        if (under := below(one)) is not None
    }
    executed = [set(one.executed) for one in view.honest(Replica)]
    rows: dict[Chain, tuple[Chain | None, Cell, tuple[()]]] = {
        (): (None, Cell(_last_block(()), state=FINAL), ())
    }
    for chain in sorted(certified | proposed, key=lambda one: (view_of(one), one)):
        state = HELD if chain in certified else MISSING
        if state == HELD and any(blocks.issuperset(chain) for blocks in executed):
            state = FINAL
        rows[chain] = (chain[:-1], Cell(chain[-1], chain[-1][-1], state), ())
    caption = "1a means view 1, command a. A block is committed once an honest replica executes it."
    return Tree(rows, caption=caption)


@state_view("How far is each replica?", columns="newest block")
def newest_blocks(protocol: HotStuff, view: Scene) -> Grid:
    """The paper's highQC, locked block and last executed block."""
    return Grid(view.by_node(Replica, _newest_blocks))
