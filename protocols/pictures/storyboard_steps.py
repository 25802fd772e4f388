"""Reads what a storyboard shows of a scenario that its author explains, without coordinates."""

from __future__ import annotations

from collections.abc import Iterator
from math import inf
from typing import NamedTuple

from protocols.pictures.event_labels import Note
from protocols.pictures.excerpt import excerpt_of
from protocols.pictures.explanations import Explanations
from protocols.pictures.options import PictureOptions, sender_notes
from protocols.pictures.selection import Headline, count_until, headline, selected_events
from protocols.pictures.story import Moment, Story, read_story
from protocols.pictures.storyboard_panels import chosen_view
from protocols.run import Run, caption_steps, short_version_at
from protocols.story.captions.declared import captions_of
from protocols.story.captions.steps import CaptionStep
from protocols.story.short_version.short_version import ShortVersion
from protocols.story.words.labels import BUG_ACTS
from protocols.views.view_state import ViewState


class StepPanel(NamedTuple):
    """`story` is for the diagram of the step's events, and `ringed` are keys of groups of `state`.

    `notes` are the sender's. Only the author's last step has a `verdict`.
    """

    step: CaptionStep
    story: Story
    state: ViewState | None
    ringed: tuple[str, ...]
    notes: tuple[Moment, ...]
    verdict: Headline | None


def read_step_panels(run: Run, options: PictureOptions) -> list[StepPanel]:
    """Gives a panel for each caption that ends within the selection. Raises Malformed.

    There are none if the options name ticks, or a challenge, whose answer a caption may give away.
    """
    if options.panels or options.challenge or not (steps := _selected_steps(run, options)):
        return []
    usual_view = chosen_view(run, options).id
    harm = short_version_at(run, steps[-1].count)
    stops = read_story(run, options).stops if sender_notes(options).notes else ()
    panels, start = [], 0
    for step in steps:
        view = options.view or step.view or usual_view
        end = inf if step is steps[-1] else step.count
        is_last = step.number == step.total
        panel = StepPanel(
            step=step,
            story=_story_of(run, step, harm),
            state=run.views_at(step.count - 1).get(view),
            ringed=step.cells if view == step.view else (),
            notes=tuple(one for one in stops if one.note and start <= one.seq < end),
            verdict=headline(run, PictureOptions(events=step.count)) if is_last else None,
        )
        panels.append(panel)
        start = step.count
    return panels


def _selected_steps(run: Run, options: PictureOptions) -> list[CaptionStep]:
    selected = selected_events(run, options)
    if not (selected and captions_of(run.scenario)):
        return []
    first, last = (run.events[number].at for number in (selected[0], selected[-1]))
    first, last = options.ticks or (first, last)
    count_until(run, last)  # the selection may end within a tick, and a step needs all of it
    steps = caption_steps(run, range(first, last + 1))
    return [step for step in steps if step.count <= selected.stop]


def _story_of(run: Run, step: CaptionStep, harm: ShortVersion | None) -> Story:
    """It has no moments, because the numbers of faults would be taken for those of steps."""
    labels: dict[int, list[Note]] = {}
    for number, note in _labels(run, step, harm):
        labels.setdefault(number, []).append(note)
    if not (drawn := {*step.events, *labels}):
        return Story()
    is_unmarked = harm and step.number == step.total and harm.harm[0] != "Broken"
    explanations = Explanations(labels, ringed=harm.sides if harm and is_unmarked else ())
    excerpt = excerpt_of(run.events[: step.count], drawn, step.count)
    return Story(folds=excerpt.gaps, explanations=explanations, excerpt=excerpt)


def _labels(run: Run, step: CaptionStep, harm: ShortVersion | None) -> Iterator[tuple[int, Note]]:
    """Lists those of quorums and of the bug, by their events."""
    is_last = step.number == step.total
    for number in step.quorums:
        yield number, Note(run.beside(number)["quorum"]["text"], "quorum")
    bug = harm.bug if harm else None
    if bug is not None and bug < step.count and (is_last or run.events[bug].at >= step.start):
        yield bug, Note(BUG_ACTS, "bug")
