"""The page in the sandbox's frame, and the files of Pyodide that the frame gets from its parent."""

from __future__ import annotations

from base64 import b64encode
from hashlib import sha256
from pathlib import Path
from typing import Any, Final

from django.utils.html import json_script

from playground.features.sandbox.reply_shapes import reply_shapes
from playground.infrastructure.config.folders import folders
from playground.infrastructure.static_files.bundles import bundle_text

PYODIDE: Final = {
    "loader": "pyodide.mjs",
    "runtime": "pyodide.asm.mjs",
    "wasm": "pyodide.asm.wasm",
}


def pyodide_folder() -> Path:
    return folders().files / "static/vendor/pyodide"


def frame_page(manifest: dict[str, Any], head: str = "") -> str:
    """A page that may load nothing, so its script is inline. See static/js/sandbox/launcher.js."""
    body = f"{json_script(manifest, 'manifest')}<script>{_script()}</script>"
    return f'<!doctype html><html lang="en">{head}<title>Sandbox</title>{body}'


def frame_policy() -> str:
    """The directives of the frame's Content Security Policy that also work in `<meta>`."""
    return f"default-src 'none'; base-uri 'none'; script-src {script_sources()}"


def script_sources() -> str:
    """What the frame needs in `script-src`. A `srcdoc` frame also obeys its parent's policy."""
    return f"'sha256-{digest_of(_script())}' blob: 'wasm-unsafe-eval'"


def worker_setup() -> dict[str, Any]:
    """The `worker`'s script, and the `shapes` of the replies that it may send."""
    return {"worker": bundle_text("js/sandbox/worker/worker.js"), "shapes": reply_shapes()}


def digest_of(text: str) -> str:
    """SHA-256 in base64, as a Content Security Policy writes it."""
    return b64encode(sha256(text.encode()).digest()).decode()


def _script() -> str:
    return bundle_text("js/sandbox/worker/frame.js")
