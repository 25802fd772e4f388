"""Finds the minimal sets of faults with which a replay has the problem of a run.

For example, take `raft/?n=3&seed=8&live=1&until=60&do=crash:s1@20&do=crash:s2@40`.
The servers wait from tick 40 on. They do not wait in the replays with no crash or with one, so the
only minimal set is {0, 1}: both crashes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import combinations, takewhile
from typing import Final

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario.intervention import Cut, Pause, Twin
from protocols.story.facts.account import FaultSet, Finding, united
from protocols.story.facts.faults import Incident, exceeds_budget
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
EARLIER_FAULTS_EVENTS_MAX: Final = 8_000
"""in all replays without the earlier faults. These begin far back, so a long lecture gets none"""
BUG: Final = 0
"""the place of a deliberate bug among the faults"""
WORSE: Final = {"Waiting": "Stuck", "Lost": "Broken"}


def minimal_sets(
    history: History, doubted: FaultSet, is_enough: Callable[[FaultSet], bool]
) -> list[FaultSet]:
    """Finds the subsets of the `doubted` faults that are enough, and have no part that is.

    Raises Unanswered if that would take too many replays or events.
    """
    work = FEW_FAULTS_EVENTS_MAX if len(doubted) <= FEW_FAULTS else MANY_FAULTS_EVENTS_MAX
    if len(doubted) > FAULTS_MAX or history.work_since(doubted) * 2 ** len(doubted) > work:
        raise Unanswered
    found: list[FaultSet] = []
    for size in range(len(doubted) + 1):
        subsets = map(frozenset, combinations(sorted(doubted), size))
        found += [one for one in subsets if not any(old < one for old in found) and is_enough(one)]
    return found


def with_needed_faults(
    history: History, found: Finding, is_enough: Callable[[FaultSet], bool], events_max: int
) -> Finding:
    """Finds the kept faults without which the sets of causes are not enough.

    Leaves them unknown if that would take too many replays or events.
    """
    if not (found.kept and found.causes):
        return found
    replays_max = min(2**FAULTS_MAX, events_max // max(history.work_since(found.kept), 1))
    trials_max = replays_max // len(found.sets)

    def are_enough_with(kept: FaultSet) -> bool:
        return all(is_enough(causes | kept) for causes in found.sets)

    with suppress(Unanswered):
        if trials_max and are_enough_with(frozenset()):
            return found._replace(needed=())
        if trials_max > len(found.kept):
            needed = found.kept
            for fault in sorted(found.kept, reverse=True):
                if are_enough_with(needed - {fault}):
                    needed -= {fault}
            return found._replace(needed=sorted(needed))
    return found


class Inquiry:
    """Finds the causes of the problem that is shown at the end of a history."""

    def __init__(self, history: History, shown: Shown, omitted: Sequence[Incident] = ()) -> None:
        """Prepares the inquiry. The `omitted` timings are in none of its replays."""
        assert shown.question
        self._history, self._shown, self._problem = history, shown, shown.question.problem
        self._omitted = tuple(omitted)
        self._is_at_end = shown.question.is_at_end
        self._first = max(history.last_change, history.now - TOLERANCE_TICKS)
        self._last = history.now + TOLERANCE_TICKS

    def finding(self, group: FaultSet, harmless: Iterable[int]) -> Finding:
        """Finds the causes within the group, and then the earlier faults that these need.

        For a violation it begins with all but the `harmless` ones: any other may have prepared it.
        """
        found = self._of_faults(group, harmless)
        with suppress(Unanswered):
            found = self._with_bug(found)
        if found.tried != "bug":
            history = self._history
            found = with_needed_faults(history, found, self._gives_it, EARLIER_FAULTS_EVENTS_MAX)
        try:
            return self._with_timings(found) if found.sets else found
        except Unanswered:
            return found if found.causes else Finding(found.at, found.faults, "none")

    def _with_bug(self, found: Finding) -> Finding:
        """Adds the part that a deliberate bug has in the problem.

        One replay without the bug shows that, however many faults there are.
        """
        history, protocol = self._history, self._history.scenario.protocol
        is_explained = BUG in found.causes or (found.sets and not self._is_violation)
        is_too_long = history.length > MANY_FAULTS_EVENTS_MAX
        if protocol.mutation not in protocol.mutations or is_explained or is_too_long:
            return found
        others = history.everything - {BUG}
        if not self._gives_it(others):
            return self._of_bug(others)
        broken = {name for one in self._nearby(others) if one for name in one.broken}
        if found.causes and BUG not in found.further and not broken >= {*self._problem.broken}:
            return found._replace(involved=sorted({BUG, *found.involved}))
        return found

    def _of_bug(self, others: FaultSet) -> Finding:
        """Names the bug together with the faults that it needs, or else only as involved."""
        history = self._history
        found = Finding(history.now, history.faults, "bug", [frozenset({BUG})], kept=others)
        found = with_needed_faults(history, found, self._gives_it, MANY_FAULTS_EVENTS_MAX)
        if found.may_need_kept:
            return Finding(history.now, history.faults, "bug", involved=[BUG])
        return Finding(
            history.now, history.faults, "bug", [frozenset({BUG, *(found.needed or ())})]
        )

    def _with_timings(self, found: Finding) -> Finding:
        """Adds the timings without which the problem is gone.

        Beside a fault, a timing counts only if the protocol does not tolerate it.
        """
        history, faults = self._history, found.kept.union(found.causes)
        protocol = history.scenario.protocol
        doubted = [o for o in history.timings if not found.causes or exceeds_budget(protocol, o)]

        def stays_without(timings: Sequence[Incident]) -> bool:
            return Inquiry(history, self._shown, timings)._gives_it(faults)

        if not doubted:
            return found
        if history.length - doubted[0].onset.event > MANY_FAULTS_EVENTS_MAX:
            raise Unanswered
        if stays_without(doubted):
            return found
        needed = [o for o in doubted if len(doubted) <= FAULTS_MAX and not stays_without([o])]
        return found._replace(timings=needed if needed and not stays_without(needed) else doubted)

    def _of_faults(self, group: FaultSet, harmless: Iterable[int]) -> Finding:
        history = self._history
        if not history.faults:
            return Finding(history.now, (), "all", [frozenset()])
        whole = history.everything.difference(harmless) if self._is_violation else group
        for doubted in dict.fromkeys([whole, *self._suspects(group)]):
            with suppress(Unanswered):
                found = self._among(doubted)
                if self._is_uncertain(found):
                    break
                if found.sets and (found.causes or not found.kept):
                    return found if doubted >= whole else found._replace(tried="latest")
        return Finding(history.now, history.faults, "none")

    @property
    def _is_violation(self) -> bool:
        return self._problem.word == "Broken"

    def _is_uncertain(self, found: Finding) -> bool:
        """Tells whether a wait is blamed on an unexpected twin together with other faults.

        Such causes are not named. In a replay without the twin, other rules say who is blocked, so
        its result cannot be compared with the run's.
        """
        faults = (found.faults[n] for one in found.sets if len(one) > 1 for n in one)
        has_twin = any(isinstance(part, Twin) for one in faults for part in one.parts)
        is_expected = Fault.TRAITOR in self._history.scenario.protocol.faults
        return has_twin and not is_expected and self._problem.word == "Waiting"

    def _suspects(self, group: FaultSet) -> Iterator[FaultSet]:
        history = self._history
        yield group
        yield history.everything
        ends = ((one, history.end_of(one)) for one in group)
        recently = history.now - TOLERANCE_TICKS
        yield frozenset(one for one, end in ends if end is None or end >= recently)

    def _among(self, doubted: FaultSet) -> Finding:
        history, kept = self._history, self._history.everything - doubted
        sets = enough = minimal_sets(history, doubted, lambda some: self._gives_it(kept | some))
        preferences: Sequence[Callable[[FaultSet], bool]] = (
            lambda some: self._is_violation or bool(self._at(kept | some, history.now)),
            lambda some: self._has_kind(kept | some),
            self._came_before,
            self._has_acted,
        )
        for is_preferred in preferences:
            sets = (sets[1:] and [one for one in sets if is_preferred(one)]) or sets
        found = Finding(history.now, history.faults, "all", sets, kept=kept)
        return self._with_others(found, doubted, enough) if found.causes else found

    def _with_others(self, found: Finding, doubted: FaultSet, enough: list[FaultSet]) -> Finding:
        history, kept, causes = self._history, found.kept, frozenset(found.causes)

        def problem_of(some: FaultSet) -> ProblemKey | None:
            return self._at(kept | some, history.now) or self._at(kept | some, self._last)

        remaining = problem_of(doubted - causes)
        others = []
        if remaining:
            others = [
                *filter(
                    None, minimal_sets(history, doubted - causes, lambda s: bool(problem_of(s)))
                )
            ]
        if not others and self._problem.word == "Waiting":  # as for a fourth crash among five
            more = (one for one in enough if one & causes and one - causes)
            others = [one for one in more if all(history.faults[n].until is None for n in one)]
            remaining = None
        obstacles = [one for one in others if self._at(kept | one, self._last)]
        is_shared = found.sets[1:] and not (
            self._is_violation or self._has_kind(kept | found.sets[0])
        )
        named = kept.union(causes, *others)
        exact = minimal_sets(history, doubted - named, lambda some: self._has_kind(named | some))
        return found._replace(
            others=others,
            obstacles=obstacles,
            remaining=remaining.word if remaining else "",
            is_shared=bool(is_shared),
            involved=united(exact),
        )

    def _replay(self, faults: FaultSet) -> Replay:
        planned = None if self._is_violation else NEVER
        return self._history.replay(
            faults, self._first, planned, ends=self._is_at_end, omitted=self._omitted
        )

    def _at(self, faults: FaultSet, tick: int) -> ProblemKey | None:
        found = self._replay(faults).at(ticks_max if self._is_at_end else tick)
        # Or any fault would be a cause whose repair has made an old violation give way.
        return found.problem if self._is_violation else found.covered or found.problem

    def _gives_it(self, faults: FaultSet) -> bool:
        """Tells whether a replay with these faults has the problem.

        With a fault, the same word is enough. Without any, it must be the very same problem:
        another one with the same word must not be told as “the same problem”.
        """
        return (bool(faults) and self._has_word(faults)) or self._has_kind(faults)

    def _has_word(self, faults: FaultSet) -> bool:
        """Tells whether the replay has a problem with the same word, now or a little later.

        For a violation, it must violate the same property.
        """
        problem = self._problem
        if problem.broken:
            return problem._replace(kind=()).is_among(self._nearby(faults))
        now = self._at(faults, self._history.now)
        if now and now.word in (problem.word, WORSE.get(problem.word)):
            return True
        return problem._replace(kind=problem.kind[:1]).is_among([self._at(faults, self._last)])

    def _has_kind(self, faults: FaultSet) -> bool:
        """Tells whether the replay has the very same problem, perhaps a little earlier or later."""
        return self._problem.is_among(self._nearby(faults))

    def _nearby(self, faults: FaultSet) -> Iterator[ProblemKey | None]:
        yield self._at(faults, self._first)
        if not self._is_at_end:
            first = self._first + (faults != self._history.everything or bool(self._omitted))
            for tick in self._replay(faults).between(first, self._last):
                yield from (*tick.problems, tick.covered)

    def _came_before(self, faults: FaultSet) -> bool:
        def is_same(one: Shown) -> bool:
            problem = one.question and one.question.problem
            return problem is not None and _gist(problem) == _gist(self._problem)

        *_, onset = self._shown, *takewhile(is_same, reversed(self._history.shown))
        return all(self._history.faults[one].onset.tick <= onset.at for one in faults)

    def _has_acted(self, faults: FaultSet) -> bool:
        """Tells whether all these faults have acted.

        A pause that a crash has ended has not, and nor has a cut that has dropped nothing.
        """
        for number in faults:
            match (fault := self._history.faults[number]).parts:
                case [Pause(until=until)] if fault.until not in (None, until):
                    return False
                case [Cut(), *_] if not self._history.first_hits[number]:
                    return False
        return True


def _gist(problem: ProblemKey) -> object:
    return problem.broken[:1] or problem
