"""A live run on the socket: extended, changed, forgotten and resumed, it is the run of its link."""

from __future__ import annotations

import json
from operator import is_
from typing import Any

import pytest

from protocols import catalogue, limits, parse
from protocols.frontends.stage import final_report, rolling_run
from tests.support.kernel.campaign import scenarios
from tests.support.reference_client import Conversation, pump, whole, wire_account, wire_events
from tests.support.seeds import seeded
from tests.support.variants import sampled

RAFT = "raft/?n=5&seed=1&live=1"


@pytest.fixture(autouse=True)
def forget_early(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, events in {"KEPT_EVENTS": 8, "RECENT_SPACING": 8, "FORGOTTEN_SPACING": 40}.items():
        monkeypatch.setattr(rolling_run, name, events)
    monkeypatch.setattr(rolling_run, "KEPT_TICKS", 4)
    monkeypatch.setattr(rolling_run, "WATCHED_SPACING", 8)


def played(text: str = RAFT, until: int = 100) -> Conversation:
    talk = Conversation()
    traces(talk, open={"scenario": text})
    for tick in (until - 10, until):
        traces(talk, extend=tick)
    return talk


def traces(talk: Conversation, **command: Any) -> list[dict[str, Any]]:
    talk.frames.clear()
    assert "ack" in talk.say(**command)
    return [frame["trace"] for frame in talk.finish().frames]


def opening(talk: Conversation) -> dict[str, Any]:
    text = talk.session.scenario.text
    return {"scenario": text, "have": len(talk.page.events), "digest": talk.page.digest}


def assert_has_the_run(talk: Conversation) -> None:
    run = whole(talk.session.scenario.text)
    assert talk.page.events == wire_events(run), run.scenario.text
    assert talk.page.report == json.loads(json.dumps(final_report(run)))
    assert talk.page.account == wire_account(run), run.scenario.text


def test_the_effect_of_a_click_comes_first_and_its_causes_follow() -> None:
    talk = played(f"{RAFT}&do=crash:s1@20&do=crash:s2@20&do=request:s4:submit:command=a@95")
    *before, last = traces(talk, add="crash:s3@90")
    assert before[-1]["explaining"]
    assert not any(frame.get("account", {}).get("changes") for frame in before if frame["events"])
    assert (last["events"], last["done"], last.get("explaining")) == ([], True, None)
    assert talk.page.account[-1]["causes"][-1]["text"] == "Cause: S1, S2 and S3 are down."
    assert_has_the_run(talk)


def test_extending_only_appends_to_the_same_revision() -> None:
    talk = played()
    before = len(talk.page.events)
    (frame,) = traces(talk, extend=120)
    assert (frame["revision"], frame["keep"], frame["until"]) == (1, before, 120)
    assert "header" not in frame
    assert traces(talk, extend=120) == traces(talk, extend=50) == []
    assert_has_the_run(talk)


def test_an_extension_during_the_last_turn_is_not_lost() -> None:
    talk = played()
    talk.say(extend=110)
    talk.race({"id": "late", "extend": 130}, 1_000)
    assert talk.finish().frames[-1]["trace"]["until"] == 130
    assert_has_the_run(talk)


def test_a_longer_run_keeps_no_more_events() -> None:
    assert played(until=400).session.weight < 1.5 * played(until=100).session.weight


@pytest.mark.slow
@pytest.mark.parametrize("change", ["crash:s4@95", "crash:s4@50", "drop:s4~s1.AppendEntries.7"])
def test_a_change_keeps_all_events_before_the_first_difference(change: str) -> None:
    talk = played()
    before = talk.page.events
    keep = traces(talk, add=change)[0]["keep"]
    assert before[keep] != talk.page.events[keep]
    assert_has_the_run(talk)
    assert traces(talk, remove=change)[0]["keep"] == keep
    assert talk.page.events == before


def test_the_first_frame_after_an_action_ends_with_its_tick() -> None:
    talk = played()
    talk.say(add="crash:s4@70")
    talk.pump(1_000)
    assert talk.page.events[-1]["at"] == 70
    assert "node-crashed" in [event["kind"] for event in talk.page.events if event["at"] == 70]
    talk.pump(1_000)
    assert talk.page.done
    while talk.session.stream:
        talk.pump(1_000)
    assert_has_the_run(talk)


def test_an_action_soon_after_another_simulates_no_earlier_tick(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(rolling_run, "KEPT_EVENTS", 256)
    monkeypatch.setattr(rolling_run, "RECENT_SPACING", 96)
    scenario = parse(f"{RAFT}&until=100")
    run = rolling_run.RollingRun(scenario).finish()
    for tick, change in enumerate(("crash:s4", "recover:s4", "crash:s3", "recover:s3"), 70):
        scenario = scenario.add(f"{change}@{tick}")
        before, (run, _) = run, run.branch(scenario)
        if tick > 70:
            earlier = [one for one in run.events if one.at < tick]
            assert all(map(is_, earlier, before.events))
        run.finish()


@pytest.mark.soak
@pytest.mark.parametrize("kept", [8, 256])
def test_requests_in_quick_succession_give_the_views_of_the_link(
    monkeypatch: pytest.MonkeyPatch, kept: int
) -> None:
    monkeypatch.setattr(rolling_run, "KEPT_EVENTS", kept)
    talk = played(f"{RAFT}&do=fire:s1.election@2", until=50)
    for command, tick in zip("abcdefg", (30, 31, 32, 32, 34, 33, 41), strict=True):
        traces(talk, add=f"request:s1:submit:command={command}@{tick}")
        assert_has_the_run(talk)


def test_an_action_that_is_removed_30_ticks_before_the_end_takes_one_frame() -> None:
    talk = played(f"{RAFT}&do=crash:s4@70")
    talk.say(remove="crash:s4@70")
    assert pump(talk.session, 1_000).trace.done


def test_a_change_sends_neither_the_earlier_account_nor_a_second_report() -> None:
    talk = played(f"{RAFT}&do=crash:s1@20&do=recover:s1@25")
    frames = traces(talk, add="crash:s4@95")
    changes = [one for frame in frames for one in frame.get("account", {}).get("changes", ())]
    assert min(one["tick"] for one in changes) > 90
    assert sum("report" in frame for frame in frames) == 1
    assert_has_the_run(talk)


def test_the_first_frame_after_undo_ends_just_after_the_playhead() -> None:
    talk = played(f"{RAFT}&do=crash:s4@70")
    talk.say(open=opening(talk) | {"scenario": f"{RAFT}&until=100", "tick": 80})
    talk.pump(1_000)
    assert len({event["at"] for event in talk.page.events if event["at"] > 80}) == 1
    assert_has_the_run(talk.finish())


@pytest.mark.parametrize("tick", [3, 40])
def test_the_first_frame_of_a_continued_scenario_ends_with_the_action(tick: int) -> None:
    talk = Conversation()
    traces(talk, open={"scenario": "raft/?n=5&seed=1&until=50"})
    talk.say(open={"scenario": f"{RAFT}&until=80&do=crash:s4@{tick + 1}", "tick": tick})
    talk.pump(talk.session.stream.first)
    assert talk.page.events[-1]["at"] == tick + 1
    assert_has_the_run(talk.finish())


@pytest.mark.parametrize("unread_turns", [0, 1, 9])
def test_a_second_undo_before_the_answer_to_the_first_keeps_the_past(unread_turns: int) -> None:
    first = f"{RAFT}&until=60&do=crash:s1@20"
    talk = played(f"{first}&do=crash:s2@40&do=crash:s3@50", until=60)
    talk.say(open=opening(talk) | {"scenario": f"{first}&do=crash:s2@40"})
    for _ in range(unread_turns):
        pump(talk.session, 1_000)
    keep = traces(talk, open=opening(talk) | {"scenario": first})[0]["keep"]
    assert talk.page.events[keep]["at"] >= 40
    assert_has_the_run(talk)


@pytest.mark.parametrize("change", ["&do=heal@9", "#e=1", "&n=3", "&do=pause:s5@6-8", "&x"])
def test_a_link_means_the_same_after_a_similar_one(change: str) -> None:
    talk, fresh = Conversation(), Conversation()
    before = parse("raft/?n=5&do=pause:s5@5-9").text
    talk.send({"id": "first", "open": {"scenario": before}})
    is_parameter = change == "&n=3"
    text = before.replace("n=5", "n=3") if is_parameter else before.replace("&do", f"{change}&do")
    refusal, expected = (one.say(open={"scenario": text}).get("refusal") for one in (talk, fresh))
    assert refusal == expected
    assert refusal or talk.session.scenario == fresh.session.scenario


def test_another_worker_sends_only_what_is_new() -> None:
    talk, other = played(), Conversation()
    other.page.events = talk.page.events
    other.say(open=opening(talk))
    assert traces(other, extend=120)[0]["keep"] == len(talk.page.events)
    assert_has_the_run(other)


def test_a_session_that_forgot_its_run_sends_only_what_is_new() -> None:
    talk = played()
    before = len(talk.page.events)
    talk.session.forget()
    assert traces(talk, extend=120)[0]["keep"] == before
    assert_has_the_run(talk)


@pytest.mark.slow
@pytest.mark.parametrize("claim", [{"have": 0}, {"have": 5}, {"digest": "0" * 64}])
def test_a_client_that_lacks_forgotten_events_gets_them(claim: dict[str, Any]) -> None:
    talk = played()
    assert traces(talk, open=opening(talk) | claim)[0]["keep"] == 0
    assert_has_the_run(talk)


def test_extending_leaves_the_run_of_another_visitor_alone() -> None:
    first = played(until=40)
    played(until=100)
    traces(first, open=opening(first))
    assert_has_the_run(first)


def test_only_a_live_run_is_extended() -> None:
    talk = Conversation()
    talk.say(open={"scenario": "raft/?n=3"})
    refusal = talk.say(extend=500)["refusal"]
    assert refusal["code"] == "NotEnabled"
    assert "full" not in refusal


def test_a_refusal_at_a_limit_of_the_link_says_so() -> None:
    heals = "".join(f"&do=heal@{tick}" for tick in range(limits.interventions_max))
    talk = Conversation()
    talk.say(open={"scenario": RAFT + heals})
    assert talk.say(add="crash:s1@5")["refusal"]["full"]
    assert talk.say(extend=limits.ticks_max + 1)["refusal"]["full"]


def test_a_change_before_a_tick_without_events_takes_effect() -> None:
    talk = Conversation()
    talk.say(open={"scenario": "raft/?n=3&t=48&live=1&until=15"})
    talk.finish()
    for command in ({"add": "heal@43"}, {"add": "crash:s1@70"}, {"extend": 45}):
        talk.say(**command)
        talk.finish()
    talk.say(add="crash:s3@7")
    assert_has_the_run(talk.finish())


@pytest.mark.parametrize("slug", sampled(catalogue()))
@pytest.mark.parametrize("count", [1, pytest.param(6, marks=pytest.mark.long_soak)])
def test_random_play_gives_the_run_of_the_link(slug: str, count: int) -> None:
    dice = seeded(slug)
    for scenario in scenarios(slug, count=count):
        changes = [str(one) for one in scenario.do]
        start = parse(scenario.doing(()).text + "&live=1")._replace(until=5)
        talk = Conversation()
        talk.say(open={"scenario": start.text})
        commands: list[dict[str, Any]] = [{"add": one} for one in changes]
        commands += [{"extend": tick} for tick in (15, 30, 45)]
        dice.shuffle(commands)
        commands += [{"extend": 60}, *({"remove": one} for one in changes[:1])]
        for number, command in enumerate(commands):
            for _ in range(dice.randrange(5)):
                talk.pump(64)
            talk.race({"id": f"r{number}", **command}, 64)
        for _ in range(dice.randrange(5)):
            talk.pump(64)
        # A page reads no frame between two quick Undos.
        wanted = talk.session.scenario
        for undone in (wanted.doing(wanted.do[1:]), wanted):
            pump(talk.session, 64)
            talk.say(open=opening(talk) | {"scenario": undone.text, "tick": 50})
        assert_has_the_run(talk.finish())
