"""The wording for a client whose request needs answers from a quorum of servers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from protocols.kernel import NetworkView, Node, quantity


def quorum_as_reason(
    view: NetworkView, client: Node[Any], servers: Sequence[str], needed: int
) -> str:
    """“: it needs answers from 2 of 3 servers”, unless the client itself is out of reach."""
    running = {*servers} - view.down - view.paused
    is_cut_off = len(running) >= needed and not any(view.connected(client, one) for one in running)
    if is_cut_off or client.id in view.paused:
        return ": it gets no more answers"
    return f": it needs answers from {needed} of {quantity(len(servers), 'server')}"
