"""Makes Python look for reference cycles less often during a whole run or a search.

A run keeps nearly all that it creates: events, states and cached steps. With the default threshold
the collector visits them again and again, for a quarter of the time, and finds nothing.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

COLLECT_EVERY_OBJECTS: Final = 20_000


@contextmanager
def collecting_rarely() -> Iterator[None]:
    """The threshold belongs to the process, so only the caller that raises it also restores it."""
    before = gc.get_threshold()
    raises = 0 < before[0] < COLLECT_EVERY_OBJECTS  # 0 means never
    try:
        if raises:
            gc.set_threshold(COLLECT_EVERY_OBJECTS)
        yield
    finally:
        if raises:
            gc.set_threshold(*before)


def uncollected[T](search: Iterator[T]) -> Iterator[T]:
    """The same items, none of which may be None. The collector runs only between two of them."""
    while True:
        on = gc.isenabled()
        gc.disable()
        try:
            came = next(search, None)
        finally:
            if on:
                gc.enable()
        if came is None:
            return
        yield came
