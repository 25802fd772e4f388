"""The small diagram on the front page shows how its run begins."""

from __future__ import annotations

import pytest

from playground.pages.catalogue.miniature import HEIGHT_PX, WIDTH_PX, miniature
from protocols import Run, Scenario, catalogue, describe, parse, preset


def drawn(scenario: Scenario) -> dict:
    run = Run(scenario)
    run.finish()
    return miniature(run)


@pytest.mark.parametrize("slug", catalogue())
def test_the_arrows_of_a_first_preset_fit(slug: str) -> None:
    arrows = drawn(parse(describe(slug)["presets"][0]["query"]))["arrows"]
    points = [arrow[key] for arrow in arrows for key in ("start", "end", "label_at")]
    assert points
    assert all(0 <= x <= WIDTH_PX and 0 <= y <= HEIGHT_PX for x, y in points)


def test_it_shows_labels_dropped_messages_and_crashes() -> None:
    picture = drawn(preset("two-phase-commit", "blocked"))
    arrows = [(arrow["label"], arrow["dropped"]) for arrow in picture["arrows"]]
    assert arrows == [("", False), ("", False), ("Prepare", False)] + [("vote yes", True)] * 3
    assert [lane["title"] for lane in picture["lanes"] if lane["crash_y"]] == ["Coordinator"]


def test_a_run_without_messages_has_lifelines_only() -> None:
    picture = miniature(Run(parse("bully/?n=3")))
    assert len(picture["lanes"]) == 3
    assert picture["arrows"] == []
