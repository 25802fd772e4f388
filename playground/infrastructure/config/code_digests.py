"""Digests of Parley's own files, which tell whether a stored result is still that of this code.

A checkout and the wheel that is built from it have the same digests, on every system.
"""

from __future__ import annotations

import os
from collections.abc import Container
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Final

from playground.infrastructure.config.folders import folders

PROTOCOLS: Final = folders().code / "protocols"


def digest_of_values(*values: object) -> str:
    """The `repr` of each value must be complete, and the same in every process."""
    return sha256(ascii(values).encode()).hexdigest()[:24]


def folder_digest(folder: Path, without: Container[Path] = ()) -> str:
    """Of the names and contents at any depth, except hidden files and Python's caches."""
    digests = []
    for entry in sorted(os.scandir(folder), key=lambda one: one.name):
        path = folder / entry.name
        if not (entry.name.startswith((".", "__pycache__")) or path in without):
            digest = folder_digest(path, without) if entry.is_dir() else file_digest(path)
            digests += [(entry.name, digest)] if digest else []
    return digest_of_values(digests) if digests else ""  # a wheel has no empty folder


def file_digest(file: Path) -> str:
    """Of its bytes."""
    return sha256(file.read_bytes()).hexdigest()


def simulation_digest(slug: str = "") -> str:
    """Of protocols/ without the tours. A library's protocol imports no other, so for its slug the
    other packages of the library do not count. A process reads the files only once.
    """
    common, packages = _simulation_digests()
    return digest_of_values(common, packages.get(slug.replace("-", "_"), packages))


@cache
def _simulation_digests() -> tuple[str, dict[str, str]]:
    packages = {one.parent for one in PROTOCOLS.glob("library/[!_]*/__init__.py")}
    common = folder_digest(PROTOCOLS, {*packages, PROTOCOLS / "teaching/lessons/tours"})
    return common, {one.name: folder_digest(one) for one in sorted(packages)}
