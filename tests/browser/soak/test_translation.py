"""A translated page does not fall back to English, and its texts go on changing."""

from pathlib import Path

from playwright.sync_api import Page, expect

from tests.support.browser.lesson import Class, Profile, at
from tests.support.browser.stage import Stage, choose

TRANSLATOR = (Path(__file__).parents[2] / "support/browser/translator.js").read_text("utf-8")
LESSON = Path(__file__).parents[2] / "playground/features/rooms/prepared_lesson.md"
STILL = {"reduced_motion": "reduce"}
WRITE_IN_TURN = """async () => {
    const { el, fill, setText } = await import("/static/js/ui/dom.js");
    const box = document.body.appendChild(el("div"));
    const write = () => setText(box, "one");
    const offer = (name) => fill(box, el("button", { name }, "two"));
    const steps = [
        write, () => offer("old"), () => offer("new"), write,
        () => { box.textContent = "raw"; write(); },
        () => box.append(el("b", {}, "more")), write, () => box.replaceChildren(), write,
    ];
    const shown = [];
    for (const step of steps) {
        step();
        await null; // the translator's turn
        shown.push(box.textContent + (box.firstChild?.name ?? ""));
    }
    return shown.join(" ");
}"""
MOVE_A_FAULT = """async () => {
    const { drawAccount } = await import("/static/js/panels/account/list.js");
    const list = document.body.appendChild(document.createElement("ol"));
    const line = { key: "a", sort: "fault", number: 1, text: "A crashed", detail: "", changes: [] };
    for (const seq of [3, 4]) {
        drawAccount(list, [{ ...line, seq }], { notes: new Map(), count: 9, watchEnd: null }, {});
        await null; // the translator's turn
    }
    return list.textContent;
}"""


def translate(*stages: Stage) -> None:
    for stage in stages:
        stage.page.evaluate(TRANSLATOR)


def fallbacks(*stages: Stage) -> list[str]:
    counts = [stage.page.evaluate("translator.fallbacks") for stage in stages]
    return [f"{count} times {text}" for some in counts for text, count in some.items()]


def play(stage: Stage, events: int) -> None:
    goal = int(stage.scrubber.input_value()) + events
    stage.page.locator("#play").click()
    stage.until(lambda: int(stage.scrubber.input_value()) >= goal)
    expect(stage.page.locator("#play")).to_have_text("«Pause»")
    stage.page.locator("#play").click()
    expect(stage.page.locator("#play")).to_have_text("«Play»")


def test_free_play_stays_translated(page: Page):
    stage = Stage(page).open("/raft/?n=3&seed=1&live=1&until=30&do=crash:s3@12#e=20")
    translate(stage)
    play(stage, 15)
    stage.head("s1").click()
    play(stage, 15)
    page.keyboard.press("Escape")
    choose(page, "[data-tab=tab-log]")
    play(stage, 15)
    assert not fallbacks(stage), "\n".join(fallbacks(stage))


def test_a_class_stays_translated(profile: Profile):
    host = Stage(profile(viewport={"width": 1366, "height": 768}, **STILL).new_page())
    host.page.goto("/teach/")
    host.page.locator("#own-file").set_input_files(LESSON)
    choose(host.page, "#tour-teach")
    expect(host.page.locator("#lesson-next")).to_have_text("Start the tour")
    lesson = Class(profile, host, host.page.url.split("/")[-2])
    everybody = _, screen, phone = host, lesson.screen(**STILL), lesson.phone(**STILL)
    host.page.locator("#lobby").get_by_role("button", name="Begin").click()
    at(screen, 3)
    translate(*everybody)
    for count in (4, 5, 6):
        host.seek(count)
        at(screen, count)
        at(phone, count)
    host.page.locator("#lesson-next").click()
    phone.page.get_by_role("radio", name="Both").check()
    expect(screen.page.locator("#room-count")).to_contain_text("«1 of 1")
    for label in ("Close the vote", "Vote again", "Reveal"):
        host.page.locator("#lesson-next", has_text=label).click()
    expect(screen.page.locator(".is-right")).to_contain_text("«Only General A")
    assert not fallbacks(*everybody), "\n".join(fallbacks(*everybody))


def test_a_text_changes_whatever_code_wrote_it_last(page: Page):
    page.goto("/privacy/")
    page.evaluate(TRANSLATOR)
    shown = page.evaluate(WRITE_IN_TURN)
    assert shown == "«one» «two»old «two»new «one» «one» «one»«more» «one»  «one»"


def test_a_line_of_the_account_stays_translated_when_it_is_drawn_anew(page: Page):
    page.goto("/privacy/")
    page.evaluate(TRANSLATOR)
    assert "«A crashed»" in page.evaluate(MOVE_A_FAULT)
    assert page.evaluate("translator.fallbacks") == {}


def test_a_tour_stays_translated(page: Page):
    stage = Stage(page).open("/learn/raft-election/2")
    translate(stage)
    play(stage, 6)
    assert not fallbacks(stage), "\n".join(fallbacks(stage))
