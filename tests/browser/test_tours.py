"""Guided tours and own lessons, with the controls that a reader has."""

import re
from collections.abc import Callable
from urllib.parse import parse_qsl

import pytest
from playwright.sync_api import Locator, Page, expect

from playground.features.pages.tour_list import TOURS, tour_markdown
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.shapes import LessonMoment, LessonQuestion, LessonTask
from protocols.teaching.lessons.spans import plain_text
from protocols.teaching.lessons.tasks import solution_steps
from tests.browser.conftest import Watch
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose, promised
from tests.support.browser.wire import Wire
from tests.support.variants import in_soak

IN_CHECK = ("atomic-commit", "byzantine-generals", "failure-etcd-broken-link", "raft-election")
CONTROLS = (
    ":is(button, input, select, summary, .bar a):not(.tour-option, :disabled, .dg-part):visible"
    ":not(.skip, .visually-hidden)"  # these appear only with the keyboard's focus
    ":not(.node-switch)"  # a head counts once, also where a task needs its switch Traitor
)
CONTROLS_MAX = 15
RECORD_ANNOUNCED = """() => {
    window.announced = [];
    for (const region of document.querySelectorAll("#tour-panel :is([aria-live], [role=status])")) {
        new MutationObserver((changes) => {
            for (const { addedNodes } of changes) if (addedNodes.length) announced.push(region.id);
        }).observe(region, { childList: true });
    }
}"""
LESSON = """# Généraux

## Two losses

[Drop two orders.](/two-generals/?r=1&k=2#goal=agreement&with=drop.2)

<!-- Only for the teacher. -->

## Another protocol

[Three servers](/raft/?n=3#e=6) need [a voting rule](/exercises/raft-vote/).
"""


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def click_in_sight(control: Locator) -> None:
    """A plain click would first scroll to the control, which a reader may not think of."""
    expect(control).to_be_in_viewport(ratio=0.9)
    control.click()


def expect_moment(page: Page, moment: LessonMoment) -> None:
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    slider = page.locator("#scrubber")
    expect(slider).to_have_attribute("max", str(len(promised(moment["scenario"]).events)))
    if moment["count"] is not None:
        expect(slider).to_have_value(str(moment["count"]))


def predict(page: Page, question: LessonQuestion, *, wrong_first: bool) -> None:
    reply, options, right = page.locator("#tour-reply"), question["options"], question["right"]
    expect(page.locator("#diagram")).to_have_attribute("data-spoilers", "hidden")
    if not page.locator("body[data-sees]").count():  # a node's view has two sentences of its own
        expect(page.locator("#narrated")).to_have_text(re.compile("^$|Press Play"))  # no situation
    expect(page.locator("#way-out")).to_be_hidden()
    expect(page.locator("#newest-fault, .account-link")).to_have_count(0)
    expect(page.locator("#diagram :is(.dg-arrow, .dg-mark)[data-stage=future]")).to_have_count(0)
    wrong = (right + 1) % len(options)
    choices = [wrong, right] if wrong_first else [right, wrong]
    expect(reply).to_be_empty()
    for choice in choices:
        page.locator(".tour-option").nth(choice).click()
        expect(reply).to_contain_text("That is right." if choice == right else "is not correct")
        expect(reply).to_contain_text(plain_text(options[choice]["reply"]))
        if outcome := options[choice]["moment"] or question["outcome"]:
            expect_moment(page, outcome)


def intervene(stage: Stage, intervention: str) -> None:
    match re.split("[:@]", intervention):
        case ["drop", message]:
            act_on_message(stage, message, "drop")
        case ["crash", _, message] if "~" in message:
            act_on_message(stage, message, "crash-after")
        case ["crash" | "powerloss" | "recover" as action, node, _]:
            stage.seize(node)
            # Until the last change has arrived, a sentence may say that this is not possible.
            click_in_sight(stage.menu.locator(f'button[data-action="{action}"]'))
        case ["cut", sides, _]:
            cut(stage, sides)
        case ["clock", node, speed, _]:
            choose_for_node(stage, node, "clock", speed)
        case ["request", node, name, *argument, _]:
            choose_for_node(stage, node, f"request-{name}", "".join(argument).partition("=")[2])
        case ["delay", message, ticks]:
            act_on_message(stage, message, "delay")
            stage.menu.get_by_label("Extra delay in ticks").fill(ticks)
            stage.page.keyboard.press("Enter")
        case ["fire", timer, _]:
            stage.seize(timer.split(".")[0])
            click_in_sight(stage.action(f"fire-{timer}"))
        case ["traitor" | "twin", node, *_]:
            heads = stage.page.locator("#diagram .dg-node").all()
            position = [head.get_attribute("data-id") for head in heads].index(node)
            click_in_sight(stage.page.get_by_role("switch", name="Traitor").nth(position))
        case _:
            pytest.fail(f"Add the clicks for {intervention} to this test.")


def choose_for_node(stage: Stage, node: str, action: str, option: str) -> None:
    """`option` is empty for an action without a form."""
    stage.seize(node)
    if action == "request-call":  # the option is another node
        click_in_sight(stage.head(option))
        return
    click_in_sight(stage.action(action))
    if option:
        stage.menu.locator("select").first.select_option(option)
        stage.menu.locator("[type=submit]").click()


def cut(stage: Stage, sides: str) -> None:
    """One link, or a partition whose button the step offers."""
    if "," in sides:
        click_in_sight(stage.page.locator(".dg-part[data-offered]"))
    else:
        arrows = stage.page.locator(f'.dg-arrow[data-name^="{sides.replace("/", "~")}."]')
        arrows.first.press("Enter")
        click_in_sight(stage.action("cut"))


def act_on_message(stage: Stage, message: str, action: str) -> None:
    stage.arrow(message).press("Enter")
    click_in_sight(stage.action(action))


def solve(page: Page, task: LessonTask) -> None:
    if task["button"]:
        click_in_sight(page.locator("#tour-activity").get_by_role("button", name=task["button"]))
    solution = solution_steps(task["link"])[-1]["moment"]["scenario"]
    is_request = task["button"] and not task["parameters"]
    for key, value in [] if is_request else parse_qsl(solution):
        if key == "do" and (key, value) not in parse_qsl(task["start"]["scenario"]):
            intervene(Stage(page), value)
    expect(page.locator("#tour-reply").get_by_text("Solved.")).to_be_visible()


@pytest.mark.parametrize(
    "name",
    [
        "two-generals",
        *in_soak(*(one for one in TOURS if one != "two-generals")),
    ],
)
def test_a_reader_takes_a_tour(person: Callable[..., Page], name: str) -> None:
    lesson = read_lesson(tour_markdown(name))["lesson"]
    page = person(reduced_motion="reduce")
    page.goto("/learn/#failures")
    page.locator(f"[data-tour={name}]").get_by_role("link").click()
    for number, step in enumerate(lesson["steps"], 1):
        expect(page).to_have_url(f"/learn/{name}/{number}")
        expect(page.locator("#tour-heading")).to_have_text(step["title"])
        expect_moment(page, step["moment"])
        assert page.locator(CONTROLS).count() <= CONTROLS_MAX
        for hint in step["hints"]:
            page.get_by_role("button", name="hint").click()
            expect(page.locator("#tour-activity")).to_contain_text(plain_text(hint))
        if step["question"]:
            predict(page, step["question"], wrong_first=number % 2 == 0)
        if step["task"]:
            solve(page, step["task"])
        page.locator("#tour-next").click()
    following = TOURS[(TOURS.index(name) + 1) % len(TOURS)]
    expect(page).to_have_url("/learn/#failures" if name == TOURS[-1] else f"/learn/{following}/1")
    page.goto("/learn/")
    expect(page.locator(f"[data-tour={name}]")).to_contain_text("Done")
    expect(page.locator("[data-offered]")).to_have_attribute("data-tour", following)


@pytest.mark.parametrize(
    "name", [*IN_CHECK, *in_soak(*(one for one in TOURS if one not in IN_CHECK))]
)
def test_every_task_is_solved_with_the_controls(page: Page, name: str) -> None:
    """Each action is made at the moment that the page shows, and the page plays as it likes."""
    steps = enumerate(read_lesson(tour_markdown(name))["lesson"]["steps"], 1)
    tasks = {number: step["task"] for number, step in steps if step["task"]}
    assert tasks
    for number, task in tasks.items():
        page.goto(f"/learn/{name}/{number}")
        expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
        solve(page, task)


def test_a_step_has_one_panel_and_a_button_for_its_fix(
    person: Callable[..., Page], accessible: Callable[..., None]
) -> None:
    page = person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    stage = Stage(page).open("/learn/failure-kafka-kip-101/4")
    diagram, panel = (page.locator(one).bounding_box() for one in ("#diagram", "#side-panel"))
    assert diagram["width"] + panel["width"] == pytest.approx(1366, abs=1)
    expect(page.locator("#side-panel .state-view > svg")).to_be_in_viewport(ratio=0.99)
    expect(page.locator("#situation")).to_contain_text("Broken")
    accessible(page)
    press(page, "Apply the fix of KIP-101")
    expect(page.locator("#tour-reply")).to_contain_text("Solved.")
    expect(page.locator("#situation")).not_to_contain_text("Broken")
    expect(stage.ghosts()).to_have_count(0)
    press(page, "Start the task again")
    expect(page.locator("#tour-apply")).to_be_visible()
    stage.head("b1").click()
    expect(page.locator("#tour-text")).to_be_in_viewport()
    expect(stage.action("recover")).to_have_count(0)
    choose(page, "#all-controls")
    expect(stage.action("recover")).to_be_visible()
    expect(page.locator("#parameters-open")).to_be_visible()


def test_a_step_chooses_its_view_and_its_arrows(page: Page) -> None:
    """The tour names neither, like a file from an earlier release."""
    run = "/raft-kv/?do=request:s1:campaign@2&until=30"
    lesson = f"""# Lesson
## No client acts
[S1 leads.]({run})
## Heartbeats
S1 sends heartbeats. Watch “Does one order explain all answers?”.
## A comparison
[Two runs]({run}&do=crash:s1@3#vs=do=request:s1:campaign@2%26until=30)
"""
    views = page.locator("#side-panel .state-view")
    heartbeats = page.locator('.dg-arrow[data-weight="quiet"]')
    page.goto("/teach/")
    page.set_input_files("#own-file", {"name": "a.md", "mimeType": "", "buffer": lesson.encode()})
    expect(views).to_have_attribute("data-view", "log_entries")
    expect(page.get_by_text("hidden.")).to_be_visible()
    expect(heartbeats).to_have_count(0)
    press(page, "Next")
    expect(views).to_have_attribute("data-view", "operations")
    expect(heartbeats.first).to_be_attached()
    press(page, "Next")
    expect(Stage(page).ghosts().first).to_be_attached()


@pytest.mark.soak
def test_a_phone_shows_the_situation_the_button_and_the_view(
    person: Callable[..., Page], accessible: Callable[..., None]
) -> None:
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, reduced_motion="reduce")
    page.goto("/embed/learn/failure-kafka-kip-101/4")
    expect(page.locator("#situation")).to_contain_text("Broken")
    expect(page.locator("#situation")).to_be_in_viewport()
    expect(page.locator("#tour-apply")).to_be_in_viewport(ratio=0.99)
    page.goto("/embed/learn/raft-log/9")
    for part in (".state-view > svg", ".tour-options"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
    press(page, "Nobody")
    expect(page.locator(".tour-option[aria-pressed=true]")).to_contain_text("Wrong")
    expect(page.locator("#tour-reply")).to_be_in_viewport(ratio=0.99)
    click_in_sight(page.locator("#view-toggle"))
    expect(page.locator("#diagram")).to_be_visible()
    accessible(page)

    page.set_viewport_size({"width": 320, "height": 256})  # a laptop at 400 %
    press(page, "Next")
    for part in ("#tour-title", "#tour-heading", "#tour-next"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.documentElement.scrollWidth") <= 320


def test_a_button_in_the_text_plays_the_run(page: Page) -> None:
    page.goto("/learn/two-generals/1")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    page.get_by_role("link", name="Let the run play").click()
    expect(page.locator("#play")).to_contain_text("Pause")
    expect(page.locator("#scrubber")).to_have_value("19")


def test_a_phone_shows_what_a_step_refers_to(person: Callable[..., Page]) -> None:
    page = person(viewport={"width": 390, "height": 780}, has_touch=True, reduced_motion="reduce")
    stage, scroller = Stage(page), page.locator("#tour-scroll")
    stage.open("/learn/event-driven/3")
    expect(scroller).to_have_attribute("data-more-options", "")
    scroller.evaluate("(element) => element.scrollTo(0, element.scrollHeight)")
    expect(scroller).not_to_have_attribute("data-more-options", "")

    page.set_viewport_size({"width": 390, "height": 640})  # too low for the whole run
    stage.open("/learn/event-driven/6")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    link = page.locator("#tour-text").get_by_role("link", name="Ack")
    arrow = stage.arrow(link.get_attribute("href").removeprefix("#"))
    expect(arrow).not_to_be_in_viewport(ratio=0.99)
    link.click()
    expect(arrow).to_be_in_viewport(ratio=0.99)

    page.set_viewport_size({"width": 390, "height": 780})
    stage.open("/learn/gossip/2")
    press(page, "Show a hint")
    intervene(stage, "request:0:call:to=2@3")
    expect(page.get_by_text("Not solved yet")).to_be_in_viewport()
    expect(page.locator("#tour-text")).to_be_in_viewport(ratio=0.99)
    expect(page.get_by_role("button", name="Another hint")).to_be_in_viewport(ratio=0.99)


def test_playing_a_live_run_is_no_change_of_the_task(page: Page) -> None:
    stage = Stage(page).open("/learn/failure-etcd-broken-link/3")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    start = stage.text()
    stage.seek(len(promised(start).events) - 1)
    page.locator("#play").click()
    stage.until(lambda: stage.text() != start)
    page.locator("#play").click()
    expect(page.locator("#tour-return")).to_be_empty()
    expect(page.locator("#tour-reply")).to_be_empty()
    stage.page.locator('.dg-arrow[data-name^="s1~s3."]').last.press("Enter")
    click_in_sight(stage.action("cut"))
    page.locator("#play").click()
    expect(page.locator("#tour-reply").get_by_text("Solved.")).to_be_visible()


def test_an_unsolved_task_shows_the_effect_of_an_action(person: Callable[..., Page]) -> None:
    stage = Stage(person(reduced_motion="reduce"))
    stage.page.goto("/learn/failure-nats-fsync/3")
    expect(stage.page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    intervene(stage, "powerloss:s2@13")
    expect(stage.head("s2")).to_have_attribute("data-status", "down")


def test_a_late_run_does_not_hide_the_actions_of_the_next_selection(page: Page) -> None:
    wire, stage = Wire(page), Stage(page)
    page.goto("/learn/failure-nats-fsync/3")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    wire.hold(also_new=True)
    intervene(stage, "powerloss:s2@13")
    stage.seize("s2")
    wire.release()
    expect(page.locator("#tour-reply")).to_contain_text("Not solved yet")
    click_in_sight(stage.action("recover"))
    expect(page.locator("#tour-reply").get_by_text("Solved.")).to_be_visible()


def test_a_reader_keeps_the_place_and_own_changes(page: Page) -> None:
    stage = Stage(page).open("/learn/two-generals/1")
    expect(stage.head("a")).to_have_attribute("data-named", "")
    expect(stage.arrow("a~b.Attack")).to_have_attribute("data-named", "")
    intervene(stage, "drop:a~b.Attack")
    expect(page.locator("#tour-return")).to_have_text("Back to step 1")
    page.reload()
    press(page, "Back to step 1")
    expect(stage.arrow("a~b.Attack")).to_have_attribute("data-fate", "delivered")
    page.evaluate(RECORD_ANNOUNCED)
    page.keyboard.press("PageDown")
    page.keyboard.press("PageDown")
    expect(page.locator("#tour-reply")).to_contain_text("The answer is “Ack 2”")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    parts = ("place", "heading", "text", "question", "reply")
    assert page.evaluate("announced") == [f"tour-{part}" for part in parts]
    page.go_back()
    press(page, "Show my changes")
    expect(stage.arrow("a~b.Attack")).to_have_attribute("data-fate", "dropped")
    page.go_forward()
    expect(page).to_have_title("Two generals: No certainty over a lossy link, step 2 · Parley")
    page.goto("/learn/")
    expect(page.locator("[data-tour=two-generals]")).to_contain_text("Continue · 2 of 10")
    page.goto("/two-generals/")
    expect(page.locator("#diagram")).to_have_attribute("data-spoilers", "shown")


@pytest.mark.soak
def test_next_and_back_never_wait_for_a_run_or_an_animation(page: Page) -> None:
    steps = read_lesson(tour_markdown("raft-election"))["lesson"]["steps"]
    Stage(page).open("/learn/raft-election/4")
    for key in ["PageDown"] * 4 + ["PageUp", "PageUp", "PageDown", "PageDown"]:
        page.keyboard.press(key)
    expect_moment(page, steps[5]["moment"])
    page.keyboard.press("PageDown")
    expect_moment(page, steps[5]["question"]["outcome"])
    expect(page.locator("#play")).not_to_contain_text("Pause")
    expect_moment(page, steps[5]["question"]["outcome"])
    expect(page.locator("#tour-return")).to_be_empty()
    expect(page.locator("#undo")).to_be_disabled()


def test_a_teacher_corrects_a_file_and_tries_it(page: Page, watch: Watch) -> None:
    watch.allow("status of 4")
    mistaken = LESSON.replace("n=3", "n=300")
    content = mistaken.replace("\n", "\r\n").encode("utf-16")
    page.goto("/teach/")
    page.set_input_files("#own-file", {"name": "a.md", "mimeType": "", "buffer": content})
    press(page, "Line 11")
    field = page.get_by_label("The tour in Markdown")
    expect(field).to_have_value(mistaken)
    field.fill(LESSON)
    press(page, "Try the tour")
    expect(page.locator("#tour-heading")).to_have_text("Two losses")
    for change in (1, 2):
        press(page, "Show solution" if change == 1 else "Next")
        expect(page.locator("#tour-reply")).to_contain_text(f"change {change} of 2")
        expect(page.locator(".dg-arrow[data-fate=dropped]")).to_have_count(change)
    press(page, "Next")
    expect(page.locator(".dg-node")).to_have_count(3)
    with page.expect_download() as download:
        choose(page, "#tour-download")
    assert download.value.path().read_text() == LESSON

    student = page.context.new_page()
    student.goto(re.sub(r"\d\?protocol=raft", "", page.url))
    without_note = re.sub("<!--.*-->", "", LESSON)
    expect(student.get_by_label("The tour in Markdown")).to_have_value(without_note)
    student.evaluate("localStorage.setItem('parley.exercise.raft-vote.solved', '1')")
    expect(page.locator("#tour-reply")).to_have_text("Solved.")


@pytest.mark.soak
def test_moments_become_a_lesson(page: Page, accessible: Callable[..., None]) -> None:
    for link in ("/two-generals/?r=3&do=drop:a~b.Ack#e=14&vs=r=3", "/raft/?n=3#e=10"):
        Stage(page).open(link)
        open_share(page).locator("#add-moment").click()
        press(page, "Check")
    expect(page.get_by_text("No mistakes in 2 steps.")).to_be_visible()
    accessible(page)
    press(page, "Copy the link for students")
    page.goto(page.get_by_label("Link for students").input_value())
    expect(page.locator("#scrubber")).to_have_value("14")
    expect(page.locator(".dg-ghost")).to_have_count(1)
    accessible(page)
    choose(page, "#tour-teach")
    expect(page).to_have_url(re.compile("/room/.*/host"))
    expect(page.locator("#lesson-title")).to_have_text("My tour")


def test_the_focus_follows_a_tour_to_another_protocol(page: Page) -> None:
    page.goto("/learn/atomic-commit/6")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    expect(page.locator("#tour-heading")).not_to_be_focused()
    with page.expect_event("load"):
        page.locator("#tour-back").press("Enter")
    expect(page.locator("#tour-heading")).to_be_focused()
