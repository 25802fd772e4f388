"""What a link costs the server, and how that grows: `python -m benchmarks.growth [SLUG …]`.

Each case is a small and a large link of free play, opened at its end as `support/opened_link.py`
says. The checkout in the folder `BASELINE`, if that is set, is measured in turn. All are processor
times, and `turn` is the longest for which the large link kept other visitors waiting.
Needs `fork`.

    ticks      one crash; 120 and 1,200 ticks
    slow       the same with delays of 6 ticks
    faults     two crashes and a partition that all last
    traitors   the first and the last node lie
    requests   the main button is pressed 19 and 190 times, every 5 ticks
    nodes      120 ticks, with the usual and the largest number of nodes
    known      links that were once the slowest
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Final, NamedTuple

import protocols
from benchmarks.support.baseline import workers_of
from protocols import Refused, Scenario
from tests.support.library.long_play import after_each_press, free_play

WORKER: Final = Path(__file__).parent / "support/opened_link.py"
TICKS: Final = (120, 1_200)
PRESSES: Final = 190
PRESS_TICKS: Final = 5
GENERALS: Final = "byzantine-generals/?n={}&m=3" + "".join(f"&do=traitor:{n}:flip" for n in "123")
STREAMLET: Final = "streamlet/?n=10&endless=1&live=1&net=9&until={}"
KNOWN: Final = {
    "byzantine-generals": (GENERALS.format(6), GENERALS.format(10)),
    "streamlet": (STREAMLET.format(40), STREAMLET.format(400)),
}
CASES: Final = ("ticks", "slow", "faults", "traitors", "requests", "nodes", "known")
SLOWEST: Final = 10


class Cost(NamedTuple):
    seconds: float
    turn: float
    bare: float
    events: int


class Row(NamedTuple):
    """`large` has the baseline's cost first, and this checkout's last."""

    name: str
    is_ten_times: bool
    small: Cost
    large: list[Cost]


def with_faults(scenario: Scenario, case: str, ticks: int) -> str:
    """Raises Refused if the protocol has no such fault."""
    first, *others = scenario.protocol.places
    lie = protocols.describe(scenario.slug)["strategies"][:1]
    faults = {
        "faults": [
            f"crash:{others[-1]}@{ticks // 5}",
            f"cut:{first}/{','.join(others)}@{ticks // 2}",
            f"crash:{others[0]}@{ticks * 4 // 5}",
        ],
        "traitors": [f"traitor:{n}:{one['name']}@20" for n in (first, others[-1]) for one in lie],
    }.get(case, [f"crash:{others[0]}@20"])
    scenario = scenario._replace(until=ticks)
    for fault in faults:
        scenario = scenario.add(fault)
    return scenario.text


def links_of(slug: str, case: str) -> list[str]:
    """The small and the large link; none if the case does not fit the protocol."""
    scenario = free_play(slug)
    if case == "known":
        return list(KNOWN.get(slug, ()))
    if case == "requests":
        runs = list(islice(after_each_press(slug, 0, PRESS_TICKS), PRESSES))
        tenth = len(runs) // 10
        return [runs[tenth - 1].text, runs[10 * tenth - 1].text] if tenth else []
    if case == "nodes":
        size = next((one for one in scenario.protocol.parameters if one.name == "n"), None)
        largest = size and scenario.text.replace(f"n={scenario.values['n']}", f"n={size.hi}", 1)
        sizes = (scenario, protocols.parse(largest)) if largest else ()
        return [with_faults(one, case, TICKS[0]) for one in sizes]
    if case == "slow":
        scenario = scenario._replace(network=scenario.network._replace(lo=6, hi=6))
    return [with_faults(scenario, case, ticks) for ticks in TICKS]


def rows(slugs: list[str], cases: list[str]) -> Iterator[Row]:
    with workers_of(WORKER) as measure:
        for slug, case in ((slug, case) for slug in slugs for case in cases):
            links = []
            with suppress(Refused):
                links = links_of(slug, case)
            if links:
                is_ten_times = case != "nodes" and (slug, case) != ("byzantine-generals", "known")
                small, large = ([Cost(*one) for one in measure(link)] for link in links)
                yield Row(f"{slug} {case}", is_ten_times, small[-1], large)


def summary(measured: list[Row]) -> Iterator[str]:
    def missed(aim: str, names: list[str]) -> str:
        return f"{aim}: {len(measured) - len(names)} of {len(measured)}. {', '.join(names)}"

    now = [(one, one.large[-1]) for one in measured]
    slow = [row.name for row, cost in now if cost.seconds > max(1, 4 * cost.bare)]
    steep = [
        row.name for row, cost in now if row.is_ten_times and cost.seconds > 12 * row.small.seconds
    ]
    yield missed("within 1 s or four bare simulations", slow)
    yield missed("at most 12 times the small link", steep)
    yield missed("no turn above 0.1 s", [row.name for row, cost in now if cost.turn > 0.1])
    slowest = sorted((one.large for one in measured), reverse=True)[:SLOWEST]
    sums = (sum(cost.seconds for cost in side) for side in zip(*slowest, strict=True))
    yield f"the {len(slowest)} slowest together: {' → '.join(f'{one:.1f} s' for one in sums)}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=protocols.catalogue())
    parser.add_argument("--cases", nargs="+", choices=CASES, default=CASES)
    options = parser.parse_args()
    measured = []
    for row in rows(options.slugs, options.cases):
        measured.append(row)
        seconds, turns = (" → ".join(f"{one[n]:5.2f}" for one in row.large) for n in (0, 1))
        large = row.large[-1]
        print(
            f"{row.name:34} {large.events:6} events  bare {large.bare:4.2f}  "
            f"small {row.small.seconds:4.2f}  large {seconds}  turn {turns}",
            flush=True,
        )
    print(*summary(measured), sep="\n")


if __name__ == "__main__":
    main()
