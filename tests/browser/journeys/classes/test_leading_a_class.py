"""A teacher opens a class, leads it, and decides who belongs to it."""

import json
import re

from playwright.sync_api import expect

from tests.support.browser.lesson import (
    LAPTOP,
    PHONE,
    RUN,
    STILL,
    Class,
    at,
    confirm,
    confirmation,
    open_lobby,
    words,
)
from tests.support.browser.own_question import ask, press
from tests.support.browser.share import press_start_class
from tests.support.browser.stage import Stage, promised

TRAITOR = "traitor:0:flip"
SWITCHES = {"lock", "holds", "mode"}
REMOVED = "The teacher removed you from this class."


class SlowSwitches:
    """Holds back the commands of a page's switches until `release`."""

    def __init__(self, page):
        self.held, self.seen, self.is_holding = [], set(), True
        page.route_web_socket(re.compile("/ws/room/$"), self._connect)

    def _connect(self, socket):
        server = socket.connect_to_server()

        def send(text):
            if self.is_holding and (switch := SWITCHES & json.loads(text).keys()):
                self.seen |= switch
                self.held.append((server, text))
            else:
                server.send(text)

        socket.on_message(send)

    def release(self):
        while self.held:
            server, text = self.held.pop(0)
            server.send(text)
        self.is_holding = False


def test_a_teacher_opens_a_class_and_projects_a_students_run(profile, accessible):
    teacher = profile(permissions=["clipboard-write"], **STILL).new_page()
    host = Stage(teacher).open(f"/{RUN}")
    lobby = open_lobby(teacher)
    lesson = Class(profile, host, teacher.url.split("/")[-2])
    screen, phone = lesson.screen(**STILL), lesson.phone(types_code=True, **STILL)
    name = words(phone).inner_text().removeprefix("You are ").split(".")[0]
    for page in (teacher, screen.page):
        expect(page.locator(".lobby-code")).to_have_text(f"{lesson.code[:4]} {lesson.code[4:]}")
        expect(page.locator(".lobby-text")).to_be_in_viewport(ratio=0.9999)
        expect(page.locator("#lobby-names")).to_have_text(name)
    expect(phone.page.get_by_role("button", name="Explore")).to_be_disabled()
    accessible(teacher, "#lobby")

    lobby.get_by_role("button", name="Begin").click()
    first_message = [event.kind for event in promised(RUN).events].index("message-sent") + 1
    for stage in (host, screen, phone):
        at(stage, first_message)
        expect(stage.page.locator("#diagram")).to_have_attribute("data-spoilers", "hidden")
    expect(screen.page.locator("#room-card").get_by_role("img")).to_be_visible()
    phone.page.locator("#room-lost").click()
    expect(teacher.locator("#room-lost-count")).to_have_text("1 student is lost")
    expect(screen.page.locator("body")).not_to_contain_text("lost", use_inner_text=True)
    phone.page.locator("#room-lost").click()
    expect(teacher.locator("#room-lost-count")).to_be_empty()

    # The student breaks the protocol in a copy, which outlasts a call back to the teacher.
    phone.page.set_viewport_size({"width": 360, "height": 640})
    press(phone, "Explore")
    expect(phone.page.locator(".dg-node").nth(3)).to_be_in_viewport(ratio=0.9999)
    phone.until(lambda: phone.page.locator("#diagram").bounding_box()["height"] >= 300)
    for changes, message in enumerate(("0~1.Order", "0~2.Order"), 1):
        phone.grasp(message)
        phone.action("drop").click()
        expect(phone.rows()).to_have_count(changes)
        phone.page.keyboard.press("End")  # the copy is now free play, which hides later messages
    expect(words(host)).to_have_text("1 student here, 1 exploring")
    press(host, "Everyone back to me")
    expect(phone.rows()).to_have_count(0)
    press(phone, "Open my copy again")
    expect(phone.rows()).to_have_count(2)
    press(phone, "Show mine")
    accessible(phone.page, "#room")

    expect(teacher.locator('[data-key="desk"]')).to_contain_text("1 student wants to show")
    teacher.keyboard.press("Home")
    desk = lesson.desk()
    expect(desk.locator("#room-offers li")).to_contain_text("drop Order 0→1")
    desk.get_by_role("button", name="Copy the link to join").click()
    expect(desk.get_by_text("Link copied")).to_be_in_viewport()
    accessible(teacher, "#room-desk")
    desk.get_by_role("button", name="Put on the projector").click()
    expect(screen.page.get_by_text("One of you found this")).to_be_visible()
    expect(screen.page.locator("#narration")).to_contain_text("is dropped")
    expect(words(phone)).to_contain_text("You follow the teacher")
    teacher.keyboard.press("End")
    expect(screen.page.locator("#narration")).to_contain_text("Broken:")
    phone.page.keyboard.press("ArrowRight")
    expect(phone.page.locator("#toasts")).to_contain_text("You follow the teacher")
    assert phone.page.context.cookies() == []
    screen.page.close()

    # The teacher prepares another run outside the class, and brings it back.
    teacher.locator(".brand").click()
    way_back = teacher.get_by_role("link", name="Your class is open")
    expect(way_back).to_have_attribute("href", f"/room/{lesson.code}/host")
    host.open(f"/{RUN}&do={TRAITOR}")
    expect(teacher.locator("#diagram")).to_have_attribute("data-spoilers", "shown")
    press_start_class(teacher)
    expect(teacher.get_by_role("link", name="Return to your class")).to_be_visible()
    teacher.get_by_role("link", name="Show this run to your class").click()
    expect(words(host)).to_have_text("1 student here")
    for stage in (host, phone):
        expect(stage.head("0")).to_contain_text("traitor")

    # An open question hides what an honest node would have sent.
    phone.page.set_viewport_size(LAPTOP)
    teacher.keyboard.press("s")  # shows the future
    events = promised(f"{RUN}&do={TRAITOR}").events
    expect(host.scrubber).to_have_attribute("max", str(len(events)))
    lie = next(event for event in events if event.honest)
    host.seek(sum(event.at <= lie.at + 1 for event in events))
    remarks = [stage.page.locator(".dg-remark") for stage in (host, phone)]
    for shown in remarks:
        expect(shown.first).to_be_attached()
    ask(host)
    expect(phone.page.locator("#question")).to_be_visible()
    for shown in remarks:
        expect(shown).to_have_count(0)


def test_a_teacher_locks_the_class_removes_a_student_and_deletes_it(profile, accessible, watch):
    watch.allow("status of 404")
    watch.allow("closed before the connection is established")  # by a page that is turned away
    host = Stage(teacher := profile(viewport=LAPTOP, **STILL).new_page())
    switches = SlowSwitches(teacher)
    teacher.goto("/teach/")
    teacher.get_by_label("Tour", exact=True).select_option("two-generals")
    teacher.get_by_role("button", name="Start the tour").click()
    expect(teacher.locator("#lesson-next")).to_have_text("Start the tour")
    teacher.get_by_role("button", name="Begin").click()
    expect(teacher.locator("#lesson")).to_contain_text("Step 1 of")
    lesson = Class(profile, host, teacher.url.split("/")[-2])
    unruly = lesson.phone(**STILL)

    # Whoever turns the projector's link into the teacher's gets only the projector.
    link = teacher.locator("#room-screen").get_attribute("href")
    assert "/screen#p=" in link
    screen = Stage(lesson.page(**STILL))
    screen.page.goto(link.replace("/screen#p=", "/host#k="))
    expect(screen.page).to_have_url(re.compile("/screen$"))
    expect(words(screen)).to_contain_text("follows the teacher")

    # A student's arrival redraws the dialog while the server has yet to answer the switches.
    desk = lesson.desk()
    boxes = desk.locator(".room-rules input")
    expect(boxes).to_have_count(len(SWITCHES))
    clicked = [not one.is_checked() for one in boxes.all()]
    for one in boxes.all():
        one.click()
    host.until(lambda: switches.seen == SWITCHES)
    student = lesson.phone(**STILL)
    expect(desk.locator("#room-people li")).to_have_count(2)
    assert [one.is_checked() for one in boxes.all()] == clicked
    switches.release()
    explore = student.page.get_by_role("button", name="Explore", disabled=True)
    expect(explore).to_have_attribute("title", re.compile("locked exploring"))
    host.until(lambda: '"kind":"lock"' in "".join(lesson.frames[student.page]))

    # The lock keeps out newcomers, but not a student whose phone has slept.
    late = Stage(lesson.page(viewport=PHONE, **STILL))
    late.page.goto(f"/j/{lesson.code}")
    expect(words(late)).to_contain_text("locked this class")
    late.page.close()
    name = words(student).inner_text()
    student.page.goto("about:blank")
    expect(desk.locator("#room-people li").last).to_contain_text("not connected")
    student.page.goto(f"/j/{lesson.code}")
    expect(words(student)).to_have_text(name)

    remove = desk.locator("#room-people").get_by_role("button", name="Remove").first
    remove.click()
    expect(confirmation(teacher)).to_contain_text("unless you lock the class")
    accessible(teacher, "[role=alertdialog]")
    teacher.keyboard.press("Enter")  # the focus is on what changes nothing
    expect(confirmation(teacher)).to_have_count(0)
    expect(remove).to_be_focused()
    expect(desk.locator("#room-people li")).to_have_count(2)
    teacher.keyboard.press("Enter")
    confirm(teacher, "Remove ")
    expect(words(unruly)).to_contain_text(REMOVED)
    expect(desk.get_by_role("heading", name="Who has joined")).to_be_focused()
    unruly.page.reload()
    expect(words(unruly)).to_contain_text(REMOVED)
    expect(desk.locator("#room-people li")).to_have_count(1)

    # Time is short, so the teacher goes to the tour's task, solves it, and ends the class.
    teacher.keyboard.press("Escape")
    press(host, "Tour")
    teacher.get_by_role("button", name="Drop a message yourself").click()
    teacher.locator("#lesson-next", has_text="Show a solution").click()
    expect(host.rows()).to_have_attribute("data-changes", "drop:a~b.Ack")
    lesson.desk().get_by_role("button", name="Delete the class").click()
    expect(confirmation(teacher)).to_contain_text("1 person is sent out")
    confirm(teacher, "Delete the class")
    for stage in (student, host):
        expect(words(stage)).to_contain_text("This class is over")
    expect(screen.page.get_by_role("alert")).to_have_text("This class is over.")
    expect(screen.page.locator("#room-card")).to_be_hidden()
    student.page.reload()
    expect(student.page.get_by_role("alert")).to_contain_text("There is no class with this code")
    expect(student.page.get_by_label("Code of the class")).to_have_value(lesson.code)
    accessible(student.page)
