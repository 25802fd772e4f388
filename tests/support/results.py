"""A pytest plugin that writes results as they come, so that a later run can go on from there.

With `--results=FOLDER`, each finished test gets a row in FOLDER/tests.tsv, and the tests that have
a row are left out. A test that has failed does not run again, and fails the later run too.
FOLDER/finished appears when no test is left. `./dev` decides when to begin with an empty folder.
"""

import shlex
import time
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from xdist.workermanage import WorkerController

from tests.support.seeds import SEED

TIME_IS_UP = "the time is up"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--results", type=Path, help="write the results here, and go on from them")
    parser.addoption("--minutes", type=float, help="start no test after so many minutes")


def pytest_configure(config: pytest.Config) -> None:
    if not config.option.results:
        return
    if hasattr(config, "workerinput"):
        config.pluginmanager.register(Limits(*config.workerinput["limits"]))
        return
    journal, minutes = Journal(config), config.option.minutes
    deadline = None if minutes is None else time.time() + 60 * minutes
    config.pluginmanager.register(Limits(sorted(journal.earlier), deadline))
    config.pluginmanager.register(journal)


@dataclass(eq=False)
class Limits:
    """Keeps a process from running tests that have a result, or that would begin too late."""

    done: list[str]
    deadline: float | None

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: WorkerController) -> None:
        node.workerinput["limits"] = (self.done, self.deadline)

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        done = set(self.done)
        items[:] = [item for item in items if item.nodeid not in done]

    def pytest_runtest_teardown(self, item: pytest.Item) -> None:
        if self.deadline is not None and time.time() >= self.deadline:
            item.session.shouldstop = TIME_IS_UP


@dataclass(eq=False)
class Journal:
    """Reads and writes the folder. With several processes, only the first has a journal."""

    config: pytest.Config
    earlier: set[str] = field(default_factory=set)
    now: set[str] = field(default_factory=set)
    failed: set[str] = field(default_factory=set)
    left: int = 0
    is_time_up: bool = False

    def __post_init__(self) -> None:
        self.folder: Path = self.config.option.results
        self.folder.mkdir(parents=True, exist_ok=True)
        (self.folder / "tests.tsv").touch()
        for row in (self.folder / "tests.tsv").read_text("utf-8").splitlines():
            outcome, test = row.split("\t", 1)
            self.earlier.add(test)
            if outcome == "failed":
                self.failed.add(test)

    def append(self, name: str, text: str) -> None:
        with (self.folder / name).open("a", encoding="utf-8") as file:
            file.write(f"{text}\n")

    def repeating_command(self, test: str) -> str:
        seed = [f"TEST_SEED={SEED}"] if SEED else []
        size = ["--long"] if self.config.getoption("long", False) else []
        return shlex.join([*seed, "./dev", "test", *size, test])

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        test = report.nodeid
        if report.failed:
            self.append("failures.txt", f"{self.repeating_command(test)}\n{report.longreprtext}\n")
            self.failed.add(test)
        if report.failed or (report.when == "teardown" and test not in self.now):
            self.append("tests.tsv", f"{report.outcome}\t{test}")
            self.now.add(test)

    def pytest_keyboard_interrupt(self, excinfo: pytest.ExceptionInfo) -> None:
        self.is_time_up = str(excinfo.value) == TIME_IS_UP

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        codes = pytest.ExitCode
        self.left = session.testscollected - len(self.now)
        has_nothing_left = session.exitstatus == codes.NO_TESTS_COLLECTED and self.earlier
        if self.is_time_up or has_nothing_left:
            # A file that cannot be imported is a failure without a row.
            session.exitstatus = codes.TESTS_FAILED if session.testsfailed else codes.OK
        if session.exitstatus == codes.OK and self.failed:
            session.exitstatus = codes.TESTS_FAILED
        if session.exitstatus in (codes.OK, codes.TESTS_FAILED) and not self.left:
            (self.folder / "finished").touch()

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        say = terminalreporter.line
        if self.earlier:
            say(f"{len(self.earlier)} tests had run before this part.")
        if self.left:
            say(f"{self.left} tests are left. The same command goes on, if no file has changed.")
        if self.failed:
            say(f"These commands repeat the failures of {self.folder / 'failures.txt'}:")
            for test in sorted(self.failed):
                say(self.repeating_command(test))
