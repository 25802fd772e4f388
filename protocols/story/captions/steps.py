"""Chooses the events and the cells that a caption's step shows.

CaptionStep in playground/runs/wire/ is the JSON of a step.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Final

from protocols.kernel.authoring.preset import Caption, Picture
from protocols.kernel.authoring.protocol import is_own
from protocols.kernel.common.event_kinds import BENIGN_FAULTS, REPAIRS, SENDS
from protocols.kernel.scenario.link_notes import Declared
from protocols.kernel.simulation.event import Event
from protocols.story.captions.causes import Causes, is_reply
from protocols.story.captions.declared import Mistake, no_match
from protocols.story.captions.extent import extent_of
from protocols.story.captions.message_patterns import (
    MessagePattern,
    exclusions_of,
    patterns_of,
    written_patterns,
)
from protocols.story.captions.remarks import Remark, on_alike_decisions, on_lost_attempts
from protocols.story.captions.whole_story import whole_story
from protocols.story.short_version.dependencies import Dependencies, Window
from protocols.story.short_version.selection import has_words, round_starts
from protocols.story.short_version.short_version import ShortVersion
from protocols.views.layout.view_layout import lay_out
from protocols.views.view_state import ViewState

ALWAYS_DRAWN: Final = BENIGN_FAULTS | REPAIRS | {"node-turned", "property-violated"}
QUORUMS_MAX: Final = 2
"""labels in one step"""
CELL_PREFIX: Final = "cell "

ViewsAt = Callable[[int], Mapping[str, ViewState]]
"""gives the state views after an event, by their ids"""


@dataclass(frozen=True)
class CaptionStep:
    """The step `number` of `total`. Its playhead is `count`, and its ticks begin with `start`.

    `events` are those to draw, with the send and the end of each message. `others` are the sends of
    the messages that the author has left out, without heartbeats. The steps in `quorums` get the
    label of their quorum. `view` is the id of the state view, or empty for the page's own choice.
    `cells` are the keys of its groups to ring. `picture` is the main one. `remarks` tell of what
    is not drawn. A `whole` step shows the whole story. `declared` has what its author has said of
    its picture. Only a note has a `key`, and a `misfit`, which says why it does not fit this run.
    """

    number: int
    total: int
    text: str
    start: int
    tick: int
    count: int
    events: tuple[int, ...]
    others: tuple[int, ...]
    quorums: tuple[int, ...]
    view: str
    cells: tuple[str, ...]
    picture: Picture
    remarks: tuple[Remark, ...]
    whole: bool
    declared: Declared
    key: str = ""
    misfit: str = ""


def within_run(
    captions: Iterable[Caption], events: Sequence[Event]
) -> tuple[tuple[Caption, ...], list[Mistake]]:
    """Separates the captions whose tick a finished run has from the others."""
    last = events[-1].at
    inside, mistakes = [], []
    for caption in captions:
        if caption.tick <= last:
            inside.append(caption)
        else:
            said = f"A caption is for tick {caption.tick}, but the run ends at tick {last}."
            mistakes.append(Mistake(caption.text, f"{said} The caption is not shown."))
    return tuple(inside), mistakes


def step_of(
    captions: Sequence[Caption],
    earlier: Sequence[CaptionStep],
    window: Window,
    views_at: ViewsAt,
    short: ShortVersion | None = None,
    *,
    has_whole: bool = True,
    also: frozenset[int] = frozenset(),
) -> tuple[CaptionStep, list[Mistake]]:
    """Makes the step that follows the `earlier` ones, and lists its patterns that match nothing.

    The window ends at the step's playhead. With `has_whole`, the last step shows the whole story:
    `short`, the short version of its harm, unless its author names messages. The step `also` draws
    these events.
    """
    place = len(earlier)
    caption, graph = captions[place], Dependencies(window)
    is_last = has_whole and place == len(captions) - 1
    extent = extent_of(captions, place, window.events, has_whole=has_whole)
    start, first = extent.start, max(extent.first, window.start)
    usual = [send for send in graph.messages.values() if _is_usual(graph, send, first, caption)]
    patterns = patterns_of(caption)
    named, said = _named_messages(graph, patterns, usual)
    causes = Causes(graph)
    messages = named if patterns else set(usual)
    own = _declared_events(graph, caption, first, messages, short, is_last=is_last)
    own = frozenset(seq for seq in own | also if seq >= window.start)
    if is_last:
        pictures = [{seq for seq in one.events if seq >= first} for one in earlier]
        events = whole_story(causes, own, _needed(graph, first, own, short), pictures)
        seen = frozenset[int]()
    else:
        before = (seq for one in earlier for seq in one.events)
        seen = frozenset(seq for seq in before if window.start <= seq < window.stop)
        events = causes.completed(own, seen)
    events -= _excluded(graph, exclusions_of(caption))
    folded = on_lost_attempts(graph, events) if is_last else ()
    remarks = [*folded, *on_alike_decisions(causes, events, seen)]
    if events != own:
        events |= round_starts(graph, set(events))
    views = views_at(max(window.stop, 1) - 1)
    view, cells, unknown = _view_and_cells(caption, views)
    start = min(
        [start, *(graph.events[seq].at for seq in (named | also | events - own) - set(usual))]
    )
    step = CaptionStep(
        number=place + 1,
        total=len(captions),
        text=" ".join(caption.text.split()),
        start=start,
        tick=caption.tick,
        count=window.stop,
        events=tuple(sorted(events)),
        others=_left_out(graph, caption, start, usual, events),
        quorums=() if is_last else _quorums(causes, events, seen),
        view=view,
        cells=cells,
        picture="diagram" if caption.picture == "view" and not views else caption.picture,
        remarks=tuple(sorted(remarks, key=lambda remark: remark.seq)),
        whole=is_last,
        declared=_declared_by(caption, is_whole=is_last),
    )
    sentences = filter(None, (extent.mistake, *said, *unknown))
    return step, [Mistake(caption.text, sentence) for sentence in sentences]


def _left_out(
    graph: Dependencies, caption: Caption, start: int, usual: Sequence[int], drawn: frozenset[int]
) -> tuple[int, ...]:
    """A picture that draws causes begins before its caption's ticks, and omits messages there."""
    earlier = (
        send
        for send in graph.messages.values()
        if start <= graph.events[send].at and _is_usual(graph, send, graph.window.start, caption)
    )
    return tuple(sorted({*usual, *earlier} - drawn))


def _declared_by(caption: Caption, *, is_whole: bool) -> Declared:
    return Declared(
        start=caption.start,
        messages=" ".join(written_patterns(caption)),
        cells=_cell_patterns(caption),
        view=caption.view,
        end=caption.end.strip(),
        picture=caption.picture,
        whole=is_whole,
    )


def _cell_patterns(caption: Caption) -> tuple[str, ...]:
    return tuple(filter(None, [caption.cells] if isinstance(caption.cells, str) else caption.cells))


def _excluded(graph: Dependencies, patterns: Sequence[MessagePattern]) -> set[int]:
    """Finds the sends and the ends of the messages that the author leaves out."""
    sends = graph.messages.values() if patterns else ()
    found = {send for send in sends if any(one.matches(graph.events[send]) for one in patterns)}
    return found | {graph.end[send] for send in found if send in graph.end}


def _declared_events(
    graph: Dependencies,
    caption: Caption,
    first: int,
    messages: set[int],
    short: ShortVersion | None,
    *,
    is_last: bool,
) -> frozenset[int]:
    """Gives what the caption itself asks for, before any cause is added."""
    names_messages = bool(patterns_of(caption))
    is_chosen = names_messages or caption.start is not None
    # The short version of a person's own protocol may leave out the cause.
    is_trusted = not is_own(type(graph.window.machine.protocol))
    if is_last and short and short.events and is_trusted and not is_chosen:
        events = {*short.events, *_faults(graph, first)}
    else:
        events = messages | {graph.end[send] for send in messages if send in graph.end}
        events.update(_faults(graph, first))
        only_at = messages if is_last and names_messages else None
        events.update(_labelled(graph, first, only_at, short))
        events |= round_starts(graph, events)
    return frozenset(events.union(short.sides if is_last and short else ()))


def _needed(
    graph: Dependencies, first: int, own: frozenset[int], short: ShortVersion | None
) -> frozenset[int]:
    """Finds what the last step cannot do without: the faults, and how the harm comes about."""
    harm = [*short.sides, *(seq for _, seq in short.causes)] if short else []
    if short and short.bug is not None:
        harm += [short.bug, *graph.inbox.get(short.bug, ())]
    return own.intersection([*_faults(graph, first), *harm])


def _is_usual(graph: Dependencies, send: int, first: int, caption: Caption) -> bool:
    """Tells whether a step draws the message if its author names none.

    A message in flight belongs to a later step, unless it has left before the step's last tick.
    """
    event, end = graph.events[send], graph.end.get(send)
    is_here = end >= first if end is not None else send >= first and event.at < caption.tick
    return is_here and (not graph.is_quiet(send) or _has_effect(graph, send))


def _has_effect(graph: Dependencies, heartbeat: int) -> bool:
    """Tells whether a fault drops the heartbeat, or something visible follows from it.

    That is a label, a change of a log or another state view, or a real message such as a rejection.
    """
    if heartbeat in graph.end and graph.events[graph.end[heartbeat]].by == "you":
        return True
    step = graph.receiving_step.get(heartbeat)
    if step is None or graph.events[step].kind != "message-delivered":
        return False
    if step in graph.labelled or not all(map(graph.is_quiet, graph.sends[step])):
        return True
    changes_view = bool(graph.events[step].state) and "views" in graph.window.beside(step)
    return changes_view and not is_reply(graph, heartbeat)


def _named_messages(
    graph: Dependencies, patterns: Iterable[MessagePattern], usual: Sequence[int]
) -> tuple[set[int], list[str]]:
    """Finds the messages of the patterns. One with ticks also finds those that are not `usual`."""
    named: set[int] = set()
    said = []
    for pattern in patterns:
        among = usual if pattern.ticks is None else graph.messages.values()
        found = [send for send in among if pattern.matches(graph.events[send])]
        named.update(found)
        if not found and pattern.written != "*":
            names = [graph.events[send].message or "" for send in usual]
            said.append(no_match(f"The pattern “{pattern.written}”", "message", names))
    return named, said


def _faults(graph: Dependencies, first: int) -> Iterator[int]:
    for seq in range(first, graph.window.stop):
        if graph.events[seq].kind in ALWAYS_DRAWN:
            yield seq


def _labelled(
    graph: Dependencies, first: int, only_at: set[int] | None, short: ShortVersion | None
) -> Iterator[int]:
    """Lists the steps that have words at their lifeline.

    With `only_at`, they must send or handle one of these messages, or be in the short version.
    A run without harm also keeps the decisions that nodes make at the end of a round.
    """
    for seq in range(first, graph.window.stop):
        if graph.events[seq].kind in SENDS or not has_words(graph, seq):
            continue
        messages = [*graph.inbox.get(seq, ()), *graph.sends.get(seq, ())]
        leads_to_harm = short and seq in short.events and graph.events[seq].kind != "timer-fired"
        ends_round = not (short or messages) and graph.events[seq].kind == "round-started"
        if only_at is None or only_at.intersection(messages) or leads_to_harm or ends_round:
            yield seq


def _quorums(causes: Causes, events: frozenset[int], seen: frozenset[int]) -> tuple[int, ...]:
    """Takes the latest steps with different quorums whose votes are drawn, the last one here.

    A label names only the first quorum, so it would seem to contradict the arrows of further votes.
    """
    graph, known = causes.graph, events | seen
    found: dict[str, int] = {}
    for seq in sorted(events.intersection(graph.steps)):
        quorum = graph.window.beside(seq).get("quorum")
        is_drawn = quorum and events.intersection(graph.inbox[seq]) and causes.has_votes(seq, known)
        if quorum and is_drawn and not _has_more(graph, seq, events):
            found.setdefault(quorum["text"], seq)
    return tuple(found.values())[-QUORUMS_MAX:]


def _has_more(graph: Dependencies, step: int, events: frozenset[int]) -> bool:
    """Tells whether a later drawn message with the same label reaches the step's node."""
    labels = {graph.look(send)["label"] for send in graph.inbox[step]}
    for send in events.intersection(graph.receiving_step):
        is_later = graph.receiving_step[send] > step
        is_to_node = graph.events[send].receiver == graph.events[step].node
        if is_later and is_to_node and graph.look(send)["label"] in labels:
            return True
    return False


def _view_and_cells(
    caption: Caption, views: Mapping[str, ViewState]
) -> tuple[str, tuple[str, ...], list[str]]:
    """Finds the id of the step's view, the keys of the cells to ring, and what matches nothing.

    Without a `view`, it takes the first one that has such cells.
    """
    patterns = _cell_patterns(caption)
    if caption.view and caption.view not in views:
        return "", (), [no_match(f"The view “{caption.view}”", "state view", views)]
    if caption.picture == "view" and not views:
        return "", (), ['A caption has `picture="view"`, but the protocol has no state view.']
    if not patterns:
        return caption.view, (), []
    cells = {view: _cell_names(views[view]) for view in ([caption.view] if caption.view else views)}
    having = (view for view, names in cells.items() if _matching(names, patterns))
    view = next(having, next(iter(cells), ""))
    names = cells.get(view, [])
    unknown = [pattern for pattern in patterns if not _matching(names, [pattern])]
    said = [no_match(f"The pattern “{pattern}”", "cell", names) for pattern in unknown]
    return view, tuple(CELL_PREFIX + name for name in _matching(names, patterns)), said


def _cell_names(view: ViewState) -> list[str]:
    """Lists `row/column` for each cell that the page draws; a long log folds its oldest away."""
    groups = lay_out(view).groups
    return [key.removeprefix(CELL_PREFIX) for key, group in groups.items() if group.cell]


def _matching(names: Iterable[str], patterns: Sequence[str]) -> list[str]:
    return [
        name
        for name in names
        if any(name == pattern or fnmatchcase(name, pattern) for pattern in patterns)
    ]
