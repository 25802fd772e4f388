"""Each side of a conflict stands at its own step, and the labels of steps are true."""

from collections.abc import Iterator

import pytest

import protocols
from protocols import Run
from protocols.story.readers.annotations import _last_change
from tests.support.library import lying
from tests.support.library.preset_runs import annotated, annotated_presets, preset_run
from tests.support.variants import sampled


def broken_marks(slug: str, name: str) -> list[tuple[str | None, int, str, str]]:
    """Lists the node, the tick, the text and the label of the marks of the first violation."""
    run = annotated(preset_run(slug, name))
    first = next(at for at, event in enumerate(run.events) if event.kind == "property-violated")
    found = []
    for mark in run.beside(first)["marks"]:
        step = run.events[mark["seq"]]
        found.append((step.node, step.at, mark["text"], mark["label"]))
    return found


def labels_of(run: Run, node: str) -> list[str]:
    """Lists the labels at the lifeline of a node."""
    labels = []
    for number, event in enumerate(annotated(run).events):
        if event.node == node:
            labels += [mark["label"] for mark in run.beside(number).get("marks", ())]
    return labels


def runs_of(slug: str) -> Iterator[Run]:
    """Gives the presets, and one run for each named lie."""
    yield from annotated_presets(slug)
    if "lies" in protocols.describe(slug):
        before = lying.at_rest(slug)
        liars = {lie: node for node, lie in lying.switches(before).items()}
        for node in liars.values():
            yield annotated(lying.pressed(before, node).run)


def test_an_overwritten_value_stands_at_the_step_that_stored_it():
    assert broken_marks("lease", "no-fencing") == [
        ("storage", 16, "b, token 2", "stored b with token 2"),
        ("storage", 21, "a, token 1", "overwrote b with token 1"),
    ]


def test_a_new_primary_shows_what_it_lacks_and_not_the_lost_operation():
    assert broken_marks("viewstamped-replication", "state-transfer-loses-data") == [
        ("r0", 3, "a", "operation a, in view 0"),
        ("r0", 20, "", "lacks a at op-number 1"),
    ]


def test_two_final_blocks_of_one_validator_stand_at_two_steps():
    assert broken_marks("streamlet", "any-chain") == [
        ("v0", 4, "1a", "finalised"),
        ("v0", 10, "3a", "V0 finalised 3a"),
    ]


def test_a_new_leader_does_not_show_an_entry_of_an_earlier_step():
    assert broken_marks("raft", "figure-8-broken")[1] == ("s5", 57, "", "leads term 5 without 2b")


@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_every_loss_and_inconsistency_has_subjects_that_lead_to_a_step(slug):
    for run in runs_of(slug):
        for number in range(len(run.events)):
            situation = run.beside(number).get("situation")
            if not situation or situation["word"] not in ("Lost", "Inconsistent"):
                continue
            where, steps = f"{run.scenario.text}: {situation['text']}", []
            for subject in situation.get("subjects", ()):
                node, _, field = subject.partition(".")
                fields = run.machine.places[node].seat.role.field_numbers
                assert not field or field in fields, where
                steps.append(_last_change(run.events, number + 1, node, field))
            assert any(steps), where


def test_a_side_is_a_step_of_the_order_that_the_sentence_is_about():
    player = lying.pressed(lying.at_rest("choreography"), "inventory")
    events, ticks = player.run.events, []
    for subject in player.situation["subjects"]:
        node, _, field = subject.partition(".")
        name = _last_change(events, len(events), node, field)
        ticks += [event.at for event in events if event.name == name]
    assert len(ticks) == 2
    assert min(ticks) > lying.REST_TICK


def test_a_liar_that_wins_by_a_timeout_says_what_it_never_sent():
    player = lying.pressed(lying.at_rest("bully"), "3")
    assert "gets no Ok and wins (it never sent “Election”)" in labels_of(player.run, "3")
    assert not any("never sent" in line for line in player.account)


def test_an_honest_node_that_wins_by_a_timeout_keeps_its_label():
    assert labels_of(preset_run("bully", "partition"), "3") == ["gets no Ok and wins", "steps down"]


@pytest.mark.parametrize("slug", ["viewstamped-replication", "streamlet"])
def test_a_deciding_step_has_its_quorum_and_a_waiting_node_lacks_it(slug):
    decided = 0
    for run in annotated_presets(slug):
        for number in range(len(run.events)):
            news = run.beside(number)
            if reached := news.get("quorum"):
                decided += 1
                assert len(set(reached["have"])) >= reached["needed"], run.scenario.text
            if awaited := (news.get("waits") or {}).get("quorum"):
                assert len(awaited["have"]) < awaited["needed"], run.scenario.text
    assert decided
