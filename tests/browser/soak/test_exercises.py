"""Exercises in two tabs, with an endless loop, and as a teacher changes them."""

import pytest
from playwright.sync_api import expect

from protocols.exercises.worksheet import NAMES
from tests.support.browser.exercises import (
    PASSED,
    check,
    exercise_link,
    handler,
    saved_answer,
    write_answer,
)
from tests.support.exercises.answers import ANSWERS
from tests.support.variants import in_long_soak

# When the verdict appears, the page still has the output of the run before.
NOTICE_PRINTS_AFTER_FAILURE = """() => {
    const [verdict, printed] = ["verdict", "printed"].map((id) => document.getElementById(id));
    const note = () => printed.toggleAttribute("data-after-failure", verdict.dataset.tone == "bad");
    new MutationObserver(note).observe(printed.lastElementChild, { childList: true });
}"""


def test_two_tabs_keep_both_answers(python_page):
    first, second = python_page, python_page.context.new_page()
    for page in (first, second):
        page.goto("/exercises/deposit-once/")
    write_answer(first, "first = 1")
    expect(handler(second)).to_contain_text("first = 1")
    write_answer(second, "second = 2")
    expect(first.locator("#other-answer")).to_contain_text("a different answer from another tab")
    first.reload()
    expect(handler(first)).to_contain_text("first = 1")
    write_answer(first, "first = 11")
    expect(second.locator("#other-answer")).to_be_visible()
    expect(handler(second)).to_contain_text("second = 2")

    later = first.context.new_page()
    first.close()
    second.close()
    later.goto("/exercises/deposit-once/")
    expect(handler(later)).to_contain_text("first = 11")
    later.get_by_role("button", name="Show that answer").click()
    expect(handler(later)).to_contain_text("second = 2")
    later.get_by_role("button", name="Discard the answer shown").click()
    expect(handler(later)).to_contain_text("first = 11")
    expect(later.locator("#other-answer")).to_be_hidden()


def test_a_teacher_changes_an_exercise_and_shares_it(python_page, tmp_path):
    page, file = python_page, tmp_path / "Week 1.py"
    page.goto("/exercises/answer-the-ping/")
    page.get_by_role("button", name="Whole protocol").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download without my answer").click()
    text = download.value.path().read_text().replace("Answer the ping", "<b>Week 1</b>")
    file.write_text(text, encoding="utf-8-sig", newline="\r\n")
    page.goto("/exercises/")
    page.locator("#own-file").set_input_files(file)
    handler(page).wait_for()
    opened = page.url
    expect(page.locator("#exercise-title")).to_have_text("<b>Week 1</b>")
    assert check(page, ANSWERS["answer-the-ping"].model) == PASSED
    assert exercise_link(page, "with hints") == opened
    answer = saved_answer(page, tmp_path)
    write_answer(page, "forgotten")
    page.locator("#answer-file").set_input_files(answer)
    expect(handler(page)).to_contain_text(ANSWERS["answer-the-ping"].model.strip().split("\n")[0])
    page.goto(opened[:-40])
    expect(page.locator("#verdict")).to_contain_text("incomplete or damaged")


def test_an_endless_loop_names_its_line_and_the_next_answer_is_checked(python_page):
    python_page.goto("/exercises/lamport-clock/")
    assert check(python_page, "pass\nwhile True: print('x' * 50)") == "Error in line 4"
    expect(python_page.locator("#printed-text")).to_contain_text("The rest is left out")
    python_page.get_by_role("button", name="Try again").click()
    expect(python_page.locator("#verdict")).to_have_text("Checking…")
    expect(python_page.locator("#verdict")).to_contain_text("Look for an endless loop")
    expect(python_page.locator("#verdict")).not_to_contain_text("protocols/")
    assert check(python_page, ANSWERS["lamport-clock"].model) == PASSED


def test_a_failing_run_prints_although_it_repeats_the_shown_one(python_page):
    python_page.goto("/exercises/answer-the-ping/")
    python_page.evaluate(NOTICE_PRINTS_AFTER_FAILURE)
    assert "fails" in check(python_page, "print('got a ping')")
    expect(python_page.locator("#printed[data-after-failure]")).to_be_visible()
    expect(python_page.locator("#printed-text")).to_contain_text("got a ping")


@pytest.mark.parametrize("name", [NAMES[0], *in_long_soak(*NAMES[1:])])
def test_the_model_answer_passes_and_both_wrong_ones_fail(python_page, name):
    python_page.goto(f"/exercises/{name}/")
    python_page.locator(".dg-node").first.wait_for()
    for answer in (*ANSWERS[name].wrong, ANSWERS[name].model):
        headline = check(python_page, answer)
        if answer == ANSWERS[name].model:
            assert headline == PASSED
        else:
            assert "break" in headline or "fails" in headline
            expect(python_page.locator("#narration")).to_contain_text("Broken")
