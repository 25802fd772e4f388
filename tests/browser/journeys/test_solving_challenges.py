"""Challenges: solved with hints and handed in, or set by a teacher."""

import html
import re

import pytest
from playwright.sync_api import expect

from protocols.__main__ import main
from tests.support.browser.challenge import ALONE, banner, lose
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, open_search, promised, unfold

CALM = {"reduced_motion": "reduce", "viewport": {"width": 1440, "height": 900}}
RULES = "#goal=agreement&with=drop.1&e="


def test_a_student_solves_a_challenge_and_hands_it_in(person, accessible, tmp_path):
    page = person(**CALM, permissions=["clipboard-read", "clipboard-write"])
    stage, shown = Stage(page), page.locator("[data-item]:visible")
    page.goto("/challenges/?protocol=two-generals")
    page.get_by_role("main").get_by_role("searchbox").fill("make attack alone")
    expect(page).to_have_url("/challenges/?q=make+attack+alone&protocol=two-generals")
    listing = page.url
    shown.get_by_role("link", name="Make one general attack alone").click()
    stage.settle()

    challenge, said = banner(page)
    hint, hints = challenge.get_by_role("button", name="Hint"), challenge.locator("ol > li")
    again = challenge.get_by_role("button", name="Start again")
    hand_in = page.get_by_role("button", name="Copy the link to hand in")
    lose(stage, "b~a.Ack")
    expect(challenge).to_contain_text("dropped messages 1 of 1")
    expect(said).to_have_text("Not solved yet.")
    expect(hand_in).to_be_hidden()
    stage.grasp("a~b.Attack")
    stage.after(stage.action("copy").click)
    expect(said).to_contain_text("Not allowed here: 1 extra copy")

    # The solution that the search shows does not count, but the same by hand does.
    stage.after(again.click)
    for count in (1, 2):
        hint.click()
        expect(hints).to_have_count(count)
    stage.after(challenge.get_by_role("button", name="Show the solution").click)
    expect(said).to_contain_text("how the search does it")
    stage.after(again.click)
    lose(stage, "a~b.Ack")
    expect(said).to_contain_text("no solution needs fewer")
    expect(hints).to_have_count(0)
    accessible(page, "#challenge")

    hand_in.click()
    expect(page.locator("#toasts")).to_contain_text("Link copied")
    link = page.evaluate("navigator.clipboard.readText()")
    answers, marks = tmp_path / "links.txt", tmp_path / "marks.csv"
    answers.write_text(link)
    assert RULES in link
    assert main(["check", ALONE, str(answers), "--output", str(marks)]) == 0
    assert ",yes," in marks.read_text("utf-8")
    open_share(page, "Picture")
    expect(page.locator("#share-link")).to_have_value(re.compile(RULES))
    with page.expect_download() as download:
        page.get_by_role("button", name="Save SVG picture").click()
    assert RULES in html.unescape(download.value.path().read_text("utf-8"))
    page.keyboard.press("Escape")

    stage.after(again.click)
    expect(hand_in).to_be_hidden()
    hint.click()
    expect(hints).to_have_text(["One dropped message is enough."])

    page.goto(listing)
    expect(page.locator("#solved-count")).to_contain_text("1 of ")
    expect(shown).to_contain_text(["(solved)", "Break a chain"])
    accessible(page)
    page.get_by_label("Only unsolved").check()
    expect(shown).to_have_text([re.compile("Break a chain")])
    page.get_by_role("button", name="Clear the filter").click()
    expect(page).to_have_url("/challenges/")
    expect(page.locator("[data-item][hidden]")).to_have_count(0)


@pytest.mark.soak
def test_a_teacher_mails_a_locked_challenge_to_a_phone(person, accessible):
    # The teacher first tries two other goals: one without faults, and one on a node's state.
    page = person(**CALM)
    stage = Stage(page).open("/two-generals/?r=2#goal=agreement")
    challenge, said = banner(page)
    challenge.get_by_role("button", name="Hint").click()
    expect(challenge.get_by_role("list", name="Hints")).to_contain_text("Try the most promising")
    expect(said).to_have_text("")
    challenge.get_by_role("button", name="Show the solution").click()
    expect(said).to_contain_text("No counterexample exists")

    stage.open("/two-generals/?r=3#goal=a.decision=hold&with=drop.1&e=a%7Eb.Attack")
    expect(challenge).to_contain_text("Make node a end with decision = hold")
    stage.until(lambda: promised(stage.text()).events[stage.at() - 1].name == "sent a~b.Attack")
    lose(stage, "a~b.Attack")
    expect(said).to_contain_text("Solved with 1 fault")
    open_search(page)
    expect(page.get_by_role("button", name="Start the search")).to_be_visible()
    expect(page.get_by_label("Also try more requests")).to_be_hidden()

    stage.open("/two-generals/?r=4&do=drop:b~a.Ack.2")
    page.locator("#scenario-open").click()
    page.get_by_role("button", name="Create a challenge").click()
    dialog = page.get_by_role("dialog", name="Create a challenge")
    dialog.get_by_label("Locked").check()
    field = dialog.get_by_label("Link to the challenge")
    expect(field).to_have_value(re.compile("&seed=1#goal=agreement&with=drop.1&locked$"))
    accessible(page, "dialog[open]")

    # A mail program changes the link, and the challenge stays locked.
    mailed = field.input_value().replace("#", "&fbclid=x%23").replace("&", "&amp;") + "."
    phone = person(reduced_motion="reduce", viewport={"width": 390, "height": 780})
    student = Stage(phone).open(mailed)
    challenge, said = banner(phone)
    expect(challenge).to_contain_text("dropped messages 0 of 1")
    expect(challenge.locator("button:visible")).to_have_count(0)
    phone.get_by_role("button", name="Close the panel").click()
    lose(student, "b~a.Ack")
    expect(said).to_have_text("Not solved yet.")
    expect(said).to_be_in_viewport(ratio=1)
    expect(phone).to_have_url(re.compile("do=drop:b%7Ea.Ack#goal=agreement&with=drop.1&locked"))

    # The teacher opens a solution under the same rules.
    page.goto("about:blank")  # the link differs from the open run only in its fragment
    stage.open(phone.url.replace("Ack#", "Ack.2#"))
    expect(banner(page)[1]).to_contain_text("This run does it already")
    expect(page.get_by_role("button", name="Copy the link to hand in")).to_be_visible()
    unfold(page, "#properties-fold")
    for hidden in ("#scenario-open", "#parameters-open", "[data-tab=tab-counterexample]"):
        expect(page.locator(hidden)).to_be_hidden()
