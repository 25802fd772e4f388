"""The server of durable execution: stores the history and executes the workflow's commands."""

from __future__ import annotations

from typing import Any, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Lasting,
    Node,
    Status,
    Waits,
    durable,
    ghost,
    quantity,
    recovered,
    timeout,
    upon,
)

from . import workflow_history
from .workflow_history import HistoryEvent, Kind
from .workflow_messages import (
    COMMANDED,
    ENDED,
    ONE_RUN,
    REPLAYED,
    RETRIED,
    SAME,
    ActivityCompleted,
    ActivityFailed,
    ActivityTask,
    Heartbeat,
    Report,
    Signal,
    StartWorkflow,
    TaskCompleted,
    TaskFailed,
    WorkflowClosed,
    WorkflowStarted,
    WorkflowTask,
    command_in_words,
    mismatch_in_words,
)

TASK_TIMEOUT: Final = 10  # ticks that a worker has for a workflow task
IN_A_ROW: Final = 3  # attempts with a late answer; fewer can be the result of single delays


class Server(Node[Any]):
    """The server stores the history of the workflow, assigns tasks, and repeats failed tasks."""

    chips = ("result",)
    display: ClassVar[dict[str, str]] = {"history": "history"}
    history: list[HistoryEvent] = durable([])
    waiting: list[HistoryEvent] = durable([])  # events to add when the open workflow task ends
    task: int = durable(0)
    pending: str | None = durable(None)
    attempt: int = durable(0)
    failure: str = durable("")
    progress: int = durable(0)
    timer: str | None = durable(None)
    result: str | None = durable(None)
    problem: str | None = durable(None)  # how the worker's code and the history differ
    # The latest workflow tasks and attempts during which the answer to an earlier one has arrived
    late_tasks: list[int] = ghost([], in_events=False)
    late_attempts: list[int] = ghost([], in_events=False)

    @upon(StartWorkflow)
    def open(self, sender: str, start: StartWorkflow) -> None:
        """{self} records the order in a new history."""
        self.send(sender, WorkflowStarted(), _why_confirm_order())
        if self.history:
            self.narrate(f"{self.title} already has the order, and starts no second workflow.")
        else:
            self.history = workflow_history.opened()
            self._send_task("the workflow has started, and the worker must find the first step")

    @upon(TaskCompleted)
    def take(self, sender: str, done: TaskCompleted) -> None:
        """{self} records the commands of the workflow code and executes them."""
        if not self._is_open(done.task):
            self.because(_why_ignore_task(self, done.task))
            return
        self.problem = None
        self._end_task(*workflow_history.completed(self.history, self.waiting, done.commands))
        for command in done.commands:
            self._perform(command)
        self.because(_why_record_commands(self, done))
        if workflow_history.task_open(self.history):
            self._send_task("the history has new events that the worker has not seen yet")

    @upon(TaskFailed)
    def block(self, sender: str, failed: TaskFailed) -> None:
        """{self} records that the worker's code does not match the history."""
        if not self._is_open(failed.task):
            self.because(_why_ignore_task(self, failed.task))
            return
        self.problem = failed.problem
        what = (Kind.TASK_FAILED, failed.problem)
        self._end_task(*workflow_history.abandoned(self.history, self.waiting, *what))
        self.because(mismatch_in_words(failed.problem), SAME)
        self.set_timer("task", TASK_TIMEOUT, why="the worker may receive the right code later")

    @timeout("task", title="workflow task timeout", countdown=True)
    def give_up_task(self) -> None:
        """{self} sends the workflow task to the worker again."""
        self._end_task(*workflow_history.abandoned(self.history, self.waiting, Kind.TASK_TIMED_OUT))
        self._send_task(_why_repeat_task(self))

    @upon(ActivityCompleted)
    def complete(self, sender: str, done: ActivityCompleted) -> None:
        """{self} records that the activity {activity} is finished."""
        if self._is_current(done):
            self._close(Kind.ACTIVITY_COMPLETED, done.result)
        else:
            self.because(_why_ignore_report(self, done))

    @upon(ActivityFailed)
    def fail(self, sender: str, failed: ActivityFailed) -> None:
        """{self} learns that attempt {attempt} of {activity} has failed ({error})."""
        if self._is_current(failed):
            self._attempt_over(failed.error, Kind.ACTIVITY_FAILED, retryable=failed.retryable)
        else:
            self.because(_why_ignore_report(self, failed))

    @timeout("attempt", title="activity timeout", countdown=True)
    @timeout("heartbeat", title="heartbeat timeout", countdown=True)
    def time_out_attempt(self) -> None:
        """{self} stops waiting for an attempt."""
        self.narrate(f"{self.title} stops waiting for attempt {self.attempt} of {self.pending}.")
        self._attempt_over("no answer in time", Kind.ACTIVITY_TIMED_OUT, retryable=True)

    @upon(Heartbeat)
    def alive(self, sender: str, beat: Heartbeat) -> None:
        """{self} learns that part {progress} of {activity} is finished."""
        if self._is_current(beat):
            self.progress = beat.progress
            silent = self.protocol.patience(beat.activity)[1]
            self._watch_heartbeat(beat.activity, silent)
        else:
            self.because(_why_ignore_report(self, beat))

    @upon(Signal)
    def signal(self, sender: str, signal: Signal) -> None:
        """{self} records the signal “{name}”."""
        if self.history and not self.result:
            self._record(HistoryEvent(Kind.SIGNALED, signal.name))
        else:
            self.because(_why_ignore(self, "no workflow is running"))

    @timeout("timer", title="workflow timer", countdown=True)
    def fire_timer(self) -> None:
        """{self} records that a timer of the workflow has fired."""
        fired, self.timer = self.timer or "", None
        self.because(_why_timer_fired(self, fired))
        self._record(HistoryEvent(Kind.TIMER_FIRED, fired))

    @timeout("retry", title="retry timer", countdown=True)
    def try_again(self) -> None:
        """{self} starts attempt {attempt} of {pending}."""
        self._try()

    @recovered
    def resume(self) -> None:
        """{self} restarts and reads the history of the workflow from its disk."""
        if workflow_history.task_open(self.history):
            self.set_timer("task", TASK_TIMEOUT, why=_why_watch_task_again(self))
        # The disk does not show whether the backoff before a retry had ended. If it had, this task
        # is a duplicate, and a service runs an activity only once for each idempotency key.
        if self.pending and self.attempt > 1:
            self._try()
        elif self.pending:
            self._watch(self.pending)
        if self.timer:
            started = next(e for e in reversed(self.history) if e.kind is Kind.TIMER_STARTED)
            self.set_timer("timer", started.ticks, why=_why_restart_timer(self))

    def waits_for(self) -> Waits | None:
        """For the worker, for a service, or for a timer of the workflow."""
        if workflow_history.task_open(self.history):
            return Waits(f"the worker's answer to workflow task {self.task}", ("worker",))
        if self.pending:
            what = f"the result of {self.pending}, attempt {self.attempt}"
            return Waits(what, (self.protocol.service_of(self.pending),))
        return Waits(f"the {self.timer} timer of the workflow") if self.timer else None

    def shown_as(self) -> Status:
        """A running workflow always waits for some node, so only longer waits get a bar."""
        if not self.history:
            return Status("idle")
        events = quantity(len(self.history), "event")
        if self.problem:
            return Status("blocked", events, Lasting.WAITING, "waits for matching code")
        if workflow_history.task_repeated(self.history):
            return Status("stalled", events, Lasting.WAITING, "waits for the Worker")
        if self.pending and self.attempt > 1:
            whom = self.name_of(self.protocol.service_of(self.pending))
            return Status(
                "retrying", f"attempt {self.attempt}", Lasting.WAITING, f"waits for {whom}"
            )
        if self.timer:
            return Status("waiting", events, Lasting.WAITING, f"the {self.timer} timer runs")
        return Status(self.result or "running", events)

    def order_in_words(self) -> str:
        """How far the order is, as a sentence for the result of a run."""
        if not self.history:
            return "The order has not reached the server."
        if self.result:
            return f"The order {'has' if self.result == 'expired' else 'is'} {self.result}."
        return f"The order is {'blocked by changed code' if self.problem else 'unfinished'}."

    def _perform(self, command: HistoryEvent) -> None:
        """Executes a command of the workflow; a rejected end is not in the history."""
        match command.kind:
            case Kind.ACTIVITY_SCHEDULED:
                self.pending, self.attempt, self.failure, self.progress = command.name, 1, "", 0
                self._try()
            case Kind.TIMER_STARTED:
                self.timer = command.name
                self.set_timer("timer", command.ticks, why=_why_start_timer(command))
            case Kind.TIMER_CANCELED:
                self.timer = None
                self.cancel_timer("timer", why=_why_cancel_timer(self, command))
            case _ if workflow_history.result(self.history):
                self.result = command.detail
                closed = WorkflowClosed(command.detail)
                self.send("customer", closed, "the worker has ended the workflow", COMMANDED)

    def _try(self) -> None:
        assert self.pending
        key = f"order-1/{self.pending}" if self.protocol.keys else ""
        task = ActivityTask(self.pending, self.attempt, key, self.progress)
        self.send(self.protocol.service_of(task.activity), task, _why_attempt(self))
        self._watch(self.pending)

    def _watch(self, activity: str) -> None:
        longest, silent = self.protocol.patience(activity)
        self.set_timer("attempt", longest, why=_why_limit_attempt(activity, longest))
        if silent:
            self._watch_heartbeat(activity, silent)

    def _watch_heartbeat(self, activity: str, silent: int) -> None:
        self.set_timer("heartbeat", silent, why=_why_expect_heartbeat(activity, silent))

    def _attempt_over(self, error: str, kind: Kind, *, retryable: bool) -> None:
        assert self.pending
        policy = self.protocol.retry(self.pending)
        if not retryable or not policy.allows(self.attempt):
            self.because(_why_not_retry(self, error))
            self._close(kind, error)
            return
        wait = policy.delay(self.attempt)
        self.cancel_timer("attempt", "heartbeat", why=_why_end_attempt(self, error))
        self.because(_why_retry(self, error, wait))
        self.attempt, self.failure = self.attempt + 1, error
        self.set_timer("retry", wait, why=_why_back_off(self, wait))

    def _close(self, kind: Kind, detail: str = "") -> None:
        """Ends the activity; the history gets two events, however many attempts there were."""
        name, self.pending = self.pending or "", None
        self.cancel_timer("attempt", "heartbeat", "retry", why=f"the activity {name} has ended")
        began = HistoryEvent(Kind.ACTIVITY_STARTED, name, self.attempt, self.failure)
        self._record(began, HistoryEvent(kind, name, detail=detail))

    def _record(self, *events: HistoryEvent) -> None:
        busy = workflow_history.task_open(self.history)
        self.history, self.waiting = workflow_history.happened(self.history, self.waiting, *events)
        if not busy:
            self._send_task(_why_find_next_step(events[-1]))

    def _end_task(self, history: list[HistoryEvent], waiting: list[HistoryEvent]) -> None:
        self.history, self.waiting = history, waiting
        self.cancel_timer("task", why=f"the worker has answered workflow task {self.task}")

    def _send_task(self, why: str) -> None:
        self.task += 1
        task = WorkflowTask(self.task, len(self.history), tuple(self.history))
        self.send("worker", task, why, REPLAYED)
        self.set_timer("task", TASK_TIMEOUT, why=_why_wait_for_worker())

    def _is_open(self, task: int) -> bool:
        is_open = task == self.task and workflow_history.task_open(self.history)
        if is_open:
            self.late_tasks = []
        elif workflow_history.task_repeated(self.history):
            self.late_tasks = sorted({*self.late_tasks, self.task})[-IN_A_ROW:]
        return is_open

    def _is_current(self, report: Report) -> bool:
        is_current = (report.activity, report.attempt) == (self.pending, self.attempt)
        if is_current:
            self.late_attempts = []
        elif report.activity == self.pending and not self.protocol.retry(self.pending).attempts:
            self.late_attempts = sorted({*self.late_attempts, self.attempt})[-IN_A_ROW:]
        return is_current


# Narration: the sentences for the steps above. None of them decides anything.


def _why_confirm_order() -> Explanation:
    why = "the history contains the order; a repeated order starts no new workflow"
    return Explanation(why, ONE_RUN)


def _why_record_commands(me: Server, done: TaskCompleted) -> Explanation:
    if not done.commands:
        return Explanation(narration=f"{me.title} learns that the workflow has no new command.")
    if done.commands[-1].kind is Kind.COMPLETED and not me.result:
        unseen = "the worker has not seen the newest events"
        return Explanation(narration=f"{me.title} rejects the end of the workflow: {unseen}.")
    commands = " and ".join(map(command_in_words, done.commands))
    return Explanation(narration=f"{me.title} records the next step of the workflow: {commands}.")


def _why_repeat_task(me: Server) -> str:
    if me.problem:
        return "the worker's last replay has failed, but its code may have been fixed since then"
    return f"the worker has not answered workflow task {me.task} in time"


def _why_timer_fired(me: Server, timer: str) -> Explanation:
    fired = f"the {timer} timer of the workflow has fired"
    if workflow_history.task_open(me.history):
        return Explanation(narration=f"{me.title} notes that {fired}, and waits for the worker.")
    return Explanation(narration=f"{me.title} records that {fired}.")


def _why_ignore(me: Server, why: str) -> Explanation:
    return Explanation(why, narration=f"{me.title} ignores the message, because {why}.")


def _why_ignore_task(me: Server, task: int) -> Explanation:
    return _why_ignore(me, f"workflow task {task} has already ended")


def _why_ignore_report(me: Server, report: Report) -> Explanation:
    return _why_ignore(me, f"attempt {report.attempt} of {report.activity} has already ended")


def _why_watch_task_again(me: Server) -> str:
    return f"the answer to workflow task {me.task} may have been lost"


def _why_restart_timer(me: Server) -> str:
    return f"the {me.timer} timer starts again after the restart"


def _why_start_timer(command: HistoryEvent) -> str:
    return f"the workflow code starts a timer of {quantity(command.ticks, 'tick')}"


def _why_cancel_timer(me: Server, command: HistoryEvent) -> str:
    signals = [one.name for one in me.history if one.kind is Kind.SIGNALED]
    return f"the customer's signal “{signals[-1]}” arrived before the {command.name} timer fired"


def _why_attempt(me: Server) -> Explanation:
    if me.failure:
        return Explanation(f"the previous attempt has failed ({me.failure})", RETRIED)
    why = f"the worker has asked the server to start the activity {me.pending}"
    return Explanation(why, COMMANDED)


def _why_limit_attempt(activity: str, ticks: int) -> str:
    return f"one attempt of {activity} may take at most {quantity(ticks, 'tick')}"


def _why_expect_heartbeat(activity: str, ticks: int) -> str:
    return f"the next heartbeat of {activity} must arrive within {quantity(ticks, 'tick')}"


def _why_end_attempt(me: Server, error: str) -> str:
    return f"attempt {me.attempt} of {me.pending} has failed ({error})"


def _why_not_retry(me: Server, error: str) -> Explanation:
    return Explanation(f"{_why_end_attempt(me, error)}; no further attempt is allowed", ENDED)


def _why_retry(me: Server, error: str, wait: int) -> Explanation:
    retry = f"the next attempt starts after {quantity(wait, 'tick')}"
    return Explanation(f"{_why_end_attempt(me, error)}; {retry}", RETRIED)


def _why_back_off(me: Server, wait: int) -> str:
    return f"the wait before attempt {me.attempt} of {me.pending} is {quantity(wait, 'tick')}"


def _why_find_next_step(event: HistoryEvent) -> str:
    return f"the history has the new event “{event}”, so the worker must find the next step"


def _why_wait_for_worker() -> str:
    return f"the worker has {quantity(TASK_TIMEOUT, 'tick')} to find the next step of the workflow"
