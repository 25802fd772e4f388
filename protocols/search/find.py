"""Finds a violation by taking turns between the three searches.

Random walks find most violations quickly, runs without time find those that need many
messages, and neither proves anything. The exhaustive search finds the violation with the fewest
faults, or proves that there is none. A small state space is searched exhaustively at once.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.property import Judge, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.garbage import uncollected
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.counterexample.allowed_faults import WIDENED_ONLY, is_allowed
from protocols.search.counterexample.counterexample import (
    Fingerprint,
    Found,
    fingerprint,
    property_numbers,
)
from protocols.search.counterexample.fault_bounds import faults_beside_twins, tolerated_faults
from protocols.search.counterexample.shrink import Shorten, shrink, shrink_found, violates
from protocols.search.counterexample.twins import TWIN, Bounds, uses_twins
from protocols.search.exhaustive.search import STATES_MAX, Exploration, Verdict, exploring
from protocols.search.random_walk.walk import WALKS, Wandering, wandering
from protocols.search.untimed.as_given import untimed_runs
from protocols.search.widened import guided_runs, is_tolerated, needs_tolerated_faults
from protocols.search.with_twins import TwinSearch, twin_runs

Method = Literal["walks", "macro-steps", "exhaustive"]
"""“macro-steps” is the public name of the untimed runs"""
SMALL: Final = 10_000
"""configurations that the exhaustive search visits before the others start"""
TURNS: Final = 8
"""turns of the quick searches for each turn of the exhaustive search"""
WALKS_EACH: Final = 25
"""walks of one turn"""
STEPS_MAX: Final = 10_000
GUIDED_RUNS_MAX: Final = 1_000_000


@dataclass(frozen=True)
class PartialJudge:
    """The judge of a property that recognises only some of the runs that are asked for.

    A search for it proves nothing; `bound` says which runs it can find, as in `Finding`.
    """

    judge: Judge
    bound: str

    def __call__(self, protocol: Protocol, view: View) -> str | None:
        return self.judge(protocol, view)


class Progress(NamedTuple):
    """How far the search is, yielded from time to time.

    With fewer than `clean` faults no violation exists: that much is proven. `best` is the violation
    with the fewest faults and steps so far.
    """

    method: Method
    states: int
    moves: int
    walks: int
    depth: int
    clean: int
    best: Found | None


class Finding(NamedTuple):
    """The result of the search, yielded last.

    *none*: every run within the bounds was tried. *gave up*: `bound` says where. `minimal`: no run
    has fewer faults or, with as many, fewer steps; only the exhaustive search can tell. Where it
    gave up, it may still be proven that no violation exists with at most so many `timeouts`.
    """

    verdict: Verdict
    found: Found | None
    minimal: bool
    bound: str
    states: int
    moves: int
    walks: int
    depth: int
    clean: int
    timeouts: int | None = None


def find(
    scenario: Scenario,
    faults: Bounds | None = None,
    *,
    properties: tuple[str, ...] | None = None,
    fewer_than: int | None = None,
    unlike: Sequence[Scenario] = (),
    states_max: int = STATES_MAX,
    steps_max: int = STEPS_MAX,
    seed: int = 1,
    prove: bool = True,
    shorten: Shorten = shrink_found,
    stop: Callable[[], bool] = lambda: False,
    widen: bool = False,
) -> Iterator[Progress | Finding]:
    """Searches for a run of the scenario that violates one of its properties; yields a `Finding`
    last.

    `faults` bounds each kind (none by default), `fewer_than` all of them together. Where a protocol
    relies on timing, an early timer or a late message is a fault too. `unlike` are
    runs found before: runs with the same fingerprint are skipped. Without `prove`, the search ends
    at the first violation. `shorten` removes from a run what its violation does not need, or
    returns None to skip it. The search ends when the generator is closed, or when `stop` returns
    True.

    With `widen` the search may also add requests, use fewer nodes, and change the seed and the
    parameters that are declared as `varied`. `faults` may then bound partitions and pauses, and is
    by default all that the protocol tolerates. It ends at the first violation, or else gives up.

    `{"twin": 1}` among the faults allows one twin, and the scenario's own twins stay traitors. A
    search with twins tries only random runs, so it also ends at the first violation or gives up.
    """
    names = tuple(
        scenario.protocol.properties[i].name for i in property_numbers(scenario, properties)
    )
    known = frozenset(_fingerprint_of(one, names) for one in unlike)
    wanted = Wanted(scenario, None if widen and faults is None else faults or {}, fewer_than, known)
    if uses_twins(scenario, faults):
        bounds = faults_beside_twins(scenario.protocol) if widen and faults is None else faults
        numbers = property_numbers(scenario, names)
        turns = twin_runs(TwinSearch(scenario, bounds or {}, numbers, widen, shorten, stop), seed)
        yield from _until_found(turns, Progress("walks", 0, 0, 0, 0, 0, None), wanted, stop)
        return
    scenario = scenario.with_ending()
    faults = faults and {kind: most for kind, most in faults.items() if kind != TWIN}
    if widen:
        yield from _widened(scenario, faults, names, wanted, seed, stop)
        return
    query = Query(scenario, faults or {}, names, wanted, shorten)
    search = exploring(
        scenario, faults, properties=names, states_max=states_max, steps_max=steps_max,
        fewer_than=fewer_than, wanted=wanted.accepts, shorten=shorten,
    )  # fmt: skip
    judges = (one.judge for one in scenario.protocol.properties if one.name in names)
    partial = next((one for one in judges if isinstance(one, PartialJudge)), None)
    ways = [_walks(query, seed), _untimed(query, seed)]
    far, moves = Progress("exhaustive", 0, 0, 0, 0, 0, None), 0
    for came in search:
        far = far._replace(
            method="exhaustive", states=came.unique, moves=far.moves + came.generated - moves,
            depth=came.depth, clean=0 if partial else came.clean, best=came.found or far.best,
        )  # fmt: skip
        moves = came.generated
        yield far
        if stop() or (far.best and not prove):
            break
        for _ in range(TURNS if came.unique > SMALL else 0):
            if not far.best and not stop():
                far = yield from _quick_turn(ways, far)
    while came.verdict == "gave up" and ways and not far.best and not stop():
        far = yield from _quick_turn(ways, far)
    finding = _finding(came, far)
    yield _without_proof(finding, partial.bound) if partial else finding


def _widened(
    scenario: Scenario,
    faults: Mapping[AnyFault, int] | None,
    names: tuple[str, ...],
    wanted: Wanted,
    seed: int,
    stop: Callable[[], bool],
) -> Iterator[Progress | Finding]:
    """First the nearest configurations of the scenario itself, then the guided search."""
    bounds = tolerated_faults(scenario.protocol) if faults is None else faults
    counted: dict[AnyFault, int] = {
        kind: most for kind, most in bounds.items() if kind not in WIDENED_ONLY
    }

    def accepts(found: Found) -> bool:
        """The exhaustive search also finds runs whose timing the protocol does not tolerate."""
        is_free = not needs_tolerated_faults(scenario, faults)
        return wanted.accepts(found) and (is_free or is_tolerated(found.scenario, found.name))

    for came in exploring(
        scenario, counted, properties=names, states_max=SMALL,
        fewer_than=wanted.fewer_than, wanted=accepts,
    ):  # fmt: skip
        far = Progress("exhaustive", came.unique, came.generated, 0, came.depth, 0, came.found)
        yield far
        if came.unique > SMALL or stop():
            break
    turns = guided_runs(scenario, faults, property_numbers(scenario, names), seed, stop)
    yield from _until_found(turns, far, wanted, stop)


def _until_found(
    turns: Iterator[Wandering], far: Progress, wanted: Wanted, stop: Callable[[], bool]
) -> Iterator[Progress | Finding]:
    """Takes turns of the guided search, which proves nothing. `far` is the work before them."""
    turns, moves = uncollected(turns), far.moves
    while not far.best and not stop() and far.walks < GUIDED_RUNS_MAX:
        found, runs, events = next(turns)
        best = found if found and wanted.accepts(found) else None
        far = far._replace(method="walks", moves=moves + events, walks=runs, best=best)
        yield far
    bound = "time" if far.walks < GUIDED_RUNS_MAX else f"{GUIDED_RUNS_MAX} runs"
    if far.best:
        yield Finding("found", far.best, False, "", *far[1:6])
    else:
        yield Finding("gave up", None, False, bound, *far[1:6])


def _finding(came: Exploration, far: Progress) -> Finding:
    """The result, from the exhaustive search and the best violation of the other two."""
    if came.found:
        return Finding("found", came.found, came.timeouts is None, "", *far[1:6])
    verdict = "found" if far.best else came.verdict
    return Finding(verdict, far.best, False, came.bound, *far[1:6], came.timeouts)


def _without_proof(finding: Finding, bound: str) -> Finding:
    """The result without any claim about runs that were not found."""
    if finding.verdict == "none":
        finding = finding._replace(verdict="gave up", bound=bound)
    return finding._replace(minimal=False, timeouts=None)


class Wanted(NamedTuple):
    """Which violations count: those with the allowed faults, and without a known fingerprint.

    `faults` is None if a widened search chooses them itself.
    """

    given: Scenario
    faults: Bounds | None
    fewer_than: int | None
    known: frozenset[Fingerprint]

    def accepts(self, found: Found) -> bool:
        """Whether this violation counts."""
        few = self.fewer_than is None or found.faults < self.fewer_than
        if not few or (self.known and fingerprint(found.scenario) in self.known):
            return False
        return self.faults is None or is_allowed(
            found.scenario, found.name, self.given, self.faults
        )


class Query(NamedTuple):
    """The arguments of `find`."""

    scenario: Scenario
    faults: Mapping[AnyFault, int]
    properties: tuple[str, ...]
    wanted: Wanted
    shorten: Shorten


def _fingerprint_of(scenario: Scenario, names: tuple[str, ...]) -> Fingerprint:
    """The fingerprint of the run without everything that its violation does not need."""
    broken = next((name for name in names if violates(scenario, name)), None)
    return fingerprint(scenario if broken is None else shrink(scenario, broken))


def _quick_turn(
    ways: list[Iterator[Progress]], far: Progress
) -> Generator[Progress, None, Progress]:
    """A turn of the next quick search; one that has ended is removed from the list."""
    way = ways.pop(0) if ways else iter(())
    for item in islice(way, 1):
        ways.append(way)
        far = far._replace(
            method=item.method, moves=far.moves + item.moves, walks=far.walks + item.walks,
            depth=max(far.depth, item.depth), best=item.best,
        )  # fmt: skip
        yield far
    return far


def _walks(query: Query, seed: int) -> Iterator[Progress]:
    """The random walks, a few in each turn."""
    fewer_than = query.wanted.fewer_than
    most = None if fewer_than is None else fewer_than - 1
    walks = wandering(
        query.scenario, query.faults, query.properties, seed, most, shorten=query.shorten
    )
    steps = 0
    for begun in range(0, WALKS, WALKS_EACH):
        for walk in islice(walks, WALKS_EACH):
            best = walk.found if walk.found and query.wanted.accepts(walk.found) else None
            if best:
                break
        yield Progress("walks", 0, walk.steps - steps, walk.walks - begun, 0, 0, best)
        steps = walk.steps


def _untimed(query: Query, seed: int) -> Iterator[Progress]:
    """The untimed runs, some in each turn."""
    numbers, known = property_numbers(query.scenario, query.properties), 0
    for came in uncollected(
        untimed_runs(query.scenario, query.faults, numbers, seed, query.shorten)
    ):
        best = came.found if came.found and query.wanted.accepts(came.found) else None
        yield Progress("macro-steps", 0, came.steps - known, 0, 0, 0, best)
        known = came.steps
