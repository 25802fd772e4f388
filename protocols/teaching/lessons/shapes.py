"""A lesson as JSON. A paragraph is a list of spans; no text is HTML."""

from typing import Any, Literal, NotRequired, TypedDict


class LessonMoment(TypedDict):
    """A run (`slug/?query`, canonical) after `count` events; null: where the stage would open it.

    `versus` is the run to compare it with. `link` is the path that opens all this on the stage.
    With `sees`, the page shows only what that node sees.
    """

    scenario: str
    count: int | None
    versus: str | None
    link: str
    sees: NotRequired[str]


class LessonSpan(TypedDict):
    """A piece of text with at most one target.

    `node` and `message` point into the step's run. `moment` is a run to show. `href` is a path on
    this server, or an http(s) address.

    A span that `starts` something is a space. The spans after it are a line of their own, which is
    indented by `depth` levels, or a table's cell. A `block` of code keeps its lines.
    """

    text: str
    strong: NotRequired[bool]
    emphasis: NotRequired[bool]
    code: NotRequired[bool]
    block: NotRequired[bool]
    starts: NotRequired[Literal["line", "row", "cell"]]
    depth: NotRequired[int]
    node: NotRequired[str]
    message: NotRequired[str]
    moment: NotRequired[LessonMoment]
    href: NotRequired[str]


class LessonOption(TypedDict):
    """An answer, the reply to it (may be empty), and its own run if it has one."""

    text: list[LessonSpan]
    reply: list[LessonSpan]
    moment: LessonMoment | None


class LessonQuestion(TypedDict):
    """`right` is the index of the right option.

    `outcome` shows the answer, unless each option has its own run or the text alone answers.
    `action` is the label of what leads there, such as “Crash S2”; empty for playing on.
    """

    text: list[LessonSpan]
    options: list[LessonOption]
    right: int
    action: str
    outcome: LessonMoment | None


class LessonTask(TypedDict):
    """Something to do to the run `start`. `link` identifies the task, to ask for its solution.

    `goal` is to be reached with the `allowed` faults, or by changing the `parameters`. If `goal` is
    empty, the task is to give the parameters these values and to add the `interventions`. An empty
    value stands for a default that the canonical query leaves out, such as `mutation=none`.

    `button` is the label of the button that sets the `parameters`, or else makes the request that
    is the whole solution; empty if there is neither.
    """

    label: str
    button: str
    link: str
    start: LessonMoment
    goal: str
    allowed: dict[str, int]
    parameters: dict[str, str]
    interventions: list[str]


class LessonExercise(TypedDict):
    """A task that is solved on the page `/exercises/NAME/`."""

    label: str
    name: str


class LessonStep(TypedDict):
    """A `##` section, which starts at `line`. It has at most one of question, task and exercise.

    `text` lacks the question's paragraph. `explanation` is shown after the answer or the solution.

    `view` is the name of a state view or “none”. `quiet` is “show” or “hide”, for quiet messages.
    Where they are empty, the page chooses. `clocks` is “lamport”, “vector” or empty.
    `picture` is a CaptionStep without text: the close-up to show at the step's moment.
    """

    title: str
    line: int
    moment: LessonMoment
    view: str
    quiet: str
    clocks: str
    text: list[list[LessonSpan]]
    question: LessonQuestion | None
    task: LessonTask | None
    exercise: LessonExercise | None
    hints: list[list[LessonSpan]]
    explanation: list[list[LessonSpan]]
    picture: NotRequired[dict[str, Any]]


class Lesson(TypedDict):
    """A lesson with its answers, but without the teacher's notes."""

    title: str
    introduction: list[list[LessonSpan]]
    steps: list[LessonStep]


class LessonError(TypedDict):
    """A mistake in a lesson's file, or a warning. Lines count from 1."""

    line: int
    sentence: str


class LessonFile(TypedDict):
    """`notes` has the teacher's notes for each step; an empty text where there are none.

    `markdown` is the file without the notes, to pass on to students. `warnings` are for the
    teacher.
    """

    lesson: Lesson
    notes: list[str]
    markdown: str
    warnings: list[LessonError]


class SolutionStep(TypedDict):
    """One change of a task's solution, and the run with all changes so far."""

    text: str
    moment: LessonMoment
