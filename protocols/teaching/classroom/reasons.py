"""Why an answer is right: the deciding steps, and why the faults did or did not matter to them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event
from protocols.run import count_after_tick
from protocols.story.replay.history import CALM_TICKS
from protocols.story.words.account import step_clause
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
    return Reason(ahead.problem, min(max(since, ahead.count), ahead.end - 1))


def from_account(ahead: Outlook, steps: Sequence[Step] = (), fact: str = "") -> Reason:
    """The reactions up to the steps that decide the answer, those steps, the fact and the end."""
    told: dict[int, str] = {}
    for step in steps:
        told[step.seq] = why_step(ahead, step.seq, step.label) or f"{ahead.told(step)}."
    is_decided = any(one.seq >= ahead.count for one in steps)
    last = max(told) if is_decided else ahead.end - 1
    fact = fact.strip()
    # Without steps, the fact is the answer. Beside steps, it is a detail.
    answer, detail = ("", fact) if steps else (fact, "")
    ending = f"{ahead.problem} {answer}".strip() or ahead.group.saved
    if len(" ".join([*told.values(), ending])) > REASON_MAX:
        told |= {one.seq: f"{ahead.told(one)}." for one in steps[1:]}
    for seq, sentence in _developments(ahead):
        if seq > last or ahead.tick_of(seq) < ahead.now:
            continue
        fits = len(" ".join([*told.values(), sentence, ending])) < REASON_MAX
        is_new_tick = all(ahead.tick_of(one) != ahead.tick_of(seq) for one in told)
        if fits and is_new_tick:
            told[seq] = sentence
    if len(" ".join([*told.values(), ending, detail])) < REASON_MAX:
        ending = f"{ending} {detail}"
    lines = [f"Tick {ahead.tick_of(seq)}: {told[seq]}" for seq in sorted(told)]
    ticks = [ahead.tick_of(seq) for seq in told]
    if not is_decided:
        change = max(ahead.now, ahead.first_tick, *map(ahead.end_of, ahead.faults))
        ticks.append(change + CALM_TICKS)
    seq = max(ahead.count, count_after_tick(ahead.run, max(ticks)) - 1)
    if ahead.problem:
        seq = max(seq, why_never(ahead).seq)
    said = " ".join([*lines, ending.strip()]).strip()
    return Reason(said or ahead.situation, min(seq, ahead.end - 1))


def _developments(ahead: Outlook) -> Iterator[tuple[int, str]]:
    """The reactions and the problems that have ended, the most telling first, with their events."""
    for step in sorted(ahead.group.reactions, key=lambda one: -one.weight):
        if step.label or not ahead.problem:
            yield step.seq, f"{step_clause(ahead.protocol, step)}."
    for episode in ahead.group.episodes:
        if episode.end is not None and not ahead.problem:
            yield episode.seq, episode.text


def good_end(ahead: Outlook) -> str:
    """What saved the run, or else its situation at the end. Empty beside a problem."""
    return "" if ahead.problem else ahead.group.saved or ahead.situation


def fate_of_hit(ahead: Outlook) -> str:
    """What becomes of a duplicated or late message when it arrives."""
    if isinstance(ahead.last_fault, do.Copy) and len(ahead.arrivals) > 1:
        what = "The copy"
    elif isinstance(ahead.last_fault, do.Delay) and ahead.arrivals:
        what = "The late message"
    else:
        return ""
    event = ahead.arrivals[-1]
    receiver = ahead.named(str(event.node))
    effect = f"reaches {receiver}" if event.state else f"changes nothing in {receiver}'s state"
    is_news = all(one.why != event.why for one in ahead.arrivals[:-1])
    why = f": {event.why}" if event.why and is_news else ""
    return f"{what} {effect} at tick {event.at}{why}."


def what_sufficed(ahead: Outlook, step: Step) -> str:
    """Why the faults do not hold up this step: the messages that its node has by then."""
    if isinstance(ahead.last_fault, do.Copy):
        return fate_of_hit(ahead)
    event = ahead.run.events[step.seq]
    if ahead.problem or event.kind != "message-delivered" or not event.body:
        return ""
    senders = {
        str(one.sender)
        for seq, one in ahead.deliveries
        if seq <= step.seq and arrival(one) == arrival(event)
    }
    said = f"With {event.body.kind} from {ahead.named(*senders)}, {ahead.named(step.node)}"
    if ahead.hit and all(one.at > event.at for one in ahead.arrivals):
        return f"{said} does not need the {'late' if ahead.arrivals else 'lost'} message."
    if ahead.victims and ahead.victims.isdisjoint({step.node, *senders}):
        return f"{said} does not have to wait for {ahead.named(*ahead.victims)}."
    return ""


def why_late(ahead: Outlook, goal: Step, step: Step) -> str:
    """Why the step comes later than the goal does in the usual run."""
    due = f"Without the fault, that would be at tick {ahead.usual.at(goal)}."
    event = ahead.run.events[step.seq]
    if not ahead.hit:
        return what_lacked(ahead, goal) or due
    if any(one in ahead.arrivals for one in ahead.causes(step.seq)):
        return f"That had to wait for {_message(ahead, ahead.hit)}."
    if event.body and event.node == ahead.hit.receiver:
        sender = ahead.named(str(event.sender))
        return f"A later {event.body.kind} from {sender} makes up for the missing message."
    return due


def what_lacked(ahead: Outlook, goal: Step) -> str:
    """Why the faults hold up this step of the usual run: a message that does not come in time."""
    usual = ahead.usual
    if isinstance(ahead.last_fault, do.Traitor) and (lie := ahead.group.rows[-1].hit):
        event = lie[0]
        how = "a lie" if event.body else "withheld"
        return f"At tick {event.at}, {_message(ahead, event)} was {how}."
    arrived = {(one.sender, arrival(one)) for _, one in ahead.deliveries}
    lacking = [
        one
        for seq, one in usual.deliveries
        if seq <= goal.seq and one.at >= ahead.now and (one.sender, arrival(one)) not in arrived
        if (one.sender in ahead.victims) != (one.receiver in ahead.victims)
    ]
    if not lacking:
        return ""
    needed = [one for one in usual.causes(goal.seq) if one in lacking]
    # A request stops at the first gap. Nodes that never rest have got past the earlier gaps.
    first_or_last = min if ahead.requests else max
    event = first_or_last(needed or lacking, key=lambda one: one.at)
    return f"The fault kept {_message(ahead, event)} from arriving at tick {event.at}."


def arrival(event: Event) -> tuple[int, str | None, type]:
    """Equal for messages of one kind that reach one node at the same tick."""
    return event.at, event.receiver, type(event.body)


def _message(ahead: Outlook, event: Event) -> str:
    kind = event.body.kind if event.body else "message"
    return f"the {kind} from {ahead.named(str(event.sender))} to {ahead.named(str(event.receiver))}"
