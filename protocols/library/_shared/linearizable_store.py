"""Linearizability for a store whose clients are separate from its servers."""

from __future__ import annotations

from typing import Any

from protocols.kernel import safety
from protocols.services.linearizability import RecordingClient, Specification, linearizability


def linearizability_for_honest_clients(specification: Specification) -> Any:
    """Not judged while a client is a twin: the history lacks the writes of its second copy."""
    ready = linearizability(specification)
    declare = safety(
        ready.sentence, title=ready.title, trusts=(RecordingClient,), premise=ready.premise
    )
    return declare(ready.judge)
