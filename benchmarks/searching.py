"""A live stage while others search: ./dev bench benchmarks/searching.py

Somebody takes a message away and puts it back, again and again, and waits for the new run each
time; in turn nobody searches for an attack, and SEARCHES pages do. First on one worker, which lets
as many search at once as it has places for, then with a lab worker for each of them. The stage must
not notice. SECONDS (of each of the TURNS) makes it shorter.
"""

from __future__ import annotations

import json
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from websockets.sync.client import connect

from benchmarks.support.school import (
    Measure,
    judge,
    number,
    one_worker,
    percentile,
    several_workers,
)
from scripts.local_servers import wait_for
from tests.support.child_processes import children_of
from tests.support.labworkers import LabWorker, all_there
from tests.support.serving import Site
from tests.support.socket_client import SMALL, Page, page_on

SEARCHES = number("SEARCHES", 4)
SECONDS = number("SECONDS", 3)
TURNS = number("TURNS", 4)
PACE_S = 0.06  # between two steps: who hurries more is refused
LATE_MS = 100
LOST = "drop:2~1.Order"

Busy = Callable[[], int]


async def main() -> list[Measure]:
    """Both forms of the server."""
    with one_worker() as school:
        (site,) = school.sites
        measures = beside("one worker", site, lambda: sum(map(is_search, children_of(site.pid))))
    with several_workers(1, PARLEY_LAB="workers") as school, ExitStack() as stack:
        assert school.redis
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        some = [LabWorker(school.redis.url, folder / f"{n}.log") for n in range(SEARCHES)]
        for one in some:
            stack.callback(one.end)
        all_there(*some)
        at_work = lambda: sum(len(one.children()) for one in some)
        return measures + beside("with lab workers", school.sites[0], at_work)


def is_search(pid: int) -> bool:
    """A worker also has child processes that render pictures."""
    try:
        return b"playground.features.lab.child" in Path(f"/proc/{pid}/cmdline").read_bytes()
    except OSError:
        return False


def beside(name: str, site: Site, busy: Busy) -> list[Measure]:
    """Steps on a stage, in turn without searches and with them."""
    quiet: list[float] = []
    late: list[float] = []
    at_once = 0
    with page_on(site) as page:
        page.say(id="c", open={"scenario": SMALL})
        page.whole_run()
        for turn in range(TURNS):
            quiet += steps(page)
            with searches(site, busy, turn):
                late += steps(page)
                at_once = max(at_once, busy())
    p99, p99_late = percentile(quiet, 0.99), percentile(late, 0.99)
    return [
        Measure(f"{name}: steps on the stage", len(quiet) + len(late)),
        Measure(f"{name}: searches at once", at_once, "", least=1),
        Measure(f"{name}: a step, p50", percentile(quiet, 0.5), "ms"),
        Measure(f"{name}: a step, p99", p99, "ms"),
        Measure(f"{name}: while others search, p50", percentile(late, 0.5), "ms"),
        Measure(f"{name}: while others search, p99", p99_late, "ms", LATE_MS),
        Measure(f"{name}: the one p99, of the other", p99_late / p99, "x"),
    ]


def steps(page: Page) -> list[float]:
    """Milliseconds from each command to the last frame of its run, for some seconds."""
    found: list[float] = []
    ends = time.monotonic() + SECONDS
    while time.monotonic() < ends:
        for deed in ("add", "remove"):
            began = time.perf_counter()
            page.say(id=str(time.monotonic_ns()), **{deed: LOST})
            page.whole_run()
            found.append((time.perf_counter() - began) * 1_000)
            time.sleep(PACE_S)
    return found


@contextmanager
def searches(site: Site, busy: Busy, turn: int) -> Iterator[None]:
    """So many pages that search, each for something else; nobody has asked for it before."""
    with ExitStack() as stack:
        for one in range(SEARCHES):
            page = stack.enter_context(connect(f"{site.socket_url}lab/"))
            run = f"raft/?seed={turn * SEARCHES + one + 1}"
            page.send(json.dumps({"id": "a", "find": {"scenario": run, "seconds": 60}}))
            frame = json.loads(page.recv(timeout=20))
            assert "begun" in frame, frame
        wait_for(busy, "a search")
        yield
    wait_for(lambda: not busy(), "silence")


if __name__ == "__main__":
    judge(main)
