"""A pytest plugin that derives the markers `real_server` and `slow` from fixtures and paths.

A single test that these rules miss gets its marker from a decorator.
"""

import pytest

SERVER_FIXTURES = {"browser", "shared_site", "own_site", "postgres_server", "redis"}
SLOW_FIXTURES = {"statics", "scale"}

# Both lists hold prefixes of test ids.
SERVER_TESTS = (
    "tests/playground/rooms/live/test_cancellation.py::test_while_redis",
    "tests/playground/rooms/test_creator.py",
    "tests/playground/rooms/test_unread_sockets.py",
    "tests/test_cluster.py",
    "tests/test_nginx.py",
)
SLOW_TESTS = (
    "tests/kernel/search/",
    "tests/kernel/test_random_scenarios.py",
    "tests/protocols/test_challenges.py",
    "tests/protocols/test_exhaustively.py",
    "tests/protocols/test_mutations.py",
    "tests/test_docs.py::test_the_example_protocol",
    "tests/test_install.py",
)


@pytest.hookimpl(tryfirst=True)  # before `-m` selects tests
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        fixtures = set(item.fixturenames)
        if fixtures & SERVER_FIXTURES or item.nodeid.startswith(SERVER_TESTS):
            item.add_marker(pytest.mark.real_server)
        if fixtures & SLOW_FIXTURES or item.nodeid.startswith(SLOW_TESTS):
            item.add_marker(pytest.mark.slow)
