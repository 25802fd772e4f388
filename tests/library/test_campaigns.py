"""Within its tolerated faults, every protocol stays safe, and works again after all repairs.

`python -m tests.support.campaigns SLUG` shortens the link of a finding.
"""

from collections import Counter

import pytest

from protocols import Fault
from tests.support import campaigns
from tests.support.campaigns.buttons import buttons_of
from tests.support.campaigns.random_faults import restartable
from tests.support.campaigns.settings import free_play
from tests.support.protocol_facts import where_to_say
from tests.support.seeds import has_reached
from tests.support.variants import each_protocol, sampled_protocols


def advice_for(finding):
    slug = finding.run.scenario.slug
    if finding.kind == "stall":
        return (
            "Add the missing retry, or take the fault out of `tolerates()`. If the algorithm "
            f"promises no progress here, say why in {where_to_say(slug, 'stalls')}."
        )
    return (
        "Correct the protocol, or take the fault out of `tolerates()`. "
        f"`python -m tests.support.campaigns {slug} --seed {campaigns.TEST_SEED}` "
        "shortens the link."
    )


def checked(campaign, slug, scale):
    """What took effect. Fails at the first finding that none of the protocol's stalls explains."""
    counts = Counter()
    for _, finding in campaigns.findings(campaigns.sample(campaign, slug, scale), counts):
        pytest.fail(f"{finding}\n{advice_for(finding)}")
    assert has_reached(counts["not tolerated"] <= counts["runs"]), (
        "Most runs exceed `tolerates()`. Let it name the faults that follow from the tolerated "
        f"ones, such as TIMER with DELAY. {counts}"
    )
    return counts


def tolerates(slug, fault):
    protocol = free_play(slug).protocol
    return fault in protocol.budget().free & protocol.faults


def assert_effects(slug, counts, *, restarts=0.0, heals=0.0, requests=0.0):
    """So many in each run on average, where the protocol has them, and most of those drawn."""
    protocol = free_play(slug).protocol
    least = {
        "recover": restarts * bool(restartable(protocol)),
        "heal": heals * tolerates(slug, Fault.PARTITION),
        "request": requests * bool(buttons_of(protocol)),
    }
    for kind, each_run in least.items():
        assert has_reached(counts[kind] >= each_run * max(counts["runs"], 1)), counts
        assert has_reached(counts[kind] >= 0.8 * counts[f"{kind} drawn"]), counts


@each_protocol
def test_random_faults_with_their_repairs(slug, scale):
    counts = checked(campaigns.random_runs, slug, scale)
    assert_effects(slug, counts, restarts=0.5, heals=0.3, requests=0.3)
    assert has_reached(counts["served"] >= 2 * scale), (
        "After all repairs, the liveness properties must hold again. If something else shows that "
        f"it works, say so in {where_to_say(slug, 'progress')}. {counts}"
    )
    protocol = free_play(slug).protocol
    for node in restartable(protocol):
        assert has_reached(counts[f"recover {protocol.places[node].seat.role.__name__}"]), node


@sampled_protocols
def test_unusual_parameters_are_safe(slug, scale):
    counts = checked(campaigns.unusual_parameters, slug, scale)
    assert has_reached(counts["runs"] >= 8 * scale)
    assert_effects(slug, counts, restarts=0.2, heals=0.05, requests=0.1)


@pytest.mark.soak
@sampled_protocols
def test_rolling_restarts(slug, scale):
    counts = checked(campaigns.rolling_restarts, slug, scale)
    if restartable(free_play(slug).protocol):
        assert_effects(slug, counts, restarts=2, heals=0.2, requests=0.2)


@pytest.mark.soak
@sampled_protocols
def test_partition_stories_with_one_change(slug, scale):
    counts = checked(campaigns.partition_stories, slug, scale)
    if tolerates(slug, Fault.PARTITION):
        assert_effects(slug, counts, heals=1, requests=0.9)


@sampled_protocols
def test_a_node_that_is_cut_off_for_one_tick(slug, scale):
    counts = checked(campaigns.short_partitions, slug, scale)
    assert_effects(slug, counts, heals=1)


@sampled_protocols
def test_leader_changes_and_old_messages(slug, scale):
    counts = checked(campaigns.leader_changes, slug, scale)
    assert has_reached(counts["runs"] >= 20 * scale)
    if tolerates(slug, Fault.PARTITION):
        assert has_reached(counts["heal"] >= counts["runs"] / 2), counts
    if tolerates(slug, Fault.DELAY):
        assert has_reached(counts["deliver"] + counts["delay"] >= counts["runs"] / 2), counts


@sampled_protocols
def test_single_lies_to_single_receivers(slug, scale):
    counts = checked(campaigns.single_lies, slug, scale)
    assert has_reached(counts["say"] >= counts["runs"] / 2), counts


@pytest.mark.soak
@sampled_protocols
def test_later_requests_do_not_postpone_the_first(slug, scale):
    counts = checked(campaigns.steady_requests, slug, scale)
    assert has_reached(counts["drop"] >= counts["runs"] / 4), counts


@sampled_protocols
def test_progress_while_the_tolerated_nodes_stay_down(slug, scale):
    counts = checked(campaigns.nodes_stay_down, slug, scale)
    assert has_reached(counts["crash"] >= counts["runs"] / 2), counts


@pytest.mark.soak
@sampled_protocols
def test_progress_under_its_own_condition_after_more_faults_than_the_budget(slug, scale):
    counts = checked(campaigns.beyond_budget, slug, scale)
    assert has_reached(counts["beyond budget"] >= counts["runs"] / 8), counts
    assert has_reached(counts["served"] >= counts["runs"] / 2), counts


@each_protocol
def test_schedules_for_rare_branches(slug, scale):
    counts = checked(campaigns.written_schedules, slug, scale)
    assert not counts["not tolerated"]


@pytest.mark.soak
@sampled_protocols
def test_presets_with_one_late_or_duplicated_message(slug, scale):
    counts = checked(campaigns.changed_presets, slug, scale)
    assert has_reached(counts["delay"] + counts["copy"] >= counts["runs"])
    if tolerates(slug, Fault.DELAY) or tolerates(slug, Fault.DUPLICATE):
        assert has_reached(counts["runs"] >= 3)
    assert_effects(slug, counts)
