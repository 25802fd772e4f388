"""Two teachers, a projector and two phones on slow connections that fail now and then.

Nobody waits for an answer. Afterwards all screens are alike, and the log has each action once.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from random import Random
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Locator, expect

from playground.features.rooms.model.state import RoomChange
from tests.browser.conftest import Watch
from tests.support.browser.double_click import double_click
from tests.support.browser.lesson import PHONE, Profile, at, begin, cohost_path, words
from tests.support.browser.own_question import press
from tests.support.browser.slow_connection import SlowConnection, slow_connection
from tests.support.browser.stage import Stage
from tests.support.rooms.captioned_run import FIGURE_8, STEPS
from tests.support.rooms.stored_log import Log, log_of
from tests.support.seeds import has_reached, seeded
from tests.support.serving import Site

STILL = {"reduced_motion": "reduce"}
ROUND_TRIP_S = 0.3
OUTAGE_S = 0.5
KEY_GAP_MS = 220
"""longer than a page collects moves, and shorter than the round trip"""
PHASES = {"Close the vote and discuss": "discuss", "Vote again": "vote2", "Reveal": "reveal"}


def card(stage: Stage) -> Locator:
    return stage.page.locator("#watch-card")


def button(stage: Stage, name: str) -> Locator:
    return stage.page.get_by_role("button", name=name, exact=True)


@dataclass
class ImpatientClass:
    """`stages` has the teacher, the co-teacher, the projector and the phones, each with a relay."""

    site: Site
    code: str
    stages: list[Stage]
    relays: list[SlowConnection]
    random: Random
    counts: Counter[str] = field(default_factory=Counter)

    @property
    def log(self) -> Log:
        return log_of(self.site.more["DATABASE_URL"], self.code)

    @contextmanager
    def logging(self, *kinds: str) -> Iterator[list[RoomChange]]:
        """The block adds exactly these changes to the log, and afterwards all screens agree."""
        before = len(self.log.changes)
        added: list[RoomChange] = []
        yield added
        self.stages[0].until(lambda: len(self.log.changes) >= before + len(kinds))
        self.expect_alike()
        added += self.log.changes[before:]
        assert [one.kind for one in added] == [*kinds], added

    def expect_alike(self) -> None:
        state = self.log.state
        for stage in self.stages:
            expect(words(stage)).not_to_contain_text("connection")
            at(stage, state.playhead.count)
            if state.playhead.caption:
                expect(card(stage)).to_contain_text(f"Step {state.playhead.caption} of")
            else:
                expect(card(stage)).to_be_hidden()
            expect(stage.page.locator(".toast-bad")).to_have_count(0)
        self.stages[0].page.wait_for_timeout(1_000 * ROUND_TRIP_S)  # for an echo to reach the log

    def cut_one(self) -> None:
        self.random.choice(self.relays).cut(OUTAGE_S)
        self.counts["outages"] += 1

    def press_keys(self, presses: list[tuple[Stage, str]], gap_ms: int) -> None:
        """An action overlaps if the projector has yet to show the one before."""
        for number, (teacher, key) in enumerate(presses):
            last, projected = card(presses[number - 1][0]), card(self.stages[2])
            if gap_ms and number and self.step_of(last) != self.step_of(projected):
                self.counts["overlaps"] += 1
            teacher.page.keyboard.press(key)
            teacher.page.wait_for_timeout(gap_ms)

    @staticmethod
    def step_of(shown: Locator) -> str:
        return (shown.text_content() or "").partition(" of ")[0]

    def open_steps(self, teacher: Stage) -> None:
        teacher.page.get_by_role("tab").first.click()
        with self.logging("playhead"):
            press(teacher, "Explain step by step")

    def step(self, teacher: Stage, *, with_outage: bool) -> None:
        first = self.log.state.playhead.caption or 0
        by, key = (1, "ArrowRight") if first + 3 <= len(STEPS) else (-1, "ArrowLeft")
        card(teacher).locator(".watch-text").focus()
        with self.logging(*["playhead"] * 3) as added:
            if with_outage:
                self.cut_one()
            self.press_keys([(teacher, key)] * 3, KEY_GAP_MS)
        assert [one.body["caption"] for one in added] == [first + by * n for n in (1, 2, 3)]
        assert len({one.actor for one in added}) == 1

    def step_apart(self) -> None:
        """Both teachers act before either hears of the other. The later one in the log wins."""
        teachers = self.random.sample(self.stages[:2], 2)
        if not 1 < (self.log.state.playhead.caption or 0) < len(STEPS):
            return
        for teacher in teachers:
            card(teacher).locator(".watch-text").focus()
        with self.logging("playhead", "playhead"):
            for relay in self.relays[:2]:
                relay.cut()
            self.press_keys([*zip(teachers, ("ArrowRight", "ArrowLeft"), strict=True)], 0)
            teachers[0].page.wait_for_timeout(KEY_GAP_MS)
            for relay in self.relays[:2]:
                relay.restore()
        self.counts["conflicts"] += 1

    def ask(self, teacher: Stage) -> None:
        """Each button from the question to its reveal gets a double click."""
        with self.logging("ask", "phase", "phase", "reveal"):
            double_click(button(teacher, "Ask a question"))
            double_click(teacher.page.locator("#ask-desk .idea-best button"))
            for name, phase in PHASES.items():
                if phase != "vote2":
                    self.vote(teacher)
                if phase == "vote2":
                    self.cut_one()
                double_click(button(teacher, name))
                for stage in self.stages:
                    expect(stage.page.locator("body")).to_have_attribute("data-question", phase)
        question = self.log.state.question
        assert question
        assert [sum(votes) for votes in question.rounds] == [2, 2]
        with self.logging("phase"):
            double_click(button(teacher, "Done"))

    def vote(self, teacher: Stage) -> None:
        for phone in self.stages[3:]:
            double_click(phone.page.locator("#question label").nth(self.random.randrange(2)))
        expect(teacher.page.locator("#question")).to_contain_text("2 of 2 have voted")


@contextmanager
def impatient_class(
    profile: Profile, site: Site, watch: Watch, seed: int
) -> Iterator[ImpatientClass]:
    lesson = begin(profile, FIGURE_8, **STILL)
    host = lesson.host.page
    secret = host.evaluate("JSON.parse(localStorage['parley.rooms'])[0].secret")
    projector = urlsplit(host.locator("#room-screen").get_attribute("href") or "")
    paths = [f"/room/{lesson.code}/host#k={secret}", cohost_path(lesson)]
    paths += [f"{projector.path}#{projector.fragment}", *[f"/j/{lesson.code}"] * 2]
    pages = [host, *(lesson.page(**STILL) for _ in range(2))]
    pages += [lesson.page(viewport=PHONE, **STILL) for _ in range(2)]
    with ExitStack() as stack:
        relays = [stack.enter_context(slow_connection(site.url, watch, 0)) for _ in pages]
        stages = [Stage(page) for page in pages]
        for stage, relay, path in zip(stages, relays, paths, strict=True):
            stage.page.goto(relay.url + path)
            expect(words(stage)).to_contain_text(("nobody", "follow")[stage.page not in pages[:2]])
        everybody = ImpatientClass(site, lesson.code, stages, relays, seeded(seed))
        everybody.open_steps(stages[0])  # scripts that an outage interrupts are not loaded again
        for relay in relays:
            relay.round_trip_s = ROUND_TRIP_S
        yield everybody
        for page in pages:
            page.goto("about:blank")


@pytest.mark.parametrize(
    ("seed", "rounds"),
    [(1, 1), *(pytest.param(seed, 4, marks=pytest.mark.long_soak) for seed in (2, 3))],
)
def test_all_screens_end_alike_and_each_action_is_logged_once(
    profile: Profile, site: Site, watch: Watch, seed: int, rounds: int
):
    with impatient_class(profile, site, watch, seed) as everybody:
        for number in range(rounds):
            first, second = everybody.random.sample(everybody.stages[:2], 2)
            if number:
                everybody.open_steps(first)
            everybody.step(first, with_outage=False)
            everybody.step_apart()
            everybody.step(second, with_outage=True)
            everybody.ask(first)
    assert has_reached(everybody.counts["overlaps"] >= rounds)
    assert everybody.counts["outages"] == 2 * rounds
    assert has_reached(everybody.counts["conflicts"] >= 1)
