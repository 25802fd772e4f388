"""A class's results: after the class is deleted, after a restore, and with a stopped server."""

import csv
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import LAPTOP, Class, Profile, begin, cohost_path, confirm, words
from tests.support.browser.stage import Stage
from tests.support.forked_site import ForkedSite
from tests.support.serving import Site

DAY = 24 * 3_600
STORAGE = """navigator.storage.persist = async () => Boolean(sessionStorage.asked = "yes");
navigator.storage.persisted = async () => %s;"""


@pytest.fixture
def site(statics: Path, tmp_path: Path, watch: Watch) -> Iterator[Site]:
    """A server of this test's own, which it may stop."""
    for expected in ("WebSocket", "ERR_", "404", "/ws/", "/poll"):
        watch.allow(expected)
    server = ForkedSite(statics, tmp_path / "site.log")
    yield server
    server.stop()
    assert not server.complaints()


def database(site: Site) -> closing[sqlite3.Connection]:
    return closing(sqlite3.connect(site.log.with_suffix(".sqlite3"), isolation_level=None))


def ask(lesson: Class, text: str, *options: str) -> None:
    """On a socket with the teacher's secret, as from a second device."""
    lesson.host.page.evaluate(
        """async ([code, text, options]) => {
          const { secret } = JSON.parse(localStorage["parley.rooms"])[0];
          const socket = new WebSocket(`ws://${location.host}/ws/room/`);
          const send = (command) =>
            socket.send(JSON.stringify({ id: crypto.randomUUID(), ...command }));
          socket.onopen = () => send({ join: { code, secret } });
          await new Promise((done) => socket.addEventListener("message", ({ data }) => {
            const { welcome, ack } = JSON.parse(data);
            const scenario = welcome?.state.scenario;
            if (welcome) send({ ask: { scenario, count: 9, text, options } });
            if (ack) done();
          }));
          socket.close();
        }""",
        [lesson.code, text, options],
    )


def option(page: Page, name: str) -> Locator:
    return page.locator("#question").get_by_role("radio", name=name)


def saved_votes(page: Page) -> dict[str, str]:
    with page.expect_download() as download:
        page.get_by_role("button", name="Save all results").click()
    rows = csv.DictReader(download.value.path().read_text("utf-8-sig").splitlines())
    return {row["option"]: row["vote 1"] for row in rows}


def test_a_week_later_the_link_leads_to_the_results(site: Site, profile: Profile, accessible):
    lesson = begin(profile)
    teacher, phone, link = lesson.host.page, lesson.phone().page, lesson.host.page.url
    ask(lesson, "Who decides?", "all", "nobody")
    option(phone, "nobody").check()
    expect(teacher.locator("#question")).to_contain_text("1 of 1")
    secret = teacher.evaluate('JSON.parse(localStorage["parley.rooms"])[0].secret')
    teacher.evaluate('localStorage.removeItem("parley.rooms")')  # as eight later classes do
    for page in (teacher, phone):
        page.goto("about:blank")
    site.stop()
    with database(site) as rows:
        rows.execute("UPDATE playground_room SET touched = touched - ?", [7 * DAY])
        site.start()
        lesson.host.until(lambda: not rows.execute("SELECT * FROM playground_room").fetchall())

    phone.goto(link)
    expect(phone.get_by_text("There is no class with this code")).to_be_visible()
    phone.goto("about:blank")
    phone.goto(f"{link}#k={secret}")  # the teacher's second device
    expect(phone.get_by_role("button", name="Save all results")).to_be_in_viewport()
    teacher.goto(link)
    expect(teacher.locator("#results")).to_contain_text("Who decides?")
    accessible(teacher)
    assert saved_votes(teacher) == {"all": "0", "nobody": "1"}

    site.stop()
    teacher.get_by_role("button", name="Save all results").click()
    expect(teacher.locator("#results")).to_contain_text("The server did not answer")
    site.start()
    teacher.get_by_role("button", name="Delete the class").click()
    confirm(teacher, "Delete the class")
    expect(teacher.locator("#results")).to_contain_text("are deleted")
    phone.get_by_role("button", name="Save all results").click()
    expect(phone.locator("#results")).to_contain_text("has no results of this class")


def another_tab(lesson: Class, path: str) -> Stage:
    stage = Stage(lesson.host.page.context.new_page())
    stage.page.goto(path)
    return stage


def test_no_link_demotes_the_creator(profile: Profile):
    lesson = begin(profile)
    teacher, room = lesson.host.page, f"/room/{lesson.code}"
    projector = teacher.locator("#room-screen").get_attribute("href") or ""
    for path, text in (
        (cohost_path(lesson), "nobody has joined"),
        (f"{room}/host#k=mistyped", "nobody has joined"),
        (f"{room}/screen#p=mistyped", "follows the teacher"),
        (room, "You follow the teacher"),
    ):
        tab = another_tab(lesson, path)
        expect(words(tab)).to_contain_text(text)
        tab.page.close()
    expect(teacher.locator("#room-screen")).to_have_attribute("href", projector)
    teacher.reload()
    expect(lesson.desk().get_by_role("button", name="Delete the class")).to_be_visible()


def test_a_teacher_takes_access_away_and_gives_it_again(profile: Profile, accessible):
    lesson = begin(profile)
    teacher, void = lesson.host.page, "This link is no longer valid."
    own_screen = another_tab(lesson, teacher.locator("#room-screen").get_attribute("href") or "")
    colleague = Stage(lesson.page(viewport=LAPTOP))
    colleague.page.goto(cohost_path(lesson))
    expect(words(colleague)).to_contain_text("You are co-teacher")
    expect(words(own_screen)).to_contain_text("follows the teacher")

    desk = lesson.desk()
    desk.get_by_role("button", name="Remove all co-teachers").click()
    with own_screen.page.expect_event("load"):
        confirm(teacher, "Remove all co-teachers")
    expect(words(own_screen)).to_contain_text("follows the teacher")
    expect(words(colleague)).to_contain_text(void)
    expect(desk).to_contain_text("The co-teachers are removed")
    desk.get_by_role("button", name="Copy a co-teacher link").click()
    expect(desk).to_contain_text("can lead the class")
    keys = teacher.evaluate('JSON.parse(localStorage["parley.rooms"])[0]')
    colleague.page.goto(f"{teacher.url}#k={keys['cohost']}")
    expect(words(colleague)).to_contain_text("You are co-teacher")

    desk.get_by_role("button", name="Replace my link").click()
    confirm(teacher, "Replace my link")
    expect(desk).to_contain_text("Your link is replaced")
    accessible(teacher)
    expect(words(colleague)).to_contain_text(void)
    colleague.page.goto("about:blank")
    colleague.page.goto(f"{teacher.url}#k={keys['secret']}")
    expect(words(colleague)).to_contain_text(void)
    expect(words(another_tab(lesson, teacher.url))).to_have_text("nobody has joined yet")


@pytest.mark.parametrize("is_granted", [False, True])
def test_the_link_is_offered_unless_the_storage_is_persistent(
    profile: Profile, accessible, is_granted: bool
):
    lesson = begin(profile)
    teacher = lesson.host.page
    teacher.add_init_script(STORAGE % str(is_granted).lower())
    teacher.evaluate("sessionStorage.clear()")  # a tab asks only once
    teacher.reload()
    expect(words(lesson.host)).to_have_text("nobody has joined yet")
    offer = teacher.get_by_role("button", name="Keep the results")
    assert teacher.evaluate("sessionStorage.asked")
    ask(lesson, "Who decides?", "all", "nobody")
    teacher.locator('[data-key="reveal"]').click()
    expect(offer).to_be_hidden()
    confirm(teacher, "Reveal")
    teacher.locator('[data-key="done"]', has_text="Done").click()
    expect(teacher.locator("#question")).to_be_hidden()
    expect(offer).to_be_visible(visible=not is_granted)
    if is_granted:
        return
    offer.click()
    accessible(teacher)
    assert saved_votes(teacher) == {"all": "0", "nobody": "0"}
    teacher.get_by_role("button", name="Copy my link").click()
    expect(teacher.get_by_role("dialog")).to_contain_text("Put it into your notes")
    teacher.keyboard.press("Escape")
    expect(offer).to_be_hidden()


def test_after_a_restore_no_vote_counts_for_another_question(site: Site, profile: Profile):
    lesson = begin(profile)
    teacher, phone = lesson.host.page, lesson.phone().page
    is_online = True
    phone.route_web_socket("**", lambda one: one.connect_to_server() if is_online else one.close())
    phone.route("**/*", lambda one: one.continue_() if is_online else one.abort())
    phone.reload()
    with closing(sqlite3.connect(":memory:")) as backup, database(site) as rows:
        rows.backup(backup)
        ask(lesson, "OLD question", "old yes", "old no")
        expect(option(phone, "old no")).to_be_visible()
        is_online = False
        site.stop()
        backup.backup(rows)
    option(phone, "old no").check()
    site.start()
    expect(teacher.get_by_text("OLD question").first).to_be_hidden(timeout=20_000)
    teacher.wait_for_load_state()
    ask(lesson, "NEW question", "new A", "new B")
    is_online = True
    expect(option(phone, "new B")).not_to_be_checked(timeout=30_000)
    teacher.get_by_role("button", name="Reveal", exact=True).click()
    confirm(teacher, "Reveal the answer")
    expect(teacher.locator("body")).to_have_attribute("data-question", "reveal")
    lesson.desk()
    assert saved_votes(teacher) == {"new A": "0", "new B": "0"}


def test_after_a_restore_a_phone_forgets_a_lost_vote(site: Site, profile: Profile):
    lesson = begin(profile)
    phone = lesson.phone().page
    ask(lesson, "Who decides?", "all", "nobody")
    with closing(sqlite3.connect(":memory:")) as backup, database(site) as rows:
        rows.backup(backup)
        option(phone, "nobody").check()
        expect(lesson.host.page.locator("#question")).to_contain_text("1 of 1")
        site.stop()
        backup.backup(rows)
    site.start()
    expect(option(phone, "nobody")).not_to_be_checked(timeout=20_000)


def test_the_dialog_says_that_saving_waits_for_the_server(site: Site, profile: Profile):
    lesson = begin(profile)
    desk = lesson.desk()
    site.stop()
    desk.get_by_role("button", name="Save all results").click()
    expect(desk).to_contain_text("The server does not answer")
    with lesson.host.page.expect_download():
        site.start()
    expect(desk).not_to_contain_text("The server does not answer")
