"""Tendermint: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    CellState,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tally,
    View,
    Waits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services.vote_count import most_votes

from .._shared.texts.shortened_lists import all_or_named, listed_or_counted
from .constants import NIL, OVER, PRECOMMIT, PREVOTE, PROPOSE
from .heights import Blocks, ChainValidator
from .narration import named
from .rules import Commit, Precommit, Prevote, Proposal, Validator, Vote

if TYPE_CHECKING:
    from . import Tendermint

DECIDED = "Decided"  # the row of the view that shows the decisions
HEIGHT_ROWS = 4  # the newest heights, if the validators keep running


@display_of(Proposal).in_words
def proposal_in_words(message: Proposal, name_of: Callable[[str], str]) -> str:
    return f"In round {message.round}, I propose {named(message.value)}"


@display_of(Prevote).in_words
def prevote_in_words(message: Prevote, name_of: Callable[[str], str]) -> str:
    return f"In round {message.round}, I prevote {named(message.value)}"


@display_of(Precommit).in_words
def precommit_in_words(message: Precommit, name_of: Callable[[str], str]) -> str:
    return f"In round {message.round}, I precommit {named(message.value)}"


def _drawn_as(message: Message, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour(message.body()["value"]))


for _kind in (Proposal, Prevote, Precommit):
    display_of(_kind).drawn_as(_drawn_as)


@display_of(Commit).drawn_as
def commit_drawn_as(message: Commit, sending: Sending) -> Arrow:
    label = f"Commit {message.value} (round {message.round})"
    return _drawn_as(message, sending)._replace(label=label)


def _colour(value: str) -> str:
    return "" if value == NIL else named(value)


@message_phase
def phases(protocol: Tendermint, message: Message, sending: Sending) -> Phase | None:
    """The proposer's Prevote travels with its proposal, so the votes keep their labels."""
    if isinstance(message, Blocks):
        return Phase("Catching up", "blocks with precommits")
    if isinstance(message, Proposal):
        return Phase("Propose", f"round {message.round}, with own prevote")
    if not isinstance(message, Prevote | Precommit):
        return None
    proposer = protocol.proposer(message.instance - 1 + message.round)
    if isinstance(message, Prevote) and sending.sender == proposer:
        return None
    return Phase(message.kind, f"round {message.round}")


@step_label
def labels(protocol: Tendermint, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if decided := me.decisions()[len(was.decisions()) :]:
        what = f"{len(decided)} blocks" if decided[1:] else decided[0]
        how = "catches up and " if isinstance(step.message, Blocks) else ""
        if isinstance(step.message, Precommit) and not _has_proposal(was, decided[0]):
            what += " without the proposal"
        return Cell(decided[-1], _colour(decided[-1]), FINAL, f"{how}decides {what}")
    if me.lock not in (None, was.lock):
        return Cell("", _colour(me.lock), FINAL, f"locks on {me.lock}")
    if me.height == was.height and (words := _bug_in_words(protocol, step)):
        return Cell(note=words)
    if me.height == was.height and me.round > was.round:
        return Cell(note=f"moves to round {me.round}")
    if step.request:
        return "gets a transaction"
    return "" if step.timer == "status" else None


def _bug_in_words(protocol: Tendermint, step: Step) -> str:
    """What a deliberate bug does in this step, which no arrow would show."""
    was, me, message = step.before, step.after, step.message
    if protocol.mutated("unlocks-on-nil") and was.lock and not me.lock:
        return f"releases the lock on {was.lock}"
    if protocol.mutated("this-round-only") and isinstance(message, Commit):
        is_news = was.precommits.get(message.round) != me.precommits.get(message.round)
        known = was.precommits.get(message.round, {}).get(message.value, ())
        return "ignores the proof" if is_news and len(known) < protocol.quorum else ""
    has_prevoted = me.step == PREVOTE and (was.step == PROPOSE or was.round < me.round)
    if not (has_prevoted and me.lock and me.round in me.proposals):
        return ""
    value = me.proposals[me.round][1]
    if value == me.lock:
        return ""
    if protocol.mutated("forgets-valid") and me.proposer(me.round) == me.id:
        return f"proposes {value}, not {me.lock}"
    if protocol.mutated("ignores-lock") and me.id in me.prevotes[me.round].get(value, ()):
        return f"prevotes {value} despite the lock"
    return ""


def _has_proposal(me: Validator, value: str) -> bool:
    return any(proposed == value for _, proposed in me.proposals.values())


@step_quorum
def deciding_quorum(protocol: Tendermint, step: Step) -> Quorum | None:
    """Finds the votes that decide, lock or precommit nil, or the messages of a later round."""
    was, me = step.before, step.after
    if isinstance(step.message, Commit | Blocks):  # another validator has counted these votes
        return None
    if len(me.decisions()) > len(was.decisions()):
        _, _, voters = me.commits[-1] if protocol.endless else me.precommit_quorum()
        return Quorum("precommits", voters, protocol.quorum)
    if me.height != was.height:
        return None
    if me.valid not in (None, was.valid):
        return Quorum("prevotes", me.valid[2], protocol.quorum)
    has_precommitted = me.step == PRECOMMIT and (was.round, was.step) != (me.round, PRECOMMIT)
    if has_precommitted and step.timer != PREVOTE and me.nil_has_prevote_quorum():
        return Quorum("prevotes for nil", me.prevotes[me.round][NIL], protocol.quorum)
    if step.message and me.round > was.round:
        # Its own messages of the round came after it had joined.
        senders = me.validators_in(me.round) - ({me.id} - was.validators_in(me.round))
        return Quorum(f"messages of round {me.round}", senders, protocol.f + 1)
    return None


@display_of(Validator).shown_as
def validator_shown_as(me: Validator) -> Status:
    """The decision; before it, the lock or else the role in the current round."""
    if me.decision is not None:
        height = f"height {me.height}" if me.protocol.endless else ""
        return Status(f"decided {me.decision}", height, colour=_colour(me.decision), filled=True)
    now = f"round {me.round}"
    if me.step == OVER:
        return Status("gave up", f"after {now}")
    if me.lock is not None:
        reason = f"precommitted {me.lock} in round {me.lock_round}"
        now = now if me.round == me.lock_round else f"now {now}"
        return Status(f"locked on {me.lock}", now, Lasting.HOLDING, reason, _colour(me.lock))
    proposes = me.proposer(me.round) == me.id
    now = f"height {me.height}, {now}" if me.protocol.endless else now
    return Status("proposer" if proposes else "undecided", now)


@display_of(Validator).waits_for
def validator_waits_for(me: Validator) -> Waits | None:
    """The proposal, then enough prevotes, then enough precommits, then the next round."""
    if me.decision is not None or me.step == OVER:
        return None
    if me.step == PROPOSE:
        proposer = me.proposer(me.round)
        return Waits("a proposal", (proposer,)) if proposer != me.id else None
    tally = (me.prevotes if me.step == PREVOTE else me.precommits)[me.round]
    value, voters = most_votes(tally)
    need, heard = me.protocol.quorum, set().union(*tally.values())
    more = need - len(voters)
    what = f"{more} more of {need} {me.step}s for {named(value)}" if more > 0 else "the next round"
    votes = Quorum(f"equal {me.step}s", voters, need) if more > 0 else None
    return Waits(what, tuple(other for other in me.others if other not in heard), votes)


@lru_cache(256)
def _value_cell(value: str | None, state: CellState = HELD, note: str = "") -> Cell:
    return Cell(value, _colour(value), state, note, derived=True) if value else Cell(state=MISSING)


def _leading_vote(me: Validator) -> Vote:
    """The deciding round and value; else this round's value with a quorum or most votes."""
    if decided := me.precommit_quorum():
        return decided[:2]
    first, second = me.prevotes.get(me.round, {}), me.precommits.get(me.round, {})
    for value, voters in map(most_votes, (second, first)):
        if len(voters) >= me.protocol.quorum:
            return me.round, value
    both = {value: first.get(value, []) + second.get(value, []) for value in first | second}
    return me.round, most_votes(both)[0]


def result_of(protocol: Tendermint, view: View) -> str:
    """The decided value, and the round that the validators were in when they decided."""
    if protocol.endless:
        return _last_height(protocol, view)
    decided = [one for one in view.honest(Validator) if one.decision is not None]
    if not decided:
        return "No honest validator has decided."
    who = all_or_named(decided, protocol.size, "validator", "decides", "decide")
    rounds = [str(number) for number in sorted({one.round for one in decided})]
    return f"{who} value {decided[0].decision} in {listed_or_counted(rounds, 'round')}."


def _last_height(protocol: Tendermint, view: View) -> str:
    honest = view.honest(Validator)
    chain = max((one.decisions() for one in honest), key=len, default=[])
    if not chain:
        return "No honest validator has decided."
    who = all_or_named(
        [one for one in honest if one.decisions() == chain], protocol.size, "validator"
    )
    rounds = (one.commits[-1][0] for one in view.honest(ChainValidator) if one.decisions() == chain)
    late = f", in round {first}" if (first := min(rounds)) else ""
    return f"{who} decided value {chain[-1]} at height {len(chain)}{late}."


@state_view("Who is locked on what?", missing="none")
def locks(protocol: Tendermint, view: Scene) -> Grid:
    """Until the decision, under each lock stands the round in which it was taken."""
    locks, decisions = {}, {}
    newest = max(one.height for one in view.each(Validator))
    for one in view.each(Validator):
        lock = one.lock if one.height == newest else None  # a lock binds only in its own height
        locks[one.id] = _value_cell(lock, note="" if one.decision else f"round {one.lock_round}")
        if one.id in view.down:
            locks[one.id] = locks[one.id]._replace(note="down")
        decisions[one.id] = _value_cell(one.decision, FINAL)
    caption = _without_proposal(protocol, view)
    if not protocol.endless:
        return Grid({"Locked on": locks, DECIDED: decisions}, result=DECIDED, caption=caption)
    chains = {one.id: dict(enumerate(one.decisions(), 1)) for one in view.each(Validator)}
    rows = {
        height_row(height): {one: _value_cell(chains[one].get(height), FINAL) for one in chains}
        for height in range(max(1, newest - HEIGHT_ROWS + 1), newest + 1)
    }
    notes = {"Locked on": f"at height {newest}", **dict.fromkeys(rows, "decision")}
    return Grid({"Locked on": locks, **rows}, notes=notes, caption=caption)


def _without_proposal(protocol: Tendermint, view: Scene) -> str:
    """A validator that has caught up has no prevotes; it was sent the block."""
    for one in view.honest(Validator):
        if one.decision and not _has_proposal(one, one.decision) and one.prevotes:
            lacks = (
                "never prevoted or locked"
                if one.step == PROPOSE and not one.round
                else "still decided"
            )
            return (
                f"{one.title} got no proposal of {one.decision}, and {lacks}. Here, unlike in the "
                f"paper, {protocol.quorum} precommits suffice: they carry the value."
            )
    return ""


def height_row(height: int) -> str:
    """The row of the view that shows the decisions of a chain's height."""
    return f"Height {height}"


def _counted_votes(me: Validator) -> tuple[int, Cell, dict[str, tuple[list[str], int]]]:
    """The round, its leading value, and for each phase who has voted for it and how many must."""
    number, value = _leading_vote(me)
    counted = {
        Prevote.kind: (me.prevotes.get(number, {}).get(value, []), me.protocol.quorum),
        Precommit.kind: (me.precommits.get(number, {}).get(value, []), me.protocol.quorum),
    }
    return number, _value_cell(value), counted


@state_view("Who has a quorum?", held="voter", final="quorum reached")
def quorum_votes(protocol: Tendermint, view: Scene) -> Tally:
    """The votes that each validator has counted in its own round."""
    own = view.by_node(Validator, _counted_votes)
    rows = {node: (cell, counted) for node, (_, cell, counted) in own.items()}
    notes = {node: f"round {number}" for node, (number, _, _) in own.items()}
    return Tally(rows, notes=notes, caption="Each row counts only its leading value.")
