"""The classic mistakes, found by search: in a small setting, without anybody's help."""

import pytest

import protocols
from protocols import Fault, Run, explore, find, parse, wander

MISTAKES = [
    (slug, name) for slug in protocols.catalogue() for name in protocols.get(slug).mutations
]
# What takes a search more than a moment, and perhaps a second seed.
DEEP = {("tendermint", "unlocks-on-nil")}
# What takes a search seconds. Each also has a preset that shows it: see test_every_protocol.py.
SLOW = {
    ("chain-replication", "hands-on-once"),
    ("hotstuff", "ignores-gaps"),
    ("hotstuff", "two-chain"),
    ("hotstuff", "wants-both"),
    ("kafka", "last-replica-stays"),
    ("multi-paxos", "forgets-promise"),
    ("mysticeti", "passes-undecided"),
    ("paxos", "forgets-promise"),
    ("paxos", "reuses-ballots"),
    ("raft", "longest-log"),
    ("raft", "truncates-always"),
    ("raft-kv", "reads-before-no-op"),
    ("raft-membership", "changes-before-commit"),
    ("raft-membership", "keeps-conflict"),
    ("raft-membership", "two-at-once"),
    ("sentinel", "ignores-offset"),
    ("sentinel", "no-majority"),
    ("swim", "resurrects"),
    ("tendermint", "counts-copies"),
    ("tendermint", "ignores-lock"),
    ("zab", "acks-before-flush"),
}
SOON = [
    pytest.param(*one, marks=[pytest.mark.soak] if one in SLOW else [])
    for one in MISTAKES
    if one not in DEEP
]


def red(scenario):
    """The names of the properties that are violated in the end."""
    properties = Run(scenario).finish().report()["properties"]
    return {one["name"] for one in properties if one["status"] == "violated"}


def found_by(slug, mutation, seed):
    """What a search finds. It is real: the simulation breaks the same, and only by the mistake."""
    scenario, faults, breaks = protocols.setting(slug, mutation)
    *_, finding = find(scenario, faults, properties=breaks, prove=False, seed=seed)
    if finding.found:
        assert finding.found.name in breaks and finding.found.name in red(finding.found.scenario)
        assert finding.found.name not in red(finding.found.scenario.mended())
    return finding.found


@pytest.mark.parametrize(("slug", "mutation"), SOON)
def test_a_mistake_is_found(slug, mutation):
    said = "give it a smaller setting: Mutation.small and .faults"
    assert found_by(slug, mutation, seed=1), said


@pytest.mark.soak
@pytest.mark.parametrize(("slug", "mutation"), sorted(DEEP))
def test_a_deep_mistake_is_found_by_one_of_some_searches(slug, mutation):
    assert any(found_by(slug, mutation, seed) for seed in range(1, 9))


@pytest.mark.parametrize(("slug", "mutation"), MISTAKES)
def test_without_it_nothing_is_wrong_in_the_same_bounds(slug, mutation):
    """As far as a moment's search goes. Liveness may need more than these bounds allow."""
    scenario, faults, breaks = protocols.setting(slug, mutation)
    declared = scenario.protocol.properties
    safety = tuple(one.name for one in declared if one.name in breaks and one.nature == "safety")
    sound = scenario.mended()
    assert explore(sound, faults, properties=safety, states_max=500).found is None
    assert wander(sound, faults, properties=safety, walks=5).found is None


CRASH = {Fault.CRASH: 1}
ATOMIC = ("two-phase-commit/?n=2&mutation=doubt-aborts", CRASH, ("agreement",))
SHORT = [
    ATOMIC,
    ("two-phase-commit/?n=1&mutation=silence-is-yes", {Fault.DROP: 1}, ("all_yes",)),
    ("three-phase-commit/?n=2&mutation=timers-alone", CRASH, ("agreement",)),
    ("byzantine-generals/?n=3&m=1", {Fault.TRAITOR: 1}, ("ic2",)),
]


@pytest.mark.parametrize(("text", "faults", "breaks"), SHORT)
def test_a_walk_finds_no_less_than_it_takes(text, faults, breaks):
    found = wander(parse(text), faults, properties=breaks).found
    fewest = explore(parse(text), faults, properties=breaks).found
    assert fewest.faults <= found.faults
    assert len(found.scenario.do) <= 2


def test_the_same_seed_walks_the_same_ways():
    text, faults, breaks = ATOMIC
    one, two = (wander(parse(text), faults, properties=breaks, seed=7) for _ in range(2))
    assert one.found and one == two
    assert one.found.scenario.text == two.found.scenario.text


def test_walks_end_when_told_to():
    sound = parse(ATOMIC[0]).mended()
    assert wander(sound, CRASH, properties=ATOMIC[2], walks=5).walks == 5
    assert wander(sound, CRASH, stop=lambda: True).walks == 1
