"""The lobby, the projector view and a small phone, as a teacher and a class meet them."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, WebSocketRoute, expect

from tests.support.browser.lesson import RUN, Class, Profile, at, begin, confirm, open_lobby, words
from tests.support.browser.share import press_start_class
from tests.support.browser.stage import Stage, promised

SMALLEST_LABEL = """labels => Math.min(...labels.map(label =>
    parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a / label.getCTM().a))"""


def test_from_the_lobby_to_a_students_run(profile: Profile, accessible: Callable[..., None]):
    host = Stage(profile(permissions=["clipboard-write"]).new_page()).open(f"/{RUN}")
    lobby = open_lobby(host.page)
    lesson = Class(profile, host, host.page.url.split("/")[-2])
    screen, phone = lesson.screen(), lesson.phone()
    the_lobby_shows_the_code_and_names(lesson, screen, phone)
    accessible(host.page)
    expect(phone.page.get_by_role("button", name="Explore")).to_be_disabled()
    lobby.get_by_role("button", name="Begin").click()
    expect(screen.page.locator("#lobby")).to_be_hidden()
    the_class_begins_at_the_first_message(host, screen, phone)
    only_the_host_sees_that_a_student_is_lost(host, screen, phone)
    a_small_phone_has_space_to_explore(phone.page)
    the_headline_tells_the_difference_and_the_violation(lesson, screen, phone)
    link_copied_appears_in_the_dialog(lesson)
    the_teacher_finds_the_way_back(lesson)


def the_lobby_shows_the_code_and_names(lesson: Class, screen: Stage, phone: Stage) -> None:
    name = words(phone).inner_text().removeprefix("You are ").split(".")[0]
    for page in (lesson.host.page, screen.page):
        expect(page.locator(".lobby-code")).to_have_text(f"{lesson.code[:4]} {lesson.code[4:]}")
        expect(page.locator(".lobby-text")).to_be_in_viewport(ratio=0.9999)
        expect(page.locator("#lobby-count")).to_have_text("1 has joined")
        expect(page.locator("#lobby-names")).to_have_text(name)


def the_class_begins_at_the_first_message(*stages: Stage) -> None:
    kinds = [event.kind for event in promised(RUN).events]
    for stage in stages:
        at(stage, kinds.index("message-sent") + 1)
        expect(stage.page.locator("#diagram")).to_have_attribute("data-spoilers", "hidden")


def only_the_host_sees_that_a_student_is_lost(host: Stage, screen: Stage, phone: Stage) -> None:
    phone.page.locator("#room-lost").click()
    expect(host.page.locator("#room-lost-count")).to_have_text("1 student is lost")
    assert "lost" not in screen.page.locator("body").inner_text()
    phone.page.locator("#room-lost").click()
    expect(host.page.locator("#room-lost-count")).to_be_empty()


def a_small_phone_has_space_to_explore(page: Page) -> None:
    page.set_viewport_size({"width": 360, "height": 640})
    page.get_by_role("button", name="Explore").click()
    expect(page.locator(".dg-node").nth(3)).to_be_in_viewport(ratio=0.9999)
    assert page.locator("#diagram").bounding_box()["height"] >= 300
    assert [one.bounding_box()["height"] for one in page.locator("#room button").all()] == [44] * 3


def the_headline_tells_the_difference_and_the_violation(
    lesson: Class, screen: Stage, phone: Stage
) -> None:
    for changes, message in enumerate(("0~1.Order", "0~2.Order"), 1):
        phone.grasp(message)
        phone.action("drop").click()
        expect(phone.rows()).to_have_count(changes)
        phone.page.keyboard.press("End")  # the copy is now free play, which hides later messages
    phone.page.get_by_role("button", name="Show mine").click()
    lesson.host.page.keyboard.press("Home")
    lesson.desk().get_by_role("button", name="Put on the projector").click()
    expect(screen.page.get_by_text("One of you found this")).to_be_visible()
    title = screen.page.locator("#narration")
    expect(title).to_contain_text("is dropped")
    lesson.host.page.keyboard.press("End")
    expect(title).to_contain_text("Broken:")


def link_copied_appears_in_the_dialog(lesson: Class) -> None:
    desk = lesson.desk()
    desk.get_by_role("button", name="Copy the link to join").click()
    expect(desk.get_by_text("Link copied")).to_be_in_viewport()
    lesson.host.page.keyboard.press("Escape")


def the_teacher_finds_the_way_back(lesson: Class) -> None:
    page, address = lesson.host.page, f"/room/{lesson.code}/host"
    page.locator(".brand").click()
    expect(page.get_by_role("link", name="Your class is open")).to_have_attribute("href", address)
    lesson.host.open(f"/{RUN}")
    expect(page.locator("#diagram")).to_have_attribute("data-spoilers", "shown")
    press_start_class(page)
    page.get_by_role("link", name="Return to your class").click()
    expect(words(lesson.host)).to_have_text("1 student here")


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


ELECTION = "bully/?n=5&seed=1&do=crash:5@0&do=request:1:elect@1"
BETWEEN_HEADS_AND_LEGEND = """lines => {
    const top = document.querySelector("#diagram .dg-heads").getBoundingClientRect().bottom;
    const { bottom } = document.querySelector("#diagram .dg-scroll").getBoundingClientRect();
    return lines.map((line) => line.getBoundingClientRect())
        .filter((box) => box.top >= top - 2 && box.bottom <= bottom).length;
}"""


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


def test_the_game_offers_the_default_parameters(profile: Profile):
    host = begin(profile, "byzantine-generals/?n=4&m=0&seed=1", 3).host.page
    host.locator("#tab-class").click()
    host.locator("#room").get_by_role("button", name="Traitor game").click()
    setup = host.get_by_role("dialog", name="Traitor game")
    expect(setup).to_contain_text("Rounds of relaying: 0")
    setup.get_by_role("button", name="Use the defaults").click()
    expect(setup).not_to_contain_text("Rounds of relaying")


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


def test_the_projector_secret_does_not_open_the_hosts_page(profile: Profile):
    lesson = begin(profile)
    link = lesson.host.page.locator("#room-screen").get_attribute("href") or ""
    assert "/screen#p=" in link
    changed = link.replace("/screen#p=", "/host#k=")
    screen = Stage(lesson.page())
    screen.page.goto(changed)
    expect(screen.page).to_have_url(re.compile("/screen$"))
    expect(words(screen)).to_contain_text("follows the teacher")

    hosts_own_tab = Stage(lesson.host.page.context.new_page())
    hosts_own_tab.page.goto(changed)
    expect(words(hosts_own_tab)).to_have_text("nobody has joined yet")


def test_a_projector_link_with_the_cohost_secret_still_opens(profile: Profile):
    lesson = begin(profile)
    lesson.desk().locator("#room-lock").check()
    secret = lesson.host.page.evaluate("JSON.parse(localStorage['parley.rooms'])[0].cohost")
    screen = Stage(lesson.page())
    screen.page.goto(f"/room/{lesson.code}/screen#c={secret}")
    expect(words(screen)).to_contain_text("follows the teacher")
