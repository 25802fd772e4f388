"""The process that does one job: the command line of `protocols` with limits on time and memory.

It ends with its parent. The parent holds the other end of its standard input, which the kernel
closes whatever kills the parent.
"""

from __future__ import annotations

import os
import resource
import runpy
import signal
import sys
import threading
import time
from contextlib import suppress
from typing import Final

from playground.lab import lab_limits

MAXRSS_UNIT_BYTES: Final = 1 if sys.platform == "darwin" else 1_024
MEMORY_CHECK_S: Final = 0.25


def main() -> None:
    """`python -m playground.lab.child measure …`: as `python -m protocols measure …`."""
    _stand_back()
    _set_limit(resource.RLIMIT_CPU, lab_limits.seconds_max)  # the parent also watches the time
    if not _set_limit(resource.RLIMIT_AS, lab_limits.memory_max_bytes):
        threading.Thread(target=_end_at_the_memory_limit, daemon=True).start()
    threading.Thread(target=_end_with_the_parent, daemon=True).start()
    runpy.run_module("protocols", run_name="__main__", alter_sys=True)


def _set_limit(kind: int, most: int) -> bool:
    """Whether the system accepts the limit. macOS refuses RLIMIT_AS, and every system refuses a
    value above its hard limit.
    """
    try:
        resource.setrlimit(kind, (most, most))
    except (ValueError, OSError):
        return False
    return True


def _end_at_the_memory_limit() -> None:
    most = lab_limits.memory_max_bytes / MAXRSS_UNIT_BYTES
    while resource.getrusage(resource.RUSAGE_SELF).ru_maxrss <= most:
        time.sleep(MEMORY_CHECK_S)
    os.kill(os.getpid(), signal.SIGKILL)  # the parent reports a signal as a limit that was reached


def _stand_back() -> None:
    """Give the web server priority. Linux shares processors among sessions first and considers
    niceness only within one, so this process also needs a session of its own.
    """
    os.nice(lab_limits.nice)
    with suppress(PermissionError):  # started from a shell, it leads a process group
        os.setsid()


def _end_with_the_parent() -> None:
    while os.read(0, 1):  # unbuffered: the interpreter may end while this waits
        pass
    os._exit(1)


if __name__ == "__main__":
    main()
