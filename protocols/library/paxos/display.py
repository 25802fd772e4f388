"""Paxos: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import defaultdict
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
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
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_acceptors import Accepted, Acceptor, Learner, Prepare, Promise
from .._shared.paxos.paxos_ballots import Vote
from .._shared.texts.verb_agreement import with_verb
from .rules import ASKED, ASKING, DONE, IDLE, PROPOSING, REFUSED, Proposer

if TYPE_CHECKING:
    from . import Paxos


@message_phase
def phases(protocol: Paxos, message: Message, sending: Sending) -> Phase:
    """A refusal belongs to the phase of the message that it refuses."""
    if protocol.mutation == "skips-phase-1":
        return Phase("The only phase: Accept", "collects votes")
    if isinstance(message, Prepare | Promise) or isinstance(sending.cause, Prepare):
        return Phase("Phase 1: Prepare", "collects promises")
    return Phase("Phase 2: Accept", "collects votes")


@step_label
def labels(protocol: Paxos, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if isinstance(me, Acceptor):
        return None
    if step.request:
        return f"wants value {step.args['value']}"
    if me.decision and not was.decision:
        return Cell("", _colour(me.decision), FINAL, f"learns {me.decision}")
    if isinstance(me, Proposer) and me.value not in (None, was.value, me.wish):
        return Cell("", _colour(me.value), FINAL, f"adopts {me.value} instead of {me.wish}")
    return {"think": "", "retry": "tries a higher ballot"}.get(step.timer)


def _colour(value: str | None) -> str:
    return f"value {value}"


@step_quorum
def quorums(protocol: Paxos, step: Step) -> Quorum | None:
    """Finds the promises that end phase 1, and the votes from which a node learns the value."""
    was, me, message = step.before, step.after, step.message
    if isinstance(me, Learner) and isinstance(message, Accepted) and me.decision != was.decision:
        return Quorum("votes", me.heard[message.ballot, message.value], protocol.quorum)
    if not isinstance(me, Proposer) or me.phase == was.phase:
        return None
    if isinstance(message, Promise):
        return Quorum("promises", list(me.promises), protocol.awaited.promises)
    if isinstance(message, Accepted):
        return Quorum("votes", me.accepts, protocol.awaited.votes)
    return None


@display_of(Proposer).shown_as
def proposer_shown_as(me: Proposer) -> Status:
    """One bar covers both phases of a ballot."""
    ballot = f"ballot {me.ballot}"
    if me.phase == IDLE:
        return Status("proposer", "idle")
    if me.phase == DONE:
        return Status(f"learned {me.decision}", ballot, colour=_colour(me.decision), filled=True)
    if me.phase == REFUSED:
        return Status("pre-empted", ballot)
    if me.phase == PROPOSING and me.protocol.learners:
        return Status(f"proposed {me.value}", ballot, colour=_colour(me.value))
    awaited = {
        ASKING: "promises",
        ASKED: "its phase 2 timer",
        PROPOSING: f"votes for {me.value}",
    }
    return Status("proposing", ballot, Lasting.WAITING, f"waits for {awaited[me.phase]}")


@display_of(Proposer).waits_for
def proposer_waits_for(me: Proposer) -> Waits | None:
    """A proposer waits for promises in phase 1, and for votes in phase 2."""
    counted = {
        ASKING: (me.promises, me.protocol.awaited.promises, "promise"),
        PROPOSING: (me.accepts, me.protocol.awaited.votes, "vote"),
    }
    if me.phase not in counted or (me.phase == PROPOSING and me.protocol.learners):
        return None
    have, quorum, what = counted[me.phase]
    silent = tuple(one for one in me.protocol.acceptor_ids if one not in have)
    missing = f"{quorum - len(have)} more of {quantity(quorum, f'required {what}')}"
    return Waits(missing, silent, Quorum(f"{what}s", list(have), quorum))


def _values_by_ballot(votes: list[Vote]) -> dict[int, str]:
    """A ballot has more than one only if a proposer has reused it."""
    values: dict[int, str] = {}
    for ballot, value in votes:
        values[ballot] = f"{values[ballot]}, {value}" if ballot in values else value
    return values


def _vote_cells(one: Acceptor[Any]) -> dict[Vote, tuple[Cell, Cell]]:
    values = _values_by_ballot(one.votes)
    return {vote: _held_and_final(values[vote[0]], vote[1]) for vote in one.votes}


@lru_cache(256)
def _held_and_final(text: str, value: str) -> tuple[Cell, Cell]:
    return Cell(text, _colour(value), HELD), Cell(text, _colour(value), FINAL)


def _caption(protocol: Paxos) -> str:
    if protocol.uses_majorities:
        return "P1 is a proposer, A1 an acceptor."
    promises, votes, _ = protocol.awaited
    return f"A ballot needs {quantity(promises, 'promise')}, then {quantity(votes, 'vote')}."


def result_of(protocol: Paxos, view: View) -> str:
    """The first ballot that has chosen a value, and which nodes have learned the value."""
    chosen = protocol.chosen(view)
    if not chosen:
        latest = max(one.ballot for one in view.each(Proposer))
        return f"No value is chosen up to ballot {latest}." if latest else "No value is chosen."
    ballot, value = chosen[0]
    knowing = [one.title for one in view.each(Proposer) if one.learnt]
    knowing += [one.title for one in view.each(Learner) if one.learnt]
    who = with_verb(knowing or ["No node"])
    return as_far_as_fits(f"Value {value} is chosen in ballot {ballot}.", f"{who} learned it.")


@state_view("Which value is chosen?", keep=True, held="accepted", final="accepted and chosen")
def ballots(protocol: Paxos, view: Scene) -> Grid:
    """An acceptor stores only its latest promise; the view keeps the earlier ones."""
    chosen = paxos_ballots.chosen_votes((one.votes for one in view.each(Acceptor)), protocol.quorum)
    facts = _choices(tuple(chosen), f"{protocol.quorum} of {protocol.acceptors}")
    votes = view.by_node(Acceptor, _vote_cells)
    rows: dict[int, dict[str, Cell]] = defaultdict(dict)
    rows |= {one.ballot: {} for one in view.each(Proposer) if one.ballot}
    for one in view.each(Acceptor):
        if one.promised:
            rows[one.promised][one.id] = Cell(
                "promise" if protocol.acceptors < 5 else "p", state=MISSING
            )
        for vote, (held, final) in votes[one.id].items():
            rows[vote[0]][one.id] = final if vote in facts else held
    return Grid(
        rows,
        {one.id: one.title for one in view.each(Acceptor)},
        titles={ballot: f"Ballot {ballot}" for ballot in rows},
        notes={ballot: f"{values} chosen" for ballot, values in _values_by_ballot(chosen).items()},
        caption=_caption(protocol) + ("" if protocol.acceptors < 5 else " p: promised."),
        facts=facts,
    )


@lru_cache(16)
def _choices(chosen: tuple[Vote, ...], count: str) -> dict[Vote, Cell]:
    """`chosen` is in the order of the ballots."""
    cells, first = {}, dict[str, int]()
    for ballot, value in chosen:
        is_again = first.setdefault(value, ballot) < ballot
        how = f"again in ballot {ballot}" if is_again else f"by {count}"
        cells[ballot, value] = Cell(value, _colour(value), FINAL, f"{value} is chosen {how}")
    return cells
