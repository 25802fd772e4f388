"""The story of a run: its key moments, and a title and a summary made of them.

static/js/run/key-moments.js chooses the same moments for the page's playhead.
"""

from __future__ import annotations

import re
import typing
from bisect import bisect_right
from collections.abc import Collection, Container, Sequence
from itertools import pairwise, zip_longest
from math import inf
from typing import Any, Final, NamedTuple

from protocols.kernel.scenario.link_notes import tick_of_key
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.world_state import World
from protocols.story.report.fault_moments import fault_moments

MOMENTS_MIN: Final = 4
MOMENTS_MAX: Final = 7
OUTCOMES_MIN: Final = 2
"""outcomes after a fault that are listed however many other moments there are"""
PASSING_TICKS: Final = 3
"""if the next moment comes sooner, all is still under way, so only a problem is a consequence"""
REPEATED_SHARE: Final = 0.75
"""of its words that a sentence shares with its moment, from which on it says nothing new"""
LATER_TICKS: Final = 8
"""what follows an outcome so much later names its tick, or it would seem to contradict it"""
TITLE_MAX_CHARACTERS: Final = 80
SUMMARY_FAULTS_MAX: Final = 3
SENTENCE_END: Final = re.compile(r"(?<=[.!?]) (?=[A-Z\d])")


class AnnotatedRun(typing.Protocol):
    """What the story needs of a Run, which the reports must not import."""

    @property
    def scenario(self) -> Scenario:
        """What was simulated."""

    @property
    def events(self) -> Sequence[Event]:
        """The events so far."""

    @property
    def world(self) -> World:
        """The state after them."""

    def beside(self, number: int) -> dict[str, Any]:
        """The annotations of an event."""

    def tell(self, number: int) -> str:
        """The sentence for an event."""


class KeyMoment(NamedTuple):
    """`sort` is fault, repair, request, outcome, violation, or added by a link's sender.

    `seq` is the number of its event. `key` begins with the tick, and is the same in every run
    with the same past.
    """

    key: str
    sort: str
    text: str
    tick: int
    seq: int
    changes: Sequence[str] = ()
    major: bool = False
    consequence: str = ""


def key_moments(run: AnnotatedRun, count: int, noted: Collection[str] = ()) -> list[KeyMoment]:
    """The moments of the first `count` events. Those whose keys are `noted` are never left out."""
    faults = (KeyMoment(**one) for one in fault_moments(run.scenario, run.world.effective))
    found = {one.key: one for one in faults if one.seq < count}
    for seq in range(count):
        if one := run.beside(seq).get("moment"):
            first = found.get(one["key"]) or KeyMoment(tick=run.events[seq].at, seq=seq, **one)
            found[one["key"]] = first._replace(**one)
    for key in noted:
        tick = tick_of_key(key)
        is_present = count > 0 and run.events[count - 1].at == tick
        seq = (count if is_present else count_after_tick(run, tick)) - 1
        if key not in found and 0 <= seq < count:
            found[key] = KeyMoment(key, "added", "", tick, seq)
    chosen = [
        one._replace(text=one.text or _stand_in(run, one, count))
        for one in _chosen(sorted(found.values(), key=lambda one: one.seq), noted)
    ]
    pairs = zip_longest(chosen, chosen[1:])
    fault = next((one for one in chosen if one.sort == "fault"), None)
    return [
        one._replace(consequence=_consequence(run, one, after, count, one is fault))
        for one, after in pairs
    ]


def _chosen(moments: list[KeyMoment], noted: Container[str]) -> list[KeyMoment]:
    """Outcomes after the first fault come first, among them major ones, then late ones."""
    kept = {one.key for one in moments if one.sort != "outcome" or one.key in noted}
    fault = next((one.seq for one in moments if one.sort == "fault"), inf)
    outcomes = [one for one in moments if one.key not in kept]
    outcomes.sort(key=lambda one: (one.seq >= fault, one.major, one.seq), reverse=True)
    for place, one in enumerate(outcomes):
        room = MOMENTS_MAX if one.major or one.seq >= fault else MOMENTS_MIN * (fault == inf)
        if len(kept) < room or (place < OUTCOMES_MIN and one.seq >= fault):
            kept.add(one.key)
    return [one for one in moments if one.key in kept]


def count_after_tick(run: AnnotatedRun, tick: int) -> int:
    """How many events there are up to the end of the tick."""
    return bisect_right(run.events, tick, key=lambda event: event.at)


def _stand_in(run: AnnotatedRun, moment: KeyMoment, count: int) -> str:
    if moment.sort == "request":
        return run.tell(moment.seq)
    return " ".join(_standing(run, min(count_after_tick(run, moment.tick), count)))


def _latest(run: AnnotatedRun, key: str, count: int) -> Any:
    """The annotation that is in force after `count` events, or None."""
    besides = map(run.beside, reversed(range(count)))
    return next((one[key] for one in besides if key in one), None)


def _problem_word(run: AnnotatedRun, count: int) -> str:
    return str((_latest(run, "situation", count) or {}).get("word", ""))


def _gist(situation: dict[str, Any]) -> list[str]:
    """The word of a problem, or else the first sentence."""
    return [situation["word"]] if situation["word"] else _sentences(situation["text"])[:1]


def _standing_since(run: AnnotatedRun, count: int) -> int:
    """The event since which the situation after `count` events has had its gist."""
    since = count
    for seq in reversed(range(count)):
        if situation := run.beside(seq).get("situation"):
            if since < count and _gist(situation) != _gist(run.beside(since)["situation"]):
                break
            since = seq
    return since


def _standing(run: AnnotatedRun, count: int) -> list[str]:
    """The sentences of the situation. The first one of a problem has its word."""
    found = _latest(run, "situation", count) or {"word": "", "text": ""}
    word = "" if found["word"] == "Broken" else found["word"]
    return _sentences(f"{word}: {found['text']}" if word else found["text"])


def _sentences(text: str | None) -> list[str]:
    return SENTENCE_END.split(text) if text else []


def _repeats(sentence: str, text: str) -> bool:
    words, said = (re.findall(r"\w+", one.lower()) for one in (sentence, text))
    new = [word for word in words if word not in said]
    has_new_number = any(re.search(r"\d", word) for word in new)
    return not has_new_number and len(new) <= (1 - REPEATED_SHARE) * len(words)


def _consequence(
    run: AnnotatedRun, moment: KeyMoment, after: KeyMoment | None, count: int, is_first_fault: bool
) -> str:
    """What is new in the situation at the end of the tick before the next moment."""
    end = count_after_tick(run, after.tick - 1) if after else count
    is_passing = after and after.tick - moment.tick < PASSING_TICKS and moment.sort != "fault"
    if end <= moment.seq or (is_passing and not _problem_word(run, end)):
        return ""
    start = count_after_tick(run, moment.tick - 1)
    known = {*_standing(run, start), *_sentences(after and after.text)}
    news = _news(_standing(run, end), known, moment.text)
    if news and moment.sort == "outcome":
        said = next(
            run.events[seq].at for seq in reversed(range(end)) if "situation" in run.beside(seq)
        )
        return f"At tick {said}: {news}" if said - moment.tick >= LATER_TICKS else news
    if news or not is_first_fault:  # what the faults did covers all of them
        return news
    before, now = (_sentences(_latest(run, "survived", one)) for one in (moment.seq, end))
    return _news(now, before, moment.text)


def _news(sentences: list[str], known: Container[str], text: str) -> str:
    """“Its log is empty” is left out with the sentence that has its subject."""
    news: list[str] = []
    for before, one in pairwise(["", *sentences]):
        lacks_subject = re.match(r"(?:Its?|They|Their) ", one) and before not in news
        if not (one in known or lacks_subject or _repeats(one, text)):
            news.append(one)
    return " ".join(news)


def story_title(run: AnnotatedRun, count: int) -> str:
    """The main fault and the outcome after `count` events; empty for a run without faults.

    The outcome is the first violation, or else a problem, a major outcome or the situation. The
    main fault is the last one before it began, but a violation is blamed on an earlier twin.
    """
    moments = key_moments(run, count)
    faults = [one for one in moments if one.sort == "fault"]
    if not faults:
        return ""
    outcome = next((one for one in moments if one.sort == "violation"), None)
    if outcome is None and not _problem_word(run, count):
        major = [one for one in moments if one.major and one.seq >= faults[0].seq]
        later = (one for one in major if one.seq >= faults[-1].seq)
        outcome = next(later, major[-1] if major else None)
    began = outcome.seq if outcome else _standing_since(run, count)
    fault = next((one for one in reversed(faults) if one.seq <= began), faults[0])
    if outcome and outcome.sort == "violation":
        twins = (one for one in faults if any(do.startswith("twin:") for do in one.changes))
        fault = next((one for one in twins if one.seq <= began), fault)
    said = _sentences(outcome.text) if outcome else _standing(run, count)
    return _fitted(fault.text, said[0] if said else "")


def _fitted(fault: str, outcome: str) -> str:
    """Leaves out the details of the outcome, and then those of the fault, until the title fits."""
    outcome = re.sub(r"^(?:Waiting|Stuck|Lost|Inconsistent): ", "", outcome)
    brief = re.sub(
        r"^(.{20,}?)(?:[:;] |, (?!but)(?=[a-z])| \(| because | until ).*", r"\1", outcome
    )
    fault = re.sub(r" with two copies(?: each)?", "", fault)
    briefer = re.sub(r" right after .*| from .* to .*(?= (?:is|are) )|(?<= lies) .*", "", fault)
    briefer = re.sub(r"^A partition .*", "The network is partitioned", briefer).rstrip(".")
    briefer = re.sub(r"^.+ and .+ (become traitors|crash)$", r"Several nodes \1", briefer)
    for title in (
        f"{fault} {outcome}",
        f"{fault} {brief}",
        f"{briefer}. {outcome}",
        f"{briefer}. {brief}",
    ):
        if len(title := title.rstrip("., ")) <= TITLE_MAX_CHARACTERS:
            return title
    return f"{title[:TITLE_MAX_CHARACTERS].rpartition(' ')[0]}…"


def story_summary(run: AnnotatedRun, count: int) -> str:
    """The faults and the situation after `count` events; empty for a run without faults."""
    moments = key_moments(run, count)
    faults = [one.text for one in moments if one.sort in ("fault", "repair")]
    return " ".join([*faults[-SUMMARY_FAULTS_MAX:], *_standing(run, count)]) if faults else ""
