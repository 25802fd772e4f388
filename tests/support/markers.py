"""A pytest plugin that derives the markers `real_server` and `slow` from fixtures and paths.

A single test that these rules miss gets its marker from a decorator.
"""

import pytest

SERVER_FIXTURES = {"browser", "shared_site", "own_site", "postgres_server", "redis"}
SLOW_FIXTURES = {"statics", "published", "scale"}
WITH_PUBLISHING_S = 600
"""for a test of the published folder: any of them may be the first, and wait for its build"""

# Both lists hold prefixes of test ids.
SERVER_TESTS = (
    "tests/playground/features/rooms/live/test_cancellation.py::test_while_redis",
    "tests/playground/features/rooms/test_creator.py",
    "tests/playground/features/rooms/test_unread_sockets.py",
    "tests/test_cluster.py",
    "tests/test_nginx",
)
SLOW_TESTS = (
    "tests/search/explain/test_violation.py::test_every_mistake",
    "tests/kernel/common/test_limits.py::test_a_hostile_scenario",
    "tests/kernel/common/test_randomness.py::test_before_it_hears_of_the_drop",
    "tests/kernel/scenario/test_link_text.py::test_a_changed_link",
    "tests/kernel/scenario/test_scenario.py::test_parse_and_print",
    "tests/search/exhaustive/test_search.py",
    "tests/kernel/test_run.py::test_a_branch",
    "tests/teaching/lessons/test_tour_texts.py::test_the_last_step",
    "tests/pictures/test_formats.py",
    "tests/pictures/test_svg.py::test_every_preset",
    "tests/playground/features/lab/test_jobs.py",
    "tests/playground/test_settings.py::test_a_public_server",
    "tests/library/test_byzantine_generals.py::test_inside_the_budget",
    "tests/library/test_challenges.py::test_the_search",
    "tests/library/test_coffee_shop.py",
    "tests/library/test_durable_execution.py",
    "tests/library/test_exhaustively.py",
    "tests/library/test_gossip",
    "tests/library/test_mutations.py",
    "tests/library/test_payments.py::test_random",
    "tests/library/test_signed_generals.py::test_no_two_traitors",
    "tests/library/test_two_generals.py::test_five_messengers",
    "tests/library/test_two_generals_random.py",
    "tests/library/test_wrong_files.py",
    "tests/test_deploy.py::test_what_the_image_holds",
    "tests/test_docs.py::test_an_example_of_the_command_line",
    "tests/test_docs.py::test_the_example_protocol",
    "tests/test_install.py",
)


def uses_random_input(item: pytest.Function) -> bool:
    """Whether Hypothesis drives the test, or it calls a generator of kernel/campaign.py."""
    names = item.function.__code__.co_names
    return hasattr(item.obj, "hypothesis") or "campaign" in names or "scenarios" in names


@pytest.hookimpl(tryfirst=True)  # before `-m` selects tests
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        fixtures = set(item.fixturenames)
        if fixtures & SERVER_FIXTURES or item.nodeid.startswith(SERVER_TESTS):
            item.add_marker(pytest.mark.real_server)
        if "published" in fixtures:
            item.add_marker(pytest.mark.timeout(WITH_PUBLISHING_S))
        if (
            fixtures & SLOW_FIXTURES
            or item.nodeid.startswith(SLOW_TESTS)
            or uses_random_input(item)
        ):
            item.add_marker(pytest.mark.slow)
