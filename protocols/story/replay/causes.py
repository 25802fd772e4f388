"""Finds the minimal sets of faults with which a replay has the problem of a run."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import combinations, takewhile
from typing import Final

from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario.intervention import Cut
from protocols.story.facts.account import FaultSet, Finding, united
from protocols.story.readers.journal import Shown
from protocols.story.readers.situation import TOLERANCE_TICKS, ProblemKey
from protocols.story.replay.history import NEVER, History
from protocols.story.replay.replays import Replay, Unanswered

FEW_FAULTS: Final = 3
FAULTS_MAX: Final = 5
"""of which all subsets are replayed"""
FEW_FAULTS_EVENTS_MAX: Final = 400_000
"""events from the first fault on, in all replays of a question. Ten minutes of the busiest free
play have 24,000, and three faults have eight subsets"""
MANY_FAULTS_EVENTS_MAX: Final = 64_000
"""the same for more than FEW_FAULTS, so that a long lecture gets its causes within a second"""
WORSE: Final = {"Waiting": "Stuck", "Lost": "Broken"}


def minimal_sets(
    history: History, doubted: FaultSet, is_enough: Callable[[FaultSet], bool]
) -> list[FaultSet]:
    """The subsets that are enough, and have no part that is. Raises Unanswered past the limit."""
    work = FEW_FAULTS_EVENTS_MAX if len(doubted) <= FEW_FAULTS else MANY_FAULTS_EVENTS_MAX
    if len(doubted) > FAULTS_MAX or history.work_since(doubted) * 2 ** len(doubted) > work:
        raise Unanswered
    found: list[FaultSet] = []
    for size in range(len(doubted) + 1):
        subsets = map(frozenset, combinations(sorted(doubted), size))
        found += [one for one in subsets if not any(old < one for old in found) and is_enough(one)]
    return found


class Inquiry:
    """The causes of the problem that is shown at the end of a history."""

    def __init__(self, history: History, shown: Shown) -> None:
        assert shown.question
        self._history, self._shown, self._problem = history, shown, shown.question.problem
        self._is_at_end = shown.question.is_at_end
        self._first = max(history.last_change, history.now - TOLERANCE_TICKS)
        self._last = history.now + TOLERANCE_TICKS

    def finding(self, group: FaultSet) -> Finding:
        """Earlier faults than those of the group stay in the replays, unless they are enough."""
        history = self._history
        if not history.faults:
            return Finding(history.now, (), "all", [frozenset()])
        for doubted in dict.fromkeys(self._suspects(group)):
            with suppress(Unanswered):
                found = self._among(doubted)
                if found.sets and (found.causes or not found.kept):
                    is_whole = doubted >= (history.everything if self._is_violation else group)
                    return found if is_whole else found._replace(tried="latest")
        return Finding(history.now, history.faults, "none")

    @property
    def _is_violation(self) -> bool:
        return self._problem.word == "Broken"

    def _suspects(self, group: FaultSet) -> Iterator[FaultSet]:
        history = self._history
        if self._is_violation:  # a fault that did no harm then may have prepared it
            yield history.everything
        yield group
        yield history.everything
        ends = ((one, history.end_of(one)) for one in group)
        recently = history.now - TOLERANCE_TICKS
        yield frozenset(one for one, end in ends if end is None or end >= recently)

    def _among(self, doubted: FaultSet) -> Finding:
        history, kept = self._history, self._history.everything - doubted

        def gives_it(some: FaultSet) -> bool:
            return self._has_word(kept | some) or self._has_kind(kept | some)

        sets = enough = minimal_sets(history, doubted, gives_it)
        preferences: Sequence[Callable[[FaultSet], bool]] = (
            self._came_before,
            lambda some: self._has_kind(kept | some),
            self._has_acted,
        )
        for is_preferred in preferences:
            sets = (sets[1:] and [one for one in sets if is_preferred(one)]) or sets
        found = Finding(history.now, history.faults, "all", sets, kept=kept)
        if not found.causes:
            return found

        def has_problem(some: FaultSet) -> bool:
            return bool(self._at(kept | some, history.now) or self._at(kept | some, self._last))

        rest = minimal_sets(history, doubted - {*united(sets)}, has_problem)
        enough = [one for one in enough if not any(part and part < one for part in rest)]
        others = [one for one in dict.fromkeys([*enough, *rest]) if one and one not in sets]
        obstacles = [one for one in others if self._at(kept | one, self._last)]
        named = frozenset(united([*sets, *others]))
        exact = minimal_sets(
            history, doubted - named, lambda some: self._has_kind(kept | named | some)
        )
        return found._replace(others=others, obstacles=obstacles, involved=united(exact))

    def _replay(self, faults: FaultSet) -> Replay:
        planned = None if self._is_violation else NEVER
        return self._history.replay(faults, self._first, planned, ends=self._is_at_end)

    def _at(self, faults: FaultSet, tick: int) -> ProblemKey | None:
        return self._replay(faults).at(ticks_max if self._is_at_end else tick).problem

    def _has_word(self, faults: FaultSet) -> bool:
        """Whether the replay has a problem with the same word now, or violates the property."""
        problem, found = self._problem, self._at(faults, self._history.now)
        if problem.broken:
            return problem._replace(kind=()).is_among(self._nearby(faults))
        return found is not None and found.word in (problem.word, WORSE.get(problem.word))

    def _has_kind(self, faults: FaultSet) -> bool:
        """Whether the replay has the very same problem, perhaps a little earlier or later."""
        return self._problem.is_among(self._nearby(faults))

    def _nearby(self, faults: FaultSet) -> Iterator[ProblemKey | None]:
        yield self._at(faults, self._first)
        if not self._is_at_end:
            first = self._first + (faults != self._history.everything)
            for tick in self._replay(faults).between(first, self._last):
                yield from tick.problems

    def _came_before(self, faults: FaultSet) -> bool:
        def is_same(one: Shown) -> bool:
            problem = one.question and one.question.problem
            return problem is not None and _gist(problem) == _gist(self._problem)

        *_, onset = self._shown, *takewhile(is_same, reversed(self._history.shown))
        return all(self._history.faults[one].onset.tick <= onset.at for one in faults)

    def _has_acted(self, faults: FaultSet) -> bool:
        """Nodes can wait for a partition to heal, but it does no harm unless it drops a message."""
        history = self._history
        cuts = (n for n in faults if any(type(one) is Cut for one in history.faults[n].parts))
        return self._problem.word == "Waiting" or all(any(history.hits(one)) for one in cuts)


def _gist(problem: ProblemKey) -> object:
    return problem.broken[:1] or problem
