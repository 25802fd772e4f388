"""The server of a class is gone or cannot save: those who wait read that, and nothing is lost."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import Profile, begin
from tests.support.browser.questions import asked, open_desk, press
from tests.support.browser.stage import Stage
from tests.support.serving import Site

QUESTION = {"Question": "Do they  obey?", "Option A": "yes  sir", "Option B": "yes sir"}

NOTICE = "The server cannot save this right now."


@pytest.fixture
def site(own_site: Site) -> Site:
    return own_site


def write(dialog: Locator, fields: dict[str, str]) -> None:
    for folded in dialog.locator("details:not([open]) > summary", has_text="Write your own").all():
        folded.click()
    for label, text in fields.items():
        dialog.get_by_label(label, exact=True).fill(text)
    dialog.get_by_role("button", name="Ask this").click()


def open_dialog(host: Stage) -> Locator:
    host.page.get_by_role("button", name="Ask a question", exact=True).click()
    dialog = host.page.locator("#ask-desk")
    expect(dialog).to_be_visible()
    return dialog


def test_without_a_server_the_dialog_says_so_and_asks_later(
    profile: Profile, site: Site, watch: Watch
):
    watch.allow("ERR_CONNECTION|WebSocket connection to")
    host = begin(profile).host
    host.page.wait_for_load_state("networkidle")
    site.kill()
    dialog = open_dialog(host)
    expect(dialog).to_contain_text("There is no connection to the server")
    write(dialog, QUESTION | {"Option B": "no sir"})
    expect(dialog.get_by_text("is asked when the connection is back")).to_be_in_viewport()
    site.start()
    expect(host.page.locator("#question")).to_contain_text("no sir", timeout=20_000)
    expect(dialog).to_be_hidden()


@contextmanager
def full_disk(site: Site) -> Iterator[None]:
    """Triggers make every write fail. Reading still works."""
    with closing(sqlite3.connect(site.log.with_suffix(".sqlite3"), timeout=20)) as database:
        query = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
        tables = [name for (name,) in database.execute(query)]
        triggers = {
            f"{verb}_{table}": f"BEFORE {verb} ON {table} BEGIN SELECT zeroblob(2e9); END"
            for table in tables
            for verb in ("INSERT", "UPDATE", "DELETE")
        }
        create = "".join(f"CREATE TRIGGER {name} {body};" for name, body in triggers.items())
        database.executescript(f"BEGIN IMMEDIATE; {create} COMMIT;")
        yield
        drop = "".join(f"DROP TRIGGER {name};" for name in triggers)
        database.executescript(f"BEGIN IMMEDIATE; {drop} COMMIT;")


def test_a_student_and_the_teacher_read_why_they_wait(profile: Profile, site: Site):
    lesson = begin(profile, reduced_motion="reduce")
    host, phone = lesson.host, lesson.phone()
    open_desk(lesson).get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
    expect(asked(phone)).to_contain_text("What does Lieutenant 1 decide?")
    with full_disk(site):
        for option in ("retreat", "attack"):
            asked(phone).get_by_role("radio", name=option).check()
        expect(phone.page.get_by_text(NOTICE)).to_be_in_viewport()
    expect(asked(phone)).to_contain_text("choice is in")
    expect(phone.page.get_by_text(NOTICE)).to_have_count(0)
    expect(asked(host)).to_contain_text("Everybody has voted")  # or else Reveal asks first
    with full_disk(site):
        press(lesson, "Reveal")
        expect(host.page.get_by_text(NOTICE)).to_be_in_viewport()
    expect(asked(phone)).to_contain_text("You were right")
    expect(host.page.get_by_text(NOTICE)).to_have_count(0)
    assert site.complaints().count("cannot save: string or blob too big") == 2
    site.forget()
