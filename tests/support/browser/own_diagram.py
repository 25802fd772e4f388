"""The page of a drawn diagram, as a person uses it: by places on its lifelines."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from playwright.sync_api import Locator, Page, expect

ROW_PX = 44
FIRST_ROW_PX = 34
STRIP_BOX = "at => document.querySelectorAll('.od-strip')[at]?.getBoundingClientRect().toJSON()"
"""Finds and measures in one step: the page replaces the strips when it has learnt its size."""
TWO_FRAMES = """() => new Promise((done) =>
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))"""
VECTOR = re.compile(r"\(\d, ?\d, ?\d\)")
Place = tuple[str, float]


@dataclass
class Drawing:
    page: Page

    def open(self, link: str) -> Drawing:
        self.page.goto(link)
        expect(self.page.locator(".od-head").first).to_be_visible()
        self.settle()
        return self

    def settle(self) -> None:
        """Waits for the redraw after a resize: Playwright loses a tap on a replaced element."""
        self.page.evaluate(TWO_FRAMES)

    @property
    def headline(self) -> Locator:
        return self.page.locator(".od-headline .situation")

    def event(self, letter: str) -> Locator:
        return self.page.locator(f'.od-event[aria-label^="{letter}:"]')

    def point(self, place: Place) -> tuple[float, float]:
        """Where a row meets the lifeline of a process."""
        title, row = place
        box = self.page.wait_for_function(STRIP_BOX, arg=ord(title) - ord("A")).json_value()
        return box["x"] + box["width"] / 2, box["y"] + FIRST_ROW_PX + (row - 1) * ROW_PX

    def between(self, start: Place, end: Place) -> tuple[float, float]:
        """The middle of an arrow."""
        (x, y), (x2, y2) = self.point(start), self.point(end)
        return (x + x2) / 2, (y + y2) / 2

    def middle_of(self, label: str) -> tuple[float, float]:
        """The middle of a label."""
        box = self.page.locator(".od-label").get_by_text(label, exact=True).bounding_box()
        assert box
        return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2

    def after(self, act: Callable[[], Any]) -> None:
        """Does it, and waits until the diagram is drawn again."""
        self.page.locator(".od-lifeline").first.evaluate("line => line.dataset.old = ''")
        act()
        expect(self.page.locator(".od-lifeline[data-old]")).to_have_count(0)
        self.settle()

    def drag(self, start: Place, end: Place, *, releases: bool = True) -> None:
        self.page.mouse.move(*self.point(start))
        self.page.mouse.down()
        self.page.mouse.move(*self.point(end), steps=3)
        if releases:
            self.after(self.page.mouse.up)

    def swipe(self, start: Place, end: Place, meanwhile: Callable[[], Any] = lambda: None) -> None:
        """Drags with a finger, and calls `meanwhile` when it has touched the diagram."""
        (x, y), (x2, y2) = self.point(start), self.point(end)
        session = self.page.context.new_cdp_session(self.page)

        def touch(kind: str, *shares: float) -> None:
            points = [{"x": x + one * (x2 - x), "y": y + one * (y2 - y)} for one in shares]
            session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})

        touch("touchStart", 0)
        meanwhile()
        for share in (0.3, 0.6, 1):
            touch("touchMove", share)
        self.after(lambda: touch("touchEnd"))


def labelled(text: str) -> tuple[str, re.Pattern[str]]:
    """The arguments of `to_have_attribute` for an event whose name contains the text."""
    return "aria-label", re.compile(re.escape(text))


def write(page: Page, text: str) -> None:
    page.keyboard.type(text)
    page.keyboard.press("Enter")
