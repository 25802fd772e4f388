"""On a full server the teacher and the projector go on, and those who wait read why."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.lesson import PHONE, STILL, at, begin, words
from tests.support.browser.stage import Stage
from tests.support.rooms.nearly_full_server import CLASS_SOCKETS, NearlyFullSite

FULL = "The server is full"
RETRY_MS = 40_000


@pytest.fixture
def site(statics, tmp_path):
    site = NearlyFullSite(statics, tmp_path / "site.log")
    yield site
    site.stop()
    assert not site.complaints()


def test_the_teacher_comes_back_with_the_run_and_a_student_waits_for_a_place(profile, watch):
    lesson = begin(profile, **STILL)
    host, address = lesson.host, lesson.host.page.url
    host.page.goto("/privacy/")
    phones = [lesson.phone(**STILL) for _ in range(CLASS_SOCKETS)]
    for phone in phones[:2]:
        phone.page.get_by_role("button", name="Explore").click()
        phone.scrubber.press("End")
    expect(phones[1].page.locator("#connection")).to_contain_text(FULL)
    waiting = Stage(lesson.page(viewport=PHONE))
    waiting.page.goto(f"/j/{lesson.code}")
    expect(words(waiting)).to_contain_text(FULL)

    host.page.evaluate("sessionStorage.removeItem('parley.pass')")  # as in a new tab
    host.page.goto(address)
    at(host, 9)
    expect(host.page.locator("#connection")).to_be_hidden()
    screen = lesson.screen(**STILL)
    host.page.keyboard.press("ArrowRight")
    expect(screen.scrubber).not_to_have_value("9")

    phones[3].page.close()
    expect(words(waiting)).to_contain_text("You follow the teacher", timeout=RETRY_MS)
