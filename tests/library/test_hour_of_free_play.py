"""Free play lasts an hour with its views, and the limits that grow for that still end a run."""

import pytest

import protocols
from protocols import Run, limits, parse
from protocols.frontends.stage import LIVE_EVENTS_MAX
from tests.support.library.hour_of_play import HOUR_TICKS, HourOfPlay
from tests.support.variants import sampled


def end_of(link):
    run = Run(parse(link)).finish()
    return run.report()["end"], run.events


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_free_play_and_its_views_last_an_hour(slug):
    hour = HourOfPlay(slug)
    assert hour.report["end"]["reason"] in ("horizon", "quiescence")
    assert hour.stopped_views == []


@pytest.mark.soak
def test_only_a_live_run_goes_on_beyond_the_limit_of_events():
    link = f"raft/?n=5&until={HOUR_TICKS}"
    end, events = end_of(f"{link}&live=1")
    assert end["reason"] == "horizon" and len(events) > limits.events_max + 10_000
    end, events = end_of(f"{link}&do=heal@{HOUR_TICKS}")
    assert end["reason"] == "limit:events_max" and len(events) < limits.events_max + 10


@pytest.mark.slow
def test_a_live_run_still_ends():
    end, events = end_of(f"raft/?n=5&live=1&until={limits.ticks_max}")
    assert end["reason"] == "limit:events_max" and len(events) < LIVE_EVENTS_MAX


@pytest.mark.soak
def test_a_view_that_changes_with_each_event_lasts_as_long_as_its_run(monkeypatch):
    monkeypatch.setattr("protocols.story.readers.view_changes.view_work_max", 10_000)
    run = Run(parse(protocols.describe("token-ring")["free_play"]).extended(400)).finish()
    (view,) = run.views_at(len(run.events) - 1).values()
    spans = list(view.rows["2"].detail.values())
    assert len(spans) > 70 and spans == sorted(spans, key=lambda span: span[0])
