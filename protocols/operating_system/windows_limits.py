"""The limits of a process on Windows. posix_limits.py has the same functions."""

from __future__ import annotations

import os
import sys
import threading
import time
from contextlib import suppress
from typing import Final

if sys.platform == "win32":
    import pywintypes
    import win32api
    import win32job
    import win32pipe
    import win32process

assert sys.platform == "win32"  # on other systems, mypy skips the rest

CHECK_S: Final = 0.25
AT_LIMIT_STATUS: Final = 1_816
"""ERROR_NOT_ENOUGH_QUOTA"""


def limit_this_process(nice: int, memory_max_bytes: int, seconds_max: int | None = None) -> None:
    """Lower its priority, limit its memory and processor time, and make it end with its parent.

    The parent must hold the other end of its standard input.
    """
    if nice > 0:
        lower = win32process.BELOW_NORMAL_PRIORITY_CLASS
        win32process.SetPriorityClass(win32api.GetCurrentProcess(), lower)
    with suppress(pywintypes.error):  # a job that it is in already may forbid another
        _limit_allocations(memory_max_bytes)
    threading.Thread(target=_watch, args=[memory_max_bytes, seconds_max], daemon=True).start()


def ended_at_limit(status: int) -> bool:
    """Whether a process with this exit status was stopped for its time or memory."""
    return status == AT_LIMIT_STATUS


def raise_open_files_limit() -> int | None:
    """None, because Windows does not count sockets as files."""
    return None


def _limit_allocations(memory_max_bytes: int) -> None:
    """Beyond the limit, Python raises MemoryError. A job lives as long as a process is in it."""
    job, kind = win32job.CreateJobObject(None, ""), win32job.JobObjectExtendedLimitInformation
    limits = win32job.QueryInformationJobObject(job, kind)
    limits["BasicLimitInformation"]["LimitFlags"] = win32job.JOB_OBJECT_LIMIT_PROCESS_MEMORY
    limits["ProcessMemoryLimit"] = memory_max_bytes
    win32job.SetInformationJobObject(job, kind, limits)
    win32job.AssignProcessToJobObject(job, win32api.GetCurrentProcess())


def _watch(memory_max_bytes: int, seconds_max: int | None) -> None:
    """Also checks the memory, because there may be no job, and Wine ignores a job's limit."""
    with suppress(MemoryError):
        while _peak_bytes() <= memory_max_bytes:
            if seconds_max is not None and time.process_time() > seconds_max:
                break
            if _parent_has_ended():
                os._exit(1)
            time.sleep(CHECK_S)
    os._exit(AT_LIMIT_STATUS)


def _peak_bytes() -> int:
    memory = win32process.GetProcessMemoryInfo(win32api.GetCurrentProcess())
    return int(memory["PeakWorkingSetSize"])


def _parent_has_ended() -> bool:
    """A waiting read would block every other use of the pipe, and loading a DLL can be one."""
    try:
        win32pipe.PeekNamedPipe(win32api.GetStdHandle(win32api.STD_INPUT_HANDLE), 0)
    except pywintypes.error:
        return True
    return False
