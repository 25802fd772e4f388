"""A pytest plugin that prints how long the tests of each file took."""

from collections import defaultdict

import pytest

LISTED_MIN_S = 3  # all faster files share one line


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--file-times", action="store_true", help="print the time of each test file")


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    if not config.option.file_times:
        return
    seconds: dict[str, float] = defaultdict(float)
    for reports in terminalreporter.stats.values():
        for report in reports:
            if isinstance(report, pytest.TestReport):
                seconds[report.fspath] += report.duration
    terminalreporter.section("time of each file, summed over all processes")
    listed = [path for path in seconds if seconds[path] >= LISTED_MIN_S]
    for path in sorted(listed, key=seconds.__getitem__, reverse=True):
        terminalreporter.line(f"{seconds.pop(path):5.0f} s  {path}")
    terminalreporter.line(f"{sum(seconds.values()):5.0f} s  {len(seconds)} faster files")
