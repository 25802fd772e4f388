"""Multi-Paxos: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from functools import lru_cache
from itertools import chain
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    listed,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.paxos.paxos_ballots import Vote
from .._shared.texts.running_nodes import running_or_named
from .._shared.texts.shortened_lists import listed_or_counted
from .rules import ASKING, LEADING, Accept, Accepted, Commit, Missing, Prepare, Promise, Replica

if TYPE_CHECKING:
    from . import MultiPaxos

CHOSEN_ROW = "Chosen"  # in the view, under the rows of the replicas


@display_of(Promise).in_words
def promise_in_words(message: Promise, name_of: Callable[[str], str]) -> str:
    """The reported values in words."""
    found = [f"command {value} in slot {slot}" for slot, (_, value) in dict(message.votes).items()]
    votes = f"accepted {listed(found)}" if found else "no accepted command to report"
    return f"I promise to ignore all ballots below {message.ballot}; I have {votes}"


@display_of(Promise).drawn_as
def promise_drawn_as(message: Promise, sending: Sending) -> Arrow:
    arrow = Message.drawn_as(message, sending)
    found = [f"{value} in slot {slot}" for slot, (_, value) in dict(message.votes).items()]
    reported = found[0] if len(found) == 1 else f"{len(found)} commands"
    return arrow._replace(label=f"Promise, reports {reported}") if found else arrow


@display_of(Accept).drawn_as
def accept_drawn_as(message: Accept, sending: Sending) -> Arrow:
    """It also says which slots are chosen."""
    arrow = Message.drawn_as(message, sending)
    chosen = f", chosen up to {message.upto}" if message.upto else ""
    return arrow._replace(label=arrow.label + chosen)


@display_of(Accepted).in_words
def accepted_in_words(message: Accepted, name_of: Callable[[str], str]) -> str:
    """The missing slot is mentioned only if there is one."""
    lacks = f"; I do not know the command of slot {message.lacks}" if message.lacks else ""
    return f"I have accepted your command for slot {message.slot}{lacks}"


@display_of(Accepted).drawn_as
def accepted_drawn_as(message: Accepted, sending: Sending) -> Arrow:
    arrow = Message.drawn_as(message, sending)
    lacks = f", lacks slot {message.lacks}" if message.lacks else ""
    return arrow._replace(label=arrow.label + lacks)


@message_phase
def phases(protocol: MultiPaxos, message: Message, sending: Sending) -> Phase | None:
    """Phase 2 goes on until a replica starts another ballot."""
    if isinstance(message, Prepare | Promise) or isinstance(sending.cause, Prepare):
        return Phase("Phase 1: Prepare", "once for each leader")
    if isinstance(message, Missing) or isinstance(sending.cause, Missing):
        return Phase("Catching up", "already chosen commands")
    if isinstance(message, Accept | Accepted | Commit):
        return Phase("Phase 2: Accept", "once for each command")
    return None


@step_label
def labels(protocol: MultiPaxos, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request == "submit":
        return f"gets command {step.args['command']}"
    if step.request:
        return "is told to take over"
    if me.promised < was.promised:
        return "forgets its promise"
    if was.phase != LEADING and me.phase == LEADING:
        return Cell("", f"ballot {me.ballot}", FINAL, "becomes leader")
    return {"heartbeat": "", "retry": "tries again"}.get(step.timer)


@step_quorum
def quorums(protocol: MultiPaxos, step: Step) -> Quorum | None:
    """Finds the promises that make a leader, and the votes that choose a command."""
    was, me, message = step.before, step.after, step.message
    if isinstance(message, Promise) and me.phase == LEADING != was.phase:
        return Quorum("promises", list(me.promises), protocol.majority)
    if isinstance(message, Accepted) and len(me.chosen) > len(was.chosen):
        return Quorum("votes", me.accepts[message.slot], protocol.majority)
    return None


@display_of(Replica).shown_as
def replica_shown_as(me: Replica) -> Status:
    """The role with its ballot; a follower with a hole in its log cannot execute."""
    own = f"ballot {me.ballot}"
    if me.phase == LEADING:
        return Status("leader", own, Lasting.HOLDING, f"elected with {own}", own)
    if me.phase == ASKING:
        promises = f"has {len(me.promises)} of {me.protocol.majority} required promises"
        return Status("candidate", own, Lasting.WAITING, promises, own)
    promised = f"ballot {me.promised}" if me.promised else ""
    if len(me.executed) < len(me.chosen):
        return Status("blocked", promised, Lasting.WAITING, f"waits for slot {me.known() + 1}")
    return Status("follower", promised, colour=promised)


@display_of(Replica).waits_for
def replica_waits_for(me: Replica) -> Waits | None:
    """A replica waits for promises, for votes, or for the value of a missing slot."""
    needed, have = me.protocol.majority, list(me.promises)
    slot = min(me.asking_for.keys() - me.chosen.keys(), default=0)
    if me.phase == LEADING and slot:
        have = me.accepts[slot]
    if me.phase == ASKING or slot:
        silent = tuple(one for one in me.others if one not in have)
        what = f"votes for slot {slot}" if slot else "promises"
        quorum = Quorum("votes" if slot else "promises", have, needed)
        return Waits(f"{needed - len(have)} more of {needed} required {what}", silent, quorum)
    missing = f"the command of slot {me.known() + 1}"
    return Waits(missing) if len(me.chosen) > me.known() else None


def _slot_cells(one: Replica) -> dict[int, Cell]:
    """A command that the replica has learned without accepting it has no ballot."""
    last = max((*one.accepted, *one.chosen), default=0)
    cells = dict.fromkeys(range(1, last + 1), Cell(state=MISSING))
    cells |= {slot: _accepted_cell(vote) for slot, vote in one.accepted.items()}
    for slot, value in one.chosen.items():
        cells[slot] = _learned_cell(value, *one.votes.get(slot, ()))
    return cells


@lru_cache(256)
def _accepted_cell(vote: Vote) -> Cell:
    ballot, value = vote
    return Cell(value, ballot)


@lru_cache(256)
def _learned_cell(value: str, *votes: Vote) -> Cell:
    ballots = (ballot for ballot, voted in votes if voted == value)
    return Cell(value, max(ballots, default=None), FINAL)


@lru_cache(1024)
def _choice(slot: int, vote: Vote, earlier: Cell) -> tuple[Cell, Cell]:
    """The fact that the vote is chosen, and what the slot's cell in the last row becomes."""
    ballot, value = vote
    fact = Cell(value, ballot, FINAL, f"{value} is chosen in slot {slot}")
    return fact, Cell(f"{earlier.text} and {value}" if earlier.text else value, ballot, FINAL)


def _all_votes(one: Replica) -> tuple[tuple[int, Vote], ...]:
    return tuple([(slot, vote) for slot, votes in one.votes.items() for vote in votes])


@lru_cache(16)
def _choices(
    votes: tuple[tuple[tuple[int, Vote], ...], ...], majority: int
) -> tuple[dict[int, Cell], dict[tuple[int, str], Cell]]:
    """The last row and the facts, from the votes of each replica."""
    counts = Counter(chain.from_iterable(votes))
    chosen = dict.fromkeys([slot for slot, _ in counts], Cell(state=MISSING))
    facts: dict[tuple[int, str], Cell] = {}
    for slot, vote in sorted([one for one, count in counts.items() if count >= majority]):
        if (slot, vote[1]) not in facts:
            facts[slot, vote[1]], chosen[slot] = _choice(slot, vote, chosen[slot])
    return chosen, facts


def result_of(protocol: MultiPaxos, view: View) -> str:
    """Who leads, and which live replicas have executed the most commands."""
    up = view.up(Replica)
    leader = protocol.newest_leader(view)
    leads = f"{leader.title if leader else 'No live replica'} leads"
    most = max((one.executed for one in up), key=len, default=[])
    if not most:
        return f"{leads}, and no live replica has executed a command."
    ahead = [one for one in up if one.executed == most]
    who = running_or_named(view, ahead, Replica, "replica", begins_sentence=False)
    return f"{leads}, and {who} executed {listed_or_counted(most, 'command')}."


@state_view(
    "Which slots are chosen?", columns="slot", colour="ballot {}", final="chosen",
    held="accepted, outcome not known here", missing="hole",
)  # fmt: skip
def slots(protocol: MultiPaxos, view: Scene) -> Grid:
    """The last row shows each command in the first ballot that has chosen it."""
    chosen, facts = _choices(tuple(view.by_node(Replica, _all_votes).values()), protocol.majority)
    rows = view.by_node(Replica, _slot_cells) | {CHOSEN_ROW: chosen}
    rule = f"Chosen: accepted by {protocol.majority} of {protocol.n} replicas in one ballot."
    if any(cell.colour is None and cell.text for row in rows.values() for cell in row.values()):
        rule += " Grey: learned from a Commit, never accepted here."
    elif view.faulty:
        rule += " A crash makes a replica forget what is chosen and executed."
    executions = {
        (one.id, len(one.executed)): Cell(state=FINAL, note=f"executes {one.executed[-1]}")
        for one in view.each(Replica)
        if one.executed
    }
    return Grid(rows, result=CHOSEN_ROW, caption=rule, moments=executions, facts=facts)
