"""Puts a published folder together from parts, and makes only those that it does not have yet.

A part's key is a digest of all that it depends on. The folder is the only store: its index lists
the parts of the latest publication and no others, so an updated folder equals a new one.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from hashlib import sha256
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from playground.features.static_site.assets import asset_files
from playground.features.static_site.folder import own_content, own_files
from playground.features.static_site.workers import Start
from playground.infrastructure.config.code_digests import digest_of_values
from protocols import Refused

INDEX_FILE: Final = ".parley-parts.json"
VERSION_FILE: Final = "parley-version.txt"
"""A page that a browser has kept from before an update finds out by this file."""
VERSION_MARK: Final = '<html data-version=""'
"""in the pages of a part; only the whole folder has a version"""
_VERSION: Final = re.compile(rb'<html data-version="\w*"')


class Part(NamedTuple):
    """Files by their paths, the names in static/ that they load, and what other parts must know."""

    files: dict[str, bytes]
    assets: Sequence[str] = ()
    note: str = ""


class Parts:
    """Reads the folder, and never changes it."""

    def __init__(self, folder: Path, start: Start, progress: Callable[[str], None]) -> None:
        self._folder, self._start, self._progress = folder, start, progress
        self._listed = own_files(folder)
        self._index = json.loads(self._read(INDEX_FILE) or "{}")
        self._finished: dict[str, Part] = {}
        self._keys: set[str] = set()
        self._waiting: dict[str, Callable[[], Part]] = {}
        self._started: Iterator[tuple[str, Part]] = iter(())

    def add(self, make: Callable[[], Part], *inputs: object) -> str:
        """Returns the part's key. Equal `inputs` must mean equal parts."""
        if (key := digest_of_values(*inputs)) not in self._keys:
            self._keys.add(key)
            if earlier := self._earlier(key):
                self._finished[key] = earlier
            else:
                self._waiting[key] = make
        return key

    def start(self) -> None:
        """Hands the added parts to the workers, and does not wait for them."""
        waiting, self._waiting = self._waiting, {}
        made = zip(waiting, self._start([*waiting.values()]), strict=True)
        self._started = chain(self._started, made)

    def finish(self, doing: str) -> Mapping[str, Part]:
        """All parts so far, by their keys. Raises what making one has raised."""
        self.start()
        missing = len(self._keys) - len(self._finished)
        for done, (key, part) in enumerate(self._started, 1):
            self._finished[key] = part
            self._progress(f"{doing}: {done * 100 // missing} %")
        return self._finished

    def files(self) -> dict[str, bytes]:
        """The whole folder, by relative paths. A file comes after all files that it loads."""
        files = asset_files({name for part in self._finished.values() for name in part.assets})
        digests = [_digest(files)]
        index = {}
        for key, part in self._finished.items():
            digests.append(_digest(part.files))
            index[key] = (digests[-1], [*part.files], part.assets, part.note)
            for path, content in part.files.items():
                if files.setdefault(path, content) != content:
                    raise Refused(f"Two pages would be written to {path}.", "Rename your file.")
        version = digest_of_values(sorted(digests))[:12]
        paths = sorted(files, key=lambda path: (_is_page(path), path))
        return {path: _with_version(path, files[path], version) for path in paths} | {
            INDEX_FILE: json.dumps(index, separators=(",", ":"), sort_keys=True).encode(),
            VERSION_FILE: f"{version}\n".encode(),
        }

    def _earlier(self, key: str) -> Part | None:
        """After an update that was stopped, a file may be newer than the index."""
        if key not in self._index:
            return None
        digest, paths, assets, note = self._index[key]
        files = {path: _with_version(path, self._read(path), "") for path in paths}
        return Part(files, assets, note) if _digest(files) == digest else None

    def _read(self, path: str) -> bytes:
        return own_content(self._folder / path, self._listed.get(path, [])) or b""


def _is_page(path: str) -> bool:
    return path.endswith("index.html")


def _with_version(path: str, content: bytes, version: str) -> bytes:
    mark = VERSION_MARK.replace('""', f'"{version}"').encode()
    return _VERSION.sub(mark, content, count=1) if _is_page(path) else content


def _digest(files: Mapping[str, bytes]) -> str:
    return digest_of_values(*((path, sha256(files[path]).hexdigest()) for path in sorted(files)))
