"""Writes what a step's picture says about the events that it leaves out, and about fields."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from itertools import groupby
from textwrap import shorten
from typing import Final

from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.common.wording import listed
from protocols.story.captions.causes import Causes
from protocols.story.captions.repetitions import lost_attempts
from protocols.story.short_version.dependencies import Dependencies, Window

NAMED_NODES_MAX: Final = 2
FIELD_REMARKS_MAX: Final = 6
FIELDS_MAX_CHARS: Final = 200


@dataclass(frozen=True)
class Remark:
    """A sentence that the picture shows near the height of the event `seq`."""

    seq: int
    text: str


def on_alike_decisions(
    causes: Causes, drawn: AbstractSet[int], earlier: AbstractSet[int]
) -> Iterator[Remark]:
    """Gives one remark if the votes of another node stand for those of a newly drawn decision.

    It avoids “decide”, which in a consensus protocol says more than that a node has enough votes.
    It stands below the picture, where it covers no arrow.
    """
    known, events = drawn | earlier, causes.graph.events
    last = causes.graph.window.stop - 1
    alike = defaultdict(list)
    for step in causes.decisions(drawn - earlier):
        if not causes.has_votes(step, known) and (one := causes.example(step, known)) is not None:
            alike[one].append(step)
    if len(alike) > 1:
        yield Remark(last, "Where nodes count alike, all votes are drawn for one of them")
    elif alike:
        ((example, steps),) = alike.items()
        others = list(
            dict.fromkeys(_title(causes.graph.window, events[step].node) for step in steps)
        )
        who = listed(sorted(others)) if len(others) <= NAMED_NODES_MAX else f"{len(others)} others"
        count = "counts" if len(others) == 1 else "count"
        shown = f"{_title(causes.graph.window, events[example].node)} (tick {events[example].at})"
        yield Remark(last, f"All votes are drawn for {shown}; {who} {count} alike")


def on_lost_attempts(graph: Dependencies, drawn: AbstractSet[int]) -> Iterator[Remark]:
    """Tells of the lost attempts that follow a drawn one and are left out."""
    receivers, places = defaultdict(list), dict[tuple[object, ...], int]()
    for series in lost_attempts(graph):
        before = None
        for is_drawn, group in groupby(series, key=lambda one: one.send in drawn):
            attempts = list(group)
            if is_drawn:
                before = attempts[-1].send
            elif before is not None and len(attempts) > 1:
                event, label = graph.events[before], graph.look(series[0].send)["label"]
                key = (attempts[0].number, attempts[-1].number, label, event.sender)
                receivers[key].append(_title(graph.window, event.receiver))
                places[key] = graph.end[before]
    for key, titles in receivers.items():
        first, last, label, _ = key
        numbers = f"{first} {'and' if last == first + 1 else 'to'} {last}"
        yield Remark(places[key], f"“{label}” to {listed(titles)}: attempts {numbers} are lost too")


def on_fields(window: Window, drawn: Iterable[int]) -> Iterator[Remark]:
    """Spells out the latest drawn messages. Equal ones of one tick share a remark.

    The remarks stand below the picture, where they cover no arrow.
    """
    groups: defaultdict[tuple[int, str, str], list[int]] = defaultdict(list)
    for seq in drawn:
        if (event := window.events[seq]).kind in SENDS and event.body and event.body.fields:
            pairs = event.body.body().items()
            fields = ", ".join(
                f"{name}={json.dumps(one, ensure_ascii=False)}" for name, one in pairs
            )
            groups[event.at, event.body.kind, shorten(fields, FIELDS_MAX_CHARS)].append(seq)
    for (tick, kind, fields), sends in list(groups.items())[-FIELD_REMARKS_MAX:]:
        events = [window.events[seq] for seq in sends]
        senders = listed(list(dict.fromkeys(_title(window, one.sender) for one in events)))
        to = f" to {_title(window, events[0].receiver)}" if len(events) == 1 else ""
        yield Remark(window.stop - 1, f"Tick {tick}, {kind} from {senders}{to}: {fields}")


def _title(window: Window, node: str | None) -> str:
    return window.machine.places[node or ""].seat.title
