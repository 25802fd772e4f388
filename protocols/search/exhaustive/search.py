"""The exhaustive search itself: uniform-cost search, the runs with the fewest faults first.

A violation that it finds has the fewest faults and, with so many, the fewest steps. *none* means
that every run within the bounds was tried. Otherwise the search *gave up*, and says at which bound.
It never says that a protocol is correct.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from itertools import pairwise
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.property import Property
from protocols.kernel.common.garbage import uncollected
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.counterexample.counterexample import Found
from protocols.search.counterexample.shrink import Shorten, shrink_found
from protocols.search.exhaustive.configuration import Configuration, Path
from protocols.search.exhaustive.goal import Goal
from protocols.search.exhaustive.liveness import terminates
from protocols.search.exhaustive.state_space import StateSpace

STATES_MAX: Final = 500_000
"""configurations before a search gives up; each takes 200 to 400 bytes, rarely 1,000"""
LOOK_EVERY: Final = 256
"""configurations between two calls of `stop`"""
FAULTS_MAX: Final = 1_000
PASSED_MAX: Final = 20
"""violations that are skipped before a search gives up"""
KNOWN: Final = "a run that is known"
UNTIMED: Final = "its limit: it cannot tell whether the timeouts are long enough for these faults"
Verdict = Literal["found", "none", "gave up"]
Stop = Callable[[], bool]
Limits = tuple[int, int, int]
"""the most steps, the most configurations, and one more than the most faults"""


class Exploration(NamedTuple):
    """The result of an exhaustive search. `bound` names the bound at which it gave up, or is empty.

    It reached `unique` configurations by `generated` moves; the longest run had `depth` steps. With
    fewer than `clean` faults there is no violation. Where timers can fire again and again, the
    search tries runs with more and more timeouts: with at most `timeouts` of them there is no
    violation or, if one was found, no smaller one. None: this holds for any number of timeouts.
    """

    verdict: Verdict
    found: Found | None
    bound: str
    unique: int
    generated: int
    depth: int
    clean: int = 0
    timeouts: int | None = None


def explore(
    scenario: Scenario,
    faults: Mapping[AnyFault, int] | None = None,
    *,
    properties: tuple[str, ...] | None = None,
    timeouts_max: int | None = None,
    steps_max: int = 10_000,
    states_max: int = STATES_MAX,
    stop: Stop = lambda: False,
) -> Exploration:
    """Searches all runs of the scenario with at most so many faults of each kind.

    `properties` are names of safety and liveness properties, by default all. A liveness property is
    violated where nothing more can happen and it is not reached. At most `timeouts_max` timers
    fire; without this bound, a protocol that retries has endless runs. Raises NotEnabled if the
    scenario has interventions other than requests and traitors. The search ends when `stop` returns
    True.
    """
    search = exploring(
        scenario,
        faults,
        properties=properties,
        timeouts_max=timeouts_max,
        steps_max=steps_max,
        states_max=states_max,
    )
    for so_far in search:
        if stop():
            return so_far
    return so_far


def exploring(
    scenario: Scenario,
    faults: Mapping[AnyFault, int] | None = None,
    *,
    properties: tuple[str, ...] | None = None,
    timeouts_max: int | None = None,
    steps_max: int = 10_000,
    states_max: int = STATES_MAX,
    fewer_than: int | None = None,
    wanted: Callable[[Found], bool] = lambda _: True,
    shorten: Shorten = shrink_found,
) -> Iterator[Exploration]:
    """The same search as a generator, which yields from time to time what is known so far.

    Where timers can fire again and again, it starts anew with more and more timeouts.

    With `fewer_than` it ends before runs with so many faults. It skips violations that are not
    `wanted`, and those that the simulation does not show with the allowed faults; after such a
    violation the result is never *none*.
    """
    limits = steps_max, states_max, fewer_than or FAULTS_MAX

    def search(timeouts: int | None) -> _Search:
        space = StateSpace(scenario, faults or {}, timeouts)
        return _Search(space, Goal(scenario, faults or {}, space, properties, shorten), wanted)

    if timeouts_max is None and _endless(scenario):
        results = _deepening(search, limits)
    else:
        results = uncollected(search(timeouts_max).run(*limits))
    budget = scenario.protocol.tolerates()
    covered = -1 if budget.nothing else budget.nodes
    if budget.tight and (faults or {}).get(Fault.CRASH, 0) > covered:
        return _proving_at_most(covered, results)
    return results


def _proving_at_most(faults: int, results: Iterator[Exploration]) -> Iterator[Exploration]:
    """The search lets a timer wait for every message, but with more faults the real one may not."""
    for came in results:
        said = came._replace(clean=min(came.clean, faults + 1))
        yield said._replace(verdict="gave up", bound=UNTIMED) if came.verdict == "none" else said


def _endless(scenario: Scenario) -> bool:
    """Whether timers can fire again and again, so that runs without faults never end."""
    return scenario.protocol.due_within() is not None or not terminates(StateSpace(scenario, {}))


def _deepening(search: Callable[[int], _Search], limits: Limits) -> Iterator[Exploration]:
    """Allows more and more timeouts, until more of them lead to no new configuration."""
    unique, generated, different, most = 0, 0, 0, 0
    done: int | None = None
    while True:
        one = search(most)
        for came in uncollected(one.run(*limits)):
            said = came._replace(unique=unique + came.unique, generated=generated + came.generated)
            if one.exhausted and one.space.fault_counts.short:
                break
            within = most if came.found else done
            yield said._replace(clean=0, timeouts=within) if one.space.fault_counts.short else said
        else:
            return
        before, different = different, one.different()
        if different == before:
            yield said
            return
        unique, generated = said.unique, said.generated
        done, most = most, most + 1 + most // 3


class _Search:
    """Uniform-cost search: by faults first, then by steps."""

    def __init__(self, space: StateSpace, goal: Goal, wanted: Callable[[Found], bool]) -> None:
        self.space = space
        self.goal = goal
        self.before: dict[Configuration, Configuration | None] = {}
        """for each configuration reached so far, the one before it"""
        self.waiting: defaultdict[tuple[int, int], list[Configuration]] = defaultdict(list)
        """by faults and steps: the configurations that have not been visited yet"""
        self.generated = 0
        self.depth = 0
        self.clean = 0
        self.found: Found | None = None
        self.wanted = wanted
        self.passed: list[str] = []
        """why violations were skipped"""
        self.exhausted = False

    def run(self, steps_max: int, states_max: int, fewer_than: int) -> Iterator[Exploration]:
        """Searches layer by layer: all configurations with as many faults and steps."""
        for _, first in self.space.initial_configurations():
            self.generated += 1
            if first not in self.before:
                self.before[first] = None
                self.waiting[self.space.faults(first), 0].append(first)
        bound = ""
        while self.waiting and min(self.waiting)[0] < fewer_than:
            faults, depth = min(self.waiting)
            self.clean = self.clean if bound or self.passed else faults
            layer = self.waiting.pop((faults, depth))
            self.depth = max(self.depth, depth)
            for number, one in enumerate(layer):
                broken = self.goal.broken(one) or self._liveness_violation(one)
                if broken and self._confirmed(broken, one):
                    yield self._result("found", "")
                    return
                if number % LOOK_EVERY == 0:
                    yield self._result("gave up", "time")
                if len(self.before) > states_max:
                    yield self._result("gave up", f"{states_max} states")
                    return
                if len(self.passed) > PASSED_MAX:
                    yield self._result("gave up", self.passed[-1])
                    return
                if depth >= steps_max:
                    bound = f"{steps_max} steps"
                    continue
                self._expand(one, depth + 1)
        self.exhausted = True
        bound = bound or "".join(self.passed[-1:])
        yield self._result("gave up" if bound else "none", bound)

    def _liveness_violation(self, one: Configuration) -> Property | None:
        """Checked for the initial configurations, and after each fault."""
        before, faults = self.before[one], self.space.faults
        struck = before is None or faults(before) < faults(one)
        return self.goal.unreachable_liveness(one) if struck else None

    def different(self) -> int:
        """How many configurations there are, not counting how many timeouts led to them."""
        uncounted = self.space.fault_counts.uncounted
        return len({(*one[:-1], uncounted(one[-1])) for one in self.before})

    def _confirmed(self, broken: Property, one: Configuration) -> bool:
        """Whether the simulation shows this violation, and it is wanted."""
        found = self.goal.found(broken, one, self._path(one))
        if isinstance(found, str):
            self.passed.append(found)
        elif self.wanted(found):
            self.found = found
        else:
            self.passed.append(KNOWN)
        return self.found is not None

    def _expand(self, one: Configuration, depth: int) -> None:
        before, faults = self.before, self.space.fault_counts.faults
        successors = self.space.successors(one)
        self.generated += len(successors)
        for _, after in successors:
            if after not in before:
                before[after] = one
                self.waiting[faults[after[-1]], depth].append(after)

    def _path(self, last: Configuration) -> Path:
        """The moves to this configuration. They are computed again, which saves keeping them for
        all.
        """
        way = [last]
        while (one := self.before[way[-1]]) is not None:
            way.append(one)
        path = next(path for path, first in self.space.initial_configurations() if first == way[-1])
        for one, after in pairwise(reversed(way)):
            path += (next(move for move, c in self.space.successors(one) if c == after),)
        return path

    def _result(self, verdict: Verdict, bound: str) -> Exploration:
        self.depth = max([self.depth, *(depth for _, depth in self.waiting)])
        counts = (len(self.before), self.generated, self.depth, self.clean)
        return Exploration(verdict, self.found, bound, *counts)
