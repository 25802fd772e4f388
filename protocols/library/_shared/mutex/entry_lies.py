"""The requests that the lies of mutual exclusion need, and the situation after a lie."""

from __future__ import annotations

from typing import Any, Final

from protocols.kernel import Message, NetworkView, Problem, View

from .critical_section import OUTSIDE, Requester, unfinished_requests

HANDOVER_TICKS: Final = 2  # at most, from one node's exit to the next node's entry


def requests_once_idle(view: View, *planned: tuple[str, int]) -> list[str]:
    """A request for each node and tick. The ticks count from the end of the open requests."""
    busy = [one for one in view.up(Requester) if one.section != OUTSIDE]
    start = sum(one.protocol.cs + HANDOVER_TICKS for one in busy)
    return [f"request:{node}:want@{start + tick}" for node, tick in planned]


def without_past_entries(
    protocol: Any, view: NetworkView, stated: str | Problem | None
) -> str | Problem | None:
    """The result says that nodes entered one at a time, which no field proves after a lie."""
    if not view.lies(Message) or unfinished_requests(view.up(Requester)):
        return stated
    is_result = stated == protocol.result_of(view)
    return "The critical section is free. No node waits." if is_result else stated
