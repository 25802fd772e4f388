"""The list of faults keeps what matters in sight, also when its account comes late."""

import json
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from protocols import describe, preset
from tests.support.browser.saved_pages import offline_page, page_of
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, account_of, is_last_frame, line_texts, promised
from tests.support.library.random_faults import with_keys

CRASH, RESTART, CUT = "crash:s5@17", "recover:s5@30", "cut:s1,s2/s3,s4,s5@33"
REQUEST, NEWEST = "request:s3:submit:command=b@35", "crash:s4@35"
CALM = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=60"
RUN = f"{CALM}&do={CRASH}&do={RESTART}&do={CUT}&do={REQUEST}&do={NEWEST}"
LINK = f"/{RUN}#e=9999"
PHONE = {"viewport": {"width": 390, "height": 844}, "reduced_motion": "reduce"}
CUT_LINES = """list => [...list.children].filter((line) => {
    const [box, { top, bottom }] = [list, line].map((one) => one.getBoundingClientRect());
    return line.checkVisibility({ opacityProperty: true, visibilityProperty: true })
        && [box.top, box.bottom].some((edge) => top < edge - 2 && bottom > edge + 2);
}).map((line) => line.textContent)"""


def shows_the_account(place: Locator, count: int | None = None) -> None:
    expect(place.locator(".account-link")).to_have_text(line_texts(account_of(RUN, count)))


def scrubs_through_the_account(page: Page) -> None:
    seqs = {line["seq"] for line in account_of(RUN)["lines"]}
    for count in sorted(seqs | {seq + 1 for seq in seqs}, reverse=True):
        Stage(page).seek(count)
        shows_the_account(page.locator("#account"), count)


@pytest.mark.parametrize(
    ("width", "crash", "has_room"),
    [
        (390, 221, True),
        (390, 1221, False),
        pytest.param(1366, 1221, True, marks=pytest.mark.long_soak),
        pytest.param(1366, 12021, False, marks=pytest.mark.long_soak),
    ],
)
def test_a_fault_number_cuts_no_tick_number(person, width: int, crash: int, has_room: bool):
    page = person(viewport={"width": width, "height": 768}, reduced_motion="reduce")
    later = f"do=request:1:elect@{crash + 5}&until={crash + 6}"
    Stage(page).open(f"/bully/?n=3&live=1&do=crash:3@{crash}&{later}#e=9999")
    expect(page.locator(".dg-fault-numbers .fault-number")).to_be_visible()
    expect(page.locator(f'[data-tick="{crash + 5}"] .dg-tick')).to_be_visible()
    expect(page.locator(f'[data-tick="{crash}"] .dg-tick')).to_be_visible(visible=has_room)


def test_a_long_verdict_and_its_button_stay_in_sight(person):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    faults = "do=request:client:pay@25&do=crash:gateway@28&do=recover:gateway@35"
    Stage(page).open(
        f"/{with_keys(describe('payments')['free_play'], {'until': '60'})}&{faults}#e=9999"
    )
    reactions = page.locator('.account-line[data-sort="outcome"]')
    for line in ('.account-line[data-sort="violation"]', "#account .copy-picture"):
        expect(page.locator(line)).to_be_in_viewport(ratio=1)
    expect(reactions.first).to_be_hidden()
    expect(reactions.last).to_be_visible()
    page.locator("#account-more").click()
    expect(reactions.first).to_be_visible()


def test_a_long_list_keeps_the_newest_row_whole_and_more_shows_older_ones(person):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    older = "".join(f"&do=crash:s1@{at}&do=recover:s1@{at + 2}" for at in range(10, 50, 5))
    stage = Stage(page).open(f"/{CALM}{older}&do=crash:s2@55#e=9999")
    more, heights = page.locator("#account-more"), []
    expect(stage.rows().first).not_to_be_in_viewport()
    for label in ("More", "Less", "More"):
        expect(more).to_have_text(label)
        for part in (stage.row("crash:s2@55"), page.locator("#account .copy-picture")):
            expect(part).to_be_in_viewport(ratio=0.99)
        stage.until(lambda: page.locator("#account-lines").evaluate(CUT_LINES) == [])
        heights.append(page.locator("#account-lines").bounding_box()["height"])
        more.click()
    assert heights[0] == heights[2] < heights[1]


def test_a_long_group_keeps_its_first_fault_in_sight(person):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    faults = "do=cut:0,1,2,3/4@24&do=twin:2:0,1/3,4@37&do=request:0:write@46"
    run = "gossip/?n=5&mode=anti-entropy&schedule=optimal&bound=1&endless=1&live=1&until=56"
    expect(Stage(page).open(f"/{run}&{faults}#e=9999").rows().first).to_be_in_viewport(ratio=0.99)


def test_a_fault_that_is_no_cause_gives_way_to_the_causes(person):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    Stage(page).open(f"/{preset('raft', 'figure-8-broken').text}")
    causes = page.locator(".account-line[data-needed]")
    expect(causes).to_have_count(3)
    for cause in causes.all():
        expect(cause).to_be_in_viewport(ratio=0.9)
    page.locator("#account-more").click()
    expect(page.locator('.account-line[data-newest="row"]')).to_be_visible()


@pytest.mark.parametrize(
    ("slug", "name", "count"),
    [("hotstuff", "ignores-gaps", 7), ("tendermint", "unlocks-on-nil", 5)],
)
def test_every_cause_of_a_scenario_is_in_sight(person, slug, name, count):
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    Stage(page).open(f"/{preset(slug, name).text}")
    causes = page.locator(".account-line[data-needed]")
    expect(causes).to_have_count(count)
    for cause in causes.all():
        expect(cause).to_be_in_viewport(ratio=0.9)
        expect(cause).to_have_css("opacity", "1")


def test_a_saved_page_has_the_account_of_each_tick(browser, watch, tmp_path):
    path = tmp_path / "run.html"
    path.write_text(page_of(f"{RUN}#e={len(promised(RUN).events)}"), "utf-8")
    with offline_page(browser, watch, tmp_path) as page:
        page.goto(path.as_uri())
        shows_the_account(page.locator("#account"))
        scrubs_through_the_account(page)


def hold_the_account(page: Page) -> Callable[[], None]:
    """The events come without it. Returns the function that sends it."""
    held = []

    def carry(route: WebSocketRoute) -> None:
        def hear(text: str | bytes) -> None:
            if trace := json.loads(text).get("trace"):
                held.append((route, trace))
                early = {key: one for key, one in trace.items() if key != "account"}
                text = json.dumps({"trace": early | {"explaining": True}})
            route.send(text)

        route.connect_to_server().on_message(hear)

    def release() -> None:
        Stage(page).until(lambda: held and is_last_frame(held[-1][1]))
        route, last = held[-1]
        empty = {key: last[key] for key in ("revision", "digest", "done")}
        empty |= {"keep": len(promised(RUN).events), "events": []}
        for part in [trace["account"] for _, trace in held if "account" in trace]:
            route.send(json.dumps({"trace": empty | {"account": part, "explaining": True}}))
        route.send(json.dumps({"trace": empty}))

    page.route_web_socket("**/ws/", carry)
    return release


def test_the_first_screen_of_a_phone_waits_for_the_account(person):
    page = person(**PHONE)
    release = hold_the_account(page)
    page.goto(LINK)
    expect(page.get_by_text("Loading what happened")).to_be_visible()
    release()
    shows_the_account(page.locator("#watch-card"))
    expect(page.locator(".watch-head h2")).to_have_text(account_of(RUN)["title"])


def test_the_page_says_that_it_still_looks_for_the_causes(page: Page):
    release = hold_the_account(page)
    page.goto(LINK)
    pending = page.get_by_text("Parley is still looking for the causes")
    expect(pending).to_be_visible()
    release()
    shows_the_account(page.locator("#account"))
    expect(pending).to_have_count(0)


def test_share_follows_an_account_that_comes_late(page: Page):
    release = hold_the_account(page)
    page.goto(LINK)
    expect(page.locator("#scrubber")).to_have_value(str(len(promised(RUN).events)))
    dialog = open_share(page)
    expect(dialog.get_by_label("Title")).to_have_value("")
    release()
    expect(dialog.get_by_label("Title")).to_have_value(account_of(RUN)["title"])


def test_a_problem_that_only_a_setting_causes_has_its_rows_in_sight(person: Callable[..., Page]):
    page = person(viewport={"width": 1366, "height": 768})
    page.goto("/maekawa/?seed=1&loss=0.4&live=1&until=40&do=request:1:want@0#e=9999")
    expect(page.locator("#account").get_by_text("Stuck since")).to_be_in_viewport(ratio=1)
