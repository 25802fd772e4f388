"""Reads what a storyboard shows of a run that captions or notes explain, without coordinates."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from protocols.pictures.content.event_labels import Note
from protocols.pictures.content.excerpt import excerpt_of
from protocols.pictures.content.explanations import Explanations
from protocols.pictures.content.selection import Headline, count_until, headline, selected_events
from protocols.pictures.content.story import Story
from protocols.pictures.options import PictureOptions, sender_notes
from protocols.pictures.slides.storyboard_panels import chosen_view
from protocols.run import Run, caption_steps, note_steps, short_version_at
from protocols.story.captions.declared import captions_of
from protocols.story.captions.steps import CaptionStep
from protocols.story.short_version.short_version import ShortVersion
from protocols.story.words.labels import BUG_ACTS
from protocols.views.view_state import ViewState


class StepPanel(NamedTuple):
    """`story` is for the diagram of the step's events, and `ringed` are keys of groups of `state`.

    Only the last step of a scenario's author has a `verdict`.
    """

    step: CaptionStep
    story: Story
    state: ViewState | None
    ringed: tuple[str, ...]
    verdict: Headline | None


def read_step_panels(run: Run, options: PictureOptions) -> list[StepPanel]:
    """Gives a panel for each step that ends within the selection. Raises Malformed.

    There are none if the options name ticks, or a challenge, whose answer a caption may give away.
    """
    if options.panels or options.challenge or not (steps := _selected_steps(run, options)):
        return []
    usual_view = chosen_view(run, options).id
    harm = short_version_at(run, steps[-1].count)
    panels = []
    for step in steps:
        view = options.view or step.view or usual_view
        has_verdict = step.whole and not step.key
        panel = StepPanel(
            step=step,
            story=_story_of(run, step, harm),
            state=run.views_at(step.count - 1).get(view),
            ringed=step.cells if view == step.view else (),
            verdict=headline(run, PictureOptions(events=step.count)) if has_verdict else None,
        )
        panels.append(panel)
    return panels


def _selected_steps(run: Run, options: PictureOptions) -> list[CaptionStep]:
    selected, sent = selected_events(run, options), sender_notes(options)
    if not (selected and (sent.notes or captions_of(run.scenario))):
        return []
    first, last = (run.events[number].at for number in (selected[0], selected[-1]))
    first, last = options.ticks or (first, last)
    count_until(run, last)  # the selection may end within a tick, and a step needs all of it
    if sent.notes:
        made = note_steps(run, sent.declared)
        steps = [replace(one, text=sent.notes.get(one.key, one.text)) for one in made]
    else:
        steps = caption_steps(run, range(first, last + 1))
    return [step for step in steps if step.tick >= first and step.count <= selected.stop]


def _story_of(run: Run, step: CaptionStep, harm: ShortVersion | None) -> Story:
    """It has no moments, because the numbers of faults would be taken for those of steps."""
    labels: dict[int, list[Note]] = {}
    for number, note in _labels(run, step, harm):
        labels.setdefault(number, []).append(note)
    if not (drawn := {*step.events, *labels}):
        return Story()
    for number, note in _remarks(run, step, drawn):
        labels.setdefault(number, []).append(note)
    is_unmarked = harm and step.whole and harm.harm[0] != "Broken"
    explanations = Explanations(labels, ringed=harm.sides if harm and is_unmarked else ())
    excerpt = excerpt_of(run.events[: step.count], drawn, step.count)
    return Story(folds=excerpt.gaps, explanations=explanations, excerpt=excerpt)


def _remarks(run: Run, step: CaptionStep, drawn: set[int]) -> Iterator[tuple[int, Note]]:
    """Each follows the last drawn event of a node up to its own, or else the first."""
    at_nodes = sorted(number for number in drawn if run.events[number].node)
    for remark in step.remarks if at_nodes else ():
        number = max((one for one in at_nodes if one <= remark.seq), default=at_nodes[0])
        yield number, Note(remark.text, "remark")


def _labels(run: Run, step: CaptionStep, harm: ShortVersion | None) -> Iterator[tuple[int, Note]]:
    """Lists those of quorums and of the bug, by their events."""
    for number in step.quorums:
        yield number, Note(run.beside(number)["quorum"]["text"], "quorum")
    bug = harm.bug if harm else None
    if bug is not None and bug < step.count and (step.whole or run.events[bug].at >= step.start):
        yield bug, Note(BUG_ACTS, "bug")
