"""Questions about the outcome of a run; the run itself gives the answers.

If nothing is at risk or the answer is obvious, a question adds a request or a repair, and says so.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from protocols.kernel.common.errors import Refused
from protocols.kernel.common.randomness import keyed
from protocols.run import Run, count_after_tick
from protocols.story.facts.faults import repair_for
from protocols.teaching.classroom.draft import YES, Draft
from protocols.teaching.classroom.fault_questions import after_faults
from protocols.teaching.classroom.general_questions import without_faults
from protocols.teaching.classroom.outlook import Outlook, Replays, looking_ahead
from protocols.teaching.classroom.premise import premise_of
from protocols.teaching.classroom.reasons import excess_of_faults
from protocols.teaching.classroom.turns import Work, completed, simulating

LABEL_MAX: Final = 60
"""characters of an option"""
TEXT_MAX: Final = 300
"""characters of a question with its premise"""
OPTIONS_MAX: Final = 6
QUESTIONS_MAX: Final = 5
REPAIR_TICKS: Final = 25
"""from a fault to its repair: long enough for the first timeouts"""
NUMBER: Final = re.compile(r"-?\d+")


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
    ahead = completed(looking_ahead(run, count, {}))
    return [one.question for one in completed(_offers(ahead))]


def offering(run: Run, count: int) -> Work[list[Offer]]:
    """The questions, one about a new request if none is under way, and one about a repair."""
    replays: Replays = {}
    ahead = yield from looking_ahead(run, count, replays)
    found = yield from _offers(ahead)
    if not (ahead.faults and run.scenario.live):
        return found
    due = max([ahead.now, *map(ahead.usual.at, ahead.open_goals)])
    button = ahead.latest("button", count_after_tick(run, due))[1]
    if button and _needs_request(ahead, found):
        request = _next_request(ahead, button["do"])
        requested = yield from _offers_with(run, ahead, request, due + 1, replays)
        found = [one for one in requested if not _is_general(one)] + found
    specific = next((one for one in found if not _is_general(one)), None)
    repairs = sorted({repair_for(ahead.protocol, one) for one in ahead.faults} - {""})
    repair_tick = max(ahead.now, ahead.faults[-1].onset.tick) + REPAIR_TICKS
    base = specific.run if specific else run
    repaired = yield from _offers_with(base, ahead, repairs, repair_tick, replays)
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
    asked = offer.question
    kind = asked.name.partition(".")[0]
    is_kept_property = kind == "property" and asked.options[asked.answer] == YES
    return is_kept_property or kind in ("copy", "outcome")


def _offers(ahead: Outlook, most: int = QUESTIONS_MAX) -> Work[list[Offer]]:
    if not (ahead.run.scenario.live or any(one.node for one in ahead.run.events[ahead.count :])):
        return []
    found: dict[str, Offer] = {}
    for draft in after_faults(ahead) if ahead.faults else without_faults(ahead):
        is_answered = ahead.is_after_faults and draft.reason.seq < ahead.count
        if not is_answered and (offer := _offer(ahead, draft)):
            found.setdefault(offer.question.text, offer)
        if len(found) == most:
            break
        yield
    return list(found.values())


def _offers_with(
    run: Run, shown: Outlook, changes: Sequence[str], tick: int, replays: Replays
) -> Work[list[Offer]]:
    """The first question about the run with these interventions at that tick, at the playhead."""
    if not changes:
        return []
    scenario = run.scenario
    try:
        for one in changes:
            scenario = scenario.add(f"{one}@{tick}")
    except Refused:
        return []
    changed, _ = run.branch(scenario)
    yield from simulating(changed)
    # A run at rest has verdicts that one with plans lacks, so the same count may reach further.
    count = min(shown.count, count_after_tick(changed, shown.now))
    ahead = yield from looking_ahead(changed, count, replays)
    return (yield from _offers(ahead, most=1))


def _shuffled(options: Iterable[str], seed: int) -> tuple[str, ...]:
    """Options that differ only in their numbers, as “S1” and “S2”, stay together and sorted."""

    def place(label: str) -> tuple[int, list[int], str]:
        return keyed(seed, NUMBER.sub("#", label)), [*map(int, NUMBER.findall(label))], label

    return tuple(sorted(options, key=place))


def _offer(ahead: Outlook, draft: Draft) -> Offer | None:
    """None if there is nothing to choose, or if the text or the right option is too long.

    A hash orders the options, and decides which ones are left out if there are too many.
    """
    fitting = [one for one in dict.fromkeys(draft.options) if len(one) <= LABEL_MAX]
    premise = premise_of(ahead, TEXT_MAX - len(draft.text) - 1)
    said = f"{premise} {draft.text}".lstrip()
    if len(fitting) < 2 or draft.right not in fitting or len(said) > TEXT_MAX:
        return None
    sure = {draft.right, fitting[-1]}
    about = (ahead.run.scenario.text, ahead.count, draft.name)
    others = sorted(set(fitting) - sure, key=lambda label: (keyed(*about, label), label))
    kept = sure | set(others[: OPTIONS_MAX - len(sure)])
    shown = _shuffled(kept, keyed(*about, said))
    because, seq, is_problem = draft.reason
    because = f"{because} {excess_of_faults(ahead, seq)}".strip()
    asked = Question(draft.name, said, shown, shown.index(draft.right), because, seq)
    return Offer(asked, ahead.run, premise, ahead.word if is_problem else "", draft.is_obvious)
