"""The page of a drawn history, as a person uses it: by times on its clients' lines."""

from playwright.sync_api import Page, expect


def checked(page: Page) -> None:
    expect(page.locator("main")).to_have_attribute("aria-busy", "false")


def point(page: Page, client: str, time: float) -> tuple[float, float]:
    zero, second = (page.locator(".drawing-ticks > div").nth(n) for n in (0, 1))
    left, line = zero.bounding_box()["x"], page.locator(f"[data-line={client}]").bounding_box()
    unit = (second.bounding_box()["x"] - left) / float(second.inner_text())
    return left + time * unit, line["y"] + line["height"] / 2
