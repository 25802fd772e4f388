"""Lets a server do other work in the middle of a long call, such as a tick with many messages.

Long loops call `pause` between two steps, where no protocol's code is running. The other work must
touch no run that the call works on; it may use the same state machine.
"""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar
from typing import Final

DURING_PAUSE: Final[ContextVar[Callable[[], None] | None]] = ContextVar("pause", default=None)
"""what a pause does on this thread; by default nothing"""


def pause() -> None:
    """Returns at once, unless the server has something to do first."""
    if other_work := DURING_PAUSE.get():
        other_work()
