"""What the page says of a user's own doings is true, and in sight."""

from playwright.sync_api import expect

from tests.support.browser.challenge import ALONE, lose
from tests.support.browser.stage import Stage, choose
from tests.support.browser.tours import intervene

PHONE = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "reduced_motion": "reduce"}


def test_a_solved_challenge_is_solved_after_a_reload(person):
    page = person(reduced_motion="reduce")
    lose(Stage(page).open(ALONE), "a~b.Ack")
    for _ in range(2):
        expect(page.locator("#challenge").get_by_role("status")).to_contain_text("Solved")
        page.reload()


def test_the_front_pages_run_is_no_shared_run(person):
    page = person(reduced_motion="reduce")
    page.goto("/")
    stage = Stage(page)
    stage.until(lambda: "#e=" in page.locator("#open-demo").get_attribute("href"))
    page.locator("#open-demo").click()
    stage.switch("1").click()
    expect(page.locator("#account")).to_contain_text("Lieutenant 1")
    expect(page.locator("#shared-run")).to_have_attribute("hidden", "")


def test_statistics_count_one_run_and_explain_an_empty_range(page):
    Stage(page).open("/bully/?n=3&seed=1&do=request:1:elect@0")
    choose(page, "[data-tab=tab-statistics]")
    panel = page.locator("#measure-body")
    panel.locator("input[type=number]").fill("1")
    for values, said in (("7..2", "Write it as 2..7"), ("3", "1 run per value")):
        panel.locator("input:not([type=number])").fill(values)
        page.keyboard.press("Enter")
        expect(panel).to_contain_text(said, timeout=30_000)


def test_the_button_partition_goes_after_a_stray_tap(person):
    page = person(**PHONE)
    stage = Stage(page).open("/raft/?n=3&seed=1&live=1&until=20#e=1")
    left, right = (stage.head(one).bounding_box() for one in ("s1", "s2"))
    page.touchscreen.tap((left["x"] + left["width"] + right["x"]) / 2, left["y"] + 200)
    expect(page.locator("[data-pointed]")).to_have_count(1)
    expect(page.locator("[data-pointed]")).to_have_count(0)


def test_a_phone_shows_that_a_task_is_not_solved(person):
    page = person(**PHONE)
    stage = Stage(page).open("/learn/gossip/2")
    page.get_by_role("button", name="Show a hint").click()
    intervene(stage, "request:0:call:to=2@3")
    expect(page.get_by_text("Not solved yet")).to_be_in_viewport(ratio=0.2)


def test_the_top_links_stay_apart_with_large_text(person):
    page = person(**PHONE)
    page.goto("/privacy/")
    for percent in (115, 130, 150, 200):
        gaps = page.evaluate(
            """(percent) => {
                document.documentElement.style.fontSize = `${percent}%`;
                const words = [...document.querySelectorAll(".site-header nav a")].map((link) => {
                    const range = new Range();
                    range.selectNodeContents(link);
                    return range.getBoundingClientRect();
                });
                return words.slice(1).flatMap((one, at) =>
                    one.top === words[at].top ? one.left - words[at].right : []);
            }""",
            percent,
        )
        assert min(gaps) >= 8, percent
