"""Chooses the events of the last step, which must hold by itself."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from typing import Final, NamedTuple

from protocols.kernel.common.event_kinds import SENDS
from protocols.story.captions.causes import Causes
from protocols.story.captions.repetitions import lost_attempts
from protocols.story.short_version.dependencies import Dependencies
from protocols.story.short_version.selection import has_words


class Size(NamedTuple):
    """The ticks in which a picture has events, its arrows, and its labels and marks."""

    ticks: int
    arrows: int
    texts: int


COMFORTABLE: Final = Size(ticks=12, arrows=30, texts=18)
"""on a laptop; up to this size, a picture gets more than its caption asks for"""
LARGEST: Final = Size(ticks=18, arrows=44, texts=36)
"""beyond which the causes displace a part of what the caption asks for"""


def whole_story(
    causes: Causes,
    own: AbstractSet[int],
    needed: AbstractSet[int],
    earlier: Sequence[AbstractSet[int]],
) -> frozenset[int]:
    """Gives the caption's `own` events with their causes, and what fits of the `earlier` steps.

    The `needed` events stay even if there is no room for all its own.
    """
    graph = causes.graph
    repeated = _repeated(graph) - needed
    drawn = causes.completed(own)
    if not _fits(graph, drawn, COMFORTABLE):
        drawn = causes.completed(own - repeated)
    if not _fits(graph, drawn, _at_least(LARGEST, _size(graph, own))):
        latest_first = reversed(_by_tick(graph, own - repeated))
        drawn = _with_wishes(causes, causes.completed(needed), latest_first, LARGEST)
    room = _at_least(COMFORTABLE, _size(graph, drawn))
    kept = [events - repeated for events in reversed(earlier)]
    drawn = _with_wishes(causes, drawn, kept, room)
    drawn = _with_wishes(causes, drawn, _marks(causes, drawn, drawn.union(*kept)), room)
    drawn = _with_wishes(causes, drawn, _alike_decisions(causes, drawn), room)
    drawn = _with_wishes(causes, drawn, _broadcasts(graph, drawn), room)
    # Without its timeout or request, an arrow would leave for no reason.
    room = room._replace(texts=max(room.texts, LARGEST.texts))
    return _with_wishes(causes, drawn, _sending_steps(graph, drawn), room)


def _with_wishes(
    causes: Causes, drawn: frozenset[int], wishes: Iterable[AbstractSet[int]], room: Size
) -> frozenset[int]:
    """Grants each wish with all its causes, or not at all."""
    for wish in wishes:
        if not wish <= drawn and _fits(causes.graph, drawn | wish, room):
            more = causes.completed(drawn | wish)
            drawn = more if _fits(causes.graph, more, room) else drawn
    return drawn


def _size(graph: Dependencies, drawn: AbstractSet[int]) -> Size:
    events = [graph.events[seq] for seq in drawn]
    texts = {(graph.events[seq].at, text) for seq in drawn for text in _texts(graph, seq)}
    ticks = {one.at for one in events}
    return Size(len(ticks), sum(one.kind in SENDS for one in events), len(texts))


def _texts(graph: Dependencies, seq: int) -> Iterator[object]:
    """Equal ones of one tick are written once. A lie also says what it replaces."""
    event = graph.events[seq]
    if event.kind in SENDS:
        yield graph.look(seq)["label"]
        if event.honest:
            yield graph.look(seq)["label"], event.honest
    elif has_words(graph, seq):
        yield event.kind, graph.window.beside(seq).get("note"), type(event.body)


def _at_least(one: Size, other: Size) -> Size:
    return Size(*map(max, one, other))


def _fits(graph: Dependencies, drawn: AbstractSet[int], room: Size) -> bool:
    return _at_least(room, _size(graph, drawn)) == room


def _repeated(graph: Dependencies) -> set[int]:
    """Finds the lost attempts after the first of a series, and the timeouts that send only them."""
    sends = {send for series in lost_attempts(graph) for _, send in series[1:]}
    steps = {graph.sending_step[send] for send in sends if send in graph.sending_step}
    timeouts = {
        step
        for step in steps
        if graph.events[step].kind == "timer-fired" and sends.issuperset(graph.sends[step])
    }
    return sends | {graph.end[send] for send in sends} | (timeouts - graph.labelled)


def _by_tick(graph: Dependencies, events: AbstractSet[int]) -> list[set[int]]:
    """A message belongs to the tick of its send."""
    ends = {graph.end[seq] for seq in events if seq in graph.end} - graph.labelled
    groups = defaultdict(set)
    for seq in sorted(events - ends):
        groups[graph.events[seq].at].add(seq)
    return list(groups.values())


def _marks(causes: Causes, drawn: AbstractSet[int], events: AbstractSet[int]) -> Iterator[set[int]]:
    """Wishes for each mark, with the message that causes it. A new one comes with its votes."""
    graph = causes.graph
    for seq in sorted(graph.labelled.intersection(events), reverse=True):
        has_one_cause = graph.events[seq].body and "quorum" not in graph.window.beside(seq)
        votes = () if seq in drawn else causes.votes_of(seq)
        yield {seq, *(graph.inbox.get(seq, ()) if has_one_cause else votes)}


def _alike_decisions(causes: Causes, drawn: AbstractSet[int]) -> Iterator[set[int]]:
    """Without their marks, it would seem that only one node decides."""
    first = min(drawn, default=0)
    marked = [seq for seq in causes.graph.labelled if seq >= first and causes.votes_of(seq)]
    for step in reversed(causes.decisions(drawn)):
        yield {other for other in marked if causes.are_alike(step, other)}


def _broadcasts(graph: Dependencies, drawn: AbstractSet[int]) -> list[set[int]]:
    """Equal broadcasts of one tick are completed together, or some nodes would seem to differ.

    A message in flight would end in the air.
    """
    groups: defaultdict[tuple[int, type], set[int]] = defaultdict(set)
    for seq in sorted(drawn):
        event = graph.events[seq]
        if event.kind in SENDS and not graph.is_quiet(seq):
            sends = (one for one in graph.broadcast_of(seq) if not _is_in_flight(graph, one))
            groups[event.at, type(event.body)].update(sends)
    return sorted(groups.values(), key=lambda group: len(group - drawn))


def _is_in_flight(graph: Dependencies, send: int) -> bool:
    return send not in graph.end and graph.events[send].kind != "message-withheld"


def _sending_steps(graph: Dependencies, drawn: AbstractSet[int]) -> Iterator[set[int]]:
    """Wishes for the request, the timeout or the mark at which a drawn message leaves."""
    for seq in sorted(drawn):
        step = graph.sending_step.get(seq)
        if step is not None and has_words(graph, step):
            yield {step}
