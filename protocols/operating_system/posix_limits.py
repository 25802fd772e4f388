"""The limits of a process on Linux and macOS. windows_limits.py has the same functions."""

from __future__ import annotations

import os
import resource
import signal
import sys
import threading
import time
from contextlib import suppress
from typing import Final

MAXRSS_UNIT_BYTES: Final = 1 if sys.platform == "darwin" else 1_024
MEMORY_CHECK_S: Final = 0.25
WANTED_FILES: Final = (65_536, 10_240)
"""soft limits to try in turn: macOS reports no hard limit, but may refuse more than 10,240"""


def limit_this_process(nice: int, memory_max_bytes: int, seconds_max: int | None = None) -> None:
    """Lower its priority, limit its memory and processor time, and make it end with its parent.

    The parent must hold the other end of its standard input, which the kernel closes whatever kills
    the parent.
    """
    _lower_priority(nice)
    if seconds_max is not None:
        _set_limit(resource.RLIMIT_CPU, seconds_max)
    if not _set_limit(resource.RLIMIT_AS, memory_max_bytes):
        threading.Thread(
            target=_end_at_the_memory_limit, args=[memory_max_bytes], daemon=True
        ).start()
    threading.Thread(target=_end_with_the_parent, daemon=True).start()


def ended_at_limit(status: int) -> bool:
    """Whether a process with this exit status was stopped for its time or memory."""
    return status < 0


def raise_open_files_limit() -> int | None:
    """Raise the soft limit as far as it is useful and allowed, and return it."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft == resource.RLIM_INFINITY:
        return max(WANTED_FILES)
    for wanted in WANTED_FILES:
        allowed = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
        if allowed > soft:
            with suppress(ValueError, OSError):
                resource.setrlimit(resource.RLIMIT_NOFILE, (allowed, hard))
                soft = allowed
    return soft


def _set_limit(kind: int, most: int) -> bool:
    """Whether the system accepts the limit. macOS refuses RLIMIT_AS, and every system refuses a
    value above its hard limit.
    """
    try:
        resource.setrlimit(kind, (most, most))
    except ValueError, OSError:
        return False
    return True


def _end_at_the_memory_limit(memory_max_bytes: int) -> None:
    most = memory_max_bytes / MAXRSS_UNIT_BYTES
    while resource.getrusage(resource.RUSAGE_SELF).ru_maxrss <= most:
        time.sleep(MEMORY_CHECK_S)
    os.kill(os.getpid(), signal.SIGKILL)  # the parent reports a signal as a limit that was reached


def _lower_priority(nice: int) -> None:
    """Give the web server priority. Linux shares processors among sessions first and considers
    niceness only within one, so this process also needs a session of its own.
    """
    os.nice(nice)
    with suppress(PermissionError):  # it already leads a process group
        os.setsid()


def _end_with_the_parent() -> None:
    while os.read(0, 1):  # unbuffered: the interpreter may end while this waits
        pass
    os._exit(1)
