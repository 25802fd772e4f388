"""HotStuff: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    CellState,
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
    Waits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services.replicated_log import last_term as view_of

from .._shared.byzantine import byzantine_replication
from .._shared.texts.shortened_lists import all_or_named, listed_or_counted
from .pacemaker import Blocks, EndlessReplica, commands_in
from .pacemaker import Status as StatusReport
from .rules import COMMANDS, EMPTY, Chain, NewView, Proposal, Replica, Vote, below

if TYPE_CHECKING:
    from . import HotStuff

PHASES = ("Prepare", "Pre-commit", "Commit", "Decide")
AIMS = (  # of these phases
    "seeks a first certificate for",
    "seeks a second certificate for",
    "seeks a third certificate for",
    "announces the third certificate for",
)
TREE_TURNS = 2  # of each leader, whose proposals the tree shows
TREE_BLOCKS = 8  # of each chain, in the tree of a run without a last view
KEY_BLOCKS = 12  # the last ones of its chain are a block's key in that tree
FOLDED = "…"  # in place of the blocks that the tree leaves out
Rows = dict[Chain, tuple[Chain | None, Cell, tuple[()]]]


@display_of(Proposal).in_words
def proposal_in_words(message: Proposal, name_of: Callable[[str], str]) -> str:
    if message.command not in COMMANDS + EMPTY:  # sealed, while a class plays the run
        return f"Will you vote for my block of view {message.view}?"
    under = below(message)
    on = f"extends block {under[-1]}" if under else "starts a new chain"
    on = f"extends a block of view {message.parent}" if under is None else on
    return f"Will you vote for block {message.view}{message.command}, which {on}?"


@display_of(Proposal).drawn_as
def proposal_drawn_as(message: Proposal, sending: Sending) -> Arrow:
    under = below(message)
    parent = f"view {message.parent}" if under is None else _last_block(under)
    return Arrow(f"Block {message.view}{message.command}, after {parent}", _arrow_colour(message))


@display_of(Vote).drawn_as
def vote_drawn_as(message: Vote, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_arrow_colour(message))


def _arrow_colour(message: Proposal | Vote) -> str:
    return _colour((*(below(message) or ())[-1:], f"{message.view}{message.command}"))


def _waiting_block(certified: Chain) -> str:
    """The oldest block with a command that was not committed before the last certificate, or ""."""
    views = [view_of((one,)) for one in certified[:-1]]
    committed = (at + 1 for at in range(len(views) - 2) if views[at + 2] == views[at] + 2)
    return next((one for one in certified[max(committed, default=0) :] if one[-1] != EMPTY), "")


def _colour(chain: Sequence[str]) -> str:
    """That of the branch of its last block."""
    return f"{''.join(chain[-2:-1])} ← {chain[-1]}"


@display_of(NewView).in_words
def new_view_in_words(message: NewView, name_of: Callable[[str], str]) -> str:
    last = f"my newest certified block is {message.certified[-1]}" if message.certified else ""
    return f"I am in view {message.view}, and {last or 'I know no certified block'}"


@message_phase
def phases(protocol: HotStuff, message: Message, sending: Sending) -> Phase | None:
    if isinstance(message, NewView):
        return Phase("View change", f"to view {message.view}")
    if isinstance(message, Blocks):
        return Phase("Catching up", "blocks with certificates")
    if isinstance(message, Proposal | Vote):
        return _furthest_phase(protocol, message)
    return None


def _furthest_phase(protocol: HotStuff, message: Proposal | Vote) -> Phase:
    """A view is a phase of its own block and of the three before it (Yin et al. 2019, Figure 1).

    Names the oldest of them, preferably one with a command. A skipped view interrupts the phases.
    A run with a last view may end without a commit, so its bands name only the aim of the phase.
    """
    under, view = below(message), f"View {message.view}"
    if under is None or message.command not in COMMANDS + EMPTY:
        return Phase(view)
    newest_first = (f"{message.view}{message.command}", *under[: -len(PHASES) : -1])
    blocks = [one for age, one in enumerate(newest_first) if view_of((one,)) == message.view - age]
    block = ([one for one in blocks if one[-1] != EMPTY] or blocks)[-1]
    if not protocol.endless:
        return Phase(view, f"{AIMS[blocks.index(block)]} {block}")
    waiting = _waiting_block(under) if block[-1] == EMPTY else ""
    detail = f"of {block}, and with it {waiting}" if waiting else f"of block {block}"
    return Phase(f"{view}: {PHASES[blocks.index(block)]}", detail)


@step_label
def labels(protocol: HotStuff, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"gets command {step.args['command']}"
    if not protocol.endless and (label := _block_label(protocol, step)):
        return label
    if commands := commands_in(me.executed[len(was.executed) :]):
        what = f"{len(commands)} commands" if commands[1:] else commands
        note = "catches up and " * isinstance(step.message, Blocks) + f"executes {what}"
        return Cell(commands[-1], _colour(me.executed[: _last_command(me.executed)]), FINAL, note)
    voters = me.votes.get(me.high, ()) if me.high != was.high else ()
    if len(voters) >= protocol.quorum:
        return Cell(state=FINAL, note=f"certifies {me.high[-1]}")
    if isinstance(step.message, NewView) and me.led > max(was.led, view_of(me.high) + 1):
        return f"takes over in view {me.led}"
    if me.led > was.led:
        return Cell(state=FINAL, note=f"leads view {me.led}")
    return "" if step.timer == "status" else None


def _block_label(protocol: HotStuff, step: Step) -> str | Cell | None:
    """Names blocks rather than commands, because a run with a last view has no client."""
    was, me, message = step.before, step.after, step.message
    certifies = me.high != was.high and len(me.votes.get(me.high, ())) >= protocol.quorum
    first = [f"certifies {me.high[-1]}"] if certifies else []
    first += [f"locks {me.lock[-1]}"] if me.lock and me.lock != was.lock else []
    if blocks := me.executed[len(was.executed) :]:
        what = f"{len(blocks)} blocks" if blocks[1:] else blocks[0]
        note = ", ".join([*first, f"executes {what}"])
        return Cell(blocks[-1], _colour(me.executed), FINAL, note)
    if isinstance(message, Proposal) and (under := below(message)) is not None:
        block = f"{message.view}{message.command}"
        if not was.has_voted_in(message.view) and not was.safe_node((*under, block)):
            return f"refuses {block}: locked on {was.lock[-1]}"
    return Cell(state=FINAL, note=", ".join(first)) if first else None


@step_quorum
def deciding_quorum(protocol: HotStuff, step: Step) -> Quorum | None:
    """Finds the votes that certify a block, or the messages that let a replica skip a view.

    Locking and executing have none, because they rest on certificates that leaders have formed.
    """
    was, me = step.before, step.after
    if me.high != was.high and len(voters := me.votes.get(me.high, ())) >= protocol.quorum:
        return Quorum("votes", voters, protocol.quorum)
    if me.led > max(was.led, view_of(me.high) + 1):
        return Quorum("NewViews", _ready_for(me.led, step), protocol.quorum)
    if isinstance(step.message, StatusReport) and me.now_in > was.now_in:
        ahead = [replica for replica, view in me.views.items() if view > was.now_in]
        if len(ahead) > protocol.f:
            return Quorum("reports of later views", ahead, protocol.f + 1)
    return None


def _ready_for(view: int, step: Step) -> set[str]:
    """Starts from the earlier NewViews, because a leader may discard them once it has proposed."""
    was, message = step.before, step.message
    senders = set(was.ready.get(view, ()))
    if isinstance(message, NewView) and message.view == view:
        senders.add(step.sender)
    elif was.now_in < view and (step.timer == "view" or isinstance(message, StatusReport)):
        senders.add(was.id)
    return senders


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status | None:
    """A replica leaves a view as it votes. Like the diagram, its head stays until the next block.

    A leader's view is in the name, because replicas in different views may both lead, and a head
    may omit the detail.
    """
    if not me.now_in:  # the replica has not entered view 1 yet
        return None
    if me.now_in > me.protocol.last_view:
        return Status("finished", f"{len(me.executed)} executed")
    view = me.voted if 0 < me.voted == me.now_in - 1 else me.now_in
    if me.protocol.leader(view) == me.id:
        return Status(f"leads view {view}", filled=True)
    if me.protocol.leader(me.now_in) == me.id:
        return Status("next leader")
    return Status("follower", f"view {view}")


@display_of(Replica).waits_for
def replica_waits_for(me: Replica) -> Waits | None:
    """For a block; a leader waits for votes, or for replicas that have timed out."""
    leader = me.protocol.leader(me.now_in)
    if me.now_in > me.protocol.last_view or not me.has_command():
        return None
    if leader != me.id:
        return Waits(f"a block of view {me.now_in}", (leader,))
    votes = [who for block, who in me.votes.items() if view_of(block) == me.now_in - 1]
    heard = max([*votes, me.ready.get(me.now_in, [])], key=len)
    silent = tuple(one for one in me.others if one not in heard)
    more = me.protocol.quorum - len(heard)
    noun = "votes" if heard in votes else "NewViews" if heard else "votes or NewViews"
    counted = Quorum(noun, heard, me.protocol.quorum) if more > 0 else None
    return Waits(f"votes or NewViews from {quantity(more, 'more replica')}", silent, counted)


def _last_command(chain: Sequence[str]) -> int:
    """The length of the chain without the empty blocks at its end."""
    return next((at for at in range(len(chain), 0, -1) if chain[at - 1][-1] != EMPTY), 0)


def _last_block(chain: Chain) -> str:
    return chain[-1] if chain else "genesis"


def _with_ancestors(chains: Iterable[Chain]) -> set[Chain]:
    return {chain[:length] for chain in set(chains) for length in range(1, len(chain) + 1)}


def _block_cell(chain: Chain, state: CellState) -> Cell:
    return Cell(chain[-1], _colour(chain), state)


def _newest_blocks(one: Replica) -> dict[str, Cell]:
    chains = {"certified": one.high, "locked": one.lock, "executed": tuple(one.executed)}
    return {
        name: _block_cell(chain, FINAL if name == "executed" else HELD)._replace(derived=True)
        if chain
        else Cell("none", state=MISSING)
        for name, chain in chains.items()
    }


def result_of(protocol: HotStuff, view: View) -> str:
    """The executed blocks; without a last view, the commands in them."""
    if not protocol.endless:
        return byzantine_replication.executed_in_words(view)
    honest = view.honest(EndlessReplica)
    most = max((one.commands for one in honest), key=len, default="")
    if not most:
        return "No honest replica has executed any command."
    done = [one for one in honest if one.commands == most]
    who = all_or_named(done, protocol.size, "replica")
    return f"{who} executed {listed_or_counted(most, 'command')}."


@state_view(
    "Which blocks are committed?", final="committed", held="certified", missing="proposed",
    gone="abandoned",
)  # fmt: skip
def block_tree(protocol: HotStuff, view: Scene) -> Tree:
    """A block's key is its chain, because a traitor can give one name to two blocks."""
    if protocol.endless:
        return _recent_blocks(protocol, view)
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
    rows: Rows = {(): (None, Cell(_last_block(()), state=FINAL), ())}
    for chain in sorted(certified | proposed, key=lambda one: (view_of(one), one)):
        state = HELD if chain in certified else MISSING
        if state == HELD and any(blocks.issuperset(chain) for blocks in executed):
            state = FINAL
        rows[chain] = (chain[:-1], _block_cell(chain, state), ())
    caption = (
        "Chains start at genesis. 1a means view 1, command a. A block is committed once an honest "
        "replica executes it."
    )
    return Tree(rows, caption=caption)


def _recent_blocks(protocol: HotStuff, view: Scene) -> Tree:
    """The newest certified blocks, and the last proposals that extend one of them."""
    newest = max((one.high for one in view.each(Replica)), key=view_of)
    final = max((len(one.executed) for one in view.honest(Replica)), default=0)
    first = max(0, len(newest) - TREE_BLOCKS)
    rows, oldest = dict(_certified_rows(newest, first, final)), view_of(newest[:first])
    for leader in view.each(EndlessReplica):
        for proposal in _last_proposals(protocol, view, leader):
            if proposal.parent < oldest:
                continue
            certified = (leader.whole_chain(proposal.certified) or ())[-KEY_BLOCKS - TREE_BLOCKS :]
            under = _extended_by(proposal, certified)
            if under is not None and (under := under[-KEY_BLOCKS:]) in rows:
                block = (*under, f"{proposal.view}{proposal.command}")[-KEY_BLOCKS:]
                state = GONE if proposal.view <= view_of(newest) else MISSING
                rows.setdefault(block, (under, _block_cell(block, state), ()))
    abandoned = [(under, key[-1]) for key, (under, cell, _) in rows.items() if cell.state == GONE]
    names = f"1a means view 1, command a. Empty blocks ({EMPTY}) follow until it is committed."
    latest = max(view_of(key) for key in rows if FOLDED not in key)
    if latest > view_of(newest) + 1:  # a later view has timed out since
        return Tree(rows, caption=names)
    return Tree(rows, caption=_after_timeout(protocol, view, newest, abandoned) or names)


@lru_cache(16)
def _certified_rows(chain: Chain, first: int, final: int) -> Rows:
    """The blocks from height `first` on, the last committed one, and the last with a command."""
    rows: Rows = {}
    parent, command = None, _last_command(chain)
    heights = {min(final, first), command, *range(first, len(chain) + 1)}
    for height in sorted(heights):
        key = chain[max(0, height - KEY_BLOCKS) : height]
        state = FINAL if height <= final else HELD
        note = f"command {key[-1][-1]}" if 0 < height == command else ""
        if rows and height - 1 not in heights:
            rows[*key, FOLDED] = (parent, Cell(FOLDED, state=state), ())
            parent = (*key, FOLDED)
        cell = Cell(_last_block(key), _colour(key) if key else None, state, note)
        rows[key] = (parent, cell, ())
        parent = key
    return rows


@lru_cache(64)
def _extended_by(proposal: Proposal, certified: Chain) -> Chain | None:
    return below(proposal.but(certified=certified))


def in_tree(protocol: HotStuff, cells: Mapping[Any, str]) -> dict[Any, str]:
    """The cells of a violation, which names blocks by their whole chains, with the tree's keys."""
    return {key[-KEY_BLOCKS:] if protocol.endless else key: words for key, words in cells.items()}


def after_gap(chain: Chain) -> Chain:
    """The chain up to its newest block that followed a view timeout, if that is recent."""
    lengths = range(len(chain), max(0, len(chain) - len(PHASES)) - 1, -1)
    pairs = pairwise(chain[:length] for length in lengths)
    return next((one for one, parent in pairs if view_of(one) > view_of(parent) + 1), ())


def _after_timeout(
    protocol: HotStuff, view: Scene, newest: Chain, abandoned: list[tuple[Chain | None, str]]
) -> str:
    if not (resumed := after_gap(newest)):
        return ""
    lost = sorted(block for under, block in abandoned if under == resumed[:-1][-KEY_BLOCKS:])
    waiting = _waiting_block(resumed) if resumed[-1][-1] == EMPTY else ""
    also = f" Committing {resumed[-1]} also commits {waiting}." if waiting else ""
    failed = view_of(resumed) - 1
    if lost[1:] and len({view_of((one,)) for one in lost}) == 1:
        rivals = listed_or_counted(lost, "rival block")
        return f"The {rivals} got no certificate before view {failed} timed out.{also}"
    leader = view.get(protocol.leader(failed), Replica).title
    return f"View {failed}, led by {leader}, timed out.{also}"


def _last_proposals(protocol: HotStuff, view: Scene, leader: Replica) -> list[Proposal]:
    """Those of the last views that the replica has led; a traitor's may differ."""
    latest = view.sent(leader.id, Proposal)[-TREE_TURNS * (protocol.size - 1) :]
    messages = dict.fromkeys([one.message for one in reversed(latest)])
    return [one for one in messages if isinstance(one, Proposal)] if leader.led else []


@state_view("How far is each replica?", columns="newest block")
def newest_blocks(protocol: HotStuff, view: Scene) -> Grid:
    """The paper's highQC, locked block and last executed block."""
    return Grid(view.by_node(Replica, _newest_blocks))
