"""The Chromium that this machine has: for the tests, the pictures and the benchmarks."""

import os
import re
import shutil
from collections.abc import Sequence
from contextlib import closing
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
PATIENCE_MS = 30_000
"""How long a test waits for a page. The server may take 25 s for a picture on a busy machine."""
PYTHON_START_MS = 60_000
# Set FONTCONFIG_FILE to run with other fonts, such as /etc/fonts/fonts.conf for the machine's own.
FONTS = {"FONTCONFIG_FILE": str(Path(__file__).with_name("fonts.conf"))}


def chromium_path() -> str | None:
    return os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, NAMES)), None)


def launched(playwright: Playwright, more: Sequence[str] = ()) -> Browser:
    if not (path := chromium_path()):
        raise FileNotFoundError("no Chromium: install one, or set CHROMIUM to yours")
    return playwright.chromium.launch(
        executable_path=path, args=[*ARGUMENTS, *more], env={**FONTS, **os.environ}
    )


def cpu_saving_arguments(playwright: Playwright) -> list[str]:
    """For the tests. A benchmark must measure without them."""
    # Chromium reads only the last list of disabled features, so ours must repeat Playwright's.
    with closing(launched(playwright)) as browser:
        command = browser.new_browser_cdp_session().send("SystemInfo.getInfo")["commandLine"]
    disabled = re.findall(r"--disable-features=\S+", command)[-1]
    return [
        "--renderer-process-limit=1",  # a new page takes the process that its profile has already
        f"{disabled},ScriptStreaming",  # which parses a script again that the process has compiled
    ]
