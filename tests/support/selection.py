"""A pytest plugin that chooses the tests to run, and their order.

| arguments            | tests                                                          |
|----------------------|----------------------------------------------------------------|
| none, or folders     | the short ones, which need only Python and Node                |
| --slow, a file, -k   | all except those of the long soak                              |
| FILE::TEST[CASE]     | that case, whatever its markers                                |
| --protocol SLUG      | those of one protocol, also the sweeps that leave it out       |
| --golden             | those that write goldens                                       |
| --suite=core         | those of `./dev check`; see affected_tests.py                  |
| --suite=all          | those of `./dev check --all`                                   |
| --suite=soak         | those of `./dev soak`, beginning with those of changed files   |
| --long               | those of `./dev soak --long`, with ten times the random input  |

Most markers follow from a test's fixtures or folder. A sweep is a test with a case for each
protocol, and counts as slow.
"""

import os
from collections import defaultdict
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest
from xdist.workermanage import WorkerController

from tests.support.affected_tests import BROWSER, Choice, choose, protocol_of_test_file, read_texts
from tests.support.changed_files import changed_files
from tests.support.seeds import seeded
from tests.support.variants import SAMPLE, SLUGS

ROOT = Path(__file__).parents[2]
BROWSER_SOAK = "tests/browser/soak/"
ON_ONE_CLUSTER = "tests/browser/journeys/classes/"
SLOW_FIXTURES = {"browser", "statics", "postgres_server", "redis", "published", "scale", "dejavu"}
WITH_PUBLISHING_S = 600
"""for a test of the published folder: any of them may be the first, and wait for its build"""
LONG_SOAK_TEST_S = 3_600
SWEEP_MIN_PROTOCOLS = 10
"""A test with fewer has chosen its examples on purpose."""
CHANGED = pytest.StashKey[list[str]]()
CHOICE = pytest.StashKey[Choice]()
IS_SHORT_CASE = pytest.StashKey[bool]()
"""of a sweep that is slow only because it has a case for each protocol"""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--suite", choices=["core", "all", "soak"], help="the tests of a ./dev command"
    )
    parser.addoption("--long", action="store_true", help="the tests and sizes of the long soak")
    parser.addoption("--slow", action="store_true", help="also the slow tests and the soak's")
    parser.addoption("--protocol", choices=SLUGS, metavar="SLUG", help="only this protocol's tests")


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("suite", None) in ("core", "soak"):  # --help leaves the option unset
        is_worker = hasattr(config, "workerinput")
        changed = config.workerinput["changed"] if is_worker else changed_files(ROOT)
        config.stash[CHANGED] = changed
        choice = choose(changed, read_texts(ROOT))
        config.stash[CHOICE] = choice if has_chromium() else replace(choice, journey_files=())


def has_chromium() -> bool:
    """`./dev` sets the variable if it finds one."""
    return Path(os.environ.get("CHROMIUM", "")).is_file()


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: WorkerController) -> None:
    """Give all processes the same changes, also if somebody saves a file while they start."""
    node.workerinput["changed"] = node.config.stash.get(CHANGED, [])


@cache
def name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix() if path.is_relative_to(ROOT) else path.as_posix()


@cache
def protocol_of_file(path: Path) -> str | None:
    return protocol_of_test_file(name_of(path), SLUGS)


def slug_of(item: pytest.Function) -> str | None:
    return item.callspec.params.get("slug") if hasattr(item, "callspec") else None


# --- Markers -----------------------------------------------------------------------------------


def sweeps(items: list[pytest.Function]) -> set[object]:
    """The test functions whose parameter `slug` runs through the library."""
    slugs = defaultdict(set)
    for item in items:
        slugs[item.function].add(slug_of(item))
    return {test for test, found in slugs.items() if len(found & {*SLUGS}) >= SWEEP_MIN_PROTOCOLS}


def uses_random_input(item: pytest.Function) -> bool:
    """Whether Hypothesis drives the test, or it calls a generator of kernel/campaign.py."""
    names = item.function.__code__.co_names
    return hasattr(item.obj, "hypothesis") or "campaign" in names or "scenarios" in names


def add_markers(items: list[pytest.Function]) -> None:
    sweeping = sweeps(items)
    for item in items:
        if name_of(item.path).startswith(BROWSER_SOAK):
            item.add_marker(pytest.mark.soak)
        if item.config.option.long:
            item.add_marker(pytest.mark.timeout(LONG_SOAK_TEST_S), append=False)
        if "published" in item.fixturenames:
            item.add_marker(pytest.mark.timeout(WITH_PUBLISHING_S))
        if SLOW_FIXTURES.intersection(item.fixturenames) or uses_random_input(item):
            item.add_marker(pytest.mark.slow)
        if item.function in sweeping and slug_of(item) in SLUGS:
            item.stash[IS_SHORT_CASE] = is_short(item)
            item.add_marker(pytest.mark.slow)


def is_short(item: pytest.Function) -> bool:
    """Tell whether the test is quick and needs only Python. Goldens and the core count as short."""
    marks = {mark.name for mark in item.iter_markers()}
    is_quick = "core" in marks or "golden" in item.fixturenames or "slow" not in marks
    return is_quick and "soak" not in marks


def is_long(item: pytest.Function, protocols: set[str]) -> bool:
    """Tell whether only the long soak has the test, for somebody who works on these protocols."""
    marks = item.iter_markers("long_soak")
    return any(mark.kwargs.get("unless_working_on") not in protocols for mark in marks)


# --- Which tests run ---------------------------------------------------------------------------


def is_in_full_check(item: pytest.Function) -> bool:
    return not (item.get_closest_marker("soak") or item.get_closest_marker("long_soak"))


def is_in_first_check(item: pytest.Function, choice: Choice) -> bool:
    name, slug = name_of(item.path), slug_of(item)
    if item.get_closest_marker("soak") or is_long(item, {*choice.swept_protocols}):
        return False
    if item.get_closest_marker("core") or name in choice.journey_files:
        return True
    is_sampled = slug not in SLUGS or slug in SAMPLE
    if is_sampled and f"{name}::{item.name}".startswith(choice.named_tests):
        return True
    is_of_other_protocol = slug in SLUGS and slug not in choice.protocols
    is_chosen_file = name in choice.core_files or name in choice.whole_files
    if not (is_chosen_file or (name in choice.protocol_files and not is_of_other_protocol)):
        return False
    is_swept = slug in choice.swept_protocols or (is_sampled and name in choice.whole_files)
    return is_short(item) or (is_swept and item.stash.get(IS_SHORT_CASE, False))


def is_affected(item: pytest.Function, choice: Choice) -> bool:
    """Tell whether the test belongs to a changed file, however slow it is."""
    name, slug = name_of(item.path), slug_of(item)
    if name in choice.whole_files or f"{name}::{item.name}".startswith(choice.named_tests):
        return True
    return slug in choice.protocols if slug in SLUGS else name in choice.protocol_files


def grows(item: pytest.Function) -> bool:
    return "scale" in item.fixturenames or hasattr(item.obj, "hypothesis")


@cache
def named_in_full(config: pytest.Config) -> list[Path]:
    """List the arguments whose slow tests run too: files, and the browser's, which are all slow."""
    folder = config.invocation_params.dir
    paths = [(folder / one.partition("::")[0]).resolve() for one in config.option.file_or_dir]
    return [path for path in paths if path.is_file() or f"{name_of(path)}/".startswith(BROWSER)]


def asks_for_slow_tests(config: pytest.Config) -> bool:
    option = config.option
    return any((option.suite, option.long, option.slow, option.keyword, option.markexpr))


def is_chosen(item: pytest.Function, config: pytest.Config) -> bool:
    option = config.option
    if any(one.endswith(f"{item.path.name}::{item.name}") for one in option.file_or_dir):
        return True
    if option.protocol and option.protocol not in (slug_of(item), protocol_of_file(item.path)):
        return False
    if option.long:
        return is_long(item, set()) or grows(item)
    if option.suite == "core":
        return is_in_first_check(item, config.stash[CHOICE])
    if option.suite == "all":
        return is_in_full_check(item)
    if option.suite == "soak" or option.protocol:
        changed = config.stash[CHOICE].protocols if option.suite else ()
        return not is_long(item, {*changed, option.protocol} - {None})
    if option.golden and "golden" in item.fixturenames:
        return True
    if asks_for_slow_tests(config) or any(map(item.path.is_relative_to, named_in_full(config))):
        return not is_long(item, set())
    return is_short(item) and not (option.golden or is_long(item, set()))


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the files of which no test would run. Importing them all takes many seconds."""
    option, name = config.option, name_of(collection_path)
    if f"{name}/" == BROWSER and option.suite == "core":
        return None if config.stash[CHOICE].journey_files else True
    if not collection_path.match("test_*.py"):
        return None
    if option.suite == "core":
        is_needed = name in config.stash[CHOICE].files
    elif option.suite == "all":
        is_needed = not name.startswith(BROWSER_SOAK)
    elif option.protocol:
        is_needed = protocol_of_file(collection_path) in (None, option.protocol)
    else:
        wants_browser = asks_for_slow_tests(config) or named_in_full(config)
        is_needed = wants_browser or not name.startswith(BROWSER)
    return None if is_needed else True


# --- Their order -------------------------------------------------------------------------------


def group_of(item: pytest.Function) -> str:
    """Name the tests that run in one process, because they share runs or fixtures."""
    name = name_of(item.path)
    if name.startswith(ON_ONE_CLUSTER):
        return ON_ONE_CLUSTER
    return name if name.startswith(BROWSER) else slug_of(item) or name


def soak_ranks(items: list[pytest.Function], choice: Choice) -> dict[pytest.Function, int]:
    """The changed files' tests come first, and of those the ones that the full check leaves out."""
    return {item: is_in_full_check(item) if is_affected(item, choice) else 2 for item in items}


def check_ranks(items: list[pytest.Function]) -> dict[pytest.Function, int]:
    """At the end, a slow group would keep one process busy while the others wait."""
    slow_groups = {group_of(item) for item in items if item.get_closest_marker("slow")}
    ranks = {group: 0 if group.startswith(BROWSER) else 1 for group in slow_groups}
    return {item: ranks.get(group_of(item), 2) for item in items}


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]):
    add_markers(items)  # before `-m` selects tests
    chosen = {item for item in items if is_chosen(item, config)}
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]
    yield
    is_soak = config.option.suite == "soak"
    ranks = soak_ranks(items, config.stash[CHOICE]) if is_soak else check_ranks(items)
    # Each group gets a place by the seed. By its first test, a large group would always come early.
    places = {group: seeded(group).random() for group in set(map(group_of, items))}
    items.sort(key=lambda item: (ranks[item], places[group_of(item)]))
    for item in items:
        # xdist runs a group as a whole, so in the soak a group must not span two ranks.
        rank = f" {ranks[item]:d}" if is_soak else ""
        item.add_marker(pytest.mark.xdist_group(group_of(item) + rank))


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    """Say what was chosen, where the command does not show it."""
    option = config.option
    has_folder = len(option.file_or_dir) > len(named_in_full(config))
    if CHOICE in config.stash:
        files = len(config.stash[CHANGED])
        protocols = ", ".join(sorted(config.stash[CHOICE].protocols)) or "none"
        terminalreporter.line(f"Changed files: {files}. Protocols that they affect: {protocols}.")
        if not has_chromium():
            terminalreporter.line("Without Chromium, no journey has tested the changed scripts.")
    elif has_folder and not (option.protocol or option.golden or asks_for_slow_tests(config)):
        terminalreporter.line("A folder gives its short tests. Add --slow for the others.")
