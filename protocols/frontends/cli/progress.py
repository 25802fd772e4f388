"""Says on standard error how far a long export has come."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from time import monotonic
from typing import Final

from protocols.pictures.preparation import Step

SILENT_SECONDS: Final = 1.0
TERMINAL_EVERY_SECONDS: Final = 0.2
LOG_EVERY_SECONDS: Final = 10.0
SHORT_TICKS: Final = 1_000
"""a run up to this tick is silent on every machine"""
LONG_RUN: Final = (
    "This run is long. Press Ctrl+C to cancel. "
    "For a shorter run, set a smaller until in the link, such as until=500."
)


@contextmanager
def progress_line(opening: str = "") -> Iterator[Callable[[str], None]]:
    """Gives a function that shows a text, once the work has taken SILENT_SECONDS.

    A terminal has one line, which is erased at the end. A log gets a line now and then.
    """
    is_terminal = sys.stderr.isatty()
    due, width = monotonic() + SILENT_SECONDS, 0

    def show(text: str) -> None:
        nonlocal due, width
        if monotonic() < due:
            return
        due = monotonic() + (TERMINAL_EVERY_SECONDS if is_terminal else LOG_EVERY_SECONDS)
        if opening and not width:
            sys.stderr.write(f"\r{opening}\n" if is_terminal else f"{opening}\n")
        width = max(width, len(text))
        sys.stderr.write(f"\r{text:{width}}" if is_terminal else f"{text}\n")
        sys.stderr.flush()

    try:
        yield show
    finally:
        if is_terminal and width:
            sys.stderr.write(f"\r{' ' * (width + len('^C'))}\r")
            sys.stderr.flush()


@contextmanager
def tick_progress(doing: str, opening: str = LONG_RUN) -> Iterator[Callable[[int, int], None]]:
    """Gives a function that takes the tick that the work has reached, and the last one."""
    with progress_line(opening) as show:

        def reached(tick: int, last: int) -> None:
            if last > SHORT_TICKS:
                show(f"{doing}: tick {tick:,} of at most {last:,}")

        yield reached


def follow(steps: Iterable[Step], doing: str = "Simulating", opening: str = LONG_RUN) -> None:
    """Performs the steps and shows their progress."""
    with tick_progress(doing, opening) as reached:
        for step in steps:
            reached(step.tick, step.last_tick)
