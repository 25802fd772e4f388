"""A pytest plugin that selects the tests of `./dev quick`, of `./dev check` and of one protocol.

Markers decide; markers.py derives most of them. Without an option, every test runs.
"""

from collections.abc import Callable
from functools import cache
from pathlib import Path

import pytest

from tests.support.library.changes import ROOT, SLUGS, concerned_by, subject_of, uncommitted_files

UNLIKE = ("byzantine-generals", "coffee-shop", "gossip", "raft")
"""The protocols that `./dev check` sweeps. They differ most: rounds and traitors, services with
one order after another, coins and no leader, and timers with a log."""


@cache
def changed_protocols() -> set[str]:
    return concerned_by(uncommitted_files())


def protocols_of(item: pytest.Function) -> set[str]:
    return {slug for mark in item.iter_markers("protocol") for slug in mark.args}


def is_in_quick(item: pytest.Function) -> bool:
    marks = {mark.name for mark in item.iter_markers()}
    if marks & {"real_server", "thorough"}:
        return False
    if "protocol" in marks:
        return bool(protocols_of(item) & changed_protocols())
    return "slow" not in marks


def is_in_check(item: pytest.Function) -> bool:
    marks = {mark.name for mark in item.iter_markers()}
    if "journey" in marks:
        return True
    if marks & {"real_server", "thorough"}:
        return False
    is_recorded = "golden" in item.fixturenames or item.nodeid.startswith("tests/released/")
    if "protocol" not in marks or is_recorded:
        return True
    return not marks & {"sweep", "slow"} or bool(protocols_of(item).intersection(UNLIKE))


SIZES: dict[str, Callable[[pytest.Function], bool]] = {"quick": is_in_quick, "check": is_in_check}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--size", choices=SIZES, help="only the tests of ./dev quick or ./dev check")
    parser.addoption(
        "--protocol", choices=sorted(SLUGS), metavar="SLUG", help="only the tests of this protocol"
    )


def pytest_sessionstart(session: pytest.Session) -> None:
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    if session.config.option.size == "quick" and reporter:
        slugs = ", ".join(sorted(changed_protocols())) or "none"
        reporter.write_line(f"protocols with uncommitted changes: {slugs}")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Importing the test files of all other protocols would take seconds."""
    slug = subject_of(collection_path.as_posix().removeprefix(f"{ROOT.as_posix()}/"))
    is_unchanged = config.option.size == "quick" and slug not in changed_protocols()
    is_another = config.option.protocol not in (None, slug)
    return True if slug and (is_unchanged or is_another) else None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    size, slug = config.option.size, config.option.protocol
    kept = {
        item
        for item in items
        if (not size or SIZES[size](item)) and (not slug or slug in protocols_of(item))
    }
    config.hook.pytest_deselected(items=[item for item in items if item not in kept])
    items[:] = [item for item in items if item in kept]
