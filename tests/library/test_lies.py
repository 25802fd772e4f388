"""What one press of the switch Traitor does in each free play, and random runs with named lies."""

import pytest

import protocols
from protocols import Run
from protocols.kernel.simulation.event import lie_named
from tests.support.library import lying
from tests.support.library.exception_campaign import EVENTS_MAX, show
from tests.support.seeds import has_reached
from tests.support.variants import sampled

WITH_LIES = lying.with_lies()
RUNS, SOAK_RUNS = 6, 120


@pytest.mark.parametrize("slug", WITH_LIES)
def test_one_press_at_rest_gives_a_drawn_lie(slug, golden):
    before, rows = lying.at_rest(slug), []
    for node, name in lying.switches(before).items():
        player = lying.pressed(before, node)
        assert any(one.node == node for one in lying.lies_told(player)), (
            f"{node} has the switch Traitor, but does not tell `{name}`. In `@lie_of`, limit the "
            "lie with `when=` to the nodes that send this message, or add the requests that it "
            f"`needs=`, or `replays=True`.\n{player!r}"
        )
        for event, news in lying.besides(player):
            if lie_named(event):
                assert news["arrow"]["weight"] != "quiet", "Lie in a message without quiet=True."
                assert news["arrow"]["label"] != news.get("honest_label"), (
                    f"Put the field that the lie changes into the message's `label`.\n{player!r}"
                )
        rows += [
            f"{node} | {name} | {lying.first_lie(player)}",
            f"    {', '.join(lying.verdicts(player)) or 'no problem'} | {player.situation['text']}",
        ]
    assert rows, "No node has the switch Traitor in free play at rest. Widen `when=` of a lie."
    golden(f"lies/{slug}.txt", "\n".join([*rows, ""]))


@pytest.mark.parametrize("slug", sampled(WITH_LIES))
def test_random_runs_with_lies_raise_nothing(slug, scale):
    told, runs = 0, RUNS if scale == 1 else SOAK_RUNS
    for number in range(runs):
        scenario = lying.liar_scenario(slug, number)
        assert show(scenario) == [], scenario.text
        run = Run(scenario)
        run.extend(EVENTS_MAX)
        told += any(map(lie_named, run.events))
    assert has_reached(told >= runs // 6), (
        "Random traitors hardly lie. Let the lie change a more usual message."
    )


def test_the_protocols_without_a_lie_say_why():
    described = map(protocols.describe, protocols.catalogue())
    without = {one["slug"]: one for one in described if not (one["strategies"] or "lies" in one)}
    assert without.keys() >= {"two-generals", "nakamoto"}
    assert all(without[slug]["no_lies"][0]["hint"] for slug in ("two-generals", "nakamoto"))
    assert len(WITH_LIES) >= 38


def test_crash_tolerant_consensus_links_to_the_preset_in_which_pbft_withstands_a_lying_primary():
    preset = protocols.preset("pbft", "equivocate")
    assert all(one["status"] != "violated" for one in Run(preset).finish().report()["properties"])
    for one in map(protocols.describe, WITH_LIES):
        link = one.get("tolerant_scenario", {}).get("query")
        assert link == (preset.text if one["family"] == "Consensus" else None), one["slug"]


def test_a_violation_stays_below_its_cause_when_a_later_fault_comes():
    player = lying.pressed(lying.at_rest("two-phase-commit"), "c").do("crash:p1").wait(5)
    traitor, broken, crash = (
        next(number for number, line in enumerate(player.account) if words in line)
        for words in ("is a traitor", "Broken at tick", "is down")
    )
    assert traitor < broken < crash


def test_the_row_of_a_traitor_names_each_lie_that_it_has_told():
    player = lying.pressed(lying.at_rest("raft"), "s3")
    assert player.request()
    row = player.wait(5).account[0].partition(". ")[0]
    assert "claiming a higher term, and from tick 81 it sends some followers another" in row
