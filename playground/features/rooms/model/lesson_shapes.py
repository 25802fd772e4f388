"""The shapes of a prepared lesson in the frames of a room's socket."""

from __future__ import annotations

from typing import Annotated, Any

from msgspec import Meta, Struct

from playground.runs.wire.frames import Count, Text
from protocols.teaching.lessons.shapes import LessonExercise, LessonSpan

Index = Annotated[int, Meta(ge=0)]
LessonKey = Annotated[str, Meta(pattern=r"\A([0-9a-f]{16})?\Z")]


class LessonPosition(Struct, frozen=True):
    """Where a class is in the stored lesson `key`, which has so many `steps`.

    `step` counts from 1; 0 is the introduction, and the table of results follows the last step.
    `since`: the revision that began the step, and so the number of its question. `hints`: how many
    the class sees. `explained`: the class sees the answer or the solution, and the explanation.
    """

    key: str
    steps: int
    since: int
    step: int = 0
    hints: int = 0
    explained: bool = False


class RoomMoment(Struct, forbid_unknown_fields=True, frozen=True):
    """A run after `count` events; null is its end. `found`: it is a student's solution."""

    scenario: Text
    count: Count | None = None
    found: bool = False


class RoomDisclose(Struct, forbid_unknown_fields=True, frozen=True):
    """Show the class more of the step that began at `since`: hints, the explanation, or a run."""

    since: Index
    hints: Index = 0
    explained: bool = False
    moment: RoomMoment | None = None


class RoomSolve(Struct, forbid_unknown_fields=True, frozen=True):
    """My attempt at the task of the step that began at `since`. An exercise has no scenario."""

    since: Index
    scenario: Text = ""


class RoomVerdict(Struct, frozen=True):
    """Whether an attempt solves the task. If so, it is stored."""

    id: str
    since: int
    scenario: str
    solved: bool


class RoomTask(Struct, frozen=True):
    """A task without the faults that solve it: the run to change, and how often each fault is
    allowed. A task that changes `parameters` has a `button` with this label, which sets them.
    """

    label: str
    scenario: str
    allowed: dict[str, int]
    parameters: dict[str, str] = {}
    button: str = ""


class RoomResult(Struct, frozen=True):
    """A row of the table of results. A question has its `answer` (empty if it has none) and, for
    both rounds, the `right` and all `votes`. A task has the number who `solved` it. A
    `withdrawn` question has neither an answer nor right votes.
    """

    text: str
    answer: str = ""
    right: list[int] = []
    votes: list[int] = []
    solved: int | None = None
    withdrawn: bool = False


class RoomTeaching(Struct, frozen=True):
    """What only hosts know of a step. `titles`: of all steps. `hints`: how many there are.

    `runs`: further runs to show, by label. `task_link`: for /learn/solve. `found`: the shortest of
    the students' solutions.
    """

    titles: list[str]
    notes: str = ""
    answer: str = ""
    hints: int = 0
    has_explanation: bool = False
    runs: dict[str, RoomMoment] = {}
    task_link: str = ""
    found: RoomMoment | None = None


class RoomPage(Struct, frozen=True):
    """The lesson's current step, as far as you may see it. `solved`: you have solved its task.

    `versus`: for the step's run, the run to compare it with. `view`: the state view that the step
    names, if any. `sees`: for the step's run, the node whose view is shown. `picture`: for the
    step's run, its close-up as in LessonStep.
    """

    id: str
    position: LessonPosition
    title: str
    text: list[list[LessonSpan]] = []
    hints: list[list[LessonSpan]] = []
    explanation: list[list[LessonSpan]] = []
    versus: dict[str, str] = {}
    sees: dict[str, str] = {}
    view: str = ""
    picture: dict[str, dict[str, Any]] = {}
    task: RoomTask | None = None
    exercise: LessonExercise | None = None
    solved: bool = False
    results: list[RoomResult] | None = None
    teaching: RoomTeaching | None = None
