"""A teacher's five steps in every free play, from the front page: watch, request, break, repair,
and see it work again. tests/library/test_demonstration.py has the same steps without a browser.
"""

from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

import protocols
from tests.support.browser.live import FAST_FORWARD, changes, let_ticks_pass, tick
from tests.support.browser.stage import Stage, large_sentence, promised, situation_of
from tests.support.library.optional_parts import has_part
from tests.support.library.progress import progress_of
from tests.support.variants import in_long_soak

USUAL = ("raft",)
CLICKS_MAX = 10


class Teacher:
    def __init__(self, page: Page, slug: str) -> None:
        self.page, self.stage, self.progress = page, Stage(page), progress_of(slug)
        page.add_init_script(FAST_FORWARD)
        page.goto("/")
        page.locator(f'.families a[href^="/{slug}/"]').first.click()
        self.clicks = 1
        expect(page.locator("#place")).not_to_have_text("Tick 0")

    def press(self, button: Locator) -> None:
        expect(button).to_be_in_viewport(ratio=1)
        before = self.stage.revision()
        button.click()
        self.clicks += 1
        self.stage.until(lambda: self.stage.revision() > before)

    def watch(self, since: int) -> str:
        """Lets it play, and returns the word of the situation, which must be Python's."""
        let_ticks_pass(self.stage, since + self.progress.settles_in)
        self.stage.until(self.has_whole_situation)
        return self.word

    def has_whole_situation(self) -> bool:
        """Only its causes may be missing, which come later than the events."""
        count, text, tone = self.page.evaluate(
            """() => [Number(scrubber.value), situation.textContent,
                document.querySelector(".narration").dataset.tone ?? ""]"""
        )
        run = promised(self.stage.text())
        last = count + (run.events[-1].kind == "run-ended" and count == len(run.events) - 1)
        situation = situation_of(self.stage.text(), last)
        self.word, whole = situation["word"], large_sentence(situation)
        assert text in (whole, large_sentence(situation | {"causes": {}}))
        assert tone == {"": "", "Broken": "bad"}.get(self.word, "warn")
        return text == whole

    def sees_it_work(self) -> None:
        """Makes a request if it can, and sees it served."""
        button, since = self.page.locator("#usual-request"), tick(self.page) + 1
        if self.progress.takes_requests or (button.is_visible() and button.is_enabled()):
            before = set(self.stage.changes())
            self.press(button)
            (request,) = set(self.stage.changes()) - before
            since = int(request.rpartition("@")[2])
        assert self.watch(since) == ""
        expect(self.page.locator("#way-out")).to_be_hidden()
        assert self.progress.has_served(promised(self.stage.text()), since), self.stage.text()

    def repair(self) -> None:
        """Restarts every node that is down, and heals the network."""
        diagram = self.page.locator("#diagram")
        restarts = diagram.get_by_role("button", name="Restart ")
        names = [one.get_attribute("aria-label") for one in restarts.all()]
        buttons = [diagram.get_by_role("button", name=name, exact=True) for name in names]
        buttons += self.page.locator("#side-panel").get_by_role("button", name="Heal").all()
        assert buttons, "The first fault leaves nothing to repair."
        for button in buttons:
            self.press(button)


@pytest.mark.parametrize(
    "slug",
    [
        *USUAL,
        *in_long_soak(*(one for one in protocols.catalogue() if one not in USUAL)),
    ],
)
def test_watch_request_break_repair_and_see_it_work_again(person: Callable[..., Page], slug: str):
    page = person(viewport={"width": 1366, "height": 768})
    teacher = Teacher(page, slug)
    assert teacher.watch(0) == ""
    teacher.sees_it_work()
    if not has_part(slug, "try this"):
        return

    now = tick(page)
    expect(page.locator("#try-this")).to_be_in_viewport(ratio=0.99)
    teacher.press(page.locator("#try-this-list button").nth(teacher.progress.first_fault))
    is_blocked = teacher.watch(now)
    now = tick(page)
    if is_blocked:
        teacher.press(page.locator("#way-out"))
    else:
        teacher.repair()
    assert teacher.watch(now) == ""

    teacher.sees_it_work()
    assert teacher.clicks <= CLICKS_MAX
    assert sorted(changes(page)) == teacher.stage.changes()
