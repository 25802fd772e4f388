"""Stops an endless loop in a person's own file, by raising an exception in the thread that runs it.

It samples the stacks from a thread of its own, so it does not slow down a run or a search. It
cannot interrupt a single call into C, such as `input()`.
"""

from __future__ import annotations

import ctypes
import sys
from functools import cache
from threading import Thread, get_ident
from time import sleep
from types import FrameType
from typing import Final

from protocols.kernel.common.author_lines import is_own
from protocols.own_file.endless_loop import CALL_MAX_SECONDS, EndlessLoop

SAMPLE_SECONDS: Final = 0.25


@cache
def start_watchdog() -> None:
    """Watches all threads until the process ends. Further calls do nothing."""
    Thread(target=_watch, name="watchdog", daemon=True).start()


def _watch() -> None:
    # Samples are counted and no clock is read, so time in which the process was suspended is free.
    samples: dict[FrameType, int] = {}
    while True:
        sleep(SAMPLE_SECONDS)
        calls = _own_calls()
        samples = {call: samples.get(call, 0) + 1 for call in calls}
        for call, thread in calls.items():
            if samples[call] * SAMPLE_SECONDS > CALL_MAX_SECONDS:
                ctypes.pythonapi.PyThreadState_SetAsyncExc(
                    ctypes.c_ulong(thread), ctypes.py_object(EndlessLoop)
                )


def _own_calls() -> dict[FrameType, int]:
    """The outermost call of a person's own code in each thread, with the thread's id."""
    tops = sys._current_frames()
    del tops[get_ident()]  # this frame would close a cycle that holds all stacks
    return {call: thread for thread, top in tops.items() if (call := _outermost_own_call(top))}


def _outermost_own_call(frame: FrameType | None) -> FrameType | None:
    """None also while the thread waits in the debugger, after `breakpoint()`."""
    found = None
    while frame is not None:
        if frame.f_globals.get("__name__") == "pdb":
            return None
        if is_own(frame):
            found = frame
        frame = frame.f_back
    return found
