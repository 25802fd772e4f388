"""The processor time of choosing a short version: `python -m benchmarks.short_version`.

It measures every scenario that breaks, and a leader that lies after 45 minutes of Raft. The run,
its annotations and the causes of the harm are found first, because the account needs them anyway.
"""

from __future__ import annotations

from statistics import median
from time import process_time
from typing import Final

import protocols
from protocols.run import Run, account_of, short_version_of
from tests.support.library import lying
from tests.support.library.player import Player

LECTURE_MINUTES: Final = 45
MINUTE_TICKS: Final = 240
REQUEST_TICKS: Final = 60


def milliseconds(run: Run) -> float | None:
    """Measures the short version of the run's first harm. Returns None without a harm."""
    account = account_of(run, len(run.events))
    for tick in sorted({event.at for event in run.events}):
        if began := account.harm_began(tick):
            run.situation_at(began.seq)
            start = process_time()
            short_version_of(run, began)
            return (process_time() - start) * 1000
    return None


def lecture_with_liar() -> Run:
    player = Player("raft")
    while player.now < LECTURE_MINUTES * MINUTE_TICKS:
        player.wait(REQUEST_TICKS - 1).request()
    leader = next(node for node, lie in lying.switches(player).items() if lie == "other_command")
    player.do(f"traitor:{leader}:other_command")
    player.request()
    return player.wait(REQUEST_TICKS).run


def main() -> None:
    times: list[float] = []
    for slug in protocols.catalogue():
        scenarios = (protocols.preset(slug, preset.name) for preset in protocols.get(slug).presets)
        times += filter(None, (milliseconds(Run(scenario).finish()) for scenario in scenarios))
    print(f"{len(times)} scenarios: median {median(times):.0f} ms, at most {max(times):.0f} ms")
    print(f"after {LECTURE_MINUTES} minutes of Raft: {milliseconds(lecture_with_liar()):.0f} ms")


if __name__ == "__main__":
    main()
