"""Answers each question of a run: which of its faults cause the problem that it shows?

A fault is a cause if it belongs to a set of faults that produces the same problem, and from which
none can be left out. playground/infrastructure/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Sequence
from itertools import combinations
from typing import Any, Final

from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.live_run import LiveRun
from protocols.story.facts.faults import (
    Incident,
    RunFault,
    Setting,
    Started,
    incidents,
    settings,
    started,
    without,
)
from protocols.story.readers.situation import TOLERANCE_TICKS, Question
from protocols.story.replay.answer import Finding, answer_json
from protocols.story.replay.replays import Replays, Unanswered, Window

FEW_FAULTS: Final = 3
FAULTS_MAX: Final = 5
"""of which all subsets are replayed"""
FEW_FAULTS_EVENTS_MAX: Final = 400_000
"""events from the first fault on, in all replays of a question. Ten minutes of the busiest free
play have 24,000, and three faults have eight subsets"""
MANY_FAULTS_EVENTS_MAX: Final = 64_000
"""the same for more than FEW_FAULTS, so that a long lecture gets its causes within a second"""

Json = dict[str, Any]
Work = Generator[int, None, Json]


class CauseFinder:
    """The causes of one run. Nothing is replayed until somebody asks."""

    def __init__(self, live: LiveRun, questions: Callable[[], Sequence[Question]]) -> None:
        """`questions` gives those of the events that have been annotated."""
        self._live, self._questions = live, questions
        self._replays = Replays(is_live=live.scenario.live)
        self._answers: dict[int, Json] = {}
        self._unfinished: dict[int, Work] = {}

    def adopt(self, other: CauseFinder, count: int) -> None:
        """Takes over what a run knows that has the same interventions up to `count` events."""
        self._replays = other._replays
        if self._live.scenario.live:  # else a replay depends on the last tick too
            self._answers = {at: one for at, one in other._answers.items() if at < count}

    def asked(self, start: int, stop: int) -> list[int]:
        """The numbers of the annotated events in this range at which a question is asked."""
        return [one.asked for one in self._questions() if start <= one.asked < stop]

    def answer(self, asked: int) -> Json:
        """The causes of the problem at that event. The caller must not change them."""
        while asked not in self._answers:
            self.answers([asked], FEW_FAULTS_EVENTS_MAX)
        return self._answers[asked]

    def answers(self, asked: Sequence[int], max_events: int) -> list[Json]:
        """The first answers, as many as replaying about `max_events` more events gives."""
        found = []
        for number in asked:
            if number not in self._answers:
                work = self._unfinished.pop(number, None) or self._work(number)
                try:
                    while max_events > 0:
                        max_events -= next(work) + 1
                except StopIteration as finished:
                    self._answers[number] = finished.value
                else:
                    self._unfinished[number] = work
                    break
            found.append(self._answers[number])
        return found

    def _work(self, asked: int) -> Work:
        question = next(one for one in reversed(self._questions()) if one.asked == asked)
        scenario = self._live.scenario
        known = started(scenario, self._live.world.effective, asked)
        inquiry = _Inquiry(scenario, question, known, self._replays)
        return answer_json(scenario.protocol, question, (yield from inquiry.finding()))


class _Inquiry:
    """The replays for one question. They have only what had taken effect when it was asked."""

    def __init__(
        self, scenario: Scenario, question: Question, known: list[Started], replays: Replays
    ) -> None:
        self._scenario, self._question, self._replays = scenario, question, replays
        self._faults: list[RunFault] = [*settings(scenario), *incidents(known, question.at)]
        self._requests = [one for _, one in known if isinstance(one, do.Request)]
        ends = (one.until or 0 for one in self._faults if isinstance(one, Incident))
        last_change = max([0, *ends, *(onset.tick for onset, _ in known)])
        first = max(last_change, question.at - TOLERANCE_TICKS)
        self._window = Window(first, question.at + TOLERANCE_TICKS)

    def finding(self) -> Generator[int, None, Finding]:
        """Tries all faults. If that is too much work, those that ended long ago are left in."""
        faults = self._faults
        if not faults:
            return Finding("all", faults, [()])
        if sets := (yield from self._minimal_sets(faults)):
            return Finding("all", faults, sets)
        latest = [one for one in faults if self._is_recent(one)]
        if 0 < len(latest) < len(faults):
            sets = yield from self._minimal_sets(latest)
            if sets and sets != [()]:
                return Finding("latest", faults, sets)
        return Finding("none", faults, [tuple(faults)])

    def _is_recent(self, fault: RunFault) -> bool:
        if isinstance(fault, Setting) or fault.until is None:
            return True
        return fault.until >= self._question.at - TOLERANCE_TICKS

    def _minimal_sets(
        self, doubted: Sequence[RunFault]
    ) -> Generator[int, None, list[tuple[RunFault, ...]]]:
        """Empty past the limit, or if not even all faults together produce the problem again."""
        if len(doubted) > FAULTS_MAX:
            return []
        onsets = [one.onset for one in doubted if isinstance(one, Incident)]
        common = min(onsets).event if len(onsets) == len(doubted) else 0
        work = FEW_FAULTS_EVENTS_MAX if len(doubted) <= FEW_FAULTS else MANY_FAULTS_EVENTS_MAX
        events_max = common + work // 2 ** len(doubted)
        if self._question.asked > events_max:
            return []
        found: list[tuple[RunFault, ...]] = []
        sizes = range(len(doubted) + 1)
        for kept in (subset for size in sizes for subset in combinations(doubted, size)):
            if any(set(smaller) <= set(kept) for smaller in found):
                continue
            variant = self._variant([one for one in doubted if one not in kept])
            forks = (onset.tick for onset in onsets)
            try:
                shows = self._replays.shows(
                    variant, self._question.problem, self._window, forks, events_max
                )
                found += [kept] if (yield from shows) else []
            except Unanswered:
                return []
        return found

    def _variant(self, removed: Sequence[RunFault]) -> Scenario:
        scenario, question = self._scenario, self._question
        for setting in removed:
            scenario = without(scenario, setting) if isinstance(setting, Setting) else scenario
        kept = (one for one in self._faults if isinstance(one, Incident) and one not in removed)
        wanted = [*self._requests, *(part for one in kept for part in one.parts)]
        if question.problem.word != "Broken":
            # Some properties are judged only once nothing is planned, and would hide the problem.
            wanted.append(do.Heal(ticks_max + 1))
        once = tuple({str(one): one for one in wanted}.values())
        return scenario._replace(do=once, live=not question.is_at_end)
