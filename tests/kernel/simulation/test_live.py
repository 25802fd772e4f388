"""The key `live`: in links, in the simulation, and for searches and measurements."""

from __future__ import annotations

from collections import Counter

import pytest

from protocols import Run, errors, header, limits, parse
from protocols.frontends.browser import stage_commands
from protocols.kernel import switch
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.simulation.simulation import simulate
from protocols.search.find import find
from protocols.search.measures import measure
from protocols.teaching.classroom.quiz import questions
from protocols.views.past import Past
from tests.support.kernel import toys

RAFT = "raft/?n=3&seed=1"


def test_a_live_link_always_names_its_last_tick() -> None:
    live = parse(f"{RAFT}&live=1")
    assert live.text == f"{parse(RAFT)}&live=1&until=40"
    assert parse(live.text) == live == parse(RAFT).as_live()
    assert live.extended(150).text.endswith("until=150")
    assert header(live)["live"]
    assert parse(f"{RAFT}&live=0") == parse(RAFT)
    with pytest.raises(errors.BadParameter, match="live is 0 or 1"):
        parse(f"{RAFT}&live=yes")


def test_a_parameter_named_live_keeps_its_meaning() -> None:
    class Studio(toys.Office):
        live: bool = switch(False)

    scenario = parse_scenario("studio/?live=1", lambda _: Studio)
    assert scenario.values["live"]
    assert "live" not in header(scenario)
    assert scenario.as_live() == scenario


def test_a_full_link_leaves_room_for_the_latest_tick(monkeypatch: pytest.MonkeyPatch) -> None:
    live = parse(f"{RAFT}&live=1")
    longest = len(live.add("heal@1").extended(limits.ticks_max).text)
    monkeypatch.setattr("protocols.kernel.scenario.scenario.text_max_chars", longest - 1)
    with pytest.raises(errors.LinkFull):
        live.add("heal@1")


def test_a_live_run_goes_on_after_its_goal() -> None:
    assert toys.run(RAFT).world.now < 50 < toys.run(f"{RAFT}&live=1&until=60").world.now


def test_a_live_run_is_not_judged_at_its_last_tick() -> None:
    stuck = f"{RAFT}&do=crash:s1@0&do=crash:s2@0&do=recover:s1@200&live=1"
    short, long = toys.run(f"{stuck}&until=150"), toys.run(f"{stuck}&until=250")
    assert short.events == long.events[: len(short.events)]
    assert "not reached" not in short.report()["result"]["text"]
    assert not short.report()["result"]["broken"]


def test_a_live_run_with_nothing_to_do_waits() -> None:
    run = toys.run("byzantine-generals/?live=1")
    events = list(run.events)
    run.raise_until(500)
    assert run.finish().events == events
    assert "until you act" in run.tell(-1)


def test_the_result_of_a_live_run_says_when_a_violation_is_over() -> None:
    split = parse("bully/?live=1&do=cut:1,2/3,4,5@1&do=request:1:elect@2")
    both = "Node 2 and Node 5 lead at the same time."
    assert Run(split).finish().report()["result"] == {"broken": True, "text": both}
    healed = Run(split.add("heal@20").add("request:3:elect@21")).finish()
    tick = next(event.at for event in healed.events if event.kind == "property-violated")
    result = healed.report()["result"]
    assert result["broken"]
    assert result["text"].startswith(f"At tick {tick}: {both} Now: Node 5 ")


def test_the_result_of_a_live_run_describes_a_lasting_violation_as_it_is_now() -> None:
    split = "bully/?live=1&do=cut:1,2/3,4,5@1&do=request:1:elect@2&do=crash:5@20"
    result = Run(parse(split)).finish().report()["result"]
    assert result == {"broken": True, "text": "Node 2 leads, although Node 4 is alive."}


def test_the_result_of_a_live_run_warns_of_too_many_traitors() -> None:
    one = parse("byzantine-generals/?n=4&m=1&live=1&do=traitor:0:mislead")
    texts = [
        Run(scenario).finish().report()["result"]["text"]
        for scenario in (one, one.add("traitor:3:mislead"))
    ]
    assert "guaranteed" not in texts[0]
    assert texts[1].endswith("With 2 traitors, nothing is guaranteed: the protocol tolerates 1.")


def test_searches_and_measurements_use_the_run_that_ends() -> None:
    assert measure(parse(f"{RAFT}&live=1&until=900"), 2) == measure(parse(RAFT), 2)
    *_, finding = find(toys.parse("office/?live=1&do=request:1:tell:to=2,text=green@1"))
    assert not finding.found.scenario.live


def test_no_question_is_about_the_end_of_a_run_that_goes_on() -> None:
    asked = questions(toys.run(f"{RAFT}&live=1&until=40"), 6)[0]
    assert "Nobody" in asked.options


def test_python_in_the_browser_extends_a_run_also_after_a_restart() -> None:
    opened = stage_commands.command(77, {"extend": 50}, 3, f"{RAFT}&live=1")
    while stage_commands.turn(77, 500):
        pass
    assert stage_commands.command(77, {"extend": 70}, **opened)["revision"] == 4
    frame = stage_commands.turn(77, 500)
    stage_commands.close(77)
    assert (frame["until"], frame["digest"]) == (70, toys.run(f"{RAFT}&live=1&until=70").digest())


def test_withheld_messages_are_not_counted_as_sent() -> None:
    run = toys.run("byzantine-generals/?live=1&do=traitor:1:silent")
    sent = Counter(one.body.kind for one in run.events if one.kind == "message-sent")
    assert run.report()["counts"]["by_kind"] == sent


def test_a_view_that_asks_late_gets_all_earlier_messages() -> None:
    run = Run(parse(f"{RAFT}&live=1")).finish()
    keeping, replaying = Past(run.machine), Past(run.machine)
    replaying.replay = lambda: simulate(run.scenario)
    for part in (run.events[:40], run.events[40:]):
        for event in part:
            keeping.read(event)
            replaying.read(event)
        sent = keeping.transfers("message-sent", "s1")
        assert sent
        assert replaying.transfers("message-sent", "s1") == sent
