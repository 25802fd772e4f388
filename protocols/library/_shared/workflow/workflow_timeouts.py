"""A workflow that repeats a task, because a round trip takes longer than the server's timeout."""

from __future__ import annotations

from typing import Final

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits

from . import workflow_history
from .workflow_nodes import WORK
from .workflow_orders import Server
from .workflow_server import IN_A_ROW, TASK_TIMEOUT

LONG_TIMEOUT: Final = 20
WAIT_LONGER: Final = WayOut(
    "Use a longer timeout", parameters=f"timeout={LONG_TIMEOUT}", extends_timeout=True
)


def answers_too_late(view: NetworkView) -> str | Problem:
    """Says whose answers the server keeps ignoring, because they arrive after its timeout.

    This is a Problem only if even the fastest round trip is too slow. Otherwise the answer to a
    later attempt can still arrive in time.
    """
    server, (delay_min, _) = view.get("server", Server), view.delays
    round_trip = 2 * delay_min
    # No timer fires while messages are delivered on trial, so there the worker's answer is in time.
    is_always_late = round_trip > TASK_TIMEOUT and _abandoned_tasks(server) >= IN_A_ROW
    if is_always_late or _keeps_happening(server.late_tasks, server.task):
        name, advice, way_out = "the Worker", "A faster network would help.", None
    elif server.pending and _keeps_happening(server.late_attempts, server.attempt):
        name = view.name_of(server.protocol.service_of(server.pending))
        advice = "A longer timeout would help."
        way_out = WAIT_LONGER if server.protocol.timeout < LONG_TIMEOUT else None
        attempt_ticks, heartbeat_ticks = server.protocol.patience(server.pending)
        is_always_late = round_trip + WORK > (heartbeat_ticks or attempt_ticks)
    else:
        return ""
    said = f"The answers of {name} arrive after the timeout"
    if not is_always_late:
        return as_far_as_fits(f"{said}. The Server retries.", advice)
    retries = f"The Server keeps retrying for order {server.instance}."
    return Problem("Waiting", f"{said}. {retries}", way_out, said)


def _abandoned_tasks(server: Server) -> int:
    """Counts the workflow tasks of a running order that have ended without a result."""
    if server.result:
        return 0
    completed = sum(event.kind is workflow_history.Kind.TASK_COMPLETED for event in server.history)
    return server.task - completed - workflow_history.task_open(server.history)


def _keeps_happening(late: list[int], current: int) -> bool:
    return len(late) == IN_A_ROW and late[-1] >= current - 1
