"""The account of a run as pages, pictures and the command line get it.

playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from heapq import merge
from itertools import takewhile
from math import inf
from operator import eq
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.preset import Caption
from protocols.kernel.common.garbage import collecting_rarely
from protocols.kernel.simulation.live_run import LiveRun
from protocols.story.captions.steps import CaptionStep
from protocols.story.facts.account import BLOCKED, Account, Finding, Group
from protocols.story.facts.fault_moments import fault_moments
from protocols.story.facts.faults import RunFault, Setting, incidents, link_parts, settings, started
from protocols.story.readers.annotations import Annotations
from protocols.story.readers.journal import Named, Shown
from protocols.story.readers.landmarks import Landmarks
from protocols.story.replay.finder import Finder
from protocols.story.replay.history import Source
from protocols.story.replay.replays import Replays, Snapshots, TurnOver, Variant
from protocols.story.report.way_out import way_out
from protocols.story.short_version.short_version import HarmOnset, ShortVersion
from protocols.story.words.account import Line, group_lines, timing_line
from protocols.story.words.causes import cause_line, causes_by_name
from protocols.story.words.faults import REPAIR_LABELS
from protocols.story.words.title import title_of

Json = dict[str, Any]
TICK_COST_EVENTS: Final = 5
"""what the account of one tick costs beside its replays, measured in replayed events"""
PART_LINES_MAX: Final = 400
"""after which a part ends, so that it fits into a frame"""


class Told(NamedTuple):
    """The account from a tick on, and the causes of the problems that are shown in that tick."""

    tick: int
    title: str
    lines: list[Line]
    causes: list[Json]


NOTHING: Final = Told(-1, "", [], [])


class RunAccount:
    """Nothing is replayed until somebody asks. The ticks that are asked for must be annotated."""

    def __init__(self, live: LiveRun, annotations: Annotations, snapshots: Snapshots) -> None:
        self._live, self._annotations, self._snapshots = live, annotations, snapshots
        self._replays = Replays(live.machine, is_live=live.scenario.live)
        self.landmarks = Landmarks(live.scenario.protocol, live.events, annotations.beside)
        self._results: dict[tuple[Any, ...], Any] = {}
        self._finder: tuple[object, Finder] | None = None  # with what it was made of
        self._keys: dict[str, str] = {}
        self._worded: tuple[Account | None, Told] = (None, NOTHING)
        self._closed: tuple[object, list[Line]] = (None, [])  # lines, after what they tell of
        self._changes: list[Told] = [NOTHING]
        self.told_until = -1
        self.short_versions: dict[tuple[int, int], ShortVersion] = {}  # by their tick and event
        self.captions: tuple[Caption, ...] | None = None  # those that fit the run, once known
        self.caption_steps: list[CaptionStep] = []  # of the first captions

    def adopt(self, other: RunAccount, tick: int) -> None:
        """Takes over what a run knows that has the same interventions before that tick."""
        mine, theirs = self._live.scenario, other._live.scenario
        if mine.live or mine.until == theirs.until:  # else a replay depends on the last tick
            self._replays = other._replays
            self.landmarks.adopt(other.landmarks, tick)
            self._results = {key: one for key, one in other._results.items() if key[0] < tick}
            self._changes = [NOTHING, *(one for one in other._changes[1:] if one.tick < tick)]
            self.short_versions = {
                key: short for key, short in other.short_versions.items() if key[0] < tick
            }
            self.told_until = max(min(other.told_until, tick - 1), -1)

    def facts(self, tick: int) -> Account:
        """The records at the end of that tick."""
        return self._ready(tick, inf).account(tick)

    def facts_within(self, tick: int, max_events: int) -> Account | None:
        """The same, or None after replaying about `max_events` events. The next call goes on."""
        with suppress(TurnOver):
            return self._ready(tick, max_events, is_new_question=False).account(tick)
        return None

    def at(self, tick: int) -> Told:
        """The title and the lines at the end of that tick."""
        return self._words(self.facts(tick))._replace(tick=tick)

    def causes(self, seq: int, tick: int) -> Json:
        """Of the problem that is shown after this event, which is in that tick."""
        entries = (one for one in reversed(self._annotations.journal) if one.seq <= seq)
        shown = next(one for one in entries if isinstance(one, Shown))
        return self._causes(shown, self._ready(tick, inf).causes(shown, tick))

    def harm_began(self, tick: int) -> Shown | None:
        """Finds where the Broken, Lost or Inconsistent has begun that is shown after this tick.

        A liveness property that a run has not reached by its end is no such harm.
        """
        journal = self._annotations.journal
        found: Shown | None = None
        for place in reversed(range(bisect_right(journal, tick, key=lambda entry: entry.at))):
            if not isinstance(shown := journal[place], Shown):
                continue
            question = shown.question
            if question is None or question.problem.word in BLOCKED or question.is_at_end:
                break
            if found and found.question and found.question.problem.name != question.problem.name:
                break
            found = shown
        return found

    def named_in(self, first: int, last: int) -> list[Named]:
        """Lists where the sentence of a lasting problem names new subjects in these ticks."""
        named = self._annotations.named
        start, stop = (bisect_left(named, at, key=lambda one: one.at) for at in (first, last + 1))
        return named[start:stop]

    def harm_onset(self, began: Shown) -> HarmOnset:
        """Adds the causes, as the account names them at the end of that tick."""
        assert began.question
        finding = self._ready(began.at, inf).causes(self._shown_in(began.at)[-1], began.at)
        causes = {place + 1: finding.faults[place] for place in _named(finding)}
        return HarmOnset(began.seq, began.question.problem, causes)

    def part(self, first: int, last: int, max_events: int) -> Json:
        """The changes in these ticks, as far as replaying about `max_events` events gives."""
        if self._is_empty():
            self.told_until = max(self.told_until, last)
        elif not max_events:
            last = first - 1
        elif self.told_until < last:
            with suppress(TurnOver), collecting_rarely():
                self._tell_until(last, max_events)
        last = max(min(last, self.told_until), first - 1)
        changes: list[Json] = []
        start, stop = (bisect_left(self._changes, at, key=_tick) for at in (first, last + 1))
        for place in range(start, stop):
            if is_full(changes):
                last = changes[-1]["tick"]
                break
            changes.append(_difference(self._changes[place - 1], self._changes[place]))
        return {"first": first, "last": last, "changes": changes}

    def unchanged_at(self, tick: int) -> Json:
        """Gives a change that repeats the account, for a tick of a part that has none."""
        told = self._changes[bisect_right(self._changes, tick, key=_tick) - 1]
        return _difference(told, told._replace(tick=tick, causes=[]))

    def _is_empty(self) -> bool:
        world = self._live.world
        has_faults = not all(one.startswith("request:") for one in world.effective)
        is_simulated = world.now >= 0  # the events of a game with hidden traitors are given
        has_news = has_faults or world.undone or self._annotations.journal or self._settings
        return not (is_simulated and has_news)

    def _tell_until(self, last: int, max_events: int) -> None:
        finder = self._ready(last, max_events, is_new_question=False)
        while (tick := finder.next_tick(self.told_until)) is not None and tick <= last:
            if self._replays.allowance <= 0:
                return
            self._tell(finder, tick)
        self.told_until = last

    def _tell(self, finder: Finder, tick: int) -> None:
        before = self._changes[-1]
        causes = [self._causes(one, finder.causes(one, tick)) for one in self._shown_in(tick)]
        told = self._words(finder.account(tick))._replace(tick=tick, causes=causes)
        is_known = all(one in before.causes for one in causes)
        if not is_known or (told.title, told.lines) != (before.title, before.lines):
            self._changes.append(told)
        self.told_until = tick
        self._replays.allowance -= TICK_COST_EVENTS
        self._replays.trim(has_problem=bool(causes))

    def _shown_in(self, tick: int) -> list[Shown]:
        """The problems that begin in the tick, or else the one that lasts."""
        journal = self._annotations.journal
        stop = bisect_right(journal, tick, key=lambda one: one.at)
        entries = (one for at in reversed(range(stop)) if isinstance(one := journal[at], Shown))
        latest = next(entries, None)
        found = [latest, *takewhile(lambda one: one.at == tick, entries)] if latest else []
        return list({one.question: one for one in reversed(found) if one.question}.values())

    @cached_property
    def _settings(self) -> list[Setting]:
        return list(settings(self._live.scenario))

    def _ready(self, tick: int, allowance: float, *, is_new_question: bool = True) -> Finder:
        scenario, world, journal = self._live.scenario, self._live.world, self._annotations.journal
        marks = self.landmarks
        marks.read(tick)
        basis = len(world.effective), len(world.undone), len(journal), len(marks.timeouts)
        if self._finder is None or self._finder[0] != basis:
            begun = world.effective | dict(world.undone)
            known = started(scenario, begun)
            run = Variant(scenario, {str(one): one for one in scenario.do})
            source = Source(
                run, self._settings, known, journal, self._snapshots, self._replays, marks
            )
            self._finder = basis, Finder(source, self._results)
            moments = fault_moments(scenario, begun)
            made: list[RunFault] = [*self._settings, *incidents(known, world.now)]
            # In the keys of released links, timings count as faults do.
            self._keys = {link_parts(o)[0]: f"{o.onset.tick}n{n}" for n, o in enumerate(made, 1)}
            self._keys |= {one.setting or str(one.parts[0]): one.key for one in moments}
        if is_new_question:
            self._replays.trim(has_problem=True)
        self._replays.allowance, self._replays.onsets = allowance, self._finder[1].onsets
        return self._finder[1]

    def _words(self, account: Account) -> Told:
        if account != self._worded[0]:
            title = title_of(self._live.scenario.protocol, account)
            closed, latest = account.groups[:-1], account.groups[-1:]
            if (basis := (closed, account.faults)) != self._closed[0]:
                self._closed = basis, list(self._lines(account, closed))
            lines = [*self._closed[1], *self._lines(account, latest)]
            timings = (self._keyed(timing_line(self._live.scenario, o), o) for o in account.timings)
            lines = list(merge(lines, timings, key=lambda one: (one.tick, one.seq)))
            self._worded = account, Told(0, title, lines, [])
        return self._worded[1]

    def _lines(self, account: Account, groups: Iterable[Group]) -> Iterator[Line]:
        for group in groups:
            for line in group_lines(self._live.scenario, account, group):
                yield self._keyed(line, account.faults[line.number - 1]) if line.number else line

    def _keyed(self, line: Line, subject: RunFault) -> Line:
        """With the key under which released links hold a note on it."""
        return line._replace(key=self._keys[link_parts(subject)[0]])

    def _causes(self, shown: Shown, finding: Finding) -> Json:
        assert shown.question
        scenario, word = self._live.scenario, shown.question.problem.word
        return {
            "asked": shown.question.asked,
            "tried": finding.tried,
            "faults": [link_parts(finding.faults[one]) for one in _named(finding)],
            "text": causes_by_name(scenario, finding, word),
            "parts": list(cause_line(scenario.protocol, finding, word)),
            "way_out": way_out(scenario.protocol, finding, word, shown.way_out),
        }


def _named(finding: Finding) -> Iterable[int]:
    if finding.tried == "none":
        return [n for n, fault in enumerate(finding.faults) if fault.onset.tick <= finding.at]
    return finding.causes or finding.involved


def _tick(told: Told) -> int:
    return told.tick


def is_full(changes: list[Json]) -> bool:
    """Whether a part with these changes takes no more."""
    return sum(1 + len(one["lines"]) for one in changes) > PART_LINES_MAX


def _difference(before: Told, told: Told) -> Json:
    keep = sum(takewhile(bool, map(eq, before.lines, told.lines)))
    return told._asdict() | {"keep": keep, "lines": [*map(line_json, told.lines[keep:])]}


def line_json(line: Line) -> Json:
    """As the page gets it."""
    label = REPAIR_LABELS.get(line.repair.partition(":")[0])
    repair = label and {"label": label, "do": [line.repair]}
    made: Json = line._asdict() | {"changes": list(line.changes), "repair": repair}
    optional = {key: made.pop(key) for key in ("is_over", "is_unexpected", "warning")}
    optional["parts"] = list(made.pop("parts"))
    return made | {key: value for key, value in optional.items() if value}
