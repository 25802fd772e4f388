"""The messages of durable execution, and the base class of the protocols that use it.

`workflow_history` contains the history and its replay, `workflow_server` the server, and
`workflow_nodes` the client, the worker and the services. A protocol that derives from
`WorkflowProtocol` decides which nodes there are.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import ClassVar, Final

from protocols.kernel import Arrow, Budget, Fault, Message, Protocol, Sending, faults, quantity
from protocols.services.plain_names import plain_name

from . import workflow_history
from .workflow_history import HistoryEvent, Kind

ONE_RUN: Final = (
    "Temporal docs, Workflow Id: with the policy REJECT_DUPLICATE, a workflow ID is used only once"
)
REPLAYED: Final = "Temporal docs, Event History: the worker replays the history and continues"
COMMANDED: Final = "Temporal docs, Event History: the server acts on the commands of the worker"
RECORDED: Final = "Temporal docs, Event History: the history records how every activity ended"
SAME: Final = "Temporal docs, Workflow Definition: every replay must issue the same commands"
BEATS: Final = "Temporal docs, Detecting Activity Failures: heartbeats report progress"
RETRIED: Final = "Temporal docs, Retry Policies: a failed activity is retried with growing delays"
ENDED: Final = (
    "Temporal docs, Retry Policies: no retry follows a refusal or the last allowed attempt"
)
REFUSED: Final = "refused"  # the only error after which the activity certainly had no effect
PART_TICKS: Final = 2  # ticks that one part of a long activity takes
NEVER_DONE: Final = "never done"  # the result of a compensation that had nothing to undo


class WorkflowProtocol(Protocol):
    """A protocol with a workflow.

    Its nodes are a customer, a server, a worker, and the services that run the activities.
    """

    keys: bool  # whether a service recognises a repeated request
    timeout: int  # the activity timeout in ticks, for an activity with one part
    undoes: ClassVar[dict[str, str]] = {}  # compensation -> the activity that it undoes
    services: ClassVar[dict[str, str]] = {}  # activity -> the ID of the node that runs it

    def program(self, code: str) -> workflow_history.Program:
        """The code of the workflow in the version `code`."""
        raise NotImplementedError

    def service_of(self, activity: str) -> str:
        """The ID of the node that runs the activity; it also runs the compensation."""
        return self.services[self.undoes.get(activity, activity)]

    def patience(self, activity: str) -> tuple[int, int]:
        """The activity timeout and the heartbeat timeout in ticks; 0: without heartbeats."""
        parts = self.parts_of(activity)
        if parts == 1:
            return self.timeout, 0
        return self.timeout + PART_TICKS * parts, self.timeout + PART_TICKS

    def retry(self, activity: str) -> workflow_history.Retry:
        """The retry policy of the activity."""
        raise NotImplementedError

    def parts_of(self, activity: str) -> int:
        """The number of parts of the activity; a heartbeat follows each part except the last."""
        return 1

    def tolerates(self) -> Budget:
        """With keys every fault that ends; without keys only delays that cause no retry."""
        if self.keys:
            free = self.faults - faults(Fault.CRASH)
            return Budget(len(self.roles), faults(Fault.CRASH), free)
        return Budget(delay=(self.timeout - 1) // 2)


def command_in_words(command: HistoryEvent) -> str:
    """A command of the workflow code in words: “run the activity Brew”."""
    match command.kind:
        case Kind.ACTIVITY_SCHEDULED:
            return f"run the activity {command.name}"
        case Kind.TIMER_STARTED:
            return f"start the {command.name} timer for {quantity(command.ticks, 'tick')}"
        case Kind.TIMER_CANCELED:
            return f"cancel the {command.name} timer"
        case _:
            return f"end the workflow with the result ‘{command.detail}’"


def mismatch_in_words(problem: str) -> str:
    """How the code and the history differ, without the names of the event types."""
    scheduled = f"{Kind.ACTIVITY_SCHEDULED} "
    return problem.replace(f"is {scheduled}", "requests the activity ").replace(
        f"asks for {scheduled}", "requests the activity "
    )


class StartWorkflow(Message, label="New order", says="Please process my order"):
    """The customer asks the server to start a workflow; a repeated request starts no second
    workflow."""


class WorkflowStarted(Message, label="recorded", says="I have recorded your order", reply=True):
    """The server confirms that the history contains the order."""


class WorkflowTask(
    Message,
    label="Task",
    says="What is the next step after these {length} events?",
):
    """The server sends the history to the worker and asks for the next command."""

    task: int
    length: int
    history: tuple[HistoryEvent, ...]

    def drawn_as(self, sending: Sending) -> Arrow:
        """A repeated task is called a replay: a Temporal worker needs none for an ordinary task."""
        arrow = super().drawn_as(sending)
        is_repeated = workflow_history.task_repeated(self.history)
        return arrow._replace(label="Replay") if is_repeated else arrow


class TaskCompleted(Message, label="next: {wants}", reply=True):
    """The worker tells the server which commands the workflow code issues next."""

    task: int
    wants: str
    commands: tuple[HistoryEvent, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The commands as an instruction: “Run the activity Brew”."""
        said = " and ".join(map(command_in_words, self.commands))
        return said[:1].upper() + said[1:] if said else "The workflow has no new command"

    def drawn_as(self, sending: Sending) -> Arrow:
        match self.commands[-1:]:
            case [HistoryEvent(kind=Kind.ACTIVITY_SCHEDULED, name=name)]:
                return Arrow("next step", plain_name(name), reply=True)
            case [HistoryEvent(kind=Kind.TIMER_STARTED)]:
                return Arrow("start a timer", reply=True)
            case [HistoryEvent(kind=Kind.COMPLETED)]:
                return Arrow("finished", reply=True)
        return super().drawn_as(sending)


class TaskFailed(
    Message, label="replay failed", reply=True, says="The code does not match the history"
):
    """The worker tells the server that a replay issues other commands than the history shows."""

    task: int
    problem: str


class ActivityTask(
    Message,
    label="{activity}, attempt {attempt}",
    tint="activity",
    says="Run the activity {activity}, attempt {attempt}",
):
    """The server asks a service to run an activity; all attempts have the same idempotency key."""

    activity: str
    attempt: int
    key: str
    progress: int

    def drawn_as(self, sending: Sending) -> Arrow:
        name = plain_name(self.activity)
        return Arrow(f"{name}, attempt {self.attempt}" if self.attempt > 1 else name, name)


class ActivityCompleted(
    Message,
    label="{activity} done",
    tint="activity",
    reply=True,
    says="The activity {activity} is finished",
):
    """A service tells the server that an activity is finished."""

    activity: str
    attempt: int
    result: str

    def drawn_as(self, sending: Sending) -> Arrow:
        label = "nothing to undo" if self.result == NEVER_DONE else "done"
        return Arrow(label, plain_name(self.activity), reply=True)


class ActivityFailed(
    Message,
    label="{activity} failed: {error}",
    tint="activity",
    reply=True,
    says="The activity {activity} has failed with the error ‘{error}’",
):
    """A service tells the server that an attempt has failed, and whether a retry can help."""

    activity: str
    attempt: int
    error: str
    retryable: bool

    def drawn_as(self, sending: Sending) -> Arrow:
        label = REFUSED if self.error == REFUSED else "failed"
        return Arrow(label, plain_name(self.activity), reply=True)


class Heartbeat(
    Message,
    label="heartbeat: part {progress} done",
    tint="activity",
    reply=True,
    says="Part {progress} of {activity} is finished",
):
    """A service tells the server which part of a long activity is finished."""

    activity: str
    attempt: int
    progress: int

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=plain_name(self.activity))


class Signal(Message, label="Signal: {name}"):
    """The customer informs the running workflow; the server records the signal in the history."""

    name: str

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Signal: {self.name.replace('_', ' ')}")


class WorkflowClosed(
    Message, label="result: {result}", reply=True, says="The result of your order is ‘{result}’"
):
    """The server tells the customer the result of the workflow."""

    result: str


MESSAGES: Final = (
    StartWorkflow, WorkflowStarted, WorkflowTask, TaskCompleted, TaskFailed, ActivityTask,
    ActivityCompleted, ActivityFailed, Heartbeat, WorkflowClosed,
)  # fmt: skip
Report = ActivityCompleted | ActivityFailed | Heartbeat
