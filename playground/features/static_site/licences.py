"""The licences of all that a published folder contains, as one text."""

from __future__ import annotations

from importlib.metadata import distribution
from importlib.resources import files
from typing import Final

from playground.features.static_site.assets import STATIC
from playground.infrastructure.config.folders import folders

LIBRARIES: Final = {"codemirror": "CodeMirror", "fflate": "fflate", "pyodide": "Pyodide and Python"}
"""by their folders in static/vendor/; htmx needs the server"""
FONT_LICENCE: Final = files("protocols") / "views/graphics/fonts/LICENSE"


def licences() -> str:
    """Parley's first."""
    texts = {"Parley": _parley()} | {
        name: (STATIC / "vendor" / folder / "LICENSE").read_text("utf-8")
        for folder, name in LIBRARIES.items()
    }
    texts["DejaVu Sans (the widths of its letters)"] = FONT_LICENCE.read_text("utf-8")
    return "\n\n".join(f"===== {name} =====\n\n{text.strip()}\n" for name, text in texts.items())


def _parley() -> str:
    if not folders().installed:
        return (folders().code / "LICENSE").read_text("utf-8")
    text = distribution("parley").read_text("licenses/LICENSE")
    assert text, "a wheel has the licence in its metadata"
    return text
