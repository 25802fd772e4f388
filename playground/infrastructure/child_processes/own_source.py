"""Passes the last good version of the file of `parley FILE` to the server's child processes.

They do not read the file itself, because it may have a mistake by then. On a server without a
file, nothing is ever published and nothing is loaded.
"""

from __future__ import annotations

import builtins
import json
import os
from collections.abc import Mapping
from functools import cache, lru_cache
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from protocols import use_source
from protocols.operating_system.files import retry_while_in_use

VARIABLE: Final = "_PARLEY_OWN_SOURCE"
"""The path of the published copy. Only the server sets it, and its child processes inherit it."""


def publish(main: str, files: Mapping[str, str]) -> None:
    """Makes these files, as `protocols.use_source` takes them, the current version."""
    path = Path(_folder().name) / "source.json"
    path.with_suffix(".new").write_text(json.dumps([main, files]), "ascii")
    retry_while_in_use(lambda: path.with_suffix(".new").replace(path))
    os.environ[VARIABLE] = str(path)


def version() -> str:
    """A digest of the current version, for the keys of caches. Empty if there is none."""
    published = _published()
    return sha256(published).hexdigest()[:16] if published else ""


def current() -> tuple[str, dict[str, str]] | None:
    """The arguments of the last `publish`."""
    published = _published()
    return tuple(json.loads(published)) if published else None


def load_in_child() -> None:
    """Loads the current version, unless this process has it already."""
    if published := _published():
        _load(published)


def _published() -> bytes:
    if VARIABLE not in os.environ:
        return b""
    return retry_while_in_use(Path(os.environ[VARIABLE]).read_bytes)


@lru_cache(maxsize=1)
def _load(published: bytes) -> None:
    from protocols.own_file.watchdog import start_watchdog  # noqa: PLC0415 (most jobs need none)

    # The parent reads a job's results from its output, where an author's `print` must not appear.
    builtins.print = lambda *_, **__: None
    start_watchdog()
    use_source(*json.loads(published))


@cache
def _folder() -> TemporaryDirectory[str]:
    """Only this user can read or write it. It is deleted when the process ends."""
    return TemporaryDirectory(prefix="parley-")
