"""Runs a search without the garbage collector, which would take a quarter of its time."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from typing import TypeVar

T = TypeVar("T")


def uncollected(search: Iterator[T]) -> Iterator[T]:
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
