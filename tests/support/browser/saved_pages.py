"""Saved web pages, opened from disk with the network off."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Page, expect

from playground.features.web_page.saved_page import saved_page, subject_of
from protocols import describe, parse
from tests.support.browser.share import drop, open_share
from tests.support.browser.stage import large_sentence, promised, situation_of
from tests.support.chromium import PATIENCE_MS, PYTHON_START_MS

CHANGES, SMALL = "Readers may change the run", "Small form for slides"
OFFERS = re.compile(
    r"cause a fault|add a fault|make a request|until you act|Parameters"
    r"|Clear faults|Start a new run|Drag|Undo"
    r"|counterexample|Change something|Glossary|Open in Parley|Show the whole view"
)
"""words for what a recording does not have"""
IN_CLOSED_MENU = ("[data-opens=view-menu]",)
OPENERS = ("", ".bar-more", *IN_CLOSED_MENU, "#tab-why", "#sheet-open")
NEXT_CONTROL = """(pressed) => {
    const kindOf = (one) => one.id || [one.closest("[id]")?.id, one.localName, one.classList[0],
        one.dataset.menu, one.dataset.opens, one.dataset.tab, one.dataset.drawer,
        one.dataset.key?.split(" ")[0].replace(/\\d+/, "")].join(" ");
    const controls = "button, a[href], summary, input[type=checkbox], [role=button]";
    const isOn = ":disabled, [aria-disabled=true], [aria-current], [aria-selected=true], #skip, "
        + ":is(.versions, .view-switch, .sees-runs) [aria-pressed=true], #sees [data-chosen]";
    const within = document.querySelector("dialog[open], .drop-menu:not([hidden])") ?? document;
    for (const one of within.querySelectorAll(controls)) {
        if (pressed.includes(kindOf(one)) || one.matches(isOn)) continue;
        if (!one.checkVisibility({visibilityProperty: true}) || one.matches(".dg-arrow")) continue;
        if (one.matches(".sv-ring")) continue; // no event has written an empty cell
        const tick = place.textContent.match(/\\d+/)?.[0];
        if (one.title === `Go to tick ${tick}`) continue; // the playhead may be there already
        if (one.dataset.key === "led" && causality.ariaPressed === "true") continue;
        if (one.matches("form[method=dialog] > button") && within.querySelector("input")
            && !pressed.includes("remote")) continue;
        if (!one.closest("#diagram")) one.scrollIntoView({block: "nearest", behavior: "instant"});
        const {x, y, width, height} = one.getBoundingClientRect();
        const at = [x + width / 2, y + height / 2];
        if (one.contains(document.elementFromPoint(...at))) return [kindOf(one), ...at];
    }
}"""
LOOK = """() => {
    const copy = document.body.cloneNode(true);
    for (const one of copy.querySelectorAll("script, template, .drop")) one.remove();
    const boxes = [...document.querySelectorAll(":checked, [aria-pressed=true]")]
        .map(({id}) => id);
    return [copy.outerHTML, boxes, document.documentElement.dataset.theme].join();
}"""


def preset_link(slug: str, name: str) -> str:
    return next(one["query"] for one in describe(slug)["presets"] if one["name"] == name)


def page_of(link: str, *, changes: bool = False, embed: bool = False) -> str:
    subject = subject_of(parse(link.partition("#")[0]))
    return saved_page(subject, link, changes=changes, embed=embed)


def save(page: Page, *options: str) -> str:
    """Saves the run as a web page, with the checkboxes of these labels, and returns its HTML."""
    open_share(page, "File")
    for label in options:
        page.get_by_label(label).check()
    with page.expect_download(timeout=120_000) as download:
        page.get_by_role("button", name="Save as a web page").click()
    expect(page.locator("#share-dialog")).to_be_hidden()
    return download.value.path().read_text()


def dropped_on_the_catalogue(page: Page, html: str, address: str = "/") -> Page:
    page.goto(address)
    drop(page, "run.html", html.encode(), "text/html")
    return page


@contextmanager
def offline_page(browser: Browser, watch: Any, folder: Path, **options: Any) -> Iterator[Page]:
    """A request for anything but an HTML file of `folder` fails the test."""
    context = browser.new_context(offline=True, **options)
    context.set_default_timeout(PATIENCE_MS)
    context.on("page", watch.follow)

    def judge(url: str) -> None:
        is_page = url.startswith(folder.as_uri()) and url.partition("#")[0].endswith(".html")
        if not (is_page or url.startswith(("blob:", "data:"))):
            watch.hear(f"a saved page asked for {url}")

    context.on("request", lambda request: judge(request.url))
    try:
        yield context.new_page()
    finally:
        context.close()


def shows(page, text, count=None):
    """The page has all events of the run, and stands after `count` of them."""
    scrubber = page.locator("#scrubber")
    length = str(len(promised(text).events))
    expect(scrubber).to_have_attribute("max", length, timeout=PYTHON_START_MS)
    if count is not None:
        expect(scrubber).to_have_value(str(count))
        expect(page.locator("#situation")).to_have_text(large_sentence(situation_of(text, count)))


def offers_nothing_missing(page):
    assert not OFFERS.findall(page.locator("body").inner_text())
    missing = (
        ".node-control, .node-switch, .dg-part, .dg-grip, .dg-edge, #actions, #node-buttons button,"
        " #way-out, #try-this, #faults, .repair, .copy-picture, #find-harm"
    )
    expect(page.locator(missing).locator("visible=true")).to_have_count(0)
    expect(page.locator("a[href^='/']:visible")).to_have_count(0)


def press_every_control(page: Page) -> set[str]:
    """Presses one visible control of each kind, also of those that a press reveals.

    Each must open a menu or change the page, and none may bring a notice. Returns the kinds.
    """
    pressed: list[str] = []
    has_new = True
    while has_new:
        count = len(pressed)
        for opener in OPENERS:
            while _press_next(page, pressed, opener):
                pass
            page.keyboard.press("Escape")
            if page.locator("body[data-sees]").count():  # it hides many other controls
                page.locator("#view-sees").dispatch_event("click")
        has_new = len(pressed) > count
    return set(pressed)


def _press_next(page: Page, pressed: list[str], opener: str) -> bool:
    if page.locator("#definition").is_visible():
        page.keyboard.press("Escape")
    is_open = page.locator("dialog[open], .drop-menu:not([hidden])").count() > 0
    if not is_open:
        page.evaluate("""() => {
            scrubber.value = Math.ceil(scrubber.max * 0.8);
            scrubber.dispatchEvent(new Event("input", {bubbles: true}));
        }""")
        if opener and (opener in IN_CLOSED_MENU or page.locator(opener).is_visible()):
            page.locator(opener).dispatch_event("click")  # the side panel may cover it
    if not (found := page.evaluate(NEXT_CONTROL, pressed)):
        return False
    kind, x, y = found
    pressed.append(kind)
    menus = "[...document.querySelectorAll('.drop-menu:not([hidden])')].map(({id}) => id)"
    before = [page.evaluate(LOOK), page.evaluate(menus)]
    page.mouse.click(x, y)
    has_effect = f"""([look, menus]) =>
        ({LOOK})() !== look || {menus}.some((id) => !menus.includes(id))"""
    for _ in range(PATIENCE_MS // 100):
        if page.evaluate(has_effect, before):
            break
        page.wait_for_timeout(100)
    else:
        raise AssertionError(f"“{kind}” does nothing")
    expect(page.locator("#toasts > *, #fault:visible, #connection:visible"), kind).to_have_count(0)
    return True
