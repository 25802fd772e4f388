"""Why an answer is right: the deciding steps, and why the faults did or did not matter to them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, counted_nodes
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.validation import MENU
from protocols.kernel.simulation.event import Event
from protocols.run import count_after_tick
from protocols.story.facts.faults import RunFault
from protocols.story.replay.history import CALM_TICKS
from protocols.story.words.account import step_clause
from protocols.story.words.tolerance import fault_warning
from protocols.teaching.classroom.draft import Reason
from protocols.teaching.classroom.outlook import Outlook, Step

REASON_MAX: Final = 200
"""characters at which a reason takes no further detail: it is read on a projector"""


def why_step(ahead: Outlook, seq: int, unlabelled: str = "") -> str:
    """The step of this event and why its node takes it. `unlabelled` stands in for its label."""
    event = ahead.run.events[seq]
    general = Step(seq, event.node or "", unlabelled)
    step = next((one for one in ahead.steps if one.seq == seq), general)
    return f"{ahead.told(step)}: {event.why}." if event.why and step.label else ""


def why_never(ahead: Outlook) -> Reason:
    """For what does not happen: the lasting problem, from the event after which it stands."""
    since = ahead.latest("situation")[0] if ahead.problem else ahead.end - 1
    return Reason(ahead.problem, min(max(since, ahead.count), ahead.end - 1), bool(ahead.problem))


def from_account(
    ahead: Outlook, steps: Sequence[Step] = (), fact: str = "", *, is_success: bool = False
) -> Reason:
    """The reactions up to the steps that decide the answer, those steps, the fact and the end.

    The reason for a success leaves out a lasting problem, which would argue for another option.
    """
    problem = "" if is_success else ahead.problem
    told: dict[int, str] = {}
    for step in steps:
        told[step.seq] = why_step(ahead, step.seq, step.label) or f"{ahead.told(step)}."
    is_decided = any(one.seq >= ahead.count for one in steps)
    last = max(told) if is_decided else ahead.end - 1
    # Without steps, the fact is the answer. Beside steps, it is a detail.
    answer, detail = ("", fact) if steps else (fact, "")
    ending = f"{problem} {answer}".strip() or ahead.group.saved
    is_told_twice = len({*told.values()}) < len(told)
    if is_told_twice or len(" ".join([*told.values(), ending])) > REASON_MAX:
        told |= {one.seq: f"{ahead.told(one)}." for one in steps[1:]}
    for reaction in sorted(ahead.group.reactions, key=lambda one: -one.weight):
        if reaction.seq > last or reaction.at < ahead.now or (problem and not reaction.label):
            continue
        sentence = f"{step_clause(ahead.protocol, reaction)}."
        fits = len(" ".join([*told.values(), sentence, ending])) < REASON_MAX
        if fits and reaction.at not in map(ahead.tick_of, told):
            told[reaction.seq] = sentence
    if len(" ".join([*told.values(), ending, detail])) < REASON_MAX:
        ending = f"{ending} {detail}"
    lines = [f"Tick {ahead.tick_of(seq)}: {told[seq]}" for seq in sorted(told)]
    # The sentence of an ended problem may be of a later tick than its onset.
    ended = (s for s in ahead.group.episodes if ahead.now < (s.end or 0) <= ahead.tick_of(last))
    past = next((f"For a while: {one.text}" for one in ended), "")
    if past and not ahead.problem and len(" ".join([past, *lines, ending])) < REASON_MAX:
        lines.insert(0, past)
    ticks = [ahead.tick_of(seq) for seq in told]
    if not is_decided:
        change = max(ahead.now, ahead.first_tick, *map(ahead.end_of, ahead.faults))
        ticks.append(change + CALM_TICKS)
    seq = max(ahead.count, count_after_tick(ahead.run, max(ticks)) - 1)
    if problem:
        seq = max(seq, why_never(ahead).seq)
    said = " ".join([*lines, ending.strip()]).strip()
    return Reason(said or ahead.situation, min(seq, ahead.end - 1), bool(problem) and not lines)


def why_then(ahead: Outlook, goal: Step, step: Step) -> Reason:
    """For a step that reaches the goal: how it compares with the usual run."""
    due = ahead.usual.at(goal)
    if ahead.at(step) <= due:
        fact = "That is no later than without the fault."
    elif any(one in ahead.arrivals for one in ahead.causes(step.seq)):
        fact = f"That had to wait for the late {kind_of(ahead.arrivals[0])}."
    else:
        fact = f"Without the fault, that would be at tick {due}."
    return from_account(ahead, [step], fact, is_success=True)


def excess_of_faults(ahead: Outlook, seq: int) -> str:
    """A sentence if the faults up to this event go beyond what the protocol tolerates."""
    last = ahead.tick_of(seq)
    faults = [one for one in ahead.relevant if one.parts and one.onset.tick <= last]
    if not (faults and ahead.faults):
        return ""
    budget, places = ahead.protocol.tolerates()._replace(nothing=""), ahead.protocol.places
    counted = [one for one in faults if _menu_kind(one) in budget.counting]
    # The most nodes are faulty at once when a fault begins.
    at_once = (counted_nodes(budget, _hits(counted, one.onset.tick)) for one in reversed(counted))
    faulty = max(at_once, key=len, default=set[str]())
    ids = [one for one in places if one in faulty]
    titles = [places[one].seat.title for one in ids]
    if broken := budget.broken(dict.fromkeys(budget.counting, 1), titles, ids):
        return f"The fault budget is exceeded: {broken[0]}"
    named = {one.parts[0] for one in faults if one not in counted}
    warnings = (
        fault_warning(ahead.protocol, ahead.account.faults[: at + 1], ahead.group.blamed)
        for at, one in enumerate(ahead.account.faults)
        if one.parts and one.parts[0] in named
    )
    return next(filter(None, warnings), "")


def _menu_kind(fault: RunFault) -> AnyFault | None:
    return MENU.get(do.kind_of(fault.parts[0]))


def _hits(faults: Sequence[RunFault], tick: int) -> Iterator[tuple[str, AnyFault]]:
    """The nodes that are faulty at this tick, with the kinds of their faults."""
    for one in faults:
        is_present = one.onset.tick <= tick and (one.until is None or tick < one.until)
        if is_present and (node := getattr(one.parts[0], "node", "")) and (kind := _menu_kind(one)):
            yield node, kind


def what_was_missed(ahead: Outlook, nodes: set[str]) -> str:
    """The last message to these nodes, if it is lost."""
    events = ahead.events("message-dropped", "message-delivered")
    theirs = [one for _, one in events if one.receiver in nodes and one.at >= ahead.first_tick]
    if not theirs or theirs[-1].kind != "message-dropped":
        return ""
    last = theirs[-1]
    receiver = ahead.named(str(last.receiver))
    return f"{kind_of(last)} to {receiver} is lost at tick {last.at}, and nothing arrives later."


def kind_of(event: Event) -> str:
    """The name of the event's kind of message."""
    return event.body.kind if event.body else "message"
