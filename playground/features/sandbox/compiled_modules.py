"""Finds the bytecode that Pyodide has made of a source. scripts/compile_modules.py writes it.

A file in compiled/ is the `source_digest` of its source, followed by a `.pyc`. It is sent only for
that very source. After a change the browser compiles the module itself, which is only slower.
"""

from __future__ import annotations

from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Final

from playground.features.sandbox.frame_page import pyodide_folder

COMPILED: Final = Path(__file__).with_name("compiled")
SUFFIX: Final = ".bin"
"""not `.pyc`, which Git, build tools and installers leave out or delete"""


def bytecode(name: str, source: bytes) -> bytes | None:
    """The `.pyc` of `protocols/PATH.py` or `stdlib/PATH.py`, if it was made from this source."""
    file = COMPILED / f"{name}{SUFFIX}"
    if not file.is_file():
        return None
    content, digest = file.read_bytes(), source_digest(source)
    return content.removeprefix(digest) if content.startswith(digest) else None


def source_digest(source: bytes) -> bytes:
    """Also of Pyodide's version, because bytecode works only in the Python that made it."""
    return sha256(_pyodide_package() + source).digest()


@cache
def _pyodide_package() -> bytes:
    return (pyodide_folder() / "package.json").read_text("utf-8").encode()
