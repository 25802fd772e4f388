"""The editor of steps, as a person uses it."""

from playwright.sync_api import Page, expect

POINT_ON_LINE = """(line) => {
    line.scrollIntoView({ block: "nearest", behavior: "instant" });
    const point = line.getPointAtLength(line.getTotalLength() * 0.8);
    const at = point.matrixTransform(line.getScreenCTM());
    return [at.x, at.y];
}"""


def add_step(page: Page, text: str, *, done: bool = True) -> None:
    """Adds a step at the playhead, from the menu."""
    page.get_by_role("button", name="More", exact=True).click()
    page.locator("#add-step").click()
    expect(page.locator(".step-options")).to_contain_text("Step ")
    page.locator("#step-text").fill(text)
    if done:
        page.get_by_role("button", name="Done", exact=True).click()


def click_arrow(page: Page, name: str) -> None:
    line = page.locator(f'#diagram .dg-arrow[data-name="{name}"] .dg-line')
    page.mouse.click(*line.evaluate(POINT_ON_LINE))


def drawn_messages(page: Page) -> set[str]:
    arrows = page.locator("#diagram .dg-arrow:not([data-left-out])")
    return set(arrows.evaluate_all("(all) => all.map((one) => one.dataset.name)"))
