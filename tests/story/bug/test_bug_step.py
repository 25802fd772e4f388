"""“bug acts here” stands only at a node whose bug the harm needs, or whose bug suffices for it."""

import pytest

import protocols
from protocols import Run, Simulation
from protocols.kernel.authoring.seat import Places
from protocols.kernel.execution.state_machine import StateMachine
from protocols.run import count_after_tick, short_version_at
from protocols.search.explain.violation import narrate
from protocols.story.bug import bug_step
from tests.support.library.preset_runs import preset_run
from tests.support.variants import sampled

WITH_BUGS = [slug for slug in protocols.catalogue() if protocols.get(slug).mutations]


def first_violation(run):
    """Gives its event, and the short version at the end of its tick."""
    event = next((one for one in run.events if one.kind == "property-violated"), None)
    return event, event and short_version_at(run, count_after_tick(run, event.at))


def is_violated(scenario, violation, nodes_with_bug):
    """Seats the correct protocol at all other nodes, which is not how the product replays."""
    machine, correct = StateMachine(scenario.protocol), scenario.mended().protocol.places
    machine.places = Places(
        {node: (machine.places if node in nodes_with_bug else correct)[node] for node in correct}
    )
    simulation = Simulation(scenario._replace(live=True, until=violation.at), machine)
    while simulation.advance():
        pass
    name = dict(violation.more)["property"]
    violations = (one for one in simulation.events if one.kind == "property-violated")
    return any(dict(one.more)["property"] == name for one in violations)


def marked_runs(slug):
    for preset in protocols.get(slug).presets:
        if "mutation=" in preset.query:
            run = preset_run(slug, preset.name)
            violation, short = first_violation(run)
            if short and short.bug is not None and short.harm[0] == "Broken":
                yield run, violation, short


@pytest.mark.parametrize("slug", sampled(WITH_BUGS))
def test_the_marked_node_is_needed_or_suffices_and_the_story_tells_that_step(slug):
    for run, violation, short in marked_runs(slug):
        scenario, node = run.scenario, run.events[short.bug].node
        is_needed = not is_violated(scenario, violation, scenario.protocol.places.keys() - {node})
        assert is_needed or is_violated(scenario, violation, {node}), scenario.text
        story = narrate(run, dict(violation.more)["property"])
        told = [moment.seq for moment in story if "Without the bug" in moment.text]
        assert told == [short.bug], scenario.text


@pytest.mark.soak
def test_most_scenarios_with_a_bug_have_a_mark():
    assert sum(1 for slug in WITH_BUGS for _ in marked_runs(slug)) >= 100


@pytest.mark.parametrize(
    ("slug", "name", "node", "tick"),
    [
        ("raft-kv", "lost-fsync", "s2", 10),
        ("raft-kv", "skipped-entry", "s2", 14),
        ("crdt", "forgets-tombstones", "b", 13),
        ("two-phase-commit", "tells-first", "c", 2),
        ("multi-paxos", "skips-holes", "r1", 5),
        ("mysticeti", "votes-suffice", "a", 5),
    ],
)
def test_the_mark_is_at_the_step_after_which_the_harm_is_certain(slug, name, node, tick):
    run = preset_run(slug, name)
    step = run.events[first_violation(run)[1].bug]
    assert (step.node, step.at) == (node, tick)


def test_a_bug_that_any_two_of_three_nodes_could_have_is_not_marked():
    assert first_violation(preset_run("paxos", "skips-promise"))[1].bug is None


def test_nothing_is_marked_if_the_replays_are_too_costly(monkeypatch):
    monkeypatch.setattr(bug_step, "REPLAYED_EVENTS_MAX", 400)
    run = Run(protocols.preset("raft-kv", "lost-fsync")).finish()
    assert first_violation(run)[1].bug is None
