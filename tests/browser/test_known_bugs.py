"""What the search finds opens on the stage by its link, and breaks there at the same event."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from benchmarks.known_bugs import faults_of
from benchmarks.support.bugs import BUGS
from protocols import find, parse
from protocols.search.analysis.shortest_violation import explained
from tests.support.browser.stage import Stage, unfold

STATES = 20_000


@pytest.mark.parametrize("stride", [8, pytest.param(1, marks=pytest.mark.soak)])
def test_known_bugs_are_red_on_the_stage(stride: int, person: Callable[..., Page]) -> None:
    stage = Stage(person(reduced_motion="reduce"))
    for bug in [bug for bug in BUGS if bug.fewest][::stride]:
        faults = faults_of(bug.faults)
        bounds = {"properties": (bug.breaks,), "states_max": STATES, "prove": False}
        *_, came = find(parse(bug.text), faults, **bounds)
        told = came.found and explained(came.found, lambda: False)
        assert told, bug.name
        last = told["told"][-1]
        stage.open(f"/{told['scenario']}")
        stage.seek(last["seq"])
        before = stage.page.locator(".property.broken").count()
        stage.seek(last["seq"] + 1)
        expect(stage.page.locator(".property.broken"), bug.name).to_have_count(before + 1)
        unfold(stage.page, "#properties-fold")
        stage.page.locator(f'[data-key="property {bug.breaks}"]').click()
        reason = last["text"].partition(" This violates")[0]
        expect(stage.page.locator("#selected"), bug.name).to_contain_text(reason)
