"""Keeps compressed pages in memory, up to a number of bytes."""

from __future__ import annotations

import sys
from collections import OrderedDict
from threading import Lock
from typing import NamedTuple


class Page(NamedTuple):
    """A page as it is sent."""

    gzipped: bytes
    etag: str


class PageStore:
    """When it is full it removes the least recently used pages. Any thread may use it."""

    def __init__(self, bytes_max: int) -> None:
        self.bytes_max = bytes_max
        self._bytes = 0
        self._pages: OrderedDict[str, Page] = OrderedDict()
        self._lock = Lock()

    def get(self, key: str) -> Page | None:
        """The page, if it is stored."""
        with self._lock:
            if key in self._pages:
                self._pages.move_to_end(key)
            return self._pages.get(key)

    def add(self, key: str, page: Page) -> None:
        """Store a page under a key that has none."""
        with self._lock:
            self._pages[key] = page
            self._bytes += _size(key, page)
            while self._bytes > self.bytes_max:
                self._bytes -= _size(*self._pages.popitem(last=False))

    def clear(self) -> None:
        """Remove all pages."""
        with self._lock:
            self._pages.clear()
            self._bytes = 0


def _size(key: str, page: Page) -> int:
    """The key counts too, because a visitor's link decides how long it is."""
    return sum(map(sys.getsizeof, (key, *page)))
