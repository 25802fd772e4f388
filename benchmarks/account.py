"""What the account costs the server: `python -m benchmarks.account [SLUG…]`.

This checkout and that in `BASELINE` take turns, each in a new process. They open ten minutes of
free play with five faults, and they crash a node after one minute. All are processor times.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
from pathlib import Path
from statistics import median
from time import process_time
from typing import Final

import protocols
from protocols.frontends.stage.revisions import Revisions

SLUGS: Final = ("raft", "pbft", "streamlet", "coffee-shop", "swim")
MINUTE_TICKS: Final = 240
REQUEST_TICKS: Final = 60
"""between two requests"""
FRAME_EVENTS: Final = 256
REPEATS: Final = 5
FIGURES: Final = ("open, events", "open, with account", "click, first frame", "click, with account")


def lecture(slug: str, minutes: int) -> str:
    """A fault in every second minute. The last one stays, and the others last 30 ticks."""
    from tests.support.library.player import Player  # noqa: PLC0415 (only this checkout plays)

    player = Player(slug)
    nodes = list(player.scenario.protocol.places)
    for number, tick in enumerate(range(100, minutes * MINUTE_TICKS, 2 * MINUTE_TICKS)):
        node = nodes[-1 - number % len(nodes)]
        others = ",".join(one for one in nodes if one != node)
        fault, repair = ((f"crash:{node}", f"recover:{node}"), (f"cut:{node}/{others}", "heal"))[
            number % 2
        ]
        player.add(f"{fault}@{tick}", *[f"{repair}@{tick + 30}"] * (number < 4))
    while player.now < minutes * MINUTE_TICKS:
        player.wait(REQUEST_TICKS - 1).request()
    return player.scenario.text


def pump(revisions: Revisions) -> list[float]:
    """The seconds until the first frame, the last event, and the last frame."""
    began, times = process_time(), []
    while stream := revisions.stream:
        frame = stream.turn(FRAME_EVENTS)
        revisions.advanced(stream)
        if frame and (frame.events or frame.header):
            times.append(process_time() - began)
    return [times[0], times[-1], process_time() - began]


def measure(long: str, short: str) -> list[float]:
    """The FIGURES, in seconds."""
    revisions, scenario = Revisions(), protocols.parse(short)
    revisions.open(scenario.extended(scenario.until + 20))
    pump(revisions)
    revisions.add(f"crash:{list(scenario.protocol.places)[1]}@{scenario.until + 1}")
    first, _, whole = pump(revisions)
    revisions = Revisions()
    revisions.open(protocols.parse(long), near=10**6)
    return [*pump(revisions)[1:], first, whole]


def measured_in(checkout: Path, links: list[str]) -> list[float]:
    code = f"import runpy, sys; print(runpy.run_path({__file__!r})['measure'](*sys.argv[1:]))"
    printed = subprocess.check_output([sys.executable, "-c", code, *links], cwd=checkout)
    return list(json.loads(printed))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=SLUGS)
    asked = parser.parse_args()
    for slug in asked.slugs:
        links, checkouts = (
            [lecture(slug, 10), lecture(slug, 1)],
            (Path(os.environ["BASELINE"]), Path.cwd()),
        )
        turns = [[measured_in(one, links) for one in checkouts] for _ in range(REPEATS)]
        for place, name in enumerate(FIGURES):
            old, new = (1000 * median(turn[side][place] for turn in turns) for side in (0, 1))
            print(f"{slug:12} {name:20} {old:8.1f} ms there {new:8.1f} ms here {new / old:5.2f}")


if __name__ == "__main__":
    main()
