"""Makes steps of the notes in a link. A note is a caption whose text this code need not know.

A note that declares no picture shows what it is about:

- a tick: the ticks since the note before, up to seven with events, or else the end of the run
- a fault: the fault and the first message that it affects. If that is a heartbeat or the dropped
  message itself, also the next result in the account
- a traitor: its first lie
- a deliberate bug: the event at which it acts, or else the first result
- a request: the request and its first message
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Generator, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Final, NamedTuple

from protocols.kernel.authoring.preset import Caption
from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.scenario.link_notes import (
    NOTHING_DECLARED,
    Declared,
    is_tick_key,
    tick_of_key,
)
from protocols.story.captions.extent import extent_of
from protocols.story.captions.first_effect import fault_and_effect
from protocols.story.captions.remarks import on_fields
from protocols.story.captions.steps import CaptionStep, ViewsAt, step_of
from protocols.story.short_version.dependencies import Dependencies, Window
from protocols.story.short_version.short_version import ShortVersion
from protocols.story.words.account import Line

STEP_EVENTS_MAX: Final = 4_000
"""that are read for one step, the latest ones"""
EFFECT_TICKS: Final = 200
"""after a fault, within which its first effect is looked for"""
BEFORE_TICKS: Final = 30
"""before a step or a fault, in which a message that it meets may have left"""
BEFORE_EFFECT_TICKS: Final = 2
"""whose other messages the step of a fault draws too"""
UNDECLARED_TICKS: Final = 7
UNDECLARED_ARROWS: Final = 24
"""of a step in a story that declares no picture: nobody has seen whether more would fit"""
NOT_IN_RUN: Final = "This step names a message or a cell that the run does not have there."


class Part(NamedTuple):
    """Some ticks of a run, which `window` has with their annotations."""

    window: Window
    views_at: ViewsAt
    short_version_at: Callable[[int], ShortVersion | None]


Reach = Callable[[int, int], Generator[None, None, Part]]
"""gives the part from one tick to another, and pauses while it simulates"""


class Subject(NamedTuple):
    """What a note is about. `order` is the tick and the event by which it gets its place."""

    key: str
    declared: Declared
    caption: Caption
    order: tuple[int, float]
    also: frozenset[int] = frozenset()


def declares_pictures(notes: Mapping[str, Declared]) -> bool:
    """Such notes are a story of their own. Others stand between a scenario's captions."""
    return any(one != NOTHING_DECLARED for one in notes.values())


def steps_of_notes(
    notes: Mapping[str, Declared], lines: Sequence[Line], last_tick: int, reach: Reach
) -> Generator[None, None, list[tuple[Subject, CaptionStep]]]:
    """Makes a step without text for each note, in their order. It pauses after each.

    `lines` are those of the account, and `last_tick` is the tick that the run has reached.
    """
    subjects = []
    for key, declared in notes.items():
        subjects.append((yield from _subject_of(key, declared, lines, last_tick, reach)))
    subjects.sort(key=lambda one: one.order)
    captions = [one.caption for one in subjects]
    has_whole = bool(subjects) and subjects[-1].declared.whole
    steps: list[CaptionStep] = []
    for place, subject in enumerate(subjects):
        caption = subject.caption
        is_whole = has_whole and place == len(subjects) - 1
        usual = 0 if is_whole or not place else captions[place - 1].tick
        first = min(usual if caption.start is None else caption.start, subject.order[0])
        part = yield from reach(first - BEFORE_TICKS, caption.tick)
        step = _step_in(part, captions, steps, subject, has_whole=has_whole)
        if not declares_pictures(notes) and (better := _legible(part, caption, step)) != caption:
            captions[place] = better
            step = replace(_step_in(part, captions, steps, subject, has_whole=has_whole), misfit="")
        if (tick := tick_of_key(subject.key)) > last_tick:
            said = f"This step is for tick {tick}, but the run has only reached tick {last_tick}."
            step = replace(step, misfit=said)
        steps.append(step)
        yield
    return list(zip(subjects, steps, strict=True))


def _subject_of(
    key: str, declared: Declared, lines: Sequence[Line], last_tick: int, reach: Reach
) -> Generator[None, None, Subject]:
    tick = min(tick_of_key(key), last_tick)
    start = None if declared.start is None else min(declared.start, tick)
    caption = Caption(
        tick, "", start, declared.view, declared.messages, declared.cells, declared.end,
        declared.picture,
    )  # fmt: skip
    at_tick = Subject(key, declared, caption, (tick_of_key(key), float("inf")))
    if is_tick_key(key) or declared != NOTHING_DECLARED:
        return at_tick
    part = yield from reach(tick - BEFORE_TICKS, min(tick + EFFECT_TICKS, last_tick))
    line = next((one for one in lines if one.key == key), None) or _moment(key, part.window)
    if line is None:
        return at_tick
    window = part.window._replace(
        start=max(part.window.start, line.seq - STEP_EVENTS_MAX // 4),
        stop=min(part.window.stop, line.seq + STEP_EVENTS_MAX // 2),
    )
    also = _bug_acts(line, lines, part) or fault_and_effect(Dependencies(window), line, lines)
    tick = window.events[max(also)].at
    caption = Caption(tick, "", max(tick - BEFORE_EFFECT_TICKS, 0))
    return Subject(key, declared, caption, (line.tick, line.seq), also)


def _bug_acts(line: Line, lines: Sequence[Line], part: Part) -> frozenset[int]:
    """Of the settings, the account has the deliberate bug first."""
    settings = [one for one in lines if one.sort == "fault" and not one.changes]
    if not (part.window.machine.protocol.mutation and settings[:1] == [line]):
        return frozenset()
    short = part.short_version_at(part.window.stop)
    bug = short.bug if short else None
    return frozenset([] if bug is None or bug < part.window.start else [bug])


def _moment(key: str, window: Window) -> Line | None:
    """Finds the request, the decisive step or the violation that has this key."""
    tick = tick_of_key(key)
    start = bisect_left(window.events, tick, window.start, window.stop, key=lambda one: one.at)
    for seq in takewhile(lambda seq: window.events[seq].at == tick, range(start, window.stop)):
        if (moment := window.beside(seq).get("moment")) and moment["key"] == key:
            return Line(moment["sort"], seq, tick)
    return None


def _step_in(
    part: Part,
    captions: Sequence[Caption],
    earlier: Sequence[CaptionStep],
    subject: Subject,
    *,
    has_whole: bool,
) -> CaptionStep:
    place = len(earlier)
    count = extent_of(captions, place, part.window.events, has_whole=has_whole).count
    window = part.window._replace(start=max(part.window.start, count - STEP_EVENTS_MAX), stop=count)
    is_whole = has_whole and place == len(captions) - 1
    short = part.short_version_at(count) if is_whole else None
    step, mistakes = step_of(
        captions, earlier, window, part.views_at, short, has_whole=has_whole, also=subject.also
    )
    fields = on_fields(window, step.events) if subject.declared.fields else ()
    return replace(
        step,
        key=subject.key,
        declared=subject.declared,
        remarks=tuple(sorted((*step.remarks, *fields), key=lambda remark: remark.seq)),
        misfit=NOT_IN_RUN if mistakes else "",
    )


def _legible(part: Part, caption: Caption, step: CaptionStep) -> Caption:
    """Shortens a long step. One without messages gets the last heartbeats."""
    if not any(part.window.events[seq].kind in SENDS for seq in step.events) and caption.tick:
        start = max(caption.tick - UNDECLARED_TICKS // 2, 0)
        return caption._replace(start=start, messages=f"*@{start}-{caption.tick - 1}")
    start = _fitting_start(part, step)
    return caption._replace(start=max(start, caption.start or 0)) if start > step.start else caption


def _fitting_start(part: Part, step: CaptionStep) -> int:
    """Finds the earliest tick from which the step's events are few enough."""
    events = [part.window.events[seq] for seq in step.events]
    ticks = sorted({one.at for one in events})[-UNDECLARED_TICKS - 1 :]
    sends = [one.at for one in events if one.kind in SENDS]
    if len(ticks) <= UNDECLARED_TICKS and len(sends) <= UNDECLARED_ARROWS:
        return step.start
    few = (at for at in ticks[1:] if len(sends) - bisect_left(sends, at - 1) <= UNDECLARED_ARROWS)
    return next(few, step.tick)


def merged(
    notes: Sequence[tuple[Subject, CaptionStep]], captions: Sequence[CaptionStep]
) -> list[CaptionStep]:
    """Puts each note's step among the captions, by what it is about, and numbers them all."""
    parts = [one for one in captions if not one.whole]
    places = [(one.tick, one.count - 1) for one in parts]
    slots: list[list[CaptionStep]] = [[] for _ in range(len(parts) + 1)]
    for subject, step in notes:
        slots[bisect_right(places, subject.order)].append(step)
    after = [[one, *slot] for one, slot in zip(parts, slots[1:], strict=True)]
    steps = [*slots[0], *(one for group in after for one in group), *captions[len(parts) :]]
    return [replace(one, number=at + 1, total=len(steps)) for at, one in enumerate(steps)]
