"""The state view of durable execution: the history, the latest replay, and the real effects."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Final

from protocols.kernel import FINAL, HELD, Cell, Ledger, Scene, quantity
from protocols.services.plain_names import plain_name

from ..texts.side_effect_texts import effect_cell
from .workflow_history import CLOSED, HistoryEvent, Kind, task_repeated
from .workflow_messages import (
    NEVER_DONE,
    REFUSED,
    TaskCompleted,
    TaskFailed,
    WorkflowTask,
    mismatch_in_words,
)
from .workflow_nodes import Service, colour_of
from .workflow_server import Server

# The text of the line and of its cell. The other kinds of event are routine and not shown.
_TEXTS: Final = {
    Kind.STARTED: ("Workflow", "started"),
    Kind.COMPLETED: ("Workflow ends", "{0.detail}"),
    Kind.SIGNALED: ("Signal", "{0.name}"),
    Kind.TASK_TIMED_OUT: ("Workflow task", "timed out"),
    Kind.TASK_FAILED: ("Workflow task", "failed"),
    Kind.ACTIVITY_SCHEDULED: ("{0.name}", "scheduled"),
    Kind.ACTIVITY_COMPLETED: ("{0.name}", "completed"),
    Kind.ACTIVITY_FAILED: ("{0.name}", "failed"),
    Kind.ACTIVITY_TIMED_OUT: ("{0.name}", "timed out"),
    Kind.TIMER_STARTED: ("Timer “{0.name}”", "started"),
    Kind.TIMER_FIRED: ("Timer “{0.name}”", "fired"),
    Kind.TIMER_CANCELED: ("Timer “{0.name}”", "cancelled"),
}
_DETAILS: Final = {REFUSED: "refused", NEVER_DONE: "not needed"}


def history_ledger(view: Scene, effects: Mapping[str, str]) -> Ledger:
    """The history by event number. `effects` maps the text of each total to a service's id."""
    server = view.get("server", Server)
    services = {text: view.get(one, Service) for text, one in effects.items()}
    ledger = Ledger(
        _lines(view, server),
        totals={text: effect_cell(one.effects(), colour_of(one)) for text, one in services.items()},
        headings=("history: latest event of each step", ""),
    )
    received = (one.message for one in reversed(view.received("worker")))
    task = next((one for one in received if isinstance(one, WorkflowTask)), None)
    if task is None or not server.history:  # the task may be from the other copy of a twin
        return ledger
    line = max(number for number in ledger.rows if number <= task.length)
    for *_, answer in reversed(view.sent("worker")):
        if isinstance(answer, TaskCompleted | TaskFailed) and answer.task == task.task:
            return _with_replay(ledger, line, task, answer)
    return replace(ledger, cursor=(line, f"Worker replays events 1 to {task.length}"))


def wrong_effects(
    totals: Iterable[str], counts: Iterable[int], expected: Iterable[int]
) -> dict[str, str]:
    """The cells of a violation: the totals whose count is not the expected one."""
    compared = zip(totals, counts, expected, strict=True)
    return {text: f"{count} instead of {good}" for text, count, good in compared if count != good}


def _lines(view: Scene, server: Server) -> dict[int, tuple[str, Cell]]:
    latest = {event.name: number for number, event in enumerate(server.history, 1)}
    attempts = {server.pending: server.attempt}
    attempts |= {event.name: event.attempt for event in server.history if event.attempt}
    return {
        number: (
            _timer_line(view, event)
            if event.kind is Kind.TIMER_STARTED
            else _line(event, attempts.get(event.name, 1))
        )
        for number, event in enumerate(server.history, 1)
        if event.kind in _TEXTS
        and (not event.name or event.kind is Kind.SIGNALED or latest[event.name] == number)
    }


def _timer_line(view: Scene, started: HistoryEvent) -> tuple[str, Cell]:
    """A restarted server sets the timer again, so only one without faults has a known deadline."""
    text, cell = _line(started, 1)
    note = f"for {quantity(started.ticks, 'tick')}"
    arrivals = {
        one.message.task: one.at
        for one in reversed(view.received("server"))
        if isinstance(one.message, TaskCompleted) and started in one.message.commands
    }
    # The server has ignored the answers to earlier tasks, and any duplicate of the latest answer.
    if arrivals and "server" not in view.faulty:
        note = f"due at tick {arrivals[max(arrivals)] + started.ticks}"
    return text, cell._replace(colour=started.name, note=note)


@lru_cache(256)
def _line(event: HistoryEvent, attempt: int) -> tuple[str, Cell]:
    event = event._replace(name=plain_name(event.name).replace("_", " "))
    text, word = (template.format(event) for template in _TEXTS[event.kind])
    if event.kind not in (Kind.ACTIVITY_SCHEDULED, *CLOSED):
        return text, Cell(word)
    state = FINAL if event.kind is Kind.ACTIVITY_COMPLETED else HELD
    note = f"attempt {attempt}" if attempt > 1 else ""
    return text, Cell(_DETAILS.get(event.detail, word), event.name, state, note)


def _with_replay(
    ledger: Ledger, line: int, task: WorkflowTask, answer: TaskCompleted | TaskFailed
) -> Ledger:
    """Every step has a replay; the diagram marks only one that follows an interruption."""
    if isinstance(answer, TaskFailed):
        return replace(
            ledger,
            cursor=(line, f"Replay of events 1 to {task.length} failed"),
            caption=f"The code has changed: {mismatch_in_words(answer.problem)}.",
        )
    ledger = replace(ledger, cursor=(line, f"Worker replayed events 1 to {task.length}"))
    ended = [plain_name(event.name) for event in task.history if event.kind in CLOSED]
    if not ended:
        return ledger
    names = f"“{ended[0]}”" if len(ended) == 1 else f"{len(ended)} activities"
    caption = f"{names}: taken from the history, not run again by the replay."
    if retried := next((event.name for event in task.history if event.attempt > 1), ""):
        caption = f"The replay repeats nothing, but the Server retried “{plain_name(retried)}”."
    moment = Cell("", ended[-1], FINAL, "replays and repeats no step")
    moments = {task.length: moment} if task_repeated(task.history) else {}
    return replace(ledger, caption=caption, moments=moments)
