"""Runs functions on all cores, in processes that have Django and the person's own protocol."""

from __future__ import annotations

import gc
import os
import signal
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from multiprocessing import parent_process
from threading import Thread
from typing import Any, Final

import django

from protocols import use_source
from protocols.operating_system.processes import usable_cores
from protocols.own_file.loading import Source, loaded_source
from protocols.own_file.watchdog import start_watchdog

GC_OBJECTS: Final = 100_000
"""between two collections. Simulations make many objects and hardly any cycles."""

Start = Callable[[Callable[[], Any]], Callable[[], Any]]
"""starts a function that can be pickled, and gives one that waits for its result"""


def set_up_django() -> None:
    """Before the import of any view."""
    gc.set_threshold(GC_OBJECTS)
    os.environ["DJANGO_SETTINGS_MODULE"] = "playground.features.static_site.settings"
    django.setup()


@contextmanager
def workers() -> Iterator[Start]:
    """The processes begin with the first function, and begin none after the block."""
    try:
        pool = ProcessPoolExecutor(usable_cores(), initializer=_begin, initargs=(loaded_source(),))
    except (NotImplementedError, OSError):  # the system has no semaphores
        yield lambda function: function
        return
    try:
        yield lambda function: pool.submit(function).result
    finally:
        pool.shutdown(cancel_futures=True)


def _begin(source: Source | None) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the first process ends this one
    Thread(target=_end_with_parent, daemon=True).start()
    if source:
        start_watchdog.cache_clear()  # a fork has none of the threads
        start_watchdog()
        if not loaded_source():  # a fork has it already
            use_source(*source)
    set_up_django()
    gc.freeze()


def _end_with_parent() -> None:
    parent = parent_process()
    assert parent
    parent.join()
    os._exit(1)
