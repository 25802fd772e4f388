"""Calls a function in a copy of this process, so that its cached steps do not outlive it."""

from __future__ import annotations

import multiprocessing
import signal
from collections.abc import Callable


def forked[T](work: Callable[[], T], seconds_max: float) -> T | None:
    """The result; None after an exception, or after so much processor time (an endless loop)."""
    context = multiprocessing.get_context("fork")
    reader, writer = context.Pipe(duplex=False)

    def answer() -> None:
        signal.setitimer(signal.ITIMER_PROF, seconds_max)
        writer.send(work())

    process = context.Process(target=answer)
    with writer:
        process.start()
    try:
        result: T = reader.recv()
    except EOFError:
        return None
    finally:
        reader.close()
        process.join()
    return result
