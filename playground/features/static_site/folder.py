"""Writes the files into a folder, without changing or deleting anything that somebody else wrote.

A list in the folder has the digest of each file that `parley publish` wrote. Before the first
change it is extended by the new digests, so an update that stops half-way can be repeated.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path, PurePosixPath
from typing import Final

from protocols import Refused

LIST_FILE: Final = ".parley-files.json"
DRAFT_FILE: Final = ".parley-draft"
"""Each file is written under this name and then renamed, so that none is ever half written."""
IN_EMPTY_FOLDER: Final = frozenset({".git", ".DS_Store", "Thumbs.db", "desktop.ini", DRAFT_FILE})
"""Git and file managers put these into a folder that its owner thinks of as empty."""
NAMES_SHOWN_MAX: Final = 5
OTHER_FOLDER: Final = "Name a new or empty folder."

Digests = dict[str, list[str]]
"""for each relative path, the SHA-256 of each content that `parley publish` may have left there"""


def own_files(folder: Path) -> Digests:
    """Raises Refused unless the folder is missing, empty, or was written by `write_folder`."""
    if not os.path.lexists(folder):
        return {}
    if not folder.is_dir():
        raise Refused(f"“{folder}” is not a folder.", OTHER_FOLDER)
    if os.path.lexists(folder / LIST_FILE):
        return _read_list(folder / LIST_FILE)
    if others := sorted({one.name for one in folder.iterdir()} - IN_EMPTY_FOLDER):
        said = f"“{folder}” was not written by `parley publish`, and has {_some(others)}."
        raise Refused(said, OTHER_FOLDER)
    return {}


def write_folder(folder: Path, files: Mapping[str, bytes]) -> list[str]:
    """Writes the files in their order, and then deletes those that only an earlier call wrote.

    Returns the paths of the earlier files that stay because somebody has changed them.
    Raises Refused before any change if somebody else's file is in the way, and OSError.
    """
    old = own_files(folder)
    new = {path: [_digest(content)] for path, content in files.items()}
    both = {path: sorted({*old.get(path, ()), *new.get(path, ())}) for path in old | new}
    if blocked := sorted({found for path in new if (found := _obstacle(folder, path, both[path]))}):
        raise Refused(
            f"Nothing was written: in “{folder}”, somebody has added or changed {_some(blocked)}.",
            "Move or delete what is named, then publish again. Files with other names can stay.",
        )
    folder.mkdir(parents=True, exist_ok=True)
    _write_list(folder, both)
    for path, content in files.items():
        _write(folder, path, content)
    stale = sorted(old.keys() - new.keys())
    kept = [path for path in stale if _obstacle(folder, path, old[path])]
    for path in (one for one in stale if one not in kept):
        _delete(folder, path)
    _write_list(folder, new)
    return kept


def _obstacle(folder: Path, path: str, digests: list[str]) -> str:
    """What somebody else has put at this path or on the way to it; "" if there is nothing."""
    for parent in reversed(PurePosixPath(path).parents[:-1]):
        place = folder / parent
        if place.is_symlink() or (place.exists() and not place.is_dir()):
            return str(parent)
    file = folder / path
    if not os.path.lexists(file):
        return ""
    return path if file.is_symlink() or own_content(file, digests) is None else ""


def own_content(file: Path, digests: list[str]) -> bytes | None:
    """What was written to the file; None if it is missing or has none of these digests."""
    if not digests or not file.is_file():
        return None
    if _digest(content := file.read_bytes()) in digests:
        return content
    # Git may check a text file out with the line ends of Windows.
    content = content.replace(b"\r\n", b"\n")
    return content if _digest(content) in digests else None


def _read_list(file: Path) -> Digests:
    listed = None
    if file.is_file() and not file.is_symlink():
        with suppress(ValueError, TypeError, KeyError, RecursionError):
            listed = json.loads(file.read_bytes())["files"]
    if isinstance(listed, dict) and all(_is_entry(*entry) for entry in listed.items()):
        return listed
    said = f"“{file}” is not the list of files that `parley publish` wrote."
    raise Refused(said, f"Restore that file. Or: {OTHER_FOLDER}")


def _is_entry(path: str, digests: object) -> bool:
    is_inside = not {"", ".", "..", ".git"} & set(path.lower().split("/"))
    is_plain = path.isprintable() and not {"\\", ":"} & set(path)
    are_texts = isinstance(digests, list) and all(isinstance(one, str) for one in digests)
    return is_inside and is_plain and are_texts


def _write_list(folder: Path, digests: Digests) -> None:
    _write(folder, LIST_FILE, json.dumps({"files": digests}, indent=0, sort_keys=True).encode())


def _write(folder: Path, path: str, content: bytes) -> None:
    """An unchanged file keeps its time, so that browsers and uploads need not copy it again."""
    file, draft = folder / path, folder / DRAFT_FILE
    draft.unlink(missing_ok=True)
    if file.exists() and file.read_bytes() == content:
        return
    file.parent.mkdir(parents=True, exist_ok=True)
    with draft.open("xb") as opened:
        opened.write(content)
    draft.replace(file)


def _delete(folder: Path, path: str) -> None:
    """Also the directories that become empty."""
    (folder / path).unlink(missing_ok=True)
    for parent in PurePosixPath(path).parents[:-1]:
        with suppress(OSError):
            (folder / parent).rmdir()


def _digest(content: bytes) -> str:
    return sha256(content).hexdigest()


def _some(names: Iterable[str]) -> str:
    every = list(names)
    more = len(every) - NAMES_SHOWN_MAX
    return ", ".join(every[:NAMES_SHOWN_MAX]) + (f" and {more} more" if more > 0 else "")
