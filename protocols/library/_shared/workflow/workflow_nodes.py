"""The nodes around the server of durable execution: the client, the worker and the services."""

from __future__ import annotations

from typing import Any, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    Status,
    Waits,
    durable,
    quantity,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services.idempotence_reason import ONCE
from protocols.services.plain_names import plain_name

from . import workflow_history
from .workflow_messages import (
    BEATS,
    NEVER_DONE,
    ONE_RUN,
    PART_TICKS,
    RECORDED,
    REFUSED,
    REPLAYED,
    SAME,
    ActivityCompleted,
    ActivityFailed,
    ActivityTask,
    Heartbeat,
    StartWorkflow,
    TaskCompleted,
    TaskFailed,
    WorkflowStarted,
    WorkflowTask,
    command_in_words,
    mismatch_in_words,
)

AGAIN: Final = 6  # ticks that the client waits for a confirmation before it repeats its order
WORK: Final = 1  # ticks between the end of an activity and the report to the server


class Client(Node[Any]):
    """The client repeats its order until the server confirms it."""

    accepted: bool = durable(False)

    @started
    @recovered
    @timeout("again", title="resend timer", countdown=True)
    def place(self) -> None:
        """{self} asks the server to process an order."""
        if self.accepted:
            self.narrate(f"{self.title} restarts and remembers that the server has the order.")
        else:
            self.send("server", StartWorkflow(), _why_place_order())
            self.set_timer("again", AGAIN, why="the order or its confirmation may get lost")

    @upon(WorkflowStarted)
    def trust(self, sender: str, answer: WorkflowStarted) -> None:
        """{self} learns that the server has recorded the order."""
        self.accepted = True
        self.cancel_timer("again", why="the server has confirmed the order")

    def waits_for(self) -> Waits | None:
        """For the confirmation; a protocol adds what its client waits for afterwards."""
        return None if self.accepted else Waits("a confirmation of the order", ("server",))


class Worker(Node[Any]):
    """The worker finds the next step of the workflow by a replay, and stores no data."""

    chips = ("code",)
    code: str = durable("original")

    @recovered
    def come_back(self) -> None:
        """{self} restarts; the server still has the history of the workflow."""

    @upon(WorkflowTask)
    def run(self, sender: str, task: WorkflowTask) -> None:
        """{self} replays {length} events to find the next step of the workflow."""
        found = workflow_history.replay(self.protocol.program(self.code), task.history)
        if found.problem:
            why = _why_not_continue(self, found.problem)
            self.narrate(why.narration)
            self.send(sender, TaskFailed(task.task, found.problem), why)
            return
        names = (f"{one.name or one.detail}" for one in found.commands)
        done = TaskCompleted(task.task, ", ".join(names) or "nothing", found.commands)
        self.send(sender, done, _why_next_step(task, found))

    def shown_as(self) -> Status:
        return Status("stateless", "" if self.code == "original" else f"{self.code} code")


class Service(Node[Any]):
    """A service runs activities, and runs each activity with an idempotency key only once."""

    display: ClassVar[dict[str, str]] = {"known": "list"}
    known: dict[str, str] = durable({})  # idempotency key -> result of the activity
    refusing: bool = durable(False)
    broken: int = durable(0)
    doing: ActivityTask | None = None
    pieces: int = 0
    reports: list[Message] = []

    @request("Refuse all orders")
    def refuse(self) -> None:
        """{self} will refuse every order from now on."""
        self.refusing = True

    @request("Fail the next attempts", times=("1", "2", "3", "9"))
    def break_down(self, times: str) -> None:
        """{self} will fail its next attempts."""
        attempts = "attempt" if times == "1" else f"{times} attempts"
        self.narrate(f"{self.title} will fail its next {attempts}.")
        self.broken = int(times)

    def act(self, activity: str) -> str | None:
        """Runs the activity: changes the data of the service, and may return a result."""
        raise NotImplementedError

    def effects(self) -> Status:
        """What its activities have done so far: “charged”, “shipped twice”."""
        raise NotImplementedError

    def shown_as(self) -> Status:
        """The progress of a long activity; otherwise its effects, and why the next one may fail."""
        if self.doing:
            parts = self.protocol.parts_of(self.doing.activity)
            return Status("working", f"part {self.pieces + 1} of {parts}", colour=colour_of(self))
        status = self.effects()
        if self.broken or self.refusing:
            status = status._replace(detail="failing" if self.broken else "refusing")
        return status._replace(colour=colour_of(self)) if status.filled else status

    @upon(ActivityTask)
    def work(self, sender: str, task: ActivityTask) -> None:
        """{self} runs the activity {activity}."""
        activity = task.activity
        if task.key and task.key in self.known:
            self.because(_why_report_stored_result(self, task))
            self._report(ActivityCompleted(task.activity, task.attempt, self.known[task.key]))
        elif self.broken:
            self.broken -= 1
            self.narrate(f"{self.title} tries to run the activity {activity}, but fails.")
            self._report(ActivityFailed(task.activity, task.attempt, "broken", True))
        elif self.refusing and task.activity not in self.protocol.undoes:
            self.doing, self.pieces = None, 0
            self.narrate(f"{self.title} refuses to run the activity {activity}.")
            self._report(ActivityFailed(task.activity, task.attempt, REFUSED, False))
        elif self.protocol.parts_of(task.activity) > 1:
            self.doing, self.pieces = task, max(task.progress, self.pieces)
            self.narrate(f"{self.title} starts to work on part {self.pieces + 1} of {activity}.")
            self._next_part(activity)
        else:
            self._do(task)

    def _next_part(self, activity: str) -> None:
        self.set_timer("piece", PART_TICKS, why=_why_work(activity))

    @timeout("piece", title="work timer")
    def go_on(self) -> None:
        """{self} finishes a part of its activity."""
        task = self.doing
        if task is None:  # a later attempt was refused
            self.narrate(f"{self.title} has no activity to continue.")
            return
        self.pieces += 1
        self.narrate(f"{self.title} finishes part {self.pieces} of {task.activity}.")
        if task.key in self.known:  # the activity has been compensated meanwhile
            self.doing, self.pieces = None, 0
        elif self.pieces < self.protocol.parts_of(task.activity):
            beat = Heartbeat(task.activity, task.attempt, self.pieces)
            self.send("server", beat, _why_heartbeat(self, task.activity))
            self._next_part(task.activity)
        else:
            self.doing, self.pieces = None, 0
            self._do(task)

    @timeout("report", title="reporting timer")
    def tell(self) -> None:
        """{self} reports the end of its activity to the server."""
        reports, self.reports = self.reports, []
        for report in reports:
            self.send(
                "server", report, f"the server waits for a report from {self.title}", RECORDED
            )

    def _do(self, task: ActivityTask) -> None:
        """Runs the activity and stores its key in one transaction.

        A compensation may arrive before the activity that it undoes. The service then stores the
        key of that activity as well, so that the activity is not run afterwards.
        """
        undone = self.protocol.undoes.get(task.activity)
        step = task.key.replace(task.activity, undone) if undone else ""
        if task.key and step and step not in self.known:
            self.because(_why_undo_nothing(self, undone))
            result = self.known[step] = NEVER_DONE
        else:
            result = self.act(task.activity) or ""
        if task.key:
            self.known[task.key] = result
        self._report(ActivityCompleted(task.activity, task.attempt, result))

    def _report(self, report: Message) -> None:
        self.reports.append(report)
        self.set_timer("report", WORK, why=f"{self.title} must report the end of the activity")


def colour_of(service: Service) -> str:
    """Colour stands for an activity; a service has that of its first one."""
    activities = (name for name, one in service.protocol.services.items() if one == service.id)
    return plain_name(next(activities, ""))


# Narration: the sentences for the steps above. None of them decides anything.


def _why_place_order() -> Explanation:
    why = "the server has not confirmed the order; a repeated order starts no new workflow"
    return Explanation(why, ONE_RUN)


def _why_not_continue(me: Worker, problem: str) -> Explanation:
    why = mismatch_in_words(problem)
    return Explanation(why, SAME, f"{me.title} cannot continue the workflow: {why}.")


def _why_next_step(task: WorkflowTask, found: workflow_history.Replay) -> Explanation:
    commands = " and ".join(map(command_in_words, found.commands))
    next_step = commands or f"wait for the end of {found.waiting}"
    why = f"after {task.length} events, the next step in the workflow code is: {next_step}"
    return Explanation(why, REPLAYED)


def _why_report_stored_result(me: Service, task: ActivityTask) -> Explanation:
    narration = f"{me.title} reports the stored result of {task.activity} again."
    return Explanation(f"{me.title} already has a result for the key {task.key}", ONCE, narration)


def _why_work(activity: str) -> str:
    return f"one part of {activity} takes {quantity(PART_TICKS, 'tick')}"


def _why_heartbeat(me: Service, activity: str) -> Explanation:
    why = f"the server must learn that {me.title} is still working on {activity}"
    return Explanation(why, BEATS)


def _why_undo_nothing(me: Service, activity: str) -> Explanation:
    why = f"{me.title} has never run {activity}, and will ignore later requests for it"
    narration = f"{me.title} has nothing to undo, because it has never run {activity}."
    return Explanation(why, ONCE, narration)
