"""What a class's screens draw: the projector's layout, the short version, pictures of steps."""

import re
from bisect import bisect_right

from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from protocols import parse
from tests.support.browser.lesson import STILL, Class, Profile, at, begin, confirm, start_class
from tests.support.browser.own_question import ask, press, reveal
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, promised
from tests.support.rooms.late_loss import HEAL_TICK, LATE_LOSS

SMALLEST_LABEL = """labels => Math.min(...labels.map(label =>
    parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a / label.getCTM().a))"""
ELECTION = "bully/?n=5&seed=1&do=crash:5@0&do=request:1:elect@1"
BETWEEN_HEADS_AND_LEGEND = """lines => {
    const top = document.querySelector("#diagram .dg-heads").getBoundingClientRect().bottom;
    const { bottom } = document.querySelector("#diagram .dg-scroll").getBoundingClientRect();
    return lines.map((line) => line.getBoundingClientRect())
        .filter((box) => box.top >= top - 2 && box.bottom <= bottom).length;
}"""
WITHOUT_TOTAL = re.compile(r"^Short version: \d+ messages$")
RUN = "/raft/?t=6&h=3&logs=3333333333-333333333334-333333333335&seed=8&do=fire:s3.election@1"
WORDS = (
    "title=Rolling+back&note=3:S3+wins&note.start=0"
    "&note=5:Both+refuse.%0AWhy%3F&note.messages=s3%7Es2.AppendEntries%403-5&note.cells=s2%2F12"
    "&note=8:The+repaired+logs&note.picture=view&note.cells=s2%2F12&note.cells=s1%2F11"
)
TEXTS = ("S3 wins", "Both refuse.", "The repaired logs")
ARROWS = "#diagram .dg-arrow:visible"


def test_the_projector_has_the_layout_of_present_and_shows_a_whole_election(profile: Profile):
    events = promised(ELECTION).events
    sent = sum(event.kind == "message-sent" for event in events)
    last = max(n for n, event in enumerate(events, 1) if event.kind == "message-delivered")
    lesson = begin(profile, ELECTION, last)
    lesson.host.seek(last)
    screen = lesson.screen(viewport={"width": 1280, "height": 720})
    at(screen, last)
    for part in ("#situation", ".state-view > svg", "#room-card .qr"):
        expect(screen.page.locator(part)).to_be_in_viewport(ratio=0.99)
    lines = screen.page.locator(".dg-arrow .dg-line")
    screen.until(lambda: lines.evaluate_all(BETWEEN_HEADS_AND_LEGEND) == sent)


def short_version(stage: Stage) -> Locator:
    return stage.page.locator(".dg-short[data-short]:visible")


def test_a_late_phone_shows_the_version_that_the_teacher_shows(profile: Profile):
    text = parse(LATE_LOSS).text
    before_harm = bisect_right(promised(text).events, HEAL_TICK - 1, key=lambda event: event.at)
    lesson = begin(profile, text, before_harm - 1, **STILL)
    host, phone = lesson.host, lesson.phone(**STILL)
    host.seek(before_harm)
    ask(host)
    reveal(host, phone)
    expect(short_version(host)).to_be_visible()
    host.page.locator('#question [data-key="done"]').click()

    phone.page.reload()
    expect(short_version(phone).get_by_role("status")).to_have_text(WITHOUT_TOTAL)
    press(host, "Show everything")
    expect(short_version(phone)).to_have_count(0)
    for stage in (host, phone):
        stage.page.reload()
        expect(stage.page.get_by_role("button", name="Show the short version")).to_be_visible()

    press(phone, "Show the short version")
    expect(short_version(phone)).to_be_visible()
    host.seek(host.at() + 1)
    at(phone, host.at())
    expect(short_version(phone)).to_have_count(0)
    press(host, "Show the short version")
    expect(short_version(phone)).to_be_visible()
    host.seek(host.at() + 1)
    at(phone, host.at())
    starts = [trace["events"][0] for trace in phone.traces() if trace["keep"] == 0]
    assert all("whole_from" in start for start in starts)


def card(stage: Stage) -> Locator:
    return stage.page.locator("#watch-card")


def show_step(number: int, *stages: Stage) -> None:
    for stage in stages:
        expect(card(stage)).to_contain_text(f"Step {number} of 3")
        expect(card(stage).get_by_text(TEXTS[number - 1])).to_be_in_viewport(ratio=1)
        expect(stage.page.locator("[data-ringed]")).to_have_count(number - 1)


def teach(profile: Profile, ending: str, count: int = 9) -> tuple[Class, list[str]]:
    """Also gives all that the teacher's page sends."""
    page = profile(viewport={"width": 1366, "height": 768}, **STILL).new_page()
    sent: list[str] = []
    page.on("websocket", lambda one: one.on("framesent", lambda text: sent.append(str(text))))
    page.on("request", lambda one: sent.append(f"{one.url.partition('#')[0]} {one.post_data}"))
    host = Stage(page).open(f"{RUN}{ending}#{WORDS}&e={count}")
    start_class(page)
    return Class(profile, host, page.url.split("/")[-2]), sent


def test_a_tour_keeps_the_text_and_the_picture_of_each_step(profile: Profile):
    page = profile(viewport={"width": 1366, "height": 768}, **STILL).new_page()
    stage = Stage(page).open(f"{RUN}&until=12#{WORDS}&step=2")
    show_step(2, stage)
    expect(page.locator(ARROWS)).not_to_have_count(0)
    arrows = page.locator(ARROWS).count()
    page.goto("about:blank")
    stage.open(f"{RUN}&until=12#{WORDS}&e=9999")
    open_share(page).get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text("No mistakes in 3 steps.")).to_be_visible()
    markdown = page.get_by_role("textbox").input_value()
    page.goto(f"/learn/own/2#{page.url.partition('#')[2]}")
    expect(page.locator("#tour-text p")).to_contain_text(["Both refuse.", "Why?"])
    expect(page.locator(ARROWS)).to_have_count(arrows)
    expect(page.locator("[data-ringed]")).to_have_count(1)
    page.locator("#tour-next").click()
    expect(page.locator("[data-ringed]")).to_have_count(2)
    expect(page.locator("#diagram")).to_be_hidden()
    expect(page.get_by_text(TEXTS[2])).to_be_visible()

    lesson, _ = teach(profile, "&until=12")
    screen = lesson.screen(**STILL)
    press(lesson.host, "Tour")
    file = {"name": "tour.md", "mimeType": "text/markdown", "buffer": markdown.encode()}
    lesson.host.page.get_by_label("Tour file").set_input_files(file)
    expect(lesson.host.page.locator("#lesson")).to_be_visible()
    press(lesson.host, "Tour")
    lesson.host.page.get_by_role("dialog").get_by_role("button", name="2. Tick").click()
    expect(screen.page.locator("#projector")).to_contain_text("Both refuse.")
    expect(screen.page.locator(ARROWS)).to_have_count(arrows)


def test_the_projector_grows_with_the_screen_and_shows_problems(profile: Profile):
    lesson = begin(profile, count=15)
    screen = lesson.screen()
    lesson.host.page.get_by_role("button", name="Ask a question", exact=True).click()
    lesson.host.page.get_by_role("button", name="Ask: ").first.click()
    expect(screen.page.locator("#projector-headline")).to_contain_text("?")
    expect(screen.page.locator(".dg-label").first).to_be_visible()
    for width, height in ((1920, 1080), (853, 480), (1280, 720)):  # 853×480 is 150 % zoom
        everything_is_large_and_in_sight(screen, width, height)
    a_lost_connection_is_shown(screen.page)
    lesson.desk().get_by_role("button", name="Delete the class").click()
    confirm(lesson.host.page, "Delete the class")
    expect(screen.page.get_by_role("alert")).to_have_text("This class is over.")
    expect(screen.page.locator("#room-card")).to_be_hidden()


def everything_is_large_and_in_sight(screen: Stage, width: int, height: int) -> None:
    page = screen.page
    page.set_viewport_size({"width": width, "height": height})
    labels = page.locator("#diagram text:visible")
    screen.until(lambda: abs(labels.evaluate_all(SMALLEST_LABEL) - max(height / 50, 12)) < 1)
    for part in ("#projector-title", ".slide-options li", "#room-card .qr", ".dg-node"):
        expect(page.locator(part).last).to_be_in_viewport(ratio=0.99)
    assert page.locator("#diagram").bounding_box()["height"] > 0.7 * height


def a_lost_connection_is_shown(page: Page) -> None:
    sockets: list[WebSocketRoute] = []
    online = True

    def connect(socket: WebSocketRoute) -> None:
        sockets.append(socket)
        if online:
            socket.connect_to_server()

    page.route_web_socket(re.compile("/ws/room/"), connect)
    page.reload()
    expect(page.locator(".slide-options li").first).to_be_visible()
    online = False
    sockets[-1].close()
    expect(page.get_by_role("alert")).to_contain_text("No connection")
    online = True
    sockets[-1].close()
    expect(page.get_by_role("alert")).to_be_hidden()
