"""Browser profiles that are emptied after a test, and then serve the next one.

A new profile needs a new process of Chromium, which must download and compile all scripts again.
That costs more than most tests. Pages are never used again: they keep listeners, routes, scripts
and a history, and now and then a mouse would find nothing in them.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from playwright.sync_api import BrowserContext, Frame, Page

MEDIA_OPTIONS = ("color_scheme", "reduced_motion", "forced_colors")
LATE_OPTIONS = ("viewport", "permissions", *MEDIA_OPTIONS)
"""the options of `new_context` that can also be set afterwards"""
IDLE_MAX = 8
"""profiles that wait for a test, each with a process of about 150 MB"""


class KeptProfile:
    """A context whose process stays, because one blank page is never closed."""

    def __init__(self, context: BrowserContext, options: dict[str, Any] | None = None) -> None:
        self.context, self.options = context, options
        self.blank_page = context.new_page()
        self.blank_page.evaluate("void (window.realDate = Date)")
        self._devtools = context.new_cdp_session(self.blank_page)
        self._origins: set[str] = set()
        context.on("page", lambda page: page.on("framenavigated", self._note_origin))

    def _note_origin(self, frame: Frame) -> None:
        parts = urlsplit(frame.url)
        if parts.scheme in ("http", "https", "file"):
            self._origins.add(f"{parts.scheme}://{parts.netloc}")

    def close_pages(self) -> None:
        for page in self.context.pages:
            if page is not self.blank_page:
                page.close()

    def clear(self, storage_types: str = "all") -> None:
        """Forgets permissions, and what the visited sites have stored. The HTTP cache stays."""
        self.context.clear_permissions()
        while self._origins:
            storage = {"origin": self._origins.pop(), "storageTypes": storage_types}
            self._devtools.send("Storage.clearDataForOrigin", storage)

    def has_real_clock(self) -> bool:
        """`page.clock` replaces the clock of the whole context, and nothing undoes that."""
        return self.blank_page.evaluate("Date === realDate")


@dataclass
class Person:
    """One person's browser, for the length of a test."""

    context: BrowserContext
    options: dict[str, Any]

    def new_page(self) -> Page:
        page = self.context.new_page()
        if "viewport" in self.options:
            page.set_viewport_size(self.options["viewport"])
        if media := {name: self.options[name] for name in MEDIA_OPTIONS if name in self.options}:
            page.emulate_media(**media)
        return page


Profiles = Callable[..., Person]


class ProfilePool:
    """`new_context(options)` makes a context, if no idle one has these options."""

    def __init__(self, new_context: Callable[[dict[str, Any]], BrowserContext]) -> None:
        self._new_context = new_context
        self._idle: list[KeptProfile] = []
        self._in_use: list[KeptProfile] = []

    def take(self, options: dict[str, Any]) -> Person:
        fixed = {name: value for name, value in options.items() if name not in LATE_OPTIONS}
        if kept := next((one for one in self._idle if one.options == fixed), None):
            self._idle.remove(kept)
            kept.clear()
        else:
            kept = KeptProfile(self._new_context(fixed), fixed)
        self._in_use.append(kept)
        if "permissions" in options:
            kept.context.grant_permissions(options["permissions"])
        return Person(kept.context, options)

    def take_back_all(self) -> None:
        returned, self._in_use = self._in_use, []
        for kept in reversed(returned):
            kept.close_pages()
            if kept.has_real_clock():
                self._idle.insert(0, kept)
            else:
                kept.context.close()
        while len(self._idle) > IDLE_MAX:
            self._idle.pop().context.close()
