"""A search reports no counterexample outside the faults that it was allowed."""

from itertools import islice

import pytest

import protocols
from protocols import Fault, Run, explore, find, parse, wander
from protocols.search.analysis.search_setting import setting_for
from protocols.search.counterexample.allowed_faults import is_allowed
from protocols.search.counterexample.shrink import violates
from tests.support.variants import sampled

EARLY_TIMERS = (
    "three-phase-commit/?n=3&net=2&do=crash:c@c~p1.PreCommit"
    "&do=fire:p1.states@1&do=fire:p2.states@1"
)
RELY_ON_TIMING = [
    *(
        slug
        for slug in protocols.catalogue()
        if (one := parse(f"{slug}/").protocol).tolerates().patient or one.rounds()
    ),
    "token-ring/?ack=1",
]
BUGS = [
    (slug, bug)
    for slug in RELY_ON_TIMING
    if "/" not in slug
    for bug in protocols.get(slug).mutations
]


def searched(setting, turns, **options):
    """The violation that the search has found after so many turns, or None."""
    scenario, faults, properties = setting
    *_, came = islice(find(scenario, faults, properties=properties, prove=False, **options), turns)
    return came.found if isinstance(came, protocols.Finding) else came.best


def assert_stays_within(found, faults):
    """Judges by the events, in a run of a protocol that relies on timing."""
    scenario = found.scenario
    events = Run(scenario).finish().events
    tick = next(
        one.at
        for one in events
        if one.kind == "property-violated" and ("property", found.name) in one.more
    )
    used = Run(scenario._replace(live=True, until=tick)).finish().report()["budget"]["used"]
    assert used.get("timer", 0) <= faults.get(Fault.TIMER, 0), scenario.text
    if bound := scenario.protocol.tolerates().delay:
        sent = {one.message: one.at for one in events if one.kind == "message-sent"}
        arrivals = (one for one in events if one.kind == "message-delivered" and one.at <= tick)
        slowest = max((one.at - sent.get(one.message, one.at) for one in arrivals), default=0)
        assert slowest <= max(bound, scenario.network.hi), scenario.text


@pytest.mark.parametrize(
    ("link", "faults", "expected"),
    [
        (EARLY_TIMERS, {Fault.CRASH: 2, Fault.RECOVER: 1}, False),
        (EARLY_TIMERS, {Fault.CRASH: 1, Fault.TIMER: 1}, False),
        (EARLY_TIMERS, {Fault.TIMER: 2}, False),
        (EARLY_TIMERS, {Fault.CRASH: 1, Fault.TIMER: 2}, True),
    ],
)
def test_early_timers_count_where_timeouts_are_reliable(link, faults, expected):
    run = parse(link)
    assert is_allowed(run, "agreement", run.doing([]), faults) == expected


@pytest.mark.parametrize(
    ("network", "faults", "expected"),
    [("net=3", "", True), ("net=1", "&do=delay:1~3.Election:3&do=delay:2~3.Election:9", False)],
)
def test_only_the_given_network_may_be_too_slow(network, faults, expected):
    given = f"bully/?n=3&{network}&do=request:1:elect@0"
    assert is_allowed(parse(given + faults), "one_leader", parse(given), {}) == expected


@pytest.mark.soak
def test_three_phase_commit_is_not_blamed_for_early_timers():
    scenario, faults, properties = setting_for(parse("three-phase-commit/?n=3&net=2"))
    came = explore(scenario, faults, properties=properties)
    assert (came.verdict, came.found) == ("gave up", None)


@pytest.mark.soak
def test_no_method_blames_chain_replication_for_an_early_timer():
    setting = setting_for(parse("chain-replication/?net=2"))
    assert not explore(setting.scenario, setting.faults, states_max=3_000).found
    assert not wander(setting.scenario, setting.faults, walks=20).found
    assert not searched(setting, 20)
    assert not searched(setting, 20, widen=True)


@pytest.mark.slow
@pytest.mark.parametrize(("slug", "bug"), sampled(BUGS))
def test_deliberate_bugs_are_found_within_their_faults(slug, bug):
    setting = protocols.setting(slug, bug)
    found = searched(setting, 2_000)
    assert found
    assert_stays_within(found, setting.faults)


@pytest.mark.parametrize(
    ("networks", "turns", "widen"),
    [
        pytest.param(["2"], 8, False, marks=pytest.mark.slow),
        pytest.param(["1", "2", "3", "1-3", "2-6"], 40, False, marks=pytest.mark.long_soak),
        pytest.param(["1", "2", "3", "1-3", "2-6"], 40, True, marks=pytest.mark.long_soak),
    ],
)
@pytest.mark.parametrize("start", RELY_ON_TIMING)
def test_slower_networks_allow_no_further_fault(start, networks, turns, widen):
    """Only a network that is slower than the protocol assumes may break it."""
    for network in networks:
        setting = setting_for(parse(f"{start}{'&' if '?' in start else '/?'}net={network}"))
        if found := searched(setting, turns, widen=widen):
            assert_stays_within(found, setting.faults)
            assert not Run(found.scenario).finish().report()["budget"]["inside"], found


@pytest.mark.parametrize("fault", [Fault.DROP, Fault.TIMER])
def test_one_fault_alone_does_not_break_bully(fault):
    """The search without time sees violations here, but their runs also need a late message."""
    scenario = parse("bully/?n=3&do=request:1:elect@1")
    events = Run(scenario).finish().events
    timers = [dict(one.more)["timer"] for one in events if one.kind == "timer-set"]
    singles = {
        Fault.DROP: [f"drop:{one.message}" for one in events if one.kind == "message-sent"],
        Fault.TIMER: [f"fire:{timer}@{tick}" for timer in timers for tick in range(1, 15)],
    }[fault]
    assert len(singles) >= 10
    assert not [one for one in singles if violates(scenario.add(one), "one_leader")]
    assert not explore(scenario, {fault: 1}, properties=("one_leader",), steps_max=40).found


def test_tolerated_crashes_spare_an_essential_node():
    given = parse("chain-replication/?do=request:c1:update:value=a@4")
    run = given.add("crash:m@1").add("crash:s2@2")
    assert not is_allowed(run, "done", given, {Fault.CRASH: 2})
    assert is_allowed(run, "done", given, {Fault.CRASH: 3})
