"""Moving through a run on the stage: playback, long runs, and the help that a newcomer gets."""

import re

from playwright.sync_api import expect

from protocols import describe
from protocols.story import glossary
from tests.support.browser.stage import (
    Stage,
    choose,
    large_sentence,
    open_about,
    promised,
    situation_of,
)
from tests.support.library.captions import run_and_steps

LAPTOP = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
GENERALS = (
    "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order&do=traitor:3:always_retreat"
)
LATE_REQUEST = "token-ring/?n=5&do=request:2:want@120"
GROUND = "getComputedStyle(document.documentElement).backgroundColor"
COUNT_ANIMATIONS = """{
    const animate = Element.prototype.animate;
    window.animations = 0;
    Element.prototype.animate = function (...all) {
        window.animations += 1;
        return animate.apply(this, all);
    };
}"""
DEFINITIONS_MAX_BYTES = 14_000


def test_a_student_steps_through_a_run_and_returns_to_the_same_place(person, accessible):
    page, run = person(**LAPTOP), promised(GENERALS)
    page.add_init_script(COUNT_ANIMATIONS)
    stage, end = Stage(page).open(f"/{GENERALS}"), len(run.events)
    press, at, play = page.keyboard.press, stage.scrubber, page.locator("#play")
    expect(play).to_have_accessible_name("Play")
    expect(page.locator("#situation")).to_have_text(large_sentence(situation_of(GENERALS)))

    press("Home")
    expect(page.locator("#step-back")).to_be_disabled()
    page.keyboard.type(">>><")
    expect(page.locator("#speed")).to_have_value("4")
    page.locator("#speed").select_option("8")
    choose(page, "#replay")
    expect(at).to_have_value(str(end))
    expect(play).to_have_accessible_name("Play")
    assert page.evaluate("animations") == 0, "the student has asked for reduced motion"

    # That was too fast, so the student looks up the keys. They wait while the help is open.
    page.locator("[data-menu=more-menu]").press("Enter")
    page.locator("#help-open").press("Enter")
    expect(page.locator("#help")).to_be_visible()
    accessible(page, "#help")
    press("ArrowLeft")
    press("Escape")
    expect(page.locator("[data-menu=more-menu]")).to_be_focused()
    expect(at).to_have_value(str(end))
    for key, count in (
        ("0", 0), ("ArrowRight", 1), (".", 2), ("PageDown", 3), (",", 2), ("PageUp", 1),
        ("Shift+ArrowRight", 11), ("End", end), ("5", round(end / 2)),
    ):  # fmt: skip
        press(key)
        expect(at).to_have_value(str(count))
    stage.seek(19)
    page.locator("#step-on").click()
    expect(page.locator("#narration")).to_contain_text(run.texts[19])
    expect(page.locator("#why")).to_contain_text(run.events[19].why[1:])
    said = rf"^event 20 of {end}, tick \d+: {re.escape(run.texts[19])}$"
    expect(at).to_have_attribute("aria-valuetext", re.compile(said))

    # The place and the theme outlast a reload, without a cookie.
    light = page.evaluate(GROUND)
    choose(page, "#theme")
    page.locator("#theme").click()
    expect(page.locator("#theme")).to_have_accessible_name("Theme: dark")
    stage.until(lambda: stage.place()[1] == f"e=20&b={run.digest()[:8]}")
    page.reload()
    expect(at).to_have_value("20")
    assert page.evaluate(GROUND) != light
    assert page.context.cookies() == []
    assert page.evaluate("navigator.serviceWorker.getRegistrations()") == []

    press("?")
    page.locator("#single-keys").uncheck()
    press("Escape")
    press("?")
    press("ArrowLeft")
    expect(at).to_have_value("19")
    expect(page.locator("#help")).to_be_hidden()


def test_a_student_finds_the_one_request_in_a_long_run(person, accessible):
    stage = Stage(person(viewport={"width": 1440, "height": 900}, reduced_motion="reduce"))
    page, events = stage.open(f"/{LATE_REQUEST}").page, promised(LATE_REQUEST).events
    choose(page, "[data-tab=tab-log]")
    stage.seek(5)
    fold, row = page.locator(".dg-fold").first, page.locator(".fold-row").first
    folded = stage.arrow("0~1.Token.4")
    expect(fold).to_contain_text("–119: repeated Token messages")
    expect(folded).to_have_count(0)
    accessible(page, "#side-panel")

    fold.click()
    expect(folded).to_have_count(1)
    expect(row).to_have_attribute("aria-expanded", "true")
    expect(stage.scrubber).to_have_value("5")

    # Unfolded, the run is longer than the window, and the strip leads through it.
    strip, heads = page.locator(".dg-mini"), page.locator(".dg-heads")
    choose(page, "#view-minimap")
    expect(strip).to_be_visible()
    expect(heads).to_have_css("box-shadow", "none")
    strip.hover(position={"x": 5, "y": 2})
    page.mouse.down()
    page.mouse.move(strip.bounding_box()["x"] + 5, 899, steps=2)
    page.mouse.up()
    is_at_bottom = "box => box.scrollTop > 0.98 * (box.scrollHeight - box.clientHeight)"
    stage.until(lambda: page.locator(".dg-scroll").evaluate(is_at_bottom))
    expect(heads).not_to_have_css("box-shadow", "none")
    expect(stage.scrubber).to_have_value("5")
    row.press("Enter")
    expect(row).to_have_attribute("aria-expanded", "false")
    expect(row).to_be_focused()

    hits = [n for n, one in enumerate(events, 1) if one.node == "2" and one.kind == "timer-set"]
    field = page.get_by_role("searchbox", name="Search the log")
    field.fill("no such thing")
    expect(page.locator("#transcript-range")).to_have_text("No event matches")
    field.fill("2 timer-set")
    expect(page.locator("#transcript > li")).to_have_count(len(hits))
    field.press("Enter")
    expect(stage.scrubber).to_have_value(str(hits[0]))
    field.press("Escape")
    expect(field).to_have_value("")

    # The counts show what the wait has cost, and the resource shows the one use.
    stage.seek(len(events))
    page.get_by_text("Count the messages so far").click()
    total = page.locator("#message-tables table").first.locator("tfoot td").first
    expect(total).to_have_text(str(sum(one.kind == "message-sent" for one in events)))
    stage.seize("resource")
    expect(page.locator('#node [data-field="ledger"] tbody tr')).to_contain_text(["accepted"])

    page.keyboard.press("Escape")
    stage.seek(30)
    stage.after(page.locator('.node-control[data-node="2"]').first.click)
    expect(stage.head("2")).to_have_attribute("data-status", "down")
    expect(page.locator("#undo")).to_be_enabled()


def test_a_newcomer_looks_up_the_words_of_paxos_and_learns_how_it_works(person, accessible):
    page, asked = person(viewport=LAPTOP["viewport"]), []
    page.on("request", lambda request: asked.append(request.url))
    Stage(page).open("/paxos/")
    note, press = page.locator("#definition"), page.keyboard.press

    # The first picture needs no definitions, so they come only when somebody is there.
    assert not [url for url in asked if "-mark-terms." in url]
    with page.expect_response(lambda answer: "-mark-terms." in answer.url) as found:
        page.mouse.move(600, 300, steps=2)  # in the full Chromium, the first has no distance
    assert "immutable" in found.value.headers["cache-control"]
    assert int(found.value.headers["content-length"]) < DEFINITIONS_MAX_BYTES

    word = page.locator("#scenario-text .term").get_by_text("ballot", exact=True).first
    word.hover()
    expect(note).to_contain_text(next(t.sentence for t in glossary.TERMS if t.anchor == "ballot"))
    expect(note).to_be_in_viewport(ratio=0.99)
    with page.expect_popup() as popup:
        note.get_by_role("link").click()
    expect(popup.value.locator("#ballot")).to_be_in_viewport()
    accessible(popup.value)
    popup.value.close()
    page.mouse.move(600, 300)
    press("Escape")
    expect(note).to_have_count(0)

    word.press("Enter")
    expect(note).to_be_focused()
    press("Tab")
    expect(note.get_by_role("link", name="Glossary: ballot")).to_be_focused()
    press("Escape")
    expect(word).to_be_focused()
    open_about(page)
    page.locator("#about .term").get_by_text("ballot", exact=True).first.click()
    expect(note).to_be_visible()
    accessible(page, "#about")
    press("Escape")
    expect(note).to_have_count(0)
    expect(page.locator("#about")).to_be_visible()

    about = describe("paxos")
    name = next(one["name"] for one in about["presets"] if one["query"] == about["introduction"])
    Stage(page).open(f"/{about['free_play']}")
    page.get_by_role("button", name="How it works").click()
    for step in run_and_steps("paxos", name)[1]:
        expect(page.locator(".watch-caption")).to_have_text(step.text)
        if step.number < step.total:
            page.get_by_role("button", name="Next", exact=True).click()
    expect(page.locator('.dg-mark[data-kind="fact"]').first).to_contain_text("x is chosen")
    page.get_by_role("button", name="Free play", exact=True).click()
    expect(page).to_have_title(re.compile("^Free play"))
    expect(page.get_by_role("link", name="Take the tour")).to_be_in_viewport()

    hint = page.locator(".try-hint")
    expect(hint).to_contain_text("Click an arrow", use_inner_text=True)
    page.locator("#view-map").click()
    expect(hint).to_contain_text("Click a message", use_inner_text=True)

    # Free play has no dead end: once nothing more happens, Play starts again.
    page.locator("#speed").select_option("8")
    expect(page.locator("#play")).to_have_attribute("data-at-rest", "")
    page.locator("#speed").select_option("0.25")
    page.locator("#play").click()
    expect(page.locator("#play")).to_contain_text("Pause")
