"""Turns the measurements and claims of “Which protocol?” into cells with sentences and bars."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from playground.features.pages.prebuilt import prebuilt
from protocols import parse
from protocols.search.comparison.claims import COLUMNS as CLAIM_COLUMNS
from protocols.search.comparison.claims import claim, last_commit
from protocols.search.comparison.costs import Command, Cost, LeaderChange, Row, measure
from protocols.search.comparison.rows import rows

COLUMNS: Final = {
    "faults": "Faults tolerated",
    "nodes": "Nodes needed",
    "safety": "Safety needs",
    "progress": "Progress needs",
    "delays": "Delays per command",
    "messages": "Messages per command",
    "leader": "Messages for a new leader",
}
"""with their labels on a phone, which has no room for the table's head"""
SCALES: Final = (("delays",), ("messages", "leader"))
"""the columns whose bars share one scale"""
OUTLIER_FACTOR: Final = 4
"""A number that is this many times the next largest would shrink all other bars, so it is cut."""


class Cell(NamedTuple):
    """What a cell shows, how it is explained, and the run that it opens."""

    value: str
    headline: str
    text: str
    link: str
    ticks: tuple[int, int | None] = (0, None)
    """of its thumbnail"""
    remark: str = ""
    stressed: str = ""
    number: int | None = None
    bar_percent: int = 0
    is_cut: bool = False


def cells(f: int) -> dict[str, dict[str, Cell]]:
    """By slug and column."""
    table = {slug: dict(row_cells(slug, f)) for slug in rows()}
    for columns in SCALES:
        bars = [(row, key) for row in table.values() for key in columns if row[key].number]
        longest = longest_bar([row[key].number or 0 for row, key in bars])
        for row, key in bars:
            share = (row[key].number or 0) / longest
            row[key] = row[key]._replace(bar_percent=round(100 * min(share, 1)), is_cut=share > 1)
    return table


def longest_bar(numbers: list[int]) -> int:
    """The number whose bar fills its cell."""
    largest, second, *_ = *sorted(numbers, reverse=True), 0, 0
    return second if 0 < OUTLIER_FACTOR * second < largest else largest


@prebuilt
def row_cells(slug: str, f: int) -> Mapping[str, Cell]:
    """By column, without bars."""
    row, command = rows()[slug], measure(slug, f, "command")
    assert command is not None
    return {column: _claimed(slug, f, column) for column in CLAIM_COLUMNS} | {
        "delays": _delays(row, command),
        "messages": _messages(row, command),
        "leader": _leader(slug, f, command),
    }


def _claimed(slug: str, f: int, column: str) -> Cell:
    one = claim(slug, f, column)
    link = _link(slug, one.query)
    cell = Cell(one.value, one.headline, one.text, link, remark=one.remark, stressed=one.stressed)
    if commit := last_commit(slug, f, column):
        number, tick = commit
        return cell._replace(link=f"{link}#e={number + 1}", ticks=(0, tick))
    return cell


def _link(slug: str, query: str) -> str:
    return f"/{parse(f'{slug}/?{query}').text}"


def _delays(row: Row, cost: Cost) -> Cell:
    steps = f"From the proposal to the first commit: {', then '.join(cost.kinds)}."
    headline = f"{row.title} commits one command after {cost.delays} message delays."
    cell = _measured(cost, cost.delays, headline, row.command.delays_note or steps)
    return cell._replace(remark=row.command.delays_remark)


def _messages(row: Row, cost: Cost) -> Cell:
    headline = f"{row.title} sends {cost.messages} messages for one command."
    cell = _measured(cost, cost.messages, headline, _explanation(row.command, cost))
    share = row.command.stream_share
    return cell._replace(remark=share and f"{share} if pipelined")


def _leader(slug: str, f: int, command: Cost) -> Cell:
    row, cost = rows()[slug], measure(slug, f, "leader")
    if row.missed_turn:
        headline = f"{row.title} has no view change, so there is nothing to count."
        text = f"The {row.node}s take turns. {row.without_leader} No extra message is sent."
        return Cell("—", headline, text, _link(slug, row.missed_turn(f)), remark="no view change")
    if cost is None or row.leader is None:
        ticks = command.first_tick, command.last_tick
        headline = f"{row.title} has no leader."
        return Cell("No leader", headline, row.without_leader, command.link, ticks)
    headline = f"{row.title} sends {cost.messages} messages to replace a crashed leader."
    cell = _measured(cost, cost.messages, headline, _explanation(row.leader, cost))
    arrival = cost.events[cost.counted[-1]].at + 1  # an announcement is sent at the last tick
    return cell._replace(ticks=(cost.first_tick, arrival))


def _measured(cost: Cost, number: int, headline: str, text: str) -> Cell:
    ticks = cost.first_tick, cost.last_tick
    return Cell(str(number), headline, text, cost.link, ticks, number=number)


def _explanation(words: Command | LeaderChange, cost: Cost) -> str:
    counted = f"Counted: {' + '.join(f'{count} {kind}' for kind, count in cost.kinds.items())}."
    return " ".join(filter(None, [words.pattern, counted, words.note, words.own_page]))
