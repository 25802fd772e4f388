"""A workflow's payment that the server has retried."""

from __future__ import annotations

from protocols.services.plain_names import plain_name

from .workflow_history import Kind, task_repeated
from .workflow_orders import Server


def retried_but_charged_once(server: Server, activity: str, charges: int) -> str:
    """The situation from the result of a retried payment until the next activity; else empty."""
    if charges != 1 or server.result or server.pending or task_repeated(server.history):
        return ""
    match [one for one in server.history if one.name][-2:]:
        case [began, end] if (end.kind, end.name) == (Kind.ACTIVITY_COMPLETED, activity):
            said = f"“{plain_name(activity)}” of order {server.instance} is completed"
            once = "the Server retried it, but the card was charged only once"
            return f"{said}: {once}." if began.attempt > 1 else ""
    return ""
