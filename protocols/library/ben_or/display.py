"""Ben-Or: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    HELD,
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
    View,
    Waits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.texts.shortened_lists import all_or_named, listed_or_counted
from .constants import ONE, UNSURE, ZERO
from .rules import PROPOSAL, REPORT, Decided, Peer, Proposal, Report

if TYPE_CHECKING:
    from . import BenOr

NUMBERS: Final = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine")


@display_of(Proposal).in_words
def proposal_in_words(message: Proposal, name_of: Callable[[str], str]) -> str:
    """Such as “My proposal in phase 2 is 1”."""
    if message.value == UNSURE:
        return f"I am unsure in phase {message.phase}"
    return f"My proposal in phase {message.phase} is {message.value}"


@display_of(Report).drawn_as
def report_drawn_as(message: Report, sending: Sending) -> Arrow:
    return Arrow(f"Report {message.value}", _colour(message.value))


@display_of(Proposal).drawn_as
def proposal_drawn_as(message: Proposal, sending: Sending) -> Arrow:
    label = UNSURE if message.value == UNSURE else f"Propose {message.value}"
    return Arrow(label, _colour(message.value))


@message_phase
def message_phases(protocol: BenOr, message: Message, sending: Sending) -> Phase | None:
    """A decision has none, because other nodes begin the next phase in the same tick."""
    if isinstance(message, Report):
        return Phase(f"Phase {message.phase}: Report", replaces_label=True)
    if isinstance(message, Proposal):
        return Phase(f"Phase {message.phase}: Propose", replaces_label=True)
    return None


@step_label
def labels(protocol: BenOr, step: Step) -> Cell | str | None:
    """A toss is recorded before the proposal that causes it, so that proposal's step shows it."""
    was, me, vote = step.before, step.after, step.message
    ends_one_phase_at_most = was.awaits == PROPOSAL and not was.heard.get(
        f"{PROPOSAL} {was.phase + 1}"
    )
    if step.choice:
        return "" if ends_one_phase_at_most else None
    if me.decision != was.decision:
        text = "?" if me.decision == UNSURE else me.decision
        return Cell(text, _colour(me.decision), FINAL, f"decides {me.decision}")
    if not (isinstance(vote, Report | Proposal | Decided) and was.awaits):
        return None
    if ends_one_phase_at_most and me.phase > was.phase:
        counted, note = [*was.votes().values(), vote.value], f"adopts {me.estimate}"
        if _needs_coin(protocol, counted):
            why = "gets “unsure” first and " if set(counted) == {UNSURE} else ""
            note = f"{why}tosses a coin: {me.estimate}"
        return Cell(me.estimate, _colour(me.estimate), HELD, note)
    if (was.awaits, me.awaits) == (REPORT, PROPOSAL) and me.phase == was.phase:
        return _proposal_mark(me)
    return None


def _needs_coin(protocol: BenOr, proposals: Iterable[str]) -> bool:
    count = Counter(proposals)
    if not protocol.mutated("unsure-counts"):
        del count[UNSURE]
    return max(count.values(), default=0) < protocol.support


def _proposal_mark(me: Peer) -> Cell:
    """The reports that the node has counted, and what it proposes."""
    value = me.votes()[me.id]
    counts = Counter(me.heard[f"{REPORT} {me.phase}"].values())
    if value == UNSURE:
        seen = "both values" if len(counts) > 1 else "too few reports"
        return Cell("", UNSURE, FINAL, f"sees {seen}: unsure")
    seen = f"{NUMBERS[counts[value] - 1]} {value}{'s' * (counts[value] > 1)}"
    return Cell("", _colour(value), FINAL, f"sees {seen} and proposes {value}")


@step_quorum
def deciding_quorum(protocol: BenOr, step: Step) -> Quorum | None:
    """Finds the proposals that decide, or else the votes that the node has waited for."""
    was, me = step.before, step.after
    if not (step.message and was.awaits) or (me.phase, me.awaits) == (was.phase, was.awaits):
        return None
    if me.decision != was.decision:
        voters = _voters_for(me.decision, _deciding_proposals(protocol, step))
        return Quorum("equal proposals", voters, protocol.certain) if voters else None
    votes = _votes_with_message(step, was.awaits, was.phase)
    if was.awaits == PROPOSAL:
        return Quorum("proposals", list(votes), protocol.enough)
    value = _proposal_after(protocol, votes)
    if value == UNSURE:
        return Quorum("reports", list(votes), protocol.enough)
    return Quorum("equal reports", _voters_for(value, votes), protocol.majority)


def _votes_with_message(step: Step, kind: str, phase: int) -> dict[str, str]:
    """Adds the step's message to the earlier votes, which a node discards when a phase ends."""
    votes, vote = dict(step.before.heard.get(f"{kind} {phase}", {})), step.message
    is_vote = isinstance(vote, Report | Proposal) and (vote.kind, vote.phase) == (kind, phase)
    if vote and (is_vote or (isinstance(vote, Decided) and vote.phase + 1 == phase)):
        votes.setdefault(step.sender, vote.body()["value"])
    return votes


def _deciding_proposals(protocol: BenOr, step: Step) -> dict[str, str]:
    """Follows the node's own votes through the phases that it ends in this step.

    Returns none if it tosses a coin on the way, because the step does not show the outcome.
    """
    was, me = step.before, step.after
    estimate = was.estimate
    for phase in range(was.phase, me.decided_in + 1):
        reports = {me.id: estimate} | _votes_with_message(step, REPORT, phase)
        own = {me.id: _proposal_after(protocol, reports)}
        proposals = own | _votes_with_message(step, PROPOSAL, phase)
        if phase == me.decided_in:
            return proposals
        if _needs_coin(protocol, proposals.values()):
            break
        values = (ZERO, ONE, UNSURE) if protocol.mutated("unsure-counts") else (ZERO, ONE)
        estimate = max(values, key=list(proposals.values()).count)
    return {}


def _proposal_after(protocol: BenOr, reports: dict[str, str]) -> str:
    count = Counter(reports.values())
    value = max((ZERO, ONE), key=count.__getitem__)
    return value if count[value] >= protocol.majority else UNSURE


def _voters_for(value: str, votes: dict[str, str]) -> list[str]:
    return [voter for voter, voted in votes.items() if voted == value]


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """The estimate or the decision, with its phase; a restarted node takes no further part."""
    if me.decision is not None:
        phase, colour = f"phase {me.decided_in}", _colour(me.decision)
        return Status(f"decided {me.decision}", phase, colour=colour, filled=True)
    if not me.awaits:
        return Status("undecided")
    return Status(f"estimate {me.estimate}", f"phase {me.phase}", colour=_colour(me.estimate))


@display_of(Peer).waits_for
def peer_waits_for(me: Peer) -> Waits | None:
    """Messages from n - f nodes, its own included."""
    if not me.awaits:
        return None
    votes, need = me.votes(), me.protocol.enough
    silent = tuple(one for one in me.others if one not in votes)
    kind = f"{me.awaits} messages in phase {me.phase}"
    counted = Quorum(f"{me.awaits.lower()}s", list(votes), need) if len(votes) < need else None
    return Waits(f"{need - len(votes)} more of {need} {kind}", silent, counted)


def _colour(value: str) -> str:
    return value if value == UNSURE else f"value {value}"


def _estimate_cell(value: str, state: CellState = HELD) -> Cell:
    return Cell(value, _colour(value), state, derived=True)


def _has_tossed(protocol: BenOr, view: Scene, node: str, phase: int) -> bool:
    """Whether the node has ended that phase with a toss.

    The order within a tick is unknown here, so all proposals up to the tick of its own count.
    """
    votes, proposed_at = {}, 0
    for at, _, _, message in reversed(view.sent(node)):
        if isinstance(message, Proposal) and message.phase == phase:
            votes[node], proposed_at = message.value, at
            break
    else:
        return False
    for at, sender, _, message in view.received(node):
        if at > proposed_at and len(votes) >= protocol.enough:
            break
        if (isinstance(message, Proposal) and message.phase == phase) or (
            isinstance(message, Decided) and message.phase == phase - 1
        ):
            votes.setdefault(sender, message.value)
    return _needs_coin(protocol, votes.values())


def result_of(protocol: BenOr, view: View) -> str:
    """The decided value, and the phases of the decisions."""
    decided = protocol.decided_nodes(view)
    if not decided:
        return "No honest node has decided." if view.traitors else "No node has decided."
    who = all_or_named(decided, protocol.n, "node", "decides", "decide")
    phases = [str(number) for number in sorted({one.decided_in for one in decided})]
    return f"{who} value {decided[0].decision} in {listed_or_counted(phases, 'phase')}."


@state_view(
    "Do the estimates converge?", columns="after phase", keep=True, held="estimate",
    final="decision",
)  # fmt: skip
def estimates(protocol: BenOr, view: Scene) -> Grid:
    """The view keeps the estimates of earlier phases, which the nodes forget."""
    rows: dict[str, dict[int, Cell]] = {}
    for one in view.each(Peer):
        row = rows[one.id] = {}
        if one.decision is not None:
            row[one.decided_in] = _estimate_cell(one.decision, FINAL)
        elif one.phase <= 1 or one.id in view.traitors:
            row[max(0, one.phase - 1)] = _estimate_cell(one.estimate)
        # A node that passes several phases in one step shows them only in its Reports.
        for *_, message in view.sent(one.id)[-1:]:
            if isinstance(message, Report) and one.id not in view.traitors:
                latest = view.last_received(one.id)
                if isinstance(latest, Report) and latest.phase == message.phase > 1:
                    continue  # an earlier step has made the cell, and finding a toss is slow
                note = "coin" if _has_tossed(protocol, view, one.id, message.phase - 1) else ""
                row[message.phase - 1] = _estimate_cell(message.value)._replace(note=note)
    caption = (
        f"Column 0: initial values. A node acts once it has {quantity(protocol.enough, 'vote')}, "
        "including its own, and ignores later ones, even in the same tick."
    )
    return Grid(rows, caption=caption)
