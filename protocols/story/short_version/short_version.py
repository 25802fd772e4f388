"""The short version of one harm. ShortVersion in playground/runs/wire/ is its JSON."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.scenario.intervention import Twin
from protocols.kernel.scenario.scenario import Scenario
from protocols.story.bug.bug_step import bug_step
from protocols.story.facts.faults import RunFault, Setting
from protocols.story.readers.muted import muted
from protocols.story.readers.situation import ProblemKey
from protocols.story.short_version.dependencies import Dependencies, Link, Window
from protocols.story.short_version.ends import harm_of, where_it_acts
from protocols.story.short_version.selection import round_starts, selected_events, with_later_steps

WINDOW_EVENTS: Final = 2_000
"""before the harm, at most; a cause before them is shown only by its own event"""
BEFORE_CAUSE_EVENTS: Final = 200
QUORUMS_MAX: Final = 3
"""labels for one harm"""


class HarmOnset(NamedTuple):
    """A Broken, Lost or Inconsistent that begins after the event `seq`; its causes by number."""

    seq: int
    problem: ProblemKey
    causes: Mapping[int, RunFault]

    @property
    def first_event(self) -> int:
        """The first one that its short version reads."""
        first_cause = min((fault.onset.event for fault in self.causes.values()), default=0)
        return max(first_cause - BEFORE_CAUSE_EVENTS, self.seq - WINDOW_EVENTS, 0)


class ShortVersion(NamedTuple):
    """Events are given by their numbers, and none comes after `seq`.

    `harm` is the `name` of the problem. `events` are those to draw, with the send and the end of
    each message; a run with a twin has none, nor has a harm whose story does not fit. `causes` has
    the number of each fault that causes the harm, with an event at which it acts. `bug` is the step
    at which the deliberate bug acts, if that is certain, and `without_bug` says what the correct
    handler does there. The steps in `quorums` get the label of their quorum.
    """

    seq: int
    harm: tuple[str, ...]
    events: tuple[int, ...]
    causes: tuple[tuple[int, int], ...]
    sides: tuple[int, ...]
    bug: int | None
    quorums: tuple[int, ...]
    without_bug: str = ""


def short_version(scenario: Scenario, window: Window, onset: HarmOnset) -> ShortVersion:
    """Chooses the events. The window goes from `onset.first_event` to `onset.seq`."""
    graph = Dependencies(window)
    sides, violation = harm_of(graph, "".join(onset.problem.broken[:1]))
    made = ShortVersion(onset.seq, onset.problem.name, (), (), sides, None, ())
    if any(
        isinstance(part, Twin) and part.at <= window.events[onset.seq].at for part in scenario.do
    ):
        return made._replace(quorums=_with_quorum(graph, sides))
    with muted(type(scenario.protocol)):
        to_harm = graph.towards(sides)
        causes, bug = [], None
        for number, fault in onset.causes.items():
            found = where_it_acts(graph, scenario, fault, to_harm)
            if isinstance(fault, Setting) and fault.key == MUTATION:
                step = bug_step(scenario, onset.problem, onset.seq, window.events[onset.seq].at)
                if step and step.seq >= window.start:
                    found, bug = [step.seq], step.seq
                    made = made._replace(without_bug=step.without_bug)
            causes += [(number, seq) for seq in found if seq <= onset.seq]
        kept = selected_events(graph, [seq for _, seq in causes], sides, to_harm)
    if not kept and (causes or sides):
        quorums = _with_quorum(graph, [*([] if bug is None else [bug]), *sides])
        return made._replace(causes=tuple(causes), bug=bug, quorums=quorums)
    kept |= _marks_at_sides(graph, sides) | _equal_marks(graph, kept) | round_starts(graph, kept)
    if violation is not None:
        kept.add(violation)
    deciding = [*([] if bug is None else [bug]), *sides, *_counting_lies(graph, causes, to_harm)]
    quorums = _with_quorum(graph, [step for step in deciding if step in kept])
    return made._replace(events=tuple(sorted(kept)), causes=tuple(causes), bug=bug, quorums=quorums)


def with_subjects(short: ShortVersion, window: Window, subjects: Sequence[str]) -> ShortVersion:
    """Adds the last changes of the subjects that the verdict begins to name as the window ends."""
    graph = Dependencies(window)
    kept = with_later_steps(graph, set(short.events), graph.last_changes(subjects))
    if kept == set(short.events):
        return short
    kept |= round_starts(graph, kept)
    return short._replace(seq=window.stop - 1, events=tuple(sorted(kept)))


def _with_quorum(graph: Dependencies, steps: Sequence[int]) -> tuple[int, ...]:
    """Takes the first of the steps that have different quorums."""
    found: dict[str, int] = {}
    for step in steps:
        if step in graph.steps and (quorum := graph.window.beside(step).get("quorum")):
            found.setdefault(quorum["text"], step)
    return tuple(sorted(list(found.values())[:QUORUMS_MAX]))


def _counting_lies(
    graph: Dependencies, causes: Sequence[tuple[int, int]], to_harm: Mapping[int, Link]
) -> list[int]:
    """Finds the deciding steps that have counted one of the lies."""
    lies = {seq for _, seq in causes if graph.events[seq].honest}
    deciding = [step for step in to_harm if lies and "quorum" in graph.window.beside(step)]
    return [step for step in deciding if lies.intersection(graph.counted(step))]


def _equal_marks(graph: Dependencies, kept: set[int]) -> set[int]:
    """Finds the steps that share a tick and a label with a shown step, and so one text."""
    steps = defaultdict(set)
    for seq in graph.labelled:
        for mark in graph.window.beside(seq).get("marks", ()):
            if mark["seq"] == seq and not mark.get("broken"):
                steps[graph.events[seq].at, mark.get("label")].add(seq)
    return {seq for equal in steps.values() if equal & kept for seq in equal}


def _marks_at_sides(graph: Dependencies, sides: Sequence[int]) -> set[int]:
    """Finds the labelled steps of a side's node in its tick, where the page may draw its cell."""
    events = graph.events
    places = {(events[side].at, events[side].node) for side in sides}
    return {seq for seq in graph.labelled if (events[seq].at, events[seq].node) in places}
