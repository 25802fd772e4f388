"""What the situation costs in a long live run: `python -m benchmarks.situation [SLUG]`.

The run is simulated and turned into frames as for a page, in turn with and without the situation
and “Try this”. The main button is pressed at regular intervals.
"""

from __future__ import annotations

import argparse
from contextlib import ExitStack
from time import process_time
from typing import Final
from unittest.mock import patch

from protocols import Scenario
from protocols.frontends.stage.revisions import Revisions
from protocols.story.readers import annotations
from tests.support.library.player import Player

TICKS: Final = 3_000
REQUEST_TICKS: Final = 50
"""between two requests"""
FRAME_EVENTS: Final = 256
REPEATS: Final = 9
EXTRA_MAX: Final = 0.15
"""of the processor time without the situation"""


def long_run(slug: str) -> Scenario:
    player = Player(slug)
    while player.now < TICKS and not player.run.world.ended.startswith("limit"):
        player.wait(REQUEST_TICKS).request()
    return player.scenario


def seconds(scenario: Scenario, *, with_situation: bool) -> float:
    with ExitStack() as left_out:
        if not with_situation:
            left_out.enter_context(
                patch.object(annotations._Reader, "_add_situation", lambda *_: None)
            )
        began, revisions = process_time(), Revisions()
        revisions.open(scenario)
        while stream := revisions.stream:
            stream.turn(FRAME_EVENTS)
            revisions.advanced(stream)
        return process_time() - began


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slug", nargs="?", default="raft")
    scenario = long_run(parser.parse_args().slug)
    pairs = [
        (seconds(scenario, with_situation=False), seconds(scenario, with_situation=True))
        for _ in range(REPEATS)
    ]
    without, with_it = map(min, zip(*pairs, strict=True))
    extra = with_it / without - 1
    print(f"{scenario.until:,} ticks, {len(scenario.do)} requests, fastest of {REPEATS}")
    print(f"  without the situation {1000 * without:.0f} ms, with it {1000 * with_it:.0f} ms")
    print(f"  {extra:.1%} more (at most {EXTRA_MAX:.0%})")
    return int(extra > EXTRA_MAX)


if __name__ == "__main__":
    raise SystemExit(main())
