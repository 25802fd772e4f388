"""The traitor game with another protocol, with outages, and with students who are away."""

import re

from playwright.sync_api import Page, WebSocketRoute, expect

from tests.support.browser.game import choose, game, node, open_setup, press, projected
from tests.support.browser.labels import WHOLE
from tests.support.browser.lesson import LAPTOP, STILL, Class, Profile, begin, confirm, words
from tests.support.browser.stage import Stage


def test_the_free_play_of_pbft_takes_three_moves(profile: Profile):
    lesson = begin(profile, "pbft/?endless=1&seed=1&live=1&until=40")
    phones = [lesson.phone() for _ in range(4)]
    expect(lesson.host.page.locator("#room-say")).to_have_text("4 students here")
    setup = open_setup(lesson)
    setup.get_by_role("combobox", name="Protocol").select_option(label="PBFT: your run")
    expect(setup).to_contain_text("a player makes up to 3 moves")
    expect(setup).to_contain_text("The computer plays Client.")
    setup.get_by_role("combobox", name="Traitors").select_option(label="Replica 2")
    setup.get_by_role("button", name="Start the game").click()
    for phone in phones:
        expect(game(phone)).to_contain_text("You are Replica")
    replicas = [phone for _, phone in sorted((node(phone), phone) for phone in phones)]

    def to_all(number: int, question: str, answer: str) -> None:
        card = game(replicas[number])
        expect(card).to_contain_text(question)
        card.locator(".game-line").first.get_by_role("button", name=answer, exact=True).click()
        card.locator("[data-key=send]").click()

    primary = game(replicas[0])
    request = primary.get_by_text("Client: “Please execute operation a”").last
    first_option = primary.locator(".game-option").first
    for part in (primary.locator(".game-rule"), request, first_option):
        expect(part).to_be_in_viewport(ratio=1)
    assert request.bounding_box()["y"] < first_option.bounding_box()["y"]
    to_all(0, "(PrePrepare)", "number 1, op a")
    for number in (1, 2, 3):
        to_all(number, "(Prepare)", "b" if number == 2 else "a")
    for question, answer in (("(Commit)", "a"), ("Which result", "1")):
        for number in range(4):
            to_all(number, question, answer)
    expect(primary).to_contain_text("Whom do you accuse")
    expect(primary).to_contain_text("Replica 2: “I accept sequence number 1 for operation b”")
    expect(primary.get_by_role("button", name="Accuse")).to_have_count(3)
    screen = lesson.screen()
    press(lesson.host, "Show the accusations and vote")
    projected(screen, "Who is the traitor?")
    expect(primary).to_contain_text("Vote now")
    expect(primary).to_contain_text("Replica 2: “I accept sequence number 1 for operation b”")
    press(lesson.host, "Reveal the traitor")
    lesson.host.page.get_by_role("button", name="Reveal the game").click()
    projected(screen, "Nobody wins")  # nobody has voted
    expect(screen.page.locator('.dg-arrow[data-lie="true"]')).to_have_count(3)


class Line:
    """A page's socket to the room. It can be cut, and can replace a text in what the page sends."""

    def __init__(self, page: Page) -> None:
        self.sockets: list[WebSocketRoute] = []
        self.online = True
        self.replaced = ("", "")
        page.route_web_socket(re.compile("/ws/room/"), self._connect)
        page.reload()

    def _connect(self, socket: WebSocketRoute) -> None:
        self.sockets.append(socket)
        if self.online:
            server = socket.connect_to_server()
            socket.on_message(lambda text: server.send(str(text).replace(*self.replaced)))

    def switch(self, *, online: bool) -> None:
        self.online = online
        self.sockets[-1].close()


def test_a_refusal_or_an_outage_leaves_the_forms_filled(profile: Profile):
    lesson = begin(profile, reduced_motion="reduce")
    phone = lesson.phone()
    phone.page.set_viewport_size({"width": 360, "height": 640})
    teachers, students = Line(lesson.host.page), Line(phone.page)
    expect(lesson.host.page.locator("#room-say")).to_have_text("1 student here")
    setup = open_setup(lesson)
    traitors = setup.get_by_role("combobox", name="Traitors")
    traitors.select_option(label="Commander")
    teachers.replaced = ('"who":["0"]', '"who":["9"]')
    setup.get_by_role("button", name="Start the game").click()
    expect(setup.get_by_text("“9” cannot be a traitor")).to_be_in_viewport(ratio=WHOLE)
    teachers.replaced = ("", "")
    teachers.switch(online=False)
    setup.get_by_role("button", name="Start the game").click()
    expect(setup.get_by_text("starts when the connection is back")).to_be_in_viewport(ratio=WHOLE)
    expect(traitors).to_have_value("0")
    teachers.switch(online=True)
    expect(setup).to_be_hidden()

    card = game(phone)
    expect(card).to_contain_text("Your turn")
    chosen = card.locator(".game-option[aria-pressed=true]")
    students.replaced = ("=retreat", "=wait")
    choose(phone, "attack", "retreat", "nothing")
    expect(card.get_by_text("was not offered")).to_be_in_viewport(ratio=WHOLE)
    students.replaced = ("", "")
    students.switch(online=False)
    press(phone, "Send")
    expect(card.get_by_text("sent when the connection is back")).to_be_in_viewport(ratio=WHOLE)
    expect(chosen).to_have_text(["attack", "retreat", "nothing"])
    students.switch(online=True)
    expect(chosen).to_have_count(0)


def test_the_accusations_and_the_vote_wait_only_for_connected_students(profile: Profile):
    lesson = begin(profile, "byzantine-generals/?n=3&m=0", 3, reduced_motion="reduce")
    host, phones = lesson.host, [lesson.phone() for _ in range(3)]
    expect(host.page.locator("#room-say")).to_have_text("3 students here")
    open_setup(lesson).get_by_role("button", name="Start the game").click()
    for phone in phones:
        expect(game(phone)).to_contain_text("You are")
    commander, staying, absent = sorted(phones, key=node)
    absent.page.goto("about:blank")
    for waiting in (r"Commander\s*$", "Commander, Lieutenant 1 and Lieutenant 2"):
        expect(host.page.locator("#game-title")).to_have_text(re.compile(waiting))
        press(host, "Play for everybody")
        confirm(host.page, "Let .* act")
    press(staying, "Accuse Commander")
    expect(game(host)).to_contain_text("1 of 1 have chosen")
    press(host, "Show the accusations and vote")
    press(commander, "D Nobody")
    expect(game(host)).to_contain_text("1 of 2 have voted")
    commander.page.goto("about:blank")
    expect(host.page.locator("#room-say")).to_contain_text("1 connected")
    expect(game(host)).to_contain_text("1 of 2 have voted")
    press(staying, "A Commander")
    expect(game(host).get_by_role("status")).to_contain_text("Everybody has voted")
    absent.page.go_back()
    expect(game(host)).to_contain_text("2 of 3 have voted")


def lock(phone: Stage) -> None:
    phone.page.goto("about:blank")


def unlock(lesson: Class, phone: Stage) -> None:
    phone.page.goto(f"/j/{lesson.code}")


def test_a_student_who_is_away_plays_and_a_latecomer_replaces_the_computer(profile: Profile):
    lesson = begin(profile, **STILL)
    host, screen, phone = lesson.host, lesson.screen(viewport=LAPTOP), lesson.phone()
    lock(phone)
    expect(words(host)).to_contain_text("none connected")
    host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    setup = host.page.get_by_role("dialog", name="Traitor game")
    expect(setup).to_contain_text("1 student has joined but is not connected")
    setup.get_by_role("combobox", name="Traitors").select_option("3")
    setup.get_by_role("combobox", name="Time for a move").select_option("0")
    setup.get_by_role("button", name="Start the game").click()
    expect(game(host)).to_contain_text("not connected")
    press(host, "Peek at the roles")
    expect(game(host).locator("li", has_text="Lieutenant 3")).to_contain_text("traitor")
    unlock(lesson, phone)
    expect(game(phone)).to_contain_text("You are Commander")
    late = Stage(lesson.page())
    unlock(lesson, late)
    press(host, "Let 1 more play")
    expect(game(late)).to_contain_text("You are Lieutenant 1")

    for waits_for in ("Commander", "Lieutenant 1", "Commander and Lieutenant 1"):
        projected(screen, f"Waiting for {waits_for}")
        press(host, "Play for everybody")
        confirm(host.page, "Let .* act")
    press(host, "Show the accusations and vote")
    projected(screen, "Who is the traitor?")
    for notes in (screen.page.locator("#projector-explanation"), game(phone)):
        expect(notes).to_contain_text("The computer can be a traitor too.")
        expect(notes).not_to_contain_text("arrows")
    press(host, "Reveal the traitor")
    confirm(host.page, "Reveal the game")
    expect(game(phone)).to_contain_text("The traitor was Lieutenant 3.")


def test_a_class_on_raft_plays_the_generals_and_comes_back(profile: Profile):
    lesson = begin(profile, "raft/?n=3&seed=1", reduced_motion="reduce")
    host, phone = lesson.host, lesson.phone()
    host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    host.page.get_by_role("button", name="Start the game").click()
    expect(game(phone)).to_contain_text("You are Commander")
    expect(host.page.locator("#game-title")).to_be_focused()
    expect(host.page.locator("#room-say")).to_contain_text("The game is on")
    phone.page.evaluate("dispatchEvent(new Event('online'))")
    expect(game(phone).get_by_role("status")).to_contain_text("40 seconds")
    game(phone).get_by_text("Rules", exact=True).click()
    expect(game(phone).get_by_text("Traitors may lie")).to_be_visible()
    game(phone).get_by_role("group", name="to all").get_by_text("attack").press("Space")
    expect(game(phone).get_by_role("button", name="Send")).to_be_focused()
    press(host, "End without telling")
    confirm(host.page, "End the game")
    for stage in (host, phone):
        expect(stage.page.locator("h1")).to_contain_text("Raft")
        expect(stage.scrubber).to_have_value("9")


def test_the_dialog_says_why_a_run_is_not_offered(profile: Profile):
    lesson = begin(profile, "casper-ffg/?seed=1")
    phone, setup = lesson.phone(), open_setup(lesson)
    expect(setup).to_contain_text("“Casper FFG” has no rule that tells a player how to act.")
    expect(setup.get_by_role("combobox", name="Protocol")).to_have_count(0)
    setup.get_by_role("button", name="Start the game").click()
    expect(game(phone)).to_contain_text(re.compile("You are (Commander|Lieutenant)"))
