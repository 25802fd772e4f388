"""The files of protocols/ for Python in the browser, with their bytecode."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path, PurePosixPath
from typing import Final

import protocols
from playground.features.sandbox.compiled_modules import bytecode
from playground.features.sandbox.packed import Packed, packed

PACKAGE: Final = Path(protocols.__file__).parent
SUFFIXES: Final = (".py", ".json")
LEFT_OUT: Final = (
    "__main__.py",
    "comparison/",
    "frontends/cli/",
    "operating_system/",
    "teaching/homework/",
    "teaching/lessons/",
)
"""Only the server and the command line import these, and every saved page would carry them."""
CACHE_TAG: Final = "cpython-314"
"""`sys.implementation.cache_tag` in Pyodide"""


@cache
def archive() -> Packed:
    """All that is needed to run. Built once: the package does not change while the process runs.

    The source of a compiled module is empty: an import looks for that file, but does not read it.
    """
    files = package_sources()
    for path, code in bytecode("protocols.zip", files).items():
        files |= {path: b"", _cache_path(PurePosixPath(path)): code}
    return _as_one_file(files)


@cache
def compiled_sources() -> Packed:
    """The sources that are empty in `archive`. A person's own code and its tracebacks read them."""
    sources = package_sources()
    return _as_one_file({path: sources[path] for path in bytecode("protocols.zip", sources)})


def _as_one_file(files: dict[str, bytes]) -> Packed:
    """A line of JSON that lists each file as `[path, size in bytes]`, then all their bytes."""
    listing = json.dumps([(path, len(content)) for path, content in files.items()])
    return packed(b"".join((listing.encode(), b"\n", *files.values())))


def package_sources() -> dict[str, bytes]:
    """By their paths in protocols/. Read as text, so that lines end alike on every system."""
    paths = sorted((path.relative_to(PACKAGE) for path in PACKAGE.rglob("*")), key=_alike_together)
    sent = filter(_is_sent, paths)
    return {path.as_posix(): (PACKAGE / path).read_text("utf-8").encode() for path in sent}


def _cache_path(source: PurePosixPath) -> str:
    return str(source.parent / "__pycache__" / f"{source.stem}.{CACHE_TAG}.pyc")


def _alike_together(path: Path) -> tuple[str, Path]:
    """The library's files of one name resemble each other, so gzip makes them smaller in a row."""
    return (path.name if path.parts[0] == "library" else ""), path


def _is_sent(path: Path) -> bool:
    hidden = any(part.startswith(".") for part in path.parts)  # such as an editor's lock file
    return path.suffix in SUFFIXES and not hidden and not path.as_posix().startswith(LEFT_OUT)
