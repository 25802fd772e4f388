"""Three phones play generals, one of them a traitor, and the class votes on who it is."""

import json
import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from tests.browser.test_captions_in_class import explaining
from tests.support.browser.labels import WHOLE
from tests.support.browser.lesson import Class, Profile, begin, confirm
from tests.support.browser.stage import Stage


def game(stage: Stage) -> Locator:
    return stage.page.locator("#game")


def node(stage: Stage) -> str:
    return game(stage).get_by_role("heading", level=2).inner_text().removeprefix("You are ")


def choose(stage: Stage, *words: str) -> None:
    """For each receiver (or for oneself) one word; then away with it."""
    lines = game(stage).locator(".game-line").filter(has_not_text="to all")
    for line, word in zip(lines.all(), words, strict=True):
        line.get_by_role("button", name=word).click()
    game(stage).locator("[data-key=send]").click()


def secrets_in(frames: list[str], title: str) -> list[str]:
    """What in these frames tells more than its reader may know."""
    told = []
    for frame in frames:
        [(kind, body)] = json.loads(frame).items()
        if kind == "game" and body:
            body["you"] = None
            if body["question"]:  # the vote shows one report of each general
                body["suspects"] = [{**one, "report": ""} for one in body["suspects"]]
        text = json.dumps(body)
        wrong = ("person", '"honest"', "withheld", '"traitor": true', "retreat", "lies to")
        told += [f"{title}: {word} in {text[:200]}" for word in wrong if word in text]
    return told


def three_players(
    lesson: Class, screen: Stage, accessible: Callable[[Page], None]
) -> dict[str, Stage]:
    """Phones by the node that each of them plays; Lieutenant 1 may lie; no clock runs."""
    phones = [lesson.phone() for _ in range(3)]
    host = lesson.host.page
    expect(host.locator("#room-say")).to_have_text("3 students here")
    lesson.host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    setup = host.get_by_role("dialog", name="Traitor game")
    expect(setup).to_contain_text("3 people play one node each")
    accessible(host)
    projected(screen, "Traitor game")
    expect(screen.page.locator("#projector-picture")).to_contain_text("Traitors may lie")
    setup.get_by_role("combobox", name="Traitors").select_option("1")
    setup.get_by_role("combobox", name="Time for a move").select_option("0")
    for heard in lesson.frames.values():  # till now the class has seen the run as it is
        heard.clear()
    setup.get_by_role("button", name="Start the game").click()
    expect(host.locator("#game-title")).to_be_focused()
    for phone in phones:
        expect(game(phone)).to_contain_text("You are")
    return {node(phone): phone for phone in phones}


def told_too_early(lesson: Class, others: dict[str, Stage]) -> list[str]:
    return [
        wrong
        for title, stage in others.items()
        for wrong in secrets_in(lesson.frames[stage.page], title)
    ]


def arrows(stage: Stage) -> Locator:
    return stage.page.locator(".dg-arrow")


def projected(screen: Stage, headline: str) -> None:
    """The projector has this headline, and nothing on it is cut off."""
    expect(screen.page.locator("#projector-headline")).to_have_text(headline)
    boxes = "body, #projector-title, #projector-side, #projector-picture, .game-suspect"
    overflowing = """boxes => boxes.filter(box => box.scrollHeight > box.clientHeight + 1
        || box.scrollWidth > box.clientWidth + 1).map(box => box.id || box.className)"""
    assert screen.page.locator(boxes).evaluate_all(overflowing) == []


def press(stage: Stage, name: str) -> None:
    game(stage).get_by_role("button", name=name).click()


def read_secrets(liar: Stage, loyal: Stage) -> None:
    """Both cards have one size. A pointer shows the secret while it holds; a key toggles it."""
    first, second = (game(one).locator(".game-secret") for one in (liar, loyal))
    first.get_by_role("button", name="Hold to see your secret").hover()
    liar.page.mouse.down()
    second.get_by_role("button").focus()
    loyal.page.keyboard.press("Space")
    expect(first).to_contain_text("You are a traitor.")
    expect(second).to_contain_text("You are loyal.")
    assert first.evaluate("card => card.offsetHeight") == second.evaluate(
        "card => card.offsetHeight"
    )
    liar.page.mouse.up()
    loyal.page.keyboard.press("Enter")
    for card in (first, second):
        expect(card).not_to_contain_text("You are")


def accuse_and_vote(host: Stage, screen: Stage, players: dict[str, Stage]) -> None:
    """The commander is not asked to accuse; two of three vote for Lieutenant 1."""
    commander, liar = players["Commander"], players["Lieutenant 1"]
    projected(screen, "Whom do the players accuse?")
    expect(game(commander)).to_contain_text("you accuse nobody")
    expect(game(commander).get_by_role("button", name="Accuse")).to_have_count(0)
    press(players["Lieutenant 2"], "Accuse Lieutenant 1")
    press(liar, "Accuse Commander")
    expect(screen.page.locator("#room-count")).to_have_text("2 of 2 have chosen")
    expect(screen.page.locator(".game-arrow")).to_have_count(0)
    press(host, "Show the accusations and vote")
    press(host, "Start a countdown")
    expect(screen.page.locator("#projector-clock .game-clock")).to_be_in_viewport(ratio=WHOLE)
    projected(screen, "Who is the traitor?")
    expect(screen.page.locator(".game-arrow")).to_have_count(2)
    expect(screen.page.locator(".game-suspect").nth(1)).to_contain_text("told me: retreat")
    for phone in players.values():
        expect(game(phone)).to_contain_text("only what each node told its first receiver")
        press(phone, "A Commander" if phone is liar else "B Lieutenant 1")
    expect(screen.page.locator("#room-count")).to_contain_text("3 of 3")
    liar.page.reload()
    expect(game(liar)).to_contain_text("Your vote: Commander")
    expect(screen.page.locator(".projector [data-traitor], .game-count")).to_have_count(0)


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


def test_three_play_and_nobody_learns_who_lies_before_it_is_told(
    profile: Profile, accessible: Callable[[Page], None]
):
    lesson = begin(profile, reduced_motion="reduce")
    host, screen = (
        lesson.host,
        lesson.screen(color_scheme="dark", viewport={"width": 1280, "height": 720}),
    )
    players = three_players(lesson, screen, accessible)
    commander, liar = players["Commander"], players["Lieutenant 1"]
    projected(screen, "Waiting for Commander")
    read_secrets(liar, commander)
    expect(liar.page.locator("#diagram")).to_be_hidden()
    accessible(liar.page)

    choose(commander, "attack", "retreat", "attack")
    expect(game(commander).get_by_role("alert")).to_contain_text("order is attack")
    accessible(commander.page)
    game(commander).get_by_role("group", name="to Lieutenant 2").get_by_text("attack").click()
    press(commander, "Send")
    projected(screen, "Waiting for Lieutenant 1 and Lieutenant 2")
    expect(arrows(screen)).to_have_count(3)
    expect(screen.page.locator(".dg-arrow[data-stage=done]")).to_have_count(3)
    expect(screen.page.locator(".dg-ring")).to_have_count(0)
    expect(screen.page.locator(".game-players")).to_contain_text("Lieutenant 3 the computer")
    expect(screen.page.locator(".dg-status:visible")).to_have_count(0)
    liar.page.reload()
    expect(game(liar)).to_contain_text("The commander told you: attack.")
    choose(liar, "retreat", "nothing")
    projected(screen, "Waiting for Lieutenant 2")
    expect(arrows(screen)).to_have_count(3)
    game(host).get_by_role("button", name="Play for them: Lieutenant 2").click()
    confirm(host.page, "Let Lieutenant 2 act")
    expect(arrows(screen)).to_have_count(9)
    game(host).get_by_role("button", name="Play for everybody").click()
    confirm(host.page, "Let .* act")
    accuse_and_vote(host, screen, players)
    expect(game(host).get_by_role("status")).to_contain_text("Everybody has voted")
    accessible(liar.page)

    named = game(host).locator(".game-traitor")
    expect(named).to_have_count(0)
    loyal = {title: one for title, one in players.items() if one is not liar}
    assert told_too_early(lesson, {**loyal, "the screen": screen}) == []
    assert not [frame for frame in lesson.frames[commander.page] if frame.startswith('{"trace"')]
    game(host).get_by_role("button", name="Peek at the roles").click()
    expect(named).to_have_text("traitor")
    accessible(host.page)

    press(host, "Reveal the traitor")
    confirm(host.page, "Reveal the game")
    for result in (game(host), screen.page.locator(".projector"), game(commander)):
        expect(result).to_contain_text("The traitor was Lieutenant 1")
        expect(result).to_contain_text("Lieutenant 1 got the most votes: 2 of 3.")
        expect(result).to_contain_text("The class wins")
        expect(result.locator(".choice[data-traitor]")).to_contain_text("2 votes")
        expect(result).to_contain_text("Lieutenant 2: “The commander told me: retreat”")
        expect(result).to_contain_text("sends nothing")
    for stage in (host, commander):
        expect(game(stage).get_by_role("status")).to_contain_text("The traitor was Lieutenant 1")
    accessible(screen.page)
    projected(screen, "The class wins")
    expect(host.rows().first).to_contain_text("Lieutenant 1 is a traitor")
    expect(screen.page.locator("#diagram")).to_be_visible()
    expect(screen.page.locator("#diagram")).to_contain_text("retreat")
    expect(host.page.locator("#scenario-card")).to_be_hidden()
    expect(game(host)).to_contain_text("Commander tried 1 move")
    expect(game(liar)).not_to_contain_text("tried")
    for stage in (host, screen):
        expect(stage.page.locator(".dg-split:visible, .versions")).to_have_count(0)
    press(host, "Replay the game")
    expect(screen.page.locator(".game-result")).to_have_count(0)
    press(host, "Back to my run")
    for stage in (host, commander):
        expect(game(stage)).to_have_count(0)
        expect(stage.page.locator("#account")).not_to_contain_text("a traitor")
        expect(stage.page.locator(".versions")).to_have_count(0)


def open_setup(lesson: Class) -> Locator:
    lesson.host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    return lesson.host.page.get_by_role("dialog", name="Traitor game")


def test_the_dialog_says_why_a_run_is_not_offered(profile: Profile):
    lesson = begin(profile, "casper-ffg/?seed=1")
    phone, setup = lesson.phone(), open_setup(lesson)
    expect(setup).to_contain_text("“Casper FFG” has no rule that tells a player how to act.")
    expect(setup.get_by_role("combobox", name="Protocol")).to_have_count(0)
    setup.get_by_role("button", name="Start the game").click()
    expect(game(phone)).to_contain_text(re.compile("You are (Commander|Lieutenant)"))


@pytest.mark.soak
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


@pytest.mark.soak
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


@pytest.mark.soak
def test_the_rules_take_the_place_of_a_step_on_the_projector(profile: Profile):
    lesson = explaining(profile)
    screen = lesson.screen(reduced_motion="reduce", viewport={"width": 1366, "height": 768})
    caption = screen.page.locator(".watch-caption").first
    expect(caption).to_be_visible()
    lesson.phone()
    setup = open_setup(lesson)
    projected(screen, "Traitor game")
    expect(caption).to_be_hidden()
    lesson.host.page.keyboard.press("Escape")
    expect(setup).to_be_hidden()
    expect(caption).to_be_visible()
    open_setup(lesson).get_by_role("button", name="Start the game").click()
    projected(screen, "Waiting for Commander")
    expect(caption).to_be_hidden()
