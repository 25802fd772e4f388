"""The close-up of a step has large, level labels on all its messages, and fits its window."""

from __future__ import annotations

from typing import Any

import pytest

import protocols
from tests.support.recorded_layouts import answer_of, recorded_run

WINDOWS = {"laptop": {"width": 900, "height": 550}, "phone": {"width": 360, "height": 330}}
LABEL_PX = 12
SCENARIOS = ("raft elected", "paxos late", "pbft normal", "choreography happy")


def steps_in(run: dict[str, Any]) -> list[dict[str, Any]]:
    changes = run["frames"][0]["account"]["changes"]
    return [step for change in changes for step in change.get("captions", ())]


def close_ups(run: dict[str, Any]) -> list[dict[str, Any]]:
    return answer_of("close-ups.mjs", runs=[run], windows=WINDOWS)[0]


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_a_step_draws_its_own_messages_strong_and_labelled(scenario: str) -> None:
    run = recorded_run(protocols.preset(*scenario.split()))
    events, steps = run["frames"][0]["events"], steps_in(run)
    assert steps
    for step, windows in zip(steps, close_ups(run), strict=True):
        for drawn in windows.values():
            assert set(drawn["sends"]) == {seq for seq in step["events"] if "arrow" in events[seq]}
            assert "quiet" not in drawn["weights"]
            assert drawn["degrees"] <= 30
        laptop = windows["laptop"]
        assert laptop["unlabelled"] == laptop["uncaptioned"] == []
        if step is not steps[-1]:
            assert laptop["croppedPx"] <= 0
            assert 15 <= LABEL_PX * laptop["zoom"] <= 20


@pytest.mark.soak
@pytest.mark.parametrize(
    "scenario", ["raft figure-8-broken", "raft-membership membership-bug", "zab zookeeper-4643"]
)
def test_a_long_last_step_is_not_cut_in_present(scenario: str) -> None:
    run = recorded_run(protocols.preset(*scenario.split()))
    windows = {"present": {"width": 925, "height": 510}}
    assert (
        answer_of("close-ups.mjs", runs=[run], windows=windows)[0][-1]["present"]["croppedPx"] <= 0
    )


def test_a_status_that_changes_in_an_undrawn_event_changes_at_its_tick() -> None:
    run = recorded_run(protocols.preset("pbft", "skipped-number"))
    events, step = run["frames"][0]["events"], steps_in(run)[2]
    heights = close_ups(run)[2]["laptop"]["heights"]
    of_tick = [seq for seq, event in enumerate(events) if event["at"] == 11]
    first_drawn = min(set(of_tick) & set(step["events"]))
    changes = [seq for seq in of_tick if seq < first_drawn and "status" in events[seq]]
    assert changes
    assert {heights[seq] for seq in changes} == {heights[first_drawn]}


def test_a_remark_has_room_in_each_window() -> None:
    run = recorded_run(protocols.preset("raft", "elected"))
    step = steps_in(run)[1]
    text = "The other servers, which this picture leaves out, all decide alike"
    step["remarks"] = [{"seq": step["count"] - 1, "text": text}]
    for drawn in close_ups(run)[1].values():
        assert drawn["sentences"] == [text]
        assert drawn["croppedPx"] <= 0


def test_above_five_nodes_only_the_used_ones_have_a_lifeline() -> None:
    run = recorded_run(protocols.preset("choreography", "happy"))
    events = run["frames"][0]["events"]
    assert len(close_ups(run)[0]["laptop"]["lifelines"]) == 7
    for step in steps_in(run):
        step["events"] = [seq for seq in step["events"] if events[seq]["at"] <= 1]
    assert len(close_ups(run)[0]["laptop"]["lifelines"]) == 2
