"""A visitor's clicks while others open the slowest links: `python -m benchmarks.waiting [LINK …]`.

Five sockets each open a link at its end. Meanwhile a sixth drops a message and puts it back, and
waits for the new run each time. The checkout in the folder `BASELINE`, if that is set, comes first.
"""

from __future__ import annotations

import sys
from concurrent.futures import ThreadPoolExecutor
from statistics import median
from time import perf_counter, sleep
from typing import Final

import protocols
from benchmarks.growth import links_of
from benchmarks.searching import LOST, PACE_S
from benchmarks.support.baseline import checkouts, servers_of
from tests.support.serving import Site
from tests.support.socket_client import SMALL, page_on

SLOWEST: Final = (
    ("byzantine-generals", "known"),
    ("streamlet", "known"),
    ("paxos", "requests"),
    ("bully", "slow"),
    ("casper-ffg", "slow"),
)
"""cases of growth.py"""


def open_link(site: Site, link: str, events: int) -> None:
    with page_on(site) as page:
        page.say(id="c", open={"scenario": link}, near=events)
        while True:  # decoding the events would delay the clicks, which share this process
            frame = page.socket.recv()
            if '"done":true' in frame and '"explaining"' not in frame:
                return


def clicks(site: Site, links: dict[str, int]) -> list[float]:
    """The seconds of each, from the command to the last frame of its run."""
    found = []
    with page_on(site) as page, ThreadPoolExecutor(len(links)) as others:
        page.say(id="c", open={"scenario": SMALL})
        page.whole_run()
        opening = [others.submit(open_link, site, *one) for one in links.items()]
        while not all(one.done() for one in opening):
            began = perf_counter()
            page.say(id=str(len(found)), **{("add", "remove")[len(found) % 2]: LOST})
            page.whole_run()
            found.append(perf_counter() - began)
            sleep(PACE_S)
        for one in opening:
            one.result()
    return found


def main() -> None:
    links = sys.argv[1:] or [links_of(*case)[1] for case in SLOWEST]
    lengths = {one: len(protocols.Run(protocols.parse(one)).finish().events) for one in links}
    for checkout in checkouts():
        with servers_of([checkout]) as (site,):
            times = clicks(site, lengths)
        figures = f"median {median(times):.3f} s, at most {max(times):.3f} s"
        print(f"{checkout}: {len(times)} clicks, {figures}")


if __name__ == "__main__":
    main()
