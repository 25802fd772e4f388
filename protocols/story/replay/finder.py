"""Finds the account of a run at each of its ticks, and the causes of each of its problems.

For example, take `raft/?n=3&seed=8&live=1&until=60&do=crash:s1@20&do=crash:s2@40`.
`account(30)` has one group with the first crash, which is harmless. In `account(60)` that group has
both crashes, and a wait since tick 40 that they cause together.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import wraps
from itertools import groupby, pairwise
from typing import Any, Concatenate, Final

from protocols.kernel.common.limits import ticks_max
from protocols.kernel.simulation.event import lie_named
from protocols.story.facts.account import (
    BLOCKED,
    SEVERITY,
    Account,
    Episode,
    FaultSet,
    Finding,
    Group,
    NoEffect,
    Row,
    Step,
)
from protocols.story.facts.faults import is_down
from protocols.story.readers.journal import Shown
from protocols.story.readers.situation import TOLERANCE_TICKS, ProblemKey
from protocols.story.replay.causes import FAULTS_MAX, Inquiry
from protocols.story.replay.history import CALM_TICKS, History, Source
from protocols.story.replay.reactions import (
    Comparison,
    blockers,
    changes_deeds,
    no_effect,
    steps_between,
)
from protocols.story.replay.replays import Tick, Unanswered

HISTORIES_KEPT: Final = 8


def _kept[**P, R](
    method: Callable[Concatenate[Finder, int, P], R],
) -> Callable[Concatenate[Finder, int, P], R]:
    """Makes a method remember its results in `Finder.results`.

    A result must depend on nothing after the tick that is the method's first argument.
    """

    @wraps(method)
    def lookup(finder: Finder, tick: int, /, *args: P.args, **kwargs: P.kwargs) -> R:
        if (key := (tick, method, *args)) not in finder.results:
            finder.results[key] = method(finder, tick, *args, **kwargs)
        found: R = finder.results[key]
        return found

    return lookup


class Finder:
    """Finds the accounts and causes of one run. Each method may raise TurnOver.

    `results` may come from a run with the same beginning.
    """

    def __init__(self, source: Source, results: dict[tuple[Any, ...], Any]) -> None:
        self._source, self.results = source, results
        whole = History(source, ticks_max)
        ends = [whole.end_of(one) or 0 for one in whole.everything] + whole.moved_timeouts
        ends += [one.at for one in source.landmarks.timeouts]
        onsets = (onset.tick for onset, _ in source.known)
        self._changes = sorted({0, *ends, *onsets, *(one.at for one in source.journal)})
        self._histories: dict[int, History] = {}
        self.onsets = sorted({one.onset.tick for one in whole.faults})

    def next_tick(self, tick: int) -> int | None:
        """Gives the first tick after this one whose account may be another."""
        if tick < 0 or any(tick < last for _, last in self._history(tick).watched[-1:]):
            return tick + 1
        later = self._changes[bisect_right(self._changes, tick) :]
        return later[0] if later else None

    def account(self, now: int) -> Account:
        """Finds the account at the end of that tick."""
        history, starts = self._history(now), self._starts(now)
        closed = [self._closed(history.faults[b].onset.tick - 1, a) for a, b in pairwise(starts)]
        groups = [*closed, *(self._group(now, one, is_closed=False) for one in starts[-1:])]
        if history.timings and not groups:
            episodes = self._episodes(now, history.timings[0].onset.tick)
            groups = [Group((), episodes)] if episodes else []
        return Account(history.faults, groups, history.timings)

    def causes(self, shown: Shown, now: int) -> Finding:
        """Finds the causes of a problem that is shown at some event of the tick `now`."""
        assert shown.question
        history = self._history(now)
        if (violated_at := shown.question.violated_at) is not None:
            name = shown.question.problem.broken[0]
            if found := self._causes_of_violation(violated_at, name):
                # Its faults may have been repaired since, which their words and the button show.
                return found._replace(faults=history.faults)
        if history.shown[-1].question != shown.question:  # it does not last to the end of the tick
            if shown.at < now:
                return self.causes(shown, now - 1)
            return self._causes(shown.at, shown.seq, shown.seq)
        # A later request, or a delay, may have met a further obstacle.
        tick = max(shown.question.at, self._history(self._last_watched(now)).last_change)
        same = [one for one in history.shown if one.question == shown.question]
        latest = [one for one in history.shown if one.at <= tick][-1:]
        if latest and latest[0] in same:
            return self._causes(tick, latest[0].seq, None)
        return self._causes(*next((one.at, one.seq) for one in same if one.at > tick), None)

    @_kept
    def _causes_of_violation(self, tick: int, name: str) -> Finding | None:
        """Finds the causes at the end of a violation's first tick; None if it is not shown then."""
        history = History(self._source, tick)
        question = history.shown[-1].question if history.shown else None
        if question is None or name not in question.problem.broken:
            return None
        if name != question.problem.broken[0]:  # the sentence was about another property
            question = question._replace(problem=ProblemKey("Broken", (), (name,)))
        return self._finding(history, history.shown[-1]._replace(question=question))

    @_kept
    def _causes(self, tick: int, seq: int, last_seq: int | None) -> Finding:
        shown = next(
            o for o in reversed(self._source.journal) if o.seq == seq and isinstance(o, Shown)
        )
        return self._finding(History(self._source, tick, last_seq), shown)

    def _finding(self, history: History, shown: Shown) -> Finding:
        starts = [one for one in self._starts(history.now) if one < len(history.faults)]
        closed = (self._closed(history.faults[b].onset.tick - 1, a) for a, b in pairwise(starts))
        harmless = (fault for one in closed if one.is_harmless for fault in one.acting)
        return Inquiry(history, shown).finding(_members(history, max(starts, default=0)), harmless)

    def _history(self, now: int) -> History:
        """Gives the history at that tick, which stays the same from one change to the next."""
        tick = self._changes[max(bisect_right(self._changes, now) - 1, 0)]
        found = self._histories.pop(tick, None) or History(self._source, tick)
        self._histories[tick] = found
        if len(self._histories) > HISTORIES_KEPT:
            del self._histories[next(iter(self._histories))]
        return found

    def _last_watched(self, now: int) -> int:
        watched = self._history(now).watched
        return min(now, watched[-1][1]) if watched else 0

    def _starts(self, now: int) -> list[int]:
        """Lists the first fault of each group."""
        ticks = [one.onset.tick for one in self._history(now).faults]
        firsts = (n for n, at in enumerate(ticks) if not n or at > ticks[n - 1])
        return [one for one in firsts if not one or self._has_settled(ticks[one] - 1)]

    @_kept
    def _has_settled(self, tick: int) -> bool:
        """Tells whether all faults have ended, and the nodes have dealt with them."""
        history = self._history(tick)
        ends = [history.end_of(one) for one in history.everything]
        last = max(tick + 1 if one is None else one for one in ends)
        if last > tick or any(one.question for one in history.shown[-1:]):
            return False
        if last + TOLERANCE_TICKS <= tick:
            return True
        # To drop a message, a user first makes a request, which says nothing of earlier faults.
        if any(one.at > last and self._has_settled(one.at - 1) for one in history.requests[-1:]):
            return True
        state = self._state(tick)
        is_calm = history.faults[-1].onset.tick + CALM_TICKS <= tick
        return state is not None and not state.pending and (is_calm or state.is_idle)

    @_kept
    def _state(self, tick: int) -> Tick | None:
        history = self._history(tick)
        with suppress(Unanswered):
            return history.replay(history.everything, tick + 1).at(tick)
        return None

    @_kept
    def _closed(self, tick: int, start: int) -> Group:
        return self._group(tick, start, is_closed=True)

    def _group(self, now: int, start: int, *, is_closed: bool) -> Group:
        history, last = self._history(now), self._last_watched(now)
        members = range(start, len(history.faults))
        episodes = self._episodes(now, history.faults[start].onset.tick)
        is_well = not is_closed and all(one.end is not None for one in episodes)
        blocking = self._trial(now, start) if is_well else None
        group = Group((), episodes, blockers=blocking, saved=history.saved)
        rows, named = [], group.blamed
        for fault in members:
            row = self._row(history, fault)
            if not (row.hit or fault in named or len(members) > FAULTS_MAX):
                row = row._replace(no_effect=self._no_effect(now, fault, is_closed=is_closed))
            rows.append(row._replace(still_holds=self._still_holds(history, row, last)))
        group = group._replace(rows=rows)
        if not group.acting:
            return group
        try:
            group = Comparison(self._history(last), group, self._steps(last, start), last).judged()
        except Unanswered:
            return group
        if group.is_harmless and not is_closed:
            is_broken = any(one.question and one.question.problem.broken for one in history.shown)
            is_judged = self._source.landmarks.is_safety_judged(last)
            group = group._replace(is_safe=is_judged and not is_broken)
        is_watched = not is_closed and now < history.watched[-1][1]
        return group if is_watched else group._replace(pending=None)

    def _row(self, history: History, fault: int) -> Row:
        onset, hit = history.faults[fault].onset.tick, history.first_hits[fault]
        state = self._state(onset - 1) if onset else None
        row = Row(fault, (*state.holders.items(),) if state else ())
        row = row._replace(
            missed_at=history.missed_request(fault), has_erased=history.has_erased(fault)
        )
        if hit is None:
            return row
        hits = history.hits[fault]
        row = row._replace(has_more_hits=len(hits) > 1, is_late=hits[-1].event.by == "late")
        lies = {lie_named(one.event): one.event for one in reversed(hits) if lie_named(one.event)}
        told = sorted(lies.values(), key=lambda one: one.at)
        return row._replace(hit=(hit.event, hit.label), lies=tuple(told))

    def _still_holds(self, history: History, row: Row, tick: int) -> bool:
        fault, before = history.faults[row.fault], dict(row.held)
        node = getattr(fault.parts[0], "node", "") if fault.parts else ""
        if node not in before or fault.until is not None or is_down(history.faults, node, tick):
            return False
        with suppress(Unanswered):
            holders = history.replay(history.everything, tick).at(tick).holders
            peers = {one for one, held in holders.items() if held == before[node]}
            return node in peers and all(before.get(one) == before[node] for one in peers)
        return False

    def _no_effect(self, now: int, fault: int, *, is_closed: bool) -> NoEffect | None:
        """Describes a fault that has had no effect; gives None for any other.

        The fault is followed only to the end of the watched ticks in which it begins.
        """
        history = self._history(now)
        end = next(last for _, last in history.watched if last >= history.faults[fault].onset.tick)
        found = self._same_without(min(now, end), fault)
        is_over = found and not found.is_final and (is_closed or now >= end)
        return found._replace(until=min(now, end)) if found and is_over else found

    @_kept
    def _same_without(self, tick: int, fault: int) -> NoEffect | None:
        with suppress(Unanswered):
            return no_effect(self._history(tick), fault, tick)
        return None

    def _steps(self, now: int, start: int) -> list[Step]:
        history = self._history(now)
        onset = history.faults[start].onset.tick
        *earlier, (first, _) = [(max(a, onset), b) for a, b in history.watched if b >= onset]
        steps = [one for since, last in earlier for one in self._earlier_steps(last, since)]
        return steps + steps_between(history.replay(history.everything, first), first, now)

    @_kept
    def _earlier_steps(self, last: int, first: int) -> Sequence[Step]:
        history = self._history(last)
        return steps_between(history.replay(history.everything, first), first, last)

    def _trial(self, now: int, start: int) -> Finding | None:
        """Tries the main button, and finds the faults that would make its request wait.

        It tries once the nodes are idle, or in a live run, calm.
        """
        history, last = self._history(now), self._last_watched(now)
        change = max([history.last_change, *(one.at for one in history.shown[-1:])])
        if change > last:
            return None
        with suppress(Unanswered):
            state = history.replay(history.everything, change).at(min(last, change + CALM_TICKS))
            if state.is_idle or (history.scenario.live and change + CALM_TICKS <= last):
                return self._blockers(max(state.at, change), start)
        return None

    @_kept
    def _blockers(self, tick: int, start: int) -> Finding | None:
        history = self._history(tick)
        with suppress(Unanswered):
            return blockers(history, _members(history, start), tick)
        return None

    def _episodes(self, now: int, onset: int) -> list[Episode]:
        """Lists the worst ended problem and then the lasting one; omits the first if milder."""
        spans = [one for one in _spans(self._history(now)) if (one[1] or now + 1) > onset]
        lasting = [one for one in spans if one[1] is None]
        ended = [one for one in spans if one[1] is not None]
        worst = max(
            ended, key=lambda one: (_severity(one), (one[1] or 0) - one[0][0].at), default=None
        )
        if worst and not (lasting and _severity(worst) < _severity(lasting[0])):
            lasting.insert(0, worst)
        return [self._episode(shown, end, now) for shown, end in lasting]

    def _episode(self, shown: Sequence[Shown], end: int | None, now: int) -> Episode:
        first, last = shown[0], shown[-1]
        assert first.question
        problem = first.question.problem
        early, late = (
            self.causes(first, first.at),
            self.causes(last, now if end is None else end - 1),
        )
        if end is not None and problem.word == "Waiting":
            early, late = (
                one
                if self._have_acted(end, (*one.causes,))
                else Finding(one.at, one.faults, "none")
                for one in (early, late)
            )
        history = self._history(now)
        actions = (
            *(one.onset.tick for one in history.faults),
            *(one.at for one in history.requests),
        )
        is_repaired = any(one.onset.tick != end == one.until for one in history.faults if end)
        text = first.text
        if end is not None and problem.word == "Waiting":
            # At its first instant, nodes also lack what is still on its way to them.
            changes = (*actions, *(one.until or 0 for one in history.faults))
            stop = min(end, first.at + CALM_TICKS, *(at for at in changes if at > first.at))
            settled = self._state(stop - 1)
            if settled and settled.problem and settled.problem.is_among([problem]):
                text = settled.sentence
        return Episode(
            is_repaired=is_repaired,
            is_overtaken=end in actions and not is_repaired,
            word=problem.word,
            at=first.at,
            seq=first.seq,
            end=end,
            served_at=None if end is None else history.served_at(end),
            text=text,
            has_changed=any(o.question and o.question.problem != problem for o in shown),
            has_new_request=any(one.at > first.at for one in history.requests[-1:]),
            broken="".join(problem.broken[:1]),
            also_broken=_violations(shown)[1:],
            finding=early,
            latest=late,
            latest_seq=last.seq,
        )

    @_kept
    def _have_acted(self, tick: int, causes: tuple[int, ...]) -> bool:
        """Tells whether each of several causes has changed what some node does.

        A protocol may call it waiting when a node is out of reach, although none needed it.
        """
        with suppress(Unanswered):
            return not causes[1:] or all(
                changes_deeds(self._history(tick), n, tick) for n in causes
            )
        return False


Span = tuple[list[Shown], int | None]


def _spans(history: History) -> list[Span]:
    """Lists each stretch of problems that are shown under one word, with the tick of its end.

    A short break without a repair does not count: the nodes have only tried again. Nor does a
    break after which the same violation is back, as one that is checked only in an idle system.
    """
    runs = [list(each) for _, each in groupby(history.shown, _word)]
    repairs = [one.until for one in history.faults if one.until and one.until > one.onset.tick]
    spans: list[Span] = []
    for run, end in zip(runs, [*(one[0].at for one in runs[1:]), None], strict=False):
        if run[0].question:
            before, gone = spans[-1] if spans else (run, None)
            gap = range(gone or 0, run[0].at + 1)
            is_back = gone and _word(before[0]) == _word(run[0]) and len(gap) <= CALM_TICKS
            is_retry = (
                is_back and _word(run[0]) in BLOCKED and not any(one in gap for one in repairs)
            )
            is_same = is_retry or (gone and _is_same_violation(history, before[0], run[0]))
            spans.append((spans.pop()[0] + run if is_same else run, end))
    return spans


def _violations(shown: Sequence[Shown]) -> tuple[tuple[str, int], ...]:
    """Lists the violated properties in the order in which they are first shown, with that tick."""
    onsets: dict[str, int] = {}
    for one in shown:
        for name in one.question.problem.broken if one.question else ():
            onsets.setdefault(name, one.at)
    return tuple(onsets.items())


def _is_same_violation(history: History, first: Shown, later: Shown) -> bool:
    """Tells whether two violations have one sentence, and no fault began or ended between them."""
    changes = (at for one in history.faults for at in (one.onset.tick, one.until or 0))
    is_equal = _word(first) == _word(later) == "Broken" and first.text == later.text
    return is_equal and not any(first.at < at <= later.at for at in changes)


def _word(shown: Shown) -> str:
    return shown.question.problem.word if shown.question else ""


def _severity(span: Span) -> int:
    return SEVERITY.index(_word(span[0][0]))


def _members(history: History, start: int) -> FaultSet:
    return frozenset(range(start, len(history.faults)))
