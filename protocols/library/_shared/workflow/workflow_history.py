"""The history of a workflow, and the replay that finds the workflow's next command.

The code of a workflow is a generator. It yields a request, for an activity or a timer, and receives
the event that answers the request. The generator itself is never stored. Stored is the history: an
append-only list of the commands that the code has issued, and of their results.

After each new event, `replay` runs the code again from its first line. The history answers the
requests that are already finished. The first request without an answer in the history is the next
command. Any machine that has the history can therefore continue a workflow after a crash. The code
must be deterministic: if a replay issues other commands than the history shows, `replay` reports
the difference instead of a next command.

The worker calls `replay` and stores nothing. The server stores the history and changes it with
`opened`, `happened`, `completed` and `abandoned`; it does not run the code of the workflow.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator, Sequence
from enum import StrEnum
from itertools import takewhile, zip_longest
from typing import Final, NamedTuple


class Kind(StrEnum):
    """The types of events in a history, named as in Temporal."""

    STARTED = "WorkflowExecutionStarted"
    SIGNALED = "WorkflowExecutionSignaled"
    COMPLETED = "WorkflowExecutionCompleted"
    TASK_SCHEDULED = "WorkflowTaskScheduled"
    TASK_STARTED = "WorkflowTaskStarted"
    TASK_COMPLETED = "WorkflowTaskCompleted"
    TASK_TIMED_OUT = "WorkflowTaskTimedOut"
    TASK_FAILED = "WorkflowTaskFailed"
    ACTIVITY_SCHEDULED = "ActivityTaskScheduled"
    ACTIVITY_STARTED = "ActivityTaskStarted"
    ACTIVITY_COMPLETED = "ActivityTaskCompleted"
    ACTIVITY_FAILED = "ActivityTaskFailed"
    ACTIVITY_TIMED_OUT = "ActivityTaskTimedOut"
    TIMER_STARTED = "TimerStarted"
    TIMER_FIRED = "TimerFired"
    TIMER_CANCELED = "TimerCanceled"


COMMANDS: Final = (
    Kind.ACTIVITY_SCHEDULED, Kind.TIMER_STARTED, Kind.TIMER_CANCELED, Kind.COMPLETED,
)  # fmt: skip
CLOSED: Final = (Kind.ACTIVITY_COMPLETED, Kind.ACTIVITY_FAILED, Kind.ACTIVITY_TIMED_OUT)


class HistoryEvent(NamedTuple):
    """One event. `name` is the name of the activity, the timer or the signal.

    An activity has a single Started event, however many attempts it took. The event is recorded
    together with the closing event. `attempt` is the number of the last attempt, and `detail` the
    error of the attempt before it. `ticks` is the duration of a timer.
    """

    kind: Kind
    name: str = ""
    attempt: int = 0
    detail: str = ""
    ticks: int = 0

    def __str__(self) -> str:
        """The event as the list of events on the screen shows it."""
        tried = f"attempt {self.attempt}" if self.attempt else ""
        waits = f"{self.ticks} ticks" if self.ticks else ""
        more = ", ".join(part for part in (tried, waits, self.detail) if part)
        return " ".join(part for part in (self.kind, self.name, more and f"({more})") if part)

    def body(self) -> str:
        """The event in JSON."""
        return str(self)

    @property
    def ok(self) -> bool:
        """False for an activity that has failed or timed out."""
        return self.kind not in (Kind.ACTIVITY_FAILED, Kind.ACTIVITY_TIMED_OUT)


History = Sequence[HistoryEvent]


class Activity(NamedTuple):
    """Requests an activity; the answer is its closing event, after all attempts."""

    name: str


class Timer(NamedTuple):
    """Requests a timer; the answer is its Fired event, or an earlier signal named in `until`."""

    name: str
    ticks: int
    until: tuple[str, ...] = ()


Ask = Activity | Timer
Code = Generator[Ask, HistoryEvent, str]
Program = Callable[[Sequence[str]], Code]  # the argument: names of the signals received so far


class Replay(NamedTuple):
    """The next commands, the request that the code waits for, or why the replay has failed."""

    commands: tuple[HistoryEvent, ...]
    waiting: str = ""
    problem: str = ""


def replay(program: Program, history: History) -> Replay:
    """Runs the code from its first line against the history, and returns the next commands.

    A command is the event that the server will record for it. For each completed workflow task, the
    code sees only the events that it saw in that task. Deterministic code therefore issues the
    recorded commands again; any other command means that the code has changed.
    """
    player = _Player(program)
    for seen, begin, recorded in _tasks(history):
        asked = player.advance(history[:seen])
        for number, (was, now) in enumerate(zip_longest(recorded, asked), begin + 1):
            if was is None or now is None or was[:2] != now[:2]:
                return Replay((), "", _mismatch(number, was, now))
    commands = () if result(history) else tuple(player.advance(history))
    return Replay(commands, player.waiting.name if player.waiting else "")


def _mismatch(number: int, was: HistoryEvent | None, now: HistoryEvent | None) -> str:
    had = f"event {number} of the history is {was}" if was else f"the history has no event {number}"
    wants = f"asks for {now.kind} {now.name}".strip() if now else "asks for nothing"
    return f"{had}, but the code {wants}"


def _tasks(history: History) -> Iterator[tuple[int, int, History]]:
    """For each completed workflow task: how many events it saw, and the place and list of its
    commands."""
    seen = 0
    for place, event in enumerate(history):
        if event.kind is Kind.TASK_STARTED:
            seen = place
        elif event.kind is Kind.TASK_COMPLETED:
            rest = history[place + 1 :]
            yield seen, place + 1, tuple(takewhile(lambda one: one.kind in COMMANDS, rest))


class _Player:
    """The code of a workflow during a replay."""

    def __init__(self, program: Program) -> None:
        self.signals: list[str] = []
        self.code = program(self.signals)
        self.waiting: Ask | None = None
        self.since = 0  # the answer to the current request is at this place of the history or later
        self.unread = 0  # signals before this place have already ended an earlier wait
        self.running = False  # whether the requested timer was started: a signal may come first
        self.over = False

    def advance(self, seen: History) -> list[HistoryEvent]:
        """Continues the code while `seen` has answers, and returns the commands that it issues."""
        self.signals[:] = [event.name for event in seen if event.kind is Kind.SIGNALED]
        commands: list[HistoryEvent] = []
        answer = self._answer(seen) if self.waiting else None
        while not self.over and (answer or not self.waiting):
            commands += self._canceled(answer, seen)
            commands += self._ask(answer, seen)
            answer = self._answer(seen)
        return commands

    def _ask(self, answer: HistoryEvent | None, seen: History) -> list[HistoryEvent]:
        """Continues the code up to its next request."""
        try:
            ask = self.code.send(answer) if answer else next(self.code)
        except StopIteration as end:
            self.over, self.waiting = True, None
            return [HistoryEvent(Kind.COMPLETED, detail=str(end.value))]
        self.waiting, self.since = ask, len(seen)
        self.running = isinstance(ask, Timer) and not self._answer(seen)
        if isinstance(ask, Activity):
            return [HistoryEvent(Kind.ACTIVITY_SCHEDULED, ask.name)]
        if self.running:
            return [HistoryEvent(Kind.TIMER_STARTED, ask.name, ticks=ask.ticks)]
        return []

    def _answer(self, seen: History) -> HistoryEvent | None:
        """The first event that answers the current request."""
        answers = (event for place, event in enumerate(seen) if self._answers(place, event))
        return next(answers, None)

    def _answers(self, place: int, event: HistoryEvent) -> bool:
        ask = self.waiting
        if isinstance(ask, Timer) and event.kind is Kind.SIGNALED:
            return event.name in ask.until and place >= self.unread
        if ask is None or event.name != ask.name or place < self.since:
            return False
        return event.kind in (CLOSED if isinstance(ask, Activity) else (Kind.TIMER_FIRED,))

    def _canceled(self, answer: HistoryEvent | None, seen: History) -> list[HistoryEvent]:
        """The command that cancels a timer after a signal, unless the timer has fired as well."""
        if not (isinstance(self.waiting, Timer) and answer and answer.kind is Kind.SIGNALED):
            return []
        self.unread += 1 + list(seen[self.unread :]).index(answer)
        fired = (Kind.TIMER_FIRED, self.waiting.name)
        if not self.running or any(one[:2] == fired for one in seen[self.since :]):
            return []
        return [HistoryEvent(Kind.TIMER_CANCELED, self.waiting.name)]


# --- What the server does with a history -----------------------------------------------------


def opened() -> list[HistoryEvent]:
    """The history of a new workflow, whose first workflow task has been sent to the worker."""
    return [HistoryEvent(k) for k in (Kind.STARTED, Kind.TASK_SCHEDULED, Kind.TASK_STARTED)]


def task_open(history: History) -> bool:
    """Whether a workflow task is unfinished."""
    return _last_task(history) in (Kind.TASK_SCHEDULED, Kind.TASK_STARTED)


def task_repeated(history: History) -> bool:
    """Whether the unfinished workflow task has already failed or timed out."""
    return _last_task(history) is Kind.TASK_SCHEDULED


def result(history: History) -> str:
    """The result of the workflow; an empty text while the workflow is running."""
    closing = next((one for one in history if one.kind is Kind.COMPLETED), None)
    return closing.detail if closing else ""


Pair = tuple[list[HistoryEvent], list[HistoryEvent]]  # the history, and events to add later


def happened(history: History, waiting: History, *events: HistoryEvent) -> Pair:
    """Adds new events and a workflow task for them, or keeps them until the open task ends."""
    if result(history):
        return [*history], []
    if task_open(history):
        return [*history], [*waiting, *events]
    return [*history, *events, *_task()], []


def completed(history: History, waiting: History, commands: History) -> Pair:
    """Adds the worker's commands to the history, and then the events that arrived meanwhile.

    A workflow must not end before its code has seen every event. If events are waiting, a command
    that ends the workflow is rejected, and the workflow task is repeated with these events.
    A timer that the commands cancel does not fire, even if it has expired meanwhile.
    """
    told = _told(history)
    ends = any(one.kind is Kind.COMPLETED for one in commands)
    canceled = [(Kind.TIMER_FIRED, one.name) for one in commands if one.kind is Kind.TIMER_CANCELED]
    waiting = [one for one in waiting if one[:2] not in canceled]
    if ends and waiting:
        return abandoned(told, waiting, Kind.TASK_FAILED, "UnhandledCommand")
    more = _task() if waiting else []
    return [*told, HistoryEvent(Kind.TASK_COMPLETED), *commands, *waiting, *more], []


def abandoned(history: History, waiting: History, kind: Kind, detail: str = "") -> Pair:
    """Records that a workflow task has failed or timed out; the server will send it again.

    Of several failures in a row, the history contains only the first one.
    """
    if _last_task(history) is not Kind.TASK_STARTED:
        return [*history, *waiting], []
    again = HistoryEvent(Kind.TASK_SCHEDULED)
    return [*history, HistoryEvent(kind, detail=detail), *waiting, again], []


def _task() -> list[HistoryEvent]:
    return [HistoryEvent(Kind.TASK_SCHEDULED), HistoryEvent(Kind.TASK_STARTED)]


def _last_task(history: History) -> Kind | None:
    kinds = (one.kind for one in reversed(history) if one.kind.startswith("WorkflowTask"))
    return next(kinds, None)


def _told(history: History) -> list[HistoryEvent]:
    """The Started event of a repeated workflow task is recorded only when the task succeeds."""
    told = _last_task(history) is Kind.TASK_STARTED
    return [*history] if told else [*history, HistoryEvent(Kind.TASK_STARTED)]


class Retry(NamedTuple):
    """A retry policy. `initial` is in ticks; `attempts` includes the first one, 0: no limit."""

    initial: int = 1
    coefficient: int = 2
    most: int = 100  # the longest wait, as a multiple of `initial`
    attempts: int = 0

    def delay(self, number: int) -> int:
        """The wait in ticks before retry `number`; retry 1 follows the first attempt."""
        factor = int(
            self.coefficient ** min(number - 1, 64)
        )  # keeps the power small: `most` limits it anyway
        return self.initial * min(factor, self.most)

    def allows(self, attempt: int) -> bool:
        """Whether another attempt may follow this one."""
        return not self.attempts or attempt < self.attempts
