"""No handler, property or view raises: not with a deliberate bug, nor beyond the fault budget."""

import pytest

import protocols
from tests.support.library.exception_campaign import disturbed_scenario, search, show, variants
from tests.support.variants import sampled

VARIANTS = [(slug, bug) for slug in protocols.catalogue() for bug in variants(slug)]
RUNS_WITH_BUG, SOAK_RUNS_WITH_BUG = 1, 50
RUNS_WITHOUT_BUG, SOAK_RUNS_WITHOUT_BUG = 6, 120


@pytest.mark.parametrize(("slug", "bug"), sampled(VARIANTS))
def test_random_runs_raise_nothing(slug, bug, scale):
    with_bug = RUNS_WITH_BUG if scale == 1 else SOAK_RUNS_WITH_BUG
    without_bug = RUNS_WITHOUT_BUG if scale == 1 else SOAK_RUNS_WITHOUT_BUG
    for number in range(with_bug if bug else without_bug):
        scenario = disturbed_scenario(slug, bug, number)
        assert show(scenario) == [], scenario.text


@pytest.mark.parametrize(("slug", "bug"), sampled(VARIANTS))
def test_short_searches_raise_nothing(slug, bug, scale):
    for seed in range(scale):
        for found in search(slug, bug, seed):
            assert show(found) == [], found.text
