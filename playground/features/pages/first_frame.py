"""Puts a preset or free play into its page, so that it is shown before the socket is open.

The socket, which opens a moment later, then has nothing to add. Only these runs are simulated for a
page, never a visitor's run.
"""

from __future__ import annotations

from functools import cache
from typing import Any, Final

import msgspec

from playground.features.pages.protocol_list import description
from playground.infrastructure.monitoring.bug_log import log_bug
from playground.runs.wire.frames import encode, trace_frame
from protocols import Run, parse
from protocols.frontends.stage import RunStream, StartedRun

EVENTS_MAX: Final = 400
"""events that a page brings along; the socket brings the rest"""


def first_frame(text: str) -> dict[str, Any] | None:
    """The frame that a socket would send of this run; None unless it is a preset or free play."""
    about = description(text.partition("/")[0])
    offered = (about["free_play"], *(preset["query"] for preset in about["presets"]))
    return _frame(text) if text in offered else None


@cache
def _frame(text: str) -> dict[str, Any] | None:
    """None for a protocol that raises an exception: the socket will report it."""
    stream = RunStream(1, lambda: StartedRun(Run(parse(text)), 0), None, first=EVENTS_MAX)
    try:
        frame = stream.turn(EVENTS_MAX)
        assert frame, "a new run has a first frame"
        text_of_frame = encode(trace_frame(frame))
    except Exception as error:
        log_bug(text, error)
        return None
    found: dict[str, Any] = msgspec.json.decode(text_of_frame)
    return found
