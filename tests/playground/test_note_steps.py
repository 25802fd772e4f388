"""In random runs, every note of a link becomes a step that draws its subject and fits a phone."""

from __future__ import annotations

from cProfile import Profile
from itertools import takewhile
from random import Random
from typing import Any

import pytest

import protocols
from protocols import Run, Scenario, Simulation
from protocols.frontends.stage import note_steps, step_json
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.kernel.scenario.link_notes import NOTES_MAX, Declared
from protocols.run import account_of
from tests.support.call_counts import calls_of
from tests.support.kernel.campaign import scenarios
from tests.support.recorded_layouts import answer_of, recorded_run
from tests.support.variants import sampled

RUNS, SOAK_RUNS = 2, 60
SCROLLING_SHARE_MAX = 0.05
"""in the long soak. A step with twenty messages in a tick, or a long chain of causes, scrolls."""
QUIET = {"weight": "quiet"}
DIAGRAM_PX = {"width": 390, "height": 480}
ON_LIFELINE = ("crash", "powerloss", "pause", "cut", "hold", "twin")
DROPS_BY = {"crash": "crash", "cut": "partition"}
OF_MESSAGE = ("drop", "delay", "deliver", "copy", "say")


def recorded(scenario: Scenario) -> dict[str, Any]:
    run, chance = recorded_run(scenario), Random(scenario.text)
    events, changes = run["frames"][0]["events"], run["frames"][0]["account"]["changes"]
    last = events[-1]["at"]
    ticks = [0, last, last + 50, *(chance.randint(0, last) for _ in range(3))]
    finished = Run(scenario).finish()
    lines = account_of(finished, len(events)).at(last).lines if changes else []
    named = [one.key for one in lines if one.sort == "fault"]
    named = named or [one["moment"]["key"] for one in events if "moment" in one]
    keys = list(dict.fromkeys([*map(str, ticks), *named]))[:NOTES_MAX]
    steps = note_steps(finished, dict.fromkeys(keys, Declared()))
    return run | {"keys": keys, "made": [step_json(step) for step in steps]}


def _met(step: dict[str, Any], events: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The later events at a crashed node, or those during the first partition."""
    node, later = events[step["seq"]].get("node"), events[step["seq"] + 1 :]
    if node:
        return [one for one in later if one.get("to") == node]
    if any(one["kind"].startswith("network-") for one in events[: step["seq"]]):
        return []
    return list(takewhile(lambda one: not one["kind"].startswith("network-"), later))


def draws_its_subject(step: dict[str, Any], events: list[dict[str, Any]]) -> bool:
    kind, name, *_ = (step["changes"] or [":"])[0].partition("@")[0].split(":")
    arrows = step["arrows"]
    if step["sort"] == "note":
        loud = {one["message"] for one in events if one.get("arrow", QUIET)["weight"] != "quiet"}
        arrivals = (one for one in events if one["kind"] == "message-delivered")
        has_arrival = any(one["at"] == step["tick"] and one["message"] in loud for one in arrivals)
        is_reached = step["lastTick"] >= min(
            step["tick"], events[-2]["at"]
        )  # the last one only closes the run
        return is_reached and bool(arrows or not has_arrival)
    if kind in OF_MESSAGE:
        return any(name in (one["name"], one["base"]) for one in arrows)
    if kind == "traitor":
        has_lied = any("honest" in one and one.get("from") == name for one in events)
        return not has_lied or any(
            one["from"] == name and (one["lie"] or one["fate"] == "withheld") for one in arrows
        )
    if kind == "fire":
        fired = {seq for seq, one in enumerate(events) if one["kind"] == "timer-fired"}
        moved = {seq for seq in fired if events[seq]["timer"].split(".")[:2] == name.split(".")[:2]}
        return not moved or max(moved) < step["seq"] or bool(moved & {*step["shown"]})
    if step["sort"] == "request":  # it has no symbol if its message says the same
        return step["seq"] in step["seqs"] or any(one["from"] == name for one in arrows)
    if kind in ON_LIFELINE:
        # The line of a crash at tick 0 stands at the start of its node, just before the crash.
        is_drawn = step["seq"] + (events[step["seq"]]["kind"] == "node-started") in step["seqs"]
        by = DROPS_BY.get(kind)
        has_dropped = by and any(one.get("by") == by for one in _met(step, events))
        return is_drawn and (not has_dropped or any(one["by"] == by for one in arrows))
    return step["lastTick"] >= step["tick"]


@pytest.mark.parametrize("slug", sampled(tuple(protocols.catalogue())))
def test_every_note_is_a_step_that_draws_its_subject_and_fits(slug: str, scale: int) -> None:
    chosen = scenarios(slug, count=RUNS if scale == 1 else SOAK_RUNS)
    runs = [recorded(one) for one in chosen]
    told_runs = answer_of("note-steps.mjs", runs=runs, **DIAGRAM_PX)
    wrong, too_high = [], []
    for scenario, run, told in zip(chosen, runs, told_runs, strict=True):
        notes = sorted(step["note"] for step in told["steps"])
        assert notes == sorted(f"About {key}" for key in told["keys"]), scenario.text
        for step in told["steps"]:
            if not draws_its_subject(step, run["frames"][0]["events"]):
                wrong.append(f"{scenario.text}#note={step['key']}:x lacks {step['text']}")
            if step["height"] > DIAGRAM_PX["height"]:
                too_high.append(f"{scenario.text}#note={step['key']}:x is {step['height']} px high")
    assert not wrong, "\n".join(wrong)
    steps = sum(len(told["steps"]) for told in told_runs)
    assert len(too_high) <= (scale > 1) * SCROLLING_SHARE_MAX * steps, "\n".join(too_high)


def test_notes_simulate_the_forgotten_past_only_once():
    run = RollingRun(protocols.parse("raft/?n=3&seed=1&live=1&until=900")).finish()
    whole = Run(run.scenario).finish()
    run.forget(len(run.events))

    def ticks_simulated(apart: int) -> int:
        notes = {str(tick): Declared() for tick in range(apart, 801, apart)}
        profile = Profile(builtins=False)
        assert profile.runcall(note_steps, run, notes) == note_steps(whole, notes)
        return calls_of(profile, Simulation.advance)

    assert ticks_simulated(50) < 1.2 * ticks_simulated(400)
