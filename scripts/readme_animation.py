"""Records the README's animation: Raft repairs a dropped message, and then its leader lies."""

from __future__ import annotations

from base64 import b64decode
from io import BytesIO
from itertools import pairwise
from pathlib import Path
from typing import Any, Final

from PIL import Image
from playwright.sync_api import Browser, Locator, Page, expect

from protocols import describe

BYTES_MAX: Final = 1_500_000
FRAME_MIN_MS: Final = 100
LAST_FRAME_MS: Final = 3_500
PLAYING_MS: Final = 40_000
READING_MS: Final = 1_500


def record_animation(browser: Browser, url: str, target: Path) -> None:
    """Writes an animated WebP with as many frames as fit into `BYTES_MAX`."""
    page = browser.new_page(viewport={"width": 1280, "height": 720})
    page.goto(url + describe("raft")["free_play"])
    devtools = page.context.new_cdp_session(page)
    frames: dict[int, bytes] = {}

    def keep(frame: dict[str, Any]) -> None:
        time_ms = round(frame["metadata"]["timestamp"] * 1000)
        if time_ms - max(frames, default=0) >= FRAME_MIN_MS:
            frames[time_ms] = b64decode(frame["data"])
        devtools.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    devtools.on("Page.screencastFrame", keep)
    devtools.send("Page.startScreencast", {"format": "png"})
    _play(page)
    devtools.remove_listener("Page.screencastFrame", keep)
    devtools.send("Page.stopScreencast")
    animation = _encode(frames)
    while len(animation) > BYTES_MAX:
        step = len(animation) // BYTES_MAX + 1
        frames = {time_ms: frames[time_ms] for time_ms in reversed(list(frames)[::-step])}
        animation = _encode(frames)
    target.write_bytes(animation)
    print(f"{target}: {len(frames)} frames, {len(animation)} bytes")


def _play(page: Page) -> None:
    expect(page.locator("#narration")).to_contain_text("S5 leads", timeout=PLAYING_MS)
    _click(page.get_by_role("button", name="Send a command"))
    committed = page.locator("#state-views").get_by_label("1a, committed")
    expect(committed).not_to_have_count(0, timeout=PLAYING_MS)
    page.get_by_role("button", name="Pause").click()
    arrow = page.locator('.dg-arrow[data-name^="s5~s1."][aria-label*="1a at index 1"]')
    arrow.first.hover(force=True)
    _click(page.get_by_role("button", name="Drop: "))
    page.mouse.move(1, 1)
    expect(committed).to_have_count(5, timeout=PLAYING_MS)
    page.wait_for_timeout(READING_MS)
    _click(page.get_by_role("switch", name="S5"))
    page.mouse.move(1, 1)
    expect(page.locator("#narration")).to_contain_text("Cause", timeout=PLAYING_MS)
    page.wait_for_timeout(READING_MS)


def _click(button: Locator) -> None:
    """The recording has no pointer, so an outline shows which button is pressed."""
    button.evaluate("(one) => one.animate({ outline: Array(2).fill('4px solid orange') }, 1500)")
    button.click(delay=800)


def _encode(frames: dict[int, bytes]) -> bytes:
    """`frames` maps times in milliseconds to PNG files."""
    first, *others = (Image.open(BytesIO(png)).convert("RGB") for png in frames.values())
    durations = [end - start for start, end in pairwise(frames)] + [LAST_FRAME_MS]
    file = BytesIO()
    # kmax=0: no key frames, so each frame stores only what has changed.
    first.save(
        file, "WEBP", save_all=True, append_images=others, duration=durations, quality=65, kmax=0
    )
    return file.getvalue()
