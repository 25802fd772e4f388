"""Loads the file again whenever it or one of its helpers has changed.

It compares texts, not times of modification, so it does not matter how an editor saves.
"""

from __future__ import annotations

import asyncio
import sys
from pathlib import Path
from typing import Final, NamedTuple

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.urls import resolve

from playground.features.watched_file.caches import clear_caches
from playground.infrastructure.child_processes import own_source
from playground.infrastructure.monitoring.bug_log import logger
from playground.runs.simulator.simulation_thread import perform
from protocols import Refused, errors, own_slugs, own_warnings, use_source
from protocols.own_file.loading import Source, first_slug, read_source
from protocols.own_file.watchdog import start_watchdog

READ_EVERY_SECONDS: Final = 0.05
ROUTES_OF_A_STAGE: Final = ("stage", "history", "teach", "which_protocol")
"""the other three pages leave their address to an own protocol"""
Reading = Source | str
"""the texts, or a sentence that says why they cannot be read"""


class FileState(NamedTuple):
    """The last good version and its protocols, and what is wrong with the file now, if anything."""

    version: str = ""
    slugs: tuple[str, ...] = ()
    mistake: str = ""
    warnings: tuple[str, ...] = ()


class Watcher:
    """Call `open` before the server starts, then run `follow` on its event loop."""

    path: Path
    slug: str
    state = FileState()
    _loaded: Reading

    def open(self, path: Path) -> None:
        """Loads the file; it may have a mistake. Raises ImproperlyConfigured if no version of it
        could be served.
        """
        self.path, self.slug = path, first_slug(path)
        if resolve(f"/{self.slug}/").url_name not in ROUTES_OF_A_STAGE:
            raise ImproperlyConfigured(f"/{self.slug}/ is one of its pages. Rename {path.name}.")
        if settings.LAB_WORKERS:
            raise ImproperlyConfigured("lab workers cannot load a file. Unset PARLEY_LAB.")
        start_watchdog()
        self.state = self._load(self._read())

    async def follow(self) -> None:
        """Runs until the server ends."""
        previous = self._loaded
        while True:
            await asyncio.sleep(READ_EVERY_SECONDS)
            try:
                reading = await asyncio.to_thread(self._read)
                # While an editor saves, the file may be missing or half written for a moment.
                if reading == previous and reading != self._loaded:
                    self.state, _ = await perform(self._load, reading)
                    clear_caches()
                previous = reading
            except Exception:
                logger.exception("%s could not be loaded", self.path.name)

    def _read(self) -> Reading:
        try:
            return read_source(self.path)
        except Refused as refused:
            return str(refused)
        except errors.ProtocolMistake as mistake:
            return mistake.sentence

    def _load(self, reading: Reading) -> FileState:
        self._loaded = reading
        mistake = reading if isinstance(reading, str) else self._use(reading)
        print(mistake or f"Loaded {self.path.name}.", flush=True)  # noqa: T201
        warnings = () if mistake else tuple(one.sentence for one in own_warnings())
        sys.stderr.writelines(f"Warning: {one}\n" for one in warnings)
        return FileState(own_source.version(), own_slugs(), mistake, warnings)

    def _use(self, source: Source) -> str:
        """The mistake's sentence; empty if there is none."""
        try:
            use_source(*source, trial_run=True)
        except errors.ProtocolMistake as mistake:
            return mistake.sentence
        own_source.publish(*source)
        return ""


WATCHER: Final = Watcher()
