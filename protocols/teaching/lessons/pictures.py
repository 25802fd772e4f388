"""Makes the close-ups that the steps of a lesson declare, as the notes of a link do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from protocols.frontends.stage import note_steps, step_json
from protocols.teaching.lessons.errors import mistake
from protocols.teaching.lessons.links import RunLink
from protocols.teaching.lessons.runs import Runs, moment
from protocols.teaching.lessons.shapes import LessonStep

Linked = tuple[LessonStep, RunLink]


def add_pictures(steps: Sequence[Linked], runs: Runs) -> None:
    """Sets the picture and the playhead of each step that declares one. Raises BadLesson."""
    for story in _stories([one for one in steps if one[1].note]):
        scenario = story[0][1].scenario
        notes = dict(link.note for _, link in story if link.note)
        made = {one.key: one for one in note_steps(runs.of(scenario), notes)}
        for step, link in story:
            assert link.note
            picture = made[link.note[0]]
            if picture.misfit:
                raise mistake(step["line"], picture.misfit)
            step["moment"] = moment(scenario, picture.count, link.versus, link.sees)
            step["view"] = step["view"] or picture.view.partition(":")[0]
            # A question or a task needs all arrows.
            if not (step["question"] or step["task"] or link.sees):
                step["picture"] = step_json(picture)


def _stories(steps: Sequence[Linked]) -> Iterator[list[Linked]]:
    """A picture continues those before it, up to another run or a key with another meaning."""
    story: list[Linked] = []
    for step, link in steps:
        assert link.note
        key, declared = link.note
        known = dict(one.note for _, one in story if one.note)
        if story and (
            story[0][1].scenario != link.scenario or known.get(key, declared) != declared
        ):
            yield story
            story = []
        story.append((step, link))
    if story:
        yield story
