"""A student solves exercises in the browser, and a teacher shares them."""

import time
from textwrap import indent

import pytest
from playwright.sync_api import expect

from protocols.exercises.worksheet import NAMES, worksheets
from tests.support.exercises.answers import ANSWERS

PASSED = "No counterexample found"
DROP = """(target, [name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    const how = {bubbles: true, cancelable: true, composed: true};
    target.dispatchEvent(new DragEvent("drop", {dataTransfer, ...how}));
}"""


def handler(page):
    return page.get_by_role("textbox", name="Your handler")


def write(page, answer):
    handler(page).press("Control+a")
    page.keyboard.press("Delete")
    page.keyboard.insert_text(answer)


def check(page, answer):
    """Replaces the answer, checks it and returns the headline."""
    write(page, answer)
    page.get_by_role("button", name="Check my handler").click()
    return page.locator("#verdict h3").inner_text()


def shared_link(page, which):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.get_by_role("button", name="Share", exact=True).click()
    page.get_by_role("button", name=f"Copy the link {which}").click()
    expect(page.locator("#toasts")).to_contain_text("copied")
    return page.evaluate("navigator.clipboard.readText()")


def saved_answer(page, folder):
    page.get_by_role("button", name="Share", exact=True).click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save my answer").click()
    file = folder / download.value.suggested_filename
    download.value.save_as(file)
    return file


def test_a_student_corrects_a_handler_until_it_passes(python_page, accessible, tmp_path):
    page, answers = python_page, ANSWERS["count-the-votes"]
    page.goto("/exercises/count-the-votes/")
    assert check(page, "if vote.answer == NO:") == "Error in line 7"
    expect(page.locator("#verdict")).to_contain_text("on line 7")
    assert check(page, "pass\nself.decison = ABORT") == "Error in line 8"
    assert check(page, answers.wrong[0]) == "One crash and one restart break it"
    expect(page.locator("#checks [data-state=broken]")).to_have_text("Any one crash")
    expect(page.locator("#narration")).to_contain_text("Site 1 commits, but Coordinator aborts.")
    page.get_by_role("button", name="Show hint 1 of 2").click()
    expect(page.locator("#hints li")).to_have_count(1)
    accessible(page)

    assert check(page, answers.model) == PASSED
    link = shared_link(page, "without hints")
    assert link.endswith("/exercises/count-the-votes/?hints=0")
    page.goto(link)
    expect(handler(page)).to_contain_text("self.log.append(self.decision)")
    expect(page.locator("#verdict")).to_contain_text(PASSED, timeout=60_000)
    expect(page.locator("#hint")).to_be_hidden()
    expect(page.locator("#next-exercise")).to_have_attribute(
        "href", "/exercises/raft-vote/?hints=0"
    )
    file = saved_answer(page, tmp_path)
    write(page, "forgotten")
    handler(page).evaluate(DROP, [file.name, file.read_text("utf-8")])
    expect(handler(page)).to_contain_text("self.log.append(self.decision)")
    expect(handler(page)).not_to_contain_text("forgotten")
    write(page, "forgotten")

    page.goto("/exercises/")
    expect(page.locator("[data-solved]")).to_have_text("8. Count the votes")
    accessible(page)
    file.write_text(file.read_text("utf-8"), encoding="utf-8-sig", newline="\r\n")
    page.locator("#own-file").set_input_files(file)
    expect(handler(page)).to_contain_text("self.log.append(self.decision)")
    assert page.url == link
    handler(page).press("Control+z")
    expect(handler(page)).to_contain_text("forgotten")


def test_the_diagram_shows_the_failure_that_the_verdict_names(python_page):
    python_page.goto("/exercises/raft-vote/")
    check(python_page, ANSWERS["raft-vote"].wrong[1])
    expect(python_page.locator("#situation")).to_contain_text(
        python_page.locator("#verdict p").inner_text()
    )


def test_two_tabs_keep_both_answers(python_page):
    first, second = python_page, python_page.context.new_page()
    for page in (first, second):
        page.goto("/exercises/deposit-once/")
    write(first, "first = 1")
    expect(handler(second)).to_contain_text("first = 1")
    write(second, "second = 2")
    expect(first.locator("#other-answer")).to_contain_text("a different answer from another tab")
    first.reload()
    expect(handler(first)).to_contain_text("first = 1")
    write(first, "first = 11")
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


def test_a_saved_answer_opens_with_a_line_above_it_and_as_a_text_file(python_page, tmp_path):
    page = python_page
    page.goto("/exercises/deposit-once/")
    write(page, "self.kept = 1")
    text = saved_answer(page, tmp_path).read_text("utf-8")
    for name, above, encoding in (("17.py", "# Student 17\n", "utf-8"), ("a.py.txt", "", "utf-16")):
        write(page, "forgotten")
        (tmp_path / name).write_text(above + text, encoding, newline="\r\n")
        page.goto("/exercises/")
        page.locator("#own-file").set_input_files(tmp_path / name)
        expect(handler(page)).to_contain_text("self.kept = 1")
        assert page.url.endswith("/exercises/deposit-once/")


def test_printed_output_is_in_view_and_slips_are_explained(python_page):
    page = python_page
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto("/exercises/deposit-once/")
    check(page, f"print('balance', self.balance)\n{ANSWERS['deposit-once'].wrong[0]}")
    printed = page.locator("#printed-text")
    expect(page.locator("#situation")).to_contain_text("Broken")
    expect(printed).to_be_in_viewport(ratio=1)
    assert printed.inner_text().splitlines().count("balance 0") == 1  # of one run
    for answer, advice in {
        "breakpoint()": "cannot wait for the keyboard, so `breakpoint()`",
        "input()": "cannot wait for the keyboard, so `input()`",
        "print(“yes”)": "Replace the curly quotes with straight ones",
        "self.balance =\u00a01": "only looks like a space",
    }.items():
        check(page, answer)
        expect(page.locator("#verdict")).to_contain_text(advice)


def test_an_answer_may_not_read_a_history_variable(python_page):
    page = python_page
    page.goto("/exercises/raft-commit/")
    assert check(page, "pass\nself.commit_index = self.committable") == "Error in line 4"
    expect(page.locator("#verdict")).to_contain_text("`committable` is a history variable")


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
    assert shared_link(page, "with hints") == opened
    answer = saved_answer(page, tmp_path)
    write(page, "forgotten")
    page.locator("#answer-file").set_input_files(answer)
    expect(handler(page)).to_contain_text(ANSWERS["answer-the-ping"].model.strip().split("\n")[0])
    page.goto(opened[:-40])
    expect(page.locator("#verdict")).to_contain_text("incomplete or damaged")


@pytest.mark.soak
def test_an_answer_is_saved_and_opened_in_a_published_folder(folder_page, tmp_path):
    page = folder_page
    page.goto("exercises/lamport-clock/")
    write(page, "self.kept = 1")
    file = saved_answer(page, tmp_path)
    write(page, "forgotten")
    page.goto("exercises/raft-vote/")
    handler(page).wait_for()
    page.locator("#answer-file").set_input_files(file)
    expect(handler(page)).to_contain_text("self.kept = 1")
    assert page.url.endswith("/course/parley/exercises/lamport-clock/")


def test_an_endless_loop_names_its_line_and_the_next_answer_is_checked(python_page):
    python_page.goto("/exercises/lamport-clock/")
    assert check(python_page, "pass\nwhile True: pass") == "Error in line 4"
    expect(python_page.locator("#verdict")).to_contain_text("Look for an endless loop")
    expect(python_page.locator("#verdict")).not_to_contain_text("protocols/")
    assert check(python_page, ANSWERS["lamport-clock"].model) == PASSED


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_the_model_answer_passes_and_both_wrong_ones_fail(python_page, name):
    python_page.goto(f"/exercises/{name}/")
    python_page.locator(".dg-node").first.wait_for()
    for answer in (*ANSWERS[name].wrong, ANSWERS[name].model):
        began = time.monotonic()
        headline = check(python_page, answer)
        print(f"{name}: {headline}, {time.monotonic() - began:.1f} s")
        if answer == ANSWERS[name].model:
            assert headline == PASSED
        else:
            assert "break" in headline or "fails" in headline
            expect(python_page.locator("#narration")).to_contain_text("Broken")


def test_an_answer_may_be_pasted_with_the_given_lines(python_page):
    python_page.goto("/exercises/answer-the-ping/")
    given = worksheets()["answer-the-ping"]["given"]
    body = indent(ANSWERS["answer-the-ping"].model, "    ")
    assert check(python_page, given + body) == PASSED
