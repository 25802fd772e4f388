"""The user's screen and folders."""

from __future__ import annotations

import os
import sys
from pathlib import Path
from typing import Final

SCREENS: Final = ("DISPLAY", "WAYLAND_DISPLAY", "BROWSER")
"""variables of which one is set on Linux where a browser can open a window"""
DATA: Final = {"darwin": "Library/Application Support", "win32": "AppData/Local"}


def can_open_browser() -> bool:
    """Whether a browser would get a window of its own."""
    return sys.platform in ("darwin", "win32") or any(map(os.environ.get, SCREENS))


def application_data() -> Path:
    """Where the user's applications keep their data."""
    return Path.home() / DATA.get(sys.platform, ".local/share")
