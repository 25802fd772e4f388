"""How fast the exhaustive search is, and how many configurations small systems have.

    ./dev bench benchmarks/explorer.py

Each row is one search with its bounds: what it came to, the unique configurations, the moves that
lead to them, and how many of either a second of one processor. The last one is a model that others
check as well: Stateright, which is written in Rust, counts the same. Below it stands what a
configuration costs in memory, with all that is remembered for it.
"""

from __future__ import annotations

import tracemalloc
from time import process_time
from typing import Final, NamedTuple

import protocols
from benchmarks.models.transaction import Transaction
from protocols import Exploration, Fault, Protocol, explore
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.search.exhaustive.fault_count import ENDLESS

SECONDS_MAX: Final = 20.0
TWO: Final = "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@0"
RAFT: Final = "raft/?n=3&do=request:s1:submit:command=a@0"
WEIGHED: Final = 50_000
"""configurations whose memory is measured"""


class Row(NamedTuple):
    """A scenario, how often each fault may happen, how many timeouts; what others count."""

    text: str
    faults: dict[str, int] = {}
    timeouts: int | None = None
    known: tuple[int, int] | None = None


ROWS: Final = (
    Row("byzantine-generals/?n=4&m=1", {"traitor": 1}),
    Row("byzantine-generals/?n=4&m=1", {"traitor": 2}),
    Row("bully/?n=4&do=request:1:elect@1", {"crash": 1}),
    Row("two-phase-commit/?n=2", {"drop": 1}),
    Row("two-phase-commit/?n=3"),
    Row(f"paxos/?nack=0&{TWO}", timeouts=0),
    Row(f"paxos/?{TWO}", timeouts=0),
    Row(RAFT, timeouts=2),
    Row(RAFT, {"crash": 1}, timeouts=2),
    Row("transaction/?n=7", {"duplicate": ENDLESS}, known=(296_448, 2_744_706)),
)


def known(slug: str) -> type[Protocol]:
    """A protocol of the shelf, or the model."""
    return Transaction if slug == Transaction.slug() else protocols.get(slug)


def searched(row: Row, states_max: int = 500_000) -> Exploration:
    """The search, for as long as it may take."""
    end = process_time() + SECONDS_MAX
    return explore(
        parse_scenario(row.text, known),
        {Fault(kind): most for kind, most in row.faults.items()},
        timeouts_max=row.timeouts,
        states_max=states_max,
        stop=lambda: process_time() > end,
    )


def printed(row: Row) -> str:
    """The row's line."""
    began = process_time()
    came = searched(row)
    took = process_time() - began
    bounds = [f"{kind}≤{'∞' if most == ENDLESS else most}" for kind, most in row.faults.items()]
    bounds += [] if row.timeouts is None else [f"timeouts≤{row.timeouts}"]
    name = " ".join([row.text.partition("&do=")[0].partition("?do=")[0], *bounds])
    said = f"{came.verdict} ({came.bound})" if came.bound else came.verdict
    if came.found:
        said = f"{came.found.name}: {came.found.faults} faults, {came.found.steps} steps"
    same = ""
    if row.known:
        counts = "{:,} and {:,}".format(*row.known)
        same = (
            f"  as known: {counts}"
            if row.known == (came.unique, came.generated)
            else f"  NOT {counts}"
        )
    return (
        f"{name:46} {said:40} {came.unique:9,} {came.generated:10,}"
        f" {came.unique / took:9,.0f} {came.generated / took:9,.0f}{same}"
    )


def weighed() -> str:
    """What a configuration of Raft's costs in memory."""
    tracemalloc.start()
    held = searched(Row(RAFT, timeouts=2), WEIGHED)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    return f"{peak / held.unique:,.0f} bytes for each of {held.unique:,} configurations of Raft's"


def main() -> None:
    """Prints a row for each search."""
    print(
        f"{'search':46} {'verdict':40} {'unique':>9} {'moves':>10} {'unique/s':>9} {'moves/s':>9}"
    )
    for row in ROWS:
        print(printed(row), flush=True)
    print(weighed())


if __name__ == "__main__":
    main()
