"""The ten steps of the usual lecture on Raft, from the front page."""

import re

from playwright.sync_api import Page, expect

from tests.support.browser.live import changes, leader, pause, reach_tick, tick
from tests.support.browser.stage import Stage

LECTURE_CLICKS_MAX = 18
ANSWER_MS = 60_000
"""In a published folder, the first change waits for Python."""


def give_raft_lecture(page: Page) -> Stage:
    """Ends paused, with the run and its digest in the address."""
    page.add_init_script(
        "addEventListener('click', () => { sessionStorage.clicks = "
        "Number(sessionStorage.clicks ?? 0) + 1; }, true)"
    )
    stage = Stage(page)

    def click(name: str) -> None:
        before = len(stage.listed())
        # The way out may have the name of a node's own button, which comes first.
        page.get_by_role("button", name=re.compile(f"^{name}", re.IGNORECASE)).first.click()
        stage.until(lambda: len(stage.listed()) > before, ANSWER_MS / 1000)
        expect(page.locator("#state-views")).to_be_in_viewport()
        expect(page.locator("#diagram .countdown:visible").first).to_be_in_viewport()
        expect(page.locator("#place")).to_contain_text("running")

    def committed(command: str, servers: int) -> None:
        cells = page.locator("#state-views").get_by_label(re.compile(rf"\d{command}, committed"))
        expect(cells).to_have_count(servers)

    page.goto("./")
    page.locator(".families").get_by_role("link", name="Raft", exact=True).click()
    expect(page.locator("#place")).to_contain_text("running")
    page.keyboard.type(">>")
    first = leader(page)
    for _ in "abc":
        click("Send a command")
    committed("c", 5)
    click(f"Crash {first}")
    second = leader(page)
    for _ in "de":
        click("Send a command")
    committed("e", 4)
    click(f"Restart {first}")
    committed("e", 5)
    three = [node for node in ("s1", "s2", "s3", "s4") if node != second][:3]
    for node in three:
        click(f"Crash {node}")
    click("Send a command")
    reach_tick(page, tick(page) + 15)
    # A crash of a follower in an idle cluster also sends a command.
    last = max(re.findall(r"command=(\w)", " ".join(changes(page))))
    committed(last, 0)
    for node in three:
        click(f"Restart {node}")
    committed(last, 5)
    reach_tick(page, tick(page) + 50)
    click(f"Crash {second}")
    assert leader(page) != second
    assert int(page.evaluate("sessionStorage.clicks")) <= LECTURE_CLICKS_MAX
    expect(page.locator("#toasts > *, .dg-ghost, .versions")).to_have_count(0)

    pause(page)
    return stage
