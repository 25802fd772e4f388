"""Pyodide's standard library as a zip file, with the bytecode of what a start imports."""

from __future__ import annotations

import re
from functools import cache
from io import BytesIO
from typing import Final
from zipfile import ZipFile, ZipInfo

from playground.features.sandbox.compiled_modules import bytecode
from playground.features.sandbox.frame_page import pyodide_folder
from playground.features.sandbox.packed import Packed, packed

UNUSED: Final = re.compile(
    r"""
    ( asyncio | email | ftplib | http | imaplib | mailbox | poplib | smtplib | socketserver
    | urllib/request | wsgiref | xmlrpc  # the network
    | _pyrepl | multiprocessing | optparse  # terminals and processes
    | bdb | doctest | pdb | pickletools | profile | pstats | pydoc | trace | unittest  # tools
    | configparser | importlib/metadata | logging | plistlib | tarfile | xml/(dom|sax)  # files
    | _pydatetime | _pyio  # Python uses their versions in C
    | encodings/(cp(?!437)|iso|koi|mac)\w+  # zip files use cp437
    )[./]""",
    re.VERBOSE,
)
"""Large sources that Parley's own code never imports in the browser, unless they are compiled."""


@cache
def standard_library(*, own_code: bool) -> Packed:
    """A person's `own_code` may import any module and print any traceback, so it gets all sources.

    Without it, those that are compiled or UNUSED are left out.
    """
    sources = library_sources()
    compiled = {
        f"{path}c": code
        for path, source in sources.items()
        if (code := bytecode(f"stdlib/{path}", source))
    }
    if compiled and not own_code:  # without bytecode, Pyodide itself needs some of UNUSED
        sources = {
            path: source
            for path, source in sources.items()
            if f"{path}c" not in compiled and not UNUSED.match(path)
        }
    return packed(_zipped(sources | compiled))


def library_sources() -> dict[str, bytes]:
    """The files of the vendored library, by their paths."""
    with ZipFile(pyodide_folder() / "python_stdlib.zip") as vendored:
        return {path: vendored.read(path) for path in sorted(vendored.namelist())}


def _zipped(files: dict[str, bytes]) -> bytes:
    """Not compressed: gzip makes the whole smaller than zip makes each file."""
    content = BytesIO()
    with ZipFile(content, "w") as library:
        for path, file in files.items():
            library.writestr(ZipInfo(path), file)  # with a fixed date
    return content.getvalue()
