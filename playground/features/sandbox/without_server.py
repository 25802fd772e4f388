"""Python for pages without a server: inside one HTML file, or as files of a published folder.

A static host sends no policy for the frame, so the frame is never a file of its own: opened
directly, it would run its parent's code with the site's origin. It is the `srcdoc` of a sandboxed
`<iframe>`. static/js/sandbox/python-files.js reads and unpacks what is written here.
"""

from __future__ import annotations

import json
from base64 import b64encode
from collections.abc import Callable
from functools import cache
from html import escape
from typing import Final, Literal, NamedTuple

from playground.features.sandbox.archive import PACKAGE, archive, compiled_sources
from playground.features.sandbox.frame_page import (
    PYODIDE,
    digest_of,
    frame_page,
    frame_policy,
    pyodide_folder,
    worker_setup,
)
from playground.features.sandbox.packed import Packed, packed
from playground.features.sandbox.standard_library import standard_library

FOLDER: Final = "python"
LICENCES_PATH: Final = f"{FOLDER}/LICENSE.txt"
WASM_MEMORY_LEVEL: Final = 6
"""of zlib; its shorter blocks suit WebAssembly"""


class _Part(NamedTuple):
    """One file of Python, and its key in the manifest."""

    key: str
    file: Packed

    @property
    def element_id(self) -> str:
        return f"python-{self.key}"

    @property
    def path(self) -> str:
        """Not `.gz`, `.wasm` or `.zip`: hosts and filters treat such names specially."""
        return f"{FOLDER}/{self.key}.{self.file.digest}.bin"


@cache
def inline_python(*, own_code: bool) -> str:
    """HTML for the end of a file: the licences, the frame's template and Python, about 10 MB.

    With a person's `own_code` it is 12 MB; see `standard_library` and `compiled_sources`.
    """
    return _end_of_file(
        _parts(own_code=own_code), lambda part: b64encode(part.file.gzipped).decode()
    )


def inline_python_by_paths(*, own_code: bool) -> str:
    """`inline_python` for a published folder, with "@/PATH" in place of each of `python_files`.

    static/js/share/web-page-section.js puts them in, so the folder has Python only once.
    """
    return _end_of_file(_parts(own_code=own_code), lambda part: f"@/{part.path}")


def _end_of_file(parts: list[_Part], content: Callable[[_Part], str]) -> str:
    licences = f'<pre id="python-licences" hidden>{escape(_licences(), quote=False)}</pre>'
    scripts = (
        f'<script id="{part.element_id}" type="application/octet-stream">{content(part)}</script>'
        for part in parts
    )
    return "\n".join((licences, _template("page", parts), *scripts))


def python_files() -> dict[str, bytes]:
    """Python and its licences, by their paths in a published folder."""
    parts = (*_parts(own_code=True), *_parts(own_code=False))
    return {part.path: part.file.gzipped for part in parts} | {LICENCES_PATH: _licences().encode()}


@cache
def frame_template() -> str:
    """Replaces _partials/sandbox.html on a page of a published folder, at any depth."""
    return _template("folder", _parts(own_code=True))


def _template(packed_in: Literal["page", "folder"], parts: list[_Part]) -> str:
    addresses = {part.key: part.element_id if packed_in == "page" else part.path for part in parts}
    manifest = {
        "packedIn": packed_in,
        "addresses": addresses,
        "sizes": {part.key: part.file.size for part in parts},
        "version": digest_of(" ".join(part.path for part in parts)),
    }
    policy = f'<meta http-equiv="Content-Security-Policy" content="{frame_policy()}">'
    page = escape(frame_page(manifest, policy))
    frame = f'<iframe sandbox="allow-scripts" srcdoc="{page}" title="Sandbox" hidden></iframe>'
    return f'<template id="sandbox-frame">{frame}</template>'


def _parts(*, own_code: bool) -> list[_Part]:
    files = _runtime() | {"library": standard_library(own_code=own_code), "archive": archive()}
    if own_code:
        files["sources"] = compiled_sources()
    return [_Part(key, file) for key, file in files.items()]


@cache
def _runtime() -> dict[str, Packed]:
    files = {key: (pyodide_folder() / name).read_bytes() for key, name in PYODIDE.items()}
    files["setup"] = json.dumps(worker_setup()).encode()
    return {
        key: packed(content, WASM_MEMORY_LEVEL) if key == "wasm" else packed(content)
        for key, content in files.items()
    }


def _licences() -> str:
    python = (pyodide_folder() / "LICENSE").read_text("utf-8")
    font = (PACKAGE / "views/graphics/fonts/LICENSE").read_text("utf-8")
    return f"{python}\n\nParley's pictures use the letter widths of this font:\n\n{font}"
