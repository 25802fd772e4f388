"""Guided tours, with the controls that a reader has."""

import re
from urllib.parse import parse_qsl

import pytest
from playwright.sync_api import Locator, Page, expect

from protocols.teaching.lessons.shapes import LessonMoment, LessonQuestion, LessonTask
from protocols.teaching.lessons.spans import plain_text
from protocols.teaching.lessons.tasks import solution_steps
from tests.support.browser.stage import Stage, promised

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
