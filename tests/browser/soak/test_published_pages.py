"""Tours and the editor in a published folder."""

import re

import pytest
from playwright.sync_api import expect

from playground.features.pages.tour_list import TOURS, tour_markdown
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.tasks import solution_steps
from tests.support.browser.editor import wait_for_run, write
from tests.support.browser.published_folder import asked_for_python, expect_step
from tests.support.browser.share import drop
from tests.support.browser.stage import Stage
from tests.support.browser.tours import LESSON, expect_moment, predict
from tests.support.chromium import PYTHON_START_MS
from tests.support.serving import ROOT
from tests.support.variants import in_long_soak


@pytest.mark.parametrize(
    "name", ["atomic-commit", *in_long_soak(*(one for one in TOURS if one != "atomic-commit"))]
)
def test_a_whole_tour_needs_no_python(folder_page, folder, name):
    page, lesson = folder_page, read_lesson(tour_markdown(name))["lesson"]
    page.emulate_media(reduced_motion="reduce")
    page.goto("learn/#failures")
    page.locator(f"[data-tour={name}]").get_by_role("link").click()
    for number, step in enumerate(lesson["steps"], 1):
        expect(page).to_have_url(f"{folder.url}learn/{name}/{number}/")
        expect_step(page, step["title"])
        expect_moment(page, step["moment"])
        if step["question"]:
            predict(page, step["question"], wrong_first=number % 2 == 0)
        if task := step["task"]:
            solution = solution_steps(task["link"])
            if task["button"]:
                page.locator("#tour-apply").click()
                expect(page.locator("#tour-return")).not_to_be_empty()
                page.locator("#tour-return button").click()
            for change in solution:
                page.locator("#tour-next").click()
                expect_moment(page, change["moment"])
        page.locator("#tour-next").click()
    following = "#failures" if name == TOURS[-1] else f"{TOURS[TOURS.index(name) + 1]}/1/"
    expect(page).to_have_url(f"{folder.url}learn/{following}")
    page.goto("learn/")
    expect(page.locator(f"[data-tour={name}]")).to_contain_text("Done")
    # In that tour, Python computes the continuations of each round.
    assert name == "flp" or not asked_for_python(folder)


def test_an_embedded_step_and_a_dropped_lesson(folder_page, folder):
    page = folder_page
    page.goto("embed/learn/raft-election/3/#theme=dark")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    expect(page).to_have_url(f"{folder.url}embed/learn/raft-election/3/#theme=dark")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator("#open-tour")).to_have_attribute(
        "href", re.compile(f"^{folder.url}learn/raft-election/3/")
    )
    page.goto("learn/")
    expect(page.get_by_text("to write your own tour")).to_be_visible()
    drop(page, "lesson.md", LESSON.encode())
    expect(page.get_by_text("parley serve").filter(visible=True).last).to_be_visible()
    expect(page.get_by_role("heading", name=re.compile("server|could not open"))).to_be_visible()


def test_the_editor_keeps_an_early_click_and_compares_an_edit(folder_page, folder):
    page, stage, held = folder_page, Stage(folder_page), []
    page.route("**/python/*", lambda route: held.append(route))  # noqa: PLW0108
    page.goto("paxos/edit/")
    stage.seize("a3")
    stage.action("crash").click()
    expect(page.locator("#source-status")).to_contain_text("Loading Python")
    page.unroute("**/python/*")
    wait_for_run(page)
    expect(page).to_have_url(re.compile(f"^{folder.url}paxos/edit/.*live=1.*crash:a3"))

    rules = (ROOT / "protocols/library/paxos/rules.py").read_text("utf-8")
    write(page, rules.replace("promise.ballot != self.ballot", "promise.ballot == self.ballot"))
    expect(page).to_have_url(re.compile("src="))
    page.locator("#compare-original").click()  # free play is compared only on request
    expect(page.locator("#source-status")).to_contain_text("The edit changes this run")
    edited = stage.scrubber.get_attribute("max")
    page.reload()
    wait_for_run(page)
    page.locator("#compare-original").click()
    expect(page.locator("#source-status")).to_contain_text("The edit changes this run")
    expect(stage.scrubber).to_have_attribute("max", edited)
    expect(page.locator("iframe")).to_have_count(1)


def test_an_example_of_the_guide_runs_and_opens_in_the_editor(folder_page, folder):
    page = folder_page
    page.goto("write/")
    example = page.locator(".example").first
    example.get_by_role("button", name="Run").click()
    expect(example.locator("img:visible")).to_be_visible(timeout=PYTHON_START_MS)
    page.goto(example.get_by_role("link").get_attribute("href"))
    wait_for_run(page)
    assert page.url.startswith(f"{folder.url}new/")
