"""A phone, used with taps on what is in sight.

Playwright's own `tap` would scroll to its target, also sideways, and so hide the faults.
"""

import time
from contextlib import contextmanager

from playwright.sync_api import expect

from tests.support.browser.reach import LAYERS, REACH
from tests.support.browser.stage import LONGEST_S, PAUSE_MAX_MS

SMALL_TARGETS = """() => [...document.querySelectorAll(
    "button, a[href], select, input:not([type=hidden]), [role=button]:not(g, rect), summary"
)].filter(one => {
    const box = one.getBoundingClientRect();
    if (!one.checkVisibility({ visibilityProperty: true }) || box.bottom <= 0) return false;
    const hit = one.closest("label")?.getBoundingClientRect() ?? box;
    return Math.min(hit.width, hit.height) < 24;
}).map(one => one.outerHTML.slice(0, 120))"""


def phone(person, width=360, height=640):
    size = {"width": width, "height": height}
    return person(viewport=size, has_touch=True, is_mobile=True, reduced_motion="reduce")


def opened(page, link):
    page.goto(link)
    expect(page.locator(".dg-node").first).to_be_visible()
    expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
    return page


def tap(page, target):
    target = page.locator(target).first if isinstance(target, str) else target
    expect(target).to_be_visible()
    point = eventually(
        page,
        lambda: target.evaluate(f"(one) => {{ {REACH} return reach(one); }}"),
        f"{target} is covered or out of reach",
    )
    has_touch = page.evaluate("navigator.maxTouchPoints > 0")
    (page.touchscreen.tap if has_touch else page.mouse.click)(*point)


def eventually(page, look, complaint):
    """The first true result of `look`."""
    end = time.monotonic() + LONGEST_S
    while not (found := look()):
        assert time.monotonic() < end, complaint
        page.wait_for_timeout(PAUSE_MAX_MS)
    return found


def layers(page):
    """The open menus, sheets and dialogs."""
    return page.locator(LAYERS).locator("visible=true")


def back(page):
    """Waits for the entry that the page adds when a sheet first opens."""
    page.evaluate("() => new Promise((done) => setTimeout(done))")
    page.evaluate("""() => new Promise((done) => {
      let moves = 0;
      navigation.addEventListener("navigatesuccess", () => ++moves === 2 && done());
      setTimeout(done, 1000);
      history.back();
    })""")


def expect_to_fit(page):
    """The page is no wider than the screen, and no control is too small for a finger."""
    page.wait_for_function("() => document.documentElement.scrollWidth <= innerWidth")
    eventually(page, lambda: not page.evaluate(SMALL_TARGETS), page.evaluate(SMALL_TARGETS))


@contextmanager
def finger_on(part):
    """Holds a finger on the middle of the part. Yields a function that drags it down."""
    box, devtools = part.bounding_box(), part.page.context.new_cdp_session(part.page)
    x, y = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2

    def touch(kind, *points):
        devtools.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [*points]})

    touch("touchStart", {"x": x, "y": y})
    yield lambda pixels: touch("touchMove", {"x": x, "y": y + pixels})
    touch("touchEnd")
