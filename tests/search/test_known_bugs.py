"""The table of known bugs is true, as far as a short search shows."""

import pytest

from benchmarks.known_bugs import faults_of, measured, real, table
from benchmarks.support.bugs import BUGS
from protocols import explore, find, parse

STATES = 20_000
KNOWN = [bug for bug in BUGS if bug.fewest]


@pytest.mark.slow
@pytest.mark.parametrize("bug", KNOWN, ids=lambda bug: bug.name)
def test_the_smallest_run_is_as_the_table_says(bug):
    """And the simulation confirms it; what a moment does not prove is at least no smaller."""
    scenario, faults = parse(bug.text), faults_of(bug.faults)
    *_, came = find(scenario, faults, properties=(bug.breaks,), states_max=STATES, prove=False)
    size = came.found.faults, came.found.steps
    assert size == bug.fewest if came.minimal else size >= bug.fewest
    assert real(came.found)


@pytest.mark.soak
@pytest.mark.parametrize("bug", BUGS, ids=lambda bug: bug.name)
def test_without_the_bug_nothing_is_found(bug):
    scenario = parse(bug.twin) if bug.twin else parse(bug.text).mended()
    faults = faults_of(bug.faults if bug.bears is None else bug.bears)
    came = explore(scenario, faults, properties=(bug.breaks,), states_max=500)
    assert not came.found


def test_the_table_is_printed():
    _, row, score, alarms = table(iter([measured(KNOWN[0], 1.0)]))
    assert row.startswith(KNOWN[0].name) and "5/5" in row and "none of" in row
    assert score.startswith("1 bugs: 1 found") and alarms.endswith("0 false alarms")
