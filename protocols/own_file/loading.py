"""Reads a protocol's file and the modules beside it that it imports, or a protocol's package."""

from __future__ import annotations

import ast
import os
import sys
from functools import lru_cache, partial
from importlib.util import decode_source
from pathlib import Path
from typing import Final, NamedTuple

from protocols.kernel.common.errors import ProtocolMistake, Refused
from protocols.kernel.common.source_modules import SHARED, slug_of
from protocols.loader import own_source, use_source
from protocols.own_file.migration import migrated
from protocols.own_file.packages import INIT, package_at, plain_name
from protocols.own_file.shared_files import in_library, with_shared_files
from protocols.own_file.watchdog import start_watchdog

NOT_HELPERS: Final = sys.stdlib_module_names | {"protocols", "playground"}
"""A helper with such a name would replace that module for Parley too."""
PARSED_FILES_MAX: Final = 128


class Source(NamedTuple):
    """The arguments of `protocols.use_source`."""

    main: str
    files: dict[str, str]


def names_file(argument: str) -> bool:
    """Whether an argument of the command line is a file, and neither a slug nor a link."""
    return argument.lower().endswith((".py", ".zip")) and "?" not in argument


def names_folder(argument: str) -> bool:
    """Whether there is a folder of that name. The argument may be a slug too."""
    return os.path.isdir(argument)  # noqa: PTH112 (`Path.is_dir` raises for a long link)


def existing_file(name: str | Path) -> Path:
    """The absolute path. Raises Refused if there is no such file or folder."""
    path = Path(name).absolute()
    try:
        if path.is_file() or path.is_dir():
            return path
    except OSError as error:
        raise Refused(f"The file “{name}” cannot be read: {error.strerror}.") from error
    raise Refused(f"There is no file “{name}”.", "`parley new NAME` writes one.")


def first_slug(path: Path) -> str:
    """The slug that the file's first protocol has, or will have once the file is correct."""
    try:
        package = package_at(path)
    except Refused:
        return slug_of(plain_name(path))
    return slug_of(package.name if package else path.name)


def use_file(name: str | Path) -> str:
    """`protocols.use_source` for a file; endless loops in it are stopped. Returns the first slug.

    The file may also be a package: its folder, one of its files, or a .zip of it.
    Raises Refused if there is no such file or package, and ProtocolMistake for a mistake in it.
    """
    path = existing_file(name)
    start_watchdog()
    return use_source(*read_source(path))


def loaded_source() -> Source | None:
    """The texts of the protocols that `use_file` or `use_source` has loaded."""
    source = own_source()
    return Source(*source) if source else None


def use_parents_source(source: Source | None) -> None:
    """In a child process, forked or spawned. `source` is the parent's `loaded_source()`."""
    if source:
        start_watchdog.cache_clear()  # a fork has none of the threads
        start_watchdog()
        if not own_source():  # a fork has it already
            use_source(*source)


def read_source(path: Path) -> Source:
    """Runs nothing. Raises Refused or ProtocolMistake for what cannot be read."""
    package = package_at(path)
    if package is None:
        return Source(path.name, migrated(path.name, _with_helpers(path)))
    contents = {
        name if name.startswith("services/") else f"{package.name}/{name}": content
        for name, content in package.contents.items()
    }
    files = {name: _decoded(content, name) for name, content in contents.items()}
    main = f"{package.name}/{INIT}"
    find = partial(_shared_file, main, package.folder)
    return Source(main, with_shared_files(main, migrated(main, files), find))


def _shared_file(main: str, package: Path | None, name: str) -> dict[str, str]:
    """The file beside the package's folder, where Python would look, or else the library's."""
    path, before_migration = (f"{SHARED}/{one}.py" for one in (name, name.rpartition("/")[2]))
    for stored in (path, before_migration):
        if package and (package.parent / stored).is_file():
            found = migrated(main, {stored: _read(package.parent, stored)})
            if path in found:
                return found
    return in_library(name)


def _with_helpers(main: Path) -> dict[str, str]:
    """The texts of the file and its helpers, by their paths from its folder."""
    files: dict[str, str] = {}
    waiting = [main.name]
    while waiting:
        if (path := waiting.pop()) not in files:
            files[path] = _read(main.parent, path)
            candidates = _imported_paths(path, files[path])
            waiting += [one for one in candidates if (main.parent / one).is_file()]
    return files


def _read(folder: Path, path: str) -> str:
    try:
        return _decoded((folder / path).read_bytes(), path)
    except OSError as error:
        raise ProtocolMistake(f"The file cannot be read: {error.strerror}.", path, 1) from error


def _decoded(content: bytes, path: str) -> str:
    try:
        return decode_source(content)
    except (UnicodeError, SyntaxError, LookupError) as error:
        line = content.count(b"\n", 0, getattr(error, "start", 0)) + 1
        raise ProtocolMistake("This is not UTF-8. Save the file as UTF-8.", path, line) from error


@lru_cache(PARSED_FILES_MAX)  # a server reads the same texts several times a second
def _imported_paths(path: str, text: str) -> tuple[str, ...]:
    """The paths at which the modules that a file imports would be, if they are helpers."""
    try:
        nodes = ast.walk(ast.parse(text, path))
    except SyntaxError, ValueError, RecursionError, MemoryError:
        return ()  # loading the file reports it
    modules: list[list[str]] = []
    for node in nodes:
        if isinstance(node, ast.Import):
            modules += [alias.name.split(".") for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            package = path.split("/")[: -node.level] if node.level else []
            package += node.module.split(".") if node.module else []
            modules += [[*package, alias.name] for alias in node.names]
    return tuple(
        "/".join(parts[:length]) + ending
        for parts in modules
        if parts[0] not in NOT_HELPERS
        for length in range(1, len(parts) + 1)
        for ending in (".py", "/__init__.py")
    )
