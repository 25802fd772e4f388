"""Every challenge: it begins with a sound run, and the search settles it within its own bounds."""

import re
from itertools import combinations

import pytest

import protocols
from protocols import Fault, Run, describe, find, parse
from protocols.kernel import Level
from protocols.search.analysis.solve_challenge import asked, shrink_within, spent
from tests.support.variants import sampled

ALL = [(slug, one) for slug in protocols.catalogue() for one in protocols.challenges_of(slug)]
TASKS = [(slug, one) for slug, one in ALL if not one.asks]
QUESTIONS = [pytest.param(slug, one, id=f"{slug}/{one.name}") for slug, one in ALL if one.asks]
HARD = [
    pytest.param(slug, one, id=f"{slug}/{one.name}") for slug, one in ALL if one.level == Level.HARD
]
REACHED = ("violated", "witnessed")


def status(scenario, name):
    rows = Run(scenario).finish().report()["properties"]
    return next(one["status"] for one in rows if one["name"] == name)


def solve(start, one):
    """The search's first solution, and when there is none, its verdict."""
    *_, finding = find(
        start, one.faults, properties=(one.goal,), seed=start.seed, prove=False,
        shorten=shrink_within(start, one.faults),
    )  # fmt: skip
    return finding


def is_possible(slug, one):
    """Fails unless the search finds a solution within the rules, or proves that there is none."""
    start = parse(f"{slug}/?{one.query}")
    assert status(start, one.goal) not in REACHED and not spent(start)
    finding = solve(start, one)
    if finding.verdict == "none":
        return False
    assert finding.found, "the search gave up: allow more faults, or make the scenario smaller"
    solved = finding.found.scenario
    assert status(solved, one.goal) in REACHED
    assert asked(solved) == asked(start)
    assert all(count <= one.faults.get(kind, 0) for kind, count in spent(solved).items())
    return True


@pytest.mark.parametrize(("slug", "one"), sampled(TASKS), ids=lambda one: getattr(one, "name", one))
def test_the_search_solves_a_task(slug, one):
    assert is_possible(slug, one), "give it more faults, or ask whether it is possible"


@pytest.mark.parametrize(("slug", "one"), QUESTIONS)
def test_the_search_answers_a_question(slug, one, golden):
    answer = "possible\n" if is_possible(slug, one) else "impossible\n"
    golden(f"answers/{slug}/{one.name}.txt", answer)


def attempts_without_a_choice(slug, one):
    """Lists the interventions of one Drop, of one Crash, and of Traitor switches alone."""
    start = parse(f"{slug}/?{one.query}")
    events = Run(start).finish().events
    nodes = list(start.protocol.places)
    if Fault.DROP in one.faults:
        sent = [event.name for event in events if event.name and event.name.startswith("sent ")]
        yield from ([f"drop:{name.removeprefix('sent ')}"] for name in sent)
    if Fault.CRASH in one.faults:
        ticks = sorted({event.at for event in events})
        yield from ([f"crash:{node}@{tick}"] for node in nodes for tick in ticks)
    for count in range(1, one.faults.get(Fault.TRAITOR, 0) + 1):
        strategy = describe(slug)["default_strategy"]
        for traitors in combinations(nodes, count):
            yield [f"traitor:{node}:{strategy}" for node in traitors]


@pytest.mark.parametrize(("slug", "one"), HARD)
def test_a_hard_challenge_takes_more_than_one_click_or_the_traitor_switches(slug, one):
    for attempt in attempts_without_a_choice(slug, one):
        link = "&do=".join([f"{slug}/?{one.query}", *attempt])
        assert status(parse(link), one.goal) not in REACHED, f"{link} solves it: lower its level"


def test_a_link_tells_it_from_all_others():
    """Whatever has been done to its run by then: so a browser knows what it has solved."""
    links = [one["link"] for slug in protocols.catalogue() for one in describe(slug)["challenges"]]
    told = {re.sub(r"&do=[^&#]*", "", link) for link in links}
    assert len(told) == len(links) == len(ALL)
    assert any(link.endswith("&seed=1#goal=agreement&with=drop.1") for link in told)


def test_a_solution_leaves_no_request_out_and_lets_nothing_else_go_wrong():
    """That the others do not hear of a change is no feat where nobody is asked to tell them."""
    told = "&do=request:a:remove:item=milk@1&do=request:a:gossip@2"
    start = parse(f"crdt/?n=2&data=or-set&start=alike&every=0{told}")
    shorten = shrink_within(start, {Fault.DROP: 1})
    *_, finding = find(start, {Fault.DROP: 1}, properties=("converged",), shorten=shorten)
    solved = finding.found.scenario
    assert asked(solved) == asked(start) and spent(solved) == {"drop": 1}
    assert shrink_within(start, {})(solved, "converged") is None
