"""The phases and labels in the diagram of a protocol with the roles of `workflow_orders`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from protocols.kernel import FINAL, Cell, Message, Phase, Step, quantity
from protocols.services.plain_names import plain_name

from .workflow_history import HistoryEvent, Kind
from .workflow_messages import (
    REFUSED,
    ActivityCompleted,
    ActivityFailed,
    ActivityTask,
    Heartbeat,
    TaskCompleted,
    WorkflowProtocol,
)
from .workflow_nodes import colour_of
from .workflow_orders import Server, Service

# The arrows say what a node does after a timer whose text is empty.
_TIMERS: Final = {
    "report": "", "piece": "", "retry": "", "poll": "has no result yet",
    "again": "has no confirmation", "task": "the Worker has not answered",
}  # fmt: skip
_REQUESTS: Final = {"refuse": "starts to refuse orders", "accept_orders": "accepts orders again"}


def activity_phase(protocol: WorkflowProtocol, message: Message) -> Phase | None:
    """Each activity is a phase, from the command of the worker on. Compensations share one."""
    match message:
        case TaskCompleted(commands=[*_, HistoryEvent(kind=Kind.ACTIVITY_SCHEDULED, name=name)]):
            activity = name
        case ActivityTask() | ActivityCompleted() | ActivityFailed() | Heartbeat():
            activity = message.activity
        case _:
            return None
    if activity in protocol.undoes:
        return Phase("Compensation", "undoes the earlier steps")
    return Phase(plain_name(activity), colour=plain_name(activity))


def workflow_label(step: Step, effects: Mapping[str, str]) -> Cell | str | None:
    """`effects` says for each activity what its service does, unless an arrow says it."""
    was, me = step.before, step.after
    if step.request == "next_order":
        return f"places order {me.instance}" if me.instance > was.instance else None
    if step.request == "break_down":
        return "starts to fail"
    if step.request:
        return _REQUESTS.get(step.request)
    if step.timer == "timer":
        return f"{was.timer} timer fires"
    if step.timer == "task" and was.problem:
        return ""  # the worker has answered that its replay fails
    if isinstance(me, Server) and step.message:
        return _server_label(step.message, was, me)
    effect = _effect(step, effects) if isinstance(me, Service) else None
    return effect or _TIMERS.get(step.timer)


def _server_label(message: Message, was: Server, me: Server) -> str | None:
    if isinstance(message, ActivityFailed) and message.error != REFUSED and was.pending:
        if not me.pending:
            return f"gives up after {quantity(was.attempt, 'attempt')}"
        if me.attempt > was.attempt:
            wait = me.protocol.retry(me.pending).delay(was.attempt)
            return f"waits {quantity(wait, 'tick')} to retry"
    return None


def _effect(step: Step, effects: Mapping[str, str]) -> Cell | None:
    was, me = step.before, step.after
    task = was.doing if step.timer == "piece" else step.message
    if not isinstance(task, ActivityTask):
        return None
    if step.message and task.key in was.known:
        return Cell(note="recognises the key")
    before, after = (one.in_order(task.instance).effects() for one in (was, me))
    if before == after or task.activity not in effects:
        return None
    is_undoing = task.activity in me.protocol.undoes
    again = " again" if before.filled and not is_undoing else ""
    colour = plain_name(task.activity) if is_undoing else colour_of(me)
    return Cell("", colour, FINAL, effects[task.activity] + again)
