"""Records what a page shows as an animated WebP."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Callable
from io import BytesIO
from itertools import pairwise
from pathlib import Path
from typing import Any, Final

from PIL import Image
from playwright.sync_api import Page

BYTES_MAX: Final = 1_500_000
FRAME_MIN_MS: Final = 100
LAST_FRAME_MS: Final = 3_500


def record(page: Page, act: Callable[[Page], None], target: Path) -> None:
    """Writes as many frames as fit into `BYTES_MAX`."""
    devtools = page.context.new_cdp_session(page)
    frames: dict[int, bytes] = {}

    def keep(frame: dict[str, Any]) -> None:
        time_ms = round(frame["metadata"]["timestamp"] * 1000)
        # A quick frame replaces the one before, so that no motion ends before its last picture.
        latest = max(frames, default=0)
        frames[time_ms if time_ms - latest >= FRAME_MIN_MS else latest] = b64decode(frame["data"])
        devtools.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    devtools.on("Page.screencastFrame", keep)
    devtools.send("Page.startScreencast", {"format": "png"})
    act(page)
    devtools.remove_listener("Page.screencastFrame", keep)
    devtools.send("Page.stopScreencast")
    animation = _encode(frames)
    while len(animation) > BYTES_MAX:
        step = len(animation) // BYTES_MAX + 1
        frames = {time_ms: frames[time_ms] for time_ms in reversed(list(frames)[::-step])}
        animation = _encode(frames)
    target.write_bytes(animation)
    print(f"{target}: {len(frames)} frames, {len(animation)} bytes")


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
