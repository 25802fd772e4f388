"""How the current order of a workflow protocol stands: the situation, the button and the history.

The protocol has the roles of `workflow_orders`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from protocols.kernel import (
    Ledger,
    Message,
    NetworkView,
    Problem,
    Scene,
    View,
    WayOut,
    as_far_as_fits,
    quantity,
    sentence_parts,
)
from protocols.services.plain_names import plain_name

from ..common.instances import tick_before, transfers_of
from . import workflow_history
from .repeated_orders import view_of_order
from .workflow_history import Kind
from .workflow_messages import (
    NEVER_DONE,
    REFUSED,
    ActivityCompleted,
    ActivityTask,
    StartWorkflow,
    TaskCompleted,
    WorkflowClosed,
    WorkflowTask,
)
from .workflow_orders import Client, Server, Service
from .workflow_view import history_ledger

_USE_KEYS: Final = WayOut("Use idempotency keys", parameters="keys=1")
_POLL: Final = WayOut("Let the Customer ask", parameters="poll=1")
_ENDS: Final = {
    Kind.ACTIVITY_COMPLETED: "is completed",
    Kind.ACTIVITY_FAILED: "has failed",
    Kind.ACTIVITY_TIMED_OUT: "has timed out",
}


def current_order(view: View) -> View:
    """The view of the order whose workflow runs, or else of the customer's latest order."""
    server = view.get("server", Server)
    is_running = server.history and not server.result
    return view_of_order(view, (server if is_running else view.get("customer", Client)).instance)


def next_customer(view: View) -> Client | str:
    """The recipient of the main button, or why there is none."""
    customer = view.get("customer", Client)
    if not view.get("server", Server).in_order(customer.instance).result:
        return f"Order {customer.instance} has not ended yet."
    return customer if customer.knows_result() else "The customer still waits for the result."


def order_ledger(view: Scene, effects: Mapping[str, str]) -> Ledger:
    """The `history_ledger` of the current order."""
    current = current_order(view)
    order = current.get("server", Server).instance
    if order == 1:
        return history_ledger(view, effects)
    since = tick_before(order, view.sent("server", WorkflowTask), WorkflowTask)

    def transfers(kind: str, node: str) -> Sequence[Any]:
        found = view.sent(node) if kind == "message-sent" else view.received(node)
        return transfers_of(order, found, since)

    ledger = history_ledger(Scene(current, transfers, {}), effects)
    return replace(
        ledger,
        headings=(f"history of order {order}", ""),
        moments={(order, key): cell for key, cell in ledger.moments.items()},
    )


def order_situation(view: NetworkView, during_timer: str) -> str | Problem:
    """`during_timer` is the sentence while a timer of the workflow runs; it may name `{order}`."""
    current = current_order(view)
    server = current.get("server", Server)
    order = server.instance
    if view.broken:
        return Problem("Broken", way_out=None if server.protocol.keys else _USE_KEYS)
    if server.result:
        return _result_unknown(view, order) or _ended(view, server)
    if not server.history:
        stopped = _stopped(view, f"order {order} cannot start", "customer", "server", StartWorkflow)
        return stopped or f"Order {order} has not reached the Server yet."
    if problem := _workflow_stopped(view, server):
        return problem
    return during_timer.format(order=order) if server.timer else _progress(view, server)


def _quoted(activity: str) -> str:
    return f"“{plain_name(activity)}”"


def _ended(view: NetworkView, server: Server) -> str:
    """The result, with a refusal or else with what had to be repeated.

    After a failure, a retry that has succeeded is left out, because it would read as the cause.
    """
    result: str = server.protocol.result_of(view)
    failed = (one for one in server.history if one.kind is Kind.ACTIVITY_FAILED)
    failures = (Kind.ACTIVITY_FAILED, Kind.ACTIVITY_TIMED_OUT)
    given_up = {one.name for one in server.history if one.kind in failures}
    relevant = [one for one in server.history if one.name in given_up] or server.history
    if server.result in ("cancelled", "expired"):
        relevant = []
    if refused := next((one.name for one in failed if one.detail == REFUSED), ""):
        how = f" after {_quoted(refused)} was refused"
    elif retried := next((one for one in relevant if one.attempt > 1), None):
        how = f"; {_quoted(retried.name)} took {retried.attempt} attempts"
    elif any(one.kind is Kind.TASK_TIMED_OUT for one in relevant):
        how = "; its workflow needed a replay"
    else:
        return result
    ended = "has expired" if server.result == "expired" else f"is {server.result}"
    return as_far_as_fits(f"Order {server.instance} {ended}{how}.", *sentence_parts(result)[1:])


def _result_unknown(view: NetworkView, order: int) -> str | Problem | None:
    customer = view.get("customer", Client)
    if customer.knows_result():
        return None
    consequence = f"order {order} has ended, but the Customer cannot learn the result"
    if customer.protocol.poll:
        if _arrives(view, WorkflowClosed, "server", "customer"):
            return None
        asks = f"Order {order} has ended. The Customer has missed the result, and will ask for it."
        return _blocked(view, consequence, "server", "customer") or asks
    if view.in_flight(WorkflowClosed):
        return _stopped(view, consequence, "server", "customer", WorkflowClosed)
    if not view.idle:
        return None
    said = f"Order {order} has ended, but the Customer has missed the result and never asks for it."
    return Problem("Stuck", said, _POLL)


def _workflow_stopped(view: NetworkView, server: Server) -> Problem | None:
    """Whether the server does not run, or would repeat a task for ever."""
    order = f"order {server.instance}"
    if server.id in view.down | view.paused:
        return _blocked(view, f"the workflow of {order} cannot continue", "server")
    if workflow_history.task_open(server.history):
        gets_task = _arrives(view, WorkflowTask, "server", "worker")
        will_answer = gets_task and view.reaches("worker", server)
        if not (will_answer or _arrives(view, TaskCompleted, "worker", "server")):
            return _blocked(view, f"the workflow of {order} cannot continue", "server", "worker")
    if not server.pending or server.protocol.retry(server.pending).attempts:
        return None
    service = view.get(server.protocol.service_of(server.pending), Service)
    if view.connected(server, service):
        return None
    gets_task = _arrives(view, ActivityTask, "server", service.id)
    will_report = (gets_task or service.doing or service.reports) and view.reaches(service, server)
    if will_report or _arrives(view, ActivityCompleted, service.id, "server"):
        return None
    activity = f"{_quoted(server.pending)} of {order}"
    said = (
        f"the Server gets no report on {activity}" if service.doing else f"{activity} cannot finish"
    )
    if _has_finished(view, server, service):
        said = f"the Server cannot learn that {activity} has finished"
    return _blocked(view, said, "server", service.id)


def _has_finished(view: NetworkView, server: Server, service: Service) -> bool:
    """Of the pending activity. Without idempotency keys, only its report shows that."""
    reports = (
        one.message for one in view.lost(ActivityCompleted) + view.in_flight(ActivityCompleted)
    )
    return f"order-{server.instance}/{server.pending}" in service.known or any(
        (one.instance, one.activity) == (server.instance, server.pending) for one in reports
    )


def _blocked(view: NetworkView, consequence: str, node: str, *others: str) -> Problem | None:
    """Each consequence is a problem of its own, whose button repairs its causes."""
    problem = view.blocked(consequence, node, others, kind=consequence)
    return problem and problem._replace(way_out=None)


def _stopped(
    view: NetworkView, consequence: str, sender: str, receiver: str, kind: type[Message]
) -> Problem | None:
    """Whether no message of this kind can get through."""
    if view.reaches(sender, receiver) or _arrives(view, kind, sender, receiver):
        return None
    return _blocked(view, consequence, sender, receiver)


def _arrives(view: NetworkView, kind: type[Message], sender: str, receiver: str) -> bool:
    """Whether such a message is on its way, also from a node that has crashed since."""
    is_away = receiver in view.down | view.paused
    is_open = view.reaches(sender, receiver) or not (view.partitioned or is_away)
    channels = (one[:2] for one in view.in_flight(kind))
    return is_open and (sender, receiver) in channels


def _progress(view: NetworkView, server: Server) -> str:
    order, protocol = server.instance, server.protocol
    if workflow_history.task_repeated(server.history):
        return f"The Server sends the history of order {order} to the Worker again, for a replay."
    if server.pending and server.attempt > 1:
        service = view.name_of(protocol.service_of(server.pending))
        why = f"{service} has failed" if server.failure == "broken" else "no result arrived in time"
        return f"The Server retries {_quoted(server.pending)} of order {order}: {why}."
    scheduled = [one.name for one in server.history if one.kind is Kind.ACTIVITY_SCHEDULED]
    activity = scheduled[-1] if scheduled else ""
    if activity and not server.pending:
        return _activity_ended(server)
    if activity in protocol.undoes:
        return f"The workflow compensates order {order} with the activity {_quoted(activity)}."
    if activity:
        return f"The workflow of order {order} has reached the activity {_quoted(activity)}."
    return f"The Server has started the workflow of order {order}."


def _activity_ended(server: Server) -> str:
    """How the latest activity has ended, in the words of its line in the history's view."""
    end = next(one for one in reversed(server.history) if one.kind in workflow_history.CLOSED)
    attempts = max(one.attempt for one in server.history if one.name == end.name)
    name, order = _quoted(end.name), f"order {server.instance}"
    if end.detail == NEVER_DONE:
        return f"{name} of {order} was not needed: there was nothing to undo."
    if end.detail == REFUSED:
        return f"{name} of {order} was refused."
    if end.kind is Kind.ACTIVITY_COMPLETED and attempts == 1:
        return f"The workflow of {order} has completed the activity {name}."
    return f"{name} of {order} {_ENDS[end.kind]} after {quantity(attempts, 'attempt')}."
