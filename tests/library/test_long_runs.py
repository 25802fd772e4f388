"""A late request in free play costs about as much as an early one. Counts calls, never time."""

from cProfile import Profile
from itertools import islice
from unittest.mock import patch

import pytest

import protocols
from protocols import Run
from protocols.kernel.execution.state_machine import StateMachine
from protocols.story.readers import view_changes
from tests.support.library.long_play import after_each_press, free_play
from tests.support.library.shown import cells_at
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.variants import sampled

EARLY, LATE = range(20, 26), range(62, 68)  # numbers of requests
REQUEST_TICKS = 20
GROWTH_MAX = 1.3


def after_requests(slug, count):
    return list(islice(after_each_press(slug, 0, REQUEST_TICKS), count))


def advance(run, tick):
    """Makes all that a page gets of the events up to that tick, and returns their bytes."""
    start = len(run.events)
    run.raise_until(tick)
    run.finish()
    for number in range(start, len(run.events)):
        run.beside(number)
    return run.lines[start:]


def cost_per_event(run, first_tick, last_tick):
    """Calls and bytes. Each item of a generator counts as a call."""
    # A layout depends only on the view at that event, so most of them can be left out.
    with patch.object(view_changes, "lay_out", lambda _: view_changes.HIDDEN):
        advance(run, max(run.scenario.until, first_tick - 2 * REQUEST_TICKS))
    advance(run, first_tick)
    with Profile() as profile:
        lines = advance(run, last_tick)
    calls = sum(one.callcount for one in profile.getstats())
    return calls / len(lines), sum(map(len, lines)) / len(lines)


def growth(scenario, early_ticks, late_ticks):
    """Of calls and of bytes. The run has its own state machine, so no handler's result is known."""
    run = Run(scenario._replace(until=1), StateMachine(scenario.protocol))
    early, late = (cost_per_event(run, *ticks) for ticks in (early_ticks, late_ticks))
    return late[0] / early[0], late[1] / early[1]


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_a_late_request_costs_about_as_much_as_an_early_one(slug):
    runs = after_requests(slug, LATE.stop + 1)
    if len(runs) <= LATE.stop:
        return  # the protocol decides once, and then rests
    early, late = ((runs[one.start].until, runs[one.stop].until) for one in (EARLY, LATE))
    calls, size = growth(runs[-1], early, late)
    facts = facts_of(slug)
    assert calls < (facts.growth_max.value if facts.growth_max else GROWTH_MAX), (
        f"A late request takes {calls:.2f} times the function calls of an early one. Let views, "
        "handlers and properties read only the latest entries of a growing field, or write "
        f"Excepted(LIMIT, 'reason') into {where_to_say(slug, 'growth_max')}."
    )
    assert size < GROWTH_MAX or not facts.has_constant_state


@pytest.mark.slow
def test_an_idle_hotstuff_costs_the_same_at_a_late_tick():
    calls, _ = growth(free_play("hotstuff"), (300, 500), (2_000, 2_200))
    assert calls < GROWTH_MAX


@pytest.mark.soak
def test_a_late_block_of_nakamoto_costs_about_as_much_as_an_early_one():
    calls, size = growth(free_play("nakamoto"), (700, 1_300), (3_000, 3_600))
    assert calls < GROWTH_MAX and size < GROWTH_MAX


def test_nakamoto_discards_a_branch_that_is_already_archived():
    scenario = free_play("nakamoto").add("cut:shop,a,b/c,d@100").add("heal@1900")
    run = Run(scenario._replace(until=2_100)).finish()
    states = [one["state"] for one in run.report()["nodes"].values()]
    assert max(one["gave_up"] for one in states) > 64
    assert len({(one["archive"], one["chain"][0]) for one in states}) == 1


@pytest.mark.soak
@pytest.mark.parametrize("slug", ["pbft", "payments", "nakamoto", "hotstuff", "event-driven"])
def test_the_views_of_a_long_run_keep_only_its_end(slug):
    run = Run(after_requests(slug, 30)[-1]).finish()
    for view in run.views_at(len(run.events) - 1):
        rows = cells_at(run, view=view)
        assert 0 < len(rows) <= 20 and max(map(len, rows.values())) <= 20
