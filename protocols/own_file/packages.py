"""Reads a protocol that is a package: a folder, or a .zip of one, as the editor's Download writes.

The package's modules stand beside its `__init__.py`, and edited services in `services/` below it.
Its copies of the library's shared files are in `_shared/` below it.
static/js/editor/source-zip.js reads the same. A .zip is read in memory and never unpacked.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from protocols.kernel.common.errors import Refused

INIT: Final = "__init__.py"
RULES: Final = "rules.py"
FILES_MAX: Final = 200
CODE_MAX_BYTES: Final = 5_000_000
NAMES_SHOWN_MAX: Final = 3
MODULE: Final = re.compile(r"(?:(?:services|_shared(?:/\w+)?)/(?!__init__))?[^\W\d]\w*\.py")
"""a path below the package's folder that Python can import"""
ADDED: Final = re.compile(r"(?:^|/)(?:\.|__MACOSX/|__pycache__/)")
"""what Finder, editors and Python add to a folder"""
SECOND_DOWNLOAD: Final = re.compile(r" ?\(\d+\)$")
RELATIVE_IMPORT: Final = re.compile(rb"^from \.", re.MULTILINE)
CLASS: Final = re.compile(rb"^class ", re.MULTILINE)


class Package(NamedTuple):
    """Its name, the bytes of its files by their paths in its folder, and that folder on a disk."""

    name: str
    contents: dict[str, bytes]
    folder: Path | None = None


def package_at(path: Path) -> Package | None:
    """The package that a folder, a .zip or a package's file stands for; None for any other file.

    Raises Refused if it is no package after all, is too large or cannot be read.
    """
    try:
        if path.is_dir():
            return _from_folder(path)
        if path.suffix.lower() == ".zip":
            return _from_zip(path)
        return _from_folder(path.parent) if _is_in_package(path) else None
    except OSError as error:
        name = Path(error.filename or path).name
        raise Refused(f"“{name}” cannot be read: {error.strerror}.") from error


def has_package(folder: Path) -> bool:
    """Whether the folder is a package, or wraps one as Windows does when it unpacks a .zip."""
    return bool(_init_files(folder))


def plain_name(path: Path) -> str:
    """`raft` for the folder `raft` and for `raft (1).zip`."""
    return SECOND_DOWNLOAD.sub("", path.resolve().name if path.is_dir() else path.stem)


def _is_in_package(file: Path) -> bool:
    """A protocol of one file may stand beside an `__init__.py` that has nothing to do with it."""
    init = file.with_name(INIT)
    if not (init.is_file() and file.is_file()) or not CLASS.search(text := init.read_bytes()):
        return False
    if file.name == INIT:
        return bool(RELATIVE_IMPORT.search(text)) or file.with_name("services").is_dir()
    is_part = file.name == RULES or RELATIVE_IMPORT.search(file.read_bytes())
    return bool(is_part and RELATIVE_IMPORT.search(text))


def _init_files(folder: Path) -> list[str]:
    found = [*folder.glob(INIT)] or folder.glob(f"*/{INIT}")
    return [one.relative_to(folder).as_posix() for one in found]


def _from_folder(given: Path) -> Package:
    folder = given / _root(given, _init_files(given))
    found = (*folder.glob("*.py"), *folder.glob("services/*.py"), *folder.glob("_shared/**/*.py"))
    paths = {one.relative_to(folder).as_posix(): one for one in found}
    modules = {path: one for path, one in paths.items() if MODULE.fullmatch(path)}
    _check_size(given, {path: one.stat().st_size for path, one in modules.items()})
    contents = {path: one.read_bytes() for path, one in modules.items()}
    return Package(plain_name(folder), contents, folder.resolve())


def _from_zip(file: Path) -> Package:
    import zipfile  # noqa: PLC0415 (it would slow down the start of every command)
    import zlib  # noqa: PLC0415

    try:
        with zipfile.ZipFile(file) as archive:
            # Some Windows programs write backslashes, and some tools begin with "./".
            entries = {
                re.sub(r"^(?:\.?/)+", "", one.filename.replace("\\", "/")): one
                for one in archive.infolist()
            }
            root = _root(file, entries)
            inside = {p.removeprefix(root): one for p, one in entries.items() if p.startswith(root)}
            modules = {path: one for path, one in inside.items() if MODULE.fullmatch(path)}
            _check_size(file, {path: one.file_size for path, one in modules.items()})
            contents = {path: archive.read(one) for path, one in modules.items()}
    except (zipfile.BadZipFile, zlib.error, EOFError, ValueError, RuntimeError) as error:
        said = f"“{file.name}” is damaged, has a password or uses an unusual compression."
        raise Refused(said, "Download or compress it again.") from error
    name = SECOND_DOWNLOAD.sub("", Path(root).name) or plain_name(file)
    return Package(name, contents)


def _root(given: Path, paths: Iterable[str]) -> str:
    """The folder of the outermost `__init__.py`: empty, or with a closing slash."""
    inits = [path for path in paths if path.rpartition("/")[2] == INIT and not ADDED.search(path)]
    if not inits:
        said = f"“{given.name}” has no {INIT}, so it is not a protocol's package."
        raise Refused(said, "If the protocol is one .py file, give that file.")
    depth = min(path.count("/") for path in inits)
    roots = sorted(path.removesuffix(INIT) for path in inits if path.count("/") == depth)
    if len(roots) > 1:
        names = " and ".join(roots[:NAMES_SHOWN_MAX])
        said = f"“{given.name}” has {len(roots)} packages, such as {names}."
        raise Refused(said, "Give only one of them.")
    return roots[0]


def _check_size(given: Path, sizes: Mapping[str, int]) -> None:
    if len(sizes) > FILES_MAX or sum(sizes.values()) > CODE_MAX_BYTES:
        said = f"“{given.name}” has {sum(sizes.values()):,} bytes of code in {len(sizes)} files."
        raise Refused(said, f"Parley reads up to {CODE_MAX_BYTES:,} bytes in {FILES_MAX} files.")
