"""The classic mistakes, found by search: in a small setting, without anybody's help.

tests/golden/bugs/ keeps the link that a search found for each. `./dev golden` searches only where a
link is missing or no longer shows its bug, and `./dev soak --long` searches for all.
"""

from contextlib import suppress

import pytest

import protocols
from protocols import Fault, Refused, Run, explore, find, parse, wander
from tests.conftest import GOLDEN
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.variants import sampled

WITH_BUGS = [slug for slug in protocols.catalogue() if protocols.get(slug).mutations]
MISTAKES = [(slug, name) for slug in WITH_BUGS for name in protocols.get(slug).mutations]


def red(scenario):
    """The names of the properties that are violated in the end."""
    properties = Run(scenario).finish().report()["properties"]
    return {one["name"] for one in properties if one["status"] == "violated"}


def shows_its_bug(scenario):
    """The run violates a property that its bug names, and does not without the bug."""
    breaks = scenario.protocol.mutations[scenario.protocol.mutation].breaks
    return bool(red(scenario).intersection(breaks) - red(scenario.mended()))


def search_for(slug, mutation):
    scenario, faults, breaks = protocols.setting(slug, mutation)
    seeds = facts_of(slug).search_seeds.get(mutation)
    for seed in seeds.value if seeds else [1]:
        *_, finding = find(scenario, faults, properties=breaks, prove=False, seed=seed)
        if finding.found:
            assert finding.found.name in red(finding.found.scenario)
            return finding.found.scenario
    pytest.fail(
        f"No search finds {mutation}. Give it a smaller setting: Mutation.small, .faults. "
        f"Or try more seeds with {where_to_say(slug, 'search_seeds')}."
    )


def kept_links(slug):
    """The scenarios that still show their bugs, by the bugs' names."""
    file = GOLDEN / "bugs" / f"{slug}.txt"
    kept = {}
    for link in file.read_text("utf-8").split() if file.exists() else ():
        with suppress(Refused):  # its bug or a parameter is gone
            if shows_its_bug(scenario := parse(link)):
                kept[scenario.protocol.mutation] = scenario
    return kept


@pytest.mark.timeout(1_800)
@pytest.mark.parametrize("slug", WITH_BUGS)
def test_the_link_that_a_search_found_shows_the_bug(slug, golden, request):
    links, bugs = kept_links(slug), protocols.get(slug).mutations
    if request.config.option.golden:
        links |= {bug: search_for(slug, bug) for bug in bugs if bug not in links}
    assert links.keys() == bugs.keys(), "./dev golden searches for a new link"
    golden(f"bugs/{slug}.txt", "".join(f"{links[bug].text}\n" for bug in bugs))


@pytest.mark.soak
@pytest.mark.parametrize(("slug", "mutation"), sampled(MISTAKES))
def test_a_search_finds_the_bug(slug, mutation):
    assert shows_its_bug(search_for(slug, mutation))


@pytest.mark.parametrize(("slug", "mutation"), sampled(MISTAKES))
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
