"""Saves the pictures of the manual's tutorials."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Final

from PIL import Image
from playwright.sync_api import Browser, Page

from tests.support.browser.tutorials import TUTORIALS, Reader

GAP_PX: Final = 24
SETTLING_MS: Final = 1_500


def take_tutorial_pictures(browser: Browser, url: str, folder: Path) -> None:
    """Writes NAME.webp for each picture. Several pages stand side by side."""

    def save(name: str, *pages: Page) -> None:
        pages[0].mouse.move(1, 1)
        pages[0].wait_for_timeout(SETTLING_MS)
        shots = [Image.open(BytesIO(page.screenshot())) for page in pages]
        _side_by_side(shots).save(folder / f"{name}.webp", quality=85)
        print(folder / f"{name}.webp")

    folder.mkdir(exist_ok=True)
    for tutorial, follow in TUTORIALS.items():
        follow(Reader(tutorial, partial(browser.new_page, base_url=url), save))


def _side_by_side(shots: Sequence[Image.Image]) -> Image.Image:
    width = sum(shot.width + GAP_PX for shot in shots) - GAP_PX
    joined, left = Image.new("RGBA", (width, max(shot.height for shot in shots))), 0
    for shot in shots:
        joined.paste(shot, (left, 0))
        left += shot.width + GAP_PX
    return joined
