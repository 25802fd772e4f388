"""A pytest plugin that derives the markers `real_server`, `slow`, `protocol` and `sweep`.

It reads fixtures, parameters and paths. A test that these rules miss has a decorator.
"""

from collections import defaultdict

import pytest

from tests.support.library.changes import SLUGS, subject_of

SERVER_FIXTURES = {"browser", "shared_site", "own_site", "postgres_server", "redis"}
SLOW_FIXTURES = {"statics", "published", "scale"}
WITH_PUBLISHING_S = 600
"""for a test of the published folder: any of them may be the first, and wait for its build"""
SWEEP_MIN_PROTOCOLS = 10
"""A test with fewer has chosen its examples on purpose, so every command keeps all of them."""


def uses_random_input(item: pytest.Function) -> bool:
    """Whether Hypothesis drives the test, or it calls a generator of kernel/campaign.py."""
    names = item.function.__code__.co_names
    return hasattr(item.obj, "hypothesis") or "campaign" in names or "scenarios" in names


def slug_of(item: pytest.Function) -> str | None:
    return item.callspec.params.get("slug") if hasattr(item, "callspec") else None


def sweeps(items: list[pytest.Function]) -> set[object]:
    """The test functions whose parameter `slug` runs through the library."""
    slugs = defaultdict(set)
    for item in items:
        slugs[item.function].add(slug_of(item))
    return {one for one, found in slugs.items() if len(found & SLUGS) >= SWEEP_MIN_PROTOCOLS}


@pytest.hookimpl(tryfirst=True)  # before `-m` selects tests
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    sweeping = sweeps(items)
    for item in items:
        fixtures = set(item.fixturenames)
        if fixtures & SERVER_FIXTURES:
            item.add_marker(pytest.mark.real_server)
        if "published" in fixtures:
            item.add_marker(pytest.mark.timeout(WITH_PUBLISHING_S))
        if fixtures & SLOW_FIXTURES or uses_random_input(item):
            item.add_marker(pytest.mark.slow)
        if item.function in sweeping and slug_of(item) in SLUGS:
            item.add_marker(pytest.mark.protocol(slug_of(item)))
            item.add_marker(pytest.mark.sweep)
        elif slug := subject_of(item.nodeid.partition("::")[0]):
            item.add_marker(pytest.mark.protocol(slug))
