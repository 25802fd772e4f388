"""A pytest plugin that chooses the tests to run.

Without arguments or with folders, these are the short tests, which need only Python. `--slow` adds
the others. A file, `-k`, `-m` and `--protocol` give all that they name. In place of the short
tests, `--golden` gives those that write goldens, and `--core-and-changed` those of
`./dev check`. Most markers follow from a test's fixtures.

A sweep is a test with a case for each protocol, and counts as slow. The longest sweeps run only
with `--protocol` or in the soak. The soak also searches for every deliberate bug, proves the
challenges, and takes all protocols where variants.py otherwise takes ten.

After `pip install -r requirements-dev.txt`, a bare `pytest` does what `./dev test` does. A test
whose program is missing fails, and the last line names the program. If only tests with a browser or
a server fail, `./dev check --all` retries them once and says so. `./dev check` retries only its
browser tests.

Property tests draw the same examples every time, except in the soak. `./dev check` also fixes the
order of the tests and Python's hashes; the other commands shuffle them.
"""

from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest
from xdist.workermanage import WorkerController

from tests.support.changed_files import changed_files
from tests.support.first_check import (
    SWEEP_SAMPLE,
    Choice,
    choose,
    protocol_of_test_file,
    read_texts,
)

ROOT = Path(__file__).parents[2]
PACKAGES = ROOT.glob("protocols/library/[!_]*/__init__.py")
SLUGS = frozenset(path.parent.name.replace("_", "-") for path in PACKAGES)
"""from the folders, because `protocols.catalogue()` loads every protocol"""
BROWSER_TESTS = ROOT / "tests" / "browser"
SERVER_FIXTURES = {"browser", "shared_site", "own_site", "postgres_server", "redis"}
SLOW_FIXTURES = {"statics", "published", "scale", "dejavu"}
WITH_PUBLISHING_S = 600
"""for a test of the published folder: any of them may be the first, and wait for its build"""
SWEEP_MIN_PROTOCOLS = 10
"""A test with fewer has chosen its examples on purpose."""
CHANGED = pytest.StashKey[list[str]]()
CHOICE = pytest.StashKey[Choice]()
NAMED_IN_FULL = pytest.StashKey[list[Path]]()
IS_SHORT_CASE = pytest.StashKey[bool]()
"""of a sweep that is slow only because it has a case for each protocol"""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--protocol", choices=sorted(SLUGS), metavar="SLUG", help="only the tests of this protocol"
    )
    parser.addoption("--slow", action="store_true", help="also the slow tests and those of servers")
    parser.addoption(
        "--core-and-changed", action="store_true", help="only the tests of ./dev check"
    )


def pytest_configure(config: pytest.Config) -> None:
    if config.option.help:  # pytest has then stopped reading the arguments
        return
    config.stash[NAMED_IN_FULL] = named_in_full(config)
    if config.option.core_and_changed:
        is_worker = hasattr(config, "workerinput")
        changed = config.workerinput["changed"] if is_worker else changed_files(ROOT)
        config.stash[CHANGED] = changed
        config.stash[CHOICE] = choose(changed, read_texts(ROOT))


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: WorkerController) -> None:
    """Give all processes the same changes, also if somebody saves a file while they start."""
    node.workerinput["changed"] = node.config.stash.get(CHANGED, [])


def named_in_full(config: pytest.Config) -> list[Path]:
    """List the arguments whose slow tests run too: files, and the browser's, which are all slow."""
    paths = []
    for argument in config.option.file_or_dir:
        path = (config.invocation_params.dir / argument.partition("::")[0]).resolve()
        if path.is_file() or path.is_relative_to(BROWSER_TESTS.resolve()):
            paths.append(path)
    return paths


@cache
def name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix() if path.is_relative_to(ROOT) else path.as_posix()


@cache
def protocol_of_file(path: Path) -> str | None:
    return protocol_of_test_file(name_of(path), SLUGS)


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
        if fixtures & SLOW_FIXTURES or uses_random_input(item):
            item.add_marker(pytest.mark.slow)
        if is_sweep:
            item.stash[IS_SHORT_CASE] = is_short(item)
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


def is_short(item: pytest.Function) -> bool:
    """Tell whether the test is quick and needs only Python. Goldens and the core count as short."""
    marks = {mark.name for mark in item.iter_markers()}
    return "core" in marks or "golden" in item.fixturenames or not marks & {"slow", "real_server"}


def is_in_first_check(item: pytest.Function, choice: Choice) -> bool:
    name, slug = name_of(item.path), slug_of(item)
    if item.get_closest_marker("core"):
        return True
    is_sampled = slug not in SLUGS or slug in SWEEP_SAMPLE
    if is_sampled and f"{name}::{item.name}".startswith(choice.named_tests):
        return True
    is_of_other_protocol = slug in SLUGS and slug not in choice.protocols
    is_chosen_file = name in choice.core_files or name in choice.whole_files
    if not (is_chosen_file or (name in choice.protocol_files and not is_of_other_protocol)):
        return False
    is_swept = slug in choice.swept_protocols or (is_sampled and name in choice.whole_files)
    return is_short(item) or (is_swept and item.stash.get(IS_SHORT_CASE, False))


def asks_for_slow_tests(config: pytest.Config) -> bool:
    return bool(config.option.slow or config.option.keyword or config.option.markexpr != "not soak")


def is_chosen(item: pytest.Function, config: pytest.Config) -> bool:
    if config.option.core_and_changed:
        return is_in_first_check(item, config.stash[CHOICE])
    if slug := config.option.protocol:
        return slug in (slug_of(item), protocol_of_file(item.path))
    if asks_for_slow_tests(config):
        return True
    if any(item.path.resolve().is_relative_to(path) for path in config.stash[NAMED_IN_FULL]):
        return True
    if config.option.golden:
        return "golden" in item.fixturenames
    return is_short(item)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the files of which no test would run. Importing them all takes many seconds."""
    if config.option.core_and_changed and collection_path.match("test_*.py"):
        return None if name_of(collection_path) in config.stash[CHOICE].files else True
    slug = config.option.protocol
    return True if slug and protocol_of_file(collection_path) not in (None, slug) else None


@pytest.hookimpl(tryfirst=True)  # before `-m` selects tests
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    add_markers(items)
    chosen = {item for item in items if is_chosen(item, config)}
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    """Say what was chosen, where the command does not show it."""
    option = config.option
    has_folder = len(option.file_or_dir) > len(config.stash[NAMED_IN_FULL])
    if option.core_and_changed:
        files = len(config.stash[CHANGED])
        protocols = ", ".join(sorted(config.stash[CHOICE].protocols)) or "none"
        terminalreporter.line(f"Changed files: {files}. Protocols that they affect: {protocols}.")
    elif has_folder and not (option.protocol or option.golden or asks_for_slow_tests(config)):
        terminalreporter.line("A folder gives its short tests. Add --slow for the others.")
