"""The Chromium that this machine has: for the tests, the pictures and the benchmarks."""

import os
import shutil
from pathlib import Path

from playwright.sync_api import Browser, Playwright

# The engine without windows first: it takes half the time. `./dev` knows the same names.
NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
ARGUMENTS = [
    "--no-sandbox",  # root, in a container
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
]
# Set FONTCONFIG_FILE to run with other fonts, such as /etc/fonts/fonts.conf for the machine's own.
FONTS = {"FONTCONFIG_FILE": str(Path(__file__).with_name("fonts.conf"))}


def launched(playwright: Playwright) -> Browser:
    path = os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, NAMES)), None)
    if not path:
        raise FileNotFoundError("no Chromium: ./dev check installs one, or set CHROMIUM to yours")
    return playwright.chromium.launch(
        executable_path=path, args=ARGUMENTS, env={**FONTS, **os.environ}
    )
