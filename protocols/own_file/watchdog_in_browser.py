"""Stops an endless loop in a person's own file where Python has no threads.

`static/js/sandbox/worker/worker.js` sends a signal for each sample, while a request runs.
"""

from __future__ import annotations

import signal
from types import FrameType
from typing import Final

from protocols.kernel.common.author_lines import is_own
from protocols.own_file.endless_loop import EndlessLoop

CALL_MAX_SECONDS: Final = 4
"""Python is slower here than on the command line"""


def watch_signals(sample_seconds: float) -> None:
    """From now on, SIGINT samples the stack."""
    watched: FrameType | None = None
    samples = 0

    def sample(_: int, top: FrameType | None) -> None:
        nonlocal watched, samples
        call = _outermost_own_call(top)
        if call is not watched:
            watched, samples = call, 0
        if call and top and call.f_code.co_name == "<module>" and not is_own(top):
            return  # Parley reads the file's declarations, which takes long on a slow device
        samples += 1
        if call and samples * sample_seconds > CALL_MAX_SECONDS:
            raise EndlessLoop(CALL_MAX_SECONDS)

    signal.signal(signal.SIGINT, sample)


def _outermost_own_call(frame: FrameType | None) -> FrameType | None:
    """Within the innermost import: a phone may need many seconds for all imports of a file."""
    found = None
    while frame is not None and frame.f_globals.get("__name__") != "importlib._bootstrap":
        if is_own(frame):
            found = frame
        frame = frame.f_back
    return found
