"""The workers behind nginx are updated in turn during a lesson, to a build with other names."""

import json
import re
from itertools import product
from pathlib import Path
from urllib.request import urlopen

import pytest
from playwright.sync_api import expect

from tests.support.browser.game import game, node, press
from tests.support.browser.lesson import LAPTOP, PHONE, STILL, Class, confirm
from tests.support.browser.own_question import ask
from tests.support.browser.questions import asked, vote
from tests.support.browser.stage import Stage

# It is loaded with the first question.
VOTING = "bundles/room-polls-voting-and-host-buttons.content-hash.js"


def names(build: Path) -> dict[str, str]:
    return json.loads((build / "staticfiles.json").read_bytes())["paths"]


def renamed_build(build: Path, folder: Path) -> Path:
    """A copy with every hash reversed, in names and references: faster than a second build."""

    def renamed(text: bytes) -> bytes:
        return re.sub(rb'(?<=[."])[0-9a-f]{12}(?=[."]|$)', lambda found: found[0][::-1], text)

    for name in ["staticfiles.json", *names(build), *names(build).values()]:
        copy = folder / renamed(name.encode()).decode()
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(renamed((build / name).read_bytes()))
    return folder


def restart(worker, build):
    worker.stop()
    worker.statics = build
    worker.start()


@pytest.fixture
def update(site, statics, tmp_path):
    """The next release's static files. Afterwards, also after a failure, all workers run the first
    release again. The archive keeps the update's files for the pages in nginx's cache."""
    build = renamed_build(statics, tmp_path / "update")
    assert not {*names(statics).values()} & {*names(build).values()}
    yield build
    for worker in site.workers:
        if worker.statics != statics:
            restart(worker, statics)


# `update` comes before `profile`, so that the pages are closed when the workers go back.
def test_a_class_plays_and_votes_through_a_rolling_update(
    update, profile, site, statics, watch, accessible
):
    watch.allow("closed before the connection is established")  # the page gave up a slow attempt
    host = Stage(teacher := profile(viewport=LAPTOP, **STILL).new_page())
    teacher.goto("/join/#start")
    teacher.get_by_label("Players").select_option(label="7 generals, 2 traitors")
    accessible(teacher)
    teacher.get_by_role("button", name="Start the game").click()
    expect(teacher.locator("#lobby-begin")).to_have_text("Waiting for players…")
    expect(teacher.get_by_role("list", name="Rules")).to_be_in_viewport(ratio=0.99)
    lesson = Class(profile, host, teacher.url.split("/")[-2])
    phones = [first := lesson.phone(**STILL)]
    teacher.get_by_label("No time limit for a move").check()
    teacher.get_by_role("button", name="Start the game").click()
    expect(first.page.get_by_role("heading", name="You are")).to_be_focused()
    expect(first.page.locator(".game-clock")).to_be_empty()
    role = node(first)

    # After each restart a student joins, and both workers serve the files of both releases.
    for worker in site.workers:
        restart(worker, update)
        phones.append(late := Stage(lesson.page(viewport=PHONE, has_touch=True, **STILL)))
        late.page.goto(f"/j/{lesson.code}")
        press(host, "Let 1 more play")
        expect(game(late)).to_contain_text(re.compile("You are (Commander|Lieutenant)"))
        for one, build in product(site.workers, (statics, update)):
            name = names(build)[VOTING]
            with urlopen(f"{one.url}static/{name}", timeout=10) as answer:
                assert answer.read() == (build / name).read_bytes()
    expect(game(first)).to_contain_text(f"You are {role}")
    press(host, "End without telling")
    confirm(teacher, "End the game")
    expect(game(first)).to_have_count(0)

    with first.page.expect_response(f"**/{names(statics)[VOTING]}"):
        ask(host)
    for phone in phones:
        vote(phone, "this")
    expect(asked(host)).to_contain_text("3 of 3 have voted")
