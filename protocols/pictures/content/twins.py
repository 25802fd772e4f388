"""What the exports say about twins: which lifelines a run has so far, and whom each copy talks to.

No function reads an event from `stop` on, so a picture does not reveal a later twin.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import groupby
from typing import Final

from protocols.kernel.authoring.seat import Place, titles_of, with_second_copies
from protocols.kernel.common.twins import (
    Sides,
    identity,
    is_second_copy,
    receiving_copy,
    second_copy,
)
from protocols.kernel.common.wording import listed, quantity
from protocols.kernel.simulation.event import sides_of
from protocols.pictures.content.messages import Arrow, ArrowLook
from protocols.run import Run
from protocols.story.words.faults import nodes_named
from protocols.views.view_state import short_title

TWIN_STATUS: Final = "traitor: runs as two copies"
SHORT_TITLES_MAX: Final = 6  # more partners are counted
Partners = dict[str, list[str]]
"""for each copy, the lifelines to which it talks"""


def lifelines_until(run: Run, stop: int) -> dict[str, Place]:
    """The nodes in order, each twin followed by its second copy."""
    twins = {event.node or "" for event in run.events[:stop] if sides_of(event)}
    return with_second_copies(run.scenario.protocol.places, twins)


def twins_among(lifelines: Iterable[str]) -> list[str]:
    """The nodes that have a second copy there."""
    return [identity(one) for one in lifelines if is_second_copy(one)]


def partner_changes(run: Run, stop: int) -> dict[int, Partners]:
    """The copies that get other partners, by the number of the event.

    Twins that begin in one tick name each other's copies from the start.
    """
    events, places = run.events, run.scenario.protocol.places
    turns = {n: sides for n, event in enumerate(events[:stop]) if (sides := sides_of(event))}
    twins: dict[str, Sides] = {}
    before: dict[str, Partners] = {}
    changes: dict[int, Partners] = {}
    for _, numbers in groupby(turns, lambda number: events[number].at):
        own = {events[number].node or "": number for number in numbers}
        twins |= {node: turns[number] for node, number in own.items()}
        for node in twins:
            partners = {copy: _partners(copy, twins, places) for copy in (node, second_copy(node))}
            if partners != before.get(node):
                changes.setdefault(own.get(node, max(own.values())), {}).update(partners)
            before[node] = partners
    return dict(sorted(changes.items()))


def partners_at(run: Run, stop: int) -> Partners:
    """The latest partners of all copies."""
    changes = partner_changes(run, stop).values()
    return {copy: partners for change in changes for copy, partners in change.items()}


def _partners(copy: str, twins: Mapping[str, Sides], nodes: Iterable[str]) -> list[str]:
    reached = (receiving_copy(twins, copy, node) for node in nodes if node != identity(copy))
    return [one for one in reached if one is not None]


def withheld_arrows(run: Run, numbers: Iterable[int]) -> list[Arrow]:
    """What twins withhold in these events, unless the other copy sends it in the same tick."""
    arrows, sent = [], set()
    for number in numbers:
        event, news = run.events[number], run.beside(number)
        node, at = event.node or "", event.at
        if event.kind == "message-sent":
            sent.add((at, identity(node), event.receiver, *ArrowLook(**news["arrow"])[:2]))
        for one in news.get("withheld", ()):
            arrow = Arrow(node, one["to"], ArrowLook(**one["arrow"]), number, at, False, False)
            arrow.end, arrow.end_at, arrow.fate = number, at, "withheld"
            arrows.append(arrow)
    return [
        one
        for one in arrows
        if (one.sent_at, identity(one.sender), one.receiver, *one.look[:2]) not in sent
    ]


def side_text(run: Run, copy: str, partners: list[str]) -> str:
    """Such as “S2 talks only to S1”, as on the page."""
    title, *others = (run.scenario.protocol.places[one].seat.title for one in (copy, *partners))
    return f"{title} talks only to {listed(others)}" if others else f"{title} talks to no node"


def side_words(run: Run, partners: list[str]) -> tuple[str, str]:
    """For a note at the copy itself: “talks only to Sites 1 and 2”, and a short form of that."""
    if not partners:
        return "talks to no node", "talks to no node"
    protocol = run.scenario.protocol
    short = {node: short_title(title) for node, title in titles_of(protocol.places).items()}
    is_clear = len(set(short.values())) == len(short) and len(partners) <= SHORT_TITLES_MAX
    few = ", ".join(short[one] for one in partners) if is_clear else quantity(len(partners), "node")
    return f"talks only to {nodes_named(protocol, partners)}", f"talks to {few}"
