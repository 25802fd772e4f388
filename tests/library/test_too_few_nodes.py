"""PBFT, Tendermint and HotStuff survive one twin with 3f + 1 nodes, but not with 3f."""

import pytest

import protocols
from protocols.search.guided.variants import Variants
from protocols.story.words.tolerance import traitor_warning
from tests.support.library.twin_attacks import VARIANTS, attack, safety_violations
from tests.support.seeds import has_reached

each_protocol = pytest.mark.parametrize("name", VARIANTS)


def finished(link):
    return protocols.Run(protocols.parse(link)).finish()


def sizes(link):
    protocol = protocols.parse(link).protocol
    return len(protocol.places.keys() - {"client"}), protocol.f, protocol.quorum


@pytest.mark.parametrize("name", ["tendermint", "hotstuff"])
def test_only_the_switch_changes_the_nodes_and_the_quorum(name):
    for n, f in {4: 1, 5: 1, 6: 1, 7: 2, 8: 2, 9: 2, 10: 3}.items():
        assert sizes(f"{name}?n={n}") == (n, f, n - f)
        assert sizes(f"{name}?n={n}&too_few=1") == (3 * f, f, 2 * f)
    with pytest.raises(protocols.Refused, match="n=3 is not allowed"):
        protocols.parse(f"{name}?n=3")


def test_pbft_loses_one_replica_and_one_vote():
    assert [sizes(f"pbft?f={f}") for f in (1, 2)] == [(4, 1, 3), (7, 2, 5)]
    assert [sizes(f"pbft?f={f}&too_few=1") for f in (1, 2)] == [(3, 1, 2), (6, 2, 4)]


@each_protocol
def test_a_run_without_faults_works_but_says_that_nothing_is_guaranteed(name):
    shown = finished(f"{name}?too_few=1").situation_at(-1)
    assert shown["word"] == ""
    assert shown["text"].lower().endswith("nothing is guaranteed.")
    assert "guaranteed" not in finished(name).situation_at(-1)["text"]


@each_protocol
def test_no_partition_is_offered_that_would_leave_a_quorum(name):
    run = finished(f"{name}?too_few=1&endless=1&live=1&until=2")
    besides = map(run.beside, range(len(run.events)))
    partition = [one["tries"] for one in besides if "tries" in one][-1][-1]
    assert "still has a quorum" in partition["why_not"]


def test_a_problem_without_traitors_has_the_warning_too():
    shown = finished("hotstuff?too_few=1&do=crash:0@0").situation_at(-1)
    assert (shown["word"], shown["text"].lower().count("nothing is guaranteed")) == ("Broken", 1)


def test_three_nodes_are_never_said_to_tolerate_a_traitor():
    broken = finished("tendermint?too_few=1&do=twin:0:1/2@0").situation_at(-1)
    assert broken["causes"]["text"].endswith("With only 3 validators, nothing is guaranteed.")
    harmless = finished("tendermint?too_few=1&do=traitor:0:person&do=traitor:1:person")
    text = traitor_warning(harmless.scenario.protocol, harmless.world.traitors, ())
    assert (text.count("nothing is guaranteed"), text.count("tolerates")) == (1, 0)
    assert "the protocol tolerates 1" not in str(harmless.report())


@each_protocol
def test_a_widened_search_leaves_the_switch_alone(name):
    assert "too_few" not in Variants(protocols.parse(name).protocol, None).options


@each_protocol
def test_one_twin_makes_two_honest_nodes_disagree_in_the_scenario(name):
    preset = next(one for one in protocols.get(name).presets if one.name == "too-few")
    assert safety_violations(f"{name}?{preset.query}") & {"agreement", "same_order"}
    assert not safety_violations(f"{name}?{preset.changed_query()}")


@pytest.mark.parametrize(
    ("link", "tick"),
    [
        ("hotstuff?views=4", 0),
        ("hotstuff?endless=1", 0),
        ("tendermint?endless=1&do=request:2:submit@5&do=request:0:submit@5", 5),
    ],
)
def test_the_copies_of_a_leader_propose_different_blocks(link, tick):
    run = finished(f"{link}&until=8&do=twin:1:0/2@{tick}")
    sent = {one.message: one.body for one in run.events}
    assert sent["1~0.Proposal"] != sent["1_b~2.Proposal"]


def test_finality_names_the_abandoned_block_after_a_replica_has_executed_both_branches():
    preset = next(one for one in protocols.get("hotstuff").presets if one.name == "too-few")
    run = finished(f"hotstuff?{preset.query}".replace("&do=twin:1:2/0@14", ""))
    assert run.situation_at(-1)["text"].endswith("block 6d does not extend block 1a.")


@pytest.mark.slow
@each_protocol
def test_the_random_attacks_break_3f_nodes(name):
    assert has_reached(
        any(safety_violations(attack(name, seed, "too_few=1")) for seed in range(200))
    )


@pytest.mark.soak
@each_protocol
@pytest.mark.parametrize("runs", [30, pytest.param(10_000, marks=pytest.mark.long_soak)])
def test_the_random_attacks_never_break_3f_plus_1_nodes(name, runs):
    links = (attack(name, seed) for seed in range(runs))
    assert [link for link in links if safety_violations(link)] == []


@pytest.mark.parametrize(
    "link", ["pbft?requests=2&do=twin:client:1/0@0", "hotstuff?do=twin:2:/0,1@1"]
)
def test_a_twin_that_only_delays_a_commit_does_not_make_the_run_stuck(link):
    run = finished(f"{link}&too_few=1&endless=1&live=1&until=40")
    besides = map(run.beside, range(len(run.events)))
    assert {one["situation"]["word"] for one in besides if "situation" in one} == {""}
