"""Challenges that depend on timing or on a traitor, and how their results are explained."""

import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.challenge import banner
from tests.support.browser.stage import Stage, promised

CALM: dict[str, Any] = {"reduced_motion": "reduce", "viewport": {"width": 1440, "height": 900}}
SPLIT_VOTE = "/raft/?n=3&seed=1#goal=split_vote"


@pytest.fixture
def page(person: Callable[..., Page]) -> Page:
    return person(**CALM)


def trigger_timeout(stage: Stage, server: str) -> None:
    stage.seize(server)
    stage.after(stage.menu.get_by_role("button", name="Trigger the election timeout now").click)


def test_following_the_hints_causes_a_split_vote(person: Callable[..., Page]):
    page = person(viewport=CALM["viewport"])
    stage = Stage(page).open(SPLIT_VOTE)
    challenge, said = banner(page)
    hints = challenge.get_by_role("list", name="Hints").get_by_role("listitem")
    for count in range(1, 5):
        challenge.get_by_role("button", name="Hint").click()
        expect(hints).to_have_count(count)
    instruction = r"select (S\d) and press “Trigger the election timeout now”"
    servers = re.findall(instruction, " ".join(hints.all_text_contents()))
    assert sorted(servers) == ["S1", "S2", "S3"]
    said.evaluate(
        """said => new MutationObserver(() => {
            if (said.textContent.startsWith("Solved")) window.solvedAt ??= scrubber.valueAsNumber;
        }).observe(said, { childList: true, characterData: true, subtree: true })"""
    )
    for server in servers:
        trigger_timeout(stage, server.lower())
    assert stage.changes() == [f"fire:s{number}.election@1" for number in (1, 2, 3)]
    expect(said).to_have_text("Solved with timing alone.")
    expect(said).to_be_visible()
    expect(challenge).to_contain_text("The votes in term 1 are 1 for S1, 1 for S2 and 1 for S3")
    properties = promised(stage.text()).report()["properties"]
    assert page.evaluate("solvedAt") > next(
        one["seq"] for one in properties if one["name"] == "split_vote"
    )


def test_a_failed_attempt_says_what_happened_and_which_action_had_no_effect(page: Page):
    stage = Stage(page).open(SPLIT_VOTE)
    challenge, said = banner(page)
    expect(said).to_have_text("")
    trigger_timeout(stage, "s1")
    stage.seek(stage.at() - 1)  # after a move of the playhead, no action shares the tick
    stage.seize("s2")
    expect(page.locator("#actions-when")).to_have_text("Takes effect at tick 2.")
    trigger_timeout(stage, "s2")
    expect(said).to_have_text("Not solved yet.")
    expect(challenge).to_contain_text("The run now ends like this: S1 leads term 1.")
    expect(challenge).to_contain_text("“The election timeout of S2 fires at tick 2” has no effect.")


def test_a_solution_names_the_lie_that_worked(page: Page):
    stage = Stage(page).open(
        "/pbft/?f=1&mutation=small-quorum&seed=2#goal=agreement&with=traitor.1"
    )
    stage.after(stage.switch("0").click)
    challenge, said = banner(page)
    expect(said).to_contain_text("Solved with 1 fault")
    expect(challenge).to_contain_text("Replica 0 is a traitor since tick 0. First lie: “PrePrepare")
