"""Chromium as a student's phone, behind a relay that counts what the server sends to it."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable
from contextlib import asynccontextmanager
from typing import Final, NamedTuple

from playwright.async_api import Page, ViewportSize, async_playwright

from benchmarks.support.server_usage import cpu_s
from tests.support.chromium import ARGUMENTS, FONTS, chromium_path
from tests.support.relay import LOOPBACK, Relay, relay_to
from tests.support.serving import Site

SCREEN: Final[ViewportSize] = {"width": 390, "height": 844}
STEP_MAX_S: Final = 900
LOOK_MS: Final = 200
REST_S: Final = 1.5
"""without work, after which a step is over. A page acknowledges within a second"""
AT_PLAYHEAD: Final = "(count) => document.querySelector('#scrubber')?.value === String(count)"


class Cost(NamedTuple):
    """TCP's payload to the phone, and the server's processor time."""

    kilobytes: float
    seconds: float

    def since(self, earlier: Cost) -> Cost:
        return Cost(self.kilobytes - earlier.kilobytes, self.seconds - earlier.seconds)


RESTING: Final = Cost(0.2, 0.03)
"""at most in REST_S, for pings and for the server's looks at the database"""


class MeteredPhone(NamedTuple):
    page: Page
    site: Site
    relay: Relay

    async def leave(self) -> None:
        await self.page.goto("about:blank")

    async def reach(self, count: int) -> None:
        await self.page.wait_for_function(AT_PLAYHEAD, arg=count, polling=LOOK_MS)

    async def cost_of(self, action: Awaitable[object], count: int) -> Cost:
        """Until the playhead is after `count` events, and both the server and the wire rest."""
        began = self._total()
        async with asyncio.timeout(STEP_MAX_S):
            await action
            while True:
                await self.reach(count)  # also waits for a busy page, which acknowledges late
                ended = self._total()
                await asyncio.sleep(REST_S)
                meanwhile = self._total().since(ended)
                if meanwhile.kilobytes < RESTING.kilobytes and meanwhile.seconds < RESTING.seconds:
                    return ended.since(began)

    def _total(self) -> Cost:
        return Cost(self.relay.bytes_to_clients / 1e3, cpu_s(self.site))


@asynccontextmanager
async def metered_phone(site: Site) -> AsyncIterator[MeteredPhone]:
    """A new browser, whose cache is empty."""
    async with relay_to(site.port) as relay, async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=chromium_path(), args=ARGUMENTS, env={**FONTS, **os.environ}
        )
        async with browser:
            address = f"http://{LOOPBACK}:{relay.port}"
            page = await browser.new_page(base_url=address, viewport=SCREEN)
            page.set_default_timeout(STEP_MAX_S * 1_000)
            yield MeteredPhone(page, site, relay)
