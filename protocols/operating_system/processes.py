"""Starts child processes, and names the signals that ask a process to stop."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from typing import Any, Final

__all__ = ["STOP_SIGNALS", "PipeEnd", "start_module", "usable_cores"]

PROCESSES_MAX: Final = 16
"""of one command; each keeps its own runs in memory"""

if sys.platform == "win32":
    from multiprocessing.connection import PipeConnection as PipeEnd

    STOP_SIGNALS: Final = (signal.SIGTERM, signal.SIGINT, signal.SIGBREAK)

    def _child_options(inherited: Sequence[int]) -> dict[str, Any]:
        for handle in inherited:
            os.set_handle_inheritable(handle, True)
        return {
            "startupinfo": subprocess.STARTUPINFO(lpAttributeList={"handle_list": [*inherited]}),
            "creationflags": subprocess.CREATE_NEW_PROCESS_GROUP,
        }
else:
    from multiprocessing.connection import Connection as PipeEnd

    STOP_SIGNALS: Final = (signal.SIGTERM, signal.SIGINT)

    def _child_options(inherited: Sequence[int]) -> dict[str, Any]:
        return {"pass_fds": inherited, "start_new_session": True}


def usable_cores() -> int:
    """How many processes a command should keep busy."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return min(cores or 1, PROCESSES_MAX)


def start_module(
    module: str, *arguments: str, inherited: Sequence[int] = (), **options: Any
) -> subprocess.Popen[bytes]:
    """Run `python -m`, with Popen's `options`, in a process that Ctrl+C does not reach.

    `inherited` has the `fileno` of each PipeEnd that it gets. Its standard input is a pipe, as
    `limit_this_process` needs. In a virtual environment on Windows the result is only a launcher,
    so its pid is not Python's; but Python ends with it.
    """
    command = [sys.executable, "-m", module, *arguments]
    options |= _child_options(inherited)
    return subprocess.Popen(command, stdin=subprocess.PIPE, **options)  # noqa: S603 - our modules
