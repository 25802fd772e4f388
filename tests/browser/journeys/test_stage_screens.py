"""A run on other screens than a desktop's: presented to a class, on paper and on a phone."""

import re
from io import BytesIO
from unicodedata import normalize

from playwright.sync_api import expect
from pypdf import PdfReader

from protocols import describe
from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage, choose, promised, situation_of

ELECTION = "raft/?n=5&seed=8&until=20"
FONT_SIZE = "one => parseFloat(getComputedStyle(one).fontSize)"
IS_ANY_CUT = "all => all.some((one) => one.scrollWidth > one.clientWidth + 1)"
FILL = "disc => getComputedStyle(disc).background"


def unspaced(text):
    return "".join(normalize("NFKC", text).split()).lower()


def test_a_teacher_presents_an_election_on_the_map_and_prints_a_handout(person, accessible):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    stage, events = Stage(page).open(f"/{ELECTION}#title=Lecture+4"), promised(ELECTION).events
    situation, press = page.locator("#situation"), page.keyboard.press
    expect(page.locator("link[href*='present'], link[href*='map']")).to_have_count(0)
    small = situation.evaluate(FONT_SIZE)
    page.get_by_role("button", name="Present").click()
    expect(page.locator("#side-panel")).to_be_hidden()
    expect(page.locator(".state-view > svg:visible")).to_have_count(1)
    stage.until(lambda: page.evaluate("document.fullscreenElement !== null"))
    stage.until(lambda: situation.evaluate(FONT_SIZE) > 1.4 * small)
    expect(page.locator("#diagram .countdown span:visible")).to_have_count(4)
    for button in page.locator("#diagram .node-control").all():
        expect(button).to_be_in_viewport(ratio=WHOLE)
    stage.until(lambda: not page.locator(".dg-node").evaluate_all(IS_ANY_CUT))

    # A remote sends the last two keys to blank the screen.
    asked = [(n, one) for n, one in enumerate(events, 1) if one.kind == "message-sent"][:4]
    (count, _), name = asked[-1], asked[0][1].message
    stage.seek(count - 1)
    for key in ("PageDown", ".", "b"):
        press(key)
    expect(stage.scrubber).to_have_value(str(count))
    expect(page.locator("#toasts > *")).to_have_count(0)

    page.get_by_role("button", name="Map", exact=True).click()
    dots = page.locator(".mp-dot")
    expect(dots).to_have_count(4)
    expect(page.locator("#diagram")).to_be_hidden()
    expect(stage.scrubber).to_have_value(str(count))
    accessible(page)
    page.locator(".mp-node[tabindex='0']").press("ArrowDown")
    expect(page.locator('.mp-node[data-id="s2"]')).to_be_focused()
    press("Tab")
    expect(page.get_by_role("button", name="Crash S2")).to_be_focused()
    dots.first.press("ArrowUp")
    expect(dots.last).to_be_focused()
    page.locator(f'.mp-dot[data-name="{name}"]').click()
    stage.after(stage.action("drop").click)
    assert stage.changes() == [f"drop:{name}"]
    stage.after(page.locator("#map").get_by_role("button", name="Crash S2").click)
    down = page.locator(".mp-node[data-status=down] .mp-disc")
    stage.until(lambda: "repeating-linear-gradient" in down.evaluate(FILL))

    page.locator("#present-leave").click()
    expect(page.locator("#side-panel")).to_be_visible()
    page.locator("#view-diagram").click()
    expect(page.locator("#map > *")).to_have_count(0)
    stage.seek(sum(one.at <= 20 for one in promised(stage.text()).events))
    expect(stage.arrow(name)).to_have_attribute("data-fate", "dropped")
    expect(situation).to_contain_text("leads")

    beside = "#state-views h2, #situation, .account-text, .property .verdict"
    texts = ["Faults", *page.locator(beside).all_text_contents()]
    sheets = PdfReader(BytesIO(page.pdf(format="A4"))).pages
    paper = unspaced("".join(one.extract_text() for one in sheets))
    assert [text for text in texts if unspaced(text) not in paper] == []
    assert unspaced("Copy picture") not in paper


def test_a_student_with_an_old_phone_sees_why_a_commit_blocks_and_unblocks_it(person):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    page.add_init_script("delete HTMLElement.prototype.showPopover")
    stage, preset = (
        Stage(page).open("/two-phase-commit/"),
        describe("two-phase-commit")["presets"][0],
    )
    expect(page.locator(".dg-status")).to_contain_text(["down", *["in doubt"] * 3])
    expect(page.locator(".dg-status-bar title").filter(has_text="waits for")).to_have_count(3)
    expect(page.locator("#diagram .node-controls:visible")).to_have_count(0)
    for head in page.locator(".dg-node").all():
        expect(head).to_be_in_viewport(ratio=WHOLE)

    page.locator("#situation").tap()  # the first touch loads the definitions
    page.locator("#scenario-text .term").first.tap()
    expect(page.locator("#definition")).to_be_in_viewport(ratio=0.99)
    page.get_by_role("button", name="State view").tap()
    expect(page.locator("#definition")).to_have_count(0)
    expect(page.locator(".state-view > svg").first).to_be_in_viewport()
    page.get_by_role("button", name="State view").tap()
    expect(page.locator(".state-view > svg:visible")).to_have_count(0)

    # A participant cannot tell that the coordinator has crashed.
    body = page.locator("body")
    expect(body).to_contain_text("down", use_inner_text=True)
    stage.seize("p1")
    page.get_by_role("button", name="Only what it sees").tap()
    expect(page.locator("#sees-switch")).to_have_text("Only what Site 1 sees")
    expect(page.locator("#sees .dg-arrow").first).to_be_attached()
    expect(body).not_to_contain_text(re.compile(r"crashe|\bdown\b"), use_inner_text=True)
    choose(page, "#view-sees")

    suggested = page.locator("#suggested-change:visible, #way-out:visible")
    expect(suggested).to_have_text([preset["action"]["label"]])
    assert stage.after(suggested.tap).text() == preset["action"]["query"]
    original = situation_of(preset["query"])["text"]
    expect(page.locator("#narrated")).to_have_text(f"Original: {original}")
    expect(page.locator("#scenario-text")).to_contain_text(preset["hint"])
    expect(stage.ghosts()).to_have_count(0)

    # An action closes the sheet, so that its effect is in sight.
    stage.head("p2").tap()
    stage.after(page.locator("#selected").get_by_role("button", name="Crash").tap)
    expect(page.locator("#selected")).to_be_hidden()
    expect(stage.head("p2")).to_contain_text("down")
    expect(page.locator(".dg-pointer")).to_be_in_viewport(ratio=WHOLE)
