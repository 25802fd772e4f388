"""Runs a search, and reports its progress and its result.

`lines_of` yields JSON objects, each with one key:

- `asked`, once and first: `scenario` (where the search starts), `faults` (how many of each kind
  may happen), `properties` (the search tries to violate any of them), `fewer_than` (faults of all
  kinds, or null), `seconds` (the limit), `widen`, `bounded` (false if a widened search chooses its
  faults itself: `faults` then bounds only the nearest runs, which it tries first);
- `progress`, about four times a second: `method` (walks, macro-steps, exhaustive), `seconds` since
  the beginning, `walks`, `moves` (steps tried), `rate` (moves a second, lately), `states`
  (different configurations), `depth` (steps of the longest run so far), `clean` (proven: no
  violation exists with fewer faults than this), `best` (the smallest attack so far, or null);
- `finding`, once and last: `seconds` to `clean` as above, and `verdict` (found, none, gave up),
  `said` (the verdict as a sentence), `minimal` (proven: there is no smaller attack), `bound`
  (where it gave up, or ""), `found` (an attack, or null), `offer` (if a deliberate bug was not
  found: `scenario` and `title` of the preset that shows it; else null).

An attack is a violation that was found: `scenario` (the shrunk run, a link), `property` (the
violated one), `faults` and `steps` (as the search counts them: where delays are unbounded, a late
message is no fault), and `told`, its explanation: sentences, each with `text` and `seq` (the
number of its event; -1: none). The first says how many faults it takes, the last what is violated.
`changed` says what a search that is widened or has twins has changed in the scenario, or is empty.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple

import protocols
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.wording import listed
from protocols.search.analysis.search_scope import (
    changes,
    offered_preset,
    tried_as_given,
    tried_widened,
    tried_with_twins,
    why_unsupported,
)
from protocols.search.analysis.search_setting import with_requests
from protocols.search.analysis.shortest_violation import explained, explanation
from protocols.search.analysis.solve_challenge import shrink_within, solution
from protocols.search.counterexample.fault_bounds import tolerated_faults
from protocols.search.counterexample.shrink import shrink_found
from protocols.search.counterexample.twins import Bounds, uses_twins
from protocols.search.explain.search_verdict import said

EVERY: Final = 0.25
"""seconds between two reports of the progress"""
SHORTENING: Final = 2.0
"""seconds to shrink a violation"""
TOLERATED_SHARE: Final = 0.25
"""of a search's time, for the tolerated faults alone"""
STATES_MAX: Final = 1_500_000
"""configurations that a search may keep, about 300 bytes each; usually the time ends it earlier"""
WORTH_TRYING: Final = tuple(
    protocols.Fault(kind) for kind in ("traitor", "drop", "crash", "duplicate", "partition")
)
"""if a search allowed none of these faults, the first that the protocol supports is proposed"""
UNTIMED: Final = "a run whose delays the network does not allow"
Clock = Callable[[], float]
Line = dict[str, dict[str, Any]]
Attack = dict[str, Any]


class Search(NamedTuple):
    """One search: its start, how many faults are allowed, the properties, and the time.

    `fewer_than` bounds the faults of all kinds together; `unlike` are known runs. `first`: stop at
    the first violation. `fair`: search as a challenge must be solved, with all requests of the
    scenario and no faults beyond the bounds. `widen`: the search may change the scenario; unless
    `is_bounded`, it then chooses the faults itself, and `faults` names the tolerated ones.
    Each `attempt` tries other random runs.
    """

    scenario: protocols.Scenario
    faults: Bounds
    properties: tuple[str, ...]
    seconds: float
    fewer_than: int | None = None
    unlike: tuple[protocols.Scenario, ...] = ()
    first: bool = False
    fair: bool = False
    widen: bool = False
    is_bounded: bool = True
    attempt: int = 0

    @property
    def has_twins(self) -> bool:
        """Whether twins are given or allowed."""
        return uses_twins(self.scenario, self.faults)


def lines_of(search: Search, clock: Clock) -> Iterator[Line]:
    """Runs the search and yields what the module describes."""
    yield {"asked": _asked(search)}
    begun = told = clock()
    moves = 0
    known: dict[str, Attack | None] = {}

    def told_of(found: protocols.Found | None) -> Attack | None:
        """Each violation is shrunk and explained once."""
        if found is None:
            return None
        text = found.scenario.text
        if text not in known:
            attack = _attack(search, found, until(clock, SHORTENING))
            known[text] = attack and attack | {"changed": _changed(search, attack)}
        return known[text]

    for one in _tolerated_faults_first(search, clock):
        now = clock()
        if isinstance(one, protocols.Finding):
            finding = _finding(one, told_of(one.found), now - begun)
            finding["offer"] = None if finding["found"] else offered_preset(search.scenario)
            if not finding["found"]:
                finding["said"] += f" {_tried(search)}" if not search.fair else ""
                if unsupported := why_unsupported(search.scenario.protocol):
                    finding["said"] += f" {unsupported}"
                finding["said"] += _only_safety(search) + _same_clocks(search)
            if one.verdict == "none":
                finding["said"] += _nothing_allowed(search)
            yield {"finding": finding}
        elif now - told >= EVERY:
            rate = round((one.moves - moves) / (now - told))
            best = told_of(one.best)
            counts = _counts(one, now - begun)
            yield {"progress": {"method": one.method, **counts, "rate": rate, "best": best}}
            told, moves = now, one.moves


def until(clock: Clock, seconds: float) -> Callable[[], bool]:
    """A function that returns True once so much time has passed."""
    end = clock() + seconds
    return lambda: clock() > end


def _tolerated_faults_first(
    search: Search, clock: Clock
) -> Iterator[protocols.Progress | protocols.Finding]:
    """A violation with more faults than the protocol tolerates must not hide one with fewer."""
    stop, fewer = until(clock, search.seconds), _tolerated_part(search)
    if fewer:
        first = search._replace(faults=fewer, widen=False)
        if search.widen:
            first = first._replace(scenario=with_requests(search.scenario), first=True)
        # Both searches have the same runs with up to so many faults, and the same proofs.
        lowered = (fewer.get(k, 0) for k, most in search.faults.items() if fewer.get(k, 0) < most)
        alike = -1 if search.widen else min(lowered)
        for one in _done(first, until(clock, search.seconds * TOLERATED_SHARE)):
            clean = min(one.clean, alike + 1)
            if isinstance(one, protocols.Progress):
                yield one._replace(clean=clean)
            elif one.found:
                yield one._replace(clean=clean, minimal=one.minimal and one.found.faults <= alike)
                return
    yield from _done(search, stop)


def _tolerated_part(search: Search) -> Bounds:
    """The bounds, lowered to what the protocol tolerates; empty if that changes nothing."""
    if search.fair or search.has_twins or not search.is_bounded:
        return {}
    protocol = search.scenario.protocol
    free, tolerated = protocol.tolerates().free, tolerated_faults(protocol)
    fewer = {
        kind: most if kind in free else min(most, tolerated[kind])
        for kind, most in search.faults.items()
    }
    return {} if fewer == search.faults else {kind: most for kind, most in fewer.items() if most}


def _done(
    search: Search, stop: Callable[[], bool]
) -> Iterator[protocols.Progress | protocols.Finding]:
    return protocols.find(
        search.scenario,
        search.faults if search.is_bounded or not search.widen else None,
        properties=search.properties,
        fewer_than=search.fewer_than,
        unlike=search.unlike,
        states_max=STATES_MAX,
        seed=search.scenario.seed + search.attempt,
        prove=not search.first,
        shorten=shrink_within(search.scenario, search.faults) if search.fair else shrink_found,
        stop=stop,
        widen=search.widen,
    )


def _attack(search: Search, found: protocols.Found, stop: Callable[[], bool]) -> Attack | None:
    if search.fair:
        return solution(found, search.scenario)
    if search.has_twins:  # a simulation has found it, and it is shrunk as far as its twins allow
        counts = {"faults": found.faults, "steps": found.steps}
        return explanation(found.scenario, found.name) | counts
    return explained(found, stop)


def _changed(search: Search, attack: Attack) -> str:
    may_change = search.widen or search.has_twins
    return changes(search.scenario, protocols.parse(attack["scenario"])) if may_change else ""


def _tried(search: Search) -> str:
    if search.has_twins:
        return tried_with_twins(search.scenario, search.faults, widen=search.widen)
    if search.widen:
        return tried_widened(search.scenario, search.faults if search.is_bounded else None)
    return tried_as_given(search.scenario, search.faults)


def _asked(search: Search) -> dict[str, Any]:
    return {
        "scenario": search.scenario.text,
        "faults": {str(kind): count for kind, count in search.faults.items()},
        "properties": list(search.properties),
        "fewer_than": search.fewer_than,
        "seconds": search.seconds,
        "widen": search.widen,
        "bounded": search.is_bounded or not search.widen,
    }


def _counts(one: protocols.Progress | protocols.Finding, seconds: float) -> dict[str, Any]:
    names = ("walks", "moves", "states", "depth", "clean")
    return {"seconds": round(seconds, 2), **{name: getattr(one, name) for name in names}}


def _finding(one: protocols.Finding, found: Attack | None, seconds: float) -> dict[str, Any]:
    if one.found and not found:
        one = one._replace(verdict="gave up", found=None, minimal=False, bound=UNTIMED)
    return {
        "verdict": one.verdict,
        "said": said(one),
        "minimal": one.minimal,
        "bound": one.bound,
        **_counts(one, seconds),
        "found": found,
    }


def _only_safety(search: Search) -> str:
    """The liveness properties that were left out, if only safety was searched; else nothing."""
    declared = search.scenario.protocol.properties
    searched = {one.nature for one in declared if one.name in search.properties}
    liveness = [f"{one.title} ({one.name})" for one in declared if one.nature is Nature.LIVENESS]
    if searched != {Nature.SAFETY} or not liveness:
        return ""
    return f" The search checked only safety, not {listed(liveness, 'or')}."


def _same_clocks(search: Search) -> str:
    """That clocks were left alone, if the protocol has that fault; else nothing."""
    has_clocks = protocols.HardwareFault.CLOCK in search.scenario.protocol.faults
    return " The search did not vary the speed of clocks." if has_clocks else ""


def _nothing_allowed(search: Search) -> str:
    """What to try next if the search allowed no faults; else nothing."""
    menu = [kind for kind in WORTH_TRYING if kind in search.scenario.protocol.faults]
    if not menu or any(search.faults.get(kind) for kind in (*menu, *protocols.HardwareFault)):
        return ""
    return f" It tried no run with a {menu[0]} fault. Allow one and search again: {menu[0]}=1."
