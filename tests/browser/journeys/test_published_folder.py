"""A folder that `parley publish` wrote, under a sub-path of a plain file server."""

import re
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from playground.features.web_page.saved_page import saved_page, subject_of
from protocols import describe, parse
from tests.support.browser.exercises import (
    PASSED,
    check,
    exercise_link,
    handler,
    saved_answer,
    write_answer,
)
from tests.support.browser.published_folder import (
    PYTHON,
    asked_for_python,
    expect_step,
    hold_python,
    shows,
)
from tests.support.browser.saved_pages import save
from tests.support.browser.share import drop, open_share
from tests.support.browser.stage import Stage, choose
from tests.support.browser.tours import press
from tests.support.exercises.answers import ANSWERS
from tests.support.saved_data import data_of


@pytest.mark.soak
def test_a_visitor_finds_a_protocol_changes_its_run_and_saves_it(folder_page, folder, accessible):
    page, stage, cards = folder_page, Stage(folder_page), folder_page.locator("#found-protocols h3")
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"?q={quote('<i>xyzzy')}")
    expect(page.locator("#nothing")).to_contain_text("“<i>xyzzy”")
    page.locator("#query").fill("double charge")
    expect(page.locator("#scenarios")).to_contain_text("Payment gateway")
    tour = page.locator("#found-tours h3 a").first
    expect(tour).to_have_attribute("href", f"{folder.url}learn/payments/1/")
    page.locator("#query").fill("Two phase")
    expect(cards.first).to_have_text("Two-phase commit")
    accessible(page, "#protocols")
    expect(page.get_by_role("link", name="a class")).to_have_count(0)
    assert not asked_for_python(folder)

    # A recorded comparison opens without Python, and a click waits for it.
    release = hold_python(page)
    preset = next(one for one in describe("two-phase-commit")["presets"] if one["action"])
    text, original = preset["action"]["query"], preset["query"].partition("?")[2]
    page.goto(f"{text}#vs={quote(original, safe='')}&e=1")
    expect(page.locator(".versions")).to_be_visible()
    expect(page.locator("#python-wait")).to_be_hidden()
    page.locator("#diagram .node-control", has_text="Crash").last.click()
    expect(page.locator("#python-wait")).to_be_visible()
    expect(page.locator("#python-wait")).to_contain_text("Loading Python")
    release()
    expect(page.locator("#python-wait")).to_be_hidden(**PYTHON)
    stage.until(lambda: parse(stage.place()[0]).text != text)
    shows(page, changed := stage.place()[0])

    dialog = open_share(page)
    link = page.input_value("#share-link")
    assert link.startswith(f"{folder.url}two-phase-commit/?")
    expect(dialog).not_to_contain_text(re.compile("QR|GIF|short link"))
    html = save(page)
    exported = saved_page(subject_of(parse(changed)), link, changes=False, embed=False)
    assert data_of(html) == data_of(exported)

    # Nobody has recorded that run, so Python computes it when the file comes back.
    page.goto("./")
    demo = page.frame_locator("#demo iframe")
    demo.locator("#play").press("End")
    expect(demo.locator(".dg-node").last).to_contain_text("attack")
    drop(page, "run.html", html.encode())
    expect(page).to_have_url(re.compile(f"^{folder.url}two-phase-commit/"))
    shows(page, changed)


def test_a_student_takes_the_lesson_of_a_teacher_and_solves_an_exercise(
    folder_page, folder, published, watch, tmp_path
):
    page, stage = folder_page, Stage(folder_page)
    page.emulate_media(reduced_motion="reduce")
    watch.allow("CORS|ERR_FAILED|Content Security Policy")  # a file cannot load its scripts
    page.goto((published / "index.html").as_uri())
    expect(page.get_by_role("heading")).to_contain_text("needs a file server")

    page.goto("learn/index.html")
    challenges = page.locator("#services").get_by_role("link", name="challenges")
    count = int(challenges.inner_text().split()[0])
    challenges.click()
    expect(page).to_have_url(f"{folder.url}challenges/?track=services")
    expect(page.locator("[data-item]:visible")).to_have_count(count)
    page.go_back()
    page.get_by_role("link", name="Counting </script><b>once</b>").click()
    expect_step(page, "A lost answer")
    page.locator(".tour-option").last.click()
    expect(page.locator("#tour-reply")).to_contain_text("That is right.")
    with page.expect_download() as download:
        choose(page, "#tour-download")
    assert "for the teacher" not in download.value.path().read_text("utf-8")

    # The student skips ahead by the address, and goes back through the steps.
    page.goto("learn/week-1/4/index.html")
    expect_step(page, "Back again")
    expect(page).to_have_url(f"{folder.url}learn/week-1/4/")
    press(page, "Back")
    expect_step(page, "Another protocol")
    tour = page.get_by_role("link", name="this tour")
    expect(tour).to_have_attribute("href", f"{folder.url}learn/raft-election/2/")
    press(page, "Back")
    expect_step(page, "The server crashes")
    expect(page).to_have_url(f"{folder.url}learn/week-1/2/")
    assert not asked_for_python(folder)

    # Only the task needs Python, which runs the teacher's own protocol.
    stage.seek(0)
    stage.seize("server")
    stage.action("crash").click()
    expect(page.locator("#tour-reply")).to_contain_text("Solved.", **PYTHON)
    page.go_back()
    expect_step(page, "Another protocol")

    page.goto("exercises/")
    page.locator('a[href*="answer-the-ping"]').first.click()
    assert check(page, ANSWERS["answer-the-ping"].model) == PASSED
    assert exercise_link(page, "without hints") == f"{folder.url}exercises/answer-the-ping/?hints=0"
    following = f"{folder.url}exercises/deposit-once/"
    expect(page.locator("#next-exercise")).to_have_js_property("href", following)
    file = saved_answer(page, tmp_path)
    write_answer(page, "forgotten")
    page.locator("#answer-file").set_input_files(file)
    expect(handler(page)).to_contain_text("self.send")
