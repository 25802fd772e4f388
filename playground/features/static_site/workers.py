"""Runs functions on all cores, in processes that have Django and the person's own protocol."""

from __future__ import annotations

import gc
import os
import signal
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from multiprocessing import Event, parent_process
from operator import call
from threading import Thread
from typing import Any, Final

import django

from protocols.operating_system.processes import usable_cores
from protocols.own_file.loading import Source, loaded_source, use_parents_source

GC_OBJECTS: Final = 100_000
"""between two collections. Simulations make many objects and hardly any cycles."""
BATCHES_PER_CORE: Final = 12
"""Neighbouring runs share cached steps, so one process gets many in a row."""

Start = Callable[[Sequence[Callable[[], Any]]], Iterator[Any]]
"""starts functions that can be pickled, and gives their results in the same order"""
_is_cancelled: Callable[[], bool]  # only in a worker


def set_up_django() -> None:
    """Before the import of any view."""
    gc.set_threshold(GC_OBJECTS)
    os.environ["DJANGO_SETTINGS_MODULE"] = "playground.features.static_site.settings"
    django.setup()


@contextmanager
def workers() -> Iterator[Start]:
    """The processes begin with the first function, and begin none after the block."""
    cores = usable_cores()
    try:
        cancelled = Event()
        arguments = loaded_source(), cancelled.is_set
        pool = ProcessPoolExecutor(cores, initializer=_begin, initargs=arguments)
    except ImportError, NotImplementedError, OSError:  # the system has no semaphores
        yield lambda functions: map(call, functions)
        return
    try:
        yield lambda functions: pool.map(
            _call, functions, chunksize=1 + len(functions) // (cores * BATCHES_PER_CORE)
        )
    finally:
        cancelled.set()
        pool.shutdown(cancel_futures=True)


def _call(function: Callable[[], Any]) -> Any:
    return None if _is_cancelled() else function()


def _begin(source: Source | None, is_cancelled: Callable[[], bool]) -> None:
    global _is_cancelled  # noqa: PLW0603 (a process can get an Event only when it begins)
    _is_cancelled = is_cancelled
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the first process ends this one
    Thread(target=_end_with_parent, daemon=True).start()
    use_parents_source(source)
    set_up_django()
    gc.freeze()


def _end_with_parent() -> None:
    parent = parent_process()
    assert parent
    parent.join()
    os._exit(1)
