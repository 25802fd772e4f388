"""Files that several processes use."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from protocols.operating_system.shell import is_windows

RETRIES: Final = 50
RETRY_S: Final = 0.02


def retry_while_in_use[Result](action: Callable[[], Result]) -> Result:
    """Windows refuses to replace a file that is open, and to open one that is being replaced."""
    for _ in range(RETRIES if is_windows() else 0):
        with suppress(PermissionError):
            return action()
        time.sleep(RETRY_S)
    return action()
