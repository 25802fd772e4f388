"""A class votes: on the teacher's questions, in a prepared lesson, and on who is the traitor."""

import csv
import json
import re

from playwright.sync_api import expect

from protocols.teaching.lessons.file_text import TOO_LONG
from tests.support.browser import game as traitors
from tests.support.browser.game import game, projected
from tests.support.browser.lesson import LAPTOP, STILL, Class, at, begin, confirm, words
from tests.support.browser.questions import asked, open_desk, press, unfold, vote
from tests.support.browser.stage import Stage, choose
from tests.support.serving import ROOT

QUESTION = "What does Lieutenant 1 decide?"
REASON = "Lieutenant 1 decides"  # as the run says it, long after the moment
HOSTILE = "<img src=x onerror=alert(1)>"
LESSON = ROOT / "tests/playground/features/rooms/prepared_lesson.md"
LAST_STEP = "## Write a handler"
PARAMETER_TASK = "## Copies\n\n[Send more.](/two-generals/?r=1&k=1#set=k=2)\n\n"


def saved_results(page):
    with page.expect_download() as download:
        page.get_by_role("button", name="Save all results").click()
    return list(csv.reader(download.value.path().read_text("utf-8-sig").splitlines()))


def test_a_class_votes_twice_and_the_teacher_saves_the_results(profile, accessible):
    lesson = begin(profile, **STILL)
    host, early = lesson.host, lesson.phone(**STILL)
    desk = open_desk(lesson)
    expect(desk.get_by_text(QUESTION)).to_be_visible()
    accessible(host.page, "#ask-desk")
    desk.get_by_role("button", name=QUESTION).first.click()
    for stage in (host, early):
        expect(asked(stage).get_by_role("heading", name=QUESTION)).to_be_focused()
    late, screen = lesson.phone(color_scheme="dark", **STILL), lesson.screen(**STILL)
    known = len(lesson.frames[early.page])  # what somebody has seen nobody can take back

    vote(early, "attack")
    first = late.page.get_by_role("radio", name="attack").element_handle()
    first.press("ArrowDown")
    expect(asked(late)).to_contain_text("Your choice is in: C")
    assert first.evaluate("radio => radio.isConnected"), "a new ballot would be read aloud again"
    for stage in (host, screen):
        expect(asked(stage)).to_contain_text("2 of 2 have voted")
    late.page.reload()
    expect(asked(late)).to_contain_text("Your choice is in: C")
    accessible(late.page, "#question")
    host.page.keyboard.press("ArrowRight")
    expect(host.page.locator("#toasts")).to_contain_text("A question is open")
    at(screen, 9)
    host.page.keyboard.press("s")  # the teacher's screen may be mirrored
    expect(host.page.locator("#diagram")).to_have_attribute("data-spoilers", "hidden")
    expect(host.page.locator("#toasts")).to_contain_text("the future stays hidden")

    press(lesson, "Close the vote and discuss")
    for stage in (early, late, screen):
        expect(asked(stage)).to_contain_text("with your neighbour")
    press(lesson, "Vote again")
    for phone in (early, late):
        expect(asked(phone)).to_contain_text("your first vote")
        vote(phone, "attack")
    expect(asked(host)).to_contain_text("Everybody has voted")
    for stage, since in ((early, known), (late, 0), (screen, 0)):
        heard = "".join(lesson.frames[stage.page][since:])
        assert REASON not in heard, "neither the answer nor what follows is sent before it is shown"
        assert '"rounds":[[' not in heard, "nor how anybody voted at first"

    press(lesson, "Reveal")
    for stage in (early, late, screen):
        expect(asked(stage)).to_contain_text(REASON)
        expect(asked(stage).locator(".is-right b:not(.letter)")).to_have_text(["1", "2"])
        expect(stage.scrubber).not_to_have_value("9")  # the run shows the deciding tick
    expect(asked(late)).to_contain_text("You were right")
    accessible(screen.page)
    press(lesson, "Done")
    expect(words(late)).to_be_focused()

    # The teacher's own question stays in its form until the server accepts it, and stays text.
    desk = open_desk(lesson)
    unfold(desk, "Write your own")
    expect(desk).not_to_contain_text(QUESTION)
    second, submit = desk.get_by_label("Option B", exact=True), desk.get_by_text("Ask this")
    desk.get_by_label("Question", exact=True).fill(HOSTILE)
    desk.get_by_label("Option A", exact=True).fill("=1 +  1")
    submit.click()
    expect(desk.get_by_role("alert")).to_contain_text("Option B is empty")
    expect(second).to_be_focused()
    second.fill("=1 + 1")
    submit.click()
    expect(desk.get_by_text("Two options say the same.")).to_be_in_viewport(ratio=0.99)
    expect(desk.get_by_label("Question", exact=True)).to_have_value(HOSTILE)
    second.fill("לא!")
    submit.click()
    expect(asked(late).get_by_role("heading", name=HOSTILE)).to_be_visible()
    expect(asked(late).locator("img")).to_have_count(0)
    expect(asked(late).get_by_text("לא!")).to_have_css("direction", "rtl")
    expect(host.page.locator("#own-text")).to_have_value("")
    press(lesson, "Withdraw")
    confirm(host.page, "Withdraw the question")
    expect(asked(late)).to_have_count(0)

    lesson.desk()
    rows = saved_results(host.page)
    assert [row[3:7] for row in rows[1:4]] == [
        ["No decision", "", "0", "0"],
        ["attack", "yes", "1", "2"],
        ["retreat", "", "1", "0"],
    ]
    assert (rows[-2][0], rows[-2][3]) == (HOSTILE, "'=1 + 1")


def markdown(text):
    return {"name": "lesson.md", "mimeType": "text/markdown", "buffer": text.encode()}


def go_on(host, label):
    """Presses the one button that leads through the lesson."""
    host.page.locator("#lesson-next", has_text=label).click()


def panel(stage):
    return stage.page.locator("#class-panel")


def drop(phone, message):
    # The diagram draws only the arrows near the part in sight.
    scroller = phone.page.locator(".dg-scroll")
    phone.until(lambda: scroller.evaluate("e => e.scrollTo(0, 0)") or phone.arrow(message).count())
    phone.grasp(message)
    phone.action("drop").click()


def test_a_teacher_gives_a_prepared_lesson_from_the_lobby_to_the_results(
    profile, accessible, watch
):
    watch.allow("status of 413")
    host = Stage(teacher := profile(viewport=LAPTOP, **STILL).new_page())
    teacher.goto("/teach/")
    text = LESSON.read_text("utf-8").replace(LAST_STEP, PARAMETER_TASK + LAST_STEP)
    teacher.locator("#own-file").set_input_files(markdown(text))
    expect(teacher.locator("#tour-title")).to_have_text("Messages get lost")
    choose(teacher, "#tour-teach")
    expect(teacher.locator("#lesson-next")).to_have_text("Start the tour")
    lesson = Class(profile, host, teacher.url.split("/")[-2])
    screen, phone = lesson.screen(**STILL), lesson.phone(**STILL)
    headline, count = screen.page.locator("#projector-headline"), screen.page.locator("#room-count")
    teacher.locator("#lobby").get_by_role("button", name="Begin").click()
    expect(headline).to_have_text("The order")
    expect(panel(phone)).to_contain_text("General A sends the order")
    accessible(phone.page, "#class-panel")
    expect(teacher.get_by_text("begin slowly")).to_be_hidden()
    teacher.get_by_text("My notes").click()
    expect(teacher.get_by_text("begin slowly")).to_be_visible()

    go_on(host, "Next step")
    expect(headline).to_have_text("Who attacks?")
    vote(phone, "Only")

    # No other control ends the vote or gives its answer without asking.
    lesson.desk().get_by_role("button", name="Save all results").click()
    confirm(teacher, "Not yet")
    teacher.keyboard.press("Escape")
    for action in ("Close the tour", "Results"):
        teacher.locator('[data-key="lesson"]').click()
        teacher.get_by_role("dialog").get_by_role("button", name=action).click()
        confirm(teacher, "Keep the question open")
    expect(asked(phone)).to_contain_text("Your choice is in")
    teacher.locator(".lesson-navigation").get_by_role("button", name="Back").click()
    confirm(teacher, "Withdraw the question")
    expect(headline).to_have_text("The order")
    go_on(host, "Next step")

    vote(phone, "Both")
    teacher.get_by_role("combobox", name="Countdown").select_option("2:00")
    for stage in (screen, phone):
        expect(stage.page.get_by_role("timer")).to_have_text(re.compile(r"\d:\d\d"))
    go_on(host, "Close the vote and discuss")
    expect(screen.page.get_by_role("timer")).to_have_count(0)
    go_on(host, "Vote again")
    vote(phone, "Only")
    expect(asked(host)).to_contain_text("Everybody has voted")
    for frames in lesson.frames.values():
        assert not re.search('NOTE|cannot see the loss|Nobody confirms|"report"', "".join(frames))
    go_on(host, "Reveal")
    expect(screen.page.locator(".is-right .slide-votes b")).to_have_text(["0", "1"])
    expect(teacher.locator(".histogram")).to_be_in_viewport(ratio=0.99)

    go_on(host, "Next step")
    expect(panel(phone).get_by_text("Allowed in the run")).to_be_in_viewport()
    expect(phone.page.locator("body")).to_have_attribute("data-room", "explore")
    teacher.get_by_role("button", name="Show a hint").click()
    expect(panel(phone)).to_contain_text("Which sender")
    drop(phone, "b~a.Ack.2")
    expect(count).to_have_text("1 of 1 solved it")
    go_on(host, "Show a student’s solution")
    expect(headline).to_have_text("One of you found this")
    expect(screen.rows()).to_have_attribute("data-changes", "drop:b~a.Ack.2")
    expect(phone.page.locator("body")).to_have_attribute("data-room", "follow")
    go_on(host, "Next step")
    phone.page.get_by_role("button", name="Set “Messengers” to 2").click()
    expect(phone.page.get_by_text("You solved it")).to_be_visible()
    go_on(host, "Show a student’s solution")
    screen.page.close()

    go_on(host, "Next step")  # another protocol: every page loads again
    expect(host.head("5")).to_be_visible()
    link = phone.page.get_by_role("link", name="Open the exercise")
    expect(link).to_have_attribute("href", "/exercises/answer-the-ping/")
    # This is what the exercise's page stores for an answer that passes.
    tab = phone.page.context.new_page()
    tab.goto("/privacy/")
    tab.evaluate("localStorage.setItem('parley.exercise.answer-the-ping.solved', '1')")
    expect(panel(host)).to_contain_text("1 of 1 solved it")
    go_on(host, "Show the results")
    cells = teacher.locator(".lesson-results td")
    expect(cells).to_have_text(["Withdrawn", "0 of 1", "1 of 1", *["1 solved it"] * 3])
    assert [row[5] for row in saved_results(teacher)] == ["vote 1", *"0110111"]

    # nginx refuses the next lesson by itself, and the page still names the limit.
    teacher.locator('[data-key="lesson"]').click()
    chooser = teacher.get_by_label("Tour file")
    chooser.set_input_files(markdown("word " * 80_000))
    expect(teacher.get_by_text(TOO_LONG)).to_be_visible()
    confirm(teacher, "Close")
    expect(chooser).to_be_visible()
    expect(chooser).to_have_value("")


def secrets_in(frames):
    """What in these frames of a game tells more than a loyal reader may know."""
    told = []
    for frame in frames:
        [(kind, body)] = json.loads(frame).items()
        if kind == "game" and body:
            body["you"] = None
            if body["question"]:  # the vote shows one report of each general
                body["suspects"] = [{**one, "report": ""} for one in body["suspects"]]
        text = json.dumps(body)
        wrong = ("person", '"honest"', "withheld", '"traitor": true', "retreat", "lies to")
        told += [f"{word} in {text[:200]}" for word in wrong if word in text]
    return told


def test_three_students_play_the_traitor_game_and_the_class_finds_the_liar(profile, accessible):
    lesson = begin(profile, **STILL)
    host, phones = lesson.host, [lesson.phone(**STILL) for _ in range(3)]
    expect(words(host)).to_have_text("3 students here")
    setup = traitors.open_setup(lesson)
    expect(setup).to_contain_text("3 people play one node each")
    setup.get_by_role("combobox", name="Traitors").select_option("1")
    setup.get_by_role("combobox", name="Time for a move").select_option("0")
    for heard in lesson.frames.values():  # till now the class has seen the run as it is
        heard.clear()
    setup.get_by_role("button", name="Start the game").click()
    expect(host.page.locator("#game-title")).to_be_focused()
    for phone in phones:
        expect(game(phone)).to_contain_text("You are")
    commander, liar, loyal = sorted(phones, key=traitors.node)
    screen = Stage(lesson.page(viewport={"width": 1280, "height": 720}, **STILL))
    screen.page.goto(host.page.locator("#room-screen").get_attribute("href"))
    projected(screen, "Waiting for Commander")

    # A pointer shows the secret while it holds, and a key toggles it. Both cards have one size.
    cards = [game(one).locator(".game-secret") for one in (liar, loyal)]
    cards[0].get_by_role("button", name="Hold to see your secret").hover()
    liar.page.mouse.down()
    cards[1].get_by_role("button").press("Space")
    expect(cards[0]).to_contain_text("You are a traitor.")
    expect(cards[1]).to_contain_text("You are loyal.")
    assert len({card.evaluate("card => card.offsetHeight") for card in cards}) == 1
    liar.page.mouse.up()
    loyal.page.keyboard.press("Enter")
    for card in cards:
        expect(card).not_to_contain_text("You are")

    traitors.choose(commander, "attack", "retreat", "attack")
    expect(game(commander).get_by_role("alert")).to_contain_text("order is attack")
    accessible(commander.page, "#game")
    game(commander).get_by_role("group", name="to Lieutenant 2").get_by_text("attack").click()
    traitors.press(commander, "Send")
    expect(game(liar)).to_contain_text("The commander told you: attack.")
    traitors.choose(liar, "retreat", "nothing")
    projected(screen, "Waiting for Lieutenant 2")
    expect(screen.page.locator(".dg-arrow")).to_have_count(3)
    traitors.press(host, "Play for them: Lieutenant 2")
    confirm(host.page, "Let Lieutenant 2 act")
    expect(screen.page.locator(".dg-arrow")).to_have_count(9)
    traitors.press(host, "Play for everybody")
    confirm(host.page, "Let .* act")

    expect(game(commander)).to_contain_text("you accuse nobody")
    traitors.press(loyal, "Accuse Lieutenant 1")
    traitors.press(liar, "Accuse Commander")
    expect(screen.page.locator("#room-count")).to_have_text("2 of 2 have chosen")
    expect(screen.page.locator(".game-arrow")).to_have_count(0)
    traitors.press(host, "Show the accusations and vote")
    projected(screen, "Who is the traitor?")
    expect(screen.page.locator(".game-arrow")).to_have_count(2)
    for phone in phones:
        traitors.press(phone, "A Commander" if phone is liar else "B Lieutenant 1")
    expect(game(host).get_by_role("status")).to_contain_text("Everybody has voted")
    expect(screen.page.locator(".projector [data-traitor], .game-count")).to_have_count(0)
    expect(game(host).locator(".game-traitor")).to_have_count(0)
    for stage in (commander, loyal, screen):
        assert secrets_in(lesson.frames[stage.page]) == []

    traitors.press(host, "Reveal the traitor")
    confirm(host.page, "Reveal the game")
    for result in (game(host), screen.page.locator(".projector"), game(commander)):
        expect(result).to_contain_text("The traitor was Lieutenant 1")
        expect(result.locator(".choice[data-traitor]")).to_contain_text("2 votes")
    projected(screen, "The class wins")
    expect(screen.page.locator("#diagram")).to_contain_text("retreat")
    for stage in (liar, loyal, screen):
        stage.page.close()
    traitors.press(host, "Back to my run")
    for stage in (host, commander):
        at(stage, 9)
        expect(game(stage)).to_have_count(0)
        expect(stage.page.locator("#account")).not_to_contain_text("a traitor")
