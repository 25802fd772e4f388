"""A pytest plugin that chooses the tests to run.

Without a path, `-k` or `--protocol`, these are the short tests, which need only Python. With only
`--golden`, they are those that write goldens. Most markers follow from a test's fixtures.
"""

from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest

PACKAGES = Path(__file__).parents[2].glob("protocols/library/[!_]*/__init__.py")
SLUGS = frozenset(path.parent.name.replace("_", "-") for path in PACKAGES)
"""from the folders, because `protocols.catalogue()` loads every protocol"""
LIBRARY_TESTS = Path(__file__).parents[1] / "library"
SERVER_FIXTURES = {"browser", "shared_site", "own_site", "postgres_server", "redis"}
SLOW_FIXTURES = {"statics", "published", "scale", "dejavu"}
WITH_PUBLISHING_S = 600
"""for a test of the published folder: any of them may be the first, and wait for its build"""
SWEEP_MIN_PROTOCOLS = 10
"""A test with fewer has chosen its examples on purpose."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--protocol", choices=sorted(SLUGS), metavar="SLUG", help="only the tests of this protocol"
    )


@cache
def protocol_of_file(path: Path) -> str | None:
    """For tests/library/test_NAME*.py."""
    name = f"{path.stem.replace('_', '-')}-" if path.parent == LIBRARY_TESTS else ""
    return max((slug for slug in SLUGS if name.startswith(f"test-{slug}-")), key=len, default=None)


def slug_of(item: pytest.Function) -> str | None:
    return item.callspec.params.get("slug") if hasattr(item, "callspec") else None


def sweeps(items: list[pytest.Function]) -> set[object]:
    """The test functions whose parameter `slug` runs through the library."""
    slugs = defaultdict(set)
    for item in items:
        slugs[item.function].add(slug_of(item))
    return {test for test, found in slugs.items() if len(found & SLUGS) >= SWEEP_MIN_PROTOCOLS}


def uses_random_input(item: pytest.Function) -> bool:
    """Whether Hypothesis drives the test, or it calls a generator of kernel/campaign.py."""
    names = item.function.__code__.co_names
    return hasattr(item.obj, "hypothesis") or "campaign" in names or "scenarios" in names


def add_markers(items: list[pytest.Function]) -> None:
    sweeping = sweeps(items)
    for item in items:
        fixtures = set(item.fixturenames)
        if fixtures & SERVER_FIXTURES:
            item.add_marker(pytest.mark.real_server)
        if "published" in fixtures:
            item.add_marker(pytest.mark.timeout(WITH_PUBLISHING_S))
        is_sweep = item.function in sweeping and slug_of(item) in SLUGS
        if is_sweep or fixtures & SLOW_FIXTURES or uses_random_input(item):
            item.add_marker(pytest.mark.slow)
        is_asked_for = item.config.option.protocol or item.config.option.golden
        if item.get_closest_marker("soak_or_protocol") and not is_asked_for:
            item.add_marker(pytest.mark.soak)
        grows_in_soak = "scale" in fixtures or hasattr(item.obj, "hypothesis")
        if grows_in_soak and item.config.option.markexpr.startswith("soak"):
            item.add_marker(pytest.mark.soak)
            item.add_marker(pytest.mark.timeout(3_600))
        # The tests of one protocol share its runs, and the others of a file share its fixtures.
        item.add_marker(pytest.mark.xdist_group(slug_of(item) or item.module.__name__))


def is_chosen(item: pytest.Function, config: pytest.Config) -> bool:
    if slug := config.option.protocol:
        return slug in (slug_of(item), protocol_of_file(item.path))
    if config.option.file_or_dir or config.option.keyword or config.option.markexpr != "not soak":
        return True
    if config.option.golden or "golden" in item.fixturenames:
        return "golden" in item.fixturenames
    marks = {mark.name for mark in item.iter_markers()}
    return "smoke" in marks or not marks & {"slow", "real_server"}


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Importing the test files of all other protocols would take seconds."""
    slug = config.option.protocol
    return True if slug and protocol_of_file(collection_path) not in (None, slug) else None


@pytest.hookimpl(tryfirst=True)  # before `-m` selects tests
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    add_markers(items)
    chosen = {item for item in items if is_chosen(item, config)}
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]
