"""What the traitors around a workflow send, and what the situation then says."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, NetworkView, Problem

from .workflow_history import HistoryEvent, Kind
from .workflow_messages import (
    NEVER_DONE,
    REFUSED,
    ActivityCompleted,
    ActivityFailed,
    TaskCompleted,
)
from .workflow_orders import Client, Server
from .workflow_situation import current_order, order_situation

CANCELLED: Final = "cancelled"


def as_refused(lie: Lie) -> Message:
    """The report of a finished activity as a refusal, which the workflow does not compensate."""
    done = lie.message
    assert isinstance(done, ActivityCompleted)
    if done.activity in lie.node.protocol.undoes or done.result == NEVER_DONE:
        return done
    return ActivityFailed(done.activity, done.attempt, REFUSED, False)


def ended_instead_of(activities: tuple[str, ...], result: str, answer: Message) -> Message:
    """The worker's answer with the end of the workflow in place of any of these activities."""
    assert isinstance(answer, TaskCompleted)
    if not any(one.name in activities for one in answer.commands):
        return answer
    return answer.but(wants=result, commands=(HistoryEvent(Kind.COMPLETED, detail=result),))


def situation_with_lies(view: NetworkView, during_timer: str) -> str | Problem:
    """The `order_situation`, or the problem of a customer who has received a false result."""
    stated = order_situation(view, during_timer)
    if isinstance(stated, Problem) or not view.lies(Message):
        return stated
    return _false_result(view) or stated


def was_falsely_told(view: NetworkView, news: Message) -> bool:
    """Whether this lie has arrived. The customer itself keeps only the latest news."""
    return any(one.message == news and one.fate == "delivered" for one in view.lies(type(news)))


def _false_result(view: NetworkView) -> Problem | None:
    customer, server = view.get("customer", Client), current_order(view).get("server", Server)
    if (customer.instance, customer.news) != (server.instance, CANCELLED):
        return None
    if server.result == CANCELLED:
        return None
    truth = "has expired" if server.result == "expired" else f"is {server.result or 'still open'}"
    said = f"The Customer was told “cancelled”, but order {server.instance} {truth}."
    sides = ("server.result" if server.result else "server.history", "customer.news")
    return Problem("Inconsistent", said, kind="false result", subjects=sides)
