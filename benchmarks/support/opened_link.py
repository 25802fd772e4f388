"""Measures each link on standard input in the checkout that is the working directory.

It opens the link at its last event through the socket's `Session`, with the server's pacing and
without a network. Each measurement has a fork with cold caches. This file is run by its path, so it
imports only what the baseline has too.
"""

from __future__ import annotations

import gc
import json
import os
import sys
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from time import perf_counter, process_time
from typing import Any, Final

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
django.setup()

import protocols  # noqa: E402
from playground.features.stage_socket.consumer import Pace, Session, attempt, write  # noqa: E402

SECONDS_MAX: Final = 40
"""after which a link counts as open"""
SERVER_GC_THRESHOLDS: Final = (20_000, 1, 40)
PAUSE_AFTER_S: Final = 0.02
"""as in the server's queue of jobs"""


class Turns:
    """Measures the stretches in which no other visitor's job could begin."""

    def __init__(self) -> None:
        self.began = self.longest = self._due = 0.0
        if pauses := sys.modules.get("protocols.kernel.common.pauses"):  # 1.3.0 makes none
            pauses.DURING_PAUSE.set(self.pause)

    def pause(self) -> None:
        if perf_counter() >= self._due:  # the server's clock; the processor's is slow to read
            self.end()

    def end(self) -> None:
        self.longest, self.began = max(self.longest, process_time() - self.began), process_time()
        self._due = perf_counter() + PAUSE_AFTER_S


def simulated(link: str) -> tuple[float, int]:
    """The seconds of the bare simulation, and its number of events."""
    began = process_time()
    events = len(protocols.Run(protocols.parse(link)).finish().events)
    return process_time() - began, events


def opened(link: str, events: int) -> tuple[float, float]:
    """The seconds until the page has all that it has asked for, and those of the longest turn."""
    session, began, turns = Session(), process_time(), Turns()
    session.receive(json.dumps({"id": "c1", "open": {"scenario": link}, "near": events}))
    pace = Pace(session.stream.first)
    while (stream := session.stream) and process_time() - began < SECONDS_MAX:
        before = turns.began = process_time()
        outcome = attempt(stream, pace.count)
        if isinstance(outcome, Exception):
            raise outcome
        took = process_time() - before
        pace._jobs_before -= 1  # as if the thread had run the turn, and no other
        pace.took(took, is_unseen=stream.is_catching_up)
        turns.end()
        if frame := session.settle(stream, outcome):
            write(frame)
    return process_time() - began, turns.longest


def in_fork(work: Any, *arguments: object) -> Any:
    with ProcessPoolExecutor(1, get_context("fork")) as pool:
        return pool.submit(work, *arguments).result()


def main() -> None:
    gc.set_threshold(*SERVER_GC_THRESHOLDS)
    for link in map(str.strip, sys.stdin):
        protocols.describe(link.partition("/")[0])  # a server has loaded it at its start
        gc.freeze()
        bare, events = in_fork(simulated, link)
        print(json.dumps([*in_fork(opened, link, events), bare, events]), flush=True)


if __name__ == "__main__":
    main()
