"""A seeded random user changes a run through the page's controls.

After every move the page must agree with the command line for the link in the address bar.
"""

import io
import json
import re
from contextlib import redirect_stdout
from functools import lru_cache
from itertools import filterfalse
from random import Random
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

import protocols
from protocols.__main__ import main
from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.common.values import plain
from tests.support.browser.stage import Stage, choose, unfold
from tests.support.seeds import seeded
from tests.support.world_states import WorldState, moments

CHANGES_PER_WALK = 30
CHANGES_PER_LIVE_WALK = 12
CHANGES_PER_SHORT_WALK = 8
MOVES_MAX = 300
SOAK_SEEDS = (1, 2)
NOTE_COMMANDS = """{
    const send = WebSocket.prototype.send;
    WebSocket.prototype.send = function (text) {
        const command = JSON.parse(text);
        if (!command.ping) window.lastCommand = command;
        send.call(this, text);
    };
}"""


@lru_cache(maxsize=4)
def expected_run(link: str) -> tuple[dict[str, Any], list[WorldState]]:
    """What `parley run LINK --format json` prints, and the state after each event."""
    with redirect_stdout(io.StringIO()) as output:
        assert main(["run", link, "--format", "json"]) in (0, 1)
    return json.loads(output.getvalue()), list(moments(protocols.parse(link)))


class RandomUser:
    """Each move does nothing if the page offers no control for it at that moment."""

    def __init__(self, stage: Stage, rng: Random) -> None:
        self.stage = stage
        self.page = stage.page
        self.rng = rng

    def pick(self, controls: Locator) -> Locator | None:
        count = controls.count()
        return controls.nth(self.rng.randrange(count)) if count else None

    def scrub(self) -> None:
        self.stage.seek(self.rng.randint(0, int(self.stage.scrubber.get_attribute("max") or 0)))

    def change_node(self) -> None:
        self.scrub()
        run, states = expected_run(self.stage.text())
        count = self.stage.at()
        nodes = states[count - 1].nodes if count else filterfalse(is_second_copy, run["nodes"])
        select_node(self.stage, self.rng.choice(list(nodes)))
        self.choose_action()

    def change_message(self) -> None:
        # Chosen from the run: which arrows are drawn depends on how far the diagram has scrolled.
        events = expected_run(self.stage.text())[0]["events"]
        if sends := [event for event in events if event["kind"] == "message-sent"]:
            send = self.rng.choice(sends)
            self.stage.seek(send["seq"] + 1)
            self.page.keyboard.press("m")
            self.page.locator(f'.mp-dot[data-name="{send["message"]}"]').press("Enter")
            self.choose_action()
            self.page.keyboard.press("m")

    def choose_action(self) -> None:
        button = self.pick(self.stage.menu.locator('button[data-action]:not([data-action="desk"])'))
        if button is None:
            return
        print("  ", button.get_attribute("data-action"))
        if button.locator(".menu-label").inner_text().endswith("…"):
            sets_sides = button.get_attribute("data-action").startswith("twin")
            button.press("Enter")
            form = self.stage.menu.locator("form")
            if sets_sides and (box := self.pick(form.get_by_role("checkbox"))):
                box.press("Space")
            for select in form.locator("select").all():
                select.select_option(index=self.rng.randrange(select.locator("option").count()))
            for ticks in form.locator("input[type=number][required]:visible").all():
                value = int(ticks.get_attribute("min") or 0) + self.rng.randrange(20)
                # A value that is already in force sends no command.
                ticks.fill(str(value + 1 if str(value) == ticks.input_value() else value))
            if not form.evaluate("form => form.checkValidity()"):  # a node apart from itself
                return
            button = form.locator("[type=submit]")
        self.submit(button)

    def remove_change(self) -> None:
        if button := self.pick(self.stage.rows().locator("[aria-label^=Remove]")):
            if self.page.locator("#other-changes").is_visible():
                unfold(self.page, "#other-changes")
            elif not button.is_visible():
                choose(self.page, "#changes-open")
            self.submit(button)

    def undo(self) -> None:
        if self.page.locator("#undo").is_enabled():
            self.submit(self.page.locator("#undo"))

    def undo_and_redo(self) -> None:
        if self.page.locator("#undo").is_enabled():
            link = self.stage.text()
            self.undo()
            self.page.locator("[data-menu=more-menu]").press("Enter")
            self.submit(self.page.locator("#redo"))
            assert self.stage.text() == link

    def send_request(self) -> None:
        if button := self.pick(self.page.locator("#usual-request[aria-disabled=false]:visible")):
            self.submit(button)

    def play_on(self) -> None:
        """Plays and pauses at the end of a live run, which extends it once."""
        if self.stage.last()["report"]["end"]["reason"] == "horizon":
            link, count = self.stage.text(), len(expected_run(self.stage.text())[0]["events"])
            self.stage.seek(count)
            self.page.locator("#play").evaluate("play => { play.click(); play.click(); }")
            self.stage.until(lambda: self.stage.text() != link)
            self.stage.settle()

    def reload(self) -> None:
        link, count = self.stage.text(), self.stage.at()
        self.stage.frames.clear()
        self.stage.socket = None
        self.page.reload()
        assert self.stage.settle().text() == link
        expect(self.stage.scrubber).to_have_value(str(count))

    def submit(self, button: Locator) -> None:
        """Presses a button that sends a command, and waits for the run that answers it."""
        stage, before = self.stage, len(self.stage.frames)

        def answers() -> list[dict[str, Any]]:
            return [one for one in stage.frames[before:] if "ack" in one or "refusal" in one]

        def has_arrived(command: dict[str, Any]) -> bool:
            if "extend" in command:
                return stage.last().get("until", 0) >= command["extend"]
            acks = (one["ack"] for one in answers() if one["ack"]["id"] == command["id"])
            return any(one["revision"] <= stage.revision() for one in acks)

        button.press("Enter")
        stage.until(answers)
        assert "ack" in answers()[0], f"the server refused what the page offered: {answers()}"
        # To show the consequence, the page may extend the run and add a request.
        answered = None
        while answered != (sent := self.page.evaluate("lastCommand")):
            stage.until(lambda: has_arrived(sent))
            stage.settle().until(lambda: stage.place()[0] == stage.text())
            answered = sent


def select_node(stage: Stage, node: str) -> None:
    head = stage.page.locator(f':is(.dg-node, .dg-copy)[data-id="{node}"]').first
    head.press("Enter")
    expect(head).to_have_attribute("data-chosen", "true")


def check_page(stage: Stage, rng: Random) -> None:
    """Checks the address, the faults, the broken properties, all heads and one node's panel."""
    page = stage.page
    stage.until(lambda: stage.place()[0] == stage.text())
    run, states = expected_run(stage.place()[0])
    count = stage.at()
    expect(page).to_have_url(re.compile(f"#e={count}&b={run['digest'][:8]}"))
    assert stage.scrubber.get_attribute("max") == str(len(run["events"]))
    assert sorted(stage.listed()) == run["do"]
    assert page.locator(".toast-bad, #fault:visible").all_text_contents() == []
    violated = [one for one in run["properties"] if one["status"] == "violated"]
    if protocols.parse(stage.text()).live:  # a repair may still reach a liveness property
        violated = [one for one in violated if one["type"] == "safety"]
    broken = [one["title"] for one in violated if one["seq"] < count]
    assert page.locator(".property.broken .property-name").all_text_contents() == broken
    if count > 0:
        nodes = states[count - 1].nodes
        crashes = (one for one in run["events"][:count] if one["kind"] == "node-crashed")
        faults = {one["node"]: one.get("fault") for one in crashes}
        expect(page.locator(".dg-node .dg-status")).to_contain_text(
            [
                status_word(node, faults.get(name))
                for name, node in nodes.items()
                if not is_second_copy(name)
            ]
        )
        node = rng.choice(list(nodes))
        select_node(stage, node)
        ended = run["events"][count - 1]["kind"] == "run-ended"
        role = protocols.parse(stage.text()).protocol.places[node].seat.role
        check_panel(page.locator("#node"), nodes[node], role.fields, ended=ended)
    page.keyboard.press("Escape")


def status_word(node: dict[str, Any], last_fault: str | None) -> str:
    if not node["up"]:
        return "no power" if last_fault == "powerloss" else "down"
    if node["traitor"] is not None:
        return "traitor"
    if node["paused"]:
        return "paused"
    return node["status"][0] if node["status"] else "up"


def check_panel(panel: Locator, node: dict[str, Any], fields: tuple, *, ended: bool) -> None:
    text = panel.inner_text()
    assert ("It has not started yet" in text) == (not node["started"])
    due = sorted(map(int, re.findall(r"fires at tick (\d+)", text)))
    assert due == ([] if ended else sorted(node["timers"].values()))
    rows = panel.locator(".state tr").evaluate_all(
        "rows => rows.map(row => [...row.cells].map(cell => cell.firstChild?.nodeValue ?? ''))"
    )
    table = {name.replace(" ", "_"): value for name, value in rows}
    drawn = panel.locator("[data-field]").evaluate_all("all => all.map(one => one.dataset.field)")
    # A flushed value is a remark beside its field, and an added field appears when it changes.
    optional = {
        one.name
        for one in fields
        if one.flushed_of or (one.added and node["fields"].get(one.name) == plain(one.default))
    }
    assert set(node["fields"]) - optional <= {*table, *drawn} <= set(node["fields"])
    for name, shown in table.items():
        if type(node["fields"][name]) in (int, str):
            assert shown == str(node["fields"][name]), name


def walk(page: Page, slug: str, seed: int, changes_max: int, *, live: bool = False) -> None:
    """Prints each move with its link, which pytest shows if the walk fails."""
    rng = seeded(f"{slug} {seed}")
    page.emulate_media(reduced_motion="reduce")
    page.add_init_script(NOTE_COMMANDS)
    about = protocols.describe(slug)
    start = about["free_play"] if live else rng.choice(about["presets"])["query"]
    stage = Stage(page).open(f"/{start}")
    user = RandomUser(stage, rng)
    edits = [user.change_node] * 6 + [user.change_message] * 4 + [user.remove_change]
    moves = [*edits, user.undo, user.undo_and_redo, user.scrub, user.reload]
    if live:
        moves += [user.send_request, user.play_on] * 2
    stage.seek(1)
    check_page(stage, rng)
    changes = 0
    for _ in range(MOVES_MAX // len(moves)):
        for move in rng.sample(moves, len(moves)):
            link = stage.text()
            print(move.__name__, page.url)
            move()
            check_page(stage, rng)
            changes += move in edits and stage.text() != link
            if changes == changes_max:
                return
    pytest.fail(f"only {changes} changes in {MOVES_MAX} moves")


@pytest.mark.timeout(600)
def test_the_page_agrees_with_the_command_line_during_a_random_walk(page: Page):
    walk(page, "raft", 0, CHANGES_PER_SHORT_WALK)


def test_the_page_agrees_with_the_command_line_in_free_play(page: Page):
    walk(page, "raft", 0, CHANGES_PER_SHORT_WALK, live=True)


@pytest.mark.long_soak
@pytest.mark.parametrize("live", [False, True])
@pytest.mark.parametrize("seed", SOAK_SEEDS)
@pytest.mark.parametrize("slug", protocols.catalogue())
def test_the_page_agrees_with_the_command_line_in_every_protocol(
    page: Page, slug: str, seed: int, live: bool
):
    walk(page, slug, seed, CHANGES_PER_LIVE_WALK if live else CHANGES_PER_WALK, live=live)
