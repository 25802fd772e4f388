"""Questions about the outcome of a run; the run itself gives the answers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.strategy import person, title_of
from protocols.kernel.common.errors import Refused
from protocols.kernel.common.randomness import keyed
from protocols.kernel.common.wording import capitalised
from protocols.kernel.simulation.event import sides_of
from protocols.run import Run, count_after_tick
from protocols.story.facts.fault_moments import fault_moments
from protocols.story.facts.faults import repair_for
from protocols.story.words.faults import sides_named
from protocols.story.words.lies import lie_clause
from protocols.story.words.onsets import onset_clause
from protocols.teaching.classroom.draft import Draft
from protocols.teaching.classroom.fault_questions import after_faults
from protocols.teaching.classroom.general_questions import without_faults
from protocols.teaching.classroom.outlook import Outlook

LABEL_MAX: Final = 60
"""characters of an option"""
TEXT_MAX: Final = 300
"""characters of a question with its premise"""
OPTIONS_MAX: Final = 6
QUESTIONS_MAX: Final = 5
LIES_MAX: Final = 6
"""messages of traitors that a premise names"""
REPAIR_TICKS: Final = 25
"""from a fault to its repair: long enough for the first timeouts"""

MORE: Final = "More faults or requests follow."


class Question(NamedTuple):
    """Options in an order that does not reveal the right one; `answer` is its position.

    The event number `seq` decides the answer. `because` says why, and is empty if the run has no
    reason. `text` begins with the faults and requests that the answer depends on.
    """

    name: str
    text: str
    options: tuple[str, ...]
    answer: int
    because: str
    seq: int


class Offer(NamedTuple):
    """A question with its run, which may have a request or a repair that the teacher's has not."""

    question: Question
    run: Run
    premise: str  # with which the question's text begins
    verdict: str  # the account's word, if it may stand before the reason
    is_obvious: bool


def questions(run: Run, count: int) -> list[Question]:
    """Some questions about what follows the first `count` events, the most telling one first.

    The run is simulated to its end. There are none at the end of a run that is not live.
    """
    return [one.question for one in _offers(Outlook(run, count))]


def offers(run: Run, count: int) -> list[Offer]:
    """The questions, one about a new request if none is under way, and one about a repair."""
    ahead = Outlook(run, count)
    found = _offers(ahead)
    if not (ahead.faults and run.scenario.live):
        return found
    due = max([ahead.now, *map(ahead.usual.at, ahead.open_goals)])
    button = ahead.latest("button", count_after_tick(run, due))[1]
    if button and _needs_request(ahead, found):
        requested = _offers_with(ahead, _next_request(ahead, button["do"]), due + 1)
        found = [one for one in requested if not _is_general(one)] + found
    specific = next((one for one in found if not _is_general(one)), None)
    base = Outlook(specific.run, count) if specific else ahead
    repairs = sorted({repair_for(ahead.protocol, one) for one in ahead.faults} - {""})
    repair_tick = max(ahead.now, ahead.faults[-1].onset.tick) + REPAIR_TICKS
    repaired = _offers_with(base, repairs, repair_tick)
    return sorted(found + repaired, key=lambda one: (one.is_obvious, _is_general(one)))


def _needs_request(ahead: Outlook, found: list[Offer]) -> bool:
    """Whether the latest request leaves nothing to ask. One that has stopped needs a repair."""
    if not ahead.open_goals and ahead.victims and ahead.faults[-1].until is None:
        return True
    was_overdue = all(ahead.usual.at(one) < ahead.faults[-1].onset.tick for one in ahead.open_goals)
    if was_overdue and found and found[0].question.name == "fate":
        return True  # an earlier fault has held it up
    is_stopped = ahead.open_goals and not any(map(ahead.like, ahead.open_goals))
    return all(_is_general(one) or (one.is_obvious and not is_stopped) for one in found)


def _next_request(ahead: Outlook, requests: list[str]) -> list[str]:
    """One that follows the faulty message if that is still needed, or else one at its receiver.
    Without such a message, one at a node without a fault.
    """
    nodes = {one: one.split(":")[1] for one in requests}
    hit = ahead.hit
    wanted = hit and (hit.sender if ahead.open_goals else hit.receiver)
    near = [one for one in requests if nodes[one] == wanted]
    spared = [one for one in requests if nodes[one] not in ahead.victims]
    return (near or spared or requests)[:1]


def _is_general(offer: Offer) -> bool:
    kind = offer.question.name.partition(".")[0]
    is_kept_property = kind == "property" and offer.question.answer == 0
    return is_kept_property or kind in ("copy", "outcome")


def _offers(ahead: Outlook) -> list[Offer]:
    if not (ahead.run.scenario.live or any(one.node for one in ahead.run.events[ahead.count :])):
        return []
    drafts = after_faults(ahead) if ahead.faults else without_faults(ahead)
    found = filter(None, (_offer(ahead, one) for one in drafts))
    return list({one.question.text: one for one in found}.values())[:QUESTIONS_MAX]


def _offers_with(ahead: Outlook, changes: Sequence[str], tick: int) -> list[Offer]:
    """The first question about the run with these interventions at that tick."""
    scenario = ahead.run.scenario
    try:
        for one in changes:
            scenario = scenario.add(f"{one}@{tick}")
    except Refused:
        return []
    return _offers(Outlook(ahead.run.branch(scenario)[0], ahead.count))[:1] if changes else []


def _lies(ahead: Outlook) -> Iterator[str]:
    """To whom a twin talks, and what a traitor is going to send, or else its strategy."""
    messages = [one for one in ahead.events("message-sent") if one[0] >= ahead.count]
    turns = [one for _, one in ahead.events("node-turned")]
    # A traitor stops lying by taking the strategy `person`, which must not hide the one before.
    turns.sort(key=lambda one: dict(one.more).get("strategy") != person.__name__)
    for node, event in {str(one.node): one for one in turns}.items():
        sends = [(seq, one) for seq, one in messages if one.node == node]
        who = capitalised(ahead.named(node))
        sent = defaultdict[str, list[str]](list)
        for seq, one in sends:
            sent[ahead.run.beside(seq)["arrow"]["label"]].append(str(one.receiver))
        if sides := sides_of(event):
            yield f"{capitalised(sides_named(ahead.protocol, node, sides))}."
        elif len(sends) <= LIES_MAX and any(one.honest for _, one in sends):
            lies = ", ".join(f"“{label}” to {ahead.named(*to)}" for label, to in sent.items())
            yield f"{who} sends {lies}."
        elif clause := lie_clause(ahead.protocol, dict(event.more).get("strategy", "")):
            yield f"{who} {clause}."
        elif strategy := ahead.protocol.strategies().get(dict(event.more).get("strategy", "")):
            yield f"{who} has the strategy “{title_of(strategy)}”."


def _premise(ahead: Outlook, characters_max: int) -> list[str]:
    """The faults and requests in their order. Beside faults, only the requests still to come."""
    scenario = ahead.run.scenario
    said: list[tuple[int, str]] = []
    for request in ahead.requests:
        if not (ahead.faults and ahead.count):
            said.append((request.seq, f"{ahead.told(request)}."))
        elif request.seq >= ahead.count:
            said.append((request.seq, f"{ahead.told(request)} at tick {ahead.at(request)}."))
    parts = {str(part) for one in (*ahead.faults, *ahead.timings) for part in one.parts}
    for fault in fault_moments(scenario, {one: ahead.run.world.effective[one] for one in parts}):
        is_timed = fault.tick > ahead.now and str(fault.parts[0]).endswith(f"@{fault.tick}")
        when = f" at tick {fault.tick}" if is_timed else ""
        said.append((fault.seq, f"{onset_clause(scenario, fault)}{when}."))
    said.sort(key=lambda one: one[0])
    ending: list[str] = []
    while said and sum(len(sentence) + 1 for _, sentence in said) > characters_max - len(MORE):
        if said[0][0] < ahead.count:  # the class has seen it
            del said[0]
        else:
            del said[-1]
            ending = [MORE]
    premise = [sentence for _, sentence in said] + ending
    with_lies = [*premise, *_lies(ahead)]
    return with_lies if len(" ".join(with_lies)) < characters_max else premise


def _offer(ahead: Outlook, draft: Draft) -> Offer | None:
    """None if there is nothing to choose, or if the text or the right option is too long.

    The options keep their order. If there are too many, a hash decides which ones are left out.
    """
    fitting = [one for one in dict.fromkeys(draft.options) if len(one) <= LABEL_MAX]
    premise = " ".join(_premise(ahead, TEXT_MAX - len(draft.text) - 1))
    said = f"{premise} {draft.text}".lstrip()
    if len(fitting) < 2 or draft.right not in fitting or len(said) > TEXT_MAX:
        return None
    sure = {draft.right, fitting[-1]}
    about = (ahead.run.scenario.text, ahead.count, draft.name)
    others = sorted(set(fitting) - sure, key=lambda label: (keyed(*about, label), label))
    kept = sure | set(others[: OPTIONS_MAX - len(sure)])
    shown = tuple(one for one in fitting if one in kept)
    because, seq, is_problem = draft.reason
    asked = Question(draft.name, said, shown, shown.index(draft.right), because, seq)
    return Offer(asked, ahead.run, premise, ahead.word if is_problem else "", draft.is_obvious)
