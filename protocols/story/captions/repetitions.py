"""Finds the messages that a node sends again and again in vain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from itertools import chain, groupby
from typing import Final, NamedTuple

from protocols.story.short_version.dependencies import Dependencies

ATTEMPTS_MIN: Final = 3
"""in a series: a remark is no shorter than one arrow"""


class Attempt(NamedTuple):
    """`number` counts from 1 among the attempts to send one message."""

    number: int
    send: int


def lost_attempts(graph: Dependencies) -> Iterator[list[Attempt]]:
    """Lists each series of attempts that are lost one after another, without heartbeats."""
    for sends in _attempts(graph):
        attempts = (Attempt(number, send) for number, send in enumerate(sends, 1))
        for is_lost, group in groupby(attempts, key=lambda one: _is_lost(graph, one.send)):
            if is_lost and len(series := list(group)) >= ATTEMPTS_MIN:
                yield series


def _attempts(graph: Dependencies) -> Iterator[list[int]]:
    """Groups each message with its repetitions."""
    groups: defaultdict[object, list[list[int]]] = defaultdict(list)
    for send in graph.messages.values():
        event = graph.events[send]
        if event.kind == "message-sent" and not graph.is_quiet(send):
            known = groups[event.sender, event.receiver, type(event.body)]
            if group := next((one for one in known if _repeats(graph, send, one)), None):
                group.append(send)
            else:
                known.append([send])
    return chain.from_iterable(groups.values())


def _repeats(graph: Dependencies, send: int, earlier: list[int]) -> bool:
    """A repetition after a timeout may differ in a field that counts the attempts."""
    pairs = zip(graph.events[earlier[-1]].body or (), graph.events[send].body or (), strict=False)
    changes = [(old, new) for old, new in pairs if old != new]
    step = graph.sending_step.get(send)
    is_timeout = step is not None and graph.events[step].kind == "timer-fired"
    return not changes or (is_timeout and changes == [(len(earlier), len(earlier) + 1)])


def _is_lost(graph: Dependencies, send: int) -> bool:
    return send in graph.end and graph.events[graph.end[send]].kind == "message-dropped"
