"""The explanation of a violation: only what matters, in order, and true of the run."""

import re

import pytest

import protocols
from protocols import Run, errors, parse, shrink
from protocols.search.explain.violation import narrate

BROKEN = [
    (slug, preset.name)
    for slug in protocols.catalogue()
    for preset in protocols.get(slug).presets
    if "mutation=" in preset.query
]
FIRST_OF_EACH_PROTOCOL = dict(reversed(BROKEN)).items()
STORIES = [
    pytest.param(*one, marks=[] if one in FIRST_OF_EACH_PROTOCOL else [pytest.mark.long_soak])
    for one in BROKEN
]
TWO_PHASE = "two-phase-commit/?n=2"


def story(text, name):
    return [one.text for one in narrate(Run(parse(text)).finish(), name)]


SILENCE = """\
One dropped message is enough.
Deliberate bug: The coordinator counts a missing vote as yes.
“Prepare” from Coordinator to Site 2 is dropped.
Coordinator stops waiting for votes and decides (Site 2 has not voted before the timeout, and \
the deliberate bug counts a missing vote as yes). Without the bug: Coordinator sets “log” to \
[aborted] in this step.
Site 2 has not received Prepare in time and aborts (Site 2 has not voted, so it has not promised \
to commit).
The Coordinator has committed, but Site 2 has aborted. This violates “Agreement”."""


def test_each_mishap_is_followed_by_its_consequence():
    lost = f"{TWO_PHASE}&mutation=silence-is-yes&do=drop:c~p2.Prepare"
    assert story(lost, "agreement") == SILENCE.splitlines()


def test_who_waits_for_ever_says_for_what():
    *_, one, two, wrong = story(f"{TWO_PHASE}&do=crash:c@2", "everybody_learns")
    assert one == "Site 1 waits for the decision from Coordinator, Site 2."
    assert two.startswith("Site 2 waits for the decision")
    assert wrong.startswith("Sites 1 and 2 voted yes and are blocked.")


@pytest.mark.parametrize(
    ("do", "takes"),
    [
        ("traitor:0:split", "One traitor is enough."),
        ("drop:0~1.Order&do=drop:0~2.Order", "Two dropped messages are enough."),
        ("crash:0@0~1.Order&do=traitor:3:flip", "One crash and one traitor are enough."),
    ],
)
def test_how_much_it_takes(do, takes):
    run = Run(parse(f"byzantine-generals/?n=4&m=0&order=attack&do={do}")).finish()
    broken = next(p["name"] for p in run.report()["properties"] if p["status"] == "violated")
    assert narrate(run, broken)[0].text == takes


@pytest.mark.parametrize(("slug", "name"), STORIES)
def test_every_mistake_has_its_story(slug, name):
    """Each sentence tells an event of the run, in order; the last says which promise is broken."""
    scenario = protocols.preset(slug, name)
    broken = next(
        one for one in Run(scenario).finish().report()["properties"] if one["status"] == "violated"
    )
    run = Run(shrink(scenario, broken["name"])).finish()
    head, plate, *moments = narrate(run, broken["name"])
    assert re.fullmatch(r"[A-Z].* (is|are) enough\.", head.text) and head.seq == plate.seq == -1
    assert plate.text == f"{scenario.protocol.mutations[scenario.protocol.mutation].plate()}."
    assert [one.seq for one in moments] == sorted(one.seq for one in moments)
    assert run.events[moments[-1].seq].kind == "property-violated"
    assert moments[-1].text.endswith(f"This violates “{broken['title']}”.")
    assert 2 <= len(moments) <= 24
    assert all(re.fullmatch(r"[^a-z{].*[^ ][.]", one.text) for one in moments)


def test_what_the_network_loses_by_itself_is_told():
    text = "two-generals/?r=3&k=1&loss=0.1&seed="
    told = [story(text + str(seed), "agreement") for seed in range(40) if lost_one(text, seed)]
    assert told and all(one[0] == "One dropped message is enough." for one in told)


def lost_one(text, seed):
    report = Run(parse(f"{text}{seed}")).finish().report()
    return report["counts"]["dropped"] == 1 and report["properties"][0]["status"] == "violated"


def test_only_a_violation_can_be_told():
    with pytest.raises(errors.NotEnabled, match="does not violate agreement"):
        narrate(Run(parse(TWO_PHASE)).finish(), "agreement")


def story_of_preset(slug, name):
    run = Run(protocols.preset(slug, name)).finish()
    broken = next(one for one in run.report()["properties"] if one["status"] == "violated")
    return [one.text for one in narrate(run, broken["name"])]


@pytest.mark.parametrize(
    ("slug", "name", "step", "instead"),
    [
        ("raft", "forgotten-vote", "S2 restarts", "S2 restarts as a follower and reads"),
        ("paxos", "ignores-accepted", "P2 proposes value y", "P2 proposes value x in ballot 2."),
        # The step is a fault too.
        ("raft", "cut-log", "S2 deletes entry 1b", "S2 already has the entries that S1 sends."),
        # The step tosses a coin only without the bug.
        ("ben-or", "unsure-counts", "Node 0 decides “unsure”", "Node 0 sets its estimate"),
        # No message leads from the step to the violation.
        ("ring-election", "beaten-is-silent", "Node 1 does not forward", "Node 1 sends a reply"),
        # The step has the same sentence without the bug, but other messages.
        ("chain-replication", "hands-on-once", "S1 learns that the chain", "S1 sends “"),
    ],
)
def test_the_step_that_the_bug_changes_is_told(slug, name, step, instead):
    parts = [one.partition(" Without the bug: ") for one in story_of_preset(slug, name)]
    assert any(step in did and would.startswith(instead) for did, _, would in parts)


def test_of_many_steps_that_the_bug_changes_one_is_told():
    told = story_of_preset("ring-election", "forwards-lower")
    assert sum("Without the bug" in one for one in told) == 1


def test_a_bug_that_sends_nothing_is_followed_by_the_step_in_which_it_shows():
    assert any("S2 votes for S3" in one for one in story_of_preset("raft", "forgotten-vote"))


def test_without_a_deliberate_bug_the_steps_that_lead_to_the_violation_are_told():
    told = story_of_preset("chain-replication", "false-alarm")
    assert not any("Without the bug" in one for one in told)
    assert "S2 applies C1's update b and replies to C1." in told


def test_a_run_with_a_violation_does_not_end_with_its_goal():
    scenario = protocols.preset("raft", "forgotten-vote")
    assert Run(scenario).finish().texts[-1] == "The run ends. It has violated “Election safety”."
    assert Run(scenario.mended()).finish().texts[-1].endswith("has reached its goal.")


def test_the_lies_that_the_violation_needs_are_told_and_no_others():
    told = story("byzantine-generals/?do=traitor:0:split&do=traitor:3:split", "ic1")
    lies = [one.partition(":")[0] for one in told if " lies to " in one]
    assert lies == [
        "Commander lies to Lieutenant 1 and Lieutenant 3",
        "Lieutenant 3 lies to Lieutenant 2",
    ]
